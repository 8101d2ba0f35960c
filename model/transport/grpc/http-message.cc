/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "http-message.h"

#include <algorithm>
#include <cctype>
#include <charconv>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::string_view LINE_END = "\r\n";
constexpr std::string_view HEADER_END = "\r\n\r\n";
constexpr std::string_view CONTENT_LENGTH = "Content-Length";

bool
IsSameField(std::string_view a, std::string_view b)
{
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](unsigned char x, unsigned char y) {
        return std::tolower(x) == std::tolower(y);
    });
}

/// @param header without the empty line at its end
/// @return start line and all fields; empty if a field has no name
std::optional<HttpMessage>
ReadHttpHeader(std::string_view header)
{
    HttpMessage message;
    auto end = std::min(header.find(LINE_END), header.size());
    message.start = header.substr(0, end);
    while (end < header.size())
    {
        header.remove_prefix(end + LINE_END.size());
        end = std::min(header.find(LINE_END), header.size());
        const auto line = header.substr(0, end);
        const auto colon = line.find(':');
        if (colon == std::string_view::npos || colon == 0)
        {
            return std::nullopt;
        }
        const auto value = std::min(line.find_first_not_of(' ', colon + 1), line.size());
        message.fields.emplace_back(line.substr(0, colon), line.substr(value));
    }
    return message;
}

/// @return [B] of the body; empty if the fields do not tell it
std::optional<uint64_t>
FindBodySize(const HttpMessage& message)
{
    const auto text = message.GetField(CONTENT_LENGTH);
    if (!message.GetField("Transfer-Encoding").empty())
    {
        return std::nullopt;
    }
    uint32_t length = 0;
    const auto* end = text.data() + text.size();
    const auto [next, error] = std::from_chars(text.data(), end, length);
    const bool isNumber = error == std::errc() && next == end;
    return text.empty() || isNumber ? std::optional<uint64_t>(length) : std::nullopt;
}

} // namespace

SharedBytes
HttpMessage::Encode() const
{
    auto text = start + "\r\n";
    for (const auto& [name, value] : fields)
    {
        text += name + ": " + value + "\r\n";
    }
    text += std::string(CONTENT_LENGTH) + ": " + std::to_string(body.size()) + "\r\n\r\n";
    return SharedBytes(text + body);
}

std::optional<HttpMessage>
HttpMessage::Decode(const SharedBytes& bytes)
{
    const auto text = bytes.ToString();
    const auto end = text.find(HEADER_END);
    auto message = end == std::string::npos ? std::nullopt
                                            : ReadHttpHeader(std::string_view(text).substr(0, end));
    const auto length = message ? FindBodySize(*message) : std::nullopt;
    if (!length || text.size() - end - HEADER_END.size() != *length)
    {
        return std::nullopt;
    }
    message->body = text.substr(end + HEADER_END.size());
    return message;
}

std::string
HttpMessage::GetField(std::string_view name) const
{
    const auto field = std::find_if(fields.begin(), fields.end(), [name](const auto& candidate) {
        return IsSameField(candidate.first, name);
    });
    return field == fields.end() ? "" : field->second;
}

MessageFraming::Extent
HttpFraming::Measure(const uint8_t* data, std::size_t size) const
{
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const auto end = text.find(HEADER_END);
    if (end == std::string_view::npos)
    {
        return {size < HEADER_LIMIT ? Verdict::INCOMPLETE : Verdict::MALFORMED, 0};
    }
    const auto message = ReadHttpHeader(text.substr(0, end));
    const auto length = message ? FindBodySize(*message) : std::nullopt;
    if (!length)
    {
        return {Verdict::MALFORMED, 0};
    }
    return {Verdict::KNOWN, end + HEADER_END.size() + *length};
}

std::size_t
HttpFraming::GetHeaderLimit() const
{
    return HEADER_LIMIT;
}

} // namespace iotledger
} // namespace ns3
