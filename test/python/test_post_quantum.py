# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""ML-KEM and ML-DSA in TLS, MTP and SSCP, held to a real OpenSSL's recording and to published
times.
"""

import os
import re
import ssl
from pathlib import Path

import pandas
import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._base.points import Point
from iotledger._evaluation import summary
from iotledger._subjects import handshakes
from iotledger._subjects.tables import Tables

ROOT = Path(__file__).resolve().parents[2]
HANDSHAKES = pandas.read_csv(ROOT / "test" / "openssl" / "handshakes.csv", comment="#")
KEYS = pandas.read_csv(ROOT / "test" / "openssl" / "keys.csv", comment="#", index_col="type")
SENSOR = """
network: { transport: tls, link: { rate: 1Gbps, delay: 0ms }, trunk: { delay: 0ms } }
traffic: { duration: 2s, publishers: { count: 1, interval: 1s } }
results: { handshakes: true }
"""
DEVICES = "keyVerification: { devices: 3, rounds: 1, payload: 1000B, pairs: [[1, 2]] }\n"
TOPIC = (
    "keyVerification: { protocol: sscp, devices: 3, rounds: 1, payload: 1000B, "
    "registration: provisioned, topics: [{ name: A, subscribers: [2] }], pairs: [[1, A]] }\n"
)


def scenario(text, settings):
    made = il.Scenario.parse(text)
    for key, value in settings.items():
        made.set(key, value)
    return made


def tls(group, certificate, mutual=True):
    return {
        "network.tls.group": group,
        "network.tls.certificate": certificate,
        "network.tls.mutual": bool(mutual),
    }


def shake(settings):
    """The handshakes of the sensors."""
    rows = il.run(scenario(SENSOR, settings)).handshakes
    return rows[rows["client"].str.startswith("publisher")]


@pytest.mark.parametrize(
    "real", list(HANDSHAKES.itertuples()), ids=lambda row: "-".join(map(str, row[1:4]))
)
def test_handshakes_have_the_bytes_of_a_real_openssl(real):
    """OpenSSL 3.0's ClientHello has 2 B more than 3.5's. Our tickets have a longer context, and so
    one more block.
    """
    (simulated,) = shake(tls(real.group, real.certificate, real.mutual)).itertuples()
    # Three ECDSA signatures have 69 to 72 B each, compared with our 71 B.
    signatures = 6 if real.certificate == "ecdsa-p256" else 0
    client_tolerance = signatures if real.mutual else 0
    assert simulated.rx_bytes == pytest.approx(real.client_bytes + 2, abs=client_tolerance)
    assert simulated.tx_bytes - real.server_bytes - real.ticket_bytes == pytest.approx(
        16, abs=16 + signatures
    )
    if not signatures:  # then nothing but whole blocks of the two tickets can differ
        assert simulated.tx_bytes - real.server_bytes - real.ticket_bytes in (0, 32)


@pytest.mark.parametrize(
    "group, certificate, mutual, published",
    [
        ("ml-kem-768", "ml-dsa-44", False, 9.99 + 12.8 + 3 * 22.2),
        ("ml-kem-768", "ml-dsa-44", True, 9.99 + 12.8 + 3 * 22.2 + 63.7),
        ("ml-kem-1024", "ml-dsa-87", False, 15.9 + 19.5 + 3 * 65.2),
        ("p-256-ml-kem-768", "ml-dsa-65", False, 83.3 + 208 + 9.99 + 12.8 + 3 * 37.6),
    ],
)
def test_a_board_takes_the_published_times(group, certificate, mutual, published):
    """An ESP32 makes a key, decapsulates, verifies two certificates and a signature, and may sign
    [ms]. It also runs AES-GCM over the encrypted messages, at 2.835 us a byte; hashes and sockets
    take a few ms more.
    """
    rows = shake(
        {
            **tls(group, certificate, mutual),
            "hosts.publisher.profile": "esp32",
            "hosts.broker.speed": 100,
            "traffic.publishers.count": 40,
        }
    )
    (real,) = HANDSHAKES[
        (HANDSHAKES["certificate"] == certificate) & (HANDSHAKES["mutual"] == mutual)
    ].itertuples()
    encrypted = (real.server_bytes - 1200) * (2 if mutual else 1)
    assert rows["latency_s"].mean() == pytest.approx(
        published / 1000 + encrypted * 2.835e-6, rel=0.12
    )


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_on_a_slow_link_a_handshake_takes_its_bytes_over_the_rate(fidelity):
    """The flights follow each other. A packet has 1448 B of them in 1500 B; until the last one,
    five delays pass.
    """
    (real,) = HANDSHAKES[
        (HANDSHAKES["certificate"] == "ml-dsa-44") & HANDSHAKES["mutual"]
    ].itertuples()
    (simulated,) = shake(
        {
            **tls(real.group, real.certificate),
            "network.fidelity": fidelity,
            "network.link": {"rate": "100kbps", "delay": "50ms"},
        }
    ).itertuples()
    sending = (real.client_bytes + real.server_bytes) * 1500 / 1448 * 8 / 100e3
    assert simulated.latency_s == pytest.approx(sending + 5 * 0.05, rel=0.05)


def test_a_resumed_handshake_has_ml_kem_but_no_certificates():
    full, resumed = shake(
        {
            **tls("ml-kem-768", "ml-dsa-44", False),
            "network.tls.resumption": True,
            "traffic.duration": "60s",
            "mqtt.keepAlive": "5s",
            "faults": [{"type": "link-down", "node": "publisher1", "at": "5s", "until": "25s"}],
        }
    ).itertuples()
    assert (full.kind, resumed.kind) == ("full", "resumed")
    # FIPS 203, table 3.
    assert 1184 < resumed.rx_bytes < 1184 + 600
    assert 1088 < resumed.tx_bytes < 1088 + 600


def test_a_revoked_certificate_of_ml_dsa_is_refused():
    result = il.run(
        scenario(
            DEVICES,
            {
                "network.transport": "tls",
                **tls("ml-kem-768", "ml-dsa-65"),
                "faults": [{"type": "revoked-certificate"}],
            },
        )
    )
    outcomes = result.operations.groupby("operation")["outcome"].unique().map(list)
    assert outcomes["datasend"] == ["ok"] and outcomes["revoked-certificate"] == ["refused"]


def sizes(text, key_type):
    """Return the broker's longest payloads [B], by the first two levels of their topics."""
    result = il.run(scenario(text, {"crypto.keyType": key_type}), messages=True)
    assert set(result.operations["outcome"]) == {"ok"}
    rows = result.messages
    return rows.groupby(rows["topic"].str.extract(r"^([^/]+/[^/]+)", expand=False))["bytes"].max()


