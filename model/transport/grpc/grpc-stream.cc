/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "grpc-stream.h"

#include "grpc-connection.h"

#include "ns3/cause-observer.h"
#include "ns3/grpc-client.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::array<const char*, 17> NAMES{"OK",
                                            "CANCELLED",
                                            "UNKNOWN",
                                            "INVALID_ARGUMENT",
                                            "DEADLINE_EXCEEDED",
                                            "NOT_FOUND",
                                            "ALREADY_EXISTS",
                                            "PERMISSION_DENIED",
                                            "RESOURCE_EXHAUSTED",
                                            "FAILED_PRECONDITION",
                                            "ABORTED",
                                            "OUT_OF_RANGE",
                                            "UNIMPLEMENTED",
                                            "INTERNAL",
                                            "UNAVAILABLE",
                                            "DATA_LOSS",
                                            "UNAUTHENTICATED"};

} // namespace

GrpcStream::GrpcStream(std::string method, Time timeout)
    : m_method(std::move(method)),
      m_timeout(timeout)
{
}

GrpcStream::~GrpcStream()
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Close(this);
        causes->Close(&m_reader);
    }
}

void
GrpcStream::Send(const SharedBytes& message)
{
    if (m_hasEnded || m_closesSend)
    {
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Write(this, message.GetSize());
        causes->Hold({this});
    }
    m_outgoing.push_back(message);
    m_backlog += GRPC_MESSAGE_PREFIX + message.GetSize();
    if (m_connection)
    {
        m_connection->HandleQueued(*this);
    }
}

void
GrpcStream::CloseSend()
{
    if (!m_hasEnded && !std::exchange(m_closesSend, true) && m_connection)
    {
        m_connection->HandleQueued(*this);
    }
}

void
GrpcStream::End(const GrpcStatus& status)
{
    if (m_hasEnded)
    {
        return;
    }
    m_status = status;
    m_closesSend = true;
    auto* const connection = m_connection;
    DropCallbacks();
    if (connection)
    {
        connection->HandleEnded(*this);
    }
}

void
GrpcStream::SetMessageCallback(MessageCallback callback)
{
    m_onMessage = std::move(callback);
}

void
GrpcStream::SetEndedCallback(EndedCallback callback)
{
    m_onEnded = std::move(callback);
}

void
GrpcStream::SetCloseSendCallback(std::function<void()> callback)
{
    m_onCloseSend = std::move(callback);
}

void
GrpcStream::SetReading(bool isReading)
{
    m_isReading = isReading;
    if (!isReading || m_isDelivering || m_hasEnded)
    {
        return;
    }
    Ptr<GrpcStream> alive(this);
    if (m_connection)
    {
        m_connection->HandleReading(*this);
        return;
    }
    Deliver();
    if (m_isReading && m_deferredStatus)
    {
        Finish(*m_deferredStatus);
    }
}

const std::string&
GrpcStream::GetMethod() const
{
    return m_method;
}

Time
GrpcStream::GetTimeout() const
{
    return m_timeout;
}

uint64_t
GrpcStream::GetBacklog() const
{
    return m_backlog;
}

bool
GrpcStream::HasEnded() const
{
    return m_hasEnded;
}

const MessageChannel*
GrpcStream::GetChannel() const
{
    return m_connection ? m_connection->GetChannel() : nullptr;
}

void
GrpcStream::Finish(const GrpcStatus& status)
{
    if (m_hasEnded)
    {
        return;
    }
    if (!m_isReading && !m_isDispatched)
    {
        m_deferredStatus =
            m_deferredStatus.value_or(status); // the first counts: HTTP/2 then closes the stream
        m_connection = nullptr;
        ForgetDeadline();
        return;
    }
    if (auto* causes = CauseObserver::Get(); causes && status.IsOk())
    {
        causes->Rejoin({&m_reader}, {&m_reader}, "wait for the gRPC status");
    }
    Ptr<GrpcStream> alive(this);
    const auto ended = std::exchange(m_onEnded, nullptr);
    DropCallbacks();
    if (ended)
    {
        ended(status);
    }
}

