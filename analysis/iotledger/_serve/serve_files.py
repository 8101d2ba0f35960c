# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What real programs need to reach a served run: its ports, certificates, identities and connection
profiles.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Mapping, Sequence

from .serve_address import LOOPBACK, Address

FOLDER = "connect"  # in that of the results
# By which programs on this machine reach a listener. With localhost, an SDK recognizes the nodes of
# its profile in the answers of discovery.
LOCAL_HOSTS = {LOOPBACK: "localhost", "0.0.0.0": "localhost", "::": "::1"}

Port = Mapping[str, str]  # as `_core.Ports.describe` has it, with its `address`


def write(
    folder: Path,
    ports: Sequence[Port],
    credentials: Mapping[str, str],
    is_test_network: bool = False,
) -> None:
    """Writes all files, ports.json last. @param credentials texts by relative path"""
    files = dict(credentials)
    peers = [port for port in ports if port["protocol"] == "fabric"]
    organizations = {port["organization"]: port for port in reversed(peers)}
    for name, first in organizations.items():
        profile = _json(_connection_profile(name, ports, credentials, is_test_network))
        path = _profile_path(first)
        files[path] = profile
        files[path.removesuffix("json") + "yaml"] = profile
        files |= _wallet(first, credentials)
    for authority in _first_ports(ports, "ca").values():
        files |= _enrollment_files(authority, credentials)
    if peers:
        network = _caliper_network(folder.absolute(), peers, credentials)
        files["caliper-network.json"] = _json(network)
    files["ports.json"] = _json([_describe_port(port) for port in ports])
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def _json(value: Any) -> str:
    return json.dumps(value, indent=2) + "\n"


def _describe_port(port: Port) -> dict[str, Any]:
    """Return a port's entry in ports.json."""
    return {
        "protocol": port["protocol"],
        "address": port["address"],
        "node": port["node"],
        "server": port["server"],
        "tls": port["tls"] == "true",
    }


def _organization_path(peer: Port) -> str:
    return f"peerOrganizations/{peer['domain']}"


def _profile_path(peer: Port) -> str:
    return f"{_organization_path(peer)}/connection-{peer['domain'].partition('.')[0]}.json"


def _first_ports(ports: Sequence[Port], protocol: str) -> dict[str, Port]:
    """The first port to each server of a protocol, by the server's host name."""
    first: dict[str, Port] = {}
    for port in ports:
        if port["protocol"] == protocol:
            first.setdefault(port["host"], port)
    return first


def _connection_profile(
    name: str, ports: Sequence[Port], credentials: Mapping[str, str], is_test_network: bool
) -> dict[str, Any]:
    """Fabric's common connection profile for the clients of an organisation. It suffices without
    discovery.

    @param is_test_network whether the nodes of channels get the names of discovery, NAME:PORT. The
        test network's profile lists no channels, so its applications know only these names.
    """

    def discovered(port: Port) -> str:
        return f"{port['name']}:{Address.parse(port['address']).port}"

    peers = _first_ports(ports, "fabric")
    orderers = _first_ports(ports, "orderer")
    authorities = _first_ports(ports, "ca")
    # The organization's peers by their other names, which include its peer0.
    aliases = {peer["name"]: peer for peer in peers.values() if peer["organization"] == name}
    if is_test_network:
        peers = {discovered(peer): peer for peer in peers.values()}
    orderers = {
        discovered(port) if is_test_network else port["name"]: port for port in orderers.values()
    }
    organizations: dict[str, Any] = {}
    channels: dict[str, Any] = {}
    for host, peer in peers.items():
        organizations.setdefault(peer["organization"], {"mspid": peer["msp"], "peers": []})
        organizations[peer["organization"]]["peers"].append(host)
        for channel in peer["channels"].split():
            channels.setdefault(channel, {"orderers": list(orderers), "peers": {}})
            channels[channel]["peers"][host] = {}
    for host, authority in authorities.items():
        organizations[authority["organization"]]["certificateAuthorities"] = [host]
    if is_test_network:  # its peer0 comes first, as there; the SDK needs the other name's MSP too
        first, *others = organizations[name]["peers"]
        organizations[name]["peers"] = [next(iter(aliases)), *others, first]
    return {
        "name": f"iot-ledger-{name}",
        "version": "1.0.0",
        "client": {"organization": name},
        "organizations": organizations,
        "channels": channels,
        "peers": {host: _node(host, peer, credentials) for host, peer in (peers | aliases).items()},
        "orderers": {host: _node(host, port, credentials) for host, port in orderers.items()},
        "certificateAuthorities": {
            host: _authority(port, credentials) for host, port in authorities.items()
        },
    }


def url(scheme: str, port: Port) -> str:
    """How a program on this machine reaches a port. @param scheme without TLS"""
    address = Address.parse(port["address"])
    host = LOCAL_HOSTS.get(address.host, address.host)
    if host == "localhost" and scheme != "grpc":  # unlike gRPC, an HTTP client may try only ::1
        host = LOOPBACK
    if port["tls"] == "true":
        scheme += "s"
    return f"{scheme}://{address._replace(host=host)}"


