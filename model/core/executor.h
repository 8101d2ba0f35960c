/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EXECUTOR_H
#define EXECUTOR_H

#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/resource-load.h"

#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Runs the work that programs submit: a Host, or a Process on one.
 *
 * Work is a duration on a core of speed 1 and a callback for when it has run. Each subclass decides
 * how many tasks run at once and in which order.
 */
class Executor : public Object
{
  public:
    using Task = std::function<void()>;

    static TypeId GetTypeId();

    /**
     * Queues work. @p done is called when it has run, from the event loop, never from within
     * Submit.
     * @param duration on a core of speed 1; zero is allowed, negative is not
     * @param done may be null
     */
    virtual void Submit(Time duration, Task done) = 0;

    /// @return the core-time used until now, with the elapsed part of running tasks.
    virtual Time GetBusyTime() const = 0;

    /// @return that of each Strand that has run on it. A strand is busy also while its task waits
    /// for a core. Its wait is the work in its queue, on a core of speed 1.
    const std::vector<ResourceLoad>& GetStrandLoads() const
    {
        return m_strandLoads;
    }

    /// @return [steps of Time] the sum of the times that tasks have waited in its strands.
    double GetStrandWaits() const
    {
        return m_strandWaits;
    }

  private:
    friend class Strand;

    std::vector<ResourceLoad> m_strandLoads;
    double m_strandWaits{0}; //!< [steps of Time]
};

} // namespace iotledger
} // namespace ns3

#endif /* EXECUTOR_H */
