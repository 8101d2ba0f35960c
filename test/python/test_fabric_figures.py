# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The comparison with the figures of the IoT service platform's paper."""

import io
import math

import pandas as pd
import pytest
from iotledger.reproduce import fabric, fabric_page, fabric_rules, fabric_runs
from iotledger.reproduce.comparison import write_csv
from iotledger.reproduce.fabric_runs import Measured

BATCHES = [0.125, 0.25, 0.5, 1.0, 2.0, 4.0, 8.0]
TIMEOUTS = [0.5, 1.0, 2.0, 4.0, 8.0]
POINTS = ([(batch, 2.0, 10.0) for batch in BATCHES]
          + [(2.0, timeout, 10.0) for timeout in TIMEOUTS if timeout != 2.0] + [(2.0, 2.0, 2000.0)])
HOSTS = [("orderer1", "orderer"), ("orderer2", "orderer"), ("peer1.org1", "peer")]


def make(throughput=lambda name, batch, timeout, connections: 1.0, latency=None,
         used=lambda column, name, role, batch, timeout, connections: 1.0):
    """What was measured if it were given by formulas of the point."""
    rounds, hosts = [], []
    for point in POINTS:
        place = dict(zip(fabric_runs.KEYS, point))
        for name in (*fabric_runs.READS, *fabric_runs.WRITES):
            speed = throughput(name, *point)
            delay = (latency or throughput)(name, *point)
            rounds.append({**place, "round": name, "throughput": speed, "latency": delay,
                           "duration": 2000 / speed, "in_flight": speed * delay})
            hosts += [{**place, "round": name, "host": host, "role": role,
                       **{column: used(column, name, role, *point)
                          for column in ("cpu", "memory", *fabric_runs.BYTES)}}
                      for host, role in HOSTS]
    return Measured(pd.DataFrame(rounds), pd.DataFrame(hosts))


def find(measured, figure, item, published):
    """The finding of one line."""
    lines = fabric_rules.read_published()
    line = lines[(lines["figure"] == figure) & (lines["item"] == item)
                 & (lines["published"] == published)]
    assert len(line) == 1
    return fabric_rules.compare(line, measured)[0]


def test_every_published_line_can_be_judged():
    lines = fabric_rules.read_published()

    findings = fabric_rules.compare(lines, make())

    assert len(findings) == len(lines)
    # Figures 11 and 12 share their lines; the abstract repeats figure 16.
    assert set(lines["figure"]) == {"9", "10", "11 and 12", "abstract",
                                    *(str(number) for number in range(13, 21))}
    assert all((line.published in fabric_rules.WORDS) != bool(line.unit)
               for line in lines.itertuples())


@pytest.mark.parametrize("published, simulated, error", [
    ("100", 110, 10), ("100", 80, -20), ("-30", -36, -20),
    ("40 to 50", 45, 0), ("40 to 50", 55, 10), ("40 to 50", 30, -25), ("-6 to -5", -3, 40),
    ("at most 12.5", 3, 0), ("at most 12.5", 15, 20)])
def test_the_error_is_that_from_the_nearest_published_value(published, simulated, error):
    assert fabric_rules.error_percent(published, simulated) == pytest.approx(error)


@pytest.mark.parametrize("value, holds", [(81, True), (119, True), (79, False), (121, False)])
def test_a_number_holds_within_twenty_percent(value, holds):
    row = find(make(lambda name, batch, *_: value if batch < 0.2 else 1.0), "10", "write throughput",
               "100")

    assert row.holds is holds
    assert row.error_percent == pytest.approx(value - 100)


def test_a_latency_that_is_the_timeout_and_something_increases_linearly():
    row = find(make(latency=lambda name, batch, timeout, _: 0.5 + timeout), "16", "write latency",
               "linear increase")

    assert row.holds
    assert row.simulated.endswith("R² 1.000")


@pytest.mark.parametrize("latency", [lambda timeout: 3.0, lambda timeout: 9 - timeout,
                                     lambda timeout: math.log(1 + 10 * timeout)])
def test_other_latencies_do_not_increase_linearly(latency):
    measured = make(latency=lambda name, batch, timeout, _: latency(timeout))

    assert not find(measured, "16", "write latency", "linear increase").holds


def test_what_varies_without_a_trend_is_unchanged_and_what_climbs_is_not():
    wave = make(lambda name, batch, *_: 800 + (40 if BATCHES.index(batch) % 2 else -40))
    climb = make(lambda name, batch, *_: 800 + 20 * BATCHES.index(batch))

    assert find(wave, "9", "read throughput", "unchanged").holds
    assert not find(climb, "9", "read throughput", "unchanged").holds


