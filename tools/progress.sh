# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# One progress line in place of the output of apt and ninja.
# shellcheck shell=bash

# Reads a command's output. Its reports of progress go to the terminal, and all else to standard output.
show_progress() { # show_progress TITLE
    local line state=""
    if [[ -t 2 ]]; then
        printf 'iot-ledger: %s' "$1" >&2
    else
        echo "iot-ledger: $1" >&2
    fi
    while IFS= read -r line || [[ -n $line ]]; do
        if [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]]; then # ninja
            state="step ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}"
        elif [[ $line =~ ^(Unpacking|Setting\ up)\ [^\ :]{1,25} ]]; then # dpkg
            state=${BASH_REMATCH[0]}
        else
            printf '%s\n' "$line"
            continue
        fi
        [[ ! -t 2 ]] || printf '\r\e[Kiot-ledger: %s: %s' "$1" "$state" >&2
    done
    [[ ! -t 2 ]] || printf '\r\e[K' >&2
}

# Runs a command behind a progress line, and shows its output only if it fails.
with_progress() { # with_progress TITLE COMMAND...
    local output
    if ! output=$(set -o pipefail && NINJA_STATUS='[%f/%t] ' "${@:2}" 2>&1 | show_progress "$1"); then
        printf '%s\n' "$output" >&2
        return 1
    fi
}
