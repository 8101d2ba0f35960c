# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulator gives mosquitto's recorded outcomes, and the differential test finds faults."""

import asyncio
import sys
from dataclasses import replace
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "test" / "mosquitto"))

from differential import command, known, loads, recording, settings  # noqa: E402
from differential.case import Case  # noqa: E402
from differential.generator import LOAD_EVERY, generate  # noqa: E402
from differential.outcome import Event, Outcome, find_differences, summarize  # noqa: E402
from differential.real import RealRun  # noqa: E402
from differential.reduction import reduce  # noqa: E402
from differential.simulated import simulate  # noqa: E402
from differential.trial import Sides, Trial, Verdict, judge  # noqa: E402

RECORDED = recording.read(recording.RECORDED)
QUEUE_TEXT = """\
case 1 3.0
option allow_anonymous true
option max_qos 1
option max_queued_messages 2
client sub1 broker persistent
client pub1 broker
client idle1 broker
at 0.25 sub1 connect
    sub1: connected
at 0.5 sub1 subscribe topic=# qos=1
at 0.75 pub1 connect
    pub1: connected
at 1.0 pub1 publish topic=a first=1
    sub1: a q0 m1
at 1.25 sub1 disconnect
at 1.5 pub1 publish topic=a qos=1 first=2 count=4
at 1.75 sub1 connect
    sub1: resumed; a q1 m2..m3
at 2.0 idle1 connect
    idle1: connected
"""
QUEUE, QUEUE_OUTCOME = recording.parse_case(QUEUE_TEXT)
FIRST, SECOND = (Event(1.0, "sub1", payload, "a", 1) for payload in ("m1", "m2"))
PLANTED = {
    "loss": [FIRST],
    "order": [SECOND, FIRST],
    "duplicate": [FIRST, FIRST, SECOND],
    "qos": [FIRST, replace(SECOND, qos=0)],
    "retain": [FIRST, replace(SECOND, retain=True)],
    "topic": [FIRST, replace(SECOND, topic="b")],
    "step": [FIRST, replace(SECOND, time=1.3)],
    "refusal": [FIRST, SECOND, Event(1.0, "sub1", "disconnected 0x95")],
}


@pytest.mark.parametrize(
    "case, real", RECORDED, ids=[f"{case.seed}-{case.release}" for case, _ in RECORDED]
)
def test_the_simulator_gives_the_recorded_outcome(case: Case, real: Outcome) -> None:
    trial = judge(case, RealRun(real), simulate(case))

    assert trial.verdict is not Verdict.DIFFERS, trial.describe()


def test_the_recorded_cases_have_every_option() -> None:
    for option in (*settings.BROKER_OPTIONS, *settings.BRIDGE_OPTIONS):
        assert any(case.values(option) for case, _ in RECORDED), option


@pytest.mark.parametrize("release", ["2.0.11", "2.0.20"])
def test_the_recorded_cases_have_every_kind_of_load(release: str) -> None:
    cases = [case for case, _ in RECORDED if case.release == release]
    seeds = [case.seed for case in cases if case.seed % LOAD_EVERY == 0]

    for write in loads.KINDS:
        written = [replace(write(loads.Script(seed)), release=release) for seed in seeds]
        assert any(case in cases for case in written), write.__name__


def test_generated_cases_are_in_order_and_can_be_stored() -> None:
    for case in map(generate, range(100)):
        times = [*(step.time for step in case.steps), case.duration]

        assert times == sorted(set(times))
        assert recording.parse_case(recording.format_case(case, {})) == (case, {})


@pytest.mark.parametrize("kind", PLANTED)
def test_the_comparison_notices_a_planted_difference(kind: str) -> None:
    real = summarize(QUEUE, [FIRST, SECOND])

    assert find_differences(real, summarize(QUEUE, PLANTED[kind]))[0] == (1.0, "sub1")


def test_reduction_keeps_only_what_a_planted_fault_needs() -> None:
    async def compare(case: Case) -> Trial:
        options = tuple(line for line in case.options if "max_queued" not in line)
        return judge(case, RealRun(simulate(case)), simulate(replace(case, options=options)))

    reduced = asyncio.run(reduce(asyncio.run(compare(QUEUE)), compare, 60)).case

    assert reduced.options == ("allow_anonymous true", "max_queued_messages 2")
    assert [client.name for client in reduced.clients] == ["sub1", "pub1"]
    assert [step.time for step in reduced.steps] == [0.25, 0.5, 0.75, 1.25, 1.5, 1.75]


def test_a_difference_that_the_real_broker_does_not_repeat_is_no_failure() -> None:
    class SecondRun:
        async def run(self, case: Case) -> RealRun:
            return RealRun(QUEUE_OUTCOME)

    trial = judge(QUEUE, RealRun({}), QUEUE_OUTCOME)

    assert asyncio.run(Sides(SecondRun(), None).confirm(trial)).verdict is Verdict.UNSTABLE


def test_a_replay_prints_and_saves_a_difference(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "planted.txt"
    path.write_text(QUEUE_TEXT.replace("m2..m3", "m2..m4"))

    assert command.main(["--replay", str(path), "1", "--out", str(tmp_path)]) == 1
    assert "+ sub1: resumed; a q1 m2..m3" in capsys.readouterr().out
    assert (tmp_path / "1-2.0.11-replayed" / "simulated.txt").read_text() == QUEUE_TEXT


def test_a_known_difference_has_its_own_verdict(monkeypatch: pytest.MonkeyPatch) -> None:
    difference = known.KnownDifference("queues", lambda case, *_: case.seed == 1)
    monkeypatch.setattr(known, "KNOWN_DIFFERENCES", [difference])

    assert judge(QUEUE, RealRun(QUEUE_OUTCOME), {}).verdict is Verdict.KNOWN
    assert judge(replace(QUEUE, seed=2), RealRun(QUEUE_OUTCOME), {}).verdict is Verdict.DIFFERS


def test_a_size_limit_at_both_ends_of_a_bridge_excuses_no_difference() -> None:
    case = replace(
        QUEUE,
        shared=True,
        options=("message_size_limit 40",),
        bridges=("connection first", "bridge_protocol_version mqttv50"),
        release="2.0.20",
    )

    assert judge(case, RealRun(QUEUE_OUTCOME), {}).verdict is Verdict.DIFFERS


def test_the_manual_explains_each_known_difference() -> None:
    scope = " ".join((ROOT / "doc" / "trust.rst").read_text(encoding="utf-8").split())

    for difference in known.KNOWN_DIFFERENCES:
        assert difference.phrase in scope
