# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`sensitivity`, against formulas and against separate runs."""

import json
import math
import random
import shlex
from types import SimpleNamespace

import pandas as pd
import pytest

import iotledger as il
from iotledger import cli
from iotledger._sensitivity import effects, files, variants
from iotledger._sensitivity.catalog import Catalog
from iotledger._sensitivity.readings import Reading

SENSORS = {
    "name": "sensors",
    "question": "<b>How late?</b>",
    "answer": ["mean latency"],
    "network": {"fidelity": "message", "link": {"delay": "100ms"}},
    "traffic": {"duration": "10s", "publishers": {"count": 2, "interval": "1s"}},
}


def command(capfd, *arguments):
    code = cli.main([str(argument) for argument in arguments])
    return code, *capfd.readouterr()


def saved(folder, scenario):
    (folder / "given.yaml").write_text(json.dumps(scenario))
    return folder / "given.yaml"


def factors_of(name, with_energy=False, **settings):
    scenario = il.Scenario.load(name).at_point(
        {key.replace("_", "."): value for key, value in settings.items()}
    )
    return scenario, variants.choose(Catalog(scenario), {}, False, with_energy)


@pytest.mark.long
def test_a_latency_made_of_a_link_delay_is_linear_in_it_and_equals_that_of_a_separate_run(
    tmp_path, capfd
):
    scenario = saved(
        tmp_path, {**SENSORS, "sweep": {"traffic.publishers.payload": ["200B", "1KB"]}}
    )
    arguments = [
        "sensitivity",
        scenario,
        "--vary",
        "link.delay",
        "--vary",
        "broker.speed=0.5",
        "--vary",
        "publishers.count=0",
        "--seed",
        "7",
        "--out",
        tmp_path / "study",
        "--json",
    ]

    code, printed, said = command(capfd, *arguments)

    found = json.loads(printed)
    rows = {
        (row["factor"], row["to"]): row for row in found["rows"] if row["figure"] == "mean latency"
    }
    assert code == 0 and found["value"] == pytest.approx(0.1, rel=0.005)
    assert [rows["network.link.delay", to]["change"] for to in ("50ms", "200ms")] == pytest.approx(
        [-0.05, 0.1], 1e-4
    )
    assert (found["measure"], found["need_not_measure"]) == (
        ["network.link.delay"],
        ["hosts.broker.speed"],
    )
    assert rows["traffic.publishers.count", "0"]["verdict"] == "refused"
    assert found["unclear"] == ["traffic.publishers.count"] and found["repetitions"] == 3
    for text in (
        "12 or 20: the baseline and 3 variants",
        "first point, with traffic.publishers.payload 200B",
        "misses interactions",
        "you need not measure hosts.broker.speed",
        "halved and doubled",
    ):
        assert text in " ".join(said.split())
    assert len(pd.read_csv(tmp_path / "study" / "sensitivity.csv")) == len(found["rows"])
    assert (tmp_path / "study" / "sensitivity.png").stat().st_size > 5000
    assert "<b>How late" not in (tmp_path / "study" / "sensitivity.html").read_text()

    row = rows["hosts.broker.speed", "0.5"]
    settings = [
        *shlex.split(row["settings"]),
        "traffic.publishers.payload=200B",
        "sweep.repetitions=3",
    ]
    separate = command(
        capfd,
        "run",
        scenario,
        *(f"--set={setting}" for setting in settings),
        "--seed",
        "7",
        "--out",
        tmp_path / "run",
        "--json",
    )
    assert (
        json.loads(separate[1])["points"][0]["figures"][0]["value"]
        == row["value"]
        != row["baseline"]
    )

    runs = {path: path.stat().st_mtime_ns for path in tmp_path.glob("study/**/run?/manifest.json")}
    assert json.loads(command(capfd, *arguments)[1]) == found
    assert len(runs) == 12 and runs == {path: path.stat().st_mtime_ns for path in runs}


