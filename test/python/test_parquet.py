# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Merged tables as Parquet: the same rows as in CSV files, wherever something reads and writes it."""

from pathlib import Path

import pytest
from fake_sweep import RUN_POINT, TWO_AXES, fake, stamps  # noqa: F401
from iotledger import cli
from iotledger._store import parquet
from iotledger._store.manifest import ResultError
from pandas.testing import assert_frame_equal

pytestmark = [pytest.mark.long, pytest.mark.newest]

LEDGER = """
name: fake-ledger
fabric: {channels: 1}
sweep:
  fabric.timeout: [0.5, 1]
"""
PARQUET = ("--set", "results.format=parquet")


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    """The working directory."""
    monkeypatch.chdir(tmp_path)
    return tmp_path


def run(text, *options):
    """Runs a scenario into the folder `out`. @return the exit code"""
    Path("scenario.yaml").write_text(text, encoding="utf-8")
    return cli.main(["run", "scenario.yaml", "--out", "out", *options], run_point=RUN_POINT)


def tables_in(folder):
    """Names of the tables at the top of a results folder, by the kind of their files."""
    return {ending: {path.stem for path in Path(folder).glob(f"*.{ending}")} for ending in ("csv", "parquet")}


@pytest.mark.parametrize("text, options, alone", [(TWO_AXES, ["--messages"], set()), (LEDGER, [], {"caliper"})])
def test_both_formats_hold_the_same_values_of_the_same_runs(capfd, text, options, alone):
    from iotledger import Result

    try:
        parquet.find_engine()
    except ResultError as error:
        pytest.skip(str(error))
    assert run(text, *options) == 0
    said, made = capfd.readouterr().out, stamps("out")
    names = tables_in("out")["csv"]
    result = Result("out")
    expected = {name: getattr(result, name) for name in names}

    for again in (lambda: run(text, *options, *PARQUET), lambda: cli.main(["report", "out"])):
        assert again() == 0
        assert tables_in("out") == {"csv": {"summary"} | alone, "parquet": names - {"summary"} - alone}
        result = Result("out")
        for name, rows in expected.items():
            assert_frame_equal(getattr(result, name), rows, check_dtype=False, check_exact=True)
    answer, _, paths = said.partition("results: ")
    assert paths and capfd.readouterr().out.count(answer) == 2

    assert run(text, *options) == 0
    assert tables_in("out") == {"csv": names, "parquet": set()}
    assert stamps("out") == made


def test_an_empty_column_has_its_described_type(tmp_path):
    try:
        parquet.find_engine()
    except ResultError as error:
        pytest.skip(str(error))
    (tmp_path / "events.csv").write_text("run,event,count,seconds\n1,crash,,\n")

    parquet.convert(tmp_path / "events.csv")

    assert parquet._types_in(tmp_path / "events.parquet") == {
        "run": False, "event": True, "count": False, "seconds": False}


def test_without_a_program_for_it_parquet_is_refused_before_the_run(folder, monkeypatch, capfd):
    def find_none(_name):
        raise ImportError

    monkeypatch.setattr(parquet, "get_engine", find_none)
    monkeypatch.setenv("PATH", str(folder))
    assert run(TWO_AXES, *PARQUET) == 2
    lines = capfd.readouterr().err.splitlines()
    assert len(lines) == 1 and "results.format: expected csv" in lines[0] and "install" in lines[0]
    assert not Path("out").exists()
