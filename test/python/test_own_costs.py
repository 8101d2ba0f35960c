# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The rows that users write into a profile are theirs: neither published, nor overwritten."""

import re
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli

BOARD = """\
name: my-board
extends: esp32
operations:
  tls-client-full: { cost: 90ms, factors: [1, 1, 1, 1, 1, 1, 1, 1, 1], %s }
"""
SPEED = """\
type             16 bytes     64 bytes    256 bytes   1024 bytes   8192 bytes  16384 bytes
AES-128-GCM      5000.00k    6000.00k    7000.00k    7500.00k    7600.00k    7600.00k
"""
TLS = {
    "network": {"fidelity": "message", "transport": "tls"},
    "hosts": {"publisher": {"profile": "board.yaml"}},
    "traffic": {"duration": "2s", "publishers": {"count": 1, "interval": "1s"}},
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("board.txt").write_text(SPEED)


def read_origins(result):
    return dict(result.charges.query("role == 'publisher'")[["operation", "origin"]].values)


@pytest.mark.parametrize("origin", ["source: our measurement", "samples: 20"])
def test_a_row_of_the_user_is_not_called_published(origin):
    Path("board.yaml").write_text(BOARD % origin)

    result = il.run(TLS)

    origins = read_origins(result)
    assert (origins["tls-client-full"], origins["x25519-derive"]) == ("user", "published")
    (board,) = (cost for cost in result.answer.trust.costs if "board" in cost.title)
    assert board.from_user == ["tls-client-full"]
    methods = re.sub(r"\s+", " ", result.methods)
    assert "given by the user for board" in methods and "published for board" not in methods
    assert "Its costs of tls-client-full were given by the user" in methods


def test_a_profile_from_openssl_speed_has_no_published_rows():
    assert cli.main(["calibrate", "--speed", "board.txt", "-o", "board.yaml"]) == 0

    assert set(read_origins(il.run(TLS)).values()) <= {"measured", "estimated", "missing"}


@pytest.mark.parametrize(
    "mode",
    ["--speed board.txt", "--duration 1h", "--extend mine.yaml", "--broker mosquitto"],
)
def test_calibrate_refuses_an_existing_file_before_it_measures(mode, capfd):
    Path("mine.yaml").write_text("# edited\n")

    assert cli.main(["calibrate", *mode.split(), "-o", "mine.yaml"]) == 2

    assert "mine.yaml: the file exists" in capfd.readouterr().err
    assert Path("mine.yaml").read_text() == "# edited\n"


def test_calibrate_overwrites_its_default_file_only_with_replace():
    command = ["calibrate", "--speed", "board.txt"]
    profile = Path("profile-board.yaml")
    profile.write_text("# edited\n")

    assert (cli.main(command), profile.read_text()) == (2, "# edited\n")
    assert cli.main([*command, "--replace"]) == 0 and "operations" in profile.read_text()
