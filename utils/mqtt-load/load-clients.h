/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOAD_CLIENTS_H
#define LOAD_CLIENTS_H

#include "load-packets.h"
#include "load-socket.h"

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace mqttload
{

double Now(); //!< [s] on a monotonic clock

/// The number of packets of each size [B].
using PacketCounts = std::map<std::size_t, uint64_t>;

/// The packets that the broker has read and written.
struct Traffic
{
    PacketCounts read;
    PacketCounts written;
};

/**
 * @brief Many MQTT clients on one thread, numbered from 0. They acknowledge what they receive.
 *
 * Each packet is one write, as from separate devices. The thread polls without sleeping, because
 * waking it would cost the broker CPU time that remote clients do not cause.
 *
 * All errors are std::runtime_error, including a broker that stays silent for 30 s.
 */
class LoadClients
{
  public:
    /// What a workload is told.
    struct Handlers
    {
        std::function<void(std::size_t client, std::string_view topic, uint32_t number)> delivered;
        std::function<void()> pingAnswered;
    };

    /// @param qos of all messages and subscriptions @param noDelay false: Nagle's algorithm
    LoadClients(uint16_t port, uint8_t qos, bool hasTls, bool noDelay);

    void SetHandlers(Handlers handlers);
    uint8_t GetQos() const;

    void Connect(std::size_t count); //!< adds clients, and waits for their CONNACKs
    void Disconnect();               //!< all clients, and waits until the broker has closed

    void Subscribe(std::size_t client, const std::vector<std::string>& filters);
    /// Publishes @p payload bytes, at least four, which begin with @p number.
    void Publish(std::size_t client,
                 const std::string& topic,
                 uint32_t number,
                 std::size_t payload);
    void Ping(std::size_t client);

    void Poll();           //!< handles the packets that have arrived
    void AwaitResponses(); //!< polls until the broker has responded to everything

    Traffic TakeTraffic(); //!< @return the packets since the last call

  private:
    struct Client
    {
        Client(uint16_t port, SSL_CTX* tls, bool noDelay);

        LoadSocket socket;
        PacketScanner scanner;
        uint16_t packetId{0}; //!< the last one used
        bool isLeaving{false};
    };

    void Request(std::size_t client, uint8_t first, std::string_view body); //!< awaits a response
    void Send(std::size_t client, uint8_t first, std::string_view start, std::size_t length);
    std::string TakePacketId(std::size_t client);
    void Watch(std::size_t client, int operation); //!< @param operation of epoll_ctl
    void Read(std::size_t client);
    void Handle(std::size_t client, const PacketScanner& packet);
    void HandlePublish(std::size_t client, std::string_view body);

    uint16_t m_port;
    uint8_t m_qos;
    bool m_noDelay;
    std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> m_tls;
    Descriptor m_epoll;
    std::deque<Client> m_clients;
    Handlers m_handlers;
    std::string m_readBuffer;
    std::string m_writeBuffer;
    std::size_t m_awaited{0}; //!< responses
    double m_lastHeard;       //!< [s]
    Traffic m_traffic;
};

} // namespace mqttload

#endif /* LOAD_CLIENTS_H */
