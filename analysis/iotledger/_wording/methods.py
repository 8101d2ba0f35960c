# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The paragraph that describes a result in the methods section of a paper."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Iterator, Mapping

import pandas as pd

from .._base.heading import Heading
from .._base.places import DIRTY
from .._base.text import listed, noun, percent
from .._subjects.scheme_costs import ORIGINS, describe_origins
from .._subjects.tables import Tables
from .._trust import trust
from .._trust.costs import MISSING, REMAINDER, USER
from .._trust.remarks import Cost, capital
from .answer_marks import describe_stages
from .repetition import Repetition

# As CITATION.cff has them.
AUTHORS = "The iot-ledger authors"
TITLE = "iot-ledger: an ns-3 module that simulates secured IoT messaging"
LEVELS = {
    "packet": "at packet level (ns-3's TCP/IP stack)",
    "message": "at message level (without individual packets)",
}
SOCKET_OPERATIONS = ("socket-read", "socket-write")  # of a profile; they are no cryptography
COMMIT_DIGITS = 12  # enough to be unique in any repository


def of(tables: Tables, facts: Mapping[str, Any], folder: Path | None = None) -> str:
    """Return the paragraph of a result, the command that repeats it, and the citation.

    @param facts its manifest @param folder as the user has named it; by default, that of the tables
    """
    repetition = Repetition.from_result(folder or tables.folder, tables, facts)
    versions = list(filter(None, repetition.versions))
    sentences = [
        _tell_program(facts, repetition),
        _tell_fidelity(tables),
        _tell_cryptography(tables, facts),
        *_describe_remainders(tables),
        *_describe_computations(tables),
        _tell_runs(tables, facts),
        _tell_stages(tables, facts) if tables.is_staged else _tell_intervals(tables),
        *_tell_costs(tables),
        *(sentence for subject in tables.subjects for sentence in subject.describe_methods(tables)),
    ]
    title = f"{TITLE}, {noun(len(versions), 'versions')} {listed(versions)}" if versions else TITLE
    citation = f"[1] {AUTHORS}. {title}."
    paragraph = " ".join(filter(None, sentences))
    return f"{paragraph}\n\n{_describe_repetition(repetition)}\n\n{citation}"


def _describe_repetition(repetition: Repetition) -> str:
    first, *others = repetition.versions
    program = f"iot-ledger {first}" if first else "the same version of iot-ledger"
    opening = f"To repeat the study, use {program} and run"
    if others:
        opening = "No single version of iot-ledger repeats all these runs. To make new ones, run"
    elif repetition.has_later_scenario:
        opening = (
            "The version that made these runs cannot read their scenario, which a later one has "
            "stored again. To make new runs, run"
        )
    if not repetition.commands:
        return f"{opening} the script or program that made it, whose code the result lacks."
    return f"{opening}:\n\n" + "\n".join(f"    {command}" for command in repetition.commands)


def _tell_program(facts: Mapping[str, Any], repetition: Repetition) -> str:
    versions = facts.get("versions", {})
    program = "iot-ledger"
    if any(repetition.versions):
        program += " " + listed([name or "an unrecorded version" for name in repetition.versions])
    commits = [
        commit[:COMMIT_DIGITS] + (" with local changes" if commit.endswith(DIRTY) else "")
        for commit in facts.get("commit", "").split(", ")
        if commit
    ]
    if commits:
        program += f" ({noun(len(commits), 'commits')} {' and '.join(commits)})"
    simulator = f"ns-{versions['ns3']}" if versions.get("ns3") else "ns-3"
    return f"The results were obtained with {program} [1], a module for the {simulator} simulator."


def _tell_fidelity(tables: Tables) -> str:
    used = set(tables.nodes["fidelity"])
    levels = [words for level, words in LEVELS.items() if level in used]
    if len(levels) > 1:
        return f"Each link was simulated either {' or '.join(levels)}."
    return f"The network was simulated {levels[0]}." if levels else ""


def _tell_cryptography(tables: Tables, facts: Mapping[str, Any]) -> str:
    if "charges" in tables:
        named = {
            name.partition("(")[0]
            for table in ("computations", "scheme_operations")
            for name in _list_operations(tables, table)
        }
        if _list_operations(tables, "charges") <= {*SOCKET_OPERATIONS, *named}:
            return ""
    execution = facts["scenario"].get("crypto", {}).get("execution")
    if not execution or "crypto.execution" in facts["scenario"].get("sweep", {}):
        return ""
    done = "executed" if execution == "real" else "not executed"
    return f"Cryptographic operations were {done}, and took the times of the host profiles."


