# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A component of the simulator is loaded, and built, for the first scenario that needs it."""

import json
import os
import re
import shutil
import subprocess
import sys
from itertools import groupby
from pathlib import Path

import pytest

LIBRARIES = Path(__file__).resolve().parents[2] / "build" / "lib"
READ = """
import shutil, sys
import iotledger as il
from iotledger._runs import ledger_library
from iotledger._store import manifest

def is_loaded():
    return "libiot-ledger-ledger" in open("/proc/self/maps").read()

il.Scenario.parse("keyVerification: { devices: 3 }")
assert not is_loaded()
others = manifest.run_digest("keyVerification: {}", 1, components=["mqtt"])
"""
LEDGER = """
il.Scenario.parse("fabric: {}\\nworkload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 1, "
                  "rateControl: { type: fixed-rate, opts: { tps: 1 } } }] }")
"""


def read(folder, code, *arguments):
    """Runs code where only the components `base` and `mqtt` are built, in a folder."""
    for component in ("base", "mqtt"):
        shutil.copy(LIBRARIES / f"libiot-ledger-{component}.so", folder)
    return subprocess.run([sys.executable, "-c", READ + code, *map(str, arguments)],
                          env={**os.environ, "LD_LIBRARY_PATH": f"{folder}:{os.environ.get('LD_LIBRARY_PATH', folder)}"},
                          capture_output=True, text=True, check=False)


def test_a_ledger_is_built_and_loaded_when_a_scenario_has_one(tmp_path):
    done = read(tmp_path, "ledger_library.build = lambda name: shutil.copy(sys.argv[1], sys.argv[2])\n"
                + LEDGER + "assert is_loaded()\n"
                "manifest.program_digest.cache_clear()\n"
                "assert manifest.run_digest('keyVerification: {}', 1, components=['mqtt']) == others  # still good\n"
                "assert manifest.program_digest(frozenset({'ledger'})) != manifest.program_digest()",
                LIBRARIES / "libiot-ledger-ledger.so", tmp_path)
    assert (done.returncode, done.stderr) == (0, "")


def test_a_ledger_that_cannot_be_built_is_told(tmp_path):
    done = read(tmp_path, "ledger_library.DRIVER = ledger_library.DRIVER.with_name('nowhere')\n" + LEDGER)
    assert done.stderr.splitlines()[-1] == "ImportError: the ledger library could not be built"


LOADED = """
import re, sys
import iotledger as il

def loaded():
    return set(re.findall(r"libiot-ledger-([a-z-]+)[.]so", open("/proc/self/maps").read())) - {"base"}

scenario = il.Scenario.load(sys.argv[1])
for setting in sys.argv[2:]:
    scenario = scenario.set(*setting.split("="))
print(*sorted(loaded()))
print(*sorted(scenario.at_point({key: values[0] for key, values in scenario.axes.items()}).core.components))
"""


@pytest.mark.parametrize("arguments, loaded, counted", [
    ("scenarios/quickstart.yaml", "mqtt", "mqtt"),
    ("scenarios/fabric-quickstart.yaml", "ledger", "ledger"),
    ("scenarios/fabric-quickstart.yaml fabric.orderers=4 fabric.OrdererType=BFT fabric.version=3.1",
     "ledger ledger-extras", "ledger ledger-extras"),
    ("scenarios/fabric-quickstart.yaml fabric.stateDatabase=CouchDB", "ledger ledger-extras", "ledger ledger-extras"),
    ("examples/chaincode/meters.yaml", "ledger ledger-extras", "ledger ledger-extras"),
    ("scenarios/fabric-latency.yaml", "contracts ledger", "contracts ledger"),
    ("scenarios/platform.yaml", "contracts ledger mqtt platform tools", "contracts ledger mqtt platform tools"),
    ("scenarios/sleeping-devices.yaml", "mqtt", "mqtt python tools"),  # a run loads the bindings of plug-ins
    ("scenarios/broker-crash.yaml traffic.publishers.topic=urn:dev", "mqtt", "mqtt"),  # it names no plug-in
])
def test_a_scenario_loads_only_its_components_and_its_digest_covers_them(arguments, loaded, counted):
    done = subprocess.run([sys.executable, "-c", LOADED, *arguments.split()], cwd=LIBRARIES.parents[1],
                          capture_output=True, text=True, check=True)

    assert done.stdout.splitlines() == [loaded, counted]


COMMANDS_IN_TURN = """
import re, sys
from iotledger import cli

for command in sys.argv[1:]:
    code = cli.main(command.split())
    loaded = set(re.findall(r"libiot-ledger-([a-z-]+)[.]so", open("/proc/self/maps").read()))
    print("==", code, *sorted(loaded))
"""


@pytest.mark.long
def test_a_changed_scenario_and_studies_load_no_other_component(tmp_path):
    (tmp_path / "a.yaml").write_text("traffic: { duration: 2s, publishers: { count: 2 } }")
    commands = {
        "run a.yaml": 0,
        "run a.yaml --set traffic.publishers.count=3": 2,
        "run a.yaml --sweep network.link.loss=0,0.010 --replace": 0,
        "find a.yaml traffic.publishers.count --while latency<1s --tries 2": 0,
        "sensitivity a.yaml": 0,
    }

    done = subprocess.run([sys.executable, "-c", COMMANDS_IN_TURN, *commands], cwd=tmp_path,
                          capture_output=True, text=True, check=True)

    said = re.findall(r"(?m)^== (.*)", done.stdout)
    assert said == [f"{code} base mqtt" for code in commands.values()], done.stderr


ROWS_OF_SECTION = """
import json, sys
from iotledger import _core

print(json.dumps([_core.schema_row(name) for name in sys.argv[1:]]))
"""


@pytest.mark.long
def test_a_key_has_the_same_row_without_the_components_of_other_sections():
    from iotledger import _core

    _core.schema()  # loads them all
    for _, rows in groupby(_core.schema(), lambda row: row["key"].split(".")[0]):
        rows = list(rows)
        alone = subprocess.check_output([sys.executable, "-c", ROWS_OF_SECTION, *(row["key"] for row in rows)])
        assert json.loads(alone) == rows


def test_every_component_that_a_needed_one_links_is_needed_too():
    import iotledger as il

    linked = {}
    cmake = (LIBRARIES.parents[1] / "cmake" / "components.cmake").read_text(encoding="utf-8")
    for names in re.findall(r"^ *iot_ledger_add_component\((.*)\)", cmake, re.MULTILINE):
        component, *called = names.split()
        linked[component] = set(called) - {"base"}
    seen = set()
    for name in ("platform", "sleeping-devices", "fabric-latency", "bft-faults", "wifi-verification",
                 "authentication-schemes"):
        scenario = il.Scenario.load(name)
        needed = scenario.at_point({key: values[-1] for key, values in scenario.axes.items()}).core.components
        assert all(linked[component] <= needed for component in needed)
        seen |= needed
    assert seen == linked.keys() - {"base"}


def test_a_first_ledger_compiles_none_of_what_it_does_not_use():
    commands = subprocess.run(["ninja", "-C", LIBRARIES.parent, "-t", "commands", "runtime", "component-ledger"],
                              capture_output=True, text=True, check=True).stdout
    sources = "".join(Path(unit).read_text() for unit in re.findall(r" -c (\S+/Unity/\S+)", commands))

    assert "/fabric-peer.cc" in sources
    assert re.findall(r"model/(?:mqtt|keys|storage|fabric/bft|fabric/shim|transport/wifi)/.*", sources) == []
