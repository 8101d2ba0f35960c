/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-event-stream.h"

#include "fabric-common.pb.h"
#include "fabric-events.pb.h"
#include "fabric-peer.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"
#include "transaction-check.h"

#include "ns3/fabric-message.h"
#include "ns3/ordered-envelope.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the events in @p envelope, an endorser transaction, without their payloads.
fabric::FilteredTransactionActions
FilterActions(const std::string& envelope)
{
    fabric::FilteredTransactionActions actions;
    const auto checked = CheckTransaction(envelope);
    fabric::ChaincodeEvent event;
    if (!checked->event.IsEmpty() && DecodeMessage(event, checked->event))
    {
        event.clear_payload();
        *actions.add_chaincode_actions()->mutable_chaincode_event() = event;
    }
    return actions;
}

fabric::FilteredTransaction
FilterTransaction(const std::string& envelope, uint8_t code)
{
    fabric::FilteredTransaction transaction;
    transaction.set_tx_validation_code(static_cast<fabric::TxValidationCode>(code));
    fabric::Envelope decoded;
    fabric::Payload payload;
    fabric::ChannelHeader header;
    if (!decoded.ParseFromString(envelope) || !payload.ParseFromString(decoded.payload()) ||
        !header.ParseFromString(payload.header().channel_header()))
    {
        return transaction;
    }
    transaction.set_txid(header.tx_id());
    transaction.set_type(static_cast<fabric::HeaderType>(header.type()));
    if (header.type() == fabric::ENDORSER_TRANSACTION)
    {
        *transaction.mutable_transaction_actions() = FilterActions(envelope);
    }
    return transaction;
}

/// @return what DeliverFiltered sends for @p bytes, an encoded Block of a ledger: its transactions,
/// their codes, and their events without payloads.
fabric::FilteredBlock
MakeFilteredBlock(const std::string& channel, const SharedBytes& bytes)
{
    fabric::FilteredBlock filtered;
    filtered.set_channel_id(channel);
    fabric::Block block;
    if (!DecodeMessage(block, bytes))
    {
        return filtered;
    }
    filtered.set_number(block.header().number());
    const auto& metadata = block.metadata().metadata();
    const auto codes = metadata.size() > fabric::TRANSACTIONS_FILTER
                           ? metadata[fabric::TRANSACTIONS_FILTER]
                           : std::string();
    for (int i = 0; i < block.data().data_size(); i++)
    {
        const bool hasCode =
            static_cast<std::size_t>(i) < codes.size(); // the first block has no codes
        *filtered.add_filtered_transactions() =
            FilterTransaction(block.data().data(i),
                              hasCode ? static_cast<uint8_t>(codes[i]) : uint8_t{fabric::VALID});
    }
    return filtered;
}

} // namespace

void
BlockEventStream::Serve(const PeerRuntime& runtime,
                        const Channels& channels,
                        std::shared_ptr<ConcurrencyLimit> limit,
                        Ptr<GrpcStream> stream,
                        Content content)
{
    if (!limit->TryAcquire())
    {
        stream->End(limit->GetRefusal());
        return;
    }
    std::make_shared<BlockEventStream>(runtime, channels, limit, stream, content)->Start();
}

BlockEventStream::BlockEventStream(const PeerRuntime& runtime,
                                   const Channels& channels,
                                   std::shared_ptr<ConcurrencyLimit> limit,
                                   Ptr<GrpcStream> stream,
                                   Content content)
    : DeliverSession(std::move(stream)),
      m_runtime(runtime),
      m_channels(channels),
      m_limit(std::move(limit)),
      m_content(content)
{
}

BlockEventStream::~BlockEventStream()
{
    m_limit->Release();
}

DeliverChain*
BlockEventStream::Find(const std::string& name)
{
    const auto found = m_channels.find(name);
    m_channel = found == m_channels.end() ? nullptr : found->second.get();
    return m_channel;
}

MspManager::Identity
BlockEventStream::FindReader(const OrderedEnvelope& request, Time& cost)
{
    const auto verdict = m_channel->Authorize({request.creator, request.payload, request.signature},
                                              m_content == Content::FILTERED ? "event/FilteredBlock"
                                                                             : "event/Block");
    cost += verdict.cost;
    m_signer = verdict.identity;
    return verdict.identity;
}

int64_t
BlockEventStream::GetEpoch() const
{
    return m_runtime.GetSeconds();
}

Costed<SharedBytes>
BlockEventStream::Read(uint64_t number)
{
    const auto block = m_channel->kept.ledger.GetBlock(number);
    const auto cost =
        m_runtime.costs.readBlock + CostOfBytes(m_runtime.costs.blockByte, block.GetSize());
    if (m_content == Content::WITH_PRIVATE_DATA)
    {
        return AddPrivateData(number, block, cost);
    }
    if (m_content == Content::BLOCKS)
    {
        return {MakeResponse(SelectContent(block)), cost};
    }
    auto& [last, bytes] = m_channel->filtered;
    if (bytes.IsEmpty() || last != number)
    {
        fabric::PeerDeliverResponse response;
        *response.mutable_filtered_block() = MakeFilteredBlock(m_channel->GetName(), block);
        last = number;
        bytes = EncodeMessage(response);
    }
    return {bytes, cost};
}

Costed<SharedBytes>
BlockEventStream::AddPrivateData(uint64_t number, const SharedBytes& block, Time cost)
{
    fabric::PeerDeliverResponse response;
    auto& both = *response.mutable_block_and_private_data();
    DecodeMessage(*both.mutable_block(), block);
    const auto& store = m_channel->kept.privateData;
    for (const auto& id : store.List(number))
    {
        cost += m_runtime.costs.privateWriteSet + m_channel->collections.DrawMembershipCost(1);
        const auto collection = m_channel->collections.Find(id.chaincode, id.collection);
        if (!collection || !collection->members.Evaluate({m_signer}))
        {
            continue;
        }
        auto& sets = *(*both.mutable_private_data_map())[id.transaction].mutable_ns_pvt_rwset();
        if (sets.empty() || sets.rbegin()->namespace_() != id.chaincode)
        {
            sets.Add()->set_namespace_(id.chaincode);
        }
        auto& set = *sets.rbegin()->add_collection_pvt_rwset();
        set.set_collection_name(id.collection);
        set.set_rwset(store.Find(id).value_or(""));
    }
    return {EncodeMessage(response), cost};
}

void
BlockEventStream::Run(Time cost, std::function<void()> task)
{
    m_runtime.Run(cost, std::move(task));
}

} // namespace iotledger
} // namespace ns3
