# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The program as users install it, in a place of its own each time, and used from an empty folder.
"""

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from urllib.parse import unquote

import pytest

pytestmark = pytest.mark.long

ROOT = Path(__file__).resolve().parents[2]
DRIVER = ROOT / "iot-ledger"
NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
VERSION = re.findall("^version: (.+)$", (ROOT / "CITATION.cff").read_text(), re.MULTILINE)[0]


def run(*command, cwd, **environment):
    """What a command says, in a shell that knows nothing of the sources."""
    clean = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("PYTHON", "IOT_LEDGER"))
    }
    done = subprocess.run(
        command, cwd=cwd, env={**clean, **environment}, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-3000:]
    return done.stdout


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    """Where `./iot-ledger install` has put everything."""
    folder = tmp_path_factory.mktemp("prefix")
    run(DRIVER, "install", "--prefix", folder, cwd=folder)
    return folder


def check_program(program, folder, user=(), is_from_git=True):
    (folder / "platform.py").touch()  # a user's file must not replace Python's module
    version = run(*user, program, "--version", cwd=folder)
    assert version.split()[:2] == ["iot-ledger", VERSION]
    if is_from_git:
        assert version == run(*user, DRIVER, "--version", cwd=folder)
    else:
        assert version == f"iot-ledger {VERSION}\n"
    for command in (["help"], ["help", "run"]):
        assert run(*user, program, *command, cwd=folder) == run(DRIVER, *command, cwd=folder)
    assert "key verification" in run(*user, program, "run", "quickstart", cwd=folder)
    assert "transfer" in run(*user, program, "run", "fabric-quickstart", cwd=folder)
    assert (folder / "results" / "fabric-quickstart" / "report.html").is_file()
    assert "fabric-orderers" in run(*user, program, "list", cwd=folder)
    assert "2s" in run(*user, program, "explain", "BatchTimeout", cwd=folder)
    run(*user, program, "init", "mine", "--from", "fabric-orderers", cwd=folder)
    assert "orderer1" in run(*user, program, "check", "mine.yaml", cwd=folder)
    schema = (folder / "mine.yaml").read_text().partition("\n")[0].partition("$schema=file://")[2]
    assert "fabric.BatchTimeout" in Path(unquote(schema)).read_text()


def test_the_built_sources_serve_another_user():
    if os.geteuid() or subprocess.run([*NOBODY, "test", "-x", DRIVER], check=False).returncode:
        pytest.skip("needs root, and sources that others may read")
    with tempfile.TemporaryDirectory() as folder:  # pytest's own are closed to others
        os.chmod(folder, 0o777)
        check_program(DRIVER, Path(folder), [*NOBODY, "env", f"HOME={folder}"])


def test_below_a_prefix(prefix, tmp_path):
    check_program(prefix / "bin" / "iot-ledger", tmp_path)


def check_preinst(package, system):
    """It refuses the package exactly if the dynamic linker misses something in libstdc++."""
    run("dpkg-deb", "--control", package, system / "DEBIAN", cwd=system)
    (module,) = system.glob("usr/lib/**/_core.*.so")
    ldconfig = system / "DEBIAN" / "ldconfig"
    of_compiler = run("c++", "-print-file-name=libstdc++.so.6", cwd=system).strip()
    for library in (of_compiler, "/usr/lib/x86_64-linux-gnu/libstdc++.so.6"):
        ldconfig.write_text(f"#!/bin/sh\necho '\tlibstdc++.so.6 (libc6,x86-64) => {library}'\n")
        ldconfig.chmod(0o755)
        variables = {"PATH": f"{ldconfig.parent}:/usr/bin", "LD_PRELOAD": library}
        linker = subprocess.run(["ldd", module], env=variables, capture_output=True, text=True)
        is_missing = "not found" in linker.stdout + linker.stderr

        command = [system / "DEBIAN" / "preinst", "install"]
        done = subprocess.run(command, env=variables, capture_output=True, text=True)

        assert done.returncode == int(is_missing)
        assert (f"which {library} lacks" in done.stderr) == is_missing


def test_as_a_debian_package(tmp_path):
    run(
        DRIVER,
        "package",
        "--quick",
        cwd=tmp_path,
        DEBFULLNAME="A Packer",
        DEBEMAIL="packer@example.org",
    )
    package = tmp_path / f"iot-ledger_{VERSION}_amd64.deb"
    run("dpkg-deb", "--extract", package, tmp_path / "system", cwd=tmp_path)

    check_program(tmp_path / "system" / "usr" / "bin" / "iot-ledger", tmp_path)
    check_preinst(package, tmp_path / "system")
    assert "libns3." in run("dpkg-deb", "--field", package, "Depends", cwd=tmp_path)
    assert (
        run("dpkg-deb", "--field", package, "Maintainer", cwd=tmp_path)
        == "A Packer <packer@example.org>\n"
    )
    assert ".pyc" not in run("dpkg-deb", "--contents", package, cwd=tmp_path)
    assert "py3compile" in run("dpkg-deb", "--info", package, "postinst", cwd=tmp_path)
    documents = tmp_path / "system" / "usr" / "share" / "doc" / "iot-ledger"
    assert "/usr/share/common-licenses/GPL-2" in (documents / "copyright").read_text()
    assert (
        run("dpkg-parsechangelog", "-l", documents / "changelog.gz", "-S", "Version", cwd=tmp_path)
        == f"{VERSION}\n"
    )


def test_by_pip(tmp_path):
    """From a copy of the sources, which is gone when the program runs."""
    source = tmp_path / "sources"
    source.mkdir()
    run(
        "bash",
        "-c",
        'git ls-files -z | xargs -0 cp --parents --no-dereference -t "$0"',
        source,
        cwd=ROOT,
    )
    run("/usr/bin/python3", "-m", "venv", "--system-site-packages", tmp_path / "own", cwd=tmp_path)
    run(
        tmp_path / "own" / "bin" / "pip",
        "install",
        "--no-build-isolation",
        "--no-index",
        source,
        cwd=tmp_path,
    )
    shutil.rmtree(source)

    check_program(tmp_path / "own" / "bin" / "iot-ledger", tmp_path, is_from_git=False)
    python = tmp_path / "own" / "bin" / "python"
    assert (
        run(python, "-c", "import iotledger; print(iotledger.__version__)", cwd=tmp_path)
        == f"{VERSION}\n"
    )


def test_a_scenario_of_ones_own_goes_before_a_shipped_one(prefix, tmp_path):
    (tmp_path / "quickstart.yaml").write_text(
        "name: mine\nkeyVerification: { devices: 2, rounds: 1, payload: 1KB }\n"
    )

    assert "results/mine/" in run(prefix / "bin" / "iot-ledger", "run", "quickstart", cwd=tmp_path)


@pytest.mark.parametrize("command", [["bench"], ["reproduce", "tcp"]])
def test_commands_that_need_the_sources_say_so(command, prefix, tmp_path):
    done = subprocess.run(
        [prefix / "bin" / "iot-ledger", *command],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )

    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert "in the source directory" in done.stderr


def test_ones_own_program_by_cmake(prefix, tmp_path):
    (tmp_path / "CMakeLists.txt").write_text(
        f"""
        cmake_minimum_required(VERSION 4.4)
        project(mine LANGUAGES CXX)
        set(CMAKE_CXX_STANDARD 17) # the target raises it
        find_package(iot-ledger {VERSION} REQUIRED)
        add_executable(mine {ROOT}/examples/own-verification.cc)
        target_link_libraries(mine iot-ledger::iot-ledger)"""
    )
    run(
        "cmake",
        "-S",
        tmp_path,
        "-B",
        tmp_path / "build",
        f"-DCMAKE_PREFIX_PATH={prefix}",
        cwd=tmp_path,
    )
    run("cmake", "--build", tmp_path / "build", cwd=tmp_path)

    assert "not the key seen first" in run(tmp_path / "build" / "mine", cwd=tmp_path)


def test_cmake_passes_over_another_release_of_ns3(prefix, tmp_path):
    (tmp_path / "ns3Config.cmake").touch()
    (tmp_path / "ns3ConfigVersion.cmake").write_text("set(PACKAGE_VERSION 3.1)")
    (tmp_path / "CMakeLists.txt").write_text(
        """
        cmake_minimum_required(VERSION 4.4)
        project(mine LANGUAGES CXX)
        find_package(iot-ledger REQUIRED)
        message(STATUS "took ${ns3_VERSION}.")"""
    )

    said = run(
        "cmake",
        "-S",
        tmp_path,
        "-B",
        tmp_path / "build",
        f"-DCMAKE_PREFIX_PATH={prefix};{tmp_path}",
        cwd=tmp_path,
    )

    assert "took 3." in said and "took 3.1." not in said


def test_ones_own_program_by_pkg_config(prefix, tmp_path):
    (tmp_path / "mine.cc").write_text(
        """
        #include "ns3/crypto-profile.h"
        #include <iostream>
        int main() { std::cout << ns3::iotledger::CryptoProfile::Load("x86-server").GetName(); }"""
    )
    flags = run(
        "pkg-config",
        "--cflags",
        "--libs",
        "iot-ledger",
        cwd=tmp_path,
        PKG_CONFIG_PATH=str(prefix / "lib" / "pkgconfig"),
    )
    run("g++", "-std=c++17", "mine.cc", *flags.split(), "-o", "mine", cwd=tmp_path)

    assert run(tmp_path / "mine", cwd=tmp_path, LD_LIBRARY_PATH=str(prefix / "lib")) == "x86-server"


@pytest.mark.parametrize("header", ["iot-ledger-module.h", "crypto-profile.h"])
def test_an_installed_header_refuses_an_older_standard_at_once(header, prefix):
    command = ["g++", "-std=c++17", "-fsyntax-only", f"-I{prefix}/include/iot-ledger", "-xc++", "-"]

    done = subprocess.run(command, input=f"#include <ns3/{header}>", capture_output=True, text=True)

    message, stop = re.findall(r" error: (.*)", done.stderr)
    assert "needs C++23" in message and stop.startswith("stopped")


@pytest.mark.parametrize(
    "cmake, compiler, reason", [("cmake", "g++-12", "is 12."), ("/usr/bin/cmake", "g++", "is 3.")]
)
def test_the_cmake_package_refuses_older_tools(cmake, compiler, reason, prefix, tmp_path):
    if not shutil.which("g++-12"):
        pytest.skip("needs the GCC and CMake of Debian 12")
    (tmp_path / "CMakeLists.txt").write_text(
        """
        cmake_minimum_required(VERSION 3.20)
        project(mine LANGUAGES CXX)
        find_package(iot-ledger REQUIRED)"""
    )
    options = [f"-DCMAKE_PREFIX_PATH={prefix}", f"-DCMAKE_CXX_COMPILER={compiler}"]

    done = subprocess.run([cmake, *options, "."], cwd=tmp_path, capture_output=True, text=True)

    said = " ".join(done.stderr.split())
    assert said.count("CMake Error") == 1
    assert "needs CMake 4.4, and GCC 16 or Clang 22" in said and reason in said
