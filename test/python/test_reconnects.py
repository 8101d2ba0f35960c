# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which clients an outage of a broker affects, and that many outages take linear time."""

import math
import random

import pandas as pd
import pytest

import iotledger as il
from iotledger._subjects import reconnects

BROKERS = {"broker": ""}


def events_of(rows):
    return pd.DataFrame(sorted(rows), columns=["time_s", "node", "event", "peer"])


def outages(count):
    rows = []
    for number in range(count):
        rows.append((10.0 * number, "broker", "crash", ""))
        rows.append((10.0 * number + 0.5, "meter1", reconnects.LOST, "broker"))
        rows.append((10.0 * number + 1, "broker", "restart", ""))
        rows.append((10.0 * number + 3, "meter1", reconnects.RESTORED, "broker"))
    return events_of(rows)


def test_the_tables_that_are_made_are_as_many_for_any_number_of_outages(monkeypatch):
    few, many = outages(2), outages(200)
    made = []
    finalize = pd.DataFrame.__finalize__

    def count(table, *arguments, **options):
        made.append(len(table))
        return finalize(table, *arguments, **options)

    monkeypatch.setattr(pd.DataFrame, "__finalize__", count)
    reconnects.waits(few, BROKERS)
    for_few = len(made)
    waits = reconnects.waits(many, BROKERS)

    assert len(made) == 2 * for_few
    assert list(waits["wait"]) == [2] * 200


@pytest.mark.parametrize("seed", range(10))
def test_an_outage_has_the_first_gap_of_each_client_that_overlaps_it(seed):
    chance = random.Random(seed)
    times = sorted(chance.sample(range(900), 2 * chance.randrange(6)))
    rows = [(time, "broker", "link-down", "") for time in times[::2]]
    rows += [(time, "broker", "link-down-ended", "") for time in times[1::2]]
    gaps = {}
    for client in ("a", "b", "c"):
        moments = sorted(chance.sample(range(900), chance.randrange(9)))
        rows += [(time, client, reconnects.LOST, "broker") for time in moments[::2]]
        rows += [(time, client, reconnects.RESTORED, "broker") for time in moments[1::2]]
        gaps[client] = list(zip(moments[::2], [*moments[1::2], math.inf]))
    expected = set()
    for ended, following in zip(times[1::2], [*times[2::2], math.inf]):
        horizon = min(following, ended + reconnects.LONGEST_BACKOFF)
        for client, of_client in gaps.items():
            ends = [end for begin, end in of_client if begin < horizon and end >= ended]
            if ends:
                expected.add((ended, ends[0] - ended, client))

    waits = reconnects.waits(events_of(rows), BROKERS).fillna(math.inf)

    assert sorted(waits.itertuples(index=False, name=None)) == sorted(expected)


@pytest.mark.parametrize("role, points", [("broker", [1]), ("meter", [])])
def test_a_broker_is_known_by_its_role_and_not_by_its_name(role, points, monkeypatch):
    traffic = {"duration": "10s", "publishers": {"count": 1}}
    fault = {"type": "crash", "node": "broker", "at": "2s", "until": "3s"}
    result = il.run({"network.fidelity": "message", "traffic": traffic, "faults": [fault]})
    tables = result._tables()
    monkeypatch.setattr(type(tables), "nodes", tables.nodes.replace({"role": {"broker": role}}))

    found = reconnects._of_points.__wrapped__(tables)

    assert [point for point, _, _ in found] == points
