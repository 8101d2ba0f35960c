# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate` for a host. The tables have the formats of OpenSSL's apps/speed.c."""

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

from iotledger import _core, cli
from iotledger._base.places import PROFILES
from iotledger._calibrate import speed_output
from iotledger._calibrate.host_costs import HostCosts, Operation
from iotledger._commands import calibrate_host
from iotledger._store.migrations.profiles import ADDED_ROWS
from iotledger.reproduce import openssl

RSA = "rsa 2048 bits 0.010000s 0.000250s    100.0   4000.0\n"
GCM = "type  16 bytes  1024 bytes\naes-128-gcm  8000.00k  51200.00k\n"
TABLES = f"""\
OpenSSL 1.1.1w  11 Sep 2023
built on: Mon Sep 11 19:38:09 2023 UTC
{GCM}hmac(md5)  1000.00k  2000.00k
                  sign    verify    sign/s verify/s
{RSA}rsa 7680 bits 0.500000s 0.002500s      2.0    400.0
dsa 2048 bits 0.005000s 0.005000s    200.0    200.0
 256 bits ecdsa (nistp256)   0.0000s   0.0001s  25000.0   8000.0
 256 bits ecdsa (brainpoolP256r1)   0.0010s   0.0010s  1000.0   1000.0
 253 bits ecdh (X25519)   0.0005s   2000.0
"""
MR = """\
+H:16:1024
+F:25:AES-128-GCM:8000000.00:51200000.00
+F2:2:2048:100.000000:4000.000000
+F3:2:2048:200.000000:200.000000
+F4:3:256:25000.000000:8000.000000
+F4:16:256:1000.000000:1000.000000
+F5:22:253:2000.000000:0.000500
"""
# [us], at the largest block size
OF_RSA = {"rsa-oaep-decrypt 2048": 10_000, "rsa-oaep-encrypt 2048": 250}
OF_GCM = {"aes-128-gcm-encrypt": 20}
PAPERS = """\
type  16 bytes  64 bytes  1024 bytes
sha1  16000.00k  32000.00k  102400.00k
sha512  8000.00k  32000.00k  51200.00k
sha512-256  1000.00k  1000.00k  1000.00k
hmac(sha256)  4000.00k  12800.00k  25600.00k
hmac(sha1)  1000.00k  1000.00k  1000.00k
 256 bits ecdh (nistp256)   0.0002s   5000.0
 253 bits EdDSA (Ed25519)   0.0001s   0.0004s  10000.0   2500.0
 456 bits EdDSA (Ed448)   0.0010s   0.0010s  1000.0   1000.0
2048 bits ffdh   0.0010s   1000.0
"""
PAPERS_MR = """\
+H:1024
+F:4:sha1:102400000.00
+F:6:sha512:51200000.00
+F:9:hmac(sha256):25600000.00
+F5:3:256:5000.000000:0.000200
+F6:0:253:Ed25519:10000.000000:2500.000000
+F6:1:456:Ed448:1000.000000:1000.000000
+F8:0:2048:1000.000000:0.001000
"""
OF_PAPERS = {
    "sha-1": 10,
    "sha-512": 20,
    "hmac-sha-256": 40,
    "ec-p256-multiply": 200,
    "ed25519-sign": 100,
    "ed25519-verify": 400,
}
OF_ALL = {**OF_RSA, **OF_GCM, "ecdsa-p256-sign": 40, "ecdsa-p256-verify": 125, "x25519-derive": 500}
FORMS = {
    "tables": (TABLES, OF_ALL),
    "mr": (MR, OF_ALL),
    "papers": (PAPERS, OF_PAPERS),
    "papers mr": (PAPERS_MR, OF_PAPERS),
    "papers markdown": (re.sub("  +", " | ", PAPERS), OF_PAPERS),
    "multi names HMAC by its default": (
        "$ openssl speed -multi 2 -bytes 1024 -hmac sha256\nhmac(md5) 51200.00k",
        {"hmac-sha-256": 40},
    ),
    "multi with another HMAC": (
        "Forked child 0\nGot: +H:1024 from 0\nGot: +F:9:hmac(sha512):1000000.00 from 0\n"
        "hmac(sha256) 1000.00k\nbuilt on: today\n" + RSA,
        OF_RSA,
    ),
    "quoted": (TABLES.replace("\n", "\r\n> "), OF_ALL),
    "one line": (TABLES.replace("\n", " "), OF_ALL),
    "wrapped": (TABLES.replace("k  ", "k\n").replace("s    ", "s\n"), OF_ALL),
    "markdown": (re.sub("  +", " | ", TABLES).replace("25000.0", "**25,000.0**"), OF_ALL),
    "html": (TABLES.replace(" ", "&nbsp;").replace("\n", "<br>"), OF_ALL),
    "prose": (f"RSA 2048 bits is slow, sha256 1.5 times faster:\n{RSA}Thanks", OF_RSA),
    "1.0 mr": ("+F2:2:2048:0.010000:0.000250", OF_RSA),
    "3.2 mr": ("+F2:2:2048:125.0:5000.0:4000.0:100.0", OF_RSA),
    "3.2": (
        "rsa  2048 bits 0.008000s 0.000200s 0.000250s 0.010000s 125.0 5000.0 4000.0 100.0\n"
        "rsa2048 30.000000s 0.000500s 0.020000s 0.0 2000.0 50.0\n"
        "rsa2048 6.000000s 0.020000s 0.000500s 0.2 50.0 2000.0\n",
        {**OF_RSA, "rsa-keygen 2048": 18e6},
    ),
    "KEM": ("X25519 0.000050s 0.000100s 0.000040s 20000.0 10000.0 25000.0", {"x25519-keygen": 50}),
    "3.5": (
        "ML-DSA-44 0.000500s 0.002000s 0.000400s 2000.0 500.0 2500.0\n"
        "X25519MLKEM768 0.000500s 0.002000s 0.000400s 2000.0 500.0 2500.0\n"
        "+R16:5000:ML-KEM-768:0.50\n",
        {"ml-dsa-44-sign": 2000, "ml-dsa-44-verify": 400, "ml-kem-768-encaps": 100},
    ),
    "shortened multi, then single": (
        "Forked child 0\nForked child 1\nGot: +H:1024 from 1\n"
        "Got: +F:22:aes-128-gcm:51200000.00 from 1\nevp 409600.00k\nbuilt on: today\n" + RSA,
        {**OF_GCM, **OF_RSA},
    ),
    "multi": ("$ openssl speed -multi 4 -bytes 1024 -evp aes-128-gcm\nevp 204800.00k", OF_GCM),
    "decrypt": (
        "$ openssl speed -decrypt -evp aes-128-gcm; openssl speed -evp aes-128-gcm\n"
        f"{GCM.replace('51200', '25600')}built on: today\n{GCM}",
        {**OF_GCM, "aes-128-gcm-decrypt": 40},
    ),
    "evp is preferred": (
        "type 1024 bytes\naes-128-cbc 51200.00k\naes-128 cbc 10240.00k",
        {"aes-128-cbc-encrypt": 20},
    ),
    "slow": ("type 16 bytes 64 bytes\nsha256 4000.00 8000.00", {"sha-256": 8000}),
    "interrupted": (
        "Doing AES-128-GCM ops for 3s on 1024 size blocks: 150000 AES-128-GCM ops in 3.00s\n"
        "Doing 2048 bits private rsa's for 10s: 1000 2048 bits private RSA's in 10.00s\n^C",
        {**OF_GCM, "rsa-oaep-decrypt 2048": 10_000},
    ),
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def convert(text, *arguments, encoding="utf-8"):
    Path("board.txt").write_text(text, encoding=encoding)
    return cli.main(["calibrate", "--speed", "board.txt", "-o", "board.yaml", *arguments])


@pytest.mark.parametrize("form", FORMS)
def test_each_form_gives_the_times_of_one_core(form):
    text, expected = FORMS[form]
    timings = speed_output.read(text, "file").timings
    times = {str(name): 1e6 * max(timing.seconds.values()) for name, timing in timings.items()}
    assert times == pytest.approx(expected)


@pytest.mark.parametrize(
    "text, warning",
    [
        (GCM + GCM.replace("51200", "25600"), "file:4: the last of differing results"),
        ("Doing aes-128-cbc for 3s on 16 size blocks: 9000 aes-128-cbc's in 0.05s", "-elapsed"),
        ("type 1024 bytes\naes-128 cbc 10240.00k", "without -evp"),
        (FORMS["multi"][0], "one process of -multi"),
    ],
)
def test_a_doubtful_result_has_a_warning(text, warning):
    (given,) = speed_output.read(text, "file").warnings
    assert warning in given


VERSION = "OpenSSL 1.1.1w  11 Sep 2023\n"
# Four processes decrypt 800 times per second, so one takes 5 ms.
SUM = VERSION + "  sign  verify  sign/s verify/s\nrsa 2048 bits 0.001250s 0.000031s 800.0 32000.0\n"
SINGLE = VERSION + "256 bits ecdsa (nistp256) 0.0002s 0.0005s 5000.0 2000.0\n"
OTHER = VERSION + "type 16 bytes\nmd5 1000.00k\n"
CHILDREN = "".join(f"Forked child {number}\n" for number in range(4))
MULTI = "openssl speed -multi 4 rsa2048"
PLAIN = "openssl speed ecdsap256"


@pytest.mark.parametrize(
    "command",
    [
        f"$ {MULTI}",
        "OpenSSL> speed -multi 4 rsa2048",
        "OpenSSL&gt;speed rsa2048 -multi 4",
        f"pi@multi:~/multi $ sudo nice {MULTI} 2>&1 | tee multi.txt",
        r'PS C:\> & "C:\Program Files\openssl.exe" speed -multi 4 rsa2048',
        "root@OpenWrt:~# taskset -c 0-3 /usr/bin/openssl speed rsa2048 -multi 4",
        "$ openssl speed </dev/null -multi 4 rsa2048 2>&1",
        '<span class="a multi">openssl speed</span> <b>-multi</b> 4',
        "# ${SSL} speed -elapsed -multi 4 rsa2048",
        f"The board is multi-core, so I ran `{MULTI}`",
        f"About openssl speed -multi 4\n$ {MULTI}",
        *(MULTI.replace("-", dash) for dash in ("--", "–", "—", "‑", "−", "&ndash;", "\u200b-")),
        *(MULTI.replace(" 4", value) for value in ("=4", " '4'", " “4”", "\u00a04", " 2 -multi 4")),
        "$ openssl speed \\\n    -multi 4 rsa2048",
        "$ openssl speed \\ \r\n> -multi \\\r\n> 4 rsa2048",
        "$ openssl \\\n speed \\\n\n -multi 4 rsa2048",
        "C:\\> openssl speed ^\nMore? -multi 4 rsa2048",
        "PS> openssl speed `\n>> -multi 4 rsa2048",
        f"With -multi:\n{CHILDREN}",
        f"openssl speed -multi $(nproc) rsa2048\n{CHILDREN}",
    ],
)
def test_multi_is_read_however_the_command_is_written(command):
    output = speed_output.read(f"{command}\n{SUM}", "file")
    assert output.timings[Operation("rsa-oaep-decrypt", 2048)].seconds == {0: pytest.approx(0.005)}
    assert "one process of -multi" in output.warnings[0]


@pytest.mark.parametrize(
    "command",
    [
        f"$ {MULTI}",
        "OpenSSL> speed -multi 4 rsa2048",
        "$ openssl speed –multi 4 rsa2048",
        "$ openssl speed \\\n    -multi 4 rsa2048",
    ],
    ids=["plain", "prompt", "dash", "continued"],
)
def test_a_posted_output_of_four_processes_gives_the_cost_of_one(command, capfd):
    assert convert(f"{command}\n{SUM}") == 0

    printed = capfd.readouterr()
    assert re.search(r"RSA-2048 decryption\W+5\.00 ms .* measured", printed.out)
    assert "one process of -multi" in printed.err


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("openssl"), reason="needs the program openssl")
def test_the_sum_of_a_real_multi_gives_the_mean_rate_of_its_processes():
    arguments = "speed -seconds 1 -multi 2 rsa1024"
    printed = subprocess.check_output(["openssl", *arguments.split()], text=True)
    # A child's fields begin with signatures per second. From OpenSSL 3.2 on, decryptions follow.
    children = [row.split(":") for row in re.findall(r"Got: \+F2:\d+:1024:(\S+)", printed)]
    rates = [float(fields[3] if len(fields) > 3 else fields[0]) for fields in children]
    tables = re.sub(r"(?m)^(Forked|Got).*\n", "", printed)

    timings = speed_output.read(f"OpenSSL> {arguments}\n{tables}", "file").timings

    assert len(rates) == 2
    seconds = timings[Operation("rsa-oaep-decrypt", 1024)].seconds
    assert seconds == {0: pytest.approx(2 / sum(rates), rel=0.01)}


