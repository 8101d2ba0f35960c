/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GRPC_STREAM_H
#define GRPC_STREAM_H

#include "ns3/grpc-flow-control.h"
#include "ns3/grpc-message-reader.h"
#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/shared-bytes.h"
#include "ns3/simple-ref-count.h"

#include <functional>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief How a call ended.
 *
 * Source: gRPC, doc/statuscodes.md (names and numbers).
 */
enum class GrpcCode
{
    OK = 0,
    CANCELLED = 1,
    UNKNOWN = 2,
    INVALID_ARGUMENT = 3,
    DEADLINE_EXCEEDED = 4,
    NOT_FOUND = 5,
    ALREADY_EXISTS = 6,
    PERMISSION_DENIED = 7,
    RESOURCE_EXHAUSTED = 8,
    FAILED_PRECONDITION = 9,
    ABORTED = 10,
    OUT_OF_RANGE = 11,
    UNIMPLEMENTED = 12,
    INTERNAL = 13,
    UNAVAILABLE = 14,
    DATA_LOSS = 15,
    UNAUTHENTICATED = 16,
};

/// The status of a call: what its trailers say, or what this end found instead.
struct GrpcStatus
{
    GrpcCode code{GrpcCode::OK};
    std::string message{}; //!< for people; UTF-8
    /// An encoded google.rpc.Status, which a server sends as grpc-status-details-bin unless it is
    /// empty. Simulated clients do not read it.
    std::string details{};

    bool IsOk() const
    {
        return code == GrpcCode::OK;
    }
};

/// @return the code's name, such as "DEADLINE_EXCEEDED".
const char* GetGrpcCodeName(GrpcCode code);

/// @return the code whose decimal number is @p text, as in the trailer grpc-status; UNKNOWN if no
/// code has the number, nothing if @p text is no number.
std::optional<GrpcCode> ParseGrpcCode(std::string_view text);

class GrpcClient;
class FrameBatch;
class GrpcConnection;
class MessageChannel;

/**
 * @ingroup iot-ledger
 * @brief One gRPC call, as the client or the server sees it: an HTTP/2 stream that carries
 * messages.
 *
 * Set the callbacks in the event in which the stream was opened or handed over; a message that
 * finds no callback is dropped. Callbacks come from the event loop, or from SetReading. After the
 * ended callback, or once this end has called End, no callback comes and Send does nothing. The
 * stream then drops its callbacks, so a callback may own its stream.
 */
class GrpcStream : public SimpleRefCount<GrpcStream>
{
  public:
    using MessageCallback = std::function<void(const SharedBytes& message)>;
    using EndedCallback = std::function<void(const GrpcStatus& status)>;

    GrpcStream(std::string method, Time timeout);
    ~GrpcStream();

    /// Queues one message.
    void Send(const SharedBytes& message);

    /// Client: no more requests follow.
    void CloseSend();

    /// Server: ends the call with @p status, after the messages sent. Client: cancels the call.
    void End(const GrpcStatus& status);

    void SetMessageCallback(MessageCallback callback);

    /// The client's callback gets the status of the call. The server's gets CANCELLED if the client
    /// cancels, UNAVAILABLE if the connection is lost, RESOURCE_EXHAUSTED after a message over the
    /// limit.
    void SetEndedCallback(EndedCallback callback);

    /// Server: @p callback is called when the client has sent its last request.
    void SetCloseSendCallback(std::function<void()> callback);

    /// Pauses reading, or resumes it; a new stream reads. During a pause neither messages nor the
    /// end of the call behind them are delivered, and the sender has to wait when it has filled the
    /// stream's window. SetReading(true) delivers what has come meanwhile before it returns.
    void SetReading(bool isReading);

    const std::string& GetMethod() const; //!< such as "/gateway.Gateway/Endorse"

    /// @return the time that the client gives the call, from its start; zero: no limit.
    Time GetTimeout() const;

    /// @return [B] not yet handed to the transport, message prefixes included.
    uint64_t GetBacklog() const;

    /// @return whether the call has ended as far as this end knows.
    bool HasEnded() const;

    /// @return the channel of the call's connection; null if the call has none yet, or has ended.
    const MessageChannel* GetChannel() const;

  private:
    friend class GrpcClient;
    friend class GrpcConnection;

    void Finish(const GrpcStatus& status); //!< ends and reports, once
    void DropCallbacks();                  //!< ends the call silently and drops the callbacks
    void ForgetDeadline();                 //!< cancels the timer of the deadline
    void Deliver();                        //!< hands over complete messages unless it is paused

    /// Moves @p size bytes of the queued messages, which have as many, to @p out.
    void TakeOutgoing(FrameBatch& out, std::size_t size);

    std::string m_method;
    Time m_timeout;
    MessageCallback m_onMessage;
    EndedCallback m_onEnded;
    std::function<void()> m_onCloseSend;

    GrpcConnection* m_connection{nullptr}; //!< null: not attached yet, or ended
    int32_t m_id{0};                       //!< of the HTTP/2 stream; 0: none yet
    bool m_hasEnded{false};

    std::list<SharedBytes> m_outgoing;      //!< messages; the first perhaps in part
    uint64_t m_takenOfFirst{0};              //!< [B] of the first one's prefix and bytes
    uint64_t m_backlog{0};                   //!< [B]
    bool m_closesSend{false};                //!< nothing follows what is queued
    bool m_isPaused{false};                  //!< HTTP/2 waits for more to send
    bool m_hasHeaders{false};                //!< server: response headers are submitted
    std::optional<GrpcStatus> m_status;      //!< server: of the trailers to send; client: received
    std::optional<GrpcStatus> m_headerFault; //!< client: what is wrong with the response headers

    GrpcMessageReader m_reader;
    GrpcStreamWindow m_window;
    bool m_isReading{true};
    bool m_isDelivering{false};
    uint64_t m_unread{0};       //!< [B] that the window does not count as read
    bool m_beginsUnread{false}; //!< a message has begun during a pause of reading
    bool m_isPeerDone{false};   //!< server: the client's last request came during a pause
    std::optional<GrpcStatus> m_deferredStatus; //!< client: the status that came during a pause
    bool m_isDispatched{false};                 //!< server: a handler has it

    GrpcClient* m_deadlineWatch{nullptr};      //!< the client that ends this call at its deadline
    std::pair<Time, uint64_t> m_deadlineKey{}; //!< under which the client finds this call
};

} // namespace iotledger
} // namespace ns3

#endif /* GRPC_STREAM_H */
