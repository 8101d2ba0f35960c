# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads a manual, and stores that of a release for test_released_manual.py.

test/released/store.sh calls this with the release's package: released_manual.py CHECKOUT ARCHIVE
"""

from __future__ import annotations

import contextlib
import inspect
import io
import json
import pkgutil
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import textwrap
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterator, Sequence

import iotledger as il
from iotledger._commands.common import read_scenario
from iotledger._commands.errors import BadInput
from iotledger._find.limit_key import Key
from iotledger._sensitivity.catalog import Catalog
from iotledger._sensitivity.variants import read_wishes
from test_doc_commands import OF_THE_SCRIPT, PARSER, commands_in, mistakes_in

# The first is for contributors, and the second lists old names.
NO_PROMISE = ("doc/architecture.rst", "doc/updates.rst")
# Generated from the product, as test_doc.py checks.
REFERENCES = ("doc/attributes.rst", "doc/parameters.rst", "doc/quantities.rst", "doc/tables.rst")
# These explain abbreviations, so the keys in their sentences are tried too.
ON_KEYS = ("doc/writing.rst", "doc/find.rst", "doc/sensitivity.rst")
RST_BLOCK = re.compile(
    r"(?m)^( *)(?:\.\. code-block:: (\w+)|(?! *\.\. ).*::)\n\n((?:\1 +.*\n|\n)+)"
)
KEY = re.compile(r"(?!il\.|limit\.|.*\.(csv|html|json|yaml|conf)$)[\w*\[\]]+(\.[\w*\[\]]+)+")
MARKDOWN_BLOCK = re.compile(r"(?s)()```(\w+)\n(.*?)```")

# The reader's own scenarios, which complete a part of a scenario or of a command.
OWN_SCENARIOS = {
    "own-traffic.yaml": """
        traffic: { duration: 10s, publishers: [{ count: 2 }, { count: 1 }] }
        faults:
          - { type: crash, node: broker, at: 1s, duration: 1s }
          - { type: crash, node: subscriber1, at: 3s, duration: 1s }""",
    "own-ledger.yaml": """
        fabric: { orderers: 5 }
        workload:
          rounds:
            - { label: create, operation: CreateAsset, txNumber: 5, rateControl: &rate
                { type: fixed-rate, opts: { tps: 5 } } }
            - { label: write, operation: CreateAsset, txNumber: 5, rateControl: *rate }""",
    "own-keys.yaml": "keyVerification: { devices: 4 }",
    "own-scheme.yaml": """
        authentication:
          parties: { sensor: 2, server: 1 }
          schemes: { ours: [{ from: sensor, compute: { sha-256: 2 }, to: server, size: 80B }] }""",
    "own-devices.yaml": 'devices: { meter: { program: "plant:meter" } }',
    "own-platform.yaml": "include: scenarios/platform.yaml",
    "own-plant.yaml": """
        include: own-ledger.yaml
        traffic: { publishers: [{ count: 2 }, { count: 1 }] }
        mqtt: { bridgedBrokers: 1 }""",
    "own-sites.yaml": """
        traffic: { duration: 20min, publishers: { count: 10 }, subscribers: { count: 2 } }
        network:
          topology:
            type: sites
            delays: 15ms
            sites: [{ name: Chicago, nodes: publisher* }, { name: Austin, nodes: "*" }]""",
}


@dataclass(frozen=True)
class Block:
    """A block of code. `file` is the name under which its introduction says to save it, if any."""

    language: str
    text: str
    file: str


@dataclass(frozen=True)
class Page:
    """A page of a manual, with its path below the checkout."""

    name: str
    text: str

    def list_blocks(self) -> list[Block]:
        """Return the blocks of code. One that names no language gets the one that it looks like."""
        blocks = []
        for found in (MARKDOWN_BLOCK if self.name.endswith(".md") else RST_BLOCK).finditer(
            self.text
        ):
            text = textwrap.dedent(found[3]).rstrip("\n") + "\n"
            introduction = self.text[: found.start()].rstrip().rpartition("\n\n")[2]
            saved = re.search(r"(?s)Save .* as\s+``(\w+\.py)``", introduction)
            language = found[2] or _guess_language(text)
            if not found[2] and language == "yaml":  # its parts are alternatives
                blocks += [Block(_guess_language(part), part, "") for part in text.split("\n\n")]
            else:
                blocks.append(Block(language, text, saved[1] if saved else ""))
        return blocks

    def list_code(self, language: str) -> list[str]:
        """Return the text of each block in a language."""
        return [block.text for block in self.list_blocks() if block.language == language]


def _guess_language(text: str) -> str:
    if re.search(r"\bil\.\w+[.(]", text):
        return "python"
    return "yaml" if re.match(r"[\w.]+:\s", text) else "text"


def list_literals(text: str) -> list[str]:
    """Return what the sentences and tables of a text set as code."""
    return [" ".join(literal.split()) for literal in re.findall(r"``([^`]+)``(?!`)", text)]


def read_pages(root: Path) -> dict[str, Page]:
    """Return the pages for users, by name."""
    paths = [root / "README.md", root / "scenarios" / "README.md", *root.glob("doc/*.rst")]
    names = sorted(str(path.relative_to(root)) for path in paths)
    return {
        name: Page(name, (root / name).read_text(encoding="utf-8"))
        for name in names
        if name not in NO_PROMISE
    }


def list_rows(page: Page) -> set[str]:
    """Return each heading of a reference page, and `HEADING: NAME` for each row of its tables."""
    rows = set()
    heading = ""
    for title, name in re.findall(r"(?m)^(.+)\n[-=~]{4,}$|^   \* - ``(.+)``$", page.text):
        heading = title or heading
        rows.add(f"{heading}: {name}" if name else heading)
    return rows


# Commands and scenarios


def find_mistakes(arguments: Sequence[str]) -> list[str]:
    """Return what the parser and `check` say against a command, in the current folder."""
    said = io.StringIO()
    try:
        with contextlib.redirect_stderr(said):
            return mistakes_in(arguments) or []
    except (SystemExit, BadInput) as error:
        return [said.getvalue() or str(error)]


def resolve_keys(arguments: Sequence[str]) -> list[str]:
    """Load a command's scenario, and return the full keys that it sets, sweeps, searches or varies.

    There are none if the reader has to write the scenario.

    Raises:
        ValueError: The scenario or a key is refused.
    """
    if arguments[0] not in ("check", "run", "find", "explore", "sensitivity"):
        return []
    options = PARSER.parse_args(arguments)
    name = str(options.scenario)
    if not (Path(name).is_file() or Path("scenarios", f"{name}.yaml").is_file()):
        return []
    scenario = il.Scenario(read_scenario(options))
    keys = [*scenario.core.overridden, *scenario.axes]
    if arguments[0] == "find":
        keys.append(Key.of(scenario, options.key).name)
    if arguments[0] == "sensitivity":
        catalog = Catalog(scenario)
        for key, values in read_wishes(options.vary).items():
            keys.append(catalog.named(key, values, catalog.defaults(False)).name)
    return keys


def _save_scenarios(page: Page) -> Iterator[list[str]]:
    """Save the page's blocks. Yield the files for each scenario: alone, and with each own one."""
    for block in page.list_blocks():
        if block.file:
            Path(block.file).write_text(block.text, encoding="utf-8")
    for number, text in enumerate(page.list_code("yaml"), 1):
        stem = f"{Path(page.name).stem}-{number}"
        texts = {f"{stem}.yaml": text}
        texts |= {f"{stem}-in-{base}": f"include: {base}\n{text}" for base in OWN_SCENARIOS}
        for name, whole in texts.items():
            Path(name).write_text(whole, encoding="utf-8")
        yield list(texts)


