# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A result folder has all files that its scenario names: it works after a move, and is not mistaken
for another.
"""

import json
import shutil
import subprocess
import sys
import tarfile
import warnings
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import iotledger as il
from fake_sweep import make_older
from iotledger import cli
from iotledger._results import merge
from iotledger._runs import sweeps
from iotledger._store import inputs, manifest, profile_facts
from iotledger._subjects.tables import Tables
from iotledger._wording import report

ROOT = Path(__file__).resolve().parents[2]
# A warning, such as that the runs are of another build, fails the test. Some tests replace runs.
pytestmark = pytest.mark.filterwarnings(
    "error::UserWarning",
    "ignore:.* finished runs? (of another scenario|.* input files|is replaced)",
)

FILES = {
    "scenario.yaml": """\
include: base.yaml
crypto: { profile: board.yaml }
mqtt: { profile: "größe 📡/broker.yaml" }
hosts: { broker: { speed: 1 } }
traffic: { duration: 5s, publishers: { count: 1, times: times.txt, topic: /etc/hostname } }
devices: { duration: 5s, meter: { program: "plant:meter" }, probe: { program: "lib.probe:probe" } }
sweep: { network.link.profile: [a/radio.yaml, b/radio.yaml] }
""",
    "base.yaml": "name: plant\nnetwork: { fidelity: message }\n",
    "times.txt": "1\n2.5\n",
    "plant.py": "async def meter(node):\n    import late\n    node.record(reading=late.READING)\n",
    "late.py": "READING = 1\n",
    "lib/__init__.py": "",
    "lib/probe.py": (
        "import plant\nfrom . import units\n"
        "async def probe(node):\n    node.record(reading=units.UNIT)\n"
    ),
    "lib/units.py": "UNIT = 5\n",
}
PROFILES = {
    "board.yaml": "raspberry-pi-4",
    "größe 📡/broker.yaml": "brokers/mosquitto",
    "a/radio.yaml": "links/wifi",
    "b/radio.yaml": "links/lte-m",
}


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def profile(name):
    """A shipped profile under a name of the user's."""
    lines = (
        (ROOT / "profiles" / f"{name}.yaml").read_text(encoding="utf-8").splitlines(keepends=True)
    )
    return "".join("name: mine\n" if line.startswith("name:") else line for line in lines)


def append(path, text):
    path.write_text(path.read_text(encoding="utf-8") + text, encoding="utf-8")


def begin(scenario, out, **options):
    """The runs that a sweep would make, as point and run."""
    out.mkdir(exist_ok=True)
    plan = sweeps.make_plan(il.Scenario.of(scenario).core, out, keep=options.pop("keep", False))
    return sorted(
        (task.point, task.run) for task in sweeps.begin(plan, options.get("replace", False))
    )


def allowed(path):
    """The scenario of a result that was moved or changed, whose code may run."""
    return il.Scenario.load(path).allow_code()


def tables(out):
    return {(path.parts[-3][:4], path.name): path.read_bytes() for path in out.glob("*/run1/*.csv")}


