# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A value that is written as in a paper is read, or the error shows what to write."""

import jsonschema
import pytest

import iotledger as il
from in_process import call
from iotledger._writing import json_schema

KEYS = {
    "time": "network.link.delay",
    "size": "traffic.publishers.payload",
    "rate": "network.link.rate",
}
SCHEME = """
network: { fidelity: message }
crypto: { operations: { Th: 2.3e-3 ms, Tpm: 2.226 msec } }
authentication:
  parties: { user: 1, server: 1 }
  duration: 2 seconds
  interval: 1 sec
  schemes:
    ours: [{ from: user, to: server, %s }]
"""


def write_key(form, text):
    return f"traffic.publishers.count: 1\n{KEYS[form]}: {text}"


def refuse(text):
    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.parse(text)
    (error,) = refusal.value.diagnostics
    return error


@pytest.mark.parametrize(
    "form, plain, spellings",
    [
        (
            "time",
            "5600us",
            ["0.0056 sec", "5.6 msec", "5.6E-3 s", ".0056 Seconds", "5600 \u00b5sec"],
        ),
        ("time", "2300ns", ["2.3e-3 ms", "2.3 microseconds", "2300 nsecs"]),
        ("time", "1800s", ["30 mins", "30 minutes", "0.5 hr", "0.5 hours"]),
        ("size", "160B", ["160 bytes", "160 Byte", "160 octets", "1280 bits", "1.28 kbit"]),
        ("size", "21B", ["163 bits"]),
        ("size", "2KB", ["2 KiB", "2 kilobytes", "2 KBytes", "2.048e3 B"]),
        ("rate", "250kbps", ["250 kbit/s", "250 kb/s", "250 Kbps", "0.25 Mbits/sec", "2.5e5 bps"]),
        ("rate", "8192bps", ["1 KB/s", "1024 bytes/s"]),
    ],
)
def test_a_spelling_is_the_same_as_the_plain_value(form, plain, spellings):
    expected = il.Scenario.parse(write_key(form, plain)).to_yaml()

    for text in spellings:
        assert il.Scenario.parse(write_key(form, text)).to_yaml() == expected, text
        jsonschema.validate(text, json_schema.FORMS[form])


@pytest.mark.parametrize(
    "form, text, hint",
    [
        ("size", "160b", "write 160bit or 160B"),
        ("size", "2 Kb", "write 2kbit or 2KB"),
        ("size", "1,056 bits", "write 1056bit"),
        ("size", "1 056 B", "write 1056B"),
        ("size", "160-bit", "write 160bit"),
        ("time", "2,226 ms", "write 2226ms or 2.226ms"),
        ("time", "0,226 ms", "write 0.226ms"),
        ("time", "2.3 \u00d7 10\u207b\u00b3 ms", "write 2.3e-3ms"),
        ("time", "2.3 x 10^-3 ms", "write 2.3e-3ms"),
        ("time", "\u2248 5 MS", "write 5ms"),
        ("rate", "1 MBps", "write 1MB/s or 1Mbps"),
        ("rate", "1,000,000 bps", "write 1000000bps"),
        ("time", "160b", ""),
        ("time", "2 x 100 ms", ""),
    ],
)
def test_the_error_shows_what_to_write(form, text, hint):
    assert refuse(write_key(form, text)).hint == hint


@pytest.mark.parametrize(
    "fields, hint",
    [
        ("size: 80B, compute: 4Th", "write { Th: 4 }"),
        ("size: 80B, compute: 4Th + 2Tpm", "write { Th: 4, Tpm: 2 }"),
        ("size: 80B, compute: 2 x sha256", "write { sha-256: 2 }"),
        ("size: 80B, compute: Tpm + 3\u00d7T_h + Th*2 + 2Tx", "write { Tpm: 1, Th: 5, Tx: 2 }"),
        ("size: 80B, compute: sha-256(160 bits) + 2xTh", "write { sha-256(160bits): 1, Th: 2 }"),
        ("size: 80B, compute: '4T_h + 1T_{E/D}'", 'write { Th: 4, "T_{E/D}": 1 }'),
        ("size: 80B, compute: '$4T_{h} + 2T_{pm}$'", "write { Th: 4, Tpm: 2 }"),
        ("size: 80B, compute: 4Th + 2Tpm \u2248 4.46 ms", "write { Th: 4, Tpm: 2 }"),
        ("size: 80B, compute: 4Th = 9.2us", "write { Th: 4 }"),
        ("size: 80B, compute: 2 hours", ""),
        ("size: 80B, time: 5.6 MSec.", "write 5.6ms"),
        ("size: 160b", "write 160bit or 160B"),
        ("size: 1,056 bits", "write 1056bit"),
        ("size: 1,056,000 bits, time: 1ms", "write 1056000bit"),
    ],
)
def test_the_error_of_a_step_shows_what_to_write(fields, hint):
    assert refuse(SCHEME % fields).hint == hint


@pytest.mark.parametrize(
    "values, number, hint",
    [
        ("160 bytes, 1,056 bits", "1,056 bits", "write 1056bit"),
        ("1,056 bits, 2,048 bits", "1,056 bits", "write 1056bit"),
        ("1,280 bits, 4096 bits", "1,280 bits", "write 1280bit, or give each value its unit"),
        ("64B, 1,120,008 bits", "1,120,008 bits", "write 1120008bit"),
    ],
)
@pytest.mark.parametrize(
    "scenario, key",
    [
        ("keyVerification: {}", "keyVerification.payload"),
        ("traffic.publishers.count: 1", "traffic.publishers.payload"),
        (SCHEME % "size: 80B", "authentication.schemes.ours[0].size"),
    ],
    ids=["verification", "traffic", "step"],
)
def test_a_swept_number_with_thousands_gets_one_error(scenario, key, values, number, hint):
    error = refuse(f"{scenario}\nsweep: {{ '{key}': [{values}] }}")

    assert error.key == f"sweep.{key}"
    assert (error.value, error.hint) == (number, hint)


