# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Causes and timers have codes, and the analysis needs no sentence of the simulator."""

import re
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il
from iotledger import _core
from iotledger._base.described import CAUSES, Cause
from iotledger._evaluation import summary
from iotledger._judging import candidates
from iotledger._judging.outcome import Outcome
from iotledger._store.migrations import sentences
from iotledger._subjects.tables import Tables

pytestmark = pytest.mark.filterwarnings("ignore")

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = {
    "limits": """
network: { fidelity: message }
mqtt: { rateLimit: { publishes: 1 }, keepAlive: 5s }
traffic: { duration: 40s, publishers: { count: 2, interval: 500ms } }
faults:
  - { type: crash, node: broker, at: 5s, until: 7s }
  - { type: link-down, node: publisher1, at: 15s, until: 30s }
""",
    "password": """
network: { fidelity: message }
mqtt:
  users: [{ name: ann, password: right, nodes: [publisher*, subscriber*] }]
  credentials: [{ nodes: publisher2, password: wrong }]
traffic:
  duration: 20s
  patience: 5s
  publishers: { count: 2, interval: 1s }
faults: [{ type: crash, node: broker, at: 10s, until: 12s }]
""",
    "calls": """
network: { fidelity: message }
fabric: { orderers: 1, BatchTimeout: 200ms }
workload:
  operations: { unknown: { function: Nothing } }
  rounds:
    - { label: unknown, operation: unknown, txNumber: 2,
        rateControl: { type: fixed-rate, opts: { tps: 5 } } }
    - { label: absent, operation: ReadAsset, txNumber: 2,
        rateControl: { type: fixed-rate, opts: { tps: 5 } } }
""",
}


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    return {
        name: il.run(il.Scenario.parse(text), out=tmp_path_factory.mktemp(name))
        for name, text in SCENARIOS.items()
    }


def codes_of(result, event, node):
    rows = result.events.merge(result.causes)
    return set(rows.loc[(rows["event"] == event) & rows["node"].str.match(node), "cause_code"])


def test_each_failure_has_the_code_of_what_the_scenario_did(results):
    limits, password, calls = results.values()

    assert Cause.PING_TIMEOUT in codes_of(limits, "connection-lost", "publisher1")
    assert codes_of(limits, "connection-lost", "publisher2") == {Cause.TRANSPORT_CLOSED}
    assert codes_of(limits, "connection-lost", "broker") >= {Cause.CLIENT_SILENT}
    assert {CAUSES[code]["key"] for code in codes_of(limits, "rate-limited", "broker")} == {
        "mqtt.rateLimit.publishes"
    }
    assert codes_of(password, "denied", "broker") == {Cause.WRONG_PASSWORD}
    assert codes_of(password, "connection-lost", "publisher2") == {Cause.CONNECT_REFUSED}
    assert dict(calls.events.merge(calls.causes)[["round", "cause_code"]].values) == {
        "unknown": Cause.UNKNOWN_FUNCTION,
        "absent": Cause.CHAINCODE_ERROR,
    }


@pytest.mark.parametrize("name", SCENARIOS)
def test_the_table_counts_every_event_that_has_a_cause(results, name):
    counts = results[name].events.groupby(["event", "cause"]).size()

    assert (
        counts.to_dict() == results[name].causes.set_index(["event", "cause"])["events"].to_dict()
    )


@pytest.mark.parametrize("name", SCENARIOS)
def test_the_sentences_of_an_earlier_release_give_the_same_codes_and_faults(results, name):
    tables = Tables(results[name].folder)

    for row in tables.causes.itertuples():
        code, message = sentences.read_cause(row.event, row.cause)
        assert message == row.message
        assert (
            code == row.cause_code or not CAUSES[row.cause_code]["text"] and row.event != "failed"
        )
    periods = sentences.list_faults(tables.all_events, tables.scenario(1).get("faults") or ())
    assert periods == tables.faults[list(sentences.OF_FAULT)].to_numpy().tolist()


@pytest.mark.parametrize("name", ["limits", "password"])
def test_the_analysis_is_the_same_with_other_words(results, name, tmp_path):
    folder = results[name].folder
    words = {cause: f"words {i}" for i, cause in enumerate(results[name].causes["cause"])}
    for path in folder.glob("*.csv"):
        rows = pd.read_csv(path, dtype=str)
        if path.stem in ("events", "causes"):
            is_of_balance = rows["event"] == "telemetry-lost"  # its words name quantities
            rows["cause"] = rows["cause"].where(is_of_balance, rows["cause"].map(words))
        rows.to_csv(tmp_path / path.name, index=False)
    (tmp_path / "manifest.json").write_bytes((folder / "manifest.json").read_bytes())
    tables, reworded = Tables(folder), Tables(tmp_path)

    assert summary.summarise(reworded).equals(summary.summarise(tables))
    if name == "limits":
        assert candidates.count_causes(Outcome(reworded))["publish-dropped"]


def test_the_key_of_each_cause_is_a_key_of_scenarios():
    keys = {row["key"] for row in il.schema()}

    assert {cause["key"] for cause in CAUSES.values()} - keys == {""}


def test_a_timer_of_a_trace_has_its_code():
    result = il.run(il.Scenario.parse(SCENARIOS["calls"].replace("ReadAsset", "CreateAsset")))

    spans = il.trace(result).spans

    longest = spans.loc[spans["duration_s"].idxmax()]
    assert (longest["timer"], longest["name"]) == ("batch-timeout", "BatchTimeout")
    assert set(spans.loc[spans["kind"] != "timer", "timer"]) == {""}


def test_the_timers_that_the_sources_label_are_listed():
    sources = "".join(path.read_text("utf-8") for path in (ROOT / "model").rglob("*.[ch]*"))

    labels = set(re.findall(r'Kind::TIMER,\s*\(?"([^" ]+)', sources))

    assert len(labels) > 4 and labels <= set(_core.timers())
