# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Command line: run, serve, find, report, compare, calibrate, bench, reproduce.

Exit codes: 0 done; 2 bad usage or bad input, with one line on standard error; 1 failure.
"""

from __future__ import annotations

import argparse
import contextlib
import fnmatch
import errno
import gc
import io
import itertools
import os
import platform
import shlex
import sys
import time
import warnings
from pathlib import Path
from typing import Any, Callable, Iterable, NoReturn, Sequence

from . import interrupts, places
from .blame import is_blamed, print_blamed

DONE, FAILED, BAD_INPUT = 0, 1, 2
RUN_POINT = "iotledger.worker:run_point"
PRINTED_LINES = 10  # that are shown of what the user's code has printed
NOT_INSTALLED = "its programs are not installed; run it as ./iot-ledger in the folder of the sources"
FAULTS = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.EIO, errno.EPIPE)  # no user's mistake
CANNOT_WRITE = ": cannot write: "  # what a run in this process says of a table, see csv-table.cc


class BadInput(Exception):
    """What the user has to put right, in one line."""


class Parser(argparse.ArgumentParser):
    """Says what is wrong with the arguments in one line."""

    def error(self, message: str) -> NoReturn:
        self.exit(BAD_INPUT, f"{self.prog}: {message}\n")


def main(arguments: Sequence[str] | None = None, run_point: str = RUN_POINT) -> int:
    """Runs a command. @param run_point `module:function` that makes one run in a worker process"""
    gc.set_threshold(10_000)  # at Python's 700, it searches what libraries load for garbage again and again
    _prepare_streams()
    arguments = sys.argv[1:] if arguments is None else arguments
    if any(text.startswith("--executor") for text in arguments):
        from . import executors

        executors.join_if_asked(arguments)
    options = make_parser().parse_args([_utf8(text) for text in arguments])
    options.run_point = run_point
    interrupts.heed()
    try:
        with warnings.catch_warnings(), interrupts.undisguised():
            warnings.showwarning = lambda message, *_: _warn([message])
            code = options.command(options)
        sys.stdout.flush()
        return code
    except BadInput as error:
        print(_one_line(error), file=sys.stderr)
        return BAD_INPUT
    except KeyboardInterrupt:
        print("interrupted", file=sys.stderr)
    except MemoryError:
        print("iot-ledger: this machine's memory is too small for it", file=sys.stderr)
    except BrokenPipeError:
        _drop_output()  # who reads has seen enough, as `head`
    except OSError as error:
        _drop_output()
        print(f"iot-ledger: {_one_line(error)}", file=sys.stderr)
    except RuntimeError as error:
        if CANNOT_WRITE not in str(error):
            raise
        print(f"iot-ledger: {_one_line(error)}", file=sys.stderr)
    return FAILED


def _prepare_streams() -> None:
    """Has whatever is said find a stream that takes it."""
    while (handle := os.open(os.devnull, os.O_RDWR)) <= 2:  # closed ones would be taken by files
        pass
    os.close(handle)
    for name in ("stdout", "stderr"):
        stream = getattr(sys, name)
        if stream is None:
            setattr(sys, name, open(os.devnull, "w", encoding="utf-8"))
        elif isinstance(stream, io.TextIOWrapper):  # who calls `main` may have put another there
            stream.reconfigure(errors="replace")  # a terminal may not know µ or ±


def _drop_output() -> None:
    """Drops what standard output does not take, of which Python would complain at its end."""
    try:
        sys.stdout.flush()
    except OSError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _utf8(text: str) -> str:
    """An argument, if it can be said everywhere: files are named in messages and results."""
    try:
        text.encode()
    except UnicodeEncodeError:
        print(f"iot-ledger: expected arguments in UTF-8, got '{text}'", file=sys.stderr)
        raise SystemExit(BAD_INPUT) from None
    return text


def make_parser() -> argparse.ArgumentParser:
    """The commands and their arguments."""
    parser = Parser(prog="iot-ledger", description="Runs scenarios and shows their results.")
    parser.add_argument("--version", action="version", version=f"iot-ledger {places.VERSION}")
    commands = parser.add_subparsers(required=True, metavar="COMMAND", parser_class=Parser)

    run = commands.add_parser(
        "run", help="run a scenario, or every point of its sweep",
        epilog="Exit code: 0 done; 1 a run failed, or nothing worked in any: no verification or send "
        "came to an answer, no transaction succeeded; 2 bad usage or bad input.")
    _add_scenario(run)
    run.add_argument("--cores", metavar="N", type=_count, default=0,
                     help="cores for each run: its sites, or its bridged brokers, simulate side by side; the results "
                     "are the same for any N")
    run.add_argument("--executor", metavar="WHERE", type=_executor,
                     help="make the runs on other machines, which see the output folder under the same path: "
                     "dask://HOST:PORT, or mpi if mpiexec started this command")
    run.add_argument("--out", metavar="DIR", type=_path,
                     help="where results go (default: results/<name of the scenario>)")
    run.add_argument("--replace", action="store_true",
                     help="let results of another scenario go that are there; without it they are "
                     "refused, while the same scenario goes on from the runs that are there")
    run.add_argument("--keep", action="store_true",
                     help="keep finished runs that another build of the program made; without it they are named "
                     "and made anew")
    _add_pcap(run)
    run.add_argument("--netanim", action="store_true",
                     help="write the packets as netanim.xml of each run, for the program NetAnim")
    run.add_argument("--messages", action="store_true",
                     help="write every message between a device and the broker as messages.csv, "
                     "and draw the first exchange in the report")
    run.add_argument("--export-blocks", metavar="DIR", type=_path,
                     help="write a ledger's blocks, of the first run of each point, as block_N.pb "
                     "into DIR, for Fabric's own tools")
    run.set_defaults(command=run_command)

    serve = commands.add_parser(
        "serve", help="run a scenario in real time, with ports for real MQTT clients and Fabric SDKs",
        epilog="Without ports, it opens the usual ones for what the scenario has. Ctrl-C ends the run and writes its "
        "results. Exit code: 0 done; 1 the run failed; 2 bad usage or bad input.")
    _add_scenario(serve, has_jobs=False)
    for protocol, server in (("mqtt", "broker"), ("fabric", "peers")):
        serve.add_argument(f"--{protocol}", metavar="PORT", action="extend", default=[],
                           type=lambda text: [_address(one) for one in text.split(",")],
                           help=f"port or HOST:PORT that leads to the {server}; 0: any that is free; several, with "
                           f"commas, for the entries of serve.{protocol}")
    serve.add_argument("--broker", metavar="HOST:PORT", type=_address,
                       help="have the simulated clients use this real broker")
    serve.add_argument("--speed", metavar="FACTOR", type=_speed, default=1.0,
                       help="simulated seconds in a real one (default: 1)")
    serve.add_argument("--duration", metavar="TIME", help="end after this simulated time, as 60s: sets serve.duration")
    serve.add_argument("--allow-remote", action="store_true", help="take addresses that are not on loopback")
    serve.add_argument("--out", metavar="DIR", type=_path,
                       help="where results go (default: results/<name of the scenario>-served, or -served-2 …)")
    serve.add_argument("--replace", action="store_true", help="let results go that are there, and their recording")
    _add_pcap(serve)
    serve.set_defaults(command=serve_command)

    find = commands.add_parser(
        "find", help="search the greatest value of a key with which a condition holds, and what limits it",
        epilog="Exit code: 0 it holds with some value; 1 with none, or a run failed; 2 bad usage or bad input.")
    _add_scenario(find)
    find.add_argument("key", metavar="KEY", help="as traffic.publishers.count, or enough of it, as create.tps")
    find.add_argument("--while", metavar="CONDITION", dest="condition", required=True,
                      help="as 'p95 latency < 1s and loss < 1%% and broker cpu < 70%%'; also on success, throughput, "
                      "link, disk, memory, and any quantity of summary.csv")
    find.add_argument("--from", metavar="VALUE", dest="start", help="the first value to try (default: the scenario's)")
    find.add_argument("--least", action="store_const", const=True,
                      help="search the least value (default for keys of which more helps: rates of links, cores …)")
    find.add_argument("--greatest", action="store_const", const=False, dest="least", help="search the greatest")
    find.add_argument("--tries", metavar="N", type=_count, default=10,
                      help="values to try at most; as many again if a check refutes the limit (default: 10)")
    find.add_argument("--as-written", action="store_true",
                      help="change nothing but the key; without it trials are at message level where that is right, "
                      "and last as long as the condition needs")
    find.add_argument("--out", metavar="DIR", type=_path,
                      help="where limit.csv and the tries go (default: results/<name of the scenario>-limit)")
    find.set_defaults(command=find_command, pcap=[])

    report = commands.add_parser("report", help="make summary, report and plots anew; of a sweep that goes on, or was "
                                 "interrupted, from the runs that have finished")
    report.add_argument("folder", metavar="DIR", type=_path)
    report.set_defaults(command=report_command)

    compare = commands.add_parser("compare", help="two results side by side: ratios, their confidence, and a plot")
    compare.add_argument("a", metavar="A", type=_path, help="the folder of results that the other is measured by")
    compare.add_argument("b", metavar="B", type=_path, help="the other folder; ratios are B / A")
    compare.add_argument("--quantity", metavar="NAME", action="append", default=[],
                         help="show this quantity of summary.csv, or all that end so, as cpu (default: latencies, "
                         "throughput, and what failed)")
    compare.add_argument("--statistic", metavar="NAME", action="append", default=[],
                         help="show mean, p50, p95, p99 or max (default: mean, of latencies also p95)")
    compare.add_argument("--out", metavar="DIR", type=_path,
                         help="where comparison.csv and comparison.png go (default: results/A-vs-B)")
    compare.set_defaults(command=compare_command)

    calibrate = commands.add_parser("calibrate", help="measure this machine's OpenSSL or a broker")
    calibrate.add_argument("-o", "--output", metavar="FILE", type=_path,
                           help="profile to write (default: profile-<host>.yaml, "
                           "for a broker <broker>-<host>.yaml)")
    calibrate.add_argument("--broker", choices=("mosquitto",),
                           help="measure what a broker's work costs instead")
    calibrate.add_argument("--openssl", metavar="DIR", type=_path,
                           help="measure ML-KEM and ML-DSA too, with the OpenSSL 3.5 or later that is installed there")
    calibrate.add_argument("--extend", metavar="FILE", type=_path,
                           help="measure only ML-KEM and ML-DSA, and copy all else from this profile")
    calibrate.set_defaults(command=calibrate_command)

    bench = commands.add_parser("bench", help="what simulating costs, beside a bare ns-3 program")
    bench.add_argument("what", nargs="?", default="all",
                       choices=("answer", "verification", "ledger", "scale", "python", "peers", "all"),
                       help="peers: beside SimGrid too, which it installs; all: all but peers")
    bench.add_argument("--repetitions", metavar="N", type=_count, default=3)
    bench.add_argument("--out", metavar="DIR", type=_path, default=Path("results/bench"))
    bench.set_defaults(command=bench_command)

    reproduce = commands.add_parser("reproduce", help="run the papers' tables and figures")
    reproduce.add_argument("what", nargs="?", default="all",
                           choices=("mqtt", "fabric", "validation", "tcp", "storm", "fidelity", "all"),
                           help="mqtt: that paper's tables; fabric: the figures of the IoT service "
                           "platform's paper; validation: runs of a real Fabric network; tcp: a real "
                           "machine's TCP over links that lose packets; storm: the reconnect storm of a real "
                           "mosquitto, and its remedies; fidelity: every scenario in small, by "
                           "packets and by messages as a whole; all: the default")
    reproduce.add_argument("--runs", metavar="DIR", type=_path,
                           help="validation: folder of measured runs, with a summary.csv (default: "
                           "those that come with the project)")
    reproduce.add_argument("--jobs", metavar="N", type=_count,
                           help="runs at a time (default: one for each core)")
    reproduce.add_argument("--out", metavar="DIR", type=_path, default=Path("results/reproduce"),
                           help="where results go (default: results/reproduce)")
    reproduce.set_defaults(command=reproduce_command)
    return parser


def _add_scenario(command: argparse.ArgumentParser, has_jobs: bool = True) -> None:
    """The arguments of commands that run a scenario."""
    command.add_argument("scenario", metavar="SCENARIO.yaml", type=lambda text: places.find_scenario(_path(text)),
                         help="a file, or the name of one that comes with the program, as quickstart")
    command.add_argument("--set", metavar="KEY=VALUE", action="append", default=[], dest="settings",
                         help="set a key of the scenario, as keyVerification.devices=50 or "
                              "traffic.publishers[1].payload=2KB")
    command.add_argument("--seed", metavar="N", help="set the scenario's seed")
    if has_jobs:
        command.add_argument("--jobs", metavar="N", type=_count,
                             help="runs at a time (default: one for each core)")


def _add_pcap(command: argparse.ArgumentParser) -> None:
    command.add_argument("--pcap", action="store_const", const=["*"], default=[],
                         help="record every node's link for Wireshark, as pcap/NODE.pcap of each run")
    command.add_argument("--pcap-nodes", metavar="NODES", dest="pcap",
                         type=lambda text: text.split(","),
                         help="record only these: names or globs, as broker,device1*")


def run_command(options: argparse.Namespace) -> int:
    """Runs a scenario and shows its summary."""
    from . import block_export, executors, folders, manifest, merge, progress, sweeps
    from .points import file_name
    from .traces import Traces

    began = time.monotonic()
    if options.jobs and options.executor:
        raise BadInput("--jobs: expected without --executor, whose workers decide how many runs go at a time")
    scenario = _load(options)
    out = options.out or Path("results") / file_name(scenario.name)
    try:
        plan = sweeps.make_plan(scenario, out, options.run_point,
                                Traces(tuple(options.pcap), options.netanim,
                                       options.messages, options.export_blocks is not None), options.keep,
                                cores=options.cores)
        if options.export_blocks:
            block_export.prepare(options.export_blocks)
    except (Exception, SystemExit) as error:
        return _refuse(error)
    _keep_source(options.scenario, plan)
    _warn(scenario.warnings)
    try:
        shown = progress.for_stream(advise=lambda: _faster_way(scenario, options.pcap or options.netanim))
        tables = sweeps.execute(plan, options.jobs, options.executor, shown, options.replace, _answer)
        if options.export_blocks:
            block_export.publish(out, plan.points, options.export_blocks)
    except sweeps.SweepInterrupted as stop:
        print(f"interrupted: {stop}, kept in {out}; the same command goes on from there",
              file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return _tell_failures(error, out)
    except merge.ResultError as error:
        print(error, file=sys.stderr)
        return FAILED
    except executors.ExecutorError as error:
        raise BadInput(f"--{error}") from None
    except folders.OtherResults as error:
        raise BadInput(f"{_one_line(error)}; choose another folder with --out, or add --replace") from None
    except OSError as error:
        raise _unwritable(error, out) from None
    said = set(scenario.warnings)
    _warn(line for line in manifest.load(out)["warnings"] if line not in said)
    recorded = {path.stem for path in out.glob("*/run*/pcap/*.pcap")}
    _warn(f"--pcap-nodes: no node with packets is called {nodes}, none of that name is recorded"
          for nodes in options.pcap if not fnmatch.filter(recorded, nodes))
    _tell_printed(plan)
    print(f"results: {out}/\nreport:  {out / 'report.html'}")
    if options.export_blocks:
        print(f"blocks:  {options.export_blocks}/")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    return _tell_broken(tables)


def serve_command(options: argparse.Namespace) -> int:
    """Runs a scenario in real time for real programs, and shows its summary."""
    core = _core()
    from . import folders, serve
    from .traces import Traces

    wishes = serve.Wishes(options.mqtt, options.fabric, options.broker, options.speed, options.allow_remote)
    out = options.out
    try:
        wishes.check()
        scenario = _load(options, wishes.section())
        if options.duration:
            scenario.set("serve.duration", options.duration, "--duration")
        point = serve.choose_point(scenario, wishes)
        out = out or serve.choose_folder(point.name)
        if (out / "scenario.yaml").exists() and (out / "scenario.yaml").samefile(options.scenario):
            raise BadInput(f"{out}: expected an output folder without the scenario itself; choose another with --out")
        _warn(point.warnings)
        facts = serve.serve(point, wishes, out, options.replace, Traces(tuple(options.pcap)), _answer)
    except folders.OtherResults as error:
        raise BadInput(f"{_one_line(error)}; choose another folder with --out, or add --replace") from None
    except core.RunError as error:
        print(f"failed: {_one_line(error)}", file=sys.stderr)
        return FAILED
    except (Exception, SystemExit) as error:
        if isinstance(error, OSError) and not is_blamed(error):
            raise _unwritable(error, out) from None
        return _refuse(error)
    _warn(line for line in facts["warnings"] if line not in point.warnings)
    print(f"results: {out}/\nreport:  {out / 'report.html'}")
    print(f"replay:  iot-ledger run {shlex.quote(str(out / 'scenario.yaml'))} --out {shlex.quote(f'{out}-replayed')}")
    return DONE


def find_command(options: argparse.Namespace) -> int:
    """Searches a limit, and says what sets it."""
    from . import progress, sweeps
    from .points import file_name

    began = time.monotonic()
    core = _load(options)
    from . import limits

    out = options.out or Path("results") / file_name(f"{core.name}-limit")
    fixed = None if options.as_written else options.set_keys
    try:
        search = limits.Search(limits.Scenario(core), options.key, options.condition, options.start, options.least, fixed)
        _warn(core.warnings)
        changes = ", ".join(f"{key} {value}" for key, value in search.changes.items())
        print(f"tries of {search.key.name}{changes and f', the first with {changes}'}:", flush=True)
        limit = search.run(out, options.tries, options.jobs, progress.for_stream, lambda line: print(line, flush=True))
    except sweeps.SweepInterrupted:
        print(f"interrupted: the tries are kept in {out}; the same command goes on from there", file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return _tell_failures(error, out)
    except OSError as error:
        raise _unwritable(error, out) if error.errno else BadInput(f"{error}; choose another with --out") from None
    except (Exception, SystemExit) as error:
        return _refuse(error)
    print(f"{limit}\ntries:   {out / limits.TABLE}")
    if limit.result:
        print(f"report:  {limit.result.folder / 'report.html'}")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    return FAILED if limit.value is None else DONE


def _refuse(error: BaseException) -> int:
    """Says what is wrong with a scenario or with the user's code; raises any other error again."""
    if is_blamed(error):
        print_blamed(error)
        return BAD_INPUT
    raise BadInput(error) if isinstance(error, ValueError) else error from None