def _describe_remainders(tables: Tables) -> Iterator[str]:
    """Say whether TLS handshakes took the time that a library needs beyond their operations."""
    profiles: dict[str, set[str]] = {}
    if "charges" in tables:
        for rows in tables.pieces("charges", ["profile", "operation", "origin"]):
            parts = rows[rows["operation"].str.startswith(REMAINDER)]
            for profile, origin in zip(parts["profile"], parts["origin"]):
                profiles.setdefault(origin, set()).add(profile)
    missing = profiles.pop(MISSING, set())
    if profiles:
        origins = [
            f"{ORIGINS[USER] if origin == USER else origin} for {listed(sorted(profiles[origin]))}"
            for origin in sorted(profiles)
        ]
        yield (
            "TLS handshakes also took the time that their library needs beyond their operations, "
            f"which was {listed(origins)}."
        )
    if missing:
        names = listed(sorted(missing))
        yield f"On {names}, TLS handshakes took only the time of their operations."


def _list_operations(tables: Tables, table: str) -> set[str]:
    """Return the operations that a table names."""
    pieces = tables.pieces(table, ["operation"]) if table in tables else ()
    return {name for rows in pieces for name in rows["operation"]}


def _describe_computations(tables: Tables) -> Iterator[str]:
    """Say what device programs computed, and where each cost comes from."""
    operations = _list_operations(tables, "computations")
    if operations - {""}:
        yield "Device programs were charged for operations without executing them."
        rows = pd.concat(tables.pieces("computations", ["origin", "profile", "operation"]))
        yield from describe_origins(rows[rows["operation"] != ""])
    if "" in operations:
        yield "Device programs set computation times of their own."


def _tell_runs(tables: Tables, facts: Mapping[str, Any]) -> str:
    numbers = sorted({run for runs in tables.runs.values() for run in runs})
    counts = sorted({len(runs) for runs in tables.runs.values()})
    if counts == [1]:
        times = "once"
    elif len(counts) == 1:
        times = f"{counts[0]} times"
    else:
        times = f"{counts[0]} to {counts[-1]} times"
    subject = "The scenario"
    if len(tables.runs) > 1:
        subject = f"Each of the {len(tables.runs)} configurations"
    seeds = list(
        dict.fromkeys(point.values.get("seed", facts.get("seed")) for point in tables.points)
    )
    seed = f"{noun(len(seeds), 'seeds')} {listed(list(map(str, seeds)))}"
    if len(numbers) == 1:
        return f"{subject} was run {times}, with {seed} and run number {numbers[0]}."
    return (
        f"{subject} was run {times}, with {seed} and the run numbers {numbers[0]} to "
        f"{numbers[-1]}, which select independent random streams."
    )


def _tell_intervals(tables: Tables) -> str:
    if all(len(runs) == 1 for runs in tables.runs.values()):
        return "A single run gives no confidence interval."
    return (
        "Statistics pool the samples of all runs of a configuration. The 95 % confidence interval "
        "of a mean uses Student's t distribution and the jackknife standard error over the runs. "
        "That of a percentile is the wider of Student's t interval of the runs' percentiles and "
        "the distribution-free interval from the ranks of all samples."
    )


def _tell_stages(tables: Tables, facts: Mapping[str, Any]) -> str:
    heading = Heading.of(facts["scenario"])
    goal = f"each 95 % confidence interval was within {percent(heading.precision)} of its figure"
    if heading.requirement:
        goal = f"99 % confidence intervals decided the condition '{heading.requirement}'"
    text = (
        f"Runs were added until {goal}, or a budget was spent; the figures pool "
        f"{describe_stages(tables)}. Intervals use Student's t distribution over the runs, on a "
        "cube-root scale; shares have Clopper-Pearson intervals and random counts Garwood "
        "intervals, both with an effective sample size. The copies of a message count as one "
        "trial, and so do the messages of a periodic sender in one run."
    )
    if tables.points[0].steady_loads == ():
        return text
    return (
        f"{text} For steady loads, the intervals are widened by the effect of omitting the first "
        "and last fifth of each run."
    )


def _tell_costs(tables: Tables) -> list[str]:
    sentences = [_tell_cost(cost) for cost in trust.of(tables).costs]
    return list(dict.fromkeys(sentences))


def _tell_cost(cost: Cost) -> str:
    sentence = capital(cost.title)
    if cost.roles:
        sentence += f" (used for: {', '.join(cost.roles)})"
    sentence += f" was {cost.basis}" if cost.basis else " is an assumption without a measurement"
    if cost.estimated:
        sentence += f", except for estimates of {listed(list(cost.estimated))}"
    if cost.outside:
        sentence += f", and was extrapolated to {listed(list(cost.outside))}"
    if cost.basis.startswith("estimated") and not cost.error:
        sentence += "; it is not validated"
    if cost.from_user:
        sentence += f". Its costs of {listed(list(cost.from_user))} were given by the user instead"
    if cost.unknown:
        operations = listed(list(cost.unknown))
        sentence += f". Its costs of {operations} are unknown, and were {cost.unknown_origins}"
    return f"{sentence}."
