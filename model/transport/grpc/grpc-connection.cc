/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "grpc-connection.h"

#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/pem-encoding.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t MAX_PING_STRIKES = 2; //!< grpc-go v1.70, http2_server.go, maxPingStrikes

std::string
Describe(MessageChannel::CloseReason reason)
{
    return reason == MessageChannel::CloseReason::CLOSED
               ? "transport is closing"
               : std::string("connection error: ") + MessageChannel::Describe(reason);
}

/// gRPC, doc/http-grpc-status-mapping.md.
GrpcCode
MapHttpStatus(std::string_view status)
{
    static const std::map<std::string_view, GrpcCode> CODES{{"400", GrpcCode::INTERNAL},
                                                            {"401", GrpcCode::UNAUTHENTICATED},
                                                            {"403", GrpcCode::PERMISSION_DENIED},
                                                            {"404", GrpcCode::UNIMPLEMENTED},
                                                            {"429", GrpcCode::UNAVAILABLE},
                                                            {"502", GrpcCode::UNAVAILABLE},
                                                            {"503", GrpcCode::UNAVAILABLE},
                                                            {"504", GrpcCode::UNAVAILABLE}};
    const auto found = CODES.find(status);
    return found == CODES.end() ? GrpcCode::UNKNOWN : found->second;
}

/// gRPC, doc/PROTOCOL-HTTP2.md, "HTTP2 Transport Mapping", Errors.
GrpcCode
MapErrorCode(uint32_t errorCode)
{
    switch (errorCode)
    {
    case NGHTTP2_REFUSED_STREAM:
        return GrpcCode::UNAVAILABLE;
    case NGHTTP2_CANCEL:
        return GrpcCode::CANCELLED;
    case NGHTTP2_FLOW_CONTROL_ERROR: // grpc-go v1.31, http_util.go, http2ErrConvTab
    case NGHTTP2_ENHANCE_YOUR_CALM:
        return GrpcCode::RESOURCE_EXHAUSTED;
    case NGHTTP2_INADEQUATE_SECURITY:
        return GrpcCode::PERMISSION_DENIED;
    default:
        return GrpcCode::INTERNAL;
    }
}

GrpcStatus
DescribeFault(const GrpcMessageReader& reader, uint32_t limit)
{
    if (reader.GetFault() == GrpcMessageReader::Fault::COMPRESSED)
    {
        return {GrpcCode::INTERNAL, "grpc: compressed flag set with identity or empty encoding"};
    }
    return {GrpcCode::RESOURCE_EXHAUSTED,
            Format("grpc: received message larger than max ({} vs. {})",
                   reader.GetClaimedSize(),
                   limit)};
}

} // namespace

GrpcConnection::GrpcConnection(bool isServer, const GrpcSettings& settings, Owner owner)
    : m_isServer(isServer),
      m_settings(settings),
      m_owner(std::move(owner)),
      m_session({isServer, settings.window, isServer ? settings.maxStreams : 0}, *this),
      m_window(settings.window),
      m_estimator(settings.window),
      m_streamWindow(settings.window)
{
}

GrpcConnection::~GrpcConnection()
{
    Close();
}

void
GrpcConnection::Open(Ptr<MessageChannel> channel)
{
    m_channel = std::move(channel);
    m_channel->SetReceivedCallback([this](const SharedBytes& bytes) { HandleReceived(bytes); });
    m_channel->SetClosedCallback(
        [this](MessageChannel::CloseReason reason) { HandleClosed(reason); });
    m_channel->SetDrainedCallback([this] { HandleDrained(); });
    m_channel->SetConnectedCallback([this] { FlushSoon(); });
    m_lastReceived = GetNow();
    if (m_isServer)
    {
        FlushSoon();
    }
    if (m_settings.connectTimeout.IsStrictlyPositive())
    {
        m_deadline = Simulator::Schedule(m_settings.connectTimeout,
                                         [this] { Break("connection error: i/o timeout"); });
    }
    if (m_settings.keepaliveTime.IsStrictlyPositive())
    {
        m_keepalive =
            Simulator::Schedule(m_settings.keepaliveTime, &GrpcConnection::CheckKeepalive, this);
    }
}

