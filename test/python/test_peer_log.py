# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The log of a real Fabric 3.1.4 peer, as written and as other releases, formats and collectors
would write it.
"""

import gzip
import json
import math
import os
import random
import re
import threading
import tracemalloc
from datetime import datetime, timezone
from pathlib import Path

import pandas as pd
import pytest

from iotledger._measured import text_file
from iotledger._measured.files import MeasurementError, read_measurement
from iotledger._measured.peer_log import read_peer_log

ROOT = Path(__file__).resolve().parents[2]
EXCERPT = ROOT / "test" / "fabric" / "peer-unfiltered.log.gz"
TEXT = gzip.decompress(EXCERPT.read_bytes()).decode()
PLAIN = re.sub("\x1b[^m]*m", "", TEXT)
PARTS = re.compile(
    r"(\S+ \S+) UTC (\w+) INFO \[(\S+)\] (\S+) -> (.*?)((?: [\w.]+=(?:\"[^\"]*\"|[^\s\[\]()]+))*)"
)
WHEN = "2026-12-26T18:00:00.123456789Z"  # of a collector, which is not the peer's time
ORDERER = (
    "2026-12-26 17:51:39.900 UTC 0042 INFO [orderer.consensus.etcdraft] writeBlock -> "
    "Writing block [7] (Raft index: 9) to ledger channel=mychannel node=1\n"
)


@pytest.fixture
def read(tmp_path):
    def of(content):
        (tmp_path / "peer.log").write_bytes(
            content if isinstance(content, bytes) else content.encode()
        )
        return read_measurement(tmp_path / "peer.log")

    return of


def map_lines(change, text=TEXT):
    return "".join(f"{change(line)}\n" for line in text.splitlines())


def structured(line):
    """The fields that zap's production encoder writes for a line."""
    time, _, module, _, message, fields = PARTS.fullmatch(line).groups()
    fields = {key: value.strip('"') for key, value in re.findall(r'([\w.]+)=("[^"]*"|\S+)', fields)}
    if "grpc.call_duration" in fields:
        fields["grpc.call_duration"] = pd.Timedelta(fields["grpc.call_duration"]).value / 1e9
    return {
        "level": "info",
        "ts": datetime.fromisoformat(time).replace(tzinfo=timezone.utc).timestamp(),
        "name": module,
        "caller": "a/b.go:1",
        "msg": message,
        **fields,
    }


def as_json(line):
    return json.dumps(structured(line), separators=(",", ":"))


def as_logfmt(line):
    return " ".join(
        f"{key}={json.dumps(value) if ' ' in str(value) else value}"
        for key, value in structured(line).items()
    )


def docker(line, end="\n"):
    return json.dumps(
        {"log": line + end, "stream": "stderr", "time": WHEN}, separators=",:"
    ).replace(">", r"\u003e")


def as_of_1_4(line):
    time, number, module, function, message, fields = PARTS.fullmatch(line).groups()
    text = re.sub(
        r"finished chaincode: (\S+) duration: (\d+ms) channel=(\S+) txID=(\w+)",
        r'[\3][\4] Exit chaincode: name:"\1"  (\2)',
        message + fields,
    )
    if message == "unary call completed":  # as in 1.4.0
        text = f"{message} {json.dumps(dict(re.findall(r'(grpc[a-z._]+)=([^ ]+)', fields)))}"
    return f"\x1b[34m{time} UTC [{module}] {function} -> INFO {number[1:]}\x1b[0m {text}"


def line(second, message):
    return (
        f"2026-01-01 00:00:{second:06.3f} UTC {round(second * 1000):04x} "
        f"INFO [kvledger] f -> {message}\n"
    )


def block(second, number, channel="a", validation=2):
    return line(second - 0.003, f"[{channel}] Validated block [{number}] in {validation}ms") + line(
        second, f"[{channel}] Committed block [{number}] with 1 transaction(s) in 3ms"
    )


def chaincode(second, name, channel="a", duration=1):
    return line(
        second, f"finished chaincode: {name} duration: {duration}ms channel={channel} txID=df17d1ff"
    )


def call(second, duration, method="ProcessProposal", code="OK"):
    return line(
        second,
        f"unary call completed grpc.service=s grpc.method={method} grpc.code={code} "
        f"grpc.call_duration={duration}",
    )


