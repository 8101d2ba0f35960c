# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the tables of a run hold together: what is wrong with them, whatever was simulated."""

from __future__ import annotations

import csv
import re
from collections import Counter
from decimal import Decimal
from pathlib import Path
from typing import Any, Collection, Iterable, Iterator, Sequence

import iotledger as il
import yaml
from iotledger import _core
from iotledger._base.key_traits import Relief, find_traits
from iotledger._base.points import parse_quantity
from iotledger._subjects.load import NAMES as QUEUE_NAMES
from iotledger._subjects.requests import REQUEST_STEPS
from iotledger._subjects.streams import STEPS as STREAM_STEPS

from . import anchors, authentication, balance, consensus, contents, costs, descriptions, nodes

Row = dict[str, str]
OUTCOMES = {"ok", "mismatch", "timeout", "undeliverable", "dropped", "sender-down", "in-flight"}
ATTACKS = {"replay", "sybil", "flood", "revoked-certificate"}
PARTS = ("queue_s", "keygen_s", "crypto_s", "network_s", "broker_s", "device_s")
STAGES = ("submit_s", "endorsed_s", "ordered_s", "committed_s", "end_s")
# fabric-network listens for the commit before it submits, so the event may overtake the orderer's acknowledgement.
RACING_STAGES = [tuple(stage for stage in STAGES if stage != other) for other in ("ordered_s", "committed_s")]
BLOCK_STAGES = ("cut_s", "agreed_s", "first_commit_s", "last_commit_s")
NO_NUMBER = re.compile(r"(?:^|,)[-+]?(?:nan|inf)(?:,|$)", re.IGNORECASE | re.MULTILINE)
# Ways between a device and the broker, at least, that an operation which succeeds takes.
WAYS = {"register": 2, "datasend": 2, "topic-register": 2, "topic-subscribe": 2, "topic-send": 2}
# Keys that make nothing fail, whatever they say: with the others at their defaults nothing may be lost.
HARMLESS = ("question", "answer", "require",
            "name", "seed", "traffic.duration", "traffic.publishers", "traffic.subscribers", "crypto.", "results.", "network.transport", "network.tls.",
            "network.topology.fanOut", "network.mtu", "mqtt.qos", "mqtt.protocolVersion", "mqtt.webSocket",
            "keyVerification.devices", "keyVerification.payload", "keyVerification.rounds",
            "keyVerification.protocol", "keyVerification.protectTopicKey", "keyVerification.topics",
            "keyVerification.pairs", "keyVerification.registration", "keyVerification.verification.",
            "keyVerification.dataSendEnds", "keyVerification.startSpread", "fabric.organizations",
            "fabric.orderers", "fabric.channel", "fabric.chaincode", "fabric.costs",
            "fabric.BatchTimeout", "fabric.BatchSize.MaxMessageCount", "workload.rounds",
            "workload.operations", "workload.workers", "workload.clients", "workload.gateways")
