# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The script ./iot-ledger on a machine where nothing is built yet, and on other systems."""

import os
import pty
import re
import select
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

import iotledger as il
from benchmarks.command import make_parser as make_bench_parser
from iotledger import cli
from iotledger._base import machine
from iotledger._base.points import expand
from iotledger._runs import ledger_library

ROOT = Path(__file__).resolve().parents[2]
COMMANDS = sorted(cli.make_parser().parse_args(["help"]).parsers)


def write_program(path, script):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/bash\n{script}\n")
    path.chmod(0o755)


class Checkout:
    """A copy of the driver, with stand-ins for apt, CMake and ninja that note their calls."""

    def __init__(self, folder):
        self.folder = folder
        self.calls = folder / "calls"
        self.calls.touch()
        shutil.copy(ROOT / "iot-ledger", folder)
        for name in ("CITATION.cff", "analysis", "bench", "scenarios", "tools"):
            (folder / name).symlink_to(ROOT / name)
        for name in ("apt-get", "ninja"):
            self.replace(name, f'echo {name} "$@" >>calls')
        self.replace("sudo", 'env "$@"')
        self.offer_tools("16", "4.4.0")

    def offer_tools(self, gcc, cmake):
        self.replace("c++", f"echo {gcc}")
        version = f"[[ $1 != --version ]] || exec echo cmake version {cmake}"
        self.replace("cmake", f'{version}\necho cmake "$@" >>calls')

    def replace(self, name, script):
        write_program(self.folder / "bin" / name, script)

    def offer(self, ns3, python):
        """Make it a system that has this Python, and none of the other packages."""
        self.replace("dpkg-query", "exit 1")
        self.replace("apt-cache", f"echo '  Candidate: {ns3}'")
        self.replace("python", f"echo Python {python}")
        driver = self.folder / "iot-ledger"
        driver.write_text(driver.read_text().replace("=/usr/bin/python3", "=bin/python"))

    def run(self, *arguments, first_on_path="", driver="./iot-ledger", **variables):
        path = f"{first_on_path}{self.folder}/bin:{os.environ['PATH']}"
        return subprocess.run(
            [driver, *arguments],
            cwd=self.folder,
            env={**os.environ, "PATH": path, **variables},
            capture_output=True,
            text=True,
        )


@pytest.fixture
def checkout(tmp_path):
    return Checkout(tmp_path)


def test_the_script_and_the_package_have_one_help_that_lists_every_command(checkout):
    text = checkout.run("help").stdout

    assert text == checkout.run("--help").stdout == cli.make_parser().format_help()
    assert sorted([*re.findall(r"(?m)^  (\w+)", text), "help"]) == COMMANDS


@pytest.mark.long
@pytest.mark.parametrize("command", COMMANDS)
def test_the_help_of_a_command_installs_and_compiles_nothing(checkout, command):
    done = checkout.run(command, "--help")

    assert (done.returncode, done.stderr) == (0, "")
    assert re.match(rf"usage: (\./)?iot-ledger {command}\b.*?\n\n[A-Z]", done.stdout, re.DOTALL)
    assert checkout.run("help", command).stdout == done.stdout
    assert checkout.calls.read_text() == ""


def test_the_help_of_bench_lists_the_benchmarks(checkout):
    text = checkout.run("help", "bench").stdout

    assert "--baseline" in text and text == checkout.run("bench", "peers", "-h").stdout


@pytest.mark.parametrize("command", ["bench", "bench growth --only faults", "install --prefix a"])
def test_the_package_leaves_a_command_of_the_script_to_it(command, capsys):
    name, *arguments = command.split()

    assert cli.main([name, *arguments]) == 2
    assert capsys.readouterr().err == f"{name}: run it as ./iot-ledger in the source directory\n"


def test_the_command_line_loads_no_library():
    program = (
        "import sys, iotledger.cli; iotledger.cli.make_parser(); "
        "print(sorted({'pandas', 'numpy', 'yaml', 'rich'} & set(sys.modules)))"
    )

    assert subprocess.check_output([sys.executable, "-c", program], text=True) == "[]\n"


