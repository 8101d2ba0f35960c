/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "device-part.h"

#include "ns3/boolean.h"
#include "ns3/counted.h"
#include "ns3/devices-rows.h"
#include "ns3/draw-recorder.h"
#include "ns3/freezer.h"
#include "ns3/key-verification-part.h"
#include "ns3/message-tracker.h"
#include "ns3/mqtt-part.h"
#include "ns3/network-description.h"
#include "ns3/process.h"
#include "ns3/random-variable-stream.h"
#include "ns3/run-statistics.h"
#include "ns3/scenario-point.h"
#include "ns3/sending-period.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/wait-recorder.h"

#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

const PartMaker DEVICE_PART("devices", [](Simulation& simulation) {
    auto* keys = simulation.Find<KeyVerificationPart>();
    simulation.Add<DevicePart>(*simulation.Find<MqttPart>(),
                               keys ? &keys->GetEndpoints() : nullptr);
});

} // namespace

DevicePart::DevicePart(SharedNetwork& network, const MqttPart& mqtt, SecuredEndpoints* keys)
    : m_network(network),
      m_mqttPart(mqtt),
      m_mqtt(mqtt.GetMqtt()),
      m_keys(keys),
      m_recorder(network.run)
{
}

void
DevicePart::AddNodes()
{
    for (const auto& group : m_network.scenario.Get<DeviceSettings>().groups)
    {
        for (uint32_t number = 1; number <= group.count; ++number)
        {
            const auto name = group.name + std::to_string(number);
            m_devices.push_back(
                {m_mqtt->Place(name, m_network.hosts, m_network.transport), &group, number});
            auto& device = m_devices.back();
            m_network.AddNode(device.environment.node, name);
            const auto& host = device.environment.machine.host;
            Ptr<Executor> processor = host;
            if (m_network.description->Get(name).host->isFair)
            {
                processor = CreateObject<Process>(host);
            }
            device.loop = CreateObject<ProgramLoop>(host, processor, device.environment.strand);
            if (group.hasKeys)
            {
                m_keys->Add(device.environment);
            }
        }
    }
}

void
DevicePart::Install(int64_t stream)
{
    const auto draw = CreateObject<UniformRandomVariable>();
    draw->SetStream(stream++);
    const double spread = m_network.scenario.Get<DeviceSettings>().startSpread.GetSeconds();
    for (auto& device : m_devices)
    {
        device.delay = device.group->startDelay + Seconds(draw->GetValue(0, spread));
        stream += InstallDevice(device, stream);
        InstallCosts(device, draw);
    }
}

void
DevicePart::Start(std::function<void()> ended)
{
    m_ended = std::move(ended);
    if (!m_holderEnded)
    {
        Begin();
    }
}

std::string
DevicePart::GetAwaited() const
{
    return m_isOver
               ? ""
               : "the programs of " + Counted(m_devices.size() - m_idle, "devices") + " to end";
}

void
DevicePart::Visit(const Visitor& visitor) const
{
    for (const auto& device : m_devices)
    {
        visitor(device.environment.name, *device.node);
    }
}

void
DevicePart::Halt()
{
    m_isOver = true;
    std::map<std::string, bool> haveStarted; // by group
    for (const auto& device : m_devices)
    {
        device.node->Halt();
        haveStarted[device.group->name] |= device.node->HasStarted();
    }
    for (const auto& [group, hasStarted] : haveStarted)
    {
        if (!hasStarted)
        {
            m_network.events.Add("run",
                                 "never-started",
                                 "no program of the group " + group + " has started");
        }
    }
}

void
DevicePart::Write(const std::string& folder) const
{
    m_recorder.Write(folder);
    auto computations = MakeCsvTable(ComputationRow::Describe());
    for (const auto& [users, costs] : m_costs)
    {
        costs.AddRows(computations, m_network.run);
    }
    computations.Write(folder + "/computations.csv");
}

void
DevicePart::Describe(RunStatistics& statistics) const
{
    std::map<std::string, std::set<std::string>> computed; // by group
    for (const auto& [users, costs] : m_costs)
    {
        const auto operations = costs.ListOperations();
        computed[users.first].insert(operations.begin(), operations.end());
    }
    const auto warnings = FindUnchargedCosts(m_network.scenario, *m_network.description, computed);
    statistics.diagnostics.insert(statistics.diagnostics.end(), warnings.begin(), warnings.end());
}

void
DevicePart::Dispose()
{
    for (const auto& device : m_devices)
    {
        if (device.node)
        {
            device.node->Dispose();
            device.loop->Dispose();
        }
    }
}

