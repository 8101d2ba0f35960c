/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BYTE_IO_H
#define BYTE_IO_H

#include "ns3/shared-bytes.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Builds a SharedBytes field by field, integers in network byte order.
 *
 * Virtual zeros at the end (see SharedBytes) stay virtual as long as nothing is written behind
 * them, and a long string is not copied.
 */
class ByteWriter
{
  public:
    /// @param expected how many stored bytes to make room for at once [B]
    explicit ByteWriter(std::size_t expected = 64);

    ByteWriter& U8(uint8_t value);
    ByteWriter& U16(uint16_t value);
    ByteWriter& U32(uint32_t value);
    ByteWriter& U64(uint64_t value);
    ByteWriter& Bytes(const uint8_t* data, std::size_t size);
    ByteWriter& Bytes(std::string_view text);
    ByteWriter& Bytes(const SharedBytes& bytes);

    /// @return what was written; the writer is empty afterwards.
    SharedBytes Take();

  private:
    uint8_t* Extend(std::size_t size); //!< @return where the next @p size bytes go
    void MakeRoom(std::size_t size);   //!< for so many more, behind the tail, which it stores

    template <typename Integer>
    ByteWriter& BigEndian(Integer value);

    SharedBytes m_room;    //!< what is written, and the room behind it
    std::size_t m_size{0}; //!< [B] written
    SharedBytes m_tail;    //!< behind these: virtual zeros, or a long string
};

/**
 * @ingroup iot-ledger
 * @brief Reads fields off a SharedBytes, integers in network byte order.
 *
 * Reading past the end returns zeros or an empty string and makes Failed() true for good, so a
 * decoder can read all its fields and then call Failed() once. Nothing remains after a failed read.
 */
class ByteReader
{
  public:
    explicit ByteReader(SharedBytes bytes);

    uint8_t U8();
    uint16_t U16();
    uint32_t U32();
    uint64_t U64();
    SharedBytes Bytes(uint64_t size); //!< shares storage with the source
    std::string Text(uint64_t size);
    SharedBytes Rest();

    uint64_t GetRemaining() const; //!< [B] not read yet
    bool Failed() const;           //!< whether any read went past the end

  private:
    bool Advance(uint64_t size); //!< @return whether @p size bytes remained; moves past them
    template <typename Integer>
    Integer BigEndian();

    SharedBytes m_bytes;
    uint64_t m_offset{0};
    bool m_failed{false};
};

inline uint8_t*
ByteWriter::Extend(std::size_t size)
{
    if (size > m_room.m_headSize - m_size || !m_tail.IsEmpty() || m_room.m_storage->users > 1)
    {
        MakeRoom(size);
    }
    return const_cast<uint8_t*>(m_room.m_head) + std::exchange(m_size, m_size + size);
}

template <typename Integer>
inline ByteWriter&
ByteWriter::BigEndian(Integer value)
{
    value = SharedBytes::SwapNetworkOrder(value);
    std::memcpy(Extend(sizeof(value)), &value, sizeof(value));
    return *this;
}

inline ByteWriter&
ByteWriter::U8(uint8_t value)
{
    return BigEndian(value);
}

inline ByteWriter&
ByteWriter::U16(uint16_t value)
{
    return BigEndian(value);
}

inline ByteWriter&
ByteWriter::U32(uint32_t value)
{
    return BigEndian(value);
}

inline ByteWriter&
ByteWriter::U64(uint64_t value)
{
    return BigEndian(value);
}

inline ByteReader::ByteReader(SharedBytes bytes)
    : m_bytes(std::move(bytes))
{
}

inline bool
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
inline Integer
ByteReader::BigEndian()
{
    return Advance(sizeof(Integer)) ? m_bytes.GetInteger<Integer>(m_offset - sizeof(Integer)) : 0;
}

inline uint8_t
ByteReader::U8()
{
    return BigEndian<uint8_t>();
}

inline uint16_t
ByteReader::U16()
{
    return BigEndian<uint16_t>();
}

inline uint32_t
ByteReader::U32()
{
    return BigEndian<uint32_t>();
}

inline uint64_t
ByteReader::U64()
{
    return BigEndian<uint64_t>();
}

inline SharedBytes
ByteReader::Bytes(uint64_t size)
{
    return Advance(size) ? m_bytes.Slice(m_offset - size, size) : SharedBytes();
}

inline std::string
ByteReader::Text(uint64_t size)
{
    return Bytes(size).ToString();
}

inline SharedBytes
ByteReader::Rest()
{
    return Bytes(GetRemaining());
}

inline uint64_t
ByteReader::GetRemaining() const
{
    return m_bytes.GetSize() - m_offset;
}

inline bool
ByteReader::Failed() const
{
    return m_failed;
}

} // namespace iotledger
} // namespace ns3

#endif /* BYTE_IO_H */
