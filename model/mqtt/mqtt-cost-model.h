/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_COST_MODEL_H
#define MQTT_COST_MODEL_H

#include "ns3/mqtt-broker-profile.h"
#include "ns3/mqtt-packet.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The CPU time that a broker's work takes, as set by attributes or as measured.
 *
 * The cost of reading a packet includes its answer. The cost of a delivery includes the PUBACK or
 * PUBCOMP that ends it.
 *
 * What sockets take is added to a cost that a user sets. The published costs have it in them: a
 * machine changes them only if its sockets alone take longer.
 */
struct MqttCostModel
{
    using OfBytes = std::function<Time(uint64_t bytes)>;

    // Mosquitto 2.0.15 on an AWS c5.4xlarge, QoS 1, 16 B payload (EMQX, "Open MQTT Benchmarking
    // Comparison: MQTT Brokers in 2023"): it is full at 81,000 deliveries a second in a fan-out,
    // and at 37,000 messages a second from point to point, of one packet read and one delivery
    // each.
    static constexpr int64_t PUBLISHED_DELIVERY = 12'346;                    //!< [ns]
    static constexpr int64_t PUBLISHED_PACKET = 27'027 - PUBLISHED_DELIVERY; //!< [ns]

    // Each byte of a packet adds to the published costs. Source: profiles/brokers/mosquitto.yaml,
    // cpu.busy, measured on mosquitto 2.0.11 with packets of 30 B to 16 KB.
    static constexpr double READ_BYTE = 0.6274;  //!< [ns]
    static constexpr double WRITE_BYTE = 0.5769; //!< [ns]
    /// [B] A packet of up to this size, as in the benchmark, has just the published cost.
    static constexpr uint64_t PUBLISHED_BYTES = 64;

    Time packet;        //!< of reading any packet except PUBACK and PUBCOMP
    Time delivery;      //!< of each PUBLISH sent
    Time connect;       //!< of CONNECT, in addition
    Time subscribe;     //!< of SUBSCRIBE and UNSUBSCRIBE, in addition
    OfBytes readBytes;  //!< null: nothing
    OfBytes writeBytes; //!< null: nothing
    std::shared_ptr<const MqttBrokerProfile> profile; //!< replaces all these, if not null
    /// Returns what checking the password in a CONNECT takes, also with a profile; null: nothing.
    std::function<Time(const SharedBytes& connect)> password{};

    Time OfPacket(const SharedBytes& bytes) const; //!< of reading a packet
    Time OfDelivery(const MqttPublish& publish, uint64_t bytes) const;

  private:
    Time OfConfiguredPacket(const SharedBytes& bytes) const;
    Time OfProfiledPacket(const SharedBytes& bytes) const;
    bool HasPublishedDelivery() const; //!< whether sockets are in the cost of a delivery
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_COST_MODEL_H */
