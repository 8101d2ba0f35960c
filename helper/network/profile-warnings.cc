/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "profile-warnings.h"

#include "ns3/energy-figures.h"
#include "ns3/host-helper.h"
#include "ns3/network-section.h"
#include "ns3/node-plan.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// An entry of `hosts:`, with its profile.
struct ProfiledHost
{
    ScenarioFields fields;
    const CryptoProfile* profile;
};

/// @return the hosts that run nodes of @p roles.
std::vector<ProfiledHost>
FindHostsOfRoles(ScenarioPoint& point, const std::vector<std::string>& roles)
{
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    auto& profiles = point.GetCache<CryptoProfiles>();
    CheckHosts(hosts, {}, {}, profiles);
    const NodeIndex index(hosts);
    std::set<std::string> names;
    for (const auto& set : point.Get<NodePlan>().GetSets())
    {
        const bool isServer =
            set.tier != NodeTier::CLIENT && std::ranges::contains(roles, set.role);
        for (uint64_t number = 0; isServer && number < set.names.count; ++number)
        {
            names.insert(
                hosts[index.FindFirst(set.names.Get(number)).value_or(hosts.size() - 1)].name);
        }
    }
    std::vector<ProfiledHost> found;
    for (const auto& entry : point.GetEntries("hosts"))
    {
        if (names.contains(entry.GetLabel()))
        {
            found.push_back({entry, &profiles.at(entry.GetText("profile"))});
        }
    }
    return found;
}

/// Warns at the key that names the profile of @p host.
void
WarnOfHost(const ScenarioPoint& point,
           const ProfiledHost& host,
           const std::string& reason,
           const std::string& hint)
{
    const auto code = DiagnosticCode::UNSUITABLE_PROFILE;
    host.fields.FindWritten("profile") ? host.fields.Warn(code, "profile", reason, hint)
                                       : point.Warn(code, "crypto.profile", reason, hint);
}

std::string
GetProcessor(const std::string& machine)
{
    return machine.substr(0, machine.find(','));
}

} // namespace

void
RefuseMicrocontrollers(ScenarioPoint& point,
                       const std::vector<std::string>& roles,
                       const std::string& program,
                       const std::string& remedy)
{
    for (const auto& [host, profile] : FindHostsOfRoles(point, roles))
    {
        const bool isSaid = host.Find("microcontroller");
        if (isSaid ? !host.GetFlag("microcontroller") : !profile->IsMicrocontroller())
        {
            continue;
        }
        const auto expected = "a machine that can run " + program + ", not a microcontroller";
        const auto hint =
            "set " + host.GetName("profile") + " to one such as raspberry-pi-4, or " + remedy;
        if (isSaid || host.FindWritten("profile"))
        {
            host.Refuse(isSaid ? "microcontroller" : "profile", expected, {}, hint);
        }
        point.Refuse("crypto.profile", expected, {}, hint);
    }
}

void
WarnOfCostsOnSlowHosts(ScenarioPoint& point,
                       const std::vector<std::string>& roles,
                       const std::string& costs,
                       const std::string& machine)
{
    const auto processor = GetProcessor(machine);
    for (const auto& host : FindHostsOfRoles(point, roles))
    {
        if (FindBoardSpeed(*host.profile) < 1 && !host.fields.FindWritten("speed") &&
            !host.fields.Find("ledgerSpeed") &&
            GetProcessor(host.profile->GetDescription()) != processor)
        {
            auto reason = costs;
            reason += " apply to the machine on which they were measured (" + processor + "), ";
            reason += "and are not slower on " + host.profile->GetName();
            WarnOfHost(point,
                       host,
                       reason,
                       "measure them there, or set " + host.fields.GetName("speed") +
                           ", which scales them and cryptography (1 accepts them as they are)");
        }
    }
}

void
WarnOfDisksOnSlowHosts(ScenarioPoint& point, const std::vector<std::string>& roles)
{
    for (const auto& host : FindHostsOfRoles(point, roles))
    {
        if (FindBoardSpeed(*host.profile) < 1 && !host.fields.FindWritten("disk"))
        {
            WarnOfHost(point,
                       host,
                       "the disk has the timings of a server disk, and is not slower on " +
                           host.profile->GetName(),
                       "describe it in " + host.fields.GetName("disk"));
        }
    }
}

void
WarnOfUnknownSleepPower(ScenarioPoint& point, const std::string& node)
{
    const auto& name = FindHost(point.Get<NetworkSettings>().hosts, node).name;
    for (const auto& host : point.GetEntries("hosts"))
    {
        const auto energy = host.GetLabel() == name ? MachineEnergy::Read(host) : MachineEnergy();
        if (energy.idle && !energy.sleep)
        {
            host.Warn(DiagnosticCode::UNSUITABLE_PROFILE,
                      host.Find("power.idle") ? "power.idle" : "profile",
                      "this host has no power figure for deep sleep, so it draws its idle "
                      "power while it sleeps",
                      "set power.sleep");
        }
    }
}

} // namespace iotledger
} // namespace ns3