@pytest.fixture(scope="module", autouse=True)
def quick():
    """Leaves out the summary, the report and the plots, which take most of the time."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(report, "build", lambda out, points, *_: Tables(out, points))
        yield


@pytest.fixture(scope="module")
def original(tmp_path_factory, quick):
    """A finished study that is no longer where it was made."""
    top = tmp_path_factory.mktemp("studies")
    write(
        top / "study", {**FILES, **{name: profile(shipped) for name, shipped in PROFILES.items()}}
    )
    il.sweep(top / "study" / "scenario.yaml", out=top / "study" / "results")
    return (top / "study").rename(top / "renamed")


@pytest.fixture
def study(original, tmp_path):
    return shutil.copytree(original, tmp_path / "study-2026")


def test_no_file_of_a_result_names_the_folder_in_which_it_was_made(original):
    files = [path for path in (original / "results").rglob("*") if path.is_file()]
    facts = manifest.load(original / "results")

    assert [path for path in files if str(original.parent).encode() in path.read_bytes()] == []
    assert facts["codeDigests"]["late.py"] == manifest.file_digest(original / "late.py")
    # The topic only looks like a file.
    assert facts["scenario"]["traffic"]["publishers"]["topic"] == "/etc/hostname"


@pytest.mark.parametrize("keep", [False, True])
def test_a_moved_study_goes_on_from_its_runs(study, keep):
    assert begin(study / "scenario.yaml", study / "results", keep=keep) == []
    assert (study / "results/inputs/code/late.py").is_file()
    shutil.rmtree(next(study.glob("results/0002*/run1")))
    assert begin(study / "scenario.yaml", study / "results", keep=keep) == [(2, 1)]


def test_a_mailed_result_runs_again_with_the_same_tables(study, tmp_path):
    mailed = (study / "results").rename(tmp_path / "mailed")
    shutil.rmtree(study)

    il.sweep(allowed(mailed / "scenario.yaml"), out=tmp_path / "again")
    point = il.run(allowed(next(mailed.glob("0002*/scenario.yaml"))))

    assert tables(tmp_path / "again") == tables(mailed)
    assert (tmp_path / "again/scenario.yaml").read_bytes() == (
        mailed / "scenario.yaml"
    ).read_bytes()
    assert (point.folder / "telemetry.csv").read_bytes() == tables(mailed)["0002", "telemetry.csv"]
    assert sorted(point.devices["reading"]) == [1, 5]
    assert (point.folder / point.manifest["scenario"]["crypto"]["profile"]).read_text() == profile(
        "raspberry-pi-4"
    )


def test_a_mailed_half_done_sweep_has_a_report_and_goes_on_from_its_own_scenario(study, tmp_path):
    mailed = (study / "results").rename(tmp_path / "mailed")
    shutil.rmtree(study)
    shutil.rmtree(next(mailed.glob("0002*/run1")))
    (mailed / manifest.NAME).unlink()

    assert [point.number for point in merge.rebuild(mailed).points] == [1]
    assert begin(mailed / "scenario.yaml", mailed) == [(2, 1)]
    assert (mailed / "inputs/code/late.py").is_file()


def test_a_sweep_of_files_goes_on_with_the_defaults_that_it_began_with(study):
    def change(scenario):
        scenario["traffic"]["patience"] = "77s"

    make_older(study / "results", change)

    with pytest.warns(UserWarning, match="continues with its original defaults"):
        assert begin(study / "scenario.yaml", study / "results", keep=True) == []
        append(study / "late.py", "# edited\n")  # the study's modules count, not their copies
        assert begin(study / "scenario.yaml", study / "results", keep=True) == [(1, 1), (2, 1)]


def test_the_scenario_of_a_result_without_axes_has_its_repetitions(tmp_path):
    scenario = il.Scenario.parse("keyVerification: { rounds: 1 }\nsweep: { repetitions: 2 }")
    il.sweep(scenario, out=tmp_path)

    assert begin(tmp_path / "scenario.yaml", tmp_path / "again") == [(1, 1), (1, 2)]
    assert begin(tmp_path / "scenario.yaml", tmp_path) == []
    assert begin(scenario.set("sweep.repetitions", 3), tmp_path) == [(1, 3)]


def test_fewer_repetitions_remove_no_finished_run_unless_it_may_go(tmp_path):
    il.sweep(OTHER, repetitions=3, jobs=1, out=tmp_path)

    assert set(il.sweep(OTHER, out=tmp_path).operations["run"]) == {1}
    assert begin({**OTHER, "sweep": {"repetitions": 3}}, tmp_path) == []
    assert begin(OTHER, tmp_path, replace=True) == []
    assert [path.name for path in tmp_path.glob("0001/run*")] == ["run1"]


@pytest.mark.parametrize(
    "name, points",
    [
        ("late.py", [1, 2]),
        ("plant.py", [1, 2]),
        ("board.yaml", [1, 2]),
        ("times.txt", [1, 2]),
        ("b/radio.yaml", [2]),
    ],
)
@pytest.mark.parametrize("keep", [False, True])
def test_an_edited_file_makes_the_runs_anew_that_have_read_it(study, name, points, keep):
    before = len(list(study.glob("results/inputs/*")))
    append(study / name, "4\n" if name == "times.txt" else "# edited\n")

    assert begin(study / "scenario.yaml", study / "results", keep=keep) == [
        (point, 1) for point in points
    ]
    assert len(list(study.glob("results/inputs/*"))) == before  # the older copy has gone


@pytest.mark.parametrize(
    "key, name, value",
    [
        ("crypto.profile", "board.yaml", "board.yaml"),
        ("traffic.publishers.times", "times.txt", "times.txt"),
        ("devices.meter.program", "plant.py", "plant.py:meter"),
    ],
)
@pytest.mark.parametrize("is_finished", [True, False])
def test_another_file_of_the_same_name_is_another_scenario(study, key, name, value, is_finished):
    if not is_finished:
        (study / "results" / manifest.NAME).unlink()
    write(
        study / "v2",
        {name: (study / name).read_text() + ("4\n" if name == "times.txt" else "# other\n")},
    )
    other = il.Scenario.load(study / "scenario.yaml").set(key, f"{study}/v2/{value}")
    before = tables(study / "results")

    with pytest.raises(
        FileExistsError, match=f"has the results of another scenario .{key}: .*v2/{value} here"
    ):
        begin(other, study / "results")
    assert tables(study / "results") == before


def test_a_result_that_replaces_another_leaves_none_of_its_copies_and_no_users_folder_is_written_to(
    study,
):
    il.run({"keyVerification": {"rounds": 1}}, out=study / "results", replace=True)
    assert not (study / "results/inputs").exists()

    write(study / "mine", {"inputs/code/plant.py": "mine"})
    with pytest.raises(FileExistsError, match="does not belong to a result"):
        begin(study / "scenario.yaml", study / "mine", replace=True)
    assert (study / "mine/inputs/code/plant.py").read_text() == "mine"


READS = """\
from pathlib import Path
async def meter(node):
    node.record(reading=int(Path(__file__).with_name("data.csv").read_text()))
