/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_LIST_H
#define PEER_LIST_H

#include "ns3/fabric-environment.h"

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The addresses of a network's peers, which all its peers share. Internal.
class PeerList
{
  public:
    explicit PeerList(std::vector<FabricEndpoint> peers)
        : m_peers(std::move(peers))
    {
        for (uint32_t place = 0; place < m_peers.size(); ++place)
        {
            m_places.emplace(m_peers[place].name, place);
        }
    }

    const std::vector<FabricEndpoint>& GetAll() const
    {
        return m_peers;
    }

    /// @return the place of a peer in GetAll. @param endpoint such as "peer1.org1:7051"
    std::optional<uint32_t> Find(const std::string& endpoint) const
    {
        const auto found = m_places.find(endpoint);
        return found == m_places.end() ? std::nullopt : std::optional(found->second);
    }

  private:
    std::vector<FabricEndpoint> m_peers;
    std::unordered_map<std::string, uint32_t> m_places; //!< by name
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_LIST_H */
