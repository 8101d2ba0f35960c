/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @defgroup iot-ledger IoT ledger
 *
 * Secured IoT messaging: MQTT brokers and devices that verify each other's public keys before they
 * talk, and a consortium ledger that works as Hyperledger Fabric does. All classes are in the
 * namespace ns3::iotledger; `#include "ns3/iot-ledger-module.h"` brings them.
 *
 * Where to begin, by what is simulated:
 * - MQTT: ns3::iotledger::MqttBrokerHelper, ns3::iotledger::MqttPublisherHelper and
 *   ns3::iotledger::MqttSubscriberHelper, on any nodes with an Internet stack
 *   (examples/first-mqtt.cc).
 * - Key verification: ns3::iotledger::KeyVerificationHelper; a strategy of one's own derives from
 *   ns3::iotledger::VerificationStrategy (examples/own-verification.cc).
 * - A ledger: ns3::iotledger::FabricHelper and ns3::iotledger::FabricClientHelper; a chaincode of
 *   one's own derives from ns3::iotledger::ContractChaincode (examples/own-chaincode.cc).
 * - What computing takes: ns3::iotledger::HostProfileHelper.
 * - Result tables: ns3::iotledger::IotLedgerResultsHelper.
 * - A scenario file, by `./ns3 run "iot-ledger-run scenario.yaml"` or
 *   ns3::iotledger::RunScenario(). `iot-ledger report FOLDER` then writes the report.
 *
 * The manual is in the module's folder doc/, from README.rst on.
 */