@pytest.mark.parametrize(
    "text",
    [
        f"$ {MULTI}\n{SUM}$ {PLAIN}\n{SINGLE}",
        f"OpenSSL> speed ecdsap256\n{SINGLE}OpenSSL> speed -multi 4 rsa2048\n{SUM}",
        f"OpenSSL> speed -multi 4 rsa2048\n{SUM}OpenSSL> speed ecdsap256\n{SINGLE}",
        f"{MULTI} && {PLAIN}\n{SUM}{SINGLE}",
        f"{PLAIN}; \\\n{MULTI}\n{SINGLE}{SUM}",
        f"openssl speed -multi 2 md5; {PLAIN}; {MULTI}\n{OTHER}{SINGLE}{SUM}",
        f"for a in md5 rsa2048; do openssl speed -multi 4 $a; done\n{OTHER}{SUM}{PLAIN}\n{SINGLE}",
        f"{MULTI}\n{PLAIN}\n{CHILDREN}{SUM}{SINGLE}",
    ],
)
def test_multi_applies_only_to_its_own_command(text):
    timings = speed_output.read(text, "file").timings
    names = (Operation("rsa-oaep-decrypt", 2048), Operation("ecdsa-p256-sign"))
    assert [timings[name].seconds[0] for name in names] == pytest.approx([0.005, 0.0002])