void
GrpcConnection::Start(Ptr<GrpcStream> stream,
                      const std::string& scheme,
                      const std::string& authority,
                      const std::string& userAgent)
{
    std::vector<Http2Header> headers{{":method", "POST"},
                                     {":scheme", scheme},
                                     {":path", stream->m_method},
                                     {":authority", authority},
                                     {"content-type", "application/grpc"},
                                     {"user-agent", userAgent},
                                     {"te", "trailers"}};
    std::string timeout;
    if (stream->m_timeout.IsStrictlyPositive())
    {
        timeout = EncodeGrpcTimeout(stream->m_timeout);
        headers.push_back({"grpc-timeout", timeout});
    }
    const int32_t id = m_session.SubmitRequest(headers);
    if (id < 0)
    {
        const std::string reason = "connection error: out of streams"; // after 2^30 calls
        Break(reason);
        stream->Finish({GrpcCode::UNAVAILABLE, reason});
        return;
    }
    Attach(stream, id);
    FlushSoon();
}

bool
GrpcConnection::IsReady() const
{
    return m_isReady;
}

uint64_t
GrpcConnection::GetBacklog() const
{
    uint64_t bytes = m_channel ? m_channel->GetBacklog() : 0;
    for (const auto& [id, stream] : m_streams)
    {
        bytes += stream->GetBacklog();
    }
    return bytes;
}

void
GrpcConnection::Close()
{
    m_owner = Owner();
    for (const auto& [id, stream] : std::exchange(m_streams, {}))
    {
        stream->DropCallbacks();
    }
    if (const auto channel = Drop())
    {
        // A channel with a backlog would wait for its peer, which may never come back.
        if (channel->GetBacklog() > 0)
        {
            channel->Abort();
        }
        else
        {
            channel->Close();
        }
    }
}

void
GrpcConnection::Break(const std::string& reason)
{
    Ptr<GrpcConnection> alive(this);
    const auto channel = Drop();
    if (!channel)
    {
        return;
    }
    if (channel->GetBacklog() > 0)
    {
        channel->Abort();
    }
    else
    {
        channel->Close(); // behind a GOAWAY, if one was sent
    }
    const auto streams = std::exchange(m_streams, {});
    const auto owner = std::exchange(m_owner, {});
    if (owner.ended)
    {
        owner.ended(reason); // first, because whoever made an ended call may start another one
    }
    for (const auto& [id, stream] : streams)
    {
        stream->Finish({GrpcCode::UNAVAILABLE, reason});
    }
}

const MessageChannel*
GrpcConnection::GetChannel() const
{
    return PeekPointer(m_channel);
}

void
GrpcConnection::HandleQueued(GrpcStream& stream)
{
    if (m_isServer && !stream.m_hasHeaders && stream.m_backlog > 0)
    {
        stream.m_hasHeaders = true;
        m_session.SubmitResponse(stream.m_id,
                                 {{":status", "200"}, {"content-type", "application/grpc"}},
                                 true);
    }
    else if (std::exchange(stream.m_isPaused, false))
    {
        m_session.Resume(stream.m_id);
    }
    FlushSoon();
}

void
GrpcConnection::HandleEnded(GrpcStream& stream)
{
    if (!m_isServer)
    {
        m_session.Reset(stream.m_id, NGHTTP2_CANCEL);
    }
    else if (!stream.m_hasHeaders || stream.m_isPaused)
    {
        SubmitStatus(stream); // otherwise Offer submits it, behind the queued messages
    }
    FlushSoon();
}

