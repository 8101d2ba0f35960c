# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The costs that an output of `openssl speed` says nothing about, in `calibrate` and in runs."""

import re
import tarfile
import warnings
from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger import _core, cli

long = pytest.mark.long
ROOT = Path(__file__).resolve().parents[2]
# Rounded from the figures of a TI AM62L, whose Cortex-A53 has AES instructions.
CBC = """\
$ openssl speed -evp aes-128-cbc
version: 3.2.3
CPUINFO: OPENSSL_armcap=0xbd
type             16 bytes     64 bytes    256 bytes   1024 bytes   8192 bytes  16384 bytes
AES-128-CBC     100000.00k   300000.00k   610000.00k   830000.00k   940000.00k   950000.00k
"""
AES = CBC + "$ openssl speed -evp aes-256-gcm\ntype 16384 bytes\nAES-256-GCM 600000.00k\n"
SHA = "type 16 bytes 1024 bytes\nsha256 50000.00k 600000.00k\n"
RSA = "rsa 2048 bits 0.026900s 0.000781s 37.2 1281.0\n"
OUTPUTS = {"cipher": AES, "hash": SHA, "public-key": RSA}
# Operations of each family that none of these outputs has, with a size [B or bit].
OTHERS = {
    "cipher": [("aes-256-gcm-decrypt", 100), ("aes-128-gcm-encrypt", 20_000)],
    "hash": [("sha-512", 1000), ("hmac-sha-256", 64)],
    "public-key": [
        ("rsa-oaep-decrypt", 4096),
        ("rsa-keygen", 2048),
        ("ecdsa-p256-sign", 0),
        ("x509-verify", 0),
        ("modexp", 1024),
        ("ml-dsa-44-sign", 0),
    ],
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def calibrate(text, *arguments):
    Path("board.txt").write_text(text)
    assert (
        cli.main(["calibrate", "--speed", "board.txt", "-o", "board.yaml", "--replace", *arguments])
        == 0
    )
    return str(Path("board.yaml").absolute())


def is_like(base, operation, size):
    ours, theirs = (
        _core.host_costs(name, operation, size, [0.1, 0.5, 0.9]) for name in ("board.yaml", base)
    )
    return ours == pytest.approx(theirs, rel=1e-3)


def call(function, *arguments, **options):
    """Return what a function returns, and its warnings of unknown costs."""
    with warnings.catch_warnings(record=True) as issued:
        warnings.simplefilter("always")
        returned = function(*arguments, **options)
    lines = [str(warning.message) for warning in issued]
    return returned, [line for line in lines if "costs that are unknown" in line]


def computing(operation, profile):
    async def program(node):
        await node.compute(operation)

    return {"crypto.profile": profile, "devices": {"duration": "5s", "meter": {"program": program}}}


def scheme(operation):
    steps = [
        {"from": "sensor", "compute": operation, "to": "server", "size": "80B"},
        {"from": "server", "to": "sensor", "size": "80B"},
    ]
    parties = {"sensor": 1, "server": 1}
    section = {"parties": parties, "interval": "1s", "duration": "3s", "schemes": {"ours": steps}}
    return {"authentication": section}


TELEMETRY = {"traffic": {"duration": "3s", "publishers": {"count": 1, "interval": "1s"}}}
SECURED = {**TELEMETRY, "network.transport": "tls"}
VERIFICATION = {"keyVerification": {"protocol": "mtp", "devices": 2, "rounds": 1}}
RATE = {"type": "fixed-rate", "opts": {"tps": 5}}
ROUND = {"label": "create", "operation": "CreateAsset", "txNumber": 2, "rateControl": RATE}
LEDGER = {"fabric": {"orderers": 1}, "workload": {"clients": 1, "rounds": [ROUND]}}


@pytest.mark.parametrize("measured", OUTPUTS)
def test_the_other_families_have_the_costs_of_the_base_profile(measured, capfd):
    calibrate(OUTPUTS[measured])

    (warning,) = capfd.readouterr().err.splitlines()
    assert "unknown, and were taken from raspberry-pi-4" in warning
    for family, operations in OTHERS.items():
        assert (family in warning) == (family != measured)
        for operation in operations:
            assert is_like("raspberry-pi-4", *operation) == (family != measured), operation
    assert is_like("raspberry-pi-4", "socket-write", 100) == (measured != "public-key")


def test_aes_instructions_do_not_make_a_board_faster_at_rsa(capfd):
    calibrate(CBC)

    assert re.search("RSA-2048 decryption .* unknown", capfd.readouterr().out)
    # By lelegard/rsabench, a Raspberry Pi 4 takes 9.2 ms.
    (seconds,) = _core.host_costs("board.yaml", "rsa-oaep-decrypt", 2048, [0.5])
    assert seconds == pytest.approx(9.2e-3, rel=0.1)


def test_an_output_with_all_families_has_no_unknown_costs(capfd):
    calibrate(AES + SHA + RSA)
    assert "unknown" not in "".join(capfd.readouterr())


@pytest.mark.parametrize(
    "measured, row, name",
    [
        (AES, " 384 bits ecdsa (nistp384) 0.0200s 0.0150s 50.0 66.7", "384 bits ecdsa (nistp384)"),
        (AES, "dsa 2048 bits 0.009000s 0.008000s 111.1 125.0", "dsa 2048 bits"),
        (AES, "rsa 7680 bits 1.200000s 0.009000s 0.8 111.0", "rsa 7680 bits"),
        (AES, "+F4:4:384:50.000000:66.700000", "ecdsa 384 bits"),
        (RSA, "ChaCha20-Poly1305 6000.00k 18000.00k", "chacha20-poly1305"),
        (RSA, "+F:3:md5:6000000.00", "md5"),
    ],
)
def test_results_that_leave_their_family_unknown_are_named(measured, row, name, capfd):
    calibrate(measured + row)

    ignored, unknown = capfd.readouterr().err.splitlines()
    line = measured.count("\n") + 1
    assert f"board.txt:{line}: the results for {name} are ignored" in ignored
    assert "are unknown" in unknown


def test_ignored_results_of_a_measured_family_have_no_warning(capfd):
    calibrate(AES + RSA + "dsa 2048 bits 0.009000s 0.008000s 111.1 125.0")
    assert "ignored" not in capfd.readouterr().err


def test_fast_cbc_encryption_says_nothing_about_the_parallel_modes(capfd):
    calibrate(CBC)

    printed = capfd.readouterr()
    assert re.search("AES-128-GCM, 16 KB .* unknown", printed.out)
    assert "the public-key and hash costs and some cipher costs of this machine" in printed.err
    assert is_like("raspberry-pi-4", "aes-128-gcm-encrypt", 16_384)
    assert is_like("raspberry-pi-4", "aes-256-cbc-decrypt", 16_384)
    assert not is_like("raspberry-pi-4", "aes-256-cbc-encrypt", 16_384)


@pytest.mark.parametrize(
    "text, source",
    [
        (AES, "aes-256-gcm-encrypt by the ratio in x86-server"),
        ("type 1024 bytes\naes-128-cbc 40000.00k", "aes-128-cbc-encrypt by the ratio in raspberry"),
    ],
)
def test_a_parallel_mode_is_scaled_from_another_or_without_aes_instructions(text, source):
    rows = yaml.safe_load(Path(calibrate(text)).read_text())["operations"]
    assert source in rows["aes-128-cbc-decrypt"]["source"]
    assert source in rows["aes-128-gcm-encrypt"]["source"]


@pytest.mark.parametrize("base", ["esp32", "nrf9160", "paper-mqtt-testbed"])
def test_another_base_profile_can_be_named(base, capfd):
    calibrate(AES, "--base", base)

    assert f"taken from {base}" in capfd.readouterr().err
    assert all(is_like(base, *operation) for operation in OTHERS["public-key"])


def test_the_base_profile_is_not_overwritten(capfd):
    before = Path(calibrate(RSA)).read_text()
    assert cli.main("calibrate --speed board.txt -o board.yaml --base board.yaml".split()) == 2
    assert "expected another file than that of --base" in capfd.readouterr().err
    assert Path("board.yaml").read_text() == before


@pytest.mark.parametrize(
    "scenario",
    [VERIFICATION, SECURED, scheme("ec-p256-multiply"), pytest.param(LEDGER, marks=long)],
    ids=["key verification", "TLS", "authentication", "Fabric"],
)
def test_a_run_that_charges_unknown_costs_warns(scenario):
    result, lines = call(il.run, {**scenario, "crypto.profile": calibrate(AES + SHA)})

    assert lines
    for line in lines:
        assert "public-key costs that are unknown for board, and were taken from raspberry" in line
    assert result.answer.trust.text.startswith("The host profile board has unknown costs")
    assert "are unknown, and were taken from raspberry-pi-4" in result.methods
    is_known = result.charges["operation"].str.match("aes|sha|hmac|socket")
    assert list(result.charges["unknown"].fillna("") == "") == list(is_known)


@pytest.mark.parametrize("scenario", [TELEMETRY, scheme("aes-128-gcm-encrypt")])
def test_a_run_that_charges_none_does_not_warn(scenario):
    result, lines = call(il.run, {**scenario, "crypto.profile": calibrate(AES)})
    assert not lines and "unknown" not in result.answer.trust.text


@pytest.mark.parametrize("measured", OUTPUTS)
@pytest.mark.parametrize("charged", OTHERS)
def test_a_device_program_warns_only_of_what_it_computes(measured, charged):
    profile = calibrate(OUTPUTS[measured])
    _, lines = call(il.run, computing(OTHERS[charged][0][0], profile))
    assert len(lines) == (0 if charged == measured else 1)
    assert all(f"charged {charged} costs" in line for line in lines)


def test_a_given_time_is_not_unknown():
    scenario = computing("ecdsa-p256-sign", calibrate(AES))
    assert not call(il.run, {**scenario, "crypto.operations": {"ecdsa-p256-sign": "1ms"}})[1]


@pytest.mark.parametrize("bits, count", [(1536, 1), (2048, 0), (2560, 1), (3072, 1)])
def test_a_row_with_the_users_figures_is_known_only_at_its_key_size(bits, count):
    path = Path(calibrate(AES))
    profile = yaml.safe_load(path.read_text())
    del profile["operations"]["rsa-oaep-decrypt"][2048]["base"]
    path.write_text(yaml.safe_dump(profile))

    assert len(call(il.run, computing(f"rsa-oaep-decrypt({bits})", str(path)))[1]) == count


@pytest.mark.parametrize("relative, count", [("aes-128-cbc-encrypt", 1), ("ecdsa-p256-verify", 0)])
def test_an_older_profile_warns_of_a_cost_from_another_family(relative, count):
    path = Path(calibrate(AES))
    profile = yaml.safe_load(path.read_text())
    row = profile["operations"]["ecdsa-p256-sign"]
    del row["base"]
    row["source"] = f"scaled from {relative} by the ratio in x86-server"
    path.write_text(yaml.safe_dump(profile))

    _, lines = call(il.run, computing("ecdsa-p256-sign", str(path)))

    assert ["were scaled from cipher costs" in line for line in lines] == [True] * count


@pytest.mark.parametrize("operation, count", [("sha-256", 1), ("ecdsa-p256-sign", 0)])
def test_a_profile_that_release_1_1_0_made_from_aes_and_rsa_has_unknown_hashes(operation, count):
    with tarfile.open(ROOT / "test" / "released" / "700f59d2" / "stored.tar.xz") as stored:
        Path("board.yaml").write_bytes(stored.extractfile("./profiles/board.yaml").read())

    _, lines = call(il.run, computing(operation, str(Path("board.yaml").absolute())))

    assert ["were scaled from cipher costs" in line for line in lines] == [True] * count


@long
def test_the_quickstart_warns_as_the_manual_says(capfd):
    calibrate(AES)
    capfd.readouterr()

    assert cli.main(["run", "quickstart", "--set", "hosts.device.profile=board.yaml"]) == 0

    printed = capfd.readouterr()
    (warning,) = re.findall("warning: .*", printed.err)
    assert warning in (ROOT / "doc" / "calibrate.rst").read_text()
    assert re.search("trust: +The host profile board has unknown costs", printed.out)


@long
def test_a_sweep_warns_once_and_knows_its_points():
    sweep = {"network.transport": ["tcp", "tls"], "repetitions": 2}
    scenario = {**TELEMETRY, "hosts.publisher.profile": calibrate(AES), "sweep": sweep}

    result, lines = call(il.sweep, scenario)

    assert len(lines) == 1
    assert set(result.charges.loc[result.charges["unknown"].fillna("") != "", "point"]) == {2}


@long
@pytest.mark.parametrize(
    "study",
    [
        lambda scenario: il.find(scenario, "network.link.delay", "mean latency < 50ms", tries=3),
        lambda scenario: il.sensitivity(scenario, vary="network.link.delay", repetitions=2),
        lambda scenario: il.explore({**scenario, "require": "mean latency < 1h"}, 2),
    ],
    ids=["find", "sensitivity", "explore"],
)
def test_a_study_warns_once(study):
    _, lines = call(study, {**SECURED, "hosts.publisher.profile": calibrate(AES)})
    assert len(lines) == 1
