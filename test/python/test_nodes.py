# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The description of the network, compared with what runs really do."""

import re
import shutil
import tarfile
from pathlib import Path

import pandas
import pytest

import iotledger as il
from iotledger import cli
from iotledger._base.points import yaml_value
from iotledger._results import merge
from iotledger._store import columns
from iotledger._store.migrations import description
from iotledger._subjects import failures, network
from iotledger._subjects.tables import Tables
from iotledger._writing import overview
from random_scenarios import nodes as invariants

RELEASED = Path(__file__).resolve().parents[1] / "released"
PROGRAMS = """
async def sensor(node):
    await node.sleep(2)
    await node.publish("level", 1, qos=1)


async def writer(node):
    await node.submit("put", node.name)


class Callers:
    def put(self, state, name):
        with open(FOLDER + "/" + name + ".caller", "wb") as file:
            file.write(state.creator)
"""


@pytest.fixture(autouse=True)
def programs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("levels.py").write_text(f"FOLDER = {str(tmp_path)!r}\n{PROGRAMS}", encoding="utf-8")


def by_node(rows):
    """The rows of nodes.csv, with a row for each node."""
    return rows.assign(node=rows["names"].map(invariants.expand)).explode("node").set_index("node")


def boxes_of(result):
    """The kind and the title of each box in the picture of a result."""
    picture = network.describe(result._tables()).picture
    return set(re.findall("<g class='node ([^']+)'[^>]*><title>([^<]+)", str(picture)))


@pytest.mark.parametrize("name", ["gateway", "subscriber", "peer", "store", "couchdb", "relay"])
def test_a_group_of_devices_has_the_link_of_devices_whatever_its_name(name):
    scenario = il.Scenario.of(
        {
            "network": {"fidelity": "message", "link": {"rate": "100kbps", "delay": "300ms"}},
            "devices": {"duration": "5s", name: {"program": "levels:sensor"}},
        }
    )

    result = il.run(scenario)

    row = by_node(result.nodes).loc[f"{name}1"]
    assert (row["role"], row["tier"], row["link"]) == (name, "client", "access")
    assert (row["rate_bps"], row["delay_s"]) == (100_000, 0.3)
    assert result.publishes["latency_s"].iloc[0] == pytest.approx(2 * row["delay_s"], abs=0.02)
    assert {line[0]: line[3] for line in overview.node_rows(scenario.core)} == {
        "broker": "10Gbps, 0s",
        f"{name}1": "100kbps, 300ms",
    }
    assert ("device", f"1 × {name}: 100 kbps, 300 ms") in boxes_of(result)


def test_warnings_do_not_take_a_group_of_devices_for_servers():
    devices = {"gateway": {"program": "levels:sensor"}, "store": {"program": "levels:sensor"}}
    radios = il.Scenario.of({"network": {"link": "nb-iot"}, "devices": devices})
    cell = il.Scenario.of(
        {
            "network": {"link": {"delay": "9ms"}},  # for gateway1
            "wifi": {"hall": {"nodes": "store1"}},
            "devices": devices,
        }
    )

    assert [line for line in radios.warnings if "servers" in line] == []
    assert [line for line in cell.warnings if "network.link" in line] == []


