# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The arguments with which `run`, `check` and `find` take a Caliper workspace as the scenario.

They become the keys `workload.caliper`, `workload.workspace`, `workload.network`,
`workload.sdk` and `fabric.chaincode`.
"""

from __future__ import annotations

import argparse
import json
import os
import re
from pathlib import Path
from typing import Any, Sequence

from .arguments import to_path
from .errors import BadInput, warn

SOURCE = "command line"
LARGEST = 1 << 20  # [B] of a file that is looked into
# Of a scenario that the arguments alone describe. The test network of fabric-samples uses TLS.
NETWORK = {"fidelity": "message", "transport": "tls"}
FLAGS = (
    "--caliper-workspace",
    "--caliper-networkconfig",
    "--caliper-benchconfig",
    "--caliper-bind-sut",
)
# The value of `workload.sdk` for each of Caliper's bindings.
BINDINGS = {
    r"fabric:2\.2(\.\d+)?": "fabric-network",
    r"fabric:(2\.[45](\.\d+)?|3(\.\d+)*|fabric-gateway)": "fabric-gateway",
}
NAMES_CHAINCODE = re.compile(r"(sweep\.)?fabric\.(chaincodes\..+\.)?chaincode")  # keys
# The flags of Caliper's usual commands.
IMPLIED = ("--caliper-flow-only-test", "--caliper-fabric-gateway-enabled")
# The environment variables that change what real Caliper measures.
MEASURING = re.compile(
    r"CALIPER_(BIND_SUT|FABRIC|FLOW|RATECONTROL|WORKER|WORKSPACE|\w+CONFIG)(_.*)?"
)
OPTIONS = {  # by the key that they set
    "fabric.chaincode": "--chaincode",
    "workload.caliper": "--caliper-benchconfig",
    "workload.network": "--caliper-networkconfig",
    "workload.sdk": "--caliper-bind-sut",
    "workload.workspace": "--caliper-workspace",
}


def add(command: argparse.ArgumentParser, has_benchconfig: bool = False) -> None:
    """Adds the arguments.

    @param has_benchconfig whether benchmark files may be named as Caliper does, and several of them
    """
    group = command.add_argument_group(
        "Caliper", "A Caliper benchmark file can take the place of the scenario (doc/workload.rst)."
    )
    group.add_argument(
        "--chaincode",
        metavar="[ID=]PATH",
        action="append",
        default=[],
        help="folder, executable or address of the chaincode; to deploy more than one chaincode, "
        "repeat the option as ID=PATH, where ID is the chaincode's name",
    )
    group.add_argument(
        "--caliper-workspace",
        metavar="DIR",
        action="append",
        type=to_path,
        help="base folder for the paths of workload modules, the network file and the benchmark "
        "file (default: the current folder if it contains the workload modules; otherwise the "
        "nearest folder above the benchmark file that contains them)",
    )
    group.add_argument(
        "--caliper-networkconfig",
        metavar="FILE",
        action="append",
        type=to_path,
        help="Caliper network configuration file with the channels, contracts and identities "
        "(default: the file named in the workspace's caliper.yaml, or the only Fabric network file "
        "in networks/)",
    )
    group.add_argument(
        "--caliper-bind-sut",
        metavar="BINDING",
        help="Caliper's binding, which selects the client library: fabric:2.2 for fabric-network; "
        "fabric:2.4 and later, or fabric:fabric-gateway, for fabric-gateway",
    )
    if has_benchconfig:
        group.add_argument(
            "further_benchmarks",
            metavar="BENCHMARK.yaml",
            nargs="*",
            default=[],
            type=to_path,
            help="further Caliper benchmark files, which run in this order on one ledger",
        )
        group.add_argument(
            "--caliper-benchconfig",
            metavar="FILE",
            action="append",
            type=to_path,
            help="Caliper benchmark file to run; repeat the option to run several in order on one "
            "ledger; if you also give a scenario, the scenario describes the simulated network",
        )
        for flag in IMPLIED:
            group.add_argument(flag, action="store_true", help=argparse.SUPPRESS)
    command.set_defaults(program=command.prog)


def without_other_flags(arguments: Sequence[str]) -> list[str]:
    """Return the arguments without Caliper's other flags, and warn about those.

    As in Caliper, a value may follow each flag. That of an implied flag is true or false.
    """
    kept, dropped = [], []
    rest = list(arguments)
    while rest:
        text = rest.pop(0)
        flag, equals, value = text.partition("=")
        if not flag.startswith("--caliper-") or any(known.startswith(flag) for known in FLAGS):
            kept.append(text)
            continue
        is_implied = any(known.startswith(flag) for known in IMPLIED)
        if rest and not equals and re.fullmatch("true|false" if is_implied else "[^-].*", rest[0]):
            value = rest.pop(0)
        if is_implied and value in ("", "true"):
            kept.append(flag)
        else:
            dropped.append(f"{flag} {value}".strip())
    if dropped:
        warn([f"{', '.join(dropped)}: no effect on the simulated Caliper"])
    return kept


def load(core: Any, options: argparse.Namespace, overrides: Sequence[Any] = ()) -> Any | None:
    """The scenario that the arguments describe; None if they only name a scenario file.

    It sets `options.is_benchmark` and `options.benchmark`.

    @param core the module `iotledger._core`
    @param overrides those of --set, which win over the arguments
    """
    workspace = _last(options, "--caliper-workspace")
    network = _last(
        options,
        "--caliper-networkconfig",
        "; if each worker has its own identities, set workload.identities to their total",
    )
    if workspace and not workspace.is_dir():
        raise BadInput(f"--caliper-workspace: expected a folder, got '{workspace}'")
    home = workspace or Path()
    given = {
        "fabric.chaincode": getattr(options, "chaincode", []),
        "workload.caliper": getattr(options, "caliper_benchconfig", None),
        "workload.network": network,
        "workload.sdk": _find_sdk(getattr(options, "caliper_bind_sut", None)),
        "workload.workspace": workspace,
    }
    scenario, benchmarks = _sort_files(options, home)
    if not scenario and not benchmarks:
        required = "SCENARIO.yaml" + (" or --caliper-benchconfig" if any(given.values()) else "")
        raise BadInput(f"{options.program}: the following arguments are required: {required}")
    options.is_benchmark = bool(benchmarks)
    options.benchmark = ", ".join(map(str, benchmarks))
    if benchmarks:
        workspace = workspace or _find_workspace(benchmarks[0])
        if variables := sorted(filter(MEASURING.fullmatch, os.environ)):
            warn([f"{', '.join(variables)}: no effect on the simulated Caliper"])
    if network:
        network = (workspace or home) / network
    elif benchmarks:
        network = _find_network(workspace or home)
    keys: dict[str, Any] = {}
    if benchmarks:
        keys["workload.caliper"] = [os.path.abspath(path) for path in benchmarks]
    for key, path in (("workload.workspace", workspace), ("workload.network", network)):
        if path:
            keys[key] = os.path.abspath(path)
    if given["workload.sdk"]:
        keys["workload.sdk"] = given["workload.sdk"]
    keys.update(_chaincode_keys(getattr(options, "chaincode", [])))
    if not keys:
        return None
    texts = {key: json.dumps(value, ensure_ascii=False) for key, value in keys.items()}
    # An override may replace a whole section. The arguments then apply to the new one.
    kept = [core.Override(key, text, SOURCE, is_default=True) for key, text in texts.items()]
    if scenario:
        first = [core.Override(key, text, SOURCE) for key, text in texts.items()]
        loaded = core.Scenario.load(str(scenario), [*first, *overrides, *kept])
    else:
        first_and_last = benchmarks[:1] + benchmarks[1:][-1:]
        name = "-to-".join(path.stem for path in first_and_last)
        written = {"name": name, "network": NETWORK, "fabric": {}, **_nested(keys)}
        text = json.dumps(written, ensure_ascii=False)
        loaded = core.Scenario.parse(text, SOURCE, [*overrides, *kept])
        if not any(map(NAMES_CHAINCODE.fullmatch, loaded.written)):
            warn(["no --chaincode: the modules call the built-in asset-transfer-basic"])
    warn(
        f"{OPTIONS[key]}: no effect on {key}, because --set overrides it"
        for key, value in given.items()
        if value and loaded.locate(key) == "--set"
    )
    return loaded


def _find_sdk(binding: str | None) -> str:
    """Return the client library of a binding; empty, with a warning, if it is not simulated."""
    if not binding:
        return ""
    for pattern, sdk in BINDINGS.items():
        if re.fullmatch(pattern, binding):
            return sdk
    warn([f"--caliper-bind-sut {binding}: no effect; only fabric:2.2 and later are simulated"])
    return ""


def _last(options: argparse.Namespace, flag: str, advice: str = "") -> Path | None:
    """Return the last value of a flag that takes only one, and warn if it had others."""
    values: list[Path] = getattr(options, flag[2:].replace("-", "_"), None) or []
    if len(set(values)) > 1:
        warn([f"{flag}: only the last one has an effect, {values[-1]}{advice}"])
    return values[-1] if values else None


def _sort_files(options: argparse.Namespace, workspace: Path) -> tuple[Path | None, list[Path]]:
    """Return the scenario, if there is one, and the benchmark files in their order."""
    scenario = options.scenario
    listed = list(getattr(options, "further_benchmarks", []))
    flagged = [workspace / path for path in getattr(options, "caliper_benchconfig", None) or []]
    for path in listed:
        if not _is_benchmark(path):
            raise BadInput(
                f"{options.program}: expected only Caliper benchmark files after the first file, "
                f"got '{path}'"
            )
    if scenario and _is_benchmark(scenario):
        listed.insert(0, scenario)
        scenario = None
    if listed and flagged:  # the order between them is not known
        raise BadInput(
            f"--caliper-benchconfig: expected before every benchmark file, got '{listed[0]}' alone"
        )
    if scenario or listed or flagged:
        return scenario, listed or flagged
    configured = _configured(workspace, "benchconfig")
    return None, [configured] if configured else []


def _chaincode_keys(values: list[str]) -> dict[str, str]:
    keys: dict[str, str] = {}
    for value in values:
        named = None if os.path.exists(value) else re.fullmatch(r"([\w-]+)=(.+)", value)
        name, source = named.groups() if named else ("", value)
        source = os.path.abspath(source) if os.path.exists(source) else source
        if not keys:
            keys["fabric.chaincode"] = source
            if name:
                keys["fabric.chaincodeName"] = name
        elif name == keys.get("fabric.chaincodeName") or (
            f"fabric.chaincodes.{name}.chaincode" in keys
        ):
            raise BadInput(f"--chaincode: expected an ID that no other chaincode has, got '{name}'")
        elif name:
            keys[f"fabric.chaincodes.{name}.chaincode"] = source
        else:
            raise BadInput(
                f"--chaincode: expected ID=PATH for each chaincode after the first, got '{value}'"
            )
    return keys


def _nested(keys: dict[str, Any]) -> dict[str, Any]:
    top: dict[str, Any] = {}
    for key, value in keys.items():
        *steps, last = key.split(".")
        inner = top
        for step in steps:
            inner = inner.setdefault(step, {})
        inner[last] = value
    return top


def _peek(path: Path, word: bytes, *keys: str | int) -> Any:
    """Return a value in a YAML file that contains this word, or None.

    Errors are ignored here, because the simulator reports them.
    """
    try:
        data = path.read_bytes() if path.is_file() and path.stat().st_size <= LARGEST else b""
    except OSError:
        return None
    narrow = data.replace(b"\0", b"")  # it may be UTF-16
    # Reading a large scenario as YAML would take longer than the simulator needs for it.
    if word not in narrow or not re.search(rf"\b{keys[0]}[\"']?\s*:".encode(), narrow):
        return None
    import yaml

    try:
        value = yaml.load(data, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
        for key in keys:
            value = value[key]
    except (yaml.YAMLError, ValueError, LookupError, TypeError, RecursionError):
        return None
    return value


def _is_benchmark(path: Path) -> bool:
    return _peek(path, b"rounds", "test", "rounds") is not None


def _configured(workspace: Path, name: str) -> Path | None:
    """A file that Caliper's runtime configuration names."""
    path = _peek(workspace / "caliper.yaml", name.encode(), "caliper", name)
    return workspace / path if isinstance(path, str) else None


def _find_workspace(benchmark: Path) -> Path:
    module = _peek(benchmark, b"module", "test", "rounds", 0, "workload", "module")
    if isinstance(module, str):
        for folder in (Path(), *Path(os.path.abspath(benchmark)).parents):
            if os.path.exists(folder / module) or os.path.exists(folder / f"{module}.js"):
                return folder
    return Path()


def _find_network(workspace: Path) -> Path | None:
    if configured := _configured(workspace, "networkconfig"):
        return configured
    paths = sorted(workspace.glob("networks/*")) + sorted(workspace.glob("networks/*/*"))
    found = [
        path
        for path in paths
        if path.suffix.lower() in (".yaml", ".yml", ".json")
        and _peek(path, b"channelName", "caliper", "blockchain") == "fabric"
    ]
    if len(found) > 1:
        warning = (
            f"{workspace / 'networks'}: none of its {len(found)} network files is used; "
            "choose one with --caliper-networkconfig"
        )
        warn([warning])
    return found[0] if len(found) == 1 else None