def _tell_printed(plan: Any) -> None:
    """Shows how what the user's code has printed begins, in the first run in which it has."""
    from .workers import PRINTED

    paths = sorted(Path(task.folder, PRINTED) for task in plan.tasks if task.parcel)
    for path in [own for own in paths if own.is_file()][:1]:
        with open(path, encoding="utf-8", errors="replace") as file:
            sys.stdout.writelines(f"  {line.rstrip()}\n" for line in itertools.islice(file, PRINTED_LINES))
        print(f"printed: {path}")


def _answer(tables: Any) -> None:
    from . import report

    report.print_summary(tables)
    sys.stdout.flush()  # now, not after the report and the plots


def _faster_way(scenario: Any, needs_packets: bool) -> str:
    """What messages as a whole would save, if nothing needs their packets."""
    if (needs_packets or scenario.get("network.fidelity") != "packet"
            or any(axis.key == "network.fidelity" for axis in scenario.axes)):
        return ""
    from .points import expected_gain

    return f"about {expected_gain(scenario):.0f} times faster with --set network.fidelity=message (doc/fidelity.rst)"


def _load(options: argparse.Namespace, defaults: str = "") -> Any:
    """The scenario with the settings of the command line. @param defaults YAML that holds where the file is silent"""
    core = _core()
    from . import key_places, relocation

    try:
        path = str(options.scenario)
        scenario = core.Scenario.load_with(path, defaults, "serve") if defaults else relocation.load(core, path)
        options.set_keys = []  # by their full names
        for setting in options.settings:
            key, equals, value = setting.partition("=")
            if not equals or not key:
                raise BadInput(f"--set: expected KEY=VALUE, got '{setting}'")
            options.set_keys.append(key_places.set_key(scenario, key.strip(), value, "--set"))
        if options.seed is not None:
            scenario.set("seed", options.seed)
        if options.pcap:
            core.check_nodes(options.pcap, "--pcap-nodes", scenario)
    except ImportError as error:
        raise _not_built(error) from None
    except ValueError as error:
        raise BadInput(error) from None
    return scenario


