# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The warm-up, the length of a run and the sampling do not decide utilization or battery life."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import iotledger as il
from fake_results import backdate
from iotledger._find import limit_length
from iotledger._store import description
from iotledger._subjects import battery, load
from iotledger._subjects.tables import Tables


def sensors(duration: str, more: dict[str, Any], **publishers: Any) -> il.Scenario:
    """Return a scenario of sleeping sensors on batteries."""
    return il.Scenario.of(
        {
            "network.fidelity": "message",
            "network.link.profile": "lte-m",
            "hosts.publisher": {"profile": "nrf9160", "battery": "2400mAh"},
            "traffic.duration": duration,
            "traffic.publishers": {"qos": 1, "sleep": True, **publishers},
            **more,
        }
    )


def test_a_recording_has_no_warm_up(tmp_path: Path) -> None:
    (tmp_path / "times.txt").write_text("10\n70\n130\n190\n3000\n")
    result = il.run(sensors("1h", {}, arrivals="recorded", times=str(tmp_path / "times.txt")))

    joules = result.resources.query("role == 'publisher'")["energy_j"].sum()
    assert result.battery["power_w"].item() == pytest.approx(joules / 3600, rel=0.01)
    nodes = result.nodes.set_index("role")
    assert list(nodes.loc["publisher", ["duration_s", "warm_up_s"]]) == [3600, 0]


@pytest.mark.parametrize("warm_up, measured", [("0s", 600), ("3min", 420), ("130s", 420)])
def test_a_battery_is_measured_in_the_whole_cycles_after_the_warm_up(
    warm_up: str, measured: float
) -> None:
    result = il.run(sensors("10min", {"results.warmUp": warm_up}, interval="1min"))

    assert result.battery["measured_s"].item() == pytest.approx(measured)


def test_the_default_warm_up_is_in_neither_the_resolved_scenario_nor_the_nodes() -> None:
    scenario = sensors("10min", {})

    assert "warmUp" not in scenario.to_yaml()
    assert description.of_scenario(scenario.core, "nodes")["warm_up_s"].isna().all()


def test_a_warm_up_must_be_shorter_than_each_load() -> None:
    with pytest.raises(il.ScenarioError, match="shorter than traffic.duration"):
        sensors("10min", {"results.warmUp": "10min"})
    round_: dict[str, Any] = {"label": "a", "operation": "CreateAsset", "txDuration": 5}
    rounds = [{**round_, "rateControl": {"type": "fixed-rate"}}]
    with pytest.raises(il.ScenarioError, match="shorter than the round a"):
        il.Scenario.of({"fabric": {}, "workload.rounds": rounds, "results.warmUp": "5s"})


@pytest.mark.parametrize(
    "loss, reason, cycles",
    [(0, "", 5), (0.02, "the measurement covers only 4 cycles on a link with loss", 125)],
)
def test_a_link_with_loss_needs_many_cycles(loss: float, reason: str, cycles: int) -> None:
    scenario = sensors("5min", {"network.link.loss": loss}, interval="1min")
    result = il.run(scenario)
    tables = Tables(result.folder)

    assert battery.tell_unreliable(tables, tables.battery) == reason
    assert any("too short" in note for note in battery.Battery().warnings(tables)) == bool(reason)
    assert limit_length.of_batteries(scenario.core, "", 0) == {"traffic": 60 * cycles}


@pytest.mark.parametrize("until, counts", [("100s", False), ("130s", True)])
def test_only_a_fault_after_the_warm_up_counts_as_recurring(until: str, counts: bool) -> None:
    faults = [{"type": "link-down", "node": "subscriber1", "at": "90s", "until": until}]
    result = il.run(sensors("10min", {"faults": faults}, interval="1min"))
    tables = Tables(result.folder)

    assert any("recurred" in note for note in battery.Battery().warnings(tables)) == counts


@pytest.mark.parametrize("duration, warns", [("1h", True), ("4h", False)])
def test_traffic_that_ends_before_a_batch_gets_a_warning(duration: str, warns: bool) -> None:
    scenario = sensors(duration, {}, interval="10min", batch=24)

    assert ("SHORT_RUN" in [found.code.name for found in scenario.core.diagnostics]) == warns
    assert scenario.core.outline.publishers[0].cycle_s == 24 * 600


def links(count: int, interval: str) -> il.Result:
    """Run sensors that each use their own link for about 2 s per minute."""
    return il.run(
        {
            "network": {"fidelity": "message", "link": {"rate": "8kbps"}},
            "results.interval": interval,
            "traffic.duration": "5min",
            "traffic.publishers": {"count": count, "payload": "2000B", "interval": "1min"},
        }
    )


@pytest.mark.parametrize("count, interval", [(20, "1s"), (64, "1s"), (64, "7s"), (65, "1s")])
def test_the_utilization_of_a_role_is_that_of_its_busiest_node(count: int, interval: str) -> None:
    result = links(count, interval)

    (use,) = (
        use
        for use in load.of_points(Tables(result.folder))[1]
        if (use.kind, use.role) == ("sending", "publisher")
    )
    expected = 8 * 2130 / 8000 / 60  # with the headers of two segments
    assert use.busy == pytest.approx(expected, rel=0.04)
    rows = result.load.query("kind == 'sending' and role == 'publisher'")
    steady = rows[rows["since_s"] == rows["since_s"].max()]
    steady = steady[steady["time_s"] <= steady["since_s"] + 240.001]
    assert steady["top_busy_s"].max() / 240 == pytest.approx(expected, rel=0.03)


def test_samples_of_an_earlier_release_add_up() -> None:
    result = links(1, "1s")
    backdate(result.folder, load=["since_s", "top_node", "top_busy_s"])

    filled = il.Result(result.folder).load.query("kind == 'cpu'")

    assert len(filled) > 0
    for _, of_role in filled.groupby("role"):
        seconds = (of_role["busy"] * (of_role["time_s"] - of_role["begin_s"])).sum()
        assert of_role["top_busy_s"].iloc[-1] == pytest.approx(seconds)
