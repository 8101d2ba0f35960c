/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/counted.h"
#include "ns3/device-part.h"
#include "ns3/ledger-nodes.h"
#include "ns3/ledger-part.h"
#include "ns3/name-list.h"
#include "ns3/platform-part.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/**
 * Makes the devices of a DevicePart clients of the ledger, and lets them ask the platform's
 * services.
 *
 * Their programs begin when the chaincode can be called, or when the platform's applications begin
 * to ask. The ledger waits for the programs, and for the calls that they have made. Their
 * transactions are in transactions.csv, as those of the round `devices`.
 */
class DeviceLedgerPart : public SimulationPart
{
  public:
    /// @param platform null: the scenario has none
    DeviceLedgerPart(SharedNetwork& network,
                     DevicePart& devices,
                     LedgerPart& ledger,
                     PlatformPart* platform)
        : m_network(network),
          m_devices(devices),
          m_ledger(ledger),
          m_platform(platform),
          m_nodes(network, ledger)
    {
    }

    void AddNodes() override
    {
        std::map<std::string, ClientAttributes> attributes; // by group
        for (const auto& group : m_network.scenario.GetEntries("devices"))
        {
            attributes[group.GetLabel()] =
                ReadClientAttributes(GetField(group.GetValue(), "attributes"),
                                     group.GetName("attributes"));
        }
        for (const auto& device : m_devices.GetDevices())
        {
            if (const auto& own = device.environment; device.group->usesLedger)
            {
                m_nodes.Join(own.name, own.node, own.machine, attributes[device.group->name]);
            }
        }
    }

    void Install(int64_t stream) override
    {
        m_stream = stream;
        std::size_t number = 0;
        for (const auto& device : m_devices.GetDevices())
        {
            if (device.group->usesLedger)
            {
                Equip(*device.node, number++);
                m_network.connections.Watch(device.environment.node, device.environment.name);
            }
        }
        m_devices.Hold([this] { EndIfAnswered(); });
        const std::function<void()> begin = [this] { m_devices.Begin(); };
        if (m_platform)
        {
            m_platform->SetAskingCallback(begin);
        }
        m_ledger.GetCourse().AddLoad(
            {m_platform ? [] {} : begin, [this] { return GetAwaitedCalls(); }});
    }

    void Finish() override
    {
        for (const auto& device : m_devices.GetDevices())
        {
            if (device.group->usesLedger)
            {
                m_nodes.GetClient(device.environment.name)->LeaveInFlight();
            }
        }
        m_ledger.GetRecorder().HandleRoundEnded(ROUND);
    }

  private:
    static constexpr const char* ROUND = "devices";

    /// How a device reaches the ledger.
    struct Client
    {
        const std::string& name; //!< of the device
        Ptr<FabricGatewayClient> gateway;
        std::string channel;
    };

    /// @param number of the client, from 0
    void Equip(DeviceNode& node, std::size_t number)
    {
        const auto& name = node.GetName();
        const Client client{node.GetName(),
                            m_nodes.GetClient(name),
                            m_nodes.GetChannels(name).front()};
        node.GetAccess().transact = [this, client](const auto& invocation, const auto& done) {
            Transact(client, invocation, done);
        };
        node.GetAccess().listen = [this, client](const auto& request) {
            return Listen(client, request);
        };
        if (!m_platform)
        {
            return;
        }
        node.GetAccess().call = [this, &name, number](const std::string& service,
                                                      const std::string& method,
                                                      const DeviceNode::Texts& arguments,
                                                      const auto& done) {
            const auto application =
                FindApplication({name, service, m_nodes.GetOrganization(name), number});
            ++m_pending;
            // A new application has started by then.
            Simulator::Schedule(NanoSeconds(1), [this, application, method, arguments, done] {
                application->Call(method, arguments, [this, done](const ServiceCall& call) {
                    Answer([done, call] { done(call); });
                });
            });
        };
    }

    /// A transaction, however often a program submits it.
    struct Submission
    {
        std::optional<uint64_t> number{}; //!< of its first row, until that is written
        Time began{};
        bool hasStatus{false};
    };

    std::string ChooseChaincode(const std::string& name) const
    {
        return name.empty() ? m_ledger.GetNetwork().GetChaincode() : name;
    }

