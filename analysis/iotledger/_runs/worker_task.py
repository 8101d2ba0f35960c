# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a sweep sends to the process of one run.

The fork server imports this module, so it imports nothing else of the package.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any, Mapping, Sequence


@dataclass(frozen=True)
class WorkerTask:
    """One run, as its process needs to know it. Every field is a JSON value."""

    scenario: str  # file of the resolved scenario
    run: int  # number of the repetition
    out: str  # folder for the run's files
    mark: str  # file in which the run reports its simulated time
    temporary: str  # its own folder for temporary files; empty if it has none
    digest: str  # `manifest.run_digest`, as the process that began the sweep computed it
    components: Sequence[str]  # of the program, that the scenario needs
    run_point: str  # module:function that simulates the run
    traces: Mapping[str, Any]  # `Traces.arguments`
    warnings: Sequence[Mapping[str, Any]]  # from reading the scenario: `Diagnostic.to_dict`
    written: Sequence[str] | None  # the scenario's keys that the user wrote
    origins: Mapping[str, str]  # `Inputs.origins`
    cores: int  # partitions that simulate at a time; 0 if the run is not partitioned
    rank: Sequence[int] | None  # in an MPI job: this process's rank, and the number of ranks
    parcel: Mapping[str, Any] | None  # the fields of a `workers.Parcel`, if it has Python plug-ins
    known: Mapping[str, Any] | None  # `manifest.of_scenario`, if the sender has computed it

    def encode(self) -> bytes:
        """Return the task as JSON."""
        return json.dumps(vars(self)).encode()

    @classmethod
    def decode(cls, request: bytes) -> WorkerTask:
        """Return the task that `encode` wrote."""
        return cls(**json.loads(request))
