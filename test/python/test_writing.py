# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""From a blank file to a run: the commands list, init, check and explain, and error hints."""

import functools
import re
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote

import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._base import described
from iotledger._base.points import expand
from iotledger._writing import explanations, findings, keys, overview, shipped

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
PLANT = "async def sensor(node, period=1):\n    await node.sleep(period)\n"

# A valid scenario. Each of MISTAKES replaces a text in it, and is the only error of the file then.
DRAFT = """\
name: chain
require: p95 latency < 1s
network:
  fidelity: message
  transport: tls
  link: { profile: nb-iot }
  tls: { version: 1.2 }
  topology:
    type: sites
    sites:
      - { name: Berlin, nodes: [broker, orderer*, peer*.farm, client*, publisher*, subscriber*] }
      - { name: Warsaw, nodes: [peer*.mill, sensor*] }
    delays: [[0ms, 10ms], [10ms, 0ms]]
  links:
    - { nodes: [peer*, orderer*, client*], profile: none, rate: 100Mbps }
hosts:
  sensor: { profile: esp32, speed: 1 }
  peer: { cores: 4 }
fabric:
  organizations: [{ name: Farm, peers: 2 }, { name: Mill, peers: 1 }]
  orderers: 5
  BatchTimeout: 1s
  policy: AND('FarmMSP.peer', 'MillMSP.peer')
  EtcdRaft: { ElectionTick: 30, HeartbeatTick: 20 }
workload:
  rounds:
    - { label: a, operation: CreateAsset, txNumber: 5,
        rateControl: { type: fixed-rate, opts: { tps: 5 } } }
    - { label: b, operation: ReadAsset, txDuration: 2s, rateControl: { type: fixed-load } }
traffic:
  duration: 2min
  publishers: { count: 10, interval: 60s, jitter: 30s }
devices:
  duration: 1min
  sensor: { program: "plant:sensor", count: 20, parameters: { period: 2 } }
faults:
  - { type: link-down, node: sensor15, at: 10s, until: 20s }
  - { type: crash, node: orderer5, at: 30s, until: 40s }
  - { type: crash, node: peer2.farm, at: 1s }
  - { type: restart, node: peer2.farm, at: 15s }
sweep:
  mqtt.qos: [0, 1]
  fabric.BatchSize.PreferredMaxBytes: [1MB, 2MB]
"""
MISTAKES = [
    ("transport: tls", "transport: ssl"),
    ("nb-iot", "nbiot"),
    ("rate: 100Mbps", "bandwidth: 100Mbps"),
    ("[broker, orderer*", "[orderer*"),
    (", subscriber*]", "]"),
    ("mill, sensor*", "mill, sensors*"),
    ("[10ms, 0ms]]", "[10, 0ms]]"),
    ("esp32", "esp8266"),
    ("cores: 4", "core: 4"),
    ("orderers: 5", "orderers: five"),
    ("BatchTimeout: 1s", "BatchTimeout: 1"),
    ("'MillMSP", "'MilMSP"),
    ("ElectionTick: 30", "ElectionTick: many"),
    ("txNumber: 5", "txNumber: all"),
    ("tps: 5", "tsp: 5"),
    ("operation: ReadAsset", "operation: Read"),
    ("type: fixed-load", "type: fixed-lod"),
    ("interval: 60s", "interval: 60"),
    ("duration: 2min", "duration: 2 mns"),
    ("count: 20", "number: 20"),
    ("plant:sensor", "plant:senser"),
    ("type: link-down", "type: netsplit"),
    ("until: 40s", "until: 10s"),
    ("peer2.farm", "peer2.shop"),
    ("[0, 1]", "[0, 3]"),
    ("[1MB, 2MB]", "[1MB, 20MB]"),
    ("name: chain", "title: chain"),
    ("latency < 1s", "latency below 1s"),
]
OF_STRUCTURE = [
    ("fabric:", "fabrik:"),
    ("fabric:", "chain:"),
    ("devices:", "sensors:"),
    ("traffic:", "readings:"),
    ("{ name: Farm, peers: 2 }", "{ name: Farm, peers: two }"),
    ("name: Mill, ", ""),
    ("name: Warsaw, ", ""),
    ("type: sites", "type: site"),
    ("  sensor: { program", "  sensor1: { program"),
    ("label: a, ", ""),
    (", rateControl: { type: fixed-load }", ""),
    ("    - { nodes: [peer*", "    { nodes: [peer*"),
    ("type: crash", "type: 7"),
    ("type: crash", "kind: crash"),
    ("period: 2", "priod: 2"),
    ("mqtt.qos", "mqt.qos"),
    ("[0, 1]", "1"),
    ("[[0ms, 10ms], [10ms, 0ms]]", "[[0ms]]"),
]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("plant.py").write_text(PLANT)


