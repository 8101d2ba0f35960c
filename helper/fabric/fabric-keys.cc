/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-keys.h"

#include "ns3/diagnostic-code.h"
#include "ns3/fabric-rows.h"
#include "ns3/factor-rules.h"
#include "ns3/key-needs.h"
#include "ns3/network-description.h"
#include "ns3/own-consensus.h"
#include "ns3/own-parts.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/shape-check.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

bool
NeedsPlatformChaincode(const ScenarioParts& parts)
{
    return parts.Has("platform") || parts.Has("keyLedger");
}

namespace
{

bool
HasRealChaincode(const ValueContext& value)
{
    const auto& key = ScenarioSchema::Get("fabric.chaincode");
    bool isReal = NamesProgram(key, value.point.GetText(key.GetName()));
    for (const auto& further : value.point.GetEntries("fabric.chaincodes"))
    {
        isReal = isReal || NamesProgram(key, further.GetText("chaincode"));
    }
    return isReal;
}

/// @return whether a chaincode has collections, or is one that can write to the implicit ones.
bool
MayHavePrivateData(const ValueContext& value)
{
    const auto& point = value.point;
    return point.Find("fabric.collections") || !point.GetEntries("fabric.chaincodes").empty() ||
           !std::ranges::contains(std::array{"asset-transfer-basic", "iot-service-platform"},
                                  point.GetText("fabric.chaincode"));
}

} // namespace

