/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCHEME_SERVERS_H
#define SCHEME_SERVERS_H

#include "round-trip.h"

#include <atomic>
#include <openssl/ssl.h>

// Servers with one thread. They run until the process is killed, or throw std::runtime_error.

namespace authenticationload
{

/// Answers each datagram. A repeated one gets its reply again, without computing.
[[noreturn]] void ServeUdp(int socket, const std::vector<RoundTrip>& scheme);

/// Serves one authentication on each connection, which the client closes.
[[noreturn]] void ServeTcp(int listener, const std::vector<RoundTrip>& scheme);

/// Completes a handshake on each connection, and closes it.
/// @param ends gets the time [s] at which each client's handshake was complete
[[noreturn]] void ServeTls(int listener, SSL_CTX* context, std::atomic<double>* ends);

} // namespace authenticationload

#endif // SCHEME_SERVERS_H
