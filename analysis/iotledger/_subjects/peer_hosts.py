# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the peers of a ledger run on different kinds of hosts."""

from __future__ import annotations

import pandas as pd


def are_unequal(nodes: pd.DataFrame, parameters: pd.DataFrame) -> bool:
    """Return whether some peers' host has another profile or other settings than the others'.

    @param nodes, parameters the tables of these names, of one scenario
    """
    peers = nodes[nodes["role"] == "peer"].drop_duplicates("host")
    settings: dict[str, set[tuple[str, str]]] = {host: set() for host in peers["host"]}
    for row in parameters[parameters["host"].isin(settings)].to_dict("records"):
        field = row["key"].removeprefix(f"hosts.{row['host']}")
        settings[row["host"]].add((field + row["figure"], row["text"]))
    kinds = {
        (row["host_profile"], row["shared"], frozenset(settings[row["host"]]))
        for row in peers.to_dict("records")
    }
    return len(kinds) > 1