void
GrpcConnection::HandleReading(GrpcStream& stream)
{
    Deliver(&stream);
    if (stream.m_isReading && std::exchange(stream.m_isPeerDone, false))
    {
        ClosePeerHalf(&stream);
    }
}

void
GrpcConnection::BeginHeaders(int32_t id)
{
    if (m_isServer && m_channel && m_streams.count(id) == 0)
    {
        Attach(Create<GrpcStream>("", Time()), id);
        m_request = GrpcRequestCheck();
    }
}

void
GrpcConnection::AddHeader(int32_t id, std::string_view name, std::string_view value)
{
    const auto stream = Find(id);
    if (!stream)
    {
        return;
    }
    if (m_isServer)
    {
        ReadRequestHeader(*stream, name, value);
    }
    else
    {
        ReadResponseHeader(*stream, name, value);
    }
}

void
GrpcConnection::EndHeaders(int32_t id, bool endsStream)
{
    const auto stream = Find(id);
    if (!stream)
    {
        return;
    }
    if (m_isServer)
    {
        if (!std::exchange(stream->m_isDispatched, true))
        {
            if (const auto refusal = m_request.GetRefusal())
            {
                stream->m_status = refusal->status;
                SubmitStatus(*stream, refusal->httpStatus);
                stream->Finish(refusal->status);
                return;
            }
            m_owner.accepted(stream);
        }
    }
    else if (stream->m_headerFault)
    {
        Refuse(stream, *stream->m_headerFault);
        return;
    }
    if (endsStream)
    {
        ClosePeerHalf(stream);
    }
}

void
GrpcConnection::AddData(int32_t id, const SharedBytes& data)
{
    m_isWithinData = true;
    if (const auto stream = Find(id))
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->Write(&stream->m_reader, data.GetSize());
        }
        stream->m_reader.Add(data);
    }
}

void
GrpcConnection::EndData(int32_t id, std::size_t size, bool endsStream)
{
    m_isWithinData = false;
    if (!m_channel)
    {
        return;
    }
    CountData(size);
    const auto stream = Find(id);
    if (!stream)
    {
        return;
    }
    if (!endsStream) // nothing more comes on a stream that ends
    {
        WidenWindows(*stream, size);
    }
    Deliver(stream);
    if (endsStream)
    {
        ClosePeerHalf(stream);
    }
}

void
GrpcConnection::CloseStream(int32_t id, uint32_t errorCode)
{
    const auto stream = Find(id);
    m_isWithinData = false;
    m_found = nullptr;
    m_streams.erase(id);
    if (stream)
    {
        const auto code = m_isServer ? GrpcCode::CANCELLED : MapErrorCode(errorCode);
        stream->Finish({code,
                        std::string("stream terminated by RST_STREAM with error code: ") +
                            nghttp2_http2_strerror(errorCode)});
    }
}

void
GrpcConnection::ReceivePing()
{
    const auto previous = std::exchange(m_lastPing, GetNow());
    if (m_session.TakeHasSentPayload())
    {
        m_pingStrikes = 0;
    }
    else if (previous && GetNow() - *previous < m_settings.minPingInterval &&
             m_pingStrikes++ == MAX_PING_STRIKES)
    {
        m_session.GoAway(NGHTTP2_ENHANCE_YOUR_CALM, "too_many_pings");
    }
}

void
GrpcConnection::HandlePingAck(const Http2Ping& ping)
{
    if (ping == BANDWIDTH_PING && m_settings.hasDynamicWindow)
    {
        if (const uint32_t window = m_estimator.Calculate(GetNow()))
        {
            SetWindow(window);
        }
    }
}

void
GrpcConnection::ReceiveSettings()
{
    if (!m_isReady && m_channel)
    {
        m_isReady = true;
        m_deadline.Cancel();
        if (m_owner.ready)
        {
            m_owner.ready();
        }
    }
}

void
GrpcConnection::ReceiveGoAway(uint32_t errorCode)
{
    if (!m_isServer)
    {
        Break(std::string("connection error: GOAWAY, ") + nghttp2_http2_strerror(errorCode));
    }
}

