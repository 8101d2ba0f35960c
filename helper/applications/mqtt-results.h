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
#include "ns3/mqtt-routes.h"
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
    explicit MqttResults(ProgramResults& results);

    void AddBroker(const Ptr<Installation>& installation);
    void AddBridge(const Ptr<Installation>& installation, const MqttRoutes::Bridge& bridge);

    /// @param client the application itself, or that of a bridge @param section as in nodes.csv
    void AddClient(const Ptr<Installation>& installation,
                   Ptr<MqttClient> client,
                   const std::string& section);

    void Start() override;
    void AddTo(ProgramResults::Flows& flows) const override;
    uint64_t Finish(Time lostBefore) override;
    void Write(const std::string& folder) const override;

  private:
    void WatchSubscriber(MqttSubscriber& subscriber);
    void WatchPublisher(Ptr<MqttPublisher> publisher);

    /// @return the id of a message, if it is of a recorded publisher: others may send any bytes.
    std::optional<TelemetryId> Identify(const MqttPublish& publish) const;

    void NoteUnsubscribed(const MqttPublish& publish);
    void NoteDropped(uint32_t publisher);

    ProgramResults& m_results;
    MqttRoutes m_routes;
    TelemetryRecorder m_recorder;
    MessageBalance m_balance;
    std::list<BrokerEvents> m_events;
    std::vector<Ptr<MqttPublisher>> m_publishers;
    std::vector<Ptr<MqttSubscriber>> m_subscribers;
    std::vector<std::set<std::string>> m_topics; //!< by publisher: its topic's names at any broker
    std::vector<std::set<uint32_t>> m_dropped;   //!< by publisher: messages that it did not send
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_RESULTS_H */