SECTIONS = {
    "bridges at sites": """
        network:
          fidelity: message
          transport: tls
          topology:
            type: sites
            delays: 4ms
            sites: [{ name: field, nodes: [publisher*, meter*] }, { name: cloud, nodes: "*" }]
          trunk: { delay: 2ms }
          links: [{ nodes: [publisher2, broker2], delay: 70ms }]
        results: { handshakes: true }
        hosts: { rack: { nodes: [broker1, broker2], shared: true, cores: 4 } }
        mqtt: { bridgedBrokers: 3 }
        keyVerification: { devices: 2, rounds: 1, registration: provisioned }
        traffic:
          duration: 2s
          publishers: [{ count: 4 }, { count: 3, name: fast }]
          subscribers: { count: 2 }
        devices: { duration: 3s, meter: { program: "levels:sensor", count: 2, keys: false } }""",
    "an attacker": """
        network: { fidelity: message, transport: tls }
        results: { handshakes: true }
        keyVerification: { devices: 3, rounds: 1 }
        faults: [{ type: sybil, devices: 2 }]""",
    "platform": """
        network: { fidelity: message }
        fabric: { organizations: 3, orderers: 1, BatchTimeout: 100ms }
        platform:
          duration: 4s
          enroll: true
          gateways: { count: 2 }
          providers:
            - { count: 3, services: [lamp] }
            - { services: [door], organizations: [Org3, Org1], useGateway: false }
          applications:
            - { count: 2, service: lamp }
            - { count: 4, service: door, useGateway: false }
        storage: { objects: { nodes: 2 }, queue: { readers: 2 } }
        faults:
          - { type: crash, node: [peer*, broker], at: 3s, until: 4s }""",
    "anchors in a cell": """
        network: { fidelity: message }
        wifi: { hall: { nodes: publisher1, delay: 20ms } }
        fabric: { orderers: 1, BatchTimeout: 100ms }
        traffic:
          duration: 2s
          publishers: { count: 2 }
          subscribers: [{ count: 1 }, { count: 3, anchorEvery: 1 }]
        faults: [{ type: crash, node: peer*, at: 1.9s, until: 2s }]""",
}


@pytest.mark.parametrize("name", SECTIONS)
def test_a_run_has_the_nodes_hosts_links_and_servers_of_its_description(name):
    scenario = il.Scenario.parse(SECTIONS[name])

    result = il.run(scenario, out="result")

    assert list(invariants.find_faults(result.folder, scenario)) == []
    pandas.testing.assert_frame_equal(scenario.nodes, result.nodes.drop(columns="run"))
    assert (
        len(result.events.dropna(subset="peer") if scenario.has("fabric") else result.handshakes)
        > 3
    )


def test_the_delays_of_the_description_are_those_of_readings():
    result = il.run(
        il.Scenario.parse(
            """
            network:
              topology: star
              link: { delay: 30ms }
              trunk: { delay: 7ms }
              links:
                - { nodes: "publisher[23]", delay: 100ms }
                - { nodes: publisher3, profile: none }
            traffic: { duration: 5s, publishers: { count: 3 } }"""
        )
    )

    delays = by_node(result.nodes)["delay_s"]
    way = 2 * delays["broker"] + delays["subscriber1"]
    latencies = result.telemetry.groupby("publisher")["latency_s"].min()
    assert latencies.to_dict() == pytest.approx((delays[latencies.index] + way).to_dict(), abs=1e-3)
    assert delays[latencies.index].nunique() == 3


def test_the_organizations_of_the_description_are_those_that_sign():
    result = il.run(
        il.Scenario.parse(
            """
            network: { fidelity: message }
            fabric: { organizations: 3, orderers: 1, chaincode: "levels:Callers" }
            devices:
              duration: 5s
              pump: { program: "levels:writer", count: 4 }
              lamp: { program: "levels:sensor", ledger: false }
              door: { program: "levels:writer", organization: Org3 }
            workload:
              clients: 3
              workers: 3
              gateways: [peer1.org3, peer1.org3, peer1.org2]
              operations: { put: { function: put, arguments: ["${client}"] } }
              rounds:
                - { label: a, operation: put, txNumber: 3, rateControl: { type: fixed-rate } }
            """
        )
    )

    nodes = by_node(result.nodes)
    signers = {
        path.stem: re.search(rb"(Org\d)MSP", path.read_bytes())[1].decode()
        for path in Path().glob("*.caller")
    }
    assert signers == nodes.query("tier == 'client'")["organization"].dropna().to_dict()
    assert len(signers) == 8


def test_failures_name_the_organization_of_the_clients_identity():
    result = il.run(
        il.Scenario.parse(
            """
            network: { fidelity: message }
            fabric: { orderers: 1 }
            workload:
              clients: 4
              gateways: [peer1.org2, peer1.org1, peer2.org2, peer2.org1]
              rounds:
                - { label: a, operation: InitLedger, txNumber: 1,
                    rateControl: { type: fixed-rate } }"""
        )
    )

    organizations = failures.organizations_of(result._tables(), 1)

    assert failures.name_all(["client2", "client4"], organizations) == "client2, 4 of Org1"


