# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What other people's Caliper workspaces rely on: identities, callers, several benchmark files on
one ledger, and a word about each flag or key that has no effect.
"""

import json
import shutil

import pytest
import yaml

import iotledger as il
from test_caliper_modules import LEDGER, command, rate, run, scenario

needs_node = pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")

TWO = {**LEDGER, "organizations": 2}
NETWORK = {
    "channels": [{"channelName": "mychannel", "contracts": [{"id": "basic"}]}],
    "organizations": [
        {"mspid": "Org1MSP", "identities": {"certificates": [{"name": "Ann"}]}},
        {"mspid": "Org2MSP", "identities": {"certificates": [{"name": "Bob"}, {"name": "Eve"}]}},
    ],
}
ASK = """const who = async (more) =>
    (await this.send({ ...call('Who'), readOnly: true, ...more })).GetResult().toString();"""
QUERY = "await this.send({ ...call('Who'), readOnly: true });"


class Caller:
    def Who(self, state):
        return f"{state.client.msp} {state.client.name}"


def asking(folder, initialize, **workload):
    fabric = {**TWO, "chaincode": Caller}
    return scenario(folder, QUERY, ASK + initialize, fabric=fabric, **workload)


def write_benchmark(path, arguments, workers=1, labels=("default",), **more):
    rounds = [
        {
            "label": label,
            "txNumber": 4,
            "rateControl": rate(20),
            "workload": {"module": "load.js", "arguments": arguments},
        }
        for label in labels
    ]
    path.parent.mkdir(exist_ok=True)
    test = {"workers": {"number": workers}, "rounds": rounds}
    path.write_text(yaml.safe_dump({"test": test, **more}, sort_keys=False))


# Caliper 0.7.1, IdentityManager.js, generateAliasNameFromOrganizationAndIdentityName.
@needs_node
@pytest.mark.long
@pytest.mark.parametrize(
    "keys",
    [{"network": NETWORK}, {"gateways": ["peer1.org1", "peer1.org2"]}],
    ids=["listed", "unlisted"],
)
def test_an_alias_stands_for_the_organization_and_the_name(tmp_path, keys):
    initialize = """say([await who({ invokerIdentity: '_Org2MSP_Bob' }),
        await who({ invokerMspId: 'Org2MSP', invokerIdentity: 'Bob' }),
        await who({ invokerIdentity: 'Ann' })]);"""
    _, said = run(tmp_path, asking(tmp_path, initialize, **keys))

    by_alias, by_name, of_first = said[0][2]
    assert by_alias == by_name == "Org2MSP User1@org2.example.com"
    assert of_first == "Org1MSP User1@org1.example.com"


@needs_node
@pytest.mark.long
@pytest.mark.parametrize(
    "sdk, identities, expected", [("fabric-network", None, 3), ("fabric-gateway", 6, 6)]
)
def test_the_connector_tells_the_certificate_that_the_contract_sees(
    tmp_path, sdk, identities, expected
):
    initialize = """const { connectorConfiguration, gatewayInstanceByIdentity } = this.sutAdapter;
        for (const [alias, gateway] of gatewayInstanceByIdentity) {
            const { credentials, mspId } = gateway.getIdentity();
            const { subject } = new (require('crypto').X509Certificate)(
                credentials.certificate ?? credentials);
            say([alias, `${mspId} ${subject.match(/CN=(.*)/)[1]}`,
                 await who({ invokerIdentity: alias })]);
        }
        const alias = connectorConfiguration.getAliasNameForOrganizationAndIdentityName('Org2MSP');
        require('assert').equal(alias, '_Org2MSP_Bob');
        require('assert').throws(() => connectorConfiguration.getWallet(), /has no .*getWallet/);"""
    written = asking(tmp_path, initialize, workers=2, network=NETWORK, sdk=sdk)
    if identities:
        written["workload"]["identities"] = identities
    _, said = run(tmp_path, written)

    aliases, told, seen = zip(*(value for _, _, value in said))
    assert sorted(aliases) == sorted(["Ann", "_Org2MSP_Bob", "_Org2MSP_Eve"] * 2)
    assert told == seen
    assert len(set(seen)) == expected


def test_the_workers_share_the_listed_identities_in_the_resolved_scenario_too(tmp_path):
    written = scenario(tmp_path, workers=5, network=NETWORK, fabric=TWO)
    resolved = il.Scenario.of(written).to_yaml()

    workload = yaml.safe_load(resolved)["workload"]
    assert (workload["clients"], workload["identities"]) == (15, 3)
    assert il.Scenario.parse(resolved).to_yaml() == resolved


def test_a_wallet_gives_an_organization_only_the_identities_of_its_msp(tmp_path):
    (tmp_path / "wallet").mkdir()
    for name, msp in (("ann", "Org1MSP"), ("bob", "Org2MSP")):
        (tmp_path / "wallet" / f"{name}.id").write_text(json.dumps({"mspId": msp}))
    organizations = [{"mspid": "Org2MSP", "identities": {"wallet": {"path": "wallet"}}}]
    written = scenario(tmp_path, network={**NETWORK, "organizations": organizations}, fabric=TWO)

    network = yaml.safe_load(il.Scenario.of(written).to_yaml())["workload"]["network"]
    assert network["organizations"][0]["identities"]["certificates"] == [{"name": "bob"}]


# Caliper 0.7.1, _submitOrEvaluateTransaction in PeerGateway.js and in v2/FabricGateway.js.
@needs_node
@pytest.mark.long
@pytest.mark.parametrize("sdk, expected", [("fabric-gateway", "42"), ("fabric-network", "")])
def test_only_the_gateway_sends_a_query_to_its_target_organization(tmp_path, sdk, expected):
    written = scenario(
        tmp_path,
        initialize="""this.at = (name) => ({ ...call(name, '_implicit_org_Org2MSP', 'price'),
            targetOrganizations: ['Org2MSP'] });
        await this.send({ ...this.at('PutPrivate'), transientMap: { value: '42' } });""",
        submit="""const reply = await this.send({ ...this.at('GetPrivate'), readOnly: true });
        say(reply.GetResult().toString());""",
        fabric={**TWO, "version": "2.5", "chaincode": "key-value"},
        sdk=sdk,
    )
    _, said = run(tmp_path, written)

    assert [value for _, _, value in said] == [expected] * 4
    log = (tmp_path / "out0" / "caliper.log").read_text()
    assert log.count("targetOrganizations of GetPrivate has no effect") == (0 if expected else 1)


@needs_node
@pytest.mark.long
def test_no_file_of_the_original_workspace_changes(quick, tmp_path):
    study = tmp_path / "study"
    (study / "data" / "out" / "deep").mkdir(parents=True)
    (study / "data" / "out" / "old7.txt").write_text("a")
    (study / "latest").symlink_to("data/out")
    initialize = """const fs = require('fs');
        fs.appendFileSync(`data/out/old${3 + 4}.txt`, 'b');
        fs.writeFileSync(`latest/deep/new${this.workerIndex}.txt`, 'c');"""
    (study / "s.yaml").write_text(json.dumps(scenario(study, initialize=initialize)))

    def contents(folder):
        return {path.name: path.read_text() for path in folder.glob("data/**/*.txt")}

    done = command(study, "run", "s.yaml")

    assert done.returncode == 0, done.stderr
    assert contents(study) == {"old7.txt": "a"}
    written = contents(next(study.glob("results/*/0001/run1/workspace")))
    assert written == {"old7.txt": "ab", "new0.txt": "c"}


@pytest.fixture
def sequence(tmp_path):
    """A workspace whose second benchmark reads what the first, with more workers, has created."""
    scenario(
        tmp_path,
        initialize="say([this.roundIndex, this.totalWorkers, count]);",
        submit="""const id = `a${count++ * this.totalWorkers + this.workerIndex}`;
        const reads = this.roundArguments.reads;
        await this.send(reads ? { ...call('ReadAsset', id), readOnly: true } : create(id));""",
    )
    write_benchmark(tmp_path / "a" / "fill.yaml", {}, workers=2, labels=["default", "more"])
    write_benchmark(tmp_path / "b" / "read.yaml", {"reads": True})
    return tmp_path


@needs_node
@pytest.mark.long
def test_benchmarks_share_a_ledger_but_each_has_its_own_workers(sequence):
    files = [str(sequence / "a" / "fill.yaml"), str(sequence / "b" / "read.yaml")]
    workload = {"caliper": [*files, files[1]], "workspace": str(sequence)}
    written = {"network": {"fidelity": "message"}, "fabric": LEDGER, "workload": workload}
    resolved = il.Scenario.of(written).to_yaml()
    result, said = run(sequence, yaml.safe_load(resolved))

    assert result.caliper[["Name", "Succ", "Fail"]].values.tolist() == [
        ["a-fill-default", 4, 0],
        ["more", 4, 0],
        ["b-read-default", 4, 0],
        ["b-read-2-default", 4, 0],
    ]
    first_worker = [value for _, worker, value in said if worker == 0]
    assert first_worker == [[0, 2, 0], [1, 2, 2], [0, 1, 0], [0, 1, 0]]
    assert il.Scenario.parse(resolved).to_yaml() == resolved


@needs_node
@pytest.mark.long
def test_the_command_line_runs_benchmarks_in_order(quick, sequence):
    flags = ["--caliper-benchconfig", "a/fill.yaml", "--caliper-benchconfig", "b/read.yaml"]
    for arguments in (flags, ["a/fill.yaml", "b/read.yaml"]):
        done = command(sequence, "run", *arguments)

        assert done.returncode == 0, done.stderr
        assert il.Result(sequence / "results" / "fill-to-read").caliper["Succ"].tolist() == [4] * 3


@pytest.mark.parametrize(
    "arguments, code, expected",
    [
        ("b/read.yaml --caliper-benchconfig a/fill.yaml", 2, "before every benchmark file"),
        ("a/fill.yaml load.js", 2, "only Caliper benchmark files after the first file"),
        ("a/fill.yaml --chaincode x=key-value --chaincode x=key-value", 2, "no other chaincode"),
        ("a/fill.yaml --caliper-workspace b --caliper-workspace .", 0, "only the last one"),
        ("a/fill.yaml --caliper-worker-remote b/read.yaml", 0, "remote b/read.yaml: no effect"),
        (
            "--caliper-benchconfig a/fill.yaml --set workload.caliper=b/read.yaml",
            0,
            "--caliper-benchconfig: no effect on workload.caliper",
        ),
    ],
)
def test_no_flag_is_dropped_in_silence(sequence, arguments, code, expected):
    done = command(sequence, "check", *arguments.split())

    assert done.returncode == code, done.stderr
    assert expected in done.stderr


def test_no_key_of_a_workspace_is_dropped_in_silence(tmp_path):
    scenario(tmp_path)
    (tmp_path / "b.yaml").write_text(
        """\
