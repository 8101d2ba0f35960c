/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "pem-encoding.h"

#include "openssl-keys.h"

#include <algorithm>
#include <openssl/evp.h>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::size_t LINE = 64; //!< characters

std::string
Boundary(const char* kind, std::string_view label)
{
    return std::string("-----") + kind + " " + std::string(label) + "-----";
}

} // namespace

std::string
EncodeBase64(std::string_view bytes)
{
    std::string base64((bytes.size() + 2) / 3 * 4 + 1, '\0'); // OpenSSL appends a zero
    const auto size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(base64.data()),
                                      reinterpret_cast<const unsigned char*>(bytes.data()),
                                      static_cast<int>(bytes.size()));
    base64.resize(size);
    return base64;
}

std::optional<SharedBytes>
DecodeBase64(std::string_view text)
{
    const auto padding = static_cast<std::size_t>(
        std::count(text.end() - std::min<std::size_t>(text.size(), 2), text.end(), '='));
    std::vector<uint8_t> bytes(text.size() / 4 * 3 + 1);
    const auto size = EVP_DecodeBlock(bytes.data(),
                                      reinterpret_cast<const unsigned char*>(text.data()),
                                      static_cast<int>(text.size()));
    if (size < static_cast<int>(padding))
    {
        return std::nullopt;
    }
    bytes.resize(size - padding);
    return SharedBytes(std::move(bytes));
}

std::string
EncodePem(std::string_view label, const SharedBytes& der)
{
    const auto base64 = EncodeBase64(der.ToString());
    auto text = Boundary("BEGIN", label) + "\n";
    for (std::size_t start = 0; start < base64.size(); start += LINE)
    {
        text.append(base64, start, LINE).push_back('\n');
    }
    return text + Boundary("END", label) + "\n";
}

std::optional<SharedBytes>
DecodePem(std::string_view label, std::string_view text)
{
    const auto begin = Boundary("BEGIN", label);
    const auto start = text.find(begin);
    const auto end = start == std::string_view::npos
                         ? start
                         : text.find(Boundary("END", label), start + begin.size());
    if (end == std::string_view::npos)
    {
        return std::nullopt;
    }
    std::string base64(text.substr(start + begin.size(), end - start - begin.size()));
    const auto isSpace = [](char c) { return c == '\n' || c == '\r' || c == ' ' || c == '\t'; };
    std::erase_if(base64, isSpace);
    return DecodeBase64(base64);
}

} // namespace iotledger
} // namespace ns3
