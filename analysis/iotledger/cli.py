# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Command line: each command has a module in `_commands`.

Exit codes: 0 done; 2 bad usage or bad input, with one line on standard error; 1 failure.
"""

from __future__ import annotations

import argparse
import atexit
import gc
import io
import os
import sys
import warnings
from typing import Sequence

from ._base import interrupts
from ._base.formats import NewerFormat
from ._commands import calibrate, compare, find, report, reproduce, run, sensitivity, serve, trace
from ._commands import caliper_options, check, explain, explore, helping, init, listing
from ._commands.arguments import Parser
from ._commands.errors import BAD_INPUT, FAILED, BadInput, one_line, warn

RUN_POINT = "iotledger._runs.worker:run_point"


def main(arguments: Sequence[str] | None = None, run_point: str = RUN_POINT,
         parser: argparse.ArgumentParser | None = None) -> int:
    """Runs a command, and returns its exit code.

    Args:
        arguments: Those of the command line by default.
        run_point: The `module:function` that makes one run in a worker process.
        parser: Takes the place of `make_parser()`, for a command outside this package.
    """
    gc.set_threshold(200_000)  # at Python's 700, it searches what libraries load for garbage again and again
    atexit.register(gc.freeze)  # and several more times at its exit
    _prepare_streams()
    arguments = sys.argv[1:] if arguments is None else arguments
    if any(text.startswith("--executor") for text in arguments):
        from ._runs import executors

        executors.join_if_asked(arguments)
    try:
        parser = parser or make_parser()
        options = parser.parse_args(caliper_options.without_other_flags([_utf8(text) for text in arguments]))
        options.run_point = run_point
        interrupts.heed()
        with warnings.catch_warnings(), interrupts.undisguised():
            warnings.showwarning = lambda message, *_: warn([message])
            code = options.command(options)
        sys.stdout.flush()
        return code
    except (BadInput, NewerFormat) as error:
        print(one_line(error), file=sys.stderr)
        return BAD_INPUT
    except SystemExit:  # after --help
        _drop_output()
        raise
    except KeyboardInterrupt:
        print("interrupted", file=sys.stderr)
    except MemoryError:
        print("iot-ledger: this machine does not have enough memory", file=sys.stderr)
    except BrokenPipeError:
        _drop_output()  # who reads has seen enough, as `head`
    except OSError as error:
        _drop_output()
        print(f"iot-ledger: {one_line(error)}", file=sys.stderr)
    except RuntimeError as error:
        core = sys.modules.get("iotledger._core")  # loaded if a run was in this process
        if not core or not isinstance(error, core.WriteError):
            raise
        print(f"iot-ledger: {one_line(error)}", file=sys.stderr)
    return FAILED


def make_parser() -> argparse.ArgumentParser:
    """The commands and their arguments."""
    parser = helping.MainParser(prog="iot-ledger")
    parser.add_argument("--version", action=helping.PrintVersion, nargs=0)
    commands = parser.add_subparsers(required=True, metavar="COMMAND", parser_class=Parser)
    for command in (helping, listing, init, check, explain):
        command.add_parser(commands)
    for command in (run, serve, find, explore, sensitivity, report, trace, compare, calibrate, reproduce):
        command.add_parser(commands)
    return parser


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
