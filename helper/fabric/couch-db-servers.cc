/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-db-servers.h"

#include "ns3/couch-indexes.h"
#include "ns3/fabric-cost-profile.h"
#include "ns3/fabric-network.h"
#include "ns3/fabric-rows.h"
#include "ns3/private-write-set.h"
#include "ns3/scenario-point.h"
#include "ns3/shared-network.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"
#include "ns3/utf8.h"

#include <map>
#include <vector>

namespace ns3
{
namespace iotledger
{

CouchDbServers::CouchDbServers(SharedNetwork& network)
    : m_network(network),
      m_queries(MakeCsvTable(QueryRow::Describe()))
{
}

int64_t
CouchDbServers::Install(const FabricNetwork& fabric,
                        const FabricCostProfile* profile,
                        double factor,
                        int64_t stream)
{
    const auto indexes = ReadCouchIndexes(m_network.scenario);
    const auto costs = CreateObject<CouchDbCosts>();
    if (profile)
    {
        profile->Configure("couchdb", *costs);
    }
    int64_t next = stream;
    std::map<std::string, std::vector<Ptr<Process>>> byHost;
    for (const auto& peer : fabric.GetParticipants())
    {
        if (peer.role != "peer")
        {
            continue;
        }
        const auto& name = peer.environment.name;
        const auto process = peer.machine.MakeLedgerProcess();
        if (profile)
        {
            profile->Configure("process.couchdb", *process);
        }
        process->ScaleCosts(factor);
        next += process->AssignStreams(next);
        const auto server = CreateObject<CouchDb>(process, costs, indexes);
        m_network.scenario.Configure(*server, "fabric");
        peer.environment.node->AggregateObject(server);
        server->TraceConnectWithoutContext(
            "Queried",
            MakeSink<const CouchDb::Answered&>(
                [this, name](const CouchDb::Answered& query) { Record(name, query); }));

        auto source = ResourceRecorder::Source::Of(nullptr, name, "couchdb", peer.machine);
        source.isSampled = true;
        source.processes = {process};
        m_network.resources->Watch(source);
        m_network.load.WatchBusyTime("commit", name, "peer", [server] {
            return server->GetCommitTime();
        });
        byHost[peer.machine.name].push_back(process);
    }
    for (const auto& [host, processes] : byHost)
    {
        m_network.load.WatchBusyTime("couchdb", host, "peer", [all = processes] {
            Time busy;
            for (const auto& process : all)
            {
                busy += process->GetBusyTime();
            }
            return busy / static_cast<int64_t>(all.front()->GetHost()->GetCores());
        });
    }
    return next - stream;
}

void
CouchDbServers::Write(const std::string& folder) const
{
    m_queries.Write(folder + "/queries.csv");
}

void
CouchDbServers::Record(const std::string& peer, const CouchDb::Answered& query)
{
    constexpr std::size_t LONGEST = 400; // [B] of a text that a client has chosen
    const std::string_view name = query.request.name;
    const auto separator = GetPrivateNamespace("", "");
    const auto mark = name.find(separator);
    QueryRow row;
    row.run = m_network.run;
    row.time = Simulator::Now();
    row.peer = peer;
    row.channel = query.channel;
    row.chaincode = name.substr(0, mark);
    row.collection =
        mark == std::string_view::npos ? std::string_view() : name.substr(mark + separator.size());
    row.function = GuardCell("function", QuoteText(query.function, LONGEST));
    row.query = GuardCell("query", QuoteText(query.request.shape, LONGEST));
    row.index = query.index;
    row.examined = query.request.examined;
    row.returned = query.request.documents;
    row.duration = query.duration;
    AddRow(m_queries, row);
}

} // namespace iotledger
} // namespace ns3
