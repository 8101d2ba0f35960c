"""What a program of this release does with the package: python3 program.py FOLDER."""

import sys
from pathlib import Path

import iotledger as il


async def meter(node, period="1s"):
    await node.sleep(period)
    await node.publish("meters/1", 7, qos=1)
    node.record(reading=7)


out = Path(sys.argv[1])
scenario = il.Scenario.of(
    {"network": {"fidelity": "message"}, "devices": {"duration": "5s", "startSpread": "0s"}},
    devices={"meter": {"program": meter, "count": 2}},
)
result = il.run(scenario, out=out / "run")
assert (
    list(result.devices["reading"]) == [7, 7] and len(result.publishes) == 2 and len(result.summary)
)
with il.Simulation(scenario) as simulation:
    connected = []
    simulation.on("MqttBroker.Connected", connected.append)
    assert simulation.run_until("500ms") and simulation.now == 0.5 and len(connected) == 2
    simulation.crash("broker", "1s")
    assert "crash" in set(simulation.finish().events["event"])
print("done")
