/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mtp-message.h"

namespace ns3
{
namespace iotledger
{

namespace
{

using Kind = MtpHeading::Kind;

constexpr std::size_t ENTRY_SIZE = 6;       //!< [B] of an owner's key without its bytes
constexpr std::size_t DIGEST_SIZE = 32;     //!< [B] of SHA-256
constexpr uint32_t TOPIC_BIT = 0x8000'0000; //!< of an owner

void
WriteOwner(ByteWriter& writer, const KeyOwner& owner)
{
    writer.U32(owner.number | (owner.IsDevice() ? 0 : TOPIC_BIT));
}

KeyOwner
ReadOwner(ByteReader& reader)
{
    const uint32_t owner = reader.U32();
    return owner & TOPIC_BIT ? KeyOwner::Topic(owner & ~TOPIC_BIT) : KeyOwner::Device(owner);
}

void
WriteKey(ByteWriter& writer, const PublicKey& key)
{
    WriteOwner(writer, key.owner);
    WriteSized(writer, key.key);
}

PublicKey
ReadKey(ByteReader& reader)
{
    const auto owner = ReadOwner(reader);
    return {owner, ReadSized(reader)};
}

void
Write(ByteWriter& writer, const MtpRegister& message)
{
    writer.U8(static_cast<uint8_t>(Kind::REGISTER));
    WriteKey(writer, message.key);
}

void
Write(ByteWriter& writer, const MtpKeys& message)
{
    writer.U8(static_cast<uint8_t>(Kind::KEYS)).U32(static_cast<uint32_t>(message.keys.size()));
    for (const auto& key : message.keys)
    {
        WriteKey(writer, key);
    }
}

void
Write(ByteWriter& writer, const MtpVerify& message)
{
    writer.U8(static_cast<uint8_t>(Kind::VERIFY)).U32(message.sender).U32(message.operation);
    WriteKey(writer, message.target);
}

void
Write(ByteWriter& writer, const MtpAnswer& message)
{
    writer.U8(static_cast<uint8_t>(Kind::ANSWER)).U32(message.sender).U32(message.operation);
    writer.U32(message.responder).U8(message.check ? 1 : 0);
}

void
Write(ByteWriter& writer, const MtpData& message)
{
    writer.U8(static_cast<uint8_t>(Kind::DATA)).U32(message.sender).U32(message.operation);
    WriteOwner(writer, message.recipient);
    WriteHybrid(writer, message.data);
}

void
Write(ByteWriter& writer, const MtpProve& message)
{
    writer.U8(static_cast<uint8_t>(Kind::PROVE)).U32(message.sender).U32(message.operation);
    WriteOwner(writer, message.owner);
}

void
Write(ByteWriter& writer, const MtpProof& message)
{
    writer.U8(static_cast<uint8_t>(Kind::PROOF)).U32(message.sender).U32(message.operation);
    WriteOwner(writer, message.owner);
    writer.U32(message.size).Bytes(message.root);
    WriteSized(writer, message.signature);
    writer.U8(static_cast<uint8_t>(message.path.size()));
    for (const auto& digest : message.path)
    {
        writer.Bytes(digest);
    }
}

std::optional<MtpMessage>
ReadKeys(ByteReader& reader)
{
    const uint32_t count = reader.U32();
    if (count > reader.GetRemaining() / ENTRY_SIZE)
    {
        return std::nullopt;
    }
    MtpKeys message;
    message.keys.reserve(count);
    for (uint32_t i = 0; i < count; ++i)
    {
        message.keys.push_back(ReadKey(reader));
    }
    return message;
}

std::optional<MtpMessage>
ReadAnswer(ByteReader& reader)
{
    const uint32_t sender = reader.U32();
    const uint32_t operation = reader.U32();
    const uint32_t responder = reader.U32();
    const uint8_t verdict = reader.U8();
    if (verdict > 1)
    {
        return std::nullopt;
    }
    return MtpAnswer{sender, operation, responder, verdict == 1};
}

MtpMessage
ReadVerify(ByteReader& reader)
{
    const uint32_t sender = reader.U32();
    const uint32_t operation = reader.U32();
    return MtpVerify{sender, operation, ReadKey(reader)};
}

MtpMessage
ReadData(ByteReader& reader)
{
    MtpData message;
    message.sender = reader.U32();
    message.operation = reader.U32();
    message.recipient = ReadOwner(reader);
    message.data = ReadHybrid(reader);
    return message;
}

MtpMessage
ReadProve(ByteReader& reader)
{
    const uint32_t sender = reader.U32();
    const uint32_t operation = reader.U32();
    return MtpProve{sender, operation, ReadOwner(reader)};
}

MtpMessage
ReadProof(ByteReader& reader)
{
    MtpProof message;
    message.sender = reader.U32();
    message.operation = reader.U32();
    message.owner = ReadOwner(reader);
    message.size = reader.U32();
    message.root = reader.Bytes(DIGEST_SIZE);
    message.signature = ReadSized(reader);
    for (uint8_t steps = reader.U8(); steps > 0; --steps)
    {
        message.path.push_back(reader.Bytes(DIGEST_SIZE));
    }
    return message;
}

std::optional<MtpMessage>
ReadMessage(ByteReader& reader)
{
    switch (static_cast<Kind>(reader.U8()))
    {
    case Kind::REGISTER:
        return MtpRegister{ReadKey(reader)};
    case Kind::KEYS:
        return ReadKeys(reader);
    case Kind::VERIFY:
        return ReadVerify(reader);
    case Kind::ANSWER:
        return ReadAnswer(reader);
    case Kind::DATA:
        return ReadData(reader);
    case Kind::PROVE:
        return ReadProve(reader);
    case Kind::PROOF:
        return ReadProof(reader);
    }
    return std::nullopt;
}

} // namespace

SharedBytes
EncodeMtp(const MtpMessage& message)
{
    ByteWriter writer;
    std::visit([&writer](const auto& alternative) { Write(writer, alternative); }, message);
    return writer.Take();
}

std::optional<MtpMessage>
DecodeMtp(const SharedBytes& payload)
{
    ByteReader reader(payload);
    auto message = ReadMessage(reader);
    if (reader.Failed() || reader.GetRemaining() > 0)
    {
        return std::nullopt;
    }
    return message;
}

void
WriteSized(ByteWriter& writer, const SharedBytes& bytes)
{
    writer.U16(static_cast<uint16_t>(bytes.GetSize())).Bytes(bytes);
}

SharedBytes
ReadSized(ByteReader& reader)
{
    const uint16_t size = reader.U16();
    return reader.Bytes(size);
}

void
WriteHybrid(ByteWriter& writer, const HybridSealed& data)
{
    WriteSized(writer, data.wrappedKey);
    WriteSized(writer, data.sealed.iv);
    WriteSized(writer, data.sealed.tag);
    writer.Bytes(data.sealed.ciphertext);
}

HybridSealed
ReadHybrid(ByteReader& reader)
{
    HybridSealed data;
    data.wrappedKey = ReadSized(reader);
    data.sealed.iv = ReadSized(reader);
    data.sealed.tag = ReadSized(reader);
    data.sealed.ciphertext = reader.Rest();
    return data;
}

} // namespace iotledger
} // namespace ns3