@pytest.fixture
def command(capsys):
    def call(*arguments):
        try:
            code = cli.main(arguments)
        except SystemExit as stop:
            code = stop.code
        return (code, *capsys.readouterr())

    return call


def check(*mistakes, text=DRAFT):
    for right, wrong in mistakes:
        assert right in text
        text = text.replace(right, wrong, 1)
    Path("s.yaml").write_text(text)
    return findings.check("s.yaml")


def test_the_draft_is_valid():
    found = check()

    assert (found.errors, found.warnings) == ([], [])


@functools.cache
def check_alone(mistake):
    return check(mistake)


@pytest.mark.parametrize(
    "mistake", MISTAKES + OF_STRUCTURE, ids=lambda mistake: mistake[1] or f"no {mistake[0]}"
)
def test_one_mistake_is_one_error_and_adds_no_warning(mistake):
    found = check_alone(mistake)

    assert len(found.errors) == 1, found.errors
    assert re.fullmatch(r"s\.yaml:\d+: \S+: expected .+[,;] got .+", found.errors[0])
    assert found.warnings == []


def test_one_check_names_all_mistakes_as_each_is_named_alone():
    alone = {check_alone(mistake).errors[0] for mistake in MISTAKES}

    found = check(*MISTAKES)

    assert set(found.errors) == alone
    lines = [int(error.split(":")[1]) for error in found.errors]
    assert lines == sorted(lines)


def test_it_says_when_an_error_hides_other_keys():
    assert check(("cores: 4", "core: 4"), ("BatchTimeout: 1s", "BatchTimeout: 1")).is_complete
    assert not check(("orderers: 5", "orderers: five")).is_complete


def test_errors_in_included_files_in_settings_and_in_modules(command):
    Path("base").mkdir()
    Path("base/net.yaml").write_text(
        "network:\n  link: { delay: 5 }\ntraffic: { publishers: { times: none.csv } }\n"
    )
    Path("broken.py").write_text("import math\nmath.sqrt(-1)\n")
    Path("s.yaml").write_text(
        "include: base/net.yaml\nmqtt: { qos: 5 }\ndevices:\n  a: { program: 'broken:a' }\n"
        "  b: { program: 'broken:b' }\n  c: { program: 'absent:c' }\n"
        "network: { tls: { mutual: true } }\n"
    )

    code, out, err = command(
        "check", "s.yaml", "--set", "mqtt.threads=0", "--set", "seed=2", "--set", "oops"
    )

    assert [": ".join(line.split(": ")[:2]) for line in err.splitlines()] == [
        "s.yaml:2: mqtt.qos",
        "s.yaml:4: devices.a.program",
        "s.yaml:6: devices.c.program",
        "--set: mqtt.threads",
        "--set: expected KEY=VALUE, got 'oops'",
        "base/net.yaml:2: network.link.delay",
        "base/net.yaml:3: traffic.publishers[].times",
        "warning: s.yaml:7",
    ]
    assert "broken.py:2: ValueError: math domain error" in err
    assert (code, out.partition(".")[0]) == (2, "7 errors, 1 warning")


@pytest.mark.parametrize(
    "text", ["", "[1]", "traffic: {", "a: 1\na: 2", "include: none.yaml", "sweep: 3", "x: &a [*a]"]
)
def test_a_file_that_is_no_scenario_has_the_error_of_run(command, text):
    Path("s.yaml").write_text(text)

    code, _, err = command("check", "s.yaml")

    assert code == 2
    assert command("run", "s.yaml")[2] in err


