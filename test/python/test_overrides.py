# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""All overrides apply before the scenario is validated."""

import itertools
import json
import shutil

import pytest
import yaml

import iotledger as il
from iotledger import _core, cli
from iotledger._commands.common import read_scenario
from test_doc import ROOT

LEDGER = """
fabric: {version: "2.5"}
workload:
  rounds: [{label: a, operation: CreateAsset, txNumber: 3, rateControl: {type: fixed-rate}}]
"""
CHANNEL = ["fabric.configtx=configtx.yaml", "fabric.profile=Farm"]
CHANNEL_MAP = "fabric={configtx: configtx.yaml, profile: Farm%s}"


def organization(name):
    rule = {"Type": "Signature", "Rule": f"OR('{name}.member')"}
    policies = dict.fromkeys(("Readers", "Writers", "Admins", "Endorsement"), rule)
    return {"Name": name, "ID": name, "Policies": policies}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    """The current folder has a scenario, a Caliper workspace and a channel that cuts at 750 ms."""
    names = ("Readers", "Writers", "Admins", "BlockValidation", "Endorsement")
    policies = {name: {"Type": "ImplicitMeta", "Rule": "ANY Writers"} for name in names}
    orderer = {
        "OrdererType": "etcdraft",
        "BatchTimeout": "750ms",
        "EtcdRaft": {"Consenters": [{"Host": "orderer.farm.example", "Port": 7050}]},
        "Organizations": [
            {**organization("Raft"), "OrdererEndpoints": ["orderer.farm.example:7050"]}
        ],
        "Policies": policies,
    }
    application = {
        "Policies": policies,
        "Organizations": [organization("Org1MSP"), organization("Org2MSP")],
    }
    profile = {"Orderer": orderer, "Policies": policies, "Application": application}
    shutil.copytree(ROOT / "examples" / "caliper", tmp_path, dirs_exist_ok=True)
    (tmp_path / "configtx.yaml").write_text(json.dumps({"Profiles": {"Farm": profile}}))
    (tmp_path / "a.yaml").write_text(LEDGER)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def read(*arguments, settings=()):
    flags = [word for setting in settings for word in ("--set", setting)]
    return read_scenario(cli.make_parser().parse_args(["check", *arguments, *flags]))


@pytest.mark.parametrize("settings", itertools.permutations([*CHANNEL, "a.txNumber=8"]))
def test_keys_that_need_each_other_are_taken_in_any_order(settings):
    scenario = read("a.yaml", settings=settings)

    assert scenario.get("fabric.BatchTimeout") == "750ms"
    assert "txNumber: 8" in scenario.to_yaml()


def test_python_sets_several_keys_at_once():
    overrides = dict(setting.split("=") for setting in CHANNEL)

    assert il.Scenario.load("a.yaml", overrides).get("fabric.BatchTimeout") == "750ms"
    assert il.Scenario.load("a.yaml").update(overrides).get("fabric.BatchTimeout") == "750ms"


def test_an_organization_of_the_profile_is_an_entry():
    scenario = read("a.yaml", settings=[*CHANNEL, "organizations[1].peers=3"])

    organizations = yaml.safe_load(scenario.to_yaml())["fabric"]["organizations"]
    assert [entry["peers"] for entry in organizations][1] == 3


@pytest.mark.parametrize(
    "wrong, arguments, right",
    [
        ("seed: x\ntraffic: {publishers: {count: 1}}", ["--seed", "4"], {"x": "4"}),
        ("traffic: {publishers: {payload: 3s}}", ["--set", "payload=30B"], {"3s": "30B"}),
        (
            "traffic: {publishers: [{count: 1}, {count: x}]}",
            ["--set", "publishers[1].interval=3s", "--set", "publishers[1].count=2"],
            {"x": "2, interval: 3s"},
        ),
        (
            "seed: x\ntraffic: {publishers: {count: 2}}",
            ["--set", "publishers.interval=3s", "--set", "seed=4"],
            {"x": "4", "2": "2, interval: 3s"},
        ),
        (
            "seed: 1\n",
            ["--set", "keyVerification.devices=3"],
            {"\n": "\nkeyVerification: {devices: 3}"},
        ),
    ],
)
def test_an_override_corrects_or_completes_the_file(wrong, arguments, right, folder):
    path = folder / "a.yaml"
    path.write_text(wrong)

    corrected = read("a.yaml", *arguments)

    for old, new in right.items():
        path.write_text(path.read_text().replace(old, new))
    assert corrected.to_yaml() == read("a.yaml").to_yaml()


