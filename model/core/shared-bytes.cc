/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "shared-bytes.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace ns3
{
namespace iotledger
{

template <typename Value>
struct SharedBytes::Holder : Storage
{
    /// @return one that has one user
    static Holder* Make(Value value)
    {
        const auto destroy = [](Storage* own) { delete static_cast<Holder*>(own); };
        return new Holder{{1, 0, destroy}, std::move(value)};
    }

    Value value;
};

/// Two strings, one behind the other; the second is empty once they are gathered in the first.
struct SharedBytes::Joined
{
    SharedBytes first;
    SharedBytes second;
};

SharedBytes::SharedBytes(std::vector<uint8_t> bytes)
    : m_headSize(bytes.size())
{
    if (m_headSize > 0)
    {
        auto* holder = Holder<std::vector<uint8_t>>::Make(std::move(bytes));
        m_storage = holder;
        m_head = holder->value.data();
    }
}

SharedBytes::SharedBytes(std::string_view text)
    : SharedBytes(Allocate(text.size()))
{
    text.copy(reinterpret_cast<char*>(const_cast<uint8_t*>(m_head)), text.size());
}

SharedBytes
SharedBytes::Allocate(std::size_t size)
{
    SharedBytes result;
    if (size > 0)
    {
        const auto destroy = [](Storage* own) { ::operator delete(own); };
        const auto known = static_cast<uint32_t>(size <= UINT32_MAX ? size : 0);
        result.m_storage = new (::operator new(sizeof(Storage) + size)) Storage{1, known, destroy};
        result.m_head = reinterpret_cast<const uint8_t*>(result.m_storage + 1);
        result.m_headSize = size;
    }
    return result;
}

SharedBytes
SharedBytes::Zeros(uint64_t size)
{
    SharedBytes result;
    result.m_zeroTail = size;
    return result;
}

SharedBytes
SharedBytes::Join(const SharedBytes& rest) const
{
    if (IsEmpty() || rest.IsEmpty())
    {
        return IsEmpty() ? rest : *this;
    }
    if (IsContinuedBy(rest))
    {
        SharedBytes whole = *this;
        whole.m_headSize += rest.m_headSize;
        whole.m_zeroTail = rest.m_zeroTail;
        return whole;
    }
    SharedBytes result;
    result.m_zeroTail = GetSize() + rest.GetSize();
    result.m_storage = Holder<Joined>::Make({*this, rest});
    return result;
}

SharedBytes
SharedBytes::GetFirstPiece() const
{
    return IsJoined() ? GetJoined().first.GetFirstPiece() : *this;
}

bool
SharedBytes::IsContinuedBy(const SharedBytes& rest) const
{
    return m_headSize > 0 && m_zeroTail == 0 && m_storage == rest.m_storage &&
           m_head + m_headSize == rest.m_head;
}

uint8_t
SharedBytes::GetUnstored(uint64_t offset) const
{
    if (!IsJoined())
    {
        return 0;
    }
    const auto& [first, second] = GetJoined();
    return offset < first.GetSize() ? first[offset] : second[offset - first.GetSize()];
}

uint64_t
SharedBytes::GetUnstored(uint64_t offset, std::size_t size) const
{
    uint64_t value = 0;
    for (std::size_t i = 0; offset < GetSize() && size <= GetSize() - offset && i < size; ++i)
    {
        value = value << 8 | (*this)[offset + i];
    }
    return value;
}

SharedBytes::Joined&
SharedBytes::GetJoined() const
{
    return static_cast<Holder<Joined>*>(m_storage)->value;
}

void
SharedBytes::Gather() const
{
    auto& [first, second] = GetJoined();
    if (!second.IsEmpty())
    {
        const auto bytes = Allocate(first.GetSize() + second.GetHeadSize());
        auto* const out = const_cast<uint8_t*>(bytes.m_head);
        first.CopyTo(out);
        std::copy_n(second.GetHead(), second.GetHeadSize(), out + first.GetSize());
        first = bytes.WithZeros(second.GetZeroTail());
        second = {};
    }
    SharedBytes whole = first; // which may go with the last of the copies
    std::swap(m_storage, whole.m_storage);
    m_head = whole.m_head;
    m_headSize = whole.m_headSize;
    m_zeroTail = whole.m_zeroTail;
}

SharedBytes
SharedBytes::WithZeros(uint64_t zeros) const
{
    if (IsJoined())
    {
        Gather();
    }
    SharedBytes result(*this);
    result.m_zeroTail += zeros;
    return result;
}

SharedBytes
SharedBytes::Detach() const
{
    const bool isWhole = m_headSize > 0 && m_headSize == m_storage->size && m_zeroTail == 0;
    return isWhole ? *this : SharedBytes(ToString());
}

SharedBytes
SharedBytes::SliceUnstored(uint64_t offset, uint64_t length) const
{
    const uint64_t begin = std::min(offset, GetSize());
    const uint64_t size = std::min(length, GetSize() - begin);
    if (!IsJoined())
    {
        return Zeros(size);
    }
    if (size == GetSize())
    {
        return *this; // so that all its receivers gather it once
    }
    const auto& [first, second] = GetJoined();
    if (begin >= first.GetSize())
    {
        return second.Slice(begin - first.GetSize(), size);
    }
    const uint64_t own = first.GetSize() - begin;
    return size <= own ? first.Slice(begin, size)
                       : first.Slice(begin).Join(second.Slice(0, size - own));
}

void
SharedBytes::CopyTo(uint8_t* out) const
{
    if (IsJoined())
    {
        const auto& [first, second] = GetJoined();
        first.CopyTo(out);
        second.CopyTo(out + first.GetSize());
        return;
    }
    std::fill_n(std::copy_n(m_head, m_headSize, out), m_zeroTail, 0);
}

std::vector<uint8_t>
SharedBytes::ToVector() const
{
    std::vector<uint8_t> bytes;
    bytes.reserve(GetSize());
    bytes.assign(GetHead(), GetHead() + GetHeadSize());
    bytes.resize(GetSize());
    return bytes;
}

std::string
SharedBytes::ToString() const
{
    const auto* head = reinterpret_cast<const char*>(GetHead());
    std::string text(head, head + m_headSize);
    if (m_zeroTail > 0)
    {
        text.append(m_zeroTail, 0);
    }
    return text;
}

std::string
SharedBytes::ToHex() const
{
    constexpr char DIGITS[] = "0123456789abcdef";
    std::string text;
    text.reserve(2 * GetSize());
    for (const auto byte : ToVector())
    {
        text += DIGITS[byte >> 4];
        text += DIGITS[byte & 15];
    }
    return text;
}

bool
operator==(const SharedBytes& a, const SharedBytes& b)
{
    if (a.GetSize() != b.GetSize())
    {
        return false;
    }
    // Receivers of one message share its storage, which then need not be compared.
    if (a.m_storage == b.m_storage && a.m_head == b.m_head && a.m_headSize == b.m_headSize)
    {
        return true;
    }
    const SharedBytes& longer = a.GetHeadSize() < b.GetHeadSize() ? b : a;
    const uint8_t* head = longer.GetHead();
    const std::size_t common = std::min(a.m_headSize, b.m_headSize);
    if (a.m_head != b.m_head && common > 0 && std::memcmp(a.GetHead(), b.GetHead(), common) != 0)
    {
        return false;
    }
    return std::all_of(head + common, head + longer.m_headSize, [](uint8_t x) { return x == 0; });
}

} // namespace iotledger
} // namespace ns3
