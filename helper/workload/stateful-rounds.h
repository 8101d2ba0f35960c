/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STATEFUL_ROUNDS_H
#define STATEFUL_ROUNDS_H

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct WorkloadSettings;

/**
 * @ingroup iot-ledger
 * @return for each round of a workload, whether its length can change what its own transactions or
 * later ones find on the ledger.
 *
 * It cannot if the round only repeats the same queries. Nor can it if the round and all later ones
 * only write without reading, or create keys that no other call has created. This is known only of
 * the chaincodes asset-transfer-basic and key-value. Any other write, and any workload module, is
 * taken to depend on the state.
 *
 * @param chaincode the value of `fabric.chaincode`
 * @param hasOtherWriters whether another section writes to the ledger during the rounds
 */
std::vector<bool> FindStatefulRounds(const WorkloadSettings& settings,
                                     const std::string& chaincode,
                                     bool hasOtherWriters);

/// How the transactions of a round use the ledger, as far as its operations tell. Internal.
struct RoundAccess
{
    bool progresses{false}; //!< whether their arguments change as it goes on, as with ${index}
    bool findsState{false}; //!< whether they may depend on what other transactions have written
    bool isOrdered{false};  //!< whether any of them may go into a block
};

/// @return the access of each round. @param chaincode the value of `fabric.chaincode`
std::vector<RoundAccess> FindRoundAccess(const WorkloadSettings& settings,
                                         const std::string& chaincode);

} // namespace iotledger
} // namespace ns3

#endif // STATEFUL_ROUNDS_H
