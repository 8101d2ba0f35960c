/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_LOGS_H
#define PEER_LOGS_H

#include "ns3/nstime.h"

#include <cstdint>
#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{

class FabricNetwork;
class FabricPeer;

/**
 * @ingroup iot-ledger
 * @brief Writes, for each peer, the lines of a real peer's log that report durations. Internal.
 *
 * The format is Fabric's default, without colors, sequence numbers and the parts of a commit. As in
 * Fabric, the durations of blocks and chaincodes are rounded down to whole milliseconds.
 *
 * Source: the log of a peer of Hyperledger Fabric v3.1.4, at level INFO.
 */
class PeerLogs
{
  public:
    explicit PeerLogs(const FabricNetwork& network); //!< watches its peers

    /// Writes PEER.log for each peer. @throws std::runtime_error if it cannot
    void Write(const std::string& folder) const;

  private:
    void Watch(FabricPeer& peer, std::string& log) const;
    /// Adds a line to @p log. @param logger, function the source of the line in Fabric
    void Add(std::string& log,
             Time time,
             const char* logger,
             const char* function,
             const std::string& message) const;

    int64_t m_epoch;                           //!< simulated time zero [s] since 1970-01-01 UTC
    std::map<std::string, std::string> m_logs; //!< by peer
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_LOGS_H */
