/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "rate-limit-settings.h"

#include "ns3/energy-figures.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"

namespace ns3
{
namespace iotledger
{

RateLimitSettings
RateLimitSettings::Read(const ScenarioPoint& point)
{
    const std::string prefix = "mqtt.rateLimit.";
    if (!point.Find("mqtt.rateLimit"))
    {
        return {};
    }
    RateLimitSettings settings{CreateObject<MqttRateLimits>(), "", ""};
    MqttRateLimits& limits = *settings.limits;
    const auto load = [&](const std::string& name) {
        const ProfileFile file(RATE_LIMIT_PROFILES, name);
        const auto root = file.GetRoot({"name", "description", "rateLimit"});
        root.Get("name").GetText();
        const auto figures = root.Get("rateLimit");
        figures.CheckKeys({"publishes",
                           "deliveries",
                           "storedMessages",
                           "bytesIn",
                           "bytesOut",
                           "connects",
                           "burst",
                           "action",
                           "maxQos",
                           "maxPayload",
                           "inFlight",
                           "minKeepAlive",
                           "maxKeepAlive",
                           "sessionExpiry"});
        for (const auto& figure : figures.GetEntries("a map with at least one limit", 1))
        {
            const auto& key = ScenarioSchema::Get(prefix + figure.GetName());
            const auto value = ReadFigure(figure);
            const auto text = key.Canonicalize(value.value.text);
            if (!text)
            {
                value.Refuse(key.GetExpected());
            }
            limits.SetAttribute(key.GetAttribute(), *key.MakeValue(*text));
        }
        settings.profile = name.find('/') == std::string::npos ? "rate-limits/" + name : name;
        settings.digest = file.GetDigest();
    };
    if (point.Find(prefix + "profile"))
    {
        point.CheckProfile(prefix + "profile", "a rate limit profile", load);
    }
    point.Configure(limits, "mqtt");
    if (limits.IsEmpty())
    {
        return {};
    }
    return settings;
}

} // namespace iotledger
} // namespace ns3
