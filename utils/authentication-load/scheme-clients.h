/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCHEME_CLIENTS_H
#define SCHEME_CLIENTS_H

#include "isolated-link.h"
#include "round-trip.h"

#include <queue>
#include <unordered_map>

namespace authenticationload
{

constexpr double TIMEOUT = 30; //!< [s] the default of authentication.timeout

/**
 * @brief Clients that each authenticate once, and compute nothing, so that one core can be 2,000.
 *
 * Over UDP, a client repeats its request after 1, 2, 4 and 8 s, as the simulator does by default.
 * Over TCP, each client has an address of its own. All errors are std::runtime_error.
 */
class SchemeClients
{
  public:
    /// When clients start.
    struct Load
    {
        std::vector<double> starts; //!< [s] after the call of Run, ascending
        std::size_t window;         //!< a client starts only while fewer than this are unfinished
    };

    /// Times are in seconds, on the monotonic clock.
    struct Client
    {
        double start;
        double end{0}; //!< when its last reply was complete; 0: it has not been
        uint32_t roundTrip{0};
        std::size_t received{0}; //!< [B] of that round trip's reply
    };

    SchemeClients(IsolatedLink& link, const std::vector<RoundTrip>& scheme, bool usesUdp);

    /// Returns the clients, when each has finished or given up.
    const std::vector<Client>& Run(const Load& load);

  private:
    struct Timer
    {
        double due; //!< [s]
        DatagramHeader request;
        int retransmissions; //!< so far

        bool operator>(const Timer& other) const
        {
            return due > other.due;
        }
    };

    void Start();
    void SendDatagram(uint32_t client, int retransmissions);
    double FireTimer(); //!< @return when the next one is due [s]
    void Wait(double until);
    void ReadDatagram();
    void HandleConnection(int socket, uint32_t events);
    bool Advance(Client& client); //!< after a reply; @return whether it has another round trip

    IsolatedLink& m_link;
    const std::vector<RoundTrip>& m_scheme;
    int m_epoll;
    int m_udp{-1}; //!< the socket of all clients; -1: they use TCP
    std::vector<Client> m_clients;
    std::size_t m_finished{0};
    std::unordered_map<int, uint32_t> m_connections; //!< the client of each socket
    std::priority_queue<Timer, std::vector<Timer>, std::greater<>> m_timers;
    std::vector<char> m_buffer;
};

/// @return a TCP socket with TCP_NODELAY and CUBIC, as simulated ones have
int OpenTcpSocket();

} // namespace authenticationload

#endif // SCHEME_CLIENTS_H
