# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A degraded link is slower or lossier for a while, by packets and by messages."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")
both = pytest.mark.parametrize("fidelity", ["packet", "message"])

PLANT = """
network:
  topology:
    type: sites
    delays: 5ms
    sites:
      - { name: field, nodes: publisher1 }
      - { name: barn, nodes: publisher2 }
      - { name: office, nodes: "*" }
mqtt: { noDelay: true }
traffic: { duration: 40s, publishers: { count: 3, interval: 2s } }
"""


def scenario(fidelity, **settings):
    made = il.Scenario.parse(PLANT).set("network.fidelity", fidelity)
    for key, value in settings.items():
        made = made.set(f"traffic.publishers.{key}", value)
    return made


def run(fidelity, *faults, **settings):
    return il.run(scenario(fidelity, **settings).set("faults", list(faults)))


def degrade(node, at=10, until=30, **fields):
    return {"type": "degrade", "node": node, "at": f"{at}s", "until": f"{until}s", **fields}


def latencies(result, begin=12, end=28):
    """The mean of each publisher [s]."""
    rows = result.telemetry
    return list(rows[rows["sent_s"].between(begin, end)].groupby("publisher")["latency_s"].mean())


def sent_bytes(result, begin, end):
    rows = result.resources
    return rows.loc[
        (rows["node"] == "publisher1") & rows["time_s"].between(begin, end), "tx_bytes"
    ].sum()


@both
@pytest.mark.parametrize(
    "faults, added",
    [
        ([degrade("publisher3", delay="500ms")], [0, 0, 0.5]),
        ([degrade("field", delay="50ms")], [0.05, 0, 0]),
        ([degrade("office", delay="50ms")], [0.05, 0.05, 0]),
        ([degrade("office", delay="50ms", **{"from": "barn"})], [0, 0.05, 0]),
        ([degrade(["office", "field"], delay="50ms")], [0.05, 0.05, 0]),
        ([degrade("office", delay="50ms"), degrade("field", 5, 29, delay="20ms")], [0.07, 0.05, 0]),
    ],
)
def test_the_delay_is_added_to_the_links_that_the_fault_names(fidelity, faults, added):
    result, calm = run(fidelity, *faults), [0.010, 0.010, 0.005]

    assert latencies(result) == pytest.approx([a + b for a, b in zip(calm, added)], abs=1e-4)
    assert latencies(result, 31, 40) == pytest.approx(calm, abs=1e-4)


@both
def test_tcp_adapts_its_timeout_to_a_step_in_the_delay(fidelity):
    # RFC 6298, section 2.3: after one sample of 1 s, 4 RTTVAR alone is 1 s, so that nothing is sent
    # twice any more.
    assert sent_bytes(run(fidelity, degrade("publisher1", delay="500ms")), 15, 28) == sent_bytes(
        run(fidelity), 15, 28
    )


@both
def test_nothing_overtakes_when_the_delay_falls(fidelity):
    rows = run(fidelity, degrade("broker", 5, 6, delay="80ms"), interval="20ms", count=2).telemetry
    rows = rows[rows["sent_s"].between(5.5, 7)].sort_values("sent_s")

    assert set(rows["outcome"]) == {"ok"}
    # The order also holds between the two connections.
    assert (rows["received_s"].cummax() - rows["received_s"]).max() < 1e-4


@both
def test_the_rate_is_limited(fidelity):
    result = run(
        fidelity,
        degrade("publisher1", maxRate="100kbps"),
        degrade("publisher2", maxRate="10Gbps"),
        payload="1000B",
    )

    assert latencies(result) == pytest.approx(
        [0.010 + 8 * (1000 + 54 + 25) / 100e3, 0.010, 0.005], rel=0.02
    )


@both
@pytest.mark.parametrize(
    "nodes", ["publisher1", "broker", "field", ["publisher1", "field", "broker"]], ids=str
)
@pytest.mark.parametrize("rate", ["10bps", "1kbps"])
def test_what_is_queued_goes_on_at_the_normal_rate_when_the_limit_ends(fidelity, nodes, rate):
    # A message takes 8.6 s at 1 kbps.
    result = run(fidelity, degrade(nodes, 10, 14, maxRate=rate), payload="1000B", interval="1s")
    rows = result.telemetry[result.telemetry["publisher"] == "publisher1"]
    held = rows.loc[rows["sent_s"].between(10, 14), "received_s"]

    assert len(held) == 4 and held.between(13.99, 14.1).all()
    assert rows.loc[rows["sent_s"] > 14.1, "latency_s"].max() < 0.011


@both
def test_a_message_passes_through_the_rates_of_overlapping_faults(fidelity):
    rows = run(
        fidelity,
        degrade("publisher1", 10, 30, maxRate="8kbps"),
        degrade("publisher1", 10, 20, maxRate="80bps"),
        payload="1000B",
        interval="1s",
    ).telemetry
    first = (
        rows[(rows["publisher"] == "publisher1") & (rows["sent_s"] > 10)]
        .sort_values("sent_s")
        .iloc[0]
    )
    rest = 1000 + 54 + 25 - 10 * (20 - first["sent_s"])  # [B] after 10 B/s until 20 s

    assert first["received_s"] == pytest.approx(20 + rest / 1000 + 0.010, abs=0.02)


