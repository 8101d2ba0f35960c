/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLAIN_GOSSIP_COMM_H
#define PLAIN_GOSSIP_COMM_H

#include "gossip-comm.h"
#include "gossip-roster.h"

#include "ns3/message-channel.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Gossip over plain TCP connections, where membership gossip is a load. Internal.
 *
 * Alive messages keep a connection open between every two peers, which would take the simulator
 * memory for each pair. Here a connection is made when it is needed, without a handshake if the
 * transport can do that, and closed when a peer has many. An envelope is padded by what gRPC and
 * TLS would add to it, and its sender pays for encrypting and decrypting it.
 *
 *     message = size[4] padding-size[4] sender[4] sent[8] padding [envelope]
 *
 * `sender` is a place in the roster, and `sent` a time in nanoseconds. A message without an
 * envelope stands for alive and StateInfo messages.
 */
class PlainGossipComm : public GossipComm
{
  public:
    static constexpr uint16_t PORT = 17051; //!< one that Fabric does not use

    PlainGossipComm(const PeerRuntime& runtime, GossipRoster& roster);

    void Start(GrpcServer& server, Received received) override;
    void Stop() override;
    void Send(const std::string& endpoint, const SharedBytes& envelope) override;
    void SkipBackOff(const std::string& endpoint) override;

    uint32_t GetPlace() const; //!< own

    /// @return [B] that an envelope of @p size bytes adds to a TCP stream, with the frames and
    /// packets that it causes in both directions.
    /// @param rate [1/s] at which its connection carries envelopes
    double GetStreamBytes(double size, double rate = 0) const;

    /// @return the CPU time of sending envelopes, and of encrypting and decrypting them.
    Time DrawCostOfBytes(uint64_t bytes) const;

    /// Sends bytes that mean nothing, unless the connection has a backlog.
    void SendFiller(uint32_t place, uint64_t bytes);

    /// @return the shortest time that such bytes have taken to get here, as a mean over their
    /// senders. Many bytes take longer than one message would.
    Time GetDelay() const;

  private:
    struct Link
    {
        Ptr<MessageChannel> channel;
        Time used;
    };

    Link& GetLink(uint32_t place);
    void Receive(const SharedBytes& message, const std::shared_ptr<GossipOrigin>& origin);
    void Listen(const Ptr<MessageChannel>& channel, std::function<void()> closed);
    void CloseIdleLinks();

    SharedBytes MakeHeader(uint64_t padding, uint64_t envelope) const; //!< @param both [B]
    SharedBytes Wrap(const SharedBytes& envelope) const;

    const PeerRuntime& m_runtime;
    GossipRoster& m_roster;
    uint32_t m_place;
    Received m_received;
    std::map<uint32_t, Link> m_links;                   //!< to other peers, by place
    std::map<uint64_t, Ptr<MessageChannel>> m_accepted; //!< by number
    uint64_t m_accepts{0};
    std::map<uint32_t, Time> m_delays; //!< the shortest of a filler, by the place of its sender
    Time m_delaySum;                   //!< of these
};

} // namespace iotledger
} // namespace ns3

#endif /* PLAIN_GOSSIP_COMM_H */
