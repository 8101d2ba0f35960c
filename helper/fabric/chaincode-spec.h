/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_SPEC_H
#define CHAINCODE_SPEC_H

#include "ns3/organization-spec.h"
#include "ns3/scenario-value.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;

/// A chaincode of a scenario: the one of `fabric.chaincode`, or an entry of `fabric.chaincodes`.
/// Internal.
struct ChaincodeSpec
{
    std::string section;      //!< dotted key of the map that has its settings
    std::string name;         //!< on the ledger
    std::string source;       //!< the value of its key `chaincode`
    ScenarioValue parameters; //!< of a plug-in
    std::string policy;       //!< empty: the channel's, which `fabric.policy` sets
    std::optional<std::vector<std::string>> init; //!< arguments of Init; none: it is not called

    std::string GetKey(const std::string& field) const; //!< @return the dotted key of a setting

    /// @return its endorsement policy on @p channel, as an ApplicationPolicy; empty: the channel's
    std::string EncodePolicy(const std::vector<OrganizationSpec>& organizations,
                             const std::string& channel) const;
};

/// @return the chaincodes of a scenario, that of `fabric.chaincode` first.
/// @throws ScenarioError for a name that Fabric refuses, or that two of them have
std::vector<ChaincodeSpec> ReadChaincodes(const ScenarioFields& scenario);

/// Sets `fabric.chaincodeName` for a folder that is named after its language, such as `go`: to the
/// one contract of `workload.network` that has no other chaincode, or else to the folder above.
/// It leaves the name alone if an operation uses it, or if a real application may.
void ExpandChaincodeName(ScenarioValue& written);

/// Checks the chaincodes' policies, and the chaincodes and endorsers that operations name.
/// @throws ScenarioError
void CheckChaincodes(const ScenarioFields& scenario,
                     const std::vector<OrganizationSpec>& organizations);

/// @return whether a real process executes one of the scenario's chaincodes.
bool HasChaincodePrograms(const ScenarioFields& scenario);

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_SPEC_H */
