/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_ACCESS_H
#define MOSQUITTO_ACCESS_H

#include "ns3/mosquitto-config.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * Writes the keys that say who may connect, and which topics each client may use. Where a plug-in
 * or a missing file decides that, everything is allowed, and the option is not simulated.
 *
 * Source: mosquitto 2.0.11, src/security.c, src/security_default.c and src/handle_connect.c.
 */
void ImportMosquittoAccess(const MosquittoConfig& config, MosquittoImport& import);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_ACCESS_H
