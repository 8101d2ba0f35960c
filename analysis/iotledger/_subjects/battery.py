# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""battery.csv: how long batteries last, what uses their energy, and whether the run is long enough
to tell.
"""

from __future__ import annotations

import math
from pathlib import Path
from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.described import FAULTS
from .._base.places import PROFILES
from .._base.points import DAY, YEAR, yaml_value
from .._base.quantities import Quantity
from .._base.text import amount, digits, human, listed, percent, print_table
from .._figures import panels
from .._figures.report_page import Section, Table
from . import balance, battery_gaps
from .failures import name_all
from .publishes import Publishes
from .steady import SETTLING
from .subject import Subject

if TYPE_CHECKING:
    from .tables import Tables

GROUP = ["point", "run", "host"]
# What uses energy, by its name in the summary: the column, and what a sentence calls it.
USES = {
    "idle": ("idle_w", "idle power"),
    "busy": ("busy_w", "computation"),
    "radio": ("radio_w", "radio"),
    "sleep": ("sleep_w", "sleep"),
    "wake": ("wake_w", "wake-ups"),
    "self-discharge": ("self_discharge_w", "self-discharge"),
}
# Cycles that a measurement needs, by pattern. Whole cycles have no error at their ends; otherwise
# one event more or less is 5 % of FEWEST_EVENTS. A Poisson count of 100 has a standard deviation of
# 10 %.
FEWEST_EVENTS = 20
FEWEST_CYCLES = {"periodic": 4, "irregular": FEWEST_EVENTS, "random": 100}
MOST_DOWN = 0.05  # share of the measurement for which a node may be down, and so lengthen its life
LEAST_USE = 0.005  # share of the power that a sentence names
MOST_TOLD = 3  # hosts in the notes of an answer
TITLE = "battery life"


class Battery(Subject):
    """The batteries of hosts."""

    name = "battery"

    def read(self, tables: Tables) -> pd.DataFrame:
        """If one battery of a host has no life because the run is too short, none has: it may be
        the shortest.

        Nor has a battery whose node was down, because it would gain from the energy that the node
        did not use.
        """
        rows = super().read(tables)
        is_down = battery_gaps.downtimes(tables, rows) > MOST_DOWN * rows["measured_s"]
        is_silent = battery_gaps.are_silent(
            tables, rows[~is_down & ~(rows["keep_alives"] >= FEWEST_EVENTS)]
        )
        is_silent = is_silent.reindex(rows.index, fill_value=False)
        is_short = (rows["cycles"] < 1) | (rows["measured_s"] == 0) | is_silent
        is_short = (
            is_short.groupby([rows[column] for column in GROUP]).transform("any").astype(bool)
        )
        return rows.assign(
            life_d=rows["life_d"].mask(is_short | is_down),
            is_short=is_short,
            is_down=is_down,
            is_silent=is_silent,
        )

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """The life and the power of each battery, and the shortest life of each run."""
        for (point, host), own in _valid(tables).groupby(["point", "host"]):
            runs = own.groupby("run", as_index=False)["life_d"].min()
            yield Quantity(point, f"battery.{host}.life", "d", own["life_d"], own)
            yield Quantity(point, f"battery.{host}.shortest-life", "d", runs["life_d"], runs)
            yield Quantity(point, f"battery.{host}.power", "W", own["power_w"], own)
            for use, (column, _) in USES.items():
                yield Quantity(point, f"battery.{host}.power.{use}", "W", own[column], own)

    def warnings(self, tables: Tables) -> Iterator[str]:
        """What uses the energy where the life is shortest, and why the life may mislead."""
        rows = _valid(tables)
        lives = rows.groupby(["host", "point"])["life_d"].mean().dropna().sort_values(kind="stable")
        for host, point in lives.groupby("host").head(1).index[:MOST_TOLD]:
            own = rows[(rows["host"] == host) & (rows["point"] == point)]
            yield (
                f"Battery of {host}{tables.tell_place(own)} ({_capacity(own)}): {tell_uses(own)}. Its life is "
                f"extrapolated from {tell_time(own['measured_s'].min())}"
                f"{' after the start-up' if own['begin_s'].min() > 0 else ', including the start-up'}."
            )
        yield from _doubts(tables)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints the life, and the share of each use."""
        for title, table in (
            (TITLE, _lives(tables)),
            ("share of the battery's energy", _shares(tables)),
        ):
            if table.rows:
                print_table(
                    title, table.head, table.rows, table.head[len(tables.keys) : table.text_columns]
                )

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report, with a bar for each point and host."""
        rows = _valid(tables)
        if rows.empty:
            return
        labels = tables.labels(rows)
        powers = {
            ", ".join(filter(None, [host, labels[point]])): _powers(own)
            for (point, host), own in rows.groupby(["point", "host"])
        }
        series = [
            panels.Series(
                words,
                {
                    label: own.get(words, 0.0) / (sum(own.values()) or 1.0)
                    for label, own in powers.items()
                },
            )
            for _, words in USES.values()
            if any(words in own for own in powers.values())
        ]
        yield Section(
            "Battery life",
            " ".join(
                [
                    "Battery life is a battery's usable energy divided by its mean power draw. The start-up column "
                    "shows the energy per node used before power measurement began; battery life ignores this energy. An empty "
                    "battery does not stop its node.",
                    *_doubts(tables),
                ]
            ),
            tables=[_lives(tables), _shares(tables)],
        )
        if series:
            bars = panels.bars(
                "use of the battery's energy", series, "1", is_share=True, is_stacked=True
            )
            plot = next(iter((bars.plots or {}).values()))
            yield Section(
                bars.heading,
                bars.note,
                {
                    "battery-uses": {
                        **plot,
                        "layout": {
                            **plot["layout"],
                            "height": 120 + 30 * len(plot["data"][0]["y"]),
                        },
                    }
                },
                bars.legend,
                is_wide=True,
            )


def needed_duration(cycle: float, pattern: str, keep_alive: float) -> float:
    """The duration of a load [s] that gives a reliable life. The arguments are as battery.csv
    explains them.

    @param cycle [s]; 0: unknown
    @param keep_alive [s]; 0: no pings, or the same number in every cycle
    """
    measured = FEWEST_CYCLES.get(pattern, 0) * cycle
    if keep_alive:
        measured = max(measured, FEWEST_EVENTS / (1 / keep_alive + (1 / cycle if cycle else 0.0)))
    if cycle:
        measured = math.ceil(measured / cycle - 1e-9) * cycle
    return measured / (1 - SETTLING)


def tell_time(seconds: float) -> str:
    """`48 min`, `1.5 h`."""
    factor, unit = next(
        (own for own in ((DAY, "d"), (3600, "h"), (60, "min")) if seconds >= 2 * own[0]), (1, "s")
    )
    return f"{float(f'{seconds / factor:.3g}'):g} {unit}"


def tell_life(days: float) -> str:
    """`1,830 days (5.01 years)`."""
    return amount(days, "d") + f" ({digits(days * DAY / YEAR)} years)" * bool(days * DAY >= YEAR)


def tell_uses(rows: pd.DataFrame) -> str:
    """`mean power 812 µW, of which radio 98.8 % and sleep 1.2 %`, of some rows of battery.csv."""
    powers = _powers(rows)
    total = sum(powers.values())
    uses = [
        f"{words} {percent(powers[words] / total)}"
        for words in sorted(powers, key=lambda own: -powers[own])
        if powers[words] >= LEAST_USE * total
    ]
    return f"mean power {human(total, 'W')}" + f", of which {listed(uses)}" * bool(uses)


def tell_loss(tables: Tables) -> str:
    """`21 % of the messages from group publisher fail`, of the worst group and point; nothing if
    none fails.
    """
    rows = tables.balance[tables.balance["point"].isin(_valid(tables)["point"])]
    groups = [
        own
        for _, own in rows[rows["group"] != "attacker"].groupby(["point", "group"])
        if balance.loss_of(own) > 0
    ]
    if not groups:
        return ""
    worst = max(groups, key=balance.loss_of)
    return (
        f"{percent(balance.loss_of(worst))} of the {balance.label(worst['group'].iloc[0])} fail"
        f"{tables.tell_place(worst)}"
    )


def _valid(tables: Tables) -> pd.DataFrame:
    """The batteries whose measurement tells their life."""
    return tables.battery[~(tables.battery["is_short"] | tables.battery["is_down"])]


def _powers(rows: pd.DataFrame) -> dict[str, float]:
    """The mean power [W] of each use that has any."""
    return {
        words: float(power)
        for column, words in USES.values()
        if (power := rows[column].fillna(0.0).mean()) > 0
    }


def _capacity(rows: pd.DataFrame) -> str:
    energy, voltage, usable = rows.iloc[0][["capacity_j", "voltage_v", "usable_j"]]
    nominal = (
        f"{energy / 3600:.6g} Wh"
        if math.isnan(voltage)
        else f"{energy / voltage / 3.6:.6g} mAh at {voltage:g} V"
    )
    return nominal + f", {percent(usable / energy)} usable" * bool(usable < energy)


def _doubts(tables: Tables) -> Iterator[str]:
    """Why a life may mislead: each reason once, for the first host and point that it applies to."""
    rows = tables.battery

    def of(chosen: pd.DataFrame) -> str:
        return f"{chosen['host'].iloc[0]}{tables.tell_place(chosen)}"

    is_rare = (rows["cycles"] < rows["pattern"].map(FEWEST_CYCLES)) | (
        rows["keep_alives"] + rows["cycles"].fillna(0.0) < FEWEST_EVENTS
    )
    is_measured = rows["measured_s"] > 0
    if len(
        own := rows[
            (is_rare | rows["is_short"]) & is_measured & ~rows["is_silent"] & ~rows["is_down"]
        ]
    ):
        own = own.sort_values(["is_short", "cycles"], ascending=[False, True], kind="stable")
        row = own.iloc[0]
        counts = {"cycles": row["cycles"], "keep-alive intervals": row["keep_alives"]}
        cycle, keep_alive = (
            row["measured_s"] / count if count > 0 else 0.0 for count in counts.values()
        )
        covered = listed([f"{count:.2g} {words}" for words, count in counts.items() if count > 0])
        needed = tell_time(1.01 * needed_duration(cycle, row["pattern"], keep_alive)).split()
        yield (
            f"The run is too short {'for a' if row['is_short'] else 'for a reliable'} battery life of {of(own)}: "
            f"the measurement covers {covered}. Set the duration to at least {math.ceil(float(needed[0]))}"
            f"{needed[1]}."
        )
    if len(own := rows[~is_measured]):
        yield f"The run ended before the power of {of(own)} was measured, so it has no battery life."
    if len(own := rows[rows["is_silent"] & is_measured]):
        yield (
            f"The devices of {of(own)} published nothing in the {tell_time(own['measured_s'].iloc[0])} that were "
            "measured, so they have no battery life. Set devices.duration to many cycles of their program."
        )
    if len(own := rows[rows["is_down"]]):
        own = own[own["point"] == own["point"].iloc[0]]
        yield (
            f"The battery life leaves out nodes that were down for more than {percent(MOST_DOWN)} of the "
            f"measurement{tables.tell_place(own)}: {name_all(own['node'].unique(), {})}."
        )
    rows = _valid(tables)
    if loss := tell_loss(tables):
        yield f"The battery life comes with loss: {loss}."
    if len(own := _without_sleep_power(tables, rows)):
        yield (
            f"The host {of(own)} has no power figure for deep sleep, so it draws its idle power while it sleeps; "
            f"set hosts.{own['host'].iloc[0]}.power.sleep."
        )
    if Publishes.name in tables and len(own := _of_quiet_programs(tables, rows)):
        yield (
            f"The devices of {of(own)} published fewer than {FEWEST_EVENTS} messages each. Their battery life is "
            "reliable only if the run covers many cycles of their program."
        )
    if len(own := rows[rows["radio_w"].isna()]):
        yield (
            f"The battery life of {of(own)} leaves out communication, because no profile gives the radio's energy; "
            "choose a link profile such as nb-iot."
        )
    if len(own := rows[rows["life_d"] * DAY < rows["begin_s"] + rows["measured_s"]]):
        yield f"The battery of {of(own)} is empty before the run ends, but an empty battery does not stop its node."
    events = tables.all_events
    if len(own := rows[rows["point"].isin(events.loc[events["event"].isin(FAULTS), "point"])]):
        yield (
            f"Faults during the measurement count toward the battery life as if they recurred every "
            f"{tell_time(own['measured_s'].iloc[0])}."
        )


def _without_sleep_power(tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
    """The batteries of a host whose programs slept without such a figure. `check` cannot know that
    they will sleep.
    """
    for (point, name), own in rows[(rows["pattern"] == "program") & (rows["sleep_w"] > 0)].groupby(
        ["point", "host"]
    ):
        host = tables.scenario(point).get("hosts", {}).get(name, {})
        paths = (PROFILES / f"{host.get('profile')}.yaml", Path(str(host.get("profile"))))
        path = next((path for path in paths if path.is_file()), None)
        if path and "sleep" not in {
            *host.get("power", ()),
            *yaml_value(path.read_text(encoding="utf-8")).get("energy", ()),
        }:
            return own
    return rows[:0]


def _of_quiet_programs(tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
    """The batteries of programmed devices, whose cycles only their messages tell, if there are too
    few of those.
    """
    keys = ["point", "run", "node"]
    rows = rows[rows["pattern"] == "program"]
    if rows.empty or tables.publishes.empty:
        return rows
    messages = tables.count(Publishes.name, ["node"]).rename("messages").reset_index()
    means = (
        rows.merge(messages, "left", keys)
        .fillna({"messages": 0})
        .groupby(GROUP)["messages"]
        .transform("mean")
    )
    return rows[(means < FEWEST_EVENTS).to_numpy()]


def _groups(tables: Tables) -> Iterator[tuple[list[str], pd.DataFrame]]:
    """The first cells of a row for each point and host, and its batteries."""
    for (point, host), own in _valid(tables).groupby(["point", "host"]):
        yield [*tables.values[point], host], own


def _lives(tables: Tables) -> Table:
    rows = [
        [
            *cells,
            _capacity(own),
            *(
                amount(life, "d") if life > 0 else ""
                for life in (own["life_d"].mean(), own["life_d"].min())
            ),
            human(own["power_w"].mean(), "W"),
            tell_time(own["measured_s"].min()),
            human(own["startup_j"].mean(), "J"),
        ]
        for cells, own in _groups(tables)
    ]
    return Table(
        [
            *tables.names,
            "host",
            "battery",
            "mean life",
            "shortest life",
            "mean power",
            "measured for",
            "start-up",
        ],
        rows,
        len(tables.keys) + 2,
    )


def _shares(tables: Tables) -> Table:
    groups = [(cells, powers) for cells, own in _groups(tables) if (powers := _powers(own))]
    shown = [words for _, words in USES.values() if any(words in powers for _, powers in groups)]
    return Table(
        [*tables.names, "host", *shown],
        [
            [*cells, *(percent(powers.get(words, 0.0) / sum(powers.values())) for words in shown)]
            for cells, powers in groups
        ],
        len(tables.keys) + 1,
        "Share of the energy",
    )
