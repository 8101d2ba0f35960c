/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-keys.h"

#include "ns3/own-parts.h"
#include "ns3/scenario-fields.h"

namespace ns3
{
namespace iotledger
{

bool
NeedsPlatformChaincode(const ScenarioParts& parts)
{
    return parts.Has("platform") || parts.Has("keyLedger");
}

SectionDescription
DescribeFabric()
{
    using namespace keytable;
    // Above any real network, but low enough to set the network up before a run.
    constexpr uint32_t MOST_SERVERS = 1000;
    SectionDescription section{"fabric", {}};
    // clang-format off
    section.keys = {
        Attribute("fabric.version", "FabricPeer", "Version").WithChoices({"2.4", "2.5", "3.1"}),
        Structure("fabric.organizations", Shape::LIST,
            "a list of organisations such as [{ name: Org1, peers: 2 }]",
            "Organisations with their peers. Default: Org1 and Org2 with two peers each."),
        Own("fabric.organizations[].name", Form::TEXT, "",
            "Name of the organisation, such as Org1.").Required(),
        Own("fabric.organizations[].peers", Form::COUNT, "1", "How many peers it runs.")
            .UpTo(MOST_SERVERS),
        Own("fabric.organizations[].msp", Form::TEXT, "",
            "Identifier of its membership service provider (MSP). Default: its name followed by "
            "MSP, such as Org1MSP."),
        Structure("fabric.organizations[].policies", Shape::OWN, "a map",
            "Its policies by name (Readers, Writers, Admins, Endorsement). The others are those of "
            "fabric-samples' test network. none: the organisation lacks this policy.").Optional(),
        Structure("fabric.organizations[].roles", Shape::TEXTS,
            "a list of roles such as [admin, writer, reader]",
            "Roles that the workload's clients of this organisation have, in turn: admin, client, "
            "or an organisational unit such as writer, which policies name 'Org1MSP:writer'. "
            "Default: client.").Optional(),
        Structure("fabric.organizations[].channels", Shape::TEXTS,
            "a list of channels such as [mychannel1]",
            "Channels that the organisation is a member of. Its peers join them, and its clients "
            "use them. Default: all.").Optional(),
        Own("fabric.orderers", Form::COUNT, "3",
            "Number of orderers. They agree on the order of transactions by Raft.")
            .UpTo(MOST_SERVERS),
        Own("fabric.channel", Form::TEXT, "mychannel",
            "Name of the channel. Several channels have this name with their number: mychannel1, "
            "mychannel2 …"),
        Own("fabric.channels", Form::COUNT, "1", "How many channels there are.").UpTo(MOST_SERVERS),
        Own("fabric.chaincode", Form::CHOICE, "asset-transfer-basic", "Chaincode on every channel.")
            .WithChoices({"asset-transfer-basic", "iot-service-platform"})
            .OrOwn(OWN_CHAINCODES.kind, "chaincodeParameters"),
        OwnParameters("fabric.chaincodeParameters", "your own chaincode"),
        Own("fabric.chaincodeName", Form::TEXT, "none",
            "Name that the chaincode is installed by, as transactions carry it. none: its own "
            "name."),
        Own("fabric.policy", Form::TEXT, "MAJORITY",
            "Endorsement policy: ANY, ALL or MAJORITY of the organisations, or a signature policy "
            "such as AND('Org1MSP.peer', 'Org2MSP.peer')."),
        Structure("fabric.policies", Shape::OWN, "a map",
            "Policies of the channels by group (Channel, Orderer, Application) and name, such as "
            "{ Application: { Readers: ANY Readers } }. The others are Fabric's defaults."),
        Structure("fabric.acls", Shape::OWN, "a map",
            "Policies that guard a peer's resources, such as { event/Block: "
            "/Channel/Application/Writers }. The others are Fabric's defaults."),
        Own("fabric.BatchTimeout", Form::TIME, "2s",
            "Longest time from the first message of a block until the block is cut.")
            .AtLeast(MicroSeconds(1)),
        Own("fabric.BatchSize.MaxMessageCount", Form::COUNT, "500",
            "Largest number of messages in a block."),
        Own("fabric.BatchSize.AbsoluteMaxBytes", Form::SIZE, "10MB",
            "Largest message that an orderer takes."),
        Own("fabric.BatchSize.PreferredMaxBytes", Form::SIZE, "2MB",
            "Largest size of a block. Only a single message that is larger makes a larger block."),
        Own("fabric.EtcdRaft.TickInterval", Form::TIME, "500ms", "Raft's unit of time.")
            .AtLeast(MilliSeconds(1)), // every orderer has an event at each tick
        Own("fabric.EtcdRaft.ElectionTick", Form::COUNT, "10",
            "Number of ticks without the leader after which an election begins."),
        Own("fabric.EtcdRaft.HeartbeatTick", Form::COUNT, "1",
            "Number of ticks between two heartbeats."),
        Own("fabric.EtcdRaft.MaxInflightBlocks", Form::COUNT, "5",
            "Largest number of blocks that are proposed and not yet agreed on."),
        Own("fabric.EtcdRaft.SnapshotIntervalSize", Form::SIZE, "16MB",
            "Size of the blocks between two snapshots."),
        Attribute("fabric.validatorPoolSize", "FabricPeer", "ValidatorPoolSize"),
        Attribute("fabric.limits.endorserService", "FabricPeer", "EndorserConcurrency"),
        Attribute("fabric.limits.deliverService", "FabricPeer", "DeliverConcurrency"),
        Attribute("fabric.limits.gatewayService", "FabricPeer", "GatewayConcurrency"),
        Attribute("fabric.executeTimeout", "FabricPeer", "ExecuteTimeout"),
        Attribute("fabric.gateway.endorsementTimeout", "FabricPeer", "EndorsementTimeout"),
        Attribute("fabric.gateway.broadcastTimeout", "FabricPeer", "BroadcastTimeout")
            .OnlyWith({{"fabric.version", "2.4", true}}),
        Attribute("fabric.gossip.enabled", "FabricPeer", "Gossip"),
        Attribute("fabric.gossip.blockGossipEnabled", "FabricPeer", "BlockGossip"),
        Own("fabric.gossip.orgLeader", Form::CHOICE, "every",
            "Which peers pull blocks from an orderer: every peer, or only the first of each "
            "organisation. The others then get the blocks from it by gossip.").WithChoices({"every",
            "first"}),
        Attribute("fabric.gossip.publishStateInfoInterval", "FabricPeer",
            "PublishStateInfoInterval").OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.aliveTimeInterval", "FabricPeer", "AliveTimeInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.aliveExpirationTimeout", "FabricPeer", "AliveExpirationTimeout")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.reconnectInterval", "FabricPeer", "ReconnectInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Attribute("fabric.gossip.pullInterval", "FabricPeer", "PullInterval")
            .OnlyWith({{"fabric.gossip.enabled", "true"}})
            .OnlyWith({{"fabric.gossip.blockGossipEnabled", "true"}}),
        Attribute("fabric.gossip.maxPropagationBurstLatency", "FabricPeer",
            "MaxPropagationBurstLatency").OnlyWith({{"fabric.gossip.blockGossipEnabled", "true"}}),
        Attribute("fabric.gossip.maxPropagationBurstSize", "FabricPeer", "MaxPropagationBurstSize")
            .OnlyWith({{"fabric.gossip.blockGossipEnabled", "true"}}),
        Attribute("fabric.gossip.propagatePeerNum", "FabricPeer", "PropagatePeerNum")
            .OnlyWith({{"fabric.gossip.enabled", "true"}}),
        Own("fabric.configtx", Form::TEXT, "none",
            "A configtx.yaml. Its profile gives the values that this section does not set.")
            .NotSwept(),
        Own("fabric.profile", Form::TEXT, "none", "Name of the profile in that file.").NotSwept(),
        Own("fabric.ordererProfile", Form::TEXT, "none",
            "Profile of the orderers' system channel in that file, if the file is for Fabric "
            "before 2.3. none: the only profile that has the consortium of the channel's profile.")
            .NotSwept(),
        Own("fabric.costs", Form::TEXT, "none",
            "What the work of Fabric's programs costs: the name of a measured profile "
            "(epyc-2-core), or a file. none: the defaults of the cost classes.").As(Shape::PROFILE),
        Own("faults[].lie", Form::CHOICE, "alter",
            "What a compromised orderer does. alter: it changes a transaction in the blocks that "
            "it delivers. rehash: it also computes the hash of the block anew. sign: it also signs "
            "the block anew. withhold: it delivers no blocks. omit: it acknowledges transactions "
            "and does not order them.").WithChoices({"alter", "rehash", "sign", "withhold",
            "omit"}),
        Own("faults[].forgery", Form::CHOICE, "results",
            "What a client does to endorsed transactions (forge-endorsement). results: it adds a "
            "write that nobody endorsed. signature: it signs in an endorser's name with its own "
            "key. authority: it has a false authority certify an endorser. omission: it leaves an "
            "endorsement out.").WithChoices({"results", "signature", "authority", "omission"}),
    };
    section.roles = {
        {"client", {"client*"}, true, {"expire", "revoke", "forge-endorsement", "replay"}},
        {"orderer", {"orderer*"}, true, {"add-consenter", "compromise", "crash",
            "remove-consenter"}, "[1-9][0-9]*", "leader"},
        {"peer", {"peer*"}, true, {"crash"}, "[1-9][0-9]*\\.[a-z0-9-]+"},
    };
    section.faults = {
        {"add-consenter", Target::ROLES, "an orderer or leader", {},
            "An administrator adds an orderer that was removed to the consenters of all channels."},
        {"compromise", Target::ROLES, "an orderer or leader", {"lie", "until"},
            "An orderer lies to peers or clients.", true},
        {"expire", Target::ROLES, "a client", {},
            "The certificate of a client of the ledger expires.", true},
        {"forge-endorsement", Target::ROLES, "a client", {"forgery", "until"},
            "A client changes transactions after they are endorsed.", true},
        {"remove-consenter", Target::ROLES, "an orderer or leader", {"until"},
            "An administrator removes an orderer from the consenters of all channels, and adds it "
            "again at until."},
        {"replay", Target::ROLES, "a client", {"until"},
            "A client submits every valid transaction once more.", true},
        {"revoke", Target::ROLES, "a client", {},
            "The certificate of a client of the ledger is revoked on its channels.", true},
    };
    // clang-format on
    section.tables = {
        {"transactions", {"round", "client", "operation", "kind"}},
        {"blocks", {"channel", "reason"}},
        {"conflicts", {"round", "client", "operation", "channel", "key", "range_end"}}};
    section.brings = {"workload"};
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (!NeedsPlatformChaincode(parts) && !scenario.Find("workload") && !parts.Has("devices") &&
            !parts.Has("serve"))
        {
            throw ScenarioError(FindLocation(scenario, "fabric"),
                                "workload",
                                "this section, or platform: the load on the ledger",
                                "fabric without load");
        }
    };
    section.related = {"fabric"};
    return section;
}

} // namespace iotledger
} // namespace ns3
