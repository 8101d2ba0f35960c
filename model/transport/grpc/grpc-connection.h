/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GRPC_CONNECTION_H
#define GRPC_CONNECTION_H

#include "http2-session.h"

#include "ns3/alarm.h"
#include "ns3/event-id.h"
#include "ns3/grpc-flow-control.h"
#include "ns3/grpc-headers.h"
#include "ns3/grpc-stream.h"
#include "ns3/message-channel.h"
#include "ns3/message-framing.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// Settings of one end of a gRPC connection, from the attributes of GrpcClient or GrpcServer.
struct GrpcSettings
{
    uint32_t maxReceiveSize{4 * 1024 * 1024}; //!< [B] of a message
    uint32_t window{65535};                   //!< [B] at first, of a stream and of the connection
    bool hasDynamicWindow{true};              //!< the windows follow the bandwidth-delay product
    uint32_t maxStreams{0};                   //!< calls a client may have open; 0: any number
    Time keepaliveTime;                       //!< silence after which to send a PING; zero: never
    Time keepaliveTimeout;                    //!< longest wait for the answer to that PING
    Time connectTimeout;                      //!< longest time until it is up; zero: any
    Time minPingInterval;                     //!< server: between a client's PINGs; zero: any
};

/// The StreamFraming of gRPC's channels. It measures a shared block without copying it.
class GrpcFraming final : public StreamFraming
{
  public:
    bool IsOneMessage(const SharedBytes& bytes) const override
    {
        return !bytes.IsEmpty() && bytes.GetSize() <= MAX_PIECE;
    }
};

/**
 * @ingroup iot-ledger
 * @brief One end of a gRPC connection: the calls on one MessageChannel.
 *
 * The frames of one event go to the channel together, in pieces of about WRITE_BUFFER. If the
 * channel has that much left to send, messages wait in their streams, which then take turns.
 *
 * A client's GOAWAY only says that no new calls follow (RFC 9113, section 6.8), so the server
 * finishes the open ones. A client's PING is a strike if it comes within minPingInterval of the
 * previous one, and the server has sent no headers or data between them. The third strike ends the
 * connection with ENHANCE_YOUR_CALM.
 *
 * Source: gRPC, doc/PROTOCOL-HTTP2.md; grpc-go v1.31, internal/transport (http2_client.go,
 * http2_server.go, controlbuf.go) and dialoptions.go (WRITE_BUFFER); v1.70 for PING and GOAWAY.
 * Left out: a server's GOAWAY without an error, which GrpcServer never sends, ends all calls.
 */
class GrpcConnection : public SimpleRefCount<GrpcConnection>, private Http2Observer
{
  public:
    static constexpr std::size_t WRITE_BUFFER = 32768; //!< [B] given to the channel at a time
    static constexpr Http2Ping KEEPALIVE_PING{};       //!< the bytes that grpc-go sends
    static constexpr Http2Ping BANDWIDTH_PING{2, 4, 16, 16, 9, 14, 7, 7}; //!< likewise

    struct Owner
    {
        std::function<void()> ready;                   //!< the peer's SETTINGS have come
        std::function<void(Ptr<GrpcStream>)> accepted; //!< server: a call has come
        std::function<void(const std::string&)> ended; //!< with the reason, before the calls end
    };

    GrpcConnection(bool isServer, const GrpcSettings& settings, Owner owner);
    ~GrpcConnection() override;

    void Open(Ptr<MessageChannel> channel); //!< a server's channel must be connected

    /// Client: sends the headers of @p stream.
    void Start(Ptr<GrpcStream> stream,
               const std::string& scheme,
               const std::string& authority,
               const std::string& userAgent);

    bool IsReady() const;                  //!< client: whether calls are sent at once
    uint64_t GetBacklog() const;           //!< [B] that wait in its streams and in the channel
    void Close();                          //!< ends the connection without calling back
    void Break(const std::string& reason); //!< ends the connection, and tells the owner and calls

