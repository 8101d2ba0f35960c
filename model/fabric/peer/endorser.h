/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ENDORSER_H
#define ENDORSER_H

#include "ns3/chaincode-container.h"
#include "ns3/fabric-proposal.h"
#include "ns3/nstime.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;
class PrivateDataDistributor;

/**
 * @brief Simulates proposals and signs the results. Internal.
 *
 * A simulation reads the world state of the moment when it gets the lock, which it shares with
 * other simulations. It holds the lock while peer and chaincode exchange messages, and releases it
 * before the peer signs. A chaincode that has not answered within ExecuteTimeout is given up: its
 * next message finds nobody who waits for it, and it ends.
 *
 * Source: Hyperledger Fabric v2.4.3, core/endorser/endorser.go (ProcessProposal, preProcess,
 * SimulateProposal), core/chaincode/handler.go (Execute).
 */
class Endorser
{
  public:
    /// What ProcessProposal returns in Fabric: a response, and perhaps an error.
    struct Outcome
    {
        fabric::ProposalResponse response;
        std::string error; //!< of the proposal: malformed, forged, not allowed, duplicate
        bool hasResponse{true};
    };

    using Done = std::function<void(const Outcome& outcome)>;
    using Channels = std::map<std::string, std::unique_ptr<PeerChannel>>;

    Endorser(const PeerRuntime& runtime,
             const Channels& channels,
             PrivateDataDistributor& distributor);

    /**
     * @param epoch [s] since 1970 at which the creator's certificate must be valid, or
     * MspManager::NO_TIME: a peer checks that of what others send, and not of what its own gateway
     * does (internal/peer/node/start.go)
     * @param done called from the event loop
     */
    void Process(const fabric::SignedProposal& proposal, int64_t epoch, Done done);

  private:
    struct Job;
    using JobPtr = std::shared_ptr<Job>;

    void Check(const JobPtr& job);
    std::string Admit(Job& job, Time& cost) const; //!< @return why not, or empty
    void Simulate(const JobPtr& job);
    void Query(const JobPtr& job); //!< executes qscc, in the peer's own process
    /// Charges for one message to the chaincode and one back.
    void Exchange(const JobPtr& job);
    /// Sets the timer to the timeout of the call that has been running longest.
    void AwaitTimeout();
    void EndOverdue();
    /// Releases the lock, and disseminates the private data that the chaincode has written.
    void EndSimulation(const JobPtr& job);
    void Endorse(const JobPtr& job);
    void Finish(const JobPtr& job);
    void Refuse(const JobPtr& job, const std::string& reason, bool isError);

    const PeerRuntime& m_runtime;
    const Channels& m_channels;
    PrivateDataDistributor& m_distributor;
    std::map<uint64_t, JobPtr> m_executing; //!< whose chaincode is at work, by order of its start
    uint64_t m_executions{0};               //!< so far
    bool m_isTimed{false};                  //!< an event will look for one that is overdue
};

} // namespace iotledger
} // namespace ns3

#endif /* ENDORSER_H */