def _core() -> Any:
    """The compiled simulator."""
    try:
        from . import _core as core
    except ImportError as error:
        raise _not_built(error) from None
    return core


def _not_built(error: ImportError) -> SystemExit:
    print(f"iot-ledger: the simulator is not built ({_one_line(error)}); run ./iot-ledger build",
          file=sys.stderr)
    return SystemExit(FAILED)


def _keep_source(source: Path, plan: Any) -> None:
    """Refuses to write over the scenario that is being run."""
    target = plan.out / "scenario.yaml"
    if (target.exists() and target.samefile(source)
            and target.read_bytes() not in (plan.scenario_yaml.encode(), plan.inputs.scenario_yaml.encode())):
        raise BadInput(f"{plan.out}: expected an output folder without the scenario itself; "
                       "choose another with --out")


def _warn(lines: Iterable[object]) -> None:
    for line in lines:
        print(f"warning: {line}", file=sys.stderr)


def _tell_failures(error: Any, out: Path) -> int:
    for note in getattr(error, "__notes__", ()):
        print(note, file=sys.stderr)
    for outcome in error.failures:
        folder = Path(outcome.task.folder)
        print(f"failed: {folder.parent.name} {folder.name}: {outcome.error}", file=sys.stderr)
    print(f"{error}: no summary is written; the others are kept in {out}, and the same command "
          "runs only what is missing", file=sys.stderr)
    return FAILED


