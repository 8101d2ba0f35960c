# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Choosing an ordering service: its keys, a configtx.yaml, defaults, warnings and refusals."""

import pytest

import iotledger as il
from iotledger._serve import serve

LOAD = """
network: { fidelity: message }
crypto: { execution: modelled }
workload:
  rounds:
    - { label: w, operation: CreateAsset, txNumber: 30,
        rateControl: { type: fixed-rate, opts: { tps: 20 } } }
"""
BOTH = "sweep: { fabric.OrdererType: [etcdraft, BFT] }"
TIMER = "fabric.SmartBFT.RequestBatchMaxInterval"
CONFIGTX = """
Organizations:
  - &Orderers
    Name: OrdererOrg
    ID: OrdererMSP
    MSPDir: orderers
    OrdererEndpoints: ["a:7050"]
    Policies:
      Readers: &Orderer { Type: Signature, Rule: "OR('OrdererMSP.member')" }
      Writers: *Orderer
      Admins: *Orderer
  - &Farm
    Name: FarmMSP
    ID: FarmMSP
    MSPDir: farm
    Policies:
      Readers: &Member { Type: Signature, Rule: "OR('FarmMSP.member')" }
      Writers: *Member
      Admins: *Member
      Endorsement: *Member
Profiles:
  Plant:
    Capabilities: { V3_0: true }
    Policies: &Policies
      Readers: { Type: ImplicitMeta, Rule: ANY Readers }
      Writers: { Type: ImplicitMeta, Rule: ANY Writers }
      Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
    Orderer:
      OrdererType: BFT
      BatchTimeout: 2s
      BatchSize: { MaxMessageCount: 10, AbsoluteMaxBytes: 99 MB, PreferredMaxBytes: 512 KB }
      SmartBFT:
        RequestBatchMaxCount: 100
        RequestBatchMaxInterval: 1s
        RequestForwardTimeout: 2s
        RequestComplainTimeout: 20s
        RequestAutoRemoveTimeout: 3m0s
        ViewChangeResendInterval: 5s
        ViewChangeTimeout: 25s
        LeaderHeartbeatTimeout: 1m0s
        CollectTimeout: 1s
        RequestBatchMaxBytes: 10485760
        IncomingMessageBufferSize: 200
        RequestPoolSize: 5000
        LeaderHeartbeatCount: 10
      ConsenterMapping:
        - &One { ID: 1, Host: a, Port: 7050, MSPID: OrdererMSP, Identity: i,
                 ClientTLSCert: c, ServerTLSCert: s }
        - { <<: *One, ID: 2, Host: b }
        - { <<: *One, ID: 3, Host: c }
        - { <<: *One, ID: 4, Host: d }
        - { <<: *One, ID: 5, Host: e }
      Organizations: [*Orderers]
      Policies: { <<: *Policies, BlockValidation: { Type: ImplicitMeta, Rule: ANY Writers } }
    Application:
      Organizations: [*Farm]
      Policies: { <<: *Policies, Endorsement: { Type: ImplicitMeta, Rule: MAJORITY Endorsement } }
"""


def ledger(fabric, more=""):
    return il.Scenario.parse(f"fabric: {{ {fabric} }}{LOAD}{more}")


def warned(scenario):
    """The keys that the warnings are about."""
    return sorted(line.split(": ")[1] for line in scenario.core.warnings)


def from_configtx(folder, text):
    (folder / "configtx.yaml").write_text(text, encoding="utf-8")
    return ledger(f"configtx: {folder / 'configtx.yaml'}, profile: Plant")


def test_bft_defaults_to_fabric_3_and_four_orderers_and_raft_keeps_its_defaults():
    bft, raft = ledger("OrdererType: BFT"), ledger("")

    assert [str(scenario.get("fabric.version")) for scenario in (bft, raft)] == ["3.1", "2.4"]
    assert [int(scenario.get("fabric.orderers")) for scenario in (bft, raft)] == [4, 3]
    assert warned(bft) == warned(il.Scenario.parse(bft.to_yaml())) == []


@pytest.mark.parametrize("kind, version", [("etcdraft", "2.5"), ("BFT", "3.1")])
def test_the_test_network_defaults_to_a_release_that_has_the_type(kind, version):
    scenario = ledger(f"OrdererType: {kind}", "serve: { fabric: [{ node: guest1 }] }")

    point = serve.choose_point(scenario.core, serve.Wishes(is_test_network=True))

    assert point.get("fabric.version") == version