"""
OTHER = {"network": {"fidelity": "message"}, "keyVerification": {"rounds": 1}}


def meters(program):
    return (
        "network: { fidelity: message }\n"
        f'devices: {{ meter: {{ program: "{program}:meter" }} }}\n'
    )


def test_a_users_files_among_the_copies_stay(study):
    profiles = next(study.glob("results/inputs/*/board.yaml")).parent
    mine = {
        "inputs/code/data.csv": "1",
        "inputs/code/lib/mine.py": "2",
        f"inputs/{profiles.name}/notes.txt": "3",
    }
    write(study / "results", mine)

    assert begin(study / "scenario.yaml", study / "results") == []
    il.run(OTHER, out=study / "results", replace=True)

    assert {
        path.relative_to(study / "results").as_posix(): path.read_text()
        for path in study.glob("results/inputs/**/*")
        if path.is_file()
    } == mine


def test_a_study_that_has_its_code_in_the_place_of_copies_loses_nothing(tmp_path):
    mine = {
        "inputs/code/plant.py": READS,
        "inputs/code/other.py": "",
        "inputs/code/data.csv": "7",
        "scenario.yaml": meters("inputs/code/plant.py"),
    }
    write(tmp_path, mine)

    for _ in range(2):
        result = il.run(allowed(tmp_path / "scenario.yaml"), out=tmp_path)
        assert list(result.devices["reading"]) == [7]
    il.run(OTHER, out=tmp_path, replace=True)

    assert {name: (tmp_path / name).read_text() for name in mine} == mine


def test_a_results_scenario_finds_data_beside_the_original_code_while_the_copies_are_the_same(
    tmp_path,
):
    write(tmp_path, {"plant.py": READS, "data.csv": "7", "scenario.yaml": meters("plant")})
    out = il.sweep(tmp_path / "scenario.yaml", out=tmp_path / "out").folder

    for path in (out / "scenario.yaml", out / "0001/scenario.yaml"):
        assert list(il.run(path).devices["reading"]) == [7]
    assert begin(out / "scenario.yaml", out) == []
    write(out, {"inputs/code/data.csv": "8"})
    assert list(il.run(allowed(out / "scenario.yaml")).devices["reading"]) == [8]
    write(tmp_path, {"data.csv": "8", "plant.py": READS.replace("int(", "-int(")})
    assert list(il.run(allowed(out / "scenario.yaml")).devices["reading"]) == [8]


def test_a_run_with_another_seed_is_refused_and_the_results_stay(tmp_path):
    scenario = il.Scenario.parse("seed: 3\nkeyVerification: { devices: 3, rounds: 1 }")
    il.run(scenario, out=tmp_path)
    for start in (il.run, il.Simulation):
        with pytest.raises(FileExistsError, match="seed: 3 there, 9 here"):
            start(scenario.copy().set("seed", 9), out=tmp_path)

    assert il.Result(tmp_path).manifest["seed"] == 3
    assert il.run(scenario.set("seed", 9), out=tmp_path, replace=True).manifest["seed"] == 9


def test_what_is_found_by_name_on_this_machine_is_copied_too(tmp_path, monkeypatch):
    write(
        tmp_path / "home",
        {
            "mine.yaml": profile("raspberry-pi-4"),
            "links/mine.yaml": profile("links/wifi"),
            "by_name.py": FILES["plant.py"],
            "late.py": FILES["late.py"],
        },
    )
    with monkeypatch.context() as patch:
        patch.setenv("IOT_LEDGER_PROFILES", str(tmp_path / "home"))
        patch.syspath_prepend(tmp_path / "home")
        scenario = {
            "crypto": {"profile": "mine"},
            "network": {"fidelity": "message", "link": {"profile": "mine"}},
            "devices": {"meter": {"program": "by_name:meter"}},
        }
        il.sweep(scenario, out=tmp_path / "out")
    shutil.rmtree(tmp_path / "home")

    assert list(il.run(tmp_path / "out/scenario.yaml").devices["reading"]) == [1]


def test_a_worker_without_the_variable_of_own_profiles_writes_the_same_facts(
    tmp_path, monkeypatch, quick
):
    class Elsewhere(ThreadPoolExecutor):
        def submit(self, *call):
            monkeypatch.delenv("IOT_LEDGER_PROFILES")
            return super().submit(*call)

    write(tmp_path / "home", {"mine.yaml": profile("raspberry-pi-4")})
    monkeypatch.setenv("IOT_LEDGER_PROFILES", str(tmp_path / "home"))
    scenario = {"crypto": {"profile": "mine"}, "keyVerification": {"devices": 2, "rounds": 1}}

    il.sweep(scenario, out=tmp_path / "here")
    with Elsewhere(1) as executor:
        il.sweep(scenario, out=tmp_path / "there", executor=executor)

    here, there = (
        json.loads(next(tmp_path.glob(f"{name}/*/run1/manifest.json")).read_text())[
            profile_facts.FIELD
        ]
        for name in ("here", "there")
    )
    assert here and there == here


LEDGER = {
    "scenario.yaml": "network: { fidelity: message }\n"
    "fabric: { configtx: configtx.yaml, profile: Profile, costs: costs.yaml }\n"
    "workload: { caliper: bench/caliper.yaml, clients: 2, modules: { create.js: CreateAsset } }\n",
    "configtx.yaml": """\
