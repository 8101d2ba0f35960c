/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-part.h"

#include "contents-recorder.h"

#include "ns3/block-export.h"
#include "ns3/boolean.h"
#include "ns3/chaincode-costs.h"
#include "ns3/chaincode-part.h"
#include "ns3/chaincode-spec.h"
#include "ns3/couch-db-servers.h"
#include "ns3/fabric-client-costs.h"
#include "ns3/fabric-cost-factors.h"
#include "ns3/fabric-orderer-costs.h"
#include "ns3/fabric-peer-costs.h"
#include "ns3/freezer.h"
#include "ns3/gossip-watch.h"
#include "ns3/ledger-settings.h"
#include "ns3/ledger-waits.h"
#include "ns3/module-workers.h"
#include "ns3/own-consensus.h"
#include "ns3/peer-logs.h"
#include "ns3/pointer.h"
#include "ns3/run-statistics.h"
#include "ns3/scale-time.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/text-format.h"
#include "ns3/timeout-waits.h"
#include "ns3/trace-handlers.h"

#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

const PartMaker LEDGER_PART("fabric", [](Simulation& simulation) {
    auto settings = MakeLedgerSettings(simulation.GetNetwork().scenario);
    if (HasChaincodePrograms(simulation.GetNetwork().scenario))
    {
        ADD_CHAINCODE_PART(simulation, settings);
    }
    simulation.Add<LedgerPart>(std::move(settings));
});

/// @return the section of a cost profile for the clients' SDK, if that is one for Node.js.
std::string
NameNodeSdk(const ScenarioPoint& scenario)
{
    if (scenario.GetText("workload.sdk") == "fabric-network")
    {
        return "fabric-network";
    }
    return scenario.GetText("workload.language") == "node" ? "fabric-gateway-node" : "";
}

/// @throws std::invalid_argument if the profile has changed since the scenario was read
FabricCostModel
ReadCostModel(const ScenarioPoint& scenario)
{
    const auto factors = CreateObject<FabricCostFactors>();
    scenario.Configure(*factors, "fabric");
    return {scenario.GetText("fabric.costs"), *factors, NameNodeSdk(scenario)};
}

/// @return what @p getLoad does, but with a busy time that a restart does not reset.
std::function<ResourceLoad()>
AcrossRestarts(std::function<ResourceLoad()> getLoad)
{
    return [get = std::move(getLoad), last = Time(), total = Time()]() mutable {
        const ResourceLoad load = get();
        total += load.busy >= last ? load.busy - last : load.busy;
        last = load.busy;
        return ResourceLoad{total, load.wait};
    };
}

} // namespace

LedgerPart::LedgerPart(SharedNetwork& network)
    : LedgerPart(network, MakeLedgerSettings(network.scenario))
{
}

LedgerPart::LedgerPart(SharedNetwork& network, FabricNetwork::Settings settings)
    : m_network(network),
      m_settings(std::move(settings)),
      m_costs(ReadCostModel(network.scenario)),
      m_workload(CreateObject<WorkloadRun>()),
      m_course(CreateObject<LedgerCourse>()),
      m_recorder(network.run, network.events)
{
    const auto& scenario = network.scenario;
    scenario.Configure(*m_workload, "workload");
    scenario.Configure(*m_course, "workload");
    scenario.Configure(m_fabric.GetPeerFactory(), "fabric");
    m_fabric.GetPeerFactory().Set(
        "WatchForCensorship",
        BooleanValue(scenario.GetText("fabric.deliveryclient.policy") == "cluster"));
    m_fabric.GetOrdererFactory().Set("Version", StringValue(scenario.GetText("fabric.version")));
    scenario.Configure(m_fabric.GetClientFactory(), "workload");
    scenario.Configure(m_fabric.GetDirectClientFactory(), "workload");
    m_fabric.GetCryptoFactory().Set("Execution", StringValue(scenario.GetText("crypto.execution")));
    m_fabric.SetTlsConfigure(
        [&scenario](TlsTransport& transport) { scenario.Configure(transport, "network"); });
    m_fabric.SetProcessConfigure([this, &scenario](const std::string& role, Process& process) {
        m_costs.Configure(role, process);
        if (role == "client")
        {
            scenario.Configure(process, "workload");
        }
    });
    m_costs.Configure(m_fabric);
}

LedgerPart::~LedgerPart() = default;