def test_check_describes_the_runs_and_simulates_nothing(command):
    check()
    before = sorted(Path().iterdir())

    code, out, _ = command("check", "s.yaml", "--set", "sweep.repetitions=3")

    assert code == 0 and sorted(Path().iterdir()) == before
    assert "runs:  12 (4 points × 3 repetitions)" in out and "time:  cannot tell" in out
    rows = {
        row[0]: row[1:] for row in overview.node_rows(il.Scenario.load("s.yaml").at_point({}).core)
    }
    assert rows["peer1.farm, peer2.farm"] == (
        "2",
        "Berlin",
        "100Mbps, 5ms",
        "x86-server, 4 cores",
        "Farm",
        "",
    )
    assert rows["sensor1 to sensor20"][1] == "Warsaw"
    assert rows["sensor1 to sensor20"][2].startswith("nb-iot: ")
    assert rows["sensor1 to sensor20"][3:5] == ("esp32, 1 core", "Farm, Mill")


def test_the_nodes_and_links_are_those_of_a_run():
    scenario = il.Scenario.parse(
        """
        network: { topology: star, link: { delay: 30ms }, trunk: { delay: 7ms },
                   links: [{ nodes: publisher3, delay: 100ms }] }
        traffic: { duration: 10s, publishers: { count: 3 } }"""
    )

    delays = {
        row[0]: int(re.search(r"(\d+)ms", row[3])[1]) for row in overview.node_rows(scenario.core)
    }
    latency = 1e3 * il.run(scenario).telemetry.groupby("publisher")["latency_s"].min()

    way = 2 * delays["broker"] + delays["subscriber1"]
    assert latency["publisher2"] == pytest.approx(delays["publisher1, publisher2"] + way, abs=1)
    assert latency["publisher3"] == pytest.approx(delays["publisher3"] + way, abs=1)


@pytest.mark.parametrize(
    "scenario, setting, hint",
    [
        ("fabric-quickstart", "fabric.consensus=bft", "(did you mean 'fabric.OrdererType'?)"),
        ("fabric-quickstart", "fabric.database=CouchDB", "(did you mean 'fabric.stateDatabase'?)"),
        ("fabric-quickstart", "fabric.organisations=2", "(did you mean 'organizations'?)"),
        ("fabric-quickstart", "fabric.batch_timeout=1s", "(did you mean 'BatchTimeout'?)"),
        ("fabric-quickstart", "fabric.clients=2", "(did you mean 'workload.clients'?)"),
        ("fabric-quickstart", "fabric.acls={colour: x}", "(known here: "),
        ("telemetry", "sensors.count=10", "(sensors are traffic.publishers, or devices if"),
        (
            "telemetry",
            "mqtt.cleanSession=false",
            "(clients in traffic use a persistent session at QoS 1 and 2;",
        ),
        ("telemetry", "ledger.orderers=3", "(did you mean 'fabric'?)"),
        ("telemetry", "colour=red", "(known here: name, "),
        ("telemetry", "network.link.latency=1ms", "(did you mean 'delay'?)"),
        ("telemetry", "network.trunk.colour=red", "(known here: rate, delay, loss, queue)"),
        ("telemetry", "traffic.publishers.payloadSize=1KB", "(did you mean 'payload'?)"),
        ("telemetry", "traffic.publishers.duration=1s", "(did you mean 'traffic.duration'?)"),
        ("telemetry", "sweep.traffic.publsihers.count=[1]", "(did you mean 'publishers'?)"),
        ("fabric_quickstart", "seed=1", "(did you mean 'fabric-quickstart'?)"),
    ],
)
def test_a_hint_is_near_or_lists_the_keys(command, scenario, setting, hint):
    code, _, err = command("run", scenario, "--set", setting)

    assert (code, err.count("\n")) == (2, 1)
    assert hint in err


def test_a_name_like_no_other_gets_no_suggestion(command):
    assert "did you mean" not in command("run", "zebra")[2]
    with pytest.raises(il.ScenarioError, match="did you mean 'telemetry'"):
        il.Scenario.load("telemetri.yaml")


