/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-chain.h"

#include "bft-blocks.h"
#include "equivocation.h"
#include "fabric-common.pb.h"

#include "ns3/block-causes.h"
#include "ns3/cause-observer.h"
#include "ns3/channel-config.h"
#include "ns3/class-log.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/scale-time.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(BftChain);

namespace
{

/// [B] of a record in the write-ahead log besides the proposal: a vote, length and checksum.
/// Source: an estimate, not a measurement.
constexpr uint64_t BFT_RECORD_OVERHEAD = 300;

std::vector<uint64_t>
ListIds(const BftConsenters& bft)
{
    std::vector<uint64_t> ids;
    ids.reserve(bft.consenters.size());
    for (const auto& consenter : bft.consenters)
    {
        ids.push_back(consenter.id);
    }
    std::sort(ids.begin(), ids.end());
    return ids;
}

std::vector<BftRequestId>
ListRequests(const OrderedBlock& block)
{
    std::vector<BftRequestId> ids;
    for (const auto& envelope : block.GetEnvelopes())
    {
        ids.push_back(GetRequestId(envelope));
    }
    return ids;
}

/// @return the requests of @p batch that may share a block: a configuration travels alone.
BlockCutter::Batch
CutBlock(BftBatch batch, uint64_t maxCount)
{
    BlockCutter::Batch cut;
    cut.reason = !batch.isFull                       ? BlockCutReason::TIMEOUT
                 : batch.requests.size() == maxCount ? BlockCutReason::COUNT
                                                     : BlockCutReason::BYTES;
    for (auto& request : batch.requests)
    {
        const auto envelope = OrderedEnvelope::Parse(request).value();
        if (!envelope.IsConfig() || cut.envelopes.empty())
        {
            cut.envelopes.push_back(std::move(request));
            cut.bytes += envelope.GetSize();
        }
        if (envelope.IsConfig())
        {
            cut.reason = BlockCutReason::CONFIG;
            break;
        }
        cut.arrivals.push_back(batch.arrivals.at(cut.arrivals.size()));
    }
    return cut;
}

CauseObserver::Key
GetPoolKey(const void* chain, const BftRequestId& id)
{
    return {chain, std::hash<std::string>()(id)};
}

} // namespace

BftChain::BftChain(const OrdererContext& context,
                   OrdererCluster& cluster,
                   const OrdererObserver& observer,
                   OrdererLedger& ledger,
                   std::shared_ptr<const BftRecord>& log)
    : m_context(context),
      m_cluster(cluster),
      m_observer(observer),
      m_ledger(ledger),
      m_log(log),
      m_id(ledger.GetConfig().bft.FindId(context.environment.name)),
      m_ids(ListIds(ledger.GetConfig().bft)),
      m_last(ledger.GetLast()),
      m_verifier(context, ledger, m_id),
      m_thread(context.environment.process, [this] { Wake(); }),
      m_node(m_id,
             m_ids,
             GetOptions(),
             *this,
             GetLastDecision(),
             context.release->losesDecisionCount)
{
}

BftChain::~BftChain()
{
    m_alarm.Cancel();
    for (const auto& [sender, ingress] : m_ingress)
    {
        ingress->Dispose();
    }
}

template <typename Value>
Value
BftChain::Pay(Costed<Value> result)
{
    m_thread.Compute(result.cost);
    return std::move(result.value);
}

void
BftChain::Start()
{
    for (const auto id : m_ids)
    {
        if (auto* link = id == m_id ? nullptr : FindLink(id))
        {
            link->OpenNodeStream(m_ledger.GetConfig().channel, m_id);
        }
    }
    m_node.Start(m_log ? *m_log : BftRecord(), Simulator::Now(), m_context.random->GetValue(0, 1));
    m_thread.Run();
}

