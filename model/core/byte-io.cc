/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "byte-io.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

ByteWriter::ByteWriter(std::size_t expected)
{
    m_bytes.reserve(expected);
}

void
ByteWriter::StoreTail()
{
    if (!m_shared.IsEmpty())
    {
        const auto size = m_bytes.size();
        m_bytes.resize(size + m_shared.GetSize());
        m_shared.CopyTo(m_bytes.data() + size);
        m_shared = {};
    }
    m_bytes.resize(m_bytes.size() + m_zeros);
    m_zeros = 0;
}

inline ByteWriter&
ByteWriter::BigEndian(uint64_t value, std::size_t size)
{
    if (m_zeros > 0 || !m_shared.IsEmpty())
    {
        StoreTail();
    }
    for (std::size_t left = size; left > 0; --left)
    {
        m_bytes.push_back(static_cast<uint8_t>(value >> (8 * (left - 1))));
    }
    return *this;
}

ByteWriter&
ByteWriter::U8(uint8_t value)
{
    return BigEndian(value, sizeof(value));
}

ByteWriter&
ByteWriter::U16(uint16_t value)
{
    return BigEndian(value, sizeof(value));
}

ByteWriter&
ByteWriter::U32(uint32_t value)
{
    return BigEndian(value, sizeof(value));
}

ByteWriter&
ByteWriter::U64(uint64_t value)
{
    return BigEndian(value, sizeof(value));
}

ByteWriter&
ByteWriter::Bytes(const uint8_t* data, std::size_t size)
{
    if (size > 0) // nothing written leaves a virtual tail virtual
    {
        StoreTail();
        m_bytes.insert(m_bytes.end(), data, data + size);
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
        Bytes(bytes.GetHead(), bytes.GetHeadSize());
        m_zeros += bytes.GetZeroTail();
    }
    else
    {
        StoreTail();
        m_shared = bytes;
    }
    return *this;
}

SharedBytes
ByteWriter::Take()
{
    SharedBytes bytes(std::exchange(m_bytes, {}));
    if (!m_shared.IsEmpty())
    {
        bytes = bytes.Join(std::exchange(m_shared, {}).WithZeros(std::exchange(m_zeros, 0)));
    }
    else if (m_zeros > 0)
    {
        bytes = bytes.WithZeros(std::exchange(m_zeros, 0));
    }
    return bytes;
}

ByteReader::ByteReader(SharedBytes bytes)
    : m_bytes(std::move(bytes))
{
}

bool
ByteReader::Advance(uint64_t size)
{
    if (size > GetRemaining())
    {
        m_failed = true;
        m_offset = m_bytes.GetSize();
        return false;
    }
    m_offset += size;
    return true;
}

template <typename Integer>
Integer
ByteReader::BigEndian()
{
    return Advance(sizeof(Integer)) ? m_bytes.GetInteger<Integer>(m_offset - sizeof(Integer)) : 0;
}

uint8_t
ByteReader::U8()
{
    return BigEndian<uint8_t>();
}

uint16_t
ByteReader::U16()
{
    return BigEndian<uint16_t>();
}

uint32_t
ByteReader::U32()
{
    return BigEndian<uint32_t>();
}

uint64_t
ByteReader::U64()
{
    return BigEndian<uint64_t>();
}

SharedBytes
ByteReader::Bytes(uint64_t size)
{
    return Advance(size) ? m_bytes.Slice(m_offset - size, size) : SharedBytes();
}

std::string
ByteReader::Text(uint64_t size)
{
    return Bytes(size).ToString();
}

SharedBytes
ByteReader::Rest()
{
    return Bytes(GetRemaining());
}

uint64_t
ByteReader::GetRemaining() const
{
    return m_bytes.GetSize() - m_offset;
}

bool
ByteReader::Failed() const
{
    return m_failed;
}

} // namespace iotledger
} // namespace ns3
