/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_CPU_H
#define GOSSIP_CPU_H

#include "ns3/fabric-peer-settings.h"
#include "ns3/fluid-queue.h"
#include "ns3/strand.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

class PeerRuntime;

/**
 * @brief Runs a peer's membership gossip in its process, and counts the time. Internal.
 *
 * One goroutine verifies all StateInfo, so more cores do not speed that up. Its queue has no limit
 * here. In Fabric, the backlog waits in the buffers of the connections until senders drop messages.
 *
 * Source: Hyperledger Fabric v2.4.9, gossip/gossip/gossip_impl.go (acceptMessages).
 */
class GossipCpu
{
  public:
    explicit GossipCpu(const PeerRuntime& runtime);
    ~GossipCpu();

    GossipCpu(const GossipCpu&) = delete;
    GossipCpu& operator=(const GossipCpu&) = delete;

    void Run(Time cost, std::function<void()> done);       //!< on any thread
    void RunInTurn(Time cost, std::function<void()> done); //!< on the one thread
    void Count(Time cost);                                 //!< work that the caller runs itself

    /// Runs @p flow as a fluid. The period of the last one must be over.
    void RunAsFluid(const TaskFlow& flow);

    GossipUsage GetUsage() const;

  private:
    const PeerRuntime& m_runtime;
    Ptr<Strand> m_thread;
    GossipUsage m_usage; //!< with all the fluid's work as done
    TaskFlow m_flow;     //!< the last one
    Time m_flowEnd;
    Time m_finished; //!< when the thread's last task ended
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_CPU_H */
