# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Lints sources, for the driver (which sets root, build, python set_up and build_targets): their format, what compilers
# and linters warn of, and types. Those that tools/not-linted.txt names are left alone.
# shellcheck shell=bash disable=SC2154

lint_packages=(clang-format clang-tidy shellcheck flake8 mypy python3-typeshed) # the last has the types of setuptools

# Says what is wrong with a file, in the folder of the sources.
lint_file() { # lint_file FILE
    local compile=(-std=c++17 -I"$build/include" -I"$build/proto" -Itest/support
        -isystem "$("$python" -c 'import sysconfig; print(sysconfig.get_path("include"))')" '-DIOT_LEDGER_TEST_DIR="test"')
    case $1 in
    bench/simgrid-round.cc) # only `bench peers` installs the headers that clang-tidy needs
        clang-format --dry-run --Werror "$1" &&
            { [[ ! -d /usr/include/simgrid ]] || clang-tidy --quiet "$1" -- -std=c++17 2>/dev/null; }
        ;;
    *.cc)
        clang-format --dry-run --Werror "$1" && clang-tidy --quiet "$1" -- "${compile[@]}" 2>/dev/null
        ;;
    *.h)
        clang-format --dry-run --Werror "$1" # its source is checked with it
        ;;
    *.py)
        "$python" -m flake8 --max-line-length=120 "$1"
        ;;
    *)
        shellcheck --external-sources "$1"
        ;;
    esac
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
        echo "iot-ledger: $1 is not as the checks want it" >&2
    fi
}

test_lint() { # test_lint REPORT (without .xml)
    set_up "${lint_packages[@]}"
    build_targets iot-ledger-protos
    local cases
    cases=$(
        export build python
        export -f lint_file lint_case
        lint_case types lint_types
        list_linted '*.cc' '*.h' '*.py' '*.sh' iot-ledger .ci/run | xargs -P "$(nproc)" -I FILE bash -c 'lint_case FILE'
    )
    echo "<testsuite>$cases</testsuite>" >"$1.xml"
    [[ $cases != *"<failure/>"* ]]
}
