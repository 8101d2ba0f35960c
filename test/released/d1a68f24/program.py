"""What a program of this release does with the package: python3 program.py FOLDER."""

import sys
from pathlib import Path

import iotledger as il


async def meter(node):
    await node.subscribe("a", qos=1)
    await node.publish("a", 1, qos=1)
    message = await node.receive()
    endorsed = await node.endorse("CreateAsset", "asset1", "blue", 5, "Ann", 300)
    assert message.mid > 0 and not message.dup and endorsed.prepared
    node.record(code=(await node.submit(endorsed)).code)


out = Path(sys.argv[1])
network = {"fidelity": "message"}
devices = {"duration": "20s", "meter": {"program": meter}}
result = il.run({"network": network, "fabric": {}, "devices": devices})
assert list(result.devices["code"]) == ["VALID"]
assert il.Message("a", b"1", 0.0, 1, False, "", 7, True)._replace(topic="b").mid == 7

traffic = {"duration": "5s", "publishers": {"count": 2, "interval": "1s"}}
result = il.run({"network": network, "traffic": traffic, "require": "loss = 0"}, out=out / "run")
(check,) = result.answer.checks[1]
assert check.passed and check.judged == 0 and "loss" in check.label and check.left_out is None
print("done")
