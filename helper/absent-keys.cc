/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/near-names.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

std::string
ExplainAbsentKey(const std::string& section, const std::string& word)
{
    struct Absent
    {
        std::vector<std::string> sections;
        std::vector<std::string> words; //!< as SimplifyName has them
        const char* hint;
    };

    static const std::vector<std::string> links{"network.link", "network.links[]", "network.trunk"};
    constexpr const char* ROUND_RATE =
        "the send rate is in the rateControl of a round, as in workload.rounds: [{ ..., "
        "rateControl: { type: fixed-rate, opts: { tps: 50 } } }]";
    constexpr const char* MOBILITY =
        "moving nodes are not simulated in scenarios; the ns-3 helpers install the models on your "
        "own nodes, with any mobility model, see doc/ns-3.rst";
    static const std::vector<Absent> all{
        {{"", "fabric"},
         {"consensus", "consensustype", "orderertype", "bft", "raft"},
         "did you mean 'fabric.OrdererType'?"},
        {{"fabric", "fabric.SmartBFT"},
         {"leaderrotation", "decisionsperleader"},
         "leader rotation is not simulated; Fabric 3.1 does not allow it either"},
        {{"fabric", "fabric.SmartBFT", "fabric.EtcdRaft"},
         {"consentermapping", "consenters"},
         "fabric.orderers gives the number of consenters"},
        {{"", "fabric"},
         {"statedatabase", "statedb", "database", "couchdb"},
         "did you mean 'fabric.stateDatabase'?"},
        {{"", "fabric"},
         {"privatedata", "pvtdata", "collections", "collectionsconfig"},
         "did you mean 'fabric.collections' or 'fabric.gossip.pvtData'?"},
        {{"", "traffic"},
         {"sensors", "sensor"},
         "sensors are traffic.publishers, or devices if they run your own program"},
        {{""}, {"ledger", "blockchain", "hyperledger"}, "did you mean 'fabric'?"},
        {{""}, {"repeat", "repeats", "runs"}, "did you mean 'sweep.repetitions'?"},
        {{"", "network"},
         {"cell", "cells", "wifi", "wlan"},
         "Wi-Fi cells are in the section 'wifi'"},
        {{"network.transport"}, // a value of this key
         {"websocket", "websockets", "ws", "wss"},
         "for MQTT over WebSocket, set mqtt.webSocket: true, with the transport tcp (ws) or tls "
         "(wss)"},
        {{"network.transport"}, // values of this key
         {"udp", "dtls", "quic", "coap", "mqttsn"},
         "MQTT and the ledger are simulated only over TCP; for a protocol of your own over UDP, "
         "use the section 'authentication' with transport: udp, see doc/authentication.rst"},
        {{"", "network", "wifi.*", "wifi.*.positions[]"},
         {"mobility", "mobilitymodel", "velocity", "waypoints", "moving"},
         MOBILITY},
        {{"wifi.*", "wifi.*.positions[]"}, {"speed"}, MOBILITY},
        {{"network.tls"},
         {"psk", "presharedkey", "pskidentity", "pskfile"},
         "TLS with an external pre-shared key is not simulated; network.tls.resumption: true "
         "resumes sessions without certificates, and the section 'authentication' takes the steps "
         "of any handshake, see doc/authentication.rst"},
        {{"network.link.profile"}, // values of this key
         {"lora", "lorawan"},
         "the LoRa radio carries no TCP and is not simulated; lorawan-backhaul is the link from a "
         "LoRaWAN gateway to its server"},
        {{"network.link.profile"}, {"zigbee", "thread", "6lowpan"}, "did you mean '802.15.4'?"},
        {{"network.link.profile"}, {"catm", "catm1", "ltecatm1", "emtc"}, "did you mean 'lte-m'?"},
        {{""}, {"telemetry"}, "did you mean 'traffic'?"},
        {{""}, {"broker"}, "its settings are in 'mqtt', and its machine is 'hosts.broker'"},
        {links, {"latency"}, "did you mean 'delay'?"},
        {links, {"bandwidth", "datarate", "speed"}, "did you mean 'rate'?"},
        {{"traffic.publishers[]", "platform.applications[]"},
         {"period", "every"},
         "did you mean 'interval'?"},
        {{"workload.rounds[]", "workload.rounds[].rateControl"},
         {"tps", "rate"},
         "a round's rate is written as rateControl: { type: fixed-rate, opts: { tps: 50 } }"},
        {{"", "fabric", "workload"},
         {"tps", "sendrate", "targettps", "transactionspersecond"},
         ROUND_RATE},
        {{"fabric", "workload"}, {"rate", "load"}, ROUND_RATE},
        {{"fabric", "workload"},
         {"duration", "length", "time"},
         "the load's duration is the txDuration of a round, as in workload.rounds: [{ label: a, "
         "operation: CreateAsset, txDuration: 10s, rateControl: ... }]"},
        {{"fabric", "workload", "workload.rounds[]"},
         {"transactions", "count", "number"},
         "did you mean 'workload.rounds[].txNumber'?"},
        {{"", "keyVerification", "keyVerification.verification"},
         {"strategy", "verificationstrategy"},
         "did you mean 'keyVerification.verification.type'?"},
        {{"traffic", "traffic.publishers[]"},
         {"rate", "tps", "frequency", "messagespersecond"},
         "each publisher sends one message per traffic.publishers[].interval"},
        {{"platform", "platform.applications[]"},
         {"rate", "tps", "frequency"},
         "each application sends one request per platform.applications[].interval"},
        {{"keyVerification"}, {"tps"}, "did you mean 'rate'?"},
        {{"faults[]"}, {"for", "end"}, "a fault lasts from 'at' to 'until', or for its 'duration'"},
        {{"", "mqtt", "traffic", "traffic.publishers[]", "traffic.subscribers[]", "devices.*"},
         {"cleansession", "cleanstart", "persistentsession"},
         "clients in traffic use a persistent session at QoS 1 and 2; for device programs, set "
         "devices.NAME.lastingSession"},
    };
    for (const auto& absent : all)
    {
        if (std::ranges::contains(absent.sections, section) &&
            std::ranges::contains(absent.words, SimplifyName(word)))
        {
            return absent.hint;
        }
    }
    return "";
}

} // namespace iotledger
} // namespace ns3
