/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "go-string.h"

#include "ns3/utf8.h"

#include <algorithm>
#include <cstdint>
#include <cstdio>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether @p character is one of ASCII that Go writes as it is.
bool
IsPlainInGo(char character)
{
    const auto byte = static_cast<uint8_t>(character);
    return byte >= 0x20 && byte < 0x80 && byte != '"' && byte != '\\' && byte != '<' &&
           byte != '>' && byte != '&';
}

std::string
EscapeGoByte(uint8_t byte)
{
    switch (byte)
    {
    case '"':
        return "\\\"";
    case '\\':
        return "\\\\";
    case '\n':
        return "\\n";
    case '\r':
        return "\\r";
    case '\t':
        return "\\t";
    default:
        break;
    }
    char escape[7];
    std::snprintf(escape, sizeof escape, "\\u%04x", byte);
    return escape;
}

} // namespace

std::string
QuoteGoString(std::string_view text)
{
    std::string json = "\"";
    while (!text.empty())
    {
        const std::size_t plain =
            std::find_if_not(text.begin(), text.end(), IsPlainInGo) - text.begin();
        const std::size_t size = plain > 0 ? plain : GetUtf8CharacterSize(text);
        const auto character = text.substr(0, size == 0 ? 1 : size);
        if (size == 0)
        {
            json += "\\ufffd";
        }
        else if (plain == 0 && size == 1)
        {
            json += EscapeGoByte(static_cast<uint8_t>(text.front()));
        }
        else if (character == "\u2028" || character == "\u2029")
        {
            json += character == "\u2028" ? "\\u2028" : "\\u2029";
        }
        else
        {
            json += character;
        }
        text.remove_prefix(character.size());
    }
    return json += '"';
}

} // namespace iotledger
} // namespace ns3