@pytest.mark.parametrize(
    "text, line",
    [
        (f"With -multi 4:\n{SUM}", 1),
        (f"{SUM}That was with multi 4.", 4),
        (f"{SUM}$ {MULTI}", 4),
        (f"$ openssl speed\n  -multi 4 rsa2048\n{SUM}", 2),
        (f"$ openssl speed -mul\nti 4 rsa2048\n{SUM}", 1),
        (f"$ openssl speed -mu\\\n> lti 4 rsa2048\n{SUM}", 1),
        (f"{MULTI}\n{VERSION}The table of openssl speed:\n{SUM}", 1),
        (f"openssl speed -multi 2 md5\n{OTHER}With -multi 4:\n{RSA}", 5),
        (f"$ openssl speed - multi 4 rsa2048\n{SUM}", 1),
        (f"$ openssl speed â€“multi 4 rsa2048\n{SUM}", 1),
        (f"OPTIONS='-multi 4'\nopenssl speed $OPTIONS rsa2048\n{SUM}", 1),
        (f"{MULTI}\n{PLAIN}\n{SUM}{SINGLE}", 1),
        (f"{PLAIN}\n{MULTI}\n{SINGLE}{SUM}", 2),
        (f"{PLAIN}; {MULTI}\n{(SINGLE + SUM).replace(VERSION, '')}", 1),
        (f"for a in md5 rsa2048\ndo openssl speed -multi 4 $a\ndone\n{OTHER}{SUM}", 2),
    ],
)
def test_a_multi_that_may_apply_to_any_result_is_refused(text, line, capfd):
    assert convert(text) == 2
    (error,) = capfd.readouterr().err.splitlines()
    assert f"board.txt:{line}: expected each result directly below its command" in error
    assert not Path("board.yaml").exists()


