# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the commands share that run a scenario: loading it, and printing its summary."""

from __future__ import annotations

import argparse
import sys
from typing import Any

from .errors import FAILED, BadInput, one_line


def load_scenario(options: argparse.Namespace, defaults: str = "") -> Any:
    """The scenario with the settings of the command line. @param defaults YAML that holds where the file is silent"""
    core = simulator()
    from .._runs import key_places
    from .._store import relocation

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


def simulator() -> Any:
    """The compiled simulator."""
    try:
        from .. import _core as core
    except ImportError as error:
        raise _not_built(error) from None
    return core


def _not_built(error: ImportError) -> SystemExit:
    print(f"iot-ledger: the simulator is not built ({one_line(error)}); run ./iot-ledger build",
          file=sys.stderr)
    return SystemExit(FAILED)


def print_answer(tables: Any) -> None:
    """Prints the tables of a finished run."""
    from .._results import report

    report.print_summary(tables)
    sys.stdout.flush()  # now, not after the report and the plots
