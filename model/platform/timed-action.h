/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TIMED_ACTION_H
#define TIMED_ACTION_H

#include "ns3/crashable.h"
#include "ns3/executor.h"
#include "ns3/lifeline.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"
#include "ns3/service-provider.h"

#include <cstdint>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Does what a service is asked for, as far as a simulation can: it takes the time that this
 * takes, and answers with as many bytes.
 *
 * ComputeTime is work for the device's processor, such as inference by a neural network; requests
 * share the cores. ActTime passes whatever else the device does, such as the turning of a lock.
 * Each request has times of its own, log-normally distributed.
 *
 *     auto action = CreateObject<TimedAction>();
 *     action->SetAttribute("ActTime", TimeValue(MilliSeconds(50)));
 *     provider->Offer("light", action->MakeHandler(process));
 */
class TimedAction : public Object, public Crashable
{
  public:
    static TypeId GetTypeId();

    TimedAction();

    /// @param processor does the computing
    ServiceProvider::Handler MakeHandler(Ptr<Executor> processor);

    /// Loses the requests that it acts on: it never answers them.
    void Crash() override;
    void Restart() override; //!< does nothing: its handlers take requests at any time

    /// Pins the random stream. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

  private:
    Time Draw(Time mean) const;

    Time m_computeTime;
    Time m_actTime;
    double m_variation;
    uint32_t m_answerBytes;
    Ptr<NormalRandomVariable> m_random;
    std::optional<Lifeline> m_life{std::in_place}; //!< a crash replaces it
};

} // namespace iotledger
} // namespace ns3

#endif /* TIMED_ACTION_H */