RSA_SUM = SUM.replace(VERSION, "")
ECDSA = SINGLE.replace(VERSION, "")
MULTI_GCM = "openssl speed -multi 4 -evp aes-128-gcm"


@pytest.mark.parametrize(
    "text, line, start",
    [
        # The command does not name the algorithm.
        (f"{MULTI_GCM}\n{GCM}and on a single core:\n{RSA}", 5, 1),
        (f"{MULTI_GCM}\n{CHILDREN}{GCM}{RSA}", 8, 1),
        (f"openssl speed -multi 4 md5\n{CHILDREN}{OTHER}{RSA}", 9, 1),
        (f"{MULTI}\n{RSA_SUM}{RSA.replace('2048', '1024')}", 4, 1),
        (f"{MULTI}\n+F2:2:2048:800.0:32000.0\n+F4:3:256:5000.0:2000.0", 3, 1),
        (f"openssl speed -multi $(nproc) rsa2048\n{CHILDREN}{SUM}{ECDSA}", 9, 1),
        (f"{MULTI} | tail -2; {PLAIN} | tail -1\n{RSA_SUM}{ECDSA}", 4, 1),
        (f"for a in md5 rsa2048; do openssl speed -multi 4 $a; done\n{OTHER}{SUM}{SINGLE}", 9, 1),
        (f"openssl speed rsa2048\n{MULTI_GCM}\nResults:\n{RSA}{GCM}", 4, 2),
        (f"openssl speed -evp aes-128-gcm\n{MULTI}\n{GCM}{RSA_SUM}", 4, 2),
        # An earlier command still lacks its result.
        (f"openssl speed -evp aes-128-gcm\nopenssl speed -multi 4\n{GCM}{RSA_SUM}", 4, 2),
        # A run prints a row once.
        (f"{MULTI}\n{SUM}and on a single core:\n{RSA}", 6, 1),
        (f"{CHILDREN}{SUM}{RSA}", 8, 1),
        # Nothing names the algorithms, and the tables are not those of one run.
        (f"{CHILDREN}{GCM}\nsingle:\n{RSA}", 9, 1),
        (f"openssl speed -multi 4\n{GCM}single:\n{RSA}", 5, 1),
        (f"{CHILDREN}{SUM}{GCM}", 9, 1),
    ],
)
def test_a_result_that_may_not_be_of_the_multi_above_it_is_refused(text, line, start, capfd):
    assert convert(text) == 2
    (error,) = capfd.readouterr().err.splitlines()
    assert f"board.txt:{line}: expected a result of the run with -multi in line {start}," in error
    assert not Path("board.yaml").exists()