@pytest.mark.long
@pytest.mark.newest
def test_a_lone_transaction_waits_for_the_whole_batch_timeout(quick):
    ledger = {
        "network": {"fidelity": "message"},
        "crypto": {"execution": "real"},
        "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "2s"},
        "workload": {
            "clients": 1,
            "rounds": [
                {
                    "label": "a$b$",
                    "operation": "CreateAsset",
                    "txNumber": 1,
                    "rateControl": {"type": "fixed-rate"},
                }
            ],
        },
    }

    study = il.sensitivity(
        {**ledger, "fabric.costs": "none"},  # which do not vary
        "max latency",
        repetitions=2,
        vary={"BatchTimeout": "4s", "MaxMessageCount": 250, "costFactors.validation": 2},
    )

    change = study.table[study.table["figure"] == "max latency"].set_index("factor")["change"]
    assert change["fabric.BatchTimeout"] == pytest.approx(2.0, abs=0.005)
    assert change["fabric.BatchSize.MaxMessageCount"] == pytest.approx(0.0, abs=1e-6)
    assert 0 < change["fabric.costFactors.validation"] < 0.01
    assert (study.tune, study.need_not_measure) == (
        ["fabric.BatchTimeout"],
        ["fabric.costFactors.validation"],
    )
    assert "crypto.execution=modelled" in study.text
    assert study.trust.costs[0].title == "the built-in Fabric cost model"


@pytest.mark.long
def test_the_battery_life_of_a_listening_radio_follows_the_power_in_its_profile(quick):
    """wifi.yaml has 231 mW for the radio, and esp32.yaml 99 mW for the idle chip."""
    sensors = {
        **SENSORS,
        "answer": ["mean battery life"],
        "network": {"fidelity": "message", "link": "wifi"},
        "hosts": {"publisher": {"profile": "esp32", "battery": "2400mAh"}},
    }

    study = il.sensitivity(
        sensors, repetitions=1, vary={"energy.awake": "462mW", "esp32.energy.idle": "9mW"}
    )

    life = study.table[study.table["figure"] == study.figure].set_index("factor")["value"]
    assert study.value == pytest.approx(2.4 * 3.6 / 0.330 / 24, rel=0.005)
    assert life["wifi.energy.awake"] == pytest.approx(2.4 * 3.6 / 0.561 / 24, rel=0.005)
    assert life["esp32.energy.idle"] == pytest.approx(2.4 * 3.6 / 0.240 / 24, rel=0.005)
    assert not study.measure and not study.need_not_measure  # one run tells nothing from chance


