/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "load-socket.h"

#include <arpa/inet.h>
#include <cerrno>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <stdexcept>
#include <system_error>
#include <unistd.h>

namespace mqttload
{

Descriptor::Descriptor(int number, const char* call)
    : m_number(number)
{
    if (number < 0)
    {
        throw std::system_error(errno, std::generic_category(), call);
    }
}

Descriptor::~Descriptor()
{
    close(m_number);
}

int
Descriptor::Get() const
{
    return m_number;
}

LoadSocket::LoadSocket(uint16_t port, SSL_CTX* tls, bool noDelay)
    : m_descriptor(socket(AF_INET, SOCK_STREAM, 0), "socket")
{
    const int descriptor = m_descriptor.Get();
    const int enabled = noDelay;
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled);
    const linger reset{1, 0}; // thousands of connections must not stay in TIME-WAIT
    setsockopt(descriptor, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);

    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    if (connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    {
        throw std::system_error(errno, std::generic_category(), "connect");
    }
    fcntl(descriptor, F_SETFL, O_NONBLOCK);
    if (tls)
    {
        m_tls.reset(SSL_new(tls));
        SSL_set_mode(m_tls.get(),
                     SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
        SSL_set_read_ahead(m_tls.get(), 1);
        SSL_set_fd(m_tls.get(), descriptor);
        SSL_set_connect_state(m_tls.get()); // the first write starts the handshake
    }
}

int
LoadSocket::GetDescriptor() const
{
    return m_descriptor.Get();
}

void
LoadSocket::Write(std::string_view bytes)
{
    if (m_backlog.empty())
    {
        bytes.remove_prefix(WriteSome(bytes));
    }
    m_backlog += bytes;
}

void
LoadSocket::Flush()
{
    m_backlog.erase(0, WriteSome(m_backlog));
}

bool
LoadSocket::HasBacklog() const
{
    return !m_backlog.empty();
}

std::string_view
LoadSocket::Read(std::string& buffer)
{
    const int result = m_tls
                           ? SSL_read(m_tls.get(), buffer.data(), static_cast<int>(buffer.size()))
                           : static_cast<int>(read(GetDescriptor(), buffer.data(), buffer.size()));
    if (result <= 0)
    {
        m_hasEnded = !WouldBlock(result);
        return {};
    }
    return {buffer.data(), static_cast<std::size_t>(result)};
}

bool
LoadSocket::HasPending() const
{
    return m_tls && SSL_has_pending(m_tls.get()) != 0;
}

bool
LoadSocket::HasEnded() const
{
    return m_hasEnded;
}

std::size_t
LoadSocket::WriteSome(std::string_view bytes)
{
    std::string_view rest = bytes;
    while (!rest.empty())
    {
        const int result = m_tls
                               ? SSL_write(m_tls.get(), rest.data(), static_cast<int>(rest.size()))
                               : static_cast<int>(write(GetDescriptor(), rest.data(), rest.size()));
        if (result <= 0 && WouldBlock(result))
        {
            break;
        }
        if (result <= 0)
        {
            throw std::runtime_error("the broker closed a connection");
        }
        rest.remove_prefix(result);
    }
    return bytes.size() - rest.size();
}

bool
LoadSocket::WouldBlock(int result) const
{
    if (!m_tls)
    {
        return result < 0 && errno == EAGAIN;
    }
    const int error = SSL_get_error(m_tls.get(), result);
    return error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE;
}

} // namespace mqttload
