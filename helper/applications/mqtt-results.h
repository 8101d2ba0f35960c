/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_RESULTS_H
#define MQTT_RESULTS_H

#include "ns3/broker-events.h"
#include "ns3/message-balance.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/mqtt-subscriber.h"
#include "ns3/program-results.h"
#include "ns3/telemetry-recorder.h"

#include <list>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Records the MQTT applications of helpers: telemetry.csv, balance.csv and their events.
 * Internal.
 */
class MqttResults : public ProgramResults::System
{
  public:
    /// A message that has not arrived after so long is lost [s]. Source: the default of
    /// MaxPerHopDelay in ns-3's FlowMonitor.
    static constexpr int64_t LOST_AFTER = 10;

    explicit MqttResults(ProgramResults& results);

    void AddBroker(Ptr<Installation> installation);

    /// @param client the application itself, or that of a bridge @param section as in nodes.csv
    void AddClient(Ptr<Installation> installation,
                   Ptr<MqttClient> client,
                   const std::string& section);

    void Start() override;
    void Finish() override;
    void Write(const std::string& folder) const override;

  private:
    void NoteUnsubscribed(const MqttPublish& publish);

    ProgramResults& m_results;
    TelemetryRecorder m_recorder;
    MessageBalance m_balance;
    std::list<BrokerEvents> m_events;
    std::vector<Ptr<MqttPublisher>> m_publishers;
    std::vector<Ptr<MqttSubscriber>> m_subscribers;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_RESULTS_H */