SectionDescription
DescribeFabric()
{
    using namespace keytable;
    // Above any real network, but low enough to set the network up before a run.
    constexpr uint32_t MOST_SERVERS = 1000; // orderers, and channels
    const std::vector<std::string> chaincodes{"asset-transfer-basic",
                                              "iot-service-platform",
                                              "key-value"};
    const std::vector<KeyCondition> withRaft{{"fabric.OrdererType", "etcdraft"}};
    const auto smartBft = [](const std::string& name, Form form, auto standard, auto help) {
        return Own("fabric.SmartBFT." + name, form, standard, help)
            .OnlyWith({{"fabric.OrdererType", "BFT"}});
    };
    SectionDescription section{"fabric", {}};
    const FactorRule unlessBft = [](const FactorContext& context) {
        return UseIf(context.GetText("fabric.OrdererType") != "BFT");
    };
    static const KeyNeed realChaincode{
        HasRealChaincode,
        {"no effect without a real chaincode program", "give its folder in fabric.chaincode"}};
    static const KeyNeed privateData{
        MayHavePrivateData,
        {"no effect, because the chaincode has no private data", "see fabric.collections"}};
    static const KeyNeed couchDb{
        [](const ValueContext& value) {
            return value.point.GetText("fabric.stateDatabase") == "CouchDB";
        },
        UnlessImplied("no effect on LevelDB", "set fabric.stateDatabase: CouchDB")};
    static const KeyNeed secondPeer{[](const ValueContext&, const NodeDescription& nodes) {
                                        return nodes.set->role == "peer" &&
                                               (nodes.count > 1 || nodes.numbers[0].first > 1);
                                    },
                                    {"no effect, because no organization has a second peer"}};
    // clang-format off
    section.keys = {
        Attribute("fabric.version", "FabricPeer", "Version").WithChoices({"2.4", "2.5", "3.1", "3.1.4"}),
        Structure("fabric.organizations", Shape::LIST,
            "a list of organizations such as [{ name: Org1, peers: 2 }] or [Farm, Mill], or their "
            "number, from 1 to 1000",
            "Organizations: a list of entries such as { name: Org1, peers: 2 }, a list of names, "
            "or a number (3 means Org1, Org2 and Org3, with one peer each). Default: Org1 and "
            "Org2, with two peers each.").OrSingle(Form::COUNT).UpTo(MOST_ORGANIZATIONS),
        Own("fabric.organizations[].name", Form::TEXT, "",
            "Name of the organization, such as Org1.").Required().MayStandAlone(),
        Own("fabric.organizations[].peers", Form::COUNT, "1",
            "Number of peers in the organization.")
            .UpTo(MOST_PEERS),
        Own("fabric.organizations[].endorsingPeers", Form::COUNT, "",
            "Maximum number of the organization's peers, from peer1 on, that endorse, gossip and "
            "serve as gateways. The other peers only commit: they know no other peer, have no "
            "chaincode and no private data, and pull their blocks from an orderer. Default: all "
            "peers endorse.").UpTo(MOST_PEERS).AsLimit(),
        Own("fabric.organizations[].msp", Form::TEXT, "",
            "ID of the organization's membership service provider (MSP). Default: its name "
            "followed by MSP, such as Org1MSP.").AsOutput(),
        Structure("fabric.organizations[].policies", Shape::OWN, "a map",
            "The organization's policies by name (Readers, Writers, Admins, Endorsement). Omitted "
            "policies default to those of the fabric-samples test network. The value none removes "
            "a policy.").Optional().AsLimit(),
        Structure("fabric.organizations[].roles", Shape::TEXTS,
            "a list of roles such as [admin, writer, reader]",
            "Roles that are assigned round-robin to this organization's clients in the workload. A "
            "role is admin, client, or an organizational unit such as writer, which policies refer "
            "to as 'Org1MSP:writer'. Default: client.").Optional().AsLimit(),
        Structure("fabric.organizations[].attributes", Shape::OWN, "a map, or a list of maps",
            "Attributes in the certificates of this organization's clients, which a chaincode can "
            "check, such as { role: auditor }. If you list several sets of attributes, the sets "
            "are assigned round-robin to the workload's clients, and devices get the first set. "
            "Default: none.").Optional().AsLimit(),
        Structure("fabric.organizations[].channels", Shape::TEXTS,
            "a list of channels such as [mychannel1]",
            "Channels that the organization is a member of. The organization's peers join these "
            "channels, and its clients use them. Default: all channels.").Optional(),
        Own("fabric.OrdererType", Form::CHOICE, "etcdraft",
            "Consensus protocol of the ordering service. etcdraft: Raft, which tolerates crashes. "
            "BFT: SmartBFT, which also tolerates malicious (Byzantine) orderers. BFT needs Fabric "
            "3, so it changes the default of fabric.version to 3.1. solo: a single orderer without "
            "consensus, available only before Fabric 3. Through the C++ API, you can register "
            "another consensus protocol as a plug-in.")
            .WithChoices({"etcdraft", "BFT", "solo"})
            .OrOwn(OWN_CONSENSUS.kind, "consensusParameters"),
        OwnParameters("fabric.consensusParameters", "the consensus plug-in"),
        Own("fabric.orderers", Form::COUNT, "3",
            "Number of orderers. To tolerate f faulty orderers, Raft needs 2f + 1 and BFT needs "
            "3f + 1. With BFT, the default is 4; solo always has one orderer.")
            .UpTo(MOST_SERVERS),
        Own("fabric.channel", Form::TEXT, "mychannel",
            "Name of the channel. If fabric.channels is greater than 1, a number is appended to "
            "the name: mychannel1, mychannel2 …"),
        Own("fabric.channels", Form::COUNT, "1", "Number of channels.").UpTo(MOST_SERVERS),
        Own("fabric.chaincode", Form::CHOICE, "asset-transfer-basic",
            "Chaincode that is deployed on every channel. To run a real chaincode program instead "
            "of a built-in model, give its folder (with package.json or go.mod), its executable, "
            "or the loopback address at which it listens. A scenario with the platform section, or "
            "with key verification by the ledger, must use iot-service-platform, which is then the "
            "default.")
            .WithChoices(chaincodes)
            .OrOwn(OWN_CHAINCODES.kind, "chaincodeParameters"),
        OwnParameters("fabric.chaincodeParameters",
            "the chaincode plug-in, or environment variables of a real chaincode"),
        Own("fabric.chaincodeProcess", Form::CHOICE, "",
            "Which peers share one operating system process of a real chaincode program. Peers "
            "that share a process also share its global variables. Default: per-peer. If the "
            "chaincode is given as an address, all peers share one "
            "process.").WithChoices({"per-peer", "per-organization", "shared"}).Optional()
            .Needs(realChaincode),
        Own("fabric.chaincodeTimeout", Form::TIME, "",
            "Wall-clock timeout for a real chaincode to start, and to answer each call. If the "
            "timeout expires, the run fails. Default: 30s.").AtLeast(Seconds(1)).Optional()
            .Needs(realChaincode).AsTimer(),
        Own("fabric.chaincodeClockSkew", Form::TIME, "",
            "How far the clock of each process of a real chaincode is ahead of the previous "
            "process's clock, in whole milliseconds, so that endorsers disagree if the chaincode "
            "uses its clock. The first process has the real time. Default: 3s.").Optional()
            .Needs(realChaincode),
        Structure("fabric.chaincodeInit", Shape::TEXTS, "a list of strings such as [init, '100']",
            "Arguments of a real chaincode's Init (of the shim API), the function name first. An "
            "administrator calls Init once on each channel before the load, as `peer chaincode "
            "invoke --isInit` does. Default: Init is not called.").Optional(),
        Own("fabric.startDate", Form::TEXT, "",
            "Simulated calendar time at the start of the run: a date such as 2027-03-01, or a date "
            "and time such as 2027-03-01T08:30:00Z. A time without a zone is UTC. Transaction "
            "timestamps, the placeholder ${time} and the clock of Caliper workload modules start "
            "from this date. Certificates are valid for ten years, starting one day before this "
            "date. If real programs connect to the simulation, choose a date within the last ten "
            "years, so that those programs accept the certificates. Default: 2026-01-01, which is "
            "the only date allowed with the platform section or with key verification by the "
            "ledger.").Optional(),
        Own("fabric.chaincodeName", Form::TEXT, "none",
            "Name under which fabric.chaincode is installed and appears in transactions. none: the "
            "name of the built-in model, plug-in, folder or executable; for an address, the name "
            "is 'chaincode'. If the key is omitted, a folder named after its language, such as go, "
            "takes the name of the only contract in workload.network, or of its parent folder."),
        Own("fabric.policy", Form::TEXT, "MAJORITY",
            "Endorsement policy: ANY, ALL or MAJORITY of the organizations, or a signature policy "
            "such as AND('Org1MSP.peer', 'Org2MSP.peer')."),
        Structure("fabric.chaincodes", Shape::NAMED, "a map of chaincodes by name",
            "Chaincodes that are deployed on every channel in addition to fabric.chaincode, each "
            "under its own name. Workload operations, device programs and other chaincodes use "
            "that name to call the chaincode.").Optional(),
        Own("fabric.chaincodes.*.chaincode", Form::CHOICE, "",
            "The chaincode to deploy under this name. The key takes the same values as "
            "fabric.chaincode.")
            .WithChoices(chaincodes).OrOwn(OWN_CHAINCODES.kind, "chaincodeParameters").Required(),
        OwnParameters("fabric.chaincodes.*.chaincodeParameters", "this chaincode plug-in"),
        Structure("fabric.chaincodes.*.chaincodeInit", Shape::TEXTS,
            "a list of strings such as [init, '100']",
            "Arguments of this chaincode's Init, as in fabric.chaincodeInit.").Optional(),
        Own("fabric.chaincodes.*.policy", Form::TEXT, "",
            "Endorsement policy of this chaincode: ANY, ALL or MAJORITY of the organizations, or a "
            "signature policy. Default: fabric.policy."),
        Structure("fabric.chaincodes.*.collections", Shape::OWN,
            "the path of a collections_config.json, or a list of collections",
            "Private data collections of this chaincode, in the same format as fabric.collections.")
            .Optional().OrSingle(Form::TEXT),
        Structure("fabric.collections", Shape::OWN,
            "the path of a collections_config.json, or a list of collections",
            "The chaincode's private data collections: the path of a collections_config.json, or "
            "that file's list of collections written inline, with the fields name, policy, "
            "requiredPeerCount, maxPeerCount, blockToLive, memberOnlyRead, memberOnlyWrite and "
            "endorsementPolicy. Default: the collections_config.json in the chaincode's folder, if "
            "there is one. none: the chaincode has only the organizations' implicit "
            "collections.").Optional().OrSingle(Form::TEXT),
        Structure("fabric.policies", Shape::OWN, "a map",
            "Channel policies, keyed by configuration group (Channel, Orderer, Application) and "
            "then by policy name, such as { Application: { Readers: ANY Readers } }. Omitted "
            "policies have Fabric's defaults.").AsLimit(),
        Structure("fabric.acls", Shape::OWN, "a map",
            "Access control lists: the policy for each resource of a peer, such as { event/Block: "
            "/Channel/Application/Writers }. Omitted resources have Fabric's defaults.").AsLimit(),
        Own("fabric.BatchTimeout", Form::TIME, "2s",
            "Maximum time from when the leading orderer receives a block's first transaction until "
            "the block is cut. BFT uses fabric.SmartBFT.RequestBatchMaxInterval instead.")
            .AtLeast(MicroSeconds(1)).AsSetting("batch timeout", unlessBft)
            .RelievedBy(Relief::HALVING).TriedBothWays(),
        Own("fabric.BatchSize.MaxMessageCount", Form::COUNT, "500",
            "Maximum number of transactions in a block.").AsSetting("transactions per block")
            .RelievedBy(Relief::HALVING, {"consensus", "pipeline", "replication", "thread"})
            .TriedFor({"pipeline", "replication", "thread"}).AsLimit(),
        Own("fabric.BatchSize.AbsoluteMaxBytes", Form::SIZE, "10MB",
            "Maximum size of a transaction that an orderer accepts. With BFT, this is also the "
            "maximum total size of the transactions in a block.")
            .RelievedBy(Relief::HALVING, {"envelope-too-large"}).AsLimit(),
        Own("fabric.BatchSize.PreferredMaxBytes", Form::SIZE, "2MB",
            "Preferred maximum size of a block. A transaction that exceeds this size gets a block "
            "of its own. The BFT ordering service ignores this size.").RelievedBy(Relief::HALVING)
            .AsLimit(),
        Own("fabric.cutRule", Form::CHOICE, "fabric",
            "Rule by which the leading orderer cuts blocks. fabric: Fabric's own rule, by "
            "fabric.BatchSize and fabric.BatchTimeout. The value can also name a plug-in, which "
            "sees the pending transactions and the recent blocks. BFT has a fixed rule.")
            .WithChoices({"fabric"}).OrOwn(OWN_CUT_RULES.kind, "cutRuleParameters")
            .OnlyWith({{"fabric.OrdererType", "BFT", true}}),
        OwnParameters("fabric.cutRuleParameters", "the cutting rule plug-in"),
        Own("fabric.EtcdRaft.TickInterval", Form::TIME, "500ms",
            "Duration of a tick, which is Raft's unit of time.")
            .OnlyWith(withRaft).RelievedBy(Relief::HALVING)
            .AsSetting("unit of Raft's election timeout", IfFaults)
            .TriedBothWays().TriedFor({"leader-elected"})
            .AtLeast(MilliSeconds(1)), // every orderer has an event at each tick
        Own("fabric.EtcdRaft.ElectionTick", Form::COUNT, "10",
            "Election timeout: the minimum number of ticks without a message from the leader "
            "before a follower starts an election. Each follower draws a random timeout between "
            "this value and twice this value.").OnlyWith(withRaft).AsTimer(),
        Own("fabric.EtcdRaft.HeartbeatTick", Form::COUNT, "1",
            "Number of ticks between the leader's heartbeats.").OnlyWith(withRaft),
        Own("fabric.EtcdRaft.MaxInflightBlocks", Form::COUNT, "5",
            "While this many proposed blocks await consensus, the leader adds no new transactions "
            "to blocks.").OnlyWith(withRaft).RelievedBy(Relief::DOUBLING).AsLimit(),
        Own("fabric.EtcdRaft.SnapshotIntervalSize", Form::SIZE, "16MB",
            "An orderer takes a new Raft snapshot when the blocks since its last snapshot reach "
            "this total size.")
            .OnlyWith(withRaft).AsLimit(),
        // Defaults: Hyperledger Fabric v3.1.4, internal/configtxgen/genesisconfig/config.go, except
        // for RequestPoolSize: sampleconfig/configtx.yaml.
        smartBft("RequestBatchMaxInterval", Form::TIME, "50ms",
            "Maximum time that the BFT leader waits for a full block. The time is measured from "
            "when the orderers agreed on the previous block, not from the arrival of the first "
            "transaction.").AtLeast(MilliSeconds(1)).AsSetting("batch timeout")
            .RelievedBy(Relief::HALVING).TriedBothWays(),
        smartBft("RequestBatchMaxCount", Form::COUNT, "",
            "This key has no effect, as in Fabric: fabric.BatchSize.MaxMessageCount overrides "
            "it.").Optional(),
        smartBft("RequestBatchMaxBytes", Form::SIZE, "",
            "This key has no effect, as in Fabric: fabric.BatchSize.AbsoluteMaxBytes overrides "
            "it.").Optional(),
        smartBft("RequestMaxBytes", Form::SIZE, "",
            "Maximum size of a transaction in a BFT orderer's request pool (its queue of "
            "transactions to order). Default: fabric.BatchSize.AbsoluteMaxBytes.").Optional()
            .RelievedBy(Relief::DOUBLING),
        smartBft("RequestPoolSize", Form::COUNT, "100000",
            "Maximum number of transactions that wait in a BFT orderer's request pool. The default "
            "is from Fabric's sample configuration. If you load a configtx.yaml that has no "
            "SmartBFT section, the default is 400.").RelievedBy(Relief::DOUBLING)
            .TriedFor({"pool-full"}),
        smartBft("RequestForwardTimeout", Form::TIME, "2s",
            "Time after which a follower forwards a waiting transaction to the leader.")
            .AtLeast(MilliSeconds(1)),
        smartBft("RequestComplainTimeout", Form::TIME, "20s",
            "If a transaction is still not ordered this long after a follower forwarded it to the "
            "leader, the follower requests a view change (a new leader).").AtLeast(MilliSeconds(1))
            .AsSetting("timeout for a complaint", IfFaults).RelievedBy(Relief::HALVING)
            .TriedBothWays().TriedFor({"complaint"}),
        smartBft("RequestAutoRemoveTimeout", Form::TIME, "180s",
            "An orderer drops a transaction that is still not ordered this long after its "
            "RequestComplainTimeout expired.")
            .AtLeast(MilliSeconds(1)),
        smartBft("ViewChangeResendInterval", Form::TIME, "5s",
            "Interval at which an orderer repeats its request for a view change (a new leader).")
            .AtLeast(MilliSeconds(1)),
        smartBft("ViewChangeTimeout", Form::TIME, "20s",
            "If a view change (a change of leader) exceeds this timeout, the orderers abandon it "
            "and start another. After n consecutive failures, the timeout is n + 1 times this "
            "value.")
            .AtLeast(MilliSeconds(1)),
        smartBft("LeaderHeartbeatTimeout", Form::TIME, "60s",
            "If a follower receives no message from the leader for this long, it requests a view "
            "change (a new leader).")
            .AtLeast(MilliSeconds(1)).AsSetting("heartbeat timeout", IfFaults)
            .RelievedBy(Relief::HALVING).TriedBothWays().TriedFor({"complaint"}),
        smartBft("LeaderHeartbeatCount", Form::COUNT, "10",
            "Number of heartbeats that an idle leader sends within LeaderHeartbeatTimeout. The "
            "leader sends at most one heartbeat per second.").UpTo(10'000),
        smartBft("CollectTimeout", Form::TIME, "1s",
            "After an orderer has fetched missing blocks, it waits at most this long for the other "
            "orderers to report their current view numbers.").AtLeast(MilliSeconds(1)),
        smartBft("IncomingMessageBufferSize", Form::COUNT, "200",
            "Number of consensus messages that can wait to be processed. The value is stored in "
            "the channel configuration, but the simulated buffer has no limit."),
        smartBft("SyncOnStart", Form::FLAG, "false",
            "Whether an orderer fetches missing blocks from the other orderers when it starts."),
        smartBft("SpeedUpViewChange", Form::FLAG, "false",
            "Whether an orderer joins a view change as soon as f + 1 orderers have requested it, "
            "instead of waiting for a quorum. Here f is the number of faulty orderers that BFT "
            "tolerates."),
        Own("fabric.stateDatabase", Form::CHOICE, "LevelDB",
            "Database for the world state of each peer. CouchDB runs as a process on the peer's "
            "host, and supports rich queries. goleveldb is the name of LevelDB in core.yaml.")
            .WithChoices({"LevelDB", "CouchDB", "goleveldb"}),
        Structure("fabric.indexes", Shape::OWN, "a list of indexes, a folder, or none",
            "The chaincode's CouchDB indexes: a list, the path of a META-INF folder, or none. Each "
            "entry of a list is a field, a list of fields, or "
            "a definition such as { fields: [type, owner], ddoc: d, name: n, collection: c }. "
            "Default: the files in META-INF/statedb/couchdb of the chaincode's folder.").Optional()
            .Needs(couchDb),
        Structure("fabric.chaincodes.*.indexes", Shape::OWN, "a list of indexes, a folder, or none",
            "This chaincode's CouchDB indexes, in the same format as fabric.indexes.").Optional()
            .Needs(couchDb),
        Attribute("fabric.couchDBConfig.cacheSize", "CouchDb", "CacheSize")
            .OnlyWith({{"fabric.stateDatabase", "CouchDB"}}).AsLimit(),
        Attribute("fabric.couchDBConfig.internalQueryLimit", "CouchDb", "InternalQueryLimit")
            .OnlyWith({{"fabric.stateDatabase", "CouchDB"}}).AsLimit(),
        Attribute("fabric.couchDBConfig.maxBatchUpdateSize", "CouchDb", "MaxBatchUpdateSize")
            .OnlyWith({{"fabric.stateDatabase", "CouchDB"}}).AsLimit(),
        Attribute("fabric.validatorPoolSize", "FabricPeer", "ValidatorPoolSize")
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute("fabric.limits.endorserService", "FabricPeer", "EndorserConcurrency")
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute("fabric.limits.deliverService", "FabricPeer", "DeliverConcurrency")
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute("fabric.limits.gatewayService", "FabricPeer", "GatewayConcurrency")
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute("fabric.executeTimeout", "FabricPeer", "ExecuteTimeout").AsTimer(),
        Attribute("fabric.gateway.endorsementTimeout", "FabricPeer", "EndorsementTimeout")
            .AsTimer(),
        Attribute("fabric.gateway.broadcastTimeout", "FabricPeer", "BroadcastTimeout")
            .OnlyWith({{"fabric.version", "2.4", true}}).AsTimer(),
        Own("fabric.deliveryclient.policy", Form::CHOICE, "cluster",
            "How a peer fetches the blocks of a BFT channel. cluster: the peer receives blocks "
            "from one orderer and block headers from the others, so it notices if that orderer "
            "withholds blocks. simple: the peer receives blocks from one orderer and nothing from "
            "the others, as with Raft. Source: core.yaml, peer.deliveryclient.policy.")
            .WithChoices({"cluster", "simple"})
            .OnlyWith({{"fabric.OrdererType", "BFT"}}),
        Attribute("fabric.deliveryclient.blockCensorshipTimeoutKey", "FabricPeer",
            "BlockCensorshipTimeout")
            .OnlyWith({{"fabric.OrdererType", "BFT"}})
            .OnlyWith({{"fabric.deliveryclient.policy", "cluster"}}).AsTimer(),
        Attribute("fabric.gossip.enabled", "FabricPeer", "Gossip"),
        Own("fabric.gossip.membership", Form::CHOICE, "messages",
            "How alive messages and ledger heights are simulated. messages: one by one, which "
            "takes time in proportion to the square of the peers. load: their CPU time and bytes "
            "are charged to each peer's host and link, while blocks and private data still travel "
            "as messages. With more than 1,000 endorsing peers and orderers (fewer on several "
            "channels), the default is load.")
            .WithChoices({"messages", "load"}).OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.blockGossipEnabled", "FabricPeer", "BlockGossip"),
        Own("fabric.gossip.orgLeader", Form::CHOICE, "every",
            "Which peers pull blocks from an orderer: every peer, or only the first of each "
            "organization. The value 'first' requires block gossip, by which the other peers then "
            "receive the blocks.").WithChoices({"every",
            "first"}).Needs(secondPeer),
        Attribute("fabric.gossip.publishStateInfoInterval", "FabricPeer",
            "PublishStateInfoInterval").OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.aliveTimeInterval", "FabricPeer", "AliveTimeInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.aliveExpirationTimeout", "FabricPeer", "AliveExpirationTimeout")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}).AsTimer(),
        Attribute("fabric.gossip.reconnectInterval", "FabricPeer", "ReconnectInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}).AsTimer(),
        Attribute("fabric.gossip.pullInterval", "FabricPeer", "PullInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}).AsTimer(),
        Attribute("fabric.gossip.maxPropagationBurstLatency", "FabricPeer",
            "MaxPropagationBurstLatency").OnlyWith({{"fabric.gossip.blockGossipEnabled", "true"}})
            .AsTimer(),
        Attribute("fabric.gossip.maxPropagationBurstSize", "FabricPeer", "MaxPropagationBurstSize")
            .OnlyWith({{"fabric.gossip.blockGossipEnabled", "true"}}).AsLimit(),
        Attribute("fabric.gossip.propagatePeerNum", "FabricPeer", "PropagatePeerNum")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}).AsLimit(),
        Attribute("fabric.gossip.pvtData.pullRetryThreshold", "FabricPeer", "PullRetryThreshold")
            .RelievedBy(Relief::HALVING).Needs(privateData).AsTimer()
            .TriedBothWays().TriedFor({"private-data-missing"}),
        Attribute("fabric.gossip.pvtData.transientstoreMaxBlockRetention",
            "FabricPeer", "TransientstoreMaxBlockRetention").Needs(privateData).AsLimit(),
        Attribute("fabric.gossip.pvtData.pushAckTimeout", "FabricPeer", "PushAckTimeout")
            .Needs(privateData).AsTimer(),
        Attribute("fabric.gossip.pvtData.btlPullMargin", "FabricPeer", "BtlPullMargin")
            .Needs(privateData).AsLimit(),
        Attribute("fabric.gossip.pvtData.reconcileBatchSize", "FabricPeer", "ReconcileBatchSize")
            .Needs(privateData).AsLimit(),
        Attribute("fabric.gossip.pvtData.reconcileSleepInterval",
            "FabricPeer", "ReconcileSleepInterval").Needs(privateData).AsTimer(),
        Attribute("fabric.gossip.pvtData.reconciliationEnabled",
            "FabricPeer", "ReconciliationEnabled").Needs(privateData).AsTimer(),
        Attribute("fabric.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit",
            "FabricPeer", "SkipPullingInvalidTransactionsDuringCommit").Needs(privateData)
            .AsTimer(),
        Attribute("fabric.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount",
            "FabricPeer", "ImplicitRequiredPeerCount").Needs(privateData).AsLimit(),
        Attribute("fabric.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount",
            "FabricPeer", "ImplicitMaxPeerCount").Needs(privateData).AsLimit(),
        Attribute("fabric.pvtdataStore.deprioritizedDataReconcilerInterval",
            "FabricPeer", "DeprioritizedDataReconcilerInterval").Needs(privateData).AsTimer(),
        Own("fabric.configtx", Form::TEXT, "none",
            "Path of a configtx.yaml to read the channel configuration from. Keys in the "
            "scenario's fabric section override the values from that file. none: no file is read.")
            .NotSwept(),
        Own("fabric.profile", Form::TEXT, "none",
            "Name of the profile to use from the file fabric.configtx.").NotSwept(),
        Own("fabric.ordererProfile", Form::TEXT, "none",
            "Name of the profile in fabric.configtx that describes the orderers' system channel. "
            "This key applies to files for Fabric before 2.3, whose channel profile has no Orderer "
            "section. With the value none, the simulator uses the profile that defines the "
            "channel's consortium; if several do, it uses the only one with Raft.")
            .NotSwept(),
        Own("fabric.costs", Form::TEXT, "epyc-2-core",
            "Cost profile, which gives the processing times of Fabric's peers, orderers and "
            "clients: the name of a bundled profile (epyc-2-core, epyc-2-core-3.1 or "
            "paper-fabric-testbed), or a file written by iot-ledger calibrate --fabric. If "
            "fabric.version is 3.1, the default is epyc-2-core-3.1. The value none selects "
            "built-in estimates, which are too optimistic under load.")
            .AsProfile(FABRIC_PROFILES),
        Attribute("fabric.costFactors.validation", "FabricCostFactors", "Validation")
            .AsCost("cost of validating a block"),
        Attribute("fabric.costFactors.commit", "FabricCostFactors", "Commit")
            .AsCost("cost of committing a block"),
        Attribute("fabric.costFactors.disk", "FabricCostFactors", "Disk")
            .AsCost("latency of a disk sync"),
        Attribute("fabric.costFactors.endorsement", "FabricCostFactors", "Endorsement")
            .AsCost("cost of endorsing"),
        Attribute("fabric.costFactors.chaincode", "FabricCostFactors", "Chaincode")
            .AsCost("cost of the chaincode"),
        Attribute("fabric.costFactors.ordering", "FabricCostFactors", "Ordering")
            .AsCost("cost of ordering"),
        Attribute("fabric.costFactors.client", "FabricCostFactors", "Client")
            .AsCost("cost of a client"),
        Own("results.networkThreshold", Form::NUMBER, "0.9",
            "Share of a channel's peers that must have committed a block before it counts as "
            "confirmed, above 0 and at most 1, such as 90%. It defines the confirmation latency.")
            .AsOutput(),
        Own("results.peerLogs", Form::FLAG, "false",
            "Whether each Fabric peer writes a log, peer-logs/PEER.log in the results. The log "
            "has the lines of a real peer's log that report the durations of validation, commit, "
            "chaincode execution and gRPC calls.")
            .NotSwept().AsOutput(),
        Own("results.ledgerContents", Form::FLAG, "false",
            "Whether the results show what the chaincodes did: each peer's final world state with "
            "its private data (state.csv), the response to each call (responses.csv), and the "
            "committed events (chaincode_events.csv).")
            .NotSwept().AsOutput(),
        Own("results.ledgerContentsLimit", Form::SIZE, "100MB",
            "Maximum size of each of the files state.csv, responses.csv and chaincode_events.csv "
            "of one run. A larger table is not written, and the run gives a warning.")
            .OnlyWith({{"results.ledgerContents", "true"}}).NotSwept().AsLimit(),
        Own("faults[].lie", Form::CHOICE, "alter",
            "Behavior of a compromised orderer. alter: the orderer changes a transaction in the "
            "blocks that it delivers. rehash: the orderer changes a transaction and recomputes the "
            "block's hash. sign: the orderer changes a transaction, recomputes the hash and signs "
            "the block again. withhold: the orderer delivers no blocks. omit: the orderer "
            "acknowledges transactions but does not order them. equivocate: while the orderer is "
            "the leader, it proposes conflicting blocks to different followers; with BFT, it also "
            "votes for both blocks.")
            .WithChoices({"alter", "rehash", "sign", "withhold", "omit", "equivocate"}),
        Own("faults[].forgery", Form::CHOICE, "results",
            "How a client tampers with endorsed transactions in a forge-endorsement fault. "
            "results: the client adds a write that nobody endorsed. signature: the client signs in "
            "an endorser's name, but with the client's own key. authority: the client uses an "
            "endorser certificate from a fake certificate authority. omission: the client removes "
            "an endorsement.")
            .WithChoices({"results", "signature", "authority", "omission"}),
    };
    section.roles = {
        {"client", {"client*"}, true, {"expire", "revoke", "forge-endorsement", "replay"}},
        {"orderer", {"orderer*"}, true, {"add-consenter", "compromise", "remove-consenter"},
            "[1-9][0-9]*", "leader"},
        {"peer", {"peer*"}, true, {}, "[1-9][0-9]*\\.[a-z0-9-]+"},
    };
    section.faults = {
        {"add-consenter", Target::ROLES, "an orderer or leader", {},
            "An administrator adds a previously removed orderer to the consenters of all channels "
            "(Raft only)."},
        {"compromise", Target::ROLES, "an orderer or leader", {"lie", "until", "duration"},
            "An orderer deceives peers, clients or other orderers, in the way that the field 'lie' "
            "selects.", true},
        {"expire", Target::ROLES, "a client", {},
            "The certificate of a ledger client expires.", true},
        {"forge-endorsement", Target::ROLES, "a client", {"forgery", "until", "duration"},
            "A client tampers with its own transactions between endorsement and submission.", true},
        {"remove-consenter", Target::ROLES, "an orderer or leader", {"until", "duration"},
            "An administrator removes an orderer from the consenters of all channels (Raft only). "
            "If the field until is set, the orderer is added again then."},
        {"replay", Target::ROLES, "a client", {"until", "duration"},
            "A client resubmits the valid transactions that it finds in new blocks.", true},
        {"revoke", Target::ROLES, "a client", {},
            "The certificate of a ledger client is revoked on all its channels.", true},
    };
    section.events = {
        {"load-began",
            "The ledger's startup is complete, and the chaincode can now be invoked. If a fault "
            "has the field node, its times at and until count from this event."},
        {"leader-elected", "This orderer became the leader of a Raft term or of a BFT view.", {
            {"channel", "The channel."}}},
        {"leader-stepped-down",
            "This Raft leader became a follower, for example because it lost its quorum or learned "
            "of a later term.", {
            {"channel", "The channel."}}},
        {"complaint", "A BFT orderer requested a view change (a new leader).", {
            {"channel", "The channel."},
            {"cause", "Why the orderer requested the view change."}}},
        {"caught-up",
            "A BFT orderer that had fallen behind fetched its missing blocks from other "
            "orderers.", {
            {"channel", "The channel."},
            {"count", "Number of blocks."}}},
        {"pool-full",
            "The request pool of a BFT orderer became full, so further transactions have to "
            "wait.", {
            {"channel", "The channel."}}},
        {"halted",
            "An orderer stopped ordering a channel because of a fatal error, on which a real "
            "Fabric orderer would panic and exit.", {
            {"channel", "The channel."},
            {"cause", "The reason."}}},
        {"commits-aborted",
            "A peer could not validate a block, and commits no more blocks of the channel. It "
            "still endorses, and serves its other channels.", {
            {"channel", "The channel."},
            {"cause", "The reason."}}},
        {"peer-panicked", "A peer could not commit a block, and exited.", {
            {"channel", "The channel."},
            {"cause", "The reason."}}},
        {"censorship-suspected",
            "A peer of a BFT channel suspected its orderer of withholding a block, and switched to "
            "another orderer. The peer had received the block's header from a different orderer, "
            "but the block did not arrive within the block censorship timeout.", {
            {"channel", "The channel."},
            {"peer", "The suspected orderer."},
            {"seconds", "Time since the peer received the block's header."}}},
        {"fork", "Two honest orderers wrote different blocks with the same number.", {
            {"channel", "The channel."},
            {"peer", "The orderer that wrote its block first."}}},
        {"messages-lost",
            "Transactions were lost because the leading orderer failed or lost its leadership. "
            "They had been acknowledged to clients, but not yet ordered.", {
            {"channel", "The channel."},
            {"count", "Number of lost transactions."}}},
        {"commits-resumed",
            "A peer committed the first block that was cut after the leading orderer crashed or "
            "stopped. If the leader changed without a crash or stop, the event marks the commit of "
            "the first block that reached consensus after the election.", {
            {"channel", "The channel."},
            {"seconds",
                "Time since the leader crashed or stopped or, if it was replaced for another "
                "reason, since the last commit before the election."}}},
        {"failed",
            "Transactions failed. The event is written at the end of their workload round (or of "
            "the run, if they belong to no round), once for each combination of result code and "
            "error message. Error messages that differ only in words that contain digits, such as "
            "node names and IDs, are counted in the same row. The column node names the first "
            "client with that failure.", {
            {"round", "Label of the workload round."},
            {"count", "Number of transactions."},
            {"code", "Result code of the failed transactions, as in transactions.csv."},
            {"cause",
                "Error message of the first of these transactions. Empty if there is no "
                "message."}}},
        {"refused", "A peer refused a proposal or a block.", {
            {"channel", "The channel. Empty if the proposal names no channel."},
            {"cause", "The reason."}}},
        {"rejected",
            "A peer marked a transaction invalid. Read conflicts do not produce this event; "
            "conflicts.csv lists them.", {
            {"channel", "The channel."},
            {"code", "The TxValidationCode."}}},
        {"guest-invalid",
            "A transaction that a real program sent through iot-ledger serve was committed as "
            "invalid. The column node names the first peer that committed the transaction, and the "
            "column detail names the chaincode function and the client.", {
            {"channel", "The channel."},
            {"code", "The TxValidationCode."}}},
        {"private-data-late",
            "A peer delayed a block's commit by a second or more while it pulled the block's "
            "private data, and obtained all of that data.", {
            {"channel", "The channel."},
            {"seconds", "How long the block waited."}}},
        {"private-data-missing",
            "A peer gave up pulling private data that it is entitled to, and commits the block "
            "without that data.", {
            {"channel", "The channel."},
            {"count", "Number of missing write sets, one per transaction and collection."},
            {"seconds", "How long the block waited."}}},
        {"private-data-reconciled",
            "A peer fetched private data that its committed blocks lacked.", {
            {"channel", "The channel."},
            {"count", "Number of write sets."}}},
        {"forked",
            "A peer committed a block that differs from the one that the orderers agreed on.", {
            {"channel", "The channel."}}},
        {"compromise", 
            "This orderer started to behave maliciously, or changed to the lie of another fault."},
        {"compromise-ended", "The compromised orderer behaves correctly again."},
        {"forge-endorsement", "The client started to forge endorsements."},
        {"forge-endorsement-ended", "The client stopped forging endorsements."},
        {"replay",
            "The client started to resubmit the valid transactions that it finds in new blocks."},
        {"replay-ended", "The client stopped replaying transactions."},
        {"expire", "The client's certificate expired."},
        {"revoke", "The client's certificate was put on its organization's revocation list."},
        {"revoke-refused",
            "The channel configuration update that revokes a certificate failed. The administrator "
            "retries.", {
            {"channel", "The channel."},
            {"cause", "The error message."}}},
        {"add-consenter",
            "The simulated administrator was asked to add this orderer to the channels' "
            "consenters."},
        {"add-consenter-refused",
            "This orderer was not added to a channel's consenters: the configuration update was "
            "refused, or the orderer already is a consenter.", {
            {"channel", "The channel."},
            {"cause", "The error message."}}},
        {"consenter-added",
            "The orderer was added to a channel's consenters. The event can be logged about 1 s "
            "late.", {
            {"channel", "The channel."},
            {"count", "Number of consenters after the change."}}},
        {"remove-consenter",
            "The simulated administrator was asked to remove this orderer from the channels' "
            "consenters."},
        {"remove-consenter-refused",
            "This orderer was not removed from a channel's consenters: the configuration update "
            "was refused, or the orderer is not a consenter.", {
            {"channel", "The channel."},
            {"cause", "The error message."}}},
        {"consenter-removed",
            "The orderer was removed from a channel's consenters. The event can be logged about 1 "
            "s late.", {
            {"channel", "The channel."},
            {"count", "Number of consenters after the change."}}},
    };
    // clang-format on
    section.tables = {TransactionRow::Describe(),
                      BlockRow::Describe(),
                      ConflictRow::Describe(),
                      DisagreementRow::Describe(),
                      QueryRow::Describe(),
                      UnconfirmedRow::Describe(),
                      DecisionRow::Describe(),
                      StateRow::Describe(),
                      ResponseRow::Describe(),
                      ChaincodeEventRow::Describe()};
    section.brings = {"workload"};
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (!NeedsPlatformChaincode(parts) && !scenario.Find("workload") && !parts.Has("devices") &&
            !parts.Has("serve") && !parts.Has("anchoring") && !parts.Has("authenticationLedger"))
        {
            throw ScenarioError(Diagnostic::Because(
                DiagnosticCode::MISSING_SECTION,
                FindLocation(scenario, "fabric"),
                "workload",
                "this section is missing, so the ledger has no load",
                parts.Has("authentication") ? "add it, or a step with ledger: read or ledger: write"
                                            : "add it, or the section platform"));
        }
    };
    section.related = {"fabric"};
    section.inputs = {
        {"fabric.configtx", InputKey::Kind::CONTENTS},
        {"fabric.collections", InputKey::Kind::CONTENTS},
        {"fabric.indexes", InputKey::Kind::CONTENTS},
        {"fabric.chaincodes.*.collections", InputKey::Kind::CONTENTS},
        {"fabric.chaincodes.*.indexes", InputKey::Kind::CONTENTS},
    };
    return section;
}