def _list_checks(files: Sequence[str]) -> list[list[str]]:
    """Return commands that load one of the files. Only `serve` needs no simulated load."""
    return [*(["check", file] for file in files), ["serve", files[0]]]


def _list_attempts(page: Page) -> Iterator[list[list[str]]]:
    """Yield the commands that may try each scenario, command, setting and key of a page."""
    saved = list(_save_scenarios(page))
    scenarios = [*(files[0] for files in saved), *OWN_SCENARIOS]
    for files in saved:
        yield _list_checks(files)
    for command, *words in commands_in(page.text):
        if command in OF_THE_SCRIPT:
            continue
        attempts = [[command, *words]]
        if words and re.fullmatch(r"\w+\.yaml", words[0]):  # the reader has saved or written it
            attempts[:0] = [[command, scenario, *words[1:]] for scenario in scenarios]
        yield attempts
    for text in [*list_literals(page.text), *page.list_code("text")]:
        if re.match(r"--(set|sweep|require) \S", text):
            yield [["run", scenario, *shlex.split(text)] for scenario in scenarios]
        elif setting := re.fullmatch(r"([\w.]+): (.+)", text):
            written = f"{setting[1]}={setting[2]}"
            yield [["run", scenario, "--set", written] for scenario in scenarios]
        elif page.name in ON_KEYS and KEY.fullmatch(text):
            yield [["find", scenario, text, "--while", "loss < 1%"] for scenario in scenarios]