void
LedgerPart::AddNodes()
{
    if (m_costs.GetProfile())
    {
        m_network.hosts.SetConfigure(
            [this](Host& host, Disk& disk) { m_costs.Configure(host, disk); });
    }
    m_fabric.Place(m_settings, m_network.hosts);
    m_network.hosts.SetConfigure(nullptr); // the costs are those of the ledger's machines
    m_costs.ScaleDisks(m_fabric);
    for (const auto& participant : m_fabric.GetParticipants())
    {
        m_network.AddNode(participant.environment.node, participant.environment.name);
    }
}

void
LedgerPart::Install(int64_t stream)
{
    stream += m_fabric.Install(m_network.topology, m_network.transport, stream);
    for (const auto& use : m_network.scenario.GetOwnParts())
    {
        auto participant = m_fabric.GetParticipants().begin();
        for (const auto& orderer : m_fabric.GetOrderers())
        {
            const auto& name = (participant++)->environment.name;
            if (use.kind == OWN_CONSENSUS.kind)
            {
                orderer->SetConsensus(use.name, [use](ConsenterSupport& support) {
                    return OWN_CONSENSUS.Make(use.name, use.parameters, support);
                });
            }
            else if (use.kind == OWN_CUT_RULES.kind)
            {
                orderer->SetCutRule([use, name] {
                    return OWN_CUT_RULES.Make(use.name, use.parameters, name);
                });
            }
        }
    }
    stream += InstallWorkload(stream);
    stream += InstallModules(stream);
    if (m_network.scenario.GetText("fabric.stateDatabase") == "CouchDB")
    {
        m_couchDb = std::make_shared<CouchDbServers>(m_network);
        stream += m_couchDb->Install(m_fabric,
                                     m_costs.GetProfile(),
                                     m_costs.GetFactors().GetOfProcess("couchdb"),
                                     stream);
    }
    InstallFaults(stream);
    m_recorder.SetNetworkThreshold(m_network.scenario.GetNumber("results.networkThreshold"));
    m_recorder.Watch(m_fabric);
    if (m_network.scenario.GetFlag("results.peerLogs"))
    {
        m_logs = std::make_unique<PeerLogs>(m_fabric);
    }
    if (m_network.scenario.GetFlag("results.ledgerContents"))
    {
        const auto limit = m_network.scenario.GetSize("results.ledgerContentsLimit");
        m_contents = std::make_unique<ContentsRecorder>(m_network.run, limit);
    }
    for (const auto& participant : m_fabric.GetParticipants())
    {
        m_network.connections.Watch(participant.environment.node, participant.environment.name);
    }
    WatchResources();
    WatchGossipLoad(m_network, m_fabric);
}

void
LedgerPart::Start(std::function<void()> ended)
{
    // The part counts once, for its first load or for its wait until all peers have all blocks.
    m_network.waits->AddWork([this] { return std::max(m_course->CountUnfinishedLoads(), 1U) - 1; });
    m_course->SetLoadsChangedCallback([this] {
        const bool isWaiting = !m_isOver && m_course->CountUnfinishedLoads() == 0;
        isWaiting ? m_network.waits->Begin(this) : m_network.waits->ReportProgress();
    });
    m_course->SetGivenUpCallback(
        [this, patience = m_network.scenario.GetTime("workload.patience")] {
            m_network.waits->ReportTimeout();
            m_network.missed.RecordTimeout(m_course->GetAwaited(), "workload.patience", patience);
        });
    m_course->SetEndedCallback([this, ended = std::move(ended)] {
        m_network.waits->End(this);
        EndTransactions();
        ended();
    });
    m_course->Start();
}

std::string
LedgerPart::GetAwaited() const
{
    return m_isOver ? "" : m_course->GetAwaited();
}

void
LedgerPart::Finish()
{
    if (m_modules && !m_modules->GetFailure().empty())
    {
        throw RunError(DiagnosticCode::WORKLOAD_MODULE, m_modules->GetFailure());
    }
    if (!m_course->GetFailure().empty())
    {
        const bool hasOwnRule = m_network.scenario.GetText("fabric.cutRule") != "fabric";
        throw RunError(DiagnosticCode::LEDGER_NOT_STARTED,
                       m_course->GetFailure() +
                           (hasOwnRule ? "; check that fabric.cutRule cuts a single transaction" : ""));
    }
    if (!m_course->HasBegun())
    {
        throw RunError(DiagnosticCode::LEDGER_NOT_STARTED, "the ledger did not start before timeLimit: it was waiting for " +
                       m_course->GetAwaited());
    }
    for (const auto& peer : m_fabric.GetPeers())
    {
        if (m_network.faults.IsFrozen(peer->GetEnvironment().name))
        {
            peer->ReportCommits();
        }
    }
    EndTransactions();
    for (const auto& fault : m_changing)
    {
        m_network.missed.RecordMissed(fault.node, fault.type, fault.at);
    }
    if (m_contents)
    {
        for (const auto& channel : m_settings.channels)
        {
            m_contents->ReadLedgers(m_fabric, channel);
        }
    }
}

