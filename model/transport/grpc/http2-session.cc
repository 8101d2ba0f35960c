/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "http2-session.h"

#include "ns3/assert.h"

#include <algorithm>
#include <utility>

// Options of later releases of libnghttp2. They are weak symbols, because the release that is
// loaded may be newer than the headers: each is null if the loaded release lacks it.
// NOLINTBEGIN(readability-redundant-declaration,readability-identifier-naming)
extern "C"
{
    [[gnu::weak]] void nghttp2_option_set_stream_reset_rate_limit(nghttp2_option* option,
                                                                  uint64_t burst,
                                                                  uint64_t rate);
    [[gnu::weak]] void nghttp2_option_set_glitch_rate_limit(nghttp2_option* option,
                                                            uint64_t burst,
                                                            uint64_t rate);
    [[gnu::weak]] void nghttp2_option_set_max_outbound_queue_size(nghttp2_option* option,
                                                                  size_t val);
}

// NOLINTEND(readability-redundant-declaration,readability-identifier-naming)

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t DEFAULT_WINDOW = 65535; //!< [B] RFC 9113, section 6.9.2
constexpr uint32_t MAX_FRAME = 16384;      //!< [B] that a server announces, as grpc-go does

/// 1.65.0, which has dropped the priorities of RFC 7540, and with them the turns of streams.
constexpr int FIRST_WITHOUT_TURNS = 0x014100;

/// Lifts the limits on reset streams and on frames for closed streams, which nghttp2 counts by the
/// wall clock, and that on queued frames. grpc-go closes no connection for these reasons.
void
LiftLimits(nghttp2_option* option)
{
    for (const auto limitRate :
         {nghttp2_option_set_stream_reset_rate_limit, nghttp2_option_set_glitch_rate_limit})
    {
        if (limitRate != nullptr)
        {
            limitRate(option, UINT64_MAX, UINT64_MAX);
        }
    }
    if (nghttp2_option_set_max_outbound_queue_size != nullptr)
    {
        nghttp2_option_set_max_outbound_queue_size(option, SIZE_MAX);
    }
}

std::string_view
View(const uint8_t* data, std::size_t size)
{
    return {reinterpret_cast<const char*>(data), size};
}

std::vector<nghttp2_nv>
MakeFields(const std::vector<Http2Header>& headers)
{
    std::vector<nghttp2_nv> fields;
    fields.reserve(headers.size());
    for (const auto& header : headers)
    {
        // nghttp2 takes writable pointers and writes to none of them.
        fields.push_back({reinterpret_cast<uint8_t*>(const_cast<char*>(header.name.data())),
                          reinterpret_cast<uint8_t*>(const_cast<char*>(header.value.data())),
                          header.name.size(),
                          header.value.size(),
                          NGHTTP2_NV_FLAG_NO_COPY_NAME});
    }
    return fields;
}

} // namespace

/// The callbacks of libnghttp2.
struct Http2SessionCallbacks
{
    static Http2Session& Self(void* user)
    {
        return *static_cast<Http2Session*>(user);
    }

    static int BeginHeaders(nghttp2_session*, const nghttp2_frame* frame, void* user)
    {
        Self(user).m_observer.BeginHeaders(frame->hd.stream_id);
        return 0;
    }

    static int Header(nghttp2_session*,
                      const nghttp2_frame* frame,
                      const uint8_t* name,
                      size_t nameSize,
                      const uint8_t* value,
                      size_t valueSize,
                      uint8_t,
                      void* user)
    {
        Self(user).m_observer.AddHeader(frame->hd.stream_id,
                                        View(name, nameSize),
                                        View(value, valueSize));
        return 0;
    }

    static int Data(nghttp2_session*,
                    uint8_t,
                    int32_t stream,
                    const uint8_t* data,
                    size_t size,
                    void* user)
    {
        const auto& in = Self(user).m_in; // the manual promises that the data lies in the input
        Self(user).m_observer.AddData(stream, in.Slice(data - in.GetHead(), size));
        return 0;
    }

