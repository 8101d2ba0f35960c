/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "byte-io.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

ByteWriter::ByteWriter(std::size_t expected)
    : m_room(SharedBytes::Allocate(expected))
{
}

void
ByteWriter::MakeRoom(std::size_t size)
{
    const SharedBytes tail = std::move(m_tail);
    const std::size_t needed = m_size + tail.GetSize() + size;
    if (needed > m_room.m_headSize || m_room.m_storage->users > 1) // a writer may be a copy
    {
        const SharedBytes larger = SharedBytes::Allocate(std::max(needed, 2 * m_size));
        std::copy_n(m_room.m_head, m_size, const_cast<uint8_t*>(larger.m_head));
        m_room = larger;
    }
    tail.CopyTo(const_cast<uint8_t*>(m_room.m_head) + m_size);
    m_size += tail.GetSize();
}

ByteWriter&
ByteWriter::Bytes(const uint8_t* data, std::size_t size)
{
    if (size > 0) // nothing written leaves a virtual tail virtual
    {
        std::copy_n(data, size, Extend(size));
    }
    return *this;
}

ByteWriter&
ByteWriter::Bytes(std::string_view text)
{
    return Bytes(reinterpret_cast<const uint8_t*>(text.data()), text.size());
}

ByteWriter&
ByteWriter::Bytes(const SharedBytes& bytes)
{
    constexpr std::size_t LONG = 4096; // [B]
    if (bytes.GetHeadSize() < LONG)
    {
        Bytes(bytes.m_head, bytes.m_headSize);
        m_tail.m_zeroTail += bytes.m_zeroTail;
        return *this;
    }
    if (!m_tail.IsEmpty())
    {
        MakeRoom(0);
    }
    m_tail = bytes;
    return *this;
}

SharedBytes
ByteWriter::Take()
{
    SharedBytes bytes = m_size > 0 ? std::move(m_room) : SharedBytes();
    bytes.m_headSize = std::exchange(m_size, 0);
    if (m_tail.m_headSize > 0)
    {
        return bytes.Join(std::exchange(m_tail, {}));
    }
    bytes.m_zeroTail = std::exchange(m_tail.m_zeroTail, 0);
    return bytes;
}

} // namespace iotledger
} // namespace ns3
