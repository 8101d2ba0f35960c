/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SERVE_SECTION_H
#define SERVE_SECTION_H

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Where real programs enter the network, and the server that they reach. @ingroup iot-ledger
struct GuestPort
{
    std::string protocol; //!< mqtt or fabric
    std::string node;     //!< guest1 …
    std::string server;   //!< the node of a broker or peer
};

/// What `serve:` says of nodes and ports. @ingroup iot-ledger
struct ServeSettings
{
    std::vector<std::string> guests; //!< guest1, and all up to the last that a port names
    std::vector<GuestPort> ports;    //!< those of MQTT first
};

} // namespace iotledger
} // namespace ns3

#endif // SERVE_SECTION_H
