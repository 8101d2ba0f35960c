/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ISOLATED_LINK_H
#define ISOLATED_LINK_H

#include <array>
#include <cstdint>
#include <deque>
#include <random>
#include <string>

namespace authenticationload
{

constexpr uint32_t SERVER_ADDRESS = 0x0a5d0002; //!< 10.93.0.2
constexpr uint32_t FIRST_CLIENT = 0x0a400001;   //!< in 10.64.0.0/12, which the clients own
constexpr uint32_t MOST_CLIENTS = 1'000'000;
constexpr uint16_t PORT = 5684;

/**
 * @brief Two new network namespaces and the link between them. No packet can leave them.
 *
 * A link without delay is a veth pair. One with delay is two TUN devices, between which Forward
 * carries the packets, because not every kernel has netem. All errors are std::runtime_error.
 */
class IsolatedLink
{
  public:
    enum Side
    {
        CLIENTS,
        SERVER,
    };

    /// @param delay [s] and @param loss a share of the packets apply to each direction
    IsolatedLink(double delay, double loss, uint32_t seed);

    /// Moves the process to a side. A socket stays on the side on which it was made.
    void Enter(Side side) const;

    /// Makes @p epoll wake up when Forward has a packet to take.
    void AddTo(int epoll) const;

    /// Takes the packets that were sent, and delivers those that are due.
    /// @return when the next one is due [s], on the monotonic clock; infinite if there is none
    double Forward();

  private:
    struct Packet
    {
        double due; //!< [s]
        Side receiver;
        std::string bytes;
    };

    void Take(Side sender);

    double m_delay; //!< [s]
    std::bernoulli_distribution m_loss;
    std::mt19937 m_random;
    std::array<int, 2> m_namespaces{};
    std::array<int, 2> m_tunnels{};
    std::deque<Packet> m_packets; //!< the earliest first
};

} // namespace authenticationload

#endif // ISOLATED_LINK_H
