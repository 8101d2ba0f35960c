/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_PART_H
#define MQTT_PART_H

#include "ns3/ptr.h"
#include "ns3/simulation-part.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class BrokerEvents;
class BrokerSettings;
class HandshakeRecorder;
class MessageBalance;
class MessageTracker;
class MqttAccounts;
class MqttBridge;
class MqttBrokerProfile;
class MqttClient;
class MqttNetwork;
class NodeOutages;
class SendingPeriod;
struct SharedNetwork;

/**
 * @ingroup iot-ledger
 * @brief The brokers that the scenario's `mqtt:` describes, for the parts whose nodes speak MQTT.
 *
 * Those parts place their clients by GetMqtt. The run does not wait for the brokers. The part
 * writes balance.csv and deliveries.csv.
 */
class MqttPart : public SimulationPart
{
  public:
    explicit MqttPart(SharedNetwork& network); //!< @param network must outlive this
    ~MqttPart() override;

    std::shared_ptr<MqttNetwork> GetMqtt() const;
    const MqttAccounts& GetAccounts() const;
    MessageBalance& GetBalance() const;
    const NodeOutages& GetOutages() const;

    /// @return what follows all messages, from Install on. Null if the broker is a real one, or if
    /// there is only telemetry at message level without faults or refusals: that has to be fastest
    /// and may run on several cores, and its payloads identify its messages.
    MessageTracker* GetTracker() const;

    /// @param section traffic, keyVerification or devices @return null if the scenario lacks it
    SendingPeriod* FindPeriod(const std::string& section) const;

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Finish() override;
    void Write(const std::string& folder) const override;
    void Describe(RunStatistics& statistics) const override;
    void Dispose() override;

  private:
    /// Gives a node's client its credentials.
    /// @param isToFirst whether it connects to the first broker, which may be a real one
    /// @param fallback as MqttAccounts::GetCredentials takes it
    void LogIn(MqttClient& client,
               const std::string& node,
               bool isToFirst,
               const std::string& fallback = "") const;

    void Watch(std::size_t number); //!< of the broker, from 0
    void SetUpBridges(std::size_t number); //!< of their broker, which is watched
    void AwaitBridge(MqttBridge& bridge);
    void RecordHandshakes();
    bool NeedsTracker() const;

    SharedNetwork& m_network;
    std::shared_ptr<MqttNetwork> m_mqtt;
    std::shared_ptr<const MqttBrokerProfile> m_profile;  //!< that of mqtt.profile
    std::vector<std::shared_ptr<BrokerEvents>> m_events; //!< of the brokers
    std::shared_ptr<HandshakeRecorder> m_handshakes;     //!< null: nobody asks for them
    std::shared_ptr<MessageBalance> m_balance;
    std::shared_ptr<NodeOutages> m_outages;
    std::shared_ptr<const BrokerSettings> m_settings;
    Ptr<MessageTracker> m_tracker;
    std::map<std::string, std::shared_ptr<SendingPeriod>> m_periods; //!< by section
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_PART_H */