@both
def test_a_limited_link_is_busy_only_while_the_limit_lasts(fidelity):
    load = run(fidelity, degrade("publisher1", 10, 14, maxRate="10bps"), interval="1s").load
    sending = load[(load["node"] == "publisher1") & (load["kind"] == "sending")]

    # From its first message after 10 s until 14 s.
    assert 3 <= (sending["busy"] * (sending["time_s"] - sending["begin_s"])).sum() <= 4.01


@both
def test_a_ledger_recovers_from_slow_links_when_they_end(fidelity):
    rounds = [
        {
            "label": "a",
            "operation": "CreateAsset",
            "txNumber": 6,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
        }
    ]
    rows = il.run(
        {
            "network": {"fidelity": fidelity},
            "fabric": {"OrdererType": "BFT"},
            "workload": {"rounds": rounds},
            "faults": [degrade("orderer", 1, 3, maxRate="1kbps")],
        }
    ).transactions

    assert set(rows["code"]) == {"VALID"} and rows["latency_s"].max() < 2 + 1


@both
def test_the_share_of_messages_that_need_a_retransmission_is_the_loss(fidelity):
    result = il.run(
        scenario(fidelity, interval="1s")
        .set("traffic.duration", "1000s")
        .set("faults", [degrade("publisher1", 0, 900, loss="10%")])
    )
    rows = result.telemetry.assign(late=lambda table: table["latency_s"] > 0.1)
    hit = (rows["publisher"] == "publisher1") & (rows["sent_s"] < 910)

    assert rows.loc[hit, "late"].mean() == pytest.approx(0.1, abs=0.03)  # three standard deviations
    assert not rows.loc[~hit, "late"].any()


@both
def test_a_connection_recovers_when_a_total_loss_ends(fidelity):
    rows = run(fidelity, degrade("publisher1", 10, 15, loss=1)).telemetry
    held = rows[(rows["publisher"] == "publisher1") & rows["sent_s"].between(10, 15)]

    assert set(rows["outcome"]) == {"ok"}
    # The timeout doubles, so it is at most the time so far.
    assert held["received_s"].between(15, 15 + 5.5).all()


@pytest.mark.long
def test_a_slow_leader_adds_a_round_trip_to_ordering():
    text = """
    fabric: { orderers: 3, BatchSize: { MaxMessageCount: 1 } }
    workload:
      rounds:
        - { label: a, operation: CreateAsset, txDuration: 20,
            rateControl: { type: fixed-rate, opts: { tps: 1 } } }
    """

    def latency(fidelity, *faults):
        made = il.Scenario.parse(text).set("network.fidelity", fidelity).set("faults", list(faults))
        return il.run(made).transactions["latency_s"].median()

    slow = degrade("leader", 0, 100, delay="100ms")
    by_messages = latency("message", slow)

    # To the leader, to the followers and back, and the block on its way out: 4 one-way delays.
    assert by_messages - latency("message") == pytest.approx(4 * 0.1, abs=0.1 / 3)
    assert latency("packet", slow) == pytest.approx(by_messages, rel=0.05)


def test_a_script_degrades_as_the_scenario_does():
    with il.Simulation(scenario("packet")) as simulation:
        simulation.run_until("10s")
        simulation.degrade("office", "20s", delay=0.05, loss="5%", max_rate="1Mbps", others="barn")
        with pytest.raises(ValueError, match="^expected a number from 0 to 1, got '2'"):
            simulation.degrade("broker", loss=2)
        result = simulation.finish()

    expected = run(
        "packet", degrade("office", delay="50ms", loss=0.05, maxRate="1Mbps", **{"from": "barn"})
    )
    assert result.telemetry.equals(expected.telemetry) and result.events.equals(expected.events)


def test_the_delay_can_be_swept(quick):
    swept = scenario("message").set(
        "sweep", {"faults": [[degrade("field", delay=d)] for d in ("100ms", "200ms")]}
    )

    assert list(
        il.sweep(swept, jobs=1).telemetry.groupby("point")["latency_s"].max()
    ) == pytest.approx([0.11, 0.21], abs=1e-3)


@pytest.mark.parametrize(
    "fault, words",
    [
        (degrade("broker"), "expected delay, loss or maxRate with degrade"),
        (degrade("broker", rate="1Mbps"), "rate: expected maxRate with degrade"),
        (degrade("broker", loss=1.5), "loss: expected a number from 0 to 1"),
        (degrade("broker", delay="2h"), "delay: expected a time from 0s to 1h"),
        (degrade("broker", loss=0.1, **{"from": "field"}), "node: expected a site"),
        (degrade("barn", loss=0.1, **{"from": "broker"}), "from: expected another site"),
    ],
)
def test_a_wrong_degradation_is_refused(fault, words):
    with pytest.raises(il.ScenarioError, match=words):
        run("message", fault)


@pytest.mark.parametrize(
    "fields", [{"type": "degrade", "loss": 0.1}, {"type": "freeze"}, {"type": "partition"}]
)
def test_several_cores_refuse_the_faults_of_the_network(fields):
    with pytest.raises(il.ScenarioError, match="expected no faults"):
        il.sweep(scenario("message").set("faults", [{"node": "field", **fields}]), cores=2)
