/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-data-coordinator.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/cause-observer.h"
#include "ns3/fabric-signer.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double PULL_RETRY_SLEEP = 1; // [s] coordinator.go, pullRetrySleepInterval

} // namespace

PrivateDataCoordinator::PrivateDataCoordinator(const PeerRuntime& runtime,
                                               PeerChannel& channel,
                                               PrivateDataPuller& puller)
    : m_runtime(runtime),
      m_channel(channel),
      m_puller(puller),
      m_reconciler(runtime, channel, puller)
{
}

void
PrivateDataCoordinator::Retrieve(const Transactions& transactions,
                                 const std::vector<uint8_t>& codes,
                                 std::function<void()> done)
{
    if (transactions.empty())
    {
        done();
        return;
    }
    m_done = std::move(done);
    for (const auto& [index, transaction] : transactions)
    {
        Add(index,
            *transaction,
            codes[index] == fabric::VALID || !m_runtime.settings.skipsPullingInvalid);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameSubject(Format("private data of block {}", m_channel.GetHeight()));
    }
    const auto others = std::count_if(m_writes.begin(), m_writes.end(), [](const auto& writes) {
        return !writes.isEligible;
    });
    m_runtime.Run(m_runtime.costs.privateWriteSet * static_cast<int64_t>(m_writes.size()) +
                      m_channel.collections.DrawMembershipCost(static_cast<uint32_t>(others)),
                  [this] {
                      m_pullBegun = Simulator::Now();
                      m_isPulling = true;
                      if (auto* causes = CauseObserver::Get())
                      {
                          causes->Hold({this});
                      }
                      Pull();
                  });
}

void
PrivateDataCoordinator::Add(uint32_t index, const CheckedTransaction& transaction, bool mayPull)
{
    const auto& mspId = m_runtime.environment.signer->GetIdentity().GetMspId();
    const auto& txId = transaction.transactionId;
    for (const auto& written : transaction.collections)
    {
        const auto collection = m_channel.collections.Find(written.chaincode, written.name);
        if (!collection)
        {
            continue;
        }
        const PrivateDataId id{m_channel.GetHeight(), index, written.chaincode, written.name};
        m_writes.push_back({id,
                            collection->blockToLive,
                            written.keyHashes,
                            written.purgedHashes,
                            collection->HasOrganization(mspId)});
        Awaited awaited{m_writes.size() - 1, written.hash, {txId, collection}};
        if (m_writes.back().isEligible &&
            !Accept(awaited,
                    m_channel.kept.transientStore.Find(txId, id.chaincode, id.collection)) &&
            mayPull)
        {
            for (const auto& endorsement : transaction.endorsements)
            {
                awaited.request.endorsers.push_back(endorsement.identity.ToString());
            }
            m_awaited.emplace(id, std::move(awaited));
        }
    }
}

bool
PrivateDataCoordinator::Accept(const Awaited& awaited, const std::vector<std::string>& sets)
{
    const auto found = std::find_if(sets.begin(), sets.end(), [&awaited](const auto& set) {
        return Sha256({set}) == awaited.hash;
    });
    if (found != sets.end())
    {
        m_writes[awaited.index].set = *found;
    }
    return found != sets.end();
}

void
PrivateDataCoordinator::Pull()
{
    if (m_awaited.empty() ||
        Simulator::Now() - m_pullBegun >= m_runtime.settings.pullRetryThreshold)
    {
        Finish();
        return;
    }
    PrivateDataPuller::Requests requests;
    for (const auto& [id, awaited] : m_awaited)
    {
        requests.emplace(id, awaited.request);
    }
    m_puller.Fetch(m_channel, std::move(requests), [this](const auto& result) {
        HandlePulled(result);
    });
}

void
PrivateDataCoordinator::HandlePulled(const PrivateDataPuller::Result& result)
{
    for (const auto& [id, sets] : result.sets)
    {
        // What expires soon, or has another hash, is left to reconciliation.
        Accept(m_awaited.extract(id).mapped(), sets);
    }
    if (m_awaited.empty())
    {
        Finish();
        return;
    }
    m_runtime.After(Seconds(PULL_RETRY_SLEEP), [this] { Pull(); });
}

void
PrivateDataCoordinator::Finish()
{
    m_awaited.clear();
    const auto waited = Simulator::Now() - m_pullBegun;
    m_waited += waited;
    m_isPulling = false;
    const auto missing = std::count_if(m_writes.begin(), m_writes.end(), [](const auto& writes) {
        return writes.isEligible && !writes.set;
    });
    const bool isLate = waited >= Seconds(PULL_RETRY_SLEEP);
    if (auto* causes = CauseObserver::Get(); causes && isLate)
    {
        causes->Resume({this},
                       missing > 0 ? CauseObserver::Kind::TIMER : CauseObserver::Kind::QUEUE,
                       missing > 0 ? "private-data-pull" : "wait for private data");
    }
    if (missing > 0 || isLate)
    {
        m_runtime.traces.privateDataAwaited(m_channel.GetName(),
                                            m_channel.GetHeight(),
                                            static_cast<uint32_t>(missing),
                                            waited);
    }
    std::exchange(m_done, nullptr)();
}

ResourceLoad
PrivateDataCoordinator::GetLoad() const
{
    const Time wait = m_isPulling ? Simulator::Now() - m_pullBegun : Time();
    return {m_waited + wait, wait};
}

uint64_t
PrivateDataCoordinator::GetBytes() const
{
    uint64_t bytes = 0;
    for (const auto& writes : m_writes)
    {
        bytes += writes.set ? writes.set->size() : 0;
    }
    return bytes;
}

void
PrivateDataCoordinator::Commit(FabricLedger::Commit& commit)
{
    auto& kept = m_channel.kept;
    const auto all = std::exchange(m_writes, {});
    auto updates =
        kept.privateData.Commit(kept.ledger.GetState(), commit.number, all, commit.codes);
    for (const auto& [name, entries] : updates.GetNamespaces())
    {
        commit.writes += entries.size();
        for (const auto& [key, update] : entries)
        {
            commit.stateBytes += key.size() + (update.value ? update.value->size() : 0);
        }
    }
    kept.ledger.ApplyPrivateUpdates(std::move(updates));
    for (const auto& writes : all)
    {
        kept.transientStore.Remove(commit.txIds[writes.id.transaction]);
    }
    const auto retention = m_runtime.settings.transientBlockRetention;
    if (commit.number % retention == 0 && commit.number > retention)
    {
        kept.transientStore.RemoveBelow(commit.number - retention);
    }
    m_reconciler.Continue();
}

} // namespace iotledger
} // namespace ns3
