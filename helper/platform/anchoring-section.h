/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ANCHORING_SECTION_H
#define ANCHORING_SECTION_H

#include "ns3/workload-operations.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The round of transactions.csv that has the subscribers' transactions. @ingroup iot-ledger
inline constexpr const char* ANCHORING_ROUND = "traffic";

/// @return by chaincode, the call that stores `${argument:digest}`.
/// @param key text of an ArgumentTemplate @ingroup iot-ledger
OperationTable ListAnchorOperations(const std::string& key);

/// What a group of `traffic.subscribers` submits to the ledger. @ingroup iot-ledger
struct AnchoringGroup
{
    uint32_t every{0};         //!< one in so many readings of each publisher; 0: none
    std::string organization;  //!< empty: all in turn
    std::string operationName; //!< as transactions.csv has it
    OperationSpec operation;
};

/// What the subscribers of `traffic` submit to the ledger. @ingroup iot-ledger
struct AnchoringSettings
{
    std::vector<AnchoringGroup> groups; //!< one for each of TrafficSettings::subscribers
};

} // namespace iotledger
} // namespace ns3

#endif // ANCHORING_SECTION_H
