/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HANDSHAKE_WORKLOAD_H
#define HANDSHAKE_WORKLOAD_H

#include "ns3/certificate-authority.h"
#include "ns3/crypto-profile.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Measures the remainder of a TLS handshake. Internal.
 *
 * libssl performs whole TLS 1.3 handshakes in memory, as a usual program sets it up: X25519,
 * AES-256-GCM, an ECDSA leaf with one intermediate, two tickets, no session cache, and contexts
 * that are made once. Each end is timed from SSL_new to SSL_free. The operations that TlsCosts
 * lists for these messages are timed right after each handshake and subtracted, so that both meet
 * the same speed of the machine.
 */
class HandshakeWorkload
{
  public:
    /// The keys and certificates of both ends.
    struct Keys
    {
        SharedBytes root;
        CertifiedKey ofServer;
        CertifiedKey ofClient;
    };

    HandshakeWorkload(); //!< makes the keys; call it outside of any RandomScope

    /// Call this function, and the one that it returns, inside a RandomScope.
    /// @return a function that samples [ns] a @p part; it aborts the program if OpenSSL fails
    std::function<double()> Prepare(CryptoOperation part) const;

  private:
    Keys m_keys;
};

} // namespace iotledger
} // namespace ns3

#endif /* HANDSHAKE_WORKLOAD_H */