const ResultTable&
TransactionRow::Describe()
{
    using Row = TransactionRow;
    // clang-format off
    static const auto table = DescribeTable("transactions", ResultTable::Join::APPEND,
        "One row per transaction or query of a simulated client, in order of completion. The "
        "timestamp of a stage is empty if the transaction did not reach that stage. For a retried "
        "transaction, submit_s and latency_s cover all attempts, and the other columns describe "
        "the last attempt.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("round", &Row::round, "",
            "Label of the workload round or, for transactions outside rounds, the scenario section "
            "that defines the sender: platform, devices, traffic or keyVerification. The steps of "
            "an authentication have the round steps."),
        Column("id", &Row::id, "", "Index of the transaction within its run and round, from 0."),
        Column("client", &Row::client, "", "The client that sent the transaction."),
        Column("operation", &Row::operation, "",
            "The operation (a named chaincode call) that the transaction invokes or, if there is "
            "none, the chaincode function."),
        Column("kind", &Row::kind, "",
            "Kind of call: write (a transaction, meant to be ordered) or read (a query that one "
            "peer evaluates)."),
        Column("submit_s", &Row::submitted, "s", "When the client started the transaction."),
        Column("endorsed_s", &Row::endorsed, "s", "When the client had received the endorsements."),
        Column("ordered_s", &Row::ordered, "s",
            "When the client's Submit call was acknowledged. With Raft or the SDK fabric-network, "
            "the acknowledgement means that one orderer has received the transaction, which can "
            "still be lost. With BFT and the SDK fabric-gateway, it means that a quorum of "
            "orderers has received the transaction."),
        Column("committed_s", &Row::committed, "s",
            "When the client's CommitStatus call succeeded or, with the SDK fabric-network, when "
            "the commit event arrived. The commit event can arrive before Submit is acknowledged."),
        Column("end_s", &Row::ended, "s",
            "When the transaction succeeded or failed at the client."),
        Column("latency_s", &Row::latency, "s", "Time from submit_s to end_s."),
        Column("block", &Row::block, "",
            "Number of the transaction's block in its channel. Empty if committed_s is empty."),
        Column("code", &Row::code, "",
            "Result code: VALID or another TxValidationCode for a write, OK for a read, the "
            "gRPC status of the call that failed, or in-flight if the client was still waiting "
            "when the run ended."),
        Column("envelope_bytes", &Row::envelope, "B",
            "Size of the transaction's envelope. 0 for a query."),
        Column("proposal_bytes", &Row::proposal, "B", "Size of the signed proposal."),
        Column("response_bytes", &Row::response, "B",
            "Size of the payload in the chaincode's response."),
        Column("attempts", &Row::attempts, "",
            "Number of attempts, including the first. It can exceed 1 only if "
            "workload.conflictRetries is set, or if a device program submits a transaction again."),
        Column("attempt_s", &Row::lastAttempt, "s", "When the client started the last attempt."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("queued_s", &Row::queued, "s",
            "When the orderer that cut the transaction's block added the transaction to its "
            "pending batch or, with BFT, to its request pool. Empty if no such block was cut by "
            "end_s. It precedes attempt_s if the block has an earlier submission of the same "
            "transaction."),
    });
    // clang-format on
    return table;
}

