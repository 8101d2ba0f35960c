/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ordered-envelope.h"

#include "fabric-common.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

std::optional<OrderedEnvelope>
OrderedEnvelope::Parse(SharedBytes bytes)
{
    const auto envelope = DecodeMessage<fabric::Envelope>(bytes);
    if (!envelope)
    {
        return std::nullopt;
    }
    // Fields that stand there twice, or take more bytes than they need, are encoded anew. If the
    // sizes agree, only the order of the fields can differ, which does no harm.
    const bool isWhole = envelope->ByteSizeLong() == bytes.GetSize();
    OrderedEnvelope parsed;
    parsed.bytes = isWhole ? std::move(bytes) : EncodeMessage(*envelope);
    parsed.payload = SharedBytes(envelope->payload());
    parsed.signature = SharedBytes(envelope->signature());
    fabric::Payload payload;
    fabric::ChannelHeader channel;
    fabric::SignatureHeader signature;
    if (!payload.ParseFromString(envelope->payload()) ||
        !channel.ParseFromString(payload.header().channel_header()) ||
        !signature.ParseFromString(payload.header().signature_header()))
    {
        return std::nullopt;
    }
    parsed.data = SharedBytes(payload.data());
    parsed.channel = channel.channel_id();
    parsed.type = channel.type();
    parsed.creator = SharedBytes(signature.creator());
    return parsed;
}

uint64_t
OrderedEnvelope::GetSize() const
{
    return payload.GetSize() + signature.GetSize();
}

bool
OrderedEnvelope::IsConfigUpdate() const
{
    return type == fabric::CONFIG_UPDATE;
}

bool
OrderedEnvelope::IsConfig() const
{
    return type == fabric::CONFIG;
}

// Field numbers of fabric-common.proto and fabric-peer.proto.

std::optional<EnvelopeHeader>
ReadEnvelopeHeader(std::string_view envelope)
{
    const auto header = FindProtoBytes(envelope, {1, 1, 1}); // payload, header, channel_header
    if (!header)
    {
        return std::nullopt;
    }
    const auto type = FindProtoNumber(*header, 1);
    const auto timestamp = FindProtoBytes(*header, {3});
    const auto txId = FindProtoBytes(*header, {5});
    if (!type || !timestamp || !txId)
    {
        return std::nullopt;
    }
    return EnvelopeHeader{static_cast<int32_t>(*type), *txId, *timestamp};
}

std::string
ReadTransactionId(const SharedBytes& envelope)
{
    const bool isStored = envelope.GetHeadSize() == envelope.GetSize();
    const std::string copy = isStored ? "" : envelope.ToString();
    const auto* head = reinterpret_cast<const char*>(envelope.GetHead());
    const auto header =
        ReadEnvelopeHeader(isStored ? std::string_view(head, envelope.GetHeadSize()) : copy);
    return header ? std::string(header->txId) : "";
}

std::optional<std::string_view>
FindActionPayload(std::string_view envelope)
{
    return FindProtoBytes(envelope, {1, 2, 1, 2}); // payload, data, actions, payload
}

std::optional<std::string_view>
FindResults(std::string_view envelope)
{
    const auto action = FindActionPayload(envelope);
    // action, proposal_response_payload, extension, results
    return action ? FindProtoBytes(*action, {2, 1, 2, 1}) : std::nullopt;
}

} // namespace iotledger
} // namespace ns3
