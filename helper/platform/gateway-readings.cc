/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-readings.h"

#include "ns3/bridged-topic.h"
#include "ns3/key-topic.h"
#include "ns3/mqtt-part.h"
#include "ns3/network-description.h"
#include "ns3/result-row.h"
#include "ns3/scenario-point.h"
#include "ns3/secured-endpoints.h"
#include "ns3/shared-network.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"
#include "ns3/verification-records.h"

#include <algorithm>
#include <optional>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Sets the time of a stage, unless an earlier copy of the reading has reached it.
void
Reach(Time& stage, Time time = Simulator::Now())
{
    if (stage.IsStrictlyNegative())
    {
        stage = time;
    }
}

} // namespace

GatewayReadings::GatewayReadings(SharedNetwork& network,
                                 const MqttPart& mqtt,
                                 AnchorRecorder& recorder,
                                 std::function<void()> progress)
    : m_network(network),
      m_mqtt(*mqtt.GetMqtt()),
      m_recorder(recorder),
      m_progress(std::move(progress)),
      m_rules(network.scenario.Get<PlatformSettings>().topics),
      m_broker(network.description->Get("gateway1").broker.value_or(0)),
      m_hasKeys(network.scenario.Has("keyVerification"))
{
    mqtt.GetTracker()->SetFollower(
        {[this](const auto& publish, auto broker) {
             return FindRule(publish.topic, broker) != nullptr;
         },
         [this](auto message, const auto& publish, const auto& origin) {
             HandlePublished(message, publish, origin);
         },
         [this](auto message, const auto& fates) { HandleSettled(message, fates); }});
    WatchBrokers();
    network.faults.Watch([this](const NodeFault& fault, bool begins) {
        if (begins && fault.EndsPrograms())
        {
            HandleCrash(fault.node, fault.type == "stop");
        }
    });
}

void
GatewayReadings::WatchBrokers()
{
    using Client = const std::string&;
    using Publish = const MqttPublish&;
    const auto received = [this](Client, Publish publish, uint32_t, Time arrived) {
        if (const auto* passage = FindPassage(publish))
        {
            Reach(passage->anchor->arrived, std::max(arrived, passage->anchor->published));
        }
    };
    const auto delivered = [this](Client client, Publish publish, uint32_t) {
        const auto* passage = FindPassage(publish);
        if (passage && IsRecipient(*passage, client) &&
            passage->anchor->received.IsStrictlyNegative())
        {
            Reach(passage->anchor->arrived, passage->anchor->published); // a will begins here
            passage->anchor->forwarded = Simulator::Now();
        }
    };
    const TraceHandlers handlers({{"Received", MakeSink<Client, Publish, uint32_t, Time>(received)},
                                  {"Delivered", MakeSink<Client, Publish, uint32_t>(delivered)}});
    for (const auto& broker : m_mqtt.GetBrokers())
    {
        handlers.Connect(broker.program);
    }
}

void
GatewayReadings::WatchGateway(const std::string& name,
                              PlatformGateway& program,
                              Ptr<MqttClient> client)
{
    m_kept[name] = {};
    const auto accepted = [this, name](uint64_t number) { HandleAccepted(name, number); };
    program.TraceConnectWithoutContext("Accepted", MakeSink<uint64_t>(accepted));
    program.TraceConnectWithoutContext("Answered",
                                       MakeSink(&GatewayReadings::HandleAnswered, this));
    const auto received = [this, name](const MqttPublish& publish, uint32_t, Time) {
        m_handed = HandleReceived(name, publish);
    };
    if (client)
    {
        client->TraceConnectWithoutContext("Received",
                                           MakeSink<const MqttPublish&, uint32_t, Time>(received));
    }
}

