/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_FAULTS_H
#define KEY_FAULTS_H

#include "ns3/answer-forger.h"
#include "ns3/eavesdropper.h"
#include "ns3/event-log.h"
#include "ns3/key-fault-spec.h"
#include "ns3/key-network.h"
#include "ns3/random-variable-stream.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class MissedEvents;

/**
 * @ingroup iot-ledger
 * @brief Makes the faults of a key verification happen: tampered copies of keys, compromised
 * devices and a compromised broker.
 *
 * One attacker with one key pair is behind them all; it eavesdrops on what comes to the broker.
 * Compromised devices are drawn from those that no fault names: the attacker needs honest ones to
 * deceive.
 */
class KeyFaults
{
  public:
    /// @param network whose devices and broker the faults happen to; its programs are installed
    /// @param events gets a row for each fault when it happens
    KeyFaults(KeyNetwork& network, EventLog& events);

    ~KeyFaults();

    /// Pins the random streams. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /// Starts the lies that a broker, compromised at time zero, tells when devices are provisioned.
    void Begin(const std::vector<Fault>& faults);

    /// Schedules all other faults. Call it after KeyExperiment::Install.
    void Schedule(const std::vector<Fault>& faults);

    void RecordMissed(MissedEvents& missed) const; //!< faults whose time has not come

    /// Replaces, at @p at, the copy that @p device has of @p target's key by "None".
    void ScheduleTamper(Time at, uint32_t device, uint32_t target);

  private:
    void ScheduleTamper(Time at, uint32_t device, const PublicKey& replacement);
    void ScheduleCompromise(Time at, const std::vector<uint32_t>& devices);
    void CompromiseBroker(const Fault& fault);
    std::vector<uint32_t> Draw(uint32_t count, std::vector<uint32_t> devices);
    const SharedBytes& GetAttackerKey();

    KeyNetwork& m_network;
    EventLog& m_events;
    std::vector<Fault> m_scheduled;
    Ptr<Crypto> m_crypto; //!< the attacker's
    Ptr<UniformRandomVariable> m_draw;
    Ptr<Eavesdropper> m_attacker; //!< null until a fault needs it
    Ptr<AnswerForger> m_forger;   //!< null until a fault needs it
};

} // namespace iotledger
} // namespace ns3

#endif /* MTP_FAULTS_H */