def test_the_version_is_the_latest_of_the_change_log_and_has_the_commit(capsys):
    printed = subprocess.check_output([ROOT / "iot-ledger", "--version"], text=True)
    with pytest.raises(SystemExit):
        cli.make_parser().parse_args(["--version"])
    latest = re.search(r"(?m)^## (\d\S+)", (ROOT / "CHANGELOG.md").read_text())[1]

    assert printed == capsys.readouterr().out
    assert printed.split()[1] == il.__version__ == latest
    if (ROOT / ".git").exists():
        commit = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=ROOT, text=True)
        assert commit[:8] in printed


@pytest.mark.parametrize("command", ["run quickstart", "test", "install", "package", "docs"])
@pytest.mark.parametrize(
    "ns3, python, reason",
    [
        ("3.35+dfsg-1ubuntu1", "3.10.12", "Python 3.11 or later .* 3.10.12"),
        ("3.35+dfsg-1ubuntu1", "3.11.2", "ns-3 3.37 or later .* 3.35"),
        ("(none)", "3.13.5", "ns-3 3.37 or later .* none"),
    ],
)
def test_an_old_system_is_refused_before_anything_is_installed(
    checkout, command, ns3, python, reason
):
    checkout.offer(ns3, python)

    done = checkout.run(*command.split())

    assert done.returncode == 1
    assert re.match(f"iot-ledger: {reason}", done.stderr)
    assert done.stderr.count("docker build") == 1
    assert not re.search("install|cmake", checkout.calls.read_text())


@pytest.mark.parametrize(
    "gcc, cmake, reason",
    [
        ("12", "4.4.4", "GCC 16 or later .* 12"),
        ("16.2.0", "3.25.1", "CMake 4.4 or later .* 3.25.1"),
    ],
)
@pytest.mark.parametrize("has_packages", [False, True])
@pytest.mark.parametrize("command", ["run quickstart", "setup"])
def test_old_tools_are_refused_before_anything_is_installed(
    checkout, command, gcc, cmake, reason, has_packages
):
    checkout.offer("3.37-2", "3.11.2")
    if has_packages:
        checkout.replace("dpkg-query", 'printf "installed %s\\n" "${@:3}"')
    checkout.offer_tools(gcc, cmake)

    done = checkout.run(*command.split())

    assert done.returncode == 1
    assert re.match(f"iot-ledger: {reason}", done.stderr)
    assert not re.search("install|cmake", checkout.calls.read_text())


@pytest.mark.parametrize("variable", ["clang++", "clang++ -stdlib=libstdc++"])
@pytest.mark.parametrize("version, is_refused", [("19.1.7", True), ("22.1.0", False)])
def test_clang_has_its_own_oldest_version(checkout, variable, version, is_refused):
    checkout.offer("3.37-2", "3.11.2")
    banner = f"[[ $* != *--version ]] || exec echo Debian clang version {version}"
    checkout.replace("clang++", f"{banner}\necho {version}")

    done = checkout.run("setup", CXX=variable)

    assert done.stderr.startswith("iot-ledger: Clang 22 or later is needed") == is_refused
    assert ("install" in checkout.calls.read_text()) != is_refused


def test_a_compiler_that_does_not_exist_is_named(checkout):
    checkout.offer("3.37-2", "3.11.2")

    done = checkout.run("setup", CXX="clang++-99")

    assert (done.returncode, done.stderr) == (1, "iot-ledger: CXX: clang++-99 was not found\n")


def test_macos_gets_the_command_that_works_there(checkout):
    checkout.replace("uname", "echo Darwin")

    assert re.search("(?s)needs Linux.*docker run", checkout.run("run", "quickstart").stderr)


def test_a_newer_system_installs_its_packages_and_builds_in_one_pass(checkout):
    checkout.offer("3.41-1.1build1", "3.12.3")

    assert checkout.run("run", "quickstart").returncode == 0

    calls = checkout.calls.read_text()
    assert re.search("apt-get .* install .* libns3-dev", calls)
    assert re.findall(r"ninja .* -j \d+ (.*)", calls) == ["runtime component-mqtt"]


