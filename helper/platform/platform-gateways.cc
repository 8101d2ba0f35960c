/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-gateways.h"

#include "ns3/freezer.h"
#include "ns3/network-description.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"
#include "ns3/wait-recorder.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the topics of rules for devices of `keyVerification`.
std::set<std::string>
FindKeyTopics(const ScenarioPoint& scenario)
{
    std::set<std::string> topics;
    for (const auto& rule : scenario.Get<PlatformSettings>().topics)
    {
        if (rule.IsSecured())
        {
            topics.insert(rule.topic);
        }
    }
    return topics;
}

} // namespace

PlatformGateways::PlatformGateways(SharedNetwork& network,
                                   LedgerPart& ledger,
                                   std::shared_ptr<MqttNetwork> mqtt,
                                   SecuredEndpoints* members,
                                   PlatformClients& clients,
                                   RequestRecorder& recorder,
                                   TopicForwarding& forwarding,
                                   std::function<void()> answered)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger),
      m_mqtt(std::move(mqtt)),
      m_clients(clients),
      m_recorder(recorder),
      m_forwarding(forwarding),
      m_handleAnswered(std::move(answered))
{
    const auto& protocol = network.scenario.GetText("platform.gateways.protocol");
    if (protocol != "mqtt")
    {
        m_protocol = members;
        m_protocol->SetProtocol(protocol == "mtp" ? SecuredEndpoints::Protocol::MTP
                                                  : SecuredEndpoints::Protocol::SSCP);
    }
    for (uint64_t i = 0; i < network.scenario.GetCount("platform.gateways.count"); ++i)
    {
        const auto name = "gateway" + std::to_string(i + 1);
        m_numbers[name] = i;
        m_gateways.push_back({name,
                              {{name, m_nodes.GetOrganization(name)}},
                              CreateObject<PlatformGateway>(),
                              CreateObject<GatewayLink>()});
    }
}

std::vector<std::string>
PlatformGateways::GetNames() const
{
    std::vector<std::string> names;
    for (const auto& gateway : m_gateways)
    {
        names.push_back(gateway.name);
    }
    return names;
}

PlatformMember
PlatformGateways::AddMember(const std::string& name)
{
    const auto& access = m_network.description->Get(name).ledger;
    const auto& organizations = access.organizations;
    auto& gateway = m_gateways[m_numbers.at(access.gateway)];
    PlatformMember member{name, organizations, gateway.name, gateway.users.size()};
    for (const auto& organization : organizations)
    {
        gateway.users.push_back({name, organization});
    }
    member.environment = m_mqtt->Place(name, m_network.hosts, m_network.transport);
    member.link = CreateObject<GatewayLink>();
    m_network.AddNode(member.environment.node, name);
    if (m_protocol)
    {
        m_protocol->Add(member.environment);
    }
    return member;
}

void
PlatformGateways::AddNodes()
{
    for (auto& gateway : m_gateways)
    {
        m_nodes.Add(gateway.name, gateway.users);
        const auto& environment = m_nodes.GetEnvironment(gateway.name);
        gateway.environment = m_mqtt->Join(environment.node,
                                           gateway.name,
                                           m_nodes.GetMachine(gateway.name),
                                           CreateObject<Strand>(environment.process),
                                           m_network.transport);
        if (m_protocol)
        {
            m_protocol->Add(gateway.environment);
        }
        for (const auto& topic : FindKeyTopics(m_network.scenario))
        {
            m_protocol->Subscribe(gateway.name, topic);
        }
    }
}

