/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_CHANNEL_H
#define GOSSIP_CHANNEL_H

#include "fabric-gossip.pb.h"

#include "ns3/shared-bytes.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief The latest blocks of one channel, which a peer spreads by gossip. Internal.
 *
 * Blocks are collected for MaxPropagationBurstLatency, or until there are MaxPropagationBurstSize,
 * and passed on together. A peer that missed some pulls them by four messages: hello, digests,
 * request and update. GossipService sends the messages.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/gossip/channel/channel.go, gossip/gossip/batcher.go and
 * gossip/gossip/algo/pull.go.
 */
class GossipChannel
{
  public:
    /// Blocks to pass on: each an encoded GossipEnvelope, with the pki-id of the peer that it came
    /// from, or empty.
    using Burst = std::vector<std::pair<SharedBytes, std::string>>;

    /// @param spread sends blocks to the mates, which are the other peers of the organisation
    GossipChannel(const PeerRuntime& runtime,
                  const PeerChannel& channel,
                  std::function<void(const Burst& burst)> spread);

    /// Keeps a verified block, and passes it on. One that came from a peer is passed on only if it
    /// is new.
    /// @param source pki-id of that peer; empty: an orderer
    void Propagate(uint64_t number, const SharedBytes& block, const std::string& source);

    /// @return a message that asks which blocks a mate has.
    fabric::GossipMessage MakeHello(uint64_t nonce) const;
    /// @return the answer to a mate's hello, digests or request; none if there is nothing to
    /// answer.
    std::optional<fabric::GossipMessage> AnswerPull(const fabric::GossipMessage& message) const;

  private:
    fabric::GossipMessage MakeMessage() const;
    SharedBytes EncodeData(uint64_t number, const SharedBytes& block) const; //!< a GossipMessage
    SharedBytes WrapData(uint64_t number, const SharedBytes& block) const;   //!< its envelope
    void Flush();

    const PeerRuntime& m_runtime;
    const PeerChannel& m_channel;
    std::function<void(const Burst& burst)> m_spread;
    std::map<uint64_t, SharedBytes> m_blocks; //!< latest, by number
    Burst m_burst;
    uint64_t m_bursts{0}; //!< passed on so far
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_CHANNEL_H */
