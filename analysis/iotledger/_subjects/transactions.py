# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""transactions.csv: how much a ledger's workload achieved, round by round, and how long it took."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any, Iterable, Iterator, Mapping, Sequence

import numpy as np
import pandas as pd

from .._base.frames import groups
from .._base.points import Point
from .._base import causes
from .._base.definitions import DEVICES_LABEL
from .._base.described import CAUSES, Cause
from .._base.quantities import Quantity, has_intervals
from .._base.text import clipped, listed, print_table, shortened
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section
from .._store.measures import is_pending, steps
from . import attacks, blocks, conflicts, course, failover, halts, private_data, slowest
from .outcomes import Activity, activities_of

if TYPE_CHECKING:
    from .subject import Tables

RATES = (("sendrate", "Send Rate (TPS)"), ("askedrate", "Asked Rate (TPS)"),
         ("caliper-throughput", "Throughput (TPS)"))
STEPS = 100  # of a distribution, of which there may be many
NOUN = "transactions"
LAST_STAGE = "Except for queries, the last stage ends when the client receives the commit status."
OF_DEVICES = "devices"  # the round of devices that users programmed
OF_PLATFORM = "platform"  # that of the platform's devices and applications
OF_TRAFFIC = "traffic"  # that of the subscribers that anchor readings
OF_STEPS = "steps"  # that of the parties of an authentication
OTHER_ROUNDS = (OF_DEVICES, OF_PLATFORM, OF_TRAFFIC, OF_STEPS, "keyVerification")  # no workload's, and so not in caliper.csv
MOST_COMPARED_PEERS = 100  # Androulaki et al., EuroSys 2018; see doc/fabric-validation.rst
MOST_ERRORS, LONGEST = 2, 130  # that notes quote, and the characters of each
MOST_NAMED = 3  # rounds with further errors
HINTS = {Cause.NO_RICH_QUERIES: "; set fabric.stateDatabase: CouchDB",
         Cause.UNKNOWN_COLLECTION: "; name the file that defines it in fabric.collections"}
VAGUE = ("ABORTED", "UNKNOWN")  # statuses with which a gateway ends for all kinds of reasons
UNAVAILABLE, DEADLINE_EXCEEDED = "UNAVAILABLE", "DEADLINE_EXCEEDED"  # statuses that do not say what was missing
# The limits that reject a transaction, each with what its key counts.
LIMITS = {Cause.CONCURRENCY_LIMIT: ("the gateway's limit", "calls"),
          Cause.ENDORSER_LIMIT: ("the endorser's limit", "calls"),
          Cause.DELIVER_LIMIT: ("the deliver service's limit", "calls"),
          Cause.REQUEST_TOO_LARGE: ("the BFT orderers' size limit", "bytes"),
          Cause.ENVELOPE_TOO_LARGE: ("the orderers' size limit", "bytes")}
DEFAULT_CHAINCODE = "asset-transfer-basic"
# Why endorsers disagreed, by the cause in disagreements.csv.
DISAGREED = {"chaincode": "not deterministic", "block-height": "endorsers at different block heights",
             "private-data": "an endorser lacked private data", "unknown": "endorsers disagreed"}
# The stages of a transaction, each with the column of its end.
ORDERER_STAGES = {"retry": "attempt_s", "endorse": "endorsed_s", "to-orderer": "queued_s", "batching": "batched_s",
                  "agreement": "decided_s", "validation": "committed_s"}
# The same for results without queued_s. The summary's `commit` is the sum of the last three.
STAGES = {"retry": "attempt_s", "endorse": "endorsed_s", "submit": "ordered_s", "cut": "cut_s", "agree": "agreed_s",
          "validate": "committed_s"}


