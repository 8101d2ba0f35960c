# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`--set` and `Scenario.set` take the keys that `find` takes, with the same result as an edit of
the file.
"""

import pytest

import iotledger as il
from iotledger import cli
from test_doc import ROOT

TEXT = """
network: {fidelity: message, links: [{nodes: subscriber1, rate: 1Mbps}]}
traffic:
  duration: 2s
  publishers: [{count: 2, payload: 10B}, {topic: "007", payload: 20B}]
  subscribers: {count: 3}
sweep: {traffic.startSpread: [1s, 2s]}
"""


@pytest.mark.parametrize(
    "key, value, edits",
    [
        ("traffic.publishers[1].payload", "2KB", {"20B": "2KB"}),
        ("publishers.1.payload", "2KB", {"20B": "2KB"}),
        ("traffic.publishers[].payload", "2KB", {"10B": "2KB", "20B": "2KB"}),
        ("traffic.publishers.interval", "1s", {"0B}": "0B, interval: 1s}"}),
        ("traffic.publishers[0].arrivals", "bursts", {"10B": "10B, arrivals: bursts"}),
        ("traffic.publishers[0]", {"count": 5}, {"count: 2, payload: 10B": "count: 5"}),
        ("traffic.subscribers[0].count", 4, {"count: 3": "count: 4"}),
        ("traffic.subscribers[0].topics", ["+"], {"count: 3": "count: 3, topics: [+]"}),
        ("network.links.rate", "2Mbps", {"1Mbps": "2Mbps"}),
        ("network.links[0].delay", "7ms", {"1Mbps": "1Mbps, delay: 7ms"}),
        ("traffic.DURATION", "5s", {"n: 2s": "n: 5s"}),
    ],
)
def test_a_key_in_a_list_is_set_as_in_the_file(key, value, edits):
    text = TEXT
    for old, new in edits.items():
        text = text.replace(old, new)

    changed, edited = il.Scenario.parse(TEXT).set(key, value), il.Scenario.parse(text)

    # The defaults still follow.
    assert changed.set("mqtt.qos", 1).to_yaml() == edited.set("mqtt.qos", 1).to_yaml()


@pytest.mark.parametrize("publishers", [{"count": 2}, [{"count": 2}]])
@pytest.mark.parametrize(
    "key", ["traffic.publishers.count", "traffic.publishers[0].count", "publishers[].count"]
)
def test_the_only_group_is_also_the_first(publishers, key):
    assert (
        "publisher5"
        in il.Scenario.of({"traffic": {"publishers": publishers}}).set(key, 5).core.nodes
    )


@pytest.mark.parametrize("name", ["fabric-quickstart", "caliper"])
def test_a_round_is_named_by_its_label(name, tmp_path):
    (tmp_path / "bench.yaml").write_text(
        "test: {workers: {number: 3}, rounds: [{label: create, txNumber: 9, workload: "
        "{module: create-asset.js}, rateControl: {type: fixed-rate, opts: {tps: 50}}}]}"
    )
    (tmp_path / "caliper.yaml").write_text(
        "fabric: {}\nworkload: {caliper: bench.yaml, modules: {create-asset.js: CreateAsset}}"
    )
    scenario = il.Scenario.load(
        (tmp_path if name == "caliper" else ROOT / "scenarios") / f"{name}.yaml"
    )

    assert scenario.copy().set("create.tps", 77).to_yaml() == scenario.to_yaml().replace(
        "tps: 50", "tps: 77", 1
    )


@pytest.mark.parametrize(
    "setting, words",
    [
        (
            "traffic.publishers[2].payload=1B",
            "expected an entry that this scenario has, as in traffic.publishers",
        ),
        ("traffic.publishers[1].paylaod=1B", "did you mean 'payload'"),
        ("traffic.publishers[1].payload=3s", "got '3s'"),
        ("traffic.publishers[1].payload=[", "--set"),
        ("traffic.publishers.payload=1B", "expected one key, found"),
        ("count=1", "expected one key, found"),
        ("network.rate=1Mbps", "expected one key, found"),
        ("network.rate=1Mbps", "; did you mean 'network.links[0].rate'?"),
    ],
)
def test_bad_input_is_one_line(setting, words, tmp_path, capsys):
    (tmp_path / "a.yaml").write_text(TEXT)

    code = cli.main(
        ["run", str(tmp_path / "a.yaml"), "--set", setting, "--out", str(tmp_path / "out")]
    )

    said = capsys.readouterr().err
    assert code == 2 and said.count("\n") == 1 and "--set" in said and words in said, said


def test_an_entry_still_follows_a_swept_key_that_another_entry_overrides():
    text = "traffic: {publishers: [{count: 2}, {topic: a, qos: 2}]}\nsweep: {mqtt.qos: [0, 1]}"

    changed = il.Scenario.parse(text).set("traffic.publishers[1].payload", "70B")

    edited = il.Scenario.parse(text.replace("qos: 2", "qos: 2, payload: 70B"))
    for qos in (0, 1):
        assert (
            changed.at_point({"mqtt.qos": qos}).to_yaml()
            == edited.at_point({"mqtt.qos": qos}).to_yaml()
        )


def test_an_item_of_a_programs_parameter_is_set():
    async def program(node, n):
        pass

    scenario = il.Scenario.of({"devices": {"s": {"program": program, "parameters": {"n": [1, 2]}}}})

    assert (
        scenario.copy().set("devices.s.parameters.n[1]", 5).to_yaml()
        == scenario.set("devices.s.parameters.n", [1, 5]).to_yaml()
    )


def test_a_later_override_of_a_default_reaches_the_entries():
    text = "traffic: {publishers: [{count: 2}, {topic: a, qos: 2}]}"

    changed = il.Scenario.parse(text).set("publishers[1].payload", "70B").set("mqtt.qos", 1)

    edited = il.Scenario.parse(text.replace("qos: 2", "qos: 2, payload: 70B") + "\nmqtt: {qos: 1}")
    assert changed.to_yaml() == edited.to_yaml()


LEDGER = """
network: {fidelity: message}
fabric: {organizations: 3}
workload:
  rounds: [{label: a, operation: CreateAsset, txNumber: 5, rateControl: {type: fixed-rate}}]
