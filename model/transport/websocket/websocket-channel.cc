/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "websocket-channel.h"

#include "ns3/class-log.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(WebSocketChannel);

WebSocketChannel::WebSocketChannel(Ptr<MessageChannel> below,
                                   std::shared_ptr<const Settings> settings,
                                   std::shared_ptr<const MessageFraming> framing,
                                   std::optional<Fingerprint> keys)
    : LayeredChannel(below),
      m_settings(std::move(settings)),
      m_keys(keys),
      m_reader(!keys),
      m_assembler(std::move(framing))
{
    if (m_keys)
    {
        m_below->SetConnectedCallback(
            [this] { m_below->Send(m_settings->handshake.MakeRequest(GetNonce())); });
    }
    m_below->SetReceivedCallback([this](const SharedBytes& bytes) { Receive(bytes); });
    m_below->SetDrainedCallback([this] { HandleDrained(); });
    m_below->SetClosedCallback([this](CloseReason reason) { End(reason); });
}

void
WebSocketChannel::Send(const SharedBytes& message)
{
    if (message.IsEmpty() || m_closesWhenOpen)
    {
        return;
    }
    if (m_state == State::OPEN)
    {
        SendFrame({WebSocketFrame::Opcode::BINARY, message});
    }
    else if (m_state == State::PLAIN)
    {
        m_below->Send(message);
    }
    else if (m_state == State::UPGRADING)
    {
        m_waiting.push_back(message);
    }
}

uint64_t
WebSocketChannel::GetBacklog() const
{
    uint64_t backlog = LayeredChannel::GetBacklog();
    for (const auto& message : m_waiting)
    {
        backlog += message.GetSize();
    }
    return backlog;
}

void
WebSocketChannel::Close()
{
    if (m_state == State::OPEN)
    {
        SendClose(WebSocketFrame::MakeClose(WebSocketStatus::NORMAL_CLOSURE));
    }
    else if (m_state == State::PLAIN)
    {
        m_below->Close();
    }
    else if (m_state == State::UPGRADING && !m_waiting.empty())
    {
        m_closesWhenOpen = true;
    }
    else if (m_state == State::UPGRADING)
    {
        m_state = State::CLOSING;
        m_below->Close();
    }
}

void
WebSocketChannel::Abort()
{
    if (std::exchange(m_state, State::ENDED) != State::ENDED)
    {
        m_waiting.clear();
        m_below->Abort();
    }
}

Time
WebSocketChannel::GetLastReceived() const
{
    const Time last = LayeredChannel::GetLastReceived();
    return last == m_lastControl ? m_lastData : last;
}

std::string
WebSocketChannel::GetNonce() const
{
    const auto bytes = m_keys.value_or(Fingerprint()).Take(WebSocketHandshake::NONCE_SIZE);
    return {bytes.begin(), bytes.end()};
}

void
WebSocketChannel::Receive(const SharedBytes& bytes)
{
    const Ptr<WebSocketChannel> alive(this); // a callback may let go of the last reference
    if (m_state == State::UPGRADING && m_settings->allowsPlain && m_handshake.empty() &&
        !bytes.IsEmpty() && bytes[0] != 'G')
    {
        m_state = State::PLAIN;
        Open();
    }
    if (m_state != State::PLAIN)
    {
        ReadFrames(m_state == State::UPGRADING ? ReadHandshake(bytes) : bytes);
    }
    else if (m_received)
    {
        m_received(bytes);
    }
}

SharedBytes
WebSocketChannel::ReadHandshake(const SharedBytes& bytes)
{
    constexpr std::string_view END = "\r\n\r\n";
    const std::size_t before = m_handshake.size();
    m_handshake += bytes.Slice(0, WebSocketHandshake::LONGEST_MESSAGE + 1 - before).ToString();
    const auto end = m_handshake.find(END, before - std::min(before, END.size()));
    if (end != std::string::npos)
    {
        m_handshake.resize(end + END.size());
    }
    else if (m_handshake.size() <= WebSocketHandshake::LONGEST_MESSAGE)
    {
        return {};
    }
    const std::string message = std::exchange(m_handshake, {});
    if (!Upgrade(message))
    {
        m_state = State::CLOSING;
        m_below->Close();
        End(CloseReason::REFUSED);
        return {};
    }
    m_state = State::OPEN;
    m_lastData = m_below->GetLastReceived();
    Open();
    return bytes.Slice(message.size() - before);
}

