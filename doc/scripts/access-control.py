# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a table of doc/platform.rst: who may do what on a ledger, as a run of scenarios/fabric-access.yaml shows it.

Run after `./iot-ledger build`: PYTHONPATH=analysis /usr/bin/python3 doc/scripts/access-control.py
"""

import re
from pathlib import Path
from typing import NamedTuple

import iotledger as il
import yaml

PAGE = Path(__file__).parents[1] / "platform.rst"
SCENARIO = Path(__file__).parents[2] / "scenarios" / "fabric-access.yaml"
ROLES = ("writer", "admin", "reader")


class Attempt(NamedTuple):
    """What became of one call."""

    operation: str
    is_owner: bool  # whether the caller is the device concerned
    role: str
    organization: str
    refused_by: str  # endorsers, orderers or nobody
    message: str


def attempts() -> list[Attempt]:
    """Runs the scenario. @return all calls, in the order of the rounds"""
    scenario = il.Scenario.load(SCENARIO)
    organizations = yaml.safe_load(scenario.to_yaml())["fabric"]["organizations"]
    result = il.run(scenario)
    made = []
    for row in result.transactions.itertuples():
        number = int(row.client.removeprefix("client")) - 1  # organisations have clients in turn, and roles
        organization = organizations[number % len(organizations)]
        role = organization["roles"][number // len(organizations) % len(organization["roles"])]
        operation, _, owner = row.operation.partition("-")
        if owner == row.client:
            continue  # it has a round of its own, as everybody
        others = result.events[result.events["node"] != owner]
        refused_by = ("nobody" if row.code in ("VALID", "OK") else
                      "orderers" if row.endorsed_s == row.endorsed_s else "endorsers")
        made.append(Attempt(operation, not owner, role, organization["name"], refused_by,
                            message(others, row.round, refused_by)))
    return made


def message(events, label: str, refused_by: str) -> str:
    """What those who refused said, without what gateways put before it and without long identifiers."""
    if refused_by == "nobody":
        return ""
    failed = events[(events["event"] == "failed") & events["detail"].str.startswith(f"{label} ")]["detail"]
    told = next(text for text in failed if ("from orderer" in text) == (refused_by == "orderers"))
    told = re.sub(r"^.*(chaincode response 500, |(ABORTED|UNKNOWN|FAILED_PRECONDITION): )", "", told).strip()
    return re.sub(r"[\w+/=-]{30,}", "…", told)


def table(made: list[Attempt]) -> str:
    """Returns the matrix as reStructuredText, with the messages numbered below it."""
    messages = list(dict.fromkeys(attempt.message for attempt in made if attempt.message))
    lines = [".. list-table::", "   :header-rows: 1", "", "   * - operation", "     - whose device"]
    lines += [f"     - {role}" for role in ROLES]
    for operation, is_owner in dict.fromkeys((attempt.operation, attempt.is_owner) for attempt in made):
        lines += [f"   * - {operation}", f"     - {'its own' if is_owner else 'another'}"]
        for role in ROLES:
            cells = {f"no, {attempt.refused_by} ({messages.index(attempt.message) + 1})" if attempt.message else "yes"
                     for attempt in made
                     if (attempt.operation, attempt.is_owner, attempt.role) == (operation, is_owner, role)}
            lines.append(f"     - {' or '.join(sorted(cells))}")
    lines.append("")
    lines += [f"{number}. {text}" for number, text in enumerate(messages, 1)]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    before, comment, rest = PAGE.read_text(encoding="utf-8").partition("access-control.py.\n\n")
    after = rest.partition("\n.. End of what is written.")
    PAGE.write_text(before + comment + table(attempts()) + "".join(after[1:]), encoding="utf-8")