void
GrpcStream::DropCallbacks()
{
    Ptr<GrpcStream> alive(this); // a callback may hold the last reference
    m_hasEnded = true;
    m_connection = nullptr;
    ForgetDeadline();
    // The callbacks are destroyed last, because what they own may call this object once more.
    const auto message = std::exchange(m_onMessage, nullptr);
    const auto ended = std::exchange(m_onEnded, nullptr);
    const auto closeSend = std::exchange(m_onCloseSend, nullptr);
}

void
GrpcStream::ForgetDeadline()
{
    if (auto* const watch = std::exchange(m_deadlineWatch, nullptr))
    {
        watch->ForgetDeadline(*this);
    }
}

void
GrpcStream::Deliver()
{
    m_isDelivering = true;
    while (m_isReading && !m_hasEnded)
    {
        const auto message = m_reader.Next();
        if (!message)
        {
            break;
        }
        auto* const causes = CauseObserver::Get();
        const uint32_t before = causes ? causes->GetCause() : 0;
        if (causes)
        {
            causes->Unpack(&m_reader,
                           CauseObserver::Key::Of(message->ToString(), 0, m_id),
                           GRPC_MESSAGE_PREFIX + message->GetSize(),
                           m_method.substr(m_method.rfind('/') + 1) +
                               (m_isDispatched ? " request" : " response"));
            causes->Hold({&m_reader});
        }
        // The callback is moved out while it runs: it may end the call, which drops the callbacks.
        if (auto callback = std::exchange(m_onMessage, nullptr))
        {
            callback(*message);
            if (!m_hasEnded && !m_onMessage)
            {
                m_onMessage = std::move(callback);
            }
        }
        if (causes)
        {
            causes->SetCause(before);
        }
    }
    m_isDelivering = false;
}

void
GrpcStream::TakeOutgoing(FrameBatch& out, std::size_t size)
{
    m_backlog -= size;
    while (size > 0)
    {
        const auto& message = m_outgoing.front();
        const uint64_t length = message.GetSize();
        if (m_takenOfFirst < GRPC_MESSAGE_PREFIX)
        {
            const std::array<uint8_t, GRPC_MESSAGE_PREFIX> prefix{0,
                                                                  uint8_t(length >> 24),
                                                                  uint8_t(length >> 16),
                                                                  uint8_t(length >> 8),
                                                                  uint8_t(length)};
            const auto part = std::min<uint64_t>(size, prefix.size() - m_takenOfFirst);
            out.Copy(prefix.data() + m_takenOfFirst, part);
            m_takenOfFirst += part;
            size -= part;
        }
        const auto offset =
            m_takenOfFirst - std::min<uint64_t>(m_takenOfFirst, GRPC_MESSAGE_PREFIX);
        const auto part = std::min<uint64_t>(size, length - offset);
        constexpr uint64_t LONGEST_COPIED = 16384; // [B] one frame; only speed depends on it
        if (length > LONGEST_COPIED)
        {
            out.Share(message.Slice(offset, part));
        }
        else
        {
            out.Copy(message.Slice(offset, part));
        }
        m_takenOfFirst += part;
        size -= part;
        if (m_takenOfFirst == GRPC_MESSAGE_PREFIX + length)
        {
            if (auto* causes = CauseObserver::Get())
            {
                causes->Pack(this, CauseObserver::Key::Of(message.ToString(), 0, m_id));
            }
            m_outgoing.pop_front();
            m_takenOfFirst = 0;
        }
    }
}

const char*
GetGrpcCodeName(GrpcCode code)
{
    return NAMES.at(static_cast<std::size_t>(code));
}

std::optional<GrpcCode>
ParseGrpcCode(std::string_view text)
{
    uint32_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size())
    {
        return std::nullopt;
    }
    return number < NAMES.size() ? static_cast<GrpcCode>(number) : GrpcCode::UNKNOWN;
}

} // namespace iotledger
} // namespace ns3
