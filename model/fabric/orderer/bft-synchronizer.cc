/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-synchronizer.h"

#include "fabric-orderer.pb.h"

#include "ns3/channel-config.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/protobuf-coding.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

BftSynchronizer::BftSynchronizer(const OrdererContext& context,
                                 const OrdererCluster& cluster,
                                 const OrdererLedger& ledger,
                                 BftVerifier& verifier,
                                 BlockPuller::Received received,
                                 std::function<void(uint64_t blocks)> finished)
    : m_context(context),
      m_ledger(ledger),
      m_verifier(verifier),
      m_received(std::move(received)),
      m_finished(std::move(finished))
{
    for (const auto& consenter : ledger.GetConfig().bft.consenters)
    {
        const bool isOther = consenter.address.host != context.environment.name;
        if (const auto client = isOther ? cluster.Dial(consenter.address) : nullptr)
        {
            m_sources.push_back({client});
            Probe(m_probing++);
        }
    }
    if (m_sources.empty())
    {
        FinishIn(Time(0));
    }
}

BftSynchronizer::~BftSynchronizer()
{
    Close();
}

void
BftSynchronizer::Probe(std::size_t source)
{
    const auto stream =
        m_sources[source].client->Open("/orderer.AtomicBroadcast/Deliver", Seconds(PROBE_TIMEOUT));
    stream->SetMessageCallback(m_life.Bind([this, source](const SharedBytes& response) {
        const auto bytes = ShareProtoBytes(response, {fabric::DeliverResponse::kBlockFieldNumber});
        if (const auto block = bytes ? OrderedBlock::Parse(*bytes) : std::nullopt)
        {
            m_sources[source].height = block->GetNumber() + 1;
        }
    }));
    stream->SetEndedCallback(m_life.Bind([this](const GrpcStatus&) {
        if (--m_probing == 0)
        {
            Pull();
        }
    }));
    fabric::SeekInfo seek;
    seek.mutable_start()->mutable_newest();
    seek.mutable_stop()->mutable_newest();
    seek.set_error_response(fabric::SeekInfo::BEST_EFFORT);
    const auto request = m_context.environment.signer->Seal(fabric::DELIVER_SEEK_INFO,
                                                            m_ledger.GetConfig().channel,
                                                            EncodeMessage(seek),
                                                            m_context.GetClock());
    m_context.environment.process->Submit(request.cost,
                                          m_life.Bind([stream, bytes = request.value] {
                                              stream->Send(bytes);
                                              stream->CloseSend();
                                          }));
}

void
BftSynchronizer::Pull()
{
    std::vector<uint64_t> heights;
    for (const auto& source : m_sources)
    {
        if (source.height > 0)
        {
            heights.push_back(source.height);
        }
    }
    std::sort(heights.rbegin(), heights.rend());
    const auto faults = CountToleratedFaults(m_ledger.GetConfig().bft.consenters.size());
    const auto target = heights.empty() ? 0 : heights[std::min(faults, heights.size() - 1)];
    if (target <= m_ledger.GetLast().GetNumber() + 1)
    {
        FinishIn(Time(0));
        return;
    }
    std::vector<Ptr<GrpcClient>> clients;
    for (const auto& source : m_sources)
    {
        if (source.height >= target)
        {
            clients.push_back(source.client);
        }
    }
    FinishIn(Seconds(STALL_TIMEOUT));
    m_puller = std::make_unique<BlockPuller>(
        m_context,
        m_ledger.GetConfig().channel,
        std::move(clients),
        BlockPuller::Range::Behind(m_ledger.GetLast(), target - 1),
        [this](const OrderedBlock& block, std::function<void()> next) {
            Take(block, std::move(next));
        },
        [this] { FinishIn(Time(0)); });
    m_puller->Start();
}

void
BftSynchronizer::Take(const OrderedBlock& block, std::function<void()> next)
{
    m_end.Cancel();
    const auto verified = m_verifier.VerifyQuorum(block);
    if (!verified.value)
    {
        FinishIn(Time(0));
        return;
    }
    ++m_fetched;
    const auto goOn = m_life.Bind([this, next = std::move(next)] {
        FinishIn(Seconds(STALL_TIMEOUT));
        next();
    });
    m_context.environment.process->Submit(verified.cost, m_life.Bind([this, block, goOn] {
        m_received(block, goOn);
    }));
}

/// Replaces any earlier plan to finish.
void
BftSynchronizer::FinishIn(Time delay)
{
    m_end.Cancel();
    m_end = Simulator::Schedule(delay, m_life.Bind([this] {
        Close();
        m_finished(m_fetched);
    }));
}

void
BftSynchronizer::Close()
{
    m_life.Cut();
    m_end.Cancel();
    m_puller.reset();
    for (const auto& source : std::exchange(m_sources, {}))
    {
        source.client->Close();
    }
}

} // namespace iotledger
} // namespace ns3
