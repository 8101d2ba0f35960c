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

namespace
{

/// Copies the text as a whole: from one type to another, vectors copy byte by byte.
std::vector<uint8_t>
AsBytes(std::string_view text)
{
    const auto* first = reinterpret_cast<const uint8_t*>(text.data());
    return {first, first + text.size()};
}

} // namespace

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
        auto storage = std::make_shared<const std::vector<uint8_t>>(std::move(bytes));
        const uint8_t* first = storage->data();
        m_head = std::shared_ptr<const uint8_t>(std::move(storage), first);
    }
}

SharedBytes::SharedBytes(std::string_view text)
    : SharedBytes(AsBytes(text))
{
}

SharedBytes
SharedBytes::Zeros(uint64_t size)
{
    return SharedBytes().WithZeros(size);
}

SharedBytes
SharedBytes::Join(const SharedBytes& rest) const
{
    if (IsEmpty() || rest.IsEmpty())
    {
        return IsEmpty() ? rest : *this;
    }
    SharedBytes result;
    result.m_zeroTail = GetSize() + rest.GetSize();
    auto joined = std::make_shared<Joined>(Joined{*this, rest});
    const auto* place = reinterpret_cast<const uint8_t*>(joined.get());
    result.m_head = std::shared_ptr<const uint8_t>(std::move(joined), place);
    return result;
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
    return *reinterpret_cast<Joined*>(const_cast<uint8_t*>(m_head.get()));
}

void
SharedBytes::Gather() const
{
    auto& [first, second] = GetJoined();
    if (!second.IsEmpty())
    {
        std::vector<uint8_t> bytes(first.GetSize() + second.GetHeadSize());
        first.CopyTo(bytes.data());
        std::copy_n(second.GetHead(), second.GetHeadSize(), bytes.data() + first.GetSize());
        first = SharedBytes(std::move(bytes)).WithZeros(second.GetZeroTail());
        second = {};
    }
    const SharedBytes whole = first; // which may go with the last of the copies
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
SharedBytes::Slice(uint64_t offset, uint64_t length) const
{
    const uint64_t begin = std::min(offset, GetSize());
    const uint64_t size = std::min(length, GetSize() - begin);
    if (IsJoined())
    {
        const auto& [first, second] = GetJoined();
        const uint64_t own = first.GetSize() - std::min(begin, first.GetSize());
        const uint64_t skipped = begin - std::min(begin, first.GetSize());
        return first.Slice(begin, size).Join(second.Slice(skipped, size - std::min(own, size)));
    }
    SharedBytes result;
    if (begin < m_headSize && size > 0)
    {
        result.m_headSize = std::min<uint64_t>(size, m_headSize - begin);
        result.m_head = std::shared_ptr<const uint8_t>(m_head, m_head.get() + begin);
    }
    result.m_zeroTail = size - result.m_headSize;
    return result;
}

void
SharedBytes::CopyTo(uint8_t* out) const
{
    std::fill_n(std::copy_n(GetHead(), GetHeadSize(), out), GetZeroTail(), 0);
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
    std::string text(GetSize(), 0);
    std::copy_n(GetHead(), GetHeadSize(), reinterpret_cast<uint8_t*>(text.data()));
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
    const SharedBytes& longer = a.GetHeadSize() < b.GetHeadSize() ? b : a;
    const uint8_t* head = longer.GetHead();
    const std::size_t common = std::min(a.m_headSize, b.m_headSize);
    // Receivers of one message share its storage, which then need not be compared.
    if (a.m_head != b.m_head && common > 0 && std::memcmp(a.GetHead(), b.GetHead(), common) != 0)
    {
        return false;
    }
    return std::all_of(head + common, head + longer.m_headSize, [](uint8_t x) { return x == 0; });
}

bool
operator!=(const SharedBytes& a, const SharedBytes& b)
{
    return !(a == b);
}

} // namespace iotledger
} // namespace ns3
