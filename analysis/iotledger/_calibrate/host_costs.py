# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The rows of a host profile, with the costs that the simulator takes from them."""

from __future__ import annotations

import math
import statistics
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from typing import Any, Iterable, Iterator

import yaml

from .._base.places import PROFILES
from .._base.text import human, listed
from .._base.text_encoding import decode
from .._store.profile_facts import BY_KEY_SIZE

RECORD_BYTES = 16_384  # the largest TLS record (RFC 8446, section 5.1)
FIELD_BYTES = 64  # the size of an operation that is named without one (OperationCost)
PERCENTILES = [(percent + 0.5) / 100 for percent in range(100)]
NOT_MEASURED = "not measured"  # begins the source of a row from a base profile
TOLERANCE = 0.2  # the relative accuracy that a calibration aims at


class Family(Enum):
    """Operations whose costs can be scaled from each other."""

    PUBLIC_KEY = "public-key"
    CIPHER = "cipher"
    HASH = "hash"
    SOCKET = "socket"


@dataclass(frozen=True)
class Operation:
    """The name of a row."""

    name: str
    bits: int = 0  # of an RSA key or a modulus

    @property
    def family(self) -> Family:
        """The family of its algorithm."""
        from .._core import operation_family

        return Family(operation_family(self.name))

    def __str__(self) -> str:
        return f"{self.name} {self.bits}" if self.bits else self.name


MAIN_FIGURES = {
    "RSA-2048 key generation": Operation("rsa-keygen", 2048),
    "RSA-2048 decryption": Operation("rsa-oaep-decrypt", 2048),
    "RSA-2048 encryption": Operation("rsa-oaep-encrypt", 2048),
    "ECDSA P-256 signature": Operation("ecdsa-p256-sign"),
    "ECDSA P-256 verification": Operation("ecdsa-p256-verify"),
    "certificate verification": Operation("x509-verify"),
    "X25519 key agreement": Operation("x25519-derive"),
    "P-256 point multiplication": Operation("ec-p256-multiply"),
    "TLS server, beyond its operations": Operation("tls-server-full"),
    "ML-KEM-768 decapsulation": Operation("ml-kem-768-decaps"),
    "AES-128-GCM, 16 KB": Operation("aes-128-gcm-encrypt"),
    "SHA-256, 16 KB": Operation("sha-256"),
}


class HostCosts:
    """A host profile's file."""

    def __init__(self, path: Path):
        self.path = path.absolute()
        loader = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
        content = yaml.load(decode(path.read_bytes()), loader)
        if isinstance(content.get("operations"), str):  # the name of the profile that has them
            content = yaml.load(
                decode(find_host_profile(content["operations"]).read_bytes()), loader
            )
        self.quantiles: list[float] = []
        self.rows: dict[Operation, dict[str, Any]] = {}
        self.libraries: dict[Operation, str] = {}
        if "extends" in content:
            base = HostCosts(PROFILES / f"{content['extends']}.yaml")
            self.quantiles, self.rows, self.libraries = base.quantiles, base.rows, base.libraries
            content = {"library": base.library, **content}
        self.library: str = content["library"]
        if "quantiles" in content:
            self.quantiles = [float(level) for level in content["quantiles"]]
        for name, entry in content.get("operations", {}).items():
            sizes = entry if name.startswith(BY_KEY_SIZE) else {0: entry}
            for bits, row in sizes.items():
                self.rows[Operation(name, int(bits))] = row
                self.libraries[Operation(name, int(bits))] = row.get("library", self.library)

    def costs(
        self, operation: Operation, quantiles: list[float], data_bytes: int = RECORD_BYTES
    ) -> list[float]:
        """Return the time [s] at each quantile."""
        from .._core import host_costs

        return host_costs(str(self.path), operation.name, operation.bits or data_bytes, quantiles)

    def mean(self, operation: Operation, data_bytes: int = RECORD_BYTES) -> float:
        """Return the mean time [s]."""
        return statistics.fmean(self.costs(operation, PERCENTILES, data_bytes))

    def is_scaled(self, operation: Operation) -> bool:
        """Return whether a cost was derived from another one."""
        return bool(self.rows[operation].get("estimated") == "true")

    def describe_origin(self, operation: Operation) -> str:
        """Return whether a cost is measured, scaled, estimated or unknown."""
        if "base" in self.rows[operation]:
            return "unknown"
        if self.rows[operation].get("source", "").startswith(NOT_MEASURED):
            return "estimated"
        return "scaled" if self.is_scaled(operation) else "measured"

    def describe_unknown(self) -> Iterator[str]:
        """Yield a sentence about the unknown costs that were taken from each other profile."""
        families: dict[str, dict[str, None]] = {}
        for operation, row in self.rows.items():
            if "base" in row:
                families.setdefault(row["base"], {})[operation.family.value] = None
        known = {
            operation.family.value for operation, row in self.rows.items() if "base" not in row
        }
        for base, names in families.items():
            subjects = []
            if whole := [name for name in names if name not in known]:
                subjects.append(f"the {listed(whole)} costs")
            if partial := [name for name in names if name in known]:
                subjects.append(f"some {listed(partial)} costs")
            yield (
                f"{listed(subjects)} of this machine are unknown, and were taken from "
                f"{base}; a run that charges them warns"
            )

    def describe_uncertain(self) -> Iterator[str]:
        """Yield a sentence for each sampled row whose median is less certain than TOLERANCE."""
        for operation, row in self.rows.items():
            if samples := float(row.get("samples", 0)):
                reach = 1.96 / 2 / math.sqrt(samples)  # the order statistics of a 95 % interval
                low, median, high = self.costs(operation, [0.5 - reach, 0.5, 0.5 + reach])
                if (high - low) / 2 > TOLERANCE * median:
                    yield (
                        f"{operation} rests on {samples:.0f} samples, so its median may be "
                        f"{human(low, 's')} to {human(high, 's')}"
                    )


def find_host_profile(name_or_path: str) -> Path:
    """Return the file of a host profile. @throws ValueError if the simulator does not accept it"""
    from .._core import find_profile, host_costs

    host_costs(name_or_path, "", 0, [])  # its error names the bundled profiles, or a wrong line
    place = find_profile("crypto.profile", name_or_path, ".")
    assert place, "the simulator has just read it"
    return Path(place.path)


def list_operations(operations: Iterable[Operation]) -> str:
    """Return a list such as `rsa-keygen 3072/4096 and ecdsa-p256-sign/verify`."""
    endings: dict[str, list[str]] = {}
    for operation in operations:
        ending = str(operation.bits or operation.name.rpartition("-")[2])
        endings.setdefault(str(operation).removesuffix(ending), []).append(ending)
    return listed([stem + "/".join(names) for stem, names in endings.items()])
