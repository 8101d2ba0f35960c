"""What a program of this release does with the package: python3 program.py FOLDER."""

import sys
from datetime import timedelta
from pathlib import Path

import iotledger as il


async def meter(node):
    await node.subscribe("a", qos=1)
    await node.publish("a", 1, qos=1)
    message = await node.receive()
    topic, payload, *others = message
    assert (topic, payload, len(others)) == ("a", b"1", 4) and message.mid > 0
    node.record(topic=topic)


out = Path(sys.argv[1])
network = {"fidelity": "message"}
devices = {"duration": timedelta(seconds=5), "meter": {"program": meter}}
result = il.run({"network": network, "devices": devices})
assert list(result.devices["topic"]) == ["a"]

traffic = {"duration": "5s", "publishers": {"count": 2, "interval": "1s", "arrivals": "poisson"}}
scenario = {"network": network, "traffic": traffic, "require": "mean latency < 1s"}
result = il.run(scenario, out=out / "run", precision="5%")
assert result.answer.passed == {1: True} and not result.answer.undecided
assert result.telemetry["run"].nunique() > 1 and len(result.waits) > 0
result.write_report(out=out / "report")
assert (out / "report" / "report.html").is_file() and issubclass(il.ScenarioWarning, Warning)

steps = [{"from": "tag", "compute": {"sha-256": 2}, "to": "server", "size": "80B"}]
section = {"parties": {"tag": 2, "server": 1}, "schemes": {"ours": steps}, "duration": "20s"}
schemes = {"network": network, "authentication": section, "best": "lowest mean latency"}
il.sweep({**schemes, "sweep": {"scheme": ["tls"]}}, out=out / "schemes")
result = il.sweep({**schemes, "sweep": {"scheme": ["ours", "tls"]}}, out=out / "schemes")
assert set(result.authentications["scheme"]) == {"ours", "tls"} and len(result.scheme_steps) > 2
assert list(result.answer.chosen) == [1] and result.answer.advice is None

steps = [
    {"from": "leader", "to": "all member", "size": "32B"},
    {"from": "member", "wait": "20ms", "to": "leader", "size": "32B"},
]
section = {"parties": {"leader": 1, "member": 3}, "schemes": {"group": steps}, "duration": "20s"}
result = il.run({"network": network, "authentication": section})
assert result.authentications["latency_s"].min() > 0.02

slow = {**network, "links": [{"nodes": "publisher*", "rate": "100kbps"}]}
traffic = {"duration": "10s", "publishers": {"count": 1, "interval": "250ms", "payload": "1KB"}}
result = il.run({"network": slow, "traffic": traffic, "answer": ["capacity"]})
assert len(result.capacities) == 1
print("done")
