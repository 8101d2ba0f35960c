# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Checks the machine and installs Debian packages, for the driver (which sets root, python and die).
# The bash 3 of macOS must be able to read this file.
# shellcheck shell=bash disable=SC2154,SC2034

# shellcheck source=tools/progress.sh
source "$root/tools/progress.sh"

oldest_ns3=3.37
oldest_python=3.11
oldest_gcc=16 # CMake checks these three too, but only after the packages are installed
oldest_clang=22
oldest_cmake=4.4

# What the Python package needs to answer. The plots of a run use only Matplotlib's font.
answer_packages=(
    pybind11-dev python3-dev python3 python3-numpy python3-pandas python-matplotlib-data python3-pil
    python3-scipy python3-jinja2 python3-yaml python3-rich python3-cloudpickle
)

# What `run` installs after its answer, for the user's scripts that plot the result.
late_packages=(python3-matplotlib)

# What the Python package needs, also with the simulator of an ns-3 tree.
python_packages=("${answer_packages[@]}" "${late_packages[@]}")

# The CMake targets of libns3-dev name files of ns3 and of the GSL, SQLite, libxml2 and Python packages
# without depending on them.
build_packages=(
    ca-certificates g++ cmake ninja-build ccache
    libns3-dev ns3 libgsl-dev libsqlite3-dev libxml2-dev
    libssl-dev libprotobuf-dev protobuf-compiler libnghttp2-dev libpcre2-dev pkg-config
    libyaml-cpp-dev nlohmann-json3-dev libboost-dev libjemalloc2
)

# What a command installs before it builds. `run` leaves out what its answer does not need.
packages=("${build_packages[@]}" "${python_packages[@]}" libgtest-dev python3-pytest)

# What a sweep on several machines needs: `run --executor`.
dask_packages=(python3-distributed)
mpi_packages=(python3-mpi4py openmpi-bin)

refuse_system() { # refuse_system REASON
    die 1 "$1. Nothing was installed. Use a container:
  docker build --tag iot-ledger $(printf %q "$root")
  docker run --rm --user \"\$(id -u):\$(id -g)\" --volume \"\$PWD:/work\" iot-ledger run quickstart
doc/install.rst has the other ways: a newer GCC and CMake, conda, and your own ns-3 source tree."
}

require_version() { # require_version NAME OLDEST FOUND
    [[ $(printf '%s\n' "$2" "$3" | sort -V | sed -n 1p) == "$2" ]] ||
        refuse_system "$1 $2 or later is needed, but this system offers ${3:-none}"
}

has_apt() {
    command -v apt-get >/dev/null && command -v dpkg-query >/dev/null
}

