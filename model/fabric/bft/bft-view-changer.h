/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_VIEW_CHANGER_H
#define BFT_VIEW_CHANGER_H

#include "ns3/bft-request-pool.h"
#include "ns3/bft-view-data.h"
#include "ns3/bft-view.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Replaces the leader of SmartBFT by the next one in order. Internal.
 *
 * A node that complains asks all for the next view (ViewChange). When a quorum less one of the
 * others have asked, it leaves its view and reports its state to the next leader (ViewData). That
 * one sends a quorum of reports to all (NewView). Each node then commits the proposal that was in
 * flight, if the reports show one, and enters the view. A view change that takes longer than
 * ViewChangeTimeout leads to a synchronization and a further one, with a longer timeout.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/viewchanger.go.
 * Unlike there, all of its messages wait while the node synchronizes, not only those that deliver.
 */
class BftViewChanger
{
  public:
    /// What it asks of the controller.
    struct Hooks
    {
        std::function<void(uint64_t view)> abortView;
        std::function<void(uint64_t view)> enterView;
    };

    BftViewChanger(BftState& state, BftRequestPool& pool, Hooks hooks);

    /// @param hasLeft whether the node had left @p view before it restarted
    void Start(uint64_t view, bool hasLeft);

    /// Queues a ViewChange, ViewData or NewView.
    void Receive(uint64_t sender, const fabric::BftMessage& message);
    /// Passes a message of the three phases to the commit of a proposal in flight.
    void ReceiveVote(uint64_t sender, const fabric::BftMessage& message);

    /// Handles one complaint or message. Messages wait while the node synchronizes.
    /// @return whether it did anything
    bool Advance();

    void Tick();
    void Inform(uint64_t view); //!< that a synchronization has found this view

  private:
    /// The commit of a proposal that was in flight.
    struct Commit
    {
        BftView view;
        BftRecord record;
        uint32_t ticksLeft; //!< until it begins
    };

    void Ask(const BftState::Complaint& complaint);
    void SendViewChange(uint64_t view);
    void HandleViewChange(uint64_t sender, uint64_t view);
    void Leave(bool isLogged);
    fabric::BftSignedViewData MakeViewData();
    void HandleViewData(uint64_t sender, const fabric::BftSignedViewData& signedData);
    void HandleNewView(const fabric::BftNewView& message);
    bool CatchUp(const BftViewData& report);
    bool AdvanceCommit();
    void Enter();
    void Settle();
    bool CheckTimeout();

    BftState& m_state;
    BftRequestPool& m_pool;
    Hooks m_hooks;
    std::deque<std::pair<uint64_t, fabric::BftMessage>> m_inbox; //!< with their senders

    uint64_t m_entered{0};                //!< the last view that it was in
    uint64_t m_view{0};                   //!< that it is in, or for which it waits
    uint64_t m_wanted{0};                 //!< that it has asked for
    std::set<uint64_t> m_votes;           //!< for the view after m_view
    std::map<uint64_t, uint64_t> m_asked; //!< the highest view that each node has asked for
    std::vector<BftViewData> m_reports;   //!< as the next leader
    uint64_t m_caughtUp{0};               //!< sequence of the last decision taken from a ViewData
    std::optional<Commit> m_commit;
    std::optional<uint64_t> m_informed;

    bool m_isTiming{false};
    int64_t m_backOff{1}; //!< factor of ViewChangeTimeout
    Time m_lastTick;
    Time m_lastResend;
    Time m_began;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_VIEW_CHANGER_H */
