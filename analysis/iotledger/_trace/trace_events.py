# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The critical path in Chrome's trace event format, which Perfetto opens.

Source: Perfetto, docs/getting-started/other-formats.md, "Chrome JSON format". Times are
microseconds. Complete events (X) of a thread must nest, so each node is a process, and each fault
has a thread of its own. Flow events (s, f) draw the arrows from node to node.

Source also: Perfetto, src/trace_processor/importers/json. It knows a thread by its number alone,
binds a flow event to the span that is open on its thread, and drops a span that overlaps another.
Some of its versions take `displayTimeUnit` for the unit of all times, so that key is left out.
"""

from __future__ import annotations

import json
from typing import Any

from .._base.formats import TRACE_FORMAT
from .._store.trace_files import BLANK
from .story import Story

FIRST_THREAD = 1_000_001  # so that no thread has a process's number


def json_of(story: Story) -> str:
    """Return the JSON file. Times count from the start of the operation."""
    row = story.row
    processes: dict[str, int] = {}
    threads: dict[tuple[str, str], int] = {}
    events: list[dict[str, Any]] = []

    def track(process: str, thread: str) -> dict[str, int]:
        ids = {
            "pid": processes.get(process, len(processes) + 1),
            "tid": threads.get((process, thread), 0),
        }
        if not ids["tid"]:
            ids["tid"] = threads[process, thread] = FIRST_THREAD + len(threads)
            events.append({"ph": "M", "name": "thread_name", **ids, "args": {"name": thread}})
        if process not in processes:
            processes[process] = ids["pid"]
            events.append({"ph": "M", "name": "process_name", **ids, "args": {"name": process}})
            events.append(
                {"ph": "M", "name": "process_sort_index", **ids, "args": {"sort_index": ids["pid"]}}
            )
        return ids

    def add(
        name: str, kind: str, ids: dict[str, int], begin: int, end: int, details: dict[str, Any]
    ) -> None:
        timing = (
            {"ph": "X", "dur": _microseconds(end - begin)} if end > begin else {"ph": "i", "s": "t"}
        )
        events.append(
            {
                "ts": _microseconds(begin - row.begin),
                **timing,
                "name": name,
                "cat": kind,
                **ids,
                "args": {key: value for key, value in details.items() if value},
            }
        )

    def add_flow(number: int, phase: dict[str, str], ids: dict[str, int], time: int) -> None:
        timestamp = _microseconds(time - row.begin)
        events.append(
            {"ts": timestamp, **phase, "name": "next", "cat": "flow", "id": number, **ids}
        )

    add(story.heading, "operation", track(row.id, "latency"), row.begin, row.end, dict(row.cells))
    before: tuple[dict[str, int], int] | None = None  # the track and the middle of the span before
    for number, span in enumerate(story.spans):
        ids = track(span.node, f"to {span.peer}" if span.peer else "work")
        details = {
            "subject": span.subject,
            "link": span.link,
            "bytes": span.size,
            "ended_after_ns": dict(span.behind[:10]),
        }
        add(span.name, span.kind.value, ids, span.begin, span.end, details)
        middle = (span.begin + span.end) // 2
        if before and before[0] != ids:
            add_flow(number, {"ph": "s"}, *before)
            add_flow(number, {"ph": "f", "bp": "e"}, ids, middle)
        before = ids, middle
    for fault in story.faults:
        begin = max(fault.begin, row.begin)
        end = max(begin, row.end if fault.end is None else min(fault.end, row.end))
        details = {"begin_s": fault.begin / 1e9, "end_s": fault.end and fault.end / 1e9}
        add(fault.name, "fault", track(fault.node, fault.name), begin, end, details)
    metadata = {"format": TRACE_FORMAT, "row": story.origin, "writer": BLANK}
    return json.dumps({"traceEvents": events, "otherData": metadata}) + "\n"


def _microseconds(nanoseconds: int) -> float:
    """Return a time in microseconds, plus a picosecond.

    Perfetto truncates to nanoseconds, and 1.001 * 1000 is less than 1001.
    """
    return (1000 * nanoseconds + 1) / 1e6
