# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Every result says how far to trust it, and the figures in the profiles are those of the manual's
comparisons.
"""

import csv
import json
import re
import shutil
from pathlib import Path

import pandas
import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._store import accuracy, profile_facts
from iotledger._trust import ranges
from iotledger._wording import terminal
from test_broker_calibration import made_up_profile
from test_report import Page

ROOT = Path(__file__).resolve().parents[2]
PROFILES = ROOT / "profiles"
TRAFFIC = {
    "network": {"fidelity": "message"},
    "traffic": {"duration": "2s", "publishers": {"count": 2, "qos": 1}},
}
ROUND = {
    "label": "a",
    "operation": "CreateAsset",
    "txNumber": 20,
    "rateControl": {"type": "fixed-rate", "opts": {"tps": 20}},
}
LEDGER = {
    "network": {"fidelity": "message"},
    "fabric": {"BatchTimeout": "200ms"},
    "workload": {"clients": 1, "rounds": [ROUND]},
}
MEASURED = """measured:
  setup: <b>our</b> lab
  error: { of: latency, values: 40, median: 7%, within15: 0.85, largest: 0.3 }
  range: { organizations: 2, tps: [5, 18], ordering: [etcdraft] }
"""


def costs_of(result):
    return {cost.title.removeprefix("the "): cost for cost in result.answer.trust.costs}


def own_copy(path, shipped, measured=""):
    """A shipped profile as a file of the user's, with another key `measured` or none."""
    text = re.sub(
        r"(?m)^measured:\n( .*\n)*", "", (PROFILES / f"{shipped}.yaml").read_text(encoding="utf-8")
    )
    path.write_text(text + measured, encoding="utf-8")
    return str(path)


def measured_in(name):
    return accuracy.check_file(PROFILES / f"{name}.yaml")


def page(name):
    return (ROOT / "doc" / name).read_text(encoding="utf-8")


@pytest.fixture(scope="module")
def study(tmp_path_factory):
    """A sweep over organizations with a user's Fabric profile, which is deleted afterwards."""
    folder = tmp_path_factory.mktemp("trust")
    scenario = {
        **LEDGER,
        "fabric.costs": own_copy(folder / "lab.yaml", "fabric/epyc-2-core", MEASURED),
    }
    result = il.sweep(scenario, {"fabric.organizations": [2, 4]}, out=folder / "study", jobs=1)
    (folder / "lab.yaml").unlink()
    return result


def test_the_line_and_the_box_say_where_a_sweep_leaves_the_range(study):
    trust = study.answer.trust
    words = " ".join(Page((study.folder / "report.html").read_text(encoding="utf-8")).words)

    assert (
        "The Fabric profile lab is extrapolated to 4 organizations (measured: 2; 1 of 2 points is "
        "outside)." in str(trust)
    )
    assert re.search(r"\ntrust:      \S.*(\n {12}\S.*)+(\nnote:|$)", str(study.answer))
    assert "Measured on <b>our</b> lab." in words
    assert "Latency (40 values): median error 7 %, 85 % within 15 %, largest error 30 %." in words
    assert list(costs_of(study)) == ["Fabric profile lab", "host profile x86-server"]


def test_the_load_is_that_of_the_raw_tables(study):
    rows = study.transactions.query("point == 1")
    found = ranges.of_ledger(study._tables())

    assert found["tps"] == pytest.approx(
        20 / (rows["committed_s"].max() - rows["submit_s"].min()), rel=0.01
    )
    assert found["envelopeBytes"] == pytest.approx(rows["envelope_bytes"].mean(), rel=0.01)
    assert found["transactionsPerBlock"] == pytest.approx(20 / rows["block"].nunique(), rel=0.01)
    assert (found["organizations"], found["peers"], found["orderers"]) == (2, 2, 3)
    assert (found["ordering"], found["privateData"]) == (["etcdraft"], [False])


def test_a_joined_range_can_be_read_and_covers_its_runs(study, tmp_path):
    per_point = [ranges.of_ledger(study._tables(), point) for point in (1, 2)]
    joined = ranges.join(per_point)
    error = accuracy.error_of([0.1, -0.2, 0.05, -0.15], "latency")
    (tmp_path / "a.yaml").write_text(
        yaml.safe_dump({"measured": {"setup": "x", "error": error, "range": joined}})
    )
    read = accuracy.check_file(tmp_path / "a.yaml")

    assert (joined["organizations"], joined["orderers"]) == ([2, 4], 3)
    assert ranges.join([joined, *per_point]) == joined
    assert read["error"] == {
        "of": "latency",
        "values": 4,
        "median": 0.125,
        "within15": 0.75,
        "largest": 0.2,
        "ratios": [0.8, 1.1],
    }
    for properties in per_point:
        assert not list(ranges.departures(properties, read["range"]))


