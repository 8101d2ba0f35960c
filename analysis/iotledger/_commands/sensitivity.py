# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`sensitivity`: tells which uncertain costs and which settings move the answer of a scenario."""

from __future__ import annotations

import argparse
import sys
import time
from pathlib import Path
from typing import Any

from . import caliper_options
from .arguments import Commands, add_scenario, to_count, to_path
from .common import add_json, load_scenario, with_json
from .errors import DONE, FAILED, BadInput, refuse, tell_failures, unwritable, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    command = commands.add_parser(
        "sensitivity",
        description="Vary each uncertain cost and each main setting in turn, and show which of "
        "them change the scenario's answer.",
        epilog="Exit code: 0 success, also if some variants were refused or failed; 1 a run of the "
        "unmodified scenario failed; 2 bad usage or bad input.",
    )
    add_scenario(command)
    command.add_argument(
        "--figure",
        metavar="FIGURE",
        action="append",
        default=[],
        help="the figure to study, written as in the scenario key 'answer', such as 'p95 latency', "
        "'create throughput' or loss; repeat the option for more (default: the figures of the "
        "scenario's answer)",
    )
    command.add_argument(
        "--vary",
        metavar="KEY[=LOW,HIGH]",
        action="append",
        default=[],
        help="vary this key instead of the default costs and settings: halve and double it, or try "
        "one or two given values; the key can be abbreviated; repeat the option for more keys",
    )
    command.add_argument(
        "--with-defaults",
        action="store_true",
        help="vary the default costs and settings in addition to the --vary keys",
    )
    command.add_argument(
        "--repetitions",
        metavar="N",
        type=to_count,
        help="number of runs per variant (default: 3 if the runs of the unmodified scenario agree "
        "closely, and otherwise 5, but at least the scenario's sweep.repetitions)",
    )
    command.add_argument(
        "--threshold",
        metavar="PERCENT",
        type=_to_share,
        default="5%",
        help="the smallest relative change of a figure that counts as an effect (default: 5%%)",
    )
    command.add_argument(
        "--as-written",
        action="store_true",
        help="keep crypto.execution: real; by default it becomes modelled, which is faster and "
        "takes the same simulated time",
    )
    command.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="folder for sensitivity.csv, .png and .html, and the runs (default: results/<scenario "
        "name>-sensitivity)",
    )
    add_json(command)
    caliper_options.add(command)
    command.set_defaults(command=with_json(execute), pcap=[])


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._base import progress
    from .._base.points import file_name
    from .._runs import sweeps

    began = time.monotonic()
    core = load_scenario(options)
    from .._find.limit_scenario import CRYPTO
    from .._runs.scenario import Scenario
    from .._sensitivity import files, study, variants

    out = options.out or Path("results") / file_name(f"{core.name}-sensitivity")
    try:
        planned = study.Study(
            Scenario(core),
            options.figure,
            variants.read_wishes(options.vary),
            options.with_defaults,
            options.repetitions,
            options.threshold,
            options.as_written or CRYPTO in options.set_keys,
        )
        warn(core.warnings)
        found = planned.run(
            out, options.jobs, progress.for_stream, lambda line: print(line, flush=True)
        )
    except sweeps.SweepInterrupted as stop:
        print(f"interrupted: {stop}, kept in {out}; repeat the command to resume", file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return tell_failures(error, out)
    except OSError as error:
        if error.errno:
            raise unwritable(error, out) from None
        raise BadInput(f"{error}; choose another with --out") from None
    except (Exception, SystemExit) as error:
        return refuse(error)
    print(f"\n{found}")
    print(f"table:   {out / files.TABLE}")
    print(f"plot:    {out / files.PLOT}")
    print(f"report:  {out / files.PAGE}")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    fields.update(found.to_dict(), scenario=core.name, results=str(out))
    return DONE


def _to_share(text: str) -> float:
    """Return a percentage as a share. A number without % is ambiguous, so it is refused."""
    from .._base.points import parse_quantity

    quantity = parse_quantity(text) if text.endswith("%") else None
    if not quantity or not 0 < quantity[0] < 1:
        raise argparse.ArgumentTypeError(
            f"expected a percentage between 0% and 100%, such as 5%, got '{text}'"
        )
    return quantity[0]
