# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads a file of measurements, whose kind it recognizes by the content."""

from __future__ import annotations

import os
import re

from . import caliper_report, caliper_tables, peer_log
from .caliper_report import CaliperReport
from .peer_log import PeerLog
from .text_file import MeasurementError, opened

__all__ = ["MeasurementError", "read_measurement"]

# The label of each line that Caliper logs.
CALIPER_LOG = re.compile(r'\[caliper\]|"label\\?": ?\\?"caliper')


def read_measurement(path: str | os.PathLike[str]) -> PeerLog | CaliperReport:
    """Reads a peer's log or a Caliper report. A log with the lines of both counts as the peer's.

    @throws MeasurementError
    """
    with opened(path) as file:
        if _is_from_caliper(file.head):
            return caliper_report.parse(file)
        return peer_log.parse(file, "a Fabric peer's log or a Caliper report")


def _is_from_caliper(head: str) -> bool:
    if caliper_tables.is_page(head):
        return True
    if "Committed block [" in head:
        return False
    return bool(CALIPER_LOG.search(head)) or caliper_tables.has_header(head)