"""
FAULTS = """
keyVerification: {devices: 3}
faults: [{type: crash, node: device3, at: 1s}, {type: compromise, devices: 1, at: 2s}]
"""


@pytest.mark.parametrize(
    "text, overrides, old, new",
    [
        (LEDGER, {"Org2.peers": 4}, ": 3}", ": [Org1, {name: Org2, peers: 4}, Org3]}"),
        (
            LEDGER,
            {"organizations[0].peers": 4, "organizations[2].peers": 5},
            ": 3}",
            ": [{name: Org1, peers: 4}, Org2, {name: Org3, peers: 5}]}",
        ),
        (
            LEDGER,
            {"Org1.peers": 4, "fabric.organizations": 2, "organizations[*].peers": 3},
            ": 3}",
            ": [{name: Org1, peers: 3}, {name: Org2, peers: 3}]}",
        ),
        (LEDGER, {"a.tps": 7}, "fixed-rate", "fixed-rate, opts: {tps: 7}"),
        (
            LEDGER,
            {"rounds[a].label": "b", "b.txNumber": 9},
            "a, operation: CreateAsset, txNumber: 5",
            "b, operation: CreateAsset, txNumber: 9",
        ),
        (
            LEDGER,
            {"operations.AssetExists.arguments[0]": "x"},
            "workload:",
            "workload:\n  operations:\n"
            "    AssetExists: {function: AssetExists, readOnly: true, arguments: [x]}",
        ),
        (FAULTS, {"faults[0].at": "5s"}, "1s", "5s"),
        (TEXT, {"links[0].nodes[0]": "subscriber2"}, "subscriber1", "subscriber2"),
    ],
)
def test_short_forms_and_several_overrides_are_set_as_in_the_file(text, overrides, old, new):
    changed = il.Scenario.parse(text).update(overrides)

    assert changed.to_yaml() == il.Scenario.parse(text.replace(old, new)).to_yaml()


def test_an_entry_of_a_swept_list_is_refused():
    scenario = il.Scenario.parse(LEDGER + "sweep: {fabric.organizations: [2, 4]}")

    with pytest.raises(il.ScenarioError, match="swept"):
        scenario.set("organizations[0].peers", 3)


def test_rounds_of_a_caliper_file_still_follow_the_sweep(tmp_path):
    bench = (
        "test: {workers: {number: 1}, rounds: [{label: create, txNumber: 9, workload: "
        "{module: create-asset.js}, rateControl: {type: fixed-rate, opts: {tps: 50}}}]}"
    )
    (tmp_path / "bench.yaml").write_text(bench)
    (tmp_path / "a.yaml").write_text(
        "fabric: {}\nworkload: {caliper: bench.yaml, modules: {create-asset.js: CreateAsset}}\n"
        "sweep: {fabric.organizations: [1, 3]}"
    )

    changed = il.Scenario.load(tmp_path / "a.yaml", {"create.tps": 77})
    points = [changed.at_point({"fabric.organizations": count}).to_yaml() for count in (1, 3)]

    (tmp_path / "bench.yaml").write_text(bench.replace("50", "77"))
    edited = il.Scenario.load(tmp_path / "a.yaml")
    assert points == [edited.at_point({"fabric.organizations": n}).to_yaml() for n in (1, 3)]
