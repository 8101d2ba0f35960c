# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The documentation says what the program does."""

import importlib.util
import io
import re
import subprocess
import sys
from pathlib import Path

import docutils.core
import pytest

ROOT = Path(__file__).resolve().parents[2]


def load(name):
    """The program doc/scripts/NAME.py, as a module."""
    spec = importlib.util.spec_from_file_location(name, ROOT / "doc" / "scripts" / f"{name}.py")
    module = importlib.util.module_from_spec(spec)
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(ROOT / "doc" / "scripts")  # as when it is run
        spec.loader.exec_module(module)
    return module


def table_in(page):
    """The first table that a page of the manual has as lines of CSV."""
    text = (ROOT / "doc" / page).read_text(encoding="utf-8")
    lines = re.search(r"^\.\. csv-table::.*\n   :header-rows: 1\n\n((?:   .+\n)+)", text, re.MULTILINE)[1]
    return re.sub("^   ", "", lines, flags=re.MULTILINE)


def test_every_page_is_whole_where_files_are_not_inserted():
    """As on GitHub."""
    for page in sorted((ROOT / "doc").glob("*.rst")):
        said = io.StringIO()
        docutils.core.publish_string(page.read_text(encoding="utf-8"), writer_name="html", settings_overrides={
            "file_insertion_enabled": False, "report_level": 2, "warning_stream": said})
        assert not said.getvalue(), page.name


def test_links_between_pages_lead_somewhere():
    for page in (ROOT / "doc").glob("*.rst"):
        text = page.read_text(encoding="utf-8")
        assert ":doc:" not in text
        for target, anchor in re.findall(r"<(?!https:)([^>\s]+\.(?:rst|md|csv|yaml|cff))(?:#(\S+))?>`_", text):
            headings = re.findall(r"^(.+)\n[-~=]{4,}$", (page.parent / target).read_text(encoding="utf-8"), re.M)
            anchors = [re.sub(r"[^\w -]", "", heading).replace(" ", "-").lower() for heading in headings]  # GitHub's
            assert not anchor or anchor in anchors, (page.name, target)
        for target in re.findall(r"<(\.\./[^>\s#]+)>`_", text):  # Sphinx copies these, and cannot copy a folder
            assert (page.parent / target).is_file(), (page.name, target)


def test_the_table_of_parameters_is_that_of_the_program():
    parameters = load("parameters")

    assert parameters.TABLE.read_text(encoding="utf-8") == parameters.table()
    assert parameters.RESULTS.read_text(encoding="utf-8") == parameters.results()
    assert parameters.MODULE.read_text(encoding="utf-8") == parameters.module()


def test_the_page_of_quantities_is_that_of_the_declarations():
    quantities = load("quantities")

    assert quantities.PAGE.read_text(encoding="utf-8") == quantities.page()


def test_the_page_of_attributes_is_that_of_the_type_ids(tmp_path):
    subprocess.run([sys.executable, ROOT / "doc" / "scripts" / "attributes.py", tmp_path / "page.rst"], check=True)
    page = (ROOT / "doc" / "attributes.rst").read_text(encoding="utf-8")

    assert page == (tmp_path / "page.rst").read_text(encoding="utf-8"), "run doc/scripts/attributes.py"
    broker = page.partition("\nMqttBroker\n")[2].partition("\n----------\n")[0]
    assert "* - ``Port``\n" in broker and "* - ``Received``\n" in broker


def test_the_message_sequences_are_those_of_runs():
    sequences = load("sequences")

    for name, draw in sequences.PICTURES.items():
        assert (ROOT / "doc" / "images" / name).read_text(encoding="utf-8") == draw(), name
        assert f".. image:: images/{name}\n" in (ROOT / "doc" / "key-verification.rst").read_text(encoding="utf-8")


