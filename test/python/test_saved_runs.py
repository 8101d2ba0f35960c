# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce validation --runs` reads a table of runs as people and spreadsheets save it."""

import pytest

from iotledger import cli
from iotledger.reproduce.validation_runs import make_scenario, read_runs

HEAD = "op,mode,batch_timeout,preferred_bytes,max_msg_count,in_flight,conns,n,tps,lat_mean"
CLEAN = f"{HEAD}\nrequest,lan,500ms,2097152,,1,1,1000,213.7,0.0047\n"
SEMICOLONS = HEAD.replace(",", ";")


def read(folder, text):
    (folder / "summary.csv").write_bytes(text if isinstance(text, bytes) else text.encode())
    return read_runs(folder)


@pytest.fixture(scope="module")
def clean(tmp_path_factory):
    """The scenario of the clean table, as YAML."""
    (run,) = read(tmp_path_factory.mktemp("clean"), CLEAN)
    return make_scenario(run).to_yaml()


@pytest.mark.parametrize(
    "text",
    [
        f"{SEMICOLONS}\r\nrequest;lan;0,5s;2.097.152;;1;1;1.000;213,7;0,0047\r\n",
        f"sep=;\n{SEMICOLONS}\nrequest;lan;0,5;2MB;n/a;1;1;1\u00a0000;213,7;4,7E-03;;\n",
        CLEAN.replace(",", "\t").encode("utf-16"),
        f'\ufeffRuns, "March\n\n# a comment\n{CLEAN},,,,,,,,,\n\n',
        f"Messung f\u00fcr M\u00e4rz\r{CLEAN.replace(chr(10), chr(13))}".encode("cp1252"),
        f"{HEAD.upper().replace('_', ' ').replace(',', ', ')} [ms]\n"
        "Request, LAN, 500 ms, 2097152, #N/A, 1, 1, 1000.0, 213.7, 4.7",
        f'{HEAD}\nrequest,lan,500ms,"2,097,152",,1,1,"1,000",213.7 tps,0.0047 s # by hand\n',
    ],
)
def test_a_saved_table_means_what_the_clean_one_does(clean, tmp_path, text):
    (saved,) = read(tmp_path, text)
    scenario = make_scenario(saved)

    assert (saved.transactions, saved.row["tps"], saved.row["lat_mean"]) == (
        1000,
        213.7,
        pytest.approx(0.0047),
    )
    assert scenario.to_yaml() == clean
    assert scenario.get("fabric.BatchTimeout") == "500ms"


@pytest.mark.parametrize(
    "text, said",
    [
        (
            f'title\n{HEAD}\nget,lan,,,,1,1,"1,000",213,1\n',
            "row 3: n: expected a number without a separator of thousands, "
            "got '1,000' (it may mean 1000 or 1)",
        ),
        (
            f"{SEMICOLONS}\nget;lan;;;;1;1;1.000;213;1\n",
            "row 2: n: expected a number without a separator",
        ),
        (
            f"{HEAD}\n\nget,lan,,,,1,1,20,213.7,5 kg\n",
            "row 3: lat_mean: expected a time such as 0.25 or 250ms, got '5 kg'",
        ),
        (
            f"{HEAD}\nget,lan,,,,1,1,20,213,7,0,0047\n",
            "row 2: expected 10 cells as in the header, got 12",
        ),
        (f"{HEAD}\nget,lan,0s,,,1,1,20,,\n", "row 2: batch_timeout: expected a time"),
        (
            f"{HEAD},TPS\nget,lan,,,,1,1,20,1,1,1\n",
            "row 1: expected each column once, got tps again",
        ),
        (f"{HEAD} [KB]\nget,lan,,,,1,1,20,1,1\n", "row 1: lat_mean: expected the unit of a time"),
        (CLEAN.replace("conns", "connections"), "expected a column conns"),
        (f"{HEAD}\n", "expected a row for each run"),
    ],
)
def test_anything_else_is_refused_in_one_line_before_a_run(tmp_path, capsys, text, said):
    (tmp_path / "summary.csv").write_text(text, encoding="utf-8")

    arguments = ["reproduce", "validation", "--runs", str(tmp_path), "--out", str(tmp_path / "out")]
    assert cli.main(arguments) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith(f"{tmp_path / 'summary.csv'}: {said}")
    assert not (tmp_path / "out").exists()


def test_a_file_of_transactions_is_read_the_same_way(tmp_path):
    (tmp_path / "row-2.csv").write_text(
        "Run 2\nLatency;Block\n0,5;7\n0,5;8\n0,6;8\n;\n", encoding="utf-8"
    )

    assert read(tmp_path, CLEAN)[0].largest_block == 2