void
LedgerPart::Write(const std::string& folder) const
{
    const bool listsFaults = !m_network.faults.IsEmpty() && !m_network.faults.IsOpen();
    m_recorder.Write(folder, listsFaults || m_hasHadFault);
    if (m_couchDb)
    {
        m_couchDb->Write(folder);
    }
    if (!m_network.scenario.Get<LedgerSettings>().workload.rounds.empty())
    {
        auto report = CaliperReport::MakeTable();
        m_workload->GetReport().AddTo(report, std::to_string(m_network.run));
        report.Write(folder + "/caliper.csv");
        m_workload->WriteRecordings(folder + "/recordings");
    }
    if (m_modules)
    {
        m_modules->Write(folder);
    }
    if (m_logs)
    {
        m_logs->Write(folder + "/peer-logs");
    }
    if (m_contents)
    {
        m_contents->Write(folder);
    }
    if (m_network.traces.exportBlocks)
    {
        for (const auto& channel : m_settings.channels)
        {
            ExportBlocks(*m_fabric.GetPeers(channel).front(), channel, folder + "/blocks");
        }
    }
}

void
LedgerPart::Describe(RunStatistics& statistics) const
{
    if (m_modules)
    {
        const auto& warnings = m_modules->GetWarnings();
        statistics.diagnostics.insert(statistics.diagnostics.end(), warnings.begin(), warnings.end());
    }
    if (m_contents)
    {
        m_contents->AddWarnings(statistics.diagnostics);
    }
    if (const auto* profile = m_costs.GetProfile())
    {
        statistics.profileDigests.emplace_back("fabric/" + profile->GetName(),
                                               profile->GetDigest());
    }
}

void
LedgerPart::Dispose()
{
    if (m_modules)
    {
        m_modules->Stop();
    }
    m_attacks.reset();
    m_consenters.reset();
    m_course->Dispose();
    m_workload->Dispose();
    m_fabric.Dispose();
}

FabricNetwork&
LedgerPart::GetNetwork()
{
    return m_fabric;
}

LedgerCourse&
LedgerPart::GetCourse()
{
    return *m_course;
}

LedgerRecorder&
LedgerPart::GetRecorder()
{
    return m_recorder;
}

void
LedgerPart::RecordEnded(const std::string& round,
                        uint64_t number,
                        const std::string& client,
                        const std::string& operation,
                        const TransactionResult& result)
{
    m_recorder.HandleEnded(round, number, client, operation, result);
    if (m_contents)
    {
        m_contents->HandleEnded(round, number, client, result);
    }
}

const std::vector<OrganizationSpec>&
LedgerPart::GetOrganizations() const
{
    return m_settings.organizations;
}

