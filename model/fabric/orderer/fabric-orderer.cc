/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-orderer.h"

#include "broadcast-session.h"
#include "fabric-orderer.pb.h"

#include "ns3/abort.h"
#include "ns3/channel-policies.h"
#include "ns3/class-log.h"
#include "ns3/default-epoch.h"
#include "ns3/deliver-session.h"
#include "ns3/external-client.h"
#include "ns3/fabric-message.h"
#include "ns3/grpc-server.h"
#include "ns3/grpc-stream.h"
#include "ns3/integer.h"
#include "ns3/ordered-envelope.h"
#include "ns3/orderer-channel.h"
#include "ns3/pointer.h"
#include "ns3/signed-bytes.h"
#include "ns3/string.h"
#include "ns3/trace-source-accessor.h"
#include "ns3/uinteger.h"

#include <functional>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricOrderer);

NS_OBJECT_ENSURE_REGISTERED(FabricOrderer);

namespace
{

/// A Deliver call at an orderer. An orderer that lies still delivers true blocks to other orderers.
class OrdererDelivery : public DeliverSession
{
  public:
    using FindChannel = std::function<OrdererChannel*(const std::string& name)>;

    OrdererDelivery(const OrdererContext& context, Ptr<GrpcStream> stream, FindChannel find)
        : DeliverSession(std::move(stream)),
          m_context(context),
          m_find(std::move(find))
    {
    }

  private:
    DeliverChain* Find(const std::string& name) override
    {
        m_channel = m_find(name);
        return m_channel;
    }

    MspManager::Identity FindReader(const OrderedEnvelope& request, Time& cost) override
    {
        auto& crypto = *m_context.environment.crypto;
        MspJudgement judgement;
        const auto identity =
            m_channel->GetLedger().GetMsps().Deserialize(request.creator, GetEpoch(), &judgement);
        cost += MspManager::DrawCost(judgement, crypto);
        if (!identity)
        {
            return nullptr;
        }
        m_isForOrderer = identity->GetRole() == FabricRole::ORDERER;
        const auto verified =
            MspManager::Verify(*identity, request.payload, request.signature, crypto);
        cost += verified.cost;
        const auto& policies = m_channel->GetLedger().GetValidator().GetPolicies();
        const VerifiedSignatures signature{{identity}, verified.cost};
        const bool mayRead =
            verified.value && signature.Meet(policies.Find(CHANNEL_READERS).get(), cost);
        return mayRead ? identity : nullptr;
    }

    int64_t GetEpoch() const override
    {
        return m_context.GetEpoch();
    }

    Costed<SharedBytes> Read(uint64_t number) override
    {
        const auto stored = m_channel->GetBlock(number);
        const auto block =
            GetLie() == OrdererLie::SIGN && m_channel->GetLedger().GetConfig().IsBft()
                ? ForgeBftBlock(stored, GetStolenKeys())
                : Falsify(GetLie(), stored, *m_context.environment.signer);
        const auto content = SelectContent(block.value);
        return {MakeResponse(content), m_context.costs->deliver.Of(content.GetSize()) + block.cost};
    }

    /// @return the keys of this orderer and its accomplices, by their ids in the channel.
    std::map<uint32_t, const FabricSigner*> GetStolenKeys() const
    {
        const auto& consenters = m_channel->GetLedger().GetConfig().bft;
        const auto& own = m_context.environment;
        std::map<uint32_t, const FabricSigner*> keys{
            {consenters.FindId(own.name), own.signer.get()}};
        for (const auto& [name, signer] : m_context.accomplices)
        {
            keys.emplace(consenters.FindId(name), signer.get());
        }
        return keys;
    }

    void Run(Time cost, std::function<void()> task) override
    {
        m_context.environment.process->Submit(cost, std::move(task));
    }

    void Continue() override
    {
        if (GetLie() != OrdererLie::WITHHOLD)
        {
            DeliverSession::Continue();
        }
    }

    OrdererLie GetLie() const
    {
        return m_isForOrderer ? OrdererLie::NONE : m_context.lie;
    }