int64_t
PlatformGateways::Install(int64_t stream)
{
    const TraceHandlers handlers({{"Called", MakeSink(&PlatformGateways::HandleCalled, this)},
                                  {"Answered", MakeSink(&PlatformGateways::HandleAnswered, this)}});
    int64_t taken = 0;
    for (auto& gateway : m_gateways)
    {
        taken += gateway.environment.crypto->AssignStreams(stream + taken);
        m_network.scenario.Configure(*gateway.program, "platform.gateways");
        gateway.program->SetAttribute("MaxCalls", UintegerValue(ShareCalls(gateway)));
        m_network.scenario.Configure(*gateway.link, "platform.gateways");
        gateway.program->Install(gateway.link);
        handlers.Connect(gateway.program);
        auto& waits = m_network.load.GetWaits();
        const auto program = gateway.program;
        waits.Watch("batch", gateway.name, "gateway", "platform.gateways.batchTimeout", [program] {
            return program->GetBatchTotals();
        });
        const char* limit = m_network.scenario.GetCount("platform.gateways.maxCalls") > 0
                                ? "platform.gateways.maxCalls"
                                : "fabric.limits.gatewayService"; // see ShareCalls
        waits.Watch("calls", gateway.name, "gateway", limit, [program] {
            return program->GetQueueTotals();
        });
    }
    if (m_gateways.empty())
    {
        return taken;
    }
    for (const auto& broker : m_mqtt->GetBrokers())
    {
        broker.program->TraceConnectWithoutContext(
            "Received",
            MakeSink(&PlatformGateways::HandleReceived, this));
    }
    return taken;
}

int64_t
PlatformGateways::InstallTopics(int64_t stream)
{
    const auto& rules = m_network.scenario.Get<PlatformSettings>().topics;
    int64_t taken = 0;
    for (std::size_t number = 0; number < m_gateways.size(); ++number)
    {
        auto& gateway = m_gateways[number];
        // It crashes after its providers and before its applications, so that nobody answers.
        m_network.faults.AddProgram(gateway.name, *gateway.program);
        for (const auto& rule : rules)
        {
            if (rule.service.empty())
            {
                m_forwarding.AddOperation(gateway.name, *gateway.program, rule);
                continue;
            }
            const auto application = m_clients.MakeApplication(
                {gateway.name, rule.service, gateway.users.front().organization, number},
                0);
            taken += application->AssignStreams(stream + taken);
            gateway.program->AddTopic(rule.topic, gateway.name, application);
        }
        Carry(gateway.name, gateway.link);
        const bool isPlain =
            !m_protocol ||
            !std::all_of(rules.begin(), rules.end(), std::mem_fn(&TopicRule::IsSecured));
        const auto client =
            isPlain ? m_mqtt->AddClient(gateway.environment, gateway.name) : nullptr;
        const auto subscribed = m_forwarding.AddGateway(gateway.name, *gateway.program, client);
        if (client)
        {
            if (!rules.empty() && m_network.scenario.GetCount("platform.gateways.qos") > 0)
            {
                client->KeepSession(); // as the subscribers of `traffic` do
            }
            gateway.link->Install(client, gateway.name, subscribed);
        }
    }
    return taken;
}

int64_t
PlatformGateways::InstallLink(const PlatformMember& member, int64_t stream)
{
    m_network.scenario.Configure(*member.link, "platform.gateways");
    m_network.faults.AddProgram(member.name, *member.link);
    if (m_protocol)
    {
        Carry(member.name, member.link);
        return 0;
    }
    const auto client = m_mqtt->AddClient(member.environment, member.name);
    const auto& broker = m_mqtt->GetBrokers()[member.environment.broker];
    m_network.connections.Watch(client, member.name, broker.environment.name);
    member.link->Install(client, member.name, nullptr);
    return member.environment.crypto->AssignStreams(stream);
}

void
PlatformGateways::AddService(const PlatformMember& member,
                             const std::string& service,
                             Ptr<ServiceProvider> provider)
{
    m_gateways[m_numbers.at(member.host)].program->AddService(member.name, service, provider);
}