/// @return how many random streams it took.
int64_t
LedgerPart::InstallWorkload(int64_t stream)
{
    const auto& ledger = m_network.scenario.Get<LedgerSettings>();
    m_submitter = std::make_unique<LedgerSubmitter>(m_fabric,
                                                    ledger.operations,
                                                    ledger.workload.workers,
                                                    m_network.scenario.GetSeed());
    const int64_t taken = m_submitter->AssignStreams(stream);
    const auto record = [](auto* recorder, auto handle) {
        return [recorder, handle](const RoundSpec& round,
                                  const std::string& operation,
                                  const WorkloadTransaction& transaction,
                                  uint32_t client,
                                  const TransactionResult& result) {
            const std::string name = "client" + std::to_string(client + 1);
            (recorder->*handle)(round.label, transaction.indexInRound, name, operation, result);
        };
    };
    m_submitter->SetEndedCallback(record(this, &LedgerPart::RecordEnded));
    m_submitter->SetRetries(
        static_cast<uint32_t>(m_network.scenario.GetCount("workload.conflictRetries")),
        m_network.scenario.GetTime("workload.conflictBackoff"),
        record(&m_recorder, &LedgerRecorder::HandleRetried));
    m_workload->Configure(ledger.workload, m_submitter.get(), "");
    m_workload->SetEventLoop([this](uint32_t worker, Time work, std::function<void()> done) {
        // An owner that is no node: a worker, and the process that it shares with its clients, keep
        // running while one of these is frozen, as they do when one has crashed.
        const Freezer::Scope ofWorkers(Freezer::RUN - 1);
        m_fabric.GetWorker(worker)->Submit(work, std::move(done));
    });
    m_workload->TraceConnectWithoutContext(
        "RoundEnded",
        MakeSink<uint32_t>([this, rounds = ledger.workload.rounds](uint32_t round) {
            m_recorder.HandleRoundEnded(rounds[round].label);
            EndConnections();
        }));
    m_workload->TraceConnectWithoutContext(
        "RoundStarted",
        MakeSink<uint32_t>([this](uint32_t /* round */) { m_network.load.BeginPeriod(); }));
    m_course->Install(&m_fabric, m_settings.channels);
    m_course->AddLoad({[this] { m_workload->Start(); },
                       [this] { return m_workload->IsEnded() ? "" : m_workload->GetAwaited(); }});
    m_workload->SetEndedCallback([this] { m_course->HandleLoadEnded(); });
    return taken + m_workload->AssignStreams(stream + taken);
}

/// @return how many random streams it took.
int64_t
LedgerPart::InstallModules(int64_t stream)
{
    if (!m_network.scenario.Get<LedgerSettings>().workload.RunsModules())
    {
        return 0;
    }
    m_modules =
        MAKE_MODULE_WORKERS(m_network.scenario, m_fabric, m_settings, *m_workload, *m_submitter);
    m_modules->SetStepEndedCallback([this](const std::string& label) {
        m_recorder.HandleRoundEnded(label);
        EndConnections();
    });
    m_workload->SetModuleRunner(m_modules.get());
    return m_modules->AssignStreams(stream);
}

void
LedgerPart::InstallFaults(int64_t stream)
{
    auto& faults = m_network.faults;
    m_attacks = std::make_unique<LedgerAttacks>(m_fabric, m_network.events);
    stream += m_attacks->AssignStreams(stream);
    using Course = FaultSchedule::Course;
    for (const auto& [type, course] : {std::pair("compromise", Course::LATEST),
                                       std::pair("forge-endorsement", Course::LATEST),
                                       std::pair("replay", Course::LATEST),
                                       std::pair("revoke", Course::INSTANT)})
    {
        faults.Handle(type,
                      {[this](const NodeFault& fault) {
                           m_attacks->Begin(MakeLedgerFault(fault), fault.node);
                       },
                       [this](const NodeFault& fault) {
                           m_attacks->End(MakeLedgerFault(fault), fault.node);
                       },
                       nullptr,
                       course});
    }
    faults.Handle(
        "expire",
        {[this](const NodeFault& fault) {
             m_network.events.Add(fault.node, "expire", "its certificate is not valid any more");
         },
         nullptr,
         [this](const NodeFault& fault) { return LimitValidity(fault); },
         Course::INSTANT});
    const auto add = [this, stream](const auto& fault) { ChangeConsenters(fault, true, stream); };
    faults.Handle("add-consenter", {add, nullptr, nullptr, Course::INSTANT});
    faults.Handle("remove-consenter",
                  {[this, stream](const auto& fault) { ChangeConsenters(fault, false, stream); },
                   [add](NodeFault fault) {
                       fault.at = fault.until;
                       add(fault);
                   }});
    faults.SetAlias("leader", [this] { return m_fabric.FindLeader(m_settings.channels.front()); });
    faults.Watch([this](const NodeFault& fault, bool begins) {
        m_hasHadFault = true;
        if (begins && fault.EndsPrograms())
        {
            m_recorder.HandleCrash(fault.node, fault.type == "stop");
        }
    });
    faults.Hold();
    m_course->SetBeginCallback([this] {
        m_network.events.Add("run", "load-began", "");
        m_network.BeginLoad("fabric");
        EndConnections();
        m_network.faults.Start();
    });
}

