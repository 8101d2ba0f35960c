/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_FLIGHTS_H
#define TLS_FLIGHTS_H

#include "ns3/crypto-profile.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// What one end of a TLS handshake does between two messages of the other. Internal.
struct TlsFlight
{
    /// An operation, as TlsCostObserver is told of it.
    struct Charge
    {
        CryptoOperation operation;
        uint64_t size;
        int count;
    };

    bool isServer;
    std::vector<Charge> charges{};
    uint64_t bytes{0}; //!< of the records that it sends; 0: the handshake needs none of them
};

/// One end of a handshake. Internal.
struct TlsEnd
{
    std::string node;
    std::shared_ptr<const CryptoProfile> profile;
};

/// The flights of a client's first two handshakes. Internal.
struct TlsFlights
{
    std::vector<TlsFlight> full;
    std::vector<TlsFlight> resumed; //!< empty if the second handshake is a full one, too
};

/// @return the flights with a scenario's settings. The two ends exchange their records directly,
/// and no simulated time passes. Internal.
TlsFlights ListTlsFlights(const ScenarioPoint& point, const TlsEnd& client, const TlsEnd& server);

} // namespace iotledger
} // namespace ns3

#endif // TLS_FLIGHTS_H
