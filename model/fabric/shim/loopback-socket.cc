/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "loopback-socket.h"

#include <algorithm>
#include <arpa/inet.h>
#include <cctype>
#include <charconv>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* CLOSED = "has closed its connection";

union SocketAddress {
    sockaddr any;
    sockaddr_in v4;
    sockaddr_in6 v6;
};

SocketAddress
MakeIpv4Address(in_addr host, uint16_t port)
{
    SocketAddress address{};
    address.v4.sin_family = AF_INET;
    address.v4.sin_port = htons(port);
    address.v4.sin_addr = host;
    return address;
}

/// @return what @p address stands for, if that is on loopback. No name server is asked.
std::vector<SocketAddress>
ResolveLoopback(std::string address)
{
    std::transform(address.begin(), address.end(), address.begin(), [](unsigned char letter) {
        return std::tolower(letter);
    });
    const auto colon = address.rfind(':');
    const auto host = address.substr(0, colon);
    const char* end = address.data() + address.size();
    uint16_t port = 0;
    if (colon == std::string::npos ||
        std::from_chars(address.data() + colon + 1, end, port).ptr != end || port == 0)
    {
        return {};
    }
    std::vector<SocketAddress> found;
    in_addr number{};
    if (inet_pton(AF_INET, host == "localhost" ? "127.0.0.1" : host.c_str(), &number) == 1 &&
        ntohl(number.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET)
    {
        found.push_back(MakeIpv4Address(number, port));
    }
    if (host == "localhost" || host == "[::1]")
    {
        sockaddr_in6 loopback{};
        loopback.sin6_family = AF_INET6;
        loopback.sin6_port = htons(port);
        loopback.sin6_addr = in6addr_loopback;
        found.emplace_back().v6 = loopback;
    }
    return found;
}

bool
MustWait()
{
    return errno == EAGAIN || errno == EINTR;
}

} // namespace

LoopbackSocket::LoopbackSocket(int number)
    : m_socket(number, "a socket")
{
    fcntl(number, F_SETFL, 0); // on macOS, an accepted socket inherits O_NONBLOCK
    const int on = 1;
    setsockopt(number, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    const timeval step{0, std::chrono::microseconds(RealWait::STEP).count()};
    setsockopt(number, SOL_SOCKET, SO_RCVTIMEO, &step, sizeof(step));
}

bool
LoopbackSocket::IsAddress(const std::string& address)
{
    return !ResolveLoopback(address).empty();
}

std::optional<LoopbackSocket>
LoopbackSocket::Connect(const std::string& address)
{
    for (const auto& target : ResolveLoopback(address))
    {
        const int number = socket(target.any.sa_family, SOCK_STREAM, 0);
        if (number < 0 && errno == EAFNOSUPPORT)
        {
            continue;
        }
        LoopbackSocket own(number);
        const timeval limit{1, 0}; // a server whose backlog is full does not answer at all
        setsockopt(number, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit));
        const auto size = target.any.sa_family == AF_INET ? sizeof(target.v4) : sizeof(target.v6);
        if (connect(number, &target.any, size) == 0)
        {
            return own;
        }
    }
    return std::nullopt;
}

LoopbackSocket
LoopbackSocket::Reserve()
{
    LoopbackSocket own(socket(AF_INET, SOCK_STREAM, 0));
    fcntl(own.m_socket.Get(), F_SETFL, O_NONBLOCK);
    const auto address = MakeIpv4Address({htonl(INADDR_LOOPBACK)}, 0);
    if (bind(own.m_socket.Get(), &address.any, sizeof(address.v4)) != 0)
    {
        throw ProgramError("cannot get a port: " + std::generic_category().message(errno));
    }
    const int on = 1; // only now, so that the port is one that nobody else has reserved
    setsockopt(own.m_socket.Get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
    return own;
}

LoopbackSocket
LoopbackSocket::Listen()
{
    auto own = Reserve();
    if (listen(own.m_socket.Get(), 1) != 0)
    {
        throw ProgramError("cannot get a port: " + std::generic_category().message(errno));
    }
    return own;
}

std::string
LoopbackSocket::GetAddress() const
{
    SocketAddress address{};
    socklen_t size = sizeof(address);
    getsockname(m_socket.Get(), &address.any, &size);
    return "127.0.0.1:" + std::to_string(ntohs(address.v4.sin_port));
}

bool
LoopbackSocket::Await(bool isSending) const
{
    pollfd watched{m_socket.Get(), static_cast<short>(POLLIN | (isSending ? POLLOUT : 0)), 0};
    return poll(&watched, 1, static_cast<int>(RealWait::STEP.count())) > 0;
}

std::optional<LoopbackSocket>
LoopbackSocket::Accept() const
{
    const int number = accept(m_socket.Get(), nullptr, nullptr);
    if (number < 0 && (MustWait() || errno == ECONNABORTED))
    {
        return std::nullopt;
    }
    return LoopbackSocket(number);
}

void
LoopbackSocket::Send(std::vector<uint8_t>& bytes) const
{
    const auto sent = send(m_socket.Get(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0 && !MustWait())
    {
        throw ProgramEnded(CLOSED);
    }
    bytes.erase(bytes.begin(), bytes.begin() + std::max<ssize_t>(sent, 0));
}

std::size_t
LoopbackSocket::Receive(std::vector<uint8_t>& buffer, bool waits) const
{
    const auto size = recv(m_socket.Get(), buffer.data(), buffer.size(), waits ? 0 : MSG_DONTWAIT);
    if (size == 0 || (size < 0 && !MustWait()))
    {
        throw ProgramEnded(CLOSED);
    }
    return std::max<ssize_t>(size, 0);
}

} // namespace iotledger
} // namespace ns3
