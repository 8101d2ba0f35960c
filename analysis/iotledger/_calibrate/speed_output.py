# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads the output of `openssl speed`, wherever it stands in a text.

The formats are those of apps/speed.c in OpenSSL 1.0 to 3.6: tables, progress lines and -mr.
"""

from __future__ import annotations

import html
import math
import re
import statistics
from dataclasses import dataclass
from enum import IntEnum
from pathlib import Path
from typing import Callable

from .._base.refusals import Mismatch
from .._base.text import listed, shortened
from .._base.text_encoding import decode
from .host_costs import TOLERANCE, Operation, list_operations
from .speed_runs import COMMAND, CONTINUATION, MULTI, NAMED, Row, Runs

LARGEST_FILE = 4 << 20  # [B]; a run of all algorithms prints less than 100 KB
DEFAULT_BLOCKS = [16, 64, 256, 1024, 8192, 16_384]  # [B]; OpenSSL 1.0 lacks the last
LARGEST_WITHOUT_K = 10_000  # [B/s] in a table
RSA_BITS = (512, 1024, 2048, 3072, 4096)  # those of `openssl speed` that a profile can have

# What stands between a shell's redirections looks like a tag, but can have options.
TAG = r"</?[a-z](?![^<>\n]{0,200} \W{1,2}multi\b)[^<>\n]{0,200}>"
MARKUP = re.compile(rf"\x1b\[[\d;?]*[a-z]|{TAG}|\[/?(?:code|b)\]|[|│`*]", re.I)

# The patterns match lowercase text with single spaces.
COUNT = r"\d{1,12}"
NUMBER = r"(?:\d{1,15}(?:\.\d{1,9})?|inf)"
GAP = r"(?: | ?\n[ >]*(?=\d+\.\d))"  # between cells; e-mail wraps long rows
CELLS = rf"((?:{GAP}{NUMBER}[sk]?(?![\w,.]| bit))*)"
FIELDS = rf"((?::{NUMBER})+)"
HMAC = r"hmac\([\w-]{1,20}\)"
BULK = rf"(?<![\w-])((?:id-)?aes-?(?:128|256)[- ](?:cbc|gcm)|sha(?:2?-)?(?:1|256|512)|{HMAC}|evp)"
CURVE = r"ecdsa ?\(nistp256\)|ecdh ?\((?:nistp256|x25519)\)|eddsa ?\(ed25519\)"
CLASSIC = rf"\b(rsa \d{{3,4}} bits?|{CURVE})"
ANY_ROW = r"(?m)^[^\w\n]*(\w[\w ()/-]{0,60}) \d+\.(?:\d\dk|\d{4,6}(s))\b"
MR_TABLES = {"2": "rsa", "3": "dsa", "4": "ecdsa", "5": "ecdh", "6": "eddsa", "8": "ffdh"}
# A line that cannot stand between the rows of a run: it has words, but no figure and no heading.
OTHER_TEXT = (
    r"(?m)^(?!.*(?:\d\.\d|\+[fh]|/s\b|\bbytes\b))"
    r"(?=.*\b(?!(?:type|sign|verify|op|processed)\b)[a-z]{2})"
)

# Blogs and word processors replace hyphens, and add characters without a width.
TYPOGRAPHY = str.maketrans("‐‑‒–—―−﹣－", "-" * 9, "\u00ad\u200b\u200c\u200d\u2060\ufeff")


class Rank(IntEnum):
    """Of several timings of an operation, those of the highest rank count."""

    WITHOUT_EVP = 0  # AES before OpenSSL 3 then leaves the processor's AES instructions unused
    PARTIAL = 1  # a progress line, or a related operation
    SUM = 2  # of -multi; a shortened output may not show all of its processes
    PROCESS = 3  # one of -multi
    RESULT = 4


OF_MULTI = "the costs are those of one process of -multi, and too high if processes shared a core"
CAVEATS = {
    Rank.WITHOUT_EVP: "AES was measured without -evp, so without AES instructions",
    Rank.SUM: OF_MULTI,
    Rank.PROCESS: OF_MULTI,
}


@dataclass
class Timing:
    """The mean time of an operation on one core."""

    seconds: dict[int, float]  # by block size [B]; only 0 for a public-key operation
    line: int
    rank: Rank


@dataclass
class SpeedOutput:
    """What a text says about one machine."""

    timings: dict[Operation, Timing]
    library: str  # such as "OpenSSL 3.0.19"; empty if it is not stated
    warnings: list[str]
    ignored: list[Row]  # the results that gave no timing


def list_rows(rows: list[Row]) -> str:
    """Return the names of the first few rows."""
    most = 4
    names = list(dict.fromkeys(row.name for row in rows))
    if len(names) > most:
        return listed([*names[: most - 1], f"{len(names) - most + 1} more"])
    return listed(names)


def read_file(path: Path) -> SpeedOutput:
    """Return the timings in a file. @throws Mismatch, OSError"""
    with path.open("rb") as file:
        content = file.read(LARGEST_FILE + 1)
    if len(content) > LARGEST_FILE:
        raise Mismatch(f"at most {LARGEST_FILE >> 20} MB", "more", file=str(path), is_quoted=False)
    return read(decode(content), str(path))


def read(text: str, file: str) -> SpeedOutput:
    """Return the timings in a text. @throws Mismatch if there are none, or a row is damaged"""
    text = re.sub(r"\r{0,2}\n|\r", "\n", text)
    text = re.sub(r"(?m)(?<=[^`\s] )`[ \t]*$", "^", text)  # continues a line in PowerShell
    lines = [
        html.unescape(line).translate(TYPOGRAPHY) for line in MARKUP.sub(" ", text).split("\n")
    ]
    plain = "\n".join(" ".join(line.lower().split()) for line in lines)
    plain = re.sub(r"(?<=\d)[,'’](?=\d{3}(?:[,'’]\d{3}){0,3}\.\d)", "", plain)  # in 1,234.5
    return _Reader(file).read(plain)


class _Reader:
    def __init__(self, file: str):
        self._file = file
        self._runs = Runs(file)
        self._rows: list[Row] = []
        self._library = ""
        self._timings: dict[Operation, list[Timing]] = {}
        self._warnings: dict[str, int] = {}  # with the first line that each applies to

    def read(self, text: str) -> SpeedOutput:
        took = rf"[^:\n]{{0,40}}? in ({NUMBER})s"
        readers: dict[str, Callable[..., None]] = {
            rf"{COMMAND}((?:{CONTINUATION}|.){{0,4096}})": self._runs.read_command,
            MULTI: self._runs.read_multi,
            r"\bfor (\w+) in ([^;\n]{1,1000});": self._runs.read_loop,
            OTHER_TEXT: self._runs.read_other_text,
            ANY_ROW: self._read_any_row,
            r"\+f([2-68]?):\d+:([^:\n]{1,40}):": self._read_any_mr_row,
            r"\d\.(?:\d\dk|\d{4,6}s)\b": self._runs.read_cell,
            r"\bdoing \S+ (?:\S+ ){0,6}for \d|\+dtp?:|built on:": self._runs.begin_run,
            r"\b(openssl|libressl|(?<!\w )version:) (\d\.\d{1,2}\.\d{1,2}[a-z]{0,2})\b"
            r"(?= \d+ \w{3} \d{4}|.{0,40}\s+\W{0,9}built on)": self._read_version,
            r"(?m)^\W{0,9}(version:) (3\.\d{1,2}\.\d{1,2}) ?$": self._read_version,
            r"(?:forked child|got: \S+ from) (\d{1,4})": self._runs.read_child,
            r"\+(?:dt|f:\d+):(?!evp)([^:\n]{1,40}):": self._read_algorithm,
            rf"\btype((?:\s{COUNT} ?bytes)+)": self._read_blocks,
            rf"\+h((?::{COUNT})+)": self._read_mr_blocks,
            rf"{BULK}(?= [\d.,]+k\b| \d+\.\d\d \d){CELLS}": self._read_bulk_row,
            rf"(?:{CLASSIC}|{NAMED})(?= \d+[.,]\d{{4}}){CELLS}": self._read_key_row,
            rf"(got: )?\+f:\d+:{BULK}{FIELDS}": self._read_mr_bulk,
            rf"(got: )?\+f(2:\d+:\d{{3,4}}|[45]:3:256|5:\d+:253|6:\d+:253:ed25519){FIELDS}": (
                self._read_mr_keys
            ),
            rf"\+r(1[5-9]|20):({COUNT}):{NAMED}:({NUMBER})": self._read_mr_named,
            rf"doing {BULK}(?: ops)? for ({COUNT})s on ({COUNT}) size blocks: ({COUNT}) {took}": (
                self._read_bulk_progress
            ),
            rf": ({COUNT}) (\d{{3,4}}) bits? (private|public) rsa{took}": self._read_rsa_progress,
        }
        matches = [match for pattern in readers for match in re.finditer(pattern, text)]
        position = 0
        for match in sorted(matches, key=lambda match: match.start()):
            self._runs.line += text.count("\n", position, match.start())
            position = match.start()
            readers[match.re.pattern](*match.groups(""))
        self._runs.finish()
        used_lines = {timing.line for timings in self._timings.values() for timing in timings}
        ignored = [row for row in self._rows if row.line not in used_lines]
        if not self._timings:
            algorithms = (
                "RSA up to 4096 bits, P-256, X25519, Ed25519, AES-CBC/GCM, SHA-1/256/512 or "
                "HMAC-SHA-256"
            )
            expected = f"results of 'openssl speed' for {algorithms}"
            hint = "run 'openssl speed rsa2048 ecdsap256'"
            found = f"only {list_rows(ignored)}" if ignored else "none"
            raise Mismatch(expected, found, hint=hint, file=self._file, is_quoted=False)
        timings = self._choose()
        warnings = [f"{self._file}:{line}: {text}" for text, line in self._warnings.items()]
        return SpeedOutput(timings, self._library, warnings, ignored)

    def _read_any_row(self, name: str, has_seconds: str) -> None:
        self._rows.append(Row(name, self._runs.line, bool(has_seconds)))

    def _read_any_mr_row(self, table: str, name_or_bits: str) -> None:
        name = f"{MR_TABLES[table]} {name_or_bits} bits" if table else name_or_bits
        self._rows.append(Row(name, self._runs.line, bool(table)))

    def _read_version(self, product: str, version: str) -> None:
        self._runs.begin_run()
        self._library = f"{'LibreSSL' if product == 'libressl' else 'OpenSSL'} {version}"

    def _read_algorithm(self, name: str) -> None:
        self._runs.current.algorithm = name

    def _read_blocks(self, sizes: str) -> None:
        self._runs.current.blocks = [int(size) for size in re.findall(COUNT, sizes)]

    def _read_mr_blocks(self, sizes: str) -> None:
        self._runs.begin_run()
        self._read_blocks(sizes)

    def _read_bulk_row(self, name: str, row: str) -> None:
        rates = []
        for cell in re.findall(rf"{NUMBER}k?", row):
            if cell.endswith("k"):
                rates.append(1000 * float(cell[:-1]))
            elif re.fullmatch(r"\d+\.\d\d", cell) and float(cell) <= LARGEST_WITHOUT_K:
                rates.append(float(cell))
            else:
                raise self._refuse("a throughput such as 12345.67k", cell)
        self._add_throughputs(name, rates, is_of_child=False)

    def _read_mr_bulk(self, of_child: str, name: str, fields: str) -> None:
        rates = [float(rate) for rate in fields.split(":")[1:]]
        self._add_throughputs(name, rates, bool(of_child))

    def _read_bulk_progress(self, name: str, wall: str, block: str, count: str, cpu: str) -> None:
        if float(cpu) < float(wall) / 2:
            self._warn(
                "most of the time was not counted as OpenSSL's; if a crypto engine did the work, "
                "the costs are too low: measure with -elapsed"
            )
        if operation := self._name_bulk(name):
            seconds = {int(block): float(cpu) * _invert(float(count))}
            earlier = self._timings.get(operation)
            if (
                earlier
                and earlier[-1].rank <= Rank.PARTIAL
                and max(earlier[-1].seconds) < int(block)
            ):
                first = earlier.pop().seconds  # the same run goes on
                seconds[min(first)] = first[min(first)]
            self._add(operation, seconds, Rank.WITHOUT_EVP if " " in name else Rank.PARTIAL)

    def _read_rsa_progress(self, count: str, bits: str, key: str, cpu: str) -> None:
        name = "rsa-oaep-decrypt" if key == "private" else "rsa-oaep-encrypt"
        self._add(Operation(name, int(bits)), {0: float(cpu) * _invert(float(count))}, Rank.PARTIAL)

    def _read_key_row(self, classic: str, named: str, row: str) -> None:
        """Read the times [s] of some operations, followed by their rates [1/s]."""
        cells = re.findall(NUMBER, row)
        columns = _name_columns(classic or named, max(row.count("s"), len(cells) // 2))
        if len(cells) < 2 * len(columns):
            raise self._refuse(f"{2 * len(columns)} numbers in the row", classic + named + row)
        processes, rank = self._begin_result(classic or named, is_public_key=True)
        times = [self._combine(*pair) for pair in zip(cells[: len(columns)], cells[len(columns) :])]
        if named.startswith("rsa"):  # the tables of KEMs and signatures differ in their order
            times[1:] = sorted(times[1:])
            rank = Rank.PARTIAL
        for operation, time in zip(columns, times):
            self._add(operation, {0: time * processes}, rank)

    def _read_mr_keys(self, of_child: str, kind: str, fields: str) -> None:
        values = [float(value) for value in fields.split(":")[1:]]
        table, _, bits = kind.split(":")[:3]
        curve = "x25519" if bits == "253" else "nistp256"
        name = {"2": f"rsa {bits} bits", "4": "ecdsa", "5": f"ecdh ({curve})", "6": "eddsa"}[table]
        columns = _name_columns(name, len(values))
        if len(values) < len(columns):
            raise self._refuse(f"{len(columns)} rates", f"+F{kind}{fields}")
        # OpenSSL 1.0 prints times. No verification or key agreement takes a second.
        are_times = 0 < values[0 if table == "5" else 1] < 1
        processes, rank = self._begin_result(name, is_public_key=True, is_of_child=bool(of_child))
        for operation, value in zip(columns, values):
            time = value if are_times else _invert(value)
            self._add(operation, {0: time * processes}, rank)

    def _read_mr_named(self, kind: str, count: str, name: str, cpu: str) -> None:
        """Read a progress line, because the results +F9 and +F10 do not name their algorithm."""
        column = int(kind) % 3
        if column == 0 or not name.startswith("rsa"):
            time = float(cpu) * _invert(float(count))
            self._add(_name_columns(name, 3)[column], {0: time}, Rank.PARTIAL)

    def _combine(self, time: str, rate: str) -> float:
        """Return the time [s] from whichever of two rounded cells has more significant digits."""
        seconds, inverse = float(time), _invert(float(rate))
        steps = [10.0 ** -len(cell.partition(".")[2]) for cell in (time, rate)]
        time_error, rate_error = steps[0], steps[1] * inverse**2
        if abs(seconds - inverse) > time_error + rate_error + TOLERANCE * seconds:
            raise self._refuse(f"a rate that matches the time {time}s", rate)
        return seconds if time_error < rate_error else inverse

    def _begin_result(
        self, name: str, is_public_key: bool, is_of_child: bool = False
    ) -> tuple[int, Rank]:
        """Return the number of processes whose sum a result is, and its rank."""
        if is_of_child:
            return 1, Rank.PROCESS
        processes = self._runs.count_processes(Row(name, self._runs.line, is_public_key))
        return (processes, Rank.SUM) if processes else (1, Rank.RESULT)

    def _name_bulk(self, name: str) -> Operation | None:
        chosen = self._runs.current.option("evp")
        if name == "evp":
            name = chosen or self._runs.current.algorithm
        if name == "evp" or not re.fullmatch(BULK, name):
            return None
        if name.startswith("hmac"):
            # The total of -multi has the name of the default digest, whichever was measured.
            name = (
                self._runs.current.algorithm
                if self._runs.current.algorithm.startswith("hmac")
                else name
            )
            digest = self._runs.current.option("hmac") or name[5:-1]
            return Operation("hmac-sha-256") if re.fullmatch(r"sha(2?-)?256", digest) else None
        if name.startswith("sha"):
            return Operation(f"sha-{re.sub(r'^sha(2?-)?', '', name)}")
        is_chosen = not chosen or not re.fullmatch(BULK, chosen) or name[-7:] == chosen[-7:]
        decrypts = is_chosen and self._runs.current.option("decrypt") is not None
        return Operation(f"aes-{name[-7:-4]}-{name[-3:]}-{'decrypt' if decrypts else 'encrypt'}")

    def _add_throughputs(self, name: str, rates: list[float], is_of_child: bool) -> None:
        size = self._runs.current.option("bytes") or ""
        implied = [int(size)] if size.isdecimal() else DEFAULT_BLOCKS[: max(5, len(rates))]
        blocks = self._runs.current.blocks or implied
        if 0 in blocks or len(set(blocks)) < len(blocks):
            raise self._refuse("different block sizes above 0", " ".join(map(str, blocks)))
        if len(rates) != len(blocks):
            expected = f"a throughput of {name} for each of {len(blocks)} block sizes"
            raise Mismatch(
                expected, str(len(rates)), file=self._file, line=self._runs.line, is_quoted=False
            )
        processes, rank = self._begin_result(name, is_public_key=False, is_of_child=is_of_child)
        seconds = {block: processes * block * _invert(rate) for block, rate in zip(blocks, rates)}
        self._add(self._name_bulk(name), seconds, Rank.WITHOUT_EVP if " " in name else rank)

    def _add(self, operation: Operation | None, seconds: dict[int, float], rank: Rank) -> None:
        # A failed or disabled algorithm has the rate 0.
        seconds = {block: time for block, time in seconds.items() if 0 < time < math.inf}
        if operation and seconds and (operation.bits in RSA_BITS or "rsa" not in operation.name):
            self._timings.setdefault(operation, []).append(Timing(seconds, self._runs.line, rank))

    def _choose(self) -> dict[Operation, Timing]:
        """Return the last timing of the highest rank for each operation."""
        chosen = {}
        conflicts = []
        for operation, timings in self._timings.items():
            rank = max(timing.rank for timing in timings)
            best = [timing for timing in timings if timing.rank is rank]
            last = chosen[operation] = best[-1]
            by_block = {
                block: [timing.seconds[block] for timing in best if block in timing.seconds]
                for block in (min(last.seconds), max(last.seconds))
            }
            times = by_block[max(by_block)]
            # Key generation is a random search, of which a run has few samples.
            if rank is Rank.PROCESS or operation.name == "rsa-keygen":
                last.seconds = {block: statistics.fmean(by_block[block]) for block in by_block}
            elif rank is not Rank.PARTIAL and max(times) > (1 + TOLERANCE) * min(times):
                conflicts.append(operation)
            if rank in CAVEATS:
                self._warn(CAVEATS[rank], last.line)
        if conflicts:
            self._warn(
                f"the last of differing results is used for {list_operations(conflicts)}; "
                "keep only one machine's output in the file",
                chosen[conflicts[0]].line,
            )
        return chosen

    def _warn(self, text: str, line: int = 0) -> None:
        self._warnings.setdefault(text, line or self._runs.line)

    def _refuse(self, expected: str, value: str) -> Mismatch:
        return Mismatch(
            expected, shortened(value.strip(), 60), file=self._file, line=self._runs.line
        )


def _invert(rate: float) -> float:
    return 1 / rate if rate else math.inf


def _name_columns(row: str, count: int) -> list[Operation | None]:
    """Return the operation that each time in a row stands for, or None if a profile has none."""
    size = re.sub(r"\D", "", row)
    if row.startswith("rsa"):
        public = Operation("rsa-oaep-encrypt", int(size))
        private = Operation("rsa-oaep-decrypt", int(size))
        if "bit" not in row:
            return [Operation("rsa-keygen", int(size)), public, private]
        return [None, None, public, private] if count >= 4 else [private, public]
    if row in ("ecp-256", "x25519"):  # as KEMs
        return [Operation("x25519-keygen" if row == "x25519" else "ecdsa-p256-keygen"), None, None]
    if "kem" in row:
        return [Operation(f"ml-kem-{size}-{step}") for step in ("keygen", "encaps", "decaps")]
    if row.startswith("ml"):
        return [None, Operation(f"ml-dsa-{size}-sign"), Operation(f"ml-dsa-{size}-verify")]
    if row.startswith("eddsa"):
        return [Operation("ed25519-sign"), Operation("ed25519-verify")]
    if row.startswith("ecdsa"):
        return [Operation("ecdsa-p256-sign"), Operation("ecdsa-p256-verify")]
    # `openssl speed` checks the peer's key only once. On P-256 that check is a further
    # multiplication, which ecdh-p256-derive includes. An X25519 key needs none (RFC 7748).
    return [Operation("x25519-derive" if "x25519" in row else "ec-p256-multiply")]
