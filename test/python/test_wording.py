# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The manual, help texts and messages use the standard terms of the field, which readers know and
search for.
"""

import argparse
import ast
import inspect
import re
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli

ROOT = Path(__file__).resolve().parents[2]
# A paraphrase, as a regular expression, and what to write instead.
GLOSSARY = {
    r"(has|have) go wrong": "faults",
    r"good ends?": "failures, successes",
    r"went through": "succeeded",
    r"endlessly late": "counted as infinite latency",
    r"fullest|how full": "busiest, utilization",
    r"lasting (session|key|connection)s?": "persistent",
    r"(its|their|the|of|no) patience": "timeout",
    r"goes before": "overrides",
    r"lets? (them|(the )?results) go": "deletes",
    r"beside": "compared with, in addition to, next to",
    r"conditions? (holds?|held)": "is met",
    r"whole messages|by packets|messages as a whole": "at message level, at packet level",
    r"parts? of your own": "plug-in",
    r"parts of (a|the) latency": "stages",
    r"whom it hit": "affected nodes",
    r"mend(s|ed)?": "fix",
    r"anew": "again",
    r"(greatest|least) value": "maximum, minimum",
    r"under way": "pending, in flight",
    r"(is|are) given up": "times out, is abandoned",
    r"mates": "peers of the same organization",
    r"what (JSON|YAML) can say": "JSON-serializable",
    r"for good": "permanently",
    r"core-time": "CPU time",
    # An error of Fabric's has "organisation(s)".
    r"organis(ation|ational)s?(?!\(s\))": "organization",
    r"nothing worked": "no operation succeeded",
    r"expected a text|list of texts": "string",
    r"goes on (from there|with the)": "resume, continue",
}
# Strings that programs may rely on: cells of result tables, and the detail of events.
DATA = {
    "analysis/iotledger/reproduce/fabric_rules.py",
    "connected anew",
    "2000 beside 10 connections",
    "delivers blocks with a changed transaction, signed anew",
    "block size beside its envelopes",
    " under way",
}
CPP_TOKEN = re.compile(
    r"""//[^\n]*|/\*.*?\*/|'(?:\\.|[^'\\\n])'|((?:"(?:\\.|[^"\\\n])*"\s*)+)""", re.DOTALL
)


def paraphrases(text):
    """The paraphrases in a text, each with its standard term. Code and the names of keys and flags
    do not count.
    """
    prose = " ".join(re.sub(r"``.+?``|`[^`<\n]+`(?!_)", "CODE", text).split())
    return [
        f"'{found[0]}': write {term}"
        for pattern, term in GLOSSARY.items()
        for found in re.finditer(rf"(?<![\w.-])(?:{pattern})\b", prose, re.IGNORECASE)
    ]


def pages():
    """parameters.rst and tables.rst have the help of all keys, faults, columns and events."""
    for path in (*sorted(ROOT.glob("*.md")), *sorted((ROOT / "doc").glob("*.rst"))):
        yield path.name, path.read_text(encoding="utf-8")


def commands():
    parser = cli.make_parser()
    yield "--help", parser.format_help()
    [subparsers] = [
        action for action in parser._actions if isinstance(action, argparse._SubParsersAction)
    ]
    for name, command in subparsers.choices.items():
        yield f"{name} --help", command.format_help()


def docstrings():
    yield "iotledger", il.__doc__
    for name in il.__all__:
        thing = getattr(il, name)
        yield name, inspect.getdoc(thing)
        for owner in getattr(thing, "__mro__", ()):
            for called, member in vars(owner).items():
                if owner.__module__.startswith("iotledger") and (
                    called.endswith("__") or not called.startswith("_")
                ):
                    yield f"{name}.{called}", inspect.getdoc(member) or ""


def strings_in(path):
    """The string literals of a source file, without docstrings. Adjacent literals count as one."""
    text = path.read_text(encoding="utf-8")
    if path.suffix != ".py":
        return [
            "".join(re.findall(r'"((?:\\.|[^"\\])*)"', found))
            for found in CPP_TOKEN.findall(text)
            if found
        ]
    nodes = list(ast.walk(ast.parse(text)))
    docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    return [
        node.value
        for node in nodes
        if isinstance(node, ast.Constant)
        and isinstance(node.value, str)
        and id(node) not in docstrings
    ]


def messages():
    """Errors, warnings, what commands print, the report's texts, and the help of attributes."""
    for top in ("analysis", "bench/benchmarks", "bindings", "helper", "model", "utils"):
        for path in sorted((ROOT / top).rglob("*.*")):
            name = str(path.relative_to(ROOT))
            if path.suffix in (".py", ".cc", ".h") and name not in DATA:
                yield name, " | ".join(
                    text for text in strings_in(path) if " " in text.strip() and text not in DATA
                )


def test_strings_are_found_across_lines_but_not_in_comments(tmp_path):
    (tmp_path / "a.cc").write_text('// "no"\nFail(\'"\', "made "\n     "anew"); /* "no" */')
    (tmp_path / "a.py").write_text('"""No."""\nfail("made "  # "no"\n     "anew")')

    assert strings_in(tmp_path / "a.cc") == strings_in(tmp_path / "a.py") == ["made anew"]


def test_paraphrases_are_found_across_lines_but_not_in_code_or_names():
    assert paraphrases("The Fullest core keeps a lasting\n    session.") == [
        "'Fullest': write busiest, utilization",
        "'lasting session': write persistent",
    ]
    assert (
        paraphrases(
            "Besides ``a lasting session``, we recommend --least VALUE and traffic.patience."
        )
        == []
    )


@pytest.mark.parametrize("texts", [pages, commands, docstrings, messages])
def test_no_text_has_a_paraphrase_of_the_glossary(texts):
    read = dict(texts())

    assert len(read) > 5
    assert [
        f"{place}: {found}" for place, text in read.items() for found in paraphrases(text)
    ] == []
