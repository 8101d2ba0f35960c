/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GRPC_CLIENT_H
#define GRPC_CLIENT_H

#include "ns3/event-id.h"
#include "ns3/grpc-stream.h"
#include "ns3/message-channel.h"
#include "ns3/random-variable-stream.h"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ConnectionTraces;

/**
 * @ingroup iot-ledger
 * @brief A gRPC client of one server. Any number of calls share one connection, which stays open.
 *
 * The connection is HTTP/2 on one channel of a Transport. The first call opens it, and calls wait
 * until it is open. If it cannot be opened, the waiting calls end with UNAVAILABLE, and so do all
 * calls during the back-off that follows. After n earlier failures the back-off is BackoffBase *
 * BackoffFactor^n, at most BackoffLimit. If an open connection breaks, its calls end with
 * UNAVAILABLE, and the next call connects again at once.
 *
 * @code
 * auto client = CreateObject<GrpcClient>(transport, node, serverAddress, "peer1:7051");
 * client->Call("/echo.Echo/Say", request, Seconds(1), [](const GrpcStatus& status, auto& answer) {
 *     Show(status, answer);
 * });
 * @endcode
 *
 * Source: gRPC, doc/PROTOCOL-HTTP2.md and doc/connection-backoff.md; grpc-go v1.31 (what is sent,
 * in which order, and the defaults); RFC 9113 (HTTP/2), RFC 7541 (HPACK). HPACK is libnghttp2's: it
 * does not index :path, which grpc-go does.
 * Left out: connecting again before a call asks for it, retries, compression, metadata of calls.
 */
class GrpcClient : public Object
{
  public:
    /// The status of a unary call and, if it is OK, the answer.
    using Response = std::function<void(const GrpcStatus& status, const SharedBytes& message)>;

    static TypeId GetTypeId();

    /// @param remote address and port @param authority the server's name and port, for :authority
    GrpcClient(Ptr<Transport> transport, Ptr<Node> node, Address remote, std::string authority);
    ~GrpcClient() override;

    /**
     * Starts a call of @p method, such as "/gateway.Gateway/Endorse".
     * @param timeout after which the call ends with DEADLINE_EXCEEDED; zero: none
     * @return the call, which ends in a later event even if the client cannot connect
     */
    Ptr<GrpcStream> Open(const std::string& method, Time timeout = Time());

    /// Makes a unary call. @p response is called once, unless Close is called before.
    void Call(const std::string& method,
              const SharedBytes& request,
              Time timeout,
              Response response);

    bool IsConnected() const; //!< whether a call would be sent at once

    /// Connects before a call asks for it, unless there is a connection already, or a back-off.
    void Connect();

    /// Closes the connection and drops all calls without calling back. The next call connects
    /// again.
    void Close();

    int64_t AssignStreams(int64_t first); //!< @return how many it took

    void AddUser();    //!< notes a further application that shares this client
    void RemoveUser(); //!< closes the connection when the last one has stopped

    /// Has later connections use what @p wrap returns for the present transport.
    void WrapTransport(const std::function<Ptr<Transport>(Ptr<Transport>)>& wrap);

  protected:
    void DoDispose() override;

  private:
    using DeadlineKey = std::pair<Time, uint64_t>; //!< when; number of the call

    friend class GrpcStream;

    void Start(Ptr<GrpcStream> stream);
    void HandleReady();
    void HandleEnded(const std::string& reason); //!< drops the connection, fails waiting calls
    Ptr<ConnectionTraces> GetTraces() const;     //!< null if the node has none
    void FailDoomed();
    void WatchDeadline(Ptr<GrpcStream> stream);
    void ForgetDeadline(const GrpcStream& stream);
    void CheckDeadlines();
    Time DrawBackoff();

    Ptr<Transport> m_transport;
    Ptr<Node> m_node;
    Address m_remote;
    std::string m_authority;
    std::string m_userAgent;
    uint32_t m_maxReceiveSize; //!< [B]
    uint32_t m_window;         //!< [B]
    bool m_hasDynamicWindow;
    Time m_keepaliveTime;
    Time m_keepaliveTimeout;
    Time m_connectTimeout;
    Time m_dialTimeout; //!< zero: m_connectTimeout
    Time m_backoffBase;
    double m_backoffFactor;
    Time m_backoffLimit;
    Ptr<RandomVariableStream> m_backoffJitter;

    uint32_t m_users{0};
    Ptr<GrpcConnection> m_connection;       //!< null: none
    std::vector<Ptr<GrpcStream>> m_waiting; //!< calls, until the connection is ready
    std::vector<Ptr<GrpcStream>> m_doomed;  //!< calls opened during the back-off, which will fail
    EventId m_failure;                      //!< ends the calls of m_doomed
    uint32_t m_failures{0};                 //!< attempts to connect since the last success
    Time m_retryAt;                         //!< end of the back-off
    std::string m_lastError;                //!< of the last attempt
    bool m_hasBeenReady{false};             //!< whether m_connection has ever been ready
    bool m_hasConnected{false};             //!< whether any connection has been
    std::map<DeadlineKey, Ptr<GrpcStream>> m_deadlines;
    uint64_t m_calls{0};
    EventId m_deadline; //!< checks the first of m_deadlines
    Time m_deadlineAt;
};

} // namespace iotledger
} // namespace ns3

#endif /* GRPC_CLIENT_H */
