/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "go-string.h"

#include "ns3/utf8.h"

#include <cstdint>
#include <cstdio>

namespace ns3
{
namespace iotledger
{

namespace
{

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
    if (byte >= 0x20 && byte != '<' && byte != '>' && byte != '&')
    {
        return std::string(1, static_cast<char>(byte));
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
        const auto size = GetUtf8CharacterSize(text);
        const auto character = text.substr(0, size == 0 ? 1 : size);
        if (size == 0)
        {
            json += "\\ufffd";
        }
        else if (size == 1)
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
