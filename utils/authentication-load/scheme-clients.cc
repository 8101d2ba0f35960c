/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scheme-clients.h"

#include "system-calls.h"

#include <algorithm>
#include <cstring>
#include <limits>
#include <netinet/tcp.h>
#include <poll.h>
#include <string_view>
#include <unistd.h>

namespace authenticationload
{

namespace
{

constexpr int RETRANSMISSIONS = 4;
constexpr double LAST_WAIT = 2; //!< [s] for the reply to the last retransmission. Our choice.
constexpr double NEVER = std::numeric_limits<double>::infinity();

} // namespace

int
OpenTcpSocket()
{
    const int tcp = Check(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), "socket");
    SetOption(tcp, IPPROTO_TCP, TCP_NODELAY, 1);
    constexpr std::string_view CUBIC = "cubic";
    Check(setsockopt(tcp, IPPROTO_TCP, TCP_CONGESTION, CUBIC.data(), CUBIC.size()), "CUBIC");
    return tcp;
}

SchemeClients::SchemeClients(IsolatedLink& link, const std::vector<RoundTrip>& scheme, bool usesUdp)
    : m_link(link),
      m_scheme(scheme),
      m_epoll(Check(epoll_create1(0), "epoll_create1")),
      m_buffer(LARGEST_MESSAGE)
{
    m_link.Enter(IsolatedLink::CLIENTS);
    m_link.AddTo(m_epoll);
    if (usesUdp)
    {
        m_udp = Check(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0), "socket");
        SetOption(m_udp, SOL_SOCKET, SO_RCVBUFFORCE, 1 << 26); // it stands for many sockets
        Endpoint server(SERVER_ADDRESS, PORT);
        Check(connect(m_udp, server.Get(), server.size), "connect");
        Watch(m_epoll, EPOLL_CTL_ADD, m_udp, EPOLLIN);
    }
}

const std::vector<SchemeClients::Client>&
SchemeClients::Run(const Load& load)
{
    m_clients.reserve(load.starts.size());
    const double origin = ReadClock();
    while (m_finished < load.starts.size())
    {
        const std::size_t started = m_clients.size();
        const bool mayStart = started < load.starts.size() && started - m_finished < load.window;
        const double next =
            mayStart ? origin + load.starts[started] : m_clients.back().start + TIMEOUT;
        const bool isDue = next <= ReadClock();
        if (isDue && !mayStart)
        {
            break;
        }
        if (isDue)
        {
            Start();
        }
        const double timer = FireTimer();
        Wait(std::min({next, timer, m_link.Forward()}));
    }
    return m_clients;
}

void
SchemeClients::Start()
{
    const auto client = static_cast<uint32_t>(m_clients.size());
    m_clients.push_back({ReadClock()});
    if (m_udp >= 0)
    {
        SendDatagram(client, 0);
        return;
    }
    const int tcp = OpenTcpSocket();
    m_connections[tcp] = client;
    Endpoint own(FIRST_CLIENT + client);
    Endpoint server(SERVER_ADDRESS, PORT);
    SetOption(tcp, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
    Check(bind(tcp, own.Get(), own.size), "bind");
    const int result = connect(tcp, server.Get(), server.size);
    Check(errno == EINPROGRESS ? 0 : result, "connect");
    Watch(m_epoll, EPOLL_CTL_ADD, tcp, EPOLLOUT);
}

void
SchemeClients::SendDatagram(uint32_t client, int retransmissions)
{
    const DatagramHeader header{client, m_clients[client].roundTrip};
    std::memcpy(m_buffer.data(), &header, sizeof(header));
    const auto sent = send(m_udp, m_buffer.data(), m_scheme[header.roundTrip].request.size(), 0);
    Check(static_cast<int>(sent), "send");
    const double wait = retransmissions < RETRANSMISSIONS ? 1 << retransmissions : LAST_WAIT;
    m_timers.push({ReadClock() + wait, header, retransmissions});
}

double
SchemeClients::FireTimer()
{
    const auto isAnswered = [this](const DatagramHeader& request) {
        return m_clients[request.client].roundTrip != request.roundTrip;
    };
    while (!m_timers.empty() && isAnswered(m_timers.top().request))
    {
        m_timers.pop();
    }
    if (m_timers.empty())
    {
        return NEVER;
    }
    const Timer timer = m_timers.top();
    if (timer.due > ReadClock())
    {
        return timer.due;
    }
    m_timers.pop();
    if (timer.retransmissions < RETRANSMISSIONS)
    {
        SendDatagram(timer.request.client, timer.retransmissions + 1);
    }
    else
    {
        m_clients[timer.request.client].roundTrip = static_cast<uint32_t>(m_scheme.size());
        ++m_finished;
    }
    return timer.due;
}

void
SchemeClients::Wait(double until)
{
    if (const double seconds = until - ReadClock(); seconds > 0) // epoll_wait takes milliseconds
    {
        const auto nanoseconds = static_cast<int64_t>(seconds * 1e9);
        const timespec timeout{nanoseconds / 1'000'000'000, nanoseconds % 1'000'000'000};
        pollfd watched{m_epoll, POLLIN, 0};
        ppoll(&watched, 1, &timeout, nullptr);
    }
    std::array<epoll_event, 16> events{}; // few, so that the link does not wait long
    const int count = epoll_wait(m_epoll, events.data(), events.size(), 0);
    for (int place = 0; place < count; ++place)
    {
        const int ready = events[place].data.fd;
        if (ready == m_udp)
        {
            ReadDatagram();
        }
        else if (m_connections.count(ready) > 0)
        {
            HandleConnection(ready, events[place].events);
        }
    }
}

void
SchemeClients::ReadDatagram()
{
    DatagramHeader header{};
    if (recv(m_udp, &header, sizeof(header), 0) != sizeof(header))
    {
        return;
    }
    Client& client = m_clients.at(header.client);
    if (client.roundTrip == header.roundTrip && Advance(client))
    {
        SendDatagram(header.client, 0);
    }
}

void
SchemeClients::HandleConnection(int socket, uint32_t events)
{
    Client& client = m_clients[m_connections.at(socket)];
    if (events == EPOLLOUT) // it has connected
    {
        Watch(m_epoll, EPOLL_CTL_MOD, socket, EPOLLIN);
    }
    else
    {
        const auto size = recv(socket, m_buffer.data(), m_buffer.size(), 0);
        const bool isClosed = size <= 0;
        client.received += isClosed ? 0 : size;
        if (!isClosed && client.received < m_scheme[client.roundTrip].replySize)
        {
            return;
        }
        m_finished += isClosed ? 1 : 0;
        if (isClosed || !Advance(client))
        {
            m_connections.erase(socket);
            close(socket);
            return;
        }
    }
    const std::string& request = m_scheme[client.roundTrip].request;
    send(socket, request.data(), request.size(), 0);
}

bool
SchemeClients::Advance(Client& client)
{
    client.received = 0;
    if (++client.roundTrip < m_scheme.size())
    {
        return true;
    }
    client.end = ReadClock();
    ++m_finished;
    return false;
}

} // namespace authenticationload
