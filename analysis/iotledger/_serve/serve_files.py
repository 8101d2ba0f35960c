# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What real programs need to reach a served run: its ports, certificates, identities and connection profiles."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Mapping, Sequence

from .serve_address import LOOPBACK, Address

FOLDER = "connect"  # in that of the results
ANY_HOST = {"0.0.0.0": LOOPBACK, "::": "::1"}  # by which this machine reaches what listens everywhere

Port = Mapping[str, str]  # as `_core.Ports.describe` has it, with its `address`


def write(folder: Path, ports: Sequence[Port], credentials: Mapping[str, str]) -> None:
    """Writes all files, ports.json last. @param credentials texts by relative path"""
    files = dict(credentials)
    peers = [port for port in ports if port["protocol"] == "fabric"]
    organizations = {port["organization"]: port for port in reversed(peers)}
    for name, first in organizations.items():
        files[_profile_path(first)] = _json(_connection_profile(name, peers, credentials))
    if peers:
        files["caliper-network.json"] = _json(_caliper_network(folder.absolute(), peers, credentials))
    files["ports.json"] = _json([{key: port[key] for key in ("protocol", "address", "node", "server")}
                                 | {"tls": port["tls"] == "true"} for port in ports])
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def _json(value: Any) -> str:
    return json.dumps(value, indent=2) + "\n"


def _organization_path(peer: Port) -> str:
    return f"peerOrganizations/{peer['domain']}"


def _profile_path(peer: Port) -> str:
    return f"{_organization_path(peer)}/connection-{peer['domain'].partition('.')[0]}.json"


def _connection_profile(name: str, peers: Sequence[Port], credentials: Mapping[str, str]) -> dict[str, Any]:
    """Fabric's common connection profile for the clients of an organisation. A peer has its first port there."""
    first = {peer["host"]: peer for peer in reversed(peers)}
    served = {host: first[host] for host in dict.fromkeys(peer["host"] for peer in peers)}
    organizations: dict[str, Any] = {}
    channels: dict[str, Any] = {}
    for host, peer in served.items():
        organizations.setdefault(peer["organization"], {"mspid": peer["msp"], "peers": []})["peers"].append(host)
        for channel in peer["channels"].split():
            channels.setdefault(channel, {"peers": {}})["peers"][host] = {}
    return {"name": f"iot-ledger-{name}", "version": "1.0.0", "client": {"organization": name},
            "organizations": organizations, "channels": channels,
            "peers": {host: _peer(peer, credentials) for host, peer in served.items()}}


def _peer(peer: Port, credentials: Mapping[str, str]) -> dict[str, Any]:
    address = Address.parse(peer["address"])
    address = address._replace(host=ANY_HOST.get(address.host, address.host))
    if peer["tls"] != "true":
        return {"url": f"grpc://{address}"}
    return {"url": f"grpcs://{address}",
            "tlsCACerts": {"pem": credentials[f"{_organization_path(peer)}/peers/{peer['host']}/tls/ca.crt"]},
            "grpcOptions": {"ssl-target-name-override": peer["host"], "hostnameOverride": peer["host"]}}


def _caliper_network(folder: Path, peers: Sequence[Port], credentials: Mapping[str, str]) -> dict[str, Any]:
    """Caliper's network configuration, version 2. From the second channel on, a contract's ID ends in @CHANNEL."""
    chaincode = peers[0]["chaincode"]
    channels = list(dict.fromkeys(channel for peer in peers for channel in peer["channels"].split()))
    organizations = []
    for peer in {peer["msp"]: peer for peer in peers}.values():
        users = f"{_organization_path(peer)}/users/"
        names = sorted({path.removeprefix(users).partition("@")[0] for path in credentials
                        if path.startswith(f"{users}User")}, key=lambda name: (len(name), name))
        homes = {name: folder / f"{users}{name}@{peer['domain']}/msp" for name in names}
        organizations.append({
            "mspid": peer["msp"],
            "identities": {"certificates": [
                {"name": name, "clientPrivateKey": {"path": str(home / "keystore/priv_sk")},
                 "clientSignedCert": {"path": str(home / "signcerts/cert.pem")}} for name, home in homes.items()]},
            "connectionProfile": {"path": str(folder / _profile_path(peer)), "discover": False}})
    return {"name": "iot-ledger", "version": "2.0.0", "caliper": {"blockchain": "fabric"},
            "channels": [{"channelName": channel, "contracts": [
                {"id": chaincode, "contractID": chaincode if channel == channels[0] else f"{chaincode}@{channel}"}]}
                for channel in channels],
            "organizations": organizations}
