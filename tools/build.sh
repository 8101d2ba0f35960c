# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# The build, for the driver (which sets root, build, python and die, and reads system.sh).
# shellcheck shell=bash disable=SC2154

# shellcheck source=tools/build-times.sh
source "$root/tools/build-times.sh"

cmake_options=() # of the build in hand

configure() { # configure [--fresh]
    (leave_conda && cmake "$@" "${cmake_options[@]}" -G Ninja -S "$root" -B "$build") >"$build/configure.log" 2>&1 ||
        { cat "$build/configure.log" >&2 && die 1 "CMake could not configure the build"; }
    grep --after-context=3 '^CMake Warning' "$build/configure.log" >&2 || true
}

# A build folder that was copied or moved here still names its old place.
is_configured() { # is_configured SOURCE BUILD
    [[ -f $2/build.ninja ]] &&
        grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$1" "$2/CMakeCache.txt" 2>/dev/null &&
        grep -qxF "CMAKE_CACHEFILE_DIR:INTERNAL=$2" "$2/CMakeCache.txt"
}

# `run` configures without GoogleTest, and ninja does not notice when a later command installs it.
has_missed_gtest() { # has_missed_gtest TARGET...
    grep -qsxF "GTest_DIR:PATH=GTest_DIR-NOTFOUND" "$build/CMakeCache.txt" || return 1
    if has_apt; then
        [[ -z $(list_missing libgtest-dev) ]]
    else
        [[ " $* " =~ \ (all|tests)\  ]]
    fi
}

# With PYTHONDONTWRITEBYTECODE, each command would compile the Python package again.
compile_python() {
    local stamp=$build/python-compiled
    if [[ -e $stamp && -d $root/analysis/iotledger/__pycache__ ]]; then
        [[ -n $(find "$root/analysis" -name '*.py' -cnewer "$stamp" -print -quit) ]] || return 0
    fi
    touch "$stamp"
    "$python" -P -m compileall -q -j 0 "$root/analysis" >/dev/null || true
}

# Brings the named targets up to date; silent when they are.
build_targets() ( # build_targets TARGET...
    leave_conda
    set_up "${packages[@]}"
    if ! mkdir -p "$build" 2>/dev/null || [[ ! -w $build ]]; then # another user's folder serves as it is
        [[ $(ninja -C "$build" -n "$@" 2>&1) == *"ninja: no work to do."* ]] ||
            die 1 "you may not write to $build; its owner has to run './iot-ledger build' first"
        return
    fi
    {
        flock 9 # two commands started together build once
        if ! is_configured "$root" "$build"; then
            ! has_apt || require_build_tools # set_up checks them only if a package is missing
            configure --fresh
        fi
        ! has_missed_gtest "$@" || configure
        # A plan cannot be made when, say, a library that was there is gone: look for it anew.
        if ! plan=$(ninja -C "$build" -n "$@" 2>&1); then
            configure --fresh
            plan=$(ninja -C "$build" -n "$@" 2>&1) || true
        elif [[ $plan == *"Re-running CMake"* ]]; then # such a plan has no other step
            configure
            plan=$(ninja -C "$build" -n "$@" 2>&1) || true
        fi
        if [[ $plan != *"ninja: no work to do."* ]]; then
            title=$(describe_plan "$plan")
            if [[ -t 2 ]]; then # a progress line must not wrap
                echo "iot-ledger: $title" >&2
                title=building
            fi
            with_progress "$title" ninja -C "$build" -j "$(nproc)" "$@" 9>&- ||
                die 1 "the build failed"
        fi
        compile_python
    } 9>"$build/.lock"
)