def test_init_writes_a_short_scenario_that_runs_and_names_the_schema(command):
    assert command("init", "my plant")[0] == 0

    text = Path("my plant.yaml").read_text()
    assert len(text.splitlines()) < 25
    assert Path(
        unquote(re.match(r"# yaml-language-server: \$schema=file://(\S+)\n", text)[1])
    ).is_file()
    scenario = il.Scenario.load("my plant.yaml")
    assert (scenario.name, scenario.warnings) == ("my plant", [])
    assert re.search(r"(?m)^  fidelity: message ", text)
    assert len(il.run(scenario).telemetry) == pytest.approx(20 * 300 / 10, abs=20)
    found = check(text=re.sub(r"(?m)^# (?=\w+: [\[{p])", "", text))
    assert (found.errors, found.warnings, len(found.points)) == ([], [], 2)


@pytest.mark.parametrize(
    "name, files",
    [
        ("fabric-orderers", ["fabric-testbed.yaml"]),
        ("telemetry", []),
        ("caliper", ["caliper/get-asset.yaml"]),
    ],
)
def test_init_copies_a_shipped_scenario_with_its_files(command, name, files):
    assert (
        command("init", "a/yes", "--from", name)[0]
        == command("init", "a/two", "--from", name)[0]
        == 0
    )
    Path("a").rename("moved")

    found = {str(path.relative_to("moved")) for path in Path("moved").rglob("*.*")}
    assert found == {"yes.yaml", "two.yaml", *files}
    copy = (
        il.Scenario.load("moved/yes.yaml")
        .to_yaml()
        .replace(str(Path("moved").absolute()), str(SCENARIOS))
    )
    assert copy == il.Scenario.load(name).set("name", "yes").to_yaml()


def test_init_names_the_files_of_any_other_scenario_where_they_are(command):
    Path("times.csv").write_text("1\n2\n")
    Path("base.yaml").write_text("name: base\nmqtt: { qos: 1 }\n")
    shutil.copy(SCENARIOS.parent / "profiles" / "raspberry-pi-4.yaml", "board.yaml")
    Path("s.yaml").write_text(
        "include: base.yaml  # kept\ncrypto.profile: board.yaml\n"
        "traffic: { publishers: [{ times: &t times.csv }, { times: *t }] }\n"
        "devices: { sensor: { program: 'plant:sensor' } }\n"
    )

    assert command("init", "sub/new.yaml", "--from", "s.yaml")[0] == 0

    assert (
        il.Scenario.load("sub/new.yaml").to_yaml()
        == il.Scenario.load("s.yaml").set("name", "new").to_yaml()
    )
    assert "# kept" in Path("sub/new.yaml").read_text()


@pytest.mark.parametrize(
    "arguments",
    [
        ["mine"],
        ["new", "--from", "fabric-orderers"],
        ["new", "--from", "absent"],
        ["new", "--from", "mine.yaml"],
        [".hidden"],
        ["link"],
    ],
)
def test_init_overwrites_nothing(command, arguments):
    Path("mine.yaml").write_text("mine")
    Path("fabric-testbed.yaml").write_text("edited")
    Path("link.yaml").symlink_to("nowhere")
    before = {path: path.exists() and path.read_text() for path in Path().iterdir()}

    code, _, err = command("init", *arguments)

    assert (code, err.count("\n")) == (2, 1)
    assert {path: path.exists() and path.read_text() for path in Path().iterdir()} == before


def test_list_has_every_scenario_with_its_question(command):
    listed = {name: (question, effort.runs) for name, question, effort in shipped.scenarios()}

    for path in SCENARIOS.glob("*.yaml"):
        assert (
            listed[path.stem][0].split()
            == yaml.safe_load(path.read_text(encoding="utf-8"))["question"].split()
        )
    assert listed["quickstart"][1] == 2 * 2
    out = command("list", "QUICK")[1]
    assert "fabric-quickstart" in out and "telemetry" not in out and "estimates" in out


def test_the_estimates_are_those_of_the_program():
    efforts = {name: effort for name, _, effort in shipped.scenarios()}

    for name in ("quickstart", "telemetry", "mtp-tamper", "fabric-orderers", "platform"):
        scenario = il.Scenario.load(name).core
        assert efforts[name] == shipped.Effort.of(
            scenario, expand(scenario)
        ), "run doc/scripts/parameters.py"


