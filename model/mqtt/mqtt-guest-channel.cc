/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-guest-channel.h"

#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-framing.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Stops at a packet that is refused by its header, and makes a small one that breaks the same
/// rule.
struct MqttGuestChannel::Framing : MqttFraming
{
    Extent Measure(const uint8_t* data, std::size_t size) const override
    {
        constexpr uint8_t CONNECT = 0x10; // MQTT 5.0, 3.1.1
        const auto extent = MqttFraming::Measure(data, size);
        if (isFirst && size > 0 && data[0] >> 4 != CONNECT >> 4)
        {
            refused = SharedBytes(std::vector<uint8_t>{data[0], 0});
        }
        else if (extent.verdict == Verdict::KNOWN && maxPacketSize > 0 &&
                 extent.size > maxPacketSize)
        {
            refused = SharedBytes(std::vector<uint8_t>{data[0]}).WithZeros(maxPacketSize);
        }
        isFirst = isFirst && size == 0;
        return refused ? Extent{Verdict::MALFORMED, 0} : extent;
    }

    uint32_t maxPacketSize{0};
    mutable bool isFirst{true};
    mutable std::optional<SharedBytes> refused;
};

MqttGuestChannel::MqttGuestChannel(Ptr<MessageChannel> below,
                                   uint32_t maxPacketSize,
                                   std::function<Time()> getWait)
    : LayeredChannel(below),
      m_getWait(std::move(getWait)),
      m_framing(std::make_shared<Framing>()),
      m_assembler(m_framing)
{
    m_framing->maxPacketSize = maxPacketSize;
    m_below->SetReceivedCallback([this](const SharedBytes& bytes) {
        if (!m_isDiscarding)
        {
            m_unread.push_back(bytes);
            Read();
        }
    });
    m_below->SetClosedCallback([this](CloseReason reason) {
        m_end = reason;
        Read();
    });
    m_connectTime =
        Simulator::Schedule(Seconds(CONNECT_TIME), [this] { End(CloseReason::TIMED_OUT); });
}

void
MqttGuestChannel::SetPasswordFilter(PasswordFilter filter)
{
    m_filter = std::move(filter);
}

void
MqttGuestChannel::Close()
{
    Discard();
    m_below->SetReading(true);
    m_below->Close();
}

void
MqttGuestChannel::Abort()
{
    Discard();
    m_nextTurn.Cancel();
    m_end.reset();
    m_below->Abort();
}

Time
MqttGuestChannel::GetLastReceived() const
{
    return m_nextTurn.IsExpired() ? m_below->GetLastReceived() : Simulator::Now();
}

void
MqttGuestChannel::SetReading(bool isReading)
{
    m_isPaused = !isReading;
    m_below->SetReading(isReading && m_nextTurn.IsExpired());
}

void
MqttGuestChannel::DoDispose()
{
    Discard();
    m_nextTurn.Cancel();
    LayeredChannel::DoDispose();
}

void
MqttGuestChannel::Read()
{
    if (!m_nextTurn.IsExpired())
    {
        return;
    }
    const Ptr<MqttGuestChannel> alive(this);
    m_taken = m_getWait().IsZero() ? 0 : m_taken;
    for (; m_taken < TURN && !m_isDiscarding; ++m_taken)
    {
        const auto packet = TakePacket();
        if (!packet)
        {
            break;
        }
        m_connectTime.Cancel();
        if (m_received)
        {
            m_received(FilterPassword(*packet));
        }
    }
    const bool waits = m_taken == TURN && !m_isDiscarding;
    m_below->SetReading(!waits && !m_isPaused);
    if (waits)
    {
        m_taken = 0;
        m_nextTurn = Simulator::Schedule(std::max(m_getWait(), MilliSeconds(1)),
                                         &MqttGuestChannel::Read,
                                         this);
    }
    else if (m_assembler.IsMalformed() && !m_isDiscarding && !m_framing->refused)
    {
        End(CloseReason::MALFORMED);
    }
    else
    {
        if (m_assembler.IsMalformed() && !m_isDiscarding && m_received)
        {
            Discard();
            m_received(*m_framing->refused); // the broker answers it, and closes
        }
        if (m_end)
        {
            End(*m_end);
        }
    }
}

std::optional<SharedBytes>
MqttGuestChannel::TakePacket()
{
    constexpr uint64_t PIECE =
        4096; // [B] cut at a time: a packet of 2 B takes 20 times as much memory
    auto packet = m_assembler.Next();
    while (!packet && !m_unread.empty() && !m_assembler.IsMalformed())
    {
        m_assembler.Add(m_unread.front().Slice(0, PIECE));
        m_unread.front() = m_unread.front().Slice(PIECE);
        if (m_unread.front().IsEmpty())
        {
            m_unread.pop_front();
        }
        packet = m_assembler.Next();
    }
    return packet;
}

SharedBytes
MqttGuestChannel::FilterPassword(const SharedBytes& packet) const
{
    constexpr uint8_t CONNECT = 0x10;
    if (!m_filter || packet[0] != CONNECT)
    {
        return packet;
    }
    const auto decoded = MqttCodec::Decode(packet, MqttVersion::V5_0);
    const auto* connect = decoded ? std::get_if<MqttConnect>(&*decoded) : nullptr;
    if (!connect || !connect->userName || !connect->password)
    {
        return packet;
    }
    const auto password = connect->password->ToString(); // it ends the packet
    return SharedBytes(packet.Slice(0, packet.GetSize() - password.size()).ToString() +
                       m_filter(*connect->userName, password));
}

void
MqttGuestChannel::Discard()
{
    m_isDiscarding = true;
    m_unread.clear();
    m_connectTime.Cancel();
}

void
MqttGuestChannel::End(CloseReason reason)
{
    const Ptr<MqttGuestChannel> alive(this);
    Abort(); // does nothing to a channel below that has ended
    if (const auto closed = std::exchange(m_closed, nullptr))
    {
        closed(reason);
    }
}

} // namespace iotledger
} // namespace ns3