def test_a_system_without_package_lists_gets_them_once_before_it_builds(checkout):
    checkout.offer("3.37-2", "3.11.2")
    checkout.replace("apt-cache", "! grep -q update calls || echo '  Candidate: 3.37-2'")

    assert checkout.run("run", "quickstart").returncode == 0

    assert checkout.calls.read_text().partition("cmake -")[0].count(" update") == 1


def fake_first_run(checkout, script, apt=":"):
    """Make it a new system whose apt remembers, and whose Python answers with a script."""
    checkout.offer("3.37-2", "3.11.2")
    checkout.replace("dpkg-query", "cat installed")
    checkout.replace(
        "apt-get", f'echo apt-get "$@" >>calls; {apt}; printf "installed %s\\n" "$@" >>installed'
    )
    checkout.replace(
        "python",
        f'[[ $* == *"-m iotledger"* ]] || exec echo Python 3.11.2\necho answer >>calls\n{script}',
    )


def list_installations(checkout):
    """Return the packages of each installation, and "answer" where Python ran."""
    calls = re.findall(r"(?m)(?:recommends |^(?=answer))(.*)", checkout.calls.read_text())
    return [call.split() for call in calls]


def test_run_installs_nothing_more_after_bad_input(checkout):
    fake_first_run(checkout, "exit 2")

    assert checkout.run("run", "quickstart").returncode == 2
    assert list_installations(checkout)[-1] == ["answer"]


def test_a_signal_ends_the_driver_during_the_late_installation(checkout):
    apt = "[[ $* != *3-matplotlib ]] || kill -TERM $(cat driver)"
    fake_first_run(checkout, "echo $PPID >driver", apt)

    assert checkout.run("run", "quickstart").returncode == -signal.SIGTERM


@pytest.mark.parametrize("code", [0, 1, 3])
def test_run_installs_the_font_before_its_answer_and_matplotlib_after_it(checkout, code):
    fake_first_run(checkout, f"echo '{{}}'; exit {code}", apt="echo details")

    done = checkout.run("run", "quickstart", "--json")

    first, *later = list_installations(checkout)
    assert (done.returncode, done.stdout) == (code, "{}\n")
    assert "python-matplotlib-data" in first
    assert not {"python3-matplotlib", "python3-pytest", "libgtest-dev"} & set(first)
    assert later == [["answer"], ["python3-matplotlib"]]
    checkout.run("run", "quickstart")
    assert list_installations(checkout)[3:] == [["answer"]]


def test_plug_ins_find_matplotlib_in_the_first_run(checkout):
    fake_first_run(checkout, "")

    checkout.run("run", "quickstart", "--set", "check=mine:check")

    first, *later = list_installations(checkout)
    assert "python3-matplotlib" in first and later == [["answer"]]


@pytest.mark.parametrize("code", [0, 3])
def test_a_late_installation_that_fails_is_a_warning(checkout, code):
    fake_first_run(checkout, f"echo yes; exit {code}", "[[ $* != *3-matplotlib ]] || exit 100")

    done = checkout.run("run", "quickstart")

    assert (done.returncode, done.stdout) == (code, "yes\n")
    assert "warning: Matplotlib is not installed" in done.stderr.splitlines()[-1]


@pytest.mark.parametrize(
    "command", ["setup", "build", "build component ledger", "test", "install", "check quickstart"]
)
def test_other_commands_install_everything_first(checkout, command):
    fake_first_run(checkout, "", apt="[[ $* == *update ]] || exit 100")  # they need go no further

    checkout.run(*command.split())

    first = list_installations(checkout)[0]
    assert {"python3-matplotlib", "python3-pytest", "libgtest-dev"} <= set(first)


def test_python_has_a_component_built_without_installing(checkout, monkeypatch):
    fake_first_run(checkout, "")
    monkeypatch.chdir(checkout.folder)
    monkeypatch.setenv("PATH", f"{checkout.folder}/bin:{os.environ['PATH']}")
    monkeypatch.setattr(ledger_library, "DRIVER", checkout.folder / "iot-ledger")

    ledger_library.build("ledger")

    calls = checkout.calls.read_text()
    assert "component-ledger" in calls and "apt-get" not in calls


