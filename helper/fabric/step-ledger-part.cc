/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/built-in-functions.h"
#include "ns3/counted.h"
#include "ns3/device-key-chaincode.h"
#include "ns3/diagnostic-code.h"
#include "ns3/freezer.h"
#include "ns3/ledger-operation.h"
#include "ns3/ledger-part.h"
#include "ns3/name-list.h"
#include "ns3/network-description.h"
#include "ns3/scenario-key.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/step-ledger.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string STEP_ROUND = "steps"; //!< of the steps' transactions in transactions.csv

/// @return the operations that steps can call: the scenario's, and for a built-in chaincode also
/// `read` and `write`, unless the scenario has its own of these names.
OperationTable
ListStepOperations(const ScenarioPoint& point)
{
    OperationTable operations = point.Get<LedgerSettings>().operations;
    if (GetBuiltInFunctions().count(point.GetText("fabric.chaincode")) > 0)
    {
        const std::vector<std::string> device{"${argument:device}"};
        operations.emplace("read", OperationSpec{DeviceKeyChaincode::READ, device, true});
        operations.emplace("write", OperationSpec{DeviceKeyChaincode::WRITE, device, false});
    }
    return operations;
}

/// @return whether an operation refers only to what a party knows.
bool
SuitsStep(const OperationSpec& operation)
{
    const auto isUnknown = [](const std::string& text) {
        const ArgumentTemplate parsed(text);
        const auto names = parsed.GetArgumentNames();
        const auto isOther = [](const std::string& name) { return name != "device"; };
        return std::any_of(names.begin(), names.end(), isOther) || !parsed.GetClientNames().empty();
    };
    const auto texts = operation.GetTemplates();
    return std::none_of(texts.begin(), texts.end(), isUnknown);
}

/// Warns that the peers get a field of `network.link`, unless `network.links` overrides it.
void
WarnOfServerLink(ScenarioPoint& point, const std::string& field)
{
    const auto peer = point.Get<LedgerSettings>().organizations.front().GetNodeName(1);
    for (const auto& link : point.GetEntries("network.links"))
    {
        if (link.Find(field) && link.GetNodes("nodes").Matches(peer))
        {
            return;
        }
    }
    const std::string key = "network.link." + field;
    point.Warn(DiagnosticCode::UNSUITABLE_PROFILE,
               key,
               "the ledger's peers and orderers get this " + field + " too",
               Format("to give it to one party only, move it to network.links: [{{ nodes: "
                      "\"PARTY*\", {}: {} }}]",
                      field,
                      point.GetText(key)));
}

/// Warns if the peers get a slow or lossy `network.link`, which among the parties only devices
/// have.
void
WarnOfPoorServerLinks(ScenarioPoint& point)
{
    const auto& profile = point.FindText("network.link.profile");
    if (!profile.empty() && profile != "none") // a profile has its own warning
    {
        return;
    }
    const auto usual = *quantity::ParseRate(ScenarioSchema::Get("network.link.rate").GetDefault());
    if (point.Find("network.link.rate") && point.GetRate("network.link.rate") < usual)
    {
        WarnOfServerLink(point, "rate");
    }
    if (point.Find("network.link.loss") && point.GetNumber("network.link.loss") > 0)
    {
        WarnOfServerLink(point, "loss");
    }
}

/// Checks the operations that the steps of `authentication.schemes` call.
class StepLedgerSection : public Section
{
  public:
    using Section::Section;

    void Check(ScenarioPoint& point) const override
    {
        auto& settings = point.GetSettings<StepLedgerSettings>();
        const OperationTable operations = ListStepOperations(point);
        for (const auto& call : settings.calls)
        {
            point.Attempt({"fabric.chaincode", "workload"}, [&] {
                settings.isReadOnly[call.operation.text] = Find(point, call, operations).isReadOnly;
            });
        }
        WarnOfPoorServerLinks(point);
        for (const auto& round : point.Get<LedgerSettings>().workload.rounds)
        {
            if (round.label == STEP_ROUND || round.label == "authentication")
            {
                point.Refuse("workload.rounds",
                             "labels other than authentication and steps, which name the results "
                             "of authentication.schemes",
                             round.label);
            }
        }
    }

