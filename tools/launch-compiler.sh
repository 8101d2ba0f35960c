#!/bin/bash
# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Runs a compiler's command. For a precompiled header, it deletes the old one first, and repeats the command if GCC
# crashes while it saves the new one.
#
# GCC 12.2 fails an assertion if the last word of the saved memory is a pointer (gcc/ggc-common.cc, line 671). That is
# only possible for rare contents of a header, and then depends on the process's random addresses.

most_attempts=10

[[ " $* " == *" -x c++-header "* ]] || exec "$@"

# ccache takes an outdated precompiled header for the input of its successor, and can then return that of other sources.
for argument in "$@"; do
    [[ $argument != *.gch ]] || rm -f -- "$argument"
done

for ((attempt = 1; attempt <= most_attempts; attempt++)); do
    output=$("$@" 2>&1)
    status=$?
    [[ $status -ne 0 && $output == *gt_pch_save* ]] || break
done
[[ -z $output ]] || echo "$output" >&2
exit "$status"
