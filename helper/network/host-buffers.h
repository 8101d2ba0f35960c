/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HOST_BUFFERS_H
#define HOST_BUFFERS_H

#include "ns3/node-tcp-buffers.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// @return the key `tcp` of a host profile, except for the buffers that @p transport sets, which
/// override it. Internal.
/// @throws std::invalid_argument with file, line and key
TcpBuffers LoadTcpBuffers(const std::string& profile, TcpBuffers transport = {});

/// @return for each of NetworkSettings::hosts, the buffers that it has instead of those of
/// `network.tcp`: from `hosts.*.tcp`, or else from its profile. Internal.
std::vector<TcpBuffers> ReadHostBuffers(const ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif /* HOST_BUFFERS_H */
