/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TIMEOUT_WAITS_H
#define TIMEOUT_WAITS_H

#include "ns3/alarm.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PartitionExchange;
class ResourceRecorder;

/**
 * @ingroup iot-ledger
 * @brief Finds the time in which a run only waits for an inactivity timeout, such as
 * traffic.patience, and has ResourceRecorder leave it out of the measurement.
 *
 * When all unfinished work is waiting and nothing has made progress for a grace time, the
 * recorder is suspended. Further progress shows that the time was part of the work, and it counts.
 * If instead the timeout of the last waiter expires, or the run ends, it does not count.
 *
 * Suspending reads the counters of all nodes, so the grace time is a thousandth of the time
 * measured so far, and at least 10 us for each node. The partitions of a run tell each other
 * whether they are quiet, and suspend when all are.
 */
class TimeoutWaits
{
  public:
    /// @param exchange null: the run has no partitions. Both must outlive this
    TimeoutWaits(ResourceRecorder& resources, PartitionExchange* exchange);

    /// Adds a count of unfinished work, waiting or not. Each waiter is counted once in all of them.
    void AddWork(std::function<uint32_t()> count);

    /// From now on @p waiter has nothing to do but to wait for others, or for its timeout.
    /// @param grace minimum time without progress that can be a wait
    void Begin(const void* waiter, Time grace = Time());

    void End(const void* waiter); //!< it has work again, or is finished
    void ReportProgress();        //!< something has happened, or some work is finished
    void ReportTimeout();         //!< a timeout has expired. Call it before the run goes on

    /// @return in words, what the run must not end without; empty if there is nothing.
    std::string GetAwaited() const;

  private:
    /// What a partition tells all partitions, itself included.
    enum class Notice : uint8_t
    {
        QUIET,
        ACTIVE,
        TIMEOUT,
    };

    Time GetGrace() const;
    void CheckQuiet();
    void Announce(Notice notice);
    void Handle(Notice notice);

    ResourceRecorder& m_resources;
    uint32_t m_partitions{1};
    Time m_lookahead;                             //!< until a notice arrives
    std::function<void(uint32_t, Notice)> m_post; //!< null: there are no partitions
    std::vector<std::function<uint32_t()>> m_work;
    std::map<const void*, Time> m_waiters; //!< with their grace times; the order has no effect
    Alarm m_alarm;
    Time m_progress;     //!< when something last happened
    Time m_excluded;     //!< by timeouts so far
    Time m_suspended;    //!< when the recorder was, or the last timeout since then
    Time m_arrival{-1};  //!< of the last notice of progress
    uint32_t m_quiet{0}; //!< partitions
    bool m_isQuiet{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* TIMEOUT_WAITS_H */