const ResultTable&
UnconfirmedRow::Describe()
{
    using Row = UnconfirmedRow;
    // clang-format off
    static const auto table = DescribeTable("unconfirmed", ResultTable::Join::APPEND,
        "One row per endorsed transaction whose client received no commit status. Each row says "
        "whether the transaction is in the peers' ledgers at the end of the run. The table is "
        "written if the scenario has faults, or if a client received an error instead of a commit "
        "status during the run.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("round", &Row::round, "", "Label of the workload round, as in transactions.csv."),
        Column("id", &Row::id, "", "Index of the transaction within its run and round, from 0."),
        Column("client", &Row::client, "", "The client that sent the transaction."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("endorsed_s", &Row::endorsed, "s", "When the client had received the endorsements."),
        Column("ordered_s", &Row::ordered, "s",
            "When the client's Submit call was acknowledged. Empty if the call was never "
            "acknowledged."),
        Column("end_s", &Row::ended, "s", "When the client stopped waiting."),
        Column("code", &Row::code, "",
            "The gRPC status that the client received, or in-flight if the client was still "
            "waiting when the run ended."),
        Column("outcome", &Row::outcome, "",
            "What happened to the transaction: committed if it is in a peer's ledger. Otherwise "
            "the outcome is pending (the client was still waiting when the run ended, or the "
            "transaction is in a block and a peer was still working through its blocks), lost (the "
            "Submit call was acknowledged, but the transaction is in no ledger) or refused (the "
            "Submit call failed)."),
        Column("block", &Row::block, "",
            "Number of the transaction's block. Empty unless the transaction was committed."),
        Column("validation", &Row::validation, "",
            "The transaction's TxValidationCode. Empty unless the transaction was committed."),
        Column("cause", &Row::cause, "",
            "Why a lost transaction is in no peer's ledger: ordered but not delivered, leader "
            "crashed, leader stopped, leader stepped down, forwarded to a former leader, lost in "
            "forwarding, omitted (dropped by a compromised orderer), configuration changed or, if "
            "none of these applies, not ordered. Empty unless the outcome is lost."),
        Column("orderer", &Row::orderer, "",
            "The last orderer that handled a lost transaction. Empty if that orderer is unknown, "
            "or if the transaction is in a block."),
        Column("ordered_block", &Row::orderedBlock, "",
            "Number of the block that contains the transaction, if an orderer has that block but "
            "no peer has the transaction."),
    });
    // clang-format on
    return table;
}

