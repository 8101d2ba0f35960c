# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Clients that come back to a broker at once, against formulas and against a recording of
mosquitto.
"""

import math
import re

import numpy as np
import pandas
import pytest

import iotledger as il
from iotledger._base.points import Point
from iotledger._subjects import reconnects
from iotledger._subjects.tables import Tables
from iotledger._wording import report
from iotledger.reproduce import storm

pytestmark = pytest.mark.long

DELAY = 0.005  # [s] of every client's link
BACK = 1 + 5 * DELAY  # [s] the reset, mqtt.reconnectDelay, SYN and its answer, CONNECT and CONNACK
SIGNATURE = 898.49e-6  # [s] with RSA-2048, profiles/x86-server.yaml
RSA = {"network.transport": "tls", "network.tls.certificate": "rsa-2048"}
PLANT = il.Scenario.parse(
    """
name: plant
network: { fidelity: message, link: { delay: 5ms }, links: [{ nodes: subscriber1, delay: 5ms }] }
mqtt: { reconnectJitter: 0s }
traffic: { duration: 60s, startSpread: 5s, patience: 10s, publishers: { interval: 1000h } }
faults: [ { type: restart, node: broker, at: 40s } ]
"""
)
by_both = pytest.mark.parametrize("fidelity", ["message", "packet"])


def events_of(clients, *settings):
    return il.run(storm.changed(PLANT, {"traffic.publishers.count": clients - 1}, *settings)).events


def waits_of(clients, *settings):
    """In order [s]. All have to be served."""
    bridged = {f"broker{number}": "broker" for number in range(1, 5)}
    waits = reconnects.waits(events_of(clients, *settings), {**storm.BROKERS, **bridged})["wait"]
    assert waits.count() == len(waits) == clients
    return np.sort(waits)


def crash(node="broker", at="40s", until="41s"):
    return {"type": "crash", "node": node, "at": at, "until": until}


@by_both
def test_one_server_takes_as_long_as_the_work_for_all(fidelity):
    waits = waits_of(50, {"network.fidelity": fidelity, "mqtt.connectCost": "10ms"})
    work = 0.010 + 86.7e-6  # with cpu.connect of the default profile
    assert waits == pytest.approx(BACK + work * np.arange(1, 51), abs=0.002)


def test_the_random_part_is_uniform_and_the_same_in_each_run():
    waits = waits_of(400, {"mqtt.reconnectJitter": "10s"})
    distance = np.abs((waits - BACK) / 10 - (np.arange(400) + 0.5) / 400).max()
    assert distance < 1.63 / 400**0.5  # Kolmogorov and Smirnov, 1 %
    assert list(waits) == list(waits_of(400, {"mqtt.reconnectJitter": "10s"}))


def test_each_attempt_has_a_random_part_of_its_own_which_is_not_doubled():
    """The attempts after 1 s and 3 s fail. The third is after 7 s and three draws, with variance
    1/12 each.
    """
    waits = waits_of(400, {"mqtt.reconnectJitter": "1s", "faults": [crash(until="46s")]})
    late = waits - BACK - 4 * DELAY  # Two are refused, and the third is 1 s after the restart.
    assert late.mean() == pytest.approx(1.5, abs=0.08)
    assert late.var() == pytest.approx(3 / 12, rel=0.2)


@by_both
def test_a_full_backlog_lets_clients_in_by_waves_of_retransmissions(fidelity):
    """A wave takes 0.1 s to accept. The next comes with TCP's probe, then its time-out, then twice
    that.
    """
    waits = (
        waits_of(
            350, {"network.fidelity": fidelity, "mqtt.listenBacklog": 100, "mqtt.acceptCost": "1ms"}
        )
        - BACK
    )
    timeout = 2 * DELAY + 0.2
    waves, _ = np.histogram(waits, [0, timeout, 2 * timeout, 4 * timeout, 5 * timeout])
    assert waves[0] == storm.read_recorded()["median"]["tcp", "queued"]
    assert 101 <= waves[1] <= 105 and 101 <= waves[2] <= 109  # Each timer is up to 4 ms late.
    assert waves.sum() == 350 and not any((3 * timeout < waits) & (waits < 4 * timeout))


@by_both
def test_a_syn_that_finds_the_backlog_full_comes_again_each_second(fidelity):
    """Two near clients fill it from 15 ms to 2.5 s. The far one's SYNs arrive at 0.1, 1.1, 2.1 and
    3.1 s.
    """
    events = events_of(
        3,
        {"network.fidelity": fidelity},
        {
            "faults": [],
            "traffic.startSpread": "0s",
            "mqtt.pacedStart": False,
            "mqtt.listenBacklog": 1,
            "mqtt.acceptCost": "2.5s",
            "network.links": [{"nodes": "publisher2", "delay": "100ms"}],
        },
    )
    assert list(events["detail"]) == ["3 dropped, 3 of them SYNs"]


@by_both
@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_all_are_served_although_the_broker_and_clients_crash_in_the_storm(fidelity, transport):
    faults = [
        {"type": "restart", "node": "broker", "at": "40s"},
        crash("publisher1*", "41.05s", "42s"),
        crash(at="41.1s", until="41.5s"),
    ]
    waits = reconnects.waits(
        events_of(
            40,
            {
                "network.fidelity": fidelity,
                "network.transport": transport,
                "mqtt.listenBacklog": 5,
                "mqtt.acceptCost": "20ms",
                "faults": faults,
            },
        ),
        storm.BROKERS,
    )
    assert list(waits.groupby("ended")["wait"].count()) == [40, 40]


def test_a_client_gives_up_a_handshake_that_has_no_answer_for_its_keep_alive():
    """Paho uses the keep-alive as its socket's timeout too. The broker accepts only after 30 s."""
    events = events_of(
        2,
        {
            "network.transport": "tls",
            "faults": [],
            "traffic.startSpread": "0s",
            "mqtt.keepAlive": "8s",
            "mqtt.listenBacklog": 100,
            "mqtt.acceptCost": "30s",
        },
    )
    lost = events[events["event"] == "connection-lost"]
    assert list(lost["detail"]) == ["broker: no answer in the handshake of TLS"] * 2
    assert list(lost["time_s"]) == pytest.approx([2 * DELAY + 8] * 2, abs=0.001)


