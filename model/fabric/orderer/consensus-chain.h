/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONSENSUS_CHAIN_H
#define CONSENSUS_CHAIN_H

#include "ns3/resource-load.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Orders one channel on one orderer. The orderer knows its consensus only by this interface.
 *
 * The orderer validates envelopes and delivers blocks. Its chain agrees with the chains of the
 * other consenters on the next block, and writes it. A chain is destroyed when its orderer crashes;
 * a restart makes a new one.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/consensus.go (Chain).
 */
class ConsensusChain
{
  public:
    /// An envelope that the orderer has validated.
    struct Submission
    {
        SharedBytes envelope;
        uint64_t size{0};        //!< payload and signature [B]
        bool isConfig{false};    //!< a configuration, not a transaction
        uint64_t sequence{0};    //!< of the configuration it was validated against
        bool isForwarded{false}; //!< by another orderer

        /// Answers the sender; to be called once. An empty error acknowledges the envelope.
        std::function<void(const std::string& error)> done;

        Time queued{}; //!< when the chain has put it into its queue
    };

    virtual ~ConsensusChain() = default;

    virtual void Start() = 0;

    /// Receives an envelope from a client or from another orderer.
    virtual void Submit(Submission submission) = 0;

    /// Receives a message from the chain of another orderer.
    /// @param sender its id in the consenter mapping; 0 with Raft, whose messages name their sender
    virtual void Receive(uint64_t sender,
                         const SharedBytes& message,
                         const SharedBytes& metadata) = 0;

    virtual bool IsLeader() const = 0;

    /// @return whether the chain cannot make progress, so that peers should ask another orderer.
    virtual bool IsErrored() const
    {
        return false;
    }

    /// Is told that a stream to another orderer has broken.
    virtual void ReportUnreachable()
    {
    }

    /// @return why the consensus refuses a configuration envelope; empty if it does not.
    virtual std::string CheckConfig(const SharedBytes& /* envelope */) const
    {
        return "";
    }

    /// @return how many orderers vote; 0 if the consensus does not tell.
    virtual std::size_t CountVoters() const
    {
        return 0;
    }

    /// @return how many acknowledged envelopes a crash would lose, as no other orderer has them.
    virtual uint64_t GetUnsharedCount() const
    {
        return 0;
    }

    /// @return the load of a consensus that decides one block at a time; else nothing.
    virtual ResourceLoad GetLoad() const
    {
        return {};
    }

    /// @return the size of the envelopes and log entries that it holds [B].
    virtual uint64_t GetMemoryBytes() const
    {
        return 0;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* CONSENSUS_CHAIN_H */
