# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The format numbers of what commands write. One rises if a field goes or changes its meaning."""

RESULT_FORMAT = 2  # of manifests, records of C++ programs and stored scenarios
JSON_FORMAT = 1  # of what --json prints, and of explore.json
TRACE_FORMAT = 1  # of the JSON file of a trace
PROFILE_FORMAT = 1  # of fitted profiles, which model/crypto/profile-file.h reads


class NewerFormat(ValueError):
    """A result has a higher format than this version reads.

    It is no ResultError, so that nothing takes the result for a broken one and replaces it.
    """
