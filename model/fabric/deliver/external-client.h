/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EXTERNAL_CLIENT_H
#define EXTERNAL_CLIENT_H

#include "ns3/grpc-stream.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/shared-bytes.h"

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What a server knows of a client that is a real program. Internal.
 *
 * The listener for real programs aggregates one to each channel that it accepts. Simulated clients
 * have none: they go by the simulated clock, and do not bind their requests to TLS.
 *
 * Source: Hyperledger Fabric v2.5.15, common/deliver/binding.go.
 */
class ExternalClient : public Object
{
  public:
    /// @return the real time since 1970-01-01 UTC; none if it is not known
    using Clock = std::function<std::optional<Time>()>;

    /// Where a real program reaches peers and orderers, such as "peer0.org1.example.com:7051", by
    /// their simulated endpoints, such as "peer1.org1:7051".
    using Addresses = std::map<std::string, std::string>;

    static TypeId GetTypeId();

    /// @param certificate that the client has shown in mutual TLS (DER); empty: there is none
    /// @param addresses see GetAddresses
    ExternalClient(const SharedBytes& certificate, Clock clock, Addresses addresses = {});

    /// @return the client of an open call; null if it is a simulated one
    static Ptr<ExternalClient> Find(const GrpcStream& stream);

    /// @return whether a request that claims this hash of a TLS certificate may be served
    bool IsBound(const std::string& claimedHash) const;

    std::optional<Time> GetClock() const;

    /// @return the addresses of those nodes that have a port. It is empty in the replay of a
    /// recording before version 3, whose programs got the same answers as simulated clients.
    const Addresses& GetAddresses() const;

  private:
    std::string m_certificateHash; //!< SHA-256; empty without mutual TLS
    Clock m_clock;
    Addresses m_addresses;
};

} // namespace iotledger
} // namespace ns3

#endif /* EXTERNAL_CLIENT_H */