    /// Resets a stream whose answer is complete while the request is not: its rest is of no use
    /// (RFC 9113, section 8.1).
    static void ResetHalfOpen(void* user, int32_t stream, bool isAnswered)
    {
        auto* const session = Self(user).m_session.get();
        const auto otherHalf = Self(user).m_isServer ? nghttp2_session_get_stream_remote_close
                                                     : nghttp2_session_get_stream_local_close;
        if (isAnswered && otherHalf(session, stream) == 0)
        {
            Self(user).Reset(stream, NGHTTP2_NO_ERROR);
        }
    }

    static int Sent(nghttp2_session*, const nghttp2_frame* frame, void* user)
    {
        auto& self = Self(user);
        const auto& header = frame->hd;
        self.m_hasSentGoAway |= header.type == NGHTTP2_GOAWAY;
        self.m_hasSentPayload |= header.type == NGHTTP2_HEADERS || header.type == NGHTTP2_DATA;
        if (header.type == NGHTTP2_HEADERS)
        {
            const bool endsStream = (header.flags & NGHTTP2_FLAG_END_STREAM) != 0;
            ResetHalfOpen(user, header.stream_id, endsStream && self.m_isServer);
            if (self.m_turns && !endsStream)
            {
                self.m_turns->scheduler.Add(header.stream_id);
            }
        }
        return 0;
    }

    static int Frame(nghttp2_session*, const nghttp2_frame* frame, void* user)
    {
        auto& observer = Self(user).m_observer;
        const auto& header = frame->hd;
        const bool endsStream = (header.flags & NGHTTP2_FLAG_END_STREAM) != 0;
        const bool isAnswer = (header.flags & NGHTTP2_FLAG_ACK) != 0;
        if (header.type == NGHTTP2_HEADERS)
        {
            observer.EndHeaders(header.stream_id, endsStream);
            ResetHalfOpen(user, header.stream_id, endsStream && !Self(user).m_isServer);
        }
        else if (header.type == NGHTTP2_DATA)
        {
            observer.EndData(header.stream_id, header.length, endsStream);
            ResetHalfOpen(user, header.stream_id, endsStream && !Self(user).m_isServer);
        }
        else if (header.type == NGHTTP2_SETTINGS && !isAnswer)
        {
            if (const auto& turns = Self(user).m_turns) // they may widen all windows
            {
                for (const auto stream : std::set<int32_t>(turns->blocked))
                {
                    Self(user).Unblock(stream);
                }
            }
            observer.ReceiveSettings();
        }
        else if (header.type == NGHTTP2_WINDOW_UPDATE && Self(user).m_turns)
        {
            Self(user).Unblock(header.stream_id);
        }
        else if (header.type == NGHTTP2_PING && !isAnswer)
        {
            observer.ReceivePing();
        }
        else if (header.type == NGHTTP2_PING)
        {
            Http2Ping ping;
            std::copy_n(frame->ping.opaque_data, ping.size(), ping.begin());
            observer.HandlePingAck(ping);
        }
        else if (header.type == NGHTTP2_GOAWAY)
        {
            observer.ReceiveGoAway(frame->goaway.error_code);
        }
        return 0;
    }

    static int Close(nghttp2_session*, int32_t stream, uint32_t errorCode, void* user)
    {
        if (const auto& turns = Self(user).m_turns)
        {
            turns->scheduler.Remove(stream);
            turns->blocked.erase(stream);
        }
        Self(user).m_observer.CloseStream(stream, errorCode);
        return 0;
    }

    static ssize_t Read(nghttp2_session*,
                        int32_t stream,
                        uint8_t*,
                        size_t size,
                        uint32_t* flags,
                        nghttp2_data_source*,
                        void* user)
    {
        const auto& turns = Self(user).m_turns;
        if (turns && turns->current != stream)
        {
            return NGHTTP2_ERR_DEFERRED;
        }
        const auto supply = Self(user).m_observer.Offer(stream, size);
        if (turns)
        {
            turns->current = 0;
            turns->scheduler.Remove(stream);
            if (supply.size > 0 && !supply.isLast)
            {
                turns->scheduler.Charge(stream, supply.size);
            }
        }
        if (supply.isLast)
        {
            *flags |= NGHTTP2_DATA_FLAG_EOF;
        }
        else if (supply.size == 0)
        {
            return NGHTTP2_ERR_DEFERRED;
        }
        if (supply.hasTrailers)
        {
            *flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
        }
        *flags |= NGHTTP2_DATA_FLAG_NO_COPY;
        return static_cast<ssize_t>(supply.size);
    }

