/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OFFERED_LOAD_H
#define OFFERED_LOAD_H

#include "ns3/nstime.h"

#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

struct NodeGroup;

/// What each node of a NodeSet sends and receives, as far as the scenario tells. Internal.
struct NodeLoad
{
    /// [B] A call of a ledger has at least the caller's X.509 certificate in PEM, as from
    /// cryptogen.
    static constexpr double LEDGER_CALL_BYTES = 800;

    double byteRate{0}; //!< [B/s] at least, sent and received together

    /// Whether messages reach the node that answer none of its own. Nothing: only a run tells.
    std::optional<bool> isAddressed{};
};

/// The load of a scenario before it runs, which each Section adds to. Internal.
struct OfferedLoad
{
    std::map<std::string, NodeLoad> nodes; //!< by NodeSet::key

    NodeLoad Get(const std::string& key) const; //!< @return an unknown load if it has none

    /// @return the arrivals of all nodes of a group [1/s]; 0 if a plug-in decides them.
    static double GetArrivalRate(const NodeGroup& group, const Time& duration);
};

} // namespace iotledger
} // namespace ns3

#endif // OFFERED_LOAD_H
