/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ROUND_TRIP_H
#define ROUND_TRIP_H

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace authenticationload
{

/// A client's message, what the server computes for it, and the server's reply.
struct RoundTrip
{
    /// A reply of this size lasts until the server closes the connection.
    static constexpr std::size_t UNTIL_CLOSED = SIZE_MAX;

    std::string request;
    std::size_t replySize; //!< [B]
    std::vector<std::function<void()>> operations{};
};

/// The first bytes of each datagram, in both directions.
struct DatagramHeader
{
    uint32_t client;
    uint32_t roundTrip; //!< its place in the scheme
};

constexpr std::size_t LARGEST_MESSAGE = 65'536; //!< [B]

} // namespace authenticationload

#endif // ROUND_TRIP_H
