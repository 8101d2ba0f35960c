/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "rtmp-message.h"

#include "ns3/assert.h"
#include "ns3/byte-io.h"

#include <algorithm>
#include <bit>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t EXTENDED = 0xffffff; //!< in place of a time that does not fit three bytes
constexpr uint8_t FIRST_KNOWN_ID = 2;   //!< 0 and 1 begin longer ids
constexpr uint8_t ID_MASK = 0x3f;
constexpr uint8_t TYPE_1 = 0x40;
constexpr uint8_t TYPE_3 = 0xc0;

/// @return the chunk stream of messages of @p type: nginx-rtmp-module, ngx_rtmp.h.
uint8_t
GetChunkStream(RtmpType type)
{
    switch (type)
    {
    case RtmpType::SET_CHUNK_SIZE:
        return 2; // section 5.4 demands it
    case RtmpType::AUDIO:
        return 6;
    case RtmpType::VIDEO:
        return 7;
    default:
        return 5;
    }
}

void
WriteU24(ByteWriter& writer, uint32_t value)
{
    writer.U8(static_cast<uint8_t>(value >> 16)).U16(static_cast<uint16_t>(value));
}

uint32_t
ReadU24(ByteReader& reader)
{
    const uint32_t high = reader.U8();
    return high << 16 | reader.U16();
}

} // namespace

SharedBytes
RtmpCodec::Encode(const RtmpMessage& message)
{
    const auto size = message.payload.GetSize();
    NS_ASSERT_MSG(size <= 0xffffff, "an RTMP message of " << size << " B");
    const auto id = GetChunkStream(message.type);
    const auto last = m_sent.find(id);
    const bool isShort = last != m_sent.end() && last->second.stream == message.stream &&
                         last->second.timestamp <= message.timestamp;
    const auto time = message.timestamp - (isShort ? last->second.timestamp : 0);
    m_sent[id] = {message.stream, message.timestamp};

    ByteWriter writer(size + size / CHUNK_SIZE + 16);
    writer.U8(isShort ? TYPE_1 | id : id);
    WriteU24(writer, std::min(time, EXTENDED));
    WriteU24(writer, static_cast<uint32_t>(size));
    writer.U8(static_cast<uint8_t>(message.type));
    if (!isShort)
    {
        writer.U32(std::byteswap(message.stream)); // the one field in little endian
    }
    for (uint64_t done = 0; done == 0 || done < size; done += CHUNK_SIZE)
    {
        if (done > 0)
        {
            writer.U8(TYPE_3 | id);
        }
        if (time >= EXTENDED)
        {
            writer.U32(time);
        }
        writer.Bytes(message.payload.Slice(done, CHUNK_SIZE));
    }
    return writer.Take();
}

std::optional<RtmpMessage>
RtmpCodec::Decode(const SharedBytes& bytes)
{
    ByteReader reader(bytes);
    const auto first = reader.U8();
    const uint8_t id = first & ID_MASK;
    const bool isShort = (first & ~ID_MASK) == TYPE_1;
    auto time = ReadU24(reader);
    const auto size = ReadU24(reader);
    RtmpMessage message;
    message.type = static_cast<RtmpType>(reader.U8());
    const auto last = m_received.find(id);
    if (isShort && last == m_received.end())
    {
        return std::nullopt; // there is no message before
    }
    message.stream = isShort ? last->second.stream : std::byteswap(reader.U32());
    if (size > reader.GetRemaining())
    {
        return std::nullopt;
    }
    const bool isExtended = time == EXTENDED;
    ByteWriter payload(size);
    for (uint64_t done = 0; done == 0 || done < size; done += CHUNK_SIZE)
    {
        if (done > 0 && reader.U8() != (TYPE_3 | id))
        {
            return std::nullopt; // another message interleaves
        }
        time = isExtended ? reader.U32() : time;
        payload.Bytes(reader.Bytes(std::min<uint64_t>(size - done, CHUNK_SIZE)));
    }
    if (reader.Failed() || reader.GetRemaining() > 0)
    {
        return std::nullopt;
    }
    message.timestamp = time + (isShort ? last->second.timestamp : 0);
    message.payload = payload.Take();
    m_received[id] = {message.stream, message.timestamp};
    return message;
}

MessageFraming::Extent
RtmpFraming::Measure(const uint8_t* data, std::size_t size) const
{
    if (size == 0)
    {
        return {Verdict::INCOMPLETE, 0};
    }
    if (data[0] == VERSION)
    {
        return {Verdict::KNOWN, HELLO_SIZE};
    }
    if (data[0] == 0)
    {
        return {Verdict::KNOWN, ECHO_SIZE};
    }
    const bool isShort = (data[0] & ~ID_MASK) == TYPE_1;
    if ((data[0] & ID_MASK) < FIRST_KNOWN_ID || (data[0] > ID_MASK && !isShort))
    {
        return {Verdict::MALFORMED, 0};
    }
    if (size < GetHeaderLimit())
    {
        return {Verdict::INCOMPLETE, 0};
    }
    const uint64_t length = data[4] << 16 | data[5] << 8 | data[6];
    const uint64_t chunks =
        std::max<uint64_t>(1, (length + RtmpCodec::CHUNK_SIZE - 1) / RtmpCodec::CHUNK_SIZE);
    const bool isExtended = data[1] == 0xff && data[2] == 0xff && data[3] == 0xff;
    const uint64_t header = isShort ? 8 : 12;
    return {Verdict::KNOWN, header + length + chunks - 1 + (isExtended ? 4 * chunks : 0)};
}

std::size_t
RtmpFraming::GetHeaderLimit() const
{
    return 7; // up to the message's length
}

} // namespace iotledger
} // namespace ns3
