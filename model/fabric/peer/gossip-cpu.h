/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_CPU_H
#define GOSSIP_CPU_H

#include "ns3/fabric-peer-settings.h"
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

    void SetPutOff(Time cost); //!< the work for each core that the caller has yet to run

    GossipUsage GetUsage() const;

  private:
    const PeerRuntime& m_runtime;
    Ptr<Strand> m_thread;
    GossipUsage m_usage; //!< without the work that is put off
    Time m_putOff;
    Time m_finished; //!< when the thread's last task ended
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_CPU_H */
