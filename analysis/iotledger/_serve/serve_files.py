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
        files[_profile_path(first)] = files[
            _profile_path(first).removesuffix("json") + "yaml"
        ] = profile
        files |= _wallet(first, credentials)
    for authority in _first_ports(ports, "ca").values():
        files |= _enrollment_files(authority, credentials)
    if peers:
        files["caliper-network.json"] = _json(
            _caliper_network(folder.absolute(), peers, credentials)
        )
    files["ports.json"] = _json(
        [
            {key: port[key] for key in ("protocol", "address", "node", "server")}
            | {"tls": port["tls"] == "true"}
            for port in ports
        ]
    )
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def _json(value: Any) -> str:
    return json.dumps(value, indent=2) + "\n"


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
        test network's
        profile lists no channels, so its applications know only these names.
    """

    def discovered(port: Port) -> str:
        return f"{port['name']}:{Address.parse(port['address']).port}"

    peers, orderers, authorities = (
        _first_ports(ports, protocol) for protocol in ("fabric", "orderer", "ca")
    )
    aliases = {
        peer["name"]: peer for peer in peers.values() if peer["organization"] == name
    }  # with its peer0
    if is_test_network:
        peers = {discovered(peer): peer for peer in peers.values()}
    orderers = {
        discovered(port) if is_test_network else port["name"]: port for port in orderers.values()
    }
    organizations: dict[str, Any] = {}
    channels: dict[str, Any] = {}
    for host, peer in peers.items():
        organizations.setdefault(peer["organization"], {"mspid": peer["msp"], "peers": []})[
            "peers"
        ].append(host)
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
    return f"{scheme}{'s' * (port['tls'] == 'true')}://{address._replace(host=host)}"


def _tls_root(port: Port, credentials: Mapping[str, str]) -> str:
    kind = "orderer" if port["protocol"] == "orderer" else "peer"
    return credentials[
        f"{kind}Organizations/{port['domain']}/tlsca/tlsca.{port['domain']}-cert.pem"
    ]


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
    organization, domain = _organization_path(authority), authority["domain"]
    root = f"cacerts/localhost-{Address.parse(authority['address']).port}-{authority['caName']}.pem"  # its name for it
    units = {
        f"{role.title()}OUIdentifier": {"Certificate": root, "OrganizationalUnitIdentifier": role}
        for role in ("client", "peer", "admin", "orderer")
    }
    trusted = credentials[f"{organization}/ca/ca.{domain}-cert.pem"]
    return {
        **{
            f"fabric-ca/{domain.partition('.')[0]}/{name}-cert.pem": trusted
            for name in ("ca", "tls")
        },
        f"{organization}/msp/{root}": credentials[
            f"{organization}/users/Admin@{domain}/msp/cacerts/ca.pem"
        ],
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
    return {
        f"wallet/{peer['domain'].partition('.')[0]}/{home.removeprefix(users).partition('@')[0]}.id": _json(
            {
                "credentials": {
                    "certificate": credentials[f"{home}/signcerts/cert.pem"],
                    "privateKey": credentials[f"{home}/keystore/priv_sk"],
                },
                "mspId": peer["msp"],
                "type": "X.509",
                "version": 1,
            }
        )
        for home in homes
    }


def _caliper_network(
    folder: Path, peers: Sequence[Port], credentials: Mapping[str, str]
) -> dict[str, Any]:
    """Caliper's network configuration, version 2. From the second channel on, a contract's ID ends
    in @CHANNEL.
    """
    chaincodes = peers[0]["chaincodes"].split()
    channels = list(
        dict.fromkeys(channel for peer in peers for channel in peer["channels"].split())
    )
    organizations = []
    for peer in {peer["msp"]: peer for peer in peers}.values():
        users = f"{_organization_path(peer)}/users/"
        names = sorted(
            {
                path.removeprefix(users).partition("@")[0]
                for path in credentials
                if path.startswith(f"{users}User")
            },
            key=lambda name: (len(name), name),
        )
        homes = {name: folder / f"{users}{name}@{peer['domain']}/msp" for name in names}
        organizations.append(
            {
                "mspid": peer["msp"],
                "identities": {
                    "certificates": [
                        {
                            "name": name,
                            "clientPrivateKey": {"path": str(home / "keystore/priv_sk")},
                            "clientSignedCert": {"path": str(home / "signcerts/cert.pem")},
                        }
                        for name, home in homes.items()
                    ]
                },
                "connectionProfile": {"path": str(folder / _profile_path(peer)), "discover": False},
            }
        )
    return {
        "name": "iot-ledger",
        "version": "2.0.0",
        "caliper": {"blockchain": "fabric"},
        "channels": [
            {
                "channelName": channel,
                "contracts": [
                    {
                        "id": chaincode,
                        "contractID": chaincode
                        if channel == channels[0]
                        else f"{chaincode}@{channel}",
                    }
                    for chaincode in chaincodes
                ],
            }
            for channel in channels
        ],
        "organizations": organizations,
    }
