/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_VERIFICATION_PART_H
#define KEY_VERIFICATION_PART_H

#include "ns3/key-attacks.h"
#include "ns3/key-experiment.h"
#include "ns3/key-faults.h"
#include "ns3/key-ledger.h"
#include "ns3/key-message-recorder.h"
#include "ns3/key-network.h"
#include "ns3/key-operation-recorder.h"
#include "ns3/object-factory.h"
#include "ns3/secured-endpoints.h"
#include "ns3/shared-network.h"
#include "ns3/simulation-part.h"
#include "ns3/sscp-network.h"
#include "ns3/verification-audit.h"

#include <map>
#include <memory>

namespace ns3
{
namespace iotledger
{

class MqttPart;
class SendingPeriod;

/**
 * @ingroup iot-ledger
 * @brief Devices that verify each other's keys by MTP or SSCP, as `keyVerification:` describes, and
 * the attacks on them.
 *
 * It writes operations.csv, and messages.csv if that is asked for.
 */
class KeyVerificationPart : public SimulationPart
{
  public:
    /// @param network must outlive this @param mqtt has the broker
    /// @param ledger that keys are verified by; null: by none
    KeyVerificationPart(SharedNetwork& network,
                        std::shared_ptr<MqttNetwork> mqtt,
                        KeyLedger* ledger);

    /// Has data that a sender drops entered in the balance of @p mqtt, which outlives this, and
    /// the rounds wait for its SendingPeriod.
    void SetBalance(const MqttPart& mqtt);

    /// @return what nodes of other parts speak the protocol by.
    SecuredEndpoints& GetEndpoints();

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Start(std::function<void()> ended) override;
    std::string GetAwaited() const override;
    void Visit(const Visitor& visitor) const override;
    void Finish() override;
    void Write(const std::string& folder) const override;
    void Dispose() override;

  private:
    Ptr<VerificationStrategy> MakeVerification();
    Ptr<VerificationStrategy> MakeVerification(const std::string& type);
    std::map<KeyOwner, uint32_t> FindTopics() const;
    void JudgeAttackers();
    void AssignStreams(int64_t stream);
    template <typename Device>
    std::vector<Device> TakeOwn(const std::vector<Device>& devices) const;
    std::unique_ptr<ExperimentCourse> MakeDeviceCourse();
    std::unique_ptr<ExperimentCourse> MakeTopicCourse();
    std::unique_ptr<ExperimentCourse> MakeLoadCourse(std::unique_ptr<ExperimentCourse> protocol);
    void BeginRounds();
    void MakeRecorders();
    void WatchOperations();
    void WatchMessages();

    SharedNetwork& m_network;
    Ptr<KeyExperiment> m_experiment;
    KeyLedger* m_ledger; //!< null: keys are on none
    KeyNetwork m_devices;
    SscpNetwork m_topics;                              //!< stays empty without topics
    std::map<std::string, ObjectFactory> m_strategies; //!< of verification, configured, by type
    SecuredEndpoints m_members;
    std::unique_ptr<KeyFaults> m_faults;
    std::unique_ptr<KeyOperationTracker> m_tracker;
    std::unique_ptr<KeyOperationRecorder> m_operations;
    std::unique_ptr<KeyAttacks> m_attacks;
    std::unique_ptr<VerificationAudit> m_audit;
    std::unique_ptr<KeyMessageRecorder> m_messages; //!< null: nobody asks for them
    const MqttPart* m_mqttPart{nullptr}; //!< null: drops enter no balance
    SendingPeriod* m_period{nullptr};    //!< null: the rounds wait for nothing else
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_VERIFICATION_PART_H */
