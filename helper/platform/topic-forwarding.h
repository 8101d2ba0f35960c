/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TOPIC_FORWARDING_H
#define TOPIC_FORWARDING_H

#include "ns3/gateway-readings.h"
#include "ns3/ledger-nodes.h"
#include "ns3/platform-clients.h"
#include "ns3/progress-watchdog.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class SendingPeriod;

/**
 * @ingroup iot-ledger
 * @brief The course of `platform.gateways.topics`: sensors begin when the gateways are ready, the
 * gateways call the rules' operations, and the ledger waits for the last reading.
 *
 * Left out: a failed transaction is not repeated, and hashing takes no time.
 */
class TopicForwarding
{
  public:
    /// The parts that readings pass through. Each may be null if no rule needs it.
    struct Path
    {
        const MqttPart* mqtt{nullptr};
        const SecuredEndpoints* endpoints{nullptr};
        AnchorRecorder* recorder{nullptr};
    };

    /// All references outlive this. @param draw for the arguments of operations
    /// @param changed called when GetAwaited or the work of the gateways has changed
    TopicForwarding(SharedNetwork& network,
                    LedgerPart& ledger,
                    PlatformClients& clients,
                    Path path,
                    Ptr<UniformRandomVariable> draw,
                    std::function<void()> changed);

    void Install(); //!< call it before AddGateway

    /// @param client by which it gets plain messages; may be null
    /// @return what to call when that client has subscribed
    std::function<void()> AddGateway(const std::string& name,
                                     PlatformGateway& program,
                                     Ptr<MqttClient> client);

    /// Has a gateway call the operation of a rule. @param rule outlives this
    void AddOperation(const std::string& gateway, PlatformGateway& program, const TopicRule& rule);

    /// Lets the sensors begin once the gateways have subscribed, or after `platform.patience`.
    void Open();

    uint64_t CountPending(const std::string& gateway) const; //!< @return its calls of operations

    /// @return whether a gateway's work is not awaited: it is frozen beyond the inactivity timeout.
    bool IsGivenUp(const std::string& gateway) const;

    std::string GetAwaited() const; //!< @return in words, what may yet reach a gateway

    void Finish(bool isOver); //!< @param isOver false: the run was cut short
    void LeaveInFlight();     //!< ends the gateways' transactions

  private:
    void Call(const std::string& gateway,
              const TopicRule& rule,
              const std::vector<PlatformGateway::Message>& messages,
              std::function<void()> done);
    void StartSensorsIfReady();
    bool HaveSensorsEnded() const;
    void HandleSensorsEnded();

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    PlatformClients& m_clients;
    Path m_path;
    Ptr<UniformRandomVariable> m_draw;
    std::function<void()> m_changed;
    std::optional<GatewayReadings> m_readings; //!< nothing: there is no rule, or the broker is real
    std::set<std::string> m_unsubscribed;      //!< gateways that the sensors wait for
    std::vector<SendingPeriod*> m_sensors;     //!< of the sections that may send readings
    std::vector<std::function<void()>> m_releases; //!< of their holds
    ProgressWatchdog m_watchdog;                   //!< of the last readings
    uint64_t m_calls{0};                           //!< of operations, so far
    std::map<std::string, uint64_t> m_pending;     //!< of these, by gateway
    bool m_isOpen{false};
    bool m_hasGivenUp{false}; //!< the last readings
};

} // namespace iotledger
} // namespace ns3

#endif // TOPIC_FORWARDING_H
