# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random faults and lies of BFT orderers, and what must hold despite them."""

from __future__ import annotations

import random
from typing import Any, Iterator

import iotledger as il

from .draw import Draw

NAME = "consensus"  # of these scenarios, whose faults end before the last round
LIES = ("alter", "rehash", "sign", "withhold", "omit", "equivocate")
CALM = 240  # [s] between the rounds: longer than gRPC's back-off and a heartbeat timeout together


class ConsensusDraw(Draw):
    """Any outages of orderers and up to f liars during a first round, and a last round after they
    have ended.
    """

    def __init__(self, source: random.Random):
        self.source = source
        count = source.choice((4, 4, 5, 7))
        orderers = [f"orderer{number}" for number in range(1, count + 1)]
        faults = [
            self._span(type="compromise", node=liar, lie=source.choice(LIES))
            for liar in source.sample(orderers[:3], source.randint(0, (count - 1) // 3))
        ]
        faults += [
            self._span(
                type=source.choice(("crash", "stop", "freeze", "link-down", "partition")),
                node=victim,
            )
            for victim in source.sample(orderers, source.randint(1, 3))
        ]
        rate = {"type": "poisson", "opts": {"tps": 2}}
        super().__init__(
            source,
            {
                "name": NAME,
                "seed": source.randint(1, 1000),
                "timeLimit": "2000s",
                "network.fidelity": source.choice(("message", "message", "packet")),
                "fabric": {
                    "OrdererType": "BFT",
                    "version": source.choice(("3.1", "3.1.4")),
                    "orderers": count,
                    "SmartBFT": {
                        "SyncOnStart": self.chance(0.3),
                        "SpeedUpViewChange": self.chance(0.3),
                    },
                },
                "workload.rounds": [
                    {
                        "label": "faulty",
                        "operation": "CreateAsset",
                        "txDuration": 40,
                        "rateControl": rate,
                    },
                    {
                        "label": "after",
                        "operation": "CreateAsset",
                        "txDuration": CALM + 5,
                        "rateControl": {
                            "type": "composite-rate",
                            "opts": {
                                "weights": [CALM, 5],
                                "rateControllers": [{"type": "zero-rate"}, rate],
                            },
                        },
                    },
                ],
                "faults": faults,
            },
        )

    def _span(self, **fault: Any) -> dict[str, Any]:
        at = self.source.choice((1, 3, 3.02, 10))
        return {**fault, "at": f"{at}s", "until": f"{at + self.source.choice((0.5, 5, 30))}s"}


def find_faults(
    scenario: il.Scenario, events: list[dict[str, str]], rows: list[dict[str, str]]
) -> Iterator[str]:
    """Orderers agree at every commit, and the ledger goes on, unless a view change never ends
    (doc/ordering.rst).

    @param rows of transactions.csv
    """
    if scenario.get("name") != NAME:
        return
    yield from (
        f"events.csv: orderers disagree: {row}"
        for row in events
        if row["event"] in ("fork", "halted")
    )
    last = [row for row in rows if row["round"] == "after"]
    if last and not any(row["code"] == "VALID" for row in last):
        changes = [
            row["event"] for row in events if row["event"] in ("complaint", "leader-elected")
        ]
        if changes[-1:] != ["complaint"]:
            yield "transactions.csv: nothing is committed after the faults have ended"
