/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_EXPERIMENT_H
#define KEY_EXPERIMENT_H

#include "ns3/abort.h"
#include "ns3/alarm.h"
#include "ns3/crypto.h"
#include "ns3/key-network.h"
#include "ns3/key-operation-tracker.h"
#include "ns3/object.h"
#include "ns3/progress-watchdog.h"
#include "ns3/random-variable-stream.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What the devices of an experiment do, by protocol, once they have joined and registered.
 *
 * KeyExperiment owns one and calls its methods. A DoneCallback is called once, at once or later.
 */
class ExperimentCourse
{
  public:
    using DoneCallback = std::function<void()>;

    virtual ~ExperimentCourse() = default;

    /// Pins the random streams. @return how many were taken.
    virtual int64_t AssignStreams(int64_t stream) = 0;

    /// Does what comes before the rounds.
    virtual void Prepare(DoneCallback done) = 0;

    /// Has a device send @p payload in round @p round, counted from 0.
    virtual void StartRound(uint32_t round, const SharedBytes& payload, DoneCallback done) = 0;

    /// Has device @p sender offer @p payload to its MtpSender, for a recipient that is drawn now.
    virtual void Offer(uint32_t /* sender */, const SharedBytes& /* payload */)
    {
        NS_ABORT_MSG("ExperimentCourse: this course has only rounds");
    }

    /// Called for every operation that has ended, except for the registrations of devices.
    virtual void HandleEnded(const KeyOperation& operation) = 0;

    /// Called when @p device has tried to decrypt data. @return whether the round has progressed.
    virtual bool HandleTried(uint32_t device, uint32_t sender, uint32_t operation) = 0;

    /// Called when nothing has happened for long and no operation is under way: goes on without
    /// what is missing.
    virtual void HandleStalled() = 0;
};

/**
 * @ingroup iot-ledger
 * @brief A run of key verification: devices join and register, then verify and send in rounds.
 *
 * Devices connect within StartSpread. Then they register, as Registration says: "together", each as
 * soon as it has joined; "sequential", one after another, once all have joined; "provisioned", not
 * at all, all keys being in place from the start. Then come the rounds, one after another; the
 * ExperimentCourse knows what the protocol does in them and before them. The run stops after the
 * last round. With a Duration, there is a single round, in which the course sends a load.
 *
 * After OperationTimeout without progress, the run goes on without what is missing. Progress is
 * what happens only once: a device joins for the first time, an operation ends, a round begins, a
 * device tries to decrypt its data. So every run ends.
 */
class KeyExperiment : public Object
{
  public:
    /// @return ns3::iotledger::MtpExperiment, by which programs set its attributes
    static TypeId GetTypeId();

    /// @return the settings of the network that the attributes describe.
    KeyNetwork::Settings GetNetworkSettings() const;

    /// Sets what is done in the rounds and before them. Call it before the following methods.
    void SetCourse(std::unique_ptr<ExperimentCourse> course);

    /// Pins the random streams, the course's too. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /**
     * Takes charge of devices and schedules their start.
     * @param devices device1 first; those beyond the number Devices only join and register
     * @param tracker watches them and tells when their operations end; it outlives the run
     */
    void Install(std::vector<Ptr<MtpDevice>> devices,
                 Ptr<MtpRegistry> registry,
                 KeyOperationTracker& tracker);

    /// Sets what is done between the course's preparation and the rounds. Its argument is to be
    /// called when it is done.
    void SetPreparation(std::function<void(std::function<void()> done)> preparation);

    /// Sets what the rounds wait for after all preparation, without a timeout. Its argument is to
    /// be called when they may begin.
    void SetStartCondition(std::function<void(std::function<void()> start)> await);

    /// Ends every operation under way, also of devices that only joined, and the experiment with
    /// them.
    void Finish();

    /// Sets what is called after OperationTimeout without progress, before operations are ended.
    void SetStalledCallback(std::function<void()> callback);

    /// Sets what is called whenever OperationTimeout starts again.
    void SetProgressCallback(std::function<void()> callback);

    /// @return in words, what the run waits for now; empty: nothing
    std::string GetAwaited() const;

    /// @param finished called when the last round has ended, in place of stopping the run
    void SetPhaseCallbacks(std::function<void()> roundsBegin, std::function<void()> finished);

  protected:
    void DoDispose() override;

  private:
    enum class Phase
    {
        JOINING, //!< and registering
        PREPARING,
        ROUNDS,
        FINISHED,
    };

    void HandleJoined(uint32_t device);
    void HandleEnded(const KeyOperation& operation);
    void HandleRegistered();
    void HandleStalled();
    void Provision();
    void Prepare();
    void AwaitStart();
    void StartRounds();
    void StartRound();

    uint32_t m_count;
    uint64_t m_payload; //!< [B]
    uint32_t m_rounds;
    Time m_verificationTimeout;
    Time m_operationTimeout;
    Time m_freshness;
    Time m_startSpread;
    std::string m_registration;
    std::string m_dataSendEnds;
    std::string m_keyType;
    uint32_t m_rsaBits;
    std::string m_aes;
    uint8_t m_qos;

    std::unique_ptr<ExperimentCourse> m_course;
    Ptr<UniformRandomVariable> m_startDraw;
    std::vector<Ptr<MtpDevice>> m_devices;
    Ptr<MtpRegistry> m_registry;
    KeyOperationTracker* m_tracker{nullptr};
    std::function<void(std::function<void()>)> m_preparation;
    std::function<void()> m_stalled;
    std::function<void()> m_roundsBegin;
    std::function<void()> m_finished;
    ProgressWatchdog m_watchdog;
    Phase m_phase{Phase::JOINING};
    std::vector<bool> m_isAbsent; //!< has not joined and is waited for; device1 first
    std::size_t m_absent{0};      //!< how many are
    uint32_t m_registered{0};
    uint64_t m_ended{0}; //!< operations that the run waited for
    uint32_t m_round{0}; //!< rounds started
    Time m_duration;     //!< of the load; zero: there is none
    Alarm m_loadEnd;     //!< starts the watchdog again
    std::function<void(std::function<void()>)> m_awaitStart; //!< may be null
};

} // namespace iotledger
} // namespace ns3

#endif /* MTP_EXPERIMENT_H */
