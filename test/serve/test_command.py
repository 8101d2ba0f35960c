# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The command: its ports, its clock, its files, and what it refuses."""

import re
import shutil
import socket
import subprocess
import time

import pytest

from served import (
    PROGRAM,
    ROOT,
    Client,
    Served,
    both_fidelities,
    command,
    free_port,
    publish,
    rows_of,
)

PLAIN = "name: plain\n"
SLOW = "network: { links: [{ nodes: guest1, delay: 100ms }] }\n"


def refusal(folder, scenario, *arguments):
    (folder / "s.yaml").write_text(scenario)
    done = command("serve", "s.yaml", *arguments, cwd=folder)
    assert done.returncode == 2 and done.stderr.count("\n") == 1 and not done.stdout, done.stderr
    assert not list(folder.glob("results/*"))
    return done.stderr


@pytest.mark.parametrize(
    "scenario, arguments, said",
    [
        (PLAIN, ["--mqtt", "0.0.0.0:0"], "--mqtt: expected an address on loopback"),
        (PLAIN, ["--fabric", "[::]:0"], "--fabric: expected an address on loopback"),
        (PLAIN, ["--ca", "0.0.0.0:0"], "--ca: expected an address on loopback"),
        (PLAIN, ["--orderer", "0.0.0.0:0"], "--orderer: expected an address on loopback"),
        (PLAIN, ["--broker", "0.0.0.0:1"], "--broker: expected an address on loopback"),
        (PLAIN, ["--mqtt", "70000"], "a port up to 65535"),
        (PLAIN, ["--speed", "0"], "from 0.001 to 1000"),
        (PLAIN, ["--duration", "soon"], "serve.duration: expected a time"),
        (PLAIN, ["--fabric", "0"], "serve.fabric: the scenario has no peers that the ports"),
        (
            "serve:\n  mqtt: [{node: device1}]\n",
            [],
            "s.yaml:2: serve.mqtt[].node: expected one of guest1",
        ),
        (
            "serve:\n  mqtt: [{broker: broker7}]\n",
            [],
            "s.yaml:2: serve.mqtt[].broker: expected a broker of the scenario",
        ),
        (
            "serve:\n  mqtt: [{node: guest1}]\n",
            ["--mqtt", "0,0"],
            "--mqtt: expected no more ports than the 1 of serve.mqtt",
        ),
        (
            "keyVerification: {devices: 2}\n",
            ["--broker", "1"],
            "expected a scenario without keyVerification",
        ),
        (
            "timeLimit: 1s\nserve: {warmUp: 2s}\n",
            ["--mqtt", "0"],
            "timeLimit: expected a time after serve.warmUp",
        ),
    ],
)
def test_bad_input_is_one_line(tmp_path, scenario, arguments, said):
    assert said in refusal(tmp_path, scenario, *arguments)


