/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "grpc-message-reader.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// A prefix may announce what never comes. So a message gets at most this many times the memory
/// of its bytes so far.
constexpr uint64_t GROWTH = 64;

} // namespace

void
GrpcMessageReader::SetLimit(uint32_t maxSize)
{
    m_limit = maxSize;
}

void
GrpcMessageReader::Add(const uint8_t* data, std::size_t size)
{
    Add(SharedBytes(std::vector<uint8_t>(data, data + size)));
}

void
GrpcMessageReader::Add(const SharedBytes& bytes)
{
    uint64_t offset = 0;
    while (m_fault == Fault::NONE && offset < bytes.GetSize())
    {
        if (m_prefixSize < GRPC_MESSAGE_PREFIX)
        {
            m_prefix[m_prefixSize++] = bytes[offset++];
            ++m_added;
            if (m_prefixSize < GRPC_MESSAGE_PREFIX)
            {
                continue;
            }
            BeginMessage();
            if (m_fault != Fault::NONE)
            {
                return;
            }
        }
        const auto part = bytes.Slice(offset, m_size - GetPart());
        AddToMessage(part);
        offset += part.GetSize();
        m_added += part.GetSize();
        if (GetPart() == m_size)
        {
            m_wholeBytes += GRPC_MESSAGE_PREFIX + m_size;
            const SharedBytes copied(std::exchange(m_message, {}));
            m_messages.push_back(copied.IsEmpty() ? std::exchange(m_shared, {}) : copied);
            m_prefixSize = 0;
        }
    }
}

void
GrpcMessageReader::AddToMessage(const SharedBytes& part)
{
    // A message in one part is copied, or it would keep the frames around it in memory.
    const bool isFirstOfSeveral = GetPart() == 0 && part.GetSize() < m_size;
    if (isFirstOfSeveral || m_shared.IsContinuedBy(part))
    {
        m_shared = m_shared.Join(part);
        return;
    }
    if (const uint64_t needed = GetPart() + part.GetSize(); needed > m_message.capacity())
    {
        m_message.reserve(std::min<uint64_t>(m_size, GROWTH * needed));
    }
    for (const auto& piece : {std::exchange(m_shared, {}), part})
    {
        m_message.insert(m_message.end(), piece.GetHead(), piece.GetHead() + piece.GetHeadSize());
        m_message.resize(m_message.size() + piece.GetZeroTail());
    }
}

std::optional<SharedBytes>
GrpcMessageReader::Next()
{
    if (m_messages.empty())
    {
        return std::nullopt;
    }
    std::optional<SharedBytes> message(std::move(m_messages.front()));
    m_messages.pop_front();
    m_wholeBytes -= GRPC_MESSAGE_PREFIX + message->GetSize();
    return message;
}

uint64_t
GrpcMessageReader::GetHeld() const
{
    return m_wholeBytes + m_prefixSize + GetPart();
}

uint64_t
GrpcMessageReader::GetPart() const
{
    return m_shared.GetSize() + m_message.size();
}

uint32_t
GrpcMessageReader::GetAwaited() const
{
    return m_prefixSize == GRPC_MESSAGE_PREFIX ? m_size : 0;
}

std::vector<GrpcMessageReader::Begun>
GrpcMessageReader::TakeBegun()
{
    m_added = 0;
    return std::exchange(m_begun, {});
}

GrpcMessageReader::Fault
GrpcMessageReader::GetFault() const
{
    return m_fault;
}

uint32_t
GrpcMessageReader::GetClaimedSize() const
{
    return m_size;
}

void
GrpcMessageReader::BeginMessage()
{
    m_size = uint32_t(m_prefix[1]) << 24 | uint32_t(m_prefix[2]) << 16 |
             uint32_t(m_prefix[3]) << 8 | m_prefix[4];
    if (m_prefix[0] != 0)
    {
        m_fault = Fault::COMPRESSED;
    }
    else if (m_size > m_limit)
    {
        m_fault = Fault::TOO_LARGE;
    }
    else
    {
        m_begun.push_back({m_added, m_size});
    }
}

} // namespace iotledger
} // namespace ns3