def test_list_init_and_explain_need_no_simulator():
    script = (
        "import sys; sys.modules['iotledger._core'] = None; from iotledger import cli\n"
        "sys.exit(sum(map(cli.main, [['list'], ['init', 'a', '--from', 'caliper'], "
        "['explain', 'fabric']])))"
    )
    package = str(Path(il.__file__).parents[1])

    subprocess.run(
        [sys.executable, "-c", f"import sys; sys.path.insert(0, {package!r}); {script}"],
        check=True,
        capture_output=True,
    )


@pytest.mark.parametrize(
    "name, words",
    [
        (
            "fabric.BatchTimeout",
            ["default 2s", "at least 1us", "example fabric: {BatchTimeout: 4s}"],
        ),
        ("batchtimeout", ["fabric.BatchTimeout (key)", "platform.gateways.batchTimeout (key)"]),
        ("hosts.broker.cores", ["from 1 to 8192"]),
        ("traffic.publishers[1].payload", ["default 100B"]),
        ("network.trunk", ["(section)", "rate ", "queue "]),
        ("", ["fabric ", "sweep "]),
        ("count", ["Several names", "traffic.publishers[].count", "balance.count"]),
        ("telemetry.latency_s", ["column of telemetry.csv", "unit s"]),
        ("blocks.csv", ["(table)", "cut_s"]),
        ("timeout", ["traffic.patience", "fabric.BatchTimeout"]),
        ("link-down", ["(fault type)", "until", "(event in events.csv)"]),
        ("faults", ["type: crash"]),
    ],
)
def test_explain(command, name, words):
    code, out, _ = command("explain", name)

    assert code == 0
    assert [word for word in words if word not in " ".join(out.split())] == []


@pytest.mark.parametrize(
    "name, hint",
    [
        ("BatchTimeuot", "did you mean 'fabric.BatchTimeout'"),
        ("zebra", "sections"),
        ("network.trunk.colour", "known here: "),
        ("..[", "sections"),
    ],
)
def test_explain_refuses_an_unknown_name(command, name, hint):
    code, _, err = command("explain", name)

    assert (code, err.count("\n")) == (2, 1) and hint in err


def test_the_examples_of_single_values_are_accepted_by_the_simulator():
    rows = [
        row
        for row in il.schema()
        if row["shape"] == "scalar" and not re.search(r"[\[*]", row["key"])
    ]
    ledger = "fabric: {}\ntraffic: {}\nkeyVerification: {}\nplatform: {}\n"

    for row in rows:
        example = yaml.safe_dump({row["key"]: keys.definitions()[row["key"]]["examples"][0]})
        try:
            il.Scenario.parse(ledger + example)
        except il.ScenarioError as error:  # it may need other keys beside it
            assert f"{row['key']}: expected {row['expected']}" not in str(error)
    assert len(rows) > 150 and set(described.FAULT_TYPES) == set(described.FAULTS)


def keys_of(errors):
    return sorted(error.key for error in errors)


@pytest.mark.parametrize(
    "text, wrong",
    [
        (
            "fabric: { organisations: 3, BatchTimeout: 2, peers: 4 }",
            ["fabric.BatchTimeout", "fabric.organisations", "fabric.peers", "workload"],
        ),
        (
            "fabric: { orderers: 3 }\nfaults: [{ type: crash, node: orderer4 }]",
            ["faults[].node", "workload"],
        ),
        (
            "fabric: { chaincode: 'plant:Absent', BatchTimeout: 2 }",
            ["fabric.BatchTimeout", "fabric.chaincode", "workload"],
        ),
        (
            "keyVerification: {}\nstorage: { objects: { colour: red } }",
            ["platform", "storage.objects.colour"],
        ),
        ("mqtt: { qos: 3 }", ["", "mqtt.qos"]),
    ],
)
def test_a_missing_section_hides_no_error_of_the_section_that_needs_it(text, wrong):
    assert keys_of(check(text=text).error_diagnostics) == wrong


@pytest.mark.parametrize(
    "right, wrong, names",
    [
        ("node: orderer5", "node: [orderer1, orderer9, brokr]", ["orderer9", "brokr"]),
        (
            "nodes: [peer*, orderer*, client*]",
            "nodes: [per*, orderer*, clint*]",
            ["per*", "clint*"],
        ),
        (
            "workload:",
            "workload:\n  gateways: [peer7.farm, peer1.farm, peer1.shop]",
            ["peer7.farm", "peer1.shop"],
        ),
        ("[0, 1]", "[3, 1, 4]", ["3", "4"]),
    ],
)
def test_each_wrong_item_of_a_list_is_an_error(right, wrong, names):
    assert [re.search("got '(.*?)'", error)[1] for error in check((right, wrong)).errors] == names


