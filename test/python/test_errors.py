# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The errors of a scenario: their fields, all of them in one pass, and none with a secret."""

import pickle
import random
import textwrap
from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._writing import findings

TRAFFIC = "traffic: { duration: 5s, publishers: { count: 2 } }\n"
ROUND = (
    "workload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 2, "
    "rateControl: { type: fixed-load } }] }\n"
)
SECRET = "s3same"


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def refusal(text):
    Path("s.yaml").write_text(text, encoding="utf-8")
    with pytest.raises(il.ScenarioError) as caught:
        il.Scenario.load("s.yaml")
    return caught.value


def places(text):
    return sorted((error.line, error.key) for error in refusal(text).diagnostics)


def test_an_error_has_its_fields_and_its_sentence_is_made_of_them():
    error = refusal(TRAFFIC + "network: { link: { latency: 5ms } }")

    assert error.code is il.Code.UNKNOWN_KEY
    assert (error.file, error.line, error.key) == ("s.yaml", 2, "network.link.latency")
    assert (error.expected, error.value) == ("a known key", "latency")
    assert str(error) == (
        f"s.yaml:2: {error.key}: expected {error.expected}, got '{error.value}' ({error.hint})"
    )


def test_an_error_survives_pickling():
    error = refusal(TRAFFIC + "seed: x\nmqtt: { qos: 7 }")

    copy = pickle.loads(pickle.dumps(error))

    assert type(copy) is il.ScenarioError and str(copy) == str(error)
    assert copy.diagnostics == error.diagnostics and len(copy.diagnostics) == 2
    assert copy.code is il.Code.INVALID_VALUE


def test_an_error_can_be_made_of_a_text():
    error = pickle.loads(pickle.dumps(il.ScenarioError("no good")))

    assert isinstance(error, ValueError) and error.args == ("no good",)
    assert (str(error.diagnostics[0]), error.file, error.value) == ("no good", "", None)


@pytest.mark.parametrize(
    "text, code, line, key",
    [
        ("", "empty-file", 1, ""),
        ("# nothing yet\n", "empty-file", 1, ""),
        ("seed: 2", "missing-section", 1, ""),
        ("seed: 2\nfabric: {}", "missing-section", 2, "workload"),
        ("seed: 2\n\tname: a", "invalid-syntax", 2, ""),
        ("seed: 2\nseed: 3", "invalid-syntax", 2, "seed"),
        (TRAFFIC + "include: absent.yaml", "unreadable-file", 2, "include"),
        (TRAFFIC + "mqtt: { acl: [{ access: read }] }", "missing-value", 2, "mqtt.acl[].topic"),
        (
            TRAFFIC + "faults: [{ type: crash, node: publisher3 }]",
            "unknown-node",
            2,
            "faults[].node",
        ),
        (TRAFFIC + "sweep: { repetitions: 20000 }", "too-large", 2, "sweep"),
    ],
)
def test_each_kind_of_error_has_its_code_and_quotes_no_empty_value(text, code, line, key):
    (error,) = refusal(text).diagnostics

    assert (error.code.label, error.line, error.key) == (code, line, key)
    assert "got ''" not in str(error)


def test_the_errors_that_python_finds_have_fields_too():
    Path("s.yaml").write_text(
        "require: p95 latency < soon\ndevices: { meter: { program: 'absent:f' } }\nseed: x"
    )

    found = findings.check("s.yaml").error_diagnostics

    assert [(error.code.label, error.line, error.key, error.value) for error in found] == [
        ("invalid-value", 1, "require", "soon"),
        ("invalid-plug-in", 2, "devices.meter.program", "absent:f"),
        ("invalid-value", 3, "seed", "x"),
    ]


def test_one_pass_finds_the_errors_of_keys_entries_faults_and_sweep_values():
    text = """\
traffic: { duration: 5, publishers: { count: 2 } }
mqtt:
  acl:
    - { topic: "a/#/b" }
    - { topic: a, access: publish }
    - { access: read }
    - { topic: "c/#/d" }
network:
  links:
    - { nodes: publisher1, profile: pigeon }
    - { nodes: publisher2, profile: snail }
hosts:
  broker: { profile: abacus }
  publisher: { profile: slide-rule }
faults:
  - { type: crash, node: publisher7 }
  - { type: crash, node: broker, at: 2s, until: 1s }
  - { type: crash, node: publisher8 }
sweep:
  mqtt.qos:
    - 3
    - 1
    - 4
"""
    assert [line for line, _ in places(text)] == [1, 4, 5, 6, 7, 10, 11, 13, 14, 16, 17, 18, 21, 23]


