# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What ns-3's users do with the module, in the tree (the current folder) that has been built."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
TREE = Path.cwd()
MODULE = Path("contrib", "iot-ledger")


def run(*command: str | Path, **environment: str | Path) -> str:
    done = subprocess.run(command, env={**os.environ, **environment}, capture_output=True, text=True,
                          check=False)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout + done.stderr


def configure_anew(folder: Path, *options: str, cmake: str = "cmake") -> str:
    """Configures the same sources in folder/build, and leaves the tree as it is."""
    for entry in TREE.iterdir():  # ns-3 notes in its sources what was configured last
        if entry.is_symlink() or entry.name == "contrib":
            (folder / entry.name).symlink_to(entry)
    return run(cmake, "-S", folder, "-B", folder / "build", *options)


def test_a_scenario_file_runs(tmp_path):
    scenario = ROOT / "scenarios" / "quickstart.yaml"

    run("./ns3", "run", "--no-build",
        f"iot-ledger-run {scenario} sweep.repetitions=1 --out={tmp_path}")

    points = sorted(tmp_path.glob("0*"))
    assert points and (tmp_path / "iot-ledger-sweep.json").is_file()
    for point in points:
        assert (point / "scenario.yaml").is_file()
        assert ",register," in (point / "run1" / "operations.csv").read_text(encoding="utf-8")


def test_what_is_installed_needs_no_sources(tmp_path):
    prefix = tmp_path / "installed"
    run("cmake", "--install", "cmake-cache", "--prefix", prefix)
    hidden = (TREE / MODULE).rename(TREE / "contrib" / ".iot-ledger")
    try:
        source = ROOT / "examples" / "mtp-four-devices.cc"
        run("cmake", "-S", HERE / "installed", "-B", tmp_path / "build", f"-DSOURCE={source}",
            f"-DCMAKE_PREFIX_PATH={prefix}", "-DCMAKE_CXX_STANDARD=17")  # the target raises it
        run("cmake", "--build", tmp_path / "build")
        assert "datasend: 1 succeeded" in run(tmp_path / "build" / "user", LD_LIBRARY_PATH=prefix / "lib")
    finally:
        hidden.rename(TREE / MODULE)


def test_a_header_that_has_moved_since_the_tree_was_built_is_found():
    forwarding = TREE / "build" / "include" / "ns3" / "mqtt-client.h"
    right = forwarding.read_text(encoding="utf-8")
    forwarding.write_text(right.replace("mqtt-client.h", "moved/mqtt-client.h"), encoding="utf-8")

    run("cmake", "cmake-cache", CLICOLOR="1")  # as ./ns3 does

    assert forwarding.read_text(encoding="utf-8") == right


def test_without_a_library_ns3_is_built_without_the_module(tmp_path):
    said = configure_anew(tmp_path, "-DCMAKE_DISABLE_FIND_PACKAGE_yaml-cpp=ON")

    assert not re.search("CMake (Error|Warning).*iot-ledger", said)
    assert "iot-ledger" in said.partition("Modules that cannot be built:")[2]


@pytest.mark.parametrize("cmake, compiler", [("cmake", "g++-12"), ("/usr/bin/cmake", "g++")])
def test_with_older_tools_ns3_is_built_without_the_module(tmp_path, cmake, compiler):
    if not shutil.which("g++-12"):
        pytest.skip("needs the GCC and CMake of Debian 12")

    said = configure_anew(tmp_path, f"-DCMAKE_CXX_COMPILER={compiler}", "-DNS3_ENABLED_MODULES=iot-ledger",
                          "-DNS3_GTK3=OFF", cmake=cmake)

    assert said.count("needs CMake 4.4, and GCC 16 or Clang 22") == 1
    assert "iot-ledger" in said.partition("Modules that cannot be built:")[2]


def test_what_links_the_module_is_cpp23_and_ns3_keeps_its_precompiled_headers():
    commands = run("ninja", "-C", "cmake-cache", "-t", "commands").splitlines()

    def find_command(source):
        return next(command for command in commands if re.search(rf" -c \S*/{source}$", command))

    for source in ("scratch-simulator.cc", "first-mqtt.cc", "library-component.cc"):
        assert re.search(r"-std=\w+\+\+23", find_command(source)), source
    linking, other = find_command("scratch-simulator.cc"), find_command("bench-scheduler.cc")
    is_precompiling = any("stdlib_pch" in command for command in commands)  # newer trees do so only on request
    assert ("stdlib_pch" in other) == is_precompiling
    assert ("stdlib_pch" in linking) == (is_precompiling and "++23" in other)


@pytest.mark.parametrize("header", ["iot-ledger-module.h", "mqtt-client.h"])
def test_a_header_refuses_an_older_standard_at_once(header):
    command = ["c++", "-std=c++20", "-fsyntax-only", "-Ibuild/include", "-xc++", "-"]

    done = subprocess.run(command, input=f"#include <ns3/{header}>", capture_output=True, text=True, check=False)

    message, stop = re.findall(r" error: (.*)", done.stderr)
    assert "needs C++23" in message and "stopped" in stop


