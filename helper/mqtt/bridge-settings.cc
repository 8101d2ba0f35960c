/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bridge-settings.h"

#include "ns3/boolean.h"
#include "ns3/bridged-topic.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-string.h"
#include "ns3/node-plan.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/string.h"
#include "ns3/text-format.h"
#include "ns3/timer-list.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string OF_ALL_BRIDGES = "mqtt.bridge.";

/// @return the index of a bridge that shares its client identifier at its remote broker.
std::optional<std::size_t>
FindSharedId(const BridgeLayout& layout)
{
    std::set<std::pair<uint32_t, std::string>> ids;
    for (uint32_t broker = 1; broker <= std::min(layout.bridged, 2U); ++broker)
    {
        for (std::size_t index = 0; index < layout.bridges.size(); ++index)
        {
            const auto& bridge = layout.bridges[index];
            if (!ids.emplace(bridge.remote, bridge.GetClientId(NameBroker(broker))).second)
            {
                return index;
            }
        }
    }
    return std::nullopt;
}

/// Takes the direction IN from each rule whose filter a later outgoing rule unsubscribes from.
/// @return whether there is such a rule
bool
CancelUnsubscribed(std::vector<MqttBridgeTopic>& rules)
{
    bool hasCancelled = false;
    std::set<std::string> unsubscribed;
    for (std::size_t index = rules.size(); index-- > 0;)
    {
        auto& rule = rules[index];
        if (!rule.IsIn())
        {
            unsubscribed.insert(rule.GetRemoteFilter());
        }
        else if (unsubscribed.count(rule.GetRemoteFilter()) > 0)
        {
            hasCancelled = true;
            if (std::exchange(rule.direction, MqttBridgeTopic::Direction::OUT) ==
                MqttBridgeTopic::Direction::IN)
            {
                rules.erase(rules.begin() + static_cast<std::ptrdiff_t>(index));
            }
        }
    }
    return hasCancelled;
}

} // namespace

BridgeSettings::BridgeSettings(const ScenarioFields& scenario, std::optional<ScenarioFields> entry)
    : m_scenario(scenario),
      m_entry(std::move(entry))
{
}

std::vector<BridgeSettings>
BridgeSettings::List(const ScenarioFields& scenario)
{
    std::vector<BridgeSettings> bridges;
    for (const auto& entry : scenario.GetEntries("mqtt.bridges"))
    {
        if (bridges.size() == BridgeLayout::MOST_BRIDGES)
        {
            scenario.Refuse("mqtt.bridges", Format("at most {} bridges", bridges.size()), "more");
        }
        bridges.push_back({scenario, entry});
    }
    if (bridges.empty())
    {
        bridges.push_back({scenario, std::nullopt});
    }
    return bridges;
}

BridgeLayout
BridgeSettings::ReadLayout(const ScenarioFields& scenario)
{
    BridgeLayout layout;
    layout.bridged = static_cast<uint32_t>(scenario.GetCount("mqtt.bridgedBrokers"));
    const auto configured = scenario.GetTexts("mqtt.configuredBrokers");
    if (configured.empty() || NodeSelection(configured).Matches(NameBroker(layout.bridged)))
    {
        layout.mountPoint = scenario.FindText("mqtt.mountPoint");
    }
    if (layout.bridged == 0)
    {
        return layout;
    }
    layout.bridges.clear();
    for (const auto& settings : List(scenario))
    {
        auto& bridge = layout.bridges.emplace_back();
        bridge.topics = settings.ReadRules();
        if (settings.FindText("attemptUnsubscribe") == "true")
        {
            CancelUnsubscribed(bridge.topics);
        }
        const uint64_t remote = settings.m_entry ? settings.m_entry->GetCount("remote") : 0;
        bridge.remote = remote == 0 ? 0 : layout.bridged + remote;
        if (const auto id = settings.FindText("clientId"); !id.empty())
        {
            bridge.clientId = id;
        }
        else if (layout.bridges.size() > 1)
        {
            bridge.clientId += "." + std::to_string(layout.bridges.size());
        }
        bridge.transport = settings.FindText("transport");
        bridge.echoes = !settings.IsV5() && settings.FindText("tryPrivate") == "false";
        bridge.endsLoops = settings.IsV5() && scenario.FindText("mqtt.deviations") != "true";
    }
    return layout;
}