    void Transact(const Client& client,
                  const DeviceNode::Invocation& invocation,
                  const DeviceNode::Done<TransactionResult>& done)
    {
        const auto& arguments = invocation.arguments;
        TransactionRequest request{client.channel,
                                   ChooseChaincode(invocation.chaincode),
                                   std::vector<SharedBytes>(arguments.begin(), arguments.end()),
                                   invocation.isReadOnly,
                                   invocation.endorsers,
                                   invocation.transient};
        request.keepsPrepared = true;
        request.isEndorseOnly = invocation.isEndorseOnly;
        if (!invocation.preparedId.empty())
        {
            request.prepared = {invocation.preparedId, invocation.preparedPayload};
        }
        Submission fresh;
        const bool isRepeated = request.prepared && m_submissions.count(request.prepared->id) > 0;
        if (!request.isEndorseOnly && !isRepeated)
        {
            fresh = {m_transactions++, Simulator::Now()};
        }
        if (request.prepared)
        {
            m_submissions.emplace(request.prepared->id, fresh);
        }
        ++m_pending;
        const auto ended = [this,
                            &name = client.name,
                            done,
                            fresh,
                            isEndorseOnly = invocation.isEndorseOnly,
                            function = arguments.empty() ? "" : arguments.front()](
                               const TransactionResult& result) {
            if (!isEndorseOnly || !result.prepared) // else it gets its row when it is submitted
            {
                Record(fresh, name, function, result);
            }
            Answer([done, result] { done(result); });
        };
        client.gateway->Invoke(request, ended);
    }

    /// Writes the row of a call, unless its transaction already has a commit status: Fabric commits
    /// a transaction once, and answers for each further copy with the status of the first.
    /// @param fresh applies if the transaction is not known yet
    void Record(Submission fresh,
                const std::string& client,
                const std::string& function,
                TransactionResult result)
    {
        if (result.prepared)
        {
            m_submissions.emplace(result.transactionId, fresh);
        }
        const auto known = m_submissions.find(result.transactionId);
        Submission& submission = known == m_submissions.end() ? fresh : known->second;
        if (submission.hasStatus)
        {
            return;
        }
        submission.hasStatus = !result.committed.IsStrictlyNegative();
        const auto number = std::exchange(submission.number, std::nullopt);
        if (number) // a later copy may have overtaken the first
        {
            result.submitted = submission.began;
        }
        m_ledger.RecordEnded(ROUND, number ? *number : m_transactions++, client, function, result);
    }

    DeviceNode::Close Listen(const Client& client, const DeviceNode::EventRequest& request) const
    {
        // The program hears of both by events of their own, as in Answer.
        const auto received = [tell = request.received](const auto& events) {
            for (const auto& event : events)
            {
                Simulator::ScheduleNow([tell, event] { tell(event); });
            }
        };
        const auto ended = [tell = request.ended](const std::string& error) {
            Simulator::ScheduleNow([tell, error] { tell(error); });
        };
        const uint64_t number = client.gateway->SubscribeEvents(client.channel,
                                                                ChooseChaincode(request.chaincode),
                                                                request.startBlock,
                                                                request.afterTransaction,
                                                                received,
                                                                ended);
        return [gateway = PeekPointer(client.gateway), number] { gateway->Unsubscribe(number); };
    }

    /// @return the application by which a device asks for a service. @throws std::invalid_argument
    /// if none can
    Ptr<ServiceApplication> FindApplication(const PlatformClients::ServiceDemand& demand)
    {
        auto& application = m_applications[{demand.node, demand.service}];
        if (!application)
        {
            application = m_platform->StartApplication(demand);
            m_stream += application ? application->AssignStreams(m_stream) : 0;
        }
        if (!application)
        {
            const auto offers = ListOffers(m_network.scenario.Get<PlatformSettings>().providers);
            throw std::invalid_argument(Format(
                "expected a service that a provider offers on a channel of {} ({}), got '{}'",
                demand.node,
                ListNames(ListKeys(offers)),
                demand.service));
        }
        return application;
    }

    /// Has a program hear of a call's end by an event of its own: its client may be in the middle
    /// of something.
    void Answer(const std::function<void()>& tell)
    {
        Simulator::ScheduleNow([this, tell] {
            tell();
            --m_pending;
            EndIfAnswered();
        });
    }

    std::string GetAwaitedCalls() const
    {
        const auto programs = m_devices.GetAwaited();
        return programs.empty() && m_pending > 0
                   ? Counted(m_pending, "calls") + " of devices to end"
                   : programs;
    }

    void EndIfAnswered()
    {
        if (m_pending == 0 && m_devices.GetAwaited().empty())
        {
            m_ledger.GetCourse().HandleLoadEnded();
        }
    }

    SharedNetwork& m_network;
    DevicePart& m_devices;
    LedgerPart& m_ledger;
    PlatformPart* m_platform;
    LedgerNodes m_nodes;
    std::map<std::pair<std::string, std::string>, Ptr<ServiceApplication>>
        m_applications;                              //!< by node and service
    int64_t m_stream{0};                             //!< the next that is free
    std::map<std::string, Submission> m_submissions; //!< by transaction id
    uint64_t m_transactions{0};                      //!< so far
    uint64_t m_pending{0}; //!< transactions and requests that have not ended
};

const Section DEVICE_LEDGER_SECTION("deviceLedger");

const PartMaker DEVICE_LEDGER_PART("deviceLedger", [](Simulation& simulation) {
    simulation.Add<DeviceLedgerPart>(*simulation.Find<DevicePart>(),
                                     *simulation.Find<LedgerPart>(),
                                     simulation.Find<PlatformPart>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
