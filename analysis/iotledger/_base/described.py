# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the sections of scenarios say of their faults, tables and files. doc/parameters.py writes this file."""

FAULTS = (  # types of faults
    "add-consenter", "alter-data", "compromise", "crash", "expire", "flood", "forge-endorsement", "link-down",
    "remove-consenter", "replay", "replay-token", "restart", "revoke", "revoked-certificate", "sybil", "tamper-key",
)

ATTACKS = (  # those that are attacks
    "compromise", "expire", "flood", "forge-endorsement", "replay", "replay-token", "revoke", "revoked-certificate",
    "sybil",
)

TEXTS = (  # columns with what people name or say
    "Name", "application", "cause", "channel", "client", "detail", "end", "event", "exchange", "from", "group", "host",
    "key", "kind", "message", "node", "operation", "outcome", "protocol", "provider", "publisher", "queue", "range_end",
    "reason", "receiver", "role", "round", "server", "service", "source", "stream", "subscriber", "target", "to",
    "topic", "viewer",
)

PROFILE_KEYS = (  # keys that name a profile
    "crypto.profile", "fabric.costs", "hosts.*.profile", "mqtt.profile", "network.link.profile",
    "network.links[].profile",
)

FILE_KEYS = (  # keys that name another file
    "platform.applications[].times", "serve.recording", "traffic.publishers[].times",
)

CODE_KEYS = (  # keys that may name a plug-in
    "devices.*.program", "fabric.chaincode", "faultSchedule.program", "keyVerification.verification.type",
    "keyVerification.verification.underlying", "platform.applications[].arrivals", "platform.providers[].handler",
    "traffic.publishers[].arrivals",
)
