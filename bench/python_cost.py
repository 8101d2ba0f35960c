# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Prints the CPU time of one run with plug-ins in Python, as scenario-cost.cc does for C++.

    PYTHONPATH=analysis /usr/bin/python3 -P bench/python_cost.py SCENARIO FOLDER CHANGES_AS_JSON
"""

import json
import sys
import time
from pathlib import Path

from iotledger._base.traces import Traces
from iotledger._runs.scenario import Scenario
from iotledger._runs.session import Session


def measure(path: str, folder: str, changes: str) -> float:
    """Return the CPU time from the loaded scenario to the written tables [s]."""
    scenario = Scenario.load(path).at_point(json.loads(changes))
    began = time.process_time()
    session = Session(scenario.core, 1, Path(folder), Traces().arguments(), scenario.objects)
    session.start()
    session.advance()
    session.finish()
    return time.process_time() - began


if __name__ == "__main__":
    print(json.dumps({"cpu_s": measure(*sys.argv[1:])}))