const ResultTable&
BlockRow::Describe()
{
    using Row = BlockRow;
    // clang-format off
    static const auto table = DescribeTable("blocks", ResultTable::Join::APPEND,
        "One row per block, in order of channel and number. The timestamp of a stage is empty if "
        "the block did not reach that stage.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("channel", &Row::channel, "", "Channel of the block."),
        Column("number", &Row::number, "",
            "Block number. The genesis block (number 0) has no row."),
        Column("reason", &Row::reason, "",
            "Why the block was cut: count (it reached MaxMessageCount), bytes (the next "
            "transaction would exceed the block size limit), timeout (the batch timeout expired), "
            "oversize (a transaction exceeded PreferredMaxBytes) or config (a configuration update "
            "needed its own block). A plug-in (fabric.cutRule) gives reasons of its own, or timer "
            "if the timer that it set expired."),
        Column("transactions", &Row::transactions, "",
            "Number of transactions in the block, including invalid ones and those of real "
            "programs (iot-ledger serve)."),
        Column("bytes", &Row::bytes, "B", "Size of the block as a peer stores it."),
        Column("cut_s", &Row::cut, "s", "When the leading orderer cut the block."),
        Column("agreed_s", &Row::agreed, "s",
            "Earliest time at which any orderer knew that the block had reached consensus."),
        Column("first_commit_s", &Row::firstCommit, "s",
            "Earliest time at which a peer committed the block."),
        Column("last_commit_s", &Row::lastCommit, "s",
            "Latest time at which a peer committed the block."),
        Column("validation_s", &Row::validation, "s",
            "Time that a peer took to validate the block, averaged over the peers. A real peer "
            "reports this time in the log line 'Validated block'."),
        Column("commit_s", &Row::commit, "s",
            "Time that a peer took to commit the validated block, averaged over the peers. A real "
            "peer reports this time in the log line 'Committed block'."),
        Column("confirmed_s", &Row::confirmed, "s",
            "When the share results.networkThreshold of the channel's peers, rounded up, had "
            "committed the block. Peers that are down count among the channel's peers. A commit "
            "that has stored the block, but is in flight when the run ends, counts as ending then."),
    });
    // clang-format on
    return table;
}

