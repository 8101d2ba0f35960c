/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "content-id.h"

#include "ns3/byte-io.h"

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint8_t CID_VERSION = 1;
constexpr uint8_t SHA256_CODE = 0x12;
constexpr std::size_t CONTENT_ID_SIZE = 36; // [B]
constexpr char BASE32_PREFIX = 'b';
constexpr std::string_view BASE32_ALPHABET = "abcdefghijklmnopqrstuvwxyz234567"; // RFC 4648
constexpr uint32_t BASE32_BITS = 5;

} // namespace

SharedBytes
ToMultihash(const Sha256Hash& digest)
{
    return ByteWriter()
        .U8(SHA256_CODE)
        .U8(digest.size())
        .Bytes(digest.data(), digest.size())
        .Take();
}

std::optional<Sha256Hash>
FromMultihash(const SharedBytes& bytes)
{
    Sha256Hash digest;
    if (bytes.GetSize() != digest.size() + 2 || bytes[0] != SHA256_CODE ||
        bytes[1] != digest.size())
    {
        return std::nullopt;
    }
    bytes.Slice(2).CopyTo(digest.data());
    return digest;
}

SharedBytes
ContentId::ToBytes() const
{
    return ByteWriter()
        .U8(CID_VERSION)
        .U8(static_cast<uint8_t>(codec))
        .Bytes(ToMultihash(digest))
        .Take();
}

std::optional<ContentId>
ContentId::FromBytes(const SharedBytes& bytes)
{
    if (bytes.GetSize() != CONTENT_ID_SIZE || bytes[0] != CID_VERSION)
    {
        return std::nullopt;
    }
    const auto codec = static_cast<Codec>(bytes[1]);
    const auto digest = FromMultihash(bytes.Slice(2));
    if (!digest || (codec != Codec::RAW && codec != Codec::DAG_PB))
    {
        return std::nullopt;
    }
    return ContentId{codec, *digest};
}

std::string
ContentId::ToText() const
{
    std::string text{BASE32_PREFIX};
    uint32_t bits = 0;
    uint32_t count = 0;
    for (const uint8_t byte : ToBytes().ToVector())
    {
        bits = bits << 8 | byte;
        count += 8;
        while (count >= BASE32_BITS)
        {
            count -= BASE32_BITS;
            text += BASE32_ALPHABET[bits >> count & 0x1f];
        }
    }
    text += BASE32_ALPHABET[bits << (BASE32_BITS - count) & 0x1f]; // 36 bytes leave three bits
    return text;
}

std::optional<ContentId>
ContentId::FromText(std::string_view text)
{
    if (text.empty() || text.front() != BASE32_PREFIX)
    {
        return std::nullopt;
    }
    std::vector<uint8_t> bytes;
    uint32_t bits = 0;
    uint32_t count = 0;
    for (const char letter : text.substr(1))
    {
        const auto value = BASE32_ALPHABET.find(letter);
        if (value == std::string_view::npos)
        {
            return std::nullopt;
        }
        bits = bits << BASE32_BITS | static_cast<uint32_t>(value);
        count += BASE32_BITS;
        if (count >= 8)
        {
            count -= 8;
            bytes.push_back(static_cast<uint8_t>(bits >> count));
        }
    }
    const auto id = FromBytes(SharedBytes(std::move(bytes)));
    return id && id->ToText() == text ? id : std::nullopt;
}

std::ostream&
operator<<(std::ostream& out, const ContentId& id)
{
    return out << id.ToText();
}

} // namespace iotledger
} // namespace ns3
