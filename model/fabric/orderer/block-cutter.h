/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_CUTTER_H
#define BLOCK_CUTTER_H

#include "ns3/block-cut-rule.h"
#include "ns3/shared-bytes.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Why a block was cut when it was. @ingroup iot-ledger
enum class BlockCutReason
{
    COUNT,    //!< MaxMessageCount was reached
    BYTES,    //!< the next envelope would have carried the batch past PreferredMaxBytes
    OVERSIZE, //!< one envelope, larger than PreferredMaxBytes
    TIMEOUT,  //!< BatchTimeout went by
    CONFIG,   //!< a configuration transaction, or what was pending when it came
    RULE,     //!< a BlockCutRule gave a reason of its own
};

/// @return "count", "bytes", "oversize", "timeout", "config" or "rule".
const char* ToString(BlockCutReason reason);

/**
 * @ingroup iot-ledger
 * @brief Groups ordered envelopes into batches, as a BlockCutRule says: by default FabricCutRule.
 *
 * TimedBlockCutter has the clock and the timer.
 *
 * Source of the defaults: Hyperledger Fabric v2.4.3, sampleconfig/configtx.yaml, Orderer.BatchSize.
 * Left out: AbsoluteMaxBytes, which the orderer checks on arrival (EnvelopeFilter).
 */
class BlockCutter
{
  public:
    /// Orderer.BatchSize of the channel's configuration.
    struct Limits
    {
        uint32_t maxMessageCount{500};         //!< envelopes per block
        uint32_t preferredMaxBytes{2'097'152}; //!< [B]
    };

    /// An envelope to be ordered.
    struct Message
    {
        SharedBytes envelope; //!< encoded
        uint64_t size{0};     //!< payload and signature, without their framing [B]
    };

    /// The envelopes of one block.
    struct Batch
    {
        std::vector<SharedBytes> envelopes;
        uint64_t bytes{0}; //!< sum of the messages' sizes [B]
        BlockCutReason reason{BlockCutReason::TIMEOUT};
        std::string ownReason{}; //!< with BlockCutReason::RULE
        Time waited{};           //!< sum of the times that the envelopes were pending

        /// When each envelope was queued for the block. Empty for a configuration transaction.
        std::vector<Time> arrivals{};

        std::string GetReason() const; //!< @return as blocks.csv has it
    };

    /// What has become of the batches with one more message.
    struct Outcome
    {
        std::vector<Batch> batches; //!< completed, oldest first: none, one or two
        bool isPending{false};      //!< whether the message itself waits in the cutter
    };

    /// What the rule has decided at one event.
    struct Decisions
    {
        std::vector<Batch> batches; //!< completed, oldest first
        std::optional<Time> timer;  //!< that it has set for what stays pending
    };

    BlockCutter() = default;
    explicit BlockCutter(Limits limits);

    /// Sets limits that hold from the next message on; a configuration block may change them.
    void SetLimits(Limits limits);

    void SetRule(std::shared_ptr<BlockCutRule> rule);
    void SetClock(Time now, Time batchTimeout); //!< that the rule sees from now on

    /// Adds one message, and asks the rule.
    Outcome Order(Message message);

    void Add(Message message); //!< does so without asking the rule

    /// Asks the rule until it cuts no more, or nothing is pending.
    Decisions Ask(PendingBatch::Event event);

    /// Empties the pending batch. @return what it held, perhaps nothing.
    Batch Cut(BlockCutReason reason);

    /// Takes the oldest @p count envelopes, or all if there are fewer.
    Batch Cut(const std::string& reason, std::size_t count);

    /// Empties the pending batch without making a block. @return how many envelopes it held.
    std::size_t Clear();

    std::size_t GetPendingCount() const; //!< envelopes
    uint64_t GetPendingBytes() const;    //!< [B]

  private:
    std::shared_ptr<BlockCutRule> m_rule{std::make_shared<FabricCutRule>()};
    PendingBatch m_pending;
    std::vector<SharedBytes> m_envelopes; //!< those of m_pending
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_CUTTER_H */