def test_no_file_includes_one_of_a_layer_above():
    architecture = load("architecture")
    rows = {folder: row for row, layer in enumerate(architecture.LAYERS) for folder in layer}
    includes = architecture.includes()

    assert len(includes) > 100
    assert [(user, used) for user, used in includes if rows[user] >= rows[used]] == []
    ledger = {folder for folder in rows if folder.startswith("model/fabric")}
    messaging = {"model/mqtt", "model/keys", "model/traffic"}
    assert includes & {(a, b) for a in ledger for b in messaging} == set()
    assert includes & {(b, a) for a in ledger for b in messaging} == set()


def test_no_python_module_imports_from_a_package_above():
    assert load("architecture").imports_against_the_order() == []


def test_the_language_and_the_run_name_no_section():
    sections = "mqtt|keyVerification|keyLedger|traffic|fabric|workload|platform|storage|devices|serve"
    for path in [*(ROOT / "helper" / "scenario").iterdir(), *(ROOT / "helper" / "run").iterdir()]:
        code = re.sub(r"(?s)/\*.*?\*/|//[^\n]*|#include[^\n]*", "", path.read_text(encoding="utf-8"))

        assert not re.search(rf'"(?:{sections})[."]', code), path.name


def test_the_picture_of_the_architecture_is_that_of_the_includes():
    architecture = load("architecture")
    picture = architecture.PICTURE.read_text(encoding="utf-8")

    assert set(re.findall(r"<title>(.+)&#45;&gt;(.+)</title>", picture)) == architecture.arrows()


def test_classes_and_files_that_the_architecture_names_are_there():
    page = (ROOT / "doc" / "architecture.rst").read_text(encoding="utf-8")
    code = {path.name: path.read_text(encoding="utf-8") for top in ("model", "helper", "bindings", "test", "analysis")
            for path in (ROOT / top).rglob("*.*") if path.suffix in (".h", ".cc", ".py")}
    names = re.findall(r"``([A-Z][a-z]+[A-Z]\w+)[:`]", page)
    files = re.findall(r"``(?:[\w/]+/)?([\w-]+\.(?:h|cc|py))``", page)

    assert len(names) > 30 and len(files) > 10
    everything = "\n".join(code.values())
    defined = {*re.findall(r"\b(?:class|struct) (\w+)", everything), *re.findall(r"(?m)^(?:\w+::)?(\w+)\(", everything)}
    assert set(names) - defined == set()
    assert set(files) <= set(code) | {path.name for path in (ROOT / "doc" / "scripts").glob("*.py")}


@pytest.mark.parametrize("page", ["README.md", "CONTRIBUTING.md"])
def test_files_that_the_readme_names_are_there(page):
    text = (ROOT / page).read_text(encoding="utf-8")
    links = re.findall(r"\]\((?!https?:)([^)]+)\)", text)

    assert links
    for link in links:
        assert (ROOT / link).is_file(), link


@pytest.mark.long
def test_doxygen_has_a_page_of_the_module_that_leads_to_its_classes(tmp_path):
    settings = {"INPUT": "doc/doxygen/iot-ledger.h model helper", "RECURSIVE": "YES", "FILE_PATTERNS": "*.h",
                "GENERATE_HTML": "NO", "GENERATE_LATEX": "NO", "GENERATE_XML": "YES",
                "XML_PROGRAMLISTING": "NO", "OUTPUT_DIRECTORY": tmp_path, "QUIET": "YES"}
    said = subprocess.run(["doxygen", "-"], cwd=ROOT, capture_output=True, text=True, check=True,
                          input="".join(f"{key}={value}\n" for key, value in settings.items())).stderr

    assert "ingroup" not in said
    page = (tmp_path / "xml" / "group__iot-ledger.xml").read_text(encoding="utf-8")
    named = re.findall(r"ns3::iotledger::\w+", (ROOT / "doc" / "doxygen" / "iot-ledger.h").read_text(encoding="utf-8"))
    assert len(named) > 10
    for name in named:
        assert re.search(rf">{name}(\(\))?</ref>", page), name
