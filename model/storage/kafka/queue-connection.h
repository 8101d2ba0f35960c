/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_CONNECTION_H
#define QUEUE_CONNECTION_H

#include "ns3/event-id.h"
#include "ns3/lifeline.h"
#include "ns3/node-environment.h"
#include "ns3/queue-messages.h"
#include "ns3/strand.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Where a broker is, in the words of the protocol. @ingroup iot-ledger
struct QueueHost
{
    std::string name; //!< its IPv4 or IPv6 address in text
    int32_t port{0};

    static QueueHost FromAddress(const Address& address); //!< @param address with port
    Address ToAddress() const;
};

/// What a program sets for its sockets [B]; 0: nothing, so that the system tunes them. Kafka's
/// programs do set it, so that a connection over a long way is slow. @ingroup iot-ledger
struct QueueSocketBuffers
{
    uint32_t send{0};
    uint32_t receive{0};
};

/**
 * @ingroup iot-ledger
 * @brief A client's end of a connection to a broker or controller: sends requests, gets responses.
 *
 *     QueueConnection broker(environment, address, "sensor1", Seconds(30));
 *     broker.Send(QueueMetadataRequest{{{"coordinates"}}}, [](const auto& response) {
 *         std::cout << (response ? "answered" : "connection lost") << "\n";
 *     });
 *
 * The first request opens the connection, and so does the first after it was lost. A new connection
 * asks what the broker supports, and sends nothing else before the answer. When a response does not
 * come in time, the connection is closed, and every request on it has failed. One thread of the
 * process writes and reads the messages, at the cost that the machine's profile has for it.
 *
 * Source: Kafka 3.9 documentation, producer configuration request.timeout.ms; NetworkClient.java,
 * discoverBrokerVersions.
 */
class QueueConnection
{
  public:
    /// @param clientId stands in every request
    /// @param discoversVersions asks what the broker supports, as all but followers do
    QueueConnection(const NodeEnvironment& environment,
                    const Address& remote,
                    const std::string& clientId,
                    Time requestTimeout,
                    bool discoversVersions = true,
                    const QueueSocketBuffers& buffers = {});
    ~QueueConnection(); //!< breaks the connection; no answer comes any more

    /// @param connected, lost each may be null
    void SetCallbacks(std::function<void()> connected, std::function<void()> lost);

    void Open();              //!< unless it is open or being opened
    bool IsConnected() const; //!< and knows what the broker supports

    /// @param answered gets the response, or nothing if there is none
    /// @param extraTime that this response may take
    template <typename Request>
    void Send(const Request& request,
              std::function<void(const std::optional<typename Request::Response>&)> answered,
              Time extraTime = Time())
    {
        SendBody(
            Request::API,
            Request::VERSION,
            EncodeQueueBody(request),
            [answered = std::move(answered)](const std::optional<SharedBytes>& body) {
                answered(body ? DecodeQueueBody<typename Request::Response>(*body) : std::nullopt);
            },
            extraTime);
    }

    /// Sends a request that the broker does not answer.
    void SendUnanswered(const QueueProduceRequest& request);

    std::size_t GetWaiting() const; //!< requests without an answer yet

  private:
    using Answered = std::function<void(const std::optional<SharedBytes>&)>;

    struct Waiting
    {
        Answered answered;
        EventId timeout;
    };

    void HandleConnected();
    void HandleReady();
    void SendBody(QueueApi api,
                  int16_t version,
                  const SharedBytes& body,
                  Answered answered,
                  Time extraTime = Time());
    void Write(const SharedBytes& message);
    void Receive(const SharedBytes& message);
    void Take(const SharedBytes& message);
    void Fail();

    NodeEnvironment m_environment;
    Address m_remote;
    std::string m_clientId;
    Time m_requestTimeout;
    bool m_discoversVersions;
    QueueSocketBuffers m_buffers;
    std::function<void()> m_connected;
    std::function<void()> m_lost;
    Ptr<MessageChannel> m_channel; //!< null: none is open
    Ptr<Strand> m_strand;          //!< of m_channel
    bool m_isConnected{false};
    std::vector<SharedBytes> m_held;      //!< messages, until it is connected
    int32_t m_next{0};                    //!< correlation id
    std::map<int32_t, Waiting> m_waiting; //!< by correlation id
    std::unique_ptr<Lifeline> m_line;     //!< of the channel's callbacks
    Lifeline m_alive;
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_CONNECTION_H */
