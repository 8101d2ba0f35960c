# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Groups, and costs that grow with n, against formulas and together with the other features."""

import pytest

import iotledger as il
from iotledger import _core
from test_authentication import FIDELITIES, costs_of

long = pytest.mark.long
DELAY = 0.02  # [s] of a member's link; the links are so fast that sizes do not matter
POLL = [
    {"from": "leader", "to": "all member", "size": "32B"},
    {"from": "member", "time": "3ms", "to": "leader", "size": "64B"},
    {"from": "leader", "compute": {"puf": "1 per member + 2"}, "to": "all member", "size": "32B"},
]
AGGREGATION = [
    {"from": "all member", "time": "3ms", "to": "leader", "size": "64B"},
    {"from": "leader", "to": "server", "size": "8B + 16B per member"},
    {"from": "server", "time": "1ms per member", "to": "leader", "size": "32B"},
    {"from": "leader", "to": "all member", "size": "32B"},
]


def scenario(steps, members, leaders=1, keys=None, **section):
    parties = {"member": members, "leader": leaders}
    if any(step["from"] == "server" for step in steps):
        parties["server"] = 1
    return {
        "network": {"fidelity": "message", "link": {"rate": "100Gbps", "delay": "20ms"}},
        "crypto.operations": costs_of(steps),
        "authentication": {
            "parties": parties,
            "interval": "1s",
            "duration": "3s",
            "schemes": {"ours": steps},
            **section,
        },
        **(keys or {}),
    }


def run(*arguments, **named):
    return il.run(scenario(*arguments, **named))


@pytest.mark.parametrize("fidelity", ["message", pytest.param("packet", marks=long)])
@pytest.mark.parametrize(
    "section", [{}, {"transport": "tcp", "connection": "open"}, {"transport": "mqtt"}], ids=str
)
def test_members_work_in_parallel_and_the_leader_for_each(fidelity, section):
    keys = {"mqtt.noDelay": True} if section.get("transport") == "mqtt" else {}

    rows = run(POLL, 7, keys={"network.fidelity": fidelity, **keys}, **section).authentications

    computed = 0.003 + (7 + 2) * 0.002
    assert list(rows["node"]) == ["leader1"] * 3
    assert list(rows["compute_s"]) == pytest.approx([computed] * 3)
    # Each of three messages crosses the links of the leader and of a member.
    assert list(rows["latency_s"]) == pytest.approx([computed + 6 * DELAY] * 3, abs=0.001)


def test_messages_to_a_group_leave_one_by_one_and_so_fit_the_leaders_buffer():
    sockets = {"socket-read": "10us", "socket-write": "20us"}

    rows = run(POLL[:2], 1000, keys={"hosts.leader.operations": sockets}).authentications

    computed = 1000 * 20e-6 + 0.003 + 10e-6  # until the last member's answer has been read
    assert list(rows["retransmissions"]) == [0] * 3
    assert list(rows["compute_s"]) == pytest.approx([computed] * 3)
    assert list(rows["latency_s"]) == pytest.approx([computed + 4 * DELAY] * 3, abs=1e-5)


def test_the_leader_waits_for_its_slowest_member():
    keys = {"network.links": [{"nodes": "member5", "delay": "100ms"}]}

    rows = run(POLL, 7, keys=keys).authentications

    expected = 0.003 + 9 * 0.002 + 3 * (DELAY + 0.1)
    assert list(rows["latency_s"]) == pytest.approx([expected] * 3, abs=0.001)


@pytest.mark.parametrize("section", [{}, {"transport": "tcp"}], ids=str)
def test_members_are_assigned_round_robin_and_each_group_has_its_own_n(section):
    result = run(AGGREGATION, 8, leaders=3, keys={"hosts.server.cores": 3}, **section)

    computed = result.authentications.groupby("node")["compute_s"].mean()
    assert dict(computed) == pytest.approx({"leader1": 0.006, "leader2": 0.006, "leader3": 0.005})
    steps = result.scheme_steps
    assert list(steps["messages"]) == [3, 1, 1, 3]
    assert list(steps["bits"]) == [512, 8 * (8 + 3 * 16), 256, 256]


@pytest.mark.parametrize("fidelity", FIDELITIES)
def test_each_member_gets_and_sends_messages_of_its_own(fidelity):
    result = run(AGGREGATION, 5, keys={"network.fidelity": fidelity})

    payload, messages = 5 * 64 + (8 + 5 * 16) + 32 + 5 * 32, 5 + 1 + 1 + 5
    assert result.authentication_bytes["ip_bytes"][0] == 3 * (payload + 28 * messages)


@long
def test_devices_authenticate_singly_or_as_groups_in_one_sweep():
    single = [
        {"from": "member", "to": "leader", "size": "64B"},
        {"from": "leader", "to": "member", "size": "32B"},
    ]
    plant = scenario(AGGREGATION, 6, leaders=2)
    plant["authentication"]["schemes"]["single"] = single

    result = il.sweep(plant, {"scheme": ["ours", "single"]})

    counts = result.authentications.groupby("scheme").size()
    assert dict(counts) == {"ours": 2 * 3, "single": 6 * 3}
    assert "a whole group in ours, but a single device in single" in " ".join(
        result.answer.warnings
    )