@pytest.mark.parametrize("real", list(KEYS.itertuples()), ids=lambda row: row.Index)
def test_keys_and_ciphertexts_have_the_sizes_of_a_real_openssl(real):
    """RSA-2048 has a public key of 294 B, a private one of 1218 B and a ciphertext of 256 B."""
    more = sizes(DEVICES, real.Index) - sizes(DEVICES, "rsa")
    assert more["mtp/register"] == more["mtp/verify"] == real.public_bytes - 294
    assert more["mtp/data"] == real.ciphertext_bytes - 256
    more = sizes(TOPIC, real.Index) - sizes(TOPIC, "rsa")
    assert more["sscp/keys"] == real.public_bytes - 294
    assert more["sscp/private"] == pytest.approx(real.private_bytes - 1218, abs=1)


def test_a_device_takes_the_published_times_for_its_keys():
    """An ESP32 with ML-KEM-768: 9.99 ms for a key, 11.2 and 12.8 ms for a secret, and AES-GCM at
    both ends.
    """
    rows = il.run(
        scenario(
            DEVICES,
            {
                "crypto.keyType": "ml-kem-768",
                "hosts.device.profile": "esp32",
                "keyVerification.devices": 30,
                "keyVerification.rounds": 30,
            },
        )
    ).operations
    medians = rows.groupby("operation")[["keygen_s", "crypto_s"]].median()
    assert medians.loc["register", "keygen_s"] == pytest.approx(9.99e-3, rel=0.03)
    assert medians.loc["datasend", "crypto_s"] == pytest.approx(
        24e-3 + 2 * 1000 * 2.835e-6, rel=0.05
    )


