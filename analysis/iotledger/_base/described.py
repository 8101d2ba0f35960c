# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the sections of scenarios say of their faults, tables, events and files. doc/parameters.py writes this file."""

from __future__ import annotations

TYPE_CHECKING = False  # importing typing takes time
if TYPE_CHECKING:
    from typing import Any

FAULTS = (  # types of faults
    "add-consenter", "alter-data", "compromise", "crash", "degrade", "expire", "flood", "forge-endorsement", "freeze",
    "link-down", "partition", "remove-consenter", "replay", "replay-token", "restart", "revoke", "revoked-certificate",
    "sybil", "tamper-key",
)

ATTACKS = (  # those that are attacks
    "compromise", "expire", "flood", "forge-endorsement", "replay", "replay-token", "revoke", "revoked-certificate",
    "sybil",
)

TEXTS = (  # columns that are text in every table that has them
    "Name", "application", "cause", "chaincode", "changed_in", "channel", "client", "collection", "detail",
    "difference", "end", "event", "exchange", "from", "function", "group", "host", "index", "key", "kind", "message",
    "namespace", "node", "operation", "other_peer", "other_value", "outcome", "peer", "protocol", "provider",
    "publisher", "query", "queue", "range_end", "reason", "receiver", "role", "round", "server", "service", "source",
    "stream", "subscriber", "target", "to", "topic", "transaction", "validation", "value", "viewer",
)

PROFILE_KEYS = (  # keys that name a profile
    "crypto.profile", "fabric.costs", "hosts.*.profile", "mqtt.profile", "network.link.profile",
    "network.links[].profile",
)

FILE_KEYS = (  # keys that name another file
    "platform.applications[].times", "serve.recording", "traffic.publishers[].times", "workload.workspace",
)

CODE_KEYS = (  # keys that may name a plug-in
    "devices.*.program", "fabric.OrdererType", "fabric.chaincode", "fabric.chaincodes.*.chaincode",
    "faultSchedule.program", "keyVerification.verification.type", "keyVerification.verification.underlying",
    "platform.applications[].arrivals", "platform.providers[].handler", "traffic.publishers[].arrivals",
)

# What each type of fault does, by the section that it needs.
FAULT_TYPES: dict[str, dict[str, Any]] = {
    "link-down": {
        "": {
            "node": "a node of the scenario",
            "fields": "until",
            "help": (
                "The node's link drops all traffic in both directions. Neither end is notified, so connections "
                "time out."),
        },
    },
    "partition": {
        "": {
            "node": "a node or a site of the scenario",
            "fields": "until from oneWay",
            "help": (
                "The network drops all traffic between these nodes and the others. Each group stays connected "
                "within itself, and no node is notified."),
        },
    },
    "degrade": {
        "": {
            "node": "a node or a site of the scenario",
            "fields": "until from delay loss maxRate",
            "help": (
                "The node's link, or the links between the site and other sites, become slower or lossier. "
                "Packets keep their order."),
        },
    },
    "freeze": {
        "": {
            "node": "a node of the scenario",
            "fields": "until",
            "help": (
                "The node's programs stop, as with SIGSTOP, and continue at until. Their connections stay open, "
                "and the kernel accepts new ones."),
        },
    },
    "crash": {
        "": {
            "node": "a node of the scenario",
            "fields": "until",
            "help": (
                "All programs on the node stop immediately, as with SIGKILL, and keep only their state on disk. "
                "The field until sets when they restart."),
        },
    },
    "restart": {
        "": {
            "node": "a node of the scenario",
            "fields": "",
            "help": "The programs of a crashed node restart. If the node is running, its programs crash first.",
        },
    },
    "add-consenter": {
        "section fabric": {
            "node": "an orderer or leader",
            "fields": "",
            "help": "An administrator adds a previously removed orderer to the consenters of all channels.",
        },
    },
    "compromise": {
        "section fabric": {
            "node": "an orderer or leader",
            "fields": "lie until",
            "help": "An orderer deceives peers, clients or other orderers. The field lie selects its behavior.",
        },
        "section keyVerification": {
            "node": "",
            "fields": "broker devices target victims forgeAnswers",
            "help": (
                "Some devices answer Check (the key matches) to every verification request, even if their copy of"
                " the key differs. Or: With broker: true, the broker distributes the attacker's key instead of a "
                "device's key."),
        },
    },
    "expire": {
        "section fabric": {
            "node": "a client",
            "fields": "",
            "help": "The certificate of a ledger client expires.",
        },
    },
    "forge-endorsement": {
        "section fabric": {
            "node": "a client",
            "fields": "forgery until",
            "help": "A client tampers with transactions after they have been endorsed.",
        },
    },
    "remove-consenter": {
        "section fabric": {
            "node": "an orderer or leader",
            "fields": "until",
            "help": (
                "An administrator removes an orderer from the consenters of all channels. The field until sets "
                "when the orderer is added again."),
        },
    },
    "replay": {
        "section fabric": {
            "node": "a client",
            "fields": "until",
            "help": "A client submits every valid transaction a second time.",
        },
        "section keyVerification": {
            "node": "",
            "fields": "until message after",
            "help": "An attacker records messages and resends them.",
        },
    },
    "revoke": {
        "section fabric": {
            "node": "a client",
            "fields": "",
            "help": "The certificate of a ledger client is revoked on all its channels.",
        },
    },
    "tamper-key": {
        "section keyVerification": {
            "node": "",
            "fields": "device target topic replacement",
            "help": "A device's copy of a public key is replaced.",
        },
    },
    "sybil": {
        "section keyVerification": {
            "node": "",
            "fields": "devices answer",
            "help": "An attacker registers fake devices.",
        },
    },
    "flood": {
        "section keyVerification": {
            "node": "",
            "fields": "until message rate payload",
            "help": "An attacker sends data or opens connections at a high rate (denial of service).",
        },
    },
    "revoked-certificate": {
        "section keyVerification": {
            "node": "",
            "fields": "",
            "help": "An attacker connects with a revoked certificate.",
        },
    },
    "replay-token": {
        "section storage.streaming": {
            "node": "an application",
            "fields": "after",
            "help": (
                "An application reads the access tokens of other viewers from the ledger, and uses them to play "
                "their streams."),
        },
    },
    "alter-data": {
        "section platform": {
            "node": "an application",
            "fields": "until",
            "help": "An attacker alters the off-chain data that an application stores.",
        },
    },
}