@pytest.mark.parametrize(
    "tps, said",
    [
        (84, []),
        (168, ["168 transactions per second (measured: 10 to 80)"]),
        (5, []),
        (1, ["1 transaction per second (measured: 10 to 80)"]),
    ],
)
def test_only_a_large_step_leaves_the_range(tps, said):
    departures = ranges.departures({"tps": tps}, {"tps": [10, 80]})
    assert [departure.text for departure in departures] == said


def test_a_moved_result_keeps_its_facts_also_without_its_copies_or_while_unfinished(
    study, tmp_path, capsys
):
    moved = shutil.copytree(study.folder, tmp_path / "moved")
    (moved / "manifest.json").unlink()
    shutil.rmtree(next(moved.glob("0001*/run1")))
    assert cli.main(["report", str(moved)]) == 0
    assert "lab is extrapolated to 4 organizations (measured: 2)." in " ".join(
        capsys.readouterr().out.split()
    )

    whole = shutil.copytree(
        study.folder, tmp_path / "whole", ignore=shutil.ignore_patterns("inputs")
    )
    assert il.Result(whole).answer.trust == study.answer.trust


def test_an_earlier_release_gets_the_facts_only_of_unchanged_costs(tmp_path):
    result = il.run({**TRAFFIC, "network.link.profile": "lte-m"}, out=tmp_path / "old")
    facts = json.loads((result.folder / "manifest.json").read_text(encoding="utf-8"))
    del facts[profile_facts.FIELD]

    def link(content):
        (tmp_path / "then.yaml").write_bytes(content)
        facts["profileDigests"]["links/lte-m"] = il._store.manifest.file_digest(
            tmp_path / "then.yaml"
        )
        (result.folder / "manifest.json").write_text(json.dumps(facts), encoding="utf-8")
        return costs_of(il.Result(result.folder))["link profile lte-m"]

    before = Path(own_copy(tmp_path / "before.yaml", "links/lte-m")).read_bytes()
    assert link(before).error == measured_in("links/lte-m")["error"]
    changed = link(before.replace(b"75ms", b"80ms"))
    assert (changed.error, changed.basis) == (None, "") and "has changed" in changed.note


def test_only_the_costs_and_operations_in_use_are_named():
    board = {"hosts": {"publisher": {"profile": "esp32", "power": {"idle": "1mW"}}}}
    wired = {
        "network.link.profile": "nb-iot",
        "network.links": [{"nodes": "publisher*", "profile": "none"}],
    }
    plain, secured = (
        costs_of(il.run({**TRAFFIC, **board, **wired, "network.transport": transport}))
        for transport in ("tcp", "tls")
    )
    rows = yaml.safe_load((PROFILES / "esp32.yaml").read_text(encoding="utf-8"))["operations"]

    assert set(plain) == {
        "host profile esp32",
        "host profile x86-server",
        "broker profile mosquitto",
    }
    assert plain["host profile esp32"].estimated == ["busy power", "socket-read", "socket-write"]
    assert secured["host profile esp32"].estimated[0] == "x509-verify"
    assert rows["x509-verify"]["estimated"] is True
    assert "aes-256-gcm-encrypt" in secured["host profile esp32"].partly_estimated


def test_the_key_size_decides_whether_rsa_is_an_estimate():
    def estimated(bits):
        found = costs_of(
            il.run(
                {
                    "keyVerification": {"devices": 2, "rounds": 1, "payload": "1KB"},
                    "crypto": {"rsaBits": bits},
                    "hosts": {"device": {"profile": "esp32"}},
                }
            )
        )
        return [name for name in found["host profile esp32"].estimated if name.startswith("rsa")]

    assert estimated(2048) == []
    assert estimated(1024) == ["rsa-keygen 1024", "rsa-oaep-decrypt 1024", "rsa-oaep-encrypt 1024"]


def test_speeds_factors_and_built_in_models_are_named():
    result = il.run(
        {
            **LEDGER,
            "hosts": {"big": {"nodes": "peer*.org1", "speed": 2}, "orderer": {"speed": 1}},
            "fabric.costs": "none",
            "fabric.costFactors.commit": 5,
            "fabric.stateDatabase": "CouchDB",
        }
    )
    found = costs_of(result)

    assert list(found) == [
        "built-in Fabric cost model",
        "CouchDB cost model",
        "host profile x86-server",
    ]
    assert found["built-in Fabric cost model"].outside[:3] == [
        "fabric.costFactors.commit 5 (measured: 1)",
        "hosts.big.speed 2 (measured: 1)",
        "CouchDB (measured: LevelDB)",
    ]
    assert "extrapolated to fabric.costFactors.commit 5" in str(result.answer.trust)
    assert len(terminal.trust_lines(result.answer.trust)) == 2


