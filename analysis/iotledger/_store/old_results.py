# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Gives results of earlier releases the tables and fields that a new result has.

No other module takes anything out of the sentences of these releases, or works out their network.
"""

from __future__ import annotations

import re
from typing import Any, Mapping

import pandas as pd

TEXTS = ("peer", "channel", "round", "code", "cause")
NUMBERS = ("count", "seconds")
# How b5a53e74 and earlier releases worded the events that the analysis reads, as far as it reads
# them.
SENTENCES = {
    "backlog-overflow": r"(?P<count>\d+) ",
    "commits-resumed": r"(?P<channel>\S+)",
    "connection-lost": r"(?P<peer>\S+?)(?:: (?P<cause>.*))?$",
    "connection-restored": r"(?P<peer>\S+)$",
    "failed": r"(?P<round>.*?) (?P<count>\d+) (?P<code>[A-Z_]+)(?:: ?(?P<cause>.*))?$",
    "leader-elected": r"(?P<channel>\S+)",
    "messages-lost": r"(?P<channel>\S+) (?P<count>\d+)",
    "telemetry-heard": r"(?P<seconds>\d+(?:\.\d+)?)",
    "telemetry-lost": r"(?P<count>\d+) (?P<cause>.*)",
}
OF_CHAINCODE = re.compile(r"chaincode( \S+)?: ")  # how a warning of a real chaincode begins


def stored_diagnostics(manifest: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the warnings of a manifest, each as `Diagnostic.to_dict` has it.

    d7b8fd1f and earlier releases stored only lines, each of which becomes a reason.
    """
    if "diagnostics" in manifest:
        return list(manifest["diagnostics"])
    empty = {"file": "", "line": 0, "key": "", "expected": "", "value": None, "hint": "", "more": 0}
    return [
        {**empty, "code": "chaincode" if OF_CHAINCODE.match(line) else "other", "reason": line}
        for line in manifest.get("warnings", ())
    ]


def with_fields(events: pd.DataFrame) -> pd.DataFrame:
    """Fills in the fields of the runs that have none. A sweep may mix such runs with newer ones.

    @param events with `point`, `run` and all fields: empty texts, and no numbers
    """
    has_any = (events[list(TEXTS)] != "").any(axis=1) | events[list(NUMBERS)].notna().any(axis=1)
    old = events[~has_any.groupby([events["point"], events["run"]]).transform("any").astype(bool)]
    events = events.astype(dict.fromkeys(NUMBERS, float))
    for event, rows in old[old["event"].isin(SENTENCES)].groupby("event"):
        for field, values in rows["detail"].str.extract(f"(?s)^{SENTENCES[event]}").items():
            events.loc[rows.index, field] = (
                values.astype(float) if field in NUMBERS else values.fillna("")
            )
    return events
