/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ALARM_H
#define ALARM_H

#include "ns3/direct-simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief One task that can be called off, in a third of an EventId's memory.
 *
 * Setting the alarm again calls off the earlier task, and so does destroying the alarm. So the task
 * may point to the alarm's owner. For the same reason an alarm cannot be copied or moved.
 */
class Alarm
{
  public:
    Alarm() = default;
    Alarm(const Alarm&) = delete;
    Alarm& operator=(const Alarm&) = delete;

    ~Alarm()
    {
        Cancel();
    }

    template <typename Task>
    void Set(const Time& delay, Task task)
    {
        Cancel();
        m_owner = &ScheduleTask(delay, Ringing<Task>(std::move(task))).alarm;
        *m_owner = this;
    }

    void Cancel()
    {
        if (m_owner)
        {
            *std::exchange(m_owner, nullptr) = nullptr;
        }
    }

    /// @return whether a task waits. One that is running does not.
    bool IsSet() const
    {
        return m_owner != nullptr;
    }

  private:
    template <typename Task>
    struct Ringing
    {
        explicit Ringing(Task&& own)
            : task(std::move(own))
        {
        }

        Ringing(Ringing&&) noexcept = default; //!< before it has an alarm

        ~Ringing()
        {
            if (alarm)
            {
                alarm->Cancel();
            }
        }

        void operator()()
        {
            if (alarm)
            {
                alarm->Cancel();
                task();
            }
        }

        Alarm* alarm{nullptr}; //!< null: it is called off
        Task task;
    };

    Alarm** m_owner{nullptr}; //!< where the waiting task points to this alarm
};

} // namespace iotledger
} // namespace ns3

#endif /* ALARM_H */