def test_a_real_log_has_the_figures_that_its_experiment_recorded():
    """The client's summary of this run: 142 transactions in 21 blocks, validated in 7.67 ms,
    committed in 3.76 ms.
    """
    log = read_peer_log(ROOT / "examples" / "calibrate" / "peer-10tps.log.gz").application()

    assert (len(log.blocks), log.blocks["transactions"].sum(), len(log.chaincode), log.notes) == (
        21,
        142,
        142,
        [],
    )
    assert list(log.blocks[["validation_s", "commit_s"]].mean()) == pytest.approx(
        [7.67e-3, 3.76e-3], abs=5e-6
    )


def test_the_first_rows_are_the_first_lines():
    log, start = (
        read_peer_log(EXCERPT),
        datetime(2026, 12, 26, 17, 51, 39, tzinfo=timezone.utc).timestamp(),
    )

    assert list(log.blocks.iloc[0]) == ["", start + 0.909, "mychannel", 7, 4, 0.002, 0.003, 16]
    assert list(log.chaincode.iloc[0]) == ["", start + 0.382, "mychannel", "basic", 0.001, 1]
    assert list(log.calls.iloc[0]) == [
        "",
        start + 0.386,
        "Endorse",
        "OK",
        pytest.approx(0.006086182),
        2,
    ]
    assert [len(log.blocks), len(log.chaincode), len(log.calls)] == [
        TEXT.count(words)
        for words in ("Committed block", "finished chaincode", "unary call completed")
    ]


FORMS = {
    "plain": (PLAIN, ""),
    **{
        f"escape as {escape!r}": (TEXT.replace("\x1b", escape), "")
        for escape in (r"\u001b", "^[", "#033", "")
    },
    "docker logs -t": (map_lines(f"{WHEN} {{}}".format), ""),
    "compose": (map_lines("\x1b[36mpeer0.org1  | \x1b[0m{}".format), "peer0.org1"),
    "compose -t": (map_lines(f"peer0.org1  | {WHEN} {{}}".format), "peer0.org1"),
    "logspout": (map_lines("   peer0.org1|{}".format), "peer0.org1"),
    "json-file": (map_lines(docker), ""),
    "json-file in parts": (
        map_lines(lambda text: f"{docker(text[:99], '')}\n{docker(text[99:])}"),
        "",
    ),
    "kubectl": (map_lines(f"[pod/peer0-7d9/peer] {WHEN} {{}}".format), "peer0-7d9"),
    "Microfab": (map_lines("[        org1peer] {}".format), "org1peer"),
    "Microfab in compose": (map_lines(f"microfab | {WHEN} [ org1peer] {{}}".format), "org1peer"),
    "CRI": (map_lines(f"{WHEN} stderr F {{}}".format), ""),
    "CRI in parts": (
        map_lines(
            lambda text: f"{WHEN} stderr P {text[:99]}\n{WHEN} stdout F other\n"
            f"{WHEN} stderr F {text[99:]}"
        ),
        "",
    ),
    "syslog": (
        map_lines("Dec 26 18:00:00 vm1 peer0[812]: {}".format).replace("\x1b", "#033"),
        "peer0",
    ),
    "RFC 5424": (map_lines(f"<27>1 {WHEN} vm1 peer0 812 peer0 - {{}}".format), "peer0"),
    "journalctl -o short-iso": (
        map_lines("2026-12-26T19:00:00+0100 vm1 peer0[812]: {}".format, PLAIN),
        "peer0",
    ),
    "journalctl -o json": (
        map_lines(lambda text: json.dumps({"CONTAINER_NAME": "p", "MESSAGE": list(text.encode())})),
        "p",
    ),
    "json": (map_lines(as_json, PLAIN), ""),
    "json, sorted": (
        map_lines(lambda text: json.dumps(structured(text), sort_keys=True), PLAIN),
        "",
    ),
    "json in json-file": (map_lines(lambda text: docker(as_json(text)), PLAIN), ""),
    "json in compose": (map_lines(lambda text: f"peer0 | {WHEN} {as_json(text)}", PLAIN), "peer0"),
    "logfmt": (map_lines(as_logfmt, PLAIN), ""),
    "logfmt in kubectl": (map_lines(lambda text: f"[pod/p/c] {as_logfmt(text)}", PLAIN), "p"),
    "logfmt in json-file": (map_lines(lambda text: docker(as_logfmt(text)), PLAIN), ""),
    "1.4": (map_lines(as_of_1_4, PLAIN), ""),
    "1.4 in json-file": (map_lines(lambda text: docker(as_of_1_4(text)), PLAIN), ""),
    "CET": (TEXT.replace(" 17:", " 18:").replace(" UTC ", " CET "), ""),
    "-0330": (TEXT.replace(" 17:51", " 14:21").replace(" UTC ", " -0330 "), ""),
    "PowerShell": (TEXT.replace("\n", "\r\n").encode("utf-16"), ""),
    "UTF-16 without a mark": (TEXT.encode("utf-16-be"), ""),
    "gzip twice in a row": (
        gzip.compress(TEXT[:5000].encode()) + gzip.compress(TEXT[5000:].encode()),
        "",
    ),
    "truncated while written": ("\0" * 1_500_000 + TEXT, ""),
    "no last newline": (TEXT.rstrip(), ""),
    "overlapping files": (TEXT + "".join(TEXT.splitlines(True)[10:]), ""),
    "rotated files in the wrong order": (
        "".join(TEXT.splitlines(True)[15:] + TEXT.splitlines(True)[:15]),
        "",
    ),
}