@pytest.mark.parametrize(
    "text",
    [
        f"openssl speed -multi 4\n{TABLES.replace(RSA, RSA_SUM)}",
        f"openssl speed -multi 4 | tee rsa.txt\n{GCM}...\n\n{RSA_SUM}{ECDSA}",
        f"{CHILDREN}{GCM}{RSA_SUM}{ECDSA}",
        f"{MULTI_GCM} rsa ecdsa\nAES:\n{GCM}RSA:\n{RSA_SUM}ECDSA:\n{ECDSA}",
        f"{MULTI} -evp SHA2-256 sha256\ntype 16 bytes\nsha256 10.00k\nsha256 10.00k\n{RSA_SUM}",
        f"{MULTI} -evp aes128\ntype 16 bytes\naes-128-cbc 10.00k\n{RSA_SUM}",
        f"{MULTI}\n{RSA_SUM}" + 2 * "rsa2048 0.500000s 0.000500s 0.020000s 2.0 2000.0 50.0\n",
        f"{MULTI_GCM}\n{MULTI}\n{GCM}{RSA_SUM}",
        f"{MULTI}; {MULTI_GCM}\n{RSA_SUM}{GCM}",
        f"{MULTI}\nopenssl speed -multi 2 md5\n{CHILDREN}{SUM}",
        f"openssl speed rsa2048\nDoing 2048 bits private rsa's for 10s: ^C\n{MULTI}\n{SUM}",
        f"for i in 1 2; do {MULTI}; done\n{RSA_SUM}{RSA_SUM}",
        f"openssl speed -multi 4 $ALGORITHMS md5\n{SUM}",
    ],
)
def test_multi_applies_to_all_that_its_run_has_printed(text):
    timings = speed_output.read(text, "file").timings
    assert timings[Operation("rsa-oaep-decrypt", 2048)].seconds == {0: pytest.approx(0.005)}