@pytest.mark.parametrize("execution", ["modelled", "real"])
def test_tickets_save_the_signature_only_if_their_key_outlasts_the_crash(execution):
    def last(*settings):
        return waits_of(
            40, RSA, {"crypto.execution": execution, "hosts.broker.speed": 0.1}, *settings
        )[-1]

    full, signatures = last(), 40 * SIGNATURE / 0.1
    assert storm.read_recorded()["most"]["rsa-2048 with tickets", "resumed-after-restart"] == 0
    assert last({"network.tls.resumption": True}) == pytest.approx(full, abs=0.1 * signatures)
    assert full - last(storm.TICKETS) == pytest.approx(signatures, rel=0.15)


def test_a_client_that_crashes_loses_its_tickets_whatever_the_key():
    def served(*settings):
        events = events_of(
            2, RSA, {"hosts.broker.speed": 0.001, "faults": [crash("publisher1")]}, *settings
        )
        return events["time_s"][events["event"] == "connection-restored"].max()

    assert served(storm.TICKETS) == pytest.approx(served(), abs=0.5 * SIGNATURE / 0.001)


def test_four_threads_or_brokers_share_the_handshakes():
    threads = {"mqtt.threads": 4, "hosts.broker.cores": 4}
    brokers = {"mqtt.bridgedBrokers": 4, "faults": [{**storm.RESTART, "node": "broker*"}]}
    slow = {"hosts.broker.speed": 0.05, "mqtt.noDelay": True}
    single, *shared = (
        waits_of(100, RSA, slow, settings)[-1] - BACK for settings in ({}, threads, brokers)
    )
    assert shared == pytest.approx([single / 4] * 2, rel=0.1)