def _tls_root(port: Port, credentials: Mapping[str, str]) -> str:
    kind = "orderer" if port["protocol"] == "orderer" else "peer"
    domain = port["domain"]
    return credentials[f"{kind}Organizations/{domain}/tlsca/tlsca.{domain}-cert.pem"]


def _node(name: str, port: Port, credentials: Mapping[str, str]) -> dict[str, Any]:
    host = name.partition(":")[0]
    if port["tls"] != "true":
        return {"url": url("grpc", port)}
    return {
        "url": url("grpc", port),
        "tlsCACerts": {"pem": _tls_root(port, credentials)},
        "grpcOptions": {"ssl-target-name-override": host, "hostnameOverride": host},
    }


def _authority(port: Port, credentials: Mapping[str, str]) -> dict[str, Any]:
    return {
        "url": url("http", port),
        "caName": port["caName"],
        "tlsCACerts": {"pem": [_tls_root(port, credentials)] if port["tls"] == "true" else []},
        "httpOptions": {"verify": False},
    }


def _enrollment_files(authority: Port, credentials: Mapping[str, str]) -> dict[str, str]:
    """What scripts for the test network give fabric-ca-client, and copy into the MSP folder that it
    writes, by path.
    """
    organization = _organization_path(authority)
    domain = authority["domain"]
    port_number = Address.parse(authority["address"]).port
    # This is the name that fabric-ca-client gives the root certificate.
    root = f"cacerts/localhost-{port_number}-{authority['caName']}.pem"
    units = {
        f"{role.title()}OUIdentifier": {"Certificate": root, "OrganizationalUnitIdentifier": role}
        for role in ("client", "peer", "admin", "orderer")
    }
    trusted = credentials[f"{organization}/ca/ca.{domain}-cert.pem"]
    root_certificate = credentials[f"{organization}/users/Admin@{domain}/msp/cacerts/ca.pem"]
    server_folder = f"fabric-ca/{domain.partition('.')[0]}"
    return {
        f"{server_folder}/ca-cert.pem": trusted,
        f"{server_folder}/tls-cert.pem": trusted,
        f"{organization}/msp/{root}": root_certificate,
        f"{organization}/msp/config.yaml": _json({"NodeOUs": {"Enable": True, **units}}),
    }


def _wallet(peer: Port, credentials: Mapping[str, str]) -> dict[str, str]:
    """The users of a peer's organization as a file system wallet of fabric-network 2.2, by path."""
    users = f"{_organization_path(peer)}/users/"
    homes = [
        path.removesuffix("/keystore/priv_sk")
        for path in credentials
        if path.startswith(users) and path.endswith("/keystore/priv_sk")
    ]
    wallet = f"wallet/{peer['domain'].partition('.')[0]}"
    files = {}
    for home in homes:
        user = home.removeprefix(users).partition("@")[0]
        identity = {
            "credentials": {
                "certificate": credentials[f"{home}/signcerts/cert.pem"],
                "privateKey": credentials[f"{home}/keystore/priv_sk"],
            },
            "mspId": peer["msp"],
            "type": "X.509",
            "version": 1,
        }
        files[f"{wallet}/{user}.id"] = _json(identity)
    return files


def _caliper_network(
    folder: Path, peers: Sequence[Port], credentials: Mapping[str, str]
) -> dict[str, Any]:
    """Return Caliper's network configuration, version 2.

    From the second channel on, a contract's ID ends in @CHANNEL.
    """
    chaincodes = peers[0]["chaincodes"].split()
    names = dict.fromkeys(name for peer in peers for name in peer["channels"].split())
    channels = []
    for number, name in enumerate(names):
        suffix = f"@{name}" if number > 0 else ""
        contracts = [
            {"id": chaincode, "contractID": chaincode + suffix} for chaincode in chaincodes
        ]
        channels.append({"channelName": name, "contracts": contracts})
    peer_by_msp = {peer["msp"]: peer for peer in peers}
    return {
        "name": "iot-ledger",
        "version": "2.0.0",
        "caliper": {"blockchain": "fabric"},
        "channels": channels,
        "organizations": [
            _caliper_organization(folder, peer, credentials) for peer in peer_by_msp.values()
        ],
    }


def _caliper_organization(
    folder: Path, peer: Port, credentials: Mapping[str, str]
) -> dict[str, Any]:
    """Return the entry of a peer's organization in Caliper's network configuration."""
    users = f"{_organization_path(peer)}/users/"
    names = {
        path.removeprefix(users).partition("@")[0]
        for path in credentials
        if path.startswith(f"{users}User")
    }
    certificates = []
    for name in sorted(names, key=lambda name: (len(name), name)):
        home = folder / f"{users}{name}@{peer['domain']}/msp"
        certificates.append(
            {
                "name": name,
                "clientPrivateKey": {"path": str(home / "keystore/priv_sk")},
                "clientSignedCert": {"path": str(home / "signcerts/cert.pem")},
            }
        )
    return {
        "mspid": peer["msp"],
        "identities": {"certificates": certificates},
        "connectionProfile": {"path": str(folder / _profile_path(peer)), "discover": False},
    }
