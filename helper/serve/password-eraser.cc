/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "password-eraser.h"

#include "ns3/websocket-frame.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <optional>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Follows the packets of an MQTT stream. Source: MQTT 5.0, sections 2.1 and 3.1.
class ConnectEraser : public PasswordEraser
{
  public:
    void Erase(std::string& bytes) override
    {
        for (char& byte : bytes)
        {
            if (m_left == 0)
            {
                ReadHeader(byte);
                continue;
            }
            --m_left;
            if (m_isConnect && m_body.size() >= m_kept)
            {
                m_kept = MeasureKept();
            }
            if (m_isConnect && m_body.size() >= m_kept)
            {
                byte = '*';
            }
            else if (m_isConnect)
            {
                m_body += byte;
                m_isConnect = m_body.size() < LONGEST_CONNECT;
            }
        }
    }

  private:
    /// [B] five strings of 64 KiB, and more than as much again for properties
    static constexpr std::size_t LONGEST_CONNECT = 1 << 20;

    void ReadHeader(char byte)
    {
        constexpr uint8_t CONNECT = 1;
        constexpr std::size_t LONGEST_HEADER = 5; // [B]
        m_header += byte;
        if (m_header.size() > 1 && ((byte & 0x80) == 0 || m_header.size() == LONGEST_HEADER))
        {
            std::size_t at = 1;
            m_left = ReadVariableInteger(m_header, at);
            m_isConnect = static_cast<uint8_t>(m_header.front()) >> 4 == CONNECT;
            m_header.clear();
            m_body.clear();
            m_kept = 0;
        }
    }

    static uint8_t GetByte(const std::string& bytes, std::size_t at)
    {
        return at < bytes.size() ? bytes[at] : 0;
    }

    static std::size_t ReadVariableInteger(const std::string& bytes, std::size_t& at)
    {
        std::size_t value = 0;
        for (unsigned shift = 0; shift < 28; shift += 7)
        {
            const uint8_t byte = GetByte(bytes, at++);
            value |= std::size_t{byte & 0x7fU} << shift;
            if (byte < 0x80)
            {
                break;
            }
        }
        return value;
    }

    /// @return the bytes before the password, or a lower bound that is above those that have come.
    std::size_t MeasureKept() const
    {
        constexpr uint8_t WILL = 0x04;
        constexpr uint8_t USER_NAME = 0x80;
        std::size_t at = 0;
        const auto skipString = [&] {
            at += 2 + GetByte(m_body, at) * 256 + GetByte(m_body, at + 1);
        };
        skipString(); // the protocol's name
        const bool hasProperties = (GetByte(m_body, at) & 0x7f) == 5;
        const uint8_t flags = GetByte(m_body, at + 1);
        at += 4; // with the keep-alive
        const auto skipProperties = [&] {
            const auto size = hasProperties ? ReadVariableInteger(m_body, at) : 0;
            at += size;
        };
        skipProperties();
        skipString(); // the client identifier
        if (flags & WILL)
        {
            skipProperties();
            skipString();
            skipString();
        }
        if (flags & USER_NAME)
        {
            skipString();
        }
        return at + 2; // with the password's length
    }

    std::string m_header;    //!< what has come of the next packet's fixed header
    std::size_t m_left{0};   //!< [B] of the current packet
    bool m_isConnect{false}; //!< whether that is a CONNECT
    std::string m_body;      //!< of a CONNECT, up to its password
    std::size_t m_kept{0};   //!< [B] what MeasureKept has last returned
};

/// Source: RFC 7617 (Basic), RFC 6750 (Bearer), RFC 6265 (Cookie); Fabric CA v1.5.9,
/// api/client.go (RegistrationRequest).
class HttpEraser : public PasswordEraser
{
  public:
    void Erase(std::string& bytes) override
    {
        std::ranges::transform(bytes, bytes.begin(), [this](char byte) { return Pass(byte); });
    }

  private:
    enum class Place
    {
        ELSEWHERE,
        BASIC_USER, //!< in Base64, up to the colon
        CREDENTIAL, //!< up to the end of the line
        SECRET,     //!< in a string of JSON
        ESCAPE,     //!< behind a backslash in it
    };

    char Pass(char byte)
    {
        const bool endsLine = byte == '\r' || byte == '\n';
        switch (m_place)
        {
        case Place::ELSEWHERE:
            Search(byte);
            return byte;
        case Place::BASIC_USER:
            m_place = endsLine ? Place::ELSEWHERE : Decode(byte) ? Place::CREDENTIAL : m_place;
            return byte;
        case Place::CREDENTIAL:
            m_place = endsLine ? Place::ELSEWHERE : m_place;
            return endsLine || byte == '=' || byte == ' ' ? byte : 'A';
        case Place::SECRET:
            m_place = byte == '"' ? Place::ELSEWHERE : byte == '\\' ? Place::ESCAPE : m_place;
            return m_place != Place::SECRET || endsLine ? byte : 'a';
        case Place::ESCAPE: // it still stands for one byte; the digits of \u become `a`
            m_place = Place::SECRET;
            return byte == 'u' ? byte : '/';
        }
        return byte;
    }

