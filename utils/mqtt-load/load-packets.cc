/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "load-packets.h"

#include <stdexcept>

namespace mqttload
{

namespace
{

// The digits of the Remaining Length (2.2.3).
constexpr std::size_t DIGIT_BITS = 7;
constexpr std::size_t MOST_DIGITS = 4;
constexpr std::size_t CONTINUATION = 0x80;

} // namespace

std::string
EncodeInteger(uint32_t value, std::size_t bytes)
{
    std::string encoded;
    for (std::size_t place = bytes; place > 0; --place)
    {
        encoded += static_cast<char>(value >> (8 * (place - 1)));
    }
    return encoded;
}

uint32_t
DecodeInteger(std::string_view bytes)
{
    uint32_t value = 0;
    for (const char byte : bytes)
    {
        value = value << 8 | static_cast<uint8_t>(byte);
    }
    return value;
}

std::string
EncodeString(const std::string& text)
{
    return EncodeInteger(text.size(), 2) + text;
}

std::string
EncodeFixedHeader(uint8_t first, std::size_t remaining)
{
    std::string header(1, static_cast<char>(first));
    for (; remaining >= CONTINUATION; remaining >>= DIGIT_BITS)
    {
        header += static_cast<char>(remaining | CONTINUATION);
    }
    return header + static_cast<char>(remaining);
}

bool
PacketScanner::Scan(std::string_view& stream)
{
    while (!m_hasLength && !stream.empty())
    {
        const std::size_t byte = static_cast<uint8_t>(stream.front());
        if (m_header.size() > MOST_DIGITS)
        {
            throw std::runtime_error("the broker sent a malformed packet");
        }
        if (!m_header.empty())
        {
            m_length |= (byte & ~CONTINUATION) << (DIGIT_BITS * (m_header.size() - 1));
            m_hasLength = byte < CONTINUATION;
        }
        m_header += stream.front();
        stream.remove_prefix(1);
    }
    const auto part = stream.substr(0, m_length - m_scanned);
    m_body += part.substr(0, KEPT - m_body.size());
    m_scanned += part.size();
    stream.remove_prefix(part.size());
    return m_hasLength && m_scanned == m_length;
}

uint8_t
PacketScanner::GetFirstByte() const
{
    return static_cast<uint8_t>(m_header.front());
}

std::string_view
PacketScanner::GetBody() const
{
    return m_body;
}

std::size_t
PacketScanner::GetSize() const
{
    return m_header.size() + m_length;
}

void
PacketScanner::Clear()
{
    m_header.clear();
    m_body.clear();
    m_hasLength = false;
    m_length = 0;
    m_scanned = 0;
}

} // namespace mqttload
