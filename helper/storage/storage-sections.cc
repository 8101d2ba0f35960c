/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "storage-sections.h"

#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

const std::string CAMERAS = "storage.streaming.cameras";

/// Warns of a store without data. @param data by which `platform.applications[].data` names it
void
WarnIfUnused(const ScenarioPoint& point, const std::string& data)
{
    const auto& groups = point.Get<PlatformSettings>().applications;
    if (std::none_of(groups.begin(), groups.end(), [&data](const auto& group) {
            return group.fields.at("data") == data;
        }))
    {
        point.Warn("storage." + data, "no effect without platform.applications[].data: " + data);
    }
}

class ObjectStoreSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        point.AddNodes(NameNodes("store", point.GetCount("storage.objects.nodes")));
    }

    void Check(ScenarioPoint& point) const override
    {
        WarnIfUnused(point, "objects");
    }
};

class QueueSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        point.AddNodes(NameQueueNodes(point.GetCount("storage.queue.brokers")));
        point.AddNodes(NameNodes("reader", point.GetCount("storage.queue.readers")));
    }

    void Check(ScenarioPoint& point) const override
    {
        const auto checkAtMost = [&point](const std::string& key, const std::string& limit) {
            if (point.GetCount(key) > point.GetCount(limit))
            {
                point.Refuse(key, "at most " + limit + ", " + point.GetText(limit));
            }
        };
        checkAtMost("storage.queue.replicas", "storage.queue.brokers");
        checkAtMost("storage.queue.minInsyncReplicas", "storage.queue.replicas");
        if (point.GetTime("storage.queue.sessionTimeout") > Minutes(30))
        {
            point.Refuse(
                "storage.queue.sessionTimeout",
                "at most 30min, the maximum that brokers allow (group.max.session.timeout.ms)");
        }
        WarnIfUnused(point, "queue");
    }
};

class StreamingSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        const auto& cameras = point.GetSettings<StreamingSettings>().cameras = ReadCameras(point);
        point.AddNodes(NameNodes("camera", CountNodes(cameras)));
        RunLength::Add(point, "storage.streaming.watchTime", {});
    }

    void Check(ScenarioPoint& point) const override
    {
        CheckStreaming(point,
                       point.Get<StreamingSettings>().cameras,
                       point.Get<PlatformSettings>());
        if (point.GetCount("platform.gateways.count") > 0)
        {
            point.Refuse("platform.gateways",
                         "none with storage.streaming, whose viewers call the ledger themselves",
                         "");
        }
        double pictures = 0;
        for (const auto& entry : point.GetEntries(CAMERAS))
        {
            pictures += entry.GetNumber("count") * entry.GetNumber("frameRate");
        }
        pictures *= point.GetLength("platform.duration").GetSeconds();
        point.CheckAmount(CAMERAS, pictures, MOST_MESSAGES, "pictures in platform.duration");
        point.AddWork({pictures, 0});
    }
};

const ObjectStoreSection OBJECT_STORE_SECTION("storage.objects");
const QueueSection QUEUE_SECTION("storage.queue");
const StreamingSection STREAMING_SECTION("storage.streaming");

} // namespace

std::vector<NodeGroup>
ReadCameras(const ScenarioFields& scenario)
{
    std::vector<NodeGroup> groups;
    for (auto& entry : scenario.GetEntries(CAMERAS))
    {
        groups.emplace_back().Read(entry);
    }
    return groups;
}

void
CheckStreaming(const ScenarioFields& scenario,
               const std::vector<NodeGroup>& cameras,
               const PlatformSettings& platform)
{
    if (cameras.empty())
    {
        scenario.Refuse(CAMERAS, "at least one group of cameras", "");
    }
    if (const auto servers = platform.GetProviders("streaming").size(); servers != 1)
    {
        scenario.Refuse("platform.providers[].storage",
                        "streaming of one provider, which runs the server",
                        std::to_string(servers) + " providers");
    }
    const auto offers = ListOffers(platform.providers);
    for (const auto& group : platform.providers)
    {
        for (const auto& service : group.services)
        {
            if (offers.at(service).storage != group.fields.at("storage"))
            {
                scenario.Refuse("platform.providers[].services",
                                "services of the streaming server that no other provider has",
                                service);
            }
        }
    }
}

std::vector<std::string>
NameQueueNodes(uint64_t brokers)
{
    auto names = NameNodes("queue", brokers);
    names.insert(names.begin(), "queue-controller");
    return names;
}

} // namespace iotledger
} // namespace ns3
