# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# The suites of the test command, and how CI shares the slow ones among its runs. .ci/run reads this file too.
# shellcheck shell=bash disable=SC2034

default_suites=(unit integration python)
slow_suites=(long newest sanitize fuzz libcxx mosquitto serve contrib docs)

# Each run of .ci/run takes one group, which should need at most 20 minutes on two cores. long-N is a share of `long`.
long_shares=5
groups=([1]="long-1" [2]="sanitize fuzz" [3]="long-2" [4]="newest libcxx" [5]="long-3" [6]="contrib" [7]="long-4"
    [8]="serve docs mosquitto" [9]="long-5")

# Prints the lines of its input that belong to a part: all for `long`, and a share for long-N. A line's checksum decides,
# so a new test file moves no other one.
pick_share() { # pick_share PART
    local line checksum
    while read -r line; do
        checksum=$(cksum <<<"$line")
        [[ $1 != long && $1 != long-$((${checksum%% *} % long_shares + 1)) ]] || echo "$line"
    done
}