void
GatewayReadings::WatchDevices(const SecuredEndpoints& endpoints)
{
    const auto begin = [this, &endpoints](auto sender, auto operation, const auto& key) {
        BeginSecured(endpoints, {sender, operation}, key);
    };
    const auto drop = [this](auto sender, auto operation, const auto& /* topic */, auto why) {
        Lose(FindAnchor({sender, operation}), GetDropCause(why));
    };
    const auto verify = [this](auto sender, auto operation, const VerificationResult& result) {
        Anchor* anchor = FindAnchor({sender, operation});
        if (result.outcome != VerificationOutcome::VERIFIED)
        {
            End(anchor, "unverified", VerificationRecords::GetName(result.outcome));
        }
        else if (anchor)
        {
            Reach(anchor->verified);
        }
    };
    const auto encrypt = [this](auto sender, auto operation, bool isEncrypted) {
        if (!isEncrypted)
        {
            End(FindAnchor({sender, operation}), "unverified", "undeliverable");
        }
    };
    const TraceHandlers ofSenders(
        {{"Offered", MakeSink<uint32_t, uint32_t, const KeyOwner&>(begin)},
         {"Started", MakeSink<uint32_t, uint32_t, const KeyOwner&>(begin)},
         {"Dropped", MakeSink<uint32_t, uint32_t, const std::string&, MtpSender::Drop>(drop)},
         {"Verified", MakeSink<uint32_t, uint32_t, const VerificationResult&>(verify)},
         {"Encrypted", MakeSink<uint32_t, uint32_t, bool>(encrypt)}});

    const auto receive = [this](auto device, const auto& publish, Time /* arrived */) {
        HandleReceived(mtptopic::ClientId(device), publish);
    };
    const auto refuse = [this](auto /* device */, auto sender, auto operation) {
        End(FindAnchor({sender, operation}), "rejected", "not fresh");
    };
    const auto decrypt =
        [this](auto device, auto sender, auto operation, bool isDecrypted, const auto&) {
            const auto found = m_operations.find({sender, operation});
            const bool isOwn = found != m_operations.end() && found->second.device == device &&
                               !found->second.anchor->received.IsStrictlyNegative();
            m_handed = isOwn ? found->second.anchor : nullptr;
            if (!isDecrypted)
            {
                End(m_handed, "rejected", "wrong key");
            }
        };
    const TraceHandlers ofMembers(
        {{"MessageReceived", MakeSink<uint32_t, const MqttPublish&, Time>(receive)},
         {"DataRefused", MakeSink<uint32_t, uint32_t, uint32_t>(refuse)},
         {"DataTried", MakeSink<uint32_t, uint32_t, uint32_t, bool, const SharedBytes&>(decrypt)}});

    const auto& network = endpoints.GetNetwork();
    for (const auto& device : network.GetDevices())
    {
        const bool isSensor = device->GetNumber() <= network.GetSettings().devices;
        isSensor ? ofSenders.Connect(device->GetSender()) : ofMembers.Connect(device);
    }
}

uint64_t
GatewayReadings::HandleSubmitted(const std::string& gateway,
                                 const std::vector<PlatformGateway::Message>& messages)
{
    const uint64_t transaction = m_recorder.AddTransaction();
    for (const auto& message : messages)
    {
        if (const auto kept = m_kept[gateway].extract(message.number))
        {
            kept.mapped()->transactions.push_back(transaction);
        }
    }
    return transaction;
}

void
GatewayReadings::HandleEnded(const std::string& function, const AnchorTransaction& transaction)
{
    if (function == "service_broker:Request" && m_kept.count(transaction.client) > 0)
    {
        const auto request = PlatformRequest::Parse(transaction.result.arguments.back().ToString());
        m_recorder.HandleEnded(GetTransaction(request.id), transaction);
    }
}

uint64_t
GatewayReadings::CountAwaited() const
{
    return m_awaited.size();
}

void
GatewayReadings::Finish(bool isOver)
{
    m_isFinished = true;
    for (const auto& rule : m_rules)
    {
        if (!rule.call.isReadOnly && m_usedFilters.count(rule.topic) == 0)
        {
            m_network.events.Add("run",
                                 m_readings.empty() ? "no-readings" : "unused-rule",
                                 "no reading matches platform.gateways.topics: " + rule.topic);
        }
    }
    if (!isOver)
    {
        return;
    }
    for (const auto& [reading, anchor] : m_awaited)
    {
        if (anchor->cause.empty())
        {
            anchor->SetFate({MessageFate::LOST, CauseCode::MESSAGE_TIMEOUT});
        }
        anchor->outcome = "lost";
    }
    for (const auto& [gateway, kept] : m_kept)
    {
        for (const auto& [number, anchor] : kept)
        {
            if (anchor->outcome == "in-flight")
            {
                anchor->outcome = "unsubmitted";
            }
        }
    }
}