WAITER = """
import signal, sys
for number in (signal.SIGTERM, signal.SIGHUP):
    signal.signal(number, signal.default_int_handler)
try:
    print(input(), flush=True)
    sys.stdin.read()
except KeyboardInterrupt:
    print("interrupted")
    sys.exit(1)
"""


@pytest.mark.parametrize(
    "number, code, said",
    [
        (signal.SIGINT, 1, "interrupted\n"),
        (signal.SIGTERM, 1, "interrupted\n"),
        (signal.SIGHUP, 1, "interrupted\n"),
        (signal.SIGKILL, -signal.SIGKILL, ""),
    ],
)
def test_a_first_run_gets_the_input_and_the_signals_of_the_driver(checkout, number, code, said):
    fake_first_run(checkout, f"exec {sys.executable} -S waiter.py")
    (checkout.folder / "waiter.py").write_text(WAITER)

    with subprocess.Popen(
        ["env", "--default-signal", "./iot-ledger", "run", "quickstart"],
        cwd=checkout.folder,
        env={**os.environ, "PATH": f"{checkout.folder}/bin:{os.environ['PATH']}"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as driver:
        print("input", file=driver.stdin, flush=True)
        assert driver.stdout.readline() == "input\n"
        driver.send_signal(number)

        assert driver.wait(timeout=30) == code
        assert select.select([driver.stdout], [], [], 30)[0], "the run has outlived the driver"
        assert driver.stdout.read() == said
    assert list_installations(checkout)[-1] == ["answer"]


def test_the_driver_ends_by_the_signal_that_has_ended_a_first_run(checkout):
    fake_first_run(checkout, "kill -TERM $$")

    assert checkout.run("run", "quickstart").returncode == -signal.SIGTERM
    assert list_installations(checkout)[-1] == ["answer"]


def fake_build_folder(checkout, cache="", rules=""):
    build = checkout.folder / "build"
    build.mkdir()
    (build / "build.ninja").write_text(rules)
    (build / "CMakeCache.txt").write_text(
        f"CMAKE_HOME_DIRECTORY:INTERNAL={checkout.folder}\n"
        f"CMAKE_CACHEFILE_DIR:INTERNAL={build}\n{cache}\n"
    )


@pytest.mark.parametrize(
    "command, folder, is_configured_again",
    [
        ("run quickstart", "GTest_DIR-NOTFOUND", False),
        ("build", "GTest_DIR-NOTFOUND", True),
        ("build", "/usr/lib/cmake/GTest", False),
    ],
)
def test_cmake_looks_for_googletest_again_once_it_is_installed(
    checkout, command, folder, is_configured_again
):
    fake_first_run(checkout, "")
    fake_build_folder(checkout, cache=f"GTest_DIR:PATH={folder}")

    assert checkout.run(*command.split()).returncode == 0

    assert ("\ncmake " in checkout.calls.read_text()) == is_configured_again


SIMULATOR = ["module-warm", *["base-cold"] * 6, *["mqtt-hot"] * 4]
FABRIC = ["ledger-cold"] * 8
TESTS = ["iot-ledger-unit-tests"] * 9


@pytest.mark.parametrize(
    "units, cores, said",
    [
        (SIMULATOR, 2, "compiling the simulator (about 3 min on two cores)"),
        (FABRIC, 8, "compiling Fabric (about 100 s on two cores; this machine has 8)"),
        (SIMULATOR + FABRIC, 2, "compiling the simulator and Fabric (about 5 min on two cores)"),
        (SIMULATOR[:1], 2, "compiling the simulator (up to 60 s on two cores)"),
        (SIMULATOR[:7], 2, "compiling the simulator (up to 3 min on two cores)"),
        (
            ["tools-hot", "python-warm"],
            2,
            "compiling the support for Python plug-ins (about 30 s on two cores)",
        ),
        (TESTS, 2, "compiling the tests (several minutes on two cores)"),
        (
            [*SIMULATOR, *TESTS, "mqtt-load"],
            2,
            "compiling the simulator, the tests and other programs (more than 4 min on two cores)",
        ),
        ([], 2, "updating the build (a few seconds)"),
    ],
)
def test_a_build_says_what_it_compiles_and_how_long_that_takes(checkout, units, cores, said):
    fake_first_run(checkout, "")
    rules = [f"build CMakeFiles/{unit}.dir/a.cxx.o: CXX a.cxx\n" for unit in SIMULATOR + FABRIC]
    fake_build_folder(checkout, rules="".join(rules))
    plan = [f"[1/9] Building CXX object CMakeFiles/{unit}.dir/a.cxx.o\n" for unit in units]
    (checkout.folder / "plan").write_text("".join(plan) + "[9/9] Linking CXX shared library a.so")
    checkout.replace("ninja", "cat plan")
    checkout.replace("nproc", f"echo {cores}")

    assert checkout.run("build").stderr.splitlines()[-1] == f"iot-ledger: {said}"


CRASH = "internal compiler error: in gt_pch_save, at ggc-common.cc:671"


@pytest.mark.parametrize(
    "language, error, failures, calls, code",
    [
        ("c++-header", CRASH, 2, 3, 0),
        ("c++-header", CRASH, 99, 10, 4),
        ("c++-header", "error: expected a type", 99, 1, 4),
        ("c++", CRASH, 99, 1, 4),
    ],
)
def test_only_a_crash_in_saving_a_precompiled_header_is_compiled_again(
    tmp_path, language, error, failures, calls, code
):
    script = f"""echo "$3" >>calls
        [[ $(wc -l <calls) -gt {failures} ]] || {{ echo "{error}" >&2; exit 4; }}"""
    write_program(tmp_path / "compiler", script)
    command = [ROOT / "tools/launch-compiler.sh", "./compiler", "-x", language, "my header.h"]

    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)

    assert (tmp_path / "calls").read_text() == "my header.h\n" * calls
    assert (done.returncode, done.stderr) == (code, f"{error}\n" if code else "")


def test_the_compiler_cache_does_not_see_an_outdated_precompiled_header(tmp_path):
    (tmp_path / "all.h.gch").write_text("outdated")
    write_program(tmp_path / "compiler", "ls > seen")
    arguments = ["./compiler", "-x", "c++-header", "-o", "all.h.gch", "all.h"]

    subprocess.run([ROOT / "tools/launch-compiler.sh", *arguments], cwd=tmp_path, check=True)

    assert (tmp_path / "seen").read_text().split() == ["compiler", "seen"]


def test_the_times_of_a_build_are_those_of_the_manual():
    script = (ROOT / "tools" / "build-times.sh").read_text()
    manual = (ROOT / "doc" / "install.rst").read_text()
    rows = re.findall(r"(?m)^(\w[^,\n]+?)(?:, .*?)?  +(\d+) (s|min)$", manual)

    documented = {name: int(number) * (60 if unit == "min" else 1) for name, number, unit in rows}

    told = re.findall(r'(?m)^ +"([^:]+):([1-9]\d*):', script)
    assert documented == {name: int(seconds) for name, seconds in told} != {}
    assert f"for about {documented['Fabric']} s on two cores" in (ROOT / "README.md").read_text()


def test_the_first_build_starts_its_long_units_first():
    rules = (ROOT / "build" / "build.ninja").read_text()

    targets = re.findall(r"(?m)^build CMakeFiles/((?:base|mqtt)-\w+)\.dir/Unity/unity_\D", rules)

    order = ["mqtt-cold", "base-cold", "base-busy", "base-hot", "mqtt-hot", "base-warm"]
    assert list(dict.fromkeys(targets)) == order


def make_tree(checkout, is_configured=True):
    """Link the checkout into an ns-3 tree, and return the path of the driver there."""
    tree = checkout.folder / "ns-3"
    write_program(tree / "ns3", "exit 1")
    (tree / "contrib").mkdir()
    (tree / "contrib" / "iot-ledger").symlink_to(checkout.folder)
    if is_configured:
        (tree / "cmake-cache" / "contrib" / "iot-ledger").mkdir(parents=True)
        (tree / "cmake-cache" / "CMakeCache.txt").touch()
    checkout.offer("3.37-2", "3.11.2")
    return "ns-3/contrib/iot-ledger/iot-ledger"


@pytest.mark.parametrize("command", ["report", "compare", "trace"])
def test_results_in_an_ns3_tree_are_read_with_its_simulator(checkout, command):
    driver = make_tree(checkout)
    cache = checkout.folder / "ns-3" / "cmake-cache"
    module = cache / "contrib" / "iot-ledger" / "python" / "_core.so"
    module.parent.mkdir()
    module.touch()

    assert checkout.run(command, "results", driver=driver).returncode == 0

    calls = checkout.calls.read_text()
    assert re.search("apt-get .* install .* python3-pandas", calls)
    assert not re.search("ns3|ninja", calls.replace(str(checkout.folder), ""))
    assert f"cmake --build {cache} --target iot-ledger-python" in calls
    assert (checkout.folder / "build" / "python" / "iotledger" / "_core.so").samefile(module)


@pytest.mark.parametrize("has_own_build", [False, True])
def test_the_own_simulator_reads_results_if_it_exists_or_the_tree_has_none(checkout, has_own_build):
    driver = make_tree(checkout, is_configured=has_own_build)
    if has_own_build:
        (checkout.folder / "build").mkdir()
        (checkout.folder / "build" / "build.ninja").touch()

    assert checkout.run("report", "results", driver=driver).returncode == 0

    calls = checkout.calls.read_text()
    assert re.findall(r"ninja .* -j \d+ (.*)", calls) == ["runtime"] and "cmake-cache" not in calls


@pytest.mark.parametrize("program", ["apt-get", "ninja"])
@pytest.mark.parametrize("code", [0, 1])
def test_the_output_of_apt_and_ninja_shows_only_if_they_fail(checkout, program, code):
    checkout.offer("3.37-2", "3.11.2")
    checkout.replace(program, f'[[ $* != *update ]] || exit 0; echo "details" >&2; exit {code}')

    done = checkout.run("build")

    assert (done.returncode, done.stderr.count("details")) == (code, code)


def test_a_terminal_gets_one_progress_line():
    terminal, other_end = pty.openpty()
    lines = ["Unpacking libc6:amd64 (2.36-9) ...", "details", "[2/9] Building"]
    script = 'source tools/progress.sh; with_progress work printf "%s\\n" "$@"'
    subprocess.run(["bash", "-c", script + "; echo >&2", "-", *lines], cwd=ROOT, stderr=other_end)
    with open(terminal, "rb") as screen, open(other_end):
        states = screen.readline().decode().split("\r\x1b[K")

    assert states[1:] == [
        "iot-ledger: work: Unpacking libc6",
        "iot-ledger: work: step 2 of 9",
        "\r\n",
    ]


@pytest.mark.long
def test_the_guessed_components_are_those_that_the_simulator_needs():
    cmake = (ROOT / "cmake" / "components.cmake").read_text()
    links = re.findall(r"(?m)^ *iot_ledger_add_component\((.*)\)", cmake)
    script = 'root=.; source tools/build.sh; guess_components "$1"'
    wrong = {}
    for path in (ROOT / "scenarios").glob("*.yaml"):
        printed = subprocess.check_output(
            ["bash", "-c", script, "-", path.stem], cwd=ROOT, text=True
        )
        guessed = set(printed.replace("component-", "").split())
        for link in reversed(links):
            if link.split()[0] in guessed:
                guessed.update(link.split())
        needed = {"base"}
        for point in expand(il.Scenario.load(path).core):
            needed.update(point.components)
        if guessed != needed:
            wrong[path.stem] = (guessed - needed, needed - guessed)

    assert wrong == {}


def test_the_programs_and_flags_of_conda_do_not_reach_the_build(checkout, tmp_path):
    conda = tmp_path / "conda"
    write_program(conda / "bin" / "cmake", "exit 1")
    (conda / "conda-meta").mkdir()
    checkout.offer("3.37-2", "3.11.2")
    checkout.replace("cmake", 'echo "cmake with [$CXX] [$LDFLAGS] [$CXXFLAGS]" >>calls')
    variables = {
        "CXX": "x86_64-conda-linux-gnu-c++",
        "LDFLAGS": f"-L{conda}/lib",
        "CXXFLAGS": "-g1",
    }

    checkout.run("build", first_on_path=f"{conda}/bin:", **variables)

    assert "cmake with [] [] [-g1]" in checkout.calls.read_text()


@pytest.mark.long
@pytest.mark.parametrize("is_named", [False, True])
def test_cmake_takes_the_libraries_of_conda_only_if_it_is_told_to(tmp_path, is_named):
    conda = tmp_path / "conda"
    for folder in ("bin", "conda-meta", "lib/cmake/protobuf"):
        (conda / folder).mkdir(parents=True)
    (conda / "lib/cmake/protobuf/protobuf-config.cmake").write_text("message(FATAL_ERROR leaked)")
    options = [f"-DCMAKE_PREFIX_PATH={conda}"] if is_named else []

    done = subprocess.run(
        ["cmake", "-G", "Ninja", "-S", ROOT, "-B", tmp_path / "build", *options],
        env={**os.environ, "PATH": f"{conda}/bin:{os.environ['PATH']}", "CONDA_PREFIX": conda},
        capture_output=True,
        text=True,
    )

    assert ("leaked" in done.stderr, done.returncode != 0) == (is_named, is_named)


@pytest.mark.parametrize(
    "difference",
    [
        "sys.version_info = collections.namedtuple('Version', 'major minor')(3, 10)",
        "sys.modules['iotledger._core'] = None",
        "sys.modules['numpy'] = sys.modules['pandas'] = sys.modules['yaml'] = None",
    ],
    ids=["too old", "another version", "without libraries"],
)
def test_the_wrong_python_is_told_the_right_one(difference):
    script = (
        f"import collections, sys; sys.executable = '/opt/python'; {difference}\n"
        "import iotledger as il; il.run({'keyVerification': {}}).operations"
    )

    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)

    assert done.stderr.endswith(" /usr/bin/python3\n")
    assert "ImportError:" not in done.stderr


