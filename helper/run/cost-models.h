/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_MODELS_H
#define COST_MODELS_H

#include "ns3/cost-rows.h"
#include "ns3/profile-file.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class HostHelper;
class NetworkDescription;
class ScenarioPoint;
struct NodeDescription;

/// A profile or a built-in cost model, as a scenario uses it. Internal.
struct CostModelUse
{
    std::string kind; //!< as in profiles.csv
    std::string role; //!< of the nodes of a host, a link or a cell
    std::string host;
    std::string key;                   //!< that names the profile
    std::optional<ProfilePlace> place; //!< nothing: the model is built in
};

/// @return the entry of `network.links`, or `network.link`, that gives some nodes' link a field,
/// such as delay or profile; empty if none does. Internal.
/// @param network the resolved section of this name
std::string FindLinkEntry(const ScenarioValue& network,
                          const NodeDescription& nodes,
                          const std::string& field);

/// @return the profiles and built-in cost models that a scenario's nodes use. Internal.
std::vector<CostModelUse> ListCostModels(const ScenarioPoint& point,
                                         const NetworkDescription& network);

/// @return the rows of charges.csv, for the nodes that @p hosts has placed. Internal.
CsvTable MakeChargeTable(const HostHelper& hosts, const NetworkDescription& network, uint64_t run);

} // namespace iotledger
} // namespace ns3

#endif // COST_MODELS_H
