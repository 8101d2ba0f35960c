/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "carrier-nat.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

CarrierNat::Mapping::Mapping(CarrierNat& nat, uint32_t peer)
    : m_nat(nat),
      m_peer(peer),
      m_number(++nat.m_peers[peer].connections),
      m_lastSegment(GetNow())
{
    if (auto& outages = nat.m_peers[peer].outages; !outages.empty())
    {
        outages.back().end = std::min(outages.back().end, GetNow());
    }
    Check();
}

void
CarrierNat::Mapping::Refresh(Time at)
{
    m_lastSegment = std::max(m_lastSegment, at);
}

bool
CarrierNat::Mapping::IsExpired() const
{
    return !m_check.IsSet();
}

bool
CarrierNat::Mapping::Rejects() const
{
    return IsExpired() && m_nat.m_action != Action::DROP;
}

void
CarrierNat::Mapping::Check()
{
    const Time left = m_lastSegment + m_nat.m_timeout - GetNow();
    if (left.IsStrictlyPositive())
    {
        m_check.Set(left, [this] { Check(); });
        return;
    }
    // An older connection may be one that the node has replaced, and whose end the NAT has missed.
    if (auto& peer = m_nat.m_peers[m_peer]; peer.connections == m_number)
    {
        peer.outages.push_back({GetNow(), Time::Max()});
    }
    m_nat.m_expired(m_peer);
    for (const auto& reset : {resetNode, resetPeer})
    {
        if (reset && m_nat.m_action == Action::RESET)
        {
            reset();
        }
    }
}

void
CarrierNat::Install(uint32_t node, Time timeout, Action action, ExpiredCallback expired)
{
    if (g_nats.empty())
    {
        Simulator::ScheduleDestroy([] { g_nats.clear(); });
    }
    g_nats.resize(std::max<std::size_t>(g_nats.size(), node + std::size_t{1}));
    g_nats[node] = std::make_unique<CarrierNat>(timeout, action, std::move(expired));
}

CarrierNat::CarrierNat(Time timeout, Action action, ExpiredCallback expired)
    : m_timeout(std::move(timeout)),
      m_action(action),
      m_expired(std::move(expired))
{
}

void
CarrierNat::SetDatagramFiltering(bool isOn)
{
    m_filtersDatagrams = isOn;
}

void
CarrierNat::SetInitialSilence(Time silence)
{
    m_initialSilence = std::move(silence);
}

bool
CarrierNat::PassDatagram(uint32_t from, uint32_t to)
{
    if (CarrierNat* own = Find(from))
    {
        own->m_lastDatagram = GetNow();
        own->m_hasDropped = false;
    }
    CarrierNat* nat = Find(to);
    if (!nat || !nat->m_filtersDatagrams)
    {
        return true;
    }
    nat->m_lastDatagram = nat->m_lastDatagram.value_or(GetNow() - nat->m_initialSilence);
    if (GetNow() - *nat->m_lastDatagram < nat->m_timeout)
    {
        return true;
    }
    if (!std::exchange(nat->m_hasDropped, true))
    {
        nat->m_expired(from);
    }
    return false;
}

const CarrierNat::Outage*
CarrierNat::FindOutage(uint32_t peer, Time time) const
{
    const auto known = m_peers.find(peer);
    if (known == m_peers.end())
    {
        return nullptr;
    }
    const auto& outages = known->second.outages;
    const auto isOver = [&time](const Outage& outage) { return outage.end <= time; };
    const auto found = std::partition_point(outages.begin(), outages.end(), isOver);
    return found == outages.end() ? nullptr : &*found;
}

} // namespace iotledger
} // namespace ns3