# What a row is, how partitions join the table, and each column's type, unit and meaning.
TABLES: dict[str, dict[str, Any]] = {
    "balance": {
        "row": (
            "One row per group of publishers, subscriber, outcome, cause and node. The table accounts for every "
            "MQTT message of the run, once for each of its subscribers."),
        "join": "add-counts",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "group": ("text", "", "Group of the publishers, such as publisher or sensor."),
            "subscriber": (
                "text", "",
                "Client identifier of the subscriber, or the filter of a shared subscription. Empty if there is "
                "no subscriber."),
            "outcome": ("text", "", "ok, lost, in-flight (at the end of the run) or no-subscriber."),
            "cause": (
                "text", "",
                "Why the messages were lost, or what blocks them if they are in flight. Otherwise empty."),
            "node": (
                "text", "",
                "The client on whose connection the messages were lost or are blocked. Otherwise empty."),
            "count": ("integer", "", "Number of messages."),
        },
    },
    "blocks": {
        "row": (
            "One row per block, in order of channel and number. A time is empty if the block did not reach that "
            "stage."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "channel": ("text", "", "Channel of the block."),
            "number": ("integer", "", "Block number; block 0 is the channel configuration."),
            "reason": ("text", "", "Why the block was cut: count, bytes, timeout, oversize or config."),
            "transactions": (
                "integer", "",
                "Number of transactions, including invalid ones and those of real programs."),
            "bytes": ("integer", "B", "Size of the block at a peer."),
            "cut_s": ("real", "s", "When the leading orderer cut the block."),
            "agreed_s": ("real", "s", "When the first orderer knew that consensus was reached."),
            "first_commit_s": ("real", "s", "When the first peer had committed the block."),
            "last_commit_s": ("real", "s", "When the last peer had committed the block."),
        },
    },
    "caliper": {
        "row": (
            "One row per round of the workload, except those with report: false, with the columns of a Caliper "
            "report. A transaction that is retried counts once. A value that is not defined is empty."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "Name": ("text", "", "Label of the round."),
            "Succ": ("integer", "", "Number of successful transactions."),
            "Fail": ("integer", "", "Number of failed transactions."),
            "Asked Rate (TPS)": (
                "real", "1/s",
                "Target rate of the controller; not a column of Caliper. Empty for replay-rate and for "
                "controllers that react to responses (fixed-load, maximum-rate, closed-loop)."),
            "Send Rate (TPS)": ("real", "1/s", "(Succ + Fail) / (last create time - first create time)."),
            "Max Latency (s)": ("real", "s", "Maximum of finish time - create time, over successful transactions."),
            "Min Latency (s)": ("real", "s", "Minimum of finish time - create time, over successful transactions."),
            "Avg Latency (s)": ("real", "s", "Mean of finish time - create time, over successful transactions."),
            "Throughput (TPS)": ("real", "1/s", "(Succ + Fail) / (last finish time - first create time)."),
        },
    },
    "conflicts": {
        "row": "One row per read conflict that was reported to a client. A retried transaction can have several rows.",
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": ("real", "s", "When the client was notified."),
            "round": ("text", "", "Round of the transaction, as in transactions.csv."),
            "id": ("integer", "", "Index of the transaction, as in transactions.csv."),
            "attempt": ("integer", "", "Number of the attempt, from 1."),
            "client": ("text", "", "The sender."),
            "operation": ("text", "", "The operation that the transaction calls."),
            "channel": ("text", "", "Channel of the transaction."),
            "block": ("integer", "", "Number of the block that contains this attempt."),
            "code": ("text", "", "MVCC_READ_CONFLICT for a key, PHANTOM_READ_CONFLICT for a range."),
            "key": (
                "text", "",
                "The key that was read, or the start of the range. A backslash and unprintable bytes are written "
                "as \\xNN; \\x01 precedes all keys."),
            "range_end": (
                "text", "",
                "End of the range, or the last key fetched if the chaincode stopped reading early. Empty for a "
                "key and for an unbounded range."),
            "changed_in": (
                "text", "",
                "Where the conflicting write was: same-block if the read was still valid at the start of the "
                "block, otherwise earlier-block."),
            "collection": (
                "text", "",
                "Private data collection of the key. Empty for the public state. Blocks contain only the hash of "
                "a key in a collection, but the column key shows the key itself if any peer has seen it."),
        },
    },
    "deliveries": {
        "row": "One row per message and subscriber, if the publisher or the subscriber is a programmed device.",
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "publisher": ("text", "", "Client identifier of the publisher."),
            "group": ("text", "", "Group of the publisher."),
            "subscriber": ("text", "", "Client identifier of the subscriber, or the filter of a shared subscription."),
            "topic": ("text", "", "Topic of the message."),
            "sent_s": ("real", "s", "When publish was called."),
            "latency_s": (
                "real", "s",
                "Time from sent_s until the subscriber's client received the message. Empty unless the outcome is"
                " ok."),
            "outcome": ("text", "", "As in balance.csv."),
            "cause": ("text", "", "As in balance.csv."),
        },
    },
    "devices": {
        "row": (
            "One row per call of node.record. After the columns below, there is one column for each keyword "
            "argument that programs pass to node.record. Omitted keywords leave empty cells, and booleans are 0 "
            "or 1. Such a column has the type text if any cell is not a number as the simulator writes it; "
            "examples are open, NA, 007 and 1.50."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": ("real", "s", "When node.record was called."),
            "node": ("text", "", "The device."),
            "group": ("text", "", "Group of the device."),
        },
    },
    "disagreements": {
        "row": (
            "One row per endorser that disagreed: its result differs from the result of the first peer that "
            "executed the same proposal."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": ("real", "s", "When other_peer finished executing the proposal."),
            "round": (
                "text", "",
                "Round of the transaction, as in transactions.csv. This and the next five columns are empty for a"
                " real program's transaction."),
            "id": ("integer", "", "Index of the transaction, as in transactions.csv."),
            "attempt": ("integer", "", "Number of the attempt, from 1."),
            "client": ("text", "", "The sender."),
            "operation": ("text", "", "The operation that the transaction calls."),
            "code": ("text", "", "How the attempt ended. The code can be VALID if enough other peers agreed."),
            "transaction": ("text", "", "The transaction ID."),
            "channel": ("text", "", "Channel of the transaction."),
            "chaincode": ("text", "", "The chaincode that was called."),
            "function": ("text", "", "The function that was called."),
            "cause": (
                "text", "",
                "Why the results differ. chaincode: both peers read the same state, so the chaincode is not "
                "deterministic. block-height: only one peer had committed a change to a key that both read. "
                "private-data: one peer lacks a private value. unknown: the chaincode read data that is not in "
                "the read set, so the peers may have read different values."),
            "difference": (
                "text", "",
                "The first part of the results that differs, in this order: read-version, range-results, status, "
                "written-value or private-hash, written-keys, key-policy, read-keys, range-bounds, event, "
                "response, chaincode-version, other."),
            "namespace": (
                "text", "",
                "The chaincode that owns the key. Empty if the difference is in a status, an event or a response."),
            "collection": ("text", "", "The key's private data collection. Empty for the public state."),
            "key": (
                "text", "",
                "The key, the start of the range or the name of the event, escaped as in conflicts.csv and "
                "clipped to 200 bytes. A key in a private data collection appears as its hash, unless it is an "
                "argument of the call."),
            "peer": ("text", "", "The peer that executed the proposal first."),
            "height": ("integer", "", "Number of blocks in the first peer's ledger when it executed the proposal."),
            "value": (
                "text", "",
                "The differing value, version, status or policy on the first peer, or a key that only this peer "
                "used. At most 80 bytes around the first difference are shown, escaped as in the column key."),
            "other_peer": ("text", "", "The peer whose result differs."),
            "other_height": ("integer", "", "Number of blocks in the other peer's ledger."),
            "other_value": ("text", "", "The corresponding value on other_peer."),
            "differences": ("integer", "", "Total number of differences between the two results."),
        },
    },
    "events": {
        "row": (
            "One row per fault, attack, detection, lost connection, election, abandoned wait or line that a "
            "device logged. The columns after detail are the event's fields, and are empty if the event has no "
            "such field."),
        "join": "by-time",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": (
                "real", "s",
                "When the event happened. An event that sums up a round or a run is written at its end."),
            "node": ("text", "", "Node at which it happened, or run for the run as a whole."),
            "event": ("text", "", "Name of the event."),
            "detail": (
                "text", "",
                "Human-readable description; its wording may change. Control characters are replaced by spaces, "
                "here and in the fields."),
            "peer": (
                "text", "",
                "The other end of a connection. An identifier that a spreadsheet might interpret as a formula is "
                "prefixed with the word client."),
            "channel": (
                "text", "",
                "Channel of the ledger. A name that a spreadsheet might interpret as a formula is prefixed with "
                "the word channel."),
            "round": ("text", "", "Label of the round, as in transactions.csv."),
            "count": ("integer", "", "Count that the event reports."),
            "seconds": ("real", "s", "Duration that the event reports."),
            "code": ("text", "", "Validation code or gRPC status of a transaction."),
            "cause": (
                "text", "",
                "Reason or error message. A text that a spreadsheet might interpret as a formula is prefixed with"
                " the word reason."),
        },
    },
    "guests": {
        "row": "One row per connection of a real program, in a run that was served or replayed.",
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "connection": ("integer", "", "Number of the connection in order of opening, from 1."),
            "protocol": ("text", "", "Protocol of the port: mqtt, fabric (a peer), orderer or ca."),
            "node": ("text", "", "The simulated node from which the connection starts."),
            "server": ("text", "", "The server that the connection leads to, or the word real for a real broker."),
            "opened_s": ("real", "s", "When the connection was opened."),
            "ended_s": ("real", "s", "When it ended."),
            "end": (
                "text", "",
                "How the connection ended: closed (by the program), closed-by-simulation, refused, timed-out, "
                "crashed (the guest node), broken-off (at a limit) or open (at the end of the run)."),
            "from_program_bytes": ("integer", "B", "Sent by the real program."),
            "to_program_bytes": ("integer", "B", "Sent to the real program."),
        },
    },
    "handshakes": {
        "row": (
            "With results.handshakes, one row per TLS handshake that an MQTT broker completed. A client whose "
            "attempts were still failing when the run ended has a final row of the kind failed."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "node": ("text", "", "The broker. Empty if the kind is failed."),
            "client": ("text", "", "The client's node."),
            "kind": ("text", "", "full, resumed or failed."),
            "start_s": ("real", "s", "When the client started its last attempt to connect."),
            "latency_s": (
                "real", "s",
                "Time from start_s until the broker accepted the client, including TCP's handshake. Empty if the "
                "kind is failed."),
            "rx_bytes": (
                "integer", "B",
                "Bytes of the TLS records that the broker received, including session tickets. Empty if the kind "
                "is failed."),
            "tx_bytes": (
                "integer", "B",
                "Bytes of the TLS records that the broker sent, including session tickets. Empty if the kind is "
                "failed."),
            "attempts": ("integer", "", "The client's connection attempts since its previous row."),
        },
    },
    "load": {
        "row": (
            "One row per sample, kind of resource and role. Each row summarizes all nodes of the role. Idle "
            "resources have no row."),
        "join": "busiest",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "begin_s": ("real", "s", "Start of the sample."),
            "time_s": ("real", "s", "End of the sample."),
            "kind": (
                "text", "",
                "The resource: cpu (all cores of a host, averaged), thread (a program's busiest thread on a "
                "multicore host), disk, sending or receiving (the directions of a node's link), trunk (one "
                "direction of a link between switches), inbox (packets that a broker has not read yet) or outbox "
                "(QoS 1 and 2 messages queued at a broker because a connected client's in-flight window is full)."
                " CouchDB adds two kinds: couchdb (its share of a host's cores) and commit (a peer's validation "
                "and commit of blocks, one at a time)."),
            "role": ("text", "", "Role of the nodes."),
            "node": ("text", "", "The busiest node during the sample. Empty if none was busy."),
            "busy": ("real", "", "Utilization of the resource at the busiest node, from 0 to 1."),
            "queue": ("text", "", "The node with the longest queueing delay at time_s. Empty if nothing waited."),
            "wait_s": (
                "real", "s",
                "Queueing delay of the node in the column queue. For a core, disk or link, it is how long a new "
                "task or packet would have to wait, even if the run ends before then. For an inbox or outbox, it "
                "is the age of the oldest message."),
        },
    },
    "messages": {
        "row": (
            "With --messages, one row per MQTT PUBLISH that carries an MTP or SSCP message from a device to the "
            "broker, or from the broker to a device, in the order in which the receivers read them."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "sent_s": ("real", "s", "When the message was written to the connection."),
            "received_s": ("real", "s", "When the message had arrived completely."),
            "from": ("text", "", "The sender."),
            "to": ("text", "", "The receiver."),
            "topic": ("text", "", "MQTT topic."),
            "message": (
                "text", "",
                "Type of the message, such as register, keys or verify. SSCP's message types begin with topic-."),
            "exchange": (
                "text", "",
                "ID of an exchange, which is a key verification and the data sent after it: device1#2 is the "
                "second exchange of device 1."),
            "detail": (
                "text", "",
                "Depends on the message type: the key's owner, the topic, the recipient of data, or the "
                "responding device and its answer (Check or Error)."),
            "bytes": ("integer", "B", "Size of the MQTT packet."),
        },
    },
    "operations": {
        "row": (
            "One row per key verification operation, and per result of an attack from a separate attacker node. "
            "The five stages add up to the latency exactly: they are measured hop by hop along the path that "
            "finished last."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "protocol": ("text", "", "mtp or sscp."),
            "operation": (
                "text", "",
                "register, pubcheck, datasend, topic-register, topic-subscribe, topic-send, or the type of an "
                "attack."),
            "id": ("integer", "", "Number of the operation in order of start, from 1."),
            "source": ("text", "", "The device that started the operation, or the attacker."),
            "target": (
                "text", "",
                "The device or topic that the operation concerns, or the word all. For an attack, the victim."),
            "devices": (
                "integer", "",
                "Number of devices that take part, including the source. For topic-register, the number of "
                "devices that receive the broadcast."),
            "start_s": ("real", "s", "When the operation started."),
            "end_s": ("real", "s", "When it ended."),
            "latency_s": ("real", "s", "Time from start_s to end_s; 0 for an attack."),
            "outcome": ("text", "", "ok, mismatch, timeout or undeliverable. For an attack, accepted or refused."),
            "keygen_s": (
                "real", "s",
                "Part of the latency spent generating key pairs (with SSCP, also at the broker)."),
            "crypto_s": (
                "real", "s",
                "Part of the latency spent encrypting and decrypting (with SSCP, also at the broker)."),
            "network_s": (
                "real", "s",
                "Part of the latency spent in transit, including time queued in connections and time waiting for "
                "an answer that never arrives."),
            "broker_s": ("real", "s", "Part of the latency spent in the broker's queue and processing."),
            "device_s": ("real", "s", "Part of the latency spent in the devices' queues and other processing."),
            "replies": ("integer", "", "Number of answers to a verification."),
            "mismatches": (
                "integer", "",
                "Number of answers that reported a different key, plus one if the sender's verification strategy "
                "found a difference itself."),
            "bytes": (
                "integer", "B",
                "Bytes of the operation's MQTT packets (or TLS records) to and from the broker. An announcement "
                "of several keys counts toward the first key's registration."),
        },
    },
    "publishes": {
        "row": "One row per message that a programmed device published.",
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "node": ("text", "", "The device."),
            "group": ("text", "", "Group of the device."),
            "topic": ("text", "", "Topic of the message."),
            "qos": ("integer", "", "Quality of service: 0, 1 or 2."),
            "bytes": ("integer", "B", "Size of the payload."),
            "start_s": ("real", "s", "When publish was called."),
            "latency_s": (
                "real", "s",
                "Time until the broker's acknowledgement or, with QoS 0, until the connection accepted the "
                "message. Empty unless the outcome is ok."),
            "outcome": ("text", "", "ok, refused, lost or unfinished (still in flight at the end of the run)."),
        },
    },
    "queries": {
        "row": (
            "One row per rich query that a peer's CouchDB answered. A query with more results than "
            "fabric.couchDBConfig.internalQueryLimit has a row for each batch."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": ("real", "s", "When the peer received the results."),
            "peer": ("text", "", "The peer that executed the chaincode."),
            "channel": ("text", "", "Channel of the transaction."),
            "chaincode": ("text", "", "The chaincode that sent the query."),
            "collection": ("text", "", "The private data collection. Empty for the public state."),
            "function": ("text", "", "The function that the client called."),
            "query": ("text", "", "The query's selector and sort order. Each value is replaced by ?."),
            "index": ("text", "", "Name of the index that CouchDB used. Empty if it used none."),
            "examined": ("integer", "", "Number of documents that CouchDB examined."),
            "returned": ("integer", "", "Number of documents that CouchDB returned."),
            "duration_s": (
                "real", "s",
                "Time that the peer waited for the results, including any update of the index."),
        },
    },
    "requests": {
        "row": (
            "One row per service request, in order of completion, with the time of each stage. A time is empty if"
            " the request did not reach that stage. Without an MQTT gateway, the gateway's stages take no time. A"
            " retry at another device has its own row."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "id": ("text", "", "UUID of the request."),
            "application": ("text", "", "The requesting application, gateway or device."),
            "provider": ("text", "", "The device that was asked. Empty if there was none."),
            "service": ("text", "", "Name of the service. Empty if no device was asked."),
            "attempt": ("integer", "", "Number of the attempt, from 1."),
            "start_s": ("real", "s", "When the application started the request."),
            "broker_s": ("real", "s", "When the MQTT broker received the application's call."),
            "gateway_s": ("real", "s", "When the gateway received the call."),
            "forwarded_s": ("real", "s", "When the gateway's batch was full or timed out."),
            "queried_s": (
                "real", "s",
                "When the registry had confirmed to the application, or its gateway, that the service exists."),
            "stored_s": ("real", "s", "When the request's off-chain data, if any, had been stored."),
            "requested_s": ("real", "s", "When the request was endorsed, and submitted for ordering."),
            "request_ordered_s": ("real", "s", "When the orderers had agreed on the request's block."),
            "request_committed_s": ("real", "s", "When the first peer committed the request's block."),
            "request_notified_s": ("real", "s", "When the device received the request's chaincode event."),
            "request_fetched_s": ("real", "s", "When the device had read the request from the ledger."),
            "retrieved_s": ("real", "s", "When the device had fetched and verified the off-chain data."),
            "acted_s": (
                "real", "s",
                "When the device had carried out the request. If the device calls another service, this includes "
                "the wait for that service's response."),
            "responded_s": ("real", "s", "When the response was endorsed, and submitted for ordering."),
            "response_ordered_s": ("real", "s", "When the orderers had agreed on the response's block."),
            "response_committed_s": ("real", "s", "When the first peer committed the response's block."),
            "response_notified_s": ("real", "s", "When the application received the response's chaincode event."),
            "response_fetched_s": ("real", "s", "When the application, or its gateway, had read the response."),
            "delivered_s": ("real", "s", "When the response reached the application."),
            "latency_s": ("real", "s", "Time from start_s until the request ended, whatever its outcome."),
            "outcome": (
                "text", "",
                "ok (the device carried out the request), refused (it responded with a nonzero status), "
                "unavailable (the service was not registered), timeout (no response arrived) or failed (a "
                "transaction failed, or the requester crashed)."),
            "code": (
                "text", "",
                "The device's status, Fabric's code for the failed transaction, RESPONSE_NOT_FOUND or CRASHED. "
                "Python reads the column as numbers if it contains only device statuses."),
        },
    },
    "resources": {
        "row": (
            "One row per server and results.interval, covering the time since the node's previous row. Every "
            "other node has a single row at the end of the run. After 3,600 samples, consecutive samples in which"
            " all servers were idle share a row, so weight rows by their duration."),
        "join": "by-time",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "time_s": ("real", "s", "End of the sampling interval."),
            "host": ("text", "", "Host that the node runs on."),
            "node": ("text", "", "Name of the node or process."),
            "role": (
                "text", "",
                "Role of the node. A programmed device's role is the name of its group. The role system stands "
                "for a host's background load."),
            "cpu_util": (
                "real", "",
                "CPU utilization of the host, from 0 to 1, including everything else that runs on it."),
            "rx_bytes": ("integer", "B", "Bytes received on the node's links, including link headers."),
            "tx_bytes": ("integer", "B", "Bytes sent on the node's links, including link headers."),
            "disk_write_bytes": ("integer", "B", "Bytes that the node itself wrote to disk."),
            "disk_read_bytes": ("integer", "B", "Bytes that the node itself read from disk."),
            "memory_bytes": (
                "integer", "B",
                "Memory in use at time_s: public keys, ledger, world state, queued messages and connection "
                "buffers."),
            "process_cpu_s": ("real", "s", "CPU time of the node's own processes. Empty if it has none."),
            "idle_j": (
                "real", "J",
                "Energy at the host's idle power, including while a program is down. Empty if that power is "
                "unknown."),
            "busy_j": (
                "real", "J",
                "Additional energy of busy cores. On a shared host, busy_j and idle_j are divided equally among "
                "the nodes. Empty if that power is unknown."),
            "radio_j": (
                "real", "J",
                "Energy of the radio, computed from the link profile. Without a link profile, the value is "
                "computed from the host's energy per byte, and excludes listening. Empty if neither is known."),
            "energy_j": ("real", "J", "Sum of idle_j, busy_j and radio_j. Empty unless idle_j and busy_j are known."),
            "measured_s": (
                "real", "s",
                "Length of the sampling interval, excluding time in which the run only waited for a timeout. "
                "Means ignore rows in which this length is 0."),
        },
    },
    "streams": {
        "row": "One row per viewing of a live stream. A time is empty if the viewing did not reach that stage.",
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "viewer": ("text", "", "The viewer's node."),
            "stream": ("text", "", "Name of the stream."),
            "start_s": ("real", "s", "When the viewer requested the stream."),
            "token_s": ("real", "s", "When the viewer received its access token."),
            "connected_s": ("real", "s", "When the server accepted the token."),
            "shown_s": ("real", "s", "When the player had buffered enough and showed the first frame."),
            "end_s": ("real", "s", "When the viewer left or the viewing failed."),
            "latency_s": ("real", "s", "Time from start_s to shown_s."),
            "behind_s": ("real", "s", "Time from capture to display of the last frame."),
            "stalls": ("integer", "", "How often playback stalled."),
            "stalled_s": ("real", "s", "Total duration of the stalls."),
            "missed": ("integer", "", "Number of frames dropped on the way."),
            "bytes": ("integer", "B", "Size of the frames shown."),
            "outcome": (
                "text", "",
                "ok, denied (the viewer received no token), refused (by the server), cut (the stream or the "
                "connection ended) or blank (the viewer left before the first frame)."),
            "detail": ("text", "", "The reason for the outcome."),
        },
    },
    "telemetry": {
        "row": (
            "One row per message and subscriber, for the publishers in the section traffic. The three stages add "
            "up to the latency, and a stage is empty if the message did not complete it."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "publisher": ("text", "", "The node that published the message."),
            "receiver": ("text", "", "The subscriber, or the filter of a shared subscription."),
            "topic": ("text", "", "Topic of the message."),
            "qos": ("integer", "", "The lower of the publisher's and the subscriber's quality of service."),
            "bytes": ("integer", "B", "Size of the payload."),
            "sent_s": ("real", "s", "When the message was published."),
            "received_s": ("real", "s", "When the message first arrived. Empty unless the outcome is ok."),
            "latency_s": ("real", "s", "Time from sent_s to received_s. Empty unless the outcome is ok."),
            "outcome": ("text", "", "ok, lost or in-flight (at the end of the run)."),
            "to_broker_s": (
                "real", "s",
                "First stage: from publishing until the complete message first reaches the publisher's broker. "
                "Includes the publisher's waits for a connection, for a free slot in its in-flight window, and "
                "for TCP retransmissions."),
            "in_broker_s": (
                "real", "s",
                "Second stage: until a broker writes the message to the subscriber's connection for the last "
                "time. Includes bridge forwarding and the subscriber's queue. Also includes waiting for the "
                "broker's CPU, an offline subscriber or a QoS 2 PUBREL."),
            "to_subscriber_s": (
                "real", "s",
                "Third stage: until the subscriber's application receives the message. At QoS 2, includes the "
                "round trip until the broker's PUBREL arrives."),
            "cause": ("text", "", "Why the message has not arrived, as in balance.csv."),
        },
    },
    "transactions": {
        "row": (
            "One row per transaction or query of a simulated client, in order of completion. A time is empty if "
            "the transaction did not reach that stage. For a retried transaction, submit_s and latency_s cover "
            "all attempts, and the other columns describe the last one."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "round": (
                "text", "",
                "Label of the round. For a transaction outside the workload, the section that sent it: platform, "
                "devices or keyVerification."),
            "id": ("integer", "", "Index of the transaction in the round, from 0."),
            "client": ("text", "", "The sender."),
            "operation": ("text", "", "The operation that the transaction calls."),
            "kind": ("text", "", "write (ordered) or read (evaluated by one peer)."),
            "submit_s": ("real", "s", "When the client started the transaction."),
            "endorsed_s": ("real", "s", "When Endorse returned."),
            "ordered_s": (
                "real", "s",
                "When Submit was acknowledged. With Raft, the leader has the transaction, but can still lose it. "
                "With BFT, a quorum of orderers has it."),
            "committed_s": (
                "real", "s",
                "When CommitStatus returned or, with fabric-network, the commit event arrived. That event can "
                "arrive before Submit is acknowledged."),
            "end_s": ("real", "s", "When the transaction ended."),
            "latency_s": ("real", "s", "Time from submit_s to end_s."),
            "block": (
                "integer", "",
                "Number of the transaction's block in its channel. Empty if committed_s is empty."),
            "code": (
                "text", "",
                "VALID or another TxValidationCode for a write, OK for a read, or the gRPC status of the call "
                "that failed."),
            "envelope_bytes": ("integer", "B", "Size of the submitted transaction."),
            "proposal_bytes": ("integer", "B", "Size of the signed proposal."),
            "response_bytes": ("integer", "B", "Size of the chaincode's response."),
            "attempts": ("integer", "", "Number of attempts: 1, unless the workload sets conflictRetries."),
            "attempt_s": ("real", "s", "When the client started the last attempt."),
            "channel": ("text", "", "Channel of the transaction."),
        },
    },
    "unconfirmed": {
        "row": (
            "One row per endorsed transaction whose client received no commit status, with what the peers' "
            "ledgers contain at the end of the run. The table is written if the scenario has faults, or if such a"
            " transaction failed before the run ended."),
        "join": "append",
        "columns": {
            "run": ("integer", "", "Number of the run."),
            "round": ("text", "", "Label of the round, as in transactions.csv."),
            "id": ("integer", "", "Index of the transaction in the round, from 0."),
            "client": ("text", "", "The sender."),
            "channel": ("text", "", "Channel of the transaction."),
            "endorsed_s": ("real", "s", "When Endorse returned."),
            "ordered_s": ("real", "s", "When Submit was acknowledged. Empty if it was not."),
            "end_s": ("real", "s", "When the client stopped waiting."),
            "code": ("text", "", "The gRPC status that the client received."),
            "outcome": (
                "text", "",
                "committed: a peer has the transaction. Otherwise pending (the client was still waiting when the "
                "run ended), lost (Submit was acknowledged) or refused (Submit failed)."),
            "block": ("integer", "", "Number of its block. Empty unless it was committed."),
            "validation": ("text", "", "Its TxValidationCode. Empty unless it was committed."),
        },
    },
}

