/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-peer.h"

#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"
#include "peer-channel.h"
#include "peer-list.h"
#include "peer-node.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/decoded-block.h"
#include "ns3/default-epoch.h"
#include "ns3/integer.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_SHARED_COMPONENT_DEFINE(FabricPeer);

NS_OBJECT_ENSURE_REGISTERED(FabricPeer);

TypeId
FabricPeer::GetTypeId()
{
    const Time shortest = MilliSeconds(1); // every peer has an event at each interval of gossip
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::FabricPeer").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<FabricPeer>()
            .AddAttribute("Version",
                          "Fabric release whose behavior and defaults are simulated: 2.4 (2.4.3), "
                          "2.5 (2.5.15), 3.1 (3.1.5) or 3.1.4.",
                          StringValue("2.4"),
                          MakeStringAccessor(&FabricPeer::SetVersion, &FabricPeer::GetVersion),
                          MakeStringChecker())
            .AddAttribute("Costs",
                          "CPU costs of the peer.",
                          PointerValue(),
                          MakePointerAccessor(&FabricPeer::m_costs),
                          MakePointerChecker<FabricPeerCosts>())
            .AddAttribute("ChaincodeCosts",
                          "CPU costs of its chaincodes.",
                          PointerValue(),
                          MakePointerAccessor(&FabricPeer::m_chaincodeCosts),
                          MakePointerChecker<ChaincodeCosts>())
            .AddAttribute("EndorserConcurrency",
                          "Maximum number of concurrent proposals that a peer accepts, not "
                          "counting those from its own gateway service. 0: no limit. Source: "
                          "core.yaml, peer.limits.concurrency.endorserService.",
                          UintegerValue(2500),
                          MakeUintegerAccessor(&FabricPeer::endorserLimit),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("DeliverConcurrency",
                          "Maximum number of concurrent calls to a peer's Deliver service. 0: no "
                          "limit. Source: core.yaml, peer.limits.concurrency.deliverService.",
                          UintegerValue(2500),
                          MakeUintegerAccessor(&FabricPeer::deliverLimit),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("GatewayConcurrency",
                          "Maximum number of concurrent gateway calls per peer, including waiting "
                          "CommitStatus calls. 0: no limit. Source: core.yaml, "
                          "peer.limits.concurrency.gatewayService.",
                          UintegerValue(500),
                          MakeUintegerAccessor(&FabricPeer::gatewayLimit),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute(
                "ValidatorPoolSize",
                "Number of a block's transactions that a peer validates in parallel. 0: as many as "
                "the peer's host has CPU cores. Source: core.yaml, peer.validatorPoolSize.",
                UintegerValue(0),
                MakeUintegerAccessor(&FabricPeer::validatorPoolSize),
                MakeUintegerChecker<uint32_t>())
            .AddAttribute("ExecuteTimeout",
                          "Timeout for a chaincode to execute a proposal. Source: core.yaml, "
                          "chaincode.executetimeout.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&FabricPeer::executeTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("EndorsementTimeout",
                          "How long a gateway peer waits for another peer's endorsement. Source: "
                          "core.yaml, peer.gateway.endorsementTimeout.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&FabricPeer::endorsementTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("BroadcastTimeout",
                          "Timeout for an orderer to accept a transaction from the gateway, in "
                          "Fabric 2.5 and later. In earlier versions, the gateway waits until the "
                          "client's own timeout expires. Source: core.yaml, "
                          "peer.gateway.broadcastTimeout.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&FabricPeer::broadcastTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute(
                "BlocksInMemory",
                "Latest blocks of a channel kept in this program's memory; older ones go to a "
                "temporary file. It changes no result.",
                UintegerValue(UINT64_MAX),
                MakeUintegerAccessor(&FabricPeer::blocksInMemory),
                MakeUintegerChecker<uint64_t>())
            .AddAttribute(
                "Epoch",
                "What the clock shows when the simulation starts, since 1970-01-01 UTC [s].",
                IntegerValue(DEFAULT_EPOCH),
                MakeIntegerAccessor(&FabricPeer::epoch),
                MakeIntegerChecker<int64_t>())
            .AddAttribute(
                "Gossip",
                "Whether peers use gossip. Without gossip, a peer's gateway service does not know "
                "the ledger heights of other peers, and endorsers cannot distribute private data.",
                BooleanValue(true),
                MakeBooleanAccessor(&FabricPeer::isGossipEnabled),
                MakeBooleanChecker())
            .AddAttribute("BlockGossip",
                          "Whether a peer forwards blocks to the other peers of its organization. "
                          "If fabric.version is 3.1, the default is false. With BFT, this key has "
                          "an effect only if fabric.deliveryclient.policy is simple. Source: "
                          "core.yaml, peer.deliveryclient.blockGossipEnabled.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&FabricPeer::isBlockGossipEnabled),
                          MakeBooleanChecker())
            .AddAttribute("OrgLeader",
                          "Whether it pulls blocks from an orderer, rather than await them from "
                          "others. core.yaml, peer.gossip.orgLeader.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&FabricPeer::isOrgLeader),
                          MakeBooleanChecker())
            .AddAttribute(
                "PublishStateInfoInterval",
                "Interval at which a peer requests other peers' ledger heights, and publishes its "
                "own height if that has changed. Source: core.yaml, "
                "peer.gossip.publishStateInfoInterval, requestStateInfoInterval.",
                TimeValue(Seconds(4)),
                MakeTimeAccessor(&FabricPeer::stateInfoInterval),
                MakeTimeChecker(shortest))
            .AddAttribute("AliveTimeInterval",
                          "Interval between a peer's alive messages. Source: core.yaml, "
                          "peer.gossip.aliveTimeInterval.",
                          TimeValue(Seconds(5)),
                          MakeTimeAccessor(&FabricPeer::aliveInterval),
                          MakeTimeChecker(shortest))
            .AddAttribute("AliveExpirationTimeout",
                          "Timeout after which a silent peer is considered dead. Source: "
                          "core.yaml, peer.gossip.aliveExpirationTimeout.",
                          TimeValue(Seconds(25)),
                          MakeTimeAccessor(&FabricPeer::aliveExpiration),
                          MakeTimeChecker(shortest))
            .AddAttribute("ReconnectInterval",
                          "Interval between attempts to reconnect to dead peers. Source: "
                          "core.yaml, peer.gossip.reconnectInterval.",
                          TimeValue(Seconds(25)),
                          MakeTimeAccessor(&FabricPeer::reconnectInterval),
                          MakeTimeChecker(shortest))
            .AddAttribute("PullInterval",
                          "Interval at which a peer asks other peers for the members that they "
                          "know and, with block gossip, for missing blocks. Source: core.yaml, "
                          "peer.gossip.pullInterval.",
                          TimeValue(Seconds(4)),
                          MakeTimeAccessor(&FabricPeer::pullInterval),
                          MakeTimeChecker(shortest))
            .AddAttribute("MaxPropagationBurstLatency",
                          "Maximum time for which a peer buffers blocks before it forwards them. "
                          "Source: core.yaml, peer.gossip.maxPropagationBurstLatency.",
                          TimeValue(MilliSeconds(10)),
                          MakeTimeAccessor(&FabricPeer::propagationLatency),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("MaxPropagationBurstSize",
                          "Number of buffered blocks at which a peer forwards them immediately. "
                          "Source: core.yaml, peer.gossip.maxPropagationBurstSize.",
                          UintegerValue(10),
                          MakeUintegerAccessor(&FabricPeer::propagationBurst),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("PropagatePeerNum",
                          "Maximum number of randomly chosen peers to which a peer gossips a "
                          "message, such as a block. Source: core.yaml, "
                          "peer.gossip.propagatePeerNum.",
                          UintegerValue(3),
                          MakeUintegerAccessor(&FabricPeer::propagationPeers),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("PullRetryThreshold",
                          "How long a peer tries to pull a block's missing private data before it "
                          "commits the block without that data. The peer commits no later block "
                          "during this time. Source: core.yaml, "
                          "peer.gossip.pvtData.pullRetryThreshold.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricPeer::pullRetryThreshold),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("TransientstoreMaxBlockRetention",
                          "A peer keeps the private data of an uncommitted transaction until at "
                          "least this many more blocks are committed. Source: core.yaml, "
                          "peer.gossip.pvtData.transientstoreMaxBlockRetention.",
                          UintegerValue(20000),
                          MakeUintegerAccessor(&FabricPeer::transientBlockRetention),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("PushAckTimeout",
                          "Timeout for a peer to acknowledge the private data that an endorser "
                          "pushes to it. Source: core.yaml, peer.gossip.pvtData.pushAckTimeout.",
                          TimeValue(Seconds(3)),
                          MakeTimeAccessor(&FabricPeer::pushAckTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("BtlPullMargin",
                          "A peer does not pull private data that expires within this number of "
                          "blocks. Source: core.yaml, peer.gossip.pvtData.btlPullMargin.",
                          UintegerValue(10),
                          MakeUintegerAccessor(&FabricPeer::btlPullMargin),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("ReconcileBatchSize",
                          "Number of blocks whose missing private data a peer requests at once "
                          "during reconciliation. Source: core.yaml, "
                          "peer.gossip.pvtData.reconcileBatchSize.",
                          UintegerValue(10),
                          MakeUintegerAccessor(&FabricPeer::reconcileBatchSize),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("ReconcileSleepInterval",
                          "Pause between a peer's attempts to fetch the private data that its "
                          "committed blocks lack. Source: core.yaml, "
                          "peer.gossip.pvtData.reconcileSleepInterval.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricPeer::reconcileSleepInterval),
                          MakeTimeChecker(shortest))
            .AddAttribute("ReconciliationEnabled",
                          "Whether a peer fetches the private data that its committed blocks "
                          "lack. Source: core.yaml, peer.gossip.pvtData.reconciliationEnabled.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&FabricPeer::isReconciliationEnabled),
                          MakeBooleanChecker())
            .AddAttribute("SkipPullingInvalidTransactionsDuringCommit",
                          "Whether a peer, when it commits a block, skips pulling the private data "
                          "of transactions with invalid signatures or endorsements. Reconciliation "
                          "can fetch that data later. Source: core.yaml, "
                          "peer.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&FabricPeer::skipsPullingInvalid),
                          MakeBooleanChecker())
            .AddAttribute("ImplicitRequiredPeerCount",
                          "Number of other peers that must acknowledge the private data that an "
                          "endorser writes to its own organization's implicit collection. Source: "
                          "core.yaml, peer.gossip.pvtData.implicitCollectionDisseminationPolicy.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&FabricPeer::implicitRequiredPeerCount),
                          MakeUintegerChecker<uint32_t>(0, INT32_MAX))
            .AddAttribute("ImplicitMaxPeerCount",
                          "Maximum number of other peers to which an endorser pushes writes to "
                          "its organization's implicit collection. Source: core.yaml, "
                          "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.",
                          UintegerValue(1),
                          MakeUintegerAccessor(&FabricPeer::implicitMaxPeerCount),
                          MakeUintegerChecker<uint32_t>(0, INT32_MAX))
            .AddAttribute("DeprioritizedDataReconcilerInterval",
                          "Interval at which a peer asks again for private data that the "
                          "collection's other member peers could not supply during reconciliation. "
                          "Source: core.yaml, "
                          "ledger.pvtdataStore.deprioritizedDataReconcilerInterval.",
                          TimeValue(Seconds(3600)),
                          MakeTimeAccessor(&FabricPeer::deprioritizedInterval),
                          MakeTimeChecker(shortest))
            .AddAttribute("BlockCensorshipTimeout",
                          "With BFT, how long a peer waits for a block from its orderer after "
                          "another orderer has sent that block's header. When this timeout "
                          "expires, the peer suspects its orderer of censorship and switches to "
                          "the next orderer. Source: core.yaml, "
                          "peer.deliveryclient.blockCensorshipTimeoutKey.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&FabricPeer::blockCensorshipTimeout),
                          MakeTimeChecker(shortest * 100))
            .AddAttribute("WatchForCensorship",
                          "With BFT, whether a peer receives headers from the orderers that do not "
                          "send it blocks. Source: core.yaml, peer.deliveryclient.policy (true: "
                          "cluster; false: simple).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&FabricPeer::watchesForCensorship),
                          MakeBooleanChecker())
            .AddTraceSource("CensorshipSuspected",
                            "The peer leaves a BFT orderer that has not sent a block in time.",
                            MakeTraceSourceAccessor(&FabricPeer::censorshipSuspected),
                            "ns3::iotledger::FabricPeerTraces::CensorshipSuspectedCallback")
            .AddTraceSource("BlockReceived",
                            "A new block has been verified and waits for validation.",
                            MakeTraceSourceAccessor(&FabricPeer::blockReceived),
                            "ns3::iotledger::FabricPeerTraces::BlockReceivedCallback")
            .AddTraceSource("BlockValidated",
                            "The signatures and endorsements of a block have been judged.",
                            MakeTraceSourceAccessor(&FabricPeer::blockValidated),
                            "ns3::iotledger::FabricPeerTraces::BlockValidatedCallback")
            .AddTraceSource("BlockDecoded",
                            "The transactions of a validated block have been decoded again, to "
                            "look for private data.",
                            MakeTraceSourceAccessor(&FabricPeer::blockDecoded),
                            "ns3::iotledger::FabricPeerTraces::BlockDecodedCallback")
            .AddTraceSource("BlockTimed",
                            "How long the peer took to validate and to commit a block.",
                            MakeTraceSourceAccessor(&FabricPeer::blockTimed),
                            "ns3::iotledger::FabricPeerTraces::BlockTimedCallback")
            .AddTraceSource("ChaincodeFinished",
                            "How long a chaincode took for a proposal.",
                            MakeTraceSourceAccessor(&FabricPeer::chaincodeFinished),
                            "ns3::iotledger::FabricPeerTraces::ChaincodeFinishedCallback")
            .AddTraceSource("CallAnswered",
                            "How long the peer took to answer a unary gRPC call.",
                            MakeTraceSourceAccessor(&FabricPeer::callAnswered),
                            "ns3::iotledger::FabricPeerTraces::CallAnsweredCallback")
            .AddTraceSource("BlockCommitted",
                            "A block is in the ledger.",
                            MakeTraceSourceAccessor(&FabricPeer::blockCommitted),
                            "ns3::iotledger::FabricPeerTraces::BlockCommittedCallback")
            .AddTraceSource("TransactionRejected",
                            "A transaction is in the ledger as invalid.",
                            MakeTraceSourceAccessor(&FabricPeer::transactionRejected),
                            "ns3::iotledger::FabricPeerTraces::TransactionRejectedCallback")
            .AddTraceSource("ConflictsFound",
                            "Transactions of a block have read what others have changed since.",
                            MakeTraceSourceAccessor(&FabricPeer::conflictsFound),
                            "ns3::iotledger::FabricPeerTraces::ConflictsFoundCallback")
            .AddTraceSource("ProposalExecuted",
                            "A chaincode has answered a proposal, with success or with an error.",
                            MakeTraceSourceAccessor(&FabricPeer::proposalExecuted),
                            "ns3::iotledger::FabricPeerTraces::ProposalExecutedCallback")
            .AddTraceSource("PrivateDataAwaited",
                            "A block has waited a second or more for private data, or goes on "
                            "without some.",
                            MakeTraceSourceAccessor(&FabricPeer::privateDataAwaited),
                            "ns3::iotledger::FabricPeerTraces::PrivateDataAwaitedCallback")
            .AddTraceSource("PrivateDataReconciled",
                            "Private data that committed blocks lacked has been fetched.",
                            MakeTraceSourceAccessor(&FabricPeer::privateDataReconciled),
                            "ns3::iotledger::FabricPeerTraces::PrivateDataReconciledCallback")
            .AddTraceSource("Endorsed",
                            "A proposal has been endorsed.",
                            MakeTraceSourceAccessor(&FabricPeer::endorsed),
                            "ns3::iotledger::FabricPeerTraces::EndorsedCallback")
            .AddTraceSource("ChaincodeExecuted",
                            "A chaincode has executed a proposal.",
                            MakeTraceSourceAccessor(&FabricPeer::chaincodeExecuted),
                            "ns3::iotledger::FabricPeerTraces::ChaincodeExecutedCallback")
            .AddTraceSource("ProposalRefused",
                            "A proposal was not simulated.",
                            MakeTraceSourceAccessor(&FabricPeer::proposalRefused),
                            "ns3::iotledger::FabricPeerTraces::ProposalRefusedCallback")
            .AddTraceSource("BlockRefused",
                            "A block off the network is not in order.",
                            MakeTraceSourceAccessor(&FabricPeer::blockRefused),
                            "ns3::iotledger::FabricPeerTraces::BlockRefusedCallback")
            .AddTraceSource("Halted",
                            "A block cannot be committed, and has stopped its channel or the peer.",
                            MakeTraceSourceAccessor(&FabricPeer::halted),
                            "ns3::iotledger::FabricPeerTraces::HaltedCallback");
    return tid;
}

FabricPeer::FabricPeer()
    : m_costs(CreateObject<FabricPeerCosts>()),
      m_chaincodeCosts(CreateObject<ChaincodeCosts>()),
      m_random(CreateObject<UniformRandomVariable>()),
      m_jitter(CreateObject<UniformRandomVariable>()),
      m_peers(std::make_shared<PeerList>(std::vector<FabricEndpoint>()))
{
}

FabricPeer::~FabricPeer() = default;

void
FabricPeer::SetEnvironment(const FabricEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
FabricPeer::SetChaincodeProcess(Ptr<Process> process)
{
    m_chaincodeProcess = process;
}

bool
FabricPeer::Join(const SharedBytes& genesis, const std::vector<InstalledChaincode>& chaincodes)
{
    auto config = ConfigValidator::FromBlock(genesis);
    const auto block = DecodedBlock::Share(genesis);
    if (!config || !block || m_ledgers.count(config->GetConfig().channel) > 0)
    {
        return false;
    }
    const auto name = config->GetConfig().channel;
    FabricLedger::Settings settings;
    settings.blocksInMemory = blocksInMemory;
    const auto kept = std::make_shared<PeerLedger>(settings, std::move(config));
    kept->chaincodes.Install(LifecycleChaincode::NAME,
                             "syscc",
                             std::make_shared<LifecycleChaincode>());
    kept->names.emplace_back(LifecycleChaincode::NAME);
    for (const auto& installed : chaincodes)
    {
        kept->chaincodes.Install(installed.name, installed.version, installed.chaincode);
        kept->names.push_back(installed.name);
    }
    kept->ledger.CommitBlock(*block, {fabric::VALID});
    m_ledgers[name] = kept;
    if (m_running)
    {
        m_running->Join(name, *kept);
    }
    return true;
}

void
FabricPeer::SetOrderers(std::vector<FabricEndpoint> orderers)
{
    m_orderers = std::move(orderers);
}

void
FabricPeer::SetPeers(std::vector<FabricEndpoint> peers)
{
    m_peers = std::make_shared<PeerList>(std::move(peers));
}

void
FabricPeer::SharePeers(std::shared_ptr<const PeerList> peers, std::shared_ptr<GossipRoster> roster)
{
    m_peers = std::move(peers);
    m_roster = std::move(roster);
}

int64_t
FabricPeer::AssignStreams(int64_t first)
{
    m_random->SetStream(first);
    m_jitter->SetStream(first + 1);
    return 2;
}

void
FabricPeer::Crash()
{
    m_gossipUsage = GetGossipUsage();
    if (const auto running = std::exchange(m_running, nullptr))
    {
        running->ReportCommits();
        IOT_LOG_INFO(FabricPeer, m_environment.name << " stopped");
        running->Stop();
        m_environment.process->Kill();
        if (m_chaincodeProcess)
        {
            m_chaincodeProcess->Kill();
        }
        // The caller may be a part of the node, so the node is destroyed later.
        Simulator::ScheduleNow([running] { static_cast<void>(running); });
    }
}

void
FabricPeer::Restart()
{
    StartApplication();
}

void
FabricPeer::ReportCommits()
{
    if (m_running)
    {
        m_running->ReportCommits();
    }
}

bool
FabricPeer::IsRunning() const
{
    return m_running != nullptr;
}

const FabricEnvironment&
FabricPeer::GetEnvironment() const
{
    return m_environment;
}

std::vector<std::string>
FabricPeer::GetChannels() const
{
    std::vector<std::string> names;
    for (const auto& [name, kept] : m_ledgers)
    {
        names.push_back(name);
    }
    return names;
}

const FabricLedger&
FabricPeer::GetLedger(const std::string& channel) const
{
    const auto found = m_ledgers.find(channel);
    NS_ABORT_MSG_IF(found == m_ledgers.end(), "the peer has not joined the channel " << channel);
    return found->second->ledger;
}

const std::string*
FabricPeer::FindPrivateKey(const std::string& channel, const std::string& hash) const
{
    const auto found = m_ledgers.find(channel);
    return found == m_ledgers.end() ? nullptr : found->second->privateData.FindKey(hash);
}

ResourceLoad
FabricPeer::GetPrivateDataLoad() const
{
    return m_running ? m_running->GetPrivateDataLoad() : ResourceLoad();
}

GossipUsage
FabricPeer::GetGossipUsage() const
{
    auto usage = m_running ? m_running->GetGossipUsage() : GossipUsage();
    usage.cpu += m_gossipUsage.cpu;
    usage.thread += m_gossipUsage.thread;
    return usage;
}

bool
FabricPeer::IsCommitting(const std::string& channel, uint64_t block) const
{
    return m_running && m_running->IsCommitting(channel, block);
}

uint64_t
FabricPeer::GetMemoryBytes() const
{
    uint64_t bytes = m_running ? m_running->GetQueuedBytes() + m_running->GetConnectionBytes() : 0;
    for (const auto& [name, kept] : m_ledgers)
    {
        bytes += kept->ledger.GetBlocks().GetBytes() + kept->ledger.GetState().GetBytes();
        bytes += kept->privateData.GetBytes() + kept->transientStore.GetBytes();
    }
    return bytes;
}

void
FabricPeer::DoDispose()
{
    if (m_running)
    {
        m_running->Stop();
        m_running = nullptr;
    }
    m_ledgers.clear();
    m_roster = nullptr;
    m_environment = {};
    m_chaincodeProcess = nullptr;
    Application::DoDispose();
}

void
FabricPeer::StartApplication()
{
    if (m_running || m_isStopped)
    {
        return;
    }
    NS_ABORT_MSG_IF(!m_environment.process || !m_environment.disk || !m_environment.transport ||
                        !m_environment.signer,
                    "a FabricPeer needs process, disk, transport and signer; see SetEnvironment");
    m_incarnation = static_cast<uint64_t>(epoch) * 1'000'000'000 +
                    static_cast<uint64_t>(Simulator::Now().GetNanoSeconds()); // as Fabric's clock
    Ptr<Executor> chaincodes = m_chaincodeProcess;
    if (!chaincodes)
    {
        chaincodes = m_environment.process;
    }
    IOT_LOG_DEBUG(FabricPeer,
                  m_environment.name << " has " << m_ledgers.size() << " channels, "
                                     << m_peers->GetAll().size() << " peers and "
                                     << m_orderers.size() << " orderers");
    auto runtime = std::make_unique<PeerRuntime>(m_environment,
                                                 chaincodes,
                                                 *m_costs,
                                                 *m_chaincodeCosts,
                                                 *this,
                                                 *this,
                                                 m_random,
                                                 m_jitter,
                                                 [this] { Crash(); });
    m_running = std::make_shared<PeerNode>(std::move(runtime),
                                           m_ledgers,
                                           m_peers,
                                           m_roster,
                                           m_orderers,
                                           m_incarnation);
    IOT_LOG_INFO(FabricPeer, m_environment.name << " started");
    m_running->Start();
}

void
FabricPeer::StopApplication()
{
    m_isStopped = true;
    Crash();
}

void
FabricPeer::SetVersion(std::string version)
{
    release = &FabricRelease::Get(version);
}

std::string
FabricPeer::GetVersion() const
{
    return release->version;
}

} // namespace iotledger
} // namespace ns3
