# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench peers`: the same verification round in SimGrid, in bare ns-3 and here, whole commands, and
guards against a regression.
"""

from __future__ import annotations

import platform
import re
import statistics
import sys
import tempfile
from functools import partial
from pathlib import Path
from typing import Any, Callable, Mapping, NamedTuple, Sequence

from iotledger._store import manifest

from . import bench_commands, bench_scale
from .bench import BARE, OURS, ask_round
from .bench_commands import DRIFT, HEAD, NOISE, ROOT, Runner, compare, to_cells
from .bench_goals import PROGRAMS, BenchError, Goal, in_turn, publish
from .stopwatch import time_command

Sample = dict[str, Any]  # the values of one measurement

MESSAGES = (OURS, "--packets=false")
SIMGRID = (
    "simgrid-round",
    "--cfg=network/model:CM02",
    "--cfg=network/crosstraffic:0",
    "--cfg=contexts/stack-size:256",
)
CORES = "bench/cores.yaml"
TRANSACTIONS = 2000  # of bench_scale.MESSAGE_LEDGER
FOUR_PEERS = "bench/four-peers.yaml"
SIMPY_LEDGER = (ROOT / "bench" / "fabric_simpy.py", "20000", "150")
GB = 1024.0**3

# Guards against a regression: a figure of doc/scale.rst, with a margin for noise.
MOST_GROWTH = round(1.5 * NOISE, 2)
MOST_OF_PLAIN_NS3 = round(0.26 * NOISE, 2)
MOST_TRANSACTION_MS = 1e3 * 0.58 / TRANSACTIONS * DRIFT
LEAST_SPEEDUP = round(1 / 0.71 / NOISE, 2)
MOST_MILLION_S = 92 * DRIFT
MOST_MILLION_GB = 10.0  # of 9.3 GB; memory hardly varies


class Turn(NamedTuple):
    """One measurement."""

    case: str
    measure: Callable[[], Sample]
    seconds: float  # how long it takes, roughly


class Pair(NamedTuple):
    """The same round here and in a peer."""

    name: str
    devices: int
    ours: Sequence[str]  # a program with its arguments
    rounds: int
    peer: Sequence[str]
    peer_rounds: int
    seconds: float  # how long both take, roughly


PAIRS = (
    Pair("a message, 100 devices, compared with SimGrid", 100, MESSAGES, 2000, SIMGRID, 2000, 4),
    Pair("a message, 1,000 devices, compared with SimGrid", 1000, MESSAGES, 200, SIMGRID, 50, 4),
    Pair("a message, 10,000 devices, compared with SimGrid", 10_000, MESSAGES, 20, SIMGRID, 1, 8),
    Pair(
        "a message at packet level, 2,000 devices, compared with plain ns-3",
        2000,
        (OURS,),
        10,
        (BARE,),
        10,
        18,
    ),
)
LEDGER = "a ledger's transaction"
WHOLE_LEDGER = "20,000 transactions: CPU, compared with SimPy"
TWO_CORES = "one run with --cores 2, compared with --cores 1"
MILLION = "a million devices verify"

METHOD = (
    "Method\n"
    "- A round has 1 + 3N messages: the broker forwards a request to N devices, "
    "and each replies through the broker.\n"
    "  Rows are at message level unless they say otherwise. "
    "Only the rounds' CPU time counts, and no tables are written.\n"
    "- SimGrid has an actor and a link for each device, "
    "and uses the CM02 network model without cross traffic. Plain ns-3\n"
    "  has TCP sockets over the same links as iot-ledger. "
    "Neither models MQTT, the cost of cryptography or hosts.\n"
    "- The programs alternate. A figure is the median of {repetitions}; "
    "a ratio is the median of the individual ratios.\n"
    "- A transaction: the CPU time of bench/ledger-paper.yaml at message level, with setup, "
    "divided by its 2,000 writes.\n"
    "- 20,000 transactions: bench/four-peers.yaml and bench/fabric_simpy.py as whole commands. "
    "The SimPy model endorses,\n"
    "  orders and validates, without Raft, gossip, conflicts or bytes.\n"
    "- Two cores: the wall time in the manifest of `run bench/cores.yaml`. "
    "One and two cores write the same tables.\n"
    "- A million devices: scenarios/million-devices.yaml, measured once.\n"
    "- The limits guard against a regression from the figures in doc/scale.rst."
)


def run(
    out: Path, repetitions: int, programs: Path | None = None, baseline: Path | None = None
) -> None:
    """Measures, prints the table and writes peers.json and peers.md.

    @param baseline another release's folder
    """
    out.mkdir(parents=True, exist_ok=True)
    raw = measure(programs or PROGRAMS, repetitions, baseline)
    figures = summarize(raw)
    method = METHOD.format(repetitions=repetitions)
    notes = f"{method}\n{bench_commands.METHOD}\n\nVersions: {versions(raw[0])}"
    publish(out / "peers", raw, [figures], HEAD, cells(figures), goals(figures), notes)


def measure(programs: Path, repetitions: int, baseline: Path | None = None) -> list[Sample]:
    """Measures everything so many times in turn, and a million devices once.

    @return what each turn gave
    """
    bench_commands.warm_up(baseline)
    turns = [
        *(Turn(pair.name, partial(_measure_pair, programs, pair), pair.seconds) for pair in PAIRS),
        Turn(LEDGER, partial(bench_scale.measure_case, programs, bench_scale.MESSAGE_LEDGER), 2),
        Turn(WHOLE_LEDGER, _measure_ledgers, 30),
        Turn(TWO_CORES, _measure_cores, 15),
        # The commands name their cases themselves.
        *(Turn("", command, 8) for command in bench_commands.turns(baseline)),
    ]
    million = Turn(MILLION, partial(bench_scale.measure_case, programs, bench_scale.A_MILLION), 120)
    return in_turn(
        [*turns * repetitions, million],
        lambda turn: {"case": turn.case, **turn.measure()},
        lambda turn: turn.seconds,
    )


def _measure_pair(programs: Path, pair: Pair) -> Sample:
    def ask(command: Sequence[str], rounds: int) -> Sample:
        return ask_round(programs / command[0], pair.devices, rounds, *command[1:])

    ours = ask(pair.ours, pair.rounds)
    peer = ask(pair.peer, pair.peer_rounds)
    return {
        "ours_us": 1e6 * ours["cpu_s"] / ours["messages"],
        "peer_us": 1e6 * peer["cpu_s"] / peer["messages"],
        "compiler": ours["compiler"],
        "peer": peer["peer"],
    }


def _measure_ledgers() -> Sample:
    return {
        "ours_s": bench_commands.measure(FOUR_PEERS, Runner.CURRENT)["cpu_s"],
        "peer_s": time_command([sys.executable, *SIMPY_LEDGER])["cpu_s"],
    }


def _read_tables(folder: Path) -> dict[str, bytes]:
    return {table.name: table.read_bytes() for table in folder.glob("*.csv")}


def _measure_cores() -> Sample:
    """@throws BenchError if the number of cores changes a table"""
    runs = {"uncut_s": (), "one_s": ("--cores", "1"), "two_s": ("--cores", "2")}
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        for name, arguments in runs.items():
            bench_scale.run_as_user(CORES, Path(folder, name), *arguments)
        one_core = _read_tables(Path(folder, "one_s"))
        two_cores = _read_tables(Path(folder, "two_s"))
        for table in sorted(one_core.keys() | two_cores.keys()):
            if one_core.get(table) != two_cores.get(table):
                raise BenchError(f"{CORES}: {table} is not the same on one core and on two")
        return {name: manifest.load(Path(folder, name))["wallSeconds"] for name in runs}


def summarize(raw: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """The medians of the figures, and of the ratios within each turn."""

    def series(case: str, name: str) -> list[float]:
        return [sample[name] for sample in raw if sample["case"] == case]

    few, _, many, _ = (series(pair.name, "ours_us") for pair in PAIRS)
    return {
        "pairs_us": [
            compare(series(pair.name, "ours_us"), series(pair.name, "peer_us")) for pair in PAIRS
        ],
        "growth_us": compare(many, few),
        "transaction_ms": 1e3 * statistics.median(series(LEDGER, "cpu_s")) / TRANSACTIONS,
        "cores_s": compare(series(TWO_CORES, "two_s"), series(TWO_CORES, "one_s")),
        "uncut_s": compare(series(TWO_CORES, "two_s"), series(TWO_CORES, "uncut_s")),
        "million_s": series(MILLION, "cpu_s")[0],
        "million_gb": series(MILLION, "rss_bytes")[0] / GB,
        "commands": bench_commands.summarize(raw),
        "ledger_s": compare(series(WHOLE_LEDGER, "ours_s"), series(WHOLE_LEDGER, "peer_s")),
    }


def goals(figures: Mapping[str, Any]) -> list[Goal]:
    """Return the guards against a regression in speed."""
    few, _, _, packets = figures["pairs_us"]
    return [
        Goal("CPU of a message at 100 devices relative to SimGrid, at most", few["ratio"], 0.6),
        Goal(
            "CPU of a message at 10,000 devices relative to 100 devices, at most",
            figures["growth_us"]["ratio"],
            MOST_GROWTH,
        ),
        Goal(
            "CPU of a message at packet level at 2,000 devices relative to plain ns-3, at most",
            packets["ratio"],
            MOST_OF_PLAIN_NS3,
        ),
        Goal(
            "CPU of a ledger's transaction [ms], at most",
            figures["transaction_ms"],
            MOST_TRANSACTION_MS,
        ),
        Goal(
            "speedup of --cores 2 relative to --cores 1, at least",
            1 / figures["cores_s"]["ratio"],
            LEAST_SPEEDUP,
            least=True,
        ),
        Goal("CPU of a million devices [s], at most", figures["million_s"], MOST_MILLION_S),
        Goal("their memory [GB], at most", figures["million_gb"], MOST_MILLION_GB),
        *bench_commands.goals(figures["commands"]),
    ]


def cells(figures: Mapping[str, Any]) -> list[list[str]]:
    """The rows of the table."""

    def faster(name: str, both: Mapping[str, float]) -> list[str]:
        return [*to_cells(name, both, "s")[:-1], f"{1 / both['ratio']:.2f} times as fast"]

    return [
        *(to_cells(pair.name, both, "µs") for pair, both in zip(PAIRS, figures["pairs_us"])),
        to_cells("a message, 10,000 devices, compared with 100", figures["growth_us"], "µs"),
        [LEDGER, f"{figures['transaction_ms']:.2f} ms", "", ""],
        to_cells(WHOLE_LEDGER, figures["ledger_s"], "s"),
        faster(TWO_CORES, figures["cores_s"]),
        faster("the same, compared with a run without --cores", figures["uncut_s"]),
        [MILLION, f"{figures['million_s']:.0f} s, {figures['million_gb']:.1f} GB", "", ""],
        *bench_commands.cells(figures["commands"]),
    ]


def versions(sample: Mapping[str, Any]) -> str:
    """Return a line with the versions and the processor. @param sample of a pair with SimGrid"""
    installed = manifest.versions()
    cpuinfo = Path("/proc/cpuinfo").read_text(encoding="utf-8")
    models = re.findall(r"^model name\s*: (.+)$", cpuinfo, re.MULTILINE)
    processor = f"{len(models)} × {models[0]}" if models else platform.machine()
    return (
        f"iot-ledger {installed['iot-ledger']}, ns-{installed.get('ns3', '3')}, "
        f"{sample['peer']}, {sample['compiler']}, {processor}"
    )
