/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "connection-events.h"

#include "ns3/connection-traces.h"
#include "ns3/counted.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-client.h"
#include "ns3/remote-error.h"
#include "ns3/result-row.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

namespace
{

using Text = const std::string&;

/// @return why a broker has lost a client; NONE if it has not, or `malformed` tells.
CauseCode
FindCause(MqttSessionEnd end)
{
    switch (end)
    {
    case MqttSessionEnd::LOST:
        return CauseCode::NO_DISCONNECT;
    case MqttSessionEnd::TIMED_OUT:
        return CauseCode::CLIENT_SILENT;
    case MqttSessionEnd::TAKEN_OVER:
        return CauseCode::TAKEN_OVER;
    default:
        return CauseCode::NONE;
    }
}

} // namespace

ConnectionEvents::ConnectionEvents(EventLog& events)
    : m_events(events)
{
}

void
ConnectionEvents::Watch(Ptr<MqttClient> client, const std::string& node, const std::string& server)
{
    const std::string name = client->GetClientId() == node ? "" : node;
    auto handlers = m_clients.find({name, server});
    if (handlers == m_clients.end())
    {
        handlers = m_clients.emplace(std::pair(name, server), MakeHandlers(name, server)).first;
    }
    handlers->second.Connect(client);
}

/// @param name of the clients' node; empty: each is on the node that it is named after
TraceHandlers
ConnectionEvents::MakeHandlers(Text name, Text server)
{
    return {{{"Failed", MakeSink<Text, CauseCode, Text>([this, name, server](Text clientId, auto cause, Text why) {
                  HandleLost(m_accounts, name.empty() ? clientId : name, server, cause, why);
              })},
             {"Connected", MakeSink<Text>([this, name, server](Text clientId) {
                  HandleMade(m_accounts, name.empty() ? clientId : name, server);
              })},
             {"Dropped", MakeSink<Text, MqttReasonCode>([this, name](Text clientId, auto why) {
                  const bool isLost = why == MqttReasonCode::SERVER_UNAVAILABLE;
                  m_accounts[name.empty() ? clientId : name].dropped += isLost ? 1 : 0;
              })}}};
}

void
ConnectionEvents::Watch(Ptr<MqttBridge> bridge, const std::string& node, const std::string& server)
{
    const TraceHandlers handlers({
        {"Failed", MakeSink<Text, CauseCode, Text>([this, node, server](Text, auto cause, Text why) {
             HandleLost(m_bridges, node, server, cause, why);
         })},
        {"Connected",
         MakeSink<Text>([this, node, server](Text) { HandleMade(m_bridges, node, server); })},
    });
    handlers.Connect(bridge->GetClient());
    bridge->TraceConnectWithoutContext(
        "Discarded",
        MakeSink<const MqttPublish&, MqttReasonCode>([this, node](const MqttPublish&, auto why) {
            m_bridges[node].dropped += why == MqttReasonCode::SERVER_UNAVAILABLE ? 1 : 0;
        }));
}

void
ConnectionEvents::Watch(Ptr<MqttBroker> broker, const std::string& node)
{
    broker->TraceConnectWithoutContext(
        "Disconnected",
        MakeSink<Text, MqttSessionEnd>([this, node](Text clientId, MqttSessionEnd end) {
            if (const auto cause = FindCause(end); cause != CauseCode::NONE)
            {
                HandleLost(m_accounts, node, GuardCell("client", clientId), cause, DescribeCause(cause));
            }
        }));
    broker->TraceConnectWithoutContext("Connected", MakeSink<Text>([this, node](Text clientId) {
                                           HandleMade(m_accounts, node, GuardCell("client", clientId));
                                       }));
}

void
ConnectionEvents::Watch(Ptr<Node> node, const std::string& name)
{
    auto traces = CreateObject<ConnectionTraces>();
    traces->TraceConnectWithoutContext("Lost",
                                       MakeSink<Text, Text>([this, name](Text remote, Text why) {
                                           HandleLost(m_accounts, name, remote, ReadRemoteError(why).cause, why);
                                       }));
    traces->TraceConnectWithoutContext("Made", MakeSink<Text>([this, name](Text remote) {
                                           HandleMade(m_accounts, name, remote);
                                       }));
    node->AggregateObject(traces);
}

void
ConnectionEvents::Finish()
{
    Finish(m_accounts);
    Finish(m_bridges);
}

void
ConnectionEvents::Finish(Accounts& accounts)
{
    for (auto& [node, account] : accounts)
    {
        RecordDropped(node, account);
        if (account.losses > MOST_TOLD)
        {
            m_events.Add(
                node,
                "connection-lost",
                Format("{} times more; the last: {}", account.losses - MOST_TOLD, account.last),
                EventFields().Count(account.losses - MOST_TOLD));
        }
    }
}

void
ConnectionEvents::HandleLost(Accounts& accounts, Text node, Text remote, CauseCode cause, Text why)
{
    auto& account = accounts[node];
    const bool isTold = account.losses < MOST_TOLD;
    if (!account.lost.emplace(remote, isTold).second)
    {
        return;
    }
    ++account.losses;
    account.last = remote + ": " + why;
    if (isTold)
    {
        m_events.Add(node, "connection-lost", account.last, EventFields().Peer(remote).Cause(cause, why));
    }
}

void
ConnectionEvents::HandleMade(Accounts& accounts, Text node, Text remote)
{
    const auto account = accounts.find(node);
    if (account == accounts.end())
    {
        return; // it has lost none
    }
    auto& lost = account->second.lost;
    const auto found = lost.find(remote);
    if (found == lost.end())
    {
        return;
    }
    if (found->second)
    {
        m_events.Add(node, "connection-restored", remote, EventFields().Peer(remote));
        RecordDropped(node, account->second);
    }
    lost.erase(found);
}

void
ConnectionEvents::RecordDropped(Text node, Account& account)
{
    if (const uint64_t dropped = std::exchange(account.dropped, 0))
    {
        const auto* kind = node.starts_with("broker") ? " of a bridge" : " of QoS 0";
        m_events.Add(node,
                     "message-dropped",
                     Format("{}{} without a connection", Counted(dropped, "messages"), kind),
                     EventFields().Count(dropped));
    }
}

} // namespace iotledger
} // namespace ns3