Ptr<ServiceApplication>
PlatformGateways::AddApplication(const PlatformMember& member,
                                 const ApplicationGroup& group,
                                 std::size_t number)
{
    auto& gateway = m_gateways[m_numbers.at(member.host)];
    const bool isBatched = m_network.scenario.GetCount("platform.gateways.batchSize") > 1;
    Ptr<ServiceApplication> own;
    auto& application = isBatched ? gateway.batching[group.service] : own;
    if (!application)
    {
        application = m_clients.MakeApplication(
            {member.host,
             group.service,
             isBatched ? gateway.users.front().organization : member.organizations.front(),
             number},
            isBatched ? 0 : member.firstClient);
        group.Configure(*application);
    }
    gateway.program->AddApplication(member.name, application);
    return application;
}

void
PlatformGateways::Open()
{
    for (const auto& gateway : m_gateways)
    {
        const Freezer::Scope ofNode(m_nodes.GetEnvironment(gateway.name).node);
        gateway.program->Open();
    }
}

void
PlatformGateways::Close()
{
    for (const auto& gateway : m_gateways)
    {
        gateway.program->Close();
    }
}

void
PlatformGateways::Call(const PlatformMember& member,
                       const ServiceApplication& program,
                       GatewayCall call)
{
    const auto number = member.link->Call(
        member.host,
        std::move(call),
        [this, node = member.name](const GatewayAnswer& answer) { HandleAnswer(node, answer); });
    auto& forwarded = m_forwarded[{member.name, number}];
    forwarded.trip.sent = Simulator::Now();
    forwarded.call.service = program.GetServices().front();
}

uint64_t
PlatformGateways::CountPending() const
{
    uint64_t pending = m_forwarded.size();
    for (const auto& gateway : m_gateways)
    {
        if (m_forwarding.IsGivenUp(gateway.name)) // with its own requests for messages of topics
        {
            pending -= std::distance(m_forwarded.lower_bound({gateway.name, 0}),
                                     m_forwarded.upper_bound({gateway.name, UINT64_MAX}));
            continue;
        }
        pending += gateway.program->CountKept() + m_forwarding.CountPending(gateway.name);
    }
    return pending;
}

void
PlatformGateways::Finish()
{
    while (!m_forwarded.empty()) // whatever the gateway has, the application is still waiting
    {
        const auto [node, number] = m_forwarded.begin()->first;
        auto& call = m_forwarded.begin()->second.call;
        call.outcome = "in-flight";
        call.code.clear();
        HandleDelivered(node, number);
    }
}

void
PlatformGateways::Dispose()
{
    for (const auto& gateway : m_gateways)
    {
        gateway.program->Dispose();
        gateway.link->Dispose();
    }
}

bool
PlatformGateways::IsGateway(const std::string& node) const
{
    return m_numbers.count(node) > 0;
}

/// Where the scenario does not say how many calls of the ledger a gateway may have under way, the
/// gateways at one peer share what it takes at once, but for a fifth, which is left to others:
/// clients without gateways, streams of events.
uint32_t
PlatformGateways::ShareCalls(const Gateway& gateway) const
{
    const auto& scenario = m_network.scenario;
    const uint64_t limit = scenario.GetCount("fabric.limits.gatewayService");
    const uint64_t own = scenario.GetCount("platform.gateways.maxCalls");
    if (own > 0 || limit == 0)
    {
        return static_cast<uint32_t>(own);
    }
    const auto& name = gateway.users.front().organization;
    const auto& organizations = m_ledger.GetOrganizations();
    const auto organization =
        std::find_if(organizations.begin(), organizations.end(), [&name](const auto& candidate) {
            return candidate.name == name;
        });
    const uint64_t gateways = std::count_if(m_gateways.begin(), m_gateways.end(), [&](auto& other) {
        return other.users.front().organization == name;
    });
    const uint64_t peers = organization->CountEndorsingPeers();
    const uint64_t atPeer = (gateways + peers - 1) / peers;
    return static_cast<uint32_t>(std::max<uint64_t>(limit * 4 / 5 / atPeer, 1));
}