def _tell_broken(tables: Any) -> int:
    """Names the points at which nothing worked. @return the exit code"""
    from . import failures

    sys.stdout.flush()  # the table comes first
    broken = failures.find(tables)
    code = FAILED if len(broken) == len(tables.points) else DONE
    for point in tables.points:
        if point.number in broken:
            where = f" at {point.folder}" if point.values else ""
            print(f"{'failed' if code else 'warning'}: nothing worked{where}: "
                  f"{broken[point.number]}", file=sys.stderr)
    return code


def report_command(options: argparse.Namespace) -> int:
    """Makes the merged files, the report and the plots anew."""
    from . import merge

    try:
        tables = merge.rebuild(options.folder)
    except ValueError as error:  # of the results, or of the scenario of an unfinished sweep
        raise BadInput(error) from None
    except OSError as error:
        raise BadInput(f"{error.filename or options.folder}: {error.strerror or error}") from None
    if tables.folder != options.folder:
        _answer(tables)
    print(f"report:  {tables.folder / 'report.html'}")
    return DONE


def compare_command(options: argparse.Namespace) -> int:
    """Prints two results side by side, and writes their table and plot."""
    from .comparison import compare

    try:
        found = compare(options.a, options.b)
        found.print(options.quantity, options.statistic)
    except (ValueError, FileNotFoundError, PermissionError) as error:
        raise BadInput(_one_line(error)) from None
    out = options.out or Path("results") / found.name
    try:
        table, plot = found.write(out, options.quantity, options.statistic)
    except OSError as error:
        raise _unwritable(error, out) from None
    print(f"table:   {table}\nplot:    {plot}")
    return DONE