@pytest.mark.parametrize(
    "text",
    [
        "traffic: { publishers: { count: many } }\nfaults: [{ type: crash, node: publisher9 }]",
        "traffic: { publishers: { cuont: 9 } }\nfaults: [{ type: crash, node: publisher9 }]",
        "traffic: { publishers: { interval: 60, jitter: 30s } }",
        "traffic: { publishers: 3 }",
        "traffic: 3",
        "platform: { providers: { services: a }, applications: { service: a, data: queue } }\n"
        "storage: { queu: {} }",
        "devices: 3\nhosts: { meter: { cores: 1 } }",
        "devices: { meter: 3 }\nnetwork: { links: [{ nodes: meter1, delay: 1s }] }",
        "keyVerification: { devices: x }\nfaults: [{ type: tamper-key, device: 9 }]",
        TRAFFIC + "mqtt: { users: [{ name: a, password:b }] }",
        "trafic: { publishers: { count: 9 } }\nfaults: [{ type: crash, node: publisher9 }]",
        TRAFFIC + "hosts: 3",
        TRAFFIC + "hosts: { publisher: { battery: { capacity: much } } }",
        TRAFFIC + "mqtt: { allowAnonymous: false, users: [{ password: a }] }",
        TRAFFIC + "mqtt: { users: [{ nme: a, password: b }] }",
        TRAFFIC + "faults: [{ type: crash, nod: broker }]",
        TRAFFIC + "faults: [{ type: degrade, node: broker, delay: 5 }]",
        TRAFFIC + "faults: [{ type: crash, node: publisher9 }]\nsweep: { traffic.cuont: [9] }",
        "fabric: { organizations: 0 }\n" + ROUND,
        "fabric: { organisations: [A], policy: \"AND('AMSP.peer')\" }\n" + ROUND,
        "fabric: { chaincode: nothing }\n" + ROUND.replace("CreateAsset", "Make"),
        "fabric: {}\n" + ROUND.replace("txNumber", "txNumbr"),
        "fabric: {}\nworkload: { rounds: [3] }",
    ],
)
def test_one_mistake_causes_no_further_error(text):
    assert len(places(text)) == 1, refusal(text).diagnostics


PLATFORM = "platform: { providers: { services: a }, applications: { service: a } }\n"
# Scenarios in which each line with a ! has one mistake.
RELATIONS = {
    "platform": """
        platform:
          providers:
            - { services: a, storage: queue } #!
            - { services: b, asks: nothing } #!
            - { services: c, asks: d } #!
            - { services: d, asks: c }
            - { services: e, asks: e } #!
          applications:
            - service: absent #!
              data: objects #!
            - service: lacking #!
        """,
    "platform's entries": """
        platform:
          providers:
            - services: [a/b] #!
              organizations: [Org8] #!
          applications:
            - service: a
              organization: Org9 #!
          gateways:
            count: 1
            protocol: mtp #!
            topics:
              - { topic: "#/a", service: a } #!
              - { topic: b } #!
              - { topic: c, operation: Absent } #!
        """,
    "queue": """
        platform: { providers: { services: a }, applications: { service: b } } #!
        storage:
          queue:
            brokers: 2
            replicas: 3 #!
            minInsyncReplicas: 4 #!
            sessionTimeout: 1h #!
        """,
    "streaming": """
        platform:
          providers: { services: a } #!
          applications: { service: a }
          gateways: { count: 1 } #!
        storage:
          streaming:
            cameras: [] #!
        """,
    "serve": """
        traffic: { publishers: { count: 1 } }
        serve:
          mqtt:
            - node: visitor #!
              broker: broker7 #!
            - { node: guest0 } #!
          origins: ["https://example.com/path"] #!
          recording: absent.bin #!
        """,
    "real broker": """
        traffic: { publishers: { count: 1 } }
        serve:
          realBroker: true
          mqtt: [{}] #!
          warmUp: 1s #!
        """,
    "wifi": """
        traffic: { publishers: { count: 3 } }
        network: { mtu: 9000B } #!
        wifi:
          hall:
            nodes: publisher1
            channel: 1
            txPower: 99 #!
            radius: 1e9 #!
            rate: 7Mbps #!
            background: { stations: 1, rate: 1Gbps } #!
          yard:
            nodes: publisher2
            channel: 1
            pathLossExponent: 5 #!
            joinTime: 2h #!
          9th: { nodes: publisher3 } #!
        """,
}


