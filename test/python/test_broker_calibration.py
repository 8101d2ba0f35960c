# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The load generator, the fit and the profile, and the comparison with a real mosquitto."""

import os
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
import yaml

from iotledger import cli
from iotledger._base.places import PROFILES
from iotledger._calibrate import (
    broker_calibration,
    broker_fit,
    broker_load,
    broker_profile,
    load_generator,
)
from iotledger._calibrate.broker_fit import fit_line
from iotledger._calibrate.broker_workloads import KB, Load, Pattern, Workload
from iotledger._calibrate.mosquitto import Mosquitto, MosquittoError
from iotledger.reproduce import broker, broker_runs, broker_simulation

pytestmark = pytest.mark.long

COSTS = {
    "read": 9e-6,
    "write": 22e-6,
    "readByte": 1e-9,
    "writeByte": 0.5e-9,
    "largeByte": 2e-9,
    "recipient": 12e-9,
    "tlsRecord": 7e-6,
    "tlsByte": 1.75e-9,
}


def read_recorded():
    return broker_runs.from_csv(broker_runs.RECORDED.read_text(encoding="utf-8"))


def made_up_cpu(workload, sample):
    counts = broker_fit.count_work(workload, sample)
    return sum(COSTS[term] * count for term, count in counts.items()) * sample.completions


def made_up_profile(name):
    """Return the profile of a broker that has exactly COSTS."""
    recorded = read_recorded()
    runs = {
        workload: [replace(sample, cpu=made_up_cpu(workload, sample))]
        for workload, (sample, *_) in broker.split(recorded.runs)[0].items()
    }
    about = {"machine": "made up", "kernel": "Linux", "broker": "none", "date": "2026-01-02"}
    return broker_profile.write_profile(name, replace(recorded, about=about), broker_fit.fit(runs))


def test_the_workloads_of_the_calibration_determine_every_cost():
    profile = yaml.safe_load(made_up_profile('a: "b"'))

    assert [profile["cpu"][term] for term in COSTS] == (
        "9.000us 22.000us 1.000ns 0.500ns 2.000ns 12.000ns 7.000us 1.750ns".split()
    )
    assert profile["measured"]["error"]["largest"] == 0
    assert profile["name"] == 'a: "b"'


@pytest.mark.parametrize(
    "workload",
    [
        Workload(Pattern.VERIFICATION, 100, 100 * KB),
        Workload(Pattern.PAIRS, 5, 64, qos=2, tls=True),
        Workload(Pattern.FAN_IN, 5, 200 * KB, tls=True),
        Workload(Pattern.FAN_OUT, 500, 64, qos=1),
    ],
    ids=str,
)
def test_the_simulator_charges_the_packets_that_a_real_broker_handles(workload, tmp_path):
    (tmp_path / "broker.yaml").write_text(made_up_profile("broker"), encoding="utf-8")
    sample = load_generator.run(workload)

    simulated = broker_simulation.simulate(workload, str(tmp_path / "broker.yaml"))

    assert simulated == pytest.approx(sample.completions / made_up_cpu(workload, sample), rel=0.015)


@pytest.mark.parametrize("qos, packets", [(0, 1), (1, 2), (2, 4)])
def test_a_message_takes_the_packets_of_the_standard(qos, packets):
    """MQTT 3.1.1, section 4.3."""
    sample = load_generator.run(Workload(Pattern.PAIRS, 3, 16, qos))

    assert sample.packets_read == sample.packets_written == packets * sample.completions > 0


def test_each_verification_arrives_and_asks_every_device():
    workload = Workload(Pattern.VERIFICATION, 100, load=Load.POISSON, rate=200)
    sample = load_generator.run(workload)

    assert sample.completions == len(workload.arrivals)
    assert sample.packets_read == (1 + 100 + 1) * sample.completions
    assert sample.packets_written == 3 * 100 * sample.completions
    assert sample.duration > workload.arrivals[-1]


def test_a_broker_that_refuses_the_clients_is_an_error(monkeypatch):
    monkeypatch.setattr(load_generator, "CONFIG", ["allow_anonymous false"])
    with pytest.raises(load_generator.LoadError, match="^pairs 1, .*: the broker refused a conn"):
        load_generator.run(Workload(Pattern.PAIRS, 1))


def test_a_broker_that_was_not_saturated_is_warned_of():
    recorded = read_recorded()
    workload = broker_calibration.WORKLOADS[0]
    sample = replace(recorded.runs[workload][0], cpu=1, duration=2)

    assert not recorded.warnings
    assert "only 50 % busy" in replace(recorded, runs={workload: [sample]}).warnings[0]