void
BftChain::Submit(Submission submission)
{
    if (!submission.isForwarded)
    {
        Pool(std::move(submission));
        return;
    }
    // The sender is not told what becomes of it.
    submission.done = [done = std::move(submission.done)](const std::string&) { done(""); };
    submission.sequence = m_ledger.GetValidator().GetSequence();
    const auto verified =
        IsLeader() ? m_verifier.VerifyRequest(submission.envelope) : Costed<bool>{false, Time()};
    const auto cost = m_context.costs->forwarded.Of(submission.envelope.GetSize()) + verified.cost;
    m_context.environment.process->Submit(
        cost,
        m_life.Bind([this, submission = std::move(submission), isValid = verified.value] {
            isValid ? Pool(submission) : submission.done("");
        }));
}

void
BftChain::Pool(Submission submission)
{
    if (m_isHalted)
    {
        submission.done("chain is stopped");
        return;
    }
    if (m_context.lie == OrdererLie::OMIT)
    {
        m_observer.handled(submission.envelope, "omitted");
        submission.done("");
        return;
    }
    // Fabric pools a message of another type, too; its leader then proposes blocks that all refuse.
    const auto envelope = OrderedEnvelope::Parse(submission.envelope).value();
    if (envelope.type != fabric::ENDORSER_TRANSACTION && !envelope.IsConfig())
    {
        submission.done(Format("transaction of type {} is not allowed to be included in blocks",
                               envelope.type));
        return;
    }
    if (submission.sequence < m_ledger.GetValidator().GetSequence())
    {
        auto filter = m_ledger.GetFilter();
        const auto verdict = submission.isConfig
                                 ? filter.ProcessConfig(envelope, m_context.GetEpoch())
                                 : filter.ProcessNormal(envelope, m_context.GetEpoch());
        if (!verdict.IsAccepted())
        {
            submission.done("bad normal message: " + verdict.info);
            return;
        }
        submission.envelope = verdict.envelope;
    }
    const auto size = m_node.GetPool().GetSize();
    const auto capacity = m_ledger.GetConfig().bft.options.requestPoolSize;
    if (size >= capacity && !m_isPoolFull)
    {
        m_observer.noticed("pool-full", size, "");
    }
    m_isPoolFull = size >= capacity || (m_isPoolFull && size > capacity / 2);
    const auto id = GetRequestId(submission.envelope);
    m_node.Submit(id,
                  submission.envelope,
                  Simulator::Now(),
                  [this, id, done = std::move(submission.done)](const std::string& error) {
                      if (auto* causes = error.empty() ? CauseObserver::Get() : nullptr)
                      {
                          causes->Hold(GetPoolKey(this, id));
                      }
                      done(error.empty() ? error : "failed to submit request: " + error);
                  });
    m_thread.Run();
}

void
BftChain::Receive(uint64_t sender, const SharedBytes& message, const SharedBytes& /* metadata */)
{
    if (m_isHalted)
    {
        return;
    }
    auto& ingress = m_ingress[sender];
    if (!ingress)
    {
        ingress = CreateObject<Strand>(m_context.environment.process);
    }
    const auto handle = [this, sender, message] {
        if (const auto decoded = DecodeMessage<fabric::BftMessage>(message))
        {
            m_node.Receive(sender, *decoded, Simulator::Now());
        }
    };
    const auto& costs = *m_context.costs;
    ingress->Submit(costs.receive.Of(message.GetSize()) + costs.vote.Of(message.GetSize()),
                    m_life.Bind([this, handle] { m_thread.Post(handle); }));
}

/// Wakes the node if that is due, and sets the alarm for the next time.
void
BftChain::Wake()
{
    const auto now = Simulator::Now();
    if (m_node.GetDeadline() <= now)
    {
        m_node.Wake(now);
    }
    if (const auto due = std::max(m_node.GetDeadline(), now); due < m_alarmTime)
    {
        m_alarm.Cancel();
        m_alarmTime = due;
        m_alarm = Simulator::Schedule(due - now, m_life.Bind([this] {
            m_alarmTime = Time::Max();
            m_thread.Run();
        }));
    }
}

