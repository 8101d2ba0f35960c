/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONTENT_ID_H
#define CONTENT_ID_H

#include "ns3/shared-bytes.h"

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// A SHA-256 hash. In modelled execution, a placeholder that also tells contents apart (see
/// Crypto). @ingroup iot-ledger
using Sha256Hash = std::array<uint8_t, 32>;

/// @return @p digest as a multihash, which says the function and the length before it.
/// @ingroup iot-ledger
SharedBytes ToMultihash(const Sha256Hash& digest);

/// @return nothing unless @p bytes are a multihash of SHA-256. @ingroup iot-ledger
std::optional<Sha256Hash> FromMultihash(const SharedBytes& bytes);

/**
 * @ingroup iot-ledger
 * @brief The name of a content, made from its bytes: whoever has the name can check the bytes.
 *
 *     const std::string text = id.ToText(); // 59 characters, for a ledger or a message
 *     const auto found = ContentId::FromText(text); // elsewhere
 *     node->Get(*found, [](const Retrieval& retrieval) { Show(retrieval.content); });
 *
 * The grammar of its 36 bytes:
 *
 *     id        = version codec multihash
 *     version   = %x01
 *     codec     = %x55 / %x70          ; bytes of a file / a node that links others (dag-pb)
 *     multihash = %x12 %x20 32OCTET    ; SHA-256, its length
 *
 * Source: github.com/multiformats/cid (CIDv1), github.com/multiformats/multihash and
 * multicodec/table.csv; text as "base32" of github.com/multiformats/multibase.
 * Left out: version 0, other codecs, hash functions and alphabets.
 */
struct ContentId
{
    enum class Codec : uint8_t
    {
        RAW = 0x55,    //!< the block is a part of a file, or a whole small file
        DAG_PB = 0x70, //!< the block links those that a file is made of
    };

    Codec codec{Codec::RAW};
    Sha256Hash digest{};

    SharedBytes ToBytes() const;
    std::string ToText() const; //!< 59 characters, the first a "b"

    static std::optional<ContentId> FromBytes(const SharedBytes& bytes);
    static std::optional<ContentId> FromText(std::string_view text);

    auto operator<=>(const ContentId&) const = default;
};

std::ostream& operator<<(std::ostream& out, const ContentId& id); //!< as ToText

} // namespace iotledger
} // namespace ns3

#endif /* CONTENT_ID_H */