@pytest.mark.parametrize("extras", ["OFF", "ON"])
def test_cmake_warns_of_no_uninitialized_variable_of_the_module(tmp_path, extras, monkeypatch):
    monkeypatch.delenv("CMAKE_PREFIX_PATH", raising=False)

    said = configure_anew(tmp_path, "--warn-uninitialized", "-DNS3_ENABLED_MODULES=iot-ledger", "-DNS3_GTK3=OFF",
                          f"-DNS3_TESTS={extras}", f"-DNS3_EXAMPLES={extras}")

    assert "Wi-Fi cells are left out" in said
    assert re.findall(r"CMake Warning.* at \S*contrib/iot-ledger/.*\n.*", said) == []


def test_report_and_trace_use_the_simulator_of_the_tree(tmp_path):
    # Copies, because the driver and the package follow links to the project's own build.
    for name in ("analysis", "tools", "build", "scenarios", "schema"):
        shutil.rmtree(MODULE / name, ignore_errors=True)
        if name != "build":
            shutil.copytree(ROOT / name, MODULE / name)
    for name in ("iot-ledger", "CITATION.cff"):
        shutil.copy(ROOT / name, MODULE)
    scenario, out = tmp_path / "small.yaml", tmp_path / "out"
    scenario.write_text("traffic: { duration: 3s, publishers: { count: 1, interval: 1s } }\n", "utf-8")
    run(next((TREE / "build" / MODULE / "examples").glob("*iot-ledger-run*")), scenario, f"--out={out}")
    (core,) = TREE.glob("build/lib/libns3*-core-*.so")
    built = core.stat().st_mtime_ns

    run(MODULE / "iot-ledger", "report", out)
    run(MODULE / "iot-ledger", "trace", out)

    assert (out / "report.html").is_file() and list(out.glob("traces/*.json"))
    assert not (MODULE / "build" / "build.ninja").exists() and core.stat().st_mtime_ns == built
    (module,) = MODULE.glob("build/python/iotledger/_core.*")
    libraries = re.findall(r"=> (\S*libns3\S*)", run("ldd", module))
    assert libraries and all(Path(library).is_relative_to(TREE) for library in libraries)


def test_without_the_module_wifi_a_cell_is_refused_in_one_line(tmp_path):
    scenario = tmp_path / "cell.yaml"
    scenario.write_text("wifi: { hall: { nodes: publisher1 } }\ntraffic: { publishers: { count: 1 } }\n", "utf-8")
    program = next((TREE / "build" / MODULE / "examples").glob("*iot-ledger-run*"))  # ./ns3 run adds lines

    done = subprocess.run([program, scenario, f"--out={tmp_path / 'out'}"], capture_output=True, text=True,
                          check=False)

    assert done.returncode == 1 and len(done.stderr.splitlines()) == 1, done.stderr
    assert "Wi-Fi cells need ns-3's module wifi" in done.stderr and "--enable-modules=iot-ledger,wifi" in done.stderr
    assert ".so" not in done.stderr  # a tree has no library of its own for them


def test_with_the_module_wifi_the_library_has_the_cells(tmp_path):
    """It only configures, as ns-3's module takes minutes to compile. CMake's file API describes the targets."""
    api = tmp_path / "build" / ".cmake" / "api" / "v1"
    (api / "query").mkdir(parents=True)
    (api / "query" / "codemodel-v2").touch()

    configure_anew(tmp_path, "-G", "Ninja", "-DNS3_ENABLED_MODULES=iot-ledger;wifi", "-DNS3_EXAMPLES=OFF",
                   "-DNS3_TESTS=OFF", "-DNS3_GTK3=OFF")

    targets = [json.loads(path.read_text("utf-8")) for path in (api / "reply").glob("target-*iot-ledger*.json")]
    sources = {Path(source["path"]).name for target in targets for source in target.get("sources", [])}
    wanted = {path.name for folder in ("model/transport/wifi", "helper/wifi") for path in (ROOT / folder).glob("*.cc")}
    assert "wifi-cell.cc" in wanted and wanted <= sources
    [library] = [target for target in targets if target["type"] == "SHARED_LIBRARY"]
    linked = " ".join(part["fragment"] for part in library["link"]["commandFragments"])
    for module in ("wifi", "mobility", "propagation"):
        assert re.search(rf"libns3[^/ ]*-{module}\b", linked), linked


def test_the_library_names_only_libraries_that_it_links():
    """ns-3's bindings/python/ns__init__.py finds dependencies with this pattern, and loads them."""
    (library,) = [path for path in Path("build/lib").glob("*-iot-ledger-*.so") if "-test" not in path.name]

    named = re.findall(rb"\x00(lib[^\x00]*?\.so)(?![\w.])", library.read_bytes())

    # Debian's ns-3 gives its libraries a version, so there the pattern finds none of them.
    linked = re.findall(r"\[(.*?)\]", run("readelf", "--dynamic", library))
    assert {name.decode() for name in named} <= set(linked)
