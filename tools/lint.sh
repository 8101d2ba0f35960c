# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Lints sources, for the driver (which sets root, build, python set_up and build_targets): their format, what compilers
# and linters warn of, and types. Those that tools/not-linted.txt names are left alone.
# shellcheck shell=bash disable=SC2154

lint_packages=(clang-format clang-tidy shellcheck flake8 mypy python3-typeshed) # the last has the types of setuptools

# Says what is wrong with a file, in the folder of the sources.
lint_file() { # lint_file FILE
    case $1 in
    *.cc | *.h)
        clang-format --dry-run --Werror "$1"
        ;;
    *.cxx)
        # The analyzer follows fewer paths through a function than the 225,000 steps of its default.
        clang-tidy --quiet --header-filter='\.cc$' "$1" -- -std=c++17 -I. -I"$build/include" -I"$build/proto" \
            -Itest/support -isystem "$("$python" -c 'import sysconfig; print(sysconfig.get_path("include"))')" \
            '-DIOT_LEDGER_TEST_DIR="test"' -Xclang -analyzer-config -Xclang max-nodes=20000 2>/dev/null
        ;;
    *.py)
        "$python" -m flake8 --max-line-length=120 "$1"
        ;;
    *)
        shellcheck --external-sources "$1"
        ;;
    esac
}

# Reading headers takes clang-tidy longer than most sources. So this writes a file that includes the sources of each
# unity build, and one for each other source. The analyzer looks into included sources if the name has UnifiedSource.
unify_sources() { # unify_sources FOLDER
    local source unity
    rm -rf -- "$1"
    mkdir -p "$1"
    cp .clang-tidy "$1"
    for source in $(list_linted '*.cc'); do
        # Only `bench peers` installs SimGrid's headers.
        [[ $source != bench/simgrid-round.cc || -d /usr/include/simgrid ]] || continue
        unity=$(grep -slF "$root/$source" "$build"/CMakeFiles/*/Unity/*.cxx | head -n 1) || true
        unity=${unity:-$source}
        echo "#include \"$source\" // NOLINT" >>"$1/UnifiedSource-$(basename -- "${unity%%.c[cx]*}").cxx"
    done
}

# Checks the types of all sources in Python at once: for each by itself, mypy would read the whole package anew.
lint_types() {
    list_linted '*.py' | grep -v '^test/' | MYPYPATH=analysis xargs "$python" -m mypy --strict --ignore-missing-imports \
        --follow-imports=silent --cache-dir=/dev/null
}

list_linted() { # list_linted PATTERN...
    git ls-files "$@" | grep -vxFf tools/not-linted.txt
}

# Prints the case of a JUnit report for a file, or for the types.
lint_case() { # lint_case FILE [COMMAND]
    if "${2:-lint_file}" "$1" >&2; then
        echo "<testcase name=\"$1\"/>"
    else
        echo "<testcase name=\"$1\"><failure/></testcase>"
        echo "iot-ledger: $1 fails the checks" >&2
    fi
}

test_lint() { # test_lint REPORT (without .xml)
    set_up "${lint_packages[@]}"
    build_targets iot-ledger-protos
    unify_sources "$build/lint"
    local cases
    cases=$(
        export build python
        export -f lint_file lint_case
        lint_case types lint_types
        { ls -S "$build"/lint/*.cxx && list_linted '*.cc' '*.h' '*.py' '*.sh' iot-ledger .ci/run; } |
            xargs -d '\n' -P "$(nproc)" -I FILE bash -c 'lint_case FILE'
    )
    echo "<testsuite>$cases</testsuite>" >"$1.xml"
    [[ $cases != *"<failure/>"* ]]
}
