/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONNECTION_EVENTS_H
#define CONNECTION_EVENTS_H

#include "ns3/event-log.h"
#include "ns3/node.h"
#include "ns3/trace-handlers.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

class MqttBridge;
class MqttBroker;
class MqttClient;

/**
 * @ingroup iot-ledger
 * @brief Writes to events.csv which connections were lost and why, and which were restored.
 *
 * A node has a row for each of its first MOST_TOLD losses, and one at the end for all others.
 * A broker's bridge counts separately from the broker's clients.
 * Failed attempts to reconnect have none. What a client has dropped meanwhile, as there was no
 * connection, is told when it has one again, or at the end. The class only observes, and must
 * outlive the run.
 */
class ConnectionEvents
{
  public:
    static constexpr uint32_t MOST_TOLD = 10; //!< losses of a node with a row each

    explicit ConnectionEvents(EventLog& events);

    void Watch(Ptr<MqttClient> client, const std::string& node, const std::string& server);
    void Watch(Ptr<MqttBridge> bridge, const std::string& node, const std::string& server);
    void Watch(Ptr<MqttBroker> broker, const std::string& node);
    void Watch(Ptr<Node> node, const std::string& name); //!< gRPC connections that it opens

    void Finish(); //!< writes the rows for all other losses

  private:
    /// The lost connections of a node.
    struct Account
    {
        std::map<std::string, bool> lost; //!< still lost, by remote end; true: with a row
        uint64_t dropped{0};              //!< messages that had no connection, not told yet
        uint32_t losses{0};
        std::string last; //!< text of the latest loss
    };

    using Accounts = std::map<std::string, Account>; //!< by node

    TraceHandlers MakeHandlers(const std::string& name, const std::string& server);
    void HandleLost(Accounts& accounts,
                    const std::string& node,
                    const std::string& remote,
                    CauseCode cause,
                    const std::string& why);
    void HandleMade(Accounts& accounts, const std::string& node, const std::string& remote);
    void Finish(Accounts& accounts);
    void RecordDropped(const std::string& node, Account& account);

    EventLog& m_events;
    Accounts m_accounts;
    Accounts m_bridges;
    std::map<std::pair<std::string, std::string>, TraceHandlers> m_clients; //!< by name and server
};

} // namespace iotledger
} // namespace ns3

#endif /* CONNECTION_EVENTS_H */