def test_the_points_of_a_sweep_over_the_type_differ_only_in_it():
    sweep = ledger("", BOTH)

    for scenario in (sweep, il.Scenario.parse(sweep.to_yaml())):
        raft, bft = (
            set(scenario.at_point({"fabric.OrdererType": kind}).to_yaml().splitlines())
            for kind in ("etcdraft", "BFT")
        )
        assert {line.split(":")[0].strip() for line in raft ^ bft} <= {
            "OrdererType",
            "BatchTimeout",
            "PreferredMaxBytes",
        }
    (warning,) = sweep.core.warnings
    assert "all points use fabric.orderers: 4 and fabric.version: 3.1" in warning


@pytest.mark.parametrize(
    "fabric, more, keys",
    [
        ("OrdererType: BFT, BatchTimeout: 2s", "", ["fabric.BatchTimeout"]),
        (
            "OrdererType: BFT",
            "sweep: { fabric.BatchTimeout: [1s, 2s] }",
            ["sweep.fabric.BatchTimeout"],
        ),
        (
            "OrdererType: BFT, BatchSize: { PreferredMaxBytes: 1MB }",
            "",
            ["fabric.BatchSize.PreferredMaxBytes"],
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestBatchMaxCount: 100 }",
            "",
            ["fabric.SmartBFT.RequestBatchMaxCount"],
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestBatchMaxCount: 500, RequestBatchMaxBytes: 10MB }",
            "",
            [],
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestBatchMaxBytes: 1MB }",
            "",
            ["fabric.SmartBFT.RequestBatchMaxBytes"],
        ),
        ("OrdererType: BFT, EtcdRaft: { ElectionTick: 20 }", "", ["fabric.EtcdRaft.ElectionTick"]),
        ("OrdererType: BFT, orderers: 3", "", ["fabric.orderers"]),
        ("OrdererType: solo, orderers: 3", "", ["fabric.orderers"]),
        ("SmartBFT: { RequestBatchMaxInterval: 1s }", "", [TIMER]),
        ("version: 3.1, orderers: 4, BatchTimeout: 1s", BOTH, ["sweep.fabric.OrdererType"]),
        (
            "version: 3.1, orderers: 4, BatchTimeout: 1s, EtcdRaft: { ElectionTick: 20 }, "
            "SmartBFT: { RequestBatchMaxInterval: 1s }",
            BOTH,
            [],
        ),
        (
            "version: 3.1, orderers: 3, SmartBFT: { RequestBatchMaxCount: 5 }",
            BOTH,
            ["fabric.SmartBFT.RequestBatchMaxCount", "fabric.orderers"],
        ),
    ],
)
def test_a_setting_gets_a_warning_if_no_point_reads_it(fabric, more, keys):
    assert warned(ledger(fabric, more)) == keys


@pytest.mark.parametrize(
    "fabric, more, words",
    [
        (
            "OrdererType: BFT, version: 2.5",
            "",
            "fabric.version: expected 3.1 or 3.1.4, because Fabric 2.5 has no OrdererType BFT",
        ),
        ("version: 2.4", BOTH, "Fabric 2.4 has no OrdererType BFT"),
        (
            "OrdererType: solo, version: 3.1",
            "",
            "expected 2.4 or 2.5, because Fabric 3.1 has no OrdererType solo",
        ),
        ("OrdererType: kafka", "", "fabric.OrdererType: expected one of etcdraft, BFT, solo"),
        ("OrdererType: 'mine:Chain'", "", "a consensus that a C.. program has registered"),
        (
            "OrdererType: BFT, SmartBFT: { LeaderRotation: true }",
            "",
            "leader rotation is not simulated",
        ),
        (
            "OrdererType: BFT",
            "faults: [{ type: remove-consenter, node: orderer2 }]",
            "changes of membership",
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestForwardTimeout: 21s }",
            "",
            "at most RequestComplainTimeout, 20s",
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestAutoRemoveTimeout: 19s }",
            "",
            "at least RequestComplainTimeout, 20s",
        ),
        (
            "OrdererType: BFT, SmartBFT: { ViewChangeTimeout: 4s }",
            "",
            "at least ViewChangeResendInterval, 5s",
        ),
        (
            "OrdererType: BFT, SmartBFT: { RequestPoolSize: 0 }",
            "",
            "RequestPoolSize: expected a whole number",
        ),
        (
            "OrdererType: BFT, BatchSize: { AbsoluteMaxBytes: 9KB }",
            "",
            "AbsoluteMaxBytes: expected at least 10KB",
        ),
    ],
)
def test_what_fabric_would_not_start_is_refused(fabric, more, words):
    with pytest.raises(il.ScenarioError, match=words):
        ledger(fabric, more)