const TopicRule*
GatewayReadings::FindRule(const std::string& topic, uint32_t broker) const
{
    const BridgedTopic bridged(m_mqtt.GetBridgeLayout(), topic, broker);
    const bool isOfKeys = m_hasKeys && IsKeyTopic(topic); // no reading for a wildcard
    for (const auto matches : {&BridgedTopic::Reaches, &BridgedTopic::IsMeantFor})
    {
        for (const auto& rule : m_rules)
        {
            if (rule.IsSecured() == isOfKeys && (bridged.*matches)(rule.topic, m_broker))
            {
                return rule.call.isReadOnly ? nullptr : &rule;
            }
        }
    }
    return nullptr;
}

bool
GatewayReadings::IsRecipient(const Passage& passage, std::string_view client) const
{
    if (passage.device > 0)
    {
        return client == mtptopic::ClientId(passage.device);
    }
    const auto share = GatewayLink::GetSharedFilter("");
    return m_kept.count(client) > 0 || client.starts_with(share);
}

GatewayReadings::Passage*
GatewayReadings::FindPassage(const MqttPublish& publish)
{
    const auto found = m_messages.find(MessageTracker::GetFollowed(publish));
    return found == m_messages.end() ? nullptr : &found->second;
}

Anchor*
GatewayReadings::FindAnchor(const Operation& operation)
{
    const auto found = m_operations.find(operation);
    return found == m_operations.end() ? nullptr : found->second.anchor;
}

Anchor*
GatewayReadings::Begin(const Origin& origin, const TopicRule& rule, const std::string& subscriber)
{
    const auto* node = origin.isSimulated ? m_network.description->Find(origin.node) : nullptr;
    const auto role = node ? node->set->role : "guest";
    const auto topic = origin.isSimulated ? origin.topic : GuardCell("topic", origin.topic);
    const uint64_t reading = m_readings[origin.node]++;
    Anchor& anchor =
        m_recorder.Add({origin.node, role, reading, topic, subscriber, Simulator::Now()});
    m_usedFilters.insert(rule.topic);
    m_awaited[{origin.node, reading}] = &anchor;
    return &anchor;
}

void
GatewayReadings::BeginSecured(const SecuredEndpoints& endpoints,
                              Operation operation,
                              const KeyOwner& key)
{
    const auto route = endpoints.FindRoute(operation.first, key);
    if (!route || FindAnchor(operation))
    {
        return;
    }
    const auto& nodes = endpoints.GetNetwork().GetDeviceEnvironments();
    const auto& sender = nodes[operation.first - 1];
    if (const auto* rule = FindRule(route->topic, m_broker))
    {
        const Origin origin{sender.name, route->topic, sender.broker, true};
        m_operations[operation] = {Begin(origin, *rule, nodes[route->member - 1].name),
                                   route->member};
    }
}

void
GatewayReadings::StopAwaiting(const Anchor& anchor)
{
    m_awaited.erase({anchor.publisher, anchor.reading});
    m_progress();
}

void
GatewayReadings::End(Anchor* anchor, std::string_view outcome, std::string_view cause)
{
    if (anchor && m_awaited.count({anchor->publisher, anchor->reading}) > 0)
    {
        anchor->outcome = outcome;
        anchor->cause = cause;
        StopAwaiting(*anchor);
    }
}

void
GatewayReadings::Lose(Anchor* anchor, CauseCode cause)
{
    End(anchor, "lost", MessageFate{MessageFate::LOST, cause}.GetCauseName());
}

void
GatewayReadings::HandlePublished(uint64_t message, const MqttPublish& publish, const Origin& origin)
{
    const auto& rule = *FindRule(publish.topic, origin.broker);
    Passage passage{nullptr, 0};
    if (rule.IsSecured())
    {
        const auto heading = PeekMtp(publish.payload).value_or(MtpHeading());
        const auto found = m_operations.find({heading.first, heading.second});
        if (found == m_operations.end() || found->second.anchor->publisher != origin.node)
        {
            return; // it is a member's call, or an attacker's
        }
        passage = found->second;
    }
    else
    {
        const auto share = GatewayLink::GetSharedFilter(rule.topic);
        passage.anchor = Begin(origin, rule, m_kept.size() > 1 ? share : m_kept.begin()->first);
    }
    Reach(passage.anchor->verified);
    Reach(passage.anchor->published);
    m_messages[message] = passage;
    const BridgedTopic bridged(m_mqtt.GetBridgeLayout(), origin.topic, origin.broker);
    if (!bridged.Reaches(rule.topic, m_broker))
    {
        Lose(passage.anchor, CauseCode::NO_ROUTE);
    }
}