bool
BftChain::IsLeader() const
{
    return m_node.IsLeader();
}

std::size_t
BftChain::CountVoters() const
{
    return m_ids.size();
}

uint64_t
BftChain::GetMemoryBytes() const
{
    return m_node.GetPool().GetBytes();
}

ResourceLoad
BftChain::GetLoad() const
{
    const auto& pool = m_node.GetPool();
    const auto& limits = m_ledger.GetConfig().batchSize;
    const bool hasBacklog = IsLeader() && (pool.GetSize() > limits.maxMessageCount ||
                                           pool.GetBytes() > limits.absoluteMaxBytes);
    return {m_busy, hasBacklog ? Simulator::Now() - pool.GetOldestArrival() : Time()};
}

void
BftChain::Send(const std::vector<uint64_t>& to, const fabric::BftMessage& message)
{
    if (m_context.lie == OrdererLie::OMIT && (message.has_view_change() || message.has_view_data()))
    {
        return;
    }
    const auto bytes = EncodeMessage(message);
    const auto twin =
        m_context.lie == OrdererLie::EQUIVOCATE ? m_equivocator.Falsify(message) : std::nullopt;
    m_thread.Compute(m_context.costs->send.Of(bytes.GetSize()) * static_cast<int64_t>(to.size()));
    m_thread.Do([this,
                 to,
                 bytes,
                 falsified = twin ? EncodeMessage(*twin) : SharedBytes(),
                 leader = m_ids[m_node.GetView() % m_ids.size()]] {
        for (const auto id : to)
        {
            if (auto* link = FindLink(id))
            {
                const bool lies = !falsified.IsEmpty() && IsDeceived(id, leader, m_ids);
                link->SendNodeConsensus(m_ledger.GetConfig().channel,
                                        m_id,
                                        lies ? falsified : bytes);
            }
        }
    });
}

void
BftChain::Forward(uint64_t leader, const SharedBytes& request)
{
    m_thread.Compute(m_context.costs->forward.Of(request.GetSize()));
    m_thread.Do([this, leader, request] {
        if (auto* link = FindLink(leader))
        {
            link->SendNodeSubmit(m_ledger.GetConfig().channel, m_id, request, 0);
        }
    });
}

void
BftChain::Save(const BftRecord& record)
{
    const bool isProposed = record.kind == BftRecord::Kind::PROPOSED;
    if (isProposed && m_context.lie == OrdererLie::EQUIVOCATE)
    {
        m_thread.Compute(
            m_equivocator.Accept(*record.proposal, *Open(*record.proposal), m_verifier));
    }
    const auto bytes =
        BFT_RECORD_OVERHEAD + (isProposed ? record.proposal->fields.ByteSizeLong() : 0);
    m_thread.Compute(m_context.costs->store.Of(bytes));
    m_thread.Await([this, bytes](BftThread::Task done) {
        m_context.environment.disk->WriteAndSync(bytes, std::move(done));
    });
    m_thread.Do([this, isProposed, saved = std::make_shared<const BftRecord>(record)] {
        m_log = saved;
        if (isProposed && IsLeader())
        {
            m_ownProposal = {saved->proposal->digest, Simulator::Now()};
        }
    });
}