class Transactions(Activity):
    """Transactions and queries of a ledger."""

    name, chapter = "transactions", "Ledger"
    columns = ("round", "client", "operation", "kind", "code", "channel", "submit_s", "endorsed_s", "ordered_s",
               "committed_s", "end_s", "latency_s", "envelope_bytes", "block", "attempt_s", "queued_s")
    nouns, group, prefix, begin, words, whom = NOUN, "round", "{}", "submit_s", ("round", "code"), "client"
    succeeded, none_began = "succeeded", "no transaction was sent"
    work, workers = "transaction", ("client", "peer", "orderer")

    def prepare(self, tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
        """Adds `success` and the times of the block. No stage ends before the one before it, though its event may."""
        committed = rows["committed_s"].mask(rows["committed_s"] < rows["ordered_s"], rows["ordered_s"])
        block = _blocks_of(tables, rows)
        is_known = block["reason"].notna()
        cut, agreed = _confine(block, rows["ordered_s"], committed)
        queued = np.maximum(rows["queued_s"].astype(float), rows["endorsed_s"].astype(float))
        batched, decided = _confine(block, queued, committed)
        is_queued = is_known & queued.notna()
        return rows.assign(
            success=(rows["code"] == "VALID") | ((rows["kind"] == "read") & (rows["code"] == "OK")),
            committed_s=committed,
            queued_s=queued, batched_s=batched.where(is_queued), decided_s=decided.where(is_queued),
            cut_s=cut.where(is_known), agreed_s=agreed.where(is_known), confirmed_s=block["confirmed_s"].astype(float))

    def is_good(self, rows: pd.DataFrame) -> pd.Series:
        return rows["success"]

    def is_answered(self, rows: pd.DataFrame) -> pd.Series:
        return rows["success"] | rows["committed_s"].notna()  # a conflict is an answer too

    def is_dropped(self, tables: Tables, rows: pd.DataFrame) -> pd.Series:
        """A row has only a status. It stands for a limit if that caused most failures with it in the round."""
        keys = ["point", "run", "round", "code"]
        failed = tables.events[tables.events["event"] == "failed"]
        is_limit = failed["cause_code"].map(causes.kind_of) == "overload"
        if not is_limit.any():
            return pd.Series(False, rows.index)
        majority = failed["count"].where(is_limit, -failed["count"]).groupby([failed[key] for key in keys]).sum()
        return pd.Series(pd.MultiIndex.from_frame(rows[keys]).isin(majority.index[majority > 0]), rows.index)

    def is_timed_out(self, tables: Tables, rows: pd.DataFrame) -> pd.Series:
        return rows["code"] == DEADLINE_EXCEEDED

    def wanted(self, tables: Tables, point: Point, ends: pd.DataFrame) -> pd.DataFrame | None:
        """Without the platform's, whose own tables say what they are for. Programs need not call the ledger at all."""
        has_platform = any((tables.whole(own.name).ends["point"] == point.number).any()
                           for own in activities_of(tables) if own.chapter == "Platform")
        ends = ends[ends["round"] != OF_PLATFORM] if has_platform else ends
        ends = ends[ends["round"] != OF_STEPS] if "authentications" in tables else ends
        may_be_idle = has_platform or (tables.caliper.empty and tables.may_leave_ledger_idle)
        return None if ends.empty and may_be_idle else ends

    def is_listed(self, tables: Tables, flow: str) -> bool:
        containing = {OF_TRAFFIC: "anchors", OF_STEPS: "authentications"}
        return flow not in containing or containing[flow] not in tables

    def reasons(self, events: pd.DataFrame) -> Counter[str]:
        limited = events[(events["event"] == "failed") & events["cause_code"].isin(list(LIMITS))]
        reasons = error_messages(events.drop(limited.index))
        for code, count in zip(limited["cause_code"], limited["count"].astype(int)):
            reasons[f"rejected by {name_limit(code, {})}; see {CAUSES[code]['key']}"] += count
        return reasons

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Quotes the most frequent errors that chaincodes returned, since their codes say only ABORTED or UNKNOWN."""
        yield from super().warnings(tables)
        peers = tables.nodes[tables.nodes["role"] == "peer"].groupby(["point", "run"])["count"].sum()
        if (peers > MOST_COMPARED_PEERS).any():
            yield f"figures for more than {MOST_COMPARED_PEERS} peers are extrapolated beyond all measurements that the model was compared with"
        failed = tables.events[tables.events["event"] == "failed"]
        errors: Counter[tuple[str, str]] = Counter()
        rounds: dict[tuple[str, str], list[str]] = {}
        for label, code, message, count in zip(failed["round"], failed["cause_code"], failed["message"], failed["count"]):
            if causes.kind_of(code) == "chaincode":
                errors[code, message] += int(count)
                rounds.setdefault((code, message), []).append(label)
        reported = set(tables.caliper["Name"])  # their errors come before those of rounds that only prepare
        frequent = sorted(dict(errors.most_common()), key=lambda error: reported.isdisjoint(rounds[error]))
        for code, error in frequent[:MOST_ERRORS]:
            hint = HINTS.get(code, "")
            yield (f"the chaincode answered calls of {_name_rounds(rounds[code, error])} with the error: "
                   f"{shortened(error, LONGEST)}{hint}")
        if labels := [label for error in frequent[MOST_ERRORS:] for label in rounds[error]]:
            yield f"events.csv has further errors of the chaincode, in calls of {_name_rounds(labels)}"

    def explain(self, tables: Tables, point: int, flow: str, how: str) -> str:
        """The most frequent reason for a status, if the status is vague or a limit is behind it.

        @param flow empty: any round
        """
        events, rows = (own[(own["point"] == point) & ((own["round"] == flow) | (not flow)) & (own["code"] == how)]
                        for own in (tables.events, tables.disagreements))
        if how in (DEADLINE_EXCEEDED, UNAVAILABLE):
            ended = tables.transactions
            ended = ended[(ended["point"] == point) & ((ended["round"] == flow) | (not flow)) & (ended["code"] == how)]
            if halt := halts.explain(tables, ended):
                return f"{how} ({halt})"
            if how == DEADLINE_EXCEEDED:
                return _tell_timeout(ended)
        is_vague = how in VAGUE or events["cause_code"].isin(list(LIMITS)).any()
        if not is_vague and how != UNAVAILABLE:
            return ""
        reasons: Counter[str] = Counter()
        failed = events[(events["event"] == "failed") & (events["cause"] != "")]
        for code, message, count in zip(failed["cause_code"], failed["message"], failed["count"].astype(int)):
            if code == Cause.ENDORSEMENT_MISMATCH and len(rows):
                reason = DISAGREED[rows.drop_duplicates(["run", "transaction"])["cause"].mode().iloc[0]]
            elif code in LIMITS:
                reason = f"rejected by {name_limit(code, tables.scenario(point))}"
            elif code == Cause.MALFORMED_KEY_POLICY:
                reason = CAUSES[code]["text"]
            else:
                reason = "chaincode error" if causes.kind_of(code) == "chaincode" else message
            key = CAUSES[code]["key"] if code in CAUSES else ""
            reasons[shortened(reason, LONGEST // 2) + (key and f" ({key})")] += count
        reason = "mostly " * (len(reasons) > 1) + reasons.most_common(1)[0][0] if reasons else ""
        return f"{how} ({reason})" if reason and not is_vague else reason

    def spoken(self, flow: str) -> str:
        return DEVICES_LABEL if flow == OF_DEVICES else flow

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        is_read = rows["kind"] == "read"
        if rows["queued_s"].count() and rows["batched_s"].count() == rows["committed_s"].count():
            found = steps(rows, self.begin, ORDERER_STAGES)
        else:
            undivided = (rows["committed_s"] - rows["ordered_s"]).where(rows["cut_s"].isna(), 0.0)  # its block is not known
            found = {**steps(rows, self.begin, STAGES), "commit": undivided}
        return {**{stage: times.mask(is_read, 0.0) for stage, times in found.items()},
                "evaluate": rows["latency_s"].where(is_read, 0.0)}

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        """Latency, its stages, success and size of the transactions and queries of each round."""
        for (point, label), own in groups(rows, "point", "round"):
            good = own[own["success"]]
            yield Quantity(point, f"{label}.latency", good["latency_s"], good)
            writes = good[good["kind"] == "write"]
            for stage, times in {**steps(writes, self.begin, ORDERER_STAGES), **steps(writes, self.begin, STAGES)}.items():
                yield Quantity(point, f"{label}.{stage}", times, writes)
            yield Quantity(point, f"{label}.commit", writes["committed_s"] - writes["ordered_s"], writes)
            yield Quantity(point, f"{label}.confirmation", writes["confirmed_s"] - writes[self.begin], writes)
            reads = good[good["kind"] == "read"]
            yield Quantity(point, f"{label}.evaluate", reads["latency_s"], reads)
            yield Quantity(point, f"{label}.success", own["success"].astype(float).mask(is_pending(own)), own)
            endorsed = own[own["envelope_bytes"] > 0]
            yield Quantity(point, f"{label}.envelope", endorsed["envelope_bytes"], endorsed)

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """The summary lists those of the rounds that Caliper reports and of devices', not of what the platform does."""
        own: dict[tuple[int, str], list[Quantity]] = {}
        for quantity in super().quantities(tables):
            label, _, name = quantity.name.rpartition(".")
            if name != "retry" or _is_ever_positive(tables, quantity):
                own.setdefault((quantity.point, label), []).append(quantity)
        for point, reported in tables.caliper.groupby("point"):
            for label in reported["Name"].unique():
                yield from own.pop((point, label), ())
                rounds = reported[reported["Name"] == label]
                for quantity, column in RATES:
                    yield Quantity(point, f"{label}.{quantity}", rounds[column], rounds)
        for (_, label), found in own.items():
            is_listed = label == OF_DEVICES and tables.has_devices
            yield from (quantity._replace(is_listed=is_listed) for quantity in found)

    def latencies(self, tables: Tables) -> dict[str, pd.Series]:
        """The latencies [s] of what succeeded, by the labels of the rounds in which something did."""
        good = tables.transactions[tables.transactions["success"]]
        return {label: good.loc[good["round"] == label, "latency_s"]
                for label in (*tables.caliper["Name"].unique(), *_of_devices(tables)["round"].unique())
                if (good["round"] == label).any()}

    def cards(self, tables: Tables) -> Iterator[Card]:
        """How many transactions and blocks there were, and how many transactions failed."""
        ends = tables.whole("transactions").ends
        failed = ends.loc[self.has_failed(ends), "count"].sum()
        yield Card("transactions", f"{ends['count'].sum():,}")
        yield Card("failed", f"{failed:,}", failed > 0)
        yield Card("blocks", f"{len(blocks.of_workload(tables)):,}")

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        if len(rows := _of_devices(tables)):
            table = self.table(tables, OF_DEVICES, rows, summary)
            print_table("transactions and queries of devices", table.head, table.rows)
        failover.print_failover(tables, summary)
        private_data.print_waits(tables)
        attacks.print_attacks(tables, summary)
        conflicts.print_keys(tables, summary)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        if len(rows := _of_devices(tables)):
            yield Section("Transactions and queries of devices", tables=[self.table(tables, OF_DEVICES, rows, summary)])
        for show in (failover.show, private_data.show, attacks.show, conflicts.show):
            yield from show(tables, summary)
        yield from _show_latency(self, tables, summary)
        rows = tables.transactions[tables.transactions["round"].isin((*tables.caliper["Name"], *OTHER_ROUNDS))]
        if len(rows):  # without the rounds that only prepare others
            yield from slowest.show(tables, self, rows, LAST_STAGE)
        yield from course.over_time(tables, self)
        yield from course.show_slowest(tables, self, ["round", "operation", "client"])


def tell_of_default_chaincode(tables: Tables, scenario: Mapping[str, Any]) -> list[str]:
    """A note if the default chaincode did not know some calls, which were probably meant for the user's own."""
    if (scenario.get("fabric") or {}).get("chaincode") != DEFAULT_CHAINCODE or "fabric.chaincode" in tables.keys:
        return []
    return [f"the calls went to the built-in chaincode {DEFAULT_CHAINCODE}; to run your own, add --chaincode or set "
            "fabric.chaincode"] * any(tables.events["cause_code"] == Cause.UNKNOWN_FUNCTION)


def name_limit(code: str, scenario: Mapping[str, Any]) -> str:
    """`the gateway's limit of 500 calls`, for a code of LIMITS. The value is left out if the scenario lacks it."""
    name, counted = LIMITS[code]
    value: Any = scenario
    for step in CAUSES[code]["key"].split("."):
        value = (value or {}).get(step)
    if not value:
        return name
    return f"{name} of {value} {counted}" if str(value).isdecimal() else f"{name} of {value}"


def error_messages(events: pd.DataFrame) -> Counter[str]:
    """How many transactions failed with each error message."""
    failed = events[(events["event"] == "failed") & (events["cause"] != "")]
    return Counter(failed.groupby("cause", sort=False)["count"].sum().astype(int).to_dict())


def _is_ever_positive(tables: Tables, quantity: Quantity) -> bool:
    whole = tables.moments.get((int(quantity.point), quantity.name))
    return bool(whole.describe(np.empty(0))["max"] > 0 if whole else (quantity.values > 0).any())


def _of_devices(tables: Tables) -> pd.DataFrame:
    rows = tables.transactions
    return rows[(rows["round"] == OF_DEVICES) & tables.has_devices]


def _show_latency(activity: Transactions, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """Throughput and latency against the main swept key, the distribution and the stages of latency."""
    found = activity.latencies(tables)
    if tables.caliper.empty and not found:  # all are the platform's, whose requests say more
        return
    if not found:
        yield Section(note="No transaction succeeded: there is no latency to show.")
        return
    frame = figures.layout(summary, tables.keys, tables.marks)
    if frame.x_key is not None:
        shown = report_figures.curve_legend(summary, frame)
        note = "Mean over all repetitions, with its 95 % confidence interval." * has_intervals(summary)
        if rated := [label for label in found if label in set(tables.caliper["Name"])]:
            yield Section("Throughput", note, {
                f"throughput-{number}": report_figures.throughput(summary, frame, label)
                for number, label in enumerate(rated, 1)}, shown)
        yield Section("Latency", note, {
            f"latency-{number}": report_figures.latency(summary, frame, label, NOUN)
            for number, label in enumerate(found, 1)}, shown)
    yield _distribution(activity, tables, found, is_swept=frame.x_key is not None)
    bars = {figures.title_of(label): figures.bars(summary, frame, label) for label in found}
    every_bar = [bar for of_round in bars.values() for bar in of_round]
    if frame.x_key is None:
        bars = {"Mean of each round": every_bar}
    yield Section("Latency by stage",
                  "Mean time that successful transactions spend in each stage. The stages add up to the mean latency, "
                  f"shown above each bar. {LAST_STAGE}",
                  {f"stages-{number}": report_figures.parts(of_round, heading, frame.title)
                   for number, (heading, of_round) in enumerate(bars.items(), 1)},
                  report_figures.part_legend(every_bar), has_switch=True, is_wide=bool(frame.curve_keys))


def _distribution(activity: Transactions, tables: Tables, found: dict[str, pd.Series], is_swept: bool) -> Section:
    """Of one point, a curve for each round; of several, a plot for each round."""
    if is_swept:
        points = list(tables.marked_labels(tables.transactions).items())[:len(figures.CURVE_COLOURS)]
        colours = figures.colours_of_points(tables.values, tables.keys, [point for point, _ in points])
        legend = [(text, colours[point]) for point, text in points]
        plots = {}
        for number, (label, values) in enumerate(found.items(), 1):
            point_of = tables.transactions["point"][values.index]
            steps = [(text, *_shortened(*figures.distribution(values[point_of == point], STEPS)))
                     for point, text in points]
            withheld = [text for point, text in points if tables.marks.at(point, f"{label}.latency", "s").is_withheld]
            plots[f"distribution-{number}"] = report_figures.distributions(
                steps, figures.title_of(label), NOUN, withheld, [colour for _, colour in legend])
    else:
        figure, legend = activity.draw_distribution(tables, found)
        plots = {"distribution": figure}
    return Section("Distribution of latency",
                   "Cumulative distribution of the latency of successful transactions.", plots, legend)


def _shortened(values: list[float], shares: list[float]) -> tuple[list[float], list[float]]:
    return [float(f"{value:.5g}") for value in values], [round(share, 5) for share in shares]


def _name_rounds(labels: Iterable[str]) -> str:
    """Return the first few of some rounds' labels, each once."""
    names = list(dict.fromkeys(map(clipped, labels)))
    more = [f"{len(names) - MOST_NAMED} more rounds"] if len(names) > MOST_NAMED else []
    return listed([*names[:MOST_NAMED], *more])


def _tell_timeout(rows: pd.DataFrame) -> str:
    """The status of some transactions that timed out, with the answer for which most clients waited."""
    if rows.empty:
        return ""
    awaited = np.select([rows["kind"] == "read", rows["endorsed_s"].isna(), rows["ordered_s"].isna()],
                        ["the result", "the endorsement", "an orderer"], default="the commit status")
    counts = Counter(awaited)
    mostly = "mostly " if len(counts) > 1 else ""
    return f"{DEADLINE_EXCEEDED} ({mostly}waiting for {counts.most_common(1)[0][0]})"


def _confine(block: pd.DataFrame, begin: pd.Series, end: pd.Series) -> tuple[pd.Series, pd.Series]:
    """Return when each transaction's block was cut and agreed on, but not before `begin` or after `end`."""
    cut = np.fmin(np.fmax(block["cut_s"].astype(float), begin.astype(float)), end.astype(float))
    return cut, np.fmin(np.fmax(block["agreed_s"].astype(float), cut), end.astype(float))


def _blocks_of(tables: Tables, rows: pd.DataFrame) -> pd.DataFrame:
    """The row of blocks.csv for each transaction."""
    blocks = tables.blocks.drop_duplicates(["point", "run", "channel", "number"]).rename(columns={"number": "block"})
    if blocks.empty:
        return blocks.reindex(rows.index)
    # Every run confirms the chaincode's definition. Without any such time, an empty one is unknown and not endless.
    is_recorded = blocks.groupby(["point", "run"])["confirmed_s"].transform("count") > 0
    blocks = blocks.assign(confirmed_s=blocks["confirmed_s"].mask(is_recorded & blocks["confirmed_s"].isna(), np.inf))
    keys = {"point": float, "run": float, "block": float, "channel": str}
    return rows[list(keys)].astype(keys).merge(blocks.astype(keys), "left", list(keys)).set_index(rows.index)