  private:
    static const OperationSpec& Find(const ScenarioPoint& point,
                                     const StepLedgerSettings::Call& call,
                                     const OperationTable& operations)
    {
        const auto found = operations.find(call.operation.text);
        if (found == operations.end())
        {
            RefuseValue(call.operation,
                        call.key,
                        operations.empty()
                            ? "an operation of workload.operations"
                            : "one of the operations " + ListNames(ListKeys(operations)),
                        "workload.operations defines further ones, with their function and "
                        "arguments");
        }
        if (!SuitsStep(found->second))
        {
            RefuseValue(call.operation,
                        call.key,
                        "an operation that needs no ${argument:…} but device, and no identity of "
                        "another client");
        }
        if (found->first == "read" && !found->second.isReadOnly)
        {
            point.Warn(DiagnosticCode::OTHER,
                       "workload.operations.read",
                       "the steps submit it as a transaction, and wait for its commit",
                       "for a query, add readOnly: true");
        }
        if (!found->second.organization.empty())
        {
            point.Warn("workload.operations." + found->first + ".organization",
                       "no effect on a step: the nodes of a party take the organizations in turn");
        }
        return found->second;
    }
};

/// Makes the parties of an authentication clients of the ledger, and submits what their steps call.
class StepLedgerPart : public SimulationPart, public StepLedger
{
  public:
    StepLedgerPart(SharedNetwork& network, LedgerPart& ledger)
        : m_network(network),
          m_ledger(ledger),
          m_fabric(ledger.GetNetwork())
    {
    }

    void Join(const std::string& name, Ptr<Node> node, const Machine& machine) override
    {
        const auto& [organization, peer] = *m_network.description->Get(name).ledger.peers.begin();
        m_fabric.AddClient(name, {{name, organization, {}, peer}}, node, machine);
        m_clients[name];
    }

    void Install(int64_t stream) override
    {
        m_random->SetStream(stream);
        for (auto& [name, client] : m_clients)
        {
            client.gateway = m_fabric.GetClients(name).front();
            client.channel = m_fabric.GetChannels(client.gateway->GetIdentity()).front();
            m_network.connections.Watch(client.gateway->GetNode(), name);
        }
        const OperationTable operations = ListStepOperations(m_network.scenario);
        bool readsKeys = false;
        for (const auto& call : m_network.scenario.Get<StepLedgerSettings>().calls)
        {
            const OperationSpec& operation = operations.at(call.operation.text);
            m_operations.emplace(call.operation.text, operation);
            readsKeys |= call.isSimulated && operation.function == DeviceKeyChaincode::READ;
        }
        if (readsKeys)
        {
            AddKeys();
        }
    }

    /// Connects the clients while the ledger starts, as a party's program does before it serves.
    void Start(std::function<void()> /* ended */) override
    {
        Simulator::Schedule(m_network.scenario.GetTime("workload.settleTime"), [this] {
            for (const auto& [name, client] : m_clients)
            {
                const Freezer::Scope ofNode(client.gateway->GetNode());
                client.gateway->Connect();
            }
        });
    }

    void Finish() override
    {
        for (const auto& [name, client] : m_clients)
        {
            client.gateway->LeaveInFlight();
        }
        m_ledger.GetRecorder().HandleRoundEnded(STEP_ROUND);
    }

    Client GetClient(const std::string& name) const override
    {
        const auto& peer = m_fabric.GetParticipant(m_fabric.GetUsers(name).front().peer);
        return {peer.environment.node, FabricNetwork::GetProcesses(m_fabric.GetParticipant(name))};
    }

