/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "guest-http-channel.h"

#include "ns3/http-message.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// What a stream begins with.
struct FirstRequest
{
    MessageFraming::Verdict verdict;
    std::size_t size{0}; //!< [B] in the stream
    SharedBytes request{};
};

/// @param head the request's start line and fields, without Transfer-Encoding and the empty line
/// @param next where its first chunk begins in @p stream
FirstRequest
JoinChunks(const std::string& head, std::string_view stream, std::size_t next)
{
    using Verdict = MessageFraming::Verdict;
    std::string body;
    for (uint32_t size = 1; size > 0;)
    {
        const auto end = stream.find("\r\n", next);
        if (end == std::string_view::npos)
        {
            return {Verdict::INCOMPLETE};
        }
        if (std::from_chars(&stream[next], &stream[end], size, 16).ec != std::errc())
        {
            return {Verdict::MALFORMED};
        }
        next = end + 2 + size + 2;
        if (next > stream.size())
        {
            return {Verdict::INCOMPLETE};
        }
        if (stream.substr(next - 2, 2) != "\r\n")
        {
            return {Verdict::MALFORMED};
        }
        body += stream.substr(end + 2, size);
    }
    const auto length = "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n";
    return {Verdict::KNOWN, next, SharedBytes(head + length + body)};
}

FirstRequest
FindFirstRequest(const std::string& stream)
{
    using Verdict = MessageFraming::Verdict;
    const auto end = stream.find("\r\n\r\n");
    if (end == std::string::npos)
    {
        return {Verdict::INCOMPLETE};
    }
    auto head = stream.substr(0, end + 2);
    auto lower = head;
    std::transform(lower.begin(), lower.end(), lower.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    constexpr std::string_view CHUNKED = "\r\ntransfer-encoding: chunked";
    if (const auto field = lower.find(CHUNKED); field != std::string::npos)
    {
        return JoinChunks(head.erase(field, CHUNKED.size()), stream, end + 4);
    }
    const auto extent =
        HttpFraming().Measure(reinterpret_cast<const uint8_t*>(stream.data()), stream.size());
    if (extent.verdict != Verdict::KNOWN || extent.size > stream.size())
    {
        return {extent.verdict == Verdict::KNOWN ? Verdict::INCOMPLETE : extent.verdict};
    }
    return {Verdict::KNOWN, extent.size, SharedBytes(stream.substr(0, extent.size))};
}

} // namespace

GuestHttpChannel::GuestHttpChannel(Ptr<MessageChannel> below)
    : LayeredChannel(below)
{
    m_below->SetReceivedCallback([this](const SharedBytes& bytes) { Receive(bytes); });
    m_below->SetClosedCallback([this](CloseReason reason) { End(reason); });
}

void
GuestHttpChannel::Receive(const SharedBytes& bytes)
{
    using Verdict = MessageFraming::Verdict;
    const Ptr<GuestHttpChannel> alive(this);
    m_unread += bytes.ToString();
    auto first = FindFirstRequest(m_unread);
    for (; first.verdict == Verdict::KNOWN && first.size <= LARGEST_REQUEST;
         first = FindFirstRequest(m_unread))
    {
        m_unread.erase(0, first.size);
        if (m_received)
        {
            m_received(first.request);
        }
    }
    if (first.verdict == Verdict::MALFORMED || m_unread.size() > LARGEST_REQUEST)
    {
        Abort();
        End(CloseReason::MALFORMED);
    }
}

void
GuestHttpChannel::End(CloseReason reason)
{
    const Ptr<GuestHttpChannel> alive(this);
    if (const auto closed = std::exchange(m_closed, nullptr))
    {
        closed(reason);
    }
}

} // namespace iotledger
} // namespace ns3
