# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`fabric.startDate` sets all clocks of a ledger, so that certificates and timestamps fit each
other.
"""

import pandas as pd
import pytest

import iotledger as il
from iotledger import cli

SCENARIO = """
network: { fidelity: message, transport: tls }
fabric: { startDate: %s, organizations: 2, orderers: 1, BatchTimeout: 100ms }
workload:
  sdk: %s
  operations: { tell: { function: tell, arguments: ["${time}"] } }
  rounds:
    - { label: r, operation: tell, txNumber: 1,
        rateControl: { type: fixed-rate, opts: { tps: 1 } } }
"""
SEEN = []


class Clock:
    def tell(self, state, time: str):
        SEEN.append((pd.Timestamp(time), state.timestamp))
        state["time"] = time


@pytest.mark.parametrize(
    "written, meant, sdk",
    [
        (
            "2060-02-29",
            "2060-02-29T00:00Z",
            "fabric-gateway",
        ),  # certificates of the default date have expired by then
        ("1999-12-31 23:59", "1999-12-31T23:59Z", "fabric-network"),
        ("2027-03-01T08:30:15.25-05:30", "2027-03-01T14:00:15Z", "fabric-gateway"),
    ],
)
def test_timestamps_and_the_placeholder_count_from_the_date(tmp_path, written, meant, sdk):
    (tmp_path / "s.yaml").write_text(SCENARIO % (written, sdk))
    SEEN.clear()
    (row,) = il.run(
        il.Scenario.load(tmp_path / "s.yaml").set("fabric.chaincode", Clock)
    ).transactions.to_dict("records")

    start = pd.Timestamp(meant).timestamp()
    assert row["code"] == "VALID" and len(SEEN) == 2
    assert [SEEN[0][0].timestamp() - start, SEEN[0][1] - start] == pytest.approx(
        [row["submit_s"]] * 2, abs=0.05
    )


@pytest.mark.long
@pytest.mark.newest
def test_dates_are_texts_in_stored_results_and_can_be_swept(tmp_path, capsys):
    (tmp_path / "s.yaml").write_text(
        "network: { fidelity: message }\n"
        "fabric: { organizations: 1, orderers: 1, chaincode: key-value }\n"
        "workload:\n  operations: { put: { function: Put, arguments: [2024-01-01, a] } }\n"
        "  rounds: [{ label: r, operation: put, txNumber: 1, "
        "rateControl: { type: fixed-rate, opts: { tps: 1 } } }]\n"
        "sweep: { fabric.startDate: [2027-03-01, 2028-03-01T10:00:00Z] }\n"
    )
    command = ["run", str(tmp_path / "s.yaml"), "--out", str(tmp_path / "out"), "--jobs", "1"]

    assert [cli.main(command), cli.main([*command, "--set", "fabric.orderers=3"])] == [
        0,
        2,
    ], capsys.readouterr()
    assert list(il.Result(tmp_path / "out").transactions["code"]) == ["VALID"] * 2


@pytest.mark.parametrize(
    "scenario, date",
    [
        *(
            ("fabric-quickstart", date)
            for date in (
                "now",
                "2027-02-29",
                "2027-13-01",
                "2027-01-01T24:00",
                "01/02/2027",
                "1970-01-01",
                "2101-01-01",
            )
        ),
        ("platform", "2027-01-01"),
    ],
)
def test_other_dates_are_refused_in_one_line(scenario, date, capsys):
    assert cli.main(["run", scenario, "--set", f"fabric.startDate={date}"]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert "fabric.startDate: expected" in line
