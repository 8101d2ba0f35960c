/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TELEMETRY_WORKLOAD_H
#define TELEMETRY_WORKLOAD_H

#include "load-clients.h"
#include "workload.h"

#include <vector>

namespace mqttload
{

/**
 * @brief Publishers take turns in a closed loop, so that a fixed number of messages is in flight.
 *
 * If there are as many subscribers as publishers, each has its own publisher. Otherwise each
 * receives every message. A completion is a delivery.
 */
class TelemetryWorkload : public Workload
{
  public:
    struct Settings
    {
        std::size_t publishers;
        std::size_t subscribers;
        std::size_t payload; //!< [B]
        std::size_t window;  //!< messages in flight, of all publishers together
        double duration;     //!< [s]
    };

    TelemetryWorkload(LoadClients& clients, Settings settings);

    std::size_t GetClientCount() const override;
    void Subscribe() override;
    void WarmUp() override;
    Completions Run() override;

  private:
    struct Message
    {
        double published;    //!< [s]
        std::size_t missing; //!< deliveries
    };

    Completions RunFor(double duration); //!< @param duration [s]
    void Publish(std::size_t count);     //!< unless the time is over
    void HandleDelivery(std::size_t subscriber, uint32_t number);
    bool IsPaired() const;

    LoadClients& m_clients;
    Settings m_settings;
    std::size_t m_pingBatch; //!< deliveries that one ping confirms
    double m_end{0};         //!< [s]
    std::vector<Message> m_messages;
    std::size_t m_delivered{0}; //!< messages that all their subscribers have
    Completions m_completions;
};

} // namespace mqttload

#endif /* TELEMETRY_WORKLOAD_H */
