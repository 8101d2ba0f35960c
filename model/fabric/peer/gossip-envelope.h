/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_ENVELOPE_H
#define GOSSIP_ENVELOPE_H

#include "fabric-gossip.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * Reads and writes envelopes of gossip. An envelope is an encoded GossipEnvelope, which is kept and
 * passed on as it came. Internal.
 */

inline constexpr uint32_t GOSSIP_PAYLOAD = fabric::GossipEnvelope::kPayloadFieldNumber;
inline constexpr uint32_t GOSSIP_SIGNATURE = fabric::GossipEnvelope::kSignatureFieldNumber;
inline constexpr uint32_t GOSSIP_ALIVE = fabric::GossipMessage::kAliveMsgFieldNumber;
inline constexpr uint32_t GOSSIP_DATA = fabric::GossipMessage::kDataMsgFieldNumber;
inline constexpr uint32_t GOSSIP_STATE = fabric::GossipMessage::kStateInfoFieldNumber;
inline constexpr uint32_t GOSSIP_SNAPSHOT = fabric::GossipMessage::kStateSnapshotFieldNumber;

/// @return the field of @p message that @p path leads to; empty if it is missing or malformed.
inline std::string_view
PeekField(std::string_view message, std::initializer_list<uint32_t> path)
{
    return FindProtoBytes(message, path).value_or("");
}

/// @return the encoded GossipMessage in @p envelope; empty if there is none.
inline std::string_view
PeekGossip(const SharedBytes& envelope)
{
    const auto* head = reinterpret_cast<const char*>(envelope.GetHead());
    return PeekField({head, envelope.GetHeadSize()}, {GOSSIP_PAYLOAD});
}

/// @return whether @p bytes are such a message as @p message, which is read off them.
inline bool
DecodeGossip(google::protobuf::MessageLite& message, std::string_view bytes)
{
    return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// @return an envelope with @p message and no signature.
inline SharedBytes
WrapGossip(const fabric::GossipMessage& message)
{
    return ProtobufWriter().Bytes(GOSSIP_PAYLOAD, EncodeMessage(message)).Take();
}

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_ENVELOPE_H */
