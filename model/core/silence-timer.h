/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SILENCE_TIMER_H
#define SILENCE_TIMER_H

#include "ns3/alarm.h"
#include "ns3/nstime.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Calls back when nothing has happened for some time.
 *
 * Activity does not restart the timer. When it runs out, it asks when the last activity was and
 * waits for the rest of the limit, so it costs at most one event per limit. A program that looks
 * only now and then notices the silence when it looks next.
 */
class SilenceTimer
{
  public:
    using LastActivity = std::function<Time()>; //!< when something last happened
    using ExpiredCallback = std::function<void()>;

    /// When somebody looks: at @p first, and again after each @p interval; 0: always.
    struct Looks
    {
        Time first;
        Time interval;
    };

    /**
     * Starts the timer. Call this while the simulation runs.
     * @param limit the longest idle time, greater than 0
     * @param last asked when the timer runs out
     * @param expired called after @p limit without activity, and again after each more; may Stop()
     * @param looks by default the silence is noticed at once
     */
    void Start(Time limit, LastActivity last, ExpiredCallback expired, Looks looks = {});

    void Stop();

  private:
    void Arm(Time delay);
    void RunOut();

    Alarm m_alarm;
    Time m_limit;
    Looks m_looks;
    LastActivity m_last;
    ExpiredCallback m_expired;
};

} // namespace iotledger
} // namespace ns3

#endif /* SILENCE_TIMER_H */
