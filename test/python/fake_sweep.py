# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the tests of sweeps and reports share: sweeps of the fake simulator."""

import hashlib
import json
import os
import sys
from pathlib import Path

import fake_core
import pytest
import yaml
from iotledger._results import merge
from iotledger._wording import report
from iotledger._runs import sweeps
from iotledger._store import key_rows, manifest, stored
from iotledger._subjects.tables import Tables

RUN_POINT = "fake_point:run_point"
HERE = str(Path(__file__).resolve().parent)
ANALYSIS = str(Path(sweeps.__file__).resolve().parents[2])
TWO_AXES = """
name: fake-sweep
keyVerification: {rounds: 3}
sweep:
  keyVerification.devices: [3, 10]
  network.link.delay: [0ms, 5ms]
  repetitions: 2
"""


def forget_simulator():
    """Clears the caches of what the simulator, or the fake, has answered."""
    for cached in (manifest.program_digest, stored.read_today, key_rows.find):
        cached.cache_clear()


@pytest.fixture(autouse=True, scope="module")
def fake():
    """Puts the fake in the simulator's place, here and in worker processes."""
    import iotledger
    from iotledger._store import manifest

    known = set(sys.modules)
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(sys.modules, "iotledger._core", fake_core)
        patch.setattr(iotledger, "_core", fake_core, raising=False)
        patch.setattr(manifest, "_libraries", lambda components: [])  # of the simulator, which other tests may have loaded
        patch.setattr(sweeps, "_load_report", lambda: None)  # its thread could outlast the test
        patch.setenv("PYTHONPATH", os.pathsep.join([HERE, ANALYSIS]))
        forget_simulator()
        yield fake_core
    for name in set(sys.modules) - known:  # they may hold on to the fake
        if name.startswith("iotledger."):
            del sys.modules[name]
            package, _, module = name.rpartition(".")
            vars(sys.modules.get(package, iotledger)).pop(module, None)
    for name in iotledger.__all__:  # looked up when first used
        vars(iotledger).pop(name, None)
    forget_simulator()


@pytest.fixture(scope="module")
def swept_once(fake, tmp_path_factory):
    """Results of a sweep over devices and delay; to be read only."""
    return run_sweep(tmp_path_factory.mktemp("swept"), TWO_AXES)


def load(folder, text):
    """A fake scenario from a text."""
    path = Path(folder) / "scenario-in.yaml"
    path.write_text(text, encoding="utf-8")
    return fake_core.Scenario.load(path)


def run_sweep(folder, text, jobs=2, out="out", keep=False, **options):
    """Runs a scenario text. @return its results folder"""
    plan = sweeps.make_plan(load(folder, text), Path(folder) / out, run_point=RUN_POINT, keep=keep)
    sweeps.execute(plan, jobs, **options)
    return plan.out


def make_older(out, change):
    """Makes results those of another build, whose scenarios differ by a change."""
    for path in out.rglob("scenario.yaml"):
        scenario = yaml.safe_load(path.read_text(encoding="utf-8"))
        change(scenario)
        path.write_text(yaml.safe_dump(scenario, sort_keys=False), encoding="utf-8")
    for path in out.rglob(manifest.NAME):
        facts = json.loads(path.read_text(encoding="utf-8"))
        change(facts["scenario"])
        facts["versions"]["program"] = facts["digest"] = "another build's"
        path.write_text(json.dumps(facts), encoding="utf-8")


def tables_of(out):
    """The merged tables in a results folder."""
    scenario = (out / "scenario.yaml").read_text(encoding="utf-8")
    return Tables(out, merge.points_of(manifest.load(out), scenario))


def build_report(out):
    """Makes the summary, the report and the plots of merged tables that a test has changed."""
    report.build(out, tables_of(out).points, 1, "name: x\n")


def digests(folder, leave_out=("manifest.json",)):
    """SHA-256 of every file below a folder."""
    return {str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest()
            for path in sorted(Path(folder).rglob("*"))
            if path.is_file() and path.name not in leave_out}


def stamps(folder):
    """When each run of a sweep was made."""
    return {str(path.relative_to(folder)): path.stat().st_mtime_ns
            for path in Path(folder).glob("*/run*/manifest.json")}