/// Gives a client a certificate that expires when @p fault wants it, or less than a second later:
/// X.509 counts in seconds. @return the time until then
Time
LedgerPart::LimitValidity(const NodeFault& fault)
{
    const Time end = Seconds(std::ceil((Simulator::Now() + fault.at).GetSeconds()));
    for (const auto& client : m_fabric.FindClients(fault.node))
    {
        m_fabric.LimitValidity(FabricIdentity(client->GetIdentity()), end); // the client loses it
    }
    return end - Simulator::Now();
}

/// Adds the node of @p fault to the consenters of all channels, or removes it from them.
/// @param stream first random stream of the administrator
void
LedgerPart::ChangeConsenters(const NodeFault& fault, bool adds, int64_t stream)
{
    if (!m_consenters)
    {
        m_consenters.emplace(m_fabric, stream);
    }
    const std::string type = adds ? "add-consenter" : "remove-consenter";
    m_network.events.Add(fault.node, type, "");
    m_changing.emplace_back(fault).type = type;
    for (const auto& channel : m_settings.channels)
    {
        const auto done = [this, channel, adds, type, node = fault.node](const std::string& error) {
            const auto leader = m_fabric.FindOrderer(m_fabric.FindLeader(channel));
            if (error.empty())
            {
                const auto count = leader->CountVoters(channel);
                m_network.events.Add(node,
                                     adds ? "consenter-added" : "consenter-removed",
                                     Format("{} consenters: {}", channel, count),
                                     EventFields().Channel(channel).Count(count));
            }
            else
            {
                m_network.events.Add(node,
                                     type + "-refused",
                                     channel + ": " + error,
                                     EventFields().Channel(channel).Cause(error));
            }
            if (channel == m_settings.channels.back())
            {
                m_changing.pop_front(); // changes end in their order
            }
        };
        adds ? m_consenters->Add(channel, fault.node, done)
             : m_consenters->Remove(channel, fault.node, done);
    }
}

/// Closes the connections of clients that have them for one round only, as Caliper's workers do
/// (Caliper 0.5, caliper-worker.js, releaseContext).
void
LedgerPart::EndConnections()
{
    if (m_network.scenario.GetText("workload.connections") == "caliper")
    {
        m_fabric.CloseConnections();
    }
}

void
LedgerPart::WatchResources()
{
    WatchLedgerWaits(m_network.load.GetWaits(), m_fabric);
    std::size_t orderers = 0;
    std::size_t peers = 0;
    uint32_t clients = 0;
    for (const auto& participant : m_fabric.GetParticipants())
    {
        ResourceRecorder::Source source{participant.environment.node,
                                        participant.environment.name,
                                        participant.role,
                                        participant.machine.name,
                                        participant.machine.host,
                                        [] { return 0; },
                                        participant.role != "client" ||
                                            clients < m_fabric.CountWorkers(),
                                        FabricNetwork::GetProcesses(participant),
                                        participant.environment.disk};
        if (participant.role == "orderer")
        {
            auto orderer = m_fabric.GetOrderers()[orderers++];
            source.memory = [orderer] { return orderer->GetMemoryBytes(); };
            m_network.load.WatchLoad(
                "consensus",
                source.name,
                source.role,
                AcrossRestarts([orderer] { return orderer->GetConsensusLoad(); }));
        }
        else if (participant.role == "peer")
        {
            auto peer = m_fabric.GetPeers()[peers++];
            source.memory = [peer] { return peer->GetMemoryBytes(); };
            m_network.load.WatchLoad("private-data",
                                     source.name,
                                     source.role,
                                     AcrossRestarts([peer] { return peer->GetPrivateDataLoad(); }));
        }
        else if (clients++ >= m_fabric.CountWorkers())
        {
            source.processes.erase(source.processes.begin()); // the worker's first client has it
        }
        m_network.resources->Watch(source);
        if (participant.chaincode)
        {
            source.node = nullptr;
            source.role = "chaincode";
            source.memory = [] { return 0; };
            source.processes = {participant.chaincode};
            source.disk = nullptr;
            m_network.resources->Watch(source);
        }
    }
}

/// Ends the transactions that are still under way, so that they get their rows.
void
LedgerPart::EndTransactions()
{
    m_isOver = true;
    if (m_modules)
    {
        m_modules->Stop();
    }
    m_workload->StopSending();
    m_submitter->StopRetrying();
    for (const auto& client : m_fabric.GetClients())
    {
        client->LeaveInFlight();
    }
    m_workload->CutOff();
    if (m_modules)
    {
        m_modules->EndStep();
    }
}

} // namespace iotledger
} // namespace ns3
