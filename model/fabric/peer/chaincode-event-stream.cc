/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-event-stream.h"

#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"
#include "transaction-check.h"

#include "ns3/fabric-message.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the events of @p chaincode in the valid transactions of an encoded Block, in order.
fabric::ChaincodeEventsResponse
FindChaincodeEvents(const SharedBytes& bytes, const std::string& chaincode)
{
    fabric::ChaincodeEventsResponse response;
    fabric::Block block;
    if (!DecodeMessage(block, bytes) ||
        block.metadata().metadata_size() <= fabric::TRANSACTIONS_FILTER)
    {
        return response;
    }
    response.set_block_number(block.header().number());
    const auto& filter = block.metadata().metadata(fabric::TRANSACTIONS_FILTER);
    for (int i = 0; i < block.data().data_size(); i++)
    {
        const bool isValid = static_cast<std::size_t>(i) < filter.size() &&
                             static_cast<uint8_t>(filter[i]) == fabric::VALID;
        const auto transaction = isValid ? CheckTransaction(block.data().data(i)) : nullptr;
        fabric::ChaincodeEvent event;
        if (transaction && !transaction->event.IsEmpty() &&
            DecodeMessage(event, transaction->event) && event.chaincode_id() == chaincode)
        {
            *response.add_events() = event;
        }
    }
    return response;
}

} // namespace

ChaincodeEventStream::ChaincodeEventStream(const PeerRuntime& runtime,
                                           PeerChannel& channel,
                                           Ptr<GrpcStream> stream)
    : m_runtime(runtime),
      m_channel(channel),
      m_stream(stream)
{
}

ChaincodeEventStream::~ChaincodeEventStream()
{
    if (m_watch)
    {
        m_channel.Unwatch(*m_watch);
    }
}

std::shared_ptr<ChaincodeEventStream>
ChaincodeEventStream::Open(const PeerRuntime& runtime,
                           const Channels& channels,
                           Ptr<GrpcStream> stream,
                           const SharedBytes& bytes,
                           GrpcStatus& refusal)
{
    fabric::SignedChaincodeEventsRequest signedRequest;
    fabric::ChaincodeEventsRequest request;
    if (!DecodeMessage(signedRequest, bytes) || signedRequest.request().empty() ||
        !DecodeMessage(request, signedRequest.request()))
    {
        refusal = {GrpcCode::INVALID_ARGUMENT, "a chaincode events request is required"};
        return nullptr;
    }
    const auto channel = channels.find(request.channel_id());
    if (channel == channels.end())
    {
        refusal = {GrpcCode::PERMISSION_DENIED, // the access check comes first
                   "Failed to get policy manager for channel [" + request.channel_id() + "]"};
        return nullptr;
    }
    const auto verdict =
        channel->second->Authorize({SharedBytes(std::string_view(request.identity())),
                                    SharedBytes(std::string_view(signedRequest.request())),
                                    SharedBytes(std::string_view(signedRequest.signature()))},
                                   "gateway/ChaincodeEvents");
    if (!verdict.identity)
    {
        refusal = {GrpcCode::PERMISSION_DENIED, verdict.error};
        return nullptr;
    }
    auto events = std::make_shared<ChaincodeEventStream>(runtime, *channel->second, stream);
    const auto& ledger = channel->second->kept.ledger;
    events->m_chaincode = request.chaincode_id();
    events->m_after = request.after_transaction_id();
    events->m_checkCost = verdict.cost;
    events->m_next = request.start_position().has_specified()
                         ? request.start_position().specified().number()
                         : ledger.GetHeight();
    const auto& start = request.start_position();
    if (const auto position = ledger.FindTransaction(events->m_after))
    {
        events->m_next = position->block;
    }
    else if (start.has_oldest() || start.has_newest())
    {
        refusal = {GrpcCode::INVALID_ARGUMENT,
                   std::string("invalid start position type: *orderer.SeekPosition_") +
                       (start.has_oldest() ? "Oldest" : "Newest")};
        return nullptr;
    }
    return events;
}

void
ChaincodeEventStream::Start()
{
    m_watch = m_channel.Watch([self = weak_from_this()] {
        if (const auto events = self.lock())
        {
            events->Continue();
        }
    });
    m_isBusy = true;
    m_runtime.Run(m_checkCost, [self = weak_from_this()] {
        if (const auto events = self.lock())
        {
            events->m_isBusy = false;
            events->Continue();
        }
    });
}

void
ChaincodeEventStream::Continue()
{
    if (m_isBusy || m_next >= m_channel.kept.ledger.GetHeight())
    {
        return;
    }
    m_isBusy = true;
    m_runtime.Run(m_runtime.costs.readBlock, [self = weak_from_this()] {
        if (const auto events = self.lock())
        {
            events->m_isBusy = false;
            events->Send(events->m_next++);
            events->Continue();
        }
    });
}

const SharedBytes&
ChaincodeEventStream::Find(uint64_t block)
{
    auto& last = m_channel.events;
    if (!last || last->block != block || last->chaincode != m_chaincode)
    {
        const auto found = FindChaincodeEvents(m_channel.kept.ledger.GetBlock(block), m_chaincode);
        last = {block, m_chaincode, found.events().empty() ? SharedBytes() : EncodeMessage(found)};
    }
    return last->response;
}

void
ChaincodeEventStream::Send(uint64_t block)
{
    auto bytes = Find(block);
    if (!m_after.empty())
    {
        fabric::ChaincodeEventsResponse response;
        DecodeMessage(response, bytes);
        auto& events = *response.mutable_events();
        const auto after = std::find_if(events.begin(), events.end(), [this](const auto& event) {
            return event.tx_id() == m_after;
        });
        if (after == events.end())
        {
            return;
        }
        m_after.clear();
        events.erase(events.begin(), after + 1);
        bytes = events.empty() ? SharedBytes() : EncodeMessage(response);
    }
    if (!bytes.IsEmpty())
    {
        m_stream->Send(bytes);
    }
}

} // namespace iotledger
} // namespace ns3
