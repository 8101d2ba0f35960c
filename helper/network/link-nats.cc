/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "link-nats.h"

#include "ns3/access-links.h"
#include "ns3/event-log.h"
#include "ns3/names.h"
#include "ns3/node-list.h"
#include "ns3/node.h"
#include "ns3/scenario-fields.h"

#include <algorithm>
#include <functional>

namespace ns3
{
namespace iotledger
{

LinkNats::LinkNats(const ScenarioFields& scenario)
    : m_isFiltering(scenario.GetFlag("network.natFiltering")),
      m_general(Read(scenario, "network.link."))
{
    for (const auto& entry : scenario.GetEntries("network.links"))
    {
        m_entries.push_back(Read(entry, ""));
        m_index.Add(entry.GetNodes("nodes"));
    }
}

std::string
LinkNats::FindKey() const
{
    if (m_general.HasNat())
    {
        return "network.link.natTimeout";
    }
    const bool isInList =
        std::any_of(m_entries.begin(), m_entries.end(), std::mem_fn(&Settings::HasNat));
    return isInList ? "network.links" : "";
}

std::optional<NatDescription>
LinkNats::Find(const std::string& name, GeneralLink general) const
{
    Settings nat = general == GeneralLink::ACCESS ? m_general : Settings();
    for (const auto number : m_index.Find(name))
    {
        const Settings& entry = m_entries[number];
        nat.timeout = entry.isWhole || entry.timeout ? entry.timeout : nat.timeout;
        nat.action = entry.isWhole || !entry.action.empty() ? entry.action : nat.action;
    }
    if (!nat.HasNat())
    {
        return std::nullopt;
    }
    return NatDescription{*nat.timeout, nat.action.empty() ? "drop" : nat.action};
}

void
LinkNats::Install(uint32_t node,
                  const std::string& name,
                  GeneralLink general,
                  EventLog& events) const
{
    if (const auto nat = Find(name, general))
    {
        const auto expired = [&events, name, idle = nat->timeout](uint32_t other) {
            const auto peer = Names::FindName(NodeList::GetNode(other));
            events.Add(name, "nat-timeout", peer, EventFields().Peer(peer).Duration(idle));
        };
        const auto action = nat->action == "drop"     ? CarrierNat::Action::DROP
                            : nat->action == "reject" ? CarrierNat::Action::REJECT
                                                      : CarrierNat::Action::RESET;
        CarrierNat::Install(node, nat->timeout, action, expired);
        CarrierNat::Find(node)->SetDatagramFiltering(m_isFiltering);
    }
}

bool
LinkNats::Settings::HasNat() const
{
    return timeout && timeout->IsStrictlyPositive();
}

LinkNats::Settings
LinkNats::Read(const ScenarioFields& fields, const std::string& prefix)
{
    Settings settings;
    settings.isWhole = !fields.FindText(prefix + "profile").empty();
    fields.Take(prefix + "natTimeout", &ScenarioFields::GetTime, settings.timeout);
    settings.action = fields.FindText(prefix + "natAction");
    return settings;
}

} // namespace iotledger
} // namespace ns3
