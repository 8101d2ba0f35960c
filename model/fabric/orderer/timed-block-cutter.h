/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TIMED_BLOCK_CUTTER_H
#define TIMED_BLOCK_CUTTER_H

#include "ns3/block-cutter.h"
#include "ns3/event-id.h"
#include "ns3/nstime.h"

#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The block cutter of a leading orderer, with its batch timer.
 *
 * A message that stays pending starts the timer, unless it runs already. So a cut by bytes does not
 * restart the timer, and when it expires, it cuts whatever is pending, however young. A message
 * that leaves nothing pending stops the timer: one that completes the count, an oversized one, or a
 * configuration transaction. BlockCutRule says how another rule than Fabric's sets the timer.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/consensus/etcdraft/chain.go, run and ordered.
 */
class TimedBlockCutter
{
  public:
    using Batches = std::vector<BlockCutter::Batch>;

    /// @param expired called from the event loop when BatchTimeout has gone by
    /// @param makeRule null: Fabric's rule applies
    explicit TimedBlockCutter(std::function<void()> expired,
                              const BlockCutRule::Maker& makeRule = nullptr);
    ~TimedBlockCutter();

    TimedBlockCutter(const TimedBlockCutter&) = delete;
    TimedBlockCutter& operator=(const TimedBlockCutter&) = delete;

    /// Sets the channel's limits and timeout, which hold from the next message and the next start
    /// of the timer on.
    void Configure(BlockCutter::Limits limits, Time timeout);

    /// Adds one message. @return the batches it completed, oldest first.
    Batches Order(BlockCutter::Message message);

    /// Adds a configuration transaction. @return the pending batch, if any, then one with the
    /// transaction alone.
    Batches OrderConfig(BlockCutter::Message message);

    /// The owner calls this when it handles the expired timer. @return the completed batches; none
    /// if the timer was stopped or set again in the meantime.
    Batches CutExpired();

    /// Drops the pending batch, as an orderer does that no longer leads. @return how many envelopes
    /// it held.
    std::size_t Clear();

    bool IsTicking() const;              //!< also between expiry and CutExpired()
    std::size_t GetPendingCount() const; //!< envelopes
    uint64_t GetPendingBytes() const;    //!< [B]

  private:
    Batches Ask(PendingBatch::Event event); //!< asks the rule, and sets the timer
    void Stop();
    void Expire();

    BlockCutter m_cutter;
    Time m_timeout;
    std::function<void()> m_expired;
    EventId m_timer;
    bool m_isExpired{false}; //!< and CutExpired() has not been called yet
    bool m_isRulesTimer{false}; //!< the rule set the timer last, in place of BatchTimeout
};

} // namespace iotledger
} // namespace ns3

#endif /* TIMED_BLOCK_CUTTER_H */
