# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Caliper workload modules that run in Node.js: held to the operations that describe them, to what
they print, and to the rules of Caliper 0.6's worker.
"""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pandas as pd
import pytest
import yaml

import iotledger as il
from in_process import call
from test_real_chaincode import examples, needs_node  # noqa: F401

pytestmark = [
    pytest.mark.long,
    pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js"),
]

EXAMPLE = Path(__file__).parents[2] / "examples" / "caliper"
LEDGER = {"organizations": [{"name": "Org1", "peers": 1}], "orderers": 1, "BatchTimeout": "200ms"}
MODULE = """\
const { WorkloadModuleBase, CaliperUtils } = require('@hyperledger/caliper-core');
const call = (contractFunction, ...contractArguments) =>
    ({ contractId: 'basic', contractFunction, contractArguments });
const create = (id) => call('CreateAsset', id, 'blue', '5', 'Ada', '300');
const say = (value) => console.log(JSON.stringify(value));
let count = 0;
module.exports.createWorkloadModule = () => new (class extends WorkloadModuleBase {
    send(requests) { return this.sutAdapter.sendRequests(requests); }
    async initializeWorkloadModule(...all) { await super.initializeWorkloadModule(...all); %s }
    async submitTransaction() { %s }
    async cleanupWorkloadModule() { %s }
})();
"""
CREATE = "await this.send(create(`a${this.workerIndex}_${count++}`));"


def rate(tps):
    return {"type": "fixed-rate", "opts": {"tps": tps}}


def scenario(
    folder, submit=CREATE, initialize="", clean_up="", rounds=({},), fabric=LEDGER, **workload
):
    (folder / "load.js").write_text(MODULE % (initialize, submit, clean_up))
    rounds = [
        {
            "label": f"r{number}",
            "module": "load.js",
            "rateControl": rate(10),
            **({} if "txDuration" in settings else {"txNumber": 4}),
            **settings,
        }
        for number, settings in enumerate(rounds)
    ]
    return {
        "network": {"fidelity": "message"},
        "fabric": fabric,
        "workload": {"workspace": str(folder), "rounds": rounds, **workload},
    }


def run(folder, written, **options):
    """The result, and what the modules have said: time, worker and value."""
    out = folder / f"out{len(list(folder.glob('out*')))}"
    result = il.run(written, out=out, **options)
    lines = (out / "caliper.log").read_text().splitlines() if (out / "caliper.log").exists() else []
    said = []
    for line in lines:
        if "[connector]" not in line:
            time, _, _, worker, value = line.split(" ", 4)
            said.append((float(time), int(worker[:-1]), json.loads(value)))
    return result, said


def command(folder, *arguments):
    printed, said, code = call(*arguments, cwd=folder)
    return subprocess.CompletedProcess(arguments, code, printed, said)


def workers_in(folder):
    """The processes whose current folder this is, or a copy of it."""

    def is_in(process):
        try:
            return str(folder) in os.readlink(process / "cwd")
        except OSError:
            return False

    return [process.name for process in Path("/proc").glob("[0-9]*") if is_in(process)]


@pytest.mark.parametrize(
    "fidelity, control",
    [("message", {"type": "fixed-load", "opts": {"transactionLoad": 4}}), ("packet", rate(20))],
)
def test_a_module_gives_the_times_of_the_operation_that_describes_it(tmp_path, fidelity, control):
    submit = "await this.send(create(`asset${count++ * this.totalWorkers + this.workerIndex}`));"
    written = scenario(
        tmp_path,
        submit,
        rounds=[{"txNumber": 12, "rateControl": control}],
        workers=2,
        clients=2,
        identities=1,
        gateways=["peer1.org1"],
        connections="caliper",
    )
    written["network"]["fidelity"] = fidelity
    real, _ = run(tmp_path, written)
    workload = written["workload"]
    del workload["workspace"], workload["rounds"][0]["module"]
    workload["language"] = "node"  # as a module's clients are by default
    workload["rounds"][0]["operation"] = "CreateAsset"
    workload["operations"] = {
        "CreateAsset": {
            "function": "CreateAsset",
            "arguments": ["asset${index}", "blue", "5", "Ada", "300"],
        }
    }
    described, _ = run(tmp_path, written)

    assert real.caliper["Succ"].tolist() == [12]
    pd.testing.assert_frame_equal(real.transactions, described.transactions)
    pd.testing.assert_frame_equal(real.caliper, described.caliper)


def test_only_the_requests_of_the_round_itself_count_and_the_module_gets_their_results(tmp_path):
    result, said = run(
        tmp_path,
        scenario(
            tmp_path,
            initialize="await this.send([create('a'), create('b')]);",
            rounds=[{"txNumber": 3}],
            submit="""const all = await this.send(['a', 'b', 'absent'].map(
                      (id) => ({ ...call('ReadAsset', id), readOnly: true })));
                  say(all.map((reply) => [
                      reply.GetStatus(),
                      reply.GetResult().length && JSON.parse(reply.GetResult()).ID]));
                  const last = await this.send(create('c'));
                  say([last.GetID().length, last.GetTimeFinal() - last.GetTimeCreate()]);""",
            clean_up="this.send(call('DeleteAsset', 'a'));",
        ),
    )

    rows = result.transactions
    # The call that reaches txNumber goes on.
    assert rows.groupby("round", sort=False, observed=True).size().to_dict() == {
        "r0-prepare": 2,
        "r0": 4,
        "r0-cleanup": 1,
    }
    assert result.caliper[["Name", "Succ", "Fail"]].values.tolist() == [["r0", 3, 1]]
    assert said[0][2] == [["success", "a"], ["success", "b"], ["failed", 0]]
    written = rows.query("round == 'r0' and kind == 'write'").iloc[0]
    assert said[1][2] == [64, pytest.approx(written["latency_s"] * 1e3, abs=1)]
    assert rows.iloc[-1]["code"] == "VALID"
    assert (
        rows.query("round == 'r0-prepare'")["end_s"].max()
        <= rows.query("round == 'r0'")["submit_s"].min()
    )


def test_clocks_and_timers_are_simulated_and_each_worker_keeps_its_own_globals(tmp_path):
    initialize = """const began = Date.now();
        const ticks = [];
        const ticker = setInterval(() => ticks.push(Date.now() - began), 4000);
        await CaliperUtils.sleep(10000);
        clearInterval(ticker);
        await require('timers/promises').setTimeout(500);
        const size = (await require('fs').promises.readFile('load.js')).length;
        say([this.workerIndex, this.roundIndex, count, ticks, Date.now() - began, size > 0,
             new Date().toISOString()]);"""
    _, said = run(tmp_path, scenario(tmp_path, initialize=initialize, rounds=[{}, {}], workers=2))

    assert [value[:3] for _, _, value in said] == [[0, 0, 0], [1, 0, 0], [0, 1, 2], [1, 1, 2]]
    for time, _, (*_, ticks, passed, has_read, date) in said:
        assert (ticks, passed, has_read) == ([4000, 8000], 10500, True)
        since = pd.Timestamp(date) - pd.Timestamp("2026-01-01T00:00Z")
        assert since.total_seconds() == pytest.approx(time, abs=2e-3)


def test_a_module_sees_the_start_date_and_the_fields_of_calipers_connector(tmp_path):
    initialize = (
        "say([this.sutAdapter.bcType, this.sutAdapter.workerIndex, "
        "new Date().toISOString().slice(0, 10)]);"
    )
    _, said = run(
        tmp_path,
        scenario(
            tmp_path, initialize=initialize, workers=2, fabric={**LEDGER, "startDate": "2040-05-06"}
        ),
    )

    assert [value for _, _, value in said] == [
        ["fabric", worker, "2040-05-06"] for worker in (0, 1)
    ]


def test_random_numbers_follow_from_seed_run_and_worker(tmp_path):
    written = scenario(
        tmp_path,
        workers=2,
        initialize="""const crypto = require('crypto');
        say([Math.random(), crypto.randomUUID(), crypto.randomBytes(8).toString('hex'),
             crypto.randomInt(1e9),
             crypto.webcrypto.getRandomValues(new Uint32Array(2)).join()]);""",
    )
    first, again, other = (run(tmp_path, written, run=number)[1] for number in (1, 1, 2))

    assert first == again
    assert len({value for _, _, values in first + other for value in values}) == 4 * 5


def test_arguments_keep_their_types_and_order_in_the_resolved_scenario(tmp_path):
    scenario(tmp_path, initialize="say(this.roundArguments);")
    arguments = """{ <<: *shared, text: "100", flag: True, word: 'false',
        hex: 0x10, big: 1_000, none: null, empty: '',
        zip: '007', json: '{"a": 1}', quote: "it's", inner: { z: [1, "2", 1.5], a: é } }"""
    (tmp_path / "bench.yaml").write_text(
        f"""shared: &shared {{ number: 100, text: 5 }}
