# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Results do not depend on the release of nghttp2 that is loaded, nor on the wall clock."""

import ctypes

import pytest

import iotledger as il


def rate(tps):
    return {"type": "fixed-rate", "opts": {"tps": tps}}


# From 1.67 on, nghttp2 closes a connection after 1,000 frames for closed streams, plus 33 for each
# real second.
def test_answers_after_their_deadlines_never_close_the_connection():
    scenario = {
        "network": {
            "transport": "tcp",
            "fidelity": "message",
            "links": [{"nodes": "client*", "delay": "300ms"}],
        },
        "fabric": {"chaincode": "asset-transfer-basic"},
        "workload": {
            "workers": 1,
            "clients": 1,
            "timeouts": {"evaluate": "500ms"},
            "rounds": [
                {
                    "label": "create",
                    "operation": "CreateAsset",
                    "txNumber": 10,
                    "rateControl": rate(50),
                },
                {
                    "label": "read",
                    "operation": "ReadAsset",
                    "txNumber": 1500,
                    "rateControl": rate(200),
                },
            ],
        },
    }
    first, second = (il.run(scenario).transactions for _ in range(2))

    assert first.loc[first["round"] == "read", "code"].value_counts().to_dict() == {
        "DEADLINE_EXCEEDED": 1500
    }
    assert first.equals(second)


# grpc-go, internal/transport/controlbuf.go: streams send a frame each in turn. From 1.65 on,
# nghttp2 does not.
@pytest.mark.parametrize("direction", ["requests", "responses"])
def test_large_messages_on_one_connection_take_turns(direction):
    class Sizes:
        def echo(self, state, size, padding):
            return "x" * int(size)

    size = 1_000_000
    ends = []

    async def caller(node):
        async def call():
            await node.evaluate(
                "echo", *((0, "x" * size) if direction == "requests" else (size, ""))
            )
            ends.append(node.now - began)

        await node.evaluate("echo", 0, "")  # connects
        began = node.now
        for task in [node.spawn(call()), node.spawn(call())]:
            await task

    il.run(
        {
            "network": {
                "fidelity": "message",
                "links": [{"nodes": "caller*", "rate": "10Mbps", "delay": "200ms"}],
            },
            "fabric": {"chaincode": Sizes},
        },
        devices={"caller": caller},
    )

    alone = 8 * size / 10e6  # by which the second would follow the first, if it had to wait for it
    assert ends[0] > 2 * alone and ends[1] - ends[0] < alone / 10


@pytest.mark.long
@pytest.mark.newest
def test_the_manifest_names_the_loaded_release():
    class Info(ctypes.Structure):
        _fields_ = [("age", ctypes.c_int), ("number", ctypes.c_int), ("text", ctypes.c_char_p)]

    result = il.run({"keyVerification": {"devices": 3}})
    version = ctypes.CDLL("libnghttp2.so.14").nghttp2_version
    version.restype = ctypes.POINTER(Info)

    assert result.manifest["versions"]["nghttp2"] == version(0).contents.text.decode()