const ResultTable&
DecisionRow::Describe()
{
    using Row = DecisionRow;
    // clang-format off
    static const auto table = DescribeTable("decisions", ResultTable::Join::APPEND,
        "One row per block that a BFT leader proposed and saw reach consensus. Without rows, no "
        "file is written.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("channel", &Row::channel, "", "Channel of the block."),
        Column("block", &Row::block, "", "Block number within the channel."),
        Column("leader", &Row::leader, "", "The orderer that proposed the block."),
        Column("proposed_s", &Row::proposed, "s",
            "When the leader had verified its proposed block and written it to the write-ahead "
            "log."),
        Column("decided_s", &Row::decided, "s", "When the leader had received BFT commit messages "
                                                "from a quorum of orderers."),
    });
    // clang-format on
    return table;
}

const ResultTable&
QueryRow::Describe()
{
    using Row = QueryRow;
    // clang-format off
    static const auto table = DescribeTable("queries", ResultTable::Join::APPEND,
        "One row per rich query that a peer's CouchDB answered. A query with more results than "
        "fabric.couchDBConfig.internalQueryLimit takes several requests, which its row sums.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("time_s", &Row::time, "s", "When the peer received the results."),
        Column("peer", &Row::peer, "", "The peer that executed the chaincode."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("chaincode", &Row::chaincode, "", "The chaincode that sent the query."),
        Column("collection", &Row::collection, "",
            "The private data collection. Empty for the public state."),
        Column("function", &Row::function, "", "The function that the client called."),
        Column("query", &Row::query, "",
            "The query's selector and sort order. Each value in the selector is replaced by a "
            "question mark."),
        Column("index", &Row::index, "",
            "Name of the index that CouchDB used. Empty if it used none."),
        Column("examined", &Row::examined, "", "Number of documents that CouchDB examined."),
        Column("returned", &Row::returned, "", "Number of documents that CouchDB returned."),
        Column("duration_s", &Row::duration, "s",
            "Time that the peer waited for the results, including any update of the index."),
    });
    // clang-format on
    return table;
}

