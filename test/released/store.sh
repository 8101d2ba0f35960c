#!/bin/bash
# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Stores the data and the manual of a release in test/released/COMMIT: see README.md.
# Usage: test/released/store.sh [CHECKOUT], where CHECKOUT is the release, fully built; by default this one.
set -euo pipefail

released=$(realpath -- "$(dirname -- "$0")")
checkout=$(realpath -- "${1:-$released/../..}")
previous=$(dirname -- "$released"/*/manual.tar.xz)
target=$released/$(git -C "$checkout" rev-parse --short=8 HEAD)
work=/tmp/released-study # results name it, so it says nothing about this machine
export PYTHONPATH=$checkout/analysis

il() {
    /usr/bin/python3 -P -m iotledger "$@"
}

# The scenarios of the previous release, and the files that they name.
copy_inputs() {
    mkdir -p "$target" previous json
    [[ -f $target/sweep.yaml ]] || cp "$previous/sweep.yaml" "$target"
    tar -xf "$previous/stored.tar.xz" -C previous
    find previous -maxdepth 1 -type f -exec cp -t . {} +
    cp -r previous/unusual "$target/sweep.yaml" "$checkout/profiles" .
    rm -r previous
}

store_results() {
    # Without further runs, which would take 1 MB.
    IOT_LEDGER_NO_ADVICE=1 il run sweep.yaml --messages --out result --require 'p95 telemetry latency < 1min' \
        --json >json/run.json
    il trace result --id telemetry:2
    il sensitivity small.yaml --vary link.delay --repetitions 2 --out sensitivity --json >json/sensitivity.json
    il compare sensitivity/baseline sensitivity/baseline --json >json/compare.json
    il find small.yaml link.delay --while 'p95 latency < 50ms' --out limit --json >json/find.json
    il explore billing.yaml --out explore --json >json/explore.json || (($? == 1)) # it finds a failure
    il run advice.yaml --advice --out advice --json >json/advice.json
    il run capacity.yaml --out capacity --json >json/capacity.json
    il run doubt.yaml --out doubt --json >json/doubt.json
    il run qos.yaml --out qos
    il run grown.yaml --sweep network.link.delay=5ms,9ms --set sweep.repetitions=1 --out grown
    il run grown.yaml --keep --out grown
    "$checkout/build/bin/iot-ledger-run" small.yaml 'sweep.network.link.delay=[1ms, 50ms]' --out=cpp
}

# Finished studies, without what an interruption would have left unwritten.
store_interrupted() {
    il run half-done.yaml --out half-done
    rm -r half-done/0002*/run*
    il run queue.yaml --precision 1% --budget 1.7s --out precision
    cp -a precision precision-interrupted
    local stages=(precision-interrupted/stages/*)
    rm -r precision-interrupted/0001/run* "${stages[-1]}"/0001/run{[4-9],1?}
    find half-done precision-interrupted "${stages[-1]}" -maxdepth 1 -type f ! -name scenario.yaml -delete
}

# A client connects, publishes and disconnects, with 29 bytes.
store_recording() {
    il serve served.yaml --mqtt 21883 --out served &
    until [[ -f served/connect/ports.json ]]; do
        kill -0 $!
        sleep 0.1
    done
    {
        printf '\x10\x10\x00\x04MQTT\x04\x02\x00\x3c\x00\x04real' >&3
        head -c 4 <&3 >/dev/null
        printf '\x30\x07\x00\x03a/b42\xe0\x00' >&3
    } 3<>/dev/tcp/127.0.0.1/21883
    wait $!
}

store_profiles() {
    il calibrate --speed board.txt -o profiles/board.yaml
    cp "$checkout"/examples/calibrate/{network.yaml,report-10tps.csv} .
    il calibrate --fabric network.yaml report-10tps.csv --set network.fidelity=message -o profiles/fabric/fitted.yaml
    rm -r network.yaml report-10tps.csv results
}

# A plug-in lies beside its resolved scenario, which names it by a relative path.
store_scenarios() {
    cp -r "$checkout/scenarios" .
    for path in unusual/*.yaml; do
        cp "$path" "scenarios/unusual-${path##*/}"
    done
    /usr/bin/python3 -B - <<'END'
from pathlib import Path
import iotledger as il

folder = Path("scenarios").resolve()
for path, text in {path: il.Scenario.load(path).to_yaml() for path in folder.glob("*.yaml")}.items():
    path.write_text(text.replace(f"{folder}/", ""), encoding="utf-8")
END
    rm scenarios/README.md
}

# Reports and plots are large, and `report` writes them again.
pack() {
    /usr/bin/python3 - <<'END'
import json
from pathlib import Path

for path in Path().glob("**/manifest.json"):
    manifest = json.loads(path.read_text(encoding="utf-8"))
    drawn = [name for name in manifest.get("files", ()) if name.endswith((".html", ".png", ".svg", ".pdf"))]
    for name in drawn:
        del manifest["files"][name]
        path.parent.joinpath(name).unlink(missing_ok=True)
    if drawn:
        path.write_text(json.dumps(manifest, indent=2, sort_keys=True, ensure_ascii=False) + "\n", encoding="utf-8")
END
    rm sweep.yaml sensitivity/sensitivity.html
    find . \( -name __pycache__ -o -name report.html -o -name '*.png' \) -prune -exec rm -r {} +
    tar --sort=name --owner=0 --group=0 --numeric-owner -c . | xz -9e >"$target/stored.tar.xz"
}

mkdir "$work"
trap 'rm -rf -- "$work"' EXIT
cd "$work"
copy_inputs
store_results
store_interrupted
store_recording
store_profiles
store_scenarios
pack
rm "$previous/manual.tar.xz"
/usr/bin/python3 "$released/../python/released_manual.py" "$checkout" "$target/manual.tar.xz"
