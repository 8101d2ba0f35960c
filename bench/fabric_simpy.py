# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""four-peers.yaml as a minimal SimPy model, for `./iot-ledger bench peers`:
`fabric_simpy.py TRANSACTIONS TPS`.

Two peers endorse a transaction, an orderer puts it into a block, and every peer validates and
commits that block. There is no Raft, TLS, gossip or conflict, and no message has bytes. The model
writes a row per transaction, and prints their number and the mean latency [s].
"""

from __future__ import annotations

import csv
import random
import statistics
import sys
import tempfile
from dataclasses import dataclass
from typing import Any, Iterator

import simpy

PEERS = 4  # half of them in each organization
CORES = 2  # of a peer
MAX_MESSAGE_COUNT = 10
BATCH_TIMEOUT = 0.5  # [s]
HOP = 2e-3  # [s] from one node to another

# Mean times [s], roughly summed from profiles/fabric/epyc-2-core.yaml.
ENDORSE = 1.5e-3
ORDER = 1e-3
REPLICATE = 4e-3  # a block
VALIDATE = 0.7e-3
COMMIT = 8e-3  # a block

Process = Iterator[Any]


@dataclass
class Transaction:
    """An endorsed transaction, whose client waits until its gateway peer has committed it."""

    gateway: int
    committed: simpy.Event


class Ledger:
    """The peers and the orderer."""

    def __init__(self, world: simpy.Environment):
        self._world = world
        self._peers = [simpy.Resource(world, CORES) for _ in range(PEERS)]
        self._inboxes = [simpy.Store(world) for _ in range(PEERS)]
        self._orderer = simpy.Resource(world)
        self._batch: list[Transaction] = []
        for peer in range(PEERS):
            world.process(self._commit_blocks(peer))

    def submit(self, gateway: int) -> Process:
        """Take a transaction from its proposal to its commit at a peer."""
        world = self._world
        endorsers = (gateway, (gateway + PEERS // 2) % PEERS)
        yield world.all_of([world.process(self._endorse(peer)) for peer in endorsers])
        yield world.timeout(2 * HOP)
        yield from self._compute(self._orderer, ORDER)
        transaction = Transaction(gateway, world.event())
        self._batch.append(transaction)
        if len(self._batch) == MAX_MESSAGE_COUNT:
            self._cut()
        elif len(self._batch) == 1:
            world.process(self._cut_at_timeout(self._batch))
        yield transaction.committed

    def _compute(self, cores: simpy.Resource, mean: float) -> Process:
        with cores.request() as request:
            yield request
            yield self._world.timeout(random.expovariate(1 / mean))

    def _endorse(self, peer: int) -> Process:
        yield self._world.timeout(HOP)
        yield from self._compute(self._peers[peer], ENDORSE)
        yield self._world.timeout(HOP)

    def _cut_at_timeout(self, batch: list[Transaction]) -> Process:
        yield self._world.timeout(BATCH_TIMEOUT)
        if batch is self._batch:
            self._cut()

    def _cut(self) -> None:
        self._world.process(self._deliver(self._batch))
        self._batch = []

    def _deliver(self, block: list[Transaction]) -> Process:
        yield self._world.timeout(REPLICATE + 3 * HOP)
        for inbox in self._inboxes:
            inbox.put(block)

    def _commit_blocks(self, peer: int) -> Process:
        world, cores = self._world, self._peers[peer]
        while True:
            arrival = self._inboxes[peer].get()
            yield arrival
            block = arrival.value
            yield world.all_of([world.process(self._compute(cores, VALIDATE)) for _ in block])
            yield from self._compute(cores, COMMIT)
            for transaction in block:
                if transaction.gateway == peer:
                    transaction.committed.succeed()


def simulate(transactions: int, tps: float, table: Any) -> list[float]:
    """Return the latencies [s]. @param table a CSV writer"""
    world = simpy.Environment()
    ledger = Ledger(world)
    latencies = []

    def call(number: int) -> Process:
        sent = world.now
        yield from ledger.submit(number % PEERS)
        latencies.append(world.now + HOP - sent)
        table.writerow((number, sent, latencies[-1]))

    def offer_load() -> Process:
        for number in range(transactions):
            world.process(call(number))
            yield world.timeout(1 / tps)

    random.seed(1)
    world.process(offer_load())
    world.run()
    return latencies


if __name__ == "__main__":
    with tempfile.TemporaryFile("w") as file:
        found = simulate(int(sys.argv[1]), float(sys.argv[2]), csv.writer(file))
    print(len(found), statistics.fmean(found))
