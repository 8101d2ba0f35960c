/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "socket-costs.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double MEDIAN_QUANTILE = 0.5;

std::optional<Time>
FindGivenTime(const GivenCosts& given, const std::string& name)
{
    const auto found = given.find(name);
    return found == given.end() ? std::nullopt : std::optional(found->second);
}

} // namespace

SocketCosts::SocketCosts(std::shared_ptr<const CryptoProfile> profile, const GivenCosts& given)
    : m_profile(std::move(profile)),
      m_givenRead(FindGivenTime(given, READ)),
      m_givenWrite(FindGivenTime(given, WRITE))
{
}

Time
SocketCosts::GetRead(uint64_t bytes) const
{
    return m_givenRead ? *m_givenRead
                       : m_profile->GetCost(CryptoOperation::SOCKET_READ, bytes, MEDIAN_QUANTILE);
}

Time
SocketCosts::GetWrite(uint64_t bytes) const
{
    return m_givenWrite ? *m_givenWrite
                        : m_profile->GetCost(CryptoOperation::SOCKET_WRITE, bytes, MEDIAN_QUANTILE);
}

Time
SocketCosts::GetConnection() const
{
    // Measured with a server in C on Linux: a request takes 57 us on a new connection, and 9.5 us
    // over UDP, nearly all of which is one read and one write.
    constexpr int64_t READS_AND_WRITES = 5;
    return READS_AND_WRITES * (GetRead(0) + GetWrite(0));
}

} // namespace iotledger
} // namespace ns3
