/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "load-clients.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <sched.h>
#include <stdexcept>
#include <sys/epoll.h>
#include <utility>

namespace mqttload
{

namespace
{

constexpr int TIMEOUT = 30;                  //!< [s] without a byte from the broker
constexpr std::size_t READ_SIZE = 1 << 17;   //!< [B]
constexpr std::size_t MOST_CONNECTING = 80;  //!< mosquitto 2.0 listens with a backlog of 100
constexpr std::size_t NUMBER_SIZE = 4;       //!< [B] at the start of a payload
constexpr uint32_t LEVEL_AND_FLAGS = 0x0402; //!< version 3.1.1 and Clean Session (3.1.2)
constexpr uint32_t KEEP_ALIVE = 600;         //!< [s] longer than any load

} // namespace

double
Now()
{
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration<double>(now).count();
}

LoadClients::Client::Client(uint16_t port, SSL_CTX* tls, bool noDelay)
    : socket(port, tls, noDelay)
{
}

LoadClients::LoadClients(uint16_t port, uint8_t qos, bool hasTls, bool noDelay)
    : m_port(port),
      m_qos(qos),
      m_noDelay(noDelay),
      m_tls(hasTls ? SSL_CTX_new(TLS_client_method()) : nullptr, SSL_CTX_free),
      m_epoll(epoll_create1(0), "epoll_create1"),
      m_readBuffer(READ_SIZE, '\0'),
      m_lastHeard(Now())
{
}

void
LoadClients::SetHandlers(Handlers handlers)
{
    m_handlers = std::move(handlers);
}

uint8_t
LoadClients::GetQos() const
{
    return m_qos;
}

void
LoadClients::Connect(std::size_t count)
{
    const auto header =
        EncodeString("MQTT") + EncodeInteger(LEVEL_AND_FLAGS, 2) + EncodeInteger(KEEP_ALIVE, 2);
    for (std::size_t added = 0; added < count; ++added)
    {
        const std::size_t client = m_clients.size();
        m_clients.emplace_back(m_port, m_tls.get(), m_noDelay);
        Watch(client, EPOLL_CTL_ADD);
        Request(client, CONNECT, header + EncodeString("client" + std::to_string(client)));
        while (m_awaited >= MOST_CONNECTING)
        {
            Poll();
        }
    }
    AwaitResponses();
}

void
LoadClients::Disconnect()
{
    for (std::size_t client = 0; client < m_clients.size(); ++client)
    {
        m_clients[client].isLeaving = true;
        Request(client, DISCONNECT, ""); // the response is the end of the connection
    }
    AwaitResponses();
    m_clients.clear();
}

void
LoadClients::Subscribe(std::size_t client, const std::vector<std::string>& filters)
{
    std::string body = TakePacketId(client);
    for (const auto& filter : filters)
    {
        body += EncodeString(filter) + EncodeInteger(m_qos, 1);
    }
    Request(client, SUBSCRIBE, body);
}

void
LoadClients::Publish(std::size_t client,
                     const std::string& topic,
                     uint32_t number,
                     std::size_t payload)
{
    std::string header = EncodeString(topic);
    if (m_qos > 0)
    {
        header += TakePacketId(client);
        ++m_awaited;
    }
    const std::size_t length = header.size() + std::max(payload, NUMBER_SIZE);
    Send(client, PUBLISH | m_qos << 1, header + EncodeInteger(number, NUMBER_SIZE), length);
}

void
LoadClients::Ping(std::size_t client)
{
    Request(client, PINGREQ, "");
}

void
LoadClients::Poll()
{
    std::array<epoll_event, 64> events{};
    const int count = epoll_wait(m_epoll.Get(), events.data(), events.size(), 0);
    for (int place = 0; place < count; ++place)
    {
        const std::size_t client = events[place].data.u64;
        if ((events[place].events & EPOLLOUT) != 0)
        {
            m_clients[client].socket.Flush();
            Watch(client, EPOLL_CTL_MOD);
        }
        if (events[place].events != EPOLLOUT)
        {
            Read(client);
        }
    }
    if (count <= 0)
    {
        sched_yield(); // to the broker, if there is only one processor
    }
    if (Now() - m_lastHeard > TIMEOUT)
    {
        throw std::runtime_error("the broker sent nothing for " + std::to_string(TIMEOUT) + " s");
    }
}

void
LoadClients::AwaitResponses()
{
    while (m_awaited > 0)
    {
        Poll();
    }
}

Traffic
LoadClients::TakeTraffic()
{
    return std::exchange(m_traffic, {});
}

void
LoadClients::Request(std::size_t client, uint8_t first, std::string_view body)
{
    ++m_awaited;
    Send(client, first, body, body.size());
}

void
LoadClients::Send(std::size_t client, uint8_t first, std::string_view start, std::size_t length)
{
    // After its start, a payload has whatever bytes are in the buffer.
    const std::string header = EncodeFixedHeader(first, length);
    const std::size_t size = header.size() + length;
    m_writeBuffer.resize(std::max(m_writeBuffer.size(), size));
    m_writeBuffer.replace(0, header.size(), header);
    m_writeBuffer.replace(header.size(), start.size(), start);

    auto& socket = m_clients[client].socket;
    socket.Write({m_writeBuffer.data(), size});
    if (socket.HasBacklog())
    {
        Watch(client, EPOLL_CTL_MOD);
    }
    ++m_traffic.read[size];
}

std::string
LoadClients::TakePacketId(std::size_t client)
{
    auto& packetId = m_clients[client].packetId;
    packetId = packetId % UINT16_MAX + 1;
    return EncodeInteger(packetId, 2);
}

void
LoadClients::Watch(std::size_t client, int operation)
{
    const auto& socket = m_clients[client].socket;
    epoll_event event{};
    event.events = EPOLLIN;
    if (socket.HasBacklog())
    {
        event.events |= EPOLLOUT;
    }
    event.data.u64 = client;
    epoll_ctl(m_epoll.Get(), operation, socket.GetDescriptor(), &event);
}

void
LoadClients::Read(std::size_t client)
{
    auto& socket = m_clients[client].socket;
    auto& scanner = m_clients[client].scanner;
    m_lastHeard = Now();
    auto stream = socket.Read(m_readBuffer);
    while (!stream.empty())
    {
        if (scanner.Scan(stream))
        {
            Handle(client, scanner);
            scanner.Clear();
        }
        if (stream.empty() && socket.HasPending())
        {
            stream = socket.Read(m_readBuffer);
        }
    }
    if (socket.HasEnded())
    {
        if (!m_clients[client].isLeaving)
        {
            throw std::runtime_error("the broker closed a connection");
        }
        Watch(client, EPOLL_CTL_DEL);
        --m_awaited;
    }
}

void
LoadClients::Handle(std::size_t client, const PacketScanner& packet)
{
    ++m_traffic.written[packet.GetSize()];
    const auto body = packet.GetBody();
    if (packet.GetFirstByte() == (PUBLISH | m_qos << 1))
    {
        HandlePublish(client, body);
        return;
    }
    --m_awaited;
    switch (packet.GetFirstByte())
    {
    case CONNACK:
        if (body.at(1) != 0)
        {
            throw std::runtime_error("the broker refused a connection");
        }
        break;
    case PUBREC:
        Request(client, PUBREL, body);
        break;
    case PUBREL:
        Send(client, PUBCOMP, body, body.size());
        break;
    case PINGRESP:
        m_handlers.pingAnswered();
        break;
    case PUBACK:
    case PUBCOMP:
    case SUBACK:
        break;
    default:
        throw std::runtime_error("the broker sent an unexpected packet");
    }
}

void
LoadClients::HandlePublish(std::size_t client, std::string_view body)
{
    const auto topic = body.substr(2, DecodeInteger(body.substr(0, 2)));
    const auto packetId = body.substr(2 + topic.size(), m_qos > 0 ? 2 : 0);
    const auto number = body.substr(2 + topic.size() + packetId.size(), NUMBER_SIZE);
    if (m_qos == 1)
    {
        Send(client, PUBACK, packetId, packetId.size());
    }
    else if (m_qos == 2)
    {
        Request(client, PUBREC, packetId);
    }
    m_handlers.delivered(client, topic, DecodeInteger(number));
}

} // namespace mqttload
