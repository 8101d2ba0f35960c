/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_PROPERTIES_H
#define COST_PROPERTIES_H

#include "ns3/cost-rows.h"
#include "ns3/nstime.h"
#include "ns3/profile-file.h"

#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct HostPlacement;

/// Adds the rows of properties.csv for one kind of costs. doc/trust.rst defines the properties.
/// Internal.
class CostProperties
{
  public:
    CostProperties(const ProfileKind& kind, std::vector<PropertyRow>& rows);

    void AddWord(const std::string& property, const std::string& word);
    void AddWords(const std::string& property, const std::set<std::string>& words);
    void AddFlag(const std::string& property, bool isSet);
    void AddCount(const std::string& property, uint64_t count);
    void AddTime(const std::string& property, const Time& time); //!< in seconds

    /// Adds a key that scales the costs, once, unless it is 1.
    void AddScale(const std::string& key, double scale, const std::string& host = "");

    void AddSpeed(const HostPlacement& host);
    void ExcludeRound(const std::string& label);

  private:
    std::string_view m_kind;
    std::vector<PropertyRow>& m_rows;
    std::set<std::string> m_scales;
};

} // namespace iotledger
} // namespace ns3

#endif // COST_PROPERTIES_H
