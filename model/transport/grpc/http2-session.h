/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HTTP2_SESSION_H
#define HTTP2_SESSION_H

#include "http2-scheduler.h"

#include "ns3/message-framing.h"
#include "ns3/frame-batch.h"
#include "ns3/shared-bytes.h"

#include <array>
#include <cstdint>
#include <memory>
#include <nghttp2/nghttp2.h>
#include <set>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A header field to be sent.
struct Http2Header
{
    std::string_view name; //!< a literal: it is not copied
    std::string_view value;
};

using Http2Ping = std::array<uint8_t, 8>;

/// The owner of an Http2Session. Receive tells it what the peer has sent, and Pull asks it for the
/// data to send.
class Http2Observer
{
  public:
    /// What a stream has to send.
    struct Supply
    {
        std::size_t size; //!< [B], at most what was asked for
        bool isLast;      //!< no data follows
        bool hasTrailers; //!< trailers follow the last data; they have been submitted
    };

    virtual ~Http2Observer() = default;

    virtual void BeginHeaders(int32_t stream) = 0;
    virtual void AddHeader(int32_t stream, std::string_view name, std::string_view value) = 0;
    virtual void EndHeaders(int32_t stream, bool endsStream) = 0;
    virtual void AddData(int32_t stream, const SharedBytes& data) = 0;
    virtual void EndData(int32_t stream, std::size_t size, bool endsStream) = 0; //!< of one frame
    virtual void CloseStream(int32_t stream, uint32_t errorCode) = 0;
    virtual void ReceivePing() = 0;                        //!< the session answers it itself
    virtual void HandlePingAck(const Http2Ping& ping) = 0; //!< the peer has answered @p ping
    virtual void ReceiveSettings() = 0;
    virtual void ReceiveGoAway(uint32_t errorCode) = 0;
    virtual Supply Offer(int32_t stream, std::size_t size) = 0; //!< 0 B pause it until Resume
    virtual void Take(int32_t stream, FrameBatch& out, std::size_t size) = 0;
};

/**
 * @ingroup iot-ledger
 * @brief One end of an HTTP/2 connection (RFC 9113): libnghttp2's session, bytes in, bytes out.
 *
 * The windows of this end grow only by UpdateWindow and SetWindow.
 *
 * The bytes do not depend on the release of libnghttp2 that is loaded. Its rate limits, which go by
 * the wall clock, are lifted. Up to 1.64 it lets streams take turns; later releases send one
 * stream after the other, so with these an Http2Scheduler gives the turns.
 */
class Http2Session
{
  public:
    struct Settings
    {
        bool isServer;
        uint32_t window;     //!< [B] of streams and of the connection, not below 65,535
        uint32_t maxStreams; //!< that the client may have open; 0: not announced
    };

    /// Submits the connection preface.
    Http2Session(const Settings& settings, Http2Observer& observer);
    ~Http2Session();

    Http2Session(const Http2Session&) = delete;
    Http2Session& operator=(const Http2Session&) = delete;

    /// @return whether the connection goes on
    bool Receive(const SharedBytes& bytes);

    /// Appends frames to @p out until it has about @p limit bytes. @return whether the connection
    /// goes on
    bool Pull(FrameBatch& out, std::size_t limit);

    /// @return whether this end has sent a GOAWAY, or the peer has and all streams have ended
    bool IsOver() const;
    bool HasSentGoAway() const;
    uint32_t GetWindow() const; //!< [B] that the peer may still send on the connection

    /// @return whether a HEADERS or DATA frame was sent since the last call
    bool TakeHasSentPayload();

    /// @return the new stream, negative if there can be none
    int32_t SubmitRequest(const std::vector<Http2Header>& headers);
    void SubmitResponse(int32_t stream, const std::vector<Http2Header>& headers, bool hasData);
    void SubmitTrailers(int32_t stream, const std::vector<Http2Header>& headers);
    void Resume(int32_t stream); //!< asks the stream for data again
    void Reset(int32_t stream, uint32_t errorCode);
    void Ping(const Http2Ping& ping);
    void GoAway(uint32_t errorCode, std::string_view debugData); //!< ends the connection
    void UpdateWindow(int32_t stream, uint32_t size); //!< stream 0: the connection's
    void SetWindow(uint32_t window);                  //!< of streams [B]

  private:
    struct Deleter
    {
        void operator()(nghttp2_session* session) const
        {
            nghttp2_session_del(session);
        }
    };

    friend struct Http2SessionCallbacks;

    static nghttp2_data_provider GetProvider(); //!< asks the observer for data

    /// Lets the next stream send one DATA frame. @return false if none can
    bool GiveTurn();
    void Unblock(int32_t stream); //!< queues it again if its window has opened

    Http2Observer& m_observer;
    bool m_isServer;
    std::unique_ptr<nghttp2_session, Deleter> m_session;
    SharedBytes m_in;           //!< what libnghttp2 is reading, while in Receive
    FrameBatch* m_out{nullptr}; //!< while in Pull
    std::size_t m_outLimit{0};  //!< [B]
    bool m_hasSentGoAway{false};
    bool m_hasSentPayload{false};

    /// The state of the turns of streams.
    struct Turns
    {
        Http2Scheduler scheduler;
        std::set<int32_t> blocked; //!< streams that wait for their windows
        int32_t current{0};        //!< the stream that may send a frame; 0: none
        bool isHeld{false};        //!< a frame waits for the next Pull
    };

    std::unique_ptr<Turns> m_turns; //!< null: libnghttp2 gives the turns
};

} // namespace iotledger
} // namespace ns3

#endif /* HTTP2_SESSION_H */
