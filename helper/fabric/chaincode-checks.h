/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_CHECKS_H
#define CHAINCODE_CHECKS_H

#include "ns3/library-component.h"
#include "ns3/organization-spec.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct ChaincodeSource;

/// Checks what can be known of a scenario's real chaincodes without running them. Internal.
/// @throws ScenarioError
void CheckChaincodePrograms(const ScenarioPoint& scenario,
                            const std::vector<OrganizationSpec>& organizations);

/// @return the name of what has a process of a real chaincode to itself: the peer, its
/// organization, or `all`. Internal.
/// @param peer its number in the organization, from 1
std::string NameProcessOwner(const ScenarioPoint& scenario,
                             const ChaincodeSource& source,
                             const OrganizationSpec& organization,
                             uint32_t peer);

/// Calls CheckChaincodePrograms.
inline constexpr ComponentFunction<decltype(CheckChaincodePrograms)> CHECK_CHAINCODE_PROGRAMS{
    "ledger-extras",
    "CHECK_CHAINCODE_PROGRAMS"};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_CHECKS_H */
