# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Builds and tests the project as contrib/iot-ledger of an ns-3 source tree, for the driver (which sets
# root, python, die and set_up). Everything it makes stays in build-contrib/.
# shellcheck shell=bash disable=SC2154

contrib=$root/build-contrib

fetch_ns3() {
    fetch_source ns3 "$contrib"
}

# Builds in a tree of links: that of the user stays as it is, and the module's folders are linked one by
# one, as build-contrib/ is among them. ns-3's programs look for the tree from where they themselves are.
link_tree() { # link_tree NS3 TREE
    local entry module=$2/contrib/iot-ledger
    mkdir -p "$2/contrib"
    find "$2" "$2/contrib" -maxdepth 1 -type l -delete
    rm -rf -- "$module" "$2/contrib/.iot-ledger" # where a test moves it for a while
    mkdir -p "$module"
    for entry in "$1"/* "$1"/contrib/*; do
        case ${entry#"$1"/} in
        build | cmake-cache | *.log | __pycache__ | contrib | contrib/iot-ledger | testpy-output | contrib/\*) ;;
        ns3 | test.py) cp -p -- "$entry" "$2" ;;
        *) ln -s -- "$entry" "$2/${entry#"$1"/}" ;;
        esac
    done
    for entry in CMakeLists.txt bench bindings cmake doc examples helper model profiles test utils; do
        ln -s -- "$root/$entry" "$module/$entry"
    done
}

# ns-3 takes the first python3 on PATH. The compiler and CMake stay the same.
put_python_first() {
    mkdir -p "$contrib/bin"
    ln -sf -- "$python" "$contrib/bin/python3"
    PATH=$contrib/bin:$PATH
}

# Configures, if need be, and builds all.
build_tree() { # build_tree COMPILER_FLAGS [CMAKE_OPTION]...
    if ! is_configured "$PWD" "$PWD/cmake-cache"; then
        rm -rf -- cmake-cache build
        # As in ns-3's debug profile: with assertions, which Debian's libraries lack, and without
        # optimization. Debugging symbols would double the time to build ns-3.
        "$python" ns3 configure -G Ninja -d default --disable-gtk --enable-tests --enable-examples \
            --enable-modules=iot-ledger --filter-module-examples-and-tests=iot-ledger -- \
            -DCMAKE_CXX_FLAGS_RELWITHDEBINFO="-O0 -D_GLIBCXX_ASSERTIONS $1" "${@:2}" \
            >configure.log 2>&1 || { cat configure.log && return 1; }
    fi
    echo "iot-ledger: building in the ns-3 tree (minutes the first time)" >&2
    ninja -C cmake-cache -j "$(nproc)" >build.log 2>&1 || { tail -n 60 build.log && return 1; }
}

# Builds what changed, runs the suite and the examples under ns-3's test.py, then tests what its users do.
test_contrib() { # test_contrib REPORT (without .xml) [NS3]
    local tree ns3=${2:-} flags="" options=()
    local limit=60m # against a hang: without optimization, the integration tests take over 30 min of CPU time
    if [[ -z $ns3 ]]; then
        fetch_ns3 || return 1
        ns3=$(dirname -- "$(compgen -G "$contrib/source/ns3-*/ns-3.*/test.py")") || return 1
        local -x CXXFLAGS=-Wp,-include,cstdint # the step that doc/ns-3.rst gives for an old tree
        options+=(-DNS3_WARNINGS_AS_ERRORS=ON)
        # The other builds run all other tests with this release of ns-3.
        options+=(-DIOT_LEDGER_TESTS=test/contrib/)
        limit=20m
        # These save compile time.
        options+=("-DCMAKE_PROJECT_NS3_INCLUDE=$root/test/contrib/unite-ns3.cmake")
        flags="-UNS3_LOG_ENABLE --param=ggc-min-heapsize=600000"
        flags+=" -Wno-template-id-cdtor" # GCC 16 warns of ns-3.37's own singleton.h
    fi
    tree=$contrib/trees/${ns3//\//_}
    link_tree "$ns3" "$tree"
    # ns-3's build sets ccache options of its own: not in the user's configuration. What another clone
    # compiled serves here too.
    export CCACHE_CONFIGPATH=$contrib/ccache.conf CCACHE_BASEDIR=$contrib CCACHE_NOHASHDIR=1
    touch -- "$CCACHE_CONFIGPATH"
    (
        cd "$tree" || exit 1
        leave_conda
        put_python_first
        build_tree "$flags" "${options[@]}" || exit 1
        local status=0
        # In the user's ns-3, warnings are no errors: a newer one may deprecate what the module uses.
        grep --after-context=5 'iot-ledger.*warning:' build.log || true
        # test.py keeps to itself what GoogleTest said.
        timeout --foreground "$limit" "$python" test.py --no-build --xml="$1" || {
            status=1
            for suite in iot-ledger iot-ledger-integration; do
                GTEST_BRIEF=1 timeout --foreground "$limit" build/utils/*test-runner* --suite=$suite
            done
        }
        PYTHONDONTWRITEBYTECODE=1 "$python" -m pytest --quiet -p no:cacheprovider \
            --junitxml="$1-tree.xml" "$root/test/contrib/test_tree.py" || status=1
        exit $status
    )
}

# Configures a tree with all modules of ns-3, and has the compiler check the module's sources there. Nothing is built.
test_contrib_syntax() { # test_contrib_syntax REPORT (without .xml) NS3
    local tree=$contrib/syntax/${2//\//_}
    link_tree "$2" "$tree"
    (
        cd "$tree" || exit 1
        leave_conda
        put_python_first
        is_configured "$PWD" "$PWD/cmake-cache" || rm -rf -- cmake-cache build
        {
            # The debug profile has assertions, logging, and warnings as errors.
            "$python" ns3 configure -G Ninja -d debug --disable-gtk --enable-tests --enable-examples \
                --filter-module-examples-and-tests=iot-ledger -- -DNS3_PRECOMPILE_HEADERS=OFF -DNS3_CCACHE=OFF \
                -DCMAKE_EXPORT_COMPILE_COMMANDS=ON "-DIOT_LEDGER_PYTHON=$python" &&
                ninja -C cmake-cache iot-ledger-protos
        } >configure.log 2>&1 || { cat configure.log && exit 1; }
        echo "iot-ledger: checking the sources in the ns-3 tree (a few minutes)" >&2
        PYTHONDONTWRITEBYTECODE=1 "$python" -m pytest --quiet -p no:cacheprovider \
            --junitxml="$1.xml" "$root/test/contrib/test_syntax.py"
    )
}