    static int SendData(nghttp2_session*,
                        nghttp2_frame* frame,
                        const uint8_t* header,
                        size_t size,
                        nghttp2_data_source*,
                        void* user)
    {
        constexpr std::size_t FRAME_HEADER = 9; // [B] RFC 9113, section 4.1
        auto& self = Self(user);
        auto& out = *self.m_out;
        if (out.GetSize() >= self.m_outLimit)
        {
            if (self.m_turns)
            {
                self.m_turns->isHeld = true;
            }
            return NGHTTP2_ERR_WOULDBLOCK; // the next Pull gets the frame again
        }
        out.Copy(header, FRAME_HEADER);
        self.m_observer.Take(frame->hd.stream_id, out, size);
        return 0;
    }

    static nghttp2_session_callbacks* Make()
    {
        nghttp2_session_callbacks* callbacks = nullptr;
        nghttp2_session_callbacks_new(&callbacks);
        nghttp2_session_callbacks_set_on_begin_headers_callback(callbacks, BeginHeaders);
        nghttp2_session_callbacks_set_on_header_callback(callbacks, Header);
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, Data);
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, Frame);
        nghttp2_session_callbacks_set_on_frame_send_callback(callbacks, Sent);
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, Close);
        nghttp2_session_callbacks_set_send_data_callback(callbacks, SendData);
        return callbacks;
    }
};

Http2Session::Http2Session(const Settings& settings, Http2Observer& observer)
    : m_observer(observer),
      m_isServer(settings.isServer),
      m_turns(nghttp2_version(FIRST_WITHOUT_TURNS) ? std::make_unique<Turns>() : nullptr)
{
    auto* callbacks = Http2SessionCallbacks::Make();
    nghttp2_option* option = nullptr;
    nghttp2_option_new(&option);
    nghttp2_option_set_no_auto_window_update(option, 1);
    nghttp2_option_set_no_closed_streams(option, 1);
    LiftLimits(option);
    nghttp2_session* session = nullptr;
    const auto create =
        settings.isServer ? nghttp2_session_server_new2 : nghttp2_session_client_new2;
    create(&session, callbacks, this, option);
    m_session.reset(session);
    nghttp2_option_del(option);
    nghttp2_session_callbacks_del(callbacks);

    std::vector<nghttp2_settings_entry> entries;
    if (settings.isServer)
    {
        entries.push_back({NGHTTP2_SETTINGS_MAX_FRAME_SIZE, MAX_FRAME});
    }
    if (settings.maxStreams > 0)
    {
        entries.push_back({NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, settings.maxStreams});
    }
    if (settings.window > DEFAULT_WINDOW)
    {
        entries.push_back({NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, settings.window});
    }
    nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, entries.data(), entries.size());
    if (settings.window > DEFAULT_WINDOW)
    {
        UpdateWindow(0, settings.window - DEFAULT_WINDOW);
    }
}

Http2Session::~Http2Session() = default;

bool
Http2Session::Receive(const SharedBytes& bytes)
{
    ssize_t took = 0;
    for (auto rest = bytes; took >= 0 && !rest.IsEmpty();)
    {
        const auto piece = rest.GetFirstPiece();
        rest = rest.Slice(piece.GetSize());
        m_in = piece.GetZeroTail() > 0 ? piece.Detach() : piece;
        took = nghttp2_session_mem_recv(m_session.get(), m_in.GetHead(), m_in.GetHeadSize());
    }
    m_in = {};
    return took >= 0;
}

bool
Http2Session::Pull(FrameBatch& out, std::size_t limit)
{
    m_out = &out;
    m_outLimit = limit;
    ssize_t size = 0;
    do
    {
        const uint8_t* data = nullptr;
        size = nghttp2_session_mem_send(m_session.get(), &data);
        if (size > 0)
        {
            out.Copy(data, size);
        }
    } while (size > 0 ? out.GetSize() < limit : size == 0 && m_turns && GiveTurn());
    m_out = nullptr;
    return size >= 0;
}

