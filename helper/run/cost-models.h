/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_MODELS_H
#define COST_MODELS_H

#include "ns3/cost-properties.h"
#include "ns3/cost-rows.h"
#include "ns3/profile-file.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;

/// A profile or a built-in cost model, as a scenario uses it. Internal.
struct CostModelUse
{
    std::string kind; //!< as in profiles.csv
    std::string role; //!< of the nodes of a host, a link or a cell
    std::string host;
    std::string key;                   //!< that names the profile
    std::optional<ProfilePlace> place; //!< nothing: the model is built in
};

/// Collects each use of a cost model once, and reads each profile once. Internal.
class CostModelList
{
  public:
    /// What a model gives the costs of. profiles.csv has its rows in this order.
    enum Subject
    {
        LEDGER,
        LINK,
        BROKER,
        HOST,
        SERVICE,
    };

    void AddBuiltIn(Subject subject, std::string_view kind, const std::string& role = "");

    /// @param key that has the value @p nameOrPath
    void AddProfile(Subject subject,
                    const ProfileKind& kind,
                    const std::string& key,
                    const std::string& nameOrPath,
                    const std::string& role = "",
                    const std::string& host = "");

    /// Adds the profile that a key names. @return false if it names none
    bool AddNamed(Subject subject, const ScenarioPoint& point, const std::string& key);

    std::vector<CostModelUse> Get() const;

  private:
    void Add(Subject subject, CostModelUse use);

    std::multimap<Subject, CostModelUse> m_uses;
    std::set<std::tuple<std::string, std::string, std::string>> m_known; //!< kind, role and key
    std::map<std::pair<std::string_view, std::string>, std::optional<ProfilePlace>> m_places;
};

/// What the sections of a scenario say of their costs, in Section::DescribeCosts. Internal.
struct CostDescription
{
    CostModelList models;
    std::vector<PropertyRow> properties; //!< CostProperties adds them
};

/// @return the costs of all sections of a scenario, and those of its hosts and links. Internal.
CostDescription CollectCosts(const ScenarioPoint& point, const NetworkDescription& network);

} // namespace iotledger
} // namespace ns3

#endif // COST_MODELS_H
