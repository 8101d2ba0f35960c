/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scheme-servers.h"

#include "isolated-link.h"
#include "system-calls.h"

#include <array>
#include <cstring>
#include <memory>
#include <openssl/err.h>
#include <unistd.h>
#include <unordered_map>

namespace authenticationload
{

namespace
{

/// What a server knows about an accepted connection.
struct Accepted
{
    int socket{-1};
    uint32_t client{0};
    std::size_t roundTrip{0};
    std::size_t received{0}; //!< [B] of that round trip's request
    std::unique_ptr<SSL, decltype(&SSL_free)> tls{nullptr, SSL_free};
};

void
Compute(const RoundTrip& roundTrip)
{
    for (const auto& operation : roundTrip.operations)
    {
        operation();
    }
}

/// @param read is called when a connection is readable, and returns false to close it
[[noreturn]] void
ServeConnections(int listener, const std::function<bool(Accepted&)>& read)
{
    const int epoll = Check(epoll_create1(0), "epoll_create1");
    Watch(epoll, EPOLL_CTL_ADD, listener, EPOLLIN);
    std::unordered_map<int, Accepted> connections;
    std::array<epoll_event, 512> events{}; // as many as nginx takes at once
    while (true)
    {
        const int count = epoll_wait(epoll, events.data(), events.size(), -1);
        for (int place = 0; place < count; ++place)
        {
            const int ready = events[place].data.fd;
            if (ready != listener)
            {
                if (!read(connections.at(ready)))
                {
                    connections.erase(ready);
                    close(ready);
                }
                continue;
            }
            Endpoint peer;
            for (int socket = 0;
                 (socket = accept4(listener, peer.Get(), &peer.size, SOCK_NONBLOCK)) >= 0;)
            {
                connections[socket] = {socket, peer.GetAddress() - FIRST_CLIENT};
                Watch(epoll, EPOLL_CTL_ADD, socket, EPOLLIN);
            }
        }
    }
}

} // namespace

void
ServeUdp(int socket, const std::vector<RoundTrip>& scheme)
{
    std::vector<uint8_t> computed(MOST_CLIENTS); // the round trips of each client
    std::vector<char> buffer(LARGEST_MESSAGE);
    while (true)
    {
        Endpoint peer;
        const auto size = recvfrom(socket, buffer.data(), buffer.size(), 0, peer.Get(), &peer.size);
        Check(static_cast<int>(size), "recvfrom");
        DatagramHeader header{};
        std::memcpy(&header, buffer.data(), sizeof(header));
        const RoundTrip& roundTrip = scheme.at(header.roundTrip);
        if (computed.at(header.client) == header.roundTrip)
        {
            Compute(roundTrip);
            ++computed[header.client];
        }
        sendto(socket, buffer.data(), roundTrip.replySize, 0, peer.Get(), peer.size);
    }
}

void
ServeTcp(int listener, const std::vector<RoundTrip>& scheme)
{
    std::vector<char> buffer(LARGEST_MESSAGE);
    ServeConnections(listener, [&](Accepted& connection) {
        const auto size = recv(connection.socket, buffer.data(), buffer.size(), 0);
        if (size <= 0)
        {
            return size < 0 && errno == EAGAIN;
        }
        connection.received += size;
        const RoundTrip& roundTrip = scheme.at(connection.roundTrip);
        if (connection.received == roundTrip.request.size())
        {
            Compute(roundTrip);
            send(connection.socket, buffer.data(), roundTrip.replySize, 0);
            connection.received = 0;
            ++connection.roundTrip;
        }
        return true;
    });
}

void
ServeTls(int listener, SSL_CTX* context, std::atomic<double>* ends)
{
    ServeConnections(listener, [=](Accepted& connection) {
        if (!connection.tls)
        {
            connection.tls.reset(SSL_new(context));
            SSL_set_fd(connection.tls.get(), connection.socket);
        }
        const int result = SSL_accept(connection.tls.get());
        if (result == 1)
        {
            ends[connection.client] = ReadClock();
            SSL_shutdown(connection.tls.get());
            return false;
        }
        const bool isWaiting = SSL_get_error(connection.tls.get(), result) == SSL_ERROR_WANT_READ;
        ERR_clear_error();
        return isWaiting;
    });
}

} // namespace authenticationload
