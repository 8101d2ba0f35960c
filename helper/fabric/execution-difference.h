/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EXECUTION_DIFFERENCE_H
#define EXECUTION_DIFFERENCE_H

#include "ns3/fabric-peer-settings.h"

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Why two peers got different results from one proposal, and the first thing that differs.
 * Internal.
 *
 * A deterministic chaincode does the same at both peers until it reads something that differs. So
 * if the peers' ledgers had the same height, or no key or range that both read differs, the
 * chaincode is not deterministic. The texts of `cause` and `what` are those of disagreements.csv
 * (fabric-keys.cc).
 *
 * Fabric's gateway logs such differences too (v3.1.4, internal/pkg/gateway/diff.go), but does not
 * know the endorsers' heights.
 */
struct ExecutionDifference
{
    /// @param one, other executions of one proposal, whose payloads differ
    static ExecutionDifference Find(const ProposalExecution& one, const ProposalExecution& other);

    const char* cause{""};
    const char* what{""};
    std::string chaincode;  //!< whose key it is; empty if no key differs
    std::string collection; //!< empty: the public state
    std::string key;        //!< or the start of a range, or the name of an event
    std::string value;      //!< at the first peer
    std::string otherValue;
    uint64_t count{0}; //!< of all differences
};

} // namespace iotledger
} // namespace ns3

#endif /* EXECUTION_DIFFERENCE_H */