def record_commands(pages: dict[str, Page]) -> dict[str, list[str]]:
    """Return the commands that try a manual in the current folder, each with its full keys.

    Prints what works in no attempt, such as a part of a profile or a command with a placeholder.
    """
    for name, text in OWN_SCENARIOS.items():
        Path(name).write_text(textwrap.dedent(text) + "\n", encoding="utf-8")
    shipped = sorted([*Path().glob("scenarios/*.yaml"), *Path().glob("examples/*/*.yaml")])
    everything = [_list_checks([str(path)]) for path in shipped]
    for page in pages.values():
        if page.name not in REFERENCES:
            everything += _list_attempts(page)
    recorded = {}
    for attempts in everything:
        for arguments in attempts:
            with contextlib.suppress(ValueError):
                if not find_mistakes(arguments):
                    recorded[shlex.join(arguments)] = resolve_keys(arguments)
                    break
        else:
            print("left out:", shlex.join(attempts[0]))
    used = {word for command in recorded for word in shlex.split(command)}
    for path in Path().glob("*-in-own-*.yaml"):
        if path.name not in used:
            path.unlink()
    return recorded


# Names


def list_flags() -> set[str]:
    """Return `COMMAND --FLAG` for each option. Those of `bench` are tried only in its commands."""
    (commands,) = [action.choices for action in PARSER._actions if action.choices]
    return {
        f"{command} {flag}"
        for command, parser in dict(commands).items()
        if command != "bench"
        for flag in parser._option_string_actions
    }


def find_classes() -> dict[str, type]:
    """Return the classes of the API. Users get two further ones from a result."""
    plant = {
        "network": {"fidelity": "message"},
        "traffic": {"duration": "20s", "publishers": {"count": 1}},
    }
    answer = il.run(plant).answer
    values = {name: getattr(il, name) for name in il.__all__}
    values |= {"Answer": type(answer), "Figure": type(answer.figures[0])}
    return {name: value for name, value in values.items() if isinstance(value, type)}


def list_members(of: type) -> set[str]:
    """Return the public attributes of a class, with those that only its instances have."""
    names = set(dir(of))
    for base in of.__mro__:
        names |= set(inspect.get_annotations(base))
        if inspect.isfunction(base.__init__):
            with contextlib.suppress(OSError):  # a dataclass has generated it
                names |= set(re.findall(r"self\.(\w+) ?[:=]", inspect.getsource(base.__init__)))
    return {name for name in names if not name.startswith("_")}


def _is_promised(of: type, name: str) -> bool:
    """Whether a member is the module's own, and its docstring does not call it deprecated."""
    owners = [base for base in of.__mro__ if base.__module__.startswith("iotledger")]
    if not any(name in vars(base) or name in inspect.get_annotations(base) for base in owners):
        return False
    member = inspect.getattr_static(of, name, None)
    return "deprecated" not in (getattr(member, "__doc__", None) or "").lower()


def is_importable(name: str) -> bool:
    """Whether a dotted name exists, such as `iotledger.Scenario.load`."""
    try:
        pkgutil.resolve_name(name)
    except (AttributeError, ImportError):
        return False
    return True


