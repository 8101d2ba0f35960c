/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_CUT_RULE_H
#define BLOCK_CUT_RULE_H

#include "ns3/nstime.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// What a BlockCutRule sees of a leading orderer's channel. @ingroup iot-ledger
struct PendingBatch
{
    static constexpr std::size_t RECENT_BLOCKS = 100; //!< that are remembered

    /// Why the rule is asked.
    enum class Event : uint8_t
    {
        ARRIVAL, //!< the last of the envelopes has just arrived
        TIMER,   //!< the timer has expired
        CUT,     //!< the rule has just cut a block, and left these envelopes pending
    };

    struct Envelope
    {
        uint64_t size; //!< payload and signature [B]
        Time arrived;  //!< at the cutter; its age is `now - arrived`
    };

    struct Block
    {
        uint32_t transactions;
        uint64_t bytes; //!< sum of its envelopes' sizes [B]
        Time cut;
        std::string reason;
    };

    Event event{Event::ARRIVAL};
    Time now;
    std::deque<Envelope> envelopes; //!< oldest first; never empty when the rule is asked
    uint64_t bytes{0};              //!< sum of their sizes [B]
    std::deque<Block> blocks;       //!< that this orderer has cut last, oldest first
    uint64_t blocksCut{0};          //!< by this orderer since it started

    // The channel's configuration; the defaults are from Fabric's sampleconfig/configtx.yaml.
    uint32_t maxMessageCount{500};
    uint32_t preferredMaxBytes{2'097'152}; //!< [B]
    Time batchTimeout{Seconds(2)};
};

/// What a BlockCutRule wants. The default changes nothing. @ingroup iot-ledger
struct CutDecision
{
    /// Cuts the oldest @p count envelopes, or all of them, into a block.
    /// @param reason for blocks.csv; not "config", which marks configuration blocks
    static CutDecision Cut(std::string reason, std::size_t count = SIZE_MAX)
    {
        return {count, std::move(reason), std::nullopt};
    }

    /// Has the timer expire after @p delay, whether or not it is running.
    static CutDecision SetTimer(Time delay)
    {
        return {0, "", delay};
    }

    std::size_t count{0}; //!< of envelopes to cut; 0: none
    std::string reason;
    std::optional<Time> timer; //!< ignored with a cut
};

/**
 * @ingroup iot-ledger
 * @brief Decides when a leading orderer cuts a block, with Raft or solo.
 *
 *     class EveryTen : public BlockCutRule
 *     {
 *         CutDecision Decide(const PendingBatch& batch) override
 *         {
 *             return batch.envelopes.size() >= 10 ? CutDecision::Cut("ten") : CutDecision();
 *         }
 *     };
 *
 * The rule is asked at each PendingBatch::Event, and takes no simulated time. If it leaves
 * envelopes pending while no timer is running, BatchTimeout starts. When a timer expires and the
 * rule neither cuts nor sets a timer, all pending envelopes are cut. The reason is then "timeout"
 * for BatchTimeout, and "timer" for the rule's own timer. A timer of zero or less expires at once,
 * without asking again. The timer stops when nothing is pending.
 *
 * A configuration transaction gets a block of its own, as in Fabric; the rule is not asked.
 */
class BlockCutRule
{
  public:
    /// Makes the rule of one channel, each time the orderer starts.
    using Maker = std::function<std::shared_ptr<BlockCutRule>()>;

    virtual ~BlockCutRule() = default;
    virtual CutDecision Decide(const PendingBatch& batch) = 0;
};

/**
 * @ingroup iot-ledger
 * @brief Fabric's own rule, which cuts by count and by size, and leaves the rest to BatchTimeout.
 *
 * A batch is cut when it holds MaxMessageCount envelopes, and before an envelope that would carry
 * it past PreferredMaxBytes, which then begins the next batch. An envelope larger than that travels
 * alone, behind what was pending. So no batch of two or more exceeds PreferredMaxBytes.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/common/blockcutter/blockcutter.go, Ordered.
 */
class FabricCutRule : public BlockCutRule
{
  public:
    CutDecision Decide(const PendingBatch& batch) override;
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_CUT_RULE_H */
