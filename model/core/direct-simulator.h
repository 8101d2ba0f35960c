/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DIRECT_SIMULATOR_H
#define DIRECT_SIMULATOR_H

#include "ns3/simulator-impl.h"
#include "ns3/simulator.h"

#include <cstdint>
#include <deque>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

class SimulatedClock;

/**
 * @ingroup iot-ledger
 * @brief A simulator for one thread that the models reach directly, by GetNow and ScheduleTask.
 *
 * Events happen in the order, and with the contexts, of ns-3's default simulator. A task takes no
 * EventImpl and no EventId here. Under any other simulator both functions work, too, but slower.
 *
 *     DirectSimulator::Use(); // first in main; a scenario's run does it itself
 *     ScheduleTask(Seconds(1), [] { std::cout << GetNow() << "\n"; });
 *
 * Left out: events from other threads, and the choice of a scheduler (it is a SimulatedClock).
 */
class DirectSimulator : public SimulatorImpl
{
  public:
    /// Runs a task if it @p happens, and destroys it.
    using TaskEnd = void (*)(void* task, bool happens);

    /// Later releases of ns-3 return the event that stops the simulator.
    using Stopping = decltype(std::declval<SimulatorImpl&>().Stop(Time()));

    static TypeId GetTypeId();

    /// Makes this the simulator until Simulator::Destroy, unless one exists or another is chosen.
    static void Use();

    static void AddTask(int64_t delay, void* task, TaskEnd end); //!< @param delay [steps of Time]

    /// @return Simulator::Now in steps of Time, whichever simulator runs
    static int64_t GetSteps()
    {
        return g_running ? g_running->m_now : Simulator::Now().GetTimeStep();
    }

    DirectSimulator();
    ~DirectSimulator() override;

    void Destroy() override;
    bool IsFinished() const override;
    void Stop() override;
    Stopping Stop(const Time& delay) override;
    EventId Schedule(const Time& delay, EventImpl* event) override;
    void ScheduleWithContext(uint32_t context, const Time& delay, EventImpl* event) override;
    EventId ScheduleNow(EventImpl* event) override;
    EventId ScheduleDestroy(EventImpl* event) override;
    void Remove(const EventId& id) override; //!< cancels it; it leaves the queue when it is due
    void Cancel(const EventId& id) override;
    bool IsExpired(const EventId& id) const override;
    void Run() override;
    Time Now() const override;
    Time GetDelayLeft(const EventId& id) const override;
    Time GetMaximumSimulationTime() const override;
    void SetScheduler(ObjectFactory factory) override; //!< does nothing: all keep the same order
    uint32_t GetSystemId() const override;
    uint32_t GetContext() const override;
    uint64_t GetEventCount() const override;

  protected:
    void DoDispose() override;

  private:
    void Add(uint32_t context, int64_t delay, void* target, TaskEnd end);

    static DirectSimulator* g_running; //!< null: another simulator runs, or none

    Ptr<SimulatedClock> m_events;
    std::deque<Ptr<EventImpl>> m_atDestroy;
    int64_t m_now{0}; //!< [steps of Time]
    uint32_t m_context{Simulator::NO_CONTEXT};
    uint32_t m_current{EventId::UID::INVALID}; //!< number of the latest event that has happened
    uint32_t m_next{EventId::UID::VALID};
    uint64_t m_count{0};
    bool m_stops{false};
};

/// @return Simulator::Now @ingroup iot-ledger
inline Time
GetNow()
{
    return TimeStep(DirectSimulator::GetSteps());
}

/// Does what Simulator::Schedule does, but moves @p task instead of copying it.
/// @return the task, which is there until it has run or the simulator is destroyed
/// @ingroup iot-ledger
template <typename Task>
Task&
ScheduleTask(const Time& delay, Task task)
{
    Task* const own = std::make_unique<Task>(std::move(task)).release();
    DirectSimulator::AddTask(delay.GetTimeStep(), own, [](void* due, bool happens) {
        const std::unique_ptr<Task> ending(static_cast<Task*>(due));
        if (happens)
        {
            (*ending)();
        }
    });
    return *own;
}

} // namespace iotledger
} // namespace ns3

#endif /* DIRECT_SIMULATOR_H */
