/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "flow-border.h"

#include "ns3/inet-socket-address.h"
#include "ns3/prefetch.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <span>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr int CONNECTION_BITS = 48; //!< count a partition's connections; its number is above them

/// @return an element of @p row, which grows if it is too short.
template <typename Element>
Element&
GrowTo(std::vector<Element>& row, std::size_t index)
{
    if (index >= row.size())
    {
        row.resize(index + 1);
    }
    return row[index];
}

} // namespace

/// The end of a connection whose true end another partition has.
class FlowBorder::StandIn : public FlowChannel
{
  public:
    FlowBorder* border{nullptr}; //!< null: it has gone
    uint64_t connection{0};
    Ptr<FlowChannel> asking; //!< the client that is here, until it has an answer
    Time lastBrought;        //!< when the latest event is handed to the end that is here

  private:
    void Receive(const Messages& messages) override
    {
        if (border && m_state != State::ENDED)
        {
            border->Post(*this, {.kind = Kind::MESSAGES, .sent = FindSent()}, messages);
        }
    }

    /// @return when the end that is here sent what arrives now.
    Steps FindSent() const
    {
        const Steps now = DirectSimulator::GetSteps();
        const auto flights = m_other ? std::span(m_other->m_flights) : std::span<Flight>();
        const auto arrived = std::ranges::find_last_if(flights, [now](const Flight& flight) {
            return flight.first <= now;
        });
        return arrived.empty() ? now : arrived.front().sent;
    }
};

FlowBorder::FlowBorder(Ptr<FlowTransport> transport,
                       PartitionExchange& exchange,
                       uint32_t own,
                       std::vector<uint8_t> partitions)
    : m_transport(transport),
      m_network(*transport->m_settings->network),
      m_partitions(std::move(partitions)),
      m_post(exchange.AddKind<RemoteEvent>(
          [this](uint32_t from, const RemoteEvent& event, const auto& messages) {
              Read(from, event, messages);
          },
          [this](uint32_t, const RemoteEvent& event, const auto&) { Expect(event); })),
      m_nextConnection(uint64_t{own} << CONNECTION_BITS),
      m_standIns(exchange.GetCount()),
      m_freeAlone(exchange.GetCount())
{
    for (uint32_t node = 0; node < m_partitions.size(); ++node)
    {
        if (m_partitions[node] != own)
        {
            m_network.SetElsewhere(node, exchange.GetLookahead());
        }
    }
    m_transport->m_askElsewhere = [this](Ptr<FlowChannel> client, uint16_t port, uint32_t attempt) {
        Ask(client, port, attempt);
    };
}

FlowBorder::~FlowBorder()
{
    m_transport->m_askElsewhere = nullptr;
    for (const auto& ofPartition : m_standIns)
    {
        for (const auto& standIn : ofPartition)
        {
            if (standIn)
            {
                standIn->border = nullptr;
                standIn->Dispose();
            }
        }
    }
}

void
FlowBorder::Ask(Ptr<FlowChannel> client, uint16_t port, uint32_t attempt)
{
    const auto standIn = AddStandIn(m_nextConnection++, client->m_route.to, client->m_route.from);
    standIn->asking = client;
    Post(*standIn, {Kind::ASKED, {}, port, attempt});
}

Ptr<FlowBorder::StandIn>
FlowBorder::AddStandIn(uint64_t connection, uint32_t node, uint32_t own)
{
    const auto standIn = CreateObject<StandIn>();
    standIn->border = this;
    standIn->connection = connection;
    standIn->Open(m_transport->m_settings, nullptr, node, own, 0);
    standIn->SetClosedCallback([this, ended = PeekPointer(standIn)](auto reason) {
        Post(*ended, {Kind::ENDED, reason});
        GetStandIn(ended->connection) = nullptr;
    });
    return GetStandIn(connection) = standIn;
}

Ptr<FlowBorder::StandIn>&
FlowBorder::GetStandIn(uint64_t connection)
{
    return GrowTo(m_standIns[connection >> CONNECTION_BITS],
                  connection % (uint64_t{1} << CONNECTION_BITS));
}

void
FlowBorder::Post(const StandIn& standIn,
                 RemoteEvent event,
                 const PartitionExchange::Payloads& messages)
{
    event.from = standIn.m_route.to;
    event.to = standIn.m_route.from;
    event.connection = standIn.connection;
    event.traffic = m_network.GetTraffic(event.to);
    m_network.AddTraffic(event.to, {-event.traffic.sent, -event.traffic.received});
    m_post(m_partitions[event.to], event, messages);
}

