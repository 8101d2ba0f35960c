/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-data-reconciler.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

PrivateDataReconciler::PrivateDataReconciler(const PeerRuntime& runtime,
                                             PeerChannel& channel,
                                             PrivateDataPuller& puller)
    : m_runtime(runtime),
      m_channel(channel),
      m_puller(puller),
      m_lastCycle(Simulator::Now()),
      m_nextDeprioritized(m_lastCycle + runtime.settings.deprioritizedInterval)
{
    Continue();
}

void
PrivateDataReconciler::Continue()
{
    const auto& settings = m_runtime.settings;
    if (m_isActive || m_channel.kept.privateData.IsComplete() || !settings.isReconciliationEnabled)
    {
        return;
    }
    m_isActive = true;
    // The cycles since the last one have had nothing to do.
    const auto interval = settings.reconcileSleepInterval.GetTimeStep();
    const auto slept = (Simulator::Now() - m_lastCycle).GetTimeStep() % interval;
    m_runtime.After(TimeStep(interval - slept), [this] { FetchBatch(); });
}

void
PrivateDataReconciler::FetchBatch()
{
    const auto& settings = m_runtime.settings;
    const auto& store = m_channel.kept.privateData;
    std::vector<PrivateDataId> batch;
    if (Simulator::Now() > m_nextDeprioritized)
    {
        m_nextDeprioritized = Simulator::Now() + settings.deprioritizedInterval;
        batch = store.GetMissing(settings.reconcileBatchSize, true);
    }
    if (batch.empty())
    {
        batch = store.GetMissing(settings.reconcileBatchSize, false);
    }
    if (batch.empty())
    {
        EndCycle();
        return;
    }
    PrivateDataPuller::Requests requests;
    for (const auto& id : batch)
    {
        if (auto collection = m_channel.collections.Find(id.chaincode, id.collection))
        {
            requests[id].collection = std::move(collection);
        }
    }
    m_puller.Fetch(m_channel, std::move(requests), [this, batch](const auto& result) {
        if (!result.hasMembers)
        {
            EndCycle();
            return;
        }
        m_runtime.Run(m_runtime.costs.privateWriteSet * static_cast<int64_t>(result.sets.size()),
                      [this, batch, result] { CommitBatch(batch, result); });
    });
}

void
PrivateDataReconciler::CommitBatch(const std::vector<PrivateDataId>& batch,
                                   const PrivateDataPuller::Result& result)
{
    auto& kept = m_channel.kept;
    StateUpdates updates;
    uint64_t bytes = 0;
    for (const auto& id : batch)
    {
        const auto found = result.sets.find(id);
        if (found == result.sets.end() || found->second.empty())
        {
            kept.privateData.Deprioritize(id);
            continue;
        }
        // The holder has checked its hash. A purge may have taken keys out of it since.
        kept.privateData.Reconcile(kept.ledger.GetState(), id, found->second.front(), updates);
        bytes += found->second.front().size();
        m_reconciled++;
    }
    kept.ledger.ApplyPrivateUpdates(std::move(updates));
    m_runtime.Sync(2 * bytes, [this] { FetchBatch(); }); // the write sets, and the state
}

void
PrivateDataReconciler::EndCycle()
{
    if (m_reconciled > 0)
    {
        m_runtime.traces.privateDataReconciled(m_channel.GetName(), std::exchange(m_reconciled, 0));
    }
    m_lastCycle = Simulator::Now();
    m_isActive = false;
    Continue();
}

} // namespace iotledger
} // namespace ns3