def test_what_is_never_used_is_unchanged():
    measured = make(used=lambda *_: 0.0)

    assert find(measured, "17", "disk written", "unchanged").holds


def test_words_have_to_be_true_of_both_roles():
    measured = make(used=lambda column, name, role, batch, *_:
                    1 / (1 + batch) if role == "peer" else 1.0)

    row = find(measured, "14", "CPU", "falls")

    assert not row.holds
    assert row.simulated.startswith("orderer +0 %, peer -")


def test_only_points_with_few_connections_are_in_a_sweep():
    measured = make(lambda name, batch, timeout, connections: 800 if connections == 10 else 1.0)

    assert find(measured, "9", "read throughput", "800").error_percent == 0


def test_a_round_is_measured_as_caliper_does():
    """doc/workload.rst: throughput counts failures, from the first create to the last finish; latency
    does not."""
    found = fabric_runs.measure_rounds(pd.DataFrame({
        "round": ["a", "a", "b"], "submit_s": [1.0, 2.0, 10.0], "end_s": [3.0, 5.0, 11.0],
        "latency_s": [2.0, 3.0, 1.0], "code": ["VALID", "MVCC_READ_CONFLICT", "OK"]}))

    assert list(found["throughput"]) == [2 / 4, 1.0]
    assert list(found["latency"]) == [2.0, 1.0]


def test_a_machine_uses_what_all_its_programs_do_in_the_round():
    columns = ["time_s", "host", "node", "role", "cpu_util", "rx_bytes", "tx_bytes",
               "disk_write_bytes", "disk_read_bytes", "memory_bytes"]
    rows = [(time, "peer1", "peer1", role, 0.5 if time > 1 else 0.0, 0, sent, 0, 0, 3e6)
            for time in (1.0, 2.0, 3.0) for role, sent in (("peer", 1e6), ("chaincode", 2e6))]
    rounds = pd.DataFrame({"round": ["a"], "begin": [1.5], "end": [3.0], "duration": [1.5]})

    found = fabric_runs.measure_hosts(pd.DataFrame(rows, columns=columns), rounds).iloc[0]

    assert (found["host"], found["role"]) == ("peer1", "peer")
    assert found["sent"] == pytest.approx(1.5 * 3)  # MB
    assert found["cpu"] == pytest.approx(50)
    assert found["memory"] == pytest.approx(6)


@pytest.mark.long
def test_each_point_is_simulated_once():
    points = fabric_runs.make_points()

    assert len({point.yaml for point in points}) == len(points) == 7 + 5 - 1 + 1
    assert len({point.folder for point in points}) == len(points)


@pytest.mark.long
def test_long_lists_are_queried_by_the_base_alone():
    listing = [point.values for point in fabric_runs.make_points() if "query all requests" in point.yaml]

    assert listing == [{name: str(value) for name, value in fabric_runs.BASE.items()}]


def test_points_are_compared_by_the_operations_that_all_of_them_have():
    found = make(lambda name, batch, timeout, connections: {"request": 30, "respond": 90}.get(name, 50)
                 * (0.7 if connections > 10 else 1))
    left_out = (found.rounds["connections"] > 10) & ~found.rounds["round"].isin(["request"])

    row = find(Measured(found.rounds[~left_out], found.hosts), "19", "change of write throughput", "-30")

    assert row.error_percent == pytest.approx(0)


def test_comparison_csv_has_a_line_for_each_finding(tmp_path):
    findings = fabric_rules.compare(fabric_rules.read_published(), make())

    write_csv(findings, tmp_path / "comparison.csv")

    table = pd.read_csv(tmp_path / "comparison.csv")
    assert len(table) == len(findings)
    assert (table["holds"] == "yes").sum() == sum(finding.holds for finding in findings)
    assert (table["error_percent"].isna() == table["unit"].isna()).all()  # words have neither


@pytest.mark.long
@pytest.mark.newest
def test_the_page_shows_every_figure(tmp_path):
    measured = make()
    findings = fabric_rules.compare(fabric_rules.read_published(), measured)

    fabric_page.write(tmp_path, findings, measured)

    page = (tmp_path / "report.html").read_text(encoding="utf-8")
    assert all(f"Figure {number}: " in page for number in range(9, 21))


def test_the_table_counts_what_holds():
    findings = fabric_rules.compare(fabric_rules.read_published(), make())
    text = io.StringIO()

    fabric.print_findings(findings, text)

    assert f"{sum(row.holds for row in findings)} of {len(findings)} agree" in text.getvalue()
    assert "relative to" in text.getvalue() and "beside" not in text.getvalue()