def test_the_simulated_broker_agrees_with_the_recorded_one(tmp_path, capfd):
    assert cli.main(["reproduce", "broker", "--out", str(tmp_path)]) == 0

    out = tmp_path / "broker"
    errors = pd.read_csv(out / "comparison.csv", index_col="workload")["error_percent"]
    assert set(errors.index).isdisjoint(map(str, broker_calibration.WORKLOADS))
    assert errors.abs().median() <= 10
    assert (errors.abs() <= 25).mean() >= 0.85
    assert abs(errors["verification 2000, 1 KB, QoS 0, saturated"]) <= 15
    assert (out / "runs.csv").read_bytes() == broker_runs.RECORDED.read_bytes()
    assert (out / "broker.png").stat().st_size > 10_000
    assert "arning" not in capfd.readouterr().err

    fitted = yaml.safe_load((out / "mosquitto.yaml").read_bytes())
    shipped = yaml.safe_load((PROFILES / "brokers" / "mosquitto.yaml").read_bytes())
    assert (shipped["cpu"], shipped["memory"]) == (fitted["cpu"], fitted["memory"])
    assert shipped["measured"]["error"]["median"] == round(errors.abs().median() / 100, 3)
    speeds = [
        throughput / broker_simulation.simulate(workload, "mosquitto", server)
        for server, workload, throughput in broker.OTHER_SERVERS
    ]
    assert shipped["measured"]["otherServers"] == pytest.approx([min(speeds), max(speeds)], 0.02)


def test_a_real_broker_is_measured(tmp_path, monkeypatch, capfd):
    """The bounds hold on any machine, whatever else it does."""
    monkeypatch.setattr(broker_calibration, "REPEATS", 1)
    path = tmp_path / "quick.yaml"

    assert cli.main(["calibrate", "--broker", "mosquitto", "-o", str(path)]) == 0

    assert capfd.readouterr().out.endswith(f"--set mqtt.profile={path}\n")
    profile = yaml.safe_load(path.read_text(encoding="utf-8"))
    assert profile["name"] == "quick" and profile["broker"].startswith("mosquitto 2")
    assert 1e2 < broker_simulation.simulate(Workload(Pattern.PAIRS, 3), str(path)) < 1e7
    assert 100 < profile["memory"]["connection"] < 100_000
    assert 0.9 < profile["memory"]["retained"]["byte"] < 1.5


# Of y = -1 + x for x in 1 to 3 the nearest line through 0 or above has slope 8/14.
def test_no_cost_is_negative():
    assert fit_line([1, 2, 3], [0, 1, 2]) == pytest.approx((0, 8 / 14))
    assert fit_line([1, 2, 3], [5, 7, 9]) == pytest.approx((3, 2))
    assert fit_line([1, 2, 3], [3, 2, 1]) == pytest.approx((2, 0))


# What mosquitto_pub -V mqttv311 -i device2 -q 1 -t mtp/device2/key -m hello sends, as recorded in
# test/support/mqtt-bytes.h, and the remaining lengths of table 2.4 in MQTT 3.1.1.
def test_packets_are_those_of_the_standard():
    assert broker_load.publish_packet("mtp/device2/key", b"hello", 1).hex() == (
        "3218000f6d74702f646576696365322f6b6579000168656c6c6f"
    )
    assert broker_load.remaining_length(127).hex() == "7f"
    assert broker_load.remaining_length(16384).hex() == "808001"


def test_cpu_time_is_that_of_the_process_and_not_of_its_clients():
    with Mosquitto(["allow_anonymous true", "sys_interval 0"]) as broker:
        meter = broker_load.CpuMeter(broker.pid)
        client = broker_load.LoadClient(broker.port, "a")

        def spin():
            end = time.process_time() + 0.2
            while time.process_time() < end:
                pass

        def ping():
            for _ in range(500):
                client.ping()

        assert meter.measure(spin) < 0.02
        assert meter.measure(ping) > 500 * 1e-7
        client.leave()


def test_a_broker_that_says_something_else_is_an_error():
    with Mosquitto(["allow_anonymous true", "sys_interval 0"]) as broker:
        client = broker_load.LoadClient(broker.port, "a")
        client.send(broker_load.PINGREQ)
        with pytest.raises(broker_load.BrokerLoadError, match="begins with 0x40, got d0 00"):
            client.expect(2, 0x40)
        client.close()


def test_calibrate_without_mosquitto_says_so(tmp_path, monkeypatch, capfd):
    def missing(progress):
        raise MosquittoError("mosquitto is not installed; expected Debian's package mosquitto")

    monkeypatch.setattr(broker_calibration, "calibrate", missing)
    assert cli.main(["calibrate", "--broker", "mosquitto", "-o", str(tmp_path / "x.yaml")]) == 1
    assert "calibrate: mosquitto is not installed" in capfd.readouterr().err
    assert not os.listdir(tmp_path)


def test_another_broker_is_refused(capfd):
    with pytest.raises(SystemExit) as stop:
        cli.main(["calibrate", "--broker", "emqx"])
    assert stop.value.code == 2
    assert "invalid choice: 'emqx'" in capfd.readouterr().err


def test_a_broker_ends_with_the_process_that_started_it():
    program = (
        "from iotledger._calibrate.mosquitto import Mosquitto\n"
        "with Mosquitto() as broker:\n    print(broker.pid, flush=True)\n    input()"
    )
    starter = subprocess.Popen(
        [sys.executable, "-c", program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    )
    command = Path(f"/proc/{int(starter.stdout.readline())}/cmdline")
    assert b"mosquitto.conf" in command.read_bytes()
    starter.kill()
    starter.wait()
    deadline = time.monotonic() + 10
    while command.exists() and command.read_bytes():  # a zombie has none
        assert time.monotonic() < deadline
        time.sleep(0.01)