def test_devices_complete_a_file(folder):
    async def meter(node):
        pass

    (folder / "a.yaml").write_text("devices: {meter: {count: 2}, valve: {count: 3}}")

    scenario = il.Scenario.of("a.yaml", devices={"meter": meter, "valve": meter})

    assert {"meter2", "valve3"} <= set(scenario.core.nodes)
    assert "valve5" in scenario.set("devices.*.count", 5).core.nodes


def test_the_errors_of_the_file_and_of_all_overrides_come_together(folder, capsys):
    (folder / "a.yaml").write_text("seed: x\ntraffic: {publishers: [{count: 1}, {count: 2}]}")
    settings = ["mqtt.qos=9", "publishers[2].count=1", "count=3", "oops", "netwrok.fidelity=packet"]

    code = cli.main(["check", "a.yaml", *(f"--set={setting}" for setting in settings)])

    lines = capsys.readouterr().err.splitlines()
    assert code == 2 and len(lines) == 6, lines
    for word in ("a.yaml:1: seed", "mqtt.qos", "publishers[2]", "one key", "oops", "netwrok"):
        assert sum(word in line for line in lines) == 1, (word, lines)


def test_a_refused_update_changes_nothing():
    scenario = il.Scenario.load("a.yaml")
    before = scenario.to_yaml()

    with pytest.raises(il.ScenarioError) as refusal:
        scenario.update({"seed": 5, "rounds[b].txNumber": 1})

    assert refusal.value.code is _core.Code.UNKNOWN_ENTRY
    assert scenario.to_yaml() == before


@pytest.mark.parametrize("scenario", [[], ["b.yaml", "--caliper-benchconfig"]])
def test_a_new_section_keeps_the_option_chaincode(scenario, folder, capsys):
    (folder / "b.yaml").write_text("fabric: {}")

    loaded = read(
        *scenario, "benchmarks/assets.yaml", "--chaincode", "key-value", settings=[CHANNEL_MAP % ""]
    )

    assert loaded.get("fabric.chaincode") == "key-value"
    assert loaded.get("fabric.BatchTimeout") == "750ms"
    assert "chaincode" not in capsys.readouterr().err


@pytest.mark.parametrize(
    "arguments, setting, warning",
    [
        ([], CHANNEL_MAP % ", chaincode: key-value", ""),
        ([], "Fabric.Chaincode=key-value", ""),
        ([], "fabric.chaincodeName=other", "no --chaincode"),
        (["--chaincode", "asset-transfer-basic"], "fabric.chaincode=key-value", "--set overrides"),
    ],
)
def test_the_warning_about_the_chaincode_is_true(arguments, setting, warning, capsys):
    read("benchmarks/assets.yaml", *arguments, settings=[setting])

    said = capsys.readouterr().err
    assert warning in said and bool(said) == bool(warning)


def test_a_later_override_holds_also_if_an_earlier_one_had_to_wait(tmp_path):
    path = tmp_path / "invalid.yaml"
    path.write_text("network: { mtu: wrong }\ntraffic: { publishers: { count: 1 } }")
    links = [{"nodes": "publisher1", "delay": "9ms"}]

    scenario = il.Scenario.load(
        path, {"links[0].delay": "1ms", "network.links": links, "mtu": 1500}
    )

    assert scenario.nodes.set_index("names").loc["publisher1", "delay_s"] == 0.009
