"""What a program of this release does with the package: python3 program.py FOLDER."""

import sys
from pathlib import Path

import iotledger as il

out = Path(sys.argv[1])
scenario = il.Scenario.of(
    {
        "network": {"fidelity": "message"},
        "answer": ["mean latency"],
        "require": "p95 latency < 1s",
        "traffic": {"duration": "5s", "publishers": [{"count": 2}, {"count": 1}]},
    }
)
scenario.set("publishers[1].payload", "1KB").set("link.delay", "20ms")
assert scenario.get("network.link.delay") == "20ms" and scenario.warnings == []
try:
    scenario.set("network.link.delay", "soon")
except il.ScenarioError as error:
    assert isinstance(error, ValueError) and "network.link.delay: expected " in str(error)
else:
    raise AssertionError("an invalid time was accepted")

result = il.run(scenario, out=out / "run")
assert all(result.answer.passed.values()) and len(result.balance) > 0
study = il.sensitivity(scenario, vary={"link.delay": None}, repetitions=2, out=out / "study")
assert len(study.table) >= 2
print("done")
