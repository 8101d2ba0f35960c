# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The durations in the log of one or more Fabric peers, as tables."""

from __future__ import annotations

import math
import os
import re
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Iterator

import numpy as np
import pandas as pd

from .._base.text import listed, noun
from . import log_lines
from .peer_messages import Kind, Messages
from .text_file import TextFile, opened

SYSTEM_CHAINCODES = ("_lifecycle", "cscc", "qscc", "lscc")
PROPOSALS = ("ProcessProposal", "Evaluate", "Endorse")  # the calls that run a chaincode
TICK = 0.001  # [s]: the resolution of timestamps, and of the durations of blocks and chaincodes
MOST_BETWEEN = 100  # calls that may end between a chaincode and the call that ran it
BLOCK_COLUMNS = {
    "peer": object,
    "time_s": float,
    "channel": object,
    "number": int,
    "transactions": float,
    "validation_s": float,
    "commit_s": float,
    "line": int,
}
LEVEL = re.compile(
    r'(?:\b[0-9a-f]{3,} (?=\w{4} \[)|-> |"level" ?: ?"|\blevel=)'
    r"((?i:debu|info|warn|erro|pani|fata))"
)
ORDERER = re.compile(r'(?:\[|"name" ?: ?"|\bname=)orderer\.')
PEER = re.compile(
    r'(?:\[|"name" ?: ?"|\bname=)(?:nodeCmd|gossip\.|kvledger|endorser|gateway|peer\.)'
)


@dataclass(frozen=True, eq=False)
class PeerLog:
    """What peers have logged, in order of time. Durations are elapsed times in seconds.

    Each table has `peer` (the container or pod in the line's prefix, or ""), `time_s` (the line's
    timestamp as Unix time, or NaN) and `line` (its number in the file), and these columns:

    * `blocks`: `channel`, `number`, `transactions`, `validation_s` and `commit_s`. Fabric rounds
      both durations down to milliseconds. The values of a missing line are NaN. The time is that of
      the commit, or else of the validation.
    * `chaincode`: `channel`, `chaincode` and `duration_s`, which is rounded down as well.
    * `calls`: `method` (Endorse, Submit, Evaluate, CommitStatus or ProcessProposal), `code` and
      `duration_s`.

    `notes` has a sentence for each thing that a user should know about the file.
    """

    path: Path
    notes: list[str]
    blocks: pd.DataFrame
    chaincode: pd.DataFrame
    calls: pd.DataFrame
    is_chaincode_rounded: bool = False  # to the nearest millisecond, as by Fabric 1.4, and not down

    def application(self) -> PeerLog:
        """The log without what is not part of a benchmark.

        That is: system chaincodes and the calls that ran them, failed calls, block 0, and the
        blocks before the first call of an application chaincode on their channel, if there is such
        a call.
        """
        is_system = self.chaincode["chaincode"].isin(SYSTEM_CHAINCODES)
        has_times = not any(
            table["time_s"].isna().any() for table in (self.blocks, self.chaincode, self.calls)
        )
        clock = "time_s" if has_times else "line"
        chaincode = self.chaincode[~is_system]
        first = self.blocks["channel"].map(chaincode.groupby("channel")[clock].min())
        blocks = self.blocks[(self.blocks["number"] > 0) & ~(self.blocks[clock] <= first)]
        calls = self.calls.drop(index=list(_callers(self.chaincode[is_system], self.calls, clock)))
        return replace(
            self,
            blocks=blocks.reset_index(drop=True),
            chaincode=chaincode.reset_index(drop=True),
            calls=calls[calls["code"] == "OK"].reset_index(drop=True),
        )


def read_peer_log(path: str | os.PathLike[str]) -> PeerLog:
    """Reads a log in any of the formats of doc/compare.rst. @throws MeasurementError"""
    with opened(path) as file:
        return parse(file, "a Fabric peer's log")


def parse(file: TextFile, expected: str) -> PeerLog:
    """Return the log in an open file.

    @param expected what the error for a file without any line of Fabric asks for
    @throws MeasurementError
    """
    messages = Messages()
    rows = messages.read(file.lines())
    if (rows["kind"] == Kind.START).all():
        head = log_lines.without_colours(file.head).replace('\\"', '"')
        raise file.error(_why_empty(head, messages, expected))
    is_copy = rows.pop("digest").duplicated() & rows["time_s"].notna()
    if is_copy.any():
        rows = rows[~is_copy]
    if rows["time_s"].notna().all() and not rows["time_s"].is_monotonic_increasing:
        rows = rows.sort_values("time_s", kind="stable")

    def table(kind: Kind, subject: str, name: str) -> pd.DataFrame:
        names = {
            "peer": "peer",
            "time_s": "time_s",
            subject: "subject",
            name: "name",
            "duration_s": "duration_s",
            "line": "line",
        }
        is_kind = rows["kind"] == kind
        columns = {new: rows[old][is_kind].to_numpy() for new, old in names.items()}
        return pd.DataFrame(columns, copy=False)

    blocks = _blocks(rows[rows["kind"].isin((Kind.VALIDATED, Kind.COMMITTED))])
    return PeerLog(
        file.path,
        [*file.notes, *_notes(messages, rows, blocks, int(is_copy.sum()))],
        blocks,
        table(Kind.CHAINCODE, "channel", "chaincode"),
        table(Kind.CALL, "method", "code"),
        messages.is_rounded,
    )


