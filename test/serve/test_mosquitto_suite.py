# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""mosquitto's own tests of its broker, from Debian's source package, against the simulated one."""

import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml

from served import PROGRAM, ROOT

SOURCE = next((ROOT / "build/mosquitto/source").glob("mosquitto-*/test"), None)
LISTED = yaml.safe_load(Path(__file__).with_name("mosquitto-differences.yaml").read_text())
DIFFERENCES = {name: entry for entry in LISTED for name in entry["tests"]}
FIRST_PORT = 21000  # below those that the system gives to clients
pytestmark = pytest.mark.skipif(
    not SOURCE, reason="./iot-ledger test serve fetches the source of mosquitto"
)


def choose():
    """The scripts that give their broker only a port, without the one that needs Python 2."""
    for path in sorted(SOURCE.glob("broker/*.py")) if SOURCE else ():
        script = path.read_text(encoding="utf-8")
        if (
            re.match(r"(0[123457]|12|13)-", path.name)
            and "start_broker" in script
            and not re.search(r"use_conf=True|write_config|import Queue", script)
        ):
            yield path.stem


NAMES = list(choose())


@pytest.fixture(scope="module")
def outcomes(tmp_path_factory):
    """Exit code and output of each script. In a copy, the tests start `serve` in the place of
    mosquitto.
    """
    folder = tmp_path_factory.mktemp("mosquitto")
    tests = shutil.copytree(SOURCE, folder / "test", ignore_dangling_symlinks=True)
    (folder / "broker.yaml").write_text("name: broker\nmqtt: { mosquitto: 2.0.11 }\n")
    # This is called with -v -p PORT. It is killed, as a report would take longer than the test.
    stand_in = folder / "stand-in"
    stand_in.write_text(
        f"#!/bin/sh\nsetpriv --pdeathsig KILL {shlex.join(PROGRAM)} serve {folder}/broker.yaml "
        f'--mqtt "$3" --out "{folder}/port$3-$$" >/dev/null &\nwait\n'
    )
    stand_in.chmod(0o755)
    starter = tests / "mosq_test.py"
    # The range counts the attempts, 0.1 s apart, until the port is open.
    starter.write_text(
        re.sub(
            r"/usr/sbin/mosquitto|\.\./\.\./src/mosquitto", str(stand_in), starter.read_text()
        ).replace("range(0, 20)", "range(0, 100)")
    )

    def run(port, name):
        done = subprocess.run(
            ["timeout", "60", sys.executable, f"./{name}.py", str(port)],
            cwd=tests / "broker",
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
        )
        return name, (done.returncode, done.stdout, any(folder.glob(f"port{port}-*")))

    with ThreadPoolExecutor(3) as pool:  # they sleep much
        return dict(pool.map(run, range(FIRST_PORT, FIRST_PORT + len(NAMES)), NAMES))


def test_all_scripts_are_chosen_and_the_list_names_no_others(outcomes):
    passed = sum(code == 0 for code, _, _ in outcomes.values())
    print(f"mosquitto's tests: {passed} of {len(NAMES)} pass")
    assert len(NAMES) == 98 and set(DIFFERENCES) <= set(NAMES)


@pytest.mark.parametrize("name", NAMES)
def test_script_passes_unless_the_standard_is_on_our_side(outcomes, name):
    code, output, was_ours = outcomes[name]

    assert was_ours
    if name in DIFFERENCES:
        assert code not in (0, 124) and re.search(DIFFERENCES[name]["output"], output), output
    else:
        assert code == 0, output
