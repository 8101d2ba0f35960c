/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-helper.h"

#include "ns3/abort.h"
#include "ns3/authentication-recorder.h"
#include "ns3/authentication-rows.h"
#include "ns3/diagnostic-code.h"
#include "ns3/host-profile.h"
#include "ns3/installation.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/name-list.h"
#include "ns3/node-address.h"
#include "ns3/node-list.h"
#include "ns3/operation-name.h"
#include "ns3/partner-choice.h"
#include "ns3/party-wiring.h"
#include "ns3/program-results.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <array>
#include <deque>
#include <iostream>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// What the applications of one call of Install share.
struct InstalledScheme
{
    AuthenticationRecorder::Settings settings;
    PartyWiring wiring;
    PartnerChoice partners;
    std::vector<std::shared_ptr<AuthenticationParty>> starters{}; //!< of the first step, by place
    AuthenticationRecorder* recorder{nullptr}; //!< null: the program records no results

    /// Starts an authentication. @param random of its owner
    void Authenticate(uint32_t session, UniformRandomVariable& random) const
    {
        const bool hasPartners = partners.Choose(session, random);
        if (recorder)
        {
            recorder->HandleStarted(session);
        }
        if (recorder && !hasPartners)
        {
            recorder->HandleFailure(session, AuthenticationObserver::Failure::NO_ROUTE);
        }
        const SchemeLayout& layout = *settings.layout;
        for (uint32_t member = 0; hasPartners && member < layout.CountNodes(0, session); ++member)
        {
            const PartyNode& node = layout.Find(0, session, member);
            const auto start = [starter = starters[node.place], session] {
                starter->Authenticate(session);
            };
            if (Simulator::GetContext() == node.id)
            {
                start();
                continue;
            }
            Simulator::ScheduleWithContext(node.id, Time(), start);
        }
    }
};

/// Records the authentications of all installed schemes.
class AuthenticationResults : public ProgramResults::System
{
  public:
    explicit AuthenticationResults(ProgramResults& results)
        : m_results(results)
    {
    }

    void Add(InstalledScheme& scheme, const Ptr<Installation>& installation)
    {
        if (!scheme.recorder)
        {
            scheme.recorder = &m_recorders.emplace_back(scheme.settings, nullptr);
            scheme.wiring.SetObserver(*scheme.recorder);
            m_wirings.push_back(scheme.wiring);
        }
        m_results.Watch(installation, "authentication", ProgramResults::MakeSource(*installation));
    }

    void Start() override
    {
    }

    void AddTo(ProgramResults::Flows& flows, Time lostBefore) override
    {
        auto& flow = flows["authentication"];
        for (const auto& recorder : m_recorders)
        {
            for (const auto& record : recorder.GetRecords())
            {
                if (record.outcome == AuthenticationRecorder::Outcome::OK)
                {
                    flow.latencies.push_back(record.end - record.start);
                }
                else if (record.outcome == AuthenticationRecorder::Outcome::IN_FLIGHT &&
                         record.start >= lostBefore)
                {
                    ++flow.others["pending"];
                }
                else
                {
                    ++flow.others[std::string(
                        AuthenticationRecorder::GetOutcomeName(record.GetFinalOutcome()))];
                }
            }
        }
    }

    uint64_t Finish(Time lostBefore) override
    {
        uint64_t pending = 0;
        for (const auto& recorder : m_recorders)
        {
            pending += recorder.AddRows(m_table, m_results.run, lostBefore);
            recorder.AddEvents(m_results.events);
        }
        for (const auto& wiring : m_wirings)
        {
            for (const auto& warning : wiring.ReviewFragments("MaxDatagramSize"))
            {
                m_results.warnings.push_back("AuthenticationHelper: " + warning.ToString());
                std::cerr << "warning: " << m_results.warnings.back() << "\n";
            }
        }
        return pending;
    }

    void Write(const std::string& folder) const override
    {
        m_table.Write(folder + "/authentications.csv");
    }

  private:
    ProgramResults& m_results;
    std::deque<AuthenticationRecorder> m_recorders;
    std::vector<PartyWiring> m_wirings;
    CsvTable m_table{MakeCsvTable(AuthenticationRow::Describe())};
};

