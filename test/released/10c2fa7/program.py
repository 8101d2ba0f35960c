"""What a program of this release does with the package: python3 program.py FOLDER."""

import sys

import iotledger as il

scenario = il.Scenario.parse("name: a\nkeyVerification: { devices: 3, rounds: 1, payload: 1KB }\n")
il.run(scenario, out=sys.argv[1])
assert il.run(scenario.set("seed", 7), out=f"{sys.argv[1]}/other-seed").manifest["seed"] == 7
assert scenario.kind == "key-verification"
print("done")