used: &used { size: 1 }
unused: { size: 2 }
test:
  name: only a description
  worker: 3
  workers: { type: remote, number: 1, count: 2 }
  rounds:
    - label: a
      txNumber: 1
      rateControl: { type: fixed-rate }
      arguments: { size: 3 }
      workload: { module: load.js, arguments: *used, argument: 4 }
monitors: { resource: [{ module: docker }] }
"""
    )
    (tmp_path / "n.yaml").write_text(
        """\
name: only a description
caliper: { blockchain: fabric, sutOptions: { mutualTls: true } }
channels: [{ channelName: mychannel, create: true, contracts: [{ id: basic, version: v1 }] }]
organizations:
  - mspid: Org1MSP
    identities: { certificates: [{ name: Ann, clientPrivateKey: { pem: SECRET } }] }
"""
    )
    (tmp_path / "caliper.yaml").write_text(
        "caliper: { flow: { only: { test: true } }, fabric: { gateway: { enabled: false } } }\n"
    )
    (tmp_path / "s.yaml").write_text(
        "fabric: {}\nworkload: { caliper: [b.yaml, b.yaml], network: n.yaml }\n"
    )
    loaded = il.Scenario.load(tmp_path / "s.yaml")

    warnings = [line.removeprefix(f"{tmp_path}/") for line in loaded.warnings]
    assert [line.split(": ")[:2] for line in warnings[2:]] == [
        ["b.yaml:11", "test.rounds[].arguments"],
        ["b.yaml:12", "test.rounds[].workload.argument"],
        ["b.yaml:5", "test.worker"],
        ["b.yaml:6", "test.workers.type"],
        ["b.yaml:6", "test.workers.count"],
        ["b.yaml:2", "unused"],
        ["b.yaml:13", "monitors"],
    ]
    assert warnings[:2] == [
        "n.yaml:2: workload.network: no effect on the simulated network: "
        "caliper.sutOptions.mutualTls, channels[].create, channels[].contracts[].version, "
        "organizations[].identities.certificates[].clientPrivateKey; set network.tls.mutual",
        "caliper.yaml:1: caliper: no effect on the simulated Caliper: fabric.gateway.enabled",
    ]
    assert "ignored" not in yaml.safe_load(loaded.to_yaml())["workload"]["network"]


@needs_node
@pytest.mark.long
def test_numbers_in_arguments_are_those_of_js_yaml_4(tmp_path):
    # What js-yaml 4.1.0 loads; version 3 has 8, "08", "0o10" and "01.5" for the first four.
    expected = {"010": 10, "08": 8, "0o10": 8, "01.5": 1.5, "0b101": 5, "-0x1b": -27}
    expected |= {"-.5": "-.5", "0o8": "0o8", "1:30": "1:30", "'010'": "010"}
    scenario(tmp_path, initialize="say(this.roundArguments.all);")
    path = tmp_path / "b.yaml"
    write_benchmark(path, {"all": "NUMBERS"})
    path.write_text(path.read_text().replace("NUMBERS", f"[{', '.join(expected)}]"))
    workload = {"caliper": str(path), "workspace": str(tmp_path)}

    _, said = run(tmp_path, {"fabric": LEDGER, "workload": workload})

    assert said[0][2] == list(expected.values())


class Token:
    def Mint(self, state):
        if state.client.msp != "Org1MSP":
            raise il.Refused("only Org1 may mint")

    def Settle(self, state):
        if state.client.msp != "Org2MSP":
            raise il.Refused("only Org2 may settle")


def token_scenario(*rounds, **workload):
    operations = {
        "mint": {"function": "Mint", "organization": "Org1"},
        "settle": {"function": "Settle", "organization": "Org2MSP"},
    }
    rounds = [
        {"label": f"r{number}", "txNumber": 12, "rateControl": rate(50), **keys}
        for number, keys in enumerate(rounds)
    ]
    return {
        "network": {"fidelity": "message"},
        "fabric": {**TWO, "chaincode": Token},
        "workload": {"workers": 2, "operations": operations, "rounds": rounds, **workload},
    }


def test_an_operation_or_its_round_chooses_the_calling_organization():
    result = il.run(
        token_scenario(
            {"operations": {"mint": 1, "settle": 1}},
            {"operation": "mint", "workers": 1},
            {"operation": "mint", "organization": "Org2"},
            clients=6,
        )
    )

    assert result.caliper["Succ"].tolist() == [12, 12, 0]
    senders = result.transactions.query("round == 'r1'").groupby("client", observed=True).size()
    assert senders.to_dict() == {"client1": 4, "client3": 4, "client5": 4}


@needs_node
@pytest.mark.long
def test_the_organization_of_a_round_is_the_default_invoker_of_its_module(tmp_path):
    initialize = "say([await who({}), await who({ invokerMspId: 'Org1MSP' })]);"
    _, said = run(tmp_path, asking(tmp_path, initialize, rounds=[{"organization": "Org2"}]))

    assert [name.split()[0] for name in said[0][2]] == ["Org2MSP", "Org1MSP"]


@pytest.mark.parametrize(
    "keys, workload, expected",
    [
        ({"organization": "Org3"}, {}, r"rounds\[\].organization: expected one of .*Org1, Org2"),
        ({}, {"gateways": ["peer1.org1"]}, "settle.organization: .* has clients.*peer1.org2"),
        ({"workers": 3}, {}, r"rounds\[\].workers: expected at most workload.workers, 2"),
    ],
)
def test_senders_that_do_not_exist_are_refused(keys, workload, expected):
    with pytest.raises(il.ScenarioError, match=expected):
        il.Scenario.of(token_scenario({"operation": "settle", **keys}, **workload))


def test_a_copy_of_a_scenario_finds_each_of_its_benchmark_files(sequence):
    (sequence / "s.yaml").write_text(
        "fabric: {}\nworkload: { caliper: [a/fill.yaml, b/read.yaml] }"
    )
    command(sequence, "init", "a/copy.yaml", "--from", "s.yaml")

    assert command(sequence, "check", "a/copy.yaml").returncode == 0
