/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_BRIDGES_H
#define MOSQUITTO_BRIDGES_H

#include "ns3/mosquitto-config.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * Writes `mqtt.bridge` for one connection, or `mqtt.bridges` for several. The first address is the
 * main broker, and each further one is another remote broker.
 *
 * Source: mosquitto 2.0.11 to 2.1.2, src/conf.c, src/bridge.c and src/bridge_topic.c.
 */
void ImportMosquittoBridges(const MosquittoConfig& config, MosquittoImport& import);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_BRIDGES_H
