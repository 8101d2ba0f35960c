/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_ATTACKS_H
#define KEY_ATTACKS_H

#include "ns3/data-flood.h"
#include "ns3/key-fault-spec.h"
#include "ns3/key-network.h"
#include "ns3/key-operation-tracker.h"
#include "ns3/made-up-device.h"
#include "ns3/message-replayer.h"
#include "ns3/replay-audit.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Runs the attacks on MTP and SSCP that come from nodes of their own.
 *
 * Each attacker is one client of the broker, or many, and knows only what the network brings it.
 * The nodes that it attacks decide the outcome: a row of operations.csv and an event say "accepted"
 * or "refused". An attacker that is refused does not connect again.
 */
class KeyAttacks
{
  public:
    /// @param network is built, with a node for each attacker
    /// @param operations gets the outcomes
    KeyAttacks(KeyNetwork& network, KeyOperationTracker& operations);
    ~KeyAttacks();

    /// Schedules those of @p faults that have an attacker's node. Call it before anybody connects.
    void Schedule(const std::vector<Fault>& faults);

    /// Records the outcome of the floods that last until the end of the run. Call it then.
    void Finish();

  private:
    /// An attacker, its programs and what it has achieved.
    struct Attacker
    {
        Fault fault;
        const KeyNetwork::Environment* environment{nullptr};
        std::vector<Ptr<MqttClient>> clients;
        std::string alert; //!< the last one from the broker's TLS; empty: none

        Ptr<MessageReplayer> replayer; //!< for the fault replay

        uint32_t firstDevice{0}; //!< number of the first device that it makes up
        std::vector<Ptr<MadeUpDevice>> madeUp;

        bool isFlooding{false};
        Ptr<DataFlood> flood; //!< of data; null: it floods with connections
        EventId next;         //!< connection of a flood
        uint32_t taken{0};    //!< messages or connections
        uint32_t refused{0};  //!< connections
    };

    using ReceivedCallback = std::function<void(const MqttPublish& publish)>;

    void Watch();
    void Begin(Attacker& attacker);
    void BeginReplay(Attacker& attacker);
    void MakeUpDevices(Attacker& attacker);
    void FloodWithData(Attacker& attacker);
    void FloodWithConnections(Attacker& attacker);
    void End(Attacker& attacker);
    void FinishFlood(Attacker& attacker); //!< records the outcome of a flood, once

    /// Connects the attacker to the broker. @param admitted called when the broker lets it in
    Ptr<MqttClient> Connect(Attacker& attacker,
                            const std::string& clientId,
                            std::function<void()> admitted,
                            ReceivedCallback received = nullptr);
    void HandleClosed(Attacker& attacker, const std::string& clientId, bool wasAdmitted);
    void HandleBrokerReceived(const std::string& clientId, const MqttPublish&, uint32_t, Time);
    void HandleRegistered(uint32_t device, uint32_t receivers);
    void RecordOutcome(const Attacker& attacker, bool isAccepted, const std::string& detail);

    KeyNetwork& m_network;
    KeyOperationTracker& m_operations;
    ReplayAudit m_audit;
    std::deque<Attacker> m_attackers; //!< callbacks point into it: a deque leaves them in place
};

} // namespace iotledger
} // namespace ns3

#endif /* MTP_ATTACKS_H */