bool
Http2Session::IsOver() const
{
    return m_hasSentGoAway || (nghttp2_session_want_read(m_session.get()) == 0 &&
                               nghttp2_session_want_write(m_session.get()) == 0);
}

bool
Http2Session::HasSentGoAway() const
{
    return m_hasSentGoAway;
}

bool
Http2Session::TakeHasSentPayload()
{
    return std::exchange(m_hasSentPayload, false);
}

uint32_t
Http2Session::GetWindow() const
{
    return static_cast<uint32_t>(
        std::max(nghttp2_session_get_local_window_size(m_session.get()), 0));
}

int32_t
Http2Session::SubmitRequest(const std::vector<Http2Header>& headers)
{
    const auto fields = MakeFields(headers);
    const auto provider = GetProvider();
    return nghttp2_submit_request(m_session.get(),
                                  nullptr,
                                  fields.data(),
                                  fields.size(),
                                  &provider,
                                  nullptr);
}

void
Http2Session::SubmitResponse(int32_t stream, const std::vector<Http2Header>& headers, bool hasData)
{
    const auto fields = MakeFields(headers);
    const auto provider = GetProvider();
    nghttp2_submit_response(m_session.get(),
                            stream,
                            fields.data(),
                            fields.size(),
                            hasData ? &provider : nullptr);
}

void
Http2Session::SubmitTrailers(int32_t stream, const std::vector<Http2Header>& headers)
{
    const auto fields = MakeFields(headers);
    nghttp2_submit_trailer(m_session.get(), stream, fields.data(), fields.size());
}

void
Http2Session::Resume(int32_t stream)
{
    if (m_turns)
    {
        m_turns->scheduler.Add(stream);
    }
    else
    {
        nghttp2_session_resume_data(m_session.get(), stream);
    }
}

void
Http2Session::Reset(int32_t stream, uint32_t errorCode)
{
    nghttp2_submit_rst_stream(m_session.get(), NGHTTP2_FLAG_NONE, stream, errorCode);
}

void
Http2Session::Ping(const Http2Ping& ping)
{
    nghttp2_submit_ping(m_session.get(), NGHTTP2_FLAG_NONE, ping.data());
}

void
Http2Session::GoAway(uint32_t errorCode, std::string_view debugData)
{
    nghttp2_submit_goaway(m_session.get(),
                          NGHTTP2_FLAG_NONE,
                          nghttp2_session_get_last_proc_stream_id(m_session.get()),
                          errorCode,
                          reinterpret_cast<const uint8_t*>(debugData.data()),
                          debugData.size());
}

void
Http2Session::UpdateWindow(int32_t stream, uint32_t size)
{
    nghttp2_submit_window_update(m_session.get(),
                                 NGHTTP2_FLAG_NONE,
                                 stream,
                                 static_cast<int32_t>(size));
}

void
Http2Session::SetWindow(uint32_t window)
{
    const nghttp2_settings_entry entry{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, window};
    nghttp2_submit_settings(m_session.get(), NGHTTP2_FLAG_NONE, &entry, 1);
}

bool
Http2Session::GiveTurn()
{
    auto& turns = *m_turns;
    turns.scheduler.Remove(std::exchange(turns.current, 0)); // it can no longer use its turn
    if (std::exchange(turns.isHeld, false) ||
        nghttp2_session_get_remote_window_size(m_session.get()) <= 0)
    {
        return false;
    }
    while (const auto stream = turns.scheduler.Next())
    {
        if (nghttp2_session_get_stream_remote_window_size(m_session.get(), *stream) > 0)
        {
            turns.current = *stream;
            nghttp2_session_resume_data(m_session.get(), *stream);
            return true;
        }
        turns.scheduler.Remove(*stream);
        turns.blocked.insert(*stream);
    }
    return false;
}

void
Http2Session::Unblock(int32_t stream)
{
    if (nghttp2_session_get_stream_remote_window_size(m_session.get(), stream) > 0 &&
        m_turns->blocked.erase(stream) > 0)
    {
        m_turns->scheduler.Add(stream);
    }
}

nghttp2_data_provider
Http2Session::GetProvider()
{
    return {{}, Http2SessionCallbacks::Read};
}

} // namespace iotledger
} // namespace ns3
