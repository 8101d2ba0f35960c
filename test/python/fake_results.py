# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Results whose runs are tables that a test wrote, merged as a sweep's are."""

import itertools

import pandas
import yaml

from iotledger._base.points import Point
from iotledger._results import merge
from iotledger._results.result import Result
from iotledger._store import manifest

HEADS = {
    "publishes": "run,node,group,topic,qos,bytes,start_s,latency_s,outcome",
    "devices": "run,time_s,node,group",
    "events": "run,time_s,node,event,detail",
    "resources": "run,time_s,host,node,role,cpu_util,rx_bytes,tx_bytes,"
    "disk_write_bytes,disk_read_bytes,memory_bytes,process_cpu_s",
    "transactions": "run,round,id,client,operation,kind,submit_s,endorsed_s,ordered_s,"
    "committed_s,end_s,latency_s,block,code,envelope_bytes,proposal_bytes,response_bytes",
    "blocks": "run,channel,number,reason,transactions,bytes,cut_s,agreed_s,"
    "first_commit_s,last_commit_s",
    "telemetry": "run,publisher,receiver,topic,qos,bytes,sent_s,received_s,latency_s,outcome",
    "operations": "run,operation,source,target,outcome,start_s,end_s,latency_s,bytes",
    "nodes": "run,role,names,count,key",
    "load": "run,begin_s,time_s,kind,role,node,busy,queue,wait_s",
}


def write_run(folder, run=1, columns="", stored_format=1, **tables):
    """A run of a scenario with devices.

    @param columns that they recorded
    @param stored_format with 1, the migrations supply the description and what HEADS lack
    @param tables rows, without `run`
    """
    folder.mkdir(parents=True, exist_ok=True)
    for name, rows in {
        "publishes": [],
        "devices": [],
        "events": [],
        "resources": [],
        **tables,
    }.items():
        head = HEADS[name] + (f",{columns}" if columns and name == "devices" else "")
        (folder / f"{name}.csv").write_text(
            head + "\n" + "".join(f"{run},{row}\n" for row in rows), encoding="utf-8"
        )
    facts = {
        "format": stored_format,
        "scenario": {},
        "digest": "",
        "run": run,
        "versions": {},
        "profileDigests": {},
        "wallSeconds": 0,
        "peakRssBytes": 0,
        "eventsExecuted": 0,
        "simulatedSeconds": 0,
    }
    manifest.write(folder, facts, manifest.files_in(folder))
    return Result(folder)


def write_sweep(out, axes, repetitions, of_run, stored_as="csv"):
    """@param of_run gives `write_run`'s arguments for the swept values and a run

    @return the result and its tables
    """
    points = [
        Point(number, dict(zip(axes, values)), f"{number:04}", "")
        for number, values in enumerate(itertools.product(*axes.values()), 1)
    ]
    for point, run in itertools.product(points, range(1, repetitions + 1)):
        write_run(out / point.folder / f"run{run}", run, **of_run(*point.values.values(), run))
    text = yaml.safe_dump(
        {"name": "faked", "results": {"format": stored_as}, "sweep": axes}, sort_keys=False
    )
    (out / "scenario.yaml").write_text(text, encoding="utf-8")
    tables = merge.publish(out, points, repetitions, text)
    return Result(out), tables


def backdate(folder, **lacking):
    """Make a run look like one of the first releases. @param lacking columns, by table"""
    for name, columns in lacking.items():
        rows = pandas.read_csv(folder / f"{name}.csv", dtype=str, na_filter=False)
        rows.drop(columns=columns).to_csv(folder / f"{name}.csv", index=False)
    for name in ("nodes", "causes", "faults"):
        (folder / f"{name}.csv").unlink(missing_ok=True)
    facts = {**manifest.load(folder), "format": 1, "versions": {}}
    del facts["profileFacts"]
    manifest.write(folder, facts, set(manifest.files_in(folder)) - {manifest.NAME})


def published(latencies, group="sensor"):
    """Rows of publishes.csv: a number is the latency [s] of a message that went through, a word
    another outcome.
    """
    return [
        f"{group}1,{group},t,1,10,{start}," + (f",{end}" if isinstance(end, str) else f"{end},ok")
        for start, end in enumerate(latencies)
    ]
