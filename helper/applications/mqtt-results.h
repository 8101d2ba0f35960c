/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_RESULTS_H
#define MQTT_RESULTS_H

#include "ns3/broker-events.h"
#include "ns3/delivery-observer.h"
#include "ns3/mqtt-client.h"
#include "ns3/program-results.h"

#include <list>
#include <string>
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

    /// @param client the application itself, or that of a bridge @param section as in nodes.csv
    void AddClient(const Ptr<Installation>& installation,
                   Ptr<MqttClient> client,
                   const std::string& section);

    void Start() override;
    void AddTo(ProgramResults::Flows& flows, Time lostBefore) override;
    uint64_t Finish(Time lostBefore) override;
    void Write(const std::string& folder) const override;

  private:
    ProgramResults& m_results;
    Ptr<DeliveryObserver> m_observer{DeliveryObserver::Get()};
    std::list<BrokerEvents> m_events;
    std::vector<Ptr<MqttClient>> m_clients;
    uint32_t m_publishers{0};                          //!< how many of them are MqttPublishers
    std::vector<DeliveryObserver::Outcome> m_outcomes; //!< when the recording ended
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_RESULTS_H */
