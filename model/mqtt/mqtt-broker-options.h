/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_BROKER_OPTIONS_H
#define MQTT_BROKER_OPTIONS_H

#include "ns3/object.h"

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/// The values of the attributes of MqttBrokerOptions. @ingroup iot-ledger
struct MqttOptionValues
{
    uint64_t maxInflightBytes{0}; //!< [B]
    uint32_t messageSizeLimit{0}; //!< [B]
    uint32_t autosaveChanges{0};
    bool queueQos0Messages{false};
    bool upgradeOutgoingQos{false};
    bool allowDuplicateMessages{false};
    bool allowZeroLengthClientId{true};
    bool useUsernameAsClientId{false};
    bool checkRetainSource{true};
    bool perListenerSettings{false};
    std::string clientIdPrefix;
    std::string autoIdPrefix{"auto-"};
    std::string mountPoint;
};

/**
 * @ingroup iot-ledger
 * @brief The options of a mosquitto.conf that MqttBroker has no attribute of its own for.
 *
 * Source: mosquitto.conf(5) and src/conf.c of mosquitto 2.0.11, with their defaults.
 */
class MqttBrokerOptions : public Object, public MqttOptionValues
{
  public:
    static TypeId GetTypeId();
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_BROKER_OPTIONS_H
