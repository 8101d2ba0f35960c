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
 * @brief The CPU time that a broker's work takes, with the values of an MqttBrokerProfile.
 *
 *     reading a packet of b bytes     read + b × readByte, and above 64 KB also b × largeByte
 *     writing one                     write + b × writeByte
 *     the k-th recipient of a message (k − 1) × recipient, unless the client has MQTT 5
 *     with TLS, each packet           also tlsRecord for each 16 KB begun, and b × tlsByte
 *
 * Reading a packet includes writing the acknowledgment that it asks for.
 *
 * Source: mosquitto 2.0.11. It reads and writes each packet by itself (lib/packet_mosq.c), and
 * compares a recipient's client identifier with all earlier ones of the message (src/database.c,
 * db__message_insert). doc/broker-profile.rst compares the formula with measurements.
 * Left out: the time to wake an idle broker.
 */
struct MqttCostModel
{
    using OfBytes = std::function<Time(uint64_t bytes)>;

    Time packet;        //!< of reading any packet except PUBACK and PUBCOMP
    Time delivery;      //!< of writing a PUBLISH
    Time connect;       //!< of CONNECT, in addition
    Time subscribe;     //!< of SUBSCRIBE and UNSUBSCRIBE, in addition
    OfBytes readBytes;  //!< what the host adds to a read; null: nothing
    OfBytes writeBytes; //!< the same for a write
    std::shared_ptr<const MqttBrokerProfile> profile; //!< replaces all these, if not null
    /// Returns what checking the password in a CONNECT takes, also with a profile; null: nothing.
    std::function<Time(const SharedBytes& connect)> password{};
    /// Returns the part of a record's cost that the TLS transport charges. Null: there is no TLS.
    OfBytes cipher{};
    Time accept{}; //!< the part of a connection's cost that a ListenBacklog charges
    /// The default profile with the four times above, which GetProfile reads when it is null.
    mutable std::shared_ptr<const MqttBrokerProfile> adjustedDefault{};

    const MqttBrokerProfile& GetProfile() const; //!< @return the values in use

    Time OfPacket(const SharedBytes& bytes) const; //!< of reading a packet
    Time OfDelivery(const MqttPublish& publish, uint64_t bytes) const;
    Time OfComparisons(uint64_t count) const; //!< of recipients with earlier ones

  private:
    double OfTls(uint64_t bytes) const; //!< [ns] of a packet, without the transport's part
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_COST_MODEL_H */
