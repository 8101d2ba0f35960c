/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wifi-transceiver.h"

#include "ns3/abort.h"
#include "ns3/double.h"
#include "ns3/node.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"
#include "ns3/wifi-mac.h"
#include "ns3/wifi-mpdu.h"
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-phy-state-helper.h"
#include "ns3/wifi-phy.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint16_t ETHERTYPE_OF_IPV4 = 0x0800; //!< IEEE 802 Numbers registry

/// [dB] The antenna gain of a transceiver that is off. ns-3.37 does not reset a frame exchange when
/// its PHY is switched off, whereas a signal that is too weak is an ordinary case.
constexpr double NO_SIGNAL = -300;

} // namespace

WifiTransceiver::WifiTransceiver(WifiNetDevice& device, Listener listener)
    : m_device(device),
      m_listener(std::move(listener))
{
    WatchDevice();
}

void
WifiTransceiver::Send(const Address& to, uint32_t size, Task arrived, uint32_t limit)
{
    if (m_queue.size() >= limit)
    {
        ++m_counters.queueDrops;
        return;
    }
    m_queue.push_back({to, size, Simulator::Now(), std::move(arrived)});
    if (m_queue.size() == 1)
    {
        m_listener.queueChanged(true);
        SendFirst();
    }
}

void
WifiTransceiver::Deliver()
{
    if (m_sending)
    {
        ++m_counters.packets;
        m_counters.bytes += m_queue.front().size;
        if (const auto arrived = std::exchange(m_queue.front().arrived, nullptr))
        {
            arrived();
        }
    }
}

void
WifiTransceiver::SetOn(bool isOn)
{
    if (std::exchange(m_isOn, isOn) == isOn)
    {
        return;
    }
    for (const char* gain : {"TxGain", "RxGain"})
    {
        m_device.GetPhy()->SetAttribute(gain, DoubleValue(isOn ? 0 : NO_SIGNAL));
    }
    if (!isOn && !m_queue.empty())
    {
        m_queue.erase(m_queue.begin() + 1, m_queue.end()); // the MAC will give up the first one
    }
}

void
WifiTransceiver::Schedule(const Time& delay, const Task& task) const
{
    Simulator::ScheduleWithContext(m_device.GetNode()->GetId(), delay, [task] { task(); });
}

WifiNetDevice&
WifiTransceiver::GetDevice() const
{
    return m_device;
}

const WifiTransceiver::Counters&
WifiTransceiver::GetCounters() const
{
    return m_counters;
}

uint32_t
WifiTransceiver::CountWaiting() const
{
    return static_cast<uint32_t>(m_queue.size());
}

Time
WifiTransceiver::GetWait() const
{
    return m_queue.empty() ? Time() : Simulator::Now() - m_queue.front().since;
}

Time
WifiTransceiver::GetFrameTime() const
{
    return m_frameTime;
}

QueueTotals
WifiTransceiver::GetTotals() const
{
    QueueTotals totals = m_totals;
    totals.drops = m_counters.queueDrops;
    return totals;
}

void
WifiTransceiver::WatchDevice()
{
    using Mpdu = Ptr<const WifiMpdu>;
    const auto connect = [](ObjectBase& object, const char* source, const CallbackBase& sink) {
        const bool exists = object.TraceConnectWithoutContext(source, sink);
        NS_ABORT_MSG_UNLESS(exists, "this ns-3 has no trace source " << source);
    };
    const auto changeState =
        [this](const Time& /* begin */, const Time& length, WifiPhyState state) {
            if (state == WifiPhyState::TX && m_isOn) // it is reported when it begins
            {
                m_counters.airtime += length;
                m_frameTime = length;
                m_listener.transmitting(length);
            }
        };
    const auto fail = [this](uint8_t /* link */, const Mpdu& mpdu, const WifiTxVector&) {
        m_counters.failures += m_sending && !mpdu->GetHeader().IsMgt() ? 1 : 0;
    };
    const auto drop = [this](WifiMacDropReason reason, const Mpdu& mpdu) {
        if (m_sending == mpdu->GetPacket()->GetUid())
        {
            ++(reason == WIFI_MAC_DROP_REACHED_RETRY_LIMIT ? m_counters.retryDrops
                                                           : m_counters.queueDrops);
        }
        Finish(mpdu->GetPacket()->GetUid());
    };
    const auto acknowledge = [this](const Mpdu& mpdu) { Finish(mpdu->GetPacket()->GetUid()); };
    WifiMac& mac = *m_device.GetMac();
    connect(*m_device.GetPhy()->GetState(),
            "State",
            MakeSink<Time, Time, WifiPhyState>(changeState));
    connect(mac, "MpduResponseTimeout", MakeSink<uint8_t, Mpdu, const WifiTxVector&>(fail));
    connect(mac, "DroppedMpdu", MakeSink<WifiMacDropReason, Mpdu>(drop));
    connect(mac, "AckedMpdu", MakeSink<Mpdu>(acknowledge));
    m_device.SetReceiveCallback(NetDevice::ReceiveCallback(
        [this](const Ptr<NetDevice>&, const Ptr<const Packet>&, uint16_t, const Address& sender) {
            m_listener.received(sender);
            return true;
        }));
}

void
WifiTransceiver::SendFirst()
{
    Schedule(Time(), [this] { // not at once: the MAC may be amid a frame exchange
        const auto packet = Create<Packet>(m_queue.front().size);
        m_sending = packet->GetUid();
        m_listener.sending(m_queue.front().to);
        m_device.Send(packet, m_queue.front().to, ETHERTYPE_OF_IPV4);
    });
}

void
WifiTransceiver::Finish(uint64_t uid)
{
    if (m_sending != uid) // a management frame
    {
        return;
    }
    m_sending.reset();
    const Time since = m_queue.front().since;
    const Time began = Max(since, std::exchange(m_finished, Simulator::Now()));
    m_totals += {1, (began - since).GetDouble(), (m_finished - began).GetDouble()};
    m_queue.pop_front();
    m_queue.empty() ? m_listener.queueChanged(false) : SendFirst();
}

} // namespace iotledger
} // namespace ns3
