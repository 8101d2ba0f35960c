/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_EXCHANGE_H
#define GOSSIP_EXCHANGE_H

#include "gossip-cpu.h"
#include "gossip-discovery.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Exchanges alive messages and ledger heights (StateInfo) with other peers, message by
 * message. Internal.
 *
 * Both cross organisations. A new message that was pushed is passed on to up to PropagatePeerNum
 * other peers. A peer also asks a few peers for all alive messages and all StateInfo that they
 * have. It verifies every StateInfo that it gets, new or not, and every alive message that is newer
 * than the last one that was pushed to it.
 *
 * Source: Hyperledger Fabric v2.4.9, gossip/gossip/gossip_impl.go (validateMsg, syncDiscovery),
 * gossip/discovery/discovery_impl.go (handleMsgFromComm) and gossip/gossip/channel/channel.go
 * (handleStateInfSnapshot); sampleconfig/core.yaml (peer.gossip).
 * Left out: the pulling of identities. Every alive message has its peer's certificate instead.
 */
class GossipExchange : public GossipDiscovery
{
  public:
    GossipExchange(GossipSelf& self, GossipCpu& cpu, GossipComm& comm, const PeerList& peers);

    void Start() override;
    bool Handle(const SharedBytes& envelope, GossipOrigin& origin) override;
    std::vector<Peer> GetPeers(const std::string& channel) const override; //!< by pki-id
    std::vector<SignedPeer> GetSignedPeers(const std::string& channel) const override;
    std::vector<Mate> PickMates(const std::string& channel, uint32_t most) const override;
    bool IsMate(const GossipOrigin& origin) const override;

  private:
    using Envelopes = std::map<std::string, SharedBytes, std::less<>>; //!< the latest, by pki-id

    /// How a message has come.
    enum class Arrival
    {
        PUSHED,
        IN_REQUEST,
        IN_ANSWER,
    };

    /// The StateInfo of a channel.
    struct States
    {
        Envelopes latest;
        SharedBytes snapshot; //!< an envelope with all of them; empty: not yet encoded
        std::map<std::string, std::string> macs;    //!< of the channel, by pki-id
        std::map<std::string, GossipTime> admitted; //!< the latest, with those still in the queue
    };

    /// A StateInfo that is genuine and new.
    struct News
    {
        std::string channel;
        std::string pkiId;
        GossipMembership::State state;
        SharedBytes envelope;
    };

    void HandleAlive(const SharedBytes& envelope, GossipOrigin& origin, Arrival arrival);
    void HandleStates(const std::vector<SharedBytes>& envelopes,
                      const GossipOrigin& origin,
                      Arrival arrival);
    void HandleMembershipRequest(const SharedBytes& alive, GossipOrigin& origin);
    void HandleStateRequest(std::string_view mac, const GossipOrigin& origin);

    void SendAlive();
    void SendStates();
    void AskMembers();
    void AskStates();
    void Reconnect();

    void KeepState(const std::string& channel, const std::string& pkiId, const SharedBytes& state);

    /// Verifies a StateInfo, and adds the CPU time to @p cost. @return none unless it is news
    std::optional<News> CheckState(const SharedBytes& envelope, Time& cost);

    /// @return whether @p signer has signed @p envelope. @p cost is increased by the CPU time.
    /// @param check how often the signature is verified
    bool Verify(const GossipMembership::Member& signer,
                const SharedBytes& envelope,
                double GossipChecks::*check,
                Time& cost);
    std::string FindChannel(std::string_view mac, const std::string& pkiId);

    /// Passes a message on. @param source pki-id of the peer that it came from; empty: this one
    void Spread(const SharedBytes& envelope, const std::string& source);
    void Send(const std::string& endpoint, const SharedBytes& envelope);

    /// @return up to @p most of @p peers, at random.
    GossipMembership::Selection Pick(const GossipMembership::Selection& peers, uint32_t most) const;

    GossipSelf& m_self;
    const PeerRuntime& m_runtime;
    GossipCpu& m_cpu;
    GossipComm& m_comm;
    const PeerList& m_peers;
    GossipMembership m_membership;
    Envelopes m_alive;
    std::map<std::string, GossipTime> m_pushed; //!< the last alive message that was, by pki-id
    std::map<std::string, States> m_states;     //!< by channel
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_EXCHANGE_H */
