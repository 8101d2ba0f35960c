/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-lookup.h"

#include "gossip-spread.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double LIST_FIELD = 3; //!< [B] the tag and the length of each envelope in an answer

} // namespace

GossipLookup::GossipLookup(GossipSelf& self,
                           GossipCpu& cpu,
                           PlainGossipComm& comm,
                           GossipRoster& roster)
    : m_self(self),
      m_runtime(self.runtime),
      m_cpu(cpu),
      m_roster(roster),
      m_place(comm.GetPlace()),
      m_load(self, cpu, comm, roster)
{
}

void
GossipLookup::Start()
{
    GossipRoster::Entry entry;
    entry.pkiId = m_self.GetPkiId();
    entry.member = m_self.GetMember();
    entry.node = m_runtime.environment.node->GetId();
    for (const auto& [name, channel] : m_self.channels)
    {
        entry.states.try_emplace(name);
    }
    const auto& settings = m_runtime.settings;
    m_roster.Join(m_place, entry, settings.aliveExpiration + 2 * settings.aliveInterval);
    m_started = Simulator::Now();

    m_runtime.After(Time(), [this] { // once the peers that start together have joined
        m_first = m_roster.GetIslands();
        m_load.Start();
        SendAlive();
    });
    m_runtime.Every(settings.aliveInterval, [this] {
        m_expired = Simulator::Now() - m_runtime.settings.aliveExpiration;
        SendAlive();
    });
    m_runtime.Every(settings.stateInfoInterval, [this] { SendStates(); });
    m_runtime.Every(settings.stateInfoInterval, [this] { AskStates(); });
    m_runtime.Every(settings.pullInterval, [this] { AskMembers(); });
}

void
GossipLookup::Stop()
{
    m_roster.Leave(m_place);
}

bool
GossipLookup::Handle(const SharedBytes& /* envelope */, GossipOrigin& /* origin */)
{
    return false; // no peer sends such messages
}

std::vector<GossipDiscovery::Peer>
GossipLookup::GetPeers(const std::string& channel) const
{
    std::vector<Peer> peers;
    peers.reserve(m_roster.peers.GetAll().size());
    for (uint32_t place = 0; place < m_roster.peers.GetAll().size(); ++place)
    {
        const auto heard = FindAlive(place);
        if (const auto* told = heard ? FindState(place, channel) : nullptr)
        {
            peers.push_back({&m_roster.GetEntry(place).member, &told->state, *heard});
        }
    }
    return peers;
}

std::vector<GossipDiscovery::SignedPeer>
GossipLookup::GetSignedPeers(const std::string& channel) const
{
    std::vector<SignedPeer> peers;
    for (uint32_t place = 0; place < m_roster.peers.GetAll().size(); ++place)
    {
        const auto& entry = m_roster.GetEntry(place);
        const auto* told = FindState(place, channel);
        if (told && !entry.alive.empty() && (place == m_place || FindAlive(place)))
        {
            peers.push_back(MakeSignedPeer(entry.member,
                                           told->state.chaincodes,
                                           entry.alive.back().envelope,
                                           told->envelope));
        }
    }
    return peers;
}

std::vector<GossipDiscovery::Mate>
GossipLookup::PickMates(const std::string& channel, uint32_t most) const
{
    const auto& places = m_roster.GetOrganization(m_self.GetMember().mspId);
    const auto fits = [&](uint32_t number) {
        return FindAlive(places[number]) && (channel.empty() || FindState(places[number], channel));
    };
    std::vector<Mate> mates;
    const auto count = static_cast<uint32_t>(places.size());
    for (const auto number : m_runtime.Sample(most, count, fits))
    {
        const auto& entry = m_roster.GetEntry(places[number]);
        mates.push_back({entry.pkiId, entry.member.endpoint});
    }
    return mates;
}

bool
GossipLookup::IsMate(const GossipOrigin& origin) const
{
    return origin.mspId == m_self.GetMember().mspId;
}

void
GossipLookup::SendAlive()
{
    m_cpu.Run(m_self.SignAlive(), [this] { Announce("", {{}, nullptr, m_self.GetAlive()}); });
}

