/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-roster.h"

#include "gossip-spread.h"

#include "ns3/msp-manager.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

void
GossipWork::Add(const GossipWork& work, double factor)
{
    messages += factor * work.messages;
    receptions += factor * work.receptions;
    bytes += factor * work.bytes;
    sends += factor * work.sends;
    alive += factor * work.alive;
    pushed += factor * work.pushed;
    listed += factor * work.listed;
    admitted += factor * work.admitted;
}

bool
GossipRoster::Islands::Joins(uint32_t a, uint32_t b) const
{
    return numbers[a] && numbers[a] == numbers[b];
}

GossipRoster::Island&
GossipRoster::Islands::Of(uint32_t place)
{
    return all[numbers[place].value()];
}

GossipRoster::GossipRoster(PeerList peersOf, Ptr<Transport> transportOf)
    : peers(std::move(peersOf)),
      transport(transportOf),
      m_entries(peers.GetAll().size())
{
    for (uint32_t place = 0; place < m_entries.size(); ++place)
    {
        m_organizations[peers.GetAll()[place].mspId].push_back(place);
    }
    const auto all = static_cast<double>(m_entries.size());
    for (const auto& [mspId, places] : m_organizations)
    {
        if (places.size() > MspManager::CACHE_SIZE)
        {
            m_misses.atRandom += static_cast<double>(places.size() - MspManager::CACHE_SIZE) / all;
            m_misses.inTurn += static_cast<double>(places.size()) / all;
        }
    }
}

void
GossipRoster::SetNetwork(Connects connects)
{
    m_connects = std::move(connects);
    NoteChange();
}

void
GossipRoster::NoteChange()
{
    m_islands = nullptr;
}

void
GossipRoster::Join(uint32_t place, const Entry& entry, Time memory)
{
    m_memory = std::max(m_memory, memory);
    auto& kept = m_entries[place];
    kept.pkiId = entry.pkiId;
    kept.member = entry.member;
    kept.node = entry.node;
    kept.isRunning = true;
    kept.states.insert(entry.states.begin(), entry.states.end());
    NoteChange();
}

void
GossipRoster::Leave(uint32_t place)
{
    m_entries[place].isRunning = false;
    NoteChange();
}

void
GossipRoster::Announce(uint32_t place,
                       const std::string& channel,
                       Announcement announcement,
                       uint32_t fanout)
{
    const bool isState = !channel.empty();
    if (isState && m_entries[place].states.try_emplace(channel).second)
    {
        NoteChange(); // it has joined the channel while it ran
    }
    auto& island = GetIslands()->Of(place);
    const auto reachable = static_cast<uint32_t>(island.places.size());
    const uint32_t relays = isState ? island.members[channel] : reachable;
    const GossipSpread spread({reachable + island.missed, reachable, relays}, fanout);

    GossipWork received;
    received.receptions = spread.receptions;
    received.bytes = spread.receptions * static_cast<double>(announcement.envelope.GetSize());
    GossipWork relayed;
    relayed.sends = spread.sends;
    if (isState)
    {
        received.pushed = spread.receptions;
        relayed.admitted = relays - 1; // those that it misses find it in a snapshot
    }
    else
    {
        relayed.alive = spread.reached + spread.echoes;
    }
    island.ofAll.Add(received, 1.0 / reachable);
    island.ofAll.messages += 1;
    (isState ? island.ofMembers[channel] : island.ofAll).Add(relayed, 1.0 / relays);

    auto& entry = m_entries[place];
    Keep(isState ? entry.states[channel] : entry.alive, std::move(announcement));
}

void
GossipRoster::Repeat(uint32_t place, const std::string& channel)
{
    if (auto& history = m_entries[place].states[channel]; !history.empty())
    {
        Keep(history, history.back());
    }
}

void
GossipRoster::NoteCharged(uint32_t place, double bytes)
{
    m_entries[place].chargedBytes += bytes;
}

const GossipRoster::Announcement*
GossipRoster::FindHeard(const History& history, uint32_t origin, uint32_t observer, Time since)
{
    for (auto made = history.rbegin(); made != history.rend() && made->time >= since; ++made)
    {
        if (made->islands->Joins(origin, observer))
        {
            return &*made;
        }
    }
    return nullptr;
}

const std::shared_ptr<GossipRoster::Islands>&
GossipRoster::GetIslands()
{
    if (m_islands)
    {
        return m_islands;
    }
    std::vector<uint32_t> unplaced;
    for (uint32_t place = 0; place < m_entries.size(); ++place)
    {
        if (m_entries[place].isRunning)
        {
            unplaced.push_back(place);
        }
    }
    m_islands = std::make_shared<Islands>();
    m_islands->numbers.resize(m_entries.size());
    for (uint32_t number = 0; !unplaced.empty(); ++number)
    {
        auto& island = m_islands->all.emplace_back(FindIsland(unplaced));
        for (const auto place : island.places)
        {
            m_islands->numbers[place] = number;
            for (const auto& [channel, history] : m_entries[place].states)
            {
                ++island.members[channel];
            }
        }
    }
    return m_islands;
}

const GossipRoster::Entry&
GossipRoster::GetEntry(uint32_t place) const
{
    return m_entries[place];
}

const std::vector<uint32_t>&
GossipRoster::GetOrganization(const std::string& mspId) const
{
    return m_organizations.at(mspId);
}

const GossipRoster::Misses&
GossipRoster::GetMisses() const
{
    return m_misses;
}

GossipRoster::Island
GossipRoster::FindIsland(std::vector<uint32_t>& unplaced) const
{
    // A breadth-first search that tries only the peers which are not placed yet. In a whole
    // network, its first step places them all.
    Island island;
    auto& places = island.places;
    places.push_back(unplaced.back());
    unplaced.pop_back();
    for (std::size_t next = 0; next < places.size() && !unplaced.empty(); ++next)
    {
        const auto isApart = [this, node = m_entries[places[next]].node](uint32_t place) {
            return m_connects && !m_connects(node, m_entries[place].node);
        };
        const auto found = std::stable_partition(unplaced.begin(), unplaced.end(), isApart);
        places.insert(places.end(), found, unplaced.end());
        unplaced.erase(found, unplaced.end());
    }
    std::sort(places.begin(), places.end());
    return island;
}

void
GossipRoster::Keep(History& history, Announcement announcement)
{
    announcement.time = Simulator::Now();
    announcement.islands = GetIslands();
    if (!history.empty() && history.back().islands == announcement.islands)
    {
        history.pop_back();
    }
    history.push_back(std::move(announcement));
    while (history.size() > 1 && history[1].time + m_memory < Simulator::Now())
    {
        history.erase(history.begin());
    }
}

} // namespace iotledger
} // namespace ns3
