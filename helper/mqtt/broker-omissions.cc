/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-omissions.h"

#include "ns3/host.h"
#include "ns3/mqtt-broker.h"
#include "ns3/omission-recorder.h"
#include "ns3/scenario-point.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Warns if the broker would take long to save what it holds now. @param connectionMemory [B]
void
CheckDatabaseSize(const MqttBroker& broker, uint64_t connectionMemory, OmissionRecorder& omissions)
{
    // mosquitto saves in its only thread (src/loop.c). In its issue 3110, 125 MB stopped it for 6
    // s. This takes half a second at that rate, and 10 ms at the default rate of a Disk.
    constexpr uint64_t LARGE_DATABASE = 10'000'000; // [B]
    if (broker.GetMemory() > broker.GetConnectedClients() * connectionMemory + LARGE_DATABASE)
    {
        omissions.Add("mqtt.persistence",
                      "the time to save. The broker had over 10 MB of messages to save, and a real "
                      "mosquitto serves no client meanwhile: 125 MB can take 6 s");
    }
}

} // namespace

void
WatchBrokerOmissions(MqttBroker& broker, uint64_t connectionMemory, OmissionRecorder& omissions)
{
    const auto checkSave = [&broker, connectionMemory, &omissions] {
        CheckDatabaseSize(broker, connectionMemory, omissions);
    };
    broker.TraceConnectWithoutContext("Saved", MakeSink<>(checkSave));

    const auto checkFilter = [&omissions](const std::string& /* client */,
                                          const std::string& filter) {
        if (filter.rfind(OmissionList::LOAD_AVERAGE_TOPICS, 0) == 0)
        {
            omissions.Add("", OmissionList::LOAD_AVERAGES);
        }
    };
    broker.TraceConnectWithoutContext(
        "Subscribed",
        MakeSink<const std::string&, const std::string&>(checkFilter));
}

void
CheckSavesOnChanges(const ScenarioPoint& scenario,
                    const MqttBroker& broker,
                    uint64_t connectionMemory,
                    OmissionRecorder& omissions)
{
    // Each save syncs the disk, which takes 0.44 ms by default (Disk): a fifth of this interval.
    constexpr double SHORT_INTERVAL = 2.2e-3; // [s]
    const std::string key = "mqtt.autosaveChanges";
    if (!scenario.GetFlag("mqtt.persistence") || !scenario.Find(key) || scenario.GetCount(key) == 0)
    {
        return;
    }
    const uint64_t saves = broker.GetStatistics().publishReceived / scenario.GetCount(key);
    if (saves > 0)
    {
        CheckDatabaseSize(broker, connectionMemory, omissions);
    }
    if (static_cast<double>(saves) * SHORT_INTERVAL >
        std::max(1.0, omissions.GetLoadTime().GetSeconds()))
    {
        omissions.Add(key,
                      "the time to save. A real mosquitto would save hundreds of times per second, "
                      "and wait for its disk each time");
    }
}

void
CheckWebSocketLoad(const ScenarioPoint& scenario, const Host& host, OmissionRecorder& omissions)
{
    // From this utilization on, a tenth more CPU time makes a packet stay a fifth longer (M/M/1).
    constexpr double BUSY = 0.5;
    const auto isBusy = [&omissions](const ResourceLoad& thread) {
        return thread.busy.GetSeconds() > BUSY * omissions.GetLoadTime().GetSeconds();
    };
    const auto& threads = host.GetStrandLoads();
    if (scenario.GetFlag("mqtt.webSocket") && std::any_of(threads.begin(), threads.end(), isBusy))
    {
        omissions.Add("mqtt.webSocket", OmissionList::WEBSOCKET_CPU);
    }
}

} // namespace iotledger
} // namespace ns3