    void AddLoad(std::function<void()> begin, std::function<std::string()> getAwaited) override
    {
        const auto getAllAwaited = [this, getAwaited = std::move(getAwaited)] {
            if (m_phase == Phase::DRAINING)
            {
                return Counted(m_pending, "calls") + " of the steps to end";
            }
            return m_phase == Phase::LOADING ? getAwaited() : "";
        };
        m_ledger.GetCourse().AddLoad({std::move(begin), getAllAwaited});
    }

    void HandleLoadEnded() override
    {
        m_phase = Phase::DRAINING;
        EndIfAnswered();
    }

    void Submit(Call call) override
    {
        const Connection& client = m_clients.at(call.client);
        const uint64_t number = m_transactions++;
        const std::map<std::string, std::string> arguments{{"device", call.subject}};
        auto context = MakeClientContext(client.gateway,
                                         call.client,
                                         STEP_ROUND,
                                         number,
                                         m_network.scenario.GetSeed(),
                                         m_random);
        context.index = call.subjectIndex;
        context.arguments = &arguments;
        const auto request = m_operations.at(call.operation)
                                 .MakeRequest(client.channel, m_fabric.GetChaincode(), context);
        ++m_pending;
        client.gateway->Invoke(request, [this, number, call](const TransactionResult& result) {
            m_ledger.RecordEnded(STEP_ROUND, number, call.client, call.operation, result);
            const std::string failure = result.IsSuccess() ? "" : result.code;
            Simulator::ScheduleNow([done = call.done, failure] { done(failure); });
            --m_pending;
            EndIfAnswered();
        });
    }

  private:
    enum class Phase
    {
        LOADING,
        DRAINING, //!< the authentications have ended, but not all their calls
        OVER,
    };

    /// How a node reaches the ledger.
    struct Connection
    {
        Ptr<FabricGatewayClient> gateway;
        std::string channel;
    };

    /// Has the ledger's startup write the keys that steps will read.
    void AddKeys() const
    {
        std::set<std::string> channels;
        for (const auto& [name, client] : m_clients)
        {
            channels.insert(client.channel);
        }
        for (const auto& [party, size] : m_network.scenario.Get<StepLedgerSettings>().subjects)
        {
            for (uint32_t added = 0; added < size; added += DeviceKeyChaincode::MOST_ADDED)
            {
                const uint32_t count = std::min(size - added, DeviceKeyChaincode::MOST_ADDED);
                const std::vector<std::string> texts{DeviceKeyChaincode::ADD,
                                                     party,
                                                     std::to_string(added + 1),
                                                     std::to_string(count)};
                const std::vector<SharedBytes> arguments(texts.begin(), texts.end());
                for (const auto& channel : channels)
                {
                    m_ledger.GetCourse().AddSetup({channel, m_fabric.GetChaincode(), arguments});
                }
            }
        }
    }

    void EndIfAnswered()
    {
        if (m_phase == Phase::DRAINING && m_pending == 0)
        {
            m_phase = Phase::OVER;
            m_ledger.GetCourse().HandleLoadEnded();
        }
    }

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    FabricNetwork& m_fabric;
    std::map<std::string, Connection> m_clients;         //!< by the name of their node
    std::map<std::string, LedgerOperation> m_operations; //!< by name
    Ptr<UniformRandomVariable> m_random{CreateObject<UniformRandomVariable>()};
    Phase m_phase{Phase::LOADING};
    uint64_t m_transactions{0}; //!< so far
    uint64_t m_pending{0};      //!< of them
};

const StepLedgerSection STEP_LEDGER_SECTION("authenticationLedger");

const PartMaker STEP_LEDGER_PART("authenticationLedger", [](Simulation& simulation) {
    simulation.Add<StepLedgerPart>(*simulation.Find<LedgerPart>());
});

} // namespace

} // namespace iotledger
} // namespace ns3