def read_public_headers(root: Path) -> dict[str, str]:
    """Return the text of each header that a checkout installs, by its name."""
    lists = (root / "cmake" / "sources.cmake").read_text(encoding="utf-8")
    (listed,) = re.findall(r"(?s)set\(iot_ledger_headers\n(.*?)\)", lists)
    paths = [root / name for name in re.sub("#.*", "", listed).split()]
    return {path.name: path.read_text(encoding="utf-8") for path in paths}


def list_cpp_names(root: Path) -> set[str]:
    """Return the public headers of a checkout, and the types and functions that they define."""
    headers = read_public_headers(root)
    code = re.sub(r"(?s)/\*.*?\*/|//[^\n]*", "", "\n".join(headers.values()))
    types = re.findall(r"\b(?:class|struct|enum(?! class)|using) (\w+)\b(?!;)", code)
    return {*headers, *types, *re.findall(r"\b([A-Z]\w+)\(", code)}


def list_log_components(root: Path) -> set[str]:
    """Return the names that NS_LOG takes."""
    sources = [*root.glob("model/**/*.cc"), *root.glob("helper/**/*.cc")]
    code = "".join(path.read_text(encoding="utf-8") for path in sources)
    return set(re.findall(r'_COMPONENT_DEFINE\("?(\w+)', code))


def record_names(checkout: Path, pages: dict[str, Page]) -> dict[str, list[str]]:
    """Return, by kind, the release's names that the manual in the current folder shows."""
    written = {name: page.text for name, page in pages.items() if name not in REFERENCES}
    examples = [*Path().glob("**/*.py"), *Path().glob("**/*.ipynb")]
    text = "\n".join([*written.values(), *(path.read_text(encoding="utf-8") for path in examples)])

    dotted = re.findall(r"\b(?:il|iotledger)((?:\.\w+)+)", text)
    python = {f"iotledger{name}" for name in (*dotted, *(f".{name}" for name in il.__all__))}
    members = set()
    for name, of in find_classes().items():
        shown = re.findall(rf"(?i)\b{name}\.(\w+)", text)
        for member in list_members(of):
            if member in shown or (name in il.__all__ and _is_promised(of, member)):
                members.add(f"{name}.{member}")

    written["doc/ns-3.rst"], _, logging = written["doc/ns-3.rst"].partition("\nLogging\n")
    on_cpp = [
        literal
        for name, page in written.items()
        for paragraph in page.split("\n\n")
        if name == "doc/ns-3.rst"
        or re.search(r"C\+\+|\w::\w|\.cc``|``ns3/|derives from", paragraph)
        for literal in list_literals(paragraph)
    ]
    cpp = set(
        re.findall(r"[\w-]+\.h\b|\b[A-Z][a-z]+[A-Z]\w*", re.sub('".*?"', "", " ".join(on_cpp)))
    )

    flags = set(re.findall(r"--[\w-]+", text))
    names = {
        "flags": {flag for flag in list_flags() if flag.split()[1] in flags},
        "python": set(filter(is_importable, python)),
        "members": members - {"Answer.best"},  # results.rst calls its mark deprecated
        "cpp": cpp & list_cpp_names(checkout),
        "logs": set(list_literals(logging)) & list_log_components(checkout),
    }
    return {kind: sorted(found) for kind, found in names.items()}


def store(checkout: Path, archive: Path) -> None:
    """Write the manual of a checkout, with its blocks as files and `recorded.json`."""
    pages = read_pages(checkout)
    packed = subprocess.check_output(
        ["git", "-C", checkout, "archive", "HEAD", *pages, "scenarios", "examples"]
    )
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        subprocess.run(["tar", "-x", "--exclude=*.log.gz"], input=packed, check=True)
        shutil.copy(checkout / "profiles" / "esp32.yaml", "board.yaml")  # as from `calibrate`
        shutil.copy(checkout / "profiles" / "fabric" / "epyc-2-core-3.1.yaml", "mine.yaml")
        recorded: dict[str, Any] = record_names(checkout, pages)
        recorded["commands"] = record_commands(pages)
        Path("recorded.json").write_text(json.dumps(recorded, indent=1) + "\n", encoding="utf-8")
        options = ["--sort=name", "--owner=0", "--group=0", "--numeric-owner"]
        subprocess.run(["tar", *options, "--exclude=__pycache__", "-cJf", archive, "."], check=True)


if __name__ == "__main__":
    store(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
