/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SOCKET_COSTS_H
#define SOCKET_COSTS_H

#include "ns3/operation-cost.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The CPU time that a program and its kernel spend on sockets, on a core of speed 1.
 * Internal.
 *
 * The times are the medians of the host's profile, unless the user gives them under the profile's
 * names. A given time holds for every size.
 */
class SocketCosts
{
  public:
    static constexpr const char* READ = "socket-read";
    static constexpr const char* WRITE = "socket-write";

    SocketCosts(std::shared_ptr<const CryptoProfile> profile, const GivenCosts& given);

    Time GetRead(uint64_t bytes) const;
    Time GetWrite(uint64_t bytes) const;
    Time GetConnection() const; //!< @return for one end to open and close a TCP connection

  private:
    std::shared_ptr<const CryptoProfile> m_profile;
    std::optional<Time> m_givenRead;
    std::optional<Time> m_givenWrite;
};

} // namespace iotledger
} // namespace ns3

#endif // SOCKET_COSTS_H
