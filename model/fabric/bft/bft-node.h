/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_NODE_H
#define BFT_NODE_H

#include "ns3/bft-heartbeat-monitor.h"
#include "ns3/bft-view-changer.h"

#include <map>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @brief One node of SmartBFT: rules without a clock, a network or a disk. Internal.
 *
 *     BftNode node(id, ids, options, application, lastDecision);
 *     node.Start(lastRecord, now);
 *     node.Submit(requestId, request, now, done);
 *     node.Receive(sender, message, now);
 *     node.Wake(now); // whenever GetDeadline() has come
 *
 * It is SmartBFT's controller and batcher. The leader proposes when the previous proposal is
 * decided, and a batch is full or RequestBatchMaxInterval has passed. That interval starts again
 * after an empty batch. A node that has fallen behind fetches decisions, asks the others for their
 * view, and continues in the view that f + 1 of them name.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef and v1.0.1 (in Hyperledger Fabric v3.1.4 and
 * v3.1.5), pkg/consensus/consensus.go and internal/bft/controller.go, batcher.go and
 * statecollector.go. Left out: leader rotation, changes of membership, and the restart of all parts
 * after a change of the options. A logged proposal that is ahead of the ledger is ignored, where
 * SmartBFT panics. During SyncOnStart the node refuses requests and drops votes, where SmartBFT
 * lets them wait. A decision is always delivered, where SmartBFT can block in `decide` and never
 * recover.
 */
class BftNode
{
  public:
    /// @param application outlives the node @param last the last decision in the ledger
    /// @param losesDecisionCount see FabricRelease
    BftNode(uint64_t id,
            std::vector<uint64_t> nodes,
            SmartBftOptions options,
            BftApplication& application,
            BftDecision last,
            bool losesDecisionCount);
    BftNode(const BftNode&) = delete;
    BftNode& operator=(const BftNode&) = delete;

    /// @param logged the last record of the write-ahead log
    /// @param phase from 0 to 1: the part of a tick that has passed, since nodes do not start in
    /// step
    void Start(const BftRecord& logged, Time now, double phase);

    /// Puts a valid request into the pool. It never calls the application.
    void Submit(const BftRequestId& id,
                const SharedBytes& request,
                Time now,
                BftRequestPool::Done done);

    /// @param sender one of the other nodes
    void Receive(uint64_t sender, const fabric::BftMessage& message, Time now);

    /// Ends BftApplication::Synchronize. @param last the last decision in the ledger
    void HandleSynchronized(const BftDecision& last, Time now);

    Time GetDeadline() const; //!< when Wake is due; perhaps in the past
    void Wake(Time now);

    void Configure(const SmartBftOptions& options);
    BftRequestPool& GetPool();
    const BftRequestPool& GetPool() const;
    uint64_t GetView() const;
    bool IsLeader() const; //!< of the view that it was in last

  private:
    /// A synchronization that waits for the views of the others.
    struct Collection
    {
        Time deadline;
        fabric::BftViewMetadata last; //!< of the last decision in the ledger
        bool hasFetched;
        std::map<uint64_t, std::pair<uint64_t, uint64_t>> responses; //!< view and sequence, by node
    };

    void Settle();
    void Tick();
    void Batch();
    void StartView(uint64_t sequence);
    void ChangeView(uint64_t view, uint64_t sequence, uint64_t decisions);
    void AbortView(uint64_t view);
    void CloseBatcher();
    void Collect(uint64_t sender, const fabric::BftViewAndSequence& response);
    void FinishSync(std::optional<std::pair<uint64_t, uint64_t>> agreed);

    BftState m_state;
    BftRequestPool m_pool;
    BftHeartbeatMonitor m_monitor;
    BftViewChanger m_changer;
    std::optional<BftView> m_view; //!< none until SyncOnStart has ended
    BftRecord m_logged;            //!< to be resumed by the first view
    uint64_t m_number{0};          //!< of the view
    uint64_t m_decisions{0};       //!< in the view
    bool m_losesDecisionCount;
    Time m_nextTick;
    uint64_t m_ticks{0};

    bool m_mayPropose{false};
    bool m_isBatcherClosed{false};
    std::optional<Time> m_batchDeadline;

    std::optional<Collection> m_collection;
    std::optional<uint64_t> m_abort; //!< of this view, after the synchronization
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_NODE_H */