run_apt() { # run_apt ARGUMENT...
    local apt=(apt-get -qq -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@")
    if [[ $EUID -eq 0 ]]; then
        DEBIAN_FRONTEND=noninteractive "${apt[@]}" </dev/null
    else
        sudo DEBIAN_FRONTEND=noninteractive "${apt[@]}" </dev/null
    fi
}

can_install() {
    [[ $EUID -eq 0 ]] || command -v sudo >/dev/null
}

has_fresh_lists=false # whether this command has updated apt's package lists

# A stale or unreachable secondary source must not stop what the others can install.
update_package_lists() {
    $has_fresh_lists || run_apt update >&2 || echo "iot-ledger: apt-get update failed, trying to install all the same" >&2
}

# Prints the upstream version that apt has installed or would install; nothing if it knows none.
find_offered_version() { # find_offered_version PACKAGE
    LC_ALL=C apt-cache policy "$1" | sed -En 's/^ *Candidate: ([0-9]+:)?([0-9]+(\.[0-9]+)*).*/\2/p'
}

require_package() { # require_package NAME OLDEST PACKAGE
    local version
    version=$(find_offered_version "$3")
    if [[ -z $version ]]; then # a new container has no package lists
        can_install || die 1 "run as root first: ./iot-ledger setup"
        run_apt update >&2 || die 1 "could not update the package lists"
        has_fresh_lists=true
        version=$(find_offered_version "$3")
    fi
    require_version "$1" "$2" "$version"
}

# Ends the driver unless the program on PATH is new enough, or else the package that would provide it.
require_tool() { # require_tool NAME OLDEST PACKAGE COMMAND_FOR_THE_VERSION...
    local version
    if command -v "$4" >/dev/null; then
        version=$("${@:4}" | sed -En '1s/^[^0-9]*([0-9]+(\.[0-9]+)*).*/\1/p')
        require_version "$1" "$2" "$version"
    else
        require_package "$1" "$2" "$3"
    fi
}

# Ends the driver unless the system has, or can install, a compiler and a CMake that are new enough.
require_build_tools() {
    local compiler
    read -ra compiler <<<"${CXX:-c++}" # as for CMake, it may have arguments
    [[ -z ${CXX:-} ]] || command -v "${compiler[0]}" >/dev/null || die 1 "CXX: ${compiler[0]} was not found"
    if [[ $("${compiler[@]}" --version 2>/dev/null) == *clang* ]]; then
        require_tool Clang "$oldest_clang" clang "${compiler[@]}" -dumpversion
    else
        require_tool GCC "$oldest_gcc" g++ "${compiler[@]}" -dumpversion
    fi
    require_tool CMake "$oldest_cmake" cmake cmake --version
}

# Ends the driver unless the system has, or can install, a Python that runs the commands.
require_python() {
    local version
    [[ $(uname -s) == Linux ]] || refuse_system "this script needs Linux"
    if [[ ! -x $python ]] && has_apt; then
        require_package Python "$oldest_python" python3
    else
        version=$("$python" --version 2>/dev/null) || true
        require_version Python "$oldest_python" "${version#Python }"
    fi
}

# Prints those of the named Debian packages that are not installed.
list_missing() { # list_missing PACKAGE...
    local installed package
    installed=$(dpkg-query --show --showformat='${db:Status-Status} ${Package}\n' "$@" 2>/dev/null) || true
    for package in "$@"; do
        [[ $'\n'$installed$'\n' == *$'\n'"installed $package"$'\n'* ]] || echo "$package"
    done
}

# Installs those of the named Debian packages that are missing. Silent when none is.
set_up() { # set_up PACKAGE...
    has_apt || return 0 # CMake and Python name what is missing
    [[ -z ${IOT_LEDGER_NO_INSTALL:-} ]] || return 0 # Python sets this when it has a component built
    local missing
    mapfile -t missing < <(list_missing "$@")
    [[ ${#missing[@]} -gt 0 ]] || return 0

    if [[ " $* " == *" libns3-dev "* ]]; then
        require_package ns-3 "$oldest_ns3" libns3-dev
        require_build_tools
    fi
    can_install || die 1 "install as root: apt-get install ${missing[*]}"
    [[ $EUID -eq 0 ]] || echo "iot-ledger: sudo is needed to install ${missing[*]}" >&2
    update_package_lists # sudo asks for the password here, where no progress line covers its prompt
    with_progress "installing system packages" run_apt install --yes --no-install-recommends "${missing[@]}" ||
        die 1 "could not install: ${missing[*]}"
}

# Runs a command as `exec` does: it gets the driver's input and signals, and the driver ends as it did. In between, this
# installs late_packages, unless a signal has come or the input was bad.
exec_then_set_up() { # exec_then_set_up COMMAND...
    if ! has_apt || [[ -z $(list_missing "${late_packages[@]}") ]]; then
        exec "$@"
    fi
    local child signal code signals=0 seen=-1 tie=()
    ! command -v setpriv >/dev/null || tie=(setpriv --pdeathsig KILL) # no trap can pass this signal on
    # Bash delays traps until a foreground command ends, and has a background command ignore INT and QUIT.
    (trap - INT QUIT && exec "${tie[@]}" "$@") <&0 &
    child=$!
    for signal in HUP INT QUIT TERM; do
        # shellcheck disable=SC2064 # each trap names its own signal
        trap "signals=\$((signals + 1)); [[ -z \$child ]] || kill -s $signal \$child 2>/dev/null || true" "$signal"
    done
    while [[ $seen -ne $signals ]]; do # a trap also ends the wait
        seen=$signals
        code=0
        wait "$child" 2>/dev/null || code=$?
    done
    child=""
    trap - HUP INT QUIT TERM
    if [[ $code -gt 128 ]]; then # a signal has ended the command
        kill -n $((code - 128)) $$ 2>/dev/null || true
    elif [[ $signals -eq 0 && $code -ne 2 ]]; then # after bad input, the user wants to try again at once
        exec >&2 # a pipe's reader need not wait for the installation
        echo "iot-ledger: the run has ended; Matplotlib follows, for your own plots"
        (set_up "${late_packages[@]}") ||
            echo "iot-ledger: warning: Matplotlib is not installed, which this run did not need;" \
                "'./iot-ledger setup' installs it" || true
    fi
    exit "$code"
}

# Takes conda's programs off PATH, and unsets the build variables that lead into its environments.
leave_conda() {
    local folder folders variable kept=""
    IFS=: read -ra folders <<<"$PATH"
    for folder in "${folders[@]}"; do
        folder=${folder%/}
        if [[ ! -d ${folder%/*}/conda-meta ]]; then
            kept+=${kept:+:}$folder
            continue
        fi
        for variable in CC CXX {C,CPP,CXX,LD}FLAGS {C,CMAKE_PREFIX_,LD_LIBRARY_,LIBRARY_,PKG_CONFIG_}PATH; do
            [[ ${!variable:-} != *"${folder%/*}"* && ${!variable:-} != *-conda-* ]] || unset "$variable"
        done
    done
    PATH=$kept
}

# Prints the option with which clang takes the standard library of g++. By itself, it takes the distribution's, which may
# lack parts of C++23.
name_gcc_library() {
    echo "--gcc-install-dir=$(leave_conda && dirname -- "$(g++ -print-libgcc-file-name)")"
}

# Fetches a source package of Debian into FOLDER/source, leaving the system's apt configuration and lists alone.
fetch_source() { # fetch_source PACKAGE FOLDER
    [[ ! -d $2/source ]] || return 0
    set_up dpkg-dev python3
    echo "iot-ledger: fetching the source of $1" >&2
    local work=$2/fetch list
    rm -rf -- "$work"
    mkdir -p "$work/lists/partial" "$work/cache/archives/partial" "$work/source"
    "$python" "$root/tools/deb_src.py" "$work/mirrors" || return 1
    for list in "$work"/mirrors/*.sources; do
        local apt=(apt-get -qq -o "Dir::Etc::SourceList=$list" -o Dir::Etc::SourceParts=/dev/null
            -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache"
            -o APT::Sandbox::User=)
        if (cd "$work/source" && "${apt[@]}" update && "${apt[@]}" source "$1") >"$work/log" 2>&1; then
            mv -- "$work/source" "$2/source" # only a whole tree gets this name
            rm -rf -- "$work"
            return
        fi
    done
    cat "$work/log" >&2
    return 1
}
