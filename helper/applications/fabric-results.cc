/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-results.h"

#include "ns3/abort.h"
#include "ns3/caliper-report.h"
#include "ns3/connection-traces.h"
#include "ns3/ledger-waits.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return what a transaction that has not ended waits for, as Print says it.
std::string
DescribePending(const TransactionResult& result)
{
    if (result.endorsed.IsNegative())
    {
        return "pending (endorsement)";
    }
    return result.ordered.IsNegative() ? "pending (ordering)" : "pending (commit)";
}

} // namespace

FabricResults::FabricResults(ProgramResults& results)
    : m_results(results),
      m_recorder(results.run, results.events)
{
}

void
FabricResults::AddServer(InstalledFabric& fabric, const Ptr<Installation>& installation)
{
    auto source = ProgramResults::MakeSource(*installation);
    source.isSampled = true;
    if (const auto orderer = installation->GetObject<FabricOrderer>())
    {
        source.memory = [orderer] { return orderer->GetMemoryBytes(); };
    }
    if (const auto peer = installation->GetObject<FabricPeer>())
    {
        source.memory = [peer] { return peer->GetMemoryBytes(); };
    }
    Add(fabric, installation, source);
}

void
FabricResults::AddClient(InstalledFabric& fabric,
                         const Ptr<Installation>& installation,
                         const std::string& label)
{
    Add(fabric, installation, ProgramResults::MakeSource(*installation));
    const auto client = installation->GetObject<FabricLoadClient>();
    m_results.WatchWait(installation, [&fabric, client] {
        return client->HasBegun() ? "" : "the chaincode's definition (" + fabric.obstacle + ")";
    });
    m_clients.push_back({client, installation->environment.name, label});
    m_flows.try_emplace(label);
    m_rounds[label].Start(Simulator::Now());
    const auto ended = [this, label, name = installation->environment.name](
                           uint64_t /* number */,
                           const TransactionResult& result) { HandleEnded(label, name, result); };
    client->TraceConnectWithoutContext("TransactionEnded",
                                       MakeSink<uint64_t, const TransactionResult&>(ended));
}

void
FabricResults::Add(InstalledFabric& fabric,
                   const Ptr<Installation>& installation,
                   ResourceRecorder::Source source)
{
    NS_ABORT_MSG_IF(m_fabric && m_fabric != &fabric,
                    "IotLedgerResultsHelper: it records one Fabric network; give each its own "
                    "helper, with Install(nodes)");
    m_fabric = &fabric;
    const auto& participant = fabric.network.GetParticipant(source.name);
    source.processes = FabricNetwork::GetProcesses(participant);
    source.disk = participant.environment.disk;
    m_results.Watch(installation, "fabric", source);
    if (!source.node->GetObject<ConnectionTraces>()) // the first program of a node stands for all
    {
        m_results.connections.Watch(source.node, source.name);
    }
}

void
FabricResults::Start()
{
    m_recorder.Watch(m_fabric->network);
    WatchLedgerWaits(m_results.load.GetWaits(), m_fabric->network);
    ProfileRow costs{0, "Fabric", "", "", "", "", ""};
    if (const auto* profile = m_fabric->costs.GetProfile())
    {
        costs.profile = profile->GetName();
        costs.digest = profile->GetDigest();
        m_results.NameProfile("fabric.costs", m_fabric->costProfile);
    }
    m_results.AddCosts(costs, costs.profile.empty() ? "" : "fabric/" + costs.profile);
    m_fabric->WhenReady([this] {
        m_results.events.Add("run", "load-began", "");
        m_results.load.BeginPeriod();
    });
}

void
FabricResults::HandleEnded(const std::string& label,
                           const std::string& client,
                           const TransactionResult& result)
{
    if (m_isFinished)
    {
        return;
    }
    auto& round = m_rounds.at(label);
    m_recorder.HandleEnded(label, round.GetFinished(), client, label, result);
    round.Submit();
    round.Finish(result.submitted, result.ended, result.IsSuccess());
    if (result.IsSuccess())
    {
        m_flows[label].latencies.push_back(result.ended - result.submitted);
    }
    else
    {
        ++m_flows[label].others[result.code];
    }
}

void
FabricResults::AddTo(ProgramResults::Flows& flows, Time lostBefore)
{
    flows.insert(m_flows.begin(), m_flows.end());
    for (const auto& client : m_clients)
    {
        for (const auto& result : client.application->ListPending())
        {
            const std::string overdue(GetGrpcCodeName(GrpcCode::DEADLINE_EXCEEDED));
            ++flows[client.label]
                  .others[result.submitted < lostBefore ? overdue : DescribePending(result)];
        }
    }
}

uint64_t
FabricResults::Finish(Time lostBefore)
{
    uint64_t underWay = 0;
    for (const auto& client : m_clients)
    {
        for (auto& result : client.application->ListPending())
        {
            if (result.submitted >= lostBefore)
            {
                ++underWay;
                continue;
            }
            result.code = GetGrpcCodeName(GrpcCode::DEADLINE_EXCEEDED);
            result.error = "the run has ended";
            result.ended = Simulator::Now();
            HandleEnded(client.label, client.name, result);
        }
    }
    for (const auto& [label, round] : m_rounds)
    {
        m_recorder.HandleRoundEnded(label);
    }
    m_isFinished = true;
    return underWay;
}

void
FabricResults::Write(const std::string& folder) const
{
    m_recorder.Write(folder, false);
    CaliperReport report;
    for (const auto& [label, round] : m_rounds)
    {
        report.Add({label, round, std::nullopt});
    }
    auto table = CaliperReport::MakeTable();
    report.AddTo(table, std::to_string(m_results.run));
    table.Write(folder + "/caliper.csv");
}

} // namespace iotledger
} // namespace ns3