Organizations:
  - &Org1
    Name: Org1MSP
    ID: Org1MSP
    Policies:
      Readers: &Member { Type: Signature, Rule: "OR('Org1MSP.member')" }
      Writers: *Member
      Admins: { Type: Signature, Rule: "OR('Org1MSP.admin')" }
      Endorsement: *Member
Profiles:
  Profile:
    Policies: &Meta
      Readers: { Type: ImplicitMeta, Rule: ANY Readers }
      Writers: { Type: ImplicitMeta, Rule: ANY Writers }
      Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
    Orderer:
      OrdererType: etcdraft
      EtcdRaft: { Consenters: [{ Host: orderer.example.com, Port: 7050 }] }
      BatchTimeout: 150ms
      Organizations: [*Org1]
      Policies: { <<: *Meta, BlockValidation: { Type: ImplicitMeta, Rule: ANY Writers } }
    Application:
      Organizations: [*Org1]
      Policies: { <<: *Meta, Endorsement: { Type: ImplicitMeta, Rule: MAJORITY Endorsement } }
""",
    "bench/caliper.yaml": """\
test:
  workers: { number: 2 }
  rounds:
    - { label: a, txNumber: 4, workload: { module: create.js },
        rateControl: { type: record-rate, opts: {
          pathTemplate: /tmp/own-<C>,
          rateController: { type: replay-rate, opts: { pathTemplate: rates/<C>/times-<R> } } } } }
    - { label: b, txNumber: 4, workload: { module: create.js },
        rateControl: { type: replay-rate, opts: { pathTemplate: /tmp/own-<C> } } }
    - { label: c, txNumber: 4, workload: { module: create.js },
        rateControl: { type: "pace:steady" } }