bool
WebSocketChannel::Upgrade(const std::string& message)
{
    if (m_keys)
    {
        return m_settings->handshake.IsAccepted(message, GetNonce());
    }
    const auto answer = m_settings->handshake.Respond(message);
    m_below->Send(answer.response);
    if (!answer.refusal.empty() && m_settings->refused)
    {
        m_settings->refused(answer.refusal);
    }
    return answer.refusal.empty();
}

/// Does what has waited for the upgrade.
void
WebSocketChannel::Open()
{
    IOT_LOG_INFO(WebSocketChannel, "completed the opening handshake");
    const bool closes = std::exchange(m_closesWhenOpen, false);
    const auto waiting = std::exchange(m_waiting, {});
    for (const auto& message : waiting)
    {
        Send(message);
    }
    if (closes)
    {
        Close();
    }
    if (m_keys && m_connected && !closes)
    {
        m_connected();
    }
    if (!waiting.empty() && GetBacklog() == 0)
    {
        HandleDrained();
    }
}

void
WebSocketChannel::ReadFrames(SharedBytes input)
{
    while (m_state == State::OPEN)
    {
        const auto frame = m_reader.Next(input);
        if (!frame)
        {
            break;
        }
        if (frame->opcode != WebSocketFrame::Opcode::BINARY)
        {
            HandleControl(*frame);
            continue;
        }
        m_lastData = m_below->GetLastReceived();
        m_assembler.Add(frame->payload);
        HandOver(m_assembler, [this] { return m_state != State::OPEN; });
    }
    if (const auto& violation = m_reader.GetViolation(); violation && m_state == State::OPEN)
    {
        SendClose(WebSocketFrame::MakeClose(violation->status, violation->reason));
        End(CloseReason::MALFORMED);
    }
}

void
WebSocketChannel::HandleControl(const WebSocketFrame& frame)
{
    using Opcode = WebSocketFrame::Opcode;
    m_lastControl = m_below->GetLastReceived();
    if (frame.opcode == Opcode::CLOSE)
    {
        SendClose({Opcode::CLOSE, frame.payload.Slice(0, sizeof(WebSocketStatus))});
    }
    else if (frame.opcode == Opcode::PING && m_below->GetBacklog() > 0)
    {
        // RFC 6455, section 5.5.3: only the latest ping needs an answer. So pongs do not pile up
        // for a peer that does not read.
        m_ping = frame.payload;
    }
    else if (frame.opcode == Opcode::PING)
    {
        m_ping.reset();
        SendFrame({Opcode::PONG, frame.payload});
    }
}

void
WebSocketChannel::HandleDrained()
{
    const Ptr<WebSocketChannel> alive(this);
    if (const auto ping = std::exchange(m_ping, std::nullopt); ping && m_state == State::OPEN)
    {
        SendFrame({WebSocketFrame::Opcode::PONG, *ping});
    }
    if ((m_state == State::OPEN || m_state == State::PLAIN) && m_drained)
    {
        m_drained();
    }
}

void
WebSocketChannel::SendFrame(const WebSocketFrame& frame)
{
    m_below->Send(frame.Encode(m_keys ? std::optional(static_cast<uint32_t>(m_keys->Add(1).Get()))
                                      : std::nullopt));
}

void
WebSocketChannel::SendClose(const WebSocketFrame& frame)
{
    m_state = State::CLOSING;
    SendFrame(frame);
    m_below->Close();
}

void
WebSocketChannel::End(CloseReason reason)
{
    IOT_LOG_INFO(WebSocketChannel, "ended: " << Describe(reason));
    const Ptr<WebSocketChannel> alive(this);
    m_waiting.clear();
    const auto closed = std::exchange(m_closed, nullptr);
    if (std::exchange(m_state, State::ENDED) != State::ENDED && closed)
    {
        closed(reason);
    }
}

} // namespace iotledger
} // namespace ns3