@pytest.mark.parametrize("aes", ["aes-256-gcm", "aes-128-cbc"])
@pytest.mark.parametrize("execution", ["modelled", "real"])
def test_only_the_holder_of_the_private_key_reads_the_data(aes, execution):
    """Without verification, device 1 encrypts for the attacker, and device 3 for device 2."""
    result = il.run(
        scenario(
            DEVICES,
            {
                "crypto": {"keyType": "ml-kem-512", "aes": aes, "execution": execution},
                "keyVerification.rounds": 2,
                "keyVerification.verification": "none",
                "keyVerification.pairs": [[1, 2], [3, 2]],
                "faults": [
                    {"type": "tamper-key", "device": 1, "target": 2, "replacement": "attacker"}
                ],
            },
        )
    )
    sends = result.operations[result.operations["operation"] == "datasend"]
    assert list(sends["outcome"] == "ok") == [False, True]
    assert list(result.events.query("event == 'eavesdropped'")["detail"]) == [
        "data of device1 for device2"
    ]


def test_a_topics_key_can_be_protected_by_ml_kem():
    result = il.run(
        scenario(TOPIC, {"crypto.keyType": "ml-kem-1024", "keyVerification.protectTopicKey": True})
    )
    assert set(result.operations["outcome"]) == {"ok"}
    assert "topic-send" in set(result.operations["operation"])


def test_real_execution_says_what_is_modelled():
    settings = tls("x25519-ml-kem-768", "ml-dsa-44")
    real = il.run(scenario(SENSOR, {**settings, "crypto.execution": "real"}))
    (warning,) = real.manifest["warnings"]
    assert "crypto.execution: TLS with x25519-ml-kem-768 is modeled anyway" in warning
    assert real.handshakes.equals(il.run(scenario(SENSOR, settings)).handshakes)
    real = il.run(scenario(DEVICES, {"crypto": {"keyType": "ml-kem-768", "execution": "real"}}))
    (warning,) = real.manifest["warnings"]
    assert "crypto.execution: ml-kem-768 is modeled anyway" in warning


@pytest.mark.parametrize(
    "text, said",
    [
        (
            "network: { transport: tls, tls: { group: ml-kem-512, version: '1.2' } }",
            "network.tls.version: expected 1.3 with ml-kem-512, got '1.2'",
        ),
        (
            "network: { transport: tls }\nsweep: { network.tls.version: ['1.3', '1.2'], "
            "network.tls.certificate: [rsa-2048, ml-dsa-44] }",
            "network.tls.version: expected 1.3 with ml-dsa-44",
        ),
        (
            "network: { transport: tls, tls: { group: x25519-ml-kem-768 } }\n"
            "hosts: { broker: { profile: epyc-go-1.19 } }",
            "network.tls.group: expected an algorithm with times in the profile epyc-go-1.19"
            ".*broker needs ml-kem-768-keygen",
        ),
        (
            "network: { transport: tls, tls: { certificate: ml-dsa-87, mutual: true } }\n"
            "crypto: { profile: esp32 }\nhosts: { broker: { profile: x86-server } }",
            "network.tls.certificate: .* esp32.*device1 needs ml-dsa-87-sign",
        ),
        (
            "crypto: { keyType: ml-kem-768, profile: paper-mqtt-testbed }",
            "crypto.keyType: .*device1 needs ml-kem-768-",
        ),
    ],
)
def test_what_cannot_run_is_refused_in_one_line(text, said, tmp_path, capfd):
    path = tmp_path / "s.yaml"
    path.write_text(DEVICES + text, encoding="utf-8")
    assert cli.main(["run", str(path), "--out", str(tmp_path / "out")]) == 2
    (line,) = capfd.readouterr().err.splitlines()
    assert re.search(rf"s\.yaml:\d: {said}", line)


