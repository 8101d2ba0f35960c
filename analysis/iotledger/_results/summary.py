# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""summary.csv: the statistics of every quantity at every point of a sweep.

Rows of key verification are `<operation>.<quantity>`, as `pubcheck.latency`:

- latency and its parts [s], over the operations that came to an answer (outcome ok or mismatch):
  an operation that timed out has no latency, it counts against `success`;
- bytes [B], over all operations;
- success [1], 1 for an operation with outcome ok, else 0, over all operations;
- caught [1], of pubcheck: 1 for a send with a wrong copy of the recipient's key that verification
  stopped, 0 for one that went out, over all such sends (events.csv tells them); without any, none;
- refused [1], of an attack (replay, sybil …) and nothing else: 1 where it was refused, 0 where it
  was accepted.

Rows of telemetry, over its messages, each once for each subscriber:

- telemetry.latency [s] of those that arrived, from publish to receipt;
- telemetry.delivery [1], 1 for a message that arrived, 0 for one that failed.

Rows of the message balance (doc/balance.rst), over all MQTT messages, one value for each run:

- balance.delivered, balance.lost, balance.in-flight and balance.no-subscriber [1], each message once for
  each subscriber, and the lost ones by cause, as balance.lost.dropped-by-the-broker;
- balance.<group>.loss [1], the share of the messages of a group of publishers that failed.

Rows of outages, in which a node of telemetry had crashed or its link was down, from events.csv:

- outage.lost [1], messages lost, each once for each subscriber, one value for each run, and the same for
  each cause, as outage.lost.broker-down;
- outage.heard [s], from the end of an outage until all publishers were heard again, if they were;
- outage.recovered [1], 1 for an outage after which they were, else 0.

Rows of reconnects, over the clients that lost a broker by its crash or its link, from events.csv:

- reconnect.wait [s], from the end of the outage until a client had its CONNACK, if it had in the run;
- reconnect.success [1], 1 for such a client, else 0;
- reconnect.clients [1] and reconnect.last [s], one value for each outage; the last one only if all were served;
- reconnect.dropped [1], segments that full listen backlogs dropped, one value for each run;
- if the clients have several roles, the first four also for each, as reconnect.publisher.wait.

Rows of TLS handshakes, with `results.handshakes: true`. They are of the devices, without the subscribers of
telemetry, bridges and attackers. Each role has them too, as handshake.subscriber.first:

- handshake.first [s], from when a client began to connect until the broker had accepted it, for the first
  time, and handshake.again [s], the same of all later times;
- handshake.bytes [B], the TLS records of both ends, with session tickets;
- handshake.resumed [1], 1 for a handshake that resumed a session, else 0;
- handshake.success [1], 1 for a handshake, 0 for a client that tried in vain until the end;
- handshake.failed [1], attempts to connect that led to no handshake, one value for each run.

Rows of devices that users programmed, for each group of them:

- <group>.message.latency [s], from publish to receipt, and <group>.message.delivery [1], as of telemetry;
- <group>.publish.latency [s] of the messages with outcome ok, until the broker's acknowledgement;
- <group>.publish.success [1], 1 for such a message, else 0, over those that were not unfinished;
- <group>.<column> for each column of numbers in devices.csv, over its finite values. The endings _s and
  _bytes give the unit and are left out. Where that name is taken, it is <group>.record.<column>, with the ending.

Their transactions are the round `devices`, which has no rates.

Rows of requests for services of the platform:

- request.latency [s] of those that were done (outcome ok), from the application's wish to the response
  that it has, and its steps, which add up to it: to-broker, to-gateway, gateway (by way of a gateway
  only), query, store, ask, ask-order, ask-commit, ask-notice, ask-fetch, retrieve, act, answer,
  answer-order, answer-commit, answer-notice, answer-fetch and answer-delivery;
- request.success [1], 1 for a request that was done, else 0.

Rows of live streams, over the viewings that had a picture; the first two are of those that the viewer
ended, and of all:

- stream.latency [s], from the wish to watch to the first picture;
- stream.success [1], 1 for a viewing that lasted until the viewer left, else 0;
- stream.token, stream.connect and stream.buffer [s], which add up to the time to the first picture;
- stream.behind [s], from the capture of the last picture until it was shown;
- stream.stalls [1] and stream.stalled [s], how often and how long playing stalled;
- stream.rate [B/s], video shown in the time from the first picture to the end;
- stream.viewers [1], how many watched when the viewing had its first picture, itself included.

