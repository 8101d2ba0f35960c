/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-part.h"

#include "ns3/data-stores.h"
#include "ns3/simulation.h"
#include "ns3/storage-sections.h"
#include "ns3/string.h"

#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

const PartMaker QUEUE_PART("storage.queue", [](Simulation& simulation) {
    simulation.Add<QueuePart>(*simulation.Find<LedgerPart>());
});

} // namespace

QueuePart::QueuePart(SharedNetwork& network, LedgerPart& ledger)
    : m_network(network),
      m_nodes(network, ledger),
      m_servers(NameQueueNodes(network.scenario.GetCount("storage.queue.brokers"))),
      m_readers(NameNodes("reader", network.scenario.GetCount("storage.queue.readers"))),
      m_recorder(m_queue, m_servers, network.events)
{
    const auto& scenario = network.scenario;
    scenario.Configure(m_queue.GetBrokerFactory(), "storage.queue");
    scenario.Configure(m_queue.GetProducerFactory(), "storage.queue");
    scenario.Configure(m_queue.GetConsumerFactory(), "storage.queue");
    // A group begins with the first record: what comes while it forms is not lost.
    m_queue.GetConsumerFactory().Set("AutoOffsetReset", StringValue("earliest"));
}

void
QueuePart::AddNodes()
{
    m_nodes.Add(m_servers);
    m_nodes.Add(m_readers);
}

void
QueuePart::Install(int64_t stream)
{
    m_stream = stream;
    const auto& scenario = m_network.scenario;
    std::set<std::string> topics;
    for (const auto& group : scenario.Get<PlatformSettings>().applications)
    {
        if (group.fields.at("data") == "queue" && topics.insert(group.service).second)
        {
            m_queue.AddTopic(group.service,
                             static_cast<uint32_t>(scenario.GetCount("storage.queue.partitions")),
                             static_cast<uint32_t>(scenario.GetCount("storage.queue.replicas")));
        }
    }
    std::vector<NodeEnvironment> environments;
    for (const auto& name : m_servers)
    {
        environments.push_back(m_nodes.GetEnvironment(name));
        m_network.resources->Watch(m_nodes.Describe(name, "queue", true));
    }
    m_queue.Install(environments.front(),
                    {environments.begin() + 1, environments.end()},
                    m_network.topology);
    m_recorder.WatchCluster();
    for (const auto& name : m_readers)
    {
        const auto reader = m_queue.AddConsumer(m_nodes.GetEnvironment(name), "readers");
        reader->Subscribe({topics.begin(), topics.end()}, nullptr);
        m_recorder.WatchConsumer(*reader, name, true);
        m_network.resources->Watch(m_nodes.Describe(name, "reader", false));
        m_clients.push_back(reader);
    }
}

std::shared_ptr<DataStore>
QueuePart::Join(const std::string& node, const std::vector<std::string>& services)
{
    const auto& environment = m_nodes.GetEnvironment(node);
    if (services.empty())
    {
        const auto producer = m_queue.AddProducer(environment);
        m_stream += producer->AssignStreams(m_stream);
        m_clients.push_back(producer);
        m_recorder.WatchProducer(*producer);
        return std::make_shared<QueueDataStore>(producer);
    }
    auto store = std::make_shared<QueueDataStore>(nullptr);
    const auto consumer = m_queue.AddConsumer(environment, node);
    m_clients.push_back(consumer);
    m_recorder.WatchConsumer(*consumer, node, false);
    m_network.faults.AddProgram(node, *store);
    consumer->Subscribe(services,
                        [store](const QueuePartitionId& partition, const QueueRecord& record) {
                            store->HandleRecord(partition, record);
                        });
    return store;
}

void
QueuePart::Finish()
{
    m_recorder.Finish();
}

/// Ends all programs, which still use the ledger's transports.
void
QueuePart::Dispose()
{
    for (const auto& client : m_clients)
    {
        client->Dispose();
    }
    for (const auto& broker : m_queue.GetBrokers())
    {
        broker->Dispose();
    }
    if (m_queue.GetController())
    {
        m_queue.GetController()->Dispose();
    }
}

} // namespace iotledger
} // namespace ns3