def test_a_python_without_pandas_is_told_so_before_it_simulates():
    script = "import sys; sys.executable = '/opt/python'; import iotledger"

    done = subprocess.run([sys.executable, "-S", "-c", script], capture_output=True, text=True)

    assert re.search("no pandas.* /usr/bin/python3", done.stderr)


@pytest.mark.parametrize(
    "make_parser, command",
    [
        (cli.make_parser, "serve quickstart"),
        (cli.make_parser, "calibrate --broker mosquitto"),
        (make_bench_parser, "all"),
    ],
)
def test_a_command_that_needs_linux_says_so(monkeypatch, make_parser, command):
    options = make_parser().parse_args(command.split())
    monkeypatch.setattr(sys, "platform", "darwin")
    monkeypatch.delattr(os, "sched_getaffinity")

    assert machine.count_cores() == os.cpu_count()
    with pytest.raises(cli.BadInput, match="needs Linux"):
        options.command(options)


def test_the_git_settings_of_windows_leave_the_line_ends_alone(tmp_path):
    names = [".gitattributes", "iot-ledger", "CITATION.cff"]
    git = ["git", "-C", tmp_path, "-c", "core.autocrlf=true", "-c", "core.eol=crlf"]
    for name in names:
        shutil.copy(ROOT / name, tmp_path)
    for command in ("init", "add .", "checkout-index --all --prefix=clone/"):
        subprocess.run([*git, *command.split()], check=True, capture_output=True)

    for name in names:
        assert (tmp_path / "clone" / name).read_bytes() == (ROOT / name).read_bytes()


@pytest.mark.parametrize("unbuffered", ["", "1"])
def test_help_ends_quietly_if_its_reader_has_gone(unbuffered):
    reading, writing = os.pipe()
    os.close(reading)

    done = subprocess.run(
        [ROOT / "iot-ledger", "run", "--help"],
        stdout=writing,
        stderr=subprocess.PIPE,
        env={**os.environ, "PYTHONUNBUFFERED": unbuffered},
        check=False,
    )
    os.close(writing)

    assert done.stderr == b""