def test_a_machine_that_does_no_ml_kem_needs_no_times_of_it():
    result = il.run(
        scenario(DEVICES, {"crypto.keyType": "ml-kem-768", "hosts.broker.profile": "epyc-go-1.19"})
    )
    assert set(result.operations["outcome"]) == {"ok"}


def test_the_table_compares_with_the_classical_point_of_the_same_link(tmp_path, capsys):
    values = [(loss, group) for loss in ("0", "0.05") for group in ("ml-kem-768", "x25519")]
    points = [
        Point(number, {"network.link.loss": loss, "network.tls.group": group}, f"000{number}", "")
        for number, (loss, group) in enumerate(values, 1)
    ]
    (tmp_path / "handshakes.csv").write_text(
        "point,run,client,kind,latency_s,rx_bytes,tx_bytes\n"
        + "".join(
            f"{point},1,a,full,{first},{size},100\n{point},1,a,full,{again},{size},100\n"
            for point, first, again, size in (
                (1, 2, 9, 500),
                (2, 1, 3, 100),
                (3, 3, 8, 500),
                (4, 2, 2, 100),
            )
        )
    )
    tables = Tables(tmp_path, points)
    handshakes.Handshakes().print_summary(tables, summary.summarise(tables))
    rows = [
        re.split(r"\s*│\s*", line)[3:-1]
        for line in capsys.readouterr().out.splitlines()
        if "│" in line
    ]
    assert rows == [
        ["600 B (3.0×)", "2.00 s (2.0×)", "9.00 s (3.0×)"],
        ["200 B", "1.00 s", "3.00 s"],
        ["600 B (3.0×)", "3.00 s (1.5×)", "8.00 s (4.0×)"],
        ["200 B", "2.00 s", "2.00 s"],
    ]


def test_the_shipped_scenario_has_every_board_come_back_over_a_lossy_link():
    shipped = il.Scenario.load(ROOT / "scenarios" / "post-quantum.yaml").set(
        "traffic.publishers.count", 5
    )
    rows = il.run(
        shipped.at_point({key: values[-1] for key, values in shipped.axes.items()})
    ).handshakes
    assert sorted(rows["client"].value_counts()) == [2] * 6  # with the subscriber


CLASSICAL = ("x25519", "ecdsa-p256")
HYBRID = ("x25519-ml-kem-768", "ecdsa-p256")
POST_QUANTUM = ("ml-kem-768", "ml-dsa-44")


def alone(keys, mutual=True, **settings):
    """The mean time [s] of a handshake of an ESP32 on the link of the shipped scenario, without a
    storm.
    """
    return shake(
        {
            **tls(*keys, mutual),
            "hosts.publisher.profile": "esp32",
            "traffic.publishers.count": 4,
            "network.link": {"rate": "100kbps", "delay": "50ms"},
            **settings,
        }
    )["latency_s"].mean()


def test_a_board_takes_the_published_times_of_its_curves():
    """X25519 twice, three verifications and a signature [ms], from the benchmark that also has
    ML-KEM and ML-DSA.
    """
    found = alone(CLASSICAL, **{"network.link": {"rate": "1Gbps", "delay": "0ms"}})
    assert found == pytest.approx((211 + 216 + 3 * 310 + 95.7) / 1000, rel=0.02)


@pytest.mark.long
def test_which_handshake_is_faster_depends_on_the_link_and_the_board_as_the_page_says():
    classical = alone(CLASSICAL)
    assert alone(HYBRID) - classical == pytest.approx(0.14, abs=0.03)
    assert (classical, alone(POST_QUANTUM)) == pytest.approx((1.93, 2.38), rel=0.03)
    assert alone(POST_QUANTUM, False) < alone(CLASSICAL, False)
    for settings, winner in (
        ({"network.link.rate": "120kbps"}, CLASSICAL),
        ({"network.link.rate": "150kbps"}, POST_QUANTUM),
        ({"network.link.rate": "1Mbps", "hosts.publisher.profile": "raspberry-pi-4"}, CLASSICAL),
    ):
        times = {keys: alone(keys, **settings) for keys in (CLASSICAL, POST_QUANTUM)}
        assert min(times, key=times.get) == winner