LOST = {"UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "INTERNAL", "RESOURCE_EXHAUSTED"}  # of gRPC
CHECK_WAYS = {"broadcast": 4, "quorum": 4, "digest": 2, "cached": 0, "ledger": 0, "none": 0}
REQUEST_OUTCOMES = {"ok", "refused", "unavailable", "timeout", "failed", "in-flight"}
STREAM_OUTCOMES = {"ok", "denied", "refused", "cut", "blank", "in-flight"}


def find_faults(folder: Path, scenario: il.Scenario, end: float, seen: dict[str, Any] | None = None) -> Iterator[str]:
    """What is wrong with the result files of a run, a line each; nothing: all is well.

    @param end when the run ended [s] @param seen what `worker.Witness` has counted
    """
    for path in sorted(folder.glob("*.csv")):
        if NO_NUMBER.search(path.read_text(encoding="utf-8")):
            yield f"{path.name}: a value is not a number"
    yield from descriptions.find_faults(folder)
    latest = Decimal(repr(end)) + Decimal("1e-6")  # a double, of times to the nanosecond
    yield from _check_times(folder, latest, _core.describe(scenario.core))
    yield from nodes.find_faults(folder, scenario)
    yield from costs.find_faults(folder, scenario)
    yield from _check_fault_events(folder)
    if scenario.has("fabric"):
        transactions, blocks = _read(folder, "transactions"), _read(folder, "blocks")
        yield from _check_transactions(transactions, scenario)
        yield from _check_conflicts(_read(folder, "conflicts"), transactions)
        yield from _check_disagreements(_read(folder, "disagreements"))
        if (folder / "anchors.csv").is_file():
            yield from anchors.find_faults(_read(folder, "anchors"), transactions)
        yield from contents.find_faults(folder)
        yield from _check_blocks(blocks, transactions, scenario)
        yield from consensus.find_faults(scenario, _read(folder, "events"), transactions)
        if (folder / "caliper.csv").is_file():
            yield from _check_report(_read(folder, "caliper"), transactions)
    if scenario.has("traffic"):
        yield from _check_telemetry(_read(folder, "telemetry"), scenario)
    if scenario.has("authentication"):
        yield from authentication.find_faults(folder)
    if scenario.has("platform"):
        yield from _check_requests(_read(folder, "requests"))
    if scenario.has("storage.streaming"):
        yield from _check_streams(_read(folder, "streams"))
    if scenario.has("keyVerification"):
        limit, _ = parse_quantity(scenario.get("timeLimit"))
        yield from _check_operations(_read(folder, "operations"), scenario, end >= limit - 1e-9)
    if (folder / "balance.csv").is_file():
        names = [name for name in ("balance", "deliveries", "telemetry", "publishes", "devices")
                 if (folder / f"{name}.csv").is_file()]
        yield from balance.find_faults({name: _read(folder, name) for name in names}, seen, _is_calm(scenario))
    yield from _check_resources(_read(folder, "resources"))
    yield from _check_waits(_read(folder, "waits"))


def _read(folder: Path, table: str) -> list[Row]:
    with (folder / f"{table}.csv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def _is_sorted(row: Row, columns: Sequence[str]) -> bool:
    """Whether the times of a row come one after the other; those that are empty left out."""
    times = [Decimal(row[column]) for column in columns if row[column]]
    return times == sorted(times)


def _check_times(folder: Path, end: Decimal, settings: Collection[str]) -> Iterator[str]:
    """No time is before the start or after the end, and events are in order.

    @param settings the tables that follow from the scenario alone, whose times are not those of the run
    """
    for path in sorted(path for path in folder.glob("*.csv") if path.stem not in settings):
        for row in _read(folder, path.stem):
            times = {column: Decimal(value) for column, value in row.items()
                     if column.endswith("_s") and value}
            # At a core, a disk or a link, the wait is that of work which arrives now: it may end after the run.
            ahead = "wait_s" if path.stem == "load" and row["kind"] not in ("inbox", "outbox", "window", "verification") else ""
            wrong = [column for column, time in times.items() if time < 0 or (time > end and column != ahead)]
            if wrong and path.stem not in ("resources", "waits"):  # their times are sums
                yield f"{path.name}: {wrong[0]} is {times[wrong[0]]} in a run of {end} s: {row}"
                break
    times = [Decimal(row["time_s"]) for row in _read(folder, "events")]
    if times != sorted(times):
        yield "events.csv: events are not in order"


def _check_waits(rows: list[Row]) -> Iterator[str]:
    """Each queue has a name in words, times that are not negative, and a key that can be relieved."""
    for row in rows:
        if row["kind"] not in QUEUE_NAMES or min(float(row["waited_s"]), float(row["served_s"])) < 0:
            yield f"waits.csv: no such kind, or a negative time: {row}"
    for key in sorted({row["key"] for row in rows} - {""}):
        if find_traits(key).relief is Relief.NONE:
            yield f"waits.csv: a key declares no relief: {key}"


def _check_operations(rows: list[Row], scenario: il.Scenario, is_cut: bool) -> Iterator[str]:
    """@param is_cut whether the run was ended by its time limit"""
    ids = sorted(int(row["id"]) for row in rows)
    if ids != list(range(1, len(ids) + 1)):
        yield f"operations.csv: an operation has no row, or several: {_gaps(ids)}"
    way = _shortest(scenario, "link") + _shortest(scenario, "trunk")
    resolved = yaml.safe_load(scenario.to_yaml())
    if resolved.get("platform", {}).get("gateways", {}).get("protocol", "mqtt") != "mqtt":
        way = Decimal(0)  # gateways are devices, too, and stand beside the broker
    checks = CHECK_WAYS[scenario.get("keyVerification.verification.type")]
    if any(fault.get("forgeAnswers") for fault in resolved["faults"]):
        checks = min(checks, 2)  # the broker answers itself
    ways = {**WAYS, "pubcheck": checks}
    for row in rows:
        latency = Decimal(row["latency_s"])
        parts = [Decimal(row[part]) for part in PARTS]
        known = {"accepted", "refused"} if row["operation"] in ATTACKS else OUTCOMES
        if row["outcome"] not in known:
            yield f"operations.csv: no such outcome: {row}"
        if latency != Decimal(row["end_s"]) - Decimal(row["start_s"]) or latency < 0:
            yield f"operations.csv: latency is not end - start: {row}"
        if sum(parts) != latency or min(parts) < 0:
            yield f"operations.csv: the parts of a latency do not add up: {row}"
        least = way * ways.get(row["operation"], 0)  # 0: an attack
        is_alone = row["operation"] == "register" and row["devices"] == "1"  # the first to join
        if row["outcome"] == "ok" and latency < (way if is_alone else least):
            yield f"operations.csv: faster than the network, {way} s each way: {row}"
    if not is_cut:
        yield from _check_rounds(rows, scenario)
    lost = [row for row in rows if row["outcome"] != "ok" and
            not (row["operation"] == "topic-send" and row["devices"] == "1")]  # to no subscriber
    if lost and _is_calm(scenario):
        yield f"operations.csv: lost, though nothing disturbs it: {lost[0]}"


def _check_rounds(rows: list[Row], scenario: il.Scenario) -> Iterator[str]:
    """Every device registers, every round verifies, and what is verified is sent."""
    devices = scenario.get("keyVerification.devices")  # others are gateways and those behind them
    rows = [row for row in rows if int(re.sub(r"\D", "", row["source"]) or 0) <= devices]
    count = Counter(row["operation"] for row in rows)
    rounds = scenario.get("keyVerification.rounds")
    if scenario.get("keyVerification.duration") != "0s":
        yield from _check_load([row for row in rows if row["operation"] == "pubcheck"], scenario)
    elif count["pubcheck"] != rounds:
        yield f"operations.csv: {count['pubcheck']} verifications in {rounds} rounds"
    verified = sum(row["operation"] == "pubcheck" and row["outcome"] == "ok" for row in rows)
    sent = count["datasend"] + count["topic-send"]
    if sent != verified:
        yield f"operations.csv: {sent} sends of {verified} that were verified"


def _check_load(checks: list[Row], scenario: il.Scenario) -> Iterator[str]:
    """Operations are due within the duration, and each sender verifies its keys one after another."""
    duration, _ = parse_quantity(scenario.get("keyVerification.duration"))
    starts = [float(row["start_s"]) for row in checks]
    if starts and max(starts) - min(starts) > duration:
        yield f"operations.csv: operations are due from {min(starts)} s to {max(starts)} s"
    free: dict[str, Decimal] = {}
    for row in sorted(checks, key=lambda row: int(row["id"])):
        begin, end = Decimal(row["start_s"]) + Decimal(row["queue_s"]), Decimal(row["end_s"])
        if begin < end:
            if begin < free.get(row["source"], 0):
                yield f"operations.csv: a sender verifies two keys at once: {row}"
            free[row["source"]] = end


def _check_telemetry(rows: list[Row], scenario: il.Scenario) -> Iterator[str]:
    way = _shortest(scenario, "link") + _shortest(scenario, "trunk")
    for row in rows:
        if (row["outcome"] == "ok") != bool(row["received_s"]) or row["outcome"] not in ("ok", "lost", "in-flight"):
            yield f"telemetry.csv: neither received nor lost: {row}"
        elif row["received_s"] and Decimal(row["latency_s"]) != Decimal(row["received_s"]) - Decimal(row["sent_s"]):
            yield f"telemetry.csv: latency is not received - sent: {row}"
        elif row["received_s"] and Decimal(row["latency_s"]) < way:
            yield f"telemetry.csv: faster than the network, {way} s: {row}"
        elif row["received_s"] and Decimal(row["latency_s"]) != sum(
                Decimal(row[part] or "nan") for part in ("to_broker_s", "in_broker_s", "to_subscriber_s")):
            yield f"telemetry.csv: the parts are not the latency: {row}"
    lost = [row for row in rows if row["outcome"] != "ok"]
    if lost and _is_calm(scenario):
        yield f"telemetry.csv: lost, though nothing disturbs it: {lost[0]}"


def _check_transactions(rows: list[Row], scenario: il.Scenario) -> Iterator[str]:
    way = 2 * min(_shortest(scenario, "link"), _shortest(scenario, "trunk"))
    is_racing = scenario.has("workload") and scenario.get("workload.sdk") == "fabric-network"
    for label in {row["round"] for row in rows}:
        ids = sorted(int(row["id"]) for row in rows if row["round"] == label)
        if ids != list(range(len(ids))):
            yield f"transactions.csv: a transaction has no row, or several: {label}, {_gaps(ids)}"
    for row in rows:
        latency = Decimal(row["latency_s"])
        is_valid = row["code"] in ("VALID", "OK")
        if not row["code"]:
            yield f"transactions.csv: no outcome: {row}"
        if latency != Decimal(row["end_s"]) - Decimal(row["submit_s"]) or latency < 0:
            yield f"transactions.csv: latency is not end - submit: {row}"
        if not all(_is_sorted(row, stages) for stages in (RACING_STAGES if is_racing else [STAGES])):
            yield f"transactions.csv: stages are not in order: {row}"
        if is_valid and latency < (2 if row["kind"] == "read" else 4) * way:
            yield f"transactions.csv: faster than the network, {way} s each way: {row}"
        if row["code"] == "VALID" and not (row["block"] and row["committed_s"]):
            yield f"transactions.csv: valid and in no block: {row}"
        if row["block"] and not row["queued_s"]:
            yield f"transactions.csv: in a block, but never queued: {row}"
        if not _is_sorted(row, ("queued_s", "committed_s", "end_s")):
            yield f"transactions.csv: queued after its commit: {row}"
    lost = [row for row in rows if row["code"] in LOST]
    if lost and _is_calm(scenario):
        yield f"transactions.csv: lost, though nothing disturbs it: {lost[0]}"


def _check_disagreements(rows: list[Row]) -> Iterator[str]:
    for row in rows:
        if row["cause"] == "chaincode":
            yield f"disagreements.csv: a bundled chaincode is called not deterministic in {row}"


def _check_conflicts(rows: list[Row], transactions: list[Row]) -> Iterator[str]:
    codes = {(row["round"], row["id"], row["attempt"]): row["code"] for row in rows}
    for row in transactions:
        expected = row["code"] if row["code"].endswith("_READ_CONFLICT") else None
        if codes.get((row["round"], row["id"], row["attempts"])) != expected:
            yield f"conflicts.csv: does not agree with the last attempt of {row}"


def _check_fault_events(folder: Path) -> Iterator[str]:
    """No event says that a node's link is up, or that it runs, while faults.csv has a fault that says otherwise."""
    faults = _read(folder, "faults") if (folder / "faults.csv").is_file() else []
    ends = {"link-down-ended": ("link-down",), "freeze-ended": ("freeze",), "restart": ("crash", "stop")}
    for event in (row for row in _read(folder, "events") if row["event"] in ends):
        time = Decimal(event["time_s"])
        periods = [(Decimal(row["begin_s"]), Decimal(row["end_s"] or "Infinity")) for row in faults
                   if row["node"] == event["node"] and row["type"] in ends[event["event"]]]
        if any(begin < time < end for begin, end in periods) or time not in (end for _, end in periods):
            yield f"events.csv: the end of a fault disagrees with faults.csv: {event}"


def _check_blocks(rows: list[Row], transactions: list[Row], scenario: il.Scenario) -> Iterator[str]:
    most = scenario.get("fabric.BatchSize.MaxMessageCount")
    for channel in {row["channel"] for row in rows}:
        numbers = [int(row["number"]) for row in rows if row["channel"] == channel]
        if numbers != list(range(1, len(numbers) + 1)):
            yield f"blocks.csv: a block is missing: {channel}, {_gaps(numbers)}"
        committed = [int(row["number"]) for row in rows if row["channel"] == channel and row["first_commit_s"]]
        if committed != list(range(1, len(committed) + 1)):
            yield f"blocks.csv: a block was committed after one that was not: {channel}, {_gaps(committed)}"
    for row in rows:
        if not _is_sorted(row, BLOCK_STAGES):
            yield f"blocks.csv: stages are not in order: {row}"
        if int(row["transactions"]) > most:
            yield f"blocks.csv: more than {most} transactions: {row}"
    held = sum(int(row["transactions"]) for row in rows)
    named = sum(bool(row["block"]) for row in transactions)
    if named > held:
        yield f"blocks.csv: {held} transactions in blocks, {named} by transactions.csv"


def _check_requests(rows: list[Row]) -> Iterator[str]:
    steps = ("start_s", *REQUEST_STEPS.values())
    for row in rows:
        if row["outcome"] not in REQUEST_OUTCOMES:
            yield f"requests.csv: no such outcome: {row}"
        if not _is_sorted(row, steps):
            yield f"requests.csv: steps are not in order: {row}"
        if row["outcome"] == "ok" and not all(row[step] for step in steps):
            yield f"requests.csv: done, but a step has no time: {row}"
        if row["delivered_s"] and Decimal(row["latency_s"]) != Decimal(row["delivered_s"]) - Decimal(row["start_s"]):
            yield f"requests.csv: latency is not delivered - start: {row}"


def _check_streams(rows: list[Row]) -> Iterator[str]:
    for row in rows:
        if row["outcome"] not in STREAM_OUTCOMES:
            yield f"streams.csv: no such outcome: {row}"
        if not _is_sorted(row, ("start_s", *STREAM_STEPS.values(), "end_s")):
            yield f"streams.csv: steps are not in order: {row}"
        if (row["outcome"] == "ok") > bool(row["shown_s"]) or bool(row["shown_s"]) != (row["bytes"] != "0"):
            yield f"streams.csv: seen without a picture, or bytes of none: {row}"


def _check_report(rows: list[Row], transactions: list[Row]) -> Iterator[str]:
    counted = Counter(row["round"] for row in transactions)
    for row in rows:
        told = int(row["Succ"]) + int(row["Fail"])
        if told != counted[row["Name"]]:
            yield f"caliper.csv: {told} transactions, {counted[row['Name']]} rows: {row}"


def _check_resources(rows: list[Row]) -> Iterator[str]:
    for row in rows:
        if not 0 <= float(row["cpu_util"]) <= 1 + 1e-9:
            yield f"resources.csv: a host is busy more than all the time: {row}"
            return
    measured: Counter[tuple[str, str]] = Counter()
    for row in rows:
        measured[row["node"], row["role"]] += round(Decimal(row["measured_s"]).scaleb(9))
    if len(set(measured.values())) > 1:
        yield f"resources.csv: nodes were measured for different times: {measured.most_common()[::len(measured) - 1]}"


def _is_calm(scenario: il.Scenario) -> bool:
    """Whether a scenario says nothing but what is harmless."""
    least = ("fabric: {}\nworkload: {rounds: [{label: a, operation: InitLedger, txNumber: 1, "
             "rateControl: {type: fixed-rate}}]}" if scenario.has("fabric") else
             "keyVerification: {}")
    ordinary = dict(_values(yaml.safe_load(il.Scenario.parse(least).to_yaml())))
    return all(key.startswith(HARMLESS) or ordinary.get(key) == value
               for key, value in _values(yaml.safe_load(scenario.to_yaml())))


def _values(section: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """The keys of a scenario with single values and lists, by their whole names."""
    for key, value in section.items():
        if isinstance(value, dict):
            yield from _values(value, f"{prefix}{key}.")
        else:
            yield prefix + key, value


def _shortest(scenario: il.Scenario, link: str) -> Decimal:
    """The shortest delay that a link of this kind may have [s]."""
    if scenario.has("wifi"):  # a cell replaces the links of its stations
        return Decimal(0)
    delays = [scenario.get(f"network.{link}.delay"),
              *(["25us"] if scenario.nodes["shared"].any() else []),  # a loopback interface
              *(["5ms"] if scenario.has("fabric") else []),  # the servers' wire, if devices have a radio
              *("0s" if "jitter" in item else item["delay"] for item in _links(scenario)
                if "delay" in item or "jitter" in item)]
    return min(Decimal(repr(parse_quantity(delay)[0])) for delay in delays)


def _links(scenario: il.Scenario) -> Iterable[dict[str, Any]]:
    return yaml.safe_load(scenario.to_yaml())["network"]["links"] or []


def _gaps(numbers: list[int]) -> str:
    """The first numbers where a sequence goes wrong."""
    return next((f"after {first} comes {second}" for first, second in zip(numbers, numbers[1:])
                 if second != first + 1), f"starts with {numbers[0]}" if numbers else "")
