# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which operations of a host profile the nodes of a role use, by the names of the profile's rows.
"""

from __future__ import annotations

import re
from typing import Iterator

from .nodes import Tree, entries_of
from .ranges import WITHOUT_MQTT

SERVERS = ("broker", "peer", "orderer", "ca", "store", "queue")  # roles that accept TLS connections
OF_PLATFORM = ("application", "provider", "gateway")
SOCKETS = ("socket-read", "socket-write")


def used(scenario: Tree, role: str) -> set[str]:
    """RSA's have their key size, as in `rsa-keygen 2048`. @param scenario resolved"""
    return {
        *_of_sockets(scenario, role),
        *_of_tls(scenario, role),
        *_of_ledger(scenario, role),
        *_of_key_verification(scenario, role),
    }


def _of_sockets(scenario: Tree, role: str) -> tuple[str, ...]:
    """The costs of Fabric's programs and a broker profile include their socket calls."""
    if role == "broker":
        profile = (scenario.get("mqtt") or {}).get("profile", "none")
        return SOCKETS if profile == "none" else ()
    has_streams = bool({"queue", "streaming"} & set(scenario.get("storage") or ()))
    is_client = "mqtt" in scenario and role not in WITHOUT_MQTT
    if is_client or role in ("queue", "reader", "camera") or (has_streams and role in OF_PLATFORM):
        return SOCKETS
    return ()


def _of_tls(scenario: Tree, role: str) -> Iterator[str]:
    """As TlsCosts charges them."""
    network = scenario.get("network") or {}
    if network.get("transport") != "tls":
        return
    tls, is_server = network.get("tls") or {}, role in SERVERS
    is_client = role not in ("broker", "ca")
    yield from ("sha-256", *_both_ways(tls.get("cipherSuite", "aes-256-gcm")))
    group = str(tls.get("group", "x25519"))
    if group.startswith("x25519"):
        yield from ("x25519-keygen", "x25519-derive")
    if group.startswith("p-256"):
        yield from ("ecdsa-p256-keygen", "ecdh-p256-derive")
    for kem in re.findall(r"ml-kem-\d+", group):
        if is_server:
            yield f"{kem}-encaps"
        if is_client:
            yield from (f"{kem}-keygen", f"{kem}-decaps")
    key = str(tls.get("certificate", "ecdsa-p256"))
    sign, verify = (
        (f"rsa-oaep-decrypt {key[4:]}", f"rsa-oaep-encrypt {key[4:]}")
        if key.startswith("rsa-")
        else (f"{key}-sign", f"{key}-verify")
    )
    if is_server or tls.get("mutual"):
        yield sign
    if is_client or tls.get("mutual"):
        yield from (verify, "x509-verify")
    if is_server and tls.get("resumption"):
        yield from _both_ways("aes-256-cbc")  # of session tickets


def _of_ledger(scenario: Tree, role: str) -> Iterator[str]:
    if "fabric" not in scenario:
        return
    if role in ("peer", "orderer", "ca"):
        yield "ecdsa-p256-verify"
        if role != "ca":
            yield "x509-verify"
    strategy = (scenario.get("keyVerification") or {}).get("verification") or {}
    anchors = any(
        group.get("anchorEvery")
        for group in entries_of((scenario.get("traffic") or {}).get("subscribers"))
    )
    if (
        role in ("peer", "orderer", "ca", "client", *OF_PLATFORM)
        or _group(scenario, role).get("ledger")
        or role == "subscriber"
        and anchors
        or role == "device"
        and "ledger" in strategy.values()
    ):
        yield from ("ecdsa-p256-sign", "sha-256")
    if role == "store":
        yield "sha-256"
    applications = entries_of((scenario.get("platform") or {}).get("applications"))
    if role in ("application", "provider") and any(
        group.get("sealed") for group in applications
    ):  # HPKE
        yield from ("ecdsa-p256-keygen", "ecdh-p256-derive", *_both_ways("aes-256-gcm"))


def _of_key_verification(scenario: Tree, role: str) -> Iterator[str]:
    verification, crypto = scenario.get("keyVerification"), scenario.get("crypto") or {}
    if not verification:
        return
    protocols = {
        gateway.get("protocol")
        for gateway in entries_of((scenario.get("platform") or {}).get("gateways"))
    }
    is_device = (
        role == "device"
        or _group(scenario, role).get("keys")
        or role in ("application", "gateway")
        and protocols & {"mtp", "sscp"}
    )
    has_topics = verification.get("protocol") == "sscp"
    kind = str(crypto.get("keyType", "rsa"))

    def of_key(step: str, size: str) -> str:
        name = {"encaps": "oaep-encrypt", "decaps": "oaep-decrypt"}.get(step, step)
        return f"rsa-{name} {crypto.get(size, 2048)}" if kind == "rsa" else f"{kind}-{step}"

    makes_keys = verification.get("registration") != "provisioned"
    if role == "broker" and has_topics and makes_keys:
        yield of_key("keygen", "topicRsaBits")
    if is_device:
        if makes_keys:
            yield of_key("keygen", "rsaBits")
        yield from (
            of_key(step, "topicRsaBits" if has_topics else "rsaBits")
            for step in ("encaps", "decaps")
        )
        yield from _both_ways(crypto.get("aes", "aes-256-gcm"))
    if (is_device or role == "broker") and "digest" in (
        verification.get("verification") or {}
    ).values():
        yield from ("sha-256", "ecdsa-p256-verify" if is_device else "ecdsa-p256-sign")


def _group(scenario: Tree, role: str) -> Tree:
    """The group of programmed devices of that name, if there is one."""
    group = (scenario.get("devices") or {}).get(role)
    return group if isinstance(group, dict) else {}


def _both_ways(cipher: str) -> tuple[str, ...]:
    return f"{cipher}-encrypt", f"{cipher}-decrypt"
