# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Who may do what on the ledger of the IoT service platform: a run against the written rules."""

import re
from pathlib import Path
from typing import NamedTuple

import iotledger as il
import pytest
import yaml

SCENARIO = Path(__file__).parents[2] / "scenarios" / "fabric-access.yaml"
ROLES = ("writer", "admin", "reader")

# What the contracts ask for (nexus-lab/iot-service-blockchain, contract): that the caller is the device, and
# their complaint otherwise; and what has to be there first.
OWNER = {
    "registerDevice": "cannot register a device other than the requested device",
    "registerService": "cannot register a service other than one of the requested device",
    "respond": "cannot create response from a device other than the requested device",
    "removeRequest": "cannot remove response from a device other than the requested device",
    "deregisterService": "cannot deregister a service other than one of the requested device",
    "deregisterDevice": "cannot deregister a device other than the requested device",
}
READS = {"getDevice", "getRequest"}


def expected(operation, is_owner, role):
    """By the paper's section 3.2: all members see everything, writers write, devices answer for themselves.

    @return who refuses, and the message, or its end
    """
    if operation in READS:
        return "nobody", ""
    if not is_owner and operation in OWNER:
        return "endorsers", OWNER[operation]
    if role != "reader":
        return "nobody", ""
    if is_owner and operation != "registerDevice":
        return "endorsers", "not found"  # its device was never registered
    return "orderers", "received unsuccessful response from orderer: FORBIDDEN"


class Attempt(NamedTuple):
    """What became of one call."""

    operation: str
    is_owner: bool  # whether the caller is the device concerned
    role: str
    organization: str
    refused_by: str  # endorsers, orderers or nobody
    message: str


@pytest.fixture(scope="module")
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


def test_each_layer_refuses_whom_its_rules_name(attempts):
    wrong = [attempt for attempt in attempts
             if (attempt.refused_by, attempt.message[-len(expected(*attempt[:3])[1]):])
             != expected(*attempt[:3])]

    assert wrong == []


def test_every_role_of_every_organisation_tries_everything(attempts):
    callers = {(attempt.role, attempt.organization) for attempt in attempts}
    operations = {(attempt.operation, attempt.is_owner) for attempt in attempts}

    assert callers == {(role, name) for role in ROLES for name in ("Org1", "Org2")}
    assert {(attempt.operation, attempt.is_owner, attempt.role, attempt.organization) for attempt in attempts} \
        == {(*operation, *caller) for operation in operations for caller in callers}
    assert {operation for operation, _ in operations} == {*OWNER, *READS, "request"}