void
FlowBorder::Expect(const RemoteEvent& event)
{
    const auto findEnd = [this](uint64_t connection) {
        const auto& standIn = GetStandIn(connection);
        return standIn ? standIn->m_other : nullptr;
    };
    // Each call follows the pointers in what the earlier calls have fetched.
    Prefetch(PeekPointer(GetStandIn(event.connection)));
    Prefetch(findEnd(m_expected[0]));
    if (const FlowChannel* end = findEnd(m_expected[1]))
    {
        Prefetch(end->m_flights.data());
    }
    m_expected = {event.connection, m_expected[0]};
}

void
FlowBorder::Read(uint32_t from,
                 const RemoteEvent& event,
                 const PartitionExchange::Payloads& messages)
{
    m_network.AddTraffic(event.to, event.traffic);
    if (event.kind == Kind::ASKED)
    {
        Answer(event);
        return;
    }
    const Ptr<StandIn> alive = GetStandIn(event.connection); // it may end
    if (!alive)
    {
        return; // the end that is here has ended, and has said so
    }
    StandIn& standIn = *alive;
    if (event.kind == Kind::CONNECTED)
    {
        Connect(standIn);
    }
    else if (event.kind == Kind::MESSAGES)
    {
        Bring(from, standIn, event.sent, messages);
    }
    else
    {
        End(standIn, event.reason);
    }
}

/// Has a stand-in of the client ask the server, again if the server drops its SYN.
void
FlowBorder::Answer(const RemoteEvent& event)
{
    const auto client = AddStandIn(event.connection, event.from, event.to);
    client->SetConnectedCallback(
        [this, connected = PeekPointer(client)] { Post(*connected, {Kind::CONNECTED}); });
    const Time way = m_network.GetLatency(event.from, event.to, FlowChannel::HEADERS);
    m_transport->Answer(client, event.port, event.attempt, Simulator::Now() - way);
}

void
FlowBorder::Connect(StandIn& standIn)
{
    const auto client = std::exchange(standIn.asking, nullptr);
    if (client->m_state == FlowChannel::State::ENDED)
    {
        standIn.End(MessageChannel::CloseReason::CLOSED);
        return;
    }
    standIn.Join(*client);
    standIn.m_state = FlowChannel::State::CONNECTED;
    client->HandleConnected();
}

/// @param from the partition that has sent the messages @param sent when [steps of Time]
void
FlowBorder::Bring(uint32_t from,
                  StandIn& standIn,
                  int64_t sent,
                  const PartitionExchange::Payloads& messages)
{
    const Ptr<FlowChannel> end(standIn.m_other);
    if (!end)
    {
        if (standIn.m_isForgotten) // RFC 9293, section 3.5.2
        {
            standIn.End(MessageChannel::CloseReason::RESET);
        }
        return;
    }
    const Time now = GetNow();
    end->TakeAnswer(sent - end->m_lead, now.GetTimeStep());

    uint64_t bytes = 0;
    for (const auto& message : messages)
    {
        bytes += message.GetSize();
    }
    const uint32_t size = m_transport->m_settings->segmentSize;
    bytes += (bytes + size - 1) / size * FlowChannel::HEADERS;
    const uint32_t node = end->m_route.from;
    const Time wait = m_network.Occupy(node, bytes, GrowTo(m_freeAlone[from], node));
    if (wait.IsZero() && standIn.lastBrought < now)
    {
        end->Receive(messages);
        return;
    }
    standIn.lastBrought = std::max(standIn.lastBrought, now + wait);
    ScheduleTask(standIn.lastBrought - now, [end, messages] { end->Receive(messages); });
}

void
FlowBorder::End(StandIn& standIn, MessageChannel::CloseReason reason)
{
    if (const auto end = standIn.asking ? standIn.asking : Ptr<FlowChannel>(standIn.m_other))
    {
        Simulator::Schedule(std::max(standIn.lastBrought - Simulator::Now(), Time()),
                            &FlowChannel::End,
                            end,
                            reason);
    }
    standIn.Dispose();
    GetStandIn(standIn.connection) = nullptr;
}

} // namespace iotledger
} // namespace ns3
