/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "grpc-headers.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t MAX_TIMEOUT_DIGITS = 99'999'999;
constexpr std::size_t MAX_TIMEOUT_SIZE = 9; //!< [B] digits and unit

struct Unit
{
    char name;
    int64_t nanoseconds;
};

constexpr std::array<Unit, 6> UNITS{{{'n', 1},
                                     {'u', 1'000},
                                     {'m', 1'000'000},
                                     {'S', 1'000'000'000},
                                     {'M', 60'000'000'000},
                                     {'H', 3'600'000'000'000}}};

std::optional<uint8_t>
ParseHex(std::string_view text)
{
    uint8_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, 16);
    if (error != std::errc() || end != text.data() + 2)
    {
        return std::nullopt;
    }
    return value;
}

} // namespace

std::string
EncodeGrpcTimeout(Time timeout)
{
    const int64_t nanoseconds = std::max<int64_t>(timeout.GetNanoSeconds(), 0);
    for (const auto& unit : UNITS)
    {
        const int64_t count = nanoseconds / unit.nanoseconds + (nanoseconds % unit.nanoseconds > 0);
        if (count <= MAX_TIMEOUT_DIGITS)
        {
            return std::to_string(count) + unit.name;
        }
    }
    return std::to_string(MAX_TIMEOUT_DIGITS) + UNITS.back().name;
}

std::optional<Time>
DecodeGrpcTimeout(std::string_view text)
{
    if (text.size() < 2 || text.size() > MAX_TIMEOUT_SIZE)
    {
        return std::nullopt;
    }
    const auto* digitsEnd = text.data() + text.size() - 1;
    const auto unit = std::find_if(UNITS.begin(), UNITS.end(), [&text](const Unit& candidate) {
        return candidate.name == text.back();
    });
    uint32_t count = 0;
    const auto [end, error] = std::from_chars(text.data(), digitsEnd, count);
    if (unit == UNITS.end() || error != std::errc() || end != digitsEnd)
    {
        return std::nullopt;
    }
    const int64_t most = INT64_MAX / unit->nanoseconds; // a longer time would overflow
    return NanoSeconds(std::min<int64_t>(count, most) * unit->nanoseconds);
}

std::string
EncodeGrpcMessage(std::string_view message, std::size_t most)
{
    static constexpr char DIGITS[] = "0123456789ABCDEF";
    std::string text;
    std::size_t whole = 0; // [B] of the text, up to the character that is being encoded
    for (std::size_t i = 0; i < message.size(); ++i)
    {
        const auto byte = static_cast<uint8_t>(message[i]);
        const bool isInner = i > 0 && i + 1 < message.size();
        if ((byte & 0xc0) != 0x80)
        {
            whole = text.size();
        }
        if ((byte > ' ' && byte <= '~' && byte != '%') || (byte == ' ' && isInner))
        {
            text += message[i];
        }
        else
        {
            text += {'%', DIGITS[byte >> 4], DIGITS[byte & 0xf]};
        }
        if (text.size() > most)
        {
            text.resize(whole);
            text.erase(text.find_last_not_of(' ') + 1);
            break;
        }
    }
    return text;
}

std::string
DecodeGrpcMessage(std::string_view text)
{
    std::string message;
    for (std::size_t i = 0; i < text.size(); ++i)
    {
        const auto byte =
            text[i] == '%' && i + 2 < text.size() ? ParseHex(text.substr(i + 1, 2)) : std::nullopt;
        message += byte ? static_cast<char>(*byte) : text[i];
        i += byte ? 2 : 0;
    }
    return message;
}

void
GrpcRequestCheck::Add(std::string_view name, std::string_view value)
{
    if (name == "content-type")
    {
        const bool isGrpc = value.substr(0, value.find_first_of("+;")) == "application/grpc";
        m_contentType = isGrpc ? std::nullopt : std::optional<std::string>(value);
    }
    else if (name == "grpc-timeout" && !DecodeGrpcTimeout(value))
    {
        m_timeout = value;
    }
    else if (name == ":method" && value != "POST")
    {
        m_method = value;
    }
    else if (name == "grpc-encoding" && !value.empty() && value != "identity")
    {
        m_encoding = value;
    }
}

std::optional<GrpcRequestCheck::Refusal>
GrpcRequestCheck::GetRefusal() const
{
    if (m_contentType)
    {
        return Refusal{"415",
                       {GrpcCode::INVALID_ARGUMENT,
                        "invalid gRPC request content-type \"" + *m_contentType + '"'}};
    }
    if (m_timeout)
    {
        return Refusal{"400", {GrpcCode::INTERNAL, "malformed grpc-timeout: " + *m_timeout}};
    }
    if (m_method)
    {
        return Refusal{
            "405",
            {GrpcCode::INTERNAL,
             "Received a HEADERS frame with :method \"" + *m_method + "\" which should be POST"}};
    }
    if (m_encoding)
    {
        return Refusal{
            "200",
            {GrpcCode::UNIMPLEMENTED,
             "grpc: Decompressor is not installed for grpc-encoding \"" + *m_encoding + '"'}};
    }
    return std::nullopt;
}

} // namespace iotledger
} // namespace ns3