const ResultTable&
ConflictRow::Describe()
{
    using Row = ConflictRow;
    // clang-format off
    static const auto table = DescribeTable("conflicts", ResultTable::Join::APPEND,
        "One row per transaction attempt whose client was notified of a read conflict. If a real "
        "program sent the transaction through iot-ledger serve, the conflict is recorded when the "
        "first peer commits the block. For a real program, the column round is 'guests', id is the "
        "transaction's index in the block, and client is the common name in the sender's "
        "certificate.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("time_s", &Row::time, "s", "When the client was notified of the conflict."),
        Column("round", &Row::round, "", "Round of the transaction, as in transactions.csv."),
        Column("id", &Row::id, "",
            "Index of the transaction within its round. Join with transactions.csv on run, round "
            "and id."),
        Column("attempt", &Row::attempt, "", "Attempt number, from 1; the first retry is 2."),
        Column("client", &Row::client, "", "The client that sent the transaction."),
        Column("operation", &Row::operation, "",
            "The operation (a named chaincode call) that the transaction invokes or, if there is "
            "none, the chaincode function."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("block", &Row::block, "", "Number of the block that contains this attempt."),
        Column("code", &Row::code, "",
            "Validation code: MVCC_READ_CONFLICT for a conflict on a single key, or "
            "PHANTOM_READ_CONFLICT for a conflict in a range query."),
        Column("key", &Row::key, "",
            "The first conflicting key that validation found, or the start key of the range query. "
            "A backslash and unprintable bytes are written as \\xNN; \\x01 as a start key means "
            "that the range begins before all keys."),
        Column("range_end", &Row::rangeEnd, "",
            "End key of the range query, or the last key fetched if the chaincode stopped reading "
            "early. Empty for a conflict on a single key, and for a range without an end."),
        Column("changed_in", &Row::changedIn, "",
            "Which block contains the conflicting write. same-block: an earlier transaction in the "
            "same block changed the data that this transaction read. earlier-block: a previous "
            "block had already changed that data."),
        Column("collection", &Row::collection, "",
            "Private data collection of the key. Empty for the public state. For a collection, the "
            "column key shows the key's hash only if no peer knows the key itself."),
    });
    // clang-format on
    return table;
}

