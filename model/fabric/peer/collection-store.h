/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COLLECTION_STORE_H
#define COLLECTION_STORE_H

#include "ns3/chaincode-container.h"
#include "ns3/collection-config.h"
#include "ns3/nstime.h"
#include "ns3/state-version.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

class ConfigValidator;
class PeerRuntime;
class StateDatabase;

/**
 * @brief Finds the private data collections of a channel's chaincodes: those in their committed
 * definitions, and the implicit collection of each organization. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/common/privdata/store.go and
 * core/chaincode/lifecycle/deployedcc_infoprovider.go.
 */
class CollectionStore
{
  public:
    using Collection = std::shared_ptr<const CollectionConfig>;

    CollectionStore(const PeerRuntime& runtime,
                    const StateDatabase& state,
                    const ConfigValidator& config);

    /// @return null if the chaincode has no such collection
    Collection Find(const std::string& chaincode, const std::string& name);

    /// @return what the client @p creator may do with a collection; none if there is no such one
    /// @param cost the time that it took to find out is added
    std::optional<CollectionAccess> FindAccess(const std::string& chaincode,
                                               const std::string& name,
                                               const std::shared_ptr<const FabricIdentity>& creator,
                                               Time& cost);

    /// @return the policy that replaces the chaincode's for writes to @p collection; null if it has
    /// none of its own
    std::shared_ptr<const Policy> FindEndorsementPolicy(const CollectionConfig& collection) const;

    /// @return the time for some @p checks of membership. Fabric verifies a signature for each.
    Time DrawMembershipCost(uint32_t checks) const;

  private:
    struct Definition
    {
        StateVersion version; //!< of the entry that it was read from
        std::map<std::string, Collection> collections;
    };

    Collection MakeImplicit(const std::string& name, const std::string& mspId) const;

    const PeerRuntime& m_runtime;
    const StateDatabase& m_state;
    const ConfigValidator& m_config;
    std::map<std::string, Definition> m_definitions; //!< by chaincode
};

} // namespace iotledger
} // namespace ns3

#endif /* COLLECTION_STORE_H */