Rows of a round of a ledger's workload are `<label>.<quantity>`, as `create.latency`:

- latency [s] of successful transactions (code VALID) and queries (code OK), from the client's call
  to its outcome, and what it is made of: of transactions `endorse` (call to endorsed), `submit`
  (endorsed to acknowledged by the orderer), `cut` (until its block was cut), `agree` (until the orderers had agreed
  on that) and `validate` (until the commit status), with `commit` as the sum of these three; of queries
  `evaluate`, the whole; where transactions were sent again after conflicts, `retry` (call to last attempt);
- success [1], 1 for a transaction or query that succeeded, else 0, over all of the round;
- envelope [B], size of the transactions that were endorsed;
- throughput, sendrate and askedrate [1/s], one value for each run, as caliper.csv has them.

Rows of blocks, over the blocks with transactions that peers committed in the workload's time (no
configuration, no deployment of chaincode):

- block.transactions [1] and block.bytes [B], the whole encoded block;
- block.interval [s], from the cut of one block to the cut of the channel's next;
- block.consensus [s], from its cut by the leader until the first orderer knew that it was agreed on;
- block.commit [s], from then until the last of the peers had committed it.

Rows of what followed when a leading orderer crashed, from events.csv, one value for each crash and
channel it led:

- failover.election [s], from the crash to the election of another leader;
- failover.resume [s], from the crash to the first commit of another leader's block;
- failover.lost [1], transactions lost that had been acknowledged, in all of the run.

Rows of the ordering service, from unconfirmed.csv, one value for each run. Results with faults have them:

- ordering.pause [s], the longest time for which endorsed transactions waited and no block was agreed on;
- ordering.halted [1], 1 if the last pause never ended, else 0. It then counts until the last client gave up;
- ordering.lost [1], transactions whose Submit was acknowledged, and that no peer has at the end of the run;
- ordering.misreported [1], transactions whose Submit failed, but that a peer has committed;
- ordering.forked [1], 1 if orderers or peers have different blocks with the same number, else 0.

Rows of resources are `<role>.<quantity>`, as `broker.cpu`. Without a ledger there are only cpu [1], the
utilisation of the role's hosts, and memory [B], if it is known, over the samples of resources.csv.
With one there is a value for each node and run, over the samples that overlap the workload (first
call to last outcome):

- cpu [1], mean utilisation of the node's host, with whatever else runs there;
- cpu_time [s], core-time of the nodes' own processes (the roles chaincode and couchdb have this alone);
- memory [B], mean of what the samples found in use;
- received, sent, written and read [B], network and disk in total. A disk is its machine's.

The role system has what machines use beside all nodes (`hosts.*.background`).

Means weigh a sample by its overlap; totals take it whole. A client has one sample, of the whole
run, its memory is not modelled. Time in which the run only waited for a timeout, such as traffic.patience,
counts neither here nor in the energies (`measured_s` of resources.csv).

Rows of energy are there for roles whose machines or links have figures (doc/radio-and-energy.rst):

- energy.<role> [J] and energy.<role>.power [W], a value for each node and run, over the whole run;
- energy.<role>.reading [J], the joules of all nodes of the role over the number of readings, a value
  for each run; likewise .operation, .message, .request and .transaction, the last while the workload lasted;
- after each of the energies its parts .idle, .busy and .radio [J].

The percentiles of more than a million operations, messages, requests, transactions or devices
(`tables.MOST_ROWS`) are of a random part, the same each time: about half a million or more. Of a hundred,
95 are within 98 / sqrt(n) percentage points of the one that is meant, n being how many of the values
were in that part. All else is of all rows.

