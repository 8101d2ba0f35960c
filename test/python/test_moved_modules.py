# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The modules of earlier releases are found under their old paths, and importing stays lazy."""

import importlib
import pickle
from pathlib import Path

import iotledger as il
from test_own_code import python

RELEASED = Path(__file__).resolve().parents[1] / "released" / "b5a53e74" / "modules.txt"


def test_each_module_of_a_release_is_the_module_of_today():
    names = RELEASED.read_text(encoding="utf-8").split()

    modules = [importlib.import_module(f"iotledger.{name}") for name in names]

    assert len(names) > 100
    renamed = {
        "limit_backlog": "stability",
        "limit_condition": "conditions",
        "limit_outcome": "outcome",
    }
    assert [Path(module.__file__).stem for module in modules] == [
        renamed.get(name, name) for name in names
    ]
    assert all(module is importlib.import_module(module.__spec__.name) for module in modules)


def test_a_pickle_of_an_earlier_release_finds_its_classes():
    assert pickle.loads(b"ciotledger.result\nResult\n.") is il.Result


def test_the_command_line_and_an_old_path_load_no_library(tmp_path):
    program = (
        "import sys, iotledger.cli, iotledger.places; iotledger.cli.make_parser(); "
        "print(iotledger.places.VERSION, "
        "sorted({'pandas', 'numpy', 'yaml', 'rich'} & set(sys.modules)))"
    )

    assert python("-c", program, cwd=tmp_path).communicate() == (f"{il.__version__} []\n", "")
