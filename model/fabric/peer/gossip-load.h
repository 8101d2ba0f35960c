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

namespace ns3
{
namespace iotledger
{

/**
 * @brief Charges a peer's host and link with the alive and StateInfo messages that it would handle.
 * Internal.
 *
 * At each tick, it takes the work that the GossipRoster has summed for its island. The bytes go to
 * another peer of the island as one message. The CPU time flows through the process as a fluid
 * (FluidQueue), in which the copies of one message are a bunch. So a peer's events do not grow with
 * the number of peers. One copy of each tick is a real task: it shows how long a message stays in a
 * peer, and the StateInfo of the tick is verified after it, on the thread of GossipCpu.
 */
class GossipLoad
{
  public:
    GossipLoad(GossipSelf& self, GossipCpu& cpu, PlainGossipComm& comm, GossipRoster& roster);

    void Start();

    void Add(const GossipWork& work); //!< that is the peer's own

  private:
    void Tick();
    void EnterIsland();
    void Collect(); //!< the island's work since the last call
    void SendBytes(const GossipWork& work);
    void Charge(const GossipWork& work);
    void RunCopy(Time cost);
    Time DrawParallelCost(const GossipWork& work) const;
    Time DrawSerialCost(const GossipWork& work) const;

    /// @return the CPU time of verifying so many signatures and certificates.
    Time DrawChecksCost(double signatures, double certificates) const;

    /// @return the standard deviation of the times at which the copies of a message arrive.
    Time GetArrivalDeviation() const;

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
    GossipWork m_owed;                                //!< whose CPU time is not charged yet
    Time m_serial;                                    //!< work that follows the next task
    uint64_t m_fillers{0};                            //!< sent so far

    double m_hopDeviation{0}; //!< in its island; see GossipSpread
    uint64_t m_copies{0};     //!< that have run as tasks
    Time m_stays;             //!< of these in the process
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_LOAD_H */
