/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef AUTHENTICATION_LOAD_SYSTEM_CALLS_H
#define AUTHENTICATION_LOAD_SYSTEM_CALLS_H

#include <cerrno>
#include <cstdint>
#include <ctime>
#include <netinet/in.h>
#include <stdexcept>
#include <string>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <system_error>

// Descriptors that serve the whole measurement are closed when the process ends.

namespace authenticationload
{

/// @return the result of a system call. @throws std::system_error if it is negative
inline int
Check(int result, const char* call)
{
    if (result < 0)
    {
        throw std::system_error(errno, std::generic_category(), call);
    }
    return result;
}

/// @throws std::runtime_error unless the result of a function of OpenSSL means success
inline void
CheckOpenssl(long result, const char* call)
{
    if (result <= 0)
    {
        throw std::runtime_error(std::string("OpenSSL failed in ") + call);
    }
}

/// @return [s]
inline double
ReadClock(clockid_t clock = CLOCK_MONOTONIC)
{
    timespec time{};
    Check(clock_gettime(clock, &time), "clock_gettime");
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) * 1e-9;
}

inline void
SetOption(int socket, int level, int option, int value)
{
    Check(setsockopt(socket, level, option, &value, sizeof(value)), "setsockopt");
}

/// Adds a descriptor to an epoll instance, or changes its events.
inline void
Watch(int epoll, int operation, int descriptor, uint32_t events)
{
    epoll_event event{events, {}};
    event.data.fd = descriptor;
    Check(epoll_ctl(epoll, operation, descriptor, &event), "epoll_ctl");
}

/// An IPv4 address with a port, in the form that the socket calls take.
class Endpoint
{
  public:
    explicit Endpoint(uint32_t address = 0, uint16_t port = 0)
        : m_address{AF_INET, htons(port), {htonl(address)}, {}}
    {
    }

    sockaddr* Get()
    {
        return reinterpret_cast<sockaddr*>(&m_address);
    }

    uint32_t GetAddress() const
    {
        return ntohl(m_address.sin_addr.s_addr);
    }

    socklen_t size{sizeof(sockaddr_in)};

  private:
    sockaddr_in m_address;
};

} // namespace authenticationload

#endif // AUTHENTICATION_LOAD_SYSTEM_CALLS_H
