/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_THREAD_H
#define BFT_THREAD_H

#include "ns3/lifeline.h"
#include "ns3/process.h"

#include <deque>
#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Lets what SmartBFT's rules do in an instant take its time, one step after the other.
 * Internal.
 *
 * The rules handle one input and thereby queue steps: computing, writing, sending. The next input
 * is handled when all steps are done.
 */
class BftThread
{
  public:
    using Task = std::function<void()>;
    using Step = std::function<void(Task done)>; //!< calls done once, perhaps at once

    /// @param idle is called when no step is left, before each input; it may queue steps
    BftThread(Ptr<Process> process, Task idle);

    void Post(Task input);
    void Run(); //!< continues, unless a step is pending

    /// @name Steps
    /// @{
    void Compute(Time cost);
    void ComputeInParallel(const std::vector<Time>& costs);
    void Do(Task task);
    void Await(Step step);
    /// @}

  private:
    void QueueComputation();

    Ptr<Process> m_process;
    Task m_idle;
    std::deque<Task> m_inputs;
    std::deque<Step> m_steps;
    Time m_cost; //!< of computations behind the last step
    bool m_isWaiting{false};
    bool m_isRunning{false};
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_THREAD_H */
