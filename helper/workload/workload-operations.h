/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_OPERATIONS_H
#define WORKLOAD_OPERATIONS_H

#include "ns3/scenario-value.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;

/// The call of the chaincode that one kind of transaction makes. @ingroup iot-ledger
struct OperationSpec
{
    std::string function;               //!< of the chaincode
    std::vector<std::string> arguments; //!< texts of ArgumentTemplates
    bool isReadOnly{false};             //!< evaluated by a peer, not ordered
    std::map<std::string, std::string> transient{}; //!< texts of ArgumentTemplates, by name
    std::vector<std::string> endorsers{};           //!< MSP IDs; empty: whom the policy needs
    std::string chaincode{};                        //!< name; empty: that of `fabric.chaincode`
    /// Name or MSP ID of the organization whose clients call it in a workload's rounds; empty: all.
    std::string organization{};

    std::vector<std::string> GetTemplates() const; //!< @return arguments and transient values
};

using OperationTable = std::map<std::string, OperationSpec>; //!< by name

/**
 * @return the operations that the project has for one of its own chaincodes; none for others.
 *
 * Those of iot-service-platform call the contracts of the platform as its authors' benchmark does,
 * with arguments of the sizes that were measured on a real network.
 */
const OperationTable& GetShippedOperations(const std::string& chaincode);

/// Reads `workload.operations:`, which add to those of the chaincode, or replace them. The
/// operations of a built-in chaincode in `fabric.chaincodes` are called NAME/OPERATION.
/// @throws ScenarioError
OperationTable ReadOperations(const ScenarioFields& scenario, const std::string& chaincode);

ScenarioValue WriteOperations(const OperationTable& operations); //!< @return them as YAML

} // namespace iotledger
} // namespace ns3

#endif /* WORKLOAD_OPERATIONS_H */
