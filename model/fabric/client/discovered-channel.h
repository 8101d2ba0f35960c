/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DISCOVERED_CHANNEL_H
#define DISCOVERED_CHANNEL_H

#include "ns3/endorsement-plan.h"
#include "ns3/fabric-signer.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What a peer's discovery service tells a client of a channel: its peers, its orderers, and
 * who can endorse a chaincode. Internal.
 *
 * Servers are known by their names, "peer1.org1:7051".
 *
 * Source: hyperledger/fabric-sdk-node v2.2, fabric-common/lib/DiscoveryService.js (the request),
 * DiscoveryResultsProcessor.js (the response), DiscoveryHandler.js (the order of endorsers).
 */
struct DiscoveredChannel
{
    struct Peer
    {
        std::string name;
        std::string mspId;
        uint64_t height{0}; //!< [block] when the client asked
    };

    using Draw = std::function<uint32_t(uint32_t bound)>; //!< @return a number below the bound

    /// @param chaincode that will be called; empty: none yet @param signer the client
    /// @param collections of the chaincode that its transactions use
    /// @return a SignedRequest to the service
    static Costed<SharedBytes> MakeRequest(const std::string& channel,
                                           const std::string& chaincode,
                                           const FabricSigner& signer,
                                           const std::vector<std::string>& collections = {});

    /// Takes in the service's response. @return why the service refuses; empty if it does not
    std::string Read(const SharedBytes& response);

    /// @return the names of the peers of @p mspId, by name
    std::vector<std::string> GetPeers(const std::string& mspId) const;

    /// Puts those at most one block lower than the highest first, in random order, then the others
    /// by their height.
    static void Sort(std::vector<Peer>& peers, const Draw& draw);

    std::vector<Peer> peers;                         //!< by name
    std::vector<std::string> orderers;               //!< by organisation
    std::map<std::string, std::vector<Peer>> groups; //!< endorsers of the chaincode, by group
    std::vector<EndorsementPlan::Layout> layouts;    //!< of these groups; one of them is enough
};

/// Shuffles @p items.
template <typename T>
void
ShuffleBy(const DiscoveredChannel::Draw& draw, std::vector<T>& items)
{
    for (auto i = items.size(); i > 1; i--)
    {
        std::swap(items[i - 1], items[draw(static_cast<uint32_t>(i))]);
    }
}

} // namespace iotledger
} // namespace ns3

#endif /* DISCOVERED_CHANNEL_H */