def calibrate_command(options: argparse.Namespace) -> int:
    """Measures the crypto operations of this machine, or a broker on it."""
    from . import progress

    kind = options.broker or "profile"
    output = options.output or Path(f"{kind}-{platform.node() or 'host'}.yaml")
    if output.is_dir() or not output.parent.is_dir():
        raise BadInput(f"{output}: expected a file in a folder that exists")
    more = {name: str(value) for name in ("openssl", "extend") if (value := getattr(options, name))}
    if more and options.broker:
        raise BadInput(f"--{next(iter(more))}: expected no --broker with it")
    measure: Callable[..., None] = _calibrate_broker if options.broker else _core().calibrate
    shown = progress.Steps(sys.stderr)
    try:
        measure(str(output), shown.update, **more)
    except ValueError as error:
        if not more:
            raise
        raise BadInput(_one_line(error)) from None
    except (OSError, RuntimeError) as error:
        print(f"calibrate: {_one_line(error)}", file=sys.stderr)
        return FAILED
    finally:
        shown.end()
    print(f"profile: {output}")
    return DONE


def _calibrate_broker(path: str, progress: Callable[[str, float], None]) -> None:
    """Writes the profile of the broker, named as its file is."""
    from . import broker_calibration, broker_profile

    output, draft = Path(path), Path(f"{path}.part")
    try:
        with open(draft, "w", encoding="utf-8") as file:  # can it be? Measuring takes minutes
            costs = broker_calibration.calibrate(progress)
            file.write(broker_profile.write_profile(output.stem, costs))
        draft.replace(output)
    finally:
        draft.unlink(missing_ok=True)