/// Has the protocol of keyVerification carry the messages of a link, if there is to be any.
void
PlatformGateways::Carry(const std::string& name, Ptr<GatewayLink> link)
{
    if (!m_protocol)
    {
        return;
    }
    link->SetCarrier(
        name,
        [this, name](const std::string& receiver, const SharedBytes& message) {
            m_protocol->Send(name, receiver, message);
        },
        FindKeyTopics(m_network.scenario));
    m_protocol->Listen(
        name,
        [this, link](const std::string& topic, const SharedBytes& message, Time atBroker) {
            if (!topic.empty())
            {
                link->TakeForeign(topic, message);
                return;
            }
            NoteAtBroker(GatewayLink::ReadCall(message), atBroker);
            link->Take(message);
        });
}

/// The broker has a message: perhaps the call of a member.
void
PlatformGateways::HandleReceived(const std::string& client,
                                 const MqttPublish& publish,
                                 uint32_t,
                                 Time)
{
    NoteAtBroker({client, GatewayLink::ReadCallNumber(publish.topic, publish.payload)},
                 Simulator::Now());
}

/// Notes when the broker had a member's call. @param call its sender and number
void
PlatformGateways::NoteAtBroker(const std::pair<std::string, uint64_t>& call, Time time)
{
    const auto found = m_forwarded.find(call);
    // Gateways call devices, too, by numbers of their own.
    if (found != m_forwarded.end() && found->second.trip.atGateway.IsStrictlyNegative())
    {
        found->second.trip.atBroker = time;
    }
}

/// A gateway has a call, of a device behind it or, in the name of the gateway, of a device that
/// knows nothing of it.
void
PlatformGateways::HandleCalled(const std::string& node, uint64_t number)
{
    const Time now = Simulator::Now();
    if (IsGateway(node))
    {
        m_forwarded[{node, number}].trip = {now, now, now};
    }
    else if (const auto called = m_forwarded.find({node, number}); called != m_forwarded.end())
    {
        called->second.trip.atGateway = now; // unless the device has given it up
    }
}

void
PlatformGateways::HandleAnswered(const std::string& node, uint64_t number, const ServiceCall& call)
{
    const auto answered = m_forwarded.find({node, number});
    if (answered == m_forwarded.end())
    {
        return; // the device has given it up
    }
    answered->second.call = call;
    if (IsGateway(node)) // nobody waits for the answer
    {
        HandleDelivered(node, number);
    }
}

/// A member's call has ended at the member: by an answer, a timeout or a crash.
void
PlatformGateways::HandleAnswer(const std::string& node, const GatewayAnswer& answer)
{
    const auto found = m_forwarded.find({node, answer.number});
    if (found == m_forwarded.end())
    {
        return; // the run has ended
    }
    auto& call = found->second.call;
    const bool hasCrashed = answer.returnValue == ServiceCall::CRASHED;
    const bool wasAnswered = call.outcome == "ok" || call.outcome == "refused";
    if (hasCrashed || (wasAnswered && answer.returnValue != call.returnValue))
    {
        // Whatever the gateway has, the member has not got it.
        call.outcome = hasCrashed ? "failed" : "timeout";
        call.code = hasCrashed ? ServiceCall::CRASHED : "";
    }
    HandleDelivered(node, answer.number);
}

/// A node has the answer of its gateway, or has given it up. @param number of the call
void
PlatformGateways::HandleDelivered(const std::string& node, uint64_t number)
{
    const auto found = m_forwarded.find({node, number});
    auto [trip, call] = found->second;
    m_forwarded.erase(found);
    trip.delivered = Simulator::Now();
    call.outcome = call.outcome.empty() ? "timeout" : call.outcome;
    m_recorder.HandleCall(node, call, &trip);
    m_handleAnswered();
}

} // namespace iotledger
} // namespace ns3