def test_such_an_error_comes_without_a_warning(tmp_path):
    (tmp_path / "s.yaml").write_text("keyVerification: {}")

    _, said, code = call("check", "s.yaml", "--sweep", "payload=1,056 bits", cwd=tmp_path)

    assert code == 2 and said.count("write 1056bit") == 1


def test_a_sum_that_has_a_given_cost_is_a_name():
    text = (SCHEME % "size: 80B, compute: 4Th + 2Tpm").replace("Tpm:", "4Th + 2Tpm:")

    assert il.Scenario.parse(text).get("authentication.scheme") == "ours"


def test_no_hint_spells_a_password():
    error = refuse("mqtt: { users: [{ name: a, password: 1,234 }] }\ntraffic.publishers.count: 1")

    assert "234" not in str(error)


def test_a_step_takes_the_times_and_sizes_of_a_paper():
    fields = "compute: { Th: 4, Tpm: 2 }, time: 0.0056 sec, size: %s"

    large = il.run(il.Scenario.parse(SCHEME % fields % "160 bytes")).authentications
    idle = il.run(il.Scenario.parse(SCHEME % "size: 1280bit").set("crypto", None)).authentications

    computed = large["latency_s"].mean() - idle["latency_s"].mean()
    assert computed == pytest.approx(4 * 2.3e-6 + 2 * 2.226e-3 + 0.0056, abs=1e-7)


@pytest.mark.long
def test_settings_sweeps_and_conditions_take_the_same_spellings(tmp_path):
    (tmp_path / "s.yaml").write_text(SCHEME % "size: 80B, compute: { Th: 1, Tpm: 1 }")

    _, said, code = call(
        *("run", "s.yaml", "--out", "out", "--set", "link.rate=250 kbit/s"),
        *("--sweep", "operations.Tpm=2e-3 sec,5 msec", "--require", "max latency < 2e1 msec"),
        cwd=tmp_path,
    )

    assert code == 0, said
    rows = il.Result(tmp_path / "out").authentications
    latencies = rows.groupby(rows.filter(like="Tpm_s").iloc[:, 0])["latency_s"].mean()
    assert latencies[0.005] - latencies[0.002] == pytest.approx(0.003)


def test_only_a_data_length_without_a_unit_is_refused():
    steps = "size: 80B, compute: { %s: 1, modexp(1024): 1, Th: 1, Tpm: 1 }"

    error = refuse(SCHEME % steps % "sha-256(1056)")

    assert error.code == il.Code.ASSUMED_UNIT and error.line == 9
    assert error.hint == "write sha-256(1056B) or sha-256(1056bit)"
    assert not il.Scenario.parse(SCHEME % steps % "sha-256(1056bit)").warnings


@pytest.mark.parametrize("key", ["crypto.operations", "hosts.user.operations"])
def test_the_length_of_a_given_cost_is_refused_even_if_only_one_point_has_it(key):
    text = SCHEME % "size: 80B, compute: sha-256(1KB)"
    text += f"sweep: {{ {key}: [{{ sha-256(1KB): 1ms }}, {{ sha-256(1024): 2ms }}] }}"

    error = refuse(text)

    assert (error.code, error.key) == (il.Code.ASSUMED_UNIT, f"{key}.sha-256(1024)")


def test_a_device_program_must_give_a_length_its_unit():
    async def sensor(node):
        for name in ("sha-256(1056B)", "sha-256(132B)", "sha-256(1056bit)"):
            await node.compute({name: 1000})
        await node.compute("modexp(1024)")
        await node.compute("2.3e-3 sec")
        with pytest.raises(ValueError, match='write { "modexp": 4, "sha-256": 2 }'):
            node.compute("4modexp + 2 x sha256")
        with pytest.raises(ValueError, match=r"write sha-256\(1056B\) or sha-256\(1056bit\)"):
            await node.compute({"sha-256(1056)": 1})

    scenario = {"network.fidelity": "message", "hosts.sensor.profile": "esp32"}
    result = il.run(scenario, devices={"sensor": sensor})

    times = result.computations.fillna("").set_index("operation")["mean_s"]
    assert times["sha-256(132B)"] == pytest.approx(times["sha-256(1056bit)"], rel=0.05)
    assert times["sha-256(1056B)"] > 2 * times["sha-256(132B)"]
    assert times[""] == pytest.approx(2.3e-3)


def test_a_cost_applies_to_its_size_and_a_host_overrides_it_in_another_spelling():
    steps = "size: 80B, compute: { modexp: 1, sha-256(1KB): 1 }"
    text = (SCHEME % steps).replace("Th: 2.3e-3 ms, Tpm", "modexp(2048): 19ms, sha-256(1KB)")
    text += "hosts: { user: { operations: { sha-256(8192bit): 5ms } } }"

    busy = il.run(il.Scenario.parse(text)).authentications
    idle = il.run(il.Scenario.parse(SCHEME % "size: 80B").set("crypto", None)).authentications

    assert busy["latency_s"].mean() - idle["latency_s"].mean() == pytest.approx(0.024)