# Does so for the Python module too, and for every component that is there: all libraries must fit each other.
build_runtime() { # build_runtime [TARGET]...
    local library components=()
    for library in "$build"/lib/libiot-ledger-*.so; do
        library=${library##*/libiot-ledger-}
        [[ $library == "*.so" ]] || components+=("component-${library%.so}")
    done
    build_targets runtime "${components[@]}" "$@"
}

# Prints the module's folder in the CMake build of the ns-3 tree through which the driver was called; nothing if there
# is no such build.
find_tree_build() {
    local module tree cache
    for module in "$(CDPATH="" cd -- "$(dirname -- "$0")" && pwd)" "$root"; do # contrib/iot-ledger may be a link
        tree=${module%/*/*}
        [[ -f $tree/ns3 ]] || continue
        for cache in "$tree"/cmake-cache/CMakeCache.txt "$tree"/*/CMakeCache.txt; do
            if [[ -f $cache && -d ${cache%/*}${module#"$tree"} ]]; then
                echo "${cache%/*}${module#"$tree"}"
                return
            fi
        done
    done
}

# Builds the Python module in an ns-3 tree (cmake/tree-python.cmake), and links it to where the package looks for it.
build_in_tree() { # build_in_tree MODULE_BUILD
    local cache=${1%/*/*} place=$build/python/iotledger
    set_up "${python_packages[@]}"
    # ./ns3 configures with CLICOLOR, which adds a compiler flag. Without it, all of ns-3 would be compiled again.
    if grep -rqs --include=build.ninja --include=flags.make -e -fdiagnostics-color=always -e -fcolor-diagnostics "$cache"; then
        local -x CLICOLOR=1
    fi
    if ! mkdir -p "$place" 2>/dev/null || [[ ! -w $build ]]; then
        die 1 "you may not write to $build"
    fi
    {
        flock 9
        if [[ ! -d $1/python ]] || ! grep -q '^IOT_LEDGER_PYTHON:' "$cache/CMakeCache.txt"; then
            with_progress "configuring the ns-3 tree" cmake "-DIOT_LEDGER_PYTHON:FILEPATH=$python" "$cache" ||
                die 1 "CMake could not configure $cache"
        fi
        with_progress "updating the Python module in the ns-3 tree (a minute or two, the first time)" \
            cmake --build "$cache" --target iot-ledger-python -j "$(nproc)" 9>&- ||
            die 1 "the build failed; it needs a tree that builds iot-ledger, pybind11 and Python's headers"
        ln -sf -- "$1"/python/_core.* "$place"
        compile_python
    } 9>"$build/.lock"
}

# Builds what the commands that read results need. In an ns-3 tree they use its simulator, unless another command has
# built one here.
build_for_results() {
    local module_build=""
    [[ -f $build/build.ninja ]] || module_build=$(find_tree_build)
    if [[ -n $module_build ]]; then
        build_in_tree "$module_build"
    else
        build_runtime
    fi
}

# Prints the start of a scenario without quotes and comments, and then the files that it includes.
read_scenario() { # read_scenario FILE MOST_INCLUDES
    [[ -f $1 && -r $1 && $2 -ge 0 ]] || return 0
    local text include=$'\ninclude: +([^[:space:]]+)'
    text=$'\n'$(head -c 100000 -- "$1" | tr -d "\0\"'" | sed -E 's/(^| )#.*//')
    echo "$text"
    [[ ! $text =~ $include ]] || read_scenario "$(dirname -- "$1")/${BASH_REMATCH[1]}" $(($2 - 1))
}

# Prints the targets of the components that a command's scenario will probably need. Only the simulator knows them, and
# it is not built yet: this guess lets ninja build all in one pass. The simulator builds a component that it misses.
guess_components() { # guess_components ARGUMENT...
    local argument file text=""
    for argument in "$@"; do
        text+=$'\n'${argument/=/: } # a setting
        for file in "$argument" "$argument.yaml" "$root/scenarios/${argument%.yaml}.yaml"; do
            if [[ $file =~ \.(ya?ml|json)$ && -f $file ]]; then
                text+=$'\n'$(read_scenario "$file" 4)
                break
            fi
        done
    done
    local top=$'\n' component # begins a key at the top level
    local ledger="$top(fabric|workload|test)[:.]|ledger: +(read|write)"
    local -A signs=(
        [mqtt]="$top(traffic|keyVerification|devices|mqtt)[:.]"
        [authentication]="${top}authentication[:.]"
        [python]="(program|check|chaincode|source|verification): +[[:alnum:]_.]+:[[:alpha:]_]" # module:function
        [ledger]=$ledger
        [ledger-extras]="BFT|CouchDB|[ {.](path|module): |$top--chaincode"
        [contracts]="iot-service-platform"
        [platform]="$top(platform|storage)[:.]|verification(.type)?:[^$top]*ledger"
        [wifi]="${top}wifi[:.]"
    )
    [[ ! $text =~ $ledger ]] || signs[platform]+="|${top}devices[:.]|anchorEvery"
    for component in "${!signs[@]}"; do
        [[ ! $text =~ ${signs[$component]} ]] || echo "component-$component"
    done
}

# Builds the site of the manual in build/manual. Any warning fails it.
build_manual() {
    build_runtime _core # some docstrings are in this module
    set_up python3-sphinx python3-myst-parser python3-sphinx-rtd-theme
    # Sphinx would neither repeat the warnings of an unchanged page nor delete a removed one.
    rm -rf -- "$build/manual" "$build/manual-doctrees"
    "$python" -P -m sphinx -q -W --keep-going -c "$root/doc/site" -d "$build/manual-doctrees" \
        "$root" "$build/manual" || die 1 "the manual has errors"
}
