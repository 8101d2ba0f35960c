# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# For rattler-build. conda-forge has no ns-3, so the modules that iot-ledger needs are a package of their own.
context:
  version: ${{ env.get("IOT_LEDGER_VERSION") }}
  ns3: "3.37"

recipe:
  name: iot-ledger

outputs:
  - package:
      name: iot-ledger-ns3
      version: ${{ ns3 }}
    source:
      url: ${{ env.get("NS3_URL", default="https://www.nsnam.org/releases/ns-allinone-3.37.tar.bz2") }}
      sha256: dfa5ca1994ff3dbe1d4b23cef54e05e6079f5707a2ed6055f717bdd5b458c38d # of Debian's ns3_3.37.orig.tar.bz2
    build:
      number: 2 # raise it with each change of this package: `package --conda` keeps one that it has built
      script:
        # Several headers use uint8_t, but do not include <cstdint>; GCC 16 rejects that.
        - find ns-${{ ns3 }}/src -name '*.h' -exec sed -i '1i \#include <cstdint>' {} +
        - >-
          cmake $CMAKE_ARGS -G Ninja -S ns-${{ ns3 }} -B built -DCMAKE_BUILD_TYPE=release
          "-DNS3_ENABLED_MODULES=internet;point-to-point;wifi" -DNS3_{EMU,GSL,GTK3,SQLITE,TAP,VISUALIZER,WARNINGS}=OFF
          -DCMAKE_DISABLE_FIND_PACKAGE_{Boost,LibXml2,Python3}=ON
        - cmake --build built --parallel $CPU_COUNT --target install
    requirements:
      build:
        - ${{ compiler("c") }}
        - ${{ compiler("cxx") }}
        - ${{ stdlib("c") }}
        - cmake 4.4.*
        - ninja
        - pkg-config
    about:
      summary: The modules internet, point-to-point and wifi of the network simulator ns-3, and what they need
      license: GPL-2.0-only
      license_file: ns-${{ ns3 }}/LICENSE

  - package:
      name: iot-ledger
      version: ${{ version }}
    source:
      path: ../..
    build:
      script:
        - >-
          cmake $CMAKE_ARGS -G Ninja -S . -B built -DCMAKE_PREFIX_PATH=$PREFIX -DPython_EXECUTABLE=$PYTHON
          -DIOT_LEDGER_OPTIMIZATION=-O3
        - cmake --build built --parallel $CPU_COUNT --target installed
        - cmake --install built
    requirements:
      build:
        - ${{ compiler("c") }}
        - ${{ compiler("cxx") }}
        # posix_spawn_file_actions_addchdir_np needs glibc 2.29, and conda-forge has none between 2.28 and 2.34.
        - sysroot_${{ target_platform }} 2.34.*
        - cmake 4.4.*
        - ninja
        - pkg-config
      host:
        - ${{ pin_subpackage("iot-ledger-ns3", exact=True) }}
        - libabseil
        - libboost-devel # CMake 4 finds Boost by its own CMake files, which libboost-headers lacks
        - libnghttp2
        - libprotobuf
        - nlohmann_json
        - openssl 3.*
        - pcre2
        - pybind11
        - python
        - yaml-cpp
        - zlib
      run:
        - ${{ pin_subpackage("iot-ledger-ns3", exact=True) }}
        - jinja2
        - libjemalloc
        - matplotlib-base
        - pillow
        - numpy
        - pandas
        - python
        - pyyaml
        - rich
        - cloudpickle
        - scipy
      ignore_run_exports:
        from_package: [libboost-devel] # only its headers are used
    tests:
      - script:
          - iot-ledger run quickstart
          - iot-ledger run fabric-quickstart
          - iot-ledger run wifi-storm
          - python -c "import iotledger; assert iotledger.__version__ == '${{ version }}'"
    about:
      summary: Simulates secured IoT messaging with ns-3
      license: GPL-2.0-only
      license_file: [LICENSE, LICENSE-OpenSSL-exception]
