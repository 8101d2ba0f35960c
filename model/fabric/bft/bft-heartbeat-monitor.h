/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_HEARTBEAT_MONITOR_H
#define BFT_HEARTBEAT_MONITOR_H

#include "ns3/bft-state.h"

#include <optional>
#include <set>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Sends a SmartBFT leader's heartbeats, and watches them at a follower. Internal.
 *
 * Any message of the three phases counts as a heartbeat. A follower complains once if there is none
 * for LeaderHeartbeatTimeout. A node synchronizes when heartbeats show that it is behind. Time
 * advances in ticks of a second.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/heartbeatmonitor.go.
 */
class BftHeartbeatMonitor
{
  public:
    /// How long a follower may be one decision behind: config.go, NumOfTicksBehindBeforeSyncing.
    static constexpr uint64_t TICKS_BEHIND = 10;

    explicit BftHeartbeatMonitor(BftState& state);

    void EnterView(uint64_t view);
    void Silence(); //!< a leader whose own requests time out sends no more heartbeats
    void Tick();

    /// @param isImplied by a message of the three phases
    void HandleHeartbeat(uint64_t sender, const fabric::BftViewAndSequence& beat, bool isImplied);
    void HandleResponse(uint64_t sender, uint64_t view);

  private:
    bool IsLeader() const;
    void TickAsFollower();

    BftState& m_state;
    uint64_t m_view{0};
    bool m_isSilent{false};
    bool m_hasTimedOut{false};
    std::optional<Time> m_lastTick;
    std::optional<Time> m_lastHeartbeat; //!< the tick before it
    std::set<uint64_t> m_ahead;          //!< nodes that answered with a later view
    bool m_isBehind{false};              //!< by one decision
    uint64_t m_behindSequence{0};
    uint64_t m_ticksBehind{0};
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_HEARTBEAT_MONITOR_H */