    void Search(char byte)
    {
        constexpr std::size_t LONGEST_MARK = 24; // [B]
        if (byte == ' ' || byte == '\t')
        {
            return;
        }
        m_recent += static_cast<char>(std::tolower(static_cast<unsigned char>(byte)));
        m_recent.erase(0, m_recent.size() - std::min(m_recent.size(), LONGEST_MARK));
        if (m_recent.ends_with("authorization:basic"))
        {
            m_place = Place::BASIC_USER;
            m_bitCount = 0;
        }
        else if (m_recent.ends_with("authorization:bearer") || m_recent.ends_with("\ncookie:"))
        {
            m_place = Place::CREDENTIAL;
        }
        else if (m_recent.ends_with(R"("secret":")"))
        {
            m_place = Place::SECRET;
        }
        if (m_place != Place::ELSEWHERE)
        {
            m_recent = "\n"; // the next field may follow at once
        }
    }

    /// @return whether this digit of Base64 completes a colon.
    bool Decode(char digit)
    {
        constexpr std::string_view DIGITS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
        const auto value = DIGITS.find(digit);
        if (value == std::string_view::npos)
        {
            return false;
        }
        m_bits = m_bits << 6 | static_cast<uint32_t>(value);
        m_bitCount += 6;
        if (m_bitCount < 8)
        {
            return false;
        }
        m_bitCount -= 8;
        return (m_bits >> m_bitCount & 0xff) == ':';
    }

    Place m_place{Place::ELSEWHERE};
    std::string m_recent; //!< the last bytes, in lower case and without blanks
    uint32_t m_bits{0};
    unsigned m_bitCount{0}; //!< of m_bits that are not decoded yet
};

/// A broker's port takes MQTT as it is, and inside WebSocket.
class BrokerPortEraser : public PasswordEraser
{
  public:
    void Erase(std::string& bytes) override
    {
        if (!m_isWebSocket && !bytes.empty())
        {
            m_isWebSocket = std::isupper(static_cast<unsigned char>(bytes.front())) != 0; // GET
        }
        if (m_isWebSocket != true)
        {
            m_mqtt.Erase(bytes);
            return;
        }
        std::size_t size = 0; // [B] of the handshake
        for (; size < bytes.size() && m_lineEnds < 2; ++size)
        {
            m_lineEnds = bytes[size] == '\n'   ? m_lineEnds + 1
                         : bytes[size] == '\r' ? m_lineEnds
                                               : 0;
        }
        auto handshake = bytes.substr(0, size);
        m_handshake.Erase(handshake);
        bytes.replace(0, size, handshake);
        SharedBytes rest(std::string_view(bytes).substr(size));
        while (const auto frame = m_frames.Next(rest))
        {
            if (frame->opcode == WebSocketFrame::Opcode::BINARY)
            {
                EraseMasked(frame->payload.ToString(), bytes, bytes.size() - rest.GetSize());
            }
        }
    }

  private:
    /// @param end of the masked @p payload in @p bytes
    void EraseMasked(const std::string& payload, std::string& bytes, std::size_t end)
    {
        auto erased = payload;
        m_mqtt.Erase(erased);
        for (std::size_t i = 0; i < payload.size(); ++i)
        {
            char& byte = bytes[end - payload.size() + i];
            byte = static_cast<char>(byte ^ payload[i] ^ erased[i]);
        }
    }

    std::optional<bool> m_isWebSocket; //!< the first byte tells
    unsigned m_lineEnds{0};            //!< in a row; the second one ends the handshake
    HttpEraser m_handshake;
    WebSocketReader m_frames{true};
    ConnectEraser m_mqtt;
};

/// Leaves a stream alone that begins as TLS does, since its ciphertext may look like anything.
template <typename Eraser>
class PlaintextEraser : public PasswordEraser
{
  public:
    void Erase(std::string& bytes) override
    {
        constexpr char HANDSHAKE = 22; // RFC 8446, section 5.1
        if (!m_isTls && !bytes.empty())
        {
            m_isTls = bytes.front() == HANDSHAKE;
        }
        if (m_isTls == false)
        {
            m_eraser.Erase(bytes);
        }
    }

  private:
    std::optional<bool> m_isTls;
    Eraser m_eraser;
};

} // namespace

std::unique_ptr<PasswordEraser>
PasswordEraser::Make(const std::string& protocol)
{
    if (protocol == "mqtt")
    {
        return std::make_unique<PlaintextEraser<BrokerPortEraser>>();
    }
    return protocol == "ca" ? std::make_unique<PlaintextEraser<HttpEraser>>() : nullptr;
}

} // namespace iotledger
} // namespace ns3
