# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The Dockerfile and the README's commands work in a minimal Debian that debootstrap makes.

Both get the latest commit, and compile it with the tools of tools/container-toolchain.sh.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
IMAGE = "debian:12-slim"
MICROMAMBA_IMAGE = "mambaorg/micromamba:2"  # this machine's micromamba stands in for it
SUITE = "bookworm"
BASELINE = os.environ.get("IOT_LEDGER_BASELINE")  # a commit whose first command is timed too
# The mounts exist only in the namespace of one command, so deleting a system cannot reach them.
ENTER = """
mount --bind "$0" "$0" && mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" &&
mount --rbind /sys "$0/sys" && chroot "$0" "$@"
exit $?
"""


def execute(system, script, variables=()):
    """Run a script as the root of a system, and return what it printed."""
    environment = ["PATH=/usr/local/bin:/usr/sbin:/usr/bin", "HOME=/root", *variables]
    namespace = ["unshare", "--mount", "--pid", "--kill-child", "bash", "-c", ENTER, system]
    log = system.with_suffix(".log")  # to watch a command that takes long
    with open(log, "w") as output:
        code = subprocess.call(
            [*namespace, "/usr/bin/env", "-i", *environment, "sh", "-ec", script],
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
        )
    assert code == 0, f"{script}\n{log.read_text()[-50_000:]}"
    return log.read_text()


def clone(folder):
    subprocess.run(["git", "clone", "--quiet", "--no-hardlinks", ROOT, folder], check=True)


@pytest.fixture(scope="module")
def minimal_debian(tmp_path_factory):
    folder = tmp_path_factory.mktemp("debian")
    subprocess.run([sys.executable, ROOT / "tools" / "deb_src.py", folder], check=True)
    mirror = re.search(r"URIs: (\S+)", (folder / "1.sources").read_text())[1]
    system = folder / "system"
    subprocess.run(["debootstrap", "--variant=minbase", SUITE, system, mirror], check=True)
    # As in Debian's image: no package lists, no services, and no waiting for the disk.
    shutil.copy("/etc/hosts", system / "etc")
    certificates = "usr/local/share/ca-certificates"  # that this machine trusts, such as a proxy's
    shutil.copytree(Path("/", certificates), system / certificates, dirs_exist_ok=True)
    execute(
        system,
        """rm -r /var/lib/apt/lists/*
        printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d
        chmod +x /usr/sbin/policy-rc.d
        echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/unsafe-io""",
    )
    # This machine's own sources of Debian, which include the security updates.
    for name in ("sources.list", "sources.list.d/debian.sources"):
        if Path("/etc/apt", name).is_file():
            (system / "etc/apt/sources.list").write_text("")
            shutil.copy(Path("/etc/apt", name), system / "etc/apt" / name)
    yield system
    shutil.rmtree(folder)


@pytest.fixture
def system(minimal_debian, tmp_path):
    subprocess.run(["cp", "--archive", minimal_debian, tmp_path / "system"], check=True)
    yield tmp_path / "system"
    shutil.rmtree(tmp_path / "system")


def add_user_with_clone(system):
    """Also give the system the compiler and the CMake that the README asks for."""
    shutil.copy(shutil.which("micromamba"), system / "usr/local/bin")
    shutil.copy(ROOT / "tools/container-toolchain.sh", system / "root")
    execute(
        system,
        """apt-get update
        apt-get install --yes --no-install-recommends ca-certificates sudo
        /root/container-toolchain.sh
        rm /usr/local/bin/micromamba
        useradd --create-home --shell /bin/bash user
        echo 'user ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/user""",
    )
    clone(system / "home/user/iot-ledger")


def execute_as_user(system, command):
    execute(system, "chown --recursive user: /home/user")
    printed = execute(system, f"su --login user -c {shlex.quote(f'cd iot-ledger && {command}')}")
    print(f"$ {command}\n{printed}")
    return printed


def read_commands():
    return re.findall(r"(?m)^\$ (.+)$", (ROOT / "README.md").read_text())


def test_the_commands_of_the_readme_work_for_a_user_with_sudo(system):
    add_user_with_clone(system)
    commands = read_commands()

    first = execute_as_user(system, commands[0])
    assert "report.html" in first
    assert first.count("iot-ledger: compiling") == 1
    assert not re.search("Unpacking|Building CXX", first)
    assert "iot-ledger: compiling the simulator (about 3 min on two cores" in first
    assert first.rindex("iot-ledger: installing") > first.index("report.html")
    history = (system / "var/log/apt/history.log").read_text()
    *_, before_answer, after_answer = re.findall(r"(?m)^Install: .*", history)
    assert "python-matplotlib-data:" in before_answer
    assert "python3-matplotlib:" in after_answer
    assert not re.search("python3-pytest:|libgtest-dev:", history)

    second = execute_as_user(system, commands[1])
    assert re.search(r"\n[1-9]\d* passed, 0 failed\n$", second)
    assert (system / "home/user/iot-ledger/build/bin/iot-ledger-unit-tests").is_file()


if BASELINE:

    @pytest.mark.parametrize("commit", [BASELINE, "HEAD"])
    def test_the_first_command_is_timed_without_a_compiler_cache(system, commit):
        add_user_with_clone(system)
        revision = subprocess.check_output(["git", "rev-parse", commit], cwd=ROOT, text=True)
        checkout = ["git", "checkout", "--quiet", revision.strip()]
        subprocess.run(checkout, cwd=system / "home/user/iot-ledger", check=True)
        command = read_commands()[0].partition("#")[0]
        # The answer is the first thing on standard output.
        watch = '{ read -r && echo "the answer began after $SECONDS s"; cat; }'
        timed = f'set -o pipefail; {command} | {watch} && echo "the command took $SECONDS s"'

        assert "report.html" in execute_as_user(system, timed)


def test_the_steps_of_the_dockerfile_give_a_program_that_any_user_can_run(system):
    variables = []
    folder = "/"
    for step in re.findall(r"(?m)^[^#\n].*", (ROOT / "Dockerfile").read_text()):
        instruction, argument = step.split(maxsplit=1)
        if instruction == "FROM":
            assert argument == IMAGE
        elif instruction == "RUN":
            execute(system, f"cd {folder}; {argument}", variables)
        elif instruction == "COPY" and argument.startswith(". /"):
            clone(system / argument.removeprefix(". /"))
        elif instruction == "COPY" and argument.startswith(f"--from={MICROMAMBA_IMAGE} "):
            shutil.copy(shutil.which("micromamba"), system / argument.split()[-1].lstrip("/"))
        elif instruction == "ENV":
            variables.append(argument)
        elif instruction == "WORKDIR":
            folder = argument
            execute(system, f"mkdir -p {folder}")
        elif instruction == "ENTRYPOINT":
            program = shlex.join(json.loads(argument))
        else:
            pytest.fail(f"this test cannot execute: {step}")

    # As `docker run --user 1234:1234 --volume …` does.
    execute(system, f"chown 1234:1234 {folder}")
    run = f"cd {folder}; setpriv --reuid=1234 --regid=1234 --clear-groups {program}"
    assert re.search(r"\(commit [0-9a-f]+\)", execute(system, f"{run} --version", variables))
    for name in ("quickstart", "fabric-quickstart"):
        execute(system, f"{run} run {name}", variables)
        assert (system / folder.lstrip("/") / "results" / name / "report.html").is_file()
