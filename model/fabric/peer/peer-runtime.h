/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_RUNTIME_H
#define PEER_RUNTIME_H

#include "ns3/chaincode-costs.h"
#include "ns3/fabric-environment.h"
#include "ns3/fabric-peer-costs.h"
#include "ns3/fabric-peer-settings.h"
#include "ns3/grpc-client.h"
#include "ns3/lifeline.h"
#include "ns3/random-variable-stream.h"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What all parts of one running peer share: process, disk, costs, settings. Internal.
 *
 * It lives from the start of the peer to its crash. Every callback goes through Guard(), so that
 * work submitted before a crash has no effect after it.
 */
class PeerRuntime
{
  public:
    PeerRuntime(const FabricEnvironment& environment,
                Ptr<Executor> chaincodeProcess,
                const FabricPeerCosts& costs,
                const ChaincodeCosts& chaincodeCosts,
                const FabricPeerSettings& settings,
                FabricPeerTraces& traces,
                Ptr<UniformRandomVariable> random,
                Ptr<UniformRandomVariable> jitter,
                std::function<void()> crash);

    PeerRuntime(const PeerRuntime&) = delete;
    PeerRuntime& operator=(const PeerRuntime&) = delete;

    /// @return @p callback, which does nothing after Stop().
    template <typename F>
    auto Guard(F callback) const
    {
        return m_life.Bind(std::move(callback));
    }

    void Run(Time cost, std::function<void()> done) const;          //!< in the peer's process
    void RunAfterSync(Time cost, std::function<void()> done) const; //!< likewise, after blocking
    void RunChaincode(Time cost, std::function<void()> done) const; //!< in the chaincodes' process
    void Sync(uint64_t bytes, std::function<void()> done) const;    //!< writes to disk and syncs
    void After(Time delay, std::function<void()> done) const;

    /// Calls @p tick every @p interval, the first time after a random part of it.
    void Every(Time interval, std::function<void()> tick) const;

    /// @return a connection to @p remote, made when it is first needed.
    Ptr<GrpcClient> Connect(const FabricEndpoint& remote) const;

    /// Has the peer crash, once the present event is over.
    void Panic() const;

    /// Disables all guarded callbacks.
    void Stop();

    int64_t GetSeconds() const; //!< now [s], since 1970-01-01 UTC
    Time GetClock() const;      //!< now, since 1970-01-01 UTC

    /// @return a number below @p bound, at random.
    uint32_t Draw(uint32_t bound) const;

    template <typename T>
    void Shuffle(std::vector<T>& items) const
    {
        for (auto i = items.size(); i > 1; i--)
        {
            std::swap(items[i - 1], items[Draw(static_cast<uint32_t>(i))]);
        }
    }

    /**
     * @return up to @p count of the numbers below @p bound that fit, at random. The time does not
     * grow with @p bound. If all are taken, they are in the order that Shuffle gives them.
     * @param fits null: all do
     */
    std::vector<uint32_t> Sample(uint32_t count,
                                 uint32_t bound,
                                 const std::function<bool(uint32_t)>& fits = {}) const;

    const FabricEnvironment environment;
    const std::string endpoint; //!< own, such as "peer1.org1:7051"
    const FabricPeerCosts& costs;
    const ChaincodeCosts& chaincodeCosts;
    const FabricPeerSettings& settings;
    FabricPeerTraces& traces;

  private:
    Ptr<Executor> m_chaincodeProcess;
    Ptr<UniformRandomVariable> m_random;
    Ptr<UniformRandomVariable> m_jitter; //!< of reconnections
    std::function<void()> m_crash;
    Lifeline m_life;
};

/// @return @p perByte for each of @p bytes. Internal.
inline Time
CostOfBytes(Time perByte, uint64_t bytes)
{
    return NanoSeconds(perByte.GetNanoSeconds() * static_cast<int64_t>(bytes));
}

} // namespace iotledger
} // namespace ns3

#endif /* PEER_RUNTIME_H */
