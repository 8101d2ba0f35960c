# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""requests.csv: how long requests for services of the platform took, step by step, and how they ended."""

from __future__ import annotations

from typing import Iterator

import pandas as pd

from .._base.quantities import Quantity
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section
from .._store.measures import of_requests
from .._store.tables import Tables
from .outcomes import Subject

REQUESTS = Subject("request", "requests", "success", "done", "not done")

MAPS = {"request-map": ("request.latency", "Latency of a request"),
        "cpu-map": ("peer.cpu_time", "Core-time of a peer"),
        "sent-map": ("peer.sent", "Sent by a peer")}


def quantities(tables: Tables) -> Iterator[Quantity]:
    """What summary.csv says of requests."""
    return of_requests(tables.requests)


def latencies(tables: Tables) -> dict[str, pd.Series]:
    """The latencies [s] of the requests that were done; nothing if none was."""
    return REQUESTS.latencies(tables.requests)


def cards(tables: Tables) -> Iterator[Card]:
    """How many requests there were, and how many were not done."""
    return REQUESTS.cards(tables.whole("requests"))


def print_summary(tables: Tables, summary: pd.DataFrame) -> None:
    """Prints how many requests were done at each point, and how long they took."""
    REQUESTS.print_table("requests for services, from the look into the registry to the fetched response",
                         tables, tables.requests, summary)


def show(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The same in the report, and the steps."""
    yield REQUESTS.section("Requests for services", "From the look into the registry to the fetched response.",
                           tables, tables.requests, summary)
    frame = figures.layout(summary, tables.keys)
    maps = {name: report_figures.surface(summary, frame, quantity, heading)
            for name, (quantity, heading) in MAPS.items()}
    if maps := {name: figure for name, figure in maps.items() if figure}:
        yield Section("Requests and what they cost, over both swept keys",
                      "Means. What a peer spends includes what it tells the devices of each other.", maps)
    if bars := figures.bars(summary, frame, REQUESTS.name):
        yield Section("The steps of a request", "Mean steps of the requests that were done, which add up to the "
                      "mean latency written above each bar.",
                      {"steps": report_figures.parts(bars, "Mean of all requests", frame.title)},
                      report_figures.part_legend(bars), has_switch=True, is_wide=bool(frame.curve_keys))