`mean`, `stddev` (of the sample) and the percentiles (interpolated linearly) are over the values of all
repetitions. `ci95` is half the width of the 95 % confidence interval of the mean by Student's t. Its
standard error is the jackknife's over the repetitions, which are independent. It is empty unless two repetitions have values.
"""

from __future__ import annotations

from pathlib import Path
from typing import IO, Any, Collection, Iterator

import numpy as np
import pandas as pd

from .._base.interrupts import undisguised
from .._base.points import cells
from .._base.quantities import COLUMNS, Quantity, describe, half_width, percentile
from .._store.idle_samples import SAMPLES, Repeated
from .._store.records import INFIX
from .._store.whole import Moments
from .._subjects import devices
from .._subjects.tables import Tables

# The order of a point's rows, by table, as released. Further tables follow.
ORDER = ("operations", "telemetry", "events", "handshakes", "deliveries", "publishes", "requests", "streams",
         "transactions", "blocks", "resources", "balance")


def _measured(tables: Tables) -> Iterator[tuple[Quantity, np.ndarray, np.ndarray, Moments | Repeated | None]]:
    """Each quantity that has values: those that were kept, the run of each, and what all tell if not all were kept."""
    for name, quantity in _named(tables):
        known = quantity.values.notna().to_numpy()
        whole: Moments | Repeated | None = tables.moments.get((int(quantity.point), quantity.name))
        if INFIX not in quantity.name and SAMPLES in quantity.rows and (quantity.rows[SAMPLES] > 1).any():
            whole = Repeated(*(own.to_numpy()[known] for own in (
                quantity.values.astype(float), quantity.rows[SAMPLES], quantity.rows["run"])))
        if known.any() or whole:
            yield (quantity._replace(name=name), quantity.values.to_numpy(dtype=float)[known],
                   quantity.rows["run"].to_numpy()[known], whole)


def _named(tables: Tables) -> Iterator[tuple[str, Quantity]]:
    """All quantities with their names in the summary. What devices recorded comes last, and gives way."""
    taken = set()
    for subject in sorted(tables.subjects, key=lambda own: (*ORDER, own.name).index(own.name)):
        for quantity in subject.quantities(tables):
            taken.add(quantity.name)
            yield quantity.name, quantity
    yield from devices.named_quantities(tables, taken)


def summarise(tables: Tables) -> pd.DataFrame:
    """The summary of a sweep's tables."""
    rows: list[dict[str, Any]] = []
    swept = cells(tables.points)
    for (point, name, unit, _, _), kept, runs, whole in _measured(tables):
        rows.append({"point": int(point), **swept[int(point)], "quantity": name, "unit": unit,
                     **(whole.describe(kept) if whole else describe(kept, runs))})
    rows.sort(key=lambda row: row["point"])
    return pd.DataFrame(rows, columns=["point", *swept[tables.points[0].number], "quantity", "unit", *COLUMNS])


def of_runs(tables: Tables) -> pd.DataFrame:
    """The same statistics of each run by itself: a row for each point, run and quantity that has values."""
    rows = []
    for (point, name, unit, _, _), kept, runs, whole in _measured(tables):
        found = ({run: own.describe(kept[runs == run]) for run, own in whole.by_run()} if whole else
                 {run: describe(kept[runs == run], runs[runs == run]) for run in np.unique(runs)})
        rows += [{"point": int(point), "run": int(run), "quantity": name, "unit": unit, **statistics}
                 for run, statistics in found.items()]
    return pd.DataFrame(rows, columns=["point", "run", "quantity", "unit", *COLUMNS])


def percentile_of(tables: Tables, names: Collection[str], share: float) -> dict[tuple[int, str], tuple[float, float]]:
    """Any percentile of some quantities over all repetitions, by point and name, with the `half_width` of the runs'."""
    return {(int(quantity.point), quantity.name): (
        percentile(np.sort(kept), share),
        half_width([percentile(np.sort(kept[runs == run]), share) for run in np.unique(runs)]))
        for quantity, kept, runs, _ in _measured(tables) if quantity.name in names and len(kept)}


def write(summary: pd.DataFrame, path: Path | IO[str]) -> None:
    """Writes summary.csv, numbers to ten digits."""
    summary.to_csv(path, index=False, float_format="%.10g", lineterminator="\n")


@undisguised()
def read(tables: Tables) -> pd.DataFrame:
    """Reads the summary.csv beside some tables."""
    return pd.read_csv(tables.folder / "summary.csv", dtype=dict.fromkeys((*tables.keys, "quantity", "unit"), str),
                       keep_default_na=False, na_values={column: [""] for column in COLUMNS})
