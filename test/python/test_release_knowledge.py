# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""tools/release_knowledge.py finds what the product knows of its own releases, and nothing else."""

import subprocess
import sys
from pathlib import Path

TOOL = Path(__file__).resolve().parents[2] / "tools" / "release_knowledge.py"
PACKAGE = "analysis/iotledger"
REPOSITORY = {
    "CHANGELOG.md": "## 2.0.0\n\n## 1.3.0\n",
    "test/released/d7b8fd1f/stored.tar.xz": "",
}


def lint(folder, sources):
    """Return the exit code, and the file and line of each finding."""
    for name, text in {**REPOSITORY, **sources}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    done = subprocess.run([sys.executable, TOOL], cwd=folder, capture_output=True, text=True)
    return done.returncode, {line.partition(": ")[0] for line in done.stderr.splitlines()}


def test_each_kind_of_knowledge_is_found_with_its_line(tmp_path):
    sources = {
        f"{PACKAGE}/number.py": '\nif version == "1.3.0":\n    pass\n',
        f"{PACKAGE}/commit.py": "\n# d7b8fd1 had no such column.\n",
        f"{PACKAGE}/warning.py": "\nwarn(text, DeprecationWarning)\n",
        f"{PACKAGE}/message.py": '\ntext = ("runs of an earlier "\n    "release")\n',
        f"{PACKAGE}/_subjects/relative.py": "\nfrom .._store.migrations import chain\n",
        f"{PACKAGE}/_store/sibling.py": "def load():\n    from . import migrations\n",
        f"{PACKAGE}/absolute.py": "\nimport iotledger._store.migrations.chain\n",
        "model/attribute.h": "\n[[deprecated]] void Old();\n",
        "helper/wrapped.cc": "// As mosquitto does. It is new.\n// Older\n// releases lack it.\n",
        "bindings/first.cc": "\n// Up to 1.0.0-3, this was a tuple.\n",
    }

    assert lint(tmp_path, sources) == (1, {f"{name}:2" for name in sources})


def test_the_migrations_their_loaders_and_other_software_pass(tmp_path):
    sources = {
        f"{PACKAGE}/_store/migrations/chain.py": "# Earlier releases, such as 1.3.0 and d7b8fd1f\n",
        "helper/scenario-migration.cc": "// The defaults of release 1.3.0\n",
        f"{PACKAGE}/_store/manifest.py": "from .migrations import chain\n",
        "model/broker.cc": "// mosquitto 2.0.0 refuses it, and earlier releases accept it.\n",
        "model/peer.cc": "// Source: Hyperledger Fabric v2.0.0\n// SmartBFT at commit 62e7161\n",
        "model/gateway.cc": "// Fabric 2.5 has it. In earlier versions, the gateway waits.\n",
        "model/simulator.h": "// Older releases of\n// ns-3 return nothing.\n",
        "model/address.cc": 'auto network = "10.1.3.0", mask = "1.3.0.0", other = "1.3.01";\n',
    }

    assert lint(tmp_path, sources) == (0, set())
