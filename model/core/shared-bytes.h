/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHARED_BYTES_H
#define SHARED_BYTES_H

#include "ns3/assert.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An immutable byte string, cheap to copy, whose trailing zeros may be virtual.
 *
 * The bytes are a stored head followed by a tail of zeros of which only the length is kept, so a
 * megabyte of placeholder payload costs no memory. Copies and slices share the head's storage.
 * Equality is by content: how a string splits into head and tail does not matter.
 *
 * Two strings can be joined without copying them, until someone asks for their head: a broker sends
 * each newcomer all keys so far, in packets that differ in their topic alone.
 *
 * All offsets and sizes are in bytes.
 */
class SharedBytes
{
  public:
    SharedBytes() = default;

    /// Takes over @p bytes as the head; no virtual tail.
    explicit SharedBytes(std::vector<uint8_t> bytes);

    /// Copies @p text as the head; no virtual tail.
    explicit SharedBytes(std::string_view text);

    /// @return @p size virtual zero bytes.
    static SharedBytes Zeros(uint64_t size);

    /// @return these bytes followed by @p zeros more virtual zero bytes.
    SharedBytes WithZeros(uint64_t zeros) const;

    /// @return these bytes followed by @p rest, whose storage they share.
    SharedBytes Join(const SharedBytes& rest) const;

    uint64_t GetSize() const;
    bool IsEmpty() const;

    const uint8_t* GetHead() const; //!< the stored bytes, GetHeadSize() of them; null if none
    std::size_t GetHeadSize() const;
    uint64_t GetZeroTail() const; //!< number of virtual zero bytes behind the head

    /// @param offset less than GetSize()
    uint8_t operator[](uint64_t offset) const;

    /// @return the unsigned integer at @p offset, in network byte order; 0 if the bytes end in it.
    template <typename Integer>
    Integer GetInteger(uint64_t offset) const;

    /// @return the bytes [offset, offset + length), clipped to the end; shares the head's storage.
    SharedBytes Slice(uint64_t offset, uint64_t length = UINT64_MAX) const;

    /// Writes all GetSize() bytes to @p out.
    void CopyTo(uint8_t* out) const;
    std::vector<uint8_t> ToVector() const;
    std::string ToString() const;
    std::string ToHex() const; //!< two lower-case digits for each byte

    friend bool operator==(const SharedBytes& a, const SharedBytes& b);
    friend bool operator!=(const SharedBytes& a, const SharedBytes& b);

  private:
    struct Joined;

    uint8_t GetUnstored(uint64_t offset) const; //!< @return a byte behind the stored ones
    uint64_t GetUnstored(uint64_t offset, std::size_t size) const; //!< as GetInteger
    bool IsJoined() const;
    Joined& GetJoined() const; //!< if it is
    void Gather() const;       //!< stores joined strings as one, for all copies

    /// The first byte; it owns the storage it points into. If no bytes are stored: null or a
    /// Joined.
    mutable std::shared_ptr<const uint8_t> m_head;
    mutable std::size_t m_headSize{0}; //!< [B] stored
    mutable uint64_t m_zeroTail{0};    //!< [B] virtual zeros behind the stored bytes, or joined
};

inline bool
SharedBytes::IsJoined() const
{
    return m_headSize == 0 && m_head;
}

inline uint64_t
SharedBytes::GetSize() const
{
    return m_headSize + m_zeroTail;
}

inline bool
SharedBytes::IsEmpty() const
{
    return GetSize() == 0;
}

inline const uint8_t*
SharedBytes::GetHead() const
{
    if (IsJoined())
    {
        Gather();
    }
    return m_head.get();
}

inline std::size_t
SharedBytes::GetHeadSize() const
{
    if (IsJoined())
    {
        Gather();
    }
    return m_headSize;
}

inline uint64_t
SharedBytes::GetZeroTail() const
{
    if (IsJoined())
    {
        Gather();
    }
    return m_zeroTail;
}

inline uint8_t
SharedBytes::operator[](uint64_t offset) const
{
    NS_ASSERT_MSG(offset < GetSize(), "offset " << offset << " in " << GetSize() << " bytes");
    return offset < m_headSize ? m_head.get()[offset] : GetUnstored(offset);
}

template <typename Integer>
inline Integer
SharedBytes::GetInteger(uint64_t offset) const
{
    if (offset >= m_headSize || m_headSize - offset < sizeof(Integer))
    {
        return static_cast<Integer>(GetUnstored(offset, sizeof(Integer)));
    }
    const uint8_t* bytes = m_head.get() + offset;
    Integer value = 0;
#pragma GCC unroll 8 // the compiler then reads all at once
    for (std::size_t i = 0; i < sizeof(Integer); ++i)
    {
        value = static_cast<Integer>(value << 8 | bytes[i]);
    }
    return value;
}

} // namespace iotledger
} // namespace ns3

#endif /* SHARED_BYTES_H */
