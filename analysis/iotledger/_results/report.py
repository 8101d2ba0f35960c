# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""report.html, the plots and the terminal's tables: whatever the tables of a finished sweep tell."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Callable, Collection, Iterator, Sequence

import pandas as pd

from .._base.points import Point, yaml_value
from .._base.text import noun
from .._figures import report_page
from .._figures.figures import spoken
from .._figures.report_page import Card, Section
from .._store.tables import Tables
from .._subjects import (attacks, balance, blocks, conflicts, course, deliveries, devices, energy, events, failover,
                         failures, guests, handshakes, load, operations, outages, publishes, reconnects, requests,
                         resources, rounds, sequence, slowest, streams, telemetry, transactions)
from . import summary


def _show_all_quantities(tables: Tables, numbers: pd.DataFrame) -> Iterator[Section]:
    yield Section(tables=[report_page.all_quantities(tables, numbers)])


# What the page shows, in this order, if the table is there: sections of each subject, then of all. The
# headings are those of a page with several subjects.
SECTIONS = (
    ("Key verification", (
        ("operations", operations.show_latency),
        ("operations", slowest.show_operations),
        ("operations", course.show_operations),
        ("operations", operations.show_numbers),
        ("operations", sequence.show),
    )),
    ("Telemetry", (
        ("telemetry", telemetry.show),
        ("telemetry", outages.show),
        ("telemetry", slowest.show_telemetry),
        ("telemetry", course.show_telemetry),
    )),
    ("Devices", (
        ("devices", devices.show),
        ("deliveries", deliveries.show),
        ("publishes", publishes.show),
        ("publishes", course.show_publishes),
        ("events", events.show_log),
    )),
    ("Platform", (
        ("requests", requests.show),
        ("requests", slowest.show_requests),
        ("streams", streams.show),
        ("streams", slowest.show_streams),
    )),
    ("Ledger", (
        ("caliper", rounds.show),
        ("transactions", transactions.show_devices),
        ("blocks", failover.show),
        ("transactions", attacks.show),
        ("conflicts", conflicts.show),
        ("transactions", transactions.show),
        ("transactions", slowest.show_transactions),
        ("transactions", course.show_transactions),
        ("blocks", blocks.show),
    )),
    ("The whole run", (
        ("guests", guests.show),
        ("events", reconnects.show),
        ("balance", balance.show),
        ("summary", failures.show),
        ("handshakes", handshakes.show),
        ("load", load.show),
        ("resources", resources.show),
        ("resources", energy.show),
        ("events", events.show),
        ("summary", _show_all_quantities),
    )),
)
# Numbers at the top of the page, and what latency.png and parts.png draw.
CARDS = (("operations", operations.cards), ("telemetry", telemetry.cards), ("publishes", publishes.cards),
         ("requests", requests.cards), ("streams", streams.cards),
         ("transactions", transactions.cards), ("balance", balance.cards))
LATENCIES = (("operations", operations.latencies), ("telemetry", telemetry.latencies),
             ("requests", requests.latencies), ("streams", streams.latencies),
             ("transactions", transactions.latencies), ("deliveries", deliveries.latencies),
             ("publishes", publishes.latencies))
PRINTED = (  # in the terminal
    ("operations", operations.print_summary),
    ("telemetry", telemetry.print_summary),
    ("telemetry", outages.print_outages),
    ("events", reconnects.print_reconnects),
    ("deliveries", deliveries.print_summary),
    ("publishes", publishes.print_summary),
    ("devices", devices.print_summary),
    ("requests", requests.print_summary),
    ("streams", streams.print_summary),
    ("caliper", rounds.print_rounds),
    ("transactions", transactions.print_devices),
    ("blocks", failover.print_failover),
    ("transactions", attacks.print_attacks),
    ("conflicts", conflicts.print_keys),
    ("handshakes", handshakes.print_summary),
    ("guests", guests.print_summary),
    ("resources", energy.print_summary),
    ("load", load.print_full),
    ("balance", balance.print_summary),
)


def build(out: Path, points: Sequence[Point], repetitions: int, scenario_yaml: str, state: str = "",
          answer: Callable[[Tables], None] | None = None) -> Tables:
    """Writes summary.csv, report.html and the plots from the merged tables in a folder.

    @param state of the sweep, if it has not ended @param answer called when there is a summary @return the tables
    """
    tables = Tables(out, points)
    numbers = summary.summarise(tables)
    summary.write(numbers, out / "summary.csv")
    if answer:
        answer(tables)
    from .._figures import plots

    drawn = {table: latencies(tables) for table, latencies in LATENCIES if table in tables}
    plots.draw(numbers, tables.keys, {name: values for found in drawn.values()
                                      for name, values in found.items()},
               " and ".join(failures.WORDS[table].nouns for table in drawn if table in failures.WORDS), out)
    report_page.write(out, state=state, **page(tables, numbers, repetitions, scenario_yaml))
    return tables


def page(tables: Tables, numbers: pd.DataFrame, repetitions: int, scenario_yaml: str) -> dict[str, Any]:
    """What the template shows. @param numbers the summary"""
    scenario = yaml_value(scenario_yaml) or {}
    chapters = [(heading, [section for table, show in sections if table in tables
                           for section in show(tables, numbers)]) for heading, sections in SECTIONS
                if heading != "Devices" or tables.has_devices]  # its place would count in the ids of later plots
    has_headings = sum(bool(sections) for _, sections in chapters[:-1]) > 1
    return {
        "name": scenario.get("name", "results"),
        "swept": " × ".join(_swept(name, {point.values[key] for point in tables.points})
                            for key, name in zip(tables.keys, tables.names)),
        "cards": [Card("points", len(tables.points)), Card("repetitions", repetitions),
                  Card("seed", scenario.get("seed", 1)),
                  *(card for table, cards in CARDS if table in tables for card in cards(tables))],
        "shares": tables.tell_shares(),
        "chapters": [(heading if has_headings else "", sections) for heading, sections in chapters],
        "scenario": scenario_yaml.strip()}


def _swept(name: str, values: Collection[str]) -> str:
    return f"{len(values)} {noun(len(values), 'values')} of {spoken(name)}"


def print_summary(tables: Tables) -> None:
    """Prints the tables of a finished sweep that suit a terminal."""
    numbers = summary.read(tables)
    for table, show in PRINTED:
        if table in tables:
            show(tables, numbers)
    failures.print_failures(tables)
    if tables.shares:
        print(tables.tell_shares())
