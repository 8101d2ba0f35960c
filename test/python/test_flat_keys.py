# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An answer names the swept keys that changed nothing, and no others."""

import csv
import io
import json
import random
import re
import shutil

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._store import row_digests

pytestmark = pytest.mark.usefixtures("one_fork_server")

DELAY = "network.link.delay"
QOS = "mqtt.qos"
# Each group has its own QoS.
TELEMETRY = {
    "network": {"fidelity": "message"},
    "traffic": {
        "duration": "4s",
        "publishers": {"count": 3, "interval": "200ms", "arrivals": "poisson", "qos": 1},
        "subscribers": {"qos": 1},
    },
}
STEPS = [
    {"from": "sensor", "compute": {"puf": 2}, "to": "server", "size": "64B"},
    {"from": "server", "compute": {"sha-256": 1}, "to": "sensor", "size": "64B"},
]
AUTHENTICATION = {
    "network": {"fidelity": "message"},
    "crypto": {"operations": {"puf": "1ms"}},
    "authentication": {"parties": {"sensor": 3, "server": 1}, "schemes": {"ours": STEPS}},
}
PACE = {"type": "fixed-rate", "opts": {"tps": 20}}
ROUND = {"label": "create", "operation": "CreateAsset", "txNumber": 8, "rateControl": PACE}
FABRIC = {
    "network": {"fidelity": "message"},
    "fabric": {"BatchTimeout": "200ms"},
    "workload": {"rounds": [ROUND]},
}
VERIFICATION = {"network": {"fidelity": "message"}, "keyVerification": {"devices": 3, "rounds": 2}}
PLATFORM = {
    "network": {"fidelity": "message"},
    "platform": {
        "duration": "3s",
        "providers": [{"count": 1, "services": "lock"}],
        "applications": [{"count": 1, "service": "lock", "interval": "1s"}],
    },
}


def test_the_answer_begins_with_a_key_that_every_group_overrides(tmp_path):
    scenario = {**TELEMETRY, "sweep": {QOS: [0, 2]}}
    (tmp_path / "qos.yaml").write_text(yaml.safe_dump(scenario), encoding="utf-8")

    printed, said, code = call("run", "qos.yaml", "--out", "out", "--json", cwd=tmp_path)

    fields = json.loads(printed)
    first = "Sweeping mqtt.qos changed nothing: the outcomes are identical for all its values."
    assert code == 0 and fields["answer"][0] == first and fields["flat_keys"] == [QOS]
    assert fields["answer"][1].startswith("The mean latency is ")
    assert "every point" not in " ".join(fields["answer"])
    assert said.count(first) == 1
    assert first in (tmp_path / "out" / "report.html").read_text(encoding="utf-8")
    for runs in (tmp_path / "out").glob("000*"):
        shutil.rmtree(runs)
    assert il.Result(tmp_path / "out").answer.sentences[0] == first


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, key, values",
    [
        (FABRIC, "workload.patience", ["1min", "2min"]),
        (AUTHENTICATION, "authentication.timeout", ["1min", "2min"]),
        (VERIFICATION, "keyVerification.verificationTimeout", ["1min", "2min"]),
        (PLATFORM, "network.link.queue", [1000, 2000]),
    ],
)
def test_of_two_keys_only_the_flat_one_is_named(scenario, key, values):
    answer = il.sweep(scenario, {key: values, DELAY: ["1ms", "9ms"]}, repetitions=2).answer

    assert answer.flat_keys == [key]
    assert answer.sentences[0].startswith(f"Sweeping {key} changed nothing")
    assert re.search(
        r" with (link.)?delay 1ms to \S+ m?s with (link.)?delay 9ms", answer.sentences[1]
    )


@pytest.mark.long
def test_a_key_that_matters_at_one_value_of_another_is_not_named():
    axes = {"traffic.publishers.qos": [0, 1], "traffic.subscribers.qos": [0, 1]}

    result = il.sweep(TELEMETRY, axes)

    first, second = (
        rows["latency_s"].tolist() for _, rows in list(result.telemetry.groupby("point"))[:2]
    )
    assert first == second and not result.answer.flat_keys


@pytest.mark.long
@pytest.mark.parametrize(
    "keys",
    [
        {"best": "lowest p95 latency"},
        {"best": "lowest p95 latency among qos", "require": "loss < 1%"},
        {"best": "lowest mean latency", "precision": "2%", "budget": "2s"},
        {"require": "mean latency < 1ms", "precision": "5%", "budget": "2s"},
    ],
)
@pytest.mark.parametrize("delays", [["5ms"], ["5ms", "5.01ms"]])
def test_conditions_choices_and_precision_keep_the_sentence(keys, delays):
    answer = il.sweep({**TELEMETRY, **keys}, {QOS: [0, 2], DELAY: delays}).answer

    after_verdict = answer.sentences[1 if "require" in keys else 0]
    assert answer.flat_keys == [QOS] and "changed nothing" in after_verdict
    assert delays[1:] or "at every point" not in " ".join(answer.sentences)


@pytest.mark.long
@pytest.mark.parametrize(
    "key, values",
    [
        ("hosts.publisher.power", [{"idle": idle, "busy": "1W"} for idle in ("1mW", "2mW")]),
        ("hosts.subscriber.background.memory", ["1MB", "2MB"]),
        ("results.warmUp", ["0s", "2s"]),
    ],
)
def test_a_key_that_leaves_the_latency_alone_may_change_something_else(key, values):
    scenario = {**TELEMETRY, "answer": ["mean latency", "steady latency"]}

    answer = il.sweep(scenario, {key: values}).answer

    assert len(set(answer.figures[0].values.values())) == 1
    assert not answer.flat_keys and "at every point" in answer.sentences[0]


@pytest.mark.long
def test_a_recorded_text_is_an_outcome():
    async def meter(node, used, unused):
        await node.publish("meter", "1", qos=1)
        node.record(note=f'a "line"\n1,{used}')

    group = {"program": meter, "parameters": {"used": "a", "unused": 1}}
    scenario = {"network": {"fidelity": "message"}, "devices": {"duration": "2s", "meter": group}}
    axes = {"devices.meter.parameters.used": ["a", "b"], "devices.meter.parameters.unused": [1, 2]}

    assert il.sweep(scenario, axes).answer.flat_keys == ["devices.meter.parameters.unused"]


@pytest.mark.parametrize("block", [1, 40, 1 << 16])
def test_two_runs_have_the_same_digest_only_with_the_same_rows(monkeypatch, block):
    monkeypatch.setattr(row_digests, "BLOCK", block)
    draw = random.Random(block)
    cells = ["a", "b", 'x"y', "two\nlines", "\n1,plain,1,"]
    rows = {
        (point, run): [[draw.choice(cells)] for _ in range(draw.randint(1, 2))] * 3
        for point in range(1, 13)
        for run in (1, 2, 10)
    }
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(["point", "key", "run", "cell"])
    for (point, run), of_run in rows.items():
        value = "plain" if point == 1 else f'[{point}, "a"]'
        writer.writerows([point, value, run, *row] for row in of_run)

    digests = row_digests.digest_runs(io.BytesIO(text.getvalue().encode()))

    assert digests.keys() == rows.keys() and len(set(digests.values())) < len(rows)
    for one in rows:
        for other in rows:
            assert (digests[one] == digests[other]) == (rows[one] == rows[other])
