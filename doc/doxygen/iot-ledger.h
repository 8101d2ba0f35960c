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
 * - MQTT: ns3::iotledger::MqttBroker, ns3::iotledger::MqttClient and ns3::iotledger::MqttBridge,
 * over ns3::iotledger::TcpTransport or ns3::iotledger::TlsTransport, on any nodes with an Internet
 * stack (examples/mqtt-over-radio.cc).
 * - Key verification: ns3::iotledger::KeyNetwork and ns3::iotledger::KeyExperiment; a strategy of
 *   one's own derives from ns3::iotledger::VerificationStrategy (examples/own-verification.cc).
 * - A ledger: ns3::iotledger::FabricNetwork; a chaincode of one's own derives from
 *   ns3::iotledger::ContractChaincode (examples/own-chaincode.cc).
 * - What computing takes: ns3::iotledger::HostHelper gives nodes a processor and a
 *   ns3::iotledger::CryptoProfile.
 * - A scenario file, by `./ns3 run "iot-ledger-run scenario.yaml"` or
 *   ns3::iotledger::RunScenario(). `iot-ledger report FOLDER` then writes the report.
 *
 * The manual is in the module's folder doc/, from README.rst on.
 */
