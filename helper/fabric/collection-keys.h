/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COLLECTION_KEYS_H
#define COLLECTION_KEYS_H

#include "ns3/organization-spec.h"
#include "ns3/scenario-value.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @file
 * Reads and checks a chaincode's private data collections. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, internal/peer/chaincode/common.go (the file) and
 * core/chaincode/lifecycle/scc.go (validateCollectionConfigs).
 */

/// Replaces each chaincode's key `collections` by the list that it names or holds, with all
/// defaults. The resolved scenario therefore needs no file. @throws ScenarioError
void ResolveCollections(ScenarioPoint& point);

/// Checks the resolved collections against the network. @throws ScenarioError
void CheckCollections(ScenarioPoint& point);

/// @param collections resolved; may be null @return a CollectionConfigPackage
std::string EncodeCollections(const ScenarioValue* collections,
                              const std::vector<OrganizationSpec>& organizations);

} // namespace iotledger
} // namespace ns3

#endif /* COLLECTION_KEYS_H */