const ResultTable&
DisagreementRow::Describe()
{
    using Row = DisagreementRow;
    // clang-format off
    static const auto table = DescribeTable("disagreements", ResultTable::Join::APPEND,
        "One row per endorser whose result differs from that of the first peer that executed the "
        "same proposal.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("time_s", &Row::time, "s",
            "When the disagreeing peer (the column other_peer) finished executing the proposal."),
        Column("round", &Row::round, "",
            "Round of the transaction, as in transactions.csv. The columns round, id, attempt, "
            "client, operation and code are empty if a real program sent the transaction through "
            "iot-ledger serve."),
        Column("id", &Row::id, "",
            "Index of the transaction within its round. Join with transactions.csv on run, round "
            "and id."),
        Column("attempt", &Row::attempt, "", "Attempt number, from 1; the first retry is 2."),
        Column("client", &Row::client, "", "The client that sent the transaction."),
        Column("operation", &Row::operation, "",
            "The operation (a named chaincode call) that the transaction invokes or, if there is "
            "none, the chaincode function."),
        Column("code", &Row::code, "",
            "Result code of the attempt, as in transactions.csv. Despite the disagreement, the "
            "code can be VALID if enough other endorsers agreed."),
        Column("transaction", &Row::transaction, "", "The transaction ID."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("chaincode", &Row::chaincode, "", "The chaincode that was called."),
        Column("function", &Row::function, "", "The function that was called."),
        Column("cause", &Row::cause, "",
            "Why the results differ. chaincode: both peers read the same state, so the chaincode "
            "is not deterministic. block-height: only one peer had committed a change to a key "
            "that both read. private-data: one peer lacks a private value. unknown: the chaincode "
            "read data that is not in the read set, so the peers may have read different values."),
        Column("difference", &Row::difference, "",
            "The part in which the two endorsers' results differ. If several parts differ, the "
            "cell names the first in this order: read-version, range-results, status, "
            "written-value or private-hash, written-keys, key-policy, read-keys, range-bounds, "
            "event, response, chaincode-version, other."),
        Column("namespace", &Row::owner, "",
            "The chaincode that owns the key on which the endorsers differ. Empty if the "
            "difference concerns no key or range query."),
        Column("collection", &Row::collection, "",
            "The key's private data collection. Empty for the public state."),
        Column("key", &Row::key, "",
            "Where the results differ: the key, the start key of the range query, or the name of "
            "the chaincode event. The text is escaped as in conflicts.csv and clipped to 200 "
            "bytes. Private keys and values appear in clear, also for the difference "
            "private-hash."),
        Column("peer", &Row::peer, "", "The peer that executed the proposal first."),
        Column("height", &Row::height, "", "Ledger height of the first endorser (the column peer) "
                                           "when it executed the proposal."),
        Column("value", &Row::value, "",
            "The differing part of the first endorser's result, such as a value, version, status "
            "or policy, or a key that only this endorser used. The cell shows at most 80 bytes "
            "around the first difference, escaped as in conflicts.csv."),
        Column("other_peer", &Row::otherPeer, "", "The peer whose result differs."),
        Column("other_height", &Row::otherHeight, "",
            "Ledger height of the disagreeing peer (other_peer)."),
        Column("other_value", &Row::otherValue, "",
            "The differing part of the disagreeing peer's (other_peer) result."),
        Column("differences", &Row::differences, "",
            "Number of items, such as read versions, written values or the response, that differ "
            "between the two endorsers' results."),
    });
    // clang-format on
    return table;
}

const ResultTable&
StateRow::Describe()
{
    using Row = StateRow;
    // clang-format off
    static const auto table = DescribeTable("state", ResultTable::Join::APPEND,
        "One row per key in each peer's world state at the end of the run, including private data "
        "and the state of crashed peers. The table is written with results.ledgerContents. In the "
        "file, \\xNN stands for an unprintable byte, a backslash, or a first character that would "
        "start a spreadsheet formula. Python restores the bytes: a value or payload is a str if it "
        "is UTF-8 without NUL, and bytes otherwise.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("channel", &Row::channel, "", "Channel of the ledger."),
        Column("peer", &Row::peer, "", "The peer that stores the key."),
        Column("chaincode", &Row::chaincode, "", "The chaincode that owns the key."),
        Column("collection", &Row::collection, "",
            "The key's private data collection. Empty for the public state. A peer that has only "
            "the hash of a private key has no row for it."),
        Column("key", &Row::key, "",
            "The key. In Python, it is a str that keeps the NULs of a composite key. The column is "
            "categorical, because pandas groups plain strings only up to their first NUL."),
        Column("value", &Row::value, "",
            "The value. With CouchDB, JSON has the form in which CouchDB returns it."),
        Column("object_type", &Row::objectType, "",
            "The object type of a composite key. Empty for other keys."),
        Column("attributes", &Row::attributes, "",
            "The attributes of a composite key: a JSON array in the file, a tuple in Python."),
        Column("policy", &Row::policy, "",
            "The key-level endorsement policy. Empty if the key has none."),
        Column("block", &Row::block, "", "Number of the block that last wrote the key."),
        Column("transaction", &Row::transaction, "",
            "ID of the transaction that last wrote the key."),
        Column("blocks_behind", &Row::blocksBehind, "",
            "Number of blocks by which this peer's ledger is shorter than the channel's longest. 0 "
            "selects the peers that are up to date."),
    });
    // clang-format on
    return table;
}

const ResultTable&
ResponseRow::Describe()
{
    using Row = ResponseRow;
    // clang-format off
    static const auto table = DescribeTable("responses", ResultTable::Join::APPEND,
        "One row per row of transactions.csv, in the same order: what a simulated client asked, "
        "and the answer to its last attempt. The table is written with results.ledgerContents, and "
        "escaped as state.csv is.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("round", &Row::round, "", "Round of the call, as in transactions.csv."),
        Column("id", &Row::id, "",
            "Index of the call within its round. Join with transactions.csv on run, round and id."),
        Column("client", &Row::client, "", "The client that sent the call."),
        Column("channel", &Row::channel, "", "Channel of the call."),
        Column("chaincode", &Row::chaincode, "", "The chaincode that was called."),
        Column("function", &Row::function, "", "The function that was called."),
        Column("arguments", &Row::arguments, "",
            "The function's arguments, without transient data: a JSON array in the file, a tuple "
            "in Python."),
        Column("code", &Row::code, "", "Result code, as in transactions.csv."),
        Column("payload", &Row::payload, "",
            "What the function returned. A transaction that was endorsed has its payload even if "
            "it failed later."),
        Column("error", &Row::error, "",
            "The error message that the client received. Empty if the code is OK or a "
            "TxValidationCode."),
        Column("transaction", &Row::transaction, "",
            "The transaction ID. Empty if the call ended before the client had made its proposal."),
    });
    // clang-format on
    return table;
}

const ResultTable&
ChaincodeEventRow::Describe()
{
    using Row = ChaincodeEventRow;
    // clang-format off
    static const auto table = DescribeTable("chaincode_events", ResultTable::Join::APPEND,
        "One row per chaincode event of a valid transaction, in the order of the channel's longest "
        "ledger. The table is written with results.ledgerContents, and escaped as state.csv is.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("channel", &Row::channel, "", "Channel of the transaction."),
        Column("chaincode", &Row::chaincode, "", "The chaincode that set the event."),
        Column("event", &Row::event, "", "Name of the event."),
        Column("payload", &Row::payload, "", "Payload of the event."),
        Column("block", &Row::block, "", "Number of the transaction's block."),
        Column("transaction", &Row::transaction, "",
            "The transaction ID. Join with responses.csv on run and transaction."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
