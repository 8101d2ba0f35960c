# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Decides which run of `openssl speed` printed a result, and whether that is a sum of -multi."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass, field

from .._base.refusals import Mismatch
from .._base.text import shortened

MOST_UNANSWERED = 100  # commands in a list above their outputs

# The patterns match lowercase text with single spaces.
NAMED = r"(?<![\w-])(rsa\d{3,4}|ecp-256|x25519|ml-?kem-?(?:512|768|1024)|ml-?dsa-?(?:44|65|87))"
CONTINUATION = r"[\\^]\n+(?:> ?|more\? )*"  # of a line in sh or cmd.exe, with the next prompt
PROGRAM = rf"openssl[\w.\"'}})-]{{0,12}}(?: | ?> ?| {CONTINUATION})"  # or OpenSSL's own prompt
COMMAND = rf"(?:{PROGRAM}speed\b|(?<![\w-])speed(?= --?[a-z]))"  # options show it with any program
WRAPPED_MULTI = rf"(?:\n|{CONTINUATION})?".join("multi")  # a terminal breaks a line anywhere
MULTI = rf"(?<![a-z@/]){WRAPPED_MULTI}(?![a-z]|[-_./][a-z])"  # not in multi-core, or in a path
OPTION = r"(?<![\w-])--?"
VALUE = r"[ =\\]*[\"'“‘]?([\w-]{0,40})"
# The words of a command that select algorithms, as _simplify writes them.
ALGORITHM = (
    r"evp|[hc]mac|ghash|rand|whirlpool|(?:kem|signature)algorithms|ecd(?:sa|h)\w*|eddsa"
    r"|(?:rsa|dsa|ffdh|aes|sha|mdc?|rmd|rc|ed|ecp|x|mlkem|mldsa|camellia)\d\w*"
    r"|rsa|dsa|ffdh|aes|sha|camellia|(?:des|idea|seed|bf|blowfish|cast)(?:cbc|ede3)?"
)


@dataclass
class Row:
    """A result of any algorithm, even of one that no profile has."""

    name: str
    line: int
    is_public_key: bool


@dataclass
class Run:
    """What is known of one run of `openssl speed`."""

    arguments: str = ""
    line: int = 0  # of its command; 0 if it has none
    is_repeated: bool = False  # by a loop
    follows_multi: int = 0  # the line of an earlier -multi that may apply to this run too
    blocks: list[int] = field(default_factory=list)  # [B]
    children: int = 0  # of -multi, as far as the output shows them
    algorithm: str = ""  # the latest that -multi has named; its totals may say only "evp"
    has_results: bool = False
    has_output: bool = False  # of any kind
    is_interrupted: bool = False  # whether other text has followed a result
    selection: str = ""  # its arguments, with the values of a loop and without that of -multi
    first_child_line: int = 0
    sums: _Sums | None = None  # from its first result on, if it has several processes

    def option(self, name: str) -> str | None:
        """Return the word after an option, or None if the command does not have the option."""
        values = re.findall(rf"{OPTION}{name}(?![a-z]){VALUE}", self.arguments)
        return str(values[-1]) if values else None


