/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-helper.h"

#include "ns3/abort.h"
#include "ns3/authentication-application.h"
#include "ns3/authentication-recorder.h"
#include "ns3/authentication-rows.h"
#include "ns3/diagnostic-code.h"
#include "ns3/installation.h"
#include "ns3/ipv4.h"
#include "ns3/name-list.h"
#include "ns3/operation-name.h"
#include "ns3/party-wiring.h"
#include "ns3/program-results.h"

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
    std::vector<std::string> warnings{};
    AuthenticationRecorder* recorder{nullptr}; //!< null: the program records no results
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
            auto& warnings = m_results.warnings;
            warnings.insert(warnings.end(), scheme.warnings.begin(), scheme.warnings.end());
        }
        m_results.Watch(installation, "authentication", ProgramResults::MakeSource(*installation));
    }

    void Start() override
    {
    }

    void AddTo(ProgramResults::Flows& flows, Time /* lostBefore */) override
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
                else
                {
                    ++flow.others[std::string(
                        AuthenticationRecorder::GetOutcomeName(record.outcome))];
                }
            }
        }
    }

    uint64_t Finish(Time /* lostBefore */) override
    {
        for (const auto& recorder : m_recorders)
        {
            recorder.AddRows(m_table, m_results.run);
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
        return 0;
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

/// @return the installations of a party's nodes, each with its PartyNode in @p nodes.
std::vector<Ptr<Installation>>
PrepareParty(const std::string& party,
             const NodeContainer& container,
             std::vector<PartyNode>& nodes)
{
    std::vector<Ptr<Installation>> installations;
    const NodeContainer prepared = PrepareNodes(container);
    for (auto node = prepared.Begin(); node != prepared.End(); ++node)
    {
        const auto ip = (*node)->GetObject<Ipv4>();
        NS_ABORT_MSG_IF(!ip || ip->GetNInterfaces() < 2 || ip->GetNAddresses(1) == 0,
                        "AuthenticationHelper: give the nodes of " << party
                                                                   << " IPv4 addresses first");
        const auto& installation = installations.emplace_back(Installation::On(*node, party));
        nodes.push_back(
            {installation->environment.name, (*node)->GetId(), ip->GetAddress(1, 0).GetLocal()});
    }
    NS_ABORT_MSG_IF(nodes.empty(), "AuthenticationHelper: the party " << party << " has no node");
    return installations;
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

/// @return the warnings about the operations that a party computes, and about its given costs.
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
    std::vector<Diagnostic> warnings;
    for (const auto& [name, time] : given)
    {
        names.insert(name);
        if (unused.count(name) > 0)
        {
            const auto meant = SuggestOperation(name, computed);
            warnings.push_back(
                Diagnostic::Because(DiagnosticCode::UNUSED_COST,
                                    {},
                                    party,
                                    "no step of this party is charged the cost of " + name,
                                    meant.empty() ? "" : "did you mean '" + meant + "'?"));
        }
    }
    for (const auto& name : names)
    {
        if (const auto warning = FindAssumedUnit(name, {}, party))
        {
            warnings.push_back(*warning);
        }
    }
    return warnings;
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
}

void
AuthenticationHelper::SetCost(const std::string& party, const std::string& operation, Time cost)
{
    NS_ABORT_MSG_IF(m_costs.count(party) == 0 || cost.IsStrictlyNegative(),
                    "AuthenticationHelper: expected a cost from 0 for one of the parties "
                        << ListNames(m_scheme.GetParties()));
    m_costs[party][operation] = cost;
}

ApplicationContainer
AuthenticationHelper::Install(const std::map<std::string, NodeContainer>& parties) const
{
    const auto options = Make<AuthenticationOptions>();
    NS_ABORT_MSG_IF(
        !IsAmong(options->transport, {"udp", "tcp"}) ||
            !IsAmong(options->connection, {"new", "open"}),
        "AuthenticationHelper: expected udp or tcp as Transport, and new or open as Connection");
    NS_ABORT_MSG_IF(ListKeys(parties) != ListKeys(m_costs),
                    "AuthenticationHelper: expected the nodes of the parties "
                        << ListNames(m_scheme.GetParties()));
    std::vector<std::vector<PartyNode>> nodes;
    std::vector<std::vector<Ptr<Installation>>> installations;
    for (const auto& party : m_scheme.GetParties())
    {
        installations.push_back(PrepareParty(party, parties.at(party), nodes.emplace_back()));
    }
    const auto layout = std::make_shared<const SchemeLayout>(m_scheme,
                                                             std::move(nodes),
                                                             0,
                                                             PartyWiring::GetLargestPart(*options));
    const uint32_t mtu = installations[0][0]->environment.node->GetObject<Ipv4>()->GetMtu(1);
    const auto scheme = std::make_shared<InstalledScheme>(
        InstalledScheme{{m_name, layout, options->timeout, options->transport == "udp", true},
                        {layout, *options, MakeTransport(), nullptr, mtu}});
    for (const auto& [party, given] : m_costs)
    {
        for (const auto& warning : ReviewPartyCosts(m_scheme, party, given))
        {
            scheme->warnings.push_back("AuthenticationHelper: " + warning.ToString());
            std::cerr << "warning: " << scheme->warnings.back() << "\n";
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
            const auto authenticate = [scheme, program, place](uint32_t number) {
                const uint32_t session = scheme->settings.layout->NumberSession(place, number);
                if (scheme->recorder)
                {
                    scheme->recorder->HandleStarted(session);
                }
                program->Authenticate(session);
            };
            application->SetParty(program, party == 0 ? std::function(authenticate) : nullptr);
            if (party != 0) // so that nodes.csv does not list it as a sender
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