def marked_lines(text):
    return [number for number, line in enumerate(text.splitlines(), 1) if line.endswith("#!")]


@pytest.mark.parametrize("name", RELATIONS)
def test_one_pass_finds_all_errors_in_the_relations_of_a_section(name):
    text = textwrap.dedent(RELATIONS[name])

    assert [line for line, _ in places(text)] == marked_lines(text), refusal(text).diagnostics


def test_each_wrong_origin_has_its_error():
    error = refusal(TRAFFIC + "serve: { mqtt: [{}], origins: [one/a, 'https://a.org', two/b] }")

    assert [found.value for found in error.diagnostics] == ["one/a", "two/b"]


@pytest.mark.parametrize(
    "text",
    [
        PLATFORM.replace("services: a", "services: [{ a: b }]"),
        PLATFORM.replace("services: a", "services: a/b"),
        PLATFORM.replace("services: a", "servces: a"),
        PLATFORM.replace("service: a", "service: b"),
        "platform: { providers: [], applications: { service: a } }",
        PLATFORM.replace("service: a", "service: a, organization: A")
        + "fabric: { organizations: [{ name: A, peers: many }] }",
        PLATFORM + "storage: { queue: { brokers: many, replicas: 5 } }",
        TRAFFIC + "mqtt: { bridgedBrokers: two }\nserve: { mqtt: [{ broker: broker2 }] }",
        TRAFFIC + "wifi: { a: { nodes: publisher1, standard: 802.11x, rate: 11Mbps } }",
        TRAFFIC + "wifi: { a: { nodes: publisher1, channel: 1, pathLossExponent: 99 }, "
        "b: { nodes: publisher2, channel: 1 } }",
    ],
)
def test_one_mistake_causes_no_error_in_a_relation(text):
    assert len(places(text)) == 1, refusal(text).diagnostics


BENCHMARK = """
test:
  workers: { number: many } #!
  rounds:
    - label: a
      txNumber: 0 #!
      rateControl: { type: fixed } #!
      workload: { module: create.js }
    - label: b
      txDuration: soon #!
      rateControl: { type: fixed-load }
      workload: { module: absent.js } #!
    - 3 #!
"""


def test_one_pass_finds_all_errors_of_a_caliper_benchmark():
    Path("benchmark.yaml").write_text(BENCHMARK)

    found = places(
        "fabric: {}\n"
        "workload: { caliper: benchmark.yaml, modules: { create.js: CreateAsset }, workers: 2 }"
    )

    assert found[0] == (2, "workload.workers")
    assert [line for line, _ in found[1:]] == marked_lines(BENCHMARK), found


CONFIGTX = """
Organizations:
  - &Org1
    Name: Org1
    ID: Org1MSP
    MSPDir: msp
    Policies: &Policies
      Readers: { Type: Signature, Rule: "OR('Org1MSP.member')" }
      Writers: { Type: Signature, Rule: "OR('Org1MSP.client')" }
      Admins: { Type: Signature, Rule: "OR('Org1MSP.admin')" }
      Endorsement: { Type: Signature, Rule: "OR('Org1MSP.peer')" }
      BlockValidation: { Type: Signature, Rule: "OR('Org1MSP.orderer')" }
Profiles:
  Channel:
    Policies: *Policies
    Orderer:
      OrdererType: etcdraft
      BatchTimeout: 2s
      BatchSize:
        AbsoluteMaxBytes: 99 MB
        PreferredMaxBytes: 50 MB
      EtcdRaft:
        Consenters:
          - { Host: a, Port: 7050 }
          - { Host: b, Port: 8050 }
        Options:
          ElectionTick: 30
          HeartbeatTick: 20
      Organizations: [*Org1]
      Policies: *Policies
    Application:
      Capabilities: { V2_0: true }
      Organizations: [*Org1]
      Policies: *Policies
"""
CONFIGTX_MISTAKES = {
    "ID: Org1MSP": "IDD: Org1MSP",
    "OR('Org1MSP.client')": "OR(",
    "Admins: { Type: Signature": "Admins: { Type: Other",
    "BatchTimeout: 2s": "BatchTimeout: soon",
    "AbsoluteMaxBytes": "AbsoluteMaxByte",
    "7050": "70500",
    "Host: b, ": "",
    "ElectionTick: 30": "ElectionTick: many",
    "V2_0: true": "V2_0: perhaps",
}
WITH_CONFIGTX = ROUND + "fabric: { configtx: configtx.yaml, profile: Channel }"