Http2Observer::Supply
GrpcConnection::Offer(int32_t id, std::size_t size)
{
    const auto found = m_streams.find(id);
    if (found == m_streams.end())
    {
        return {0, false, false};
    }
    auto& stream = *found->second;
    const auto part = std::min<uint64_t>(size, stream.m_backlog);
    const bool isLast = stream.m_closesSend && part == stream.m_backlog;
    stream.m_isPaused = part == 0 && !isLast;
    const bool hasTrailers = isLast && m_isServer;
    if (hasTrailers)
    {
        SubmitStatus(stream);
    }
    return {part, isLast, hasTrailers};
}

void
GrpcConnection::Take(int32_t id, FrameBatch& out, std::size_t size)
{
    const auto found = m_streams.find(id);
    NS_ASSERT_MSG(found != m_streams.end(), "stream " << id << " is gone while it sends");
    found->second->TakeOutgoing(out, size);
}

void
GrpcConnection::HandleReceived(const SharedBytes& bytes)
{
    if (m_session.HasSentGoAway())
    {
        return;
    }
    Ptr<GrpcConnection> alive(this);
    m_lastReceived = GetNow();
    m_awaitsAnswer = false;
    m_isReceiving = true;
    const bool goesOn = m_session.Receive(bytes);
    m_isReceiving = false;
    if (!m_channel)
    {
        return; // a callback has closed the connection
    }
    if (!goesOn)
    {
        Break("connection error: protocol error");
        return;
    }
    if (!m_isWithinData) // a frame counts once it is whole
    {
        WidenConnection(); // by what came for calls that had ended
    }
    Flush();
}

void
GrpcConnection::HandleClosed(MessageChannel::CloseReason reason)
{
    Break(Describe(reason));
}

void
GrpcConnection::HandleDrained()
{
    if (std::exchange(m_isStalled, false))
    {
        FlushSoon();
    }
}

void
GrpcConnection::FlushSoon()
{
    if (!m_isReceiving && !m_flush.IsSet() && m_channel)
    {
        m_flush.Set(Time(), [this] { Flush(); });
    }
}

void
GrpcConnection::Flush()
{
    if (std::exchange(m_isFlushing, true))
    {
        return;
    }
    Ptr<GrpcConnection> alive(this);
    m_flush.Cancel();
    bool goesOn = true;
    const auto channel = m_channel;
    while (goesOn && m_channel && channel->GetBacklog() < WRITE_BUFFER)
    {
        FrameBatch batch;
        goesOn = m_session.Pull(batch, WRITE_BUFFER);
        if (batch.GetSize() == 0)
        {
            break;
        }
        channel->Send(batch.Take());
    }
    m_isFlushing = false;
    m_isStalled = channel->GetBacklog() > 0;
    if (!goesOn)
    {
        Break("connection error: protocol error");
    }
    else if (m_channel && m_session.IsOver())
    {
        EndWhenDrained();
    }
}

void
GrpcConnection::EndWhenDrained()
{
    const auto end = [this] {
        Break(m_session.HasSentGoAway() ? "connection error: protocol error"
                                        : "transport is closing");
    };
    if (!m_isStalled)
    {
        end();
    }
    else if (m_session.HasSentGoAway() && m_deadline.IsExpired())
    {
        // grpc-go v1.70, http2_server.go, NewServerTransport, waits as long before it closes.
        m_deadline = Simulator::Schedule(Seconds(1), end);
    }
}

void
GrpcConnection::CheckKeepalive()
{
    if (m_awaitsAnswer)
    {
        Break("connection error: keepalive ping failed to receive ACK within timeout");
        return;
    }
    Time next = m_lastReceived + m_settings.keepaliveTime - GetNow();
    if (!next.IsStrictlyPositive())
    {
        m_awaitsAnswer = true;
        m_session.Ping(KEEPALIVE_PING);
        FlushSoon();
        next = m_settings.keepaliveTimeout;
    }
    m_keepalive = Simulator::Schedule(next, &GrpcConnection::CheckKeepalive, this);
}