@pytest.mark.long
def test_a_variant_that_fails_or_loses_everything_does_not_end_the_study(quick):
    async def sensor(node: il.Node, size: int) -> None:
        await node.publish("t", size=100 // size, qos=1)

    scenario = {
        "network": {"fidelity": "message"},
        "answer": ["mean latency"],
        "devices": {"duration": "5s", "sensor": {"program": sensor, "parameters": {"size": 1}}},
    }

    study = il.sensitivity(scenario, repetitions=1, vary={"parameters.size": 0, "link.delay": "1h"})

    rows = study.table[study.table["figure"] == study.figure].set_index("factor")
    assert (
        rows.loc["devices.sensor.parameters.size", "verdict"] == "failed"
        and "ZeroDivisionError" in study.text
    )
    assert rows.loc["network.link.delay", "verdict"] == "no value" and study.measure == [
        "network.link.delay"
    ]
    assert study.unclear == ["devices.sensor.parameters.size"]


def verdicts(effect, noise, repetitions):
    """Return the share of each verdict on a figure of 1 that changes by some effect.

    The runs have independent normal noise.
    """
    source = random.Random(1)

    def draw_reading(mean):
        runs = [mean * source.lognormvariate(0, noise) for _ in range(repetitions)]
        return Reading(math.fsum(runs) / repetitions, runs)

    found = []
    for _ in range(500):
        base = draw_reading(1)
        varied = draw_reading(1 + effect)
        found.append(effects.judge(None, base, varied, 0.05 * base.value, True).verdict.value)
    shares = pd.Series(found).value_counts(normalize=True)
    return shares.reindex(["matters", "negligible"], fill_value=0.0)


@pytest.mark.parametrize("noise", [0.01, 0.05, 0.3])
def test_noise_is_not_an_effect_and_does_not_make_an_effect_negligible(noise):
    assert verdicts(0.0, noise, 5)["matters"] <= 0.01 and verdicts(0.0, noise, 3)["matters"] <= 0.02
    assert verdicts(0.06, noise, 5)["negligible"] <= 0.025


def test_effects_that_stand_out_of_the_noise_get_their_verdict():
    assert verdicts(0.3, 0.02, 5)["matters"] > 0.95 and verdicts(0.0, 0.01, 5)["negligible"] > 0.95
    assert (
        verdicts(0.15, 0.005, 3)["matters"] > 0.95 and verdicts(0.0, 0.005, 3)["negligible"] > 0.95
    )


def test_a_success_rate_is_judged_by_its_failures():
    success = SimpleNamespace(is_share=True, better="higher")

    assert effects.smallest_change(success, 0.99, 0.05) == pytest.approx(0.0005)


@pytest.mark.long
@pytest.mark.parametrize(
    "name, settings, present, absent",
    [
        (
            "quickstart",
            {},
            "hosts.device.speed keyVerification.payload",
            "network.link.loss mqtt.keepAlive",
        ),
        (
            "caliper",
            {},
            "fabric.costFactors.commit workload.rounds[*].rateControl.opts.transactionLoad",
            "slots broker",
        ),
        (
            "bft-faults",
            {"fabric_OrdererType": "BFT", "fabric_orderers": 4, "faults": []},
            "fabric.SmartBFT.RequestBatchMaxInterval network.topology.delays",
            "fabric.BatchTimeout",
        ),
        ("cold-chain", {}, "network.links[0].rate devices.*.count", "hosts.client energy"),
        (
            "queue-failover",
            {},
            "hosts.queue.speed storage.queue.sessionTimeout",
            "hosts.gateway.speed hosts.client",
        ),
        ("wifi-storm", {}, "wifi.hall.radius mqtt.reconnectDelay", "network.link"),
    ],
)
def test_the_default_factors_are_those_that_a_scenario_uses(
    name, settings, present, absent, tmp_path
):
    scenario, ranges = factors_of(name, **settings)

    by_name = {factor_range.factor.name: factor_range for factor_range in ranges}
    assert set(present.split()) <= set(by_name)
    assert [key for key in by_name if any(word in key for word in absent.split())] == []
    expected = [factor_range for key, factor_range in by_name.items() if key in present.split()]
    for variant in variants.make(scenario, expected, tmp_path):
        assert variant.scenario and variant.scenario.to_yaml() != scenario.to_yaml(), variant


def test_both_rates_of_a_link_profile_keep_their_ratio():
    _, ranges = factors_of("battery-life")
    [rate] = [candidate for candidate in ranges if candidate.factor.name == "network.link.rate"]

    assert rate.factor.change(rate.values[variants.Side.LOW]).settings == {
        "network.link.downRate": "15kbps",
        "network.link.rate": "4kbps",
    }


@pytest.mark.parametrize(
    "arguments, expected",
    [
        (["--vary", "network.link.dellay"], "did you mean"),
        (["--vary", "link.delay=1KB,2KB"], "expected a value such as"),
        (["--vary", "link.delay=1ms,2ms,3ms"], "KEY=LOW,HIGH"),
        (["--vary", "link.loss"], "expected values to try"),
        (["--vary", "transport"], "values to try"),
        (["--vary", "transport=pigeon"], "pigeon"),
        (["--vary", "sweep.repetitions=1,2"], "what is simulated"),
        (["--figure", "latency < 1s"], "one quantity"),
        (["--figure", "slowest stage"], "is a name"),
        (["--figure", "latncy"], "did you mean 'latency'"),
    ],
)
def test_bad_input_is_refused_in_one_line_before_any_run(arguments, expected, tmp_path, capfd):
    code, printed, said = command(
        capfd, "sensitivity", saved(tmp_path, SENSORS), *arguments, "--out", tmp_path / "out"
    )

    assert (code, printed, said.count("\n")) == (2, "", 1) and expected in said
    assert not (tmp_path / "out").exists()


def test_a_text_is_no_formula_in_the_table():
    assert list(map(files.as_text_cell, ["=1+1", "@a", "-3ms", "a"])) == [
        "'=1+1",
        "'@a",
        "-3ms",
        "a",
    ]
