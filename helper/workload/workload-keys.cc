/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/caliper-row.h"
#include "ns3/section-description.h"

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribeWorkload()
{
    using namespace keytable;
    // Above any real workload, but low enough to set it up before a run.
    constexpr uint32_t MOST_WORKERS = 10'000;
    constexpr uint32_t MOST_CLIENTS = 100'000;
    constexpr uint32_t MOST_RETRIES = 1'000;
    SectionDescription section{"workload", {}};
    // clang-format off
    section.keys = {
        Own("workload.workers", Form::COUNT, "1",
            "Number of processes that load the ledger. Each has its share of the clients.")
            .UpTo(MOST_WORKERS),
        Own("workload.clients", Form::COUNT, "10",
            "Number of clients. Each has its own connections, and its own identity unless "
            "workload.identities says otherwise. Default with workload.caliper: one client for "
            "each worker.").UpTo(MOST_CLIENTS),
        Structure("workload.gateways", Shape::TEXTS,
            "a list of peers such as [peer1.org1, peer1.org2]",
            "Peers that the clients connect to, in turn. Default: all peers, with the "
            "organisations in turn; with workload.caliper, peer1 of the first organisation."),
        Own("workload.identities", Form::COUNT, "100000",
            "Largest number of identities. If there are more clients, they share the identities in "
            "turn. Default with workload.caliper: 1.").UpTo(MOST_CLIENTS),
        Own("workload.connections", Form::CHOICE, "lasting",
            "How the clients connect to their gateways. lasting: each keeps its connection, as a "
            "program in Go does. caliper: each opens a new connection for every round, as "
            "Caliper's workers do, and has the HTTP/2 windows of Node.js, which do not grow. "
            "Default with workload.caliper: caliper.").WithChoices({"lasting", "caliper"}),
        Own("workload.sdk", Form::CHOICE, "fabric-gateway",
            "Fabric's library that the clients use. fabric-gateway leaves the work to a peer's "
            "gateway. fabric-network is older: it asks endorsers and orderers itself, and hears of "
            "commits by a stream of blocks from each peer of its organisation.")
            .WithChoices({"fabric-gateway", "fabric-network"}),
        Attribute("workload.eventStrategy", "FabricDirectClient", "EventStrategy")
            .WithChoices({"msp_all", "msp_any", "network_all", "network_any"})
            .OnlyWith({{"workload.sdk", "fabric-network"}}),
        Attribute("workload.queryStrategy", "FabricDirectClient", "QueryStrategy")
            .WithChoices({"msp_single", "msp_round_robin"}).OnlyWith({{"workload.sdk",
            "fabric-network"}}),
        Attribute("workload.niceness", "Process", "Niceness"),
        Attribute("workload.timeouts.evaluate", "FabricClient", "EvaluateTimeout"),
        Attribute("workload.timeouts.endorse", "FabricClient", "EndorseTimeout"),
        Attribute("workload.timeouts.submit", "FabricClient", "SubmitTimeout"),
        // of simulated time, an event at each
        Attribute("workload.timeouts.commitStatus", "FabricClient", "CommitStatusTimeout"),
        Own("workload.conflictRetries", Form::COUNT, "0",
            "How often a client has a transaction endorsed and ordered anew, with the same "
            "arguments, if it ends in a read conflict or its endorsers disagree.")
            .FromZero().UpTo(MOST_RETRIES),
        Own("workload.conflictBackoff", Form::TIME, "0s",
            "Longest wait before each of workload.conflictRetries. The client draws the wait "
            "evenly from 0 to this."),
        Attribute("workload.loopTime", "WorkloadRun", "LoopTime").AtLeast(MicroSeconds(1)),
        Attribute("workload.shortestSleep", "WorkloadRun", "ShortestSleep"),
        Attribute("workload.roundPause", "WorkloadRun", "RoundPause"),
        Attribute("workload.settleTime", "LedgerCourse", "SettleTime"),
        Attribute("workload.retryInterval", "LedgerCourse", "RetryInterval"),
        Attribute("workload.patience", "LedgerCourse", "Patience"),
        Structure("workload.rounds", Shape::OWN, "a list of rounds",
            "Rounds that run one after the other, as in a Caliper benchmark file."),
        Own("workload.rounds[].label", Form::TEXT, "",
            "Name of the round in the results. No other round has it."),
        Own("workload.rounds[].description", Form::TEXT, "", "For readers of the scenario."),
        Own("workload.rounds[].operation", Form::TEXT, "",
            "What its transactions call: one of the chaincode's operations, or of "
            "workload.operations."),
        Structure("workload.rounds[].operations", Shape::OWN,
            "operations with their weights, instead of one operation",
            "Instead of operation: several, each with the weight by which it is drawn."),
        Structure("workload.rounds[].arguments", Shape::OWN, "a map of arguments",
            "What ${argument:NAME} stands for in the operations."),
        Own("workload.rounds[].readOnly", Form::FLAG, "", "Replaces what the operation says."),
        Own("workload.rounds[].txNumber", Form::TEXT, "",
            "How many transactions the round has, from 1."),
        Own("workload.rounds[].txDuration", Form::TEXT, "",
            "Instead of txNumber: how long the round sends, in seconds or with a unit."),
        Own("workload.rounds[].txPerTurn", Form::COUNT, "1",
            "How many transactions are sent at once.").UpTo(10'000),
        Structure("workload.rounds[].rateControl", Shape::OWN, "a map of type and opts",
            "When transactions are sent: the type and opts of one of Caliper's rate controllers."),
        Own("workload.rounds[].report", Form::FLAG, "true",
            "false keeps a round that prepares others out of caliper.csv."),
        Own("workload.maxTxNumber", Form::COUNT, "0",
            "Largest number of transactions of a round, to shorten rounds without editing them. 0: "
            "as the rounds say.").FromZero(),
        Own("workload.maxTxDuration", Form::TIME, "0s",
            "Longest time of a round that has no number of transactions. 0: as the rounds say."),
        Own("workload.caliper", Form::TEXT, "none",
            "A Caliper benchmark file. Its workers and rounds hold, instead of those of this "
            "section.").NotSwept(),
        Structure("workload.modules", Shape::OWN, "a map",
            "What each workload module of that file does, by its path: an operation, a map, or a "
            "list of maps. A map has operation or operations, and can have when (the arguments "
            "for which the map holds), readOnly, txPerTurn, and prepare (a round that runs "
            "before)."),
        Structure("workload.operations", Shape::NAMED, "a map of operations by name",
            "Operations that the rounds can call, besides those that come with the chaincode."),
        Own("workload.operations.*.function", Form::TEXT, "",
            "Function of the chaincode that the operation calls.").Required(),
        Structure("workload.operations.*.arguments", Shape::TEXTS,
            "a list of texts such as [${index}]",
            "Arguments of the function: texts with places to fill in, such as ${index}, ${uuid} "
            "or ${random:100}."),
        Own("workload.operations.*.readOnly", Form::FLAG, "false",
            "true: a peer evaluates the call. false: the transaction is ordered and committed."),
    };
    // clang-format on
    section.tables = {CaliperRow::Describe()};
    section.isAskedFor = [](const ScenarioValue&) { return false; }; // a ledger brings it
    section.related = {"workload"};
    return section;
}

} // namespace iotledger
} // namespace ns3