const std::vector<DevicePart::Device>&
DevicePart::GetDevices() const
{
    return m_devices;
}

void
DevicePart::Hold(std::function<void()> ended)
{
    m_holderEnded = std::move(ended);
}

void
DevicePart::Begin()
{
    m_mqttPart.FindPeriod("devices")->WhenReady([this] { StartPrograms(); });
}

void
DevicePart::StartPrograms()
{
    for (const auto& device : m_devices)
    {
        const Freezer::Scope ofNode(device.environment.node);
        Simulator::Schedule(device.delay, [this, &device] {
            if (!m_isOver)
            {
                device.node->Begin();
            }
        });
    }
    m_network.BeginLoad("devices");
    Simulator::Schedule(m_network.scenario.Get<DeviceSettings>().duration, [this] { End(); });
}

/// @return how many random streams it took.
int64_t
DevicePart::InstallDevice(Device& device, int64_t stream)
{
    const auto& environment = device.environment;
    const auto& name = environment.name;
    const auto& group = *device.group;
    const auto client = m_mqtt->AddClient(environment, name);
    if (auto* tracker = m_mqttPart.GetTracker())
    {
        tracker->SetTimed(*client);
    }
    if (group.hasLastingSession)
    {
        client->SetAttribute("CleanStart", BooleanValue(false));
        client->SetAttribute("SessionExpiryInterval", TimeValue(Seconds(UINT32_MAX)));
    }
    device.node =
        CreateObject<DeviceNode>(name, device.number, client, device.loop, m_network.events);
    auto& node = *device.node;
    if (group.hasKeys)
    {
        node.GetAccess().verify = [this, &name](const auto& owner, const auto& data, auto done) {
            m_keys->Verify(name, owner, data, std::move(done));
        };
        m_keys->ListenToNodes(name, [&node](const auto& sender, const auto& data) {
            node.HandleData(sender, data);
        });
    }
    m_recorder.Watch(node, group.name);
    m_network.draws->WatchProgram(node, *client, name);
    const auto getLoad = [&device] {
        const Time wait = std::max(device.node->GetUnread().wait, device.loop->GetWait());
        return ResourceLoad{Time(), wait};
    };
    const auto getTotals = [&device] {
        QueueTotals totals = device.node->GetUnread().totals;
        totals += device.loop->GetTotals();
        return totals;
    };
    m_network.load.WatchDepartures("unread", name, group.name, getLoad, getTotals);
    m_network.load.GetWaits().Watch("unread", name, group.name, WaitRecorder::SPEED, getTotals);
    m_network.faults.AddProgram(name, node);
    m_network.connections.Watch(client,
                                name,
                                m_mqtt->GetBrokers()[environment.broker].environment.name);
    const auto board = m_network.MakeBoard(environment.node, name);
    node.SetBoard(board);
    auto source =
        ResourceRecorder::Source::Of(environment.node, name, group.name, environment.machine);
    source.board = board;
    m_network.resources->Watch(source);
    auto program = OWN_DEVICES.Make(group.program, group.parameters, node);
    client->SetStartTime(program->StartsBeforeConnecting() ? Time() : device.delay);
    node.Install(std::move(program), [this](bool isIdle) {
        m_idle = isIdle ? m_idle + 1 : m_idle - 1;
        if (m_idle == m_devices.size() && !m_isOver)
        {
            // A program is still in its call, and may go on.
            Simulator::ScheduleNow([this] {
                if (m_idle == m_devices.size())
                {
                    End();
                }
            });
        }
    });
    return group.hasKeys
               ? 0
               : environment.crypto->AssignStreams(stream); // else the key verification has
}

void
DevicePart::InstallCosts(const Device& device, const Ptr<UniformRandomVariable>& random)
{
    const auto& group = device.group->name;
    const auto& host = *m_network.description->Get(device.environment.name).host;
    const auto& profile = device.environment.machine.profile;
    auto& costs =
        m_costs.try_emplace({group, host.name}, group, host, profile, random).first->second;
    device.node->GetAccess().charge = [&costs](const auto& operations, Time time) {
        return costs.Charge(operations, time);
    };
}

void
DevicePart::End()
{
    if (std::exchange(m_isOver, true))
    {
        return;
    }
    for (const auto& device : m_devices)
    {
        device.node->Stop();
    }
    if (m_holderEnded)
    {
        m_holderEnded();
    }
    m_mqttPart.FindPeriod("devices")->End();
    m_ended();
}

} // namespace iotledger
} // namespace ns3