def test_own_profiles_without_the_key_and_those_of_calibrate(tmp_path):
    (tmp_path / "broker.yaml").write_text(made_up_profile("broker"), encoding="utf-8")
    result = il.run(
        {
            **TRAFFIC,
            "network.link.profile": own_copy(tmp_path / "modem.yaml", "links/lte-m"),
            "mqtt": {"profile": str(tmp_path / "broker.yaml")},
            "crypto": {"profile": own_copy(tmp_path / "host.yaml", "x86-server")},
        }
    )
    found = costs_of(result)

    assert str(result.answer.trust) == (
        "The link profile modem does not say what it was measured on, so its accuracy "
        "is not known."
    )
    assert found["host profile host"].basis == "measured on AMD EPYC, 2 processors, Linux x86_64"
    assert found["broker profile broker"].basis == "measured on none on made up"
    assert found["broker profile broker"].error["fitted"]
    assert not found["broker profile broker"].outside


@pytest.mark.parametrize(
    "text, said",
    [
        ("measured: yes", ":1: measured: expected a map with keys such as setup, got 'yes'"),
        ("measured: { note: a }", ":1: measured: expected the key setup"),
        ("measured:\n  setup: a\n  eror: 1", ":3: measured: expected one of setup, .*got 'eror'"),
        ("measured: { setup: [a] }", ":1: measured.setup: expected a text, got a list of 1"),
        (
            "measured: { setup: a, error: { within15: 85 } }",
            "measured.error.within15: expected a share",
        ),
        (
            "measured: { setup: a, error: { median: .nan } }",
            "measured.error.median: expected a number from 0",
        ),
        (
            "measured: { setup: a, error: { of: b } }",
            "measured.error: expected at least one of median",
        ),
        (
            "measured: { setup: a, range: { tps: [9, 1] } }",
            r"measured.range.tps: expected one value, or \[minimum",
        ),
        ("measured: { setup: a, range: { delay: 4KB } }", "measured.range.delay: expected a time"),
        ("measured: &a { setup: a, range: *a }", "measured.range: expected one of organizations"),
        (
            "measured: { setup: a, error: { mean: 1, quantities: [speed] } }",
            "measured.error.quantities: expected one of latency",
        ),
        ("measured: { setup: [", "expected valid YAML"),
    ],
)
def test_a_malformed_key_is_one_line(tmp_path, text, said):
    (tmp_path / "a.yaml").write_text(text, encoding="utf-8")
    with pytest.raises(ValueError, match=f"^[^\n]*a.yaml[^\n]*{said}[^\n]*$"):
        accuracy.check_file(tmp_path / "a.yaml")


@pytest.mark.parametrize("command", ["run", "check"])
def test_a_malformed_key_is_refused_before_the_run(tmp_path, monkeypatch, capsys, command):
    monkeypatch.chdir(tmp_path)
    path = own_copy(tmp_path / "modem.yaml", "links/lte-m", "measured: { setup: a, error: 7% }\n")
    sweep = {"network.link.profile": ["wifi", "modem.yaml"]}
    (tmp_path / "a.yaml").write_text(yaml.safe_dump({**TRAFFIC, "mqtt.qos": 1, "sweep": sweep}))
    line = len(Path(path).read_text(encoding="utf-8").splitlines())

    assert cli.main([command, "a.yaml"]) == 2 and not (tmp_path / "results").exists()
    assert (
        capsys.readouterr().err
        == f"{path}:{line}: measured.error: expected a map with keys such as of, got '7%'\n"
    )
    with pytest.raises(il.ScenarioError, match="measured.error"):
        il.run({**TRAFFIC, "network.link.profile": path})


