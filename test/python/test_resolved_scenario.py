# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The scenario in a result keeps the user's texts, and can be read again however large it is."""

import json
import time
from pathlib import Path

import pytest
import yaml

import iotledger as il
from in_process import call

FLEET = """\
network: { fidelity: message }
mqtt: { config: mosquitto.conf }
traffic: { duration: 10s, publishers: { count: 3, interval: 1s } }
"""
CONFIG = "listener 1883\nallow_anonymous true\npassword_file passwd\nacl_file acl\n"
TEXTS = ["007", "true", "12", "1.10", "0x1F", "0x_", "1_000", ".5", "1.0e-3", "no", "null"]


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write_fleet(users):
    Path("fleet.yaml").write_text(FLEET)
    Path("mosquitto.conf").write_text(CONFIG)
    Path("passwd").write_text("".join(f"{user}:$6$salt$hash\n" for user in users))
    rules = "".join(f"user {user}\ntopic write m/{user}/#\n" for user in users)
    Path("acl").write_text(f"topic #\n{rules}")


def name_users(count):
    return [f"u{number}" for number in range(count)]


def resolve(scenario):
    return yaml.safe_load(il.Scenario.of(scenario).to_yaml())


def test_user_names_stay_text_in_the_manifest():
    write_fleet(TEXTS)

    mqtt = il.run("fleet.yaml").manifest["scenario"]["mqtt"]

    assert [user["name"] for user in mqtt["users"]] == TEXTS
    assert [rule["user"] for rule in mqtt["acl"][1:]] == TEXTS
    assert mqtt["allowAnonymous"] is True


@pytest.mark.parametrize("text", ["007", "true", "1.10"])
def test_every_kind_of_text_stays_text_and_numbers_stay_numbers(text):
    sweep = {"traffic.publishers.topic": [text, "a"], "traffic.publishers.count": [1, 2]}
    operation = {"function": text, "arguments": [text], "transient": {text: text}}
    round_ = {"label": text, "operation": "a", "txNumber": 5, "rateControl": {"type": "fixed-rate"}}

    resolved = resolve(
        {
            "name": text,
            "traffic": {"publishers": {"topic": text}, "subscribers": {"topics": [text]}},
            "fabric": {},
            "workload": {"operations": {"a": operation}, "rounds": [round_]},
            "sweep": sweep,
        }
    )

    assert resolved["name"] == resolved["traffic"]["publishers"]["topic"] == text
    assert resolved["traffic"]["subscribers"]["topics"] == [text]
    assert operation.items() <= resolved["workload"]["operations"]["a"].items()
    assert {"label": text, "txNumber": 5}.items() <= resolved["workload"]["rounds"][0].items()
    assert resolved["sweep"] == {**sweep, "repetitions": 1}


def test_parameters_of_plug_ins_keep_their_digits():
    parameters = {"serial": "007", "count": 7, "gain": 0.5, "loud": True}

    resolved = resolve({"devices": {"meter": {"program": "a:b", "parameters": parameters}}})

    assert resolved["devices"]["meter"]["parameters"] == parameters


@pytest.mark.long
def test_a_result_that_has_such_names_as_numbers_is_resumed(quick):
    write_fleet(["007", "true"])
    il.sweep("fleet.yaml", out="r")
    of_release = {"digest": "of an earlier release", "versions": {"iot-ledger": "1.0.0"}}
    for file in Path("r").rglob("manifest.json"):
        older = file.read_text().replace('"007"', "7").replace('"true"', "true")
        file.write_text(json.dumps(json.loads(older) | of_release))
    kept = Path("r/0001/run1/manifest.json")

    il.sweep("fleet.yaml", repetitions=2, out="r", keep=True)

    assert "of an earlier release" in kept.read_text()
    write_fleet(["006", "true"])
    with pytest.raises(FileExistsError):
        il.sweep("fleet.yaml", out="r")


@pytest.mark.long
def test_a_fleet_with_an_account_for_each_device_runs():
    write_fleet(name_users(20_000))

    _, said, code = call("run", "fleet.yaml", "--out", "r", cwd=".")

    assert code == 0, said
    assert len(il.Result("r").manifest["scenario"]["mqtt"]["users"]) == 20_000


@pytest.mark.long
@pytest.mark.parametrize("prefix", ["u", "gone"])  # of the users that the rules name
def test_the_time_grows_linearly_with_the_accounts(prefix):
    def measure(count):
        write_fleet(name_users(count))
        Path("acl").write_text(Path("acl").read_text().replace("user u", f"user {prefix}"))
        began = time.process_time()
        il.Scenario.parse(il.Scenario.load("fleet.yaml").to_yaml())
        return time.process_time() - began

    assert measure(16_000) < 3 * 16 * measure(1000)


@pytest.mark.parametrize("command", ["check", "run"])
@pytest.mark.parametrize(
    "count, letters, limit", [(500, 3000, "4 MB"), (1, 4093, "strings of up to 4096 bytes")]
)
def test_a_scenario_that_could_not_be_read_again_is_refused(command, count, letters, limit):
    write_fleet([user.ljust(letters, "x") for user in name_users(count)])

    _, said, code = call(command, "fleet.yaml", cwd=".")

    assert code == 2 and not Path("results").exists()
    (line,) = said.splitlines()
    assert "mosquitto.conf:4: mqtt.acl: " in line and line.endswith(f"may have only {limit}")