uint16_t
CountAuthenticationApplications(const Node& node)
{
    uint16_t count = 0;
    for (uint32_t number = 0; number < node.GetNApplications(); ++number)
    {
        count += DynamicCast<AuthenticationApplication>(node.GetApplication(number)) ? 1 : 0;
    }
    return count;
}

/// @return the installations of a party's nodes, each with its PartyNode in @p nodes.
/// @param added by the id of a node, how many applications this Install has for it so far
std::vector<Ptr<Installation>>
PrepareParty(const std::string& party,
             bool isDevice,
             const NodeContainer& container,
             std::vector<PartyNode>& nodes,
             std::map<uint32_t, uint16_t>& added)
{
    std::vector<Ptr<Installation>> installations;
    const NodeContainer prepared = PrepareNodes(container);
    for (auto node = prepared.Begin(); node != prepared.End(); ++node)
    {
        FindIpAddress(*node); // it ends the program if there is none
        if (isDevice)
        {
            (*node)->GetObject<HostProfile>()->AssumeBoard();
        }
        const auto& installation = installations.emplace_back(Installation::On(*node, party));
        PartyNode& local =
            nodes.emplace_back(PartyNode{installation->environment.name, (*node)->GetId()});
        local.port += CountAuthenticationApplications(**node) + added[local.id]++;
    }
    NS_ABORT_MSG_IF(nodes.empty(), "AuthenticationHelper: the party " << party << " has no node");
    return installations;
}

/// @return [B] the MTU of the interface that has the node's first address.
uint32_t
FindFirstMtu(const Ptr<Node>& node)
{
    const Address address = FindIpAddress(node);
    if (Ipv4Address::IsMatchingType(address))
    {
        const auto ip = node->GetObject<Ipv4>();
        return ip->GetMtu(ip->GetInterfaceForAddress(Ipv4Address::ConvertFrom(address)));
    }
    // UdpCarrier counts the 20 B of IPv4's header, and IPv6's has 40 B (RFC 8200, section 3).
    constexpr uint32_t LONGER_HEADER = 20;
    const auto ip = node->GetObject<Ipv6>();
    return ip->GetMtu(ip->GetInterfaceForAddress(Ipv6Address::ConvertFrom(address))) -
           LONGER_HEADER;
}

SchemeLayout::Destination
FindPartnerAddress(const PartyNode& from, const PartyNode& to)
{
    const Ptr<Node> sender = NodeList::GetNode(from.id);
    const auto addresses = ListAddressesFor(sender, NodeList::GetNode(to.id));
    for (const auto& address : addresses)
    {
        if (HasRouteTo(*sender, address))
        {
            return {MakeSocketAddress(address, to.port), true};
        }
    }
    return {addresses.empty() ? Address() : MakeSocketAddress(addresses.front(), to.port), false};
}

/// Ends the program if the scheme does not fit the numbers of its parties' nodes.
void
CheckPartySizes(const AuthenticationScheme& scheme,
                const std::vector<std::vector<PartyNode>>& nodes)
{
    std::vector<uint32_t> sizes;
    sizes.reserve(nodes.size());
    for (const auto& ofParty : nodes)
    {
        sizes.push_back(static_cast<uint32_t>(ofParty.size()));
    }
    NS_ABORT_MSG_IF(scheme.GetGroup() != AuthenticationScheme::NONE &&
                        sizes[scheme.GetGroup()] < sizes[scheme.GetLeader()],
                    "AuthenticationHelper: expected at least one "
                        << scheme.GetParties()[scheme.GetGroup()] << " for each "
                        << scheme.GetParties()[scheme.GetLeader()]);
    if (const auto flaw = scheme.FindFlawAt(SchemeLayout::FindLargestCount(scheme, sizes)))
    {
        NS_ABORT_MSG("AuthenticationHelper: step " << flaw->step + 1 << ": expected "
                                                   << flaw->expected << ", got " << flaw->value);
    }
}

