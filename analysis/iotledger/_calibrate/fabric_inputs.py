# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes a load from a scenario and from the logs and reports of a real network that ran it."""

from __future__ import annotations

from pathlib import Path
from typing import Collection, Sequence

from .. import _core
from .._base.node_names import NodeNames
from .._base.text import noun
from .._measured.caliper_report import CaliperReport, Round
from .._measured.files import read_measurement
from .._measured.peer_log import PeerLog
from .._measured.rounds import pair_rounds
from .._measured.text_file import list_some
from .._runs.scenario import Scenario
from .._store import description
from .._subjects import peer_hosts
from .fabric_loads import Figure, Load, Simulated, Use
from .fabric_log_figures import FEWEST, LogFigures
from .fabric_round_figures import RoundFigures

# The rate controllers that react to answers.
CLOSED = (
    "closed-loop",
    "fixed-load",
    "fixed-feedback-rate",
    "documented-feedback-rate",
    "maximum-rate",
)


def read_load(
    name: str,
    scenario: Scenario,
    paths: Sequence[Path],
    held_out: Collection[str] | None,
    notes: list[str],
) -> tuple[Load, list[str]]:
    """Return the load, and the labels of the report's rounds.

    @param name of the scenario's file
    @param held_out as RoundFigures has it
    @param notes gets warnings
    @throws ValueError in one line
    """
    if not scenario.has("fabric"):
        raise ValueError(f"{name}: expected a scenario with the section fabric")
    if scenario.axes:
        notes.append(
            f"{name}: the sweep is ignored; the fit uses the values outside the section sweep"
        )
    scenario = scenario.at_point({})
    files = [read_measurement(path) for path in dict.fromkeys(paths)]
    notes += [note for file in files for note in file.notes]
    logs = [file for file in files if isinstance(file, PeerLog)]
    reports = [file for file in files if isinstance(file, CaliperReport)]
    if len(reports) > 1:
        raise ValueError(
            f"{reports[1].path}: expected one Caliper report for each --fabric, got a second"
        )
    figures: list[Figure] = []
    of_logs = None
    if logs:
        of_logs = LogFigures(logs, _select_peers(logs, scenario, notes))
        if not any(figure.use == Use.FITTED for figure in of_logs.figures):
            raise ValueError(
                f"{logs[0].path}: expected at least {FEWEST + 1} blocks or calls of an application "
                "chaincode"
            )
        figures += of_logs.figures
    labels = []
    of_rounds = None
    if reports:
        report = reports[0]
        pairs = _pair(report, name, scenario, notes)
        of_rounds = RoundFigures(pairs, _list_open_loops(scenario), held_out, is_alone=not logs)
        if not of_rounds.figures:
            raise ValueError(
                f"{report.path}: expected a round with successful transactions, got none"
            )
        figures += of_rounds.figures
        labels = [real.name for real in report.rounds]

    def measure(folder: Path, is_shortened: bool) -> Simulated:
        return {
            **(of_logs.measure(folder) if of_logs else {}),
            **(of_rounds.measure(folder, is_shortened) if of_rounds else {}),
        }

    load = Load(scenario.name, scenario.set("results.peerLogs", bool(logs)), figures, measure)
    return load, labels


def _select_peers(logs: Sequence[PeerLog], scenario: Scenario, notes: list[str]) -> list[str]:
    """The simulated peers that stand for those of the logs: all, unless their hosts differ."""
    nodes = description.of_scenario(scenario.core, "nodes")
    groups = nodes.loc[nodes["role"] == "peer", "names"]
    peers = [name for names in groups for name in NodeNames.parse(names)]
    if not peer_hosts.are_unequal(nodes, description.of_scenario(scenario.core, "parameters")):
        return peers
    found = [
        next((name for name in peers if log.path.name.lower().startswith(f"{name}.")), "")
        for log in logs
    ]
    if all(found):
        return found
    notes.append(
        f"{logs[found.index('')].path}: the scenario's peers have different hosts, and the log is "
        "compared with their mean; to use one of them, name the file after that peer, as in "
        f"{peers[0]}.log"
    )
    return peers


def _get_rounds(scenario: Scenario) -> list[_core.RoundLoad]:
    return [load for load in scenario.core.outline.rounds if load.is_reported]


def _list_open_loops(scenario: Scenario) -> list[str]:
    return [load.label for load in _get_rounds(scenario) if load.controller not in CLOSED]


def _pair(
    report: CaliperReport, name: str, scenario: Scenario, notes: list[str]
) -> dict[str, Round]:
    labels = [load.label for load in _get_rounds(scenario)]
    if not labels:
        raise ValueError(f"{name}: workload.rounds: expected the rounds of {report.path}, got none")
    pairs, pairing_notes = pair_rounds(report, labels)
    if unused := [real.name for real in pairs.values() if not real.succ > 0]:
        pairing_notes.append(
            f"The fit leaves out the {noun(len(unused), 'rounds')} {list_some(unused)}, for which "
            "the column Succ has no transactions."
        )
    notes += [f"{report.path}: {note}" for note in pairing_notes]
    return pairs