    const OrdererContext& m_context;
    FindChannel m_find;
    OrdererChannel* m_channel{nullptr}; //!< of the request being served
    bool m_isForOrderer{false};
};

} // namespace

TypeId
FabricOrderer::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::FabricOrderer").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<FabricOrderer>()
            .AddAttribute(
                "Version",
                "Fabric release whose behavior and defaults are simulated: 2.4, 2.5, 3.1 or 3.1.4.",
                StringValue("2.4"),
                MakeStringAccessor(&FabricOrderer::SetVersion, &FabricOrderer::GetVersion),
                MakeStringChecker())
            .AddAttribute("Port",
                          "TCP port of all its services. Source: sampleconfig/orderer.yaml.",
                          UintegerValue(PORT),
                          MakeUintegerAccessor(&FabricOrderer::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("BlocksInMemory",
                          "How many of a channel's latest blocks stay in the simulator's memory; "
                          "older ones go to a temporary file. It changes no result.",
                          UintegerValue(16),
                          MakeUintegerAccessor(&FabricOrderer::m_blocksInMemory),
                          MakeUintegerChecker<uint64_t>(1))
            .AddAttribute("Epoch",
                          "Time zero of the simulation [s] since 1970-01-01 UTC: when certificates "
                          "expire depends on it.",
                          IntegerValue(DEFAULT_EPOCH),
                          MakeIntegerAccessor(&FabricOrderer::SetEpoch, &FabricOrderer::GetEpoch),
                          MakeIntegerChecker<int64_t>())
            .AddAttribute(
                "Costs",
                "What its work takes of the CPU; the defaults of FabricOrdererCosts unless set.",
                PointerValue(),
                MakePointerAccessor(&FabricOrderer::SetCosts, &FabricOrderer::GetCosts),
                MakePointerChecker<FabricOrdererCosts>())
            .AddTraceSource("BlockCut",
                            "This orderer, leading, has cut a block.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_blockCut),
                            "ns3::iotledger::FabricOrderer::BlockCutCallback")
            .AddTraceSource("TransactionBatched",
                            "This orderer, leading, has put a queued transaction into a block.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_transactionBatched),
                            "ns3::iotledger::FabricOrderer::TransactionBatchedCallback")
            .AddTraceSource("BlockAgreed",
                            "This orderer has learnt that a block is agreed upon.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_blockAgreed),
                            "ns3::iotledger::FabricOrderer::BlockAgreedCallback")
            .AddTraceSource("ProposalDecided",
                            "With BFT, a block that this orderer proposed has been decided.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_proposalDecided),
                            "ns3::iotledger::FabricOrderer::ProposalDecidedCallback")
            .AddTraceSource("BlockWritten",
                            "This orderer has written a block to its disk.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_blockWritten),
                            "ns3::iotledger::FabricOrderer::BlockWrittenCallback")
            .AddTraceSource("LeaderElected",
                            "This orderer has been elected.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_leaderElected),
                            "ns3::iotledger::FabricOrderer::LeaderElectedCallback")
            .AddTraceSource("MessagesLost",
                            "Envelopes that only this orderer had are gone.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_messagesLost),
                            "ns3::iotledger::FabricOrderer::MessagesLostCallback")
            .AddTraceSource("BroadcastAnswered",
                            "A client's envelope is answered.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_broadcastAnswered),
                            "ns3::iotledger::FabricOrderer::BroadcastAnsweredCallback")
            .AddTraceSource("ConsensusEvent",
                            "Something unusual has happened in its consensus.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_consensusEvent),
                            "ns3::iotledger::FabricOrderer::ConsensusEventCallback")
            .AddTraceSource("TransactionHandled",
                            "It has forwarded, accepted or dropped a transaction.",
                            MakeTraceSourceAccessor(&FabricOrderer::m_transactionHandled),
                            "ns3::iotledger::FabricOrderer::TransactionHandledCallback");
    return tid;
}

FabricOrderer::FabricOrderer()
    : m_context(std::make_unique<OrdererContext>())
{
    m_context->costs = CreateObject<FabricOrdererCosts>();
    m_context->random = CreateObject<UniformRandomVariable>();
}

FabricOrderer::~FabricOrderer() = default;

void
FabricOrderer::SetEnvironment(FabricEnvironment environment)
{
    m_context->environment = std::move(environment);
    m_context->environment.transport = Tap(m_context->environment.transport);
}

void
FabricOrderer::AddOrderer(const std::string& name, const Address& address)
{
    m_addresses[name] = address;
}

void
FabricOrderer::SetCutRule(BlockCutRule::Maker make)
{
    m_context->makeCutRule = std::move(make);
}

void
FabricOrderer::SetConsensus(const std::string& type, ConsenterSupport::Maker make)
{
    m_context->consensuses[type] = std::move(make);
}

bool
FabricOrderer::Join(const SharedBytes& bytes)
{
    const auto block = OrderedBlock::Parse(bytes);
    const auto config = ConfigValidator::FromBlock(bytes);
    if (!block || block->GetNumber() != 0 || !config)
    {
        return false;
    }
    const auto& name = config->GetConfig().channel;
    auto& files = m_files[name];
    if (files)
    {
        return false;
    }
    files = std::make_unique<OrdererFiles>(m_blocksInMemory);
    files->blocks.Append(bytes, block->GetHash(), {});
    if (IsRunning())
    {
        StartChannel(name);
    }
    return true;
}

bool
FabricOrderer::Rejoin(const SharedBytes& bytes)
{
    const auto block = OrderedBlock::Parse(bytes);
    const auto config = ChannelConfig::FromBlock(bytes);
    if (!block || !config || m_files.count(config->channel) == 0 ||
        config->raft.Has(m_context->environment.name))
    {
        return false;
    }
    auto& files = *m_files[config->channel];
    files.joinedAt = block->GetNumber();
    files.joinedFrom = config->raft.consenters;
    if (auto* channel = Find(config->channel))
    {
        channel->Rejoin();
    }
    files.log = {};
    return true;
}

void
FabricOrderer::Crash()
{
    if (!IsRunning())
    {
        return;
    }
    for (const auto& [name, channel] : m_channels)
    {
        const auto lost = channel->GetUnsharedCount();
        if (lost > 0)
        {
            m_messagesLost(name, lost);
        }
    }
    m_context->environment.process->Kill();
    Halt();
}

void
FabricOrderer::Restart()
{
    if (!IsRunning() && !m_isStopped)
    {
        Launch();
    }
}

bool
FabricOrderer::IsRunning() const
{
    return m_server != nullptr;
}

void
FabricOrderer::Deceive(OrdererLie lie)
{
    m_context->lie = lie;
    for (const auto& [name, channel] : m_channels)
    {
        channel->NotifyWatchers(); // who may now read what was withheld
    }
}

void
FabricOrderer::SetAccomplice(const std::string& name, std::shared_ptr<const FabricSigner> signer)
{
    if (signer)
    {
        m_context->accomplices[name] = std::move(signer);
    }
    else
    {
        m_context->accomplices.erase(name);
    }
}

uint64_t
FabricOrderer::GetHeight(const std::string& channel) const
{
    const auto found = m_files.find(channel);
    return found == m_files.end() ? 0 : found->second->blocks.GetHeight();
}

SharedBytes
FabricOrderer::GetBlock(const std::string& channel, uint64_t number) const
{
    const auto found = m_files.find(channel);
    return found == m_files.end() ? SharedBytes() : found->second->blocks.GetBlock(number);
}

bool
FabricOrderer::IsLeader(const std::string& channel) const
{
    const auto found = Find(channel);
    return found && found->GetChain() && found->GetChain()->IsLeader();
}

bool
FabricOrderer::HasLeader(const std::string& channel) const
{
    const auto found = Find(channel);
    return found && !found->IsErrored();
}

std::size_t
FabricOrderer::CountVoters(const std::string& channel) const
{
    const auto found = Find(channel);
    return found && found->GetChain() ? found->GetChain()->CountVoters() : 0;
}

uint64_t
FabricOrderer::GetLedgerBytes() const
{
    uint64_t bytes = 0;
    for (const auto& [name, files] : m_files)
    {
        bytes += files->blocks.GetBytes();
    }
    return bytes;
}

uint64_t
FabricOrderer::GetMemoryBytes() const
{
    uint64_t bytes = GetLedgerBytes() + (m_cluster ? m_cluster->GetBacklog() : 0) +
                     (m_server ? m_server->GetMemoryBytes() : 0);
    for (const auto& [name, channel] : m_channels)
    {
        bytes += channel->GetChain() ? channel->GetChain()->GetMemoryBytes() : 0;
    }
    return bytes;
}

ResourceLoad
FabricOrderer::GetConsensusLoad() const
{
    ResourceLoad most;
    for (const auto& [name, channel] : m_channels)
    {
        const auto load = channel->GetChain() ? channel->GetChain()->GetLoad() : ResourceLoad();
        most = {std::max(most.busy, load.busy), std::max(most.wait, load.wait)};
    }
    return most;
}

const FabricOrderer::Totals&
FabricOrderer::GetTotals() const
{
    return m_totals;
}

uint32_t
FabricOrderer::GetConnections() const
{
    return m_server ? m_server->GetConnections() : 0;
}

int64_t
FabricOrderer::AssignStreams(int64_t stream)
{
    m_context->random->SetStream(stream);
    m_context->connectionStream = stream + 1;
    return 1 + static_cast<int64_t>(m_addresses.size());
}

void
FabricOrderer::DoDispose()
{
    Halt();
    m_files.clear();
    m_context->environment = FabricEnvironment();
    m_context->accomplices.clear();
    Application::DoDispose();
}

void
FabricOrderer::StartApplication()
{
    NS_ABORT_MSG_IF(!m_context->environment.process || !m_context->environment.signer,
                    "FabricOrderer: SetEnvironment must come before the start");
    FabricOrderer::Restart();
}

void
FabricOrderer::StopApplication()
{
    m_isStopped = true;
    Halt();
}

void
FabricOrderer::Launch()
{
    m_cluster = std::make_unique<OrdererCluster>(*m_context,
                                                 m_addresses,
                                                 [this](const std::string& channel) {
                                                     const auto found = Find(channel);
                                                     if (found && found->GetChain())
                                                     {
                                                         found->GetChain()->ReportUnreachable();
                                                     }
                                                 });
    m_server = CreateObject<GrpcServer>();
    m_server->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
    m_server->Handle("/orderer.AtomicBroadcast/Broadcast",
                     [this](Ptr<GrpcStream> stream) { ServeBroadcast(std::move(stream)); });
    m_server->Handle("/orderer.AtomicBroadcast/Deliver",
                     [this](Ptr<GrpcStream> stream) { ServeDeliver(std::move(stream)); });
    m_server->Handle("/orderer.Cluster/Step",
                     [this](Ptr<GrpcStream> stream) { ServeStep(std::move(stream), false); });
    m_server->Handle("/orderer.ClusterNodeService/Step",
                     [this](Ptr<GrpcStream> stream) { ServeStep(std::move(stream), true); });
    IOT_LOG_INFO(FabricOrderer, m_context->environment.name << " is listening on port " << m_port);
    m_server->Listen(m_context->environment.transport, m_context->environment.node, m_port);
    for (const auto& [name, files] : m_files)
    {
        StartChannel(name);
    }
}

void
FabricOrderer::Halt()
{
    if (m_server)
    {
        m_server->Stop();
        m_server->Dispose();
        m_server = nullptr;
    }
    m_channels.clear();
    m_cluster.reset();
}

void
FabricOrderer::StartChannel(const std::string& name)
{
    OrdererObserver observer;
    observer.cut = [this, name](uint64_t number, const BlockCutter::Batch& batch) {
        const auto transactions = static_cast<uint32_t>(batch.envelopes.size());
        IOT_LOG_INFO(FabricOrderer,
                     m_context->environment.name << " cut block " << number << " of " << name
                                                 << ": " << transactions << " transactions, "
                                                 << batch.GetReason());
        m_blockCut(name, number, batch.GetReason(), transactions, batch.bytes);
        for (std::size_t i = 0; i < batch.arrivals.size() && !m_transactionBatched.IsEmpty(); ++i)
        {
            const auto id = ReadTransactionId(batch.envelopes[i]);
            m_transactionBatched(name, number, id, batch.arrivals[i]);
        }
        const auto getWaits = [&](BlockCutReason reason) {
            return QueueTotals{transactions, batch.reason == reason ? batch.waited.GetDouble() : 0};
        };
        m_totals.timer += getWaits(BlockCutReason::TIMEOUT);
        m_totals.count += getWaits(BlockCutReason::COUNT);
        m_totals.bytes += getWaits(BlockCutReason::BYTES);
        m_totals.rule += getWaits(BlockCutReason::RULE);
    };
    observer.admitted = [this](Time forBlocks, Time forThread) {
        m_totals.consensus.Add(forBlocks.GetTimeStep());
        m_totals.thread.Add(forThread.GetTimeStep());
    };
    observer.agreed = [this, name](uint64_t number) { m_blockAgreed(name, number); };
    observer.decided = [this, name](uint64_t number, Time proposed) {
        m_proposalDecided(name, number, proposed);
    };
    observer.written = [this, name](const OrderedBlock& block) {
        IOT_LOG_DEBUG(FabricOrderer,
                      m_context->environment.name << " wrote block " << block.GetNumber());
        m_blockWritten(name, block.GetNumber(), block.GetBytes().GetSize());
    };
    observer.elected = [this, name](uint64_t term) {
        IOT_LOG_INFO(FabricOrderer,
                     m_context->environment.name << " was elected leader of " << name << " in term "
                                                 << term);
        m_leaderElected(name, m_context->environment.name, term);
    };
    observer.lost = [this, name](uint64_t count) { m_messagesLost(name, count); };
    observer.noticed = [this,
                        name](const std::string& event, uint64_t number, const std::string& cause) {
        IOT_LOG_INFO(FabricOrderer,
                     m_context->environment.name << ": " << event << " " << number << " " << cause);
        m_consensusEvent(name, event, number, cause);
    };
    observer.handled = [this, name](const SharedBytes& envelope, const char* action) {
        if (!m_transactionHandled.IsEmpty())
        {
            m_transactionHandled(name, ReadTransactionId(envelope), action);
        }
    };
    auto& channel = m_channels[name];
    channel = std::make_unique<OrdererChannel>(*m_context,
                                               *m_files[name],
                                               *m_cluster,
                                               std::move(observer));
    channel->Start();
}

OrdererChannel*
FabricOrderer::Find(const std::string& name) const
{
    const auto found = m_channels.find(name);
    return found == m_channels.end() ? nullptr : found->second.get();
}

void
FabricOrderer::ServeBroadcast(Ptr<GrpcStream> stream)
{
    std::make_shared<BroadcastSession>(
        *m_context,
        std::move(stream),
        [this](const std::string& name) { return Find(name); },
        [this](const std::string& channel, uint32_t status) {
            m_broadcastAnswered(channel, status);
        })
        ->Start();
}

void
FabricOrderer::ServeDeliver(Ptr<GrpcStream> stream)
{
    std::make_shared<OrdererDelivery>(*m_context,
                                      std::move(stream),
                                      [this](const std::string& name) { return Find(name); })
        ->Start();
}

void
FabricOrderer::ServeStep(Ptr<GrpcStream> stream, bool isNodeService)
{
    if (ExternalClient::Find(*stream)) // no real program has the TLS certificate of a consenter
    {
        stream->End({GrpcCode::UNAUTHENTICATED, "only consenters may call orderer.Cluster"});
        return;
    }
    stream->SetMessageCallback(
        [this, stream, isNodeService, sender = std::make_shared<fabric::NodeAuthRequest>()](
            const SharedBytes& request) {
            isNodeService ? HandleNodeStep(stream, request, *sender) : HandleStep(stream, request);
        });
    stream->SetCloseSendCallback([stream] { stream->End({GrpcCode::OK, ""}); });
}

void
FabricOrderer::HandleStep(const Ptr<GrpcStream>& stream, const SharedBytes& request)
{
    const auto step = DecodeMessage<fabric::StepRequest>(request);
    if (!step)
    {
        stream->End({GrpcCode::INTERNAL, "malformed StepRequest"});
        return;
    }
    if (step->has_consensus_request())
    {
        const auto& consensus = step->consensus_request();
        const auto channel = Find(consensus.channel());
        if (channel && channel->GetChain())
        {
            channel->GetChain()->Receive(0,
                                         SharedBytes(consensus.payload()),
                                         SharedBytes(consensus.metadata()));
        }
        return;
    }
    if (step->has_submit_request())
    {
        const auto& submit = step->submit_request();
        HandleForwarded(stream,
                        submit.channel(),
                        EncodeMessage(submit.payload()),
                        submit.last_validation_seq());
    }
}

void
FabricOrderer::HandleNodeStep(const Ptr<GrpcStream>& stream,
                              const SharedBytes& request,
                              fabric::NodeAuthRequest& sender)
{
    const auto step = DecodeMessage<fabric::ClusterNodeServiceStepRequest>(request);
    if (step && step->has_node_authrequest() && sender.from_id() == 0)
    {
        sender = step->node_authrequest();
    }
    const auto channel = Find(sender.channel());
    if (!step || !channel || !channel->GetChain() ||
        !channel->GetLedger().GetConfig().bft.Find(sender.from_id()))
    {
        stream->End({GrpcCode::UNAUTHENTICATED, "access denied"});
    }
    else if (step->has_node_conrequest())
    {
        channel->GetChain()->Receive(sender.from_id(),
                                     SharedBytes(step->node_conrequest().payload()),
                                     {});
    }
    else if (step->has_node_tranrequest())
    {
        const auto& submit = step->node_tranrequest();
        HandleForwarded(stream,
                        sender.channel(),
                        EncodeMessage(submit.payload()),
                        submit.last_validation_seq());
    }
}

// The stream is read again when the chain has taken the envelope. An orderer that sends more than
// the leader takes has to wait until the stream's window opens.
void
FabricOrderer::HandleForwarded(const Ptr<GrpcStream>& stream,
                               const std::string& name,
                               const SharedBytes& bytes,
                               uint64_t sequence)
{
    const auto envelope = OrderedEnvelope::Parse(bytes);
    const auto channel = Find(name);
    if (!envelope || !channel || !channel->GetChain())
    {
        stream->End({GrpcCode::UNKNOWN, "channel " + name + " doesn't exist"});
        return;
    }
    stream->SetReading(false);
    ConsensusChain::Submission submission;
    submission.envelope = envelope->bytes;
    submission.size = envelope->GetSize();
    submission.sequence = sequence;
    submission.isConfig = envelope->IsConfig();
    submission.isForwarded = true;
    submission.done = [stream](const std::string& error) {
        if (error.empty())
        {
            stream->SetReading(true);
        }
        else
        {
            stream->End({GrpcCode::UNKNOWN, error});
        }
    };
    channel->GetChain()->Submit(std::move(submission));
}

void
FabricOrderer::SetVersion(std::string version)
{
    m_context->release = &FabricRelease::Get(version);
}

std::string
FabricOrderer::GetVersion() const
{
    return m_context->release->version;
}

void
FabricOrderer::SetEpoch(int64_t epoch)
{
    m_context->epoch = epoch;
}

int64_t
FabricOrderer::GetEpoch() const
{
    return m_context->epoch;
}

void
FabricOrderer::SetCosts(Ptr<FabricOrdererCosts> costs)
{
    m_context->costs = std::move(costs);
}

Ptr<FabricOrdererCosts>
FabricOrderer::GetCosts() const
{
    return m_context->costs;
}

} // namespace iotledger
} // namespace ns3
