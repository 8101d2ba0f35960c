/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cell-spelling.h"

#include "ns3/shared-bytes.h"
#include "ns3/utf8.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

std::string
SpellKey(std::string_view key)
{
    constexpr std::string_view DIGITS = "0123456789abcdef";
    std::string text;
    while (!key.empty())
    {
        const auto letter = key.substr(0, std::max<std::size_t>(GetUtf8CharacterSize(key), 1));
        const bool isPlain = GetTextPrefix(letter) == letter.size() &&
                             letter.find_first_of("\t\r\n\\") == std::string_view::npos &&
                             letter != LAST_UTF8_CHARACTER;
        for (const char byte : letter)
        {
            const auto code = static_cast<unsigned char>(byte);
            text += isPlain ? std::string{byte}
                            : std::string{'\\', 'x', DIGITS[code / 16], DIGITS[code % 16]};
        }
        key.remove_prefix(letter.size());
    }
    return text;
}

std::string
SpellExcerpt(std::string_view bytes, std::size_t start, std::size_t most)
{
    const auto align = [bytes](std::size_t at) {
        at = std::min(at, bytes.size());
        // A character of UTF-8 has up to three bytes 10xxxxxx after its first.
        for (int i = 0; i < 3 && at > 0 && at < bytes.size() && (bytes[at] & 0xc0) == 0x80; i++)
        {
            at--;
        }
        return at;
    };
    const auto first = align(start);
    const auto end = std::max(first, align(first + most));
    auto text = (first > 0 ? "…" : "") + SpellKey(bytes.substr(first, end - first)) +
                (end < bytes.size() ? "…" : "");
    const bool isNumber = text.find_first_not_of("0123456789.", 1) == std::string::npos;
    if (text.find_first_of(isNumber ? "=@" : "=@+-") == 0)
    {
        text.replace(0, 1, "\\x" + SharedBytes(std::string_view(text).substr(0, 1)).ToHex());
    }
    return text;
}

std::string
SpellCell(std::string_view bytes)
{
    return SpellExcerpt(bytes, 0, bytes.size());
}

std::string
SpellList(const std::vector<std::string>& items)
{
    std::string text = "[";
    for (const auto& item : items)
    {
        text += text.size() > 1 ? ",\"" : "\"";
        for (const char byte : SpellKey(item))
        {
            if (byte == '"' || byte == '\\')
            {
                text += '\\';
            }
            text += byte;
        }
        text += '"';
    }
    return text + "]";
}

} // namespace iotledger
} // namespace ns3