def test_power_saving_and_traffic_cycles_are_resolved():
    nodes = il.Scenario.parse(
        """
        network:
          link: { profile: nb-iot, psm: true, activeTimer: 8s, natTimeout: 2min }
          links: [{ nodes: publisher3, profile: none, loss: 1% }]
        hosts: { publisher: { profile: esp32, battery: 1Wh, power: { sleep: 20uW } } }
        traffic:
          publishers:
            - { count: 2, interval: 10min, batch: 3, sleep: true }
            - { arrivals: poisson }"""
    ).nodes.set_index("key")

    sleeper, wired = nodes.loc["traffic.publishers[0]"], nodes.loc["traffic.publishers[1]"]
    assert list(sleeper[["psm", "active_timer_s", "nat_timeout_s", "radio_energy"]]) == [
        1,
        8,
        120,
        1,
    ]
    assert list(sleeper[["interval_s", "batch", "sleep", "cycle_s"]]) == [600, 3, 1, 1800]
    assert list(sleeper[["battery_j", "sleep_w"]]) == pytest.approx([3600, 20e-6])
    assert list(wired[["psm", "radio_energy", "loss", "pattern"]]) == [0, 0, 0.01, "random"]
    assert wired[["link_profile", "nat_timeout_s", "sleep_after_s"]].isna().all()


def test_a_cell_takes_its_station_out_of_the_group():
    scenario = {"wifi": {"home": {"nodes": "device4"}}, "keyVerification": {"devices": 10}}

    names = il.Scenario.of(scenario).nodes["names"]

    assert list(names) == ["broker", "device[1-3,5-10]", "device4"]


def test_nodes_that_take_turns_do_not_get_a_row_each():
    nodes = il.Scenario.parse(
        """
        mqtt: { bridgedBrokers: 4 }
        fabric: { organizations: 3 }
        devices: { meter: { program: "levels:writer", count: 6000 } }"""
    ).nodes.query("role == 'meter'")

    assert nodes["count"].sum() == 6000 and len(nodes) <= 12
    assert nodes["names"].str.len().max() < 20


def test_the_table_of_a_sweep_has_each_point_as_the_result_has_it():
    scenario = il.Scenario.parse(
        """
        traffic: { duration: 1s, publishers: { count: 2 } }
        sweep: { network.link.delay: [1ms, 20ms], repetitions: 2 }"""
    )

    rows = il.sweep(scenario, out="result", jobs=1).nodes

    second_run = rows[rows["run"] == 2].drop(columns="run").reset_index(drop=True)
    pandas.testing.assert_frame_equal(scenario.nodes, second_run)
    assert list(scenario.nodes.query("role == 'publisher'")["delay_s"]) == [0.001, 0.02]


def test_a_run_on_several_cores_describes_each_node_once():
    Path("s.yaml").write_text(
        """
        network: { fidelity: message, topology: star, trunk: { delay: 5ms } }
        mqtt: { bridgedBrokers: 2 }
        traffic: { duration: 2s, publishers: { count: 5 } }"""
    )

    assert cli.main(["run", "s.yaml", "--cores", "2", "--out", "result"]) == 0

    rows = il.Result("result").nodes.drop(columns=["point", "run"])
    pandas.testing.assert_frame_equal(rows, il.Scenario.load("s.yaml").nodes)


def test_the_picture_has_one_box_for_devices_that_each_have_a_link(tmp_path):
    links = [{"nodes": f"device{n}", "delay": f"{n}us"} for n in range(1, 2001)]
    scenario = il.Scenario.of({"network": {"links": links}, "keyVerification": {"devices": 2000}})
    scenario.nodes.assign(run=1).to_csv(tmp_path / "nodes.csv", index=False)
    (tmp_path / "network.csv").write_text("run,topology\n1,tree\n")

    assert "2,000 devices: 1 Gbps, 1 " in network.describe(Tables(tmp_path)).picture


@pytest.fixture(params=sorted(path.parent.name for path in RELEASED.glob("*/stored.tar.xz")))
def old_result(request, tmp_path):
    """The result of an earlier release, far from the files that it was made with."""
    with tarfile.open(RELEASED / request.param / "stored.tar.xz") as archive:
        archive.extractall(tmp_path / "stored")
    return shutil.move(tmp_path / "stored" / "result", tmp_path / "moved")