class _Sums:
    """Decides which of the rows below a -multi are certainly sums of its processes."""

    def __init__(self, run: Run, unanswered: list[Run]):
        """@param unanswered the commands before and behind the run's own that have no output"""
        multi = run.option("multi")
        self._run = run
        self._words: list[str] = []  # of the commands with this -multi
        self._rival_words: list[str] = []  # of the others
        for command in (run, *unanswered):
            words = [_simplify(word) for word in re.findall(r"[\w$%./-]+", command.selection)]
            if multi is not None and command.option("multi") == multi:
                self._words += words
            elif not run.children and command.line < run.line:
                self._rival_words += words
        has_variable = any(word.startswith(("$", "%")) for word in self._words)
        has_algorithm = any(re.fullmatch(ALGORITHM, word) for word in self._words)
        self._names_all = has_algorithm and not has_variable
        self._rows: Counter[str] = Counter()
        self._has_public_key = False

    def admit(self, row: Row) -> bool:
        """Count a row, and return whether the run has printed it."""
        selectors = _name_selectors(row.name)
        requests = sum(word in selectors for word in self._words)
        if self._run.children and not self._run.has_results and not requests:
            self._names_all = False  # the processes are those of another command
        self._rows[row.name] += 1
        self._has_public_key |= row.is_public_key
        if selectors.intersection(self._rival_words) or (self._names_all and not requests):
            return False
        if self._run.is_repeated:
            return bool(requests) or not self._run.is_interrupted
        tables = 2 if re.fullmatch(r"rsa\d+", row.name) else 1  # as a KEM and as a signature
        if self._rows[row.name] > tables * max(requests, 1):
            return False
        is_in_order = row.is_public_key or not self._has_public_key
        return bool(requests) or (is_in_order and not self._run.is_interrupted)