@pytest.mark.parametrize("form", FORMS)
def test_each_form_means_what_the_peer_wrote(read, form):
    content, peer = FORMS[form]

    found, expected = read(content), read_peer_log(EXCERPT)

    for name in ("blocks", "chaincode", "calls"):
        pd.testing.assert_frame_equal(
            getattr(found, name).drop(columns="line"),
            getattr(expected, name).drop(columns="line").assign(peer=peer),
            check_dtype=False,
            rtol=1e-14,
            atol=1e-9,
        )
    assert bool(found.notes) == form.startswith("overlapping")
    assert found.is_chaincode_rounded == form.startswith("1.4")


@pytest.mark.parametrize(
    "written, seconds",
    [
        ("90ns", 90e-9),
        ("850.5µs", 850.5e-6),
        ("850┬╡s", 850e-6),
        (r"850\u00b5s", 850e-6),
        ("6.08ms", 6.08e-3),
        ("0s", 0),
        ("2.5s", 2.5),
        ("1m0.5s", 60.5),
        ("1h2m3s", 3723),
    ],
)
def test_durations_are_gos(read, written, seconds):
    assert list(read(call(1, written)).calls["duration_s"]) == [pytest.approx(seconds)]


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize(
    "last",
    [
        call(2, "1m16.25s"),
        call(2, "6.25ms"),
        chaincode(2, "basic", "abc", 12),
        as_logfmt(call(2, "6.25ms").rstrip()),
    ],
    ids=["minutes", "ms", "chaincode", "logfmt"],
)
def test_a_cut_last_line_is_right_or_ignored(read, last):
    whole = read(block(1, 1) + last + "\n")

    for cut in (*range(-18, 0), -30):
        found = read(block(1, 1) + last[:cut])
        pairs = ((found.calls, whole.calls), (found.chaincode, whole.chaincode))
        assert all(table.empty or table.equals(complete) for table, complete in pairs), last[:cut]
    assert read(block(1, 1) + last[:-30]).notes == ["Ignored 1 incomplete line: line 3."]


def test_interleaved_peers_orderers_and_channels_stay_apart(read):
    first, second = (
        map_lines(
            f"{name} | {{}}".format, block(1, 1, "a", time) + block(1, 1, "b", time + 1)
        ).splitlines(True)
        for name, time in (("p1", 10), ("p2", 20))
    )

    log = read(
        "".join(of_p1 + f"orderer | {ORDERER}" + of_p2 for of_p1, of_p2 in zip(first, second))
    )

    assert log.blocks.set_index(["peer", "channel"])["validation_s"].to_dict() == {
        ("p1", "a"): 0.010,
        ("p1", "b"): 0.011,
        ("p2", "a"): 0.020,
        ("p2", "b"): 0.021,
    }


def test_peers_with_one_syslog_tag_are_named_by_their_hosts(read):
    log = read(
        "".join(
            map_lines(f"Jan  1 00:00:01 {host} peer[1]: {{}}".format, block(1, 1))
            for host in ("vm1", "vm2")
        )
    )

    assert list(log.blocks["peer"]) == ["vm1/peer", "vm2/peer"]


def test_a_restarted_peer_counts_the_validation_before_the_commit(read):
    log = read(
        line(1, "[a] Committed block [1] with 5 transaction(s) in 9ms")
        # Gossip writes the next line, at the level DEBUG.
        + line(1.1, "[a] Committed block [1] with 5 transaction(s)")
        + line(2, "[a] Validated block [2] in 99ms")
        + line(3, "Starting peer with ID=[p]")
        + block(4, 2)
        + line(5, "[a] Validated block [3] in 7ms")
    )

    assert log.blocks[["number", "transactions", "validation_s", "commit_s"]].fillna(
        -1
    ).to_numpy().tolist() == [[1, 5, -1, 0.009], [2, 1, 0.002, 0.003], [3, -1, 0.007, -1]]
    assert log.notes == ["The peer restarted, so its times may include catching up."]


