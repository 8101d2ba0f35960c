/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_MEMBERSHIP_H
#define GOSSIP_MEMBERSHIP_H

#include "ns3/nstime.h"

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// When a peer made a gossip message: greater is newer. @ingroup iot-ledger
struct GossipTime
{
    uint64_t incarnation{0}; //!< when the peer started
    uint64_t sequence{0};    //!< number of the message since then

    auto operator<=>(const GossipTime&) const = default;
};

/**
 * @ingroup iot-ledger
 * @brief The other peers that gossip tells of: which are alive, and how high their ledgers are.
 *
 * Peers are known by their pki-id, SHA-256 of MSP and certificate. One that has not been heard of
 * for the expiration time is dead; a newer message brings it back.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/discovery/discovery_impl.go and
 * gossip/gossip/channel/channel.go (stateInfoCache).
 */
class GossipMembership
{
  public:
    struct Member
    {
        std::string endpoint; //!< "peer2.org1:7051"
        std::string mspId;
        std::string identity; //!< SerializedIdentity
        GossipTime made;      //!< time of its latest alive message
        Time heard;           //!< when that message came
        bool isAlive{true};
    };

    struct State
    {
        uint64_t height{0}; //!< blocks
        std::vector<std::string> chaincodes;
        GossipTime made;
    };

    using Members = std::map<std::string, Member>; //!< by pki-id
    using Selection = std::vector<const Members::value_type*>;

    GossipMembership() = default;
    GossipMembership(const GossipMembership&) = delete; // it points into its own members
    GossipMembership& operator=(const GossipMembership&) = delete;

    /// Takes an alive message in. @return whether it is newer than what was known
    bool Hear(const std::string& pkiId, const Member& member);

    /// Whether a message made at @p made would be new.
    bool IsNews(const std::string& pkiId, const GossipTime& made) const;

    /// Takes a peer's state on a channel in. @return whether it is newer than what was known
    bool HearState(const std::string& channel, const std::string& pkiId, const State& state);
    bool IsStateNews(const std::string& channel,
                     const std::string& pkiId,
                     const GossipTime& made) const;

    /// Marks the peers that were last heard of before @p before as dead.
    void Expire(Time before);

    const Member* Find(const std::string& pkiId) const; //!< alive or dead; null: unknown
    std::vector<std::string> GetAlive() const;          //!< pki-ids, in their order
    const Selection& SelectAlive() const;               //!< the same members

    /// @return the state of a peer that is alive and on the channel; null otherwise.
    const State* FindState(const std::string& channel, const std::string& pkiId) const;

  private:
    Members m_members;
    mutable std::optional<Selection> m_alive; //!< none: it has changed since SelectAlive
    std::map<std::string, std::map<std::string, State>> m_states; //!< by channel, pki-id
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_MEMBERSHIP_H */
