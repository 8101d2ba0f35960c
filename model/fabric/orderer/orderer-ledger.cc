/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderer-ledger.h"

#include "ns3/assert.h"
#include "ns3/channel-config.h"
#include "ns3/fabric-signer.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t INDEX_BYTES = 4096; //!< [B] of a write to the index, a page

/// @return the last block on disk.
OrderedBlock
GetLastBlock(const BlockStore& store)
{
    return *OrderedBlock::Parse(store.GetBlock(store.GetHeight() - 1));
}

SharedBytes
DrawNonce(UniformRandomVariable& random)
{
    std::vector<uint8_t> nonce(FabricSigner::NONCE_SIZE);
    for (auto& byte : nonce)
    {
        byte = static_cast<uint8_t>(random.GetInteger(0, 255));
    }
    return SharedBytes(std::move(nonce));
}

} // namespace

OrdererLedger::OrdererLedger(const OrdererContext& context, BlockStore& store, Written written)
    : m_context(context),
      m_store(store),
      m_written(std::move(written)),
      m_last(GetLastBlock(store)),
      m_lastConfig(m_last.GetLastConfig()),
      m_config(ConfigValidator::FromBlock(store.GetBlock(m_lastConfig))),
      m_msps(GetConfig().GetMsps())
{
}

const ChannelConfig&
OrdererLedger::GetConfig() const
{
    return m_config->GetConfig();
}

const ConfigValidator&
OrdererLedger::GetValidator() const
{
    return *m_config;
}

MspManager&
OrdererLedger::GetMsps()
{
    return m_msps;
}

EnvelopeFilter
OrdererLedger::GetFilter()
{
    return EnvelopeFilter(*m_config, m_msps, *m_context.environment.signer);
}

const OrderedBlock&
OrdererLedger::GetLast() const
{
    return m_last;
}

std::optional<RaftBlockState>
OrdererLedger::GetRaftState() const
{
    return GetLastBlock(m_store).GetRaftState();
}

uint64_t
OrdererLedger::GetLastConfig() const
{
    return m_lastConfig;
}

void
OrdererLedger::ApplyConfig(const OrderedBlock& block)
{
    const auto envelope = OrderedEnvelope::Parse(block.GetEnvelopes().front());
    if (envelope && m_config->Apply(envelope->data))
    {
        m_lastConfig = block.GetNumber();
        m_msps.SetDefinitions(GetConfig().GetMsps());
    }
}

void
OrdererLedger::Write(const OrderedBlock& block,
                     const std::optional<RaftBlockState>& state,
                     std::function<void()> taken)
{
    NS_ASSERT_MSG(!m_waiting, "a block waits already");
    m_last = block;
    Work work{block, m_lastConfig, state, std::move(taken)};
    if (m_isBusy)
    {
        m_waiting = std::move(work);
    }
    else
    {
        Begin(work);
    }
}

void
OrdererLedger::Begin(const Work& work)
{
    m_isBusy = true;
    Time signing;
    auto block = work.state ? work.block.Sign(work.lastConfig,
                                              *work.state,
                                              *m_context.environment.signer,
                                              DrawNonce(*m_context.random),
                                              signing)
                            : work.block;
    const Time cost = m_context.costs->write.Of(block.GetBytes().GetSize()) + signing;
    m_context.environment.process->Submit(cost,
                                          m_life.Bind([this, block = std::move(block)] {
                                              Synchronise(block, m_context.costs->blockSyncs);
                                          }));
    work.taken();
}

void
OrdererLedger::Synchronise(const OrderedBlock& block, uint32_t left)
{
    const auto bytes =
        left == m_context.costs->blockSyncs ? block.GetBytes().GetSize() : INDEX_BYTES;
    m_context.environment.disk->WriteAndSync(bytes, m_life.Bind([this, block, left] {
        if (left > 1)
        {
            Synchronise(block, left - 1);
        }
        else
        {
            Finish(block);
        }
    }));
}

void
OrdererLedger::Finish(const OrderedBlock& block)
{
    m_store.Append(block.GetBytes(), block.GetHash(), {});
    m_isBusy = false;
    m_written(block);
    if (m_waiting)
    {
        const auto work = std::move(*std::exchange(m_waiting, std::nullopt));
        Begin(work);
    }
}

} // namespace iotledger
} // namespace ns3