def test_equal_calls_without_sequence_numbers_are_not_duplicates(read):
    text = re.sub(r"UTC \w+", "UTC", call(1, "2ms") * 3 + call(2, "2ms"))

    assert len(read(text).calls) == len(read(text + text).calls) == 4


@pytest.mark.parametrize("has_times", [True, False])
def test_the_application_has_no_setup_and_no_failed_calls(read, has_times):
    text = (
        chaincode(1, "cscc", "")
        + call(1.001, "30ms")
        + block(1.5, 0, "b")
        + block(2, 1)
        + block(3, 1, "b")
        + chaincode(4, "basic")
        + call(4.001, "2ms")
        + block(5, 2)
        + chaincode(6, "_lifecycle", duration=900)
        + call(6.001, "3ms")
        + call(6.002, "905ms")
        + chaincode(7, "qscc")
        + call(7.001, "1.5ms", "Evaluate")
        + call(8, "4ms", "Endorse", "Aborted")
        + call(9, "5ms", "Discover")
        + call(9.5, "6ms", "Submit")
    )

    log = read(text if has_times else re.sub(r"(?m)^.* -> ", "", text))
    application = log.application()

    blocks = application.blocks
    assert list(zip(blocks["channel"], blocks["number"])) == [("b", 1), ("a", 2)]
    assert list(application.chaincode["chaincode"]) == ["basic"]
    assert list(application.calls["duration_s"]) == pytest.approx([0.002, 0.003, 0.006])
    assert (len(log.blocks), len(log.calls), math.isnan(log.calls["time_s"][0])) == (
        4,
        7,
        not has_times,
    )


def test_a_cut_gzip_file_is_read_up_to_the_cut(read):
    log = read(EXCERPT.read_bytes()[:-400])

    assert len(log.blocks) >= 1 and "cut off" in log.notes[0]


@pytest.mark.parametrize(
    "content, cause",
    [
        (ORDERER, "an orderer's log"),
        (map_lines(as_json, ORDERER), "an orderer's log"),
        (line(1, "slow").replace("INFO", "WARN"), "level WARN"),
        (
            docker('{"level":"warn","ts":1.5,"name":"gossip.comm","msg":"slow"}') + "\n",
            "level WARN",
        ),
        (line(1, "Starting peer with ID=[p]"), "no blocks or calls"),
        (call(1, "2ms")[:-40] + "\n", "line 1: "),
        ("<!DOCTYPE html><title>Grafana</title>", "not Caliper's"),
        (random.Random(1).randbytes(9999), "binary"),
        (b"\0" * 999, "binary"),
        (b"PK\x03\x04", "zip"),
        (b"\x1f\x8bnot gzip at all", "damaged"),
        ("", "2>&1"),
        ("name: a scenario\n", "a Fabric peer's log or a Caliper report"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_anything_else_is_refused_with_its_cause(read, content, cause):
    with pytest.raises(MeasurementError, match=rf"^\S+peer.log: [^\n]*{re.escape(cause)}[^\n]*$"):
        read(content)


def test_a_folder_a_missing_and_a_huge_file_are_refused(tmp_path, monkeypatch):
    with open(tmp_path / "huge", "wb") as file:
        file.truncate(text_file.MOST_BYTES + 1)
    (tmp_path / "packed").write_bytes(gzip.compress(b"text\n" * 2**19))

    for name, cause in (
        (".", "a folder"),
        ("missing", "No such file"),
        ("huge", "too large"),
        ("packed", "too large"),
    ):
        with pytest.raises(MeasurementError, match=cause):
            read_measurement(tmp_path / name)
        monkeypatch.setattr(
            text_file, "MOST_BYTES", 2**21 if name == "huge" else text_file.MOST_BYTES
        )


def test_a_long_log_streams_from_a_pipe(tmp_path):
    def write():
        with open(tmp_path / "pipe", "w", encoding="utf-8") as pipe:
            for number in range(1, 51):
                pipe.write(block(number, number) + line(number, "x" * 9999) * 100)

    os.mkfifo(tmp_path / "pipe")
    threading.Thread(target=write, daemon=True).start()
    tracemalloc.start()
    try:
        log, (_, peak) = read_measurement(tmp_path / "pipe"), tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert len(log.blocks) == 50 and peak < 20e6  # of 50 MB
