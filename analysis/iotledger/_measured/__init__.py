# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measurements of a real Fabric network: the logs of its peers, and Caliper's reports."""
