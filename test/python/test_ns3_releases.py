# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The C++ code keeps to what all releases of ns-3 since 3.37 have, though it is built with one of them."""

import re
import subprocess
from functools import cache
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build"
COMPATIBILITY = "model/core/ns3-compatibility.h"  # knows the releases' differences, so it may name them

# ns-3's CHANGES.md: methods that have gone or are deprecated, by the release that says so. A program
# that calls one needs its symbol.
METHODS = {
    "ns3::Ipv4::SetWeakEsModel": "3.41",
    "ns3::Ipv4::GetWeakEsModel": "3.41",
    "ns3::EventId::IsRunning": "3.42",  # use IsExpired
    "ns3::Ipv4InterfaceAddress::SetBroadcast": "3.47",
    "ns3::Ipv4Address::IsInitialized": "3.47",
    "ns3::Ipv6Address::IsInitialized": "3.47",
}

# What leaves no symbol.
WORDS = {
    r"\bTypeId::(SUPPORTED|DEPRECATED|OBSOLETE)\b": "3.44",
    r"\bGetInstanceTypeId\(\) const (final|override)": "3.45",  # Object's own is final
    r"\bRouteInput\([^)]*\b(Unicast|Multicast)ForwardCallback ": "3.39",  # by reference: use ArgumentOf
    r"\b(PcapHelper::DLT_PPP|L[34]Protocol::PROT_NUMBER)\b": "after 3.48",
    r"\b(Write|Read)(Htols|Lsbto)\w+\(": "3.48",
}


@cache
def sources() -> dict[str, str]:
    files = (path for top in ("model", "helper", "bindings", "examples", "test", "utils", "bench")
             for path in (ROOT / top).rglob("*.*") if path.suffix in (".h", ".cc"))
    return {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in files}


def test_no_program_calls_a_method_that_later_releases_lack():
    programs = [*(BUILD / "lib").glob("*.so"), *(BUILD / "bin").iterdir(), *(BUILD / "examples").glob("[a-z]*-*")]
    programs = [path for path in programs if path.is_file()]
    assert len(programs) > 4

    needed = subprocess.run(["nm", "--dynamic", "--demangle", "--undefined-only", *programs],
                            capture_output=True, text=True, check=True).stdout

    assert "ns3::EventId::IsExpired(" in needed
    assert [name for name in METHODS if f" {name}(" in needed] == []


@pytest.mark.parametrize("word", WORDS)
def test_no_source_names_what_later_releases_lack(word):
    assert [name for name, text in sources().items()
            if name != COMPATIBILITY and re.search(word, text)] == []


def test_objects_are_made_by_create_object():
    """Since ns-3.46 Create refuses them."""
    bases = {}
    for folder in (ROOT, Path("/usr/include/ns3")):
        texts = sources().values() if folder == ROOT else (
            path.read_text(encoding="utf-8", errors="replace") for path in folder.glob("*.h"))
        for text in texts:
            bases.update(re.findall(r"^\s*class (\w+)(?: final)?\s*: public (?:ns3::)?(\w+)", text, re.M))

    def is_object(name: str) -> bool:
        while name in bases and name != "Object":
            name = bases[name]
        return name == "Object"

    assert is_object("MqttBroker") and not is_object("Packet")
    assert [(name, made) for name, text in sources().items()
            for made in re.findall(r"(?<![.>])\bCreate<(\w+)>\(", text) if is_object(made)] == []


@pytest.mark.parametrize("name", ["libiot-ledger-base.so", "libns3-iot-ledger.so", "libns3.37-iot-ledger-debug.so",
                                  "libns3-dev-iot-ledger-default.so", "libns3.48-iot-ledger.so"])
def test_the_digest_of_the_program_finds_its_library_wherever_it_was_built(name):
    from iotledger._store import manifest

    loaded = ["libns3.37-core-debug.so", "libns3-iot-ledger-fabric.so", "libns3-iot-ledger-wifi.so", name]

    assert manifest.MAIN_LIBRARY.search("".join(f"r-xp /lib/{file}\n" for file in loaded))[0] == f"/lib/{name}"