std::shared_ptr<const StepCosts>
MakeStepCosts(const AuthenticationScheme& scheme,
              std::size_t party,
              const Machine& machine,
              const GivenCosts& given)
{
    try
    {
        return std::make_shared<StepCosts>(scheme, party, machine.profile, given);
    }
    catch (const UnknownOperation& error)
    {
        NS_FATAL_ERROR("AuthenticationHelper: " << scheme.GetParties()[party] << ": "
                                                << error.what());
    }
}

/// @return the errors in the operations that a party computes, and in its given costs.
std::vector<Diagnostic>
ReviewPartyCosts(const AuthenticationScheme& scheme,
                 const std::string& party,
                 const GivenCosts& given)
{
    std::set<std::string> names;
    std::vector<std::string> computed;
    GivenCosts unused = given;
    unused.erase(SocketCosts::READ);
    unused.erase(SocketCosts::WRITE);
    for (const auto& step : scheme.GetSteps())
    {
        for (const auto& [operation, count] : step.compute)
        {
            if (step.from == party && names.insert(operation).second)
            {
                computed.push_back(operation);
                const auto found = FindGivenCost(operation, given);
                const bool includesEcdsa = found.empty() && operation == "x509-verify";
                unused.erase(includesEcdsa ? "ecdsa-p256-verify" : found);
            }
        }
    }
    std::vector<Diagnostic> errors;
    for (const auto& [name, time] : given)
    {
        names.insert(name);
        if (unused.count(name) > 0)
        {
            const auto meant = SuggestOperation(name, computed);
            errors.push_back(
                Diagnostic::Because(DiagnosticCode::UNUSED_COST,
                                    {},
                                    party,
                                    "no step of this party is charged the cost of " + name,
                                    meant.empty() ? "" : "did you mean '" + meant + "'?"));
        }
    }
    for (const auto& name : names)
    {
        if (const auto error = FindAssumedUnit(name, {}, party))
        {
            errors.push_back(*error);
        }
    }
    return errors;
}

} // namespace

AuthenticationHelper::AuthenticationHelper(AuthenticationScheme scheme, std::string name)
    : IotLedgerHelper(
          {scheme.GetParties().begin(), scheme.GetParties().end()},
          {{AuthenticationApplication::GetTypeId()}, {AuthenticationOptions::GetTypeId()}}),
      m_scheme(std::move(scheme)),
      m_name(std::move(name))
{
    for (const auto& party : m_scheme.GetParties())
    {
        m_costs[party];
    }
    for (const auto& step : m_scheme.GetSteps())
    {
        NS_ABORT_MSG_IF(!step.ledger.empty(),
                        "AuthenticationHelper: only a scenario's steps can call the ledger; give "
                        "its latency as the step's wait");
    }
}

void
AuthenticationHelper::SetCost(const std::string& party, const std::string& operation, Time cost)
{
    NS_ABORT_MSG_IF(m_costs.count(party) == 0 || cost.IsStrictlyNegative(),
                    "AuthenticationHelper: expected a cost from 0 for one of the parties "
                        << ListNames(m_scheme.GetParties()));
    m_costs[party][operation] = cost;
}

void
AuthenticationHelper::SetPartner(const std::string& party, Partner partner)
{
    ReviewChoice(party);
    m_partners[party] = partner;
}

void
AuthenticationHelper::SetPartner(const std::string& party, PartnerCallback choose)
{
    ReviewChoice(party);
    NS_ABORT_MSG_IF(!choose, "AuthenticationHelper: expected a callback for " << party);
    m_partners[party] = std::move(choose);
}

void
AuthenticationHelper::ReviewChoice(const std::string& party) const
{
    const std::size_t owner = m_scheme.GetOwner(0);
    std::vector<std::string> partners;
    for (std::size_t place = 0; place < m_scheme.GetParties().size(); ++place)
    {
        if (place != owner && place != m_scheme.GetGroup())
        {
            partners.push_back(m_scheme.GetParties()[place]);
        }
    }
    NS_ABORT_MSG_IF(
        !std::ranges::contains(partners, party),
        "AuthenticationHelper: expected a party that is neither the device, nor a group, "
        "nor the leader of a group of devices ("
            << (partners.empty() ? "the scheme has none" : ListNames(partners, " or "))
            << "), got '" << party << "'");
    if (m_hasInstalled)
    {
        std::cerr << "warning: AuthenticationHelper: SetPartner has no effect on what is installed "
                     "already; call it before Install\n";
    }
}

