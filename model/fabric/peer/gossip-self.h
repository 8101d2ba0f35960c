/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_SELF_H
#define GOSSIP_SELF_H

#include "fabric-gossip.pb.h"

#include "ns3/crypto.h"
#include "ns3/gossip-membership.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/// How many signature verifications a peer makes for a message. Internal.
struct GossipChecks
{
    double alive;     //!< for an alive message
    double state;     //!< for each copy of a StateInfo
    double admission; //!< in addition, for a StateInfo that is new
};

/**
 * @brief What a peer tells of itself by gossip: that it is alive, and how high its ledgers are.
 * Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/discovery/discovery_impl.go (createSignedAliveMessage)
 * and gossip/gossip/channel/channel.go (updateProperties).
 */
class GossipSelf
{
  public:
    using Channels = std::map<std::string, std::unique_ptr<PeerChannel>>;

    /// @param incarnation when the peer started [ns since 1970-01-01 UTC]
    GossipSelf(const PeerRuntime& runtime, const Channels& channels, uint64_t incarnation);

    /// @return the hash by which the peer @p pkiId names @p channel in its messages.
    static std::string MakeChannelMac(const std::string& pkiId, const std::string& channel);

    const std::string& GetPkiId() const;
    const GossipMembership::Member& GetMember() const;

    uint64_t GetIncarnation() const;
    uint64_t TakeSequence(); //!< @return the number of its next message

    /// Signs a new alive message. @return the CPU time that this takes
    Time SignAlive();
    const SharedBytes& GetAlive() const; //!< @return the latest envelope; empty before the first

    /// @return the envelope of a new alive message for a membership request, which is not pushed.
    Costed<SharedBytes> SignUnpushedAlive();

    /**
     * @param mates the share of the messages whose signer is of this peer's organisation
     * @return the mean verifications of a message
     *
     * An alive message has a second signature, over the internal endpoint, which only mates get.
     * The channel's policy Readers admits each new StateInfo, and checks every signature of another
     * organisation. It is taken to need as many verifications for any peer as for this one.
     *
     * Source: Hyperledger Fabric v2.4.9, gossip/protoext/signing.go (Verify),
     * gossip/gossip/channel/channel.go (verifyStateInfoMsg) and internal/peer/gossip/mcs.go.
     */
    GossipChecks GetChecks(double mates);

    /// @return whether the ledger of @p channel has grown since its height was last signed.
    bool HasGrown(const std::string& channel) const;

    /// @return the envelope of a new StateInfo, with the height of the ledger of @p channel.
    Costed<SharedBytes> SignState(const std::string& channel);

    uint64_t GetToldHeight(const std::string& channel) const; //!< [block] as last signed

    /// @return an envelope that asks a peer for all StateInfo that it has of @p channel.
    SharedBytes MakeStateRequest(const std::string& channel) const;

    const PeerRuntime& runtime;
    const Channels& channels;

  private:
    Costed<SharedBytes> Sign(const fabric::GossipMessage& message) const;

    std::string m_pkiId;
    GossipMembership::Member m_member;
    uint64_t m_incarnation;
    uint64_t m_sequence{0};
    SharedBytes m_alive;
    std::map<std::string, uint64_t> m_toldHeights; //!< by channel
    std::optional<double> m_readerChecks;          //!< verifications of Readers; none: not known
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_SELF_H */
