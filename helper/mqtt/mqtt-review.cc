/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-review.h"

#include "ns3/broker-settings.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The rules of ReviewMqtt.
struct MqttReview
{
    const ScenarioPoint& point;
    const BrokerSettings& settings;
    const NetworkDescription& network;
    std::vector<Diagnostic>& warnings;

    static bool IsClient(const NodeDescription& group)
    {
        return group.broker && group.set->role != "broker";
    }

    void Warn(DiagnosticCode code,
              const std::string& key,
              const std::string& reason,
              const std::string& hint) const
    {
        warnings.push_back(Diagnostic::Because(code, point.GetLocation(key), key, reason, hint));
    }

    void CheckRefusals() const
    {
        if (point.Has("serve"))
        {
            return;
        }
        bool hasClient = false; // at a configured broker
        bool admitsAny = false;
        for (const auto& node : point.GetNodeNames())
        {
            const auto* group = network.Find(node);
            if (group && IsClient(*group) && settings.IsConfigured(NameBroker(*group->broker)))
            {
                hasClient = true;
                admitsAny = settings.accounts.Admits(node);
            }
            if (admitsAny)
            {
                break;
            }
        }
        if (hasClient && !admitsAny && !point.GetEntries("mqtt.users").empty())
        {
            Warn(DiagnosticCode::ALWAYS_FAILS,
                 "mqtt.users",
                 "the broker will refuse every client, because none has a valid user name and "
                 "password",
                 "name the clients of a user in its key 'nodes', or in mqtt.credentials");
        }
        if (hasClient && settings.RefusesKeepAlive() && !settings.rateLimit.limits)
        {
            Warn(DiagnosticCode::ALWAYS_FAILS,
                 "mqtt.keepAlive",
                 "mosquitto " + point.GetText("mqtt.mosquitto") +
                     " will refuse every MQTT 3.1.1 client with this keep-alive",
                 "set a keep-alive within mqtt.maxKeepAlive, or set that limit to 0s");
        }
    }

    void CheckKeepAliveQuota(const NodeDescription& group) const
    {
        const auto quotas = settings.GetRateLimits(NameBroker(*group.broker));
        const Time wanted = point.GetTime("mqtt.keepAlive");
        if (!quotas || quotas->maxKeepAlive.IsZero() || group.set->rhythm.sleeps ||
            (!wanted.IsZero() && wanted <= quotas->maxKeepAlive))
        {
            return;
        }
        const auto longest = quantity::FormatTime(quotas->maxKeepAlive);
        Warn(DiagnosticCode::OVERRIDDEN,
             "mqtt.keepAlive",
             Format("the broker uses {} instead (mqtt.rateLimit.maxKeepAlive){}",
                    longest,
                    point.GetCount("mqtt.protocolVersion") == 5
                        ? ""
                        : ", and disconnects MQTT 3.1.1 clients that stay silent for longer"),
             "set it to at most " + longest);
    }

    /// @return the longest keep-alive in `mqtt.bridges` that is within @p limit; 0 if none is.
    Time FindLongestBridgeKeepAlive(const Time& limit) const
    {
        Time longest;
        for (const auto& bridge : point.GetEntries("mqtt.bridges"))
        {
            const Time keepAlive =
                bridge.Find("keepAlive") ? bridge.GetTime("keepAlive") : Seconds(60);
            longest = keepAlive <= limit ? std::max(longest, keepAlive) : longest;
        }
        return longest;
    }

    void CheckIdleMargin(const NodeDescription& group) const
    {
        // Paho for Python looks at its keep-alive once a second (client.py, loop), and was 0.25 s
        // late in github.com/vernemq/vernemq, issue 676.
        const Time margin = Seconds(1) + 2 * group.link.delay;
        const auto& rhythm = group.set->rhythm;
        std::string key = IsClient(group) ? "mqtt.keepAlive" : "mqtt.bridge.keepAlive";
        Time silence = point.Find(key) ? point.GetTime(key) : Seconds(60); // as MqttBridge has it
        if (!IsClient(group) && !point.Find(key) && !point.GetEntries("mqtt.bridges").empty())
        {
            key = "mqtt.bridges";
            silence = FindLongestBridgeKeepAlive(group.nat->timeout);
        }
        std::string what = "a keep-alive";
        if (rhythm.section == "traffic" && rhythm.arrivals == "periodic" &&
            (silence.IsZero() || rhythm.interval < silence))
        {
            key = "traffic.publishers";
            silence = rhythm.interval;
            what = "an interval";
        }
        const Time timeout = group.nat->timeout;
        if (rhythm.sleeps || silence.IsZero() || silence > timeout || silence + margin <= timeout)
        {
            return;
        }
        Warn(DiagnosticCode::TIGHT_MARGIN,
             key,
             Format("with {} of {}, {} beats its idle timeout of {} only by exact timing. Real "
                    "clients send up to 1 s late, and are dropped",
                    what,
                    quantity::FormatTime(silence),
                    group.GetFirstName(),
                    quantity::FormatTime(timeout)),
             "use a keep-alive of " + quantity::FormatTime(timeout * 3 / 4) + " or less");
    }
};

} // namespace

void
ReviewMqtt(const ScenarioPoint& point, std::vector<Diagnostic>& warnings)
{
    const BrokerSettings settings(point);
    const bool mayRefuse = !point.GetEntries("mqtt.users").empty() || settings.RefusesKeepAlive();
    if (!mayRefuse && !settings.rateLimit.limits && LinkNats(point).FindKey().empty())
    {
        return;
    }
    const NetworkDescription network(point);
    const MqttReview review{point, settings, network, warnings};
    review.CheckRefusals();
    for (const auto& group : network.GetGroups())
    {
        if (MqttReview::IsClient(group))
        {
            review.CheckKeepAliveQuota(group);
        }
        if (group.broker && group.nat)
        {
            review.CheckIdleMargin(group);
        }
    }
}

} // namespace iotledger
} // namespace ns3
