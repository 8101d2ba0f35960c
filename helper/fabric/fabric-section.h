/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_SECTION_H
#define FABRIC_SECTION_H

#include "ns3/node-fault.h"
#include "ns3/organization-spec.h"
#include "ns3/workload-section.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A fault of a ledger's node: it crashes, attacks the ledger, or loses its certificate.
/// @ingroup iot-ledger
struct LedgerFault
{
    std::string type;          //!< alter-data, crash, compromise, expire, forge-endorsement …
    std::string node;          //!< its name, or as written; leader: whichever orderer leads then
    ScenarioLocation location; //!< of the name
    Time at;                   //!< after the start
    Time until;                //!< after the start; zero: for good
    Time after;                //!< from the reading of a token to its replay (replay-token)
    std::string forgery;       //!< what of an endorsement is forged (forge-endorsement)
    std::string lie;           //!< what a compromised orderer does
};

LedgerFault MakeLedgerFault(const NodeFault& fault); //!< @return the same, with typed fields

/// What `fabric:` and `workload:` say in lists and maps. @ingroup iot-ledger
struct LedgerSettings : WorkloadSettings
{
    std::vector<OrganizationSpec> organizations;
    GroupPolicies policies;          //!< of the channels, where not Fabric's default
    PolicyTexts acls;                //!< policies of the channels by resource, likewise
    std::vector<LedgerFault> faults; //!< all that happen to nodes

    /// @return the names of all nodes, with this number of orderers and clients.
    std::vector<std::string> GetNodeNames(uint32_t orderers, uint32_t clients) const;
};

/// @return whether the clients of the workload call endorsers and orderers without a gateway.
bool HasDirectClients(const ScenarioPoint& point);

/// @return the names of the channels: @p channel, or if there are several, that and their numbers.
std::vector<std::string> MakeChannelNames(const std::string& channel, uint64_t count);

} // namespace iotledger
} // namespace ns3

#endif // FABRIC_SECTION_H