@pytest.mark.parametrize(
    "name, first, words",
    [
        ("latency", "latency (quantity", "percentile"),
        ("p95 latency", "latency (quantity", "95 % do not exceed"),
        ("loss", "loss (quantity", "network.link.loss"),
        ("broker cpu", "cpu (quantity", "utilization"),
        ("p99 latency < 1s and failures < 1%", "latency (quantity", "loss (quantity"),
        ("failover.resume", "failover.resume (row", "first commit"),
        ("max outage.heard", "outage.heard (row", "unit s"),
        ("resume", "failover.resume (row", "leading orderer"),
        ("devices.latency", "<label>.latency (row", "VALID"),
        ("sensor.message.latency", "<group>.message.latency (row", "receipt"),
        ("devices.sensor", "devices (key", "NAME"),
        ("pubcheck.keygen", "<operation>.keygen (row", "unit s"),
        ("energy.peer.reading.idle", "energy.<role>.<work> (row", "unit J"),
        ("forked events", "NAME events (quantity", "forked (event"),
        ("slowest stage of a", "slowest stage (", "mean latency"),
        ("answer", "answer (key", "cause of loss"),
        ("require", "require (key", "throughput"),
        ("summary.csv", "summary.csv (table", "outage.heard"),
        ("delay", "network.", "network.link.delay"),
    ],
)
def test_explain_knows_the_words_of_answer_and_require(command, name, first, words):
    code, out, _ = command("explain", name)

    assert code == 0 and out.startswith(first) and words in " ".join(out.split())


def test_explain_knows_each_row_of_a_summary():
    names = il.run(
        {
            "network.fidelity": "message",
            "fabric.orderers": 1,
            "workload.rounds": [
                {
                    "label": "a",
                    "operation": "CreateAsset",
                    "txNumber": 2,
                    "rateControl": {"type": "fixed-rate"},
                }
            ],
            "traffic": {"duration": "20s", "publishers": {"count": 2, "interval": "1s"}},
            "faults": [{"type": "crash", "node": "broker", "at": "2s", "until": "4s"}],
        }
    ).summary["quantity"]

    assert len(names) > 40
    assert [
        name for name in names if "(row of summary.csv)" not in explanations.explain(name)
    ] == []


def test_a_row_of_nodes_lists_only_the_organizations_that_get_one():
    scenario = il.Scenario.parse(
        """
        fabric: { organizations: 16 }
        devices:
          a: { program: "plant:sensor", count: 2 }
          b: { program: "plant:sensor", count: 3 }
        workload: { clients: 10, rounds: [{ label: a, operation: CreateAsset, txNumber: 1,
                                            rateControl: { type: fixed-rate } }] }"""
    )

    rows = {row[0]: row[5] for row in overview.node_rows(scenario.core)}

    assert rows["client1 to client10"] == "Org1, …, Org10"
    assert (rows["a1, a2"], rows["b1 to b3"]) == ("Org1, Org2", "Org3, Org4, Org5")


def test_the_organizations_of_devices_are_those_that_sign_their_transactions():
    Path("own.py").write_text(
        "async def sensor(node):\n    await node.submit('put', node.name)\n\n"
        "class Code:\n    def put(self, state, name):\n"
        f"        with open({str(Path.cwd())!r} + '/' + name, 'wb') as file:\n"
        "            file.write(state.creator)\n"
    )
    scenario = il.Scenario.parse(
        """
        network: { fidelity: message }
        fabric: { organizations: 3, orderers: 1, chaincode: "own:Code" }
        devices:
          duration: 5s
          z: { program: "own:sensor" }
          b: { program: "own:sensor", organization: Org3 }
          a: { program: "own:sensor", ledger: true }"""
    )

    rows = {row[0]: row[5] for row in overview.node_rows(scenario.core)}
    il.run(scenario)

    for device in ("a1", "b1", "z1"):
        assert f"{rows[device]}MSP".encode() in Path(device).read_bytes()