void
BridgeSettings::Check(const ScenarioPoint& scenario)
{
    const auto bridges = List(scenario);
    for (const auto& bridge : bridges)
    {
        bridge.CheckValues();
    }
    if (const auto shared = FindSharedId(ReadLayout(scenario)))
    {
        const auto [fields, name] = bridges[*shared].Locate("clientId");
        fields.Warn(DiagnosticCode::ALWAYS_FAILS,
                    name,
                    "several bridges have this client identifier, so they disconnect each other",
                    "give each its own; in a scenario, {node} stands for the bridged broker");
    }
}

std::string
BridgeSettings::FindIrregularity(const ScenarioFields& scenario)
{
    const auto layout = ReadLayout(scenario);
    if (layout.bridges.size() > 1 || layout.bridges.front().remote != 0)
    {
        return "mqtt.bridges";
    }
    if (FindSharedId(layout))
    {
        return "mqtt.bridge.clientId";
    }
    const bool limitsSize =
        !std::ranges::contains(std::array{"", "0B"},
                               List(scenario).front().FindText("maxPacketSize"));
    return limitsSize ? "mqtt.bridge.maxPacketSize" : "";
}

std::pair<const ScenarioFields&, std::string>
BridgeSettings::Locate(const std::string& field) const
{
    if (m_entry && !m_scenario.Find(OF_ALL_BRIDGES + field))
    {
        return {*m_entry, field};
    }
    return {m_scenario, OF_ALL_BRIDGES + field};
}

std::string
BridgeSettings::FindText(const std::string& field) const
{
    const auto [fields, name] = Locate(field);
    return fields.FindText(name);
}

std::string
BridgeSettings::FindKey(const std::string& field) const
{
    const auto [fields, name] = Locate(field);
    return fields.Find(name) ? fields.GetName(name) : "";
}

std::vector<MqttBridgeTopic>
BridgeSettings::ReadRules() const
{
    const auto [fields, name] = Locate("topics");
    std::vector<MqttBridgeTopic> rules;
    for (const auto& text : fields.GetTexts(name))
    {
        if (const auto rule = MqttBridgeTopic::Parse("topic " + text))
        {
            rules.push_back(*rule);
        }
    }
    return rules.empty() ? BridgeLayout::Bridge().topics : rules;
}

bool
BridgeSettings::IsV5() const
{
    return std::ranges::contains(std::array{"", "5"}, FindText("protocolVersion"));
}

void
BridgeSettings::CheckValues() const
{
    const auto [owner, topics] = Locate("topics");
    std::vector<std::string> invalid;
    for (const auto& rule : owner.GetTexts(topics))
    {
        if (!MqttBridgeTopic::Parse("topic " + rule))
        {
            invalid.push_back(rule);
        }
    }
    owner.RefuseEach(topics, EXPECTED_BRIDGE_TOPIC, invalid);
    if (auto rules = ReadRules();
        FindText("attemptUnsubscribe") == "true" && CancelUnsubscribed(rules))
    {
        owner.Warn(DiagnosticCode::NOT_BRIDGED,
                   topics,
                   "a rule 'out' unsubscribes from the filter of an earlier incoming rule",
                   "use the direction 'both'");
    }
    if (const auto [fields, name] = Locate("keepAlive");
        fields.Find(name) && fields.GetTime(name) > Seconds(UINT16_MAX))
    {
        fields.Refuse(name, "at most 65535s");
    }
    for (const char* field : {"clientId", "user", "notificationTopic"})
    {
        constexpr std::size_t LONGEST = 4096; // [B] so a topic with it stays below MQTT's 65,535
        if (const auto [fields, name] = Locate(field);
            !IsMqttString(FindText(field)) || FindText(field).size() > LONGEST)
        {
            fields.Refuse(name, "at most 4096 bytes without control characters");
        }
    }
    if (m_scenario.FindText("mqtt.deviations") != "true" ||
        m_scenario.GetCount("mqtt.bridgedBrokers") == 0)
    {
        return;
    }
    if (const auto [fields, name] = Locate("startType");
        FindText("startType") == "once" && m_scenario.GetText("mqtt.mosquitto") == "2.0.11")
    {
        fields.Warn(DiagnosticCode::ALWAYS_FAILS,
                    name,
                    "Debian's mosquitto 2.0.11 never connects such a bridge",
                    "for another build, set mqtt.mosquitto");
    }
    if (IsV5() && m_scenario.GetCount("mqtt.maxInflightMessages") == 0 &&
        FindText("receiveMaximum").empty())
    {
        m_scenario.Warn(
            DiagnosticCode::ALWAYS_FAILS,
            "mqtt.maxInflightMessages",
            "an MQTT 5 bridge of mosquitto 2.0 sends this 0 as its Receive Maximum, and is refused",
            "set a limit such as 1000");
    }
}