def _blocks(rows: pd.DataFrame) -> pd.DataFrame:
    """Joins each commit with the last validation of its block.

    A peer that restarts validates a block again.
    """
    has_times = rows["time_s"].notna().all()
    if has_times:
        rows = rows.sort_values(["time_s", "number", "kind"], kind="stable")
    blocks: list[tuple[Any, ...]] = []
    waiting: dict[tuple[str, str, int], list[tuple[float, float, int]]] = {}
    interrupted = set()
    names = ("kind", "peer", "time_s", "subject", "number", "transactions", "duration_s", "line")
    columns = [rows[name] for name in names]
    for kind, peer, time, channel, number, transactions, duration, line in zip(*columns):
        key = peer, channel, number
        if kind == Kind.VALIDATED:
            waiting.setdefault(key, []).append((time, duration, line))
            continue
        validations = waiting.pop(key, [])
        validation = validations.pop()[1] if validations else math.nan
        blocks.append((peer, time, channel, number, transactions, validation, duration, line))
        if validations:  # before a restart, or by another peer that has no name either
            waiting[key] = validations
            interrupted.add(key)
    for key, validations in waiting.items():
        if key not in interrupted:
            peer, channel, number = key
            time, validation, line = validations[-1]
            blocks.append((peer, time, channel, number, math.nan, validation, math.nan, line))
    table = pd.DataFrame(blocks, columns=list(BLOCK_COLUMNS)).astype(BLOCK_COLUMNS)
    return table.sort_values("time_s" if has_times else "line", kind="stable", ignore_index=True)


def _callers(chaincodes: pd.DataFrame, calls: pd.DataFrame, clock: str) -> Iterator[int]:
    """Yield the index of the call that ran each chaincode.

    A call does not name its chaincode, so this is the first call of the same peer that began before
    the chaincode and ended after it.

    @param clock the column that orders the rows
    """
    for peer, executions in chaincodes.groupby("peer"):
        candidates = calls[(calls["peer"] == peer) & calls["method"].isin(PROPOSALS)]
        ends = candidates[clock].to_numpy()
        lines = candidates["line"].to_numpy()
        durations = candidates["duration_s"].to_numpy()
        taken = set()
        for end, line, duration in zip(
            executions[clock], executions["line"], executions["duration_s"]
        ):
            first = int(np.searchsorted(ends, end))
            for place in range(first, min(first + MOST_BETWEEN, len(ends))):
                later = max(ends[place] - end - TICK, 0) if clock == "time_s" else 0
                is_after = ends[place] > end or lines[place] > line
                if (
                    place not in taken
                    and is_after
                    and durations[place] >= duration + later - TICK / 2
                ):
                    taken.add(place)
                    yield candidates.index[place]
                    break


def _notes(
    messages: Messages, rows: pd.DataFrame, blocks: pd.DataFrame, copies: int
) -> Iterator[str]:
    if messages.damaged:
        yield (
            f"Ignored {messages.damaged:,} incomplete {noun(messages.damaged, 'lines')}"
            f"{', starting with' if messages.damaged > 1 else ':'} line {messages.first_damaged}."
        )
    if copies:
        yield f"Ignored {copies:,} duplicate {noun(copies, 'lines')}."
    is_start = rows["kind"] == Kind.START
    if is_start.any():
        for peer in rows.loc[is_start & rows["peer"].duplicated(), "peer"].unique():
            yield f"{peer or 'The peer'} restarted, so its times may include catching up."
    if again := int(blocks.duplicated(["peer", "channel", "number"]).sum()):
        yield (
            f"{again:,} block {noun(again, 'numbers')} {'occur' if again > 1 else 'occurs'} again "
            "at another time, so the file has the logs of several peers or networks. All of them "
            "are used."
        )
    if unknown := sorted(zone for zone in messages.zones if not log_lines.is_known(zone)):
        yield f"Times in {listed(unknown)} are read as UTC. This does not affect durations."


def _why_empty(head: str, messages: Messages, expected: str) -> str:
    """Why a file has no durations, judging by its start."""
    levels = {level.upper() for level in LEVEL.findall(head)}
    if messages.damaged:
        return (
            f"line {messages.first_damaged}: expected a whole message of a peer, got an incomplete "
            "one, and there is no other; save the log without wrapping or cutting its lines"
        )
    if ORDERER.search(head) and not PEER.search(head):
        return (
            "expected a peer's log, got an orderer's log, which has no validation or commit times"
        )
    if levels and not levels & {"INFO", "DEBU"}:
        return (
            "the log is at level WARN or above, but a peer logs its durations at level INFO; "
            "set FABRIC_LOGGING_SPEC=info and measure again"
        )
    if levels:
        return (
            "the log has no blocks or calls; expected lines such as 'Committed block' or 'finished "
            "chaincode', which a peer logs at level INFO while it processes transactions"
        )
    return f"expected {expected}, got other text"