BftProposalPtr
BftChain::Assemble(const fabric::BftViewMetadata& metadata, BftBatch batch, Time waited)
{
    const auto& config = m_ledger.GetConfig();
    m_assembled = Simulator::Now();
    m_fill = batch.isFull
                 ? 1.0
                 : static_cast<double>(batch.requests.size()) / config.batchSize.maxMessageCount;
    // Until the last block was decided, a request waited for the consensus; then for the batch.
    Time pending;
    for (const Time& arrival : batch.arrivals)
    {
        const Time ready = std::max(arrival, m_decided);
        m_observer.admitted(ready - arrival, Time());
        pending += m_assembled - ready;
    }
    auto cut = CutBlock(std::move(batch), config.batchSize.maxMessageCount);
    cut.waited = pending;
    const auto number = m_last.GetNumber() + 1;
    const auto block = OrderedBlock::Make(number, m_last.GetHash(), cut.envelopes);
    if (auto* causes = CauseObserver::Get())
    {
        std::vector<CauseObserver::Key> keys;
        for (const auto& id : ListRequests(block))
        {
            keys.push_back(GetPoolKey(this, id));
        }
        cut.reason == BlockCutReason::TIMEOUT&& waited <= config.bft.options.requestBatchMaxInterval
            ? causes->Gather(keys, CauseObserver::Kind::TIMER, "bft-batch-interval")
            : causes->Gather(keys, CauseObserver::Kind::QUEUE, "wait in the request pool");
        causes->NameSubject(Format("block {}", number));
        causes->Hold(CauseObserver::Key::Of(config.channel, number, CauseObserver::BLOCK_CUT));
    }
    m_observer.cut(number, cut);
    m_thread.Compute(m_context.costs->propose.Of(block.GetBytes().GetSize()) +
                     m_context.costs->order.Of(0) * static_cast<int64_t>(cut.envelopes.size()));
    const auto lastConfig = block.IsConfig() ? number : m_ledger.GetLastConfig();
    return ToProposal(AddViewMetadata(block, metadata, lastConfig),
                      m_ledger.GetValidator().GetSequence());
}

bool
BftChain::VerifyProposal(const BftProposal& proposal)
{
    const auto& block = Open(proposal);
    if (!block || !m_verifier.VerifyPosition(proposal, *block, m_last))
    {
        return false;
    }
    bool isValid = true;
    std::vector<Time> costs;
    for (const auto& envelope : block->GetEnvelopes())
    {
        const auto verified = m_verifier.VerifyRequest(envelope, block->GetEnvelopes().size() == 1);
        isValid = isValid && verified.value;
        costs.push_back(verified.cost);
    }
    m_thread.ComputeInParallel(costs);
    return isValid;
}

std::vector<BftRequestId>
BftChain::GetRequests(const BftProposal& proposal)
{
    return ListRequests(Open(proposal).value());
}

fabric::BftSignature
BftChain::SignProposal(const BftProposal& proposal)
{
    return Pay(m_verifier.Vote(Open(proposal).value()));
}

bool
BftChain::VerifyVote(const fabric::BftSignature& signature, const BftProposal& proposal)
{
    const auto& block = Open(proposal);
    return block && Pay(m_verifier.VerifyVote(signature, *block));
}

std::string
BftChain::Sign(const std::string& data)
{
    return Pay(m_context.environment.signer->Sign(SharedBytes(data))).ToString();
}

bool
BftChain::Verify(uint64_t signer, const std::string& data, const std::string& signature)
{
    return Pay(m_verifier.Verify(signer, data, signature));
}

void
BftChain::Deliver(const BftDecision& decision)
{
    IOT_LOG_INFO(BftChain, "decided a block");
    const auto block = AddVotes(Open(*decision.proposal).value(), decision.signatures);
    if (block.GetPreviousHash() != m_last.GetHash())
    {
        // Only if more than f orderers lie. Fabric panics (blkstorage/blockfile_mgr.go, addBlock).
        m_thread.Await([this, number = block.GetNumber()](const BftThread::Task& /* never */) {
            m_isHalted = true;
            m_observer.noticed("halted", number, "unexpected previous block hash");
        });
        return;
    }
    m_thread.Compute(m_context.costs->decide.Of(block.GetBytes().GetSize()));
    m_thread.Await([this, block, proposal = decision.proposal](BftThread::Task done) {
        if (proposal->digest == m_ownProposal.digest)
        {
            m_observer.decided(block.GetNumber(), m_ownProposal.sent);
            done = m_life.Bind([this, written = std::move(done)] {
                m_busy += ScaleTime(Simulator::Now() - m_assembled, m_fill);
                m_decided = Simulator::Now();
                written();
            });
        }
        NoteAgreement(m_ledger.GetConfig().channel,
                      block.GetNumber(),
                      IsLeader(),
                      "BFT consensus behind other blocks");
        m_observer.agreed(block.GetNumber());
        m_ledger.Write(block, std::nullopt, std::move(done));
    });
    Extend(block);
}

