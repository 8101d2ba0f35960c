/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-properties.h"

#include "ns3/host-placement.h"
#include "ns3/scenario-quantity.h"

namespace ns3
{
namespace iotledger
{

CostProperties::CostProperties(const ProfileKind& kind, std::vector<PropertyRow>& rows)
    : m_kind(kind.name),
      m_rows(rows)
{
}

void
CostProperties::AddWord(const std::string& property, const std::string& word)
{
    m_rows.push_back({0, m_kind, "", "range", property, word});
}

void
CostProperties::AddWords(const std::string& property, const std::set<std::string>& words)
{
    for (const auto& word : words)
    {
        AddWord(property, word);
    }
}

void
CostProperties::AddFlag(const std::string& property, bool isSet)
{
    AddWord(property, isSet ? "true" : "false");
}

void
CostProperties::AddCount(const std::string& property, uint64_t count)
{
    AddWord(property, quantity::FormatNumber(static_cast<double>(count)));
}

void
CostProperties::AddTime(const std::string& property, const Time& time)
{
    AddWord(property, quantity::FormatNumber(static_cast<double>(time.GetNanoSeconds()) / 1e9));
}

void
CostProperties::AddScale(const std::string& key, double scale, const std::string& host)
{
    if (scale != 1 && m_scales.insert(key).second)
    {
        m_rows.push_back({0, m_kind, host, "scale", key, quantity::FormatNumber(scale)});
    }
}

void
CostProperties::AddSpeed(const HostPlacement& host)
{
    const bool isOfHost = m_kind == HOST_PROFILES.name;
    AddScale("hosts." + host.name + ".speed", host.speed, isOfHost ? host.name : "");
}

void
CostProperties::ExcludeRound(const std::string& label)
{
    m_rows.push_back({0, m_kind, "", "excluded", "round", label});
}

} // namespace iotledger
} // namespace ns3
