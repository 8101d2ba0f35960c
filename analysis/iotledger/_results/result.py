# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Results: the files of a run or a sweep as data frames."""

from __future__ import annotations

import io
import os
import tempfile
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Iterable

from .._base.points import yaml_text
from .._store import manifest

if TYPE_CHECKING:
    import pandas
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

    from .._subjects.tables import Tables


class Result:
    """The results of a run or of a sweep, as pandas data frames and as figures.

        study = il.Result("results/lossy-links")
        print(study.summary)
        study.plot("latency", "p95").savefig("latency.pdf")

    `il.run` and `il.sweep` return one. Each table is read from `folder` when it is first asked for.
    Tables of a sweep have `point` and the swept keys as further columns. A table that the scenario
    does not write raises FileNotFoundError.
    """

    def __init__(self, folder: str | os.PathLike[str]) -> None:
        """Opens the finished result in a folder.

        Raises FileNotFoundError if the folder has none, and ValueError if one of its files is
        missing or not as it was written.
        """
        self.folder: Path = Path(folder)
        self.temporary_folder: tempfile.TemporaryDirectory[str] | None = None  # removed with this
        if not (self.folder / manifest.NAME).is_file():
            raise FileNotFoundError(f"{self.folder}: expected a finished result, "
                                    f"found no {manifest.NAME}")
        manifest.check(self.folder, self.manifest, contents=False)

    @cached_property
    def operations(self) -> pandas.DataFrame:
        """One row for each key-verification operation, with the parts of its latency [s]."""
        return self._table("operations")

    @cached_property
    def telemetry(self) -> pandas.DataFrame:
        """One row for each published message and each node that subscribes to its topic.

        `outcome` is ok, lost or in-flight, and `cause` says why a message has not arrived. `received_s` and
        `latency_s` [s] are not numbers then.
        `to_broker_s`, `in_broker_s` and `to_subscriber_s` [s] add up to the latency.
        """
        return self._table("telemetry")

    @cached_property
    def balance(self) -> pandas.DataFrame:
        """What became of all MQTT messages: a `count` for each `group` of publishers, `subscriber` and `outcome`.

        `outcome` is ok, lost, in-flight (at the end of the run) or no-subscriber. `cause` says why messages were lost
        or what blocks their way, and `node` on which client's connection.
        """
        return self._table("balance")

    @cached_property
    def deliveries(self) -> pandas.DataFrame:
        """One row for each message and subscriber, if the publisher or the subscriber is a programmed device.

        `latency_s` [s] runs from publish, at `sent_s`, to receipt. `outcome` and `cause` are as in `balance`.
        """
        return self._table("deliveries")

    @cached_property
    def publishes(self) -> pandas.DataFrame:
        """One row for each message that a device of the section `devices` published.

        `latency_s` [s] lasts until the broker's acknowledgement; with QoS 0, until the connection
        had the message. It is a number only where `outcome` is ok. The other outcomes are refused,
        lost, and unfinished: still under way when the run ended.
        """
        return self._table("publishes")

    @cached_property
    def devices(self) -> pandas.DataFrame:
        """One row for each call of `node.record`: `time_s`, `node`, `group`, and what was recorded.

        A cell is missing where the call did not name its column. Flags are 0 or 1. A column is text
        if any of its cells is not a number, such as `open` or `007`.
        """
        return self._table("devices")

    @cached_property
    def requests(self) -> pandas.DataFrame:
        """One row for each request of a service of the platform, with the time of each step [s].

        `outcome` is ok, refused (the device answered with another status than 0), unavailable (the
        service is not registered), timeout or failed (a transaction); `code` is the status or what
        Fabric said. What was not reached is not a number.
        """
        return self._table("requests")

    @cached_property
    def streams(self) -> pandas.DataFrame:
        """One row for each time that somebody wanted to watch a live stream.

        The viewer asked, had its token, was connected, saw the first picture and left at `start_s`,
        `token_s`, `connected_s`, `shown_s` and `end_s` [s]; what was not reached is not a number.
        `behind_s` is how far the last picture was behind the camera.
        `outcome` is ok, denied (no token), refused (by the server), cut (the stream ended) or blank (the
        viewer left before the first picture), and `detail` says why.
        """
        return self._table("streams")

    @cached_property
    def handshakes(self) -> pandas.DataFrame:
        """One row for each TLS handshake that a broker completed, with `results.handshakes: true`.

        `node` is the broker, and `kind` is full or resumed. `latency_s` runs from `start_s`, when the `client` began
        to connect, until the broker had accepted it. `rx_bytes` and `tx_bytes` are the TLS records that the broker
        received and sent. `attempts` counts how often the client began to connect since its previous row. A client
        that tried in vain until the end has a last row of the kind failed, without latency and bytes.
        """
        return self._table("handshakes")

    @cached_property
    def guests(self) -> pandas.DataFrame:
        """One row for each connection of a real program, in a run that was served or replayed.

        It went from `node` to `server`, from `opened_s` to `ended_s` [s]; `end` says how it ended.
        `from_program_bytes` and `to_program_bytes` are what it carried.
        """
        return self._table("guests")

    @cached_property
    def transactions(self) -> pandas.DataFrame:
        """One row for each transaction or query of a ledger's workload.

        `submit_s`, `endorsed_s`, `ordered_s`, `committed_s` and `end_s` are when the client called,
        had the endorsed transaction, the orderer's acknowledgement, the commit status, and its
        outcome [s]; what was not reached is not a number. `kind` is read or write; `code` is
        VALID of a write that succeeded and OK of a read, else the name of Fabric's TxValidationCode
        or of the gateway's gRPC status. Sizes are in bytes. The last of its `attempts` began at `attempt_s`.
        """
        return self._table("transactions")

    @cached_property
    def conflicts(self) -> pandas.DataFrame:
        """One row for each attempt at a transaction that ended in a read conflict.

        `key` is what it had read, or the start of the range that ends at `range_end`; both are text.
        `changed_in` is same-block or earlier-block.
        """
        return self._table("conflicts")

    @cached_property
    def blocks(self) -> pandas.DataFrame:
        """One row for each block of a ledger's channels.

        `reason` is why it was cut: count, bytes, timeout, oversize or config. It was cut by the
        leader, agreed on by Raft, and committed at the first and at the last peer, at `cut_s`,
        `agreed_s`, `first_commit_s` and `last_commit_s` [s].
        """
        return self._table("blocks")

    @cached_property
    def caliper(self) -> pandas.DataFrame:
        """One row for each round of a ledger's workload, with the columns of Caliper's report."""
        return self._table("caliper")

    @cached_property
    def block_files(self) -> list[Path]:
        """The exported blocks, by path, if there are any: Fabric's tools decode them."""
        return sorted(self.folder.glob("**/blocks/*/block_*.pb"))

    @cached_property
    def events(self) -> pandas.DataFrame:
        """One row for each fault, each thing that was detected, and each line that a device logged."""
        return self._table("events")

    @cached_property
    def resources(self) -> pandas.DataFrame:
        """CPU, network, disk and memory of hosts and nodes over time.

        A row tells of the time since the node's row before: `cpu_util` is of the host, with
        whatever else runs there; `process_cpu_s` [s] is the core-time of the node's own process.
        In a long run, a row may cover many idle intervals: weight rows by their length.
        `energy_j` [J] is the sum of `idle_j`, `busy_j` and `radio_j`; each is empty without figures for it.
        `measured_s` [s] is the row's time without waits for a timeout; a row with 0 counts in no mean.
        """
        return self._table("resources")

    @cached_property
    def load(self) -> pandas.DataFrame:
        """The fullest cores, threads, disks, links and queues over time: a row for each `kind`, `role` and sample.

        From `begin_s` to `time_s` [s], `node` was the fullest of its role, and `busy` for that share of the time. At
        `time_s`, work waited longest at `queue`: for `wait_s` [s].
        """
        return self._table("load")

    @cached_property
    def messages(self) -> pandas.DataFrame:
        """Each message of the protocols between a device and the broker, if they were asked for."""
        return self._table("messages")

    @cached_property
    def summary(self) -> pandas.DataFrame:
        """One row for each point and quantity, such as `pubcheck.latency`; a single run is point 1.

        `count`, `mean`, `stddev`, `min`, `p50`, `p95`, `p99` and `max` are over the values of all
        repetitions, in the row's `unit`. `ci95` is half the width of the 95 % confidence interval
        of the mean. It needs two repetitions or more, and is NaN for a single run.
        """
        if "points" in self.manifest:
            return self._table("summary")
        from .._store import columns
        from . import summary

        text = io.StringIO()  # as a sweep writes it, to the same digits
        summary.write(summary.summarise(self._tables()), text)
        text.seek(0)
        return columns.read(text)

    def plot(self, quantity: str | Iterable[str], statistic: str = "mean", *,
             by: str | Iterable[str] = (), x: str | None = None,
             ax: Axes | Iterable[Axes] | None = None) -> Figure:
        """Draws a statistic of some quantities over a swept key, as a figure for a paper.

            study.plot("latency", "p95", by="mqtt.qos").savefig("loss.pdf")

        `quantity` is a name from `summary` (`pubcheck.latency`), the end of names (`latency`), or a
        list of these. Each quantity has a panel; without a sweep, those of one unit share a panel.
        `statistic` is mean, p50, p95, p99, min, max, stddev or count.

        `x` is the swept key along the axis; by default it is one that `by` does not name. Each
        value of `by`, and of any further swept key, has a line. The end of a key will do (`qos`)
        if no other ends so. If `x` has texts for values, or no key is left for it, there are bars
        instead of lines, or points if the axis is logarithmic.

        The statistic is taken of each run by itself. The line is the mean of these values over the
        repetitions, and the band or error bar is that mean's 95 % confidence interval by Student's
        t. So a line of p95 is the mean of the runs' p95, whereas `summary` has the p95 of all runs
        together. With one repetition there is no band. A run in which a quantity has no value is
        left out, but its count is 0.

        Returns a matplotlib Figure, one column wide for up to four panels. To draw into a figure of
        your own, pass its axes as `ax`, one for each panel. Either figure's `savefig` keeps text
        selectable in PDF and SVG. Raises ValueError for a wrong name, and lists the right ones.
        """
        from .._figures import chart, chart_drawing

        return chart_drawing.draw(chart.make(*self._runs, quantity, statistic, by, x), ax)

    @cached_property
    def _runs(self) -> tuple[pandas.DataFrame, dict[int, dict[str, str]]]:
        """The statistics of each run, and the swept values of each point."""
        from . import summary

        tables = self._tables()
        return summary.of_runs(tables), {point.number: dict(point.values) for point in tables.points}

    def _tables(self) -> Tables:
        """The tables as a summary reads them. @throws ResultError if one is not as it was written"""
        from .._subjects.tables import Tables
        from . import merge

        for name, written in self.manifest["files"].items():
            if name in (*merge.TABLES, *merge.AS_PARQUET.values()):
                manifest.check_file(self.folder / name, written)
        if "points" not in self.manifest:
            return Tables(self.folder)
        scenario = self.folder / "scenario.yaml"  # has the keys in their order; an unfinished sweep has none
        text = scenario.read_text(encoding="utf-8") if scenario.is_file() else yaml_text(self.manifest["scenario"])
        return Tables(self.folder, merge.points_of(self.manifest, text))

    @cached_property
    def pcap(self) -> list[Path]:
        """The recordings of nodes' links, by path, if there are any."""
        return sorted(self.folder.glob("**/pcap/*.pcap"))

    @cached_property
    def manifest(self) -> dict[str, Any]:
        """What the result was made from: scenario, seed, versions; and what it cost."""
        return manifest.load(self.folder)

    def _table(self, name: str) -> pandas.DataFrame:
        """Reads a CSV file, or the Parquet file in its place.

        Numbers are exactly those that were written, names are text (`007`, `NA`), and an empty cell is missing.

        @throws FileNotFoundError if this kind of result has no such table, ResultError if it is not
                as it was written
        """
        from .._store import columns, records

        path = self.folder / f"{name}.csv"
        if f"{name}.parquet" in self.manifest["files"]:
            path = path.with_suffix(".parquet")
        written = self.manifest["files"].get(path.name)
        if written is None:
            raise FileNotFoundError(f"{self.folder}: this result has no {path.name}")
        manifest.check_file(path, written)
        texts = columns.texts_of(point["values"] for point in self.manifest.get("points", ()))
        recorded = records.types_in(path) if name == records.TABLE else {}
        texts = tuple(records.texts_with(recorded, texts))
        if path.suffix == ".parquet":
            from .._store import parquet

            rows = parquet.read(path, texts)
        else:
            rows = columns.read(path, texts)
        for column, is_text in recorded.items():
            if not is_text and rows[column].dtype.kind == "O":  # it has nan, or more digits than an integer holds
                rows[column] = rows[column].astype(float)
        return rows

    def __getstate__(self) -> dict[str, Any]:
        """A temporary folder goes with its process, so a pickle has the files themselves."""
        state = dict(vars(self))
        if self.temporary_folder:
            for paths in ("pcap", "block_files"):
                state.pop(paths, None)
            state["temporary_folder"] = {str(path.relative_to(self.folder)): path.read_bytes()
                                         for path in self.folder.rglob("*") if path.is_file()}
        return state

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state)
        if isinstance(files := state["temporary_folder"], dict):
            self.temporary_folder = tempfile.TemporaryDirectory(prefix="iot-ledger-")
            self.folder = Path(self.temporary_folder.name)
            for name, content in files.items():
                (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
                (self.folder / name).write_bytes(content)

    def __repr__(self) -> str:
        return f"<iotledger.Result {str(self.folder)!r}>"
