/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "object-store-part.h"

#include "ns3/data-stores.h"
#include "ns3/node-group.h"
#include "ns3/simulation.h"

namespace ns3
{
namespace iotledger
{

namespace
{

const PartMaker OBJECT_STORE_PART("storage.objects", [](Simulation& simulation) {
    simulation.Add<ObjectStorePart>(*simulation.Find<LedgerPart>());
});

} // namespace

ObjectStorePart::ObjectStorePart(SharedNetwork& network, LedgerPart& ledger)
    : m_network(network),
      m_nodes(network, ledger),
      m_servers(NameNodes("store", network.scenario.GetCount("storage.objects.nodes")))
{
    network.scenario.Configure(m_helper.GetFactory(), "storage.objects");
}

void
ObjectStorePart::AddNodes()
{
    m_nodes.Add(m_servers);
}

void
ObjectStorePart::Install(int64_t /* stream */)
{
    for (const auto& name : m_servers)
    {
        m_helper.AddBootstrap(m_nodes.GetAddress(name, ObjectStoreHelper::PORT));
    }
    for (const auto& name : m_servers)
    {
        AddStoreNode(name, true);
    }
}

std::shared_ptr<DataStore>
ObjectStorePart::Join(const std::string& node, const std::vector<std::string>& /* services */)
{
    return std::make_shared<ObjectDataStore>(AddStoreNode(node, false),
                                             m_network.scenario.GetTime("storage.objects.pinTime"));
}

/// Installs a node of the store beside the other programs of a client of the ledger.
/// @param isServer it is the only program there
Ptr<ObjectStoreNode>
ObjectStorePart::AddStoreNode(const std::string& name, bool isServer)
{
    NodeEnvironment environment = m_nodes.GetEnvironment(name);
    auto watched = m_nodes.Describe(name, "store", isServer);
    if (!isServer)
    {
        environment.process = m_nodes.GetMachine(name).MakeLedgerProcess();
        environment.disk = CreateObject<DiskAccount>(m_nodes.GetMachine(name).disk);
        watched.node = nullptr;
    }
    watched.processes = {environment.process};
    watched.disk = environment.disk;
    const auto node =
        m_helper.Install(environment, m_nodes.GetAddress(name, ObjectStoreHelper::PORT));
    m_network.resources->Watch(watched);
    return node;
}

} // namespace iotledger
} // namespace ns3