""",
    "bench/rates/0/times-0": "0\n100\n",
    "bench/rates/1/times-0": "50\n700\n",
    "bench/pace.py": "def steady(context):\n    return 0.25\n",
}


def test_a_ledger_with_configtx_caliper_and_recorded_rates_runs_again_without_these_files(tmp_path):
    write(tmp_path / "study", {**LEDGER, "costs.yaml": profile("fabric/epyc-2-core")})
    il.sweep(tmp_path / "study/scenario.yaml", out=tmp_path / "out")
    shutil.rmtree(tmp_path / "study")
    mailed = (tmp_path / "out").rename(tmp_path / "mailed")

    again = il.run(allowed(mailed / "scenario.yaml"))

    assert len(again.transactions) == 12
    assert (again.folder / "transactions.csv").read_bytes() == tables(mailed)[
        "0001", "transactions.csv"
    ]


def test_a_scripts_own_objects_keep_their_runs_when_the_script_is_moved(tmp_path):
    write(
        tmp_path / "a",
        {
            "script.py": "from iotledger._parts.script_objects import Objects\n"
            "async def meter(node): pass\nprint(Objects(meter=meter).pickle()[1])\n"
        },
    )
    shutil.copytree(tmp_path / "a", tmp_path / "b")

    first, second = (
        subprocess.run(
            [sys.executable, tmp_path / folder / "script.py"],
            check=True,
            capture_output=True,
            env={"PYTHONPATH": str(Path(il.__file__).parents[1])},
        ).stdout
        for folder in "ab"
    )

    assert first == second


def test_a_replay_has_its_own_recording_and_never_replaces_another(tmp_path, capsys):
    with tarfile.open(ROOT / "test/released/b5a53e74/stored.tar.xz") as archive:
        archive.extractall(
            tmp_path, [member for member in archive if member.name.startswith("./served")]
        )
    recording = (tmp_path / "served" / inputs.RECORDING).read_bytes()
    # The recorded broker had the costs of its release, and so answered at other times.
    warnings.filterwarnings("ignore", "serve.recording: the simulation responds differently")
    il.sweep(tmp_path / "served/scenario.yaml", out=tmp_path / "first")
    monday = (tmp_path / "first").rename(tmp_path / "monday")
    write(tmp_path, {f"{folder}/{inputs.RECORDING}": "tuesday" for folder in ("first", "served")})

    assert list(il.run(monday / "scenario.yaml").guests["from_program_bytes"]) == [29]
    assert (
        json.loads((monday / manifest.NAME).read_text())["scenario"]["serve"]["recording"]
        == inputs.RECORDING
    )
    assert cli.main(["run", str(monday / "scenario.yaml"), "--out", str(tmp_path / "first")]) == 2
    assert "has another recording.bin" in capsys.readouterr().err
    assert (tmp_path / "first" / inputs.RECORDING).read_text() == "tuesday"
    assert (monday / inputs.RECORDING).read_bytes() == recording
    assert begin(monday / "scenario.yaml", monday) == []