test:
  rounds:
    - {{ label: a, txNumber: 1, rateControl: {{ type: fixed-rate }},
        workload: {{ module: load.js, arguments: {arguments} }} }}
""",
        encoding="utf-8",
    )
    (tmp_path / "s.yaml").write_text(
        json.dumps(
            {
                "network": {"fidelity": "message"},
                "fabric": LEDGER,
                "workload": {"caliper": "bench.yaml"},
            }
        )
    )
    _, said = run(tmp_path, yaml.safe_load(il.Scenario.load(tmp_path / "s.yaml").to_yaml()))

    assert said[0][2] == yaml.safe_load(f"- &shared {{ number: 100, text: 5 }}\n- {arguments}")[1]
    assert list(said[0][2]["inner"]) == ["z", "a"]


def test_the_network_file_names_channels_contracts_and_identities_that_all_workers_share(tmp_path):
    def organization(msp, *names):
        return {
            "mspid": msp,
            "identities": {
                "certificates": [
                    {"name": name, "clientPrivateKey": {"pem": "SECRET"}} for name in names
                ]
            },
        }

    (tmp_path / "network.json").write_text(
        json.dumps(
            {
                "channels": [
                    {"channelName": "north", "contracts": [{"id": "basic"}]},
                    {"channelName": "south", "contracts": [{"id": "basic", "contractID": "other"}]},
                ],
                "organizations": [
                    organization("FarmMSP", "ada", "max"),
                    organization("MillMSP", "eve"),
                ],
            }
        )
    )
    written = scenario(
        tmp_path,
        workers=2,
        network=str(tmp_path / "network.json"),
        rounds=[{"txNumber": 2}],
        submit="""
        for (const more of [{}, { invokerIdentity: 'max', contractId: 'other' },
                            { invokerMspId: 'MillMSP', channel: 'south' },
                            { invokerIdentity: 'eve' }, { contractId: 'absent' }]) {
            await this.send({ ...call('Who'), transientMap: { note: 'é' },
                              readOnly: true, ...more })
                .then((reply) => say(reply.GetResult().toString()), (error) => say(error.message));
        }
        await this.send({ ...call('Who'), transientMap: { note: '' },
                          targetPeers: ['peer0.mill.example.com'] });""",
    )

    class Who:
        def Who(self, state):
            note = state.transient["note"].decode()
            return f"{state.channel} {note} {state.client.msp} {state.client.name}"

    written["fabric"] = {
        "orderers": 1,
        "BatchTimeout": "200ms",
        "chaincode": Who,
        "policy": "OR('FarmMSP.peer')",
    }
    result, said = run(tmp_path, written)

    first = [value for _, worker, value in said if worker == 0]
    second = [value for _, worker, value in said if worker == 1]
    assert first == second
    assert [reply.split()[:3] for reply in first[:3]] == [
        ["mychannel1", "é", "FarmMSP"],
        ["mychannel2", "é", "FarmMSP"],
        ["mychannel2", "é", "MillMSP"],
    ]
    assert first[0].split()[3:] != first[1].split()[3:]
    assert first[3:] == [
        "the network file has no identity eve in FarmMSP",
        "the network file has no contract absent",
    ]
    assert set(result.transactions.query("kind == 'write'")["code"]) == {
        "ENDORSEMENT_POLICY_FAILURE"
    }
    assert not any(b"SECRET" in path.read_bytes() for path in (tmp_path / "out0").glob("*.*"))


def test_a_module_sees_a_crash_and_the_time_limit_ends_its_round(tmp_path):
    written = scenario(
        tmp_path,
        rounds=[{"txDuration": 1000, "rateControl": rate(2)}],
        clients=1,
        submit="say((await this.send(create(`a${count++}`))).IsCommitted());",
    )
    faults = [{"type": "crash", "node": "client1", "at": "3s"}]
    result, said = run(tmp_path, {**written, "timeLimit": "20s", "faults": faults})

    crash = result.events.query("event == 'crash'")["time_s"].iloc[0]
    assert {(time < crash, is_committed) for time, _, is_committed in said} == {
        (True, True),
        (False, False),
    }
    assert result.caliper[["Succ", "Fail"]].sum(axis=1).tolist() == [len(result.transactions)]
    assert not workers_in(tmp_path)


@pytest.mark.parametrize(
    "parts, expected",
    [
        (
            {"submit": "null.x;"},
            r"load.js, round r0, worker 0: TypeError: .* at .*submitTransaction \(.*load.js:10:",
        ),
        (
            {"initialize": "setTimeout(() => { throw new RangeError('late'); }, 50);"},
            r"RangeError: late \| at .*load.js:9:",
        ),
        (
            {"initialize": "await new Promise(() => {});"},
            "waits for a promise that nothing can resolve",
        ),
        (
            {"submit": "for (;;) {}", "moduleTimeout": "2s"},
            r"workload.moduleTimeout, 2s \| at submitTransaction \(.*load.js:10:",
        ),
        ({"submit": "process.exit(3);"}, r"process.exit\(3\).*load.js:10:"),
        ({"submit": "process.reallyExit(4);"}, "Node.js has ended with exit code 4"),
        (
            {
                "submit": "say('asking'); "
                "JSON.parse((await this.send(call('ReadAsset', 'none'))).GetResult());"
            },
            r'(?s)end of JSON input.*\n.*worker 0: "asking".*'
            r"ReadAsset failed: .*none does not exist",
        ),
    ],
)
def test_a_module_that_fails_ends_the_run_with_its_stack_and_leaves_no_process(
    tmp_path, parts, expected
):
    with pytest.raises(il.RunError, match=expected):
        il.run(scenario(tmp_path, workers=2, **parts))
    assert not workers_in(tmp_path)


def test_a_missing_module_is_refused_before_the_run(tmp_path):
    with pytest.raises(
        il.ScenarioError, match=r"module: expected a module in the workspace .*, got 'lod.js'"
    ):
        il.Scenario.of(scenario(tmp_path, rounds=[{"module": "lod.js"}]))


@pytest.mark.parametrize("is_nested", [False, True])
def test_closed_loop_is_refused_because_a_module_need_not_send_at_once(tmp_path, is_nested):
    control = {"type": "closed-loop", "opts": {"slots": 2}}
    if is_nested:
        control = {
            "type": "composite-rate",
            "opts": {"weights": [1, 1], "rateControllers": [rate(5), control]},
        }
    with pytest.raises(
        il.ScenarioError, match="rateControl.*such as fixed-load.*got 'closed-loop'"
    ):
        il.Scenario.of(scenario(tmp_path, rounds=[{"rateControl": control}]))


def test_qscc_is_the_system_chaincode_and_workers_agree_on_the_main_contract(tmp_path):
    info = "{ ...call('GetChainInfo', 'mychannel'), contractId: 'qscc', readOnly: true }"
    result, said = run(
        tmp_path,
        scenario(
            tmp_path,
            workers=2,
            rounds=[{"txNumber": 2}],
            initialize=f"""
        say((await this.send({info})).GetStatus());
        await this.send({{ ...create('x'), contractId: ['basic', 'other'][this.workerIndex] }})
            .then((reply) => say(reply.GetStatus()), (error) => say(error.message));""",
        ),
    )

    assert [value for _, worker, value in said if worker == 0] == ["success", "success"]
    assert [value for _, worker, value in said if worker == 1] == [
        "success",
        "the contract other has no chaincode, because fabric.chaincode already stands for basic: "
        "add it to fabric.chaincodes",
    ]
    assert result.caliper["Succ"].tolist() == [2]


class Owner:
    def Who(self, state):
        return state.client.name


def test_without_a_network_file_all_workers_have_the_same_identities(tmp_path):
    ask = """const names = this.roundArguments.names ?? [undefined, undefined, undefined];
        for (const invokerIdentity of this.workerIndex ? names.reverse() : names) {
            const answer = await this.send({ ...call('Who'), readOnly: true, invokerIdentity });
            say([invokerIdentity, answer.GetResult().toString()]);
        }"""
    options = {
        "initialize": ask,
        "submit": "await this.send({ ...call('Who'), readOnly: true });",
        "workers": 2,
        "fabric": {**LEDGER, "chaincode": Owner},
    }
    _, unnamed = run(tmp_path, scenario(tmp_path, **options))
    _, named = run(
        tmp_path,
        scenario(
            tmp_path,
            rounds=[{"arguments": {"names": '["ada", "max"]'}}],
            clients=4,
            identities=2,
            **options,
        ),
    )

    assert len(unnamed) == 6 and len({value[1] for _, _, value in unnamed}) == 1
    values = [tuple(value) for _, _, value in named]
    assert len(named) == 4
    assert len(set(values)) == len({value[1] for value in values}) == 2


def test_settings_come_from_memory_the_environment_and_caliper_yaml(tmp_path, monkeypatch):
    monkeypatch.setenv("CALIPER_OWN_SIZE", "5")
    (tmp_path / "caliper.yaml").write_text("caliper: { own: { color: blue } }\n")
    written = scenario(
        tmp_path,
        initialize="""const { ConfigUtil } = require('@hyperledger/caliper-core');
        ConfigUtil.set('caliper-own-set', [1]);
        for (const name of ['set', 'size', 'absent', 'color']) {
            try {
                say(ConfigUtil.get(`caliper-own-${name}`, 'none'));
            } catch (error) {
                say(error.message);
            }
        }""",
    )
    assert [value for _, _, value in run(tmp_path, written)[1]] == [
        [1],
        5,
        "none",
        "reading caliper-own-color from caliper.yaml needs @hyperledger/caliper-core "
        "in the workspace",
    ]
    packages = EXAMPLE.parents[1] / "build" / "npm" / "node_modules"
    if packages.is_dir():
        (tmp_path / "node_modules").symlink_to(packages)
        assert [value for _, _, value in run(tmp_path, written)[1]] == [[1], 5, "none", "blue"]


def test_each_run_writes_into_a_workspace_of_its_own(quick, tmp_path):
    study = tmp_path / "study"
    for name in ("data", "logs"):
        (study / name).mkdir(parents=True)
    (study / "data" / "7.txt").write_text("seven")
    (study / "count.txt").write_text("")
    written = scenario(
        study,
        workers=2,
        initialize="""const fs = require('fs');
        fs.appendFileSync('count.txt', 'x');
        fs.appendFileSync(__dirname + '/logs/seen.csv', fs.readFileSync(`data/${3 + 4}.txt`));""",
    )
    (study / "s.yaml").write_text(json.dumps({**written, "sweep": {"repetitions": 2}}))

    def written_files():
        done = command(study, "run", "s.yaml", "--out", tmp_path / "out")
        assert done.returncode == 0, done.stderr
        return [
            (path.name, path.read_text(), path.stat().st_mtime_ns)
            for path in sorted(tmp_path.glob("out/*/run*/workspace/**/*.*"))
        ]

    first = written_files()
    contents = [(name, text) for name, text, _ in first]
    assert contents == [("count.txt", "xx"), ("seen.csv", "sevenseven")] * 2
    assert (study / "count.txt").read_text() == "" and not any((study / "logs").iterdir())
    assert written_files() == first  # no run is repeated
    assert not workers_in(study)


@pytest.mark.parametrize(
    "binding, flags, sdk, ignored",
    [
        ("2.2", "--caliper-fabric-gateway-enabled true", "fabric-network", ""),
        ("2.4", "--caliper-flow-only-test=true", "fabric-gateway", ""),
        ("fabric-gateway", "--caliper-flow-only-test false", "fabric-gateway", "only-test false"),
    ],
)
def test_the_flags_of_a_start_script_select_the_sdk(tmp_path, binding, flags, sdk, ignored):
    (tmp_path / "load.js").write_text(MODULE % ("", CREATE, ""))
    load = {"label": "a", "txNumber": 4, "rateControl": rate(10), "workload": {"module": "load.js"}}
    (tmp_path / "bench.yaml").write_text(json.dumps({"test": {"rounds": [load]}}))
    arguments = f"--caliper-benchconfig bench.yaml --caliper-bind-sut fabric:{binding} {flags}"

    done = command(tmp_path, "run", *arguments.split(), "--out", "out")

    assert done.returncode == 0, done.stderr
    assert il.Scenario.load(tmp_path / "out" / "scenario.yaml").get("workload.sdk") == sdk
    assert ("no effect" in done.stderr) == bool(ignored) and ignored in done.stderr


def test_check_takes_a_benchmark_and_names_the_settings_that_have_no_effect(tmp_path):
    workspace = shutil.copytree(EXAMPLE, tmp_path / "workspace")
    (workspace / "caliper.yaml").write_text(
        "caliper: { fabric: { timeout: { invokeorquery: 5 } } }\n"
    )
    done = command(
        workspace,
        "check",
        "--caliper-bind-sut",
        "fabric:1.4",
        "--caliper-worker-remote",
        "--caliper-report-path=r.html",
        "--caliper-benchconfig",
        "benchmarks/assets.yaml",
    )

    assert done.returncode == 0, done.stderr
    assert "benchmarks/assets.yaml: no errors" in done.stdout and "peer1.org1" in done.stdout
    for name in (
        "--caliper-bind-sut",
        "--caliper-worker-remote",
        "--caliper-report-path",
        "timeout.invokeorquery",
    ):
        assert name in done.stderr
    (workspace / "workloads" / "transfer.js").unlink()
    done = command(tmp_path, "check", workspace / "benchmarks" / "assets.yaml")
    assert done.returncode == 2
    assert "assets.yaml:13: " in done.stderr
    assert "transfer.js" in done.stderr


@needs_node
def test_a_workspace_calls_real_chaincode_with_one_command(quick, examples):  # noqa: F811
    scenario(
        examples,
        submit="await this.send(call('Record', 'meter', '230'));",
        clean_up="""
        const reply = await this.send({ ...call('Readings', 'meter'), readOnly: true });
        say(JSON.parse(reply.GetResult()).length);""",
    )
    (examples / "bench.yaml").write_text(
        json.dumps(
            {
                "test": {
                    "workers": {"number": 2},
                    "rounds": [
                        {
                            "label": "record",
                            "txNumber": 6,
                            "rateControl": rate(10),
                            "workload": {"module": "load.js"},
                        }
                    ],
                }
            }
        )
    )
    done = command(
        examples,
        "run",
        "bench.yaml",
        "--chaincode",
        "meters",
        "--set",
        "fabric.stateDatabase=CouchDB",
        "--set",
        "fabric.chaincodeProcess=shared",
    )

    assert done.returncode == 0, done.stderr
    results = examples / "results" / "bench"
    assert il.Result(results).caliper[["Succ", "Fail"]].values.tolist() == [[6, 0]]
    assert [
        line.split(": ")[1] for line in (results / "0001/run1/caliper.log").read_text().splitlines()
    ] == ["6"] * 2


def test_a_workspace_runs_with_one_command(tmp_path):
    done = command(
        tmp_path,
        "run",
        "--caliper-workspace",
        EXAMPLE,
        "--caliper-benchconfig",
        "benchmarks/assets.yaml",
        "--caliper-flow-only-test",
        "--set",
        "workload.maxTxNumber=10",
        "--set",
        "workload.maxTxDuration=1s",
    )

    assert done.returncode == 0, done.stderr
    assert "in Caliper's format" in done.stdout
    result = il.Result(tmp_path / "results" / "assets")
    assert result.caliper["Name"].tolist() == ["create", "transfer"]
    assert result.caliper["Succ"][0] == 10
    assert (result.transactions["round"] == "transfer-prepare").sum() == 2 * 50
    stored = yaml.safe_load((tmp_path / "results" / "assets" / "scenario.yaml").read_text())
    assert stored["workload"]["network"]["channels"][0]["contracts"] == [{"id": "basic"}]


def test_the_files_of_a_module_are_part_of_the_scenario(quick, tmp_path):
    study = tmp_path / "study"
    (study / "node_modules").mkdir(parents=True)
    (study / "node_modules" / "greeting.js").write_text("module.exports = 'hello';")
    (study / "data").mkdir()
    (study / "data" / "word.json").write_text('"one"')
    written = scenario(
        study,
        initialize="say(require('./data/word'));"
        "try { say(require('greeting')); } catch { say('no package'); }",
    )
    del written["workload"]["workspace"]
    (study / "s.yaml").write_text(json.dumps(written))

    def log_after(folder, *arguments):
        done = command(folder, "run", *arguments, "--out", "out")
        assert done.returncode == 0, done.stderr
        log = next(folder.glob("out/*/run*/caliper.log"))
        return [
            line.split(": ")[1] for line in log.read_text().splitlines()
        ], log.stat().st_mtime_ns

    first = log_after(study, "s.yaml")
    assert first[0] == ['"one"', '"hello"']
    moved = study.rename(tmp_path / "moved")
    assert log_after(moved, "s.yaml") == first
    (moved / "data" / "word.json").write_text('"two"')
    assert log_after(tmp_path, moved / "out" / "scenario.yaml")[0][0] == '"one"'  # from the copies
    assert log_after(moved, "s.yaml")[0] == ['"two"', '"hello"']


def test_a_sweep_runs_modules_at_each_point(quick, tmp_path):
    written = scenario(tmp_path, rounds=[{"txNumber": 3}])
    swept = il.sweep({**written, "sweep": {"workload.workers": [1, 3]}}, out=tmp_path / "sweep")
    assert swept.caliper["Succ"].tolist() == [3, 3]
    assert swept.transactions.groupby("point")["client"].nunique().tolist()[1] == 3
