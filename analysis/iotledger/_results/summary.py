# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""summary.csv: the statistics of every quantity at every point of a sweep.

Rows of key verification are named `<operation>.<quantity>`, such as `pubcheck.latency`:

- latency [s] of the operations that completed (outcome ok or mismatch). An operation that timed out has no latency,
  and counts as a failure in the row `success`;
- bytes [B], the network traffic of an operation, over all operations;
- success [1], the success rate: each operation counts as 1 if its outcome is ok, and otherwise as 0;
- caught [1], the share of wrong keys that verification (the operation pubcheck) detected. Each attempt to send with a
  wrong copy of the recipient's key counts as 1 if verification stopped it, and as 0 if the data was sent. events.csv
  lists these attempts; if there are none, the row is omitted;
- refused [1], the share of an attack's attempts that were refused: each attempt counts as 1 if it was refused, and as
  0 if it was accepted. Only attacks (replay, sybil …) have this row.

Rows of telemetry cover the messages of the scenario's traffic section, each counted once per subscriber:

- telemetry.latency [s], the time from publishing a message until the subscriber receives it, over the messages that
  arrived;
- telemetry.delivery [1], the delivery rate: each message counts as 1 if it arrived, and as 0 if it failed.

Rows of anchors cover the readings that subscribers should submit to the ledger (doc/cold-chain.rst):

- anchor.latency [s], the time from publishing a reading until its subscriber has the commit status, over the readings
  with the outcome ok. The latency's stages have their own rows, and add up to it: to-broker, in-broker, to-subscriber,
  endorsement, submission and block-commit;
- anchor.success [1], the success rate: a reading counts as 1 if its outcome is ok, and as 0 if it failed.

Rows of the message balance (doc/balance.rst) cover all MQTT messages, and have one value per run:

- balance.delivered, balance.lost, balance.in-flight and balance.no-subscriber [1], the number of messages with each
  outcome, counted once per subscriber. Lost messages also have a row for each cause, such as
  balance.lost.dropped-by-the-broker;
- balance.<group>.loss [1], the failure rate of the messages that a group of publishers sent.

Rows of outages are computed from events.csv. In an outage, a node that carries the messages of the traffic section
has crashed or stopped, or its link is down:

- outage.lost [1], the number of messages lost in a run, counted once per subscriber. Each cause also has a row, such
  as outage.lost.broker-down;
- outage.heard [s], the recovery time from the end of an outage until messages from all publishers arrive again. An
  outage without such a recovery has no value;
- outage.recovered [1], the share of outages with a recovery: an outage counts as 1 if messages from all publishers
  arrived again after it, and otherwise as 0.

Rows of reconnects are computed from events.csv. They cover the clients that lost their connection because the broker
crashed or stopped, or its link went down:

- reconnect.wait [s], the time from the end of the outage until a client received its CONNACK, over the clients that
  reconnected during the run;
- reconnect.success [1], the share of clients that reconnected: a client counts as 1 if it reconnected during the run,
  and otherwise as 0;
- reconnect.clients [1] and reconnect.last [s], the number of clients that had to reconnect, and the time until the
  last of them had reconnected. Each outage gives one value; the time is omitted unless all clients reconnected;
- reconnect.dropped [1], the number of TCP segments that were dropped in a run because a listen backlog was full;
- if the clients have several roles, each role also has the first four rows, such as reconnect.publisher.wait.

Rows of TLS handshakes need `results.handshakes: true`. They cover the devices, but not the subscribers of the traffic
section, bridges or attackers. Each role also has its own rows, such as handshake.subscriber.first:

- handshake.first [s] and handshake.again [s], the time from when a client began to connect until the broker accepted
  it. The former covers each client's first connection, and the latter all later connections;
- handshake.bytes [B], the size of the TLS records that both ends sent in a handshake, including session tickets;
- handshake.resumed [1], the share of resumed sessions: a handshake counts as 1 if it resumed a session, and otherwise
  as 0;
- handshake.success [1], the success rate: each completed handshake counts as 1, and each client whose attempts were
  still failing at the end of the run counts as 0;
- handshake.failed [1], the number of connection attempts in a run that did not lead to a completed handshake.

Rows of Wi-Fi cells (doc/wifi.rst) exist for each cell, and have one value per run:

- wifi.<cell>.airtime [1] and wifi.<cell>.busy [1], the share of the run in which at least one member of the cell was
  transmitting, and in which at least one had a packet to send;
- wifi.<cell>.packets, wifi.<cell>.retries, wifi.<cell>.retry-drops and wifi.<cell>.queue-drops [1], the sums of these
  columns of wifi.csv;
- wifi.<cell>.throughput [B/s], the bytes of the IP packets that were received in the cell, per second of the run.

Rows of devices that run your own program exist for each device group:

- <group>.message.latency [s] and <group>.message.delivery [1], the time from publishing a message to its receipt by
  the subscriber, and the delivery rate. Both are computed like the rows of telemetry;
- <group>.publish.latency [s], the time from publishing a message until the broker acknowledges it, over the messages
  with the outcome ok;
- <group>.publish.success [1], the success rate of publishing: a message counts as 1 if its outcome is ok, and
  otherwise as 0. Messages that are unfinished at the end of the run are excluded;
- <group>.<column>, the statistics of the finite values in each numeric column of devices.csv. The suffixes _s and
  _bytes give the unit, and are removed from the name. If another row already has that name, the row is named
  <group>.record.<column>, and keeps the suffix.

The devices' transactions form the round `devices`, which has no rates.

Rows of service requests cover the requests of the scenario's platform section:

- request.latency [s], the time from when an application starts a request until it has the response, over the
  successful requests (outcome ok). The latency's stages have their own rows, and add up to it: to-broker, to-gateway,
  gateway (these three only with an MQTT gateway), query, store, ask, ask-order, ask-commit, ask-notice, ask-fetch,
  retrieve, act, answer, answer-order, answer-commit, answer-notice, answer-fetch and answer-delivery;
- request.success [1], the success rate: a request counts as 1 if its outcome is ok, and otherwise as 0.

Rows of live streams cover the viewings that showed at least one frame, unless the row says otherwise:

- stream.latency [s], the startup latency from the viewer's request to the first frame, over the viewings that lasted
  until the viewer left;
- stream.success [1], the success rate of all viewings: a viewing counts as 1 if it lasted until the viewer left, and
  otherwise as 0;
- stream.token, stream.connect and stream.buffer [s], the times to get the access token, to connect to the server and
  to fill the playback buffer. These three stages add up to the time until the first frame;
- stream.behind [s], the time from the capture of a viewing's last frame until its display;
- stream.stalls [1] and stream.stalled [s], how often and for how long playback stalled;
- stream.rate [B/s], the size of the video shown, divided by the time from the first frame to the end of the viewing;
- stream.viewers [1], the number of concurrent viewers when a viewing showed its first frame, including its own viewer.

Rows of a round of a ledger's workload are named `<label>.<quantity>`, such as `create.latency`:

- latency [s], the time from the client's call to its outcome, over the successful transactions (code VALID) and
  queries (code OK). The stages of a transaction's latency are `endorse` (from the call until it is endorsed), `submit`
  (until the orderer acknowledges it), `cut` (until its block is cut), `agree` (until the orderers agree on the block)
  and `validate` (until the client has the commit status). The row `commit` is the sum of the last three stages. A
  query has the single stage `evaluate`. If transactions were sent again after conflicts, the stage `retry` is the time
  from the call until the last attempt;
- success [1], the success rate: each transaction or query of the round counts as 1 if it succeeded, and otherwise as 0;
- envelope [B], the size of each transaction that was endorsed;
- throughput, sendrate and askedrate [1/s], the round's throughput, actual send rate and target send rate, as in
  caliper.csv. Each run gives one value.

Rows of blocks cover the blocks with transactions that peers committed during the workload. Blocks that configure a
channel or deploy a chaincode are excluded:

- block.transactions [1] and block.bytes [B], the number of transactions in a block, and the size of the whole encoded
  block;
- block.interval [s], the time from cutting one block to cutting the next block of the same channel;
- block.consensus [s], the time from when the leader cut a block until any orderer knew that it had reached consensus;
- block.commit [s], the time from consensus on a block until the last peer had committed the block.

Rows of failover describe what followed the crash or stop of a leading orderer. They are computed from events.csv, with
one value for each such fault and for each channel that the orderer led:

- failover.election [s], the time from the fault until another leader was elected;
- failover.resume [s], the time from the fault until a block of another leader was first committed;
- failover.lost [1], the number of transactions in the whole run that an orderer acknowledged but then lost.

Rows of the ordering service are computed from unconfirmed.csv, and have one value per run. They exist if the scenario
has faults:

- ordering.pause [s], the longest time for which endorsed transactions waited and the orderers agreed on no block;
- ordering.halted [1], 1 if the last pause in ordering never ended, and otherwise 0. Such a pause is measured until the
  last client stopped waiting;
- ordering.lost [1], the number of transactions whose Submit was acknowledged, but that no peer has at the end of the
  run;
- ordering.undelivered [1], the number of those lost transactions that an orderer has in a block;
- ordering.misreported [1], the number of transactions whose Submit failed, but that a peer has committed;
- ordering.forked [1], 1 if orderers or peers have different blocks with the same number, and otherwise 0.

