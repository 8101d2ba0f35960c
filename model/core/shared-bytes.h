/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHARED_BYTES_H
#define SHARED_BYTES_H

#include "ns3/assert.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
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
 * @brief An immutable byte string, cheap to copy, whose trailing zeros may be virtual.
 *
 * The bytes are a stored head followed by a tail of zeros of which only the length is kept, so a
 * megabyte of placeholder payload costs no memory. Copies and slices share the head's storage.
 * Equality is by content: how a string splits into head and tail does not matter.
 *
 * Two strings can be joined without copying them, until someone asks for their head: a broker sends
 * each newcomer all keys so far, in packets that differ in their topic alone.
 *
 * All offsets and sizes are in bytes. As with ns-3's Ptr, only one thread at a time may use copies.
 */
class SharedBytes
{
  public:
    SharedBytes() = default;
    SharedBytes(const SharedBytes& other) noexcept;
    SharedBytes(SharedBytes&& other) noexcept;
    SharedBytes& operator=(SharedBytes other) noexcept;
    ~SharedBytes();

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

    /// @return the first of the strings that were joined to this one; all of it if there are none.
    SharedBytes GetFirstPiece() const;

    /// @return whether @p rest is the next slice of the same storage. Joining it restores one slice.
    bool IsContinuedBy(const SharedBytes& rest) const;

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

    /// @return these bytes, all stored, in storage that has no others. A slice that is kept for
    /// long would keep its whole source alive.
    SharedBytes Detach() const;

    /// Writes all GetSize() bytes to @p out.
    void CopyTo(uint8_t* out) const;
    std::vector<uint8_t> ToVector() const;
    std::string ToString() const;
    std::string ToHex() const; //!< two lower-case digits for each byte

    friend bool operator==(const SharedBytes& a, const SharedBytes& b);

  private:
    friend class ByteWriter;

    /// What the copies of a string share. The bytes, or what holds them, come behind it.
    struct Storage
    {
        uint32_t users;
        uint32_t size; //!< [B] that lie directly behind it; 0: not known
        void (*destroy)(Storage*);
    };

    template <typename Value>
    struct Holder;
    struct Joined;

    template <typename Integer>
    static Integer SwapNetworkOrder(Integer value); //!< to it, or from it

    static SharedBytes Allocate(std::size_t size); //!< @return bytes that are yet to be written
    SharedBytes SliceStored(uint64_t offset, uint64_t length) const; //!< from a stored byte on
    SharedBytes SliceUnstored(uint64_t offset, uint64_t length) const;

    uint8_t GetUnstored(uint64_t offset) const; //!< @return a byte behind the stored ones
    uint64_t GetUnstored(uint64_t offset, std::size_t size) const; //!< as GetInteger
    bool IsJoined() const;
    Joined& GetJoined() const; //!< if it is
    void Gather() const;       //!< stores joined strings as one, for all copies

    mutable Storage* m_storage{nullptr}; //!< if no bytes are stored: null, or that of a Joined
    mutable const uint8_t* m_head{nullptr};
    mutable std::size_t m_headSize{0}; //!< [B] stored
    mutable uint64_t m_zeroTail{0};    //!< [B] virtual zeros behind the stored bytes, or joined
};

template <typename Integer>
inline Integer
SharedBytes::SwapNetworkOrder(Integer value)
{
    return std::endian::native == std::endian::big ? value : std::byteswap(value);
}

inline SharedBytes::SharedBytes(const SharedBytes& other) noexcept
    : m_storage(other.m_storage),
      m_head(other.m_head),
      m_headSize(other.m_headSize),
      m_zeroTail(other.m_zeroTail)
{
    if (m_storage)
    {
        ++m_storage->users;
    }
}

inline SharedBytes::SharedBytes(SharedBytes&& other) noexcept
    : m_storage(std::exchange(other.m_storage, nullptr)),
      m_head(std::exchange(other.m_head, nullptr)),
      m_headSize(std::exchange(other.m_headSize, 0)),
      m_zeroTail(std::exchange(other.m_zeroTail, 0))
{
}

inline SharedBytes&
SharedBytes::operator=(SharedBytes other) noexcept
{
    std::swap(m_storage, other.m_storage);
    m_head = other.m_head;
    m_headSize = other.m_headSize;
    m_zeroTail = other.m_zeroTail;
    return *this;
}

inline SharedBytes::~SharedBytes()
{
    if (m_storage && --m_storage->users == 0)
    {
        m_storage->destroy(m_storage);
    }
}

inline bool
SharedBytes::IsJoined() const
{
    return m_headSize == 0 && m_storage;
}

inline SharedBytes
SharedBytes::Slice(uint64_t offset, uint64_t length) const
{
    return offset < m_headSize && length > 0 ? SliceStored(offset, length)
                                             : SliceUnstored(offset, length);
}

inline SharedBytes
SharedBytes::SliceStored(uint64_t offset, uint64_t length) const
{
    SharedBytes result = *this;
    result.m_head += offset;
    result.m_headSize = std::min<uint64_t>(length, m_headSize - offset);
    result.m_zeroTail = std::min(length - result.m_headSize, m_zeroTail);
    return result;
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
    return m_head;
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
    return offset < m_headSize ? m_head[offset] : GetUnstored(offset);
}

template <typename Integer>
inline Integer
SharedBytes::GetInteger(uint64_t offset) const
{
    if (offset >= m_headSize || m_headSize - offset < sizeof(Integer))
    {
        return static_cast<Integer>(GetUnstored(offset, sizeof(Integer)));
    }
    Integer value = 0;
    std::memcpy(&value, m_head + offset, sizeof(value));
    return SwapNetworkOrder(value);
}

} // namespace iotledger
} // namespace ns3

#endif /* SHARED_BYTES_H */
