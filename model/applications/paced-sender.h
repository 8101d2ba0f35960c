/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PACED_SENDER_H
#define PACED_SENDER_H

#include "ns3/alarm.h"
#include "ns3/arrival-schedule.h"
#include "ns3/random-variable-stream.h"

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief When an application sends: the attributes Interval, RandomInterval, Arrivals, Jitter and
 * MaxCount.
 *
 * The application derives from this class. An ArrivalSchedule draws the times, as in a scenario. So
 * a periodic sender begins at a random time within its first Interval. Interval, Arrivals and
 * Jitter are other names for the attributes of that schedule.
 */
class PacedSender
{
  public:
    /// Adds the attributes to the TypeId of a derived class. @return @p tid
    static TypeId AddPacing(TypeId tid);

    virtual ~PacedSender() = default;

    /// @return the schedule, which also has the attributes of bursts and takes recorded times.
    Ptr<ArrivalSchedule> GetSchedule() const;

    bool HasBegun() const; //!< @return whether it became ready to send before its stop time

  protected:
    int64_t AssignPacingStreams(int64_t stream); //!< @return how many it took

    /// Calls @p send at each time of the schedule, counted from now. Its argument counts from 0.
    /// Only the first call of this method has an effect, and none has after StopSending.
    void StartSending(std::function<void(uint32_t number)> send);

    void StopSending();

  private:
    void SetInterval(Time interval);
    Time GetInterval() const;
    void SetArrivals(std::string arrivals);
    std::string GetArrivals() const;
    void SetArrivalJitter(Time jitter);
    Time GetArrivalJitter() const;
    void PlanNext();

    bool m_isManual{false};                     //!< Interval is 0
    Ptr<RandomVariableStream> m_randomInterval; //!< [s] null: the schedule decides
    uint32_t m_maxCount{0};                     //!< 0: no limit
    Ptr<ArrivalSchedule> m_schedule{CreateObject<ArrivalSchedule>()};
    std::function<void(uint32_t number)> m_send;
    bool m_mayStart{true};
    bool m_isSending{false}; //!< between StartSending and StopSending
    Time m_begin;
    Time m_lastDue;      //!< the schedule's last time, from m_begin
    uint32_t m_count{0}; //!< of calls so far
    Alarm m_next;
};

} // namespace iotledger
} // namespace ns3

#endif /* PACED_SENDER_H */
