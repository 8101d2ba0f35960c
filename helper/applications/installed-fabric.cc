/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "installed-fabric.h"

#include "ns3/class-log.h"
#include "ns3/host-profile.h"
#include "ns3/profile-file.h"
#include "ns3/program-results.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricHelper);

namespace
{

/// [s] that the administrator waits after its start, between attempts, and for the other peers to
/// commit the definition. Our choice.
constexpr int64_t PAUSE = 1;

} // namespace

InstalledFabric::InstalledFabric(FabricNetwork::Settings said, std::string profile)
    : settings(std::move(said)),
      costProfile(std::move(profile)),
      costs(costProfile, *CreateObject<FabricCostFactors>())
{
    costs.Configure(network);
    network.SetProcessConfigure(
        [this](const std::string& role, Process& process) { costs.Configure(role, process); });
}

Ptr<Installation>
InstalledFabric::Prepare(Ptr<Node> node, const std::string& role, const std::string& name)
{
    auto installation = Installation::On(node, role, name);
    auto& machine = installation->environment.machine;
    const auto place = ProfilePlace::Find(FABRIC_PROFILES, costProfile);
    const bool hasOwnCosts = place && !place->isShipped; // measured where the servers run
    if (role != "client")
    {
        NS_ABORT_MSG_IF(machine.profile->IsMicrocontroller() && !hasOwnCosts,
                        "FabricHelper: node "
                            << node->GetId()
                            << " is a microcontroller, which cannot run a server of the ledger; "
                               "give it a host profile such as raspberry-pi-4");
        m_measuredSpeed = m_measuredSpeed.value_or(hasOwnCosts ? machine.ledgerSpeed : 1);
    }
    machine.ledgerSpeed = std::min(1.0, machine.ledgerSpeed / m_measuredSpeed.value_or(1));
    if (m_prepared.insert(node->GetId()).second)
    {
        costs.Configure(*machine.host, *machine.disk);
        machine.ScaleDiskSyncs();
        node->GetObject<HostProfile>()->Reapply(true);
    }
    return installation;
}

void
InstalledFabric::PlanDefinition()
{
    Simulator::ScheduleNow([this] { // the start time may be set until then
        const auto administrator = network.GetAdministrator(settings.channels.front());
        const Time start = ReadAttribute<TimeValue>(*administrator, "StartTime");
        Simulator::ScheduleWithContext(administrator->GetNode()->GetId(),
                                       start + Seconds(PAUSE),
                                       &InstalledFabric::Define,
                                       this);
    });
}

void
InstalledFabric::WhenReady(std::function<void()> task)
{
    if (m_isReady)
    {
        task();
        return;
    }
    m_waiting.push_back(std::move(task));
}

void
InstalledFabric::Define()
{
    const auto& channel = settings.channels.front();
    if (network.GetAdministrator(channel)->IsStopped())
    {
        obstacle = "the administrator has stopped";
        return;
    }
    network.Define(channel, [this](const TransactionResult& result) {
        IOT_LOG_INFO(FabricHelper,
                     "defining the chaincode ended as " << result.code << " " << result.error);
        obstacle = result.IsSuccess() ? "committed too late" : result.code + ": " + result.error;
        Simulator::Schedule(Seconds(PAUSE),
                            result.IsSuccess() ? &InstalledFabric::BecomeReady
                                               : &InstalledFabric::Define,
                            this);
    });
}

void
InstalledFabric::BecomeReady()
{
    m_isReady = true;
    for (const auto& task : std::exchange(m_waiting, {}))
    {
        task();
    }
}

} // namespace iotledger
} // namespace ns3