def test_the_profile_has_the_measured_times_and_scales_the_others(capfd):
    assert convert(TABLES, encoding="utf-16") == 0

    host = HostCosts(Path("board.yaml"))
    measured = {str(row): host.mean(row, 1024) for row in host.rows if not host.is_scaled(row)}
    assert measured == pytest.approx({name: us / 1e6 for name, us in OF_ALL.items()}, rel=1e-3)
    assert host.mean(Operation("aes-128-gcm-encrypt"), 16) == pytest.approx(2e-6, rel=1e-3)
    # Modular exponentiation takes between quadratic and cubic time.
    assert 0.04 < host.mean(Operation("rsa-oaep-decrypt", 4096)) < 0.08
    printed = capfd.readouterr().out
    assert "rsa4096" in printed and "rsa2048" not in printed
    setting = shlex.split(re.search("--set .*", printed)[0])
    assert cli.main(["check", "quickstart", *setting]) == 0


def test_operations_of_papers_are_read_or_follow_from_their_relatives(capfd):
    large = "rsa 4096 bits 0.050000s 0.001000s 20.0 1000.0\n"
    assert convert(PAPERS + RSA + large) == 0

    host = HostCosts(Path("board.yaml"))
    names = ("sha-1", "sha-512", "hmac-sha-256")
    assert [host.mean(Operation(name), 64) for name in names] == pytest.approx([2e-6, 2e-6, 5e-6])
    # RFC 8017, section 5.1.2: the private operation is two exponentiations of half the size.
    powers = [Operation("modexp", bits) for bits in (1024, 2048)]
    assert [host.mean(power) for power in powers] == pytest.approx([0.005, 0.025], rel=0.1)
    assert host.mean(Operation("ed25519-keygen")) == pytest.approx(100e-6, rel=0.1)
    assert all(map(host.is_scaled, [*powers, Operation("ed25519-keygen")]))
    # The check of the peer's key is a second multiplication (NIST SP 800-56A, section 5.6.2.3.3).
    assert 2 * 200e-6 < host.mean(Operation("ecdh-p256-derive")) < 2.6 * 200e-6


@pytest.mark.parametrize(
    "version, offered",
    [("1.0.2k", []), ("1.1.1w", ["ed25519"]), ("3.0.2", ["ed25519", "-hmac sha256"])],
)
def test_the_printed_command_has_only_what_that_openssl_knows(version, offered, capfd):
    assert convert(f"OpenSSL {version}  11 Sep 2023\n{RSA}") == 0
    command = re.search("sh -xc .*", capfd.readouterr().out)[0]
    assert [word for word in ("ed25519", "-hmac sha256") if word in command] == offered