@pytest.mark.parametrize("wrong", [*([text] for text in CONFIGTX_MISTAKES), [*CONFIGTX_MISTAKES]])
def test_each_mistake_in_a_configtx_file_has_one_error(wrong):
    text = CONFIGTX
    for right in wrong:
        text = text.replace(right, CONFIGTX_MISTAKES[right])
    Path("configtx.yaml").write_text(text)
    lines = [CONFIGTX[: CONFIGTX.index(right)].count("\n") + 1 for right in wrong]

    assert [line for line, _ in places(WITH_CONFIGTX)] == lines


def test_each_organization_that_a_configtx_file_lacks_has_its_error():
    Path("configtx.yaml").write_text(CONFIGTX)

    error = refusal(WITH_CONFIGTX.replace("{ configtx", "{ organizations: [A, B], configtx"))

    assert [found.value for found in error.diagnostics] == ["A", "B"]


def slots_of(value):
    for key in value if isinstance(value, dict) else range(len(value)):
        yield value, key
        if isinstance(value[key], (dict, list)):
            yield from slots_of(value[key])


@pytest.mark.parametrize(
    "name", ["broker-access", "cold-chain", "queue-failover", "sleeping-devices", "sscp-tamper"]
)
def test_reading_goes_on_safely_after_any_mistakes(name):
    path = Path(__file__).resolve().parents[2] / "scenarios" / f"{name}.yaml"
    chance = random.Random(name)
    refused = 0
    for _ in range(20):
        scenario = yaml.safe_load(path.read_text(encoding="utf-8"))
        scenario.pop("sweep", None)
        for around, key in chance.sample(list(slots_of(scenario)), 3):
            around[key] = chance.choice(["junk", 0, ["x"], {"a": "b"}, None, []])
        try:
            il.Scenario.parse(yaml.safe_dump(scenario), str(path))
        except il.ScenarioError as error:
            refused += 1
            assert len(set(error.diagnostics)) == len(error.diagnostics)

    assert refused >= 10


def many_errors(count):
    rules = (f"    - {{ topic: t{number}, access: publish }}\n" for number in range(count))
    return TRAFFIC + "mqtt:\n  acl:\n" + "".join(rules) + "seed: x\n"


def test_equal_errors_are_counted_and_hide_no_other(capsys):
    Path("s.yaml").write_text(many_errors(300))

    assert cli.main(["check", "s.yaml"]) == 2

    out, err = capsys.readouterr()
    lines = err.splitlines()
    assert len(lines) == 12 and out.startswith("301 errors")
    assert lines[10].startswith("s.yaml:14: mqtt.acl[].access: 290 more errors")
    assert lines[11].startswith("s.yaml:304: seed")


def test_different_errors_are_counted_after_the_hundredth():
    keys = "".join(f"  key{number}: 1\n" for number in range(130))

    *listed, rest = refusal(TRAFFIC + "mqtt:\n" + keys).diagnostics

    assert (len(listed), rest.code, rest.value) == (100, il.Code.MORE_ERRORS, "30")


