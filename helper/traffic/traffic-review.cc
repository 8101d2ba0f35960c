/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "traffic-review.h"

#include "ns3/bridged-topic.h"
#include "ns3/broker-settings.h"
#include "ns3/mqtt-string.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"
#include "ns3/traffic-section.h"

#include <algorithm>
#include <map>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The rules of ReviewTraffic.
class TrafficReview
{
  public:
    TrafficReview(const ScenarioPoint& point,
                  const BrokerSettings& settings,
                  std::vector<Diagnostic>& warnings)
        : m_point(point),
          m_settings(settings),
          m_traffic(point.Get<TrafficSettings>()),
          m_network(point),
          m_warnings(warnings)
    {
    }

    void Check()
    {
        const auto subscribers = m_point.GetEntries("traffic.subscribers");
        ForEachGroup("traffic.subscribers", [&](std::size_t place, const NodeDescription& nodes) {
            CheckQos(subscribers[place], nodes, "grant");
            for (const auto& filter : m_traffic.subscribers[place].topics)
            {
                const auto shared = SplitSharedFilter(filter);
                m_filters[*nodes.broker].emplace(shared ? shared->filter : filter);
            }
        });
        const auto publishers = m_point.GetEntries("traffic.publishers");
        ForEachGroup("traffic.publishers", [&](std::size_t place, const NodeDescription& nodes) {
            CheckQos(publishers[place], nodes, "accept");
            CheckPayload(publishers[place], *nodes.broker);
            if (!m_traffic.bridgeTopics.empty())
            {
                CheckMainBroker(publishers[place], m_traffic.publishers[place], nodes);
                CheckBridge(m_traffic.publishers[place], nodes);
            }
        });
    }

  private:
    const char* GetRulesKey() const
    {
        const char* common = "mqtt.bridge.topics";
        return m_point.Find(common) || !m_point.Find("mqtt.bridges") ? common : "mqtt.bridges";
    }

    /// Calls @p visit with each group of alike nodes of a list, and its entry's place in the list.
    template <typename Visit>
    void ForEachGroup(const std::string& list, Visit visit) const
    {
        std::size_t place = 0; // the groups are in the order of the entries
        for (const auto& nodes : m_network.GetGroups())
        {
            if (!nodes.set->key.starts_with(list))
            {
                continue;
            }
            while (nodes.set->key != NameListEntry(list, place))
            {
                ++place;
            }
            visit(place, nodes);
        }
    }

    void Warn(DiagnosticCode code,
              const ScenarioFields& map,
              const std::string& field,
              const std::string& reason,
              const std::string& hint = "")
    {
        m_warnings.push_back(
            Diagnostic::Because(code, map.GetLocation(field), map.GetName(field), reason, hint));
    }

    /// @param verb what the broker does not do with that QoS
    void CheckQos(const ScenarioFields& entry, const NodeDescription& nodes, const char* verb)
    {
        const auto broker = NameBroker(*nodes.broker);
        const uint64_t highest = m_settings.GetMaxQos(broker);
        if (entry.GetCount("qos") > highest)
        {
            const bool isOwn = entry.FindWritten("qos") != nullptr;
            Warn(nodes.set->role == "publisher" ? DiagnosticCode::ALWAYS_FAILS
                                                : DiagnosticCode::LOWER_QOS,
                 isOwn ? entry : m_point,
                 isOwn ? "qos" : "mqtt.qos",
                 Format("{} does not {} QoS {} for {}",
                        broker,
                        verb,
                        entry.GetText("qos"),
                        nodes.GetFirstName()),
                 Format("use QoS {}", highest));
        }
    }

    void CheckPayload(const ScenarioFields& entry, uint32_t brokerNumber)
    {
        const auto broker = NameBroker(brokerNumber);
        const auto quotas = m_settings.GetRateLimits(broker);
        if (quotas && quotas->maxPayload > 0 && entry.GetSize("payload") > quotas->maxPayload)
        {
            Warn(DiagnosticCode::ALWAYS_FAILS,
                 entry,
                 "payload",
                 Format("{} will refuse every message above {} (mqtt.rateLimit.maxPayload)",
                        broker,
                        quantity::FormatSize(quotas->maxPayload)));
        }
    }