/// Makes @p block the last one, and brings its configuration into force.
void
BftChain::Extend(const OrderedBlock& block)
{
    m_last = block;
    if (!block.IsConfig())
    {
        return;
    }
    m_ledger.ApplyConfig(block);
    m_thread.Do([this] {
        m_node.Configure(GetOptions());
        m_node.GetPool().Prune(
            [this](const SharedBytes& request) { return !Pay(m_verifier.VerifyRequest(request)); },
            Simulator::Now());
    });
}

void
BftChain::Synchronize()
{
    IOT_LOG_DEBUG(BftChain, "fetches missing blocks");
    m_thread.Do([this] {
        m_synchronizer = std::make_unique<BftSynchronizer>(
            m_context,
            m_cluster,
            m_ledger,
            m_verifier,
            [this](const OrderedBlock& block, std::function<void()> next) {
                WriteFetched(block, std::move(next));
            },
            [this](uint64_t blocks) {
                if (blocks > 0)
                {
                    m_observer.noticed("caught-up", blocks, "");
                }
                m_thread.Post(
                    [this] { m_node.HandleSynchronized(GetLastDecision(), Simulator::Now()); });
            });
    });
}

void
BftChain::WriteFetched(const OrderedBlock& block, std::function<void()> next)
{
    m_node.GetPool().Remove(ListRequests(block), Simulator::Now());
    Extend(block);
    m_observer.agreed(block.GetNumber());
    m_ledger.Write(block, std::nullopt, std::move(next));
    m_thread.Run();
}

void
BftChain::NotifyLeading(uint64_t view)
{
    IOT_LOG_INFO(BftChain, "leads view " << view);
    m_thread.Do([this, view] { m_observer.elected(view); });
}

void
BftChain::NotifyComplaint(uint64_t nextView, const char* cause)
{
    IOT_LOG_INFO(BftChain, "asks for view " << nextView << ": " << cause);
    if (m_context.lie != OrdererLie::OMIT)
    {
        m_observer.noticed("complaint", nextView, cause);
    }
}

const std::optional<OrderedBlock>&
BftChain::Open(const BftProposal& proposal)
{
    if (proposal.digest != m_openedDigest)
    {
        m_openedDigest = proposal.digest;
        m_opened = ToBlock(proposal);
    }
    return m_opened;
}

ClusterLink*
BftChain::FindLink(uint64_t id)
{
    const auto* consenter = m_ledger.GetConfig().bft.Find(id);
    return consenter ? m_cluster.Find(consenter->address) : nullptr;
}

SmartBftOptions
BftChain::GetOptions() const
{
    const auto& config = m_ledger.GetConfig();
    auto options = config.bft.options;
    options.requestBatchMaxCount = config.batchSize.maxMessageCount;
    options.requestBatchMaxBytes = config.batchSize.absoluteMaxBytes;
    return options;
}

BftDecision
BftChain::GetLastDecision() const
{
    // A configuration was proposed under the one before it.
    const bool hasRaised = m_last.GetNumber() > 0 && m_last.IsConfig();
    return ToDecision(m_last, m_ledger.GetValidator().GetSequence() - (hasRaised ? 1 : 0));
}

const ComponentDefinition BFT_CHAIN_MAKER(MAKE_BFT_CHAIN, [](auto&... arguments) {
    return std::make_unique<BftChain>(arguments...);
});

} // namespace iotledger
} // namespace ns3