# What each event of events.csv means, and the columns after `detail` that it fills.
EVENTS: dict[str, dict[str, Any]] = {
    "add-consenter": {
        "meaning": "The administrator was asked to add this orderer.",
        "fields": {},
    },
    "add-consenter-missed": {
        "meaning": (
            "The fault add-consenter did not happen: the run ended first, or the fault had nothing to act on. The"
            " column detail gives the reason."),
        "fields": {},
    },
    "add-consenter-refused": {
        "meaning": "Adding this orderer was refused on a channel.",
        "fields": {
            "channel": "The channel.",
            "cause": "The error message.",
        },
    },
    "alter-data": {
        "meaning": "An attacker started to alter the off-chain data that this application stores.",
        "fields": {},
    },
    "alter-data-missed": {
        "meaning": (
            "The fault alter-data did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "answer-missing": {
        "meaning": "A device did not answer a verification in time.",
        "fields": {},
    },
    "backlog-overflow": {
        "meaning": (
            "At the end of the run: the broker's listen backlog was full, so it dropped segments of clients that "
            "were connecting."),
        "fields": {
            "count": "Number of segments dropped.",
        },
    },
    "caught-up": {
        "meaning": "A BFT orderer fetched blocks that it had missed from other orderers.",
        "fields": {
            "channel": "The channel.",
            "count": "Number of blocks.",
        },
    },
    "censorship-suspected": {
        "meaning": (
            "A peer of a BFT channel left its orderer, because a block had not come within the block censorship "
            "timeout although another orderer had sent its header."),
        "fields": {
            "channel": "The channel.",
            "peer": "The suspected orderer.",
            "seconds": "Time since the header came.",
        },
    },
    "commits-resumed": {
        "meaning": (
            "A block was committed for the first time since the leading orderer crashed. If the leader changed "
            "without a crash, the event marks the new leader's first block."),
        "fields": {
            "channel": "The channel.",
            "seconds": "Time since the crash. Without a crash, the time since the previous block was committed.",
        },
    },
    "complaint": {
        "meaning": "A BFT orderer asked for a view change, which replaces the leader.",
        "fields": {
            "channel": "The channel.",
            "cause": "Why it suspects the leader.",
        },
    },
    "compromise": {
        "meaning": "A compromised orderer started to lie. Or: A device or the broker started to lie about keys.",
        "fields": {},
    },
    "compromise-ended": {
        "meaning": "The compromised orderer behaves correctly again.",
        "fields": {},
    },
    "compromise-missed": {
        "meaning": (
            "The fault compromise did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "connection-limit": {
        "meaning": "Connections of real programs were closed at a connection limit.",
        "fields": {},
    },
    "connection-lost": {
        "meaning": (
            "The node lost a connection. Each node writes at most ten such rows, and a final row that counts all "
            "further losses."),
        "fields": {
            "peer": "The other end: a broker, an MQTT client, or a server as host:port. Empty in the final row.",
            "count": "Number of further losses. Empty except in the final row.",
            "cause": "Why the connection was lost. Empty in the final row.",
        },
    },
    "connection-restored": {
        "meaning": "The node has re-established a lost connection.",
        "fields": {
            "peer": "The other end, as in connection-lost.",
        },
    },
    "consenter-added": {
        "meaning": (
            "The orderer was added to a channel's consenters. The event is written when the administrator notices"
            " the change, up to 1 s later."),
        "fields": {
            "channel": "The channel.",
            "count": "Number of consenters now.",
        },
    },
    "consenter-removed": {
        "meaning": (
            "The orderer was removed from a channel's consenters. The event is written when the administrator "
            "notices the change, up to 1 s later."),
        "fields": {
            "channel": "The channel.",
            "count": "Number of consenters now.",
        },
    },
    "crash": {
        "meaning": "The node crashed.",
        "fields": {},
    },
    "crash-missed": {
        "meaning": (
            "The fault crash did not happen: the run ended first, or the fault had nothing to act on. The column "
            "detail gives the reason."),
        "fields": {},
    },
    "data-refused": {
        "meaning": (
            "The device refused off-chain data that is missing, altered, not encrypted for this device, or not "
            "signed by a member of the ledger's organizations."),
        "fields": {
            "cause": "The reason.",
        },
    },
    "degrade": {
        "meaning": "The node's link, or its site's links, became slower or lossier.",
        "fields": {},
    },
    "degrade-ended": {
        "meaning": "A degradation of the node's link, or of its site's links, ended.",
        "fields": {},
    },
    "degrade-missed": {
        "meaning": (
            "The fault degrade did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "eavesdropped": {
        "meaning": "The attacker decrypted data.",
        "fields": {},
    },
    "expire": {
        "meaning": "The client's certificate expired.",
        "fields": {},
    },
    "expire-missed": {
        "meaning": (
            "The fault expire did not happen: the run ended first, or the fault had nothing to act on. The column"
            " detail gives the reason."),
        "fields": {},
    },
    "failed": {
        "meaning": (
            "Written at the end of a round, once for each code and error message with which transactions failed. "
            "Error messages that differ only in names and numbers share a row. The column node names the first "
            "client with that failure."),
        "fields": {
            "round": "Label of the round.",
            "count": "Number of transactions.",
            "code": "Their code, as in transactions.csv.",
            "cause": "The first of their error messages. Empty if there is none.",
        },
    },
    "fenced": {
        "meaning": "The queue's controller has not heard from this broker for too long.",
        "fields": {},
    },
    "flood-accepted": {
        "meaning": "The broker accepted all messages of a flood.",
        "fields": {},
    },
    "flood-missed": {
        "meaning": (
            "The fault flood did not happen: the run ended first, or the fault had nothing to act on. The column "
            "detail gives the reason."),
        "fields": {},
    },
    "flood-refused": {
        "meaning": "The broker refused the attacker or messages of its flood.",
        "fields": {},
    },
    "forge-endorsement": {
        "meaning": "The client started to forge endorsements.",
        "fields": {},
    },
    "forge-endorsement-ended": {
        "meaning": "The client stopped forging endorsements.",
        "fields": {},
    },
    "forge-endorsement-missed": {
        "meaning": (
            "The fault forge-endorsement did not happen: the run ended first, or the fault had nothing to act on."
            " The column detail gives the reason."),
        "fields": {},
    },
    "fork": {
        "meaning": "Two honest orderers wrote different blocks with the same number.",
        "fields": {
            "channel": "The channel.",
            "peer": "The orderer that wrote its block first.",
        },
    },
    "forked": {
        "meaning": (
            "A peer committed a block that differs from the one that the orderers agreed on. If the orderers "
            "disagree, the first orderer that has the block is the reference."),
        "fields": {
            "channel": "The channel.",
        },
    },
    "freeze": {
        "meaning": "The node's programs were frozen.",
        "fields": {},
    },
    "freeze-ended": {
        "meaning": "The node's programs were thawed, or crashed while they were frozen.",
        "fields": {},
    },
    "freeze-missed": {
        "meaning": (
            "The fault freeze did not happen: the run ended first, or the fault had nothing to act on. The column"
            " detail gives the reason."),
        "fields": {},
    },
    "given-up": {
        "meaning": "The run stopped waiting after a timeout or limit. The column detail says what it was waiting for.",
        "fields": {},
    },
    "halted": {
        "meaning": "An orderer stopped ordering a channel, at a point where Fabric panics.",
        "fields": {
            "channel": "The channel.",
            "cause": "The reason.",
        },
    },
    "key-mismatch": {
        "meaning": "A verification found a different key.",
        "fields": {},
    },
    "lag-exceeded": {
        "meaning": "The simulation fell behind wall-clock time by more than serve.maxLag.",
        "fields": {},
    },
    "leader-elected": {
        "meaning": "This orderer became the leader of a Raft term or of a BFT view.",
        "fields": {
            "channel": "The channel.",
        },
    },
    "link-down": {
        "meaning": "The node's link went down.",
        "fields": {},
    },
    "link-down-ended": {
        "meaning": "The node's link is up again.",
        "fields": {},
    },
    "link-down-missed": {
        "meaning": (
            "The fault link-down did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "load-began": {
        "meaning": "The chaincode can now be invoked. The times of faults are measured from this event.",
        "fields": {},
    },
    "log": {
        "meaning": (
            "A device program, or a script that runs the simulation, logged a message. The column detail contains"
            " the text."),
        "fields": {},
    },
    "log-truncated": {
        "meaning": "The broker discarded records that the new leader does not have.",
        "fields": {
            "count": "Number of records.",
        },
    },
    "malformed": {
        "meaning": "A client violated the MQTT protocol, and the broker closed its connection.",
        "fields": {
            "peer": "The client. Empty if it has no identifier yet.",
            "cause": "The violation.",
        },
    },
    "memory-limit": {
        "meaning": "Real connections were aborted, because the simulator's memory grew too much.",
        "fields": {},
    },
    "message-dropped": {
        "meaning": (
            "A broker or bridge dropped a message because its queue was full. The first ten drops for each "
            "recipient have a row each, and a final row counts the remaining drops. The event also reports QoS 0 "
            "messages that a client or bridge dropped while it was disconnected."),
        "fields": {
            "peer": "The recipient whose queue was full. Empty for messages dropped while disconnected.",
            "count": "Number of messages.",
        },
    },
    "messages-lost": {
        "meaning": (
            "The Raft leader changed or failed, and messages that it had acknowledged but not yet ordered were "
            "lost."),
        "fields": {
            "channel": "The channel.",
            "count": "Number of messages.",
        },
    },
    "partition": {
        "meaning": "A partition separated the node's group from other nodes.",
        "fields": {},
    },
    "partition-ended": {
        "meaning": "The partition of the node's group ended.",
        "fields": {},
    },
    "partition-leader": {
        "meaning": "The broker was elected leader of a partition.",
        "fields": {},
    },
    "partition-missed": {
        "meaning": (
            "The fault partition did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "partition-offline": {
        "meaning": "No in-sync replica of a partition is alive. The column node names the controller.",
        "fields": {},
    },
    "pool-full": {
        "meaning": "The request pool of a BFT orderer became full, so further transactions have to wait.",
        "fields": {
            "channel": "The channel.",
        },
    },
    "private-data-late": {
        "meaning": "A peer delayed a block's commit by a second or more while it pulled the block's private data.",
        "fields": {
            "channel": "The channel.",
            "seconds": "How long the block waited.",
        },
    },
    "private-data-missing": {
        "meaning": (
            "A peer gave up pulling private data that it is entitled to, and commits the block without that data."),
        "fields": {
            "channel": "The channel.",
            "count": "Number of missing write sets, one per transaction and collection.",
            "seconds": "How long the block waited.",
        },
    },
    "private-data-reconciled": {
        "meaning": "A peer fetched private data that its committed blocks lacked.",
        "fields": {
            "channel": "The channel.",
            "count": "Number of write sets.",
        },
    },
    "rebalanced": {
        "meaning": "The consumer was assigned partitions. A device's first assignment produces no event.",
        "fields": {
            "count": "Number of partitions.",
        },
    },
    "records-lost": {
        "meaning": (
            "At the end of the run: acknowledged records that are missing from the partition leaders' logs. If "
            "there are no readers (storage.queue.readers), the event appears only if records were lost."),
        "fields": {
            "count": "Number of records lost.",
        },
    },
    "records-read": {
        "meaning": (
            "At the end of the run: the number of records that the readers (storage.queue.readers) consumed. The "
            "column detail also says how many they consumed more than once."),
        "fields": {
            "count": "Number of different records.",
            "seconds": "Maximum latency from producer to reader.",
        },
    },
    "refused": {
        "meaning": (
            "A peer refused a proposal or a block. Or: An MQTT broker refused a client or its request. Or: A "
            "streaming server refused a camera or a viewer."),
        "fields": {
            "channel": "The channel. Empty if the proposal names no channel.",
            "cause": "The reason.",
            "peer": "The client. Empty if it has no identifier yet.",
        },
    },
    "rejected": {
        "meaning": "A peer marked a transaction invalid. Read conflicts are in conflicts.csv instead.",
        "fields": {
            "channel": "The channel.",
            "code": "The TxValidationCode.",
        },
    },
    "remove-consenter": {
        "meaning": "The administrator was asked to remove this orderer.",
        "fields": {},
    },
    "remove-consenter-missed": {
        "meaning": (
            "The fault remove-consenter did not happen: the run ended first, or the fault had nothing to act on. "
            "The column detail gives the reason."),
        "fields": {},
    },
    "remove-consenter-refused": {
        "meaning": "Removing this orderer was refused on a channel.",
        "fields": {
            "channel": "The channel.",
            "cause": "The error message.",
        },
    },
    "replay": {
        "meaning": "The client started to submit every valid transaction once more.",
        "fields": {},
    },
    "replay-accepted": {
        "meaning": "The node accepted a replayed message.",
        "fields": {},
    },
    "replay-ended": {
        "meaning": "The client stopped replaying transactions.",
        "fields": {},
    },
    "replay-missed": {
        "meaning": (
            "The fault replay did not happen: the run ended first, or the fault had nothing to act on. The column"
            " detail gives the reason."),
        "fields": {},
    },
    "replay-refused": {
        "meaning": "The node refused a replayed message, or refused to admit the attacker.",
        "fields": {},
    },
    "replay-token": {
        "meaning": "The application started to play streams with the tokens of other viewers.",
        "fields": {},
    },
    "replay-token-missed": {
        "meaning": (
            "The fault replay-token did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "request-refused": {
        "meaning": "The broker refused an SSCP request of this client.",
        "fields": {
            "cause": "The reason.",
        },
    },
    "restart": {
        "meaning": "The node's programs started again.",
        "fields": {},
    },
    "restart-missed": {
        "meaning": (
            "The fault restart did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "revoke": {
        "meaning": "The client's certificate was put on its organization's revocation list.",
        "fields": {},
    },
    "revoke-missed": {
        "meaning": (
            "The fault revoke did not happen: the run ended first, or the fault had nothing to act on. The column"
            " detail gives the reason."),
        "fields": {},
    },
    "revoke-refused": {
        "meaning": "An orderer refused the update that revokes a certificate. The administrator retries.",
        "fields": {
            "channel": "The channel.",
            "cause": "The error message.",
        },
    },
    "revoked-certificate-accepted": {
        "meaning": "The broker admitted an attacker with a revoked certificate.",
        "fields": {},
    },
    "revoked-certificate-missed": {
        "meaning": (
            "The fault revoked-certificate did not happen: the run ended first, or the fault had nothing to act "
            "on. The column detail gives the reason."),
        "fields": {},
    },
    "revoked-certificate-refused": {
        "meaning": "The broker refused an attacker with a revoked certificate.",
        "fields": {},
    },
    "stream-ended": {
        "meaning": "The camera's stream ended.",
        "fields": {
            "cause": "The reason.",
        },
    },
    "sybil-accepted": {
        "meaning": "The broker registered a fake device.",
        "fields": {},
    },
    "sybil-missed": {
        "meaning": (
            "The fault sybil did not happen: the run ended first, or the fault had nothing to act on. The column "
            "detail gives the reason."),
        "fields": {},
    },
    "sybil-refused": {
        "meaning": "The broker did not admit the attacker or a fake device.",
        "fields": {},
    },
    "tamper-key": {
        "meaning": "The device's copy of a key was replaced.",
        "fields": {},
    },
    "tamper-key-missed": {
        "meaning": (
            "The fault tamper-key did not happen: the run ended first, or the fault had nothing to act on. The "
            "column detail gives the reason."),
        "fields": {},
    },
    "tampered-send-caught": {
        "meaning": "The device tried to send with a false copy of a key. Verification failed, and nothing was sent.",
        "fields": {},
    },
    "tampered-send-missed": {
        "meaning": "The device sent data with a false copy of a key.",
        "fields": {},
    },
    "telemetry-heard": {
        "meaning": (
            "Written at the end of the run for each outage. Gives the recovery time: how long it took until "
            "messages from all affected publishers arrived again. The column node names the first node of the "
            "outage."),
        "fields": {
            "seconds": (
                "Recovery time from the end of the outage, rounded to milliseconds. Empty if some publishers "
                "never recovered."),
        },
    },
    "telemetry-lost": {
        "meaning": (
            "At the end of a run with outages: the number of messages that this subscriber lost, with one row per"
            " cause."),
        "fields": {
            "count": "Number of messages.",
            "cause": "The cause, as in balance.csv.",
        },
    },
    "token-stolen": {
        "meaning": (
            "The attacker used a viewer's access token before the viewer did. The column detail names the stream."),
        "fields": {},
    },
    "undeliverable": {
        "meaning": "Data could not be sent or did not arrive, or a device tried to subscribe to an unknown topic.",
        "fields": {},
    },
    "unfenced": {
        "meaning": "The queue's controller heard from the fenced broker again.",
        "fields": {},
    },
}
