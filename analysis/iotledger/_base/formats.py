# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The format numbers of what commands write. One rises if a field goes or changes its meaning."""

JSON_FORMAT = 1  # of what --json prints, and of explore.json
TRACE_FORMAT = 1  # of the JSON file of a trace
PROFILE_FORMAT = 1  # of fitted profiles, which model/crypto/profile-file.h reads
