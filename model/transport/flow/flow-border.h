/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FLOW_BORDER_H
#define FLOW_BORDER_H

#include "ns3/flow-channel.h"
#include "ns3/flow-transport.h"
#include "ns3/partition-exchange.h"

#include <array>
#include <cstdint>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Connections of a FlowTransport with nodes that other partitions simulate.
 *
 * The other end of such a connection has a stand-in here. The own end works out what TCP does as
 * always, but the stand-in gets everything one lookahead early (FlowNetwork::SetElsewhere) and
 * posts it. So it reaches the true end when it would have in one process.
 *
 * The sender's partition knows only its own traffic on the link to the receiver. The receiver's
 * partition adds the wait for that of the others. The sender's TCP does not learn of this wait, nor
 * of a receiver that does not read.
 */
class FlowBorder
{
  public:
    /// @param own number of this partition @param partitions of the nodes, by their ids
    FlowBorder(Ptr<FlowTransport> transport,
               PartitionExchange& exchange,
               uint32_t own,
               std::vector<uint8_t> partitions);
    FlowBorder(const FlowBorder&) = delete;
    FlowBorder& operator=(const FlowBorder&) = delete;
    ~FlowBorder();

  private:
    class StandIn;

    enum class Kind : uint8_t
    {
        ASKED, //!< a SYN
        CONNECTED,
        MESSAGES,
        ENDED,
    };

    struct RemoteEvent
    {
        Kind kind;
        MessageChannel::CloseReason reason{}; //!< of ENDED
        uint16_t port{0};                     //!< of ASKED
        uint32_t attempt{0};                  //!< likewise
        uint32_t from{0};                     //!< node
        uint32_t to{0};
        uint64_t connection{0};
        int64_t sent{0};                //!< [steps of Time] of MESSAGES
        FlowNetwork::Traffic traffic{}; //!< of the node `to`, as the sender has counted it
    };

    void Ask(Ptr<FlowChannel> client, uint16_t port, uint32_t attempt);

    /// @param node that it stands in for @param own the node of the end that is here
    Ptr<StandIn> AddStandIn(uint64_t connection, uint32_t node, uint32_t own);

    Ptr<StandIn>& GetStandIn(uint64_t connection); //!< @return null if it has none

    void Post(const StandIn& standIn,
              RemoteEvent event,
              const PartitionExchange::Payloads& messages = {});
    void Expect(const RemoteEvent& event); //!< prefetches what Read will need
    void Read(uint32_t from, const RemoteEvent& event, const PartitionExchange::Payloads& messages);
    void Answer(const RemoteEvent& event);
    void Connect(StandIn& standIn);
    void Bring(uint32_t from,
               StandIn& standIn,
               int64_t sent,
               const PartitionExchange::Payloads& messages);
    void End(StandIn& standIn, MessageChannel::CloseReason reason);

    Ptr<FlowTransport> m_transport;
    FlowNetwork& m_network;
    std::vector<uint8_t> m_partitions;
    PartitionExchange::Handler<RemoteEvent> m_post;
    uint64_t m_nextConnection;
    /// By the client's partition, and by the number of the connection there.
    std::vector<std::vector<Ptr<StandIn>>> m_standIns;
    std::array<uint64_t, 2> m_expected{}; //!< connections of the last calls of Expect
    /// By partition and node: when the link to the node would be free, had it nothing else to
    /// carry.
    std::vector<std::vector<Time>> m_freeAlone;
};

} // namespace iotledger
} // namespace ns3

#endif // FLOW_BORDER_H
