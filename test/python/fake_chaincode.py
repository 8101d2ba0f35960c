#!/usr/bin/python3 -S
# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A chaincode that dials its peer and writes its own frames, so it needs no shim, starts at once,
and can misbehave.

Its other functions, whatever they are called, write their first argument as a key.
Field numbers: hyperledger/fabric-protos, peer/chaincode_shim.proto.
"""

import os
import socket
import struct
import subprocess
import sys
import time

# Types of ChaincodeMessage
REGISTER = 1
INIT = 3
TRANSACTION = 5
COMPLETED = 6
ERROR = 7
GET = 8
PUT = 9
DEL = 10
INVOKE = 11
KEEPALIVE = 18
BATCH = 24
MULTIPLE = 25

# Types of HTTP/2 frames
DATA = 0
HEADERS = 1
SETTINGS = 4
PING = 6
WINDOW_UPDATE = 8
LARGEST_FRAME = 16_384


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def encode(*fields):
    return b"".join(
        varint(tag << 3) + varint(value)
        if isinstance(value, int)
        else varint(tag << 3 | 2) + varint(len(value)) + value
        for tag, value in fields
    )


def decode(data):
    """The values of each field."""
    fields, place = {}, 0

    def number():
        nonlocal place
        place += 1
        low = data[place - 1]
        return low if low < 128 else low & 127 | number() << 7

    while place < len(data):
        tag, value = number(), number()
        if tag & 7 == 2:
            value, place = data[place : place + value], place + value
        fields.setdefault(tag >> 3, []).append(value)
    return fields


class Peer:
    def __init__(self):
        host, port = sys.argv[-1].removeprefix("--peer.address=").split(":")
        self.socket = socket.create_connection((host, int(port)))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file, self.received, self.names, self.calls = self.socket.makefile("rb"), b"", [], 0
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.frame(SETTINGS, 0, 0, struct.pack(">HI", 4, 1 << 30))
        self.frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", 1 << 30))
        self.frame(
            HEADERS,
            4,
            1,
            b"".join(
                b"\0%c%s%c%s" % (len(name), name, len(value), value)
                for name, value in (
                    (b":method", b"POST"),
                    (b":scheme", b"http"),
                    (b":path", b"/protos.ChaincodeSupport/Register"),
                    (b":authority", b"peer"),
                    (b"content-type", b"application/grpc"),
                )
            ),
        )
        self.send(REGISTER, encode((2, os.environ["CORE_CHAINCODE_ID_NAME"].encode())))
        self.receive()
        self.abilities = decode(self.receive().get(3, [b""])[0])

    def frame(self, kind, flags, stream, body):
        self.socket.sendall(
            struct.pack(">I", len(body))[1:] + struct.pack(">BBI", kind, flags, stream) + body
        )

    def read_frame(self):
        head = self.file.read(9) or sys.exit()
        body = self.file.read(int.from_bytes(head[:3], "big"))
        self.received += body if head[3] == DATA else b""
        if head[3:5] == bytes([SETTINGS, 0]):
            self.frame(SETTINGS, 1, 0, b"")
        elif head[3:5] == bytes([PING, 0]):
            self.frame(PING, 1, 0, body)
        return head[3]

    def send_bytes(self, message):
        data = struct.pack(">BI", 0, len(message)) + message
        for begin in range(0, len(data), LARGEST_FRAME):
            self.frame(DATA, 0, 1, data[begin : begin + LARGEST_FRAME])

    def send(self, kind, payload=b""):
        self.send_bytes(encode((1, kind), (3, payload), *self.names))

    def receive(self):
        while len(self.received) < (end := 5 + int.from_bytes(self.received[1:5], "big")):
            self.read_frame()
        message, self.received = self.received[5:end], self.received[end:]
        return decode(message)

    def ask(self, kind, *fields):
        self.send(kind, encode(*fields))
        return self.receive().get(3, [b""])[0]

    def serve(self):
        while True:
            message = self.receive()
            if message[1] == [ERROR]:
                print(message[3][0].decode(), flush=True)
                continue
            self.names = [(4, message[4][0]), (7, message[7][0])]
            function, *arguments = decode(message[3][0])[1]
            self.calls += 1
            if message[1] == [INIT]:
                print("Init", function, arguments, decode(message[3][0])[3], flush=True)
            answer = self.call(function.decode(), *arguments)
            if answer is not None:
                self.send(COMPLETED, encode((1, 200), (3, answer)))
            if function == b"late":
                self.send(PUT, encode((1, b"key"), (2, b"value")))
            elif function == b"ping":  # while the peer has no reason to read
                self.frame(PING, 0, 0, bytes(8))
                while self.read_frame() != PING:
                    pass
                open(arguments[0], "w").close()

    def call(self, function, *arguments):
        if function == "who":
            return f"{os.environ['CORE_PEER_LOCALMSPID']} {os.getpid()} {self.calls}".encode()
        if function == "variable":
            return os.environb.get(arguments[0], b"")
        if function == "file":
            with open(arguments[0], "rb") as file:
                return file.read()
        if function == "batch":
            self.send(KEEPALIVE)
            return self.ask(
                BATCH,
                *((1, encode((1, key), (2, key.upper()), (5, PUT))) for key in arguments),
                (1, encode((1, arguments[0]), (5, DEL))),
            )
        if function == "multiple":
            return b",".join(decode(self.ask(MULTIPLE, *((1, key) for key in arguments)))[1])
        if function == "abilities":
            return repr(self.abilities).encode()
        if function == "ask":
            return self.ask(int(arguments[0]), (1, b"key"))
        if function == "raw":  # the answer to a request, without txid and channel_id
            self.send(int(arguments[0]), bytes.fromhex(b"".join(arguments[1:]).decode()))
            return repr(
                {tag: values for tag, values in self.receive().items() if tag in (1, 3)}
            ).encode()
        if function == "call":
            inner = encode(*((1, argument) for argument in arguments[1:]))
            self.send(INVOKE, encode((2, encode((2, arguments[0]))), (3, inner)))
            answer = self.receive()
            return self.call("crash") if answer[1] == [TRANSACTION] else answer[3][0]
        if function.lower() in ("fail", "init"):
            text = bytes.fromhex(arguments[0].decode()) * int(arguments[1])
            return self.send(COMPLETED, encode((1, 500), (2, text)))
        if function == "spin":
            end = time.process_time() + float(arguments[0])
            while time.process_time() < end:
                pass
            return b""
        if function == "hang":  # with a grandchild
            child = subprocess.Popen(["sleep", "600"])
            with open(arguments[0] + b".part", "w") as file:
                print(os.getpid(), child.pid, os.getpgrp(), file=file)
            os.rename(arguments[0] + b".part", arguments[0])
            time.sleep(600)
        while function == "chatter":
            self.ask(GET, (1, b"key"))
        if function == "crash":
            print(*(argument.decode() for argument in arguments))
            print("out of \x1b[31mluck\x1b[0m", flush=True)
            os._exit(7)
        mistakes = {
            "error": lambda: self.send(ERROR, b"no way"),
            "garbage": lambda: self.socket.sendall(b"\xff" * 100),
            "no-message": lambda: self.send_bytes(b"\xff"),
            "register": lambda: self.send(REGISTER),
            "bad-response": lambda: self.send(COMPLETED, b"\xff"),
        }
        if function in mistakes:
            return mistakes[function]()
        return self.ask(PUT, (1, arguments[0]), (2, b"1")) if arguments and arguments[0] else b""


if __name__ == "__main__":
    Peer().serve()
