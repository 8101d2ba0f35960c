# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# The tests and the fuzzers under clang's sanitizers, for the driver (which sets root, build, python, die and
# build_targets). Everything they make stays in build-sanitize/.
# shellcheck shell=bash disable=SC2154

sanitized=$root/build-sanitize
sanitize_packages=(clang-22 libclang-rt-22-dev)
# Keeping little of each allocation's history doubles the speed. To see all of it: ASAN_OPTIONS=''
export ASAN_OPTIONS=${ASAN_OPTIONS-malloc_context_size=2:quarantine_size_mb=32}
# The last two alter messages of whole runs.
fuzzers=(mqtt-codec mqtt-broker mqtt-client scenario file message grpc raft bft key-verification ledger)

# shellcheck disable=SC2034 # build_targets reads the variables
build_sanitized() { # build_sanitized TARGET...
    local plain=$build build=$sanitized # the plain build has compiled the tests
    local cmake_options=(-DCMAKE_BUILD_TYPE=Sanitize -DCMAKE_C_COMPILER=clang-22 -DCMAKE_CXX_COMPILER=clang++-22
        "-DCMAKE_CXX_FLAGS=$(name_gcc_library) ${CXXFLAGS:-}" "-DIOT_LEDGER_TESTS_FROM=$plain")
    local -x GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # clang is faster with huge pages
    set_up "${sanitize_packages[@]}"
    # A folder that was configured without this option is configured again.
    grep -qsxF "IOT_LEDGER_TESTS_FROM:PATH=$plain" "$build/CMakeCache.txt" || rm -f -- "$build/build.ninja"
    build_targets "$@"
}

# Lets one fuzzer run from its seeds and what it found before.
fuzz() { # fuzz NAME SECONDS
    local name=$1 work=$sanitized/fuzz/$1 seeds options=() longest=4096 timeout=60
    local given=$root/test/fuzz/$name dictionary=$root/test/fuzz/${1%%-*}.dict
    mkdir -p "$work/found" "$work/seeds"
    case $name in
    scenario) seeds=("$given-seeds" "$root/scenarios") timeout=180 ;; # a shipped sweep can take 35 s
    file) seeds=("$given-seeds" "$root/profiles") longest=10000 ;;
    message) seeds=("$work/seeds" "$root/test/fabric") longest=70000 ;; # a block
    *) seeds=("$work/seeds") ;;
    esac
    [[ ! -f $given.seeds ]] || "$python" "$root/tools/fuzz_seeds.py" "$given.seeds" "$work/seeds" || return 1
    [[ ! -f $dictionary ]] || options=(-dict="$dictionary")
    "$sanitized/bin/$name-fuzzer" -max_total_time="$2" -max_len="$longest" -timeout="$timeout" -rss_limit_mb=1024 \
        "${options[@]}" -artifact_prefix="$work/" -print_final_stats=1 "$work/found" "${seeds[@]}"
}

# Runs the fuzzers, as many at a time as there are cores; each counts as a test. Names the input that a
# failing one stumbled over.
test_fuzz() { # test_fuzz REPORT (without .xml) SECONDS
    local name log reproducer lane lanes status=0 cases=""
    lanes=$(nproc)
    mkdir -p "$sanitized/fuzz"
    for ((lane = 0; lane < lanes; lane++)); do
        for ((i = lane; i < ${#fuzzers[@]}; i += lanes)); do
            log=$sanitized/fuzz/${fuzzers[i]}
            rm -f "$log.passed"
            fuzz "${fuzzers[i]}" "$2" >"$log.log" 2>&1 && touch "$log.passed"
        done &
    done
    wait
    for name in "${fuzzers[@]}"; do
        log=$sanitized/fuzz/$name.log
        if [[ -f ${log%.log}.passed ]]; then
            cases+="<testcase name=\"$name\"/>"
        else
            status=1
            cases+="<testcase name=\"$name\"><failure/></testcase>"
            tail -n 40 -- "$log" >&2
            reproducer=$(sed -n 's/.*Test unit written to //p' "$log" | tail -n 1)
            echo "iot-ledger: the $name fuzzer failed, see $log; input: ${reproducer:-none}" >&2
        fi
    done
    echo "<testsuite>$cases</testsuite>" >"$1.xml"
    return $status
}
