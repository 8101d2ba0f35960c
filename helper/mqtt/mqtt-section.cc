/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/mqtt-broker-profile.h"
#include "ns3/node-group.h"
#include "ns3/profile-warnings.h"
#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

namespace ns3
{
namespace iotledger
{
namespace
{

class MqttSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        point.AddNodes({"broker"});
        point.AddNodes(NameNodes("broker", point.GetCount("mqtt.bridgedBrokers")));
    }

    void Check(ScenarioPoint& point) const override
    {
        std::string machine;
        point.CheckProfile("mqtt.profile", "a broker profile", [&machine](const auto& name) {
            machine = MqttBrokerProfile::Read(name).GetMachine();
        });
        if (point.GetText("mqtt.profile") != "none")
        {
            WarnOfCostsOnSlowHosts(point, {"broker"}, "the costs of mqtt.profile", machine);
        }
        if (const double keepAlive = point.GetTime("mqtt.keepAlive").GetSeconds(); keepAlive > 0)
        {
            RunLength::WarnOfSamples(point,
                                     1 + point.GetNumber("mqtt.bridgedBrokers"),
                                     static_cast<double>(point.GetNodeNames().size() - 1) /
                                         keepAlive);
        }
    }
};

const MqttSection MQTT_SECTION("mqtt");

} // namespace
} // namespace iotledger
} // namespace ns3