def bench_command(options: argparse.Namespace) -> int:
    """Measures what simulating costs."""
    from . import bench, bench_answer, bench_ledger, bench_peers, bench_python, bench_scale
    from .bench_goals import BenchError

    if not places.DRIVER.is_file():
        raise BadInput(f"bench: {NOT_INSTALLED}")
    try:
        for name, part in (("answer", bench_answer), ("verification", bench), ("ledger", bench_ledger),
                           ("scale", bench_scale), ("python", bench_python)):
            if options.what in (name, "all"):
                part.run(options.out, options.repetitions)
        if options.what == "peers":
            bench_peers.run(options.out, options.repetitions)
    except BenchError as error:
        print(f"bench: {_one_line(error)}", file=sys.stderr)
        return FAILED
    except OSError as error:
        raise BadInput(f"{error.filename or options.out}: {error.strerror or error}") from None
    return DONE


def reproduce_command(options: argparse.Namespace) -> int:
    """Compares the simulator with the papers' tables and figures, and with real networks."""
    from .reproduce import fabric, fidelity, mqtt, storm, tcp, validation

    if options.runs is not None and options.what != "validation":
        raise BadInput("reproduce: --runs goes with 'validation'")
    has_tcp = options.what in ("tcp", "all")
    if has_tcp and not places.DRIVER.is_file():
        if options.what == "tcp":
            raise BadInput(f"reproduce tcp: {NOT_INSTALLED}")
        _warn([f"reproduce tcp is left out: {NOT_INSTALLED}"])
        has_tcp = False
    _core()
    code = DONE
    if options.what in ("mqtt", "all"):
        out = options.out / "mqtt"
        code = _reproduce(out, lambda: mqtt.run(out, options.jobs))
    if code == DONE and options.what in ("fabric", "all"):
        out = options.out / "fabric"
        code = _reproduce(out, lambda: fabric.run(out, options.jobs))
    if code == DONE and options.what in ("validation", "all"):
        out = options.out / "validation"
        runs = options.runs or validation.MEASURED
        code = _reproduce(out, lambda: validation.run(out, options.jobs, runs))
    if code == DONE and has_tcp:
        out = options.out / "tcp"
        code = _reproduce(out, lambda: tcp.run(out, options.jobs))
    if code == DONE and options.what in ("storm", "all"):
        out = options.out / "storm"
        code = _reproduce(out, lambda: storm.run(out, options.jobs))
    if code == DONE and options.what in ("fidelity", "all"):
        out = options.out / "fidelity"
        code = _reproduce(out, lambda: fidelity.run(out, options.jobs))
    return code


