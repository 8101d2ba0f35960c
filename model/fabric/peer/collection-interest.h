/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COLLECTION_INTEREST_H
#define COLLECTION_INTEREST_H

#include "collection-store.h"
#include "fabric-peer.pb.h"
#include "fabric-rwset.pb.h"

#include "ns3/private-simulator.h"

#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * How endorsers tell a gateway of the private data collections that a transaction uses, in a
 * ChaincodeInterest, and which peers may then endorse it. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/endorser/endorser.go (buildChaincodeInterest),
 * discovery/endorsement/collection.go and internal/pkg/gateway/endorse.go.
 */

/// Adds a call for each collection of one chaincode that is written, or whose values are read.
/// @return whether the chaincode's own policy is needed: it is not if all writes are private
bool AddCollectionCalls(const fabric::NsReadWriteSet& sets,
                        const std::set<PrivateSimulator::Name>& valuesRead,
                        fabric::ChaincodeInterest& interest);

/// @return whether the peers of @p mspId are members of all collections that are read
bool MayEndorse(CollectionStore& collections,
                const fabric::ChaincodeInterest& interest,
                const std::string& mspId);

/// Marks the collections that are only written as read too, so that a proposal's transient data
/// goes to members alone. @return their names, separated by spaces
std::string ProtectTransientData(fabric::ChaincodeInterest& interest);

} // namespace iotledger
} // namespace ns3

#endif /* COLLECTION_INTEREST_H */