void
BridgeSettings::ListTimers(TimerList& timers) const
{
    const auto bridge = CreateObject<MqttBridge>();
    Configure(*bridge);
    TimeValue keepAlive;
    bridge->GetClient()->GetAttribute("KeepAlive", keepAlive);
    bridge->Dispose();
    timers.Add("1.5 times a bridge's keepAlive", keepAlive.Get() * 3 / 2); // MQTT 5.0, 3.1.2.10
    if (const auto [fields, name] = Locate("sessionExpiry"); fields.Find(name) && IsV5())
    {
        timers.Add("a bridge's sessionExpiry", fields.GetTime(name));
    }
}

void
BridgeSettings::Configure(MqttBridge& bridge) const
{
    bridge.topics = ReadRules(); // with those that the layout lacks, as they are unsubscribed
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        if (!key.GetName().starts_with(OF_ALL_BRIDGES) || key.GetAttribute().empty())
        {
            continue;
        }
        if (const auto text = FindText(key.GetName().substr(OF_ALL_BRIDGES.size())); !text.empty())
        {
            bridge.SetAttribute(key.GetAttribute(), *key.MakeValue(text));
        }
    }
    if (const auto isClean = FindText("localCleanSession"); !isClean.empty())
    {
        bridge.SetAttribute("LocalSession",
                            StringValue(isClean == "true" ? "clean" : "persistent"));
    }
    bridge.SetAttribute("SpeaksVersion31", BooleanValue(FindText("protocolVersion") == "3"));
    MqttClient& client = *bridge.GetClient();
    client.SetAttribute("ProtocolVersion", UintegerValue(IsV5() ? 5 : 4));
    if (const auto [fields, name] = Locate("receiveMaximum"); fields.Find(name))
    {
        MqttProperties properties;
        properties.Add(MqttPropertyId::RECEIVE_MAXIMUM,
                       static_cast<uint32_t>(fields.GetCount(name)));
        client.SetConnectProperties(properties);
    }
    const auto setTime = [&](const char* field, const char* attribute) {
        if (const auto [fields, name] = Locate(field); fields.Find(name))
        {
            client.SetAttribute(attribute, TimeValue(fields.GetTime(name)));
        }
    };
    setTime("keepAlive", "KeepAlive");
    setTime("reconnectDelay", "ReconnectDelay");
    setTime("maxReconnectDelay", "MaximumReconnectDelay");
    setTime("sessionExpiry", "SessionExpiryInterval");
    setTime("reconnectJitter", "ReconnectJitter");
    const bool deviates = m_scenario.FindText("mqtt.deviations") == "true";
    if (deviates)
    {
        setTime("keepAlive", "ConnectTimeout"); // lib/util_mosq.c
    }
    // mosquitto's src/net.c sets TCP_NODELAY only at accept.
    client.SetAttribute("NoDelay", BooleanValue(!deviates && m_scenario.GetFlag("mqtt.noDelay")));
    if (const auto noDelay = FindText("noDelay"); !noDelay.empty())
    {
        client.SetAttribute("NoDelay", StringValue(noDelay));
    }
}

} // namespace iotledger
} // namespace ns3