USERS = "mqtt:\n  users:\n    - name: ann\n"
LEAKS = [
    USERS + f"      password: @{SECRET}",
    USERS + f"      password: *{SECRET}",
    USERS + f"      password: `{SECRET}",
    USERS + f"      pasword: @{SECRET}",
    USERS + f"       password: {SECRET}",
    USERS + f"\tpassword: {SECRET}",
    USERS + f"      password:\u00a0{SECRET}",
    USERS + f"      password: {SECRET}\u00a0",
    USERS + f"      password: [{SECRET}]",
    USERS + f"      password: {{{SECRET}}}",
    USERS + f"      password: a: {SECRET}",
    USERS + f"      password:\n        @{SECRET}",
    USERS + f'      password: "\\q{SECRET}"',
    USERS + f"      password: '{SECRET}'x",
    USERS + f"  password:{SECRET}: 1",
    f"mqtt: {{ users: [{{ name: ann, password:{SECRET} }}] }}",
    f"mqtt: {{ users: [{{ name: ann, password {SECRET} }}] }}",
    f"mqtt: {{ users: [{{ name: ann, password: a,{SECRET} }}] }}",
    f"mqtt: {{ users: [{{ name: ann, password: a,{SECRET},{SECRET} }}] }}",
    f"mqtt: {{ users: [{{ ann: {SECRET} }}] }}",
    f"mqtt: {{ users: ['ann:{SECRET}'] }}",
    f"mqtt: {{ users: [[ann, {SECRET}]] }}",
    f"mqtt: {{ users: {{ ann: {SECRET} }} }}",
    f"mqtt: {{ users: 'ann:{SECRET}' }}",
    f"mqtt: {{ credentials: [{SECRET}] }}",
    f"mqtt: {{ users: [{{ name: ann, password: '{SECRET}{{node}}' }}] }}",
    f"mqtt: [{{ users: ['ann:{SECRET}'] }}]",
    f"mqtt: {{ qos: {{ password: {SECRET} }} }}",
    f"mqtt.users: [{SECRET}]",
    f"mqtt:\n  user: [{{ name: a, pasword: @{SECRET} }}]",
    f"mqtt:\n  users:\n    - name: a\n      nodes: publisher1\n        pasword:{SECRET}",
    f'mqtt:\n  users:\n    - name: a\n      password: "{SECRET}\n  qos: 1\n',
    f"mqtt: mqtt://ann:{SECRET}@broker",
    f"include: {{ mqtt: {{ users: [{{ password: {SECRET} }}] }} }}",
    f"sweep: {{ mqtt.users: [[{SECRET}]] }}",
    f"sweep: {{ mqtt.users: {SECRET} }}",
    f"sweep: [{{ mqtt.users: [{SECRET}] }}]",
    f"sweep: {{ mqtt.users: [&a [{{ name: a, password: {SECRET} }}], *a] }}",
]


@pytest.mark.parametrize("is_included", [False, True])
@pytest.mark.parametrize("text", LEAKS)
def test_no_error_shows_a_password(text, is_included):
    Path("base.yaml").write_text(text, encoding="utf-8")

    error = refusal(TRAFFIC + ("include: base.yaml" if is_included else text))

    assert SECRET not in str([found.to_dict() for found in error.diagnostics])
    assert "(hidden)" in " ".join(map(str, error.diagnostics)) and error.line > 0


@pytest.mark.parametrize(
    "setting",
    [
        f"mqtt.users[0].password=@{SECRET}",
        f"mqtt.users[0].password=[{SECRET}]",
        f"mqtt.users[0].password:{SECRET}",
        f"mqtt.users[0].pasword=*{SECRET}",
        f"users[0].pasword=@{SECRET}",
        f"mqtt.users.password=[{SECRET}]",
        f"mqtt.users=[{{name: a, password: @{SECRET}}}]",
        f"mqtt.users=[ann:{SECRET}]",
        f"mqtt.users:[{SECRET}]",
        f"mqtt={{users: [@{SECRET}]}}",
        f"sweep.mqtt.users=[[{SECRET}]]",
    ],
)
def test_no_error_shows_a_password_of_the_command_line(setting, capsys):
    Path("s.yaml").write_text(TRAFFIC + "mqtt: { users: [{ name: ann, password: a }] }")

    assert cli.main(["check", "s.yaml", "--set", setting]) == 2

    assert SECRET not in "".join(capsys.readouterr())


def test_no_error_quotes_a_line_of_a_network_file_of_caliper():
    Path("network.yaml").write_text(f'clientPrivateKey: {{ pem: "{SECRET}" }}}}\n')

    error = refusal("fabric: {}\n" + ROUND.replace("{ rounds", "{ network: network.yaml, rounds"))

    assert error.file.endswith("network.yaml") and error.line == 1 and SECRET not in str(error)


@pytest.mark.parametrize("ending", ["", "\n", "\r\n", "\n\n  "])
@pytest.mark.parametrize("quote", "\"'")
def test_a_quote_that_is_not_closed_does_not_swallow_the_rest_of_the_file(quote, ending):
    faults = "faults: [{ type: crash, node: broker }]"

    error = refusal(f"{TRAFFIC}question: {quote}What does a crash lose?\n{faults}{ending}")

    assert (error.code, error.line) == (il.Code.INVALID_SYNTAX, 2) and "quote" in error.reason


