# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How real chaincodes are built, started, stopped and kept in results. fake_chaincode.py stands for
them.
"""

import ast
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest

import iotledger as il
from fake_chaincode import decode, encode
from in_process import call
from iotledger._find import limit_cost
from iotledger._subjects import chaincode_times
from iotledger._subjects.tables import Tables
from iotledger._wording import report

pytestmark = pytest.mark.long

FAKE = Path(__file__).with_name("fake_chaincode.py")
GO = f'test $1 = env || {{ test -f go.mod && cp "{FAKE}" "$5"; }}'  # stands for the go command


@pytest.fixture(autouse=True)
def cache(tmp_path, monkeypatch):
    monkeypatch.setenv("IOT_LEDGER_CACHE", str(tmp_path / "cache"))


def ledger(chaincode=FAKE, **fabric):
    return {
        "network": {"fidelity": "message"},
        "fabric": {
            "chaincode": str(chaincode),
            "organizations": 2,
            "orderers": 1,
            "BatchTimeout": "100ms",
            **fabric,
        },
    }


def load(function, *arguments, chaincode=FAKE, **fabric):
    return {
        **ledger(chaincode, **fabric),
        "workload": {
            "operations": {"call": {"function": function, "arguments": [*map(str, arguments)]}},
            "rounds": [
                {
                    "label": "calls",
                    "operation": "call",
                    "txNumber": 2,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}},
                }
            ],
        },
    }


def answers(scenario, *calls):
    """What each call returns. One that begins with ! is submitted; a number is a time to sleep."""
    found = []

    async def device(node):
        for step in calls:
            if isinstance(step, int):
                await node.sleep(step)
                continue
            function, *arguments = step.split()
            done = await (node.submit if function[0] == "!" else node.evaluate)(
                function.lstrip("!"), *arguments
            )
            found.append(done.value if done else done.error)

    il.run(scenario, devices={"device": device})
    return found


def script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)
    return path


def package(folder, **fields):
    script(folder / "start.sh", f'exec "{FAKE}" "$@"')
    (folder / "package.json").write_text(json.dumps({"scripts": {"start": "./start.sh"}, **fields}))
    return folder


def tool(tmp_path, monkeypatch, name, text):
    """Puts a script in the place of a tool. @return the file that gets its arguments"""
    script(tmp_path / "bin" / name, f'echo "$*" >> "{tmp_path}/{name}.txt"\n{text}')
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}:{os.environ['PATH']}")
    return tmp_path / f"{name}.txt"


def wait_for(condition):
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.02)


def is_gone(process):
    try:
        return Path(f"/proc/{process}/stat").read_text().rpartition(") ")[2][0] == "Z"
    except OSError:
        return True


def test_write_batches_and_multiple_keys_are_offered_from_fabric_3_1():
    assert answers(ledger(version="3.1"), "abilities", "!batch a b c", 1, "multiple c a b") == [
        "{1: [1], 2: [1000], 3: [1], 4: [1000]}",
        "",
        "C,,B",
    ]
    assert answers(ledger(version="2.5"), "abilities") == ["{}"]


def test_a_peer_leaves_out_empty_fields_as_proto3_does():
    """The values are those of Fabric v3.1, core/chaincode/handler.go, encoded by the rules of
    protobuf.dev/programming-guides/field_presence.
    """
    collection = b"_implicit_org_Org1MSP"
    page = encode((1, 5))
    cases = [  # the type and the fields of a request, and the payload of the RESPONSE
        (8, [(1, b"absent")], None),  # GET_STATE
        (8, [(1, b"absent"), (2, collection)], None),
        (22, [(1, b"absent"), (2, collection)], None),  # GET_PRIVATE_DATA_HASH
        (20, [(1, b"a")], None),  # GET_STATE_METADATA
        (20, [(1, b"absent"), (2, collection)], None),
        (9, [(1, b"b"), (2, b"1")], None),  # PUT_STATE
        (10, [(1, b"b")], None),  # DEL_STATE
        (24, [], None),  # WRITE_BATCH_STATE
        (25, [], None),  # GET_STATE_MULTIPLE, whose repeated field keeps empty items
        (25, [(1, b"absent"), (1, b"a")], encode((1, b""), (1, b"1"))),
        (14, [(1, b"x"), (2, b"y")], encode((3, b"0"))),  # GET_STATE_BY_RANGE: only the id
        (14, [(1, b"x"), (2, b"y"), (3, collection)], encode((3, b"0"))),
        (14, [(1, b"x"), (2, b"y"), (4, page)], encode((3, b"0"))),
        (19, [(1, b"absent")], encode((3, b"0"))),  # GET_HISTORY_FOR_KEY
        (17, [], None),  # QUERY_STATE_CLOSE
    ]
    others = [
        (14, [(1, b"a"), (2, b"b"), (4, page)]),
        (19, [(1, b"deleted")]),
        (11, [(2, encode((2, b"other"))), (3, encode((1, b"Noop")))]),  # INVOKE_CHAINCODE
    ]
    scenario = ledger(
        version="3.1", organizations=1, chaincodes={"other": {"chaincode": "key-value"}}
    )
    calls = [f"raw {kind} {encode(*fields).hex()}" for kind, fields, *_ in cases + others]
    found = answers(scenario, "!put a", "!batch deleted", *calls)
    *replies, last_page, history, invoked = map(ast.literal_eval, found[2:])

    assert replies == [{1: [13], 3: [payload]} if payload else {1: [13]} for *_, payload in cases]
    assert decode(last_page[3][0])[4] == [encode((1, 1))]  # a count, and no bookmark
    (result,) = decode(history[3][0])[1]
    assert set(decode(decode(result)[1][0])) == {1, 3, 4}  # a deletion has no value
    assert decode(invoked[3][0])[3] == [encode((1, 200))]


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_any_error_text_of_a_contract_reaches_the_client(fidelity):
    texts = [("no such asset: ", 1), (" 100 %\r\n\t\0\u00e4\t", 1), ("\u00e4 ", 40_000)]
    calls = [
        f"{kind}fail {text.encode().hex()} {count}" for text, count in texts for kind in ("", "!")
    ]
    errors = answers({**ledger(organizations=1), "network": {"fidelity": fidelity}}, *calls)

    for error, (text, count) in zip(
        errors, (pair for pair in texts for _ in range(2)), strict=True
    ):
        assert f"chaincode response 500, {text * min(count, 1000)}" in error


def test_init_is_called_once_on_each_channel_before_the_load():
    scenario = ledger(
        channels=2,
        chaincodeInit=["put", "supply"],
        chaincodes={"other": {"chaincode": str(FAKE), "chaincodeInit": ["put", "own"]}},
    )
    values = []

    async def device(node):
        values.append((await node.evaluate("multiple", "supply", "own")).value)
        values.append((await node.evaluate("multiple", "supply", "own", chaincode="other")).value)

    result = il.run(scenario, devices={"device": device})
    log = (result.folder / "logs" / "other.peer1.org2.log").read_text()

    assert values == ["1,", ",1"]
    assert log == "Init b'put' [b'own'] [1]\n" * 2


def test_an_init_that_fails_ends_the_run_and_a_built_in_chaincode_has_none():
    with pytest.raises(il.RunError, match="Init of the chaincode fake-chaincode has fail.*no luck"):
        il.run(load("any", chaincodeInit=["fail", b"no luck".hex(), "1"]))
    with pytest.raises(il.ScenarioError, match="fabric.chaincodeInit: expected a real chaincode"):
        il.Scenario.of(load("Noop", chaincode="key-value", chaincodeInit=["Init"]))
    with pytest.raises(il.ScenarioError, match="fabric.chaincodeInit: expected at least a func"):
        il.Scenario.of(load("any", chaincodeInit=[]))


def test_an_operation_named_init_that_fails_gets_a_hint():
    (warning,) = il.run(load("Init", "21", 1)).manifest["warnings"]

    assert "fabric.chaincodeInit" in warning


@pytest.mark.parametrize("sharing", ["per-peer", "shared"])
def test_a_process_that_ends_fails_its_call_and_is_started_again(sharing):
    """Fabric v3.1, core/chaincode: Handler.Execute, HandleInvokeChaincode and Launch."""
    scenario = ledger(
        organizations=1, chaincodeProcess=sharing, chaincodes={"other": {"chaincode": str(FAKE)}}
    )
    before, crashed, after, inner, last = answers(
        scenario, "who", "!crash", "who", "call other crash", "!put a"
    )

    assert "error in simulation: failed to execute transaction " in crashed
    assert crashed.endswith(": error sending: chaincode stream terminated")
    assert "chaincode response" not in crashed
    assert after.split()[1] != before.split()[1] and after.split()[2] == "1"
    assert inner.endswith(": execute failed: error sending: chaincode stream terminated")
    assert last == ""


def test_a_process_that_ends_in_a_call_from_itself_fails_both_calls():
    scenario = ledger(organizations=1, channels=2, chaincodeName="cc")
    crashed, after = answers(scenario, "call cc/mychannel2 crash", "who")

    assert crashed.endswith("chaincode stream terminated") and after.endswith(" 1")


def test_a_panic_is_warned_of_once_and_the_run_has_results():
    result = il.run(load("crash", "panic: no luck"))
    (warning,) = result.manifest["warnings"]

    assert list(result.transactions["code"]) == ["ABORTED"] * 2
    assert "in crash, it has ended with exit code 7 (panic: no luck)" in warning
    assert "out of" in (result.folder / warning.split("; see ")[1].split()[0]).read_text()


def test_each_peer_has_its_own_environment_unless_the_scenario_sets_it(tmp_path):
    program = script(
        tmp_path / "cc",
        f'echo $HOSTNAME $TZ $IOT_LEDGER_CLOCK_AHEAD_MS >> started.txt; exec "{FAKE}" "$@"',
    )
    il.run(load("any", chaincode=program))
    il.run(
        load("any", chaincode=program, chaincodeClockSkew="0s", chaincodeParameters={"TZ": "UTC"})
    )

    assert sorted((tmp_path / "started.txt").read_text().splitlines()) == [
        "peer1.org1 Etc/GMT+12 0",
        "peer1.org1 UTC 0",
        "peer1.org2 Etc/GMT-14 3000",
        "peer1.org2 UTC 0",
    ]


@pytest.mark.skipif(not shutil.which("go"), reason="needs Go")
def test_a_go_chaincode_sees_the_clock_the_zone_and_the_name_of_its_peer(tmp_path):
    folder = tmp_path / "module" / "cc"
    folder.mkdir(parents=True)
    (folder.parent / "go.mod").write_text("module example.com/module\n\ngo 1.17\n")
    (folder / "main.go").write_text(
        f"""package main
        import ("os"; "syscall"; "time")
        func main() {{
            now := time.Now()
            name, _ := os.Hostname()
            _, zone := now.Zone()
            println(name, zone/3600, now.Unix(), time.Since(now).Abs() < time.Minute)
            syscall.Exec("{FAKE}", os.Args, os.Environ())
        }}"""
    )
    result = il.run(load("any", chaincode=folder, chaincodeClockSkew="1h"))
    lines = [path.read_text().split() for path in sorted(result.folder.glob("logs/*.log"))]

    assert [
        (name, zone, round((int(seconds) - time.time()) / 3600), is_steady)
        for name, zone, seconds, is_steady in lines
    ] == [("peer1.org1", "-12", 0, "true"), ("peer1.org2", "14", 1, "true")]


def test_the_command_says_that_a_chaincode_is_being_built(tmp_path, monkeypatch):
    tool(tmp_path, monkeypatch, "npm", "sleep 5; mkdir node_modules")
    folder = package(tmp_path / "cc", dependencies={"a": "1"})
    (tmp_path / "s.yaml").write_text(json.dumps(load("any", chaincode=folder)))

    assert "0 of 1 run finished, building chaincode cc\n" in call("run", "s.yaml", cwd=tmp_path)[1]


def test_a_folder_that_is_named_after_its_language_gets_a_better_name(tmp_path):
    scenario = load("any", chaincode=package(tmp_path / "small bank" / "node"))
    assert il.Scenario.of(scenario).get("fabric.chaincodeName") == "small-bank"

    scenario["workload"]["network"] = {
        "channels": [{"channelName": "mychannel", "contracts": [{"id": "bank"}]}],
        "organizations": [
            {"mspid": "Org1MSP", "identities": {"certificates": [{"name": "User1"}]}}
        ],
    }
    assert il.Scenario.of(scenario).get("fabric.chaincodeName") == "bank"

    scenario["workload"]["operations"]["call"]["chaincode"] = "node"
    assert il.Scenario.of(scenario).get("fabric.chaincodeName") == "none"


def test_errors_are_worded_as_in_the_handler_of_a_peer():
    late, purge, error = answers(ledger(), "ask 16", "ask 23", "error")

    assert late.startswith("QUERY_STATE_NEXT failed: transaction ID: ")
    assert late.endswith(": query iterator not found")
    assert purge.startswith("PURGE_PRIVATE_DATA failed: ")
    assert purge.endswith(": only applicable for private data")
    assert error.endswith("error in simulation: transaction returned with failure: no way")


@pytest.mark.parametrize("calls, sharing", [(1, "per-peer"), (2, "per-peer"), (1, "shared")])
def test_a_request_after_the_end_of_its_call_is_refused_and_warned_of(calls, sharing):
    scenario = load("late", chaincodeProcess=sharing)
    scenario["workload"]["rounds"][0]["txNumber"] = calls
    result = il.run(scenario)

    assert set(result.transactions["code"]) == {"VALID"}
    assert (
        sum(
            'PUT_STATE for the key "key" after its function late had returned' in line
            for line in result.manifest["warnings"]
        )
        == 1
    )
    assert "no ledger context" in min((result.folder / "logs").glob("*.log")).read_text()


@pytest.mark.parametrize(
    "sharing, processes, msps", [("per-peer", 4, 2), ("per-organization", 2, 2), ("shared", 1, 1)]
)
def test_peers_have_a_process_for_all_their_channels_or_share_one(
    tmp_path, sharing, processes, msps
):
    started = script(
        tmp_path / "cc", f'echo $CORE_PEER_LOCALMSPID >> started.txt; exec "{FAKE}" "$@"'
    )
    scenario = load(
        "put",
        "key${number}",
        chaincode=started,
        chaincodeProcess=sharing,
        channels=2,
        organizations=[{"name": "Org1", "peers": 2}, {"name": "Org2", "peers": 2}],
    )
    scenario["workload"]["clients"] = 4
    scenario["workload"]["rounds"][0]["txNumber"] = 16

    assert set(il.run(scenario).transactions["code"]) == {"VALID"}
    lines = (tmp_path / "started.txt").read_text().split()
    assert (len(lines), len(set(lines))) == (processes, msps)


def test_a_peers_crash_resets_the_global_variables_of_its_chaincode():
    faults = [{"type": "crash", "node": "peer1.org1", "at": "2s", "until": "3s"}]
    first, second, third = (
        reply.split()
        for reply in answers({**ledger(organizations=1), "faults": faults}, "who", "who", 20, "who")
    )

    assert first[:2] == second[:2] and (first[2], second[2]) == ("1", "2")
    assert third[1] != first[1] and third[2] == "1"
    assert is_gone(first[1]) and is_gone(third[1])


def test_pings_are_answered_while_the_simulation_is_paused(tmp_path):
    async def device(node):
        await node.evaluate("ping", str(tmp_path / "answered"))
        simulation.pause()
        await node.sleep(1)

    with il.Simulation(ledger(), devices={"device": device}) as simulation:
        assert simulation.run_until(1000)
        wait_for((tmp_path / "answered").exists)


def test_the_real_cpu_time_of_a_function_does_not_change_the_simulated_one():
    slow, fast = (il.run(load("spin", seconds)) for seconds in ("0.05", "0.00"))
    (times,) = json.loads((slow.folder / "logs" / "functions.json").read_text())

    assert (times["function"], times["calls"]) == ("spin", 4)
    assert times["cpuSeconds"] > 0.04 and 0 < times["simulatedCpuSeconds"] < 0.002
    assert list(slow.transactions["latency_s"]) == pytest.approx(
        list(fast.transactions["latency_s"]), rel=0.01
    )


@pytest.mark.parametrize(
    "function, reason",
    [
        ("garbage", "not gRPC"),
        ("no-message", "no ChaincodeMessage"),
        ("register", "type REGISTER"),
        ("bad-response", "malformed response"),
        ("chatter", "not answered within 2 s"),
    ],
)
def test_a_chaincode_that_misbehaves_ends_the_run(function, reason):
    with pytest.raises(
        il.RunError, match=f"^chaincode fake-chaincode of peer1.org., in {function}: it .*{reason}"
    ):
        il.run(load(function, chaincodeTimeout="2s"))


@pytest.mark.parametrize(
    "text, reason",
    [
        ("echo no luck; exit 3", "has ended with exit code 3\nno luck"),
        ("sleep 600", "has not registered with its peer within 1 s"),
    ],
)
def test_a_chaincode_that_does_not_start_ends_the_run(tmp_path, text, reason):
    with pytest.raises(il.RunError, match=f"at its start: it {reason}"):
        il.run(load("any", chaincode=script(tmp_path / "cc", text), chaincodeTimeout="1s"))


def test_an_address_at_which_nothing_listens_ends_the_run():
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        with pytest.raises(il.RunError, match="does not listen there"):
            il.run(load("any", chaincode=f"127.0.0.1:{reserved.getsockname()[1]}"))


def test_the_command_prints_the_log_of_a_chaincode_that_does_not_start_and_keeps_it(tmp_path):
    program = script(tmp_path / "cc", r"printf 'out of \033[31mluck'; exit 7")
    (tmp_path / "s.yaml").write_text(json.dumps(load("any", chaincode=program)))
    _, said, code = call("run", "s.yaml", "--out", "out", cwd=tmp_path)

    assert code == 1 and "out of luck" in said and "at its start: it has ended" in said
    assert "out of luck" in (tmp_path / "out" / "0001" / "run1-stderr.txt").read_text()


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_no_process_outlives_a_run_that_is_interrupted_or_killed(tmp_path, number):
    scenario = load("hang", tmp_path / "pids", chaincodeTimeout="600s")
    code = (
        "import signal, iotledger; signal.signal(2, signal.default_int_handler); "
        f"iotledger.run({scenario!r})"
    )
    with subprocess.Popen(
        [sys.executable, "-c", code],
        stderr=subprocess.PIPE,
        text=True,
        env={**os.environ, "TMPDIR": str(tmp_path)},
    ) as run:
        try:
            wait_for((tmp_path / "pids").exists)
            run.send_signal(number)
            assert ("KeyboardInterrupt" in run.communicate(timeout=60)[1]) == (
                number == signal.SIGINT
            )
        finally:
            run.kill()
    wait_for(lambda: all(map(is_gone, (tmp_path / "pids").read_text().split())))


@pytest.mark.parametrize(
    "value, hint",
    [
        ("./absent", "no such file"),
        ("./empty", "neither package.json nor go.mod"),
        ("broken", "not a JSON object"),
        ("./below", "run `go build` in it"),
        ("./broken/package.json", "not executable"),
        ("./large", "at most 5,000 files and 100 MB"),
        ("192.0.2.1:9999", "host must be localhost"),
        ("chaincode.invalid:9999", "host must be"),
        ("0.0.0.0:9999", "host must be"),
        ("127.0.0.1:99999", "port from 1"),
    ],
)
def test_what_is_no_chaincode_is_refused_when_the_scenario_is_read(tmp_path, value, hint):
    (tmp_path / "empty").mkdir()
    script(tmp_path / "below" / "main.go", "")
    (package(tmp_path / "broken") / "package.json").write_text("[]")
    with open(package(tmp_path / "large") / "data", "wb") as file:
        file.truncate(101 << 20)
    (tmp_path / "s.yaml").write_text(json.dumps(load("any", chaincode=value)))

    with pytest.raises(
        il.ScenarioError, match=f"s.yaml:1: fabric.chaincode: expected a chaincode's folder.*{hint}"
    ):
        il.Scenario.load(tmp_path / "s.yaml")


def test_a_clock_skew_of_years_is_refused():
    with pytest.raises(il.ScenarioError, match="chaincodeClockSkew: expected at most 366 days"):
        il.Scenario.of(load("any", chaincodeClockSkew="9000h"))


def test_too_many_processes_are_refused():
    with pytest.raises(
        il.ScenarioError, match="at most 100 chaincode processes.*fabric.chaincodeProcess"
    ):
        il.Scenario.of(load("any", organizations=101))


def test_parameters_are_environment_variables():
    assert answers(ledger(chaincodeParameters={"LIMIT": 5}), "variable LIMIT") == ["5"]


def test_packages_are_installed_once_outside_the_folder_and_typescript_is_built_after_each_edit(
    tmp_path, monkeypatch
):
    calls = tool(
        tmp_path,
        monkeypatch,
        "npm",
        "if [ $1 = run ]; then cp a.ts a.js; else mkdir node_modules; fi",
    )
    folder = package(
        tmp_path / "cc",
        dependencies={"fabric-contract-api": "2.5"},
        main="a.js",
        scripts={"start": "./start.sh", "build": "tsc"},
    )
    for text in ("first", "first", "second"):
        (folder / "a.ts").write_text(text)
        assert answers(ledger(folder), "file a.js") == [text]

    assert [line.split()[:2] for line in calls.read_text().splitlines()] == [
        ["install", "--include=dev"],
        ["run", "build"],
        ["run", "build"],
    ]
    assert sorted(path.name for path in folder.iterdir()) == ["a.ts", "package.json", "start.sh"]
    (installed,) = (tmp_path / "cache" / "chaincode").glob("npm-*/package.json")
    assert list(json.loads(installed.read_text())["overrides"].values()) == ["0.4.0"]


@pytest.mark.parametrize(
    "wanted, locked, fits",
    [
        ("2.5.8", None, True),
        ("2.5.4", None, False),
        ("^2.2.0", None, True),
        ("^2.6.0", None, False),
        ("^1.4.0", None, False),
        ("~2.5.1", None, True),
        ("~2.2.0", None, False),
        ("2.x", None, True),
        ("2.4", None, False),
        (">=2", None, True),
        ("^2.2.0", "2.5.8", True),
        ("^2.2.0", "2.2.3", False),
    ],
)
def test_installed_packages_are_used_only_if_their_versions_fit(
    tmp_path, monkeypatch, wanted, locked, fits
):
    calls = tool(tmp_path, monkeypatch, "npm", "mkdir node_modules")
    package(tmp_path / "node_modules" / "a", version="2.5.8")
    folder = package(tmp_path / "cc", dependencies={"a": wanted})
    if locked:
        (folder / "package-lock.json").write_text(
            json.dumps({"packages": {"node_modules/a": {"version": locked}}})
        )
    answers(ledger(folder, organizations=1), "who")

    assert calls.exists() != fits


def test_a_build_that_fails_after_writing_the_main_file_is_used_with_a_warning(
    tmp_path, monkeypatch
):
    tool(tmp_path, monkeypatch, "npm", "cp a.ts a.js; exit 2")
    folder = package(tmp_path / "cc", main="a.js", scripts={"start": "./start.sh", "build": "tsc"})
    with pytest.raises(il.RunError, match="`npm run build` has ended with exit code 2"):
        il.run(load("any", chaincode=folder))
    (folder / "a.ts").write_text("")

    for _ in range(2):  # the second run builds nothing
        assert "`npm run build` has failed" in str(
            il.run(load("any", chaincode=folder)).manifest["warnings"]
        )


def test_an_error_at_the_start_is_named_with_the_file_in_the_folder_of_the_user(tmp_path):
    folder = package(tmp_path / "cc")
    script(folder / "start.sh", 'echo "$PWD/start.sh:2"; echo "SyntaxError: no luck"; exit 1')

    with pytest.raises(
        il.RunError, match=f"exit code 1 .SyntaxError: no luck.\n{folder}/start.sh:2"
    ):
        il.run(load("any", chaincode=folder))


def test_a_build_that_installs_leaves_the_packages_of_the_user_alone(tmp_path, monkeypatch):
    tool(
        tmp_path,
        monkeypatch,
        "npm",
        "test -e node_modules/@s/a/start.sh && rm -r node_modules/@s/* node_modules/*",
    )
    folder = package(
        tmp_path / "cc",
        scripts={"start": "./start.sh", "prestart": "npm ci"},
        version="1.2.3",
        dependencies={"@s/a": "1", "b": "1"},
    )
    packages = [package(folder / "node_modules" / name) for name in ("@s/a", "b")]

    assert answers(ledger(folder), "variable npm_package_version") == ["1.2.3"]
    assert all((package / "start.sh").exists() for package in packages)


def test_a_package_without_a_start_script_runs_with_a_warning(tmp_path, monkeypatch):
    tool(tmp_path, monkeypatch, "fabric-chaincode-node", f'shift; exec "{FAKE}" "$@"')

    result = il.run(load("any", chaincode=package(tmp_path / "cc", scripts={})))

    assert "has no start script" in str(result.manifest["warnings"])


def test_prestart_runs_once_for_all_peers_and_runs(tmp_path, monkeypatch):
    calls = tool(tmp_path, monkeypatch, "npm", "printf x >> made")
    folder = package(
        tmp_path / "cc", scripts={"start": "./start.sh", "prestart": "printf x >> made"}
    )

    assert [answers(ledger(folder), "!file made") for _ in range(2)] == [["x"], ["x"]]
    assert calls.read_text() == "run prestart\n"


def test_the_build_and_the_copy_have_the_same_sources_and_no_results(tmp_path):
    folder = package(tmp_path / "cc")
    sources = ["lib/a.js", "lib/scenario.yaml", "web/manifest.json", "vendor/a.js"]
    others = [
        "results/a",
        ".git/a",
        "lib/node_modules/a",
        "done/scenario.yaml",
        "done/manifest.json",
        "begun/scenario.yaml",
        "begun/0001-a/scenario.yaml",
        "found/0002/scenario.yaml",
        "one/manifest.json",
        "one/inputs/a",
    ]
    for name in sources + others:
        script(folder / name, "")
    result = il.run(load("any", chaincode=folder))

    (copy,) = result.folder.glob("inputs/*/cc")
    (built,) = tmp_path.glob("cache/chaincode/node-*/package.json")
    for top in (copy, built.parent):
        assert {str(path.relative_to(top)) for path in top.rglob("[!.]*") if path.is_file()} == {
            "package.json",
            "start.sh",
            *sources,
        }


def test_runs_warn_when_an_edit_makes_them_use_the_copy(quick, tmp_path):
    folder = package(tmp_path / "cc")
    script(folder / "start.sh", f'echo edited > "{folder}/notes.txt"; exec "{FAKE}" "$@"')
    out = tmp_path / "out"
    il.sweep({**load("any", chaincode=folder), "sweep": {"repetitions": 2}}, out=out, jobs=1)
    warned = [
        any("cc has changed" in line for line in json.loads(path.read_text())["warnings"])
        for path in out.glob("0001/run*/manifest.json")
    ]

    assert sorted(warned) == [False, True]
    with pytest.warns(UserWarning, match="cc has changed"):
        il.Scenario.load(out / "scenario.yaml")


def test_the_command_says_that_an_edit_has_replaced_the_runs(quick, tmp_path):
    folder = package(tmp_path / "cc")
    (tmp_path / "s.yaml").write_text(json.dumps(load("any", chaincode=folder, organizations=1)))
    for text, is_said in (("first", False), ("second", True)):
        (folder / "a.js").write_text(text)

        assert ("cc had changed" in call("run", "s.yaml", cwd=tmp_path)[1]) == is_said


def test_find_expects_the_calls_of_a_real_chaincode_to_take_time():
    scenario = il.Scenario.of(load("any"))
    result = il.run(scenario)
    calls = limit_cost.count_calls(result.folder)
    with_calls, without = (
        limit_cost.expect(scenario, 5, [limit_cost.Measured(scenario, 5, 0, 0, count)]).seconds
        for count in (calls, 0)
    )

    assert calls == 4 and with_calls - without == pytest.approx(4 * limit_cost.CALL_SECONDS)


def test_find_warns_of_an_edit_between_its_trials(quick, tmp_path):
    folder = package(tmp_path / "cc")
    script(folder / "start.sh", f'echo edited > "{folder}/notes.txt"; exec "{FAKE}" "$@"')

    with pytest.warns(UserWarning, match="cc has changed during the search"):
        il.find(
            load("any", chaincode=folder, organizations=1),
            "tps",
            "p95 latency < 10s",
            tries=2,
            as_written=True,
            jobs=1,
            out=tmp_path / "out",
        )


def test_a_build_that_fails_shows_its_output_and_is_tried_again(tmp_path, monkeypatch):
    calls = tool(tmp_path, monkeypatch, "npm", "echo no registry; exit 1")
    folder = package(tmp_path / "cc", dependencies={"a": "1"})
    (folder / "package-lock.json").write_text("{}")
    for _ in range(2):
        with pytest.raises(il.RunError, match="`npm ci` has ended with exit code 1\nno registry"):
            il.run(load("any", chaincode=folder))

    assert calls.read_text().count("ci --omit=dev") == 2


@pytest.mark.parametrize("mode", ["readonly", "vendor"])
def test_a_folder_with_go_mod_is_built_by_go(tmp_path, monkeypatch, mode):
    calls = tool(tmp_path, monkeypatch, "go", GO)
    (tmp_path / "cc" / mode).mkdir(parents=True)
    (tmp_path / "cc" / "go.mod").write_text("module cc\n")

    assert answers(ledger(tmp_path / "cc"), "variable CHAINCODE_ID") == ["cc:1.0"]
    assert f"\nbuild -mod={mode} " in calls.read_text()


def test_a_go_package_is_built_in_its_module_and_the_result_keeps_the_module(tmp_path, monkeypatch):
    calls = tool(tmp_path, monkeypatch, "go", GO)
    module = tmp_path / "project"
    for name in ("go.mod", "cmd/cc/main.go", "contract/rules.go", "vendor/modules.txt"):
        script(module / name, "")
    result = il.run(load("any", chaincode=module / "cmd" / "cc"))

    assert calls.read_text().endswith(" ./cmd/cc\n") and "-mod=vendor" in calls.read_text()
    (copy,) = result.folder.glob("inputs/*/project")
    assert (copy / "contract" / "rules.go").exists() and not (copy / "vendor").exists()
    shutil.rmtree(module)
    assert answers(ledger(copy / "cmd" / "cc"), "variable CHAINCODE_ID") == ["cc:1.0"]


@pytest.mark.parametrize("bad", ["./absent", "./below", "nonsense"])
def test_set_overrides_a_chaincode_that_the_file_names_wrongly(tmp_path, bad):
    script(tmp_path / "below" / "main.go", "")
    (tmp_path / "s.yaml").write_text(json.dumps(load("any", chaincode=bad)))

    assert call("check", "s.yaml", cwd=tmp_path)[2] == 2
    assert call("check", "s.yaml", "--set", f"fabric.chaincode={FAKE}", cwd=tmp_path)[2] == 0


def test_a_jar_is_started_by_java(tmp_path, monkeypatch):
    calls = tool(tmp_path, monkeypatch, "java", f'exec "{FAKE}" "$@"')
    (tmp_path / "cc.jar").write_text("")

    assert answers(ledger(tmp_path / "cc.jar"), "variable CHAINCODE_ID") == ["cc:1.0"]
    assert calls.read_text().startswith(f"-jar {tmp_path}/cc.jar --peer.address=127.0.0.1:")


def test_a_sweep_builds_once_repeats_its_runs_after_an_edit_and_keeps_a_copy(tmp_path, monkeypatch):
    calls = tool(tmp_path, monkeypatch, "npm", "sleep 0.5; mkdir node_modules")
    folder = package(tmp_path / "cc", dependencies={"a": "1"})
    (folder / ".env").write_text("SECRET=1")
    (folder / "s.yaml").write_text(
        json.dumps({**load("put", "key", chaincode="."), "sweep": {"repetitions": 2}})
    )
    out = folder / "out"  # within the chaincode's own folder

    def sweep():
        il.sweep(folder / "s.yaml", out=out, jobs=2)
        return (out / "0001" / "run1" / "manifest.json").read_text()

    with monkeypatch.context() as patch:
        # Only the later reports are read.
        patch.setattr(report, "build", lambda out, points, *_: Tables(out, points))
        first = sweep()
        assert len(calls.read_text().splitlines()) == 1
        assert sweep() == first
    (folder / "node_modules" / "a").mkdir(parents=True)  # which only the original has
    (folder / "package.json").write_text((folder / "package.json").read_text() + "\n")
    assert sweep() != first and len(calls.read_text().splitlines()) == 1
    (copy,) = out.glob("inputs/*/cc")
    assert sorted(path.name for path in copy.iterdir()) == ["package.json", "s.yaml", "start.sh"]

    moved = shutil.move(out, tmp_path / "moved")
    shutil.rmtree(folder)
    options = ("--out", "again", "--all", "--allow-code")
    printed, said, _ = call("run", "moved/scenario.yaml", *options, cwd=tmp_path)
    assert "Chaincode: CPU time per call" in printed, said
    assert "Chaincode: CPU time per call" in (tmp_path / "again" / "report.html").read_text()
    for table in ("transactions.csv", "summary.csv"):
        assert (tmp_path / "again" / table).read_bytes() == (moved / table).read_bytes()


def test_the_table_of_cpu_times_begins_with_the_slowest_function_however_seldom_it_is_called(
    tmp_path,
):
    (tmp_path / "logs").mkdir()
    (tmp_path / "logs" / "functions.json").write_text(
        json.dumps(
            [
                {
                    "chaincode": "cc",
                    "function": f"f{number}",
                    "calls": 100 - number,
                    "simulatedCpuSeconds": 1e-3,
                    "cpuSeconds": number * 1e-3,
                    "medianCpuSeconds": 1e-3,
                    "wallSeconds": 1,
                }
                for number in range(1, 13)
            ]
        )
    )

    assert [row[1] for row in chaincode_times.table_of(tmp_path).rows] == [
        f"f{number}" for number in range(12, 0, -1)
    ]


def test_a_service_without_a_name_is_not_called_chaincode_twice():
    with socket.socket() as reserved:  # which does not listen
        reserved.bind(("127.0.0.1", 0))
        with pytest.raises(
            Exception, match=r"(?<!chaincode )chaincode at 127.0.0.1:\d+, at its start"
        ):
            il.run(load("who", chaincode=f"127.0.0.1:{reserved.getsockname()[1]}"))