Ptr<MessageChannel>
GrpcConnection::Drop()
{
    m_flush.Cancel();
    m_deadline.Cancel();
    m_keepalive.Cancel();
    m_isReady = false;
    m_found = nullptr;
    const auto channel = std::exchange(m_channel, nullptr);
    if (channel)
    {
        channel->SetConnectedCallback(nullptr);
        channel->SetReceivedCallback(nullptr);
        channel->SetClosedCallback(nullptr);
        channel->SetDrainedCallback(nullptr);
    }
    return channel;
}

Ptr<GrpcStream>
GrpcConnection::Find(int32_t id) const
{
    if (!m_found || m_found->m_id != id)
    {
        const auto found = m_streams.find(id);
        m_found = found == m_streams.end() ? nullptr : found->second;
    }
    return m_found && !m_found->m_hasEnded ? m_found : nullptr;
}

void
GrpcConnection::Attach(Ptr<GrpcStream> stream, int32_t id)
{
    stream->m_connection = this;
    stream->m_id = id;
    stream->m_window = GrpcStreamWindow(m_streamWindow);
    stream->m_reader.SetLimit(m_settings.maxReceiveSize);
    m_streams[id] = stream;
}

void
GrpcConnection::ReadResponseHeader(GrpcStream& stream,
                                   std::string_view name,
                                   std::string_view value)
{
    auto& status = stream.m_status;
    if (name == ":status" && value != "200" && value[0] != '1')
    {
        stream.m_headerFault = {MapHttpStatus(value),
                                "unexpected HTTP status code received from server: " +
                                    std::string(value)};
    }
    else if (name == "content-type" && !value.starts_with("application/grpc") &&
             !stream.m_headerFault)
    {
        stream.m_headerFault = {GrpcCode::UNKNOWN,
                                "malformed header: unexpected content-type \"" +
                                    std::string(value) + "\""};
    }
    else if (name == "grpc-status")
    {
        status = status.value_or(GrpcStatus());
        status->code = ParseGrpcCode(value).value_or(GrpcCode::UNKNOWN);
    }
    else if (name == "grpc-message" && status)
    {
        status->message = DecodeGrpcMessage(value);
    }
}

void
GrpcConnection::ReadRequestHeader(GrpcStream& stream, std::string_view name, std::string_view value)
{
    m_request.Add(name, value);
    if (name == ":path")
    {
        stream.m_method = value;
    }
    else if (name == "grpc-timeout")
    {
        stream.m_timeout = DecodeGrpcTimeout(value).value_or(Time());
    }
}

void
GrpcConnection::Deliver(Ptr<GrpcStream> stream)
{
    Ptr<GrpcConnection> alive(this);
    stream->Deliver();
    if (stream->m_hasEnded)
    {
        return;
    }
    if (stream->m_unread > 0)
    {
        WidenUnread(*stream);
    }
    if (stream->m_isReading && stream->m_reader.GetFault() != GrpcMessageReader::Fault::NONE)
    {
        Refuse(stream, DescribeFault(stream->m_reader, m_settings.maxReceiveSize));
    }
}

void
GrpcConnection::ClosePeerHalf(Ptr<GrpcStream> stream)
{
    if (stream->m_hasEnded)
    {
        return;
    }
    if (m_isServer)
    {
        if (!stream->m_isReading)
        {
            stream->m_isPeerDone = true;
        }
        else if (const auto closed = std::exchange(stream->m_onCloseSend, nullptr))
        {
            closed();
        }
        return;
    }
    if (!stream->m_status)
    {
        stream->m_status = {GrpcCode::INTERNAL,
                            "server closed the stream without sending trailers"};
    }
    stream->Finish(*stream->m_status);
}

