# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# The install and package commands, for the driver (which sets root, build, python, die and build_targets).
# shellcheck shell=bash disable=SC2154

# Where Python looks for packages below a prefix, as seen from there.
find_python_folder() { # find_python_folder PREFIX
    set_up "${packages[@]}" # a new machine has no Python yet
    "$python" -P - "$1" <<'SCRIPT'
import site
import sys

prefix = sys.argv[1].rstrip("/")
known = [*site.getsitepackages(), site.getusersitepackages()]
found = [folder for folder in known if folder.startswith(f"{prefix}/lib/")]
print(found[0][len(prefix) + 1:] if found else f"lib/python3.{sys.version_info.minor}/site-packages")
SCRIPT
}

# Runs a command on what is to be installed below PREFIX: all in FOLDER there, if one is given, but the Python
# package. Others that build or install meanwhile wait.
with_layout() { # with_layout PREFIX PYTHON_FOLDER FOLDER COMMAND...
    local into=${3:+$3/}
    build_targets installed
    {
        flock 9
        configure -DCMAKE_INSTALL_PREFIX="$1" -DIOT_LEDGER_PYTHON_FOLDER="$2" -DCMAKE_INSTALL_LIBDIR="${into}lib" \
            -DCMAKE_INSTALL_{BINDIR="${into}bin",INCLUDEDIR="${into}include",DATAROOTDIR="${into}share"}
        "${@:4}" >"$build/install.log" 2>&1 || { tail -n 5 "$build/install.log" >&2 && die 1 "could not install"; }
    } 9>"$build/.lock"
}

install_program() { # install_program [--prefix DIR | --into-python DIR]
    local prefix=/usr/local folder layout=${1:-}
    [[ $EUID -eq 0 ]] || prefix=$HOME/.local
    if [[ $layout =~ ^--(prefix|into-python)$ && -n ${2:-} ]]; then
        prefix=$(realpath -m -- "$2")
        shift 2
    fi
    [[ $# -eq 0 ]] || die 2 "'install' takes --prefix DIR, got '$1'"
    if [[ $layout == --into-python ]]; then # for setup.py
        with_layout "$prefix" . iotledger cmake --install "$build"
        return
    fi
    folder=$(find_python_folder "$prefix")
    with_layout "$prefix" "$folder" "" cmake --install "$build"
    echo "program: $prefix/bin/iot-ledger"
    (cd / && "$python" -c "import iotledger") 2>/dev/null || echo "python:  PYTHONPATH=$prefix/$folder"
}

# Builds and tests conda packages of the program and of ns-3, in a folder that serves as a channel.
make_conda_packages() {
    local channel=$root/build-conda
    PATH=$PATH:$build/rattler-build/bin
    if ! command -v rattler-build >/dev/null; then
        command -v micromamba >/dev/null || die 1 "install rattler-build or micromamba first"
        micromamba create --yes --quiet --prefix "$build/rattler-build" --override-channels --channel conda-forge \
            rattler-build >&2 || die 1 "could not install rattler-build"
    fi
    # shellcheck source=tools/contrib.sh
    source "$root/tools/contrib.sh"
    if [[ ! -v NS3_URL ]] && command -v apt-get >/dev/null && fetch_ns3; then
        local archive=$contrib/source/ns3_3.37.orig.tar.bz2
        [[ ! -f $archive ]] || export NS3_URL=file://$archive
    fi
    rm -f -- "$channel"/*/{iot-ledger-[0-9]*.conda,repodata*} # only the package of ns-3 is kept
    IOT_LEDGER_VERSION=$(tell_version) rattler-build build --skip-existing=local \
        --recipe "$root/tools/conda" --channel conda-forge --output-dir "$channel" >&2 ||
        die 1 "could not make the conda packages"
    echo "channel: $channel"
}

# Who makes a Debian package is its maintainer: by the variables of Debian's own tools, by Git, or by the login.
tell_maintainer() {
    local name=${DEBFULLNAME:-$(git -C "$root" config user.name 2>/dev/null)}
    local address=${DEBEMAIL:-${EMAIL:-$(git -C "$root" config user.email 2>/dev/null)}}
    if [[ $address == *"<"* ]]; then
        echo "$address"
    else
        echo "${name:-$(id -un)} <${address:-$(id -un)@$HOSTNAME}>"
    fi
}

make_package() { # make_package [--quick | --conda]
    if [[ $* == --conda ]]; then
        make_conda_packages
        return
    elif [[ ${1:-} == --quick ]]; then
        shift
    else
        build=$root/build-package
        # shellcheck disable=SC2034 # build_targets reads it
        cmake_options=(-DIOT_LEDGER_OPTIMIZATION=-O3)
    fi
    [[ $# -eq 0 ]] || die 2 "'package' takes --quick or --conda, got '$1'"
    set_up "${packages[@]}" dpkg-dev
    rm -rf -- "$build/package"
    with_layout /usr "$(find_python_folder /usr)" "" \
        cpack --config "$build/CPackConfig.cmake" -B "$build/package" \
        -D CPACK_DEBIAN_PACKAGE_MAINTAINER="$(tell_maintainer)"
    local made
    made=$(compgen -G "$build/package/iot-ledger_*.deb")
    mv -- "$made" .
    echo "package: ./${made##*/}"
}
