/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOAD_COURSE_H
#define LOAD_COURSE_H

#include "ns3/alarm.h"
#include "ns3/arrival-schedule.h"
#include "ns3/key-experiment.h"
#include "ns3/mtp-device.h"

#include <deque>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Key verification under load: each sender offers operations at the times of its schedule,
 * whether or not earlier ones have ended. Internal.
 *
 * The whole load is one round of the KeyExperiment. That round ends when the duration is over and
 * all operations have ended. The course of the protocol prepares it, and draws the recipients.
 */
class LoadCourse : public ExperimentCourse
{
  public:
    LoadCourse(std::unique_ptr<ExperimentCourse> protocol, Time duration);

    void AddSender(Ptr<MtpDevice> device, Ptr<ArrivalSchedule> schedule);

    int64_t AssignStreams(int64_t stream) override;
    void Prepare(DoneCallback done) override;
    void StartRound(uint32_t round, const SharedBytes& payload, DoneCallback done) override;
    void HandleEnded(const KeyOperation& operation) override;
    bool HandleTried(uint32_t device, uint32_t sender, uint32_t operation) override;
    void HandleStalled() override;

  private:
    struct Sender
    {
        Ptr<MtpDevice> device;
        Ptr<ArrivalSchedule> schedule;
        Alarm next{};
    };

    void PlanNext(Sender& sender);
    void EndIfIdle();

    std::unique_ptr<ExperimentCourse> m_protocol;
    Time m_duration;
    std::deque<Sender> m_senders;
    bool m_hasBegun{false};
    Time m_begin;
    SharedBytes m_payload;
    Alarm m_end;           //!< of the duration
    uint64_t m_pending{0}; //!< operations that were offered, and have not ended
    DoneCallback m_done;
};

} // namespace iotledger
} // namespace ns3

#endif /* LOAD_COURSE_H */
