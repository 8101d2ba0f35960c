# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Chaincodes, strategies, handlers, arrivals, rate controllers and fault schedules in Python.

Where the program has such a part in C++, its twin in Python must give the same tables.
"""

import json

import pytest

import iotledger as il

FIDELITIES = pytest.mark.parametrize("fidelity", ["packet", "message"])
MESSAGES = {"network": {"fidelity": "message"}}


def logged(result):
    return list(result.events.query("event == 'log'")["detail"])


def files(result, *tables):
    assert all(len(getattr(result, table)) for table in tables[:1])
    return [(result.folder / f"{table}.csv").read_text() for table in tables]


class Meters:
    def __init__(self, largest=1000):
        self.largest = largest

    def report(self, state, meter, reading):
        if not int(state.get(meter, 0)) <= int(reading) <= self.largest:
            raise il.Refused("a meter never falls")
        state[meter] = reading
        return state.get(meter, "nothing")

    def total(self, state):
        return sum(int(value) for _, value in state.items("meter"))

    def past(self, state, meter):
        return state.history(meter)

    def forget(self, state, meter):
        del state[meter]


@FIDELITIES
def test_a_device_submits_to_a_chaincode_and_evaluates_it(fidelity):
    async def meter(node):
        for call in (
            ("report", node.name, 5),
            ("report", node.name, 7),
            ("report", node.name, 6),
            ("report", node.name, 11),
            ("report", node.name),
            ("repot",),
            ("forget", node.name),
        ):
            done = await node.submit(*call)
            node.record(ok=done.ok, value=done.value, error=done.error)
            await node.sleep(1)
        node.log((await node.evaluate("past", node.name)).value)

    result = il.run(
        {
            "network": {"fidelity": fidelity},
            "fabric": {"chaincode": Meters, "chaincodeParameters": {"largest": 10}},
        },
        devices={"meter": meter},
    )
    rows = result.devices

    assert list(rows["ok"]) == [1, 1, 0, 0, 0, 0, 1]
    # As in Fabric, a call does not read its own writes.
    assert list(rows["value"][:2]) == ["nothing", "5"]
    for row, words in (
        (2, "never falls"),
        (3, "never falls"),
        (4, "Incorrect number"),
        (5, "repot not found"),
    ):
        assert words in rows["error"][row]
    assert logged(result) == ['[null,"7","5"]']
    assert list(result.transactions["round"].unique()) == ["devices"]
    assert len(result.transactions) == 8


@pytest.mark.parametrize(
    "key, codes", [("{name}", {"VALID": 5}), ("all", {"VALID": 1, "MVCC_READ_CONFLICT": 4})]
)
def test_of_those_that_write_one_key_in_one_block_only_the_first_is_valid(key, codes):
    async def meter(node):
        await node.submit("report", key.format(name=node.name), 1)

    result = il.run(
        {**MESSAGES, "fabric": {"chaincode": Meters, "BatchTimeout": "3s"}},
        devices={"meter": {"program": meter, "count": 5}},
    )

    assert dict(result.transactions["code"].value_counts()) == codes


def test_a_range_that_another_has_changed_is_a_phantom_read():
    def ledger(state, function, *arguments):
        state["meter1" if function == "add" else "sum"] = (
            1 if function == "add" else len(state.items("meter"))
        )

    async def meter(node):
        await node.sleep(node.number / 2)
        node.log((await node.submit("add" if node.number == 1 else "sum")).code)

    result = il.run(
        {
            **MESSAGES,
            "fabric": {"chaincode": ledger, "BatchTimeout": "3s"},
            "devices": {"startSpread": "0s"},
        },
        devices={"meter": {"program": meter, "count": 2}},
    )

    assert sorted(logged(result)) == ["PHANTOM_READ_CONFLICT", "VALID"]


def ledger(rounds, **fabric):
    return {
        **MESSAGES,
        "fabric": {"chaincodeName": "basic", **fabric},
        "workload": {
            "workers": 2,
            "rounds": rounds,
            "operations": {
                "create": {
                    "function": "CreateAsset",
                    "arguments": ["asset${number}", "blue", "5", "Tom", "300"],
                },
                "read": {"function": "ReadAsset", "arguments": ["asset${index}"], "readOnly": True},
            },
        },
    }


def test_the_twin_of_asset_transfer_basic_gives_the_same_tables():
    class Assets:
        def CreateAsset(self, state, name, color, size, owner, value):
            if name in state:
                raise il.Refused(f"the asset {name} already exists")
            state[name] = {
                "AppraisedValue": int(value),
                "Color": color,
                "ID": name,
                "Owner": owner,
                "Size": int(size),
            }

        def ReadAsset(self, state, name):
            return json.loads(state[name])

    rounds = [
        {
            "label": name,
            "operation": name,
            "txNumber": 20,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 20}},
        }
        for name in ("create", "read")
    ]
    tables = ("transactions", "blocks", "resources")

    assert files(il.run(ledger(rounds, chaincode=Assets)), *tables) == files(
        il.run(ledger(rounds)), *tables
    )


def test_the_twin_of_fixed_rate_gives_the_same_tables():
    """Caliper 0.5, fixedRate.js."""

    class FixedRate:
        def __init__(self, tps):
            self.tps = tps

        def decide(self, load):
            # The delay is positive, so the worker always sleeps.
            return max(load.submitted * load.workers / self.tps - load.elapsed, 1e-9)

    def run(kind):
        return il.run(
            ledger(
                [
                    {
                        "label": "create",
                        "operation": "create",
                        "txNumber": 40,
                        "rateControl": {"type": kind, "opts": {"tps": 16}},
                    }
                ]
            )
        )

    assert files(run(FixedRate), "transactions", "blocks") == files(
        run("fixed-rate"), "transactions", "blocks"
    )


def test_a_rate_controller_waits_for_the_end_of_a_transaction():
    def one_at_a_time(load):
        return None if load.unfinished else 0

    scenario = ledger(
        [
            {
                "label": "create",
                "operation": "create",
                "txNumber": 4,
                "rateControl": {"type": one_at_a_time},
            }
        ]
    )
    scenario["workload"]["workers"] = 1
    rows = il.run(scenario).transactions

    assert len(rows) == 4 and (rows["submit_s"].values[1:] >= rows["end_s"].values[:-1]).all()


def keys(strategy, fidelity="message", **others):
    return {
        "network": {"fidelity": fidelity},
        "keyVerification": {
            "devices": 6,
            "rounds": 4,
            "payload": "1KB",
            "pairs": [[1, 3]],
            "verification": strategy,
        },
        **others,
    }


@FIDELITIES
@pytest.mark.parametrize(
    "faults",
    [
        [],
        [{"type": "tamper-key", "device": 1, "target": 3, "at": "0s"}],
        [{"type": "tamper-key", "device": 2, "target": 3, "replacement": "attacker"}],
    ],
)
def test_the_twins_of_broadcast_and_none_give_the_same_tables(fidelity, faults):
    async def broadcast(owner, key, node):
        return await node.ask()

    def run(strategy):
        scenario = keys(strategy, fidelity, faults=faults)
        scenario["keyVerification"]["registration"] = "provisioned"
        return files(il.run(scenario), "operations", "events", "resources")

    assert run(broadcast) == run("broadcast")
    assert run(lambda owner, key: True) == run("none")


def test_first_use_catches_a_key_that_changes():
    class FirstUse:
        def __init__(self):
            self.known = {}

        async def verify(self, owner, key, node):
            await node.sleep(10)
            return self.known.setdefault(owner, key) == key or f"not the first key of {owner}"

    faults = [
        {"type": "tamper-key", "device": 1, "target": 3, "replacement": "attacker", "at": "18s"}
    ]
    result = il.run(keys(FirstUse, faults=faults))

    assert list(result.operations.query("operation == 'pubcheck'")["outcome"]) == [
        "ok",
        "ok",
        "mismatch",
        "mismatch",
    ]
    assert result.events["detail"].str.contains("not the first key of device3").sum() == 2


def test_a_majority_of_chosen_witnesses_outvotes_one():
    async def majority(owner, key, node, witnesses):
        answers = await node.ask(witnesses)
        node.log(f"{answers.replies} {answers.errors}")
        return len(answers.errors) < answers.replies / 2

    def run(witnesses):
        scenario = keys(
            {"type": majority, "parameters": {"witnesses": witnesses}},
            faults=[{"type": "tamper-key", "device": 2, "target": 3, "replacement": "attacker"}],
        )
        scenario["keyVerification"].update(registration="provisioned", rounds=1)
        result = il.run(scenario)
        return logged(result), result.operations["outcome"][0]

    assert run(["device2", "device4", "device5"]) == (["3 ('device2',)"], "ok")
    assert run(["device2"]) == (["1 ('device2',)"], "mismatch")
    assert run(99) == (["5 ('device2',)"], "ok")


@FIDELITIES
def test_the_twin_of_recorded_times_gives_the_same_tables(fidelity, tmp_path):
    def gaps(first):
        yield from (first, "1500ms", 0, 4)

    (tmp_path / "times.txt").write_text("1\n2.5\n2.5\n6.5\n")

    def run(**group):
        return files(
            il.run(
                {
                    "network": {"fidelity": fidelity},
                    "traffic": {"duration": "10s", "publishers": {"count": 3, **group}},
                }
            ),
            "telemetry",
            "resources",
        )

    assert run(arrivals=gaps, parameters={"first": 1}) == run(times=tmp_path / "times.txt")


def platform(applications=(), **provider):
    return {
        **MESSAGES,
        "platform": {
            "duration": "10s",
            "providers": {"services": "light", **provider},
            "applications": list(applications),
        },
    }


def test_the_twin_of_a_timed_action_gives_the_same_times():
    async def light(request, node):
        await node.compute("30ms")
        await node.sleep("200ms")
        return "x" * 10

    asking = [{"service": "light", "interval": "4s"}]
    twin = il.run(platform(asking, handler=light))
    shipped = il.run(
        platform(asking, computeTime="30ms", actTime="200ms", variation=0, payload="10B")
    )

    assert set(twin.requests["outcome"]) == {"ok"}
    assert files(twin, "requests", "transactions") == files(shipped, "requests", "transactions")


@FIDELITIES
def test_a_device_calls_a_service_whose_handler_may_refuse(fidelity):
    class Light:
        def __init__(self):
            self.state = "off"

        def handle(self, request):
            if request.arguments[0] == self.state:
                raise il.Refused(f"it is {self.state}", status=409)
            self.state = request.arguments[0]
            return f"{request.service} {request.method} {self.state}"

    async def switch(node):
        for state in ("on", "on", "off"):
            reply = await node.call("light", state)
            node.log(f"{reply.outcome} {reply.code} {reply.value}")

    result = il.run(
        {**platform(handler=Light), "network": {"fidelity": fidelity}}, devices={"switch": switch}
    )

    assert logged(result) == ["ok 0 light PUT on", "refused 409 it is on", "ok 0 light PUT off"]
    assert list(result.requests["application"]) == ["switch1"] * 3


def test_a_device_that_crashes_in_a_transaction_does_not_hold_up_the_run():
    async def meter(node):
        if node.restarts:
            node.log((await node.submit("report", "b", 1)).code)
        else:
            await node.submit("report", "a", 1)
            node.log("never")

    result = il.run(
        {
            **MESSAGES,
            "fabric": {"chaincode": Meters},
            "devices": {"startSpread": "0s"},
            "faults": [{"type": "crash", "node": "meter1", "at": "0.5s", "until": "5s"}],
        },
        devices={"meter": meter},
    )

    assert logged(result) == ["VALID"]
    assert result.manifest["simulatedSeconds"] < 60 and not result.manifest["warnings"]


@FIDELITIES
def test_the_twin_of_a_list_of_faults_gives_the_same_tables(fidelity):
    async def storm(world, first):
        await world.sleep(first)
        world.crash("broker", "7s")
        await world.sleep(20)
        world.link_down("publisher[12]", 5)

    def run(**faults):
        return files(
            il.run(
                {
                    "network": {"fidelity": fidelity},
                    **faults,
                    "traffic": {"duration": "60s", "publishers": {"count": 3, "interval": "1s"}},
                }
            ),
            "telemetry",
            "events",
        )

    assert run(faultSchedule={"program": storm, "parameters": {"first": "10s"}}) == run(
        faults=[
            {"type": "crash", "node": "broker", "at": "10s", "until": "17s"},
            {"type": "link-down", "node": "publisher[12]", "at": "30s", "until": "35s"},
        ]
    )


def test_parameters_without_a_part_are_warned_of():
    scenario = il.Scenario.of(keys({"type": "quorum", "parameters": {"witnesses": 3}}))

    assert scenario.warnings == [
        "dict:1: keyVerification.verification.parameters: no effect without a plug-in"
    ]