@pytest.mark.parametrize(
    "text",
    [
        "network: { links: [{ nodes: x1, delay: 1ms }] }",
        "hosts: { board: { nodes: x1 } }",
        "faults: [{ type: crash, node: x1 }]",
    ],
)
def test_a_name_that_no_node_can_have_has_one_code_under_every_key(text):
    assert refusal(TRAFFIC + text).code is il.Code.UNKNOWN_NODE


def test_check_hides_the_passwords_of_a_sweep(capsys):
    users = f"[{{ name: ann, password: {SECRET}, nodes: '*' }}]"
    Path("s.yaml").write_text(TRAFFIC + f"sweep: {{ mqtt.users: [{users}] }}")

    assert cli.main(["check", "s.yaml"]) == 0

    assert SECRET not in "".join(capsys.readouterr())


@pytest.mark.parametrize("sign", "@*")
def test_a_password_that_begins_with_a_sign_needs_quotes(sign):
    error = refusal(TRAFFIC + USERS + f"      password: {sign}{SECRET}")

    assert error.line == 5 and "quotes" in error.hint


@pytest.mark.parametrize("key", ["nmae", "username", "user_name", "passwd", "pwd", "pass"])
def test_an_unknown_key_of_a_user_is_shown_if_it_is_close_to_a_known_one(key):
    error = refusal(TRAFFIC + f"mqtt: {{ users: [{{ name: a, password: b, {key}: {SECRET} }}] }}")

    assert (error.key, error.value) == (f"mqtt.users[].{key}", key)
    assert SECRET not in str(error)


@pytest.mark.parametrize("rest", ["password1", "passw0rd", "node5", "pwd"])
def test_what_follows_a_comma_in_a_password_is_hidden_even_if_it_is_close_to_a_key(rest):
    error = refusal(TRAFFIC + f"mqtt: {{ users: [{{ name: a, password: my,{rest} }}] }}")

    assert error.value is None and rest not in str(error) and "comma" in error.hint


def test_what_is_no_secret_is_shown():
    users = TRAFFIC + USERS + f"      password: {SECRET}\n"

    assert refusal(users + "seed: @7").value == "seed: @7"
    assert refusal(users + "  passwordCost: 70").value == "70"
    assert refusal(users + "      node: publisher1").value == "node"


@pytest.mark.parametrize(
    "network, hint",
    [
        ("tls: true", "network.transport: tls"),
        ("link: { profile: NB-IoT }", "did you mean 'nb-iot'?"),
        ("link: nbiot", "did you mean 'nb-iot'?"),
        ("link: LTE_M", "did you mean 'lte-m'?"),
        ("link: Wi-Fi", "did you mean 'wifi'?"),
        ("link: lorawan", "not simulated; lorawan-backhaul"),
        ("link: pigeon", "lte-m, nb-iot"),
        ("tls: { cipherSuite: AES_128_GCM }", "did you mean 'aes-128-gcm'?"),
    ],
)
def test_a_common_mistake_gets_its_remedy(network, hint):
    error = refusal(TRAFFIC + f"network: {{ {network} }}")

    assert hint in error.hint and str(error).count("expected") == 1


@pytest.mark.parametrize(
    "text, line, cause",
    [
        ('{\n "index": { "fields": ["a"] },\n "name": "a",\n}', 3, "a comma after the last item"),
        ('{\n "index": { "fields": ["a"] }\n "name": "a"\n}', 3, "expected '}'"),
        ("{\n 'name': 1\n}", 2, "invalid literal"),
        ("\n", 1, "empty"),
    ],
)
@pytest.mark.parametrize(
    "file, fabric",
    [
        ("META-INF/statedb/couchdb/indexes/a.json", "stateDatabase: CouchDB, indexes: ./META-INF"),
        ("contract/package.json", "chaincode: ./contract"),
    ],
)
def test_a_json_file_is_refused_with_line_and_cause(file, fabric, text, line, cause):
    Path(file).parent.mkdir(parents=True)
    Path(file).write_text(text)
    operations = "workload: { operations: { CreateAsset: { function: f } }, "

    error = refusal(f"fabric: {{ {fabric} }}\n" + ROUND.replace("workload: {", operations))

    assert (Path(error.file), error.line) == (Path(file).absolute(), line)
    assert cause in error.reason