void
GrpcConnection::Refuse(Ptr<GrpcStream> stream, const GrpcStatus& status)
{
    if (m_isServer)
    {
        stream->m_status = status;
        stream->m_closesSend = true;
    }
    HandleEnded(*stream);
    stream->Finish(status);
}

void
GrpcConnection::SubmitStatus(GrpcStream& stream, const char* httpStatus)
{
    const auto code = std::to_string(static_cast<int>(stream.m_status->code));
    auto details = EncodeBase64(stream.m_status->details);
    details.erase(details.find_last_not_of('=') + 1); // gRPC, doc/PROTOCOL-HTTP2.md: no padding
    const auto room = LARGEST_GRPC_STATUS - std::min(details.size(), LARGEST_GRPC_STATUS);
    const auto message = EncodeGrpcMessage(stream.m_status->message, room);
    std::vector<Http2Header> headers{{"grpc-status", code}, {"grpc-message", message}};
    if (!details.empty())
    {
        headers.push_back({"grpc-status-details-bin", details});
    }
    if (stream.m_hasHeaders)
    {
        m_session.SubmitTrailers(stream.m_id, headers);
    }
    else
    {
        headers.insert(headers.begin(),
                       {{":status", httpStatus}, {"content-type", "application/grpc"}});
        m_session.SubmitResponse(stream.m_id, headers, false);
    }
}

void
GrpcConnection::WidenConnection()
{
    if (const uint32_t update = m_window.Count(m_session.GetWindow()))
    {
        m_session.UpdateWindow(0, update);
    }
}

void
GrpcConnection::CountData(std::size_t size)
{
    WidenConnection();
    if (m_settings.hasDynamicWindow && m_estimator.Receive(size, GetNow()))
    {
        if (const uint32_t rest = m_window.Reset())
        {
            m_session.UpdateWindow(0, rest);
        }
        m_session.Ping(BANDWIDTH_PING);
    }
}

void
GrpcConnection::WidenWindows(GrpcStream& stream, std::size_t size)
{
    auto& window = stream.m_window;
    window.Receive(size);
    if (!stream.m_isReading)
    {
        stream.m_unread += size;
        stream.m_beginsUnread |= !stream.m_reader.TakeBegun().empty();
        return;
    }
    uint64_t read = 0;
    const auto update = [this, &stream](uint32_t more) {
        if (more > 0)
        {
            m_session.UpdateWindow(stream.m_id, more);
        }
    };
    for (const auto& begun : stream.m_reader.TakeBegun())
    {
        update(window.Read(begun.offset - read));
        update(window.Expect(begun.size));
        read = begun.offset;
    }
    update(window.Read(size - read));
}

void
GrpcConnection::WidenUnread(GrpcStream& stream)
{
    const auto read = [&stream](uint64_t left) {
        const auto size = stream.m_unread - std::min(stream.m_unread, left);
        stream.m_unread -= size;
        return stream.m_window.Read(size);
    };
    const auto& reader = stream.m_reader;
    // An application that reads has taken the part of a message that is there, and awaits the rest.
    uint32_t update = read(stream.m_isReading ? reader.GetPart() : reader.GetHeld());
    if (stream.m_isReading)
    {
        if (std::exchange(stream.m_beginsUnread, false) && reader.GetAwaited() > 0)
        {
            update += stream.m_window.Expect(reader.GetAwaited());
        }
        update += read(0);
    }
    if (update > 0)
    {
        m_session.UpdateWindow(stream.m_id, update);
        FlushSoon();
    }
}

void
GrpcConnection::SetWindow(uint32_t window)
{
    for (const auto& [id, stream] : m_streams)
    {
        stream->m_window.SetLimit(window);
    }
    m_streamWindow = window;
    m_session.UpdateWindow(0, m_window.SetLimit(window));
    m_session.SetWindow(window);
}

} // namespace iotledger
} // namespace ns3