def test_the_order_does_not_rest_on_the_rows_of_another_library(tmp_path):
    """The profile has AES and SHA-256 from wolfSSL. Post-quantum keys are slower even if these take
    no time.
    """
    board = yaml.safe_load((ROOT / "profiles" / "esp32.yaml").read_text(encoding="utf-8"))
    for row in board["operations"].values():
        if "[bulk]" in row.get("source", ""):
            row.update(intercept="0ns", perByte="0ns")
    (tmp_path / "board.yaml").write_text(yaml.safe_dump(board))
    settings = {"hosts.publisher.profile": str(tmp_path / "board.yaml")}
    assert alone(POST_QUANTUM, **settings) > 1.1 * alone(CLASSICAL, **settings)


@pytest.mark.long
def test_in_the_storm_a_post_quantum_handshake_takes_as_long_as_the_manual_says():
    shipped = il.Scenario.load(ROOT / "scenarios" / "post-quantum.yaml")
    classical, post_quantum = (
        il.run(
            shipped.at_point(
                {
                    "network.link.loss": 0,
                    "network.tls.group": group,
                    "network.tls.certificate": certificate,
                }
            )
        )
        .summary.set_index("quantity")
        .at["handshake.again", "p95"]
        for group, certificate in (CLASSICAL, POST_QUANTUM)
    )
    assert (classical, post_quantum) == pytest.approx((2.22, 6.01), rel=0.1)


def test_an_rsa_key_takes_the_published_time():
    """4,257 ms in the mean, where a key of ML-KEM-768 takes 9.99 ms."""
    rows = il.run(
        scenario(
            DEVICES,
            {
                "hosts.device.profile": "esp32",
                "keyVerification.devices": 30,
                "crypto.execution": "modelled",
                "network.fidelity": "message",
            },
        )
    ).operations
    assert rows.query("operation == 'register'")["keygen_s"].median() == pytest.approx(
        4.257, rel=0.3
    )


@pytest.mark.parametrize(
    "arguments, said",
    [
        (
            ["--openssl", "absent"],
            "absent: expected the folder or libcrypto of OpenSSL 3.5 or later, got no such library",
        ),
        (["--extend", "absent.yaml"], "absent.yaml: cannot read the crypto profile"),
        (
            ["--extend", str(ROOT / "profiles" / "esp32.yaml"), "--broker", "mosquitto"],
            "--extend: expected no --broker",
        ),
    ],
)
def test_calibrate_refuses_at_once(arguments, said, tmp_path, capfd):
    assert cli.main(["calibrate", "-o", str(tmp_path / "own.yaml"), *arguments]) == 2
    assert said in capfd.readouterr().err and not list(tmp_path.iterdir())


@pytest.mark.skipif(
    "IOT_LEDGER_TEST_OPENSSL" not in os.environ and ssl.OPENSSL_VERSION_INFO < (3, 5),
    reason="needs OpenSSL 3.5: see test/openssl/README.md",
)
def test_calibrate_extends_a_profile(tmp_path):
    old, new = ROOT / "profiles" / "esp32.yaml", tmp_path / "own.yaml"
    other = (
        ["--openssl", os.environ["IOT_LEDGER_TEST_OPENSSL"]]
        if "IOT_LEDGER_TEST_OPENSSL" in os.environ
        else []
    )
    other += ["--duration", "1s"]
    assert cli.main(["calibrate", "--extend", str(old), "-o", str(new), *other]) == 0
    before, after = (
        yaml.safe_load(path.read_text(encoding="utf-8"))["operations"] for path in (old, new)
    )
    measured = {name for name, row in after.items() if row != before.get(name)}
    assert len(measured) == 15
    assert all(name.startswith("ml-") and after[name]["samples"] >= 3 for name in measured)
    on_board = {**tls("ml-kem-1024", "ml-dsa-87"), "hosts.publisher.profile": str(new)}
    assert len(shake(on_board)) == 1