def test_without_a_group_n_is_the_number_of_all_nodes():
    search = [
        {"from": "member", "to": "leader", "size": "64B"},
        {"from": "leader", "compute": {"puf": "1 per member - 1"}, "to": "member", "size": "8B"},
    ]

    result = run(search, 40, keys={"hosts.leader.cores": 40})

    assert list(result.authentications["compute_s"]) == pytest.approx([39 * 0.002] * 120)
    assert list(result.scheme_operations[["count", "count_per_n"]].iloc[0]) == [39, 1]


@pytest.mark.parametrize("steps", [POLL[:2], AGGREGATION], ids=["poll", "aggregation"])
def test_a_loss_is_repaired_for_the_affected_members_only(steps):
    keys = {"network.links": [{"nodes": "member1", "loss": 0.3}]}
    section = {"duration": "40s", "udp": {"retransmissions": 12}, "timeout": "3h"}

    result = run(steps, 20, keys=keys, **section)

    rows = result.authentications
    assert set(rows["outcome"]) == {"ok"} and rows["retransmissions"].sum() > 10
    received = result.resources.set_index("node").loc["member2", "rx_bytes"]
    assert received == 40 * (32 + 28 + 2)


def test_members_that_overflow_the_buffer_together_get_through_in_another_order():
    keys = {"hosts.leader.operations": {"socket-read": "5us"}}

    rows = run(AGGREGATION, 300, keys=keys, duration="1s").authentications

    assert list(rows["outcome"]) == ["ok"] and rows["missing_datagrams"][0] >= 300 - 257


def test_a_crashed_member_fails_its_own_group_only():
    keys = {"faults": [{"type": "crash", "node": "member4", "at": "0s"}]}

    rows = run(POLL, 6, leaders=2, keys=keys).authentications

    assert set(zip(rows["node"], rows["outcome"])) == {("leader1", "ok"), ("leader2", "no answer")}


def test_ten_times_the_members_take_ten_times_the_events(tmp_path):
    # Each member also works for all others, as in the key agreement of Burmester and Desmedt.
    steps = [POLL[0], {**POLL[1], "compute": {"sha-256": "1 per member"}}, POLL[2]]
    keys = {"authentication.udp.receiveBuffer": "40MB", "crypto.operations.puf": "1us"}

    events = []
    for members in (20, 200):
        il.run(scenario(steps, members, keys=keys), out=tmp_path / str(members))
        events.append(il.Result(tmp_path / str(members)).manifest["eventsExecuted"])

    assert 5 < events[1] / events[0] <= 10


def replaced(steps, place, **fields):
    return [{**step, **fields} if number == place else step for number, step in enumerate(steps)]


@pytest.mark.parametrize(
    "steps, leaders, words",
    [
        (replaced(POLL, 2, to="member"), 1, ["ours[2].to", "expected all member"]),
        (replaced(AGGREGATION, 0, **{"from": "member"}), 1, ["ours[0].from", "all member"]),
        (replaced(AGGREGATION, 1, to="all server"), 1, ["ours[1].to", "only one"]),
        (replaced(POLL, 1, time="1ms per leader"), 1, ["ours[1].time", "per member"]),
        (replaced(POLL, 1, time="1ms per membr"), 1, ["ours[1].time", "membr"]),
        (replaced(POLL, 2, compute={"puf": "n"}), 1, ["compute.puf", "per PARTY"]),
        (replaced(POLL, 2, compute={"puf": "1 per member - 2"}), 1, ["not negative"]),
        (replaced(POLL, 2, compute={"puf": "1 per member +"}), 1, ["compute.puf"]),
        (replaced(POLL, 0, size="20KB per member"), 1, ["ours[0].size", "65507B"]),
        (replaced(POLL, 0, size="1MB per member"), 1, ["ours[0].size", "n = 4"]),
        (replaced(POLL, 0, to="all"), 1, ["ours[0].to", "all and its party"]),
        (replaced(POLL, 0, to="all members"), 1, ["did you mean 'all member'"]),
        ([{"from": "all member", "time": "1ms"}], 1, ["ours[0].to"]),
        (POLL, 5, ["parties.member", "at least 5"]),
    ],
)
def test_a_wrong_group_is_refused_with_its_step(steps, leaders, words):
    with pytest.raises(_core.ScenarioError) as refusal:
        run(steps, 4, leaders)

    assert all(word in str(refusal.value) for word in words), refusal.value


def test_all_and_ledger_are_names_of_parties():
    steps = [
        {"from": "ledger", "to": "all all", "size": "8B"},
        {"from": "all", "time": "1ms per all", "to": "ledger", "size": "8B"},
    ]
    plant = scenario(steps, 1, parties={"ledger": 1, "all": 4})

    assert list(il.run(plant).authentications["compute_s"]) == pytest.approx([0.004] * 3)


@long
def test_find_gives_the_largest_group_and_a_trace_its_critical_path(tmp_path):
    plant = scenario(POLL, 10)

    limit = il.find(plant, "parties.member", "max latency < 328ms", advice=False)
    trace = il.trace(il.sweep(plant, out=tmp_path))

    assert 95 <= limit.value <= (328 - 6 * 20 - 3) // 2 - 2
    times = trace.spans.groupby("kind")["duration_s"].sum()
    assert times["computation"] == pytest.approx(0.003 + 12 * 0.002)
    assert times["propagation"] == pytest.approx(6 * DELAY, abs=0.001)