Rows of resources are named `<role>.<quantity>`, such as `broker.cpu`. A scenario without a ledger has only two of
them, both over the samples of resources.csv: cpu [1], the utilization of the role's hosts, and memory [B], if it is
known. A scenario with a ledger has one value per node and run, over the samples that overlap the workload (from its
first call to its last outcome):

- cpu [1], the mean CPU utilization of the node's host, including everything else that runs on that host;
- cpu_time [s], the CPU time of the node's own processes. The roles chaincode and couchdb have only this row;
- memory [B], the node's mean memory use over the samples;
- received, sent, written and read [B], the total bytes received and sent on the network, and written to and read from
  disk. The disk values are those of the node's machine.

The role system reports the background load of the machines (`hosts.*.background`).

Means weight a sample by its overlap with the workload; totals include the whole sample. A client has one sample for
the whole run, and its memory is not modelled. Time in which the run only waited for a timeout, such as
traffic.patience, is excluded from the resources and the energies (`measured_s` of resources.csv).

Rows of energy exist for the roles whose machines or links have a power model (doc/radio-and-energy.rst):

- energy.<role> [J] and energy.<role>.power [W], a node's energy and mean power over the whole run, with one value per
  node and run;
- energy.<role>.reading [J], the energy of all nodes of the role, divided by the number of readings, with one value per
  run. The rows that end in .operation, .message, .request and .transaction divide by the number of those instead. The
  energy per transaction covers only the duration of the workload;
- each energy is also split into rows that end in .idle, .busy and .radio [J].

Rows of batteries exist for each entry of the scenario's hosts that has one (doc/battery.rst):

- battery.<host>.life [d], the battery life in days, with one value per battery and run. The life is extrapolated from
  the mean power after a warm-up;
- battery.<host>.shortest-life [d], the shortest of these lives, with one value per run;
- battery.<host>.power [W], that mean power, with one value per battery and run. Its parts have their own rows, such as
  battery.<host>.power.radio: idle, busy, radio, sleep, wake and self-discharge.

If a table has more than a million operations, messages, requests, transactions or devices (`tables.MOST_ROWS`),
percentiles are computed from a reproducible random sample of about half a million or more. With 95 % probability, such
a percentile is within 98 / sqrt(n) percentage points of the requested one, where n is the number of values in the
sample. All other statistics use all rows.

`mean`, `stddev` (of the sample) and the percentiles (interpolated linearly) are over the values of all
repetitions. `ci95` is half the width of the 95 % confidence interval of the mean by Student's t. Its
standard error is the jackknife's over the repetitions, which are independent. It is empty unless two repetitions have values.
"""

from __future__ import annotations

from pathlib import Path
from typing import IO, Any, Collection, Iterator

import numpy as np
import pandas as pd

from .._base import files
from .._base.interrupts import undisguised
from .._base.points import cells
from .._base.quantities import COLUMNS, Quantity, by_run, describe, half_width, percentile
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
        values, runs = quantity.known()
        whole: Moments | Repeated | None = tables.moments.get((int(quantity.point), quantity.name))
        if INFIX not in quantity.name and SAMPLES in quantity.rows and (quantity.rows[SAMPLES] > 1).any():
            whole = Repeated(values, quantity.rows[SAMPLES].to_numpy()[quantity.values.notna()], runs)
        if len(values) or whole:
            yield quantity._replace(name=name), values, runs, whole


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
                 {run: describe(own, np.full(len(own), run)) for run, own in by_run(kept, runs).items()})
        rows += [{"point": int(point), "run": int(run), "quantity": name, "unit": unit, **statistics}
                 for run, statistics in found.items()]
    return pd.DataFrame(rows, columns=["point", "run", "quantity", "unit", *COLUMNS])


def percentile_of(tables: Tables, names: Collection[str], share: float) -> dict[tuple[int, str], tuple[float, float]]:
    """Any percentile of some quantities over all repetitions, by point and name, with the `half_width` of the runs'."""
    return {(int(quantity.point), quantity.name): (
        percentile(np.sort(kept), share),
        half_width([percentile(np.sort(own), share) for own in by_run(kept, runs).values()]))
        for quantity, kept, runs, _ in _measured(tables) if quantity.name in names and len(kept)}


def write(summary: pd.DataFrame, path: Path | IO[str]) -> None:
    """Writes summary.csv, numbers to ten digits."""
    text = summary.to_csv(index=False, float_format="%.10g", lineterminator="\n")
    if isinstance(path, Path):
        files.write_bytes(path, text.encode())
    else:
        path.write(text)


@undisguised()
def read(tables: Tables) -> pd.DataFrame:
    """Reads the summary.csv beside some tables."""
    return pd.read_csv(tables.folder / "summary.csv", dtype=dict.fromkeys((*tables.keys, "quantity", "unit"), str),
                       keep_default_na=False, na_values={column: [""] for column in COLUMNS})
