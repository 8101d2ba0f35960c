# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What must hold of anchors.csv in any run, checked against the tables of the other recorders."""

from decimal import Decimal

STAGES = "sent verified published arrived forwarded received decrypted submitted endorsed"
TIMES = [f"{stage}_s" for stage in STAGES.split()]
WITH_CAUSE = {"unverified", "lost", "rejected", "failed", "invalid", "unconfirmed"}
OUTCOMES = {"ok", "unsubmitted", "in-flight", *WITH_CAUSE}


def find_faults(anchors, transactions):
    """Yield what is wrong, a line each. The rows have the texts of their files."""
    by_id = {(row["round"], row["id"]): row for row in transactions}
    for row in anchors:
        times = [Decimal(row[name]) for name in TIMES if row[name]]
        if times != sorted(times) or not all(row[name] for name in TIMES[: len(times)]):
            yield f"anchors.csv: a stage is skipped or out of order: {row}"
        if row["outcome"] not in OUTCOMES or (row["outcome"] in WITH_CAUSE and not row["cause"]):
            yield f"anchors.csv: no such outcome, or no cause: {row}"
        if row["outcome"] == "ok":
            transaction = by_id[row["round"], row["transaction"]]
            found = [transaction[name] for name in ("code", "client", "submit_s")]
            latency = Decimal(transaction["committed_s"]) - Decimal(row["sent_s"])
            if found != ["VALID", row["subscriber"], row["submitted_s"]]:
                yield f"anchors.csv: not its transaction: {row}, {transaction}"
            if latency != Decimal(row["latency_s"]):
                yield f"anchors.csv: the latency does not end with the commit: {row}"
