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

    static TypeId GetTypeId();

    /// @param certificate that the client has shown in mutual TLS (DER); empty: there is none
    ExternalClient(const SharedBytes& certificate, Clock clock);

    /// @return the client of an open call; null if it is a simulated one
    static Ptr<ExternalClient> Find(const GrpcStream& stream);

    /// @return whether a request that claims this hash of a TLS certificate may be served
    bool IsBound(const std::string& claimedHash) const;

    std::optional<Time> GetClock() const;

  private:
    std::string m_certificateHash; //!< SHA-256; empty without mutual TLS
    Clock m_clock;
};

} // namespace iotledger
} // namespace ns3

#endif /* EXTERNAL_CLIENT_H */
