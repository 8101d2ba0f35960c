/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "consenter-changes.h"

#include "ns3/abort.h"
#include "ns3/ordered-block.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Refusals after which a change is given up. One may be of an update that has lost a race.
constexpr uint32_t MOST_REFUSALS = 3;

/// @return the latest configuration block that @p orderer has of @p channel.
SharedBytes
GetConfigBlock(const FabricOrderer& orderer, const std::string& channel)
{
    const auto last =
        OrderedBlock::Parse(orderer.GetBlock(channel, orderer.GetHeight(channel) - 1));
    return last ? orderer.GetBlock(channel, last->GetLastConfig()) : SharedBytes();
}

/// Adds @p item to @p items or takes it out, as @p isWanted says.
template <typename T>
void
SetMember(std::vector<T>& items, const T& item, bool isWanted)
{
    const auto found = std::find(items.begin(), items.end(), item);
    if (isWanted && found == items.end())
    {
        items.push_back(item);
    }
    else if (!isWanted && found != items.end())
    {
        items.erase(found);
    }
}

} // namespace

ConsenterChanges::ConsenterChanges(const FabricNetwork& network, int64_t stream)
    : m_network(network),
      m_administrator(network.MakeAdministrator(
          network.GetParticipants().front().environment.signer->GetIdentity(),
          stream))
{
}

void
ConsenterChanges::Remove(const std::string& channel, const std::string& orderer, Done done)
{
    Queue({channel, orderer, false, std::move(done)});
}

void
ConsenterChanges::Add(const std::string& channel, const std::string& orderer, Done done)
{
    Queue({channel, orderer, true, std::move(done)});
}

void
ConsenterChanges::Queue(Change change)
{
    const auto orderer = m_network.FindOrderer(change.orderer);
    NS_ABORT_MSG_IF(!orderer || orderer->GetHeight(change.channel) == 0,
                    "ConsenterChanges: " << change.orderer << " is no orderer of "
                                         << change.channel);
    m_changes.push_back(std::move(change));
    if (m_changes.size() == 1)
    {
        Simulator::ScheduleNow(m_life.Bind([this] { Attempt(); }));
    }
}

void
ConsenterChanges::Attempt()
{
    auto& change = m_changes.front();
    if (const auto leader = m_network.FindOrderer(m_network.FindLeader(change.channel)))
    {
        const auto block = GetConfigBlock(*leader, change.channel);
        const auto config = ChannelConfig::FromBlock(block);
        if (config && config->raft.Has(change.orderer) == change.isAddition &&
            leader->CountVoters(change.channel) == config->raft.consenters.size())
        {
            if (!change.isSent)
            {
                End(change.isAddition ? "it is a consenter already" : "it is no consenter");
                return;
            }
            if (!change.isAddition)
            {
                m_network.FindOrderer(change.orderer)->Rejoin(block);
            }
            End("");
            return;
        }
    }
    change.isSent = true;
    m_administrator->Update(
        change.channel,
        [this, &change](ChannelConfig& config) { Edit(change, config); },
        [this, &change](bool /* isInForce */, const std::string& error) {
            const bool isJudged =
                error.starts_with("BAD_REQUEST") || error.starts_with("FORBIDDEN");
            // After an election it takes a few ticks until an orderer knows who is alive.
            const bool isEarly = error.starts_with("BAD_REQUEST: 0 out of ");
            if (isJudged && !isEarly && ++change.refusals == MOST_REFUSALS)
            {
                End(error);
                return;
            }
            Simulator::Schedule(Seconds(1), m_life.Bind([this] { Attempt(); }));
        });
}

void
ConsenterChanges::Edit(const Change& change, ChannelConfig& config) const
{
    // The first block has all orderers, with their certificates.
    const auto block = m_network.FindOrderer(change.orderer)->GetBlock(change.channel, 0);
    const auto first = ChannelConfig::FromBlock(block).value_or(ChannelConfig());
    for (const auto& consenter : first.raft.consenters)
    {
        if (consenter.address.host == change.orderer)
        {
            const auto endpoint = change.orderer + ":" + std::to_string(consenter.address.port);
            SetMember(config.raft.consenters, consenter, change.isAddition);
            SetMember(config.ordererAddresses, endpoint, change.isAddition);
            SetMember(config.ordererOrganizations.front().ordererEndpoints,
                      endpoint,
                      change.isAddition);
        }
    }
}

void
ConsenterChanges::End(const std::string& error)
{
    const auto done = std::move(m_changes.front().done);
    m_changes.pop_front();
    if (!m_changes.empty())
    {
        Simulator::ScheduleNow(m_life.Bind([this] { Attempt(); }));
    }
    if (done)
    {
        done(error);
    }
}

} // namespace iotledger
} // namespace ns3
