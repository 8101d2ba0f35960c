/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderer-channel.h"

#include "ns3/bft-chain.h"
#include "ns3/chain-support.h"
#include "ns3/channel-config.h"
#include "ns3/fabric-signer.h"
#include "ns3/raft-chain.h"
#include "ns3/simulator.h"
#include "ns3/solo-chain.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

OrdererFiles::OrdererFiles(uint64_t blocksInMemory)
    : blocks(0, blocksInMemory)
{
}

OrdererChannel::OrdererChannel(const OrdererContext& context,
                               OrdererFiles& files,
                               OrdererCluster& cluster,
                               OrdererObserver observer)
    : m_context(context),
      m_files(files),
      m_cluster(cluster),
      m_observer(std::move(observer)),
      m_ledger(context, files.blocks, [this](const OrderedBlock& block) {
          m_observer.written(block);
          NotifyWatchers();
      })
{
    m_observer.erred = [this] { NotifyWatchers(); };
    m_observer.halted = [this] {
        // The chain is at work on its own end: it goes in an event of its own.
        Simulator::ScheduleNow(m_life.Bind([this] {
            m_chain.reset();
            Follow();
        }));
    };
}

OrdererChannel::~OrdererChannel() = default;

void
OrdererChannel::Start()
{
    if (IsConsenter(m_ledger.GetLast().GetNumber()))
    {
        BecomeConsenter();
    }
    else
    {
        Follow();
    }
}

void
OrdererChannel::Rejoin()
{
    m_chain.reset();
    m_puller.reset();
    StartWhenWritten(m_ledger.GetLast().GetNumber());
    NotifyWatchers(); // the block may be there already
}

uint64_t
OrdererChannel::GetHeight() const
{
    return m_files.blocks.GetHeight();
}

uint64_t
OrdererChannel::GetConfigSequence() const
{
    return m_ledger.GetValidator().GetSequence();
}

SharedBytes
OrdererChannel::GetBlock(uint64_t number) const
{
    return m_files.blocks.GetBlock(number);
}

bool
OrdererChannel::IsErrored() const
{
    return m_chain && m_chain->IsErrored();
}

OrdererLedger&
OrdererChannel::GetLedger()
{
    return m_ledger;
}

ConsensusChain*
OrdererChannel::GetChain()
{
    return m_chain.get();
}

uint64_t
OrdererChannel::GetUnsharedCount() const
{
    return m_chain ? m_chain->GetUnsharedCount() + (m_support ? m_support->GetPendingCount() : 0)
                   : 0;
}

bool
OrdererChannel::IsConsenter(uint64_t last) const
{
    const auto& config = m_ledger.GetConfig();
    const auto& name = m_context.environment.name;
    return last >= m_files.joinedAt && (config.raft.Has(name) || config.bft.FindId(name) != 0);
}

void
OrdererChannel::BecomeConsenter()
{
    if (!m_chain)
    {
        m_puller.reset();
        m_chain = MakeChain();
        m_chain->Start();
    }
}

std::unique_ptr<ConsensusChain>
OrdererChannel::MakeChain()
{
    if (m_ledger.GetConfig().IsBft())
    {
        return MAKE_BFT_CHAIN(m_context, m_cluster, m_observer, m_ledger, m_files.bftLog);
    }
    const auto& type = m_ledger.GetConfig().ordererType;
    if (type == "etcdraft")
    {
        return std::make_unique<RaftChain>(m_context, m_cluster, m_observer, m_ledger, m_files.log);
    }
    m_support =
        std::make_unique<ChainSupport>(m_context, m_cluster, m_observer, m_ledger, m_files.blocks);
    if (type == "solo")
    {
        return std::make_unique<SoloChain>(*m_support);
    }
    const auto own = m_context.consensuses.find(type);
    NS_ABORT_MSG_IF(own == m_context.consensuses.end(),
                    "FabricOrderer: SetConsensus was not called for the orderer type " << type);
    return own->second(*m_support);
}

void
OrdererChannel::Follow()
{
    std::vector<HostPort> sources;
    const bool isBehind = m_ledger.GetLast().GetNumber() < m_files.joinedAt;
    for (const auto& consenter :
         isBehind ? m_files.joinedFrom : m_ledger.GetConfig().raft.consenters)
    {
        sources.push_back(consenter.address);
    }
    for (const auto& consenter : m_ledger.GetConfig().bft.consenters)
    {
        sources.push_back(consenter.address);
    }
    m_puller = std::make_unique<BlockPuller>(
        m_context,
        m_ledger.GetConfig().channel,
        m_cluster.GetClients(sources),
        BlockPuller::Range::Behind(m_ledger.GetLast(), UINT64_MAX),
        [this](const OrderedBlock& block, std::function<void()> next) {
            FollowBlock(block, std::move(next));
        },
        [] {});
    m_puller->Start();
}

void
OrdererChannel::FollowBlock(const OrderedBlock& block, std::function<void()> next)
{
    if (block.IsConfig())
    {
        m_ledger.ApplyConfig(block);
    }
    // A consenter starts where the blocks end: only once the last one is on disk.
    const auto number = block.GetNumber();
    const bool joins = IsConsenter(number);
    m_ledger.Write(block,
                   m_ledger.GetConfig().IsBft()
                       ? std::nullopt
                       : std::make_optional(block.GetRaftState().value_or(RaftBlockState())),
                   joins ? std::function<void()>([] {}) : std::move(next));
    if (joins)
    {
        StartWhenWritten(number);
    }
}

void
OrdererChannel::StartWhenWritten(uint64_t number)
{
    const auto watch = std::make_shared<uint64_t>(0);
    *watch = Watch([this, watch, number] {
        if (GetHeight() > number)
        {
            Simulator::ScheduleNow(m_life.Bind([this, watch] {
                Unwatch(*watch);
                Start();
            }));
        }
    });
}

} // namespace iotledger
} // namespace ns3