def test_port_in_use_and_missing_broker_are_refused(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        assert "Address already in use" in refusal(
            tmp_path, PLAIN, "--mqtt", taken.getsockname()[1]
        )
    assert "Connection refused" in refusal(
        tmp_path, "traffic: { publishers: { count: 1 } }\n", "--broker", f"localhost:{free_port()}"
    )


def test_other_addresses_and_usual_ports_are_opened_when_asked_for(tmp_path):
    alone = [
        "unshare",
        "--net",
        "--map-root-user",
        "sh",
        "-c",
        'ip link set lo up && exec "$@"',
        "sh",
    ]
    if subprocess.run([*alone, "true"], capture_output=True).returncode != 0:
        pytest.skip("no network namespace can be made here")

    def first_line(*arguments):
        return subprocess.run(
            [*alone, *PROGRAM, "serve", *arguments, "--duration", "1ms"],
            cwd=tmp_path,
            capture_output=True,
            text=True,
            check=True,
        ).stdout.splitlines()[0]

    assert "mqtt at 0.0.0.0:1883" in first_line(
        "broker-crash", "--mqtt", "0.0.0.0:1883", "--allow-remote"
    )
    assert "mqtt at 127.0.0.1:8883 with TLS" in first_line("telemetry")
    assert "fabric at 127.0.0.1:7051 with TLS (guest1 to peer1.org1, and 3 more)" in first_line(
        "fabric-quickstart"
    )
    remote = ("fabric-quickstart", "--fabric", "0.0.0.0:7051", "--allow-remote")
    assert re.findall(r"(\w+) at ([\d.]+)", first_line(*remote)) == [
        ("fabric", "0.0.0.0"),
        ("orderer", "127.0.0.1"),
        ("ca", "127.0.0.1"),
    ]
    assert "orderer at 0.0.0.0:7050" in first_line(*remote, "--orderer", "0.0.0.0:7050")


@pytest.mark.parametrize("speed", [0.5, 1, 4])
def test_round_trip_is_the_simulated_one_at_any_speed(tmp_path, speed):
    with Served(tmp_path, SLOW, "--mqtt", "0,0", "--speed", speed) as served:
        far, near = (Client(port, f"client{port}") for port in served.ports)

        assert 0.2 / speed <= min(far.ping() for _ in range(3)) < 0.25 / speed
        assert min(near.ping() for _ in range(3)) < 0.05 / speed


@both_fidelities
def test_faults_reach_real_programs_and_the_replay_is_the_same(tmp_path, fidelity):
    scenario = (
        "traffic: { duration: 30s, publishers: { count: 5, interval: 1s } }\n"
        "network: { link: { delay: 10ms, loss: 0.02 } }\n"
        "faults: [{ type: link-down, node: guest1, at: 6s, until: 8s }, "
        "{ type: crash, node: broker, at: 14s, until: 18s }, "
        "{ type: crash, node: guest1, at: 24s }]\n"
    )
    with Served(
        tmp_path, scenario, "--mqtt", 0, "--speed", 4, "--set", f"network.fidelity={fidelity}"
    ) as served:

        def sleep_until(simulated):
            time.sleep(max(served.opened + simulated / 4 - time.monotonic(), 0))

        first = Client(served.port, "first")
        listener = Client(served.port, "listener").subscribe("telemetry/#")
        assert b"telemetry/publisher" in listener.read()[1]
        sleep_until(6.5)
        first.ping()
        assert time.monotonic() - served.opened > 7.9 / 4
        assert first.read() is None  # at the crash
        sleep_until(15)
        assert Client(served.port).read() is None
        sleep_until(19)
        assert Client(served.port, "again").read() is None
        served.stop()

        assert [row["end"] for row in served.table("guests")] == [
            "closed-by-simulation",
            "closed-by-simulation",
            "refused",
            "crashed",
        ]
        assert "guest1 link-down" in served.stderr
        served.check_replay()


def test_run_that_falls_behind_is_marked_also_in_its_replay(tmp_path):
    scenario = "traffic: { duration: 60s, publishers: { count: 200, interval: 1s } }\n"
    with Served(tmp_path, scenario, "--mqtt", 0, "--speed", 1000, "--duration", "60s") as served:
        facts = served.wait()

        assert facts["lagSeconds"]["max"] > 0.05 and "serve.maxLag" in facts["warnings"][0]
        assert "lag-exceeded" in [row["event"] for row in served.table("events")]
        assert "lag:" in served.stdout and "warning: serve: the simulation fell" in served.stderr
        served.check_replay()


def test_recording_outlasts_a_kill_and_a_move_and_tells_of_another_scenario(tmp_path):
    with Served(tmp_path, SLOW, "--mqtt", 0) as served:
        client = Client(served.port, "one")
        client.send(publish("t", b"x", 1))
        client.read()
        client.ping()
        time.sleep(0.5)
    moved = shutil.move(served.out, tmp_path / "moved")

    done = command("run", moved / "scenario.yaml", "--out", tmp_path / "again")

    assert "the recording is shorter than the original run" in done.stderr
    assert rows_of(tmp_path / "again/guests.csv")[0]["from_program_bytes"] == str(17 + 8 + 2)
    (moved / "recording.bin").write_bytes(b"iot-ledger recording 1\n" + bytes(30))
    done = command("run", moved / "scenario.yaml", "--out", tmp_path / "damaged")
    assert done.returncode == 2
    assert "serve.recording: expected a recording" in done.stderr
    assert "damaged" in done.stderr


def test_replay_in_another_network_warns(tmp_path):
    with Served(tmp_path, SLOW, "--mqtt", 0) as served:
        Client(served.port, "one")
        served.stop()

    done = command(
        "run",
        served.out / "scenario.yaml",
        "--set",
        "network.trunk.delay=3ms",
        "--out",
        tmp_path / "again",
    )

    assert done.returncode == 0 and "responds differently than during the recording" in done.stderr


def test_no_recording_is_lost(tmp_path):
    (tmp_path / "s.yaml").write_text(PLAIN)
    arguments = ("serve", "s.yaml", "--mqtt", 0, "--duration", "1ms")
    for _ in range(2):
        assert command(*arguments, cwd=tmp_path).returncode == 0

    assert sorted(path.name for path in tmp_path.glob("results/*")) == [
        "plain-served",
        "plain-served-2",
    ]
    assert (
        "add --replace" in command(*arguments, "--out", "results/plain-served", cwd=tmp_path).stderr
    )
    assert (
        command(*arguments, "--out", "results/plain-served", "--replace", cwd=tmp_path).returncode
        == 0
    )


@pytest.mark.parametrize(
    "name", ["quickstart", "sscp-topics", "platform-secured", "verification-broker"]
)
def test_program_that_repeats_and_garbles_what_it_hears_does_not_end_other_parts(tmp_path, name):
    with Served(
        tmp_path,
        ROOT / "scenarios" / f"{name}.yaml",
        "--mqtt",
        0,
        "--speed",
        20,
        "--set",
        "network.transport=tcp",
        "--set",
        "keyVerification.startTime=30s",  # or the rounds may end before the program subscribes
    ) as served:
        client = Client(served.port, "parrot").subscribe("#")
        client.socket.settimeout(3)
        heard = set()
        subscribed = time.monotonic()  # generating real RSA keys can delay this by seconds
        while time.monotonic() < subscribed + 3:
            try:
                _, body = client.read()
            except TimeoutError:
                break
            end = 2 + int.from_bytes(body[:2], "big")
            topic, payload = body[2:end].decode(), body[end:]
            if (topic, payload) not in heard:
                forms = (payload, payload[: len(payload) // 2], payload[:-1] + b"?", b"")
                heard |= {(topic, form) for form in forms}
                client.send(b"".join(publish(topic, form) for form in forms))
        served.stop()

        assert heard
        served.check_replay()


@pytest.mark.parametrize("fidelity, devices", [("packet", 1000), ("message", 20000)])
def test_real_client_beside_many_simulated_devices(tmp_path, fidelity, devices):
    scenario = (
        f"network: {{ fidelity: {fidelity}, link: {{ delay: 10ms }} }}\n"
        f"traffic: {{ publishers: {{ count: {devices}, interval: 1s, payload: 100B, qos: 1 }} }}\n"
        "mqtt: { listenBacklog: 0 }\n"  # or the start would outlast the test
    )
    with Served(tmp_path, scenario, "--mqtt", 0) as served:
        client = Client(served.port, "real")
        trips = []
        while time.monotonic() < served.opened + 8:
            trips.append(client.ping())
        lag = served.stop()["lagSeconds"]

        median = sorted(trips)[len(trips) // 2]
        print(
            f"{devices} devices by {fidelity}s: ports open after {served.start_seconds:.1f} s; "
            f"round trip of 20 ms: {median * 1e3:.1f} ms; lag [ms]:",
            *(f"{name} {value * 1e3:.1f}" for name, value in lag.items()),
        )
        # No answer is early in a run that is not marked.
        assert min(trips) >= 0.02 or lag["max"] > 0.05
        assert (
            len({row["publisher"] for row in served.table("telemetry") if row["outcome"] == "ok"})
            == devices
        )