class Runs:
    """Follows the commands and outputs of a text, which it is told of in their order."""

    def __init__(self, file: str):
        self._file = file
        self.line = 1  # that is being read
        self.current = Run()
        self._next_runs: list[Run] = []  # of the same command line
        self._options_ahead = 0  # how often that line still has the option -multi
        self._loose_multis: list[int] = []  # lines with a `multi` that may apply to any result
        self._result_line = 0  # of the latest result
        self._has_doubtful_result = False  # whether such a `multi` could change a result
        self._unanswered: list[Run] = []  # the commands without output directly before this one
        self._loop = (0, "", "")  # the line, variable and values of the latest `for`
        self._stray_result: Mismatch | None = None  # the first that may not be of its -multi

    def read_command(self, rest: str) -> None:
        """Handle a command line, from behind its first `openssl speed`."""
        rest = re.sub(CONTINUATION, " ", rest)
        commands = re.split(COMMAND, rest)
        runs = [Run(re.split(r";|&&| #", command)[0], self.line) for command in commands]
        runs[-1].is_repeated = len(runs) == 1 and bool(re.search(r"; ?done\b", rest))
        loop_line, variable, values = self._loop
        for run in runs:
            run.selection = re.sub(rf"{OPTION}multi[ =]*\S*", "", run.arguments)
            if loop_line == self.line:
                run.selection = re.sub(rf"\$\{{?{variable}\b", lambda _: values, run.selection)
        if self.current.has_output or self.current.has_results:
            self._unanswered = []
        else:
            self._unanswered = [
                *self._unanswered[-MOST_UNANSWERED:],
                self.current,
                *self._next_runs,
            ]
        self._end_command(runs[0])
        self.current, *self._next_runs = runs
        self._options_ahead = sum(len(re.findall(OPTION + MULTI, run.arguments)) for run in runs)

    def _end_command(self, following: Run) -> None:
        """Note each -multi that has no results, unless the next command repeats it."""
        for run in (self.current, *self._next_runs):
            if not run.has_results and run.option("multi") not in (None, following.option("multi")):
                self._loose_multis.append(run.line)

    def read_multi(self) -> None:
        """Handle the word `multi`, in a command or elsewhere."""
        if self._options_ahead:
            self._options_ahead -= 1
        else:
            self._loose_multis.append(self.line)

    def read_loop(self, variable: str, values: str) -> None:
        """Handle the head of a shell's `for` loop."""
        self._loop = (self.line, variable, values)

    def read_other_text(self) -> None:
        """Handle a line that cannot stand between the rows of a run."""
        self.current.is_interrupted = self.current.has_results

    def read_cell(self) -> None:
        """Handle a result of any algorithm, even of one that no profile has."""
        self.current.has_results = True
        self._result_line = self.line

    def begin_run(self) -> None:
        """Handle text that precedes a run's results."""
        ended = self.current
        if ended.has_results:
            self._unanswered = []
            if self._next_runs:
                self.current = self._next_runs.pop(0)
            elif ended.is_repeated:
                self.current = Run(ended.arguments, ended.line, is_repeated=True)
                self.current.selection = ended.selection
            else:
                self.current = Run()
                # The command may have run again, unless it shows its processes each time.
                if ended.option("multi") is not None and not ended.children:
                    self.current.follows_multi = ended.line
        self.current.has_output = True

    def read_child(self, number: str) -> None:
        """Handle a line that names a process of -multi."""
        self.begin_run()
        self.current.children = max(self.current.children, int(number) + 1)
        self.current.first_child_line = self.current.first_child_line or self.line
        # This output explains the word since the latest result.
        while self._loose_multis and self._loose_multis[-1] > self._result_line:
            self._loose_multis.pop()

    def count_processes(self, row: Row) -> int:
        """Handle a result, and return of how many processes it is the sum; 0 without -multi."""
        multi = self.current.option("multi")
        processes = max(self.current.children, int(multi) if multi and multi.isdecimal() else 0)
        if multi is not None and not processes:
            raise Mismatch(
                "the number of processes after -multi",
                shortened(self.current.arguments.strip(), 60),
                hint="write the number in, as in '-multi 4'",
                file=self._file,
                line=self.current.line,
            )
        if processes:
            self._check_sum(row)
        self.read_cell()
        if processes:
            if not self.current.children and self._loose_multis:
                self._has_doubtful_result |= self._loose_multis[-1] > self.current.line
            return processes
        self._has_doubtful_result = True
        if self.current.follows_multi:
            self._loose_multis.append(self.current.follows_multi)
        return 0

    def _check_sum(self, row: Row) -> None:
        run = self.current
        run.sums = run.sums or _Sums(run, [*self._unanswered, *self._next_runs])
        if run.sums.admit(row) or self._stray_result:
            return
        start = run.first_child_line if run.option("multi") is None else run.line
        self._stray_result = Mismatch(
            f"a result of the run with -multi in line {start}",
            f"one for {row.name} that may be of another run",
            hint="write its own command directly above each output",
            file=self._file,
            line=row.line,
            is_quoted=False,
        )

    def finish(self) -> None:
        """Handle the text's end. @throws Mismatch if it is unclear whether a result is a sum"""
        self._end_command(Run())
        if self._loose_multis and self._has_doubtful_result:
            raise Mismatch(
                "each result directly below its command, because the text has 'multi'",
                "a result that may be the sum of several processes",
                hint="write its command above each output, as in 'openssl speed -multi 4 rsa2048', "
                "and delete any other 'multi'",
                file=self._file,
                line=min(self._loose_multis),
                is_quoted=False,
            )
        if self._stray_result:
            raise self._stray_result


def _simplify(word: str) -> str:
    """Return one spelling for the names of an algorithm, such as sha256 for sha2-256."""
    return re.sub(r"^id-|(?<=^sha)2-|[ -]|\.$", "", word)


def _name_selectors(row: str) -> set[str]:
    """Return the words of a command, as _simplify writes them, that make it print a row."""
    name = _simplify(row)
    if name.startswith("hmac"):
        return {"hmac"}
    if name.startswith("sha"):
        return {name, "sha"}
    if name.startswith("aes"):
        return {name, name.removesuffix("cbc"), "aes"} if name.endswith("cbc") else {name}
    if name.startswith("ecdsa"):
        return {"ecdsap256", "ecdsa"}
    if name.startswith("ecdh"):
        return {"ecdhx25519" if "x25519" in name else "ecdhp256", "ecdh"}
    if name.startswith("eddsa"):
        return {"ed25519", "eddsa"}
    selectors = {re.sub("bits?$", "", name)}
    if name.startswith("rsa"):
        selectors.add("rsa")
    if re.fullmatch(NAMED, row):
        selectors |= {"kemalgorithms", "signaturealgorithms"}
    return selectors
