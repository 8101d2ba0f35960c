/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef REPLAYED_TLS_H
#define REPLAYED_TLS_H

#include "round-trip.h"

#include <memory>
#include <openssl/ssl.h>

namespace authenticationload
{

struct TlsOptions
{
    std::string folder; //!< with root.pem, and the chain and key in server.pem and client.pem
    std::string group;  //!< as OpenSSL names it
    int version;        //!< TLS1_3_VERSION or TLS1_2_VERSION
    bool isMutual;
    bool isResumed;
};

/**
 * @brief A libssl server, and a client's recorded bytes that complete a handshake with it.
 *
 * A real client takes more CPU time than the server, so one core could not load the server. To let
 * the clients replay one recording, the process gets the same random bytes from OpenSSL each time,
 * after the generator has done its work. The server computes and verifies everything as usual.
 * All errors are std::runtime_error.
 */
struct ReplayedTls
{
    explicit ReplayedTls(const TlsOptions& options);

    std::shared_ptr<SSL_CTX> server;
    std::vector<RoundTrip> roundTrips;
};

} // namespace authenticationload

#endif // REPLAYED_TLS_H