def _reproduce(out: Path, reproduce: Callable[[], None]) -> int:
    """@return the exit code of one comparison, which writes to @p out."""
    from . import sweeps

    try:
        reproduce()
    except sweeps.SweepInterrupted as stop:
        print(f"interrupted: {stop}, kept in {out}; the same command goes on from there",
              file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return _tell_failures(error, out)
    except ValueError as error:
        raise BadInput(error) from None
    except OSError as error:
        raise _unwritable(error, out) from None
    return DONE


def _unwritable(error: OSError, out: Path) -> Exception:
    """What to raise when results cannot be written: another folder helps, unless the disk is full."""
    error.filename = error.filename or str(out)
    if error.errno in FAULTS:
        return error
    return BadInput(f"{error.filename}: cannot write results here: {error.strerror or error}")


def _path(text: str) -> Path:
    if not text:
        raise argparse.ArgumentTypeError("expected a name, got nothing")
    return Path(text)


def _executor(text: str) -> str:
    from . import executors

    if text != executors.MPI and not executors.DASK.fullmatch(text):
        raise argparse.ArgumentTypeError(f"{executors.EXPECTED}, got '{text}'")
    return text


def _address(text: str) -> Any:
    from .serve_address import Address

    try:
        return Address.parse(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def _speed(text: str) -> float:
    with contextlib.suppress(ValueError):
        if 0.001 <= float(text) <= 1000:
            return float(text)
    raise argparse.ArgumentTypeError(f"expected a number from 0.001 to 1000, got '{text}'")


def _count(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"expected a whole number from 1, got '{text}'")
    return int(text)


def _one_line(error: BaseException) -> str:
    if isinstance(error, OSError) and error.strerror:
        return f"{error.filename}: {error.strerror}" if error.filename else error.strerror
    return " ".join(str(error).split())