void
GossipLookup::SendStates()
{
    for (const auto& [name, channel] : m_self.channels)
    {
        if (!m_self.HasGrown(name))
        {
            m_roster.Repeat(m_place, name);
            continue;
        }
        const auto envelope = m_self.SignState(name);
        GossipRoster::Announcement announcement{{}, nullptr, envelope.value};
        announcement.state.height = channel->GetHeight();
        announcement.state.chaincodes = channel->kept.names;
        m_cpu.Run(envelope.cost,
                  [this, name = name, announcement] { Announce(name, announcement); });
    }
}

void
GossipLookup::AskMembers()
{
    const auto& settings = m_runtime.settings;
    const auto peers = static_cast<uint32_t>(m_roster.GetIslands()->Of(m_place).places.size());
    const double requests = std::min(GOSSIP_PULL_PEERS, peers - 1);
    if (requests == 0)
    {
        return;
    }
    // The peer also answers as many requests as it sends. A request has the alive message of its
    // sender, and an answer that of every peer.
    const double rounds = settings.aliveInterval.GetSeconds() / settings.pullInterval.GetSeconds();
    const auto aliveBytes = static_cast<double>(m_self.GetAlive().GetSize());
    GossipWork work;
    work.messages = requests + 1; // the answers come together
    work.receptions = 2 * requests;
    work.bytes = requests * (1 + peers) * (aliveBytes + LIST_FIELD);
    work.sends = requests;
    work.alive = requests * (1 + CountVerifiedMembers(peers, settings.propagationPeers, rounds));
    m_load.Add(work);
}

void
GossipLookup::AskStates()
{
    const auto& island = m_roster.GetIslands()->Of(m_place);
    const auto others = static_cast<double>(island.places.size() - 1);
    const double requests = std::min<double>(GOSSIP_PULL_PEERS, others);
    for (const auto& [channel, history] : m_roster.GetEntry(m_place).states)
    {
        if (history.empty() || requests == 0)
        {
            continue;
        }
        // The peer also answers as many requests as it sends. An answer has every member's
        // StateInfo.
        const double members = island.members.at(channel);
        const double answers = requests * (members - 1) / others;
        const auto stateBytes = static_cast<double>(history.back().envelope.GetSize());
        const auto requestBytes = static_cast<double>(m_self.MakeStateRequest(channel).GetSize());
        GossipWork work;
        work.messages = requests + 1; // the answers come together
        work.receptions = requests + answers;
        work.bytes = requests * requestBytes + answers * members * (stateBytes + LIST_FIELD);
        work.sends = requests;
        work.listed = answers * members;
        m_load.Add(work);
    }
}

void
GossipLookup::Announce(const std::string& channel, GossipRoster::Announcement announcement)
{
    // The peers of an island have heard the same, so one of them counts for all, now and then.
    auto& islands = *m_roster.GetIslands();
    auto& island = islands.Of(m_place);
    const Time now = Simulator::Now();
    if (island.places.size() > 1 && now >= island.recount)
    {
        constexpr int64_t COUNTS = 10; // in the time between a peer's alive messages
        island.recount = now + m_runtime.settings.aliveInterval / COUNTS;
        island.missed = 0;
        for (uint32_t place = 0; place < islands.numbers.size(); ++place)
        {
            island.missed += !islands.Joins(m_place, place) && FindAlive(place) ? 1 : 0;
        }
    }
    const uint32_t fanout = m_runtime.settings.propagationPeers;
    m_roster.Announce(m_place, channel, std::move(announcement), fanout);
}

std::optional<Time>
GossipLookup::FindAlive(uint32_t place) const
{
    if (place == m_place || !m_first)
    {
        return std::nullopt;
    }
    const auto& history = m_roster.GetEntry(place).alive;
    const Time since = std::max(m_started, m_expired);
    if (const auto* heard = GossipRoster::FindHeard(history, place, m_place, since))
    {
        return heard->time;
    }
    const bool isMetAtStart = m_started >= m_expired && m_first->Joins(place, m_place);
    return isMetAtStart ? std::optional(m_started) : std::nullopt;
}

const GossipRoster::Announcement*
GossipLookup::FindState(uint32_t place, const std::string& channel) const
{
    const auto& states = m_roster.GetEntry(place).states;
    const auto history = states.find(channel);
    return history == states.end()
               ? nullptr
               : GossipRoster::FindHeard(history->second, place, m_place, m_started);
}

} // namespace iotledger
} // namespace ns3