@pytest.mark.long
@pytest.mark.newest
def test_run_compare_and_find_print_the_line_and_have_it_in_their_json(
    tmp_path, monkeypatch, capfd
):
    def command(*arguments):
        assert cli.main([*arguments, "--json"]) == 0
        said = capfd.readouterr()
        fields = json.loads(said.out)
        return fields["trust"], " ".join(said.err.split())

    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.yaml").write_text(yaml.safe_dump({**TRAFFIC, "mqtt": {"packetCost": "100ms"}}))
    swept, said = command(
        "run", "a.yaml", "--set", "sweep={network.link.profile: [lte-m, wifi]}", "--out", "b"
    )
    assert f"trust: {swept['text']}" in said
    assert {cost["profile"]: cost["points"] for cost in swept["costs"]} == {
        "mosquitto": [1, 2],
        "lte-m": [1],
        "wifi": [2],
        "raspberry-pi-4": [1, 2],  # the publishers' board
        "x86-server": [1, 2],
    }

    il.run(TRAFFIC, out="a")
    both, said = command("compare", "a", "b", "--out", "c")
    assert both["b"] == swept and f"trust A: {both['a']['text']} trust B: {swept['text']}" in said
    assert "How far to trust B" in (tmp_path / "c" / "comparison.html").read_text(encoding="utf-8")

    found, said = command(
        "find", "a.yaml", "publishers.count", "--while", "loss < 50%", "--tries", "1", "--out", "d"
    )
    assert f"trust: {found['text']}" in said and "mqtt.packetCost 100 ms" in found["text"]
    assert "How far to trust this result" in (tmp_path / "d" / "report.html").read_text(
        encoding="utf-8"
    )


def test_every_shipped_profile_says_what_it_was_measured_on():
    for path in set(PROFILES.rglob("*.yaml")) - {profile_facts.BUILT_IN}:
        facts = profile_facts._parse(path.read_bytes(), path.name)
        assert "problem" not in facts, path
        assert facts.keys() & {"measured", "machine"}, path  # calibrate writes those


@pytest.mark.parametrize(
    "name, rows",
    [
        ("esp32", "ESP32 on Wi-Fi: time added"),
        ("links/wifi", "ESP32 (on Wi-Fi|with)"),
        ("links/wifi-power-save", "ESP32 in power save"),
        ("links/lte-m", "nRF9160 on LTE-M"),
        ("links/nb-iot", "nRF9160 on NB-IoT"),
    ],
)
def test_the_errors_of_radios_are_those_of_the_generated_tables(name, rows):
    """test_radio_and_energy.py and test_sleep.py check that these tables are what their scripts
    print.
    """
    ratios = [
        float(line.rpartition(",")[2])
        for line in (page("radio-and-energy.rst") + page("sleep.rst")).splitlines()
        if re.match(f"   {rows}", line)
    ]
    error = measured_in(name)["error"]

    assert (error["values"], error["ratios"]) == (len(ratios), [min(ratios), max(ratios)])


def test_other_errors_are_those_of_their_pages():
    couch = [
        float(simulated) / float(real)
        for line in page("couchdb.rst").splitlines()
        if (cells := re.fullmatch(r".*?  +([\d./ ]+) ms  +([\d./ ]+) ms  +(?:yes|partly)", line))
        for real, simulated in zip(cells[1].split("/"), cells[2].split("/"))
    ]
    bursts = [
        int(simulated) / int(real)
        for real, simulated in re.findall(
            r"(?m)^[\d,]+ +(\d+) +(\d+) +\d+$", page("rate-limits.rst")
        )
    ]
    paper = [
        1 + int(row[5].removesuffix(" %")) / 100
        for row in csv.reader(page("paper-mqtt.rst").splitlines())
        if row[2:3] == ["10"] and row[5].endswith("%")
    ]

    for ratios, measured in (
        (couch, profile_facts.built_in()["CouchDB"]["measured"]),
        (bursts, measured_in("rate-limits/aws-iot-core")),
        (paper, measured_in("paper-mqtt-testbed")),
    ):
        assert measured["error"]["values"] == len(ratios)
        assert measured["error"]["ratios"] == pytest.approx([min(ratios), max(ratios)], abs=0.005)


def test_the_facts_of_the_broker_and_of_the_defaults_are_those_of_their_measurements():
    runs = pandas.read_csv(
        ROOT / "analysis/iotledger/reproduce/fabric-runs/summary.csv", comment="#"
    ).dropna(subset="batch_timeout")
    fabric = profile_facts.built_in()["Fabric"]["measured"]["range"]
    broker = measured_in("brokers/mosquitto")["range"]

    for key, column in (("tps", "tps"), ("envelopeBytes", "env_bytes_mean")):
        assert fabric[key] == pytest.approx([runs[column].min(), runs[column].max()], rel=0.005)
    for key in ("packetCost", "deliveryCost"):
        assert broker[key][0] == pytest.approx(
            il._core.seconds(il.Scenario.of(TRAFFIC).core.get(f"mqtt.{key}"))
        )
