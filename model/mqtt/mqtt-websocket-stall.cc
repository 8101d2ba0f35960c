/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-websocket-stall.h"

#include "ns3/cause-observer.h"
#include "ns3/layered-channel.h"

#include <algorithm>
#include <list>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// The broker's end of one connection.
class MqttWebSocketStall::Writer : public LayeredChannel
{
  public:
    Writer(Ptr<MessageChannel> below, std::shared_ptr<MqttWebSocketStall> stall)
        : LayeredChannel(below),
          m_stall(std::move(stall))
    {
        m_below->SetReceivedCallback([this](const SharedBytes& packet) { HandlePacket(packet); });
        m_below->SetClosedCallback([this](CloseReason reason) { HandleEnd(reason); });
    }

    void Send(const SharedBytes& packet) override
    {
        if (m_packets.empty() && packet.GetSize() <= CHUNK)
        {
            m_below->Send(packet);
            return;
        }
        m_packets.push_back(packet);
        m_backlog += packet.GetSize();
        if (auto* causes = CauseObserver::Get())
        {
            causes->Hold({&m_packets.back()});
        }
        if (m_packets.size() == 1)
        {
            m_stall->m_stalled.push_back(this);
            Write();
            m_stall->AwaitTimeout();
        }
    }

    uint64_t GetBacklog() const override
    {
        return LayeredChannel::GetBacklog() + m_backlog;
    }

    void Close() override
    {
        while (!m_packets.empty())
        {
            Write();
        }
        m_below->Close();
    }

    void Abort() override
    {
        Discard();
        m_below->Abort();
    }

    /// Writes what goes in one turn: a chunk, and if that ends its packet, the next one's first.
    void Write()
    {
        while (!m_packets.empty())
        {
            SharedBytes& rest = m_packets.front();
            if (auto* causes = CauseObserver::Get())
            {
                causes->Resume({&rest},
                               CauseObserver::Kind::QUEUE,
                               "wait for mosquitto's next WebSocket write");
            }
            const SharedBytes chunk = rest.Slice(0, std::min(CHUNK, rest.GetSize()));
            m_backlog -= chunk.GetSize();
            m_below->Send(chunk);
            if (rest.GetSize() > CHUNK)
            {
                rest = rest.Slice(CHUNK);
                return;
            }
            m_packets.pop_front();
        }
        Discard();
    }

  protected:
    void DoDispose() override
    {
        Discard();
        LayeredChannel::DoDispose();
    }

  private:
    void HandlePacket(const SharedBytes& packet)
    {
        const Ptr<Writer> alive(this);
        m_stall->Turn(std::max<uint64_t>(packet.GetSize() / READ_CHUNK, 1));
        if (m_received)
        {
            m_received(packet);
        }
    }

    void HandleEnd(CloseReason reason)
    {
        const Ptr<Writer> alive(this);
        Discard();
        if (const auto closed = std::exchange(m_closed, nullptr))
        {
            closed(reason);
        }
    }

    void Discard()
    {
        m_packets.clear();
        m_backlog = 0;
        std::erase(m_stall->m_stalled, this);
    }

    std::shared_ptr<MqttWebSocketStall> m_stall;
    std::list<SharedBytes> m_packets; //!< of the first one, what has not been written
    uint64_t m_backlog{0};            //!< [B] of these
};

MqttWebSocketStall::MqttWebSocketStall(Time pollTimeout)
    : m_pollTimeout(pollTimeout)
{
}

Ptr<MessageChannel>
MqttWebSocketStall::Wrap(Ptr<MessageChannel> webSocket)
{
    return CreateObject<Writer>(webSocket, shared_from_this());
}

void
MqttWebSocketStall::Turn(uint64_t turns)
{
    auto* causes = CauseObserver::Get();
    const uint32_t cause = causes ? causes->GetCause() : 0;
    for (; turns > 0 && !m_stalled.empty(); --turns)
    {
        for (Writer* writer : std::vector(m_stalled)) // one that has finished removes itself
        {
            writer->Write();
        }
    }
    if (causes)
    {
        causes->SetCause(cause);
    }
    AwaitTimeout();
}

void
MqttWebSocketStall::AwaitTimeout()
{
    if (!m_stalled.empty())
    {
        m_alarm.Set(m_pollTimeout, [this] { Turn(1); });
    }
}

} // namespace iotledger
} // namespace ns3
