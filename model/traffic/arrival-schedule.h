/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ARRIVAL_SCHEDULE_H
#define ARRIVAL_SCHEDULE_H

#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Says when a device publishes, or an application asks: it returns the times of the
 * messages, one after another.
 *
 * The attribute Arrivals names the rule, the other ones say how often messages come:
 * - periodic: every Interval, from a random time within the first one on; each message is late by
 *   up to Jitter, and the delays do not add up;
 * - poisson: at random, Interval apart in the mean (exponentially distributed gaps);
 * - bursts: every Interval during bursts of mean length BurstLength, with pauses of mean length
 *   Pause between them (both exponentially distributed). The schedule starts in its long-run state:
 *   within a burst with the probability BurstLength / (BurstLength + Pause);
 * - recorded: at the times that SetTimes gives.
 *
 * The schedule only draws the times; its caller sends.
 *
 *     auto schedule = CreateObject<ArrivalSchedule>();
 *     schedule->SetAttribute("Interval", TimeValue(Seconds(10)));
 *     const Time first = schedule->Next();
 */
class ArrivalSchedule : public Object
{
  public:
    static constexpr int64_t STREAMS = 1; //!< that AssignStreams takes

    static TypeId GetTypeId();

    ArrivalSchedule();

    void SetTimes(std::vector<Time> times); //!< of messages, in order; for `recorded`

    /// Has @p next say the times, whatever the attributes are. It does what Next does.
    void SetSource(std::function<Time()> next);

    /// @return [1/s] the long-run rate of `bursts` with these values of the attributes.
    static double GetBurstRate(Time interval, Time burstLength, Time pause);

    /// Pins the random stream. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /// @return when the next message is due, counted from the start; Time::Max() if none is left.
    Time Next();

    /// The time of a burst's first message, or the gap before a message.
    typedef void (*TimeTracedCallback)(Time time);

  private:
    Time NextFromSource();
    Time NextPeriodic();
    Time NextInBurst();
    Time Draw(Time mean); //!< @return exponentially distributed

    std::string m_arrivals;
    Time m_interval;
    Time m_jitter;
    Time m_burstLength;
    Time m_pause;
    std::vector<Time> m_times;
    std::function<Time()> m_source; //!< null: Arrivals holds
    Ptr<UniformRandomVariable> m_random;
    uint64_t m_count{0}; //!< of messages so far
    Time m_next;         //!< of the last message; periodic: without its jitter
    Time m_burstEnd;
    TraceSource<Time> m_burstDrawn;
    TraceSource<Time> m_gapGiven;
};

} // namespace iotledger
} // namespace ns3

#endif /* ARRIVAL_SCHEDULE_H */
