# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The merged tables of a sweep, as its summary, its report and the terminal read them.

A further kind of table is named in `merge.TABLES` and read here. What it tells stands in a module of its
own, whose functions are entries of `summary.QUANTITIES` and of the lists in `report`.
"""

from __future__ import annotations

from collections import Counter
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import IO, Any, Callable, Iterable, Iterator, Sequence

import numpy as np
import pandas as pd

from .._base import interrupts
from .._base.points import Point, parse_quantity, short_names
from .._base.quantities import Quantity
from . import idle_samples, parquet, records
from .measures import JOULES, KINDS, REQUEST_STEPS, measured, of_energy, of_hosts, of_nodes
from .whole import Moments, Whole, measure

DEVICE = "device"  # a role of which each node has one row of resources; others have a course
LOAD_BEGAN = "load-began"  # the event from which a ledger's faults count
UNFINISHED = "unfinished"  # the outcome of a device's message that was still under way at the end
WITHOUT_SWEEP = (Point(1, {}, "0001", ""),)
# Tables whose rows tell something each by itself, and how many are looked at: these take about 1 GB of memory.
SAMPLED = ("operations", "telemetry", "requests", "transactions", "resources", "publishes", "devices", "deliveries")
# Tables whose numbers are all times. Up to 15 digits, which are 11 days, pandas' faster way reads these exactly too.
OF_TIMES = ("telemetry", "deliveries")
MOST_ROWS = 1_000_000
CHUNK = 250_000  # rows that are read at a time


class Tables:
    """The tables in the folder of a sweep, or of one run as its point 1, each read when it is first asked for.

    `"blocks" in tables` tells whether there is a blocks.csv; a table that is not there has no rows.
    Every row has its `point`, the swept values of which are in `values`. Of a table of SAMPLED with more than
    MOST_ROWS rows only a random part is kept, the same each time, for percentiles and distributions: `shares` says
    how large it is. What counts all rows is in `whole` and `moments`.
    """

    def __init__(self, folder: Path, points: Sequence[Point] = WITHOUT_SWEEP):
        self.folder = folder
        self.points = points
        self.keys = list(points[0].values)  # that are swept
        self.names = list(short_names(self.keys).values())  # heads of the keys' columns
        self.values = {point.number: list(point.values.values()) for point in points}
        self.shares: dict[str, float] = {}  # of the rows of tables that were too long to be kept
        self.moments: dict[tuple[int, str], Moments] = {}  # of these tables' quantities, by point and name
        self._wholes: dict[str, Whole] = {}
        self._texts: Counter[tuple[int, str, str, str]] = Counter()  # of devices.csv, if not all of it is kept

    def __contains__(self, name: str) -> bool:
        return self._path(name).is_file()

    def _path(self, name: str) -> Path:
        path = self.folder / f"{name}.csv"
        return path if path.is_file() else path.with_suffix(".parquet")

    @contextmanager
    def _open(self, name: str) -> Iterator[IO[bytes]]:
        """A table as CSV, however it is stored."""
        path = self._path(name)
        with interrupts.undisguised(), open(path, "rb") if path.suffix == ".csv" else parquet.as_csv(path) as file:
            yield file

    @property
    def has_devices(self) -> bool:
        """Whether users' programs ran on devices."""
        return "devices" in self or "publishes" in self

    def whole(self, name: str) -> Whole:
        """What all rows of a table of `measures.KINDS` tell together."""
        rows = getattr(self, name)
        if name not in self._wholes:  # all were kept
            self._wholes[name] = self._begin_whole(name)
            self._wholes[name].add(rows)
        return self._wholes[name]

    def _begin_whole(self, name: str) -> Whole:
        return Whole(KINDS[name], lambda rows: self.of_first_run(rows, "ended").assign(ended=lambda own: own["time"]))

    @cached_property
    def operations(self) -> pd.DataFrame:
        """Operations of key verification, without the columns nobody sums up."""
        return self._read("operations", ["operation", "source", "target", "outcome"],
                          ["start_s", "end_s", "latency_s", "keygen_s", "crypto_s", "network_s", "broker_s", "device_s",
                           "bytes"])

    @cached_property
    def transactions(self) -> pd.DataFrame:
        """Transactions and queries of a ledger's workload; `success` is added.

        `committed_s` is where the commit stage ends: not before the orderer's acknowledgement, which a commit event
        can overtake.
        """
        return self._read("transactions", ["round", "client", "operation", "kind", "code"],
                          ["submit_s", "endorsed_s", "ordered_s", "committed_s", "end_s", "latency_s",
                           "envelope_bytes", "block", "attempt_s"],
                          prepare=lambda rows: rows.assign(
                              success=(rows["code"] == "VALID") | ((rows["kind"] == "read") & (rows["code"] == "OK")),
                              attempt_s=rows["attempt_s"].fillna(rows["submit_s"]),
                              committed_s=rows["committed_s"].mask(rows["committed_s"] < rows["ordered_s"],
                                                                   rows["ordered_s"])))

    @cached_property
    def conflicts(self) -> pd.DataFrame:
        """Attempts at transactions that ended in a read conflict."""
        return self._read("conflicts", ["round", "client", "operation", "channel", "code", "key", "range_end",
                                        "changed_in"], [])

    @cached_property
    def workload(self) -> pd.DataFrame:
        """When the transactions of each run were: `begin` and `end` [s] by point and run."""
        return self.whole("transactions").spans

    @cached_property
    def caliper(self) -> pd.DataFrame:
        """Rounds of a ledger's workload, as Caliper reports them."""
        return self._read("caliper", ["Name"],
                          ["Succ", "Fail", "Asked Rate (TPS)", "Send Rate (TPS)", "Max Latency (s)",
                           "Min Latency (s)", "Avg Latency (s)", "Throughput (TPS)"])

    @cached_property
    def telemetry(self) -> pd.DataFrame:
        """Published messages, a row for each subscriber."""
        return self._read("telemetry", ["outcome", "publisher", "cause"],
                          ["sent_s", "latency_s", "to_broker_s", "in_broker_s"])

    @cached_property
    def deliveries(self) -> pd.DataFrame:
        """Messages from and to programmed devices, a row for each subscriber."""
        return self._read("deliveries", ["publisher", "group", "subscriber", "outcome", "cause"], ["sent_s", "latency_s"])

    @cached_property
    def balance(self) -> pd.DataFrame:
        """How many MQTT messages had which outcome."""
        return self._read("balance", ["group", "subscriber", "outcome", "cause", "node"], ["count"])

    @cached_property
    def publishes(self) -> pd.DataFrame:
        """Messages that programmed devices published, without those that were still under way at the end."""
        return self._read("publishes", ["group", "node", "outcome"], ["start_s", "latency_s"],
                          prepare=lambda rows: rows[rows["outcome"] != UNFINISHED])

    @cached_property
    def devices(self) -> pd.DataFrame:
        """What the programs of devices recorded, in the columns of `recorded`."""
        return self._read("devices", ["group", *self.recorded(texts=True)], ["time_s", *self.recorded(texts=False)])

    def recorded(self, texts: bool) -> list[str]:
        """The columns that programs named: those of text, or those of numbers."""
        return [name for name, is_text in self._recorded.items() if is_text == texts]

    @cached_property
    def _recorded(self) -> dict[str, bool]:
        return records.types_in(self._path("devices")) if "devices" in self else {}

    def count_texts(self) -> dict[tuple[int, str, str, str], int]:
        """How often each text was recorded in all rows, by point, group, column and text."""
        rows = self.devices
        return self._texts if "devices" in self.shares else records.count_texts(rows, self.recorded(texts=True))

    @cached_property
    def requests(self) -> pd.DataFrame:
        """Requests for services of the platform."""
        return self._read("requests", ["outcome", "code", "application"],
                          ["start_s", *REQUEST_STEPS.values(), "latency_s"])

    @cached_property
    def streams(self) -> pd.DataFrame:
        """Viewings of live streams."""
        return self._read("streams", ["outcome", "detail", "viewer"],
                          ["start_s", "token_s", "connected_s", "shown_s", "end_s", "latency_s", "behind_s",
                           "stalls", "stalled_s", "bytes"])

    @cached_property
    def handshakes(self) -> pd.DataFrame:
        """TLS handshakes that brokers completed, and clients that tried in vain."""
        return self._read("handshakes", ["kind", "client"], ["latency_s", "rx_bytes", "tx_bytes", "attempts"])

    @cached_property
    def guests(self) -> pd.DataFrame:
        """Connections of real programs."""
        return self._read("guests", ["protocol", "node", "server", "end"], ["from_program_bytes", "to_program_bytes"])

    @cached_property
    def blocks(self) -> pd.DataFrame:
        """Blocks of a ledger's channels."""
        return self._read("blocks", ["channel", "reason"],
                          ["number", "transactions", "bytes", "cut_s", "agreed_s", "first_commit_s",
                           "last_commit_s"])

    @cached_property
    def resources(self) -> pd.DataFrame:
        """Samples of what nodes used; `begin_s`, where a row begins, and its number of samples are added."""
        rows = self._read("resources", ["node", "role"],
                          ["time_s", "cpu_util", "rx_bytes", "tx_bytes", "disk_write_bytes",
                           "disk_read_bytes", "memory_bytes", "process_cpu_s", *(column for _, column in JOULES),
                           "measured_s"],
                          lambda rows: rows["role"] != DEVICE)
        before = rows.groupby(["point", "run", "node", "role"], sort=False)["time_s"].shift(1)
        return rows.assign(begin_s=before.fillna(0.0), **{idle_samples.SAMPLES: idle_samples.count})

    @cached_property
    def load(self) -> pd.DataFrame:
        """Samples of the fullest cores, links, disks and queues."""
        return self._read("load", ["kind", "role", "node", "queue"], ["begin_s", "time_s", "busy", "wait_s"])

    def usage(self, samples: pd.DataFrame) -> Iterator[Quantity]:
        """What summary.csv says of some nodes' resources: of a ledger's workload, if there is one."""
        samples = measured(samples)
        yield from of_nodes(samples, self.workload) if self.has_workload else of_hosts(samples)
        yield from of_energy(samples)

    def pieces(self, name: str, words: Sequence[str], numbers: Sequence[str] = ()) -> Iterator[pd.DataFrame]:
        """These columns of all rows of a table, with `point` and `run`, piece by piece."""
        with self._open(name) as file, pd.read_csv(
                file, usecols=["point", "run", *words, *numbers].__contains__, dtype=dict.fromkeys(words, str),
                keep_default_na=False, na_values=dict.fromkeys(numbers, [""]), chunksize=CHUNK) as chunks:
            for rows in chunks:
                yield rows if "point" in rows else rows.assign(point=1)

    @property
    def has_workload(self) -> bool:
        """Whether there is a ledger with a workload. Devices that never call it are none, nor are real programs."""
        return "transactions" in self and not ((self.has_devices or "guests" in self) and self.transactions.empty)

    @cached_property
    def events(self) -> pd.DataFrame:
        """Faults, attacks and what was detected; `time` [s] counts from when the load began."""
        rows = self._all_events[self._all_events["event"] != LOAD_BEGAN]
        return rows.assign(time=self.of_load(rows, "time_s"))

    @cached_property
    def _all_events(self) -> pd.DataFrame:
        return self._read("events", ["node", "event", "detail"], ["time_s"])

    @cached_property
    def _load_began(self) -> pd.Series:
        """When the load of each point and run began [s]; of those without a ledger, as the run did."""
        rows = self._all_events[self._all_events["event"] == LOAD_BEGAN]
        return rows.groupby(["point", "run"])["time_s"].min()

    def of_load(self, rows: pd.DataFrame, column: str) -> pd.Series:
        """Times of some rows, counted from when the load of their run began."""
        began = self._load_began.reindex(pd.MultiIndex.from_frame(rows[["point", "run"]])).fillna(0.0)
        return rows[column] - began.to_numpy()

    def tell_clock(self) -> str:
        """Says what times count from, where that is not the begin of the run."""
        return "" if self.first_run not in self._load_began.index else "Times count from when the ledger's workload began."

    @cached_property
    def first_run(self) -> tuple[int, int]:
        """The point and the number of the run that is shown over time: the first that has a workload, if any has."""
        if "transactions" in self:
            with self._open("transactions") as file:
                first = pd.read_csv(file, nrows=1)
            if len(first):
                return first["point"].iloc[0] if "point" in first else 1, first["run"].iloc[0]
        return self.points[0].number, 1

    def tell_shares(self) -> str:
        """Says of which tables only a part was kept, and what that part tells; nothing if all were."""
        shares = " and ".join(f"{100 * share:.3g} % of {name}.csv" for name, share in self.shares.items())
        return shares and f"Percentiles and distributions are of a random part of the rows, {shares}; all else is of all."

    def _read(self, name: str, words: list[str], numbers: list[str],
              is_needed: Callable[[pd.DataFrame], pd.Series] | None = None,
              prepare: Callable[[pd.DataFrame], pd.DataFrame] = lambda rows: rows) -> pd.DataFrame:
        """Reads these columns, of which only numbers can be missing, and each row's point and run.

        A column that the table has not is empty.

        @param is_needed which rows are kept, however many there are @param prepare what adds further columns
        """
        columns = ["point", "run", *words, *numbers]
        if name not in self:
            return prepare(pd.DataFrame(columns=columns))
        is_needed = is_needed or (lambda rows: ~rows.duplicated(["point", words[0]]))  # one of each kind
        draw, share, kept = np.random.default_rng(0), 1.0, []
        types = {**dict.fromkeys(words, str), **dict.fromkeys(numbers if name == "devices" else (), float)}
        with self._open(name) as file, pd.read_csv(
                file, usecols=columns.__contains__, dtype=types, keep_default_na=False,
                na_values=dict.fromkeys(numbers, ["", "nan", "-nan"]), chunksize=CHUNK,
                float_precision="high" if name in OF_TIMES else "round_trip") as chunks:
            for rows in chunks:
                # One run has no point, and an earlier release wrote fewer columns.
                rows = rows.assign(**{column: 1 if column == "point" else "" if column in words else np.nan
                                      for column in columns if column not in rows})
                if rows.empty:
                    rows = rows.astype(dict.fromkeys(numbers, float))
                rows = prepare(rows)
                lots = pd.Series(draw.random(len(rows)), rows.index).mask(is_needed(rows), 0.0)
                if share < 1:
                    self._measure(name, rows)
                kept += _below(share, [(rows, lots)])
                while name in SAMPLED and sum((lots > 0).sum() for _, lots in kept) > MOST_ROWS:
                    if share == 1:  # what all rows tell has to be known from here on
                        for part, _ in kept:
                            self._measure(name, part)
                    share /= 2
                    kept = _below(share, kept)
        if share < 1:
            self.shares[name] = share
        return pd.concat([rows for rows, _ in kept], ignore_index=True)

    def _measure(self, name: str, rows: pd.DataFrame) -> None:
        """Takes what some rows tell, as not all of their table are kept."""
        if name == "devices":
            measure(self.moments, records.quantities(rows, self.recorded(texts=False)))
            self._texts.update(records.count_texts(rows, self.recorded(texts=True)))
            return
        if name not in KINDS:  # resources, of which those of devices are not all kept
            measure(self.moments, self.usage(rows[rows["role"] == DEVICE].assign(begin_s=0.0)))
            return
        if name not in self._wholes:
            self._wholes[name] = self._begin_whole(name)
        self._wholes[name].add(rows)
        measure(self.moments, KINDS[name].quantities(rows))

    def of_first_run(self, rows: pd.DataFrame, column: str) -> pd.DataFrame:
        """The rows of `first_run`; `time` [s] is @p column, counted from when the load began."""
        point, run = self.first_run
        own = rows[(rows["point"] == point) & (rows["run"] == run)]
        return own.assign(time=self.of_load(own, column))

    def labels(self, rows: pd.DataFrame) -> dict[int, str]:
        """What tells the points of some rows from each other: the values of the swept keys."""
        return {int(point): self._label(int(point)) for point in rows["point"].unique()}

    def _label(self, point: int) -> str:
        values = self.values[point]
        if len(values) == 1 and parse_quantity(values[0]):
            return values[0]
        return ", ".join(f"{name} {value}" for name, value in zip(self.names, values))


def _below(share: float, parts: Iterable[tuple[pd.DataFrame, pd.Series]]) -> list[tuple[pd.DataFrame, pd.Series]]:
    """The rows, and their lots, that were drawn."""
    return [(rows[lots < share], lots[lots < share]) for rows, lots in parts]


def roles_of(nodes: pd.Series) -> pd.Series:
    """The role of each node, as `publisher` of `publisher7`; empty for a name without a number."""
    return nodes.astype(str).str.extract(r"^(\D*)\d", expand=False).fillna("")


def by_quantity(summary: pd.DataFrame) -> dict[tuple[int, str], dict[str, Any]]:
    """The rows of a summary by point and quantity."""
    return {(row["point"], row["quantity"]): row for row in summary.to_dict("records")}


def points_in(rows: pd.DataFrame) -> Iterable[int]:
    """The numbers of the points that some rows are of, each once."""
    return map(int, rows["point"].unique())
