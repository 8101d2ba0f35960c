/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-load.h"

#include "gossip-spread.h"
#include "peer-runtime.h"

#include "ns3/direct-simulator.h"
#include "ns3/msp-manager.h"
#include "ns3/scale-time.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// [s] Our choice. Longer ticks cost less to simulate, but send the bytes in larger bursts.
constexpr double LOAD_TICK = 0.25;

/// Bytes go to this many peers in turn. These are evenly spaced in the list of peers, so that about
/// as many bytes cross between sites as with random peers.
constexpr uint64_t FILLER_PARTNERS = 8;

} // namespace

GossipLoad::GossipLoad(GossipSelf& self,
                       GossipCpu& cpu,
                       PlainGossipComm& comm,
                       GossipRoster& roster)
    : m_self(self),
      m_runtime(self.runtime),
      m_cpu(cpu),
      m_comm(comm),
      m_roster(roster),
      m_place(comm.GetPlace())
{
}

void
GossipLoad::Start()
{
    EnterIsland();
    m_runtime.Every(Seconds(LOAD_TICK), [this] { Tick(); });
}

void
GossipLoad::Add(const GossipWork& work)
{
    m_new.Add(work, 1);
}

void
GossipLoad::Tick()
{
    Collect();
    if (m_roster.GetIslands() != m_islands)
    {
        EnterIsland();
        Collect();
    }
    const auto work = std::exchange(m_new, {});
    SendBytes(work);
    m_owed.Add(work, 1);
    m_serial += DrawSerialCost(work);
    if (m_owed.receptions >= 1)
    {
        Charge(std::exchange(m_owed, {}));
    }
}

void
GossipLoad::EnterIsland()
{
    m_islands = m_roster.GetIslands();
    m_collected = {};
    const auto peers = static_cast<uint32_t>(m_islands->Of(m_place).places.size());
    const uint32_t fanout = m_runtime.settings.propagationPeers;
    m_hopDeviation = GossipSpread({peers, peers, peers}, fanout).hopDeviation;
    const auto mates = m_roster.GetOrganization(m_self.GetMember().mspId).size();
    const auto all = m_islands->numbers.size();
    m_checks = m_self.GetChecks(static_cast<double>(mates) / static_cast<double>(all));
}

void
GossipLoad::Collect()
{
    const auto& island = m_islands->Of(m_place);
    auto total = island.ofAll;
    for (const auto& [channel, work] : island.ofMembers)
    {
        total.Add(work, static_cast<double>(m_self.channels.count(channel)));
    }
    auto added = total;
    added.Add(std::exchange(m_collected, total), -1);
    m_new.Add(added, 1);
}

void
GossipLoad::SendBytes(const GossipWork& work)
{
    const auto& places = m_islands->Of(m_place).places;
    if (work.receptions <= 0 || places.size() < 2)
    {
        return;
    }
    const uint64_t others = places.size() - 1;
    const uint64_t partners = std::min(FILLER_PARTNERS, others);
    const uint64_t distance = 1 + (2 * (m_fillers++ % partners) + 1) * others / (2 * partners);
    const auto position = std::lower_bound(places.begin(), places.end(), m_place) - places.begin();
    const double rate = work.receptions / LOAD_TICK / static_cast<double>(others);
    const double bytes =
        work.receptions * m_comm.GetStreamBytes(work.bytes / work.receptions, rate);
    m_comm.SendFiller(places[(position + distance) % places.size()], std::llround(bytes));
    m_roster.NoteCharged(m_place, bytes);
}

void
GossipLoad::Charge(const GossipWork& work)
{
    const Time cost = DrawParallelCost(work);
    const Time ofCopy = ScaleTime(cost, 1 / work.receptions);
    TaskFlow flow;
    flow.period = Seconds(LOAD_TICK);
    flow.work = cost - ofCopy;
    flow.bunches = std::max(work.messages - 1, 0.0); // the real task has the wake-up of one
    flow.tasks = work.receptions * flow.bunches / (flow.bunches + 1);
    flow.deviation = GetArrivalDeviation();
    m_cpu.RunAsFluid(flow);
    RunCopy(ofCopy);
}

void
GossipLoad::RunCopy(Time cost)
{
    m_cpu.Run(cost, [this, began = GetNow()] {
        ++m_copies;
        m_stays += GetNow() - began;
        if (m_serial.IsStrictlyPositive()) // as after a real copy, the process is awake
        {
            m_cpu.RunInTurn(std::exchange(m_serial, Time()), [] {});
        }
    });
}

Time
GossipLoad::DrawParallelCost(const GossipWork& work) const
{
    const Time checks =
        DrawChecksCost(work.alive * m_checks.alive, work.alive * m_roster.GetMisses().atRandom);
    return ScaleTime(m_runtime.costs.gossipMessage, work.receptions + work.sends) + checks +
           m_comm.DrawCostOfBytes(static_cast<uint64_t>(work.bytes));
}

Time
GossipLoad::DrawSerialCost(const GossipWork& work) const
{
    // The copies of one push come close together, so only the first can miss the cache.
    const auto& misses = m_roster.GetMisses();
    return DrawChecksCost((work.pushed + work.listed) * m_checks.state +
                              work.admitted * m_checks.admission,
                          work.admitted * misses.atRandom + work.listed * misses.inTurn);
}

Time
GossipLoad::DrawChecksCost(double signatures, double certificates) const
{
    auto& crypto = *m_runtime.environment.crypto;
    Time cost;
    if (signatures > 0)
    {
        const auto size = m_self.GetAlive().GetSize();
        cost += ScaleTime(crypto.DrawSignatureCost(CryptoOperation::ECDSA_P256_VERIFY, size),
                          signatures);
    }
    if (certificates > 0)
    {
        cost += ScaleTime(MspManager::DrawCost({MspVerdict::VALID}, crypto), certificates);
    }
    return cost;
}

Time
GossipLoad::GetArrivalDeviation() const
{
    const Time stay = m_copies == 0 ? Time() : m_stays / static_cast<int64_t>(m_copies);
    return ScaleTime(m_comm.GetDelay() + stay, m_hopDeviation);
}

} // namespace iotledger
} // namespace ns3
