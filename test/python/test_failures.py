# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What is told of what failed, and when nothing worked, by hand-made tables."""

import pytest
from iotledger._base.points import Point, yaml_value
from iotledger._store import manifest
from iotledger._subjects.requests import REQUEST_STEPS
from iotledger._subjects.tables import Tables
from iotledger._subjects import failures

HEADS = {"telemetry": "publisher,sent_s,latency_s,outcome",
         "requests": f"application,start_s,{','.join(REQUEST_STEPS.values())},latency_s,outcome,code",
         "streams": "viewer,start_s,token_s,connected_s,shown_s,end_s,latency_s,behind_s,stalls,stalled_s,bytes,"
                    "outcome,detail",
         "transactions": "round,client,operation,kind,code,submit_s,endorsed_s,ordered_s,committed_s,end_s,latency_s,"
                         "envelope_bytes",
         "operations": "operation,source,target,outcome,start_s,end_s,latency_s,keygen_s,crypto_s,network_s,broker_s,"
                       "device_s,bytes",
         "events": "time_s,node,event,detail"}
SCENARIO = """
keyVerification: {rounds: 2}
fabric: {organizations: [{name: Org1}, {name: Org2}, {name: Org3}]}
platform:
  providers: {services: [lamp]}
  applications: [{count: 6, service: lamp}, {count: 2, service: lamp, organization: Org1}, {count: 4, service: lamp}]
workload: {clients: 3}
"""
POINT = Point(1, {}, "0001", SCENARIO)


def tables_of(folder, **rows_of):
    """Merged tables of one run, of rows given as dictionaries by table."""
    for name, rows in rows_of.items():
        columns = HEADS[name].split(",")
        lines = [",".join(["1", "1", *(str(row.get(column, "")) for column in columns)]) for row in rows]
        (folder / f"{name}.csv").write_text("\n".join([f"point,run,{HEADS[name]}", *lines, ""]), encoding="utf-8")
    manifest.write(folder, {"format": 1, "scenario": yaml_value(SCENARIO)}, [])  # the migrations describe its nodes
    return Tables(folder, [POINT])


def ended(**cells):
    """A row whose times matter to nobody."""
    return {"start_s": 1, "submit_s": 1, "sent_s": 1, "end_s": 2, "latency_s": 1, **cells}


def test_failures_are_told_by_code_and_whom_they_hit(tmp_path, capsys):
    rows = [ended(application=f"application{number}", outcome="ok", code=0) for number in range(1, 13)]
    rows += [ended(application=f"application{number}", outcome="failed", code="UNAVAILABLE")
             for number in (3, 6, 12) for _ in range(5)]
    rows += [ended(application=f"application{number}", outcome="timeout") for number in (2, 7, 1, 10)]
    rows += [ended(application="application8", outcome="refused", code=3)]
    sent = [ended(round="load", client="client2", kind="write", code="MVCC_READ_CONFLICT")] * 2
    tables = tables_of(tmp_path, requests=rows, transactions=sent)
    failures.print_failures(tables)
    assert "  15 UNAVAILABLE: application3, 6, 12 of Org3 (requests)\n" in capsys.readouterr().out
    assert failures.rows_of(tables, 10) == [
        ["requests", "UNAVAILABLE", "application3, 6, 12 of Org3", "15"],
        ["requests", "timeout", "application1, 2, 7 …", "4"],
        ["transactions of load", "MVCC_READ_CONFLICT", "client2 of Org2", "2"],
        ["requests", "refused 3", "application8 of Org1", "1"]]


LOST = {"telemetry": [ended(publisher="sensor1", outcome="lost")] * 5}
UNDONE = {"requests": [ended(outcome="failed", code="UNAVAILABLE"), ended(outcome="timeout")]}
DENIED = {"streams": [ended(outcome="denied", detail="no token")]}
REGISTERED = ended(round="platform", kind="write", code="VALID")
GIVEN_UP = {"events": [{"time_s": 3, "node": "orderer1", "event": "leader-elected", "detail": "mychannel term 2"},
                       {"time_s": 9, "node": "run", "event": "given-up", "detail": "waited for sensor1"}]}


@pytest.mark.parametrize("tables, line", [
    (LOST, "none of 5 messages arrived: 5 lost"),
    ({**LOST, **GIVEN_UP}, "none of 5 messages arrived: 5 lost (given-up: waited for sensor1)"),
    ({"telemetry": [*LOST["telemetry"], ended(outcome="ok")]}, None),
    (UNDONE, "none of 2 requests succeeded: 1 UNAVAILABLE, 1 timeout"),
    (DENIED, "no viewing completed: 1 denied no token"),
    ({**UNDONE, "transactions": [REGISTERED]}, "none of 2 requests succeeded: 1 UNAVAILABLE, 1 timeout"),
    ({**UNDONE, "transactions": [REGISTERED, ended(round="load", kind="write", code="VALID")]}, None),
    ({**UNDONE, **LOST}, "none of 5 messages arrived: 5 lost; none of 2 requests succeeded: 1 UNAVAILABLE, 1 timeout"),
    ({"operations": []}, "no verification began"), ({"transactions": [REGISTERED]}, None), ({"telemetry": []}, None), ({"transactions": []}, "no transaction was sent")])
def test_nothing_worked_if_all_that_was_wanted_failed(tmp_path, tables, line):
    assert failures.find(tables_of(tmp_path, **tables)) == ({1: line} if line else {})
