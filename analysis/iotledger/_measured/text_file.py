# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads a text file of any size in one pass, whatever its compression, encoding and newlines."""

from __future__ import annotations

import codecs
import gzip
import io
import itertools
import os
import re
import zlib
from contextlib import contextmanager
from pathlib import Path
from typing import Iterator, Sequence

from .._base.text import clipped, listed
from .._base.text_encoding import encoding_of

CHUNK = 2**20  # [B] that are read at a time, and by which the kind of a file is recognized
SAMPLE = 2**16  # characters by which text is told from binary data
MOST_BYTES = 4 * 2**30  # of text: about 16 million lines of a log, which take minutes to read
# A share of the characters of a text; random bytes have about a half, or a ninth in cp1252.
MOST_UNPRINTABLE = 0.2
MOST_NAMES = 8  # in a note
GZIP = b"\x1f\x8b"
ARCHIVES = {
    b"PK\x03\x04": "a zip archive or a workbook; unpack it, or save the sheet as CSV",
    b"\xfd7zXZ": "an xz archive; unpack it",
    b"\x28\xb5\x2f\xfd": "a zstd archive; unpack it",
    b"BZh91AY": "a bzip2 archive; unpack it",
    b"%PDF-": "a PDF document; copy its table into a text file",
    b"LPKSHHRH": "a binary journal; export it with journalctl --file",
}


class MeasurementError(ValueError):
    """A file that has no measurements, or cannot be read. The message is one line, and names the
    file and the cause.
    """


class TextFile:
    """An open file.

    `head` is its first megabyte. Once it has been read, `notes` says what was wrong with it.
    """

    def __init__(self, path: Path, stream: io.BufferedIOBase) -> None:
        """Reads the head. @throws MeasurementError if the file is empty or not text"""
        self.path = path
        self.notes: list[str] = []
        self._data = self._read(stream)
        # A log that was truncated while its writer ran begins with zeros, as many as it had bytes.
        first = next((data for data in self._data if data != bytes(CHUNK)), b"\0")
        for signature, kind in ARCHIVES.items():
            if first.startswith(signature):
                raise self.error(f"expected text or gzip, got {kind}")
        decoder = codecs.getincrementaldecoder(encoding_of(first))(errors="replace")
        self._decoder = io.IncrementalNewlineDecoder(decoder, translate=True)
        self.head = self._decoder.decode(first)
        if not self.head.strip():
            raise self.error(
                "the file is empty; a peer logs to standard error, so save its log with 2>&1"
            )
        if _is_binary(first):
            raise self.error("expected text, got binary data")

    def error(self, cause: str) -> MeasurementError:
        """Return the error to raise for this file."""
        return MeasurementError(f"{self.path}: {' '.join(cause.split())}")

    def chunks(self) -> Iterator[str]:
        """All the text, in pieces."""
        yield self.head
        yield from map(self._decoder.decode, self._data)
        yield self._decoder.decode(b"", final=True)

    def lines(self) -> Iterator[str]:
        """Yield all lines, each with its newline if it has one.

        Of a line longer than a megabyte, the middle is omitted. The no-break spaces of text from a
        web page become spaces.
        """
        rest = ""
        for chunk in self.chunks():
            text = chunk.replace("\0", "").replace("\N{NO-BREAK SPACE}", " ")
            lines = io.StringIO(rest + text).readlines()
            rest = lines.pop()[:CHUNK] if lines and not lines[-1].endswith("\n") else ""
            yield from lines
        if rest:
            yield rest

    def _read(self, stream: io.BufferedIOBase) -> Iterator[bytes]:
        data = bytearray()
        for size in itertools.count(CHUNK, CHUNK):
            try:
                while len(data) < CHUNK and (more := stream.read1(CHUNK - len(data))):
                    data += more
            except (EOFError, zlib.error, gzip.BadGzipFile) as error:
                if not isinstance(error, EOFError) or (size == CHUNK and not data):
                    raise self.error(f"the gzip file is damaged ({error})") from None
                self.notes.append("The gzip file is cut off, and was read up to that point.")
            if data and size > MOST_BYTES:
                raise _too_large(self.path)
            yield bytes(data)
            if len(data) < CHUNK:
                return
            data.clear()


@contextmanager
def opened(path: str | os.PathLike[str]) -> Iterator[TextFile]:
    """Opens a file or a pipe.

    @throws MeasurementError, also in place of an OSError while the file is read
    """
    path = Path(path)
    try:
        if path.is_dir():
            raise MeasurementError(
                f"{path}: expected a peer's log or a Caliper report, got a folder"
            )
        with path.open("rb") as stream:
            if os.fstat(stream.fileno()).st_size > MOST_BYTES:
                raise _too_large(path)
            is_compressed = stream.peek(2).startswith(GZIP)
            yield TextFile(path, gzip.GzipFile(fileobj=stream) if is_compressed else stream)
    except OSError as error:
        raise MeasurementError(f"{path}: {error.strerror or error}") from None


def list_some(names: Sequence[str]) -> str:
    """The first few of some names from a user's file, without control characters."""
    shown = [clipped("".join(filter(str.isprintable, name))) for name in names[:MOST_NAMES]]
    if len(names) > MOST_NAMES:
        shown.append(f"{len(names) - MOST_NAMES} more")
    return listed(shown)


def _too_large(path: Path) -> MeasurementError:
    return MeasurementError(
        f"{path}: the file is too large: expected at most {MOST_BYTES // 2**30} GB of text; "
        "keep only the time of the benchmark"
    )


def _is_binary(head: bytes) -> bool:
    """Return whether the start of a file is not text. Leading zeros do not count."""
    encoding = encoding_of(head).replace("cp1252", "utf-8")
    text = head.decode(encoding, errors="replace").lstrip("\0")[:SAMPLE]
    unprintable = re.findall("[\0-\x08\x0e-\x1a\x1c-\x1f\ufffd]", text)
    return len(unprintable) >= MOST_UNPRINTABLE * len(text)