def test_the_brokers_work_and_its_storm_are_those_of_mosquitto():
    rows = {(row.condition, row.item): row for row in storm.compare()}
    for key in [
        ("ecdsa-p256", "cpu"),
        ("ecdsa-p256", "left"),
        ("ecdsa-p256 with tickets", "cpu"),
        ("rsa-2048", "cpu"),
        ("rsa-2048", "left"),
        ("rsa-2048 with tickets", "cpu"),
        ("ecdsa-p256", "last"),
        ("rsa-2048", "last"),
    ]:
        assert rows[key].holds, rows[key]


def test_every_remedy_runs_and_persistent_sessions_lose_no_reading(tmp_path):
    # RSA's keys take longer to make than the run.
    small = {
        "traffic.publishers.count": 20,
        "traffic.publishers.interval": "10s",
        "traffic.duration": "3min",
        "network.tls.certificate": "ecdsa-p256",
    }
    table = storm.try_remedies(tmp_path, 1, small).set_index("remedy")
    assert list(table.index) == list(storm.REMEDIES) and "never" not in table.to_numpy()
    assert table["readings lost"]["persistent sessions"] == "0"
    # They are back after 31 s.
    assert int(table["readings lost"]["none"]) == pytest.approx(20 * 31 / 10, abs=5)


EVENTS = """point,run,time_s,node,event,peer,count,cause
1,1,5,a,connection-lost,broker,,reset
1,1,6,a,connection-restored,broker,,
1,1,10,broker,crash,,,
1,1,10,broker,link-down,,,
1,1,10.1,a,connection-lost,broker,,reset
1,1,11,c,connection-lost,broker1,,reset
1,1,20,broker,restart,,,
1,1,30,broker,link-down-ended,,,
1,1,31,a,connection-restored,broker,,
1,1,200,b,connection-lost,broker,,reset
1,1,203,b,connection-restored,broker,,
1,1,300,a,connection-lost,broker,,reset
1,1,900,broker,backlog-overflow,,1500,
2,1,10,broker,link-down,,,
2,1,15,a,connection-lost,broker,,timed out
2,1,15,b,connection-lost,broker,,timed out
2,1,16,broker,connection-lost,a,,silent beyond the keep-alive
2,1,20,broker,link-down-ended,,,
2,1,24,a,connection-restored,broker,,
2,1,500,c,connection-lost,broker,,timed out
3,1,10,broker,crash,,,
3,1,10.1,a,connection-lost,broker,,reset
"""


def test_summary_report_and_terminal_count_the_clients_that_an_outage_hit(tmp_path, capsys):
    points = [Point(number, {"seed": str(number)}, f"000{number}", "") for number in (1, 2, 3)]
    (tmp_path / "events.csv").write_text(EVENTS, encoding="utf-8")
    brokers = "".join(f"{point},1,broker,broker,1\n" for point in (1, 2, 3))
    (tmp_path / "nodes.csv").write_text(f"point,run,role,names,count\n{brokers}", encoding="utf-8")
    report.build(tmp_path, points, 1, "name: x\n")

    summary = pandas.read_csv(tmp_path / "summary.csv").set_index(["point", "quantity"])
    assert summary["mean"].to_dict() == {
        (1, "reconnect.wait"): (1 + 173) / 2,
        (1, "reconnect.success"): 1,
        (1, "reconnect.clients"): 2,
        (1, "reconnect.last"): 173,
        (1, "reconnect.dropped"): 1500,
        (2, "reconnect.wait"): math.inf,
        (2, "reconnect.last"): math.inf,
        (2, "reconnect.success"): 0.5,
        (2, "reconnect.clients"): 2,
        (2, "reconnect.dropped"): 0,
        (3, "reconnect.wait"): math.inf,  # the outage never ends
        (3, "reconnect.success"): 0,
        (3, "reconnect.clients"): 1,
        (3, "reconnect.last"): math.inf,
        (3, "reconnect.dropped"): 0,
    }
    page = (tmp_path / "report.html").read_text(encoding="utf-8")
    assert ">173 s</td>" in page
    assert ">1 of 2 never reconnected</td>" in page
    assert "Clients reconnected after" in page
    report.print_summary(Tables(tmp_path, points))
    assert re.search(r" 2 .* 87.0 s .* 173 s .* 1,500", capsys.readouterr().out)
