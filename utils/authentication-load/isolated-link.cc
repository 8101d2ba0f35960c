/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "isolated-link.h"

#include "system-calls.h"

#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <limits>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace authenticationload
{

namespace
{

constexpr std::size_t MTU = 1500; //!< [B] the default of both kinds of device

void
RunIp(const std::string& arguments)
{
    if (std::system(("ip " + arguments).c_str()) != 0)
    {
        throw std::runtime_error("'ip " + arguments + "' failed");
    }
}

int
OpenTunnel()
{
    const int tunnel = Check(open("/dev/net/tun", O_RDWR | O_NONBLOCK), "/dev/net/tun");
    ifreq request{};
    std::strcpy(request.ifr_name, "wire"); // NOLINT: it fits
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    Check(ioctl(tunnel, TUNSETIFF, &request), "TUNSETIFF");
    return tunnel;
}

} // namespace

IsolatedLink::IsolatedLink(double delay, double loss, uint32_t seed)
    : m_delay(delay),
      m_loss(loss),
      m_random(seed)
{
    for (const Side side : {SERVER, CLIENTS})
    {
        Check(unshare(CLONE_NEWNET), "a network namespace needs root");
        m_namespaces[side] = Check(open("/proc/self/ns/net", O_RDONLY), "/proc/self/ns/net");
        m_tunnels[side] = delay > 0 ? OpenTunnel() : -1;
    }
    if (delay <= 0)
    {
        RunIp("link add name wire type veth peer name wire netns /proc/self/fd/" +
              std::to_string(m_namespaces[SERVER]));
    }
    for (const Side side : {SERVER, CLIENTS})
    {
        Enter(side);
        RunIp("link set dev lo up");
        RunIp("link set dev wire txqueuelen 30000 up"); // the link itself drops no burst
        RunIp(side == SERVER ? "address add 10.93.0.2/24 dev wire"
                             : "address add 10.93.0.1/24 dev wire");
        RunIp(side == SERVER ? "route add 10.64.0.0/12 via 10.93.0.1"
                             : "route add local 10.64.0.0/12 dev lo");
    }
}

void
IsolatedLink::Enter(Side side) const
{
    Check(setns(m_namespaces[side], CLONE_NEWNET), "setns");
}

void
IsolatedLink::AddTo(int epoll) const
{
    if (m_delay > 0)
    {
        Watch(epoll, EPOLL_CTL_ADD, m_tunnels[CLIENTS], EPOLLIN);
        Watch(epoll, EPOLL_CTL_ADD, m_tunnels[SERVER], EPOLLIN);
    }
}

double
IsolatedLink::Forward()
{
    if (m_delay > 0)
    {
        Take(CLIENTS);
        Take(SERVER);
    }
    const double now = ReadClock();
    while (!m_packets.empty() && m_packets.front().due <= now)
    {
        const Packet& packet = m_packets.front();
        const auto written =
            write(m_tunnels[packet.receiver], packet.bytes.data(), packet.bytes.size());
        Check(static_cast<int>(written), "write to the tunnel");
        m_packets.pop_front();
    }
    return m_packets.empty() ? std::numeric_limits<double>::infinity() : m_packets.front().due;
}

void
IsolatedLink::Take(Side sender)
{
    std::array<char, MTU> bytes;
    for (ssize_t size = 0; (size = read(m_tunnels[sender], bytes.data(), bytes.size())) > 0;)
    {
        if (!m_loss(m_random))
        {
            const Side receiver = sender == CLIENTS ? SERVER : CLIENTS;
            m_packets.push_back({ReadClock() + m_delay, receiver, std::string(bytes.data(), size)});
        }
    }
}

} // namespace authenticationload
