/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "blocks-provider.h"

#include "block-intake.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/class-log.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(BlocksProvider);

namespace
{

constexpr double MAX_DELAY = 3'600'000; // [ms] peer.deliveryclient.reConnectBackoffThreshold

} // namespace

BlocksProvider::BlocksProvider(const PeerRuntime& runtime,
                               PeerChannel& channel,
                               BlockIntake& intake,
                               const std::vector<FabricEndpoint>& orderers)
    : m_runtime(runtime),
      m_channel(channel),
      m_intake(intake),
      m_orderers(orderers),
      m_stream(
          runtime,
          [this](const SharedBytes& block) { HandleBlock(block); },
          [this] { Fail(); }),
      m_monitor(runtime, channel, m_received, [this](uint64_t block, Time waited) {
          HandleCensorship(block, waited);
      })
{
}

void
BlocksProvider::Start()
{
    if (m_orderers.empty())
    {
        return;
    }
    if (IsBft())
    {
        m_received = {m_channel.GetHeight(), m_channel.kept.ledger.GetLastHash()};
        ConnectBft();
    }
    else
    {
        Connect();
    }
}

bool
BlocksProvider::IsBft() const
{
    return m_channel.GetConfig().IsBft() && m_runtime.settings.watchesForCensorship;
}

void
BlocksProvider::Connect()
{
    IOT_LOG_INFO(BlocksProvider,
                 m_runtime.environment.name << " asks an orderer for the blocks of "
                                            << m_channel.GetName());
    const auto selected = m_channel.SelectOrderers(m_orderers);
    m_orderer = selected[m_runtime.Draw(static_cast<uint32_t>(selected.size()))];
    m_stream.Open(m_orderers[m_orderer],
                  m_channel.GetName(),
                  m_channel.GetHeight(),
                  OrdererStream::Content::BLOCKS);
}

void
BlocksProvider::ConnectBft()
{
    const auto selected = m_channel.SelectOrderers(m_orderers);
    if (!std::is_permutation(selected.begin(), selected.end(), m_turns.begin(), m_turns.end()))
    {
        m_turns = selected;
        m_runtime.Shuffle(m_turns);
    }
    m_orderer = m_turns.front();
    std::rotate(m_turns.begin(), m_turns.begin() + 1, m_turns.end());
    m_streamed = m_received;
    m_stream.Open(m_orderers[m_orderer],
                  m_channel.GetName(),
                  m_received.next,
                  OrdererStream::Content::BLOCKS);
    std::vector<const FabricEndpoint*> witnesses;
    for (const auto other : m_turns)
    {
        if (other != m_orderer)
        {
            witnesses.push_back(&m_orderers[other]);
        }
    }
    m_monitor.Start(witnesses);
}

void
BlocksProvider::HandleBlock(const SharedBytes& block)
{
    IOT_LOG_DEBUG(BlocksProvider,
                  m_runtime.environment.name << " received a block of " << block.GetSize() << " B");
    if (const auto error = IsBft() ? m_streamed.Advance(block) : ""; !error.empty())
    {
        m_runtime.traces.blockRefused(m_channel.GetName(), m_streamed.next, error);
        Fail();
        return;
    }
    m_intake.AddFromOrderer(block,
                            [this, call = m_stream.GetCall(), tip = m_streamed](bool isValid) {
                                if (isValid)
                                {
                                    m_failures = 0;
                                    m_received = tip.next > m_received.next ? tip : m_received;
                                }
                                if (call != m_stream.GetCall())
                                {
                                    return; // it has been given up since
                                }
                                if (isValid && IsOrdererListed())
                                {
                                    m_stream.Resume();
                                }
                                else
                                {
                                    Fail();
                                }
                            });
}

void
BlocksProvider::HandleCensorship(uint64_t block, Time waited)
{
    m_runtime.traces.censorshipSuspected(m_channel.GetName(),
                                         m_orderers[m_orderer].name,
                                         block,
                                         waited);
    Fail();
}

bool
BlocksProvider::IsOrdererListed() const
{
    const auto selected = m_channel.SelectOrderers(m_orderers);
    return std::find(selected.begin(), selected.end(), m_orderer) != selected.end();
}

void
BlocksProvider::Fail()
{
    IOT_LOG_INFO(BlocksProvider, m_runtime.environment.name << " has lost its orderer");
    m_stream.Close();
    if (IsBft())
    {
        m_monitor.Stop();
        const auto rounds = ++m_failures / static_cast<uint32_t>(m_turns.size());
        m_runtime.After(GetBftDeliveryBackoff(rounds), [this] { ConnectBft(); });
        return;
    }
    const auto delay = static_cast<int64_t>(std::min(100 * std::pow(1.2, m_failures++), MAX_DELAY));
    m_runtime.After(MilliSeconds(delay), [this] { Connect(); });
}

} // namespace iotledger
} // namespace ns3
