/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SIMULATED_CLOCK_H
#define SIMULATED_CLOCK_H

#include "ns3/nstime.h"
#include "ns3/scheduler.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Keeps events in order, and tells other threads how far the simulation is.
 *
 * The order is that of all of ns-3's schedulers. Most events are due before nearly all others, as
 * the end of a task is, or after nearly all, as the next message over a link is. These wait in a
 * sorted row that is open at both ends. A heap takes the rest.
 *
 * ns-3's own Simulator::Now is for the thread that simulates alone. One number is written for each
 * event, and nothing is scheduled, so that a run is the same whoever looks.
 *
 *     std::cout << SimulatedClock::GetSeconds() << " s\n"; // from another thread
 */
class SimulatedClock : public Scheduler
{
  public:
    static TypeId GetTypeId();

    /// @return time [s] of the latest event of this process's simulation
    static double GetSeconds();

    /// The run has ended: events that are removed from now on do not happen.
    static void Stop();

    /// Has @p watcher called after every 16 events, by the thread that simulates. It may stop the
    /// simulator, and schedules nothing. @param watcher null: none
    static void SetWatcher(void (*watcher)());

    /// Makes a SimulatedClock the simulator's scheduler, unless one is.
    static void Use();

    /// @return when the next event is due, even a cancelled one; Time::Max(): there is none.
    /// Without Use, it is now.
    static Time GetNextTime();

    SimulatedClock();
    ~SimulatedClock() override;

    void Insert(const Event& event) override;
    bool IsEmpty() const override;
    Event PeekNext() const override;
    Event RemoveNext() override;
    void Remove(const Event& event) override;

  private:
    friend class DirectSimulator;

    struct Entry
    {
        EventKey key;
        void* target;
        void (*end)(void* target, bool happens); //!< null unless a DirectSimulator has added it

        bool operator>(const Entry& other) const;
    };

    void Add(const Entry& entry);
    void AddToHeap(const Entry& entry);
    void GrowRow();
    Entry TakeNext();
    bool IsNextInRow() const;
    Entry& At(std::size_t place); //!< in the row; 0 is the earliest

    std::vector<Entry> m_row;  //!< a ring whose size is a power of two
    std::size_t m_first{0};    //!< where the row begins in the ring
    std::size_t m_length{0};   //!< of the row
    std::vector<Entry> m_heap; //!< the earliest is the first
    uint32_t m_count{0};       //!< of events so far
};

} // namespace iotledger
} // namespace ns3

#endif /* SIMULATED_CLOCK_H */