    const MessageChannel* GetChannel() const; //!< null: it has ended

    // What a stream tells its connection.
    void HandleQueued(GrpcStream& stream);  //!< sends what the stream has queued
    void HandleEnded(GrpcStream& stream);   //!< sends a client's reset or a server's status
    void HandleReading(GrpcStream& stream); //!< hands over what came during a pause

  private:
    void BeginHeaders(int32_t id) override;
    void AddHeader(int32_t id, std::string_view name, std::string_view value) override;
    void EndHeaders(int32_t id, bool endsStream) override;
    void AddData(int32_t id, const SharedBytes& data) override;
    void EndData(int32_t id, std::size_t size, bool endsStream) override;
    void CloseStream(int32_t id, uint32_t errorCode) override;
    void ReceivePing() override;
    void HandlePingAck(const Http2Ping& ping) override;
    void ReceiveSettings() override;
    void ReceiveGoAway(uint32_t errorCode) override;
    Supply Offer(int32_t id, std::size_t size) override;
    void Take(int32_t id, FrameBatch& out, std::size_t size) override;

    void HandleReceived(const SharedBytes& bytes);
    void HandleClosed(MessageChannel::CloseReason reason);
    void HandleDrained();
    void FlushSoon(); //!< writes the pending frames at the end of this event
    void Flush();
    void EndWhenDrained(); //!< ends a connection whose session is over, behind its last bytes
    void CheckKeepalive();
    Ptr<MessageChannel> Drop(); //!< stops the timers and gives up the channel. @return the channel

    Ptr<GrpcStream> Find(int32_t id) const; //!< @return null if the call is unknown or has ended
    void Attach(Ptr<GrpcStream> stream, int32_t id);
    void ReadResponseHeader(GrpcStream& stream, std::string_view name, std::string_view value);
    void ReadRequestHeader(GrpcStream& stream, std::string_view name, std::string_view value);
    void Deliver(Ptr<GrpcStream> stream); //!< hands over the messages that are complete
    void ClosePeerHalf(Ptr<GrpcStream> stream);
    /// Ends a call because of a fault in what the peer has sent on it.
    void Refuse(Ptr<GrpcStream> stream, const GrpcStatus& status);
    void SubmitStatus(GrpcStream& stream, const char* httpStatus = "200");
    void WidenConnection();           //!< updates the connection's window if that is due
    void CountData(std::size_t size); //!< counts a DATA frame of an open call
    void WidenWindows(GrpcStream& stream, std::size_t size); //!< updates its window for DATA
    void WidenUnread(GrpcStream& stream); //!< updates its window for data that was read late
    void SetWindow(uint32_t window); //!< of all streams and of the connection

    bool m_isServer;
    GrpcSettings m_settings;
    Owner m_owner;
    Http2Session m_session;
    Ptr<MessageChannel> m_channel;                //!< null: ended
    std::map<int32_t, Ptr<GrpcStream>> m_streams; //!< by HTTP/2 stream
    mutable Ptr<GrpcStream> m_found;              //!< the last one found
    GrpcConnectionWindow m_window;
    GrpcBandwidthEstimator m_estimator;
    uint32_t m_streamWindow; //!< [B] of a new stream
    bool m_isReady{false};
    bool m_isReceiving{false};
    bool m_isWithinData{false}; //!< a part of a DATA frame has come
    bool m_isFlushing{false};
    bool m_isStalled{false}; //!< more is sent when the channel has drained
    Alarm m_flush;
    EventId m_deadline; //!< of connecting, or of sending the last bytes after a GOAWAY
    EventId m_keepalive;
    Time m_lastReceived;
    bool m_awaitsAnswer{false}; //!< nothing has come since a keepalive PING
    std::optional<Time> m_lastPing; //!< server: when the client's last PING came
    uint32_t m_pingStrikes{0};
    GrpcRequestCheck m_request; //!< server: of the headers that are being received
};

} // namespace iotledger
} // namespace ns3

#endif /* GRPC_CONNECTION_H */