@pytest.mark.parametrize(
    "text, arguments, error",
    [
        ("hello", [], "board.txt: expected results of 'openssl speed'"),
        ("\n" + RSA[:-10], [], "board.txt:2: expected 4 numbers"),
        (RSA[:-5], [], "board.txt:1: expected a rate that matches"),
        (RSA.replace(".", ","), [], "board.txt:1: expected 4 numbers"),
        (GCM.replace("16 ", "1024 "), [], "board.txt:2: expected different block sizes"),
        (GCM[:-7], [], "board.txt:2: expected a throughput"),
        ("openssl speed -multi $(nproc)\n" + RSA, [], "board.txt:1: expected the number of"),
        ("openssl speed -multi-4\n" + RSA, [], "board.txt:1: expected the number of"),
        (f"\nopenssl speed -multi `nproc`\n{SUM}", [], "board.txt:2: expected the number of"),
        (f"openssl speed -multi $N\n{SUM}", [], "write the number in, as in '-multi 4'"),
        (RSA.replace("2048", "7680"), [], "got only rsa 7680 bits;"),
        ("+F2:2:2048:0.000001:2.0", [], "board.txt: operations.rsa-keygen"),
        pytest.param(" " * (5 << 20), [], "board.txt: expected at most 4 MB", id="large"),
        (RSA, ["-o", "board.txt"], "board.txt: expected another file"),
        (RSA, ["--base", "pi"], "--base: "),
        (RSA, ["--base", ""], "--base: "),
        (RSA, ["--base", "board.yaml"], "--base: "),
        (RSA, ["--duration", "1s"], "--duration: expected no --speed"),
    ],
)
def test_bad_input_is_one_line_and_changes_no_file(text, arguments, error, capfd):
    Path("board.yaml").write_text("earlier")
    assert convert(text, *arguments) == 2
    (line,) = capfd.readouterr().err.splitlines()
    assert error in line
    assert {path.read_text() for path in Path().iterdir()} == {"earlier", text}


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("openssl"), reason="needs the program openssl")
def test_the_printed_command_measures_the_rest(capfd):
    wrapper = Path("openssl")  # shortens the measurement
    real = shutil.which("openssl")
    wrapper.write_text(f'#!/bin/sh\nshift\nexec "{real}" speed -seconds 1 -bytes 1024 "$@"\n')
    wrapper.chmod(0o755)
    convert(MR + "".join(RSA.replace("2048", bits) for bits in ("512", "3072", "4096")))
    command = re.search("sh -xc .*", capfd.readouterr().out)[0]

    subprocess.run(command, shell=True, check=True, env={"PATH": f"{Path.cwd()}:{os.defpath}"})

    timings = speed_output.read_file(Path("board.txt")).timings
    assert len([row for row in timings if row.name != "rsa-keygen"]) == 10 + 8 + 4 + 6


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("openssl"), reason="needs the program openssl")
def test_operations_of_papers_agree_with_openssl_speed():
    """A shared machine's speed can halve within a round, so a mean that is off gets more rounds."""
    works = [work for work in openssl.SAME_WORK if work.is_measured_alone and work.data_bytes <= 64]
    assert len(works) == 8
    pooled = {work: openssl.Times() for work in works}
    for _ in range(6):
        for work, times in openssl.compare(works, 2, Path.cwd())[0].items():
            pooled[work].ours += times.ours
            pooled[work].theirs += times.theirs
        works = [work for work in works if abs(pooled[work].error) > 0.2]
        if not works:
            break
    assert not {str(work): pooled[work].error for work in works}


