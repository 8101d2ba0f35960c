/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_LOAD_H
#define GOSSIP_LOAD_H

#include "gossip-cpu.h"
#include "gossip-roster.h"
#include "gossip-self.h"
#include "plain-gossip-comm.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Charges a peer's host and link with the alive and StateInfo messages that it would handle.
 * Internal.
 *
 * Ten times a second, it takes the work that the GossipRoster has summed for its island. The bytes
 * go to another peer of the island as one message. The CPU time becomes a task for each copy that
 * would arrive, since much of a peer's CPU time is spent on waking up. The copies of one message
 * arrive close together, at logistically distributed times. Above MOST_TASKS, several
 * copies are merged into a task (Process::SubmitMerged), so a peer's events do not grow with the
 * number of peers. The StateInfo of a tick is verified in one task, on the thread of GossipCpu.
 *
 * Work that the host cannot keep up with is put off, so that it does not queue ahead of all other
 * work without limit. Fabric's buffers for gossip are bounded, too (core.yaml, recvBuffSize).
 */
class GossipLoad
{
  public:
    /// [1/s] Our choice. Fewer tasks cost less to simulate, but underestimate the wake-ups.
    static constexpr double MOST_TASKS = 60;

    GossipLoad(GossipSelf& self, GossipCpu& cpu, PlainGossipComm& comm, GossipRoster& roster);

    void Start();

    void Add(const GossipWork& work); //!< that is the peer's own

  private:
    /// The tasks of one tick that have yet to arrive.
    struct Batch
    {
        std::vector<Time> times; //!< the next one last
        Time each;               //!< CPU time of one copy
        double merged{1};        //!< copies that a task stands for
    };

    void Tick();
    void EnterIsland();
    void Collect(); //!< the island's work since the last call
    void SendBytes(const GossipWork& work);
    void PlanTasks();
    void AwaitArrival();
    void HandleArrival();
    Time DrawParallelCost(const GossipWork& work) const;
    Time DrawSerialCost(const GossipWork& work) const;

    /// @return the CPU time of verifying so many signatures and certificates.
    Time DrawChecksCost(double signatures, double certificates) const;

    /// @return [s] the scale of the logistic distribution of the times at which copies arrive.
    double GetSpreadScale() const;

    GossipSelf& m_self;
    const PeerRuntime& m_runtime;
    GossipCpu& m_cpu;
    PlainGossipComm& m_comm;
    GossipRoster& m_roster;
    uint32_t m_place; //!< own
    GossipChecks m_checks{};

    std::shared_ptr<GossipRoster::Islands> m_islands; //!< at the last tick
    GossipWork m_collected;                           //!< of these
    GossipWork m_new;                                 //!< since the last tick
    GossipWork m_owed;                                //!< whose tasks are not planned yet
    Time m_serial;                                    //!< work that follows the next task
    uint64_t m_fillers{0};                            //!< sent so far

    double m_hopDeviation{0}; //!< in its island; see GossipSpread
    Batch m_batch;
    uint64_t m_submitted{0}; //!< tasks so far
    uint64_t m_due{0};       //!< those of them that were submitted before the last tick
    uint64_t m_finished{0};
    double m_stays{0}; //!< [steps of Time] of the finished tasks in the process, for one copy each
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_LOAD_H */