ApplicationContainer
AuthenticationHelper::Install(const std::map<std::string, NodeContainer>& parties) const
{
    m_hasInstalled = true;
    const auto options = Make<AuthenticationOptions>();
    NS_ABORT_MSG_IF(
        !std::ranges::contains(std::array{"udp", "tcp"}, options->transport) ||
            !std::ranges::contains(std::array{"new", "open"}, options->connection),
        "AuthenticationHelper: expected udp or tcp as Transport, and new or open as Connection");
    NS_ABORT_MSG_IF(ListKeys(parties) != ListKeys(m_costs),
                    "AuthenticationHelper: expected the nodes of the parties "
                        << ListNames(m_scheme.GetParties()));
    std::vector<std::vector<PartyNode>> nodes;
    std::vector<std::vector<Ptr<Installation>>> installations;
    std::map<uint32_t, uint16_t> added;
    for (const auto& party : m_scheme.GetParties())
    {
        const bool isDevice = nodes.empty() || nodes.size() == m_scheme.GetGroup();
        installations.push_back(
            PrepareParty(party, isDevice, parties.at(party), nodes.emplace_back(), added));
    }
    CheckPartySizes(m_scheme, nodes);
    const auto layout = std::make_shared<SchemeLayout>(m_scheme,
                                                       std::move(nodes),
                                                       0,
                                                       PartyWiring::GetLargestPart(*options));
    layout->SetAddressSource(FindPartnerAddress);
    const PartnerChoice partners(layout, m_partners);
    const uint32_t mtu = FindFirstMtu(installations[0][0]->environment.node);
    const auto scheme = std::make_shared<InstalledScheme>(
        InstalledScheme{{m_name, layout, options->timeout, options->transport == "udp", true},
                        {layout, *options, MakeTransport(), nullptr, mtu},
                        partners});
    for (const auto& [party, given] : m_costs)
    {
        for (const auto& error : ReviewPartyCosts(m_scheme, party, given))
        {
            NS_FATAL_ERROR("AuthenticationHelper: " << error.ToString());
        }
    }

    ApplicationContainer applications;
    for (std::size_t party = 0; party < installations.size(); ++party)
    {
        for (uint32_t place = 0; place < installations[party].size(); ++place)
        {
            const auto& installation = installations[party][place];
            const auto& node = installation->environment.node;
            const auto& machine = installation->environment.machine;
            const auto random = CreateObject<UniformRandomVariable>();
            const auto costs =
                MakeStepCosts(m_scheme, party, machine, m_costs.at(installation->role));
            const auto application = MakeApplication<AuthenticationApplication>();
            const std::shared_ptr<AuthenticationParty> program = scheme->wiring.Make(
                party,
                layout->GetNodes(party)[place],
                node,
                {machine.host, machine.host, costs, random, PeekPointer(application)});
            if (party == 0)
            {
                scheme->starters.push_back(program);
            }
            const auto authenticate = [scheme, random, place](uint32_t number) {
                scheme->Authenticate(scheme->settings.layout->NumberSession(place, number),
                                     *random);
            };
            const bool isOwner = party == layout->GetOwner();
            application->SetParty(program, isOwner ? std::function(authenticate) : nullptr);
            if (!isOwner) // so that nodes.csv does not list it as a sender
            {
                application->SetAttribute("Interval", TimeValue(Time()));
            }
            installation->assignStreams = [application, random](int64_t stream) {
                random->SetStream(stream);
                return 1 + application->AssignStreams(stream + 1);
            };
            installation->record = [scheme, installation](ProgramResults& results) {
                results.Get<AuthenticationResults>().Add(*scheme, installation);
            };
            application->AggregateObject(installation);
            node->AddApplication(application);
            applications.Add(application);
        }
    }
    return applications;
}

} // namespace iotledger
} // namespace ns3