    /// Warns of messages that a bridge forwards, and that the main broker refuses.
    void CheckMainBroker(const ScenarioFields& entry,
                         const PublisherGroup& group,
                         const NodeDescription& nodes)
    {
        const auto topic = group.GetTopic(nodes.GetFirstName());
        const BridgedTopic bridged(m_traffic.bridges, topic, *nodes.broker);
        const auto* there = bridged.Find(0);
        if (*nodes.broker == 0 || !there)
        {
            return;
        }
        CheckPayload(entry, 0);
        const uint64_t highest = m_settings.GetMaxQos(NameBroker(0));
        const uint64_t qos = std::min<uint64_t>(there->qos, entry.GetCount("qos"));
        if (qos > highest && qos <= m_settings.GetMaxQos(NameBroker(*nodes.broker)))
        {
            Warn(DiagnosticCode::LOWER_QOS,
                 m_point,
                 GetRulesKey(),
                 Format("{} does not accept QoS {}, so it refuses the messages of {} that the "
                        "bridge queues before it has connected",
                        NameBroker(0),
                        qos,
                        topic),
                 Format("give the bridge a rule with QoS {}", highest));
        }
    }

    void CheckBridge(const PublisherGroup& group, const NodeDescription& nodes)
    {
        const auto node = nodes.GetFirstName();
        const auto topic = group.GetTopic(node);
        const BridgedTopic bridged(m_traffic.bridges, topic, *nodes.broker);
        const int qos = std::stoi(group.fields.at("qos"));
        if (bridged.IsInLoop())
        {
            Warn(DiagnosticCode::ALWAYS_FAILS,
                 m_point,
                 "mqtt.bridges",
                 "the messages of " + topic + " go round between two bridges without end",
                 "let only one bridge to each remote broker carry this topic");
        }
        bool isReceived = false;
        std::optional<uint32_t> missed; // a broker whose subscribers would want it
        for (const auto& [broker, filters] : m_filters)
        {
            bool isReached = false;
            for (const auto& filter : filters)
            {
                isReached = isReached || bridged.Reaches(filter, broker);
                missed = bridged.IsMeantFor(filter, broker) ? broker : missed;
            }
            if (!isReached)
            {
                continue;
            }
            isReceived = true;
            if (bridged.Find(broker)->qos == 0 && qos > 0)
            {
                Warn(DiagnosticCode::LOWER_QOS,
                     m_point,
                     GetRulesKey(),
                     "the bridge forwards " + topic +
                         " at QoS 0, so it loses messages while it is disconnected",
                     "give its rule the QoS 1");
            }
        }
        if (isReceived || !missed)
        {
            return;
        }
        const auto* renamed = bridged.Find(*missed);
        const auto& layout = m_traffic.bridges;
        const auto mounted = (layout.IsBridged(*nodes.broker) ? layout.mountPoint : "") + topic;
        const auto why =
            renamed ? Format("{} arrives at {} as {}", topic, NameBroker(*missed), renamed->name)
                    : Format("no rule forwards {} from {} to {}",
                             mounted,
                             NameBroker(*nodes.broker),
                             NameBroker(*missed));
        Warn(DiagnosticCode::NOT_BRIDGED,
             m_point,
             GetRulesKey(),
             Format("the messages of {} reach no subscriber, because {}", node, why),
             renamed ? "change the subscribers' topics"
                     : "change the publishers' topic, or add a rule");
    }

    const ScenarioPoint& m_point;
    const BrokerSettings& m_settings;
    const TrafficSettings& m_traffic;
    const NetworkDescription m_network;
    std::vector<Diagnostic>& m_warnings;
    std::map<uint32_t, std::set<std::string>> m_filters; //!< of the subscribers, by their broker
};

} // namespace

void
ReviewTraffic(const ScenarioPoint& point, std::vector<Diagnostic>& warnings)
{
    if (point.Find("mqtt.rateLimit") || point.Find("mqtt.maxQos") ||
        point.Find("mqtt.bridge.topics") || point.Find("mqtt.bridges"))
    {
        const BrokerSettings settings(point);
        TrafficReview(point, settings, warnings).Check();
    }
}

} // namespace iotledger
} // namespace ns3
