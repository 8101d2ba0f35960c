/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COLLECTION_CONFIG_H
#define COLLECTION_CONFIG_H

#include "ns3/signature-policy.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The definition of a private data collection, as an entry of collections_config.json gives
 * it. It is part of its chaincode's definition. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, internal/peer/chaincode/common.go (the defaults),
 * core/common/privdata/simplecollection.go and core/chaincode/implicitcollection.
 */
struct CollectionConfig
{
    std::string name;
    SignaturePolicy members;       //!< any one of its principals is a member
    uint32_t requiredPeerCount{0}; //!< other peers that must acknowledge an endorser's writes
    uint32_t maxPeerCount{1};      //!< other peers that an endorser sends its writes to
    uint64_t blockToLive{0};       //!< [block] for which a write is kept; 0: forever
    bool memberOnlyRead{false};    //!< only clients that are members may read
    bool memberOnlyWrite{false};
    std::string endorsementPolicy{}; //!< an encoded ApplicationPolicy; empty: the chaincode's

    /// @return whether a principal is of this MSP. Its peers then try to keep the values.
    bool HasOrganization(const std::string& mspId) const;

    /// @return whether the peers of this MSP are members. Only then do other peers give them
    /// values.
    bool AdmitsPeersOf(const std::string& mspId) const;

    /// @return the MSP id in a name such as `_implicit_org_Org1MSP`; none for other names
    static std::optional<std::string> FindImplicitOwner(const std::string& name);

    /// @return a CollectionConfigPackage
    static std::string Encode(const std::vector<CollectionConfig>& collections);

    /// @return the collections of a CollectionConfigPackage; none if it cannot be read
    static std::optional<std::vector<CollectionConfig>> Decode(const std::string& package);
};

} // namespace iotledger
} // namespace ns3

#endif /* COLLECTION_CONFIG_H */