@pytest.mark.long
@pytest.mark.parametrize("shipped", ["x86-server", "esp32"])
def test_extend_adds_the_operations_that_a_profile_lacks(shipped):
    text = ADDED_ROWS.sub(b"", (PROFILES / f"{shipped}.yaml").read_bytes())
    Path("old.yaml").write_bytes(text)

    assert cli.main(["calibrate", "--extend", "old.yaml", "-o", "new.yaml", "--duration=1ms"]) == 0

    old, new = HostCosts(Path("old.yaml")), HostCosts(Path("new.yaml"))
    assert all(new.rows[row] == old.rows[row] for row in old.rows if not row.name.startswith("ml-"))
    added = [row for row in new.rows if row not in old.rows and not row.name.startswith("ml-")]
    remainder = 5 if shipped == "x86-server" else 0  # libssl's says nothing of another library
    assert len(added) == 8 + 5 + remainder and all("samples" in new.rows[row] for row in added)
    assert all(new.libraries[row].startswith("OpenSSL") for row in added)
    assert new.mean(Operation("ec-p256-add")) < new.mean(Operation("ec-p256-multiply")) / 5


def test_progress_is_by_time_and_few_samples_have_a_warning(capfd, monkeypatch):
    def calibrate(path, progress):
        for second in range(31):
            clock.monotonic = lambda: 100 + second
            progress(f"operation {second}", second / 30)
        shipped = (PROFILES / "x86-server.yaml").read_text()
        Path(path).write_text(shipped.replace("samples: 43 ", "samples: 7 "))

    clock = SimpleNamespace()
    monkeypatch.setattr(calibrate_host, "time", clock)
    monkeypatch.setattr(_core, "calibrate", calibrate)

    assert cli.main(["calibrate", "-o", "here.yaml"]) == 0

    printed = capfd.readouterr()
    *steps, warning = printed.err.splitlines()
    assert len(steps) == 11 and steps[5] == " 50% measuring OpenSSL: 15 of about 30 s"
    assert warning.startswith("warning: rsa-keygen 4096 rests on 7 samples")
    assert "profile: here.yaml\n" in printed.out and "device.profile=here.yaml" in printed.out


@pytest.mark.long
def test_a_short_calibration_scales_the_generation_of_large_keys():
    shares = []
    _core.calibrate("here.yaml", lambda _, share: shares.append(share), duration_s=0.001)

    assert shares == sorted(shares) and shares[-1] == 1
    keygen = yaml.safe_load(Path("here.yaml").read_text())["operations"]["rsa-keygen"]
    assert [bits for bits, row in keygen.items() if "samples" in row] == [512]
    small, large = (
        _core.host_costs("here.yaml", "rsa-keygen", bits, [0.5]) for bits in (512, 4096)
    )
    assert large[0] / small[0] == pytest.approx(2377.8 / 4.7513, rel=1e-3)  # of x86-server


def test_key_generation_follows_the_scaled_private_operation(tmp_path):
    ratios = []
    for text in (
        "256 bits ecdsa (nistp256) 0.0000s 0.0001s 25000.0 8000.0",
        "rsa 2048 bits 0.002000s 0.000100s 500.0 10000.0",
    ):
        (tmp_path / "speed.txt").write_text(f"version: 3.0.2\n{text}\n")
        arguments = ["--speed", str(tmp_path / "speed.txt"), "-o", str(tmp_path / "board.yaml")]
        assert cli.main(["calibrate", "--replace", *arguments]) == 0
        assert "library: OpenSSL 3.0.2" in (tmp_path / "board.yaml").read_text()
        host = HostCosts(tmp_path / "board.yaml")
        keygen, private = (Operation(name, 2048) for name in ("rsa-keygen", "rsa-oaep-decrypt"))
        ratios.append(host.mean(keygen) / host.mean(private))

    assert ratios[0] == pytest.approx(ratios[1], rel=0.01)


def test_a_second_speed_file_is_refused(capfd):
    assert cli.main(["calibrate", "--speed", "a.txt", "--speed", "b.txt"]) == 2
    assert "--speed: expected one file" in capfd.readouterr().err
