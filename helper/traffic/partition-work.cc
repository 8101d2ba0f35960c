/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "partition-work.h"

#include "ns3/network-description.h"
#include "ns3/partitioning.h"
#include "ns3/scenario-point.h"
#include "ns3/traffic-section.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Adds up the packets of connections by the partitions of their ends.
class WorkTally
{
  public:
    /// @param clients the names of publishers and subscribers
    WorkTally(const ScenarioPoint& scenario, std::vector<std::string> clients)
        : m_partitioning(scenario),
          m_network(scenario),
          m_clients(std::move(clients)),
          m_work(m_partitioning.GetNames().size())
    {
        for (uint32_t number = 0; number <= scenario.GetCount("mqtt.bridgedBrokers"); ++number)
        {
            m_brokers.push_back(m_partitioning.Find(NameBroker(number), number));
        }
    }

    /// Adds @p count clients from the name at @p first, which have @p packets together. A sample
    /// stands for a large group.
    void AddClients(uint32_t first, uint32_t count, double packets, double PartitionWork::*kind)
    {
        constexpr uint32_t SAMPLE = 1000;
        constexpr double GOLDEN = 0.6180339887498949; // its multiples avoid patterns in the names
        const uint32_t sampled = std::min(count, SAMPLE);
        for (uint32_t i = 0; i < sampled; ++i)
        {
            const auto drawn = static_cast<uint32_t>(std::fmod(i * GOLDEN, 1) * count);
            const uint32_t number = first + (sampled < count ? drawn : i);
            const uint32_t broker = m_network.Get(m_clients[number]).broker.value();
            const uint32_t own = m_partitioning.Find(m_clients[number], broker);
            m_work[own].clients += static_cast<double>(count) / sampled;
            m_work[m_brokers[broker]].accepted += static_cast<double>(count) / sampled;
            AddConnection(own, m_brokers[broker], packets / sampled, kind);
        }
    }

    /// Adds @p packets to each bridge: all of them carry every message.
    void AddBridges(double packets)
    {
        for (std::size_t broker = 1; broker < m_brokers.size(); ++broker)
        {
            AddConnection(m_brokers[broker], m_brokers[0], packets, &PartitionWork::otherPackets);
        }
    }

    const std::vector<PartitionWork>& GetWork() const
    {
        return m_work;
    }

  private:
    void AddConnection(uint32_t client,
                       uint32_t broker,
                       double packets,
                       double PartitionWork::*kind)
    {
        m_work[client].*kind += packets;
        m_work[broker].otherPackets += packets;
        if (client != broker)
        {
            m_work[client].remotePackets += packets;
            m_work[broker].remotePackets += packets;
        }
    }

    Partitioning m_partitioning;
    NetworkDescription m_network;
    std::vector<std::string> m_clients;
    std::vector<uint32_t> m_brokers; //!< their partitions
    std::vector<PartitionWork> m_work;
};

} // namespace

std::vector<PartitionWork>
EstimatePartitionWork(const ScenarioPoint& scenario)
{
    const auto& traffic = scenario.Get<TrafficSettings>();
    WorkTally tally(scenario, traffic.GetNodeNames());
    if (traffic.publishers.empty())
    {
        return tally.GetWork();
    }
    const Time duration = scenario.GetLength("traffic.duration");
    const Time keepAlive = scenario.GetTime("mqtt.keepAlive");
    const double pings = keepAlive.IsZero() ? 0 : duration.GetSeconds() / keepAlive.GetSeconds();
    const auto reach = FindReach(traffic);
    uint32_t first = 0;
    double delivered = 0; // packets
    for (std::size_t i = 0; i < traffic.publishers.size(); ++i)
    {
        const auto& group = traffic.publishers[i];
        const double messages = group.CountMessages(duration);
        const double packets = messages * std::exp2(std::stod(group.fields.at("qos"))); // 1, 2 or 4
        const bool sleeps = group.fields.at("sleep") == "true";
        const double pinged = sleeps ? 0 : 2 * std::max(pings * group.count - messages, 0.0);
        tally.AddClients(first, group.count, packets + pinged, &PartitionWork::publisherPackets);
        tally.AddBridges(packets);
        delivered += packets / group.count * reach.subscribers[i];
        first += group.count;
    }
    tally.AddClients(first,
                     CountNodes(traffic.subscribers),
                     delivered,
                     &PartitionWork::otherPackets);
    return tally.GetWork();
}

const ComponentDefinition PARTITION_WORK(ESTIMATE_PARTITION_WORK, EstimatePartitionWork);

} // namespace iotledger
} // namespace ns3