def test_a_bft_profile_runs_with_the_limits_that_fabric_reads(tmp_path):
    scenario = from_configtx(tmp_path, CONFIGTX)

    assert [
        str(scenario.get(f"fabric.{key}"))
        for key in (
            "OrdererType",
            "orderers",
            "SmartBFT.ViewChangeTimeout",
            "SmartBFT.RequestPoolSize",
        )
    ] == ["BFT", "5", "25s", "5000"]
    assert warned(scenario) == [
        "fabric.BatchSize.PreferredMaxBytes",
        "fabric.BatchTimeout",
        "fabric.SmartBFT.RequestBatchMaxBytes",
        "fabric.SmartBFT.RequestBatchMaxCount",
    ]
    result = il.run(scenario)
    assert list(result.transactions["code"]) == ["VALID"] * 30
    # In an interval 20 transactions arrive, and RequestBatchMaxCount is 100.
    assert result.blocks["transactions"].max() == 10


def test_a_profile_without_smartbft_has_the_pool_of_configtxgen(tmp_path):
    text = (
        CONFIGTX[: CONFIGTX.index("      SmartBFT:")]
        + CONFIGTX[CONFIGTX.index("      ConsenterMapping:") :]
    )

    assert int(from_configtx(tmp_path, text).get("fabric.SmartBFT.RequestPoolSize")) == 400


@pytest.mark.parametrize(
    "right, wrong, words",
    [
        ("V3_0: true", "V2_0: true", "Capabilities: expected V3_0: true"),
        ("BatchTimeout: 2s", "Addresses: ['a:7050']", "Addresses: expected none with V3_0"),
        (
            "ID: 5",
            "ID: 4",
            "ConsenterMapping.ID: expected a number above 0 that no other consenter has",
        ),
        ("        CollectTimeout: 1s\n", "", "SmartBFT.CollectTimeout: expected a time above 0"),
        (
            "RequestBatchMaxCount: 100",
            "LeaderRotation: 2",
            "LeaderRotation: .*leader rotation is not simulated",
        ),
        (
            "RequestForwardTimeout: 2s",
            "RequestForwardTimeout: 1m",
            "at most RequestComplainTimeout, 20s",
        ),
    ],
)
def test_a_bft_profile_that_fabric_refuses_is_refused(tmp_path, right, wrong, words):
    with pytest.raises(il.ScenarioError, match=rf"configtx.yaml:\d+: Profiles.Plant.*{words}"):
        from_configtx(tmp_path, CONFIGTX.replace(right, wrong))


def test_solo_is_one_orderer_that_cuts_by_the_batch_timeout_and_survives_a_restart():
    scenario = ledger(
        "OrdererType: solo, BatchTimeout: 300ms",
        "faults: [{ type: crash, node: leader, at: 850ms, until: 950ms }]",
    )
    scenario.set("network.link.delay", "10us")
    scenario.set(
        "workload.rounds",
        [
            {
                "label": "w",
                "operation": "CreateAsset",
                "txNumber": 200,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 20}},
            }
        ],
    )

    result = il.run(scenario)

    assert {node for node in result.resources["node"] if node.startswith("orderer")} == {"orderer1"}
    last = result.transactions.sort_values("id").iloc[-1]
    block = result.blocks.set_index("number").loc[last["block"]]
    first = result.transactions[result.transactions["block"] == last["block"]]["ordered_s"].min()
    assert last["code"] == "VALID" and block["cut_s"] - first == pytest.approx(0.3, abs=0.01)
    agreements = result.blocks["agreed_s"] - result.blocks["cut_s"]
    assert agreements.median() < 0.001  # no message and no log
    lost = result.events.query("event == 'messages-lost'")["count"].sum()
    assert lost == (result.unconfirmed["outcome"] == "lost").sum() > 0


def test_solo_applies_a_configuration_update():
    result = il.run(
        ledger(
            "OrdererType: solo, BatchTimeout: 100ms",
            "faults: [{ type: revoke, node: client1, at: 500ms }]",
        ).set("workload.clients", 1)
    )

    codes = result.transactions.sort_values("id")["code"]
    assert "config" in set(result.blocks.query("number > 0")["reason"])
    assert codes.iloc[0] == "VALID" != codes.iloc[-1]


@pytest.mark.long
def test_find_names_the_single_decision_at_a_time_as_the_limit_of_bft(quick, tmp_path):
    scenario = ledger("OrdererType: BFT, organizations: 1, BatchSize: { MaxMessageCount: 2 }")
    scenario.set("network.link.delay", "50ms")

    limit = il.find(
        scenario, "tps", "p95 latency < 2s", start=12, tries=3, out=tmp_path, advice=True
    )

    # A decision takes three messages, each over two links, and holds two transactions.
    capacity = 2 / (3 * 2 * 0.05)
    assert capacity / 2 < limit.value < 1.5 * capacity
    assert "BFT ordering" in limit.cause and "MaxMessageCount" in limit.cause
    assert limit.raised == pytest.approx(2 * limit.value, rel=0.05)