void
GatewayReadings::HandleSettled(uint64_t message, const MessageTracker::Follower::Fates& fates)
{
    const auto passage = m_messages.extract(message);
    if (!passage)
    {
        return;
    }
    std::optional<MessageFate> best;
    for (const auto& [client, fate] : fates)
    {
        if (IsRecipient(passage.mapped(), client) && (!best || fate.outcome < best->outcome))
        {
            best = fate;
        }
    }
    Anchor* anchor = passage.mapped().anchor;
    if (!best || best->outcome == MessageFate::LOST)
    {
        Lose(anchor, best ? best->cause : CauseCode::SUBSCRIBER_NOT_SUBSCRIBED);
    }
    else if (best->outcome == MessageFate::IN_FLIGHT)
    {
        anchor->SetFate(*best);
    }
}

/// @return the reading that a gateway's client has received; null if the message is none for it.
Anchor*
GatewayReadings::HandleReceived(const std::string& client, const MqttPublish& publish)
{
    const auto* passage = FindPassage(publish);
    if (!passage || !IsRecipient(*passage, client))
    {
        return nullptr;
    }
    Reach(passage->anchor->received);
    return passage->anchor;
}

void
GatewayReadings::HandleAccepted(const std::string& gateway, uint64_t number)
{
    if (Anchor* anchor = std::exchange(m_handed, nullptr))
    {
        Reach(anchor->decrypted);
        anchor->subscriber = gateway;
        anchor->SetFate({MessageFate::IN_FLIGHT}); // a crash may have lost an earlier copy
        m_kept[gateway][number] = anchor;
        StopAwaiting(*anchor);
    }
}

/// A request for a service has ended. Its readings are on the ledger if any attempt was committed.
void
GatewayReadings::HandleAnswered(const std::string& gateway,
                                uint64_t number,
                                const ServiceCall& call)
{
    const auto kept = m_kept.find(gateway); // the caller may also be a node behind a gateway
    if (kept == m_kept.end() || kept->second.count(number) == 0)
    {
        return;
    }
    Anchor& anchor = *kept->second.extract(number).mapped();
    for (const auto& request : call.earlierIds)
    {
        anchor.transactions.push_back(GetTransaction(request));
    }
    anchor.transactions.push_back(GetTransaction(call.id));
    if (call.code == ServiceCall::CRASHED)
    {
        anchor.SetFate({MessageFate::LOST, CauseCode::IN_CRASHED_SUBSCRIBER});
    }
    else if (!m_isFinished) // else the end of the run has given it up
    {
        anchor.outcome = "failed";
        anchor.cause = call.code.empty() ? call.outcome : call.code;
    }
}

/// Loses the readings in a node's program. The tracker has those in its MQTT client.
void
GatewayReadings::HandleCrash(const std::string& node, bool isStop)
{
    const auto inSensor =
        isStop ? CauseCode::IN_STOPPED_PUBLISHER : CauseCode::IN_CRASHED_PUBLISHER;
    const auto inGateway =
        isStop ? CauseCode::IN_STOPPED_SUBSCRIBER : CauseCode::IN_CRASHED_SUBSCRIBER;
    for (auto next = m_awaited.begin(); next != m_awaited.end();)
    {
        Anchor* anchor = (next++)->second;
        if (anchor->publisher == node && anchor->published.IsStrictlyNegative())
        {
            Lose(anchor, inSensor);
        }
        else if (anchor->subscriber == node && !anchor->received.IsStrictlyNegative())
        {
            Lose(anchor, inGateway);
        }
    }
    if (const auto kept = m_kept.find(node); kept != m_kept.end())
    {
        for (const auto& [number, anchor] : kept->second)
        {
            if (anchor->outcome == "in-flight")
            {
                anchor->SetFate({MessageFate::LOST, inGateway});
            }
        }
    }
}

uint64_t
GatewayReadings::GetTransaction(const std::string& request)
{
    const auto [found, isNew] = m_requests.try_emplace(request);
    if (isNew)
    {
        found->second = m_recorder.AddTransaction();
    }
    return found->second;
}

} // namespace iotledger
} // namespace ns3