def test_a_result_of_an_earlier_release_has_the_nodes_that_it_measured(old_result):
    for copies in ("inputs", "*/run*/code"):
        for folder in old_result.glob(copies):
            shutil.rmtree(folder)
    tables = Tables(old_result, merge.points_of(*manifest_and_scenario(old_result)))

    resources = pandas.read_csv(old_result / "resources.csv")
    resources = resources[~resources["role"].isin(invariants.PROCESSES)]
    assert list(tables.of_nodes(resources, "role")) == list(resources["role"])
    assert tables.nodes["delay_s"].notna().all() and len(tables.described("network")) > 0


def manifest_and_scenario(folder):
    return il.Result(folder).manifest, (folder / "scenario.yaml").read_text(encoding="utf-8")


def test_a_result_of_an_earlier_release_offers_its_nodes_like_its_other_tables(old_result):
    result = il.Result(old_result)

    front = list(result.resources.columns[: list(result.resources.columns).index("run") + 1])
    pandas.testing.assert_frame_equal(
        result.nodes[front].drop_duplicates(ignore_index=True),
        result.resources[front].drop_duplicates(ignore_index=True),
    )


def test_a_sweep_that_has_kept_old_runs_describes_all_its_points(tmp_path):
    with tarfile.open(RELEASED / "4475637" / "stored.tar.xz") as archive:
        archive.extractall(tmp_path)
    shutil.copy(RELEASED / "4475637" / "sweep.yaml", tmp_path)
    before = il.Result("result").nodes
    shutil.rmtree(sorted(Path("result").glob("0*"))[0])
    Path("result/manifest.json").unlink()

    result = il.sweep(il.Scenario.load("sweep.yaml"), out="result", messages=True, keep=True)

    assert set(pandas.read_csv("result/nodes.csv")["point"]) == set(before["point"])
    pandas.testing.assert_frame_equal(result.nodes, before, check_dtype=False)


def test_a_stored_scenario_is_described_without_its_files(tmp_path):
    profiles = Path(__file__).resolve().parents[2] / "profiles"
    files = {"board.yaml": "esp32.yaml", "modem.yaml": "links/lte-m.yaml"}
    files["costs.yaml"] = "fabric/epyc-2-core.yaml"
    for name, shipped in files.items():
        shutil.copy(profiles / shipped, name)
    Path("times.txt").write_text("1\n2\n")
    Path("module.js").write_text("module.exports.createWorkloadModule = () => ({});")
    scenario = il.Scenario.parse(
        """
        network: { links: [{ nodes: publisher*, profile: ./modem.yaml, loss: 2% }] }
        hosts: { publisher: { profile: ./board.yaml, battery: 2Wh } }
        traffic: { publishers: { count: 3, times: times.txt } }
        devices: { meter: { program: "levels.py:sensor", count: 2 } }
        fabric: { costs: ./costs.yaml }
        workload:
          workers: 3
          rounds:
            - { label: a, module: module.js, txNumber: 3, rateControl: { type: fixed-rate } }""",
        str(tmp_path / "s.yaml"),
    )
    expected = scenario.nodes
    stored = yaml_value(scenario.to_yaml())
    for path in tmp_path.iterdir():
        path.unlink()

    Path("nodes.csv").write_text(description.describe(stored, tmp_path, None)["nodes"])

    known = expected.columns.difference(["sleep_w", "radio_energy", "added_delay_s"])
    pandas.testing.assert_frame_equal(columns.read("nodes.csv")[known], expected[known])


def test_a_result_without_a_scenario_has_the_names_and_roles_of_its_resources(tmp_path):
    (tmp_path / "resources.csv").write_text(
        "run,time_s,node,role\n1,1,broker,broker\n1,1,broker1,broker\n1,2,broker,broker\n"
        "1,2,peer2.a,peer\n1,2,peer2.a,chaincode\n1,2,device1,device\n1,2,device3,device\n"
    )

    nodes = by_node(Tables(tmp_path).nodes)

    assert nodes["tier"].to_dict() == {
        "broker": "hub",
        "broker1": "hub",
        "peer2.a": "server",
        "device1": "client",
        "device3": "client",
    }
