/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/anchor-recorder.h"
#include "ns3/anchoring-section.h"
#include "ns3/block-hash.h"
#include "ns3/counted.h"
#include "ns3/default-epoch.h"
#include "ns3/ledger-nodes.h"
#include "ns3/ledger-operation.h"
#include "ns3/ledger-part.h"
#include "ns3/random-variable-stream.h"
#include "ns3/scenario-point.h"
#include "ns3/simulation.h"
#include "ns3/timeout-waits.h"
#include "ns3/traffic-part.h"

#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/**
 * Makes subscribers of a TrafficPart clients of the ledger, which submit a transaction for some of
 * the readings that they receive. AnchorRecorder says for which, and writes anchors.csv.
 *
 * Publishing begins when the chaincode can be called. The ledger waits for the traffic, and for the
 * transactions that it has caused.
 *
 * Left out: a failed transaction is not repeated, and hashing a payload takes no time.
 */
class AnchoringPart : public SimulationPart
{
  public:
    AnchoringPart(SharedNetwork& network, TrafficPart& traffic, LedgerPart& ledger)
        : m_network(network),
          m_traffic(traffic),
          m_ledger(ledger),
          m_nodes(network, ledger),
          m_recorder(network.run, traffic.GetRecorder(), ledger.GetNetwork()),
          m_draw(CreateObject<UniformRandomVariable>())
    {
    }

    void AddNodes() override
    {
        const auto& groups = m_network.scenario.Get<AnchoringSettings>().groups;
        const auto& subscribers = m_network.scenario.Get<TrafficSettings>().subscribers;
        auto own = m_traffic.GetSubscribers().begin();
        for (std::size_t i = 0; i < groups.size(); ++i)
        {
            const auto& group = groups[i];
            for (const auto end = own + subscribers[i].count; own != end; ++own)
            {
                if (group.every == 0)
                {
                    continue;
                }
                m_nodes.Join(own->name, own->node, own->machine);
                m_subscribers.emplace(own->name,
                                      Subscriber{group, LedgerOperation(group.operation)});
            }
        }
    }

    void Install(int64_t stream) override
    {
        m_draw->SetStream(stream);
        const auto& receivers = m_traffic.GetRecorder().GetReceivers();
        for (std::size_t number = 0; number < receivers.size(); ++number)
        {
            const auto& name = receivers[number].name;
            if (const auto found = m_subscribers.find(name); found != m_subscribers.end())
            {
                m_recorder.AddSubscriber(number, found->second.group.every);
                m_network.connections.Watch(m_nodes.GetEnvironment(name).node, name);
            }
        }
        m_traffic.Hold(
            {[this](std::size_t receiver, const auto& publish) { Submit(receiver, publish); },
             [this] { EndIfAnswered(); }});
        m_ledger.GetCourse().AddLoad({[this] {
                                          m_network.waits->Begin(this);
                                          m_traffic.Release();
                                      },
                                      [this] { return GetAwaitedAnchors(); }});
    }

    void Finish() override
    {
        m_isOver = true;
        for (const auto& [name, subscriber] : m_subscribers)
        {
            m_nodes.GetClient(name)->FailPending(GrpcCode::DEADLINE_EXCEEDED,
                                                 AnchorRecorder::RUN_ENDED);
        }
        m_ledger.GetRecorder().HandleRoundEnded(ANCHORING_ROUND);
    }

    void Write(const std::string& folder) const override
    {
        m_recorder.MakeTable().Write(folder + "/anchors.csv");
    }

  private:
    struct Subscriber
    {
        const AnchoringGroup& group;
        LedgerOperation operation;
    };

    /// Submits the transaction of a reading, if it is due. @param receiver that has received it
    void Submit(std::size_t receiver, const MqttPublish& publish)
    {
        const auto id = TelemetryId::FromPayload(publish.payload);
        const auto number =
            id && !m_isOver ? m_recorder.HandleReceived(receiver, *id) : std::nullopt;
        if (!number)
        {
            return;
        }
        const auto& telemetry = m_traffic.GetRecorder();
        const auto& name = telemetry.GetReceivers()[receiver].name;
        const auto& subscriber = m_subscribers.at(name);
        const auto payload = publish.payload.ToString();
        const std::map<std::string, std::string> arguments{
            {"publisher", telemetry.GetSenders()[id->publisher].name},
            {"reading", std::to_string(id->message)},
            {"topic", publish.topic},
            {"payload", payload},
            {"digest", SharedBytes(Sha256({payload})).ToHex()}};
        auto context = m_nodes.MakeContext(name, ANCHORING_ROUND, *number, m_draw);
        context.now +=
            Seconds(static_cast<double>(m_ledger.GetNetwork().GetEpoch() - DEFAULT_EPOCH));
        context.arguments = &arguments;
        ++m_pending;
        m_network.waits->End(this);
        m_nodes.GetClient(name)->Invoke(
            subscriber.operation.MakeRequest(m_nodes.GetChannels(name).front(),
                                             m_ledger.GetNetwork().GetChaincode(),
                                             context),
            [this, &name, &operation = subscriber.group.operationName, index = *number](
                const TransactionResult& result) {
                m_ledger.RecordEnded(ANCHORING_ROUND, index, name, operation, result);
                m_recorder.HandleEnded(index, result);
                --m_pending;
                EndIfAnswered();
            });
    }

    std::string GetAwaitedAnchors() const
    {
        return m_isOver        ? ""
               : m_pending > 0 ? Counted(m_pending, "transactions") + " of subscribers to end"
                               : "readings to anchor";
    }

    void EndIfAnswered()
    {
        if (m_isOver || m_pending > 0)
        {
            return;
        }
        m_isOver = m_traffic.GetAwaited().empty();
        if (!m_isOver)
        {
            m_network.waits->Begin(this); // the ledger only waits for the traffic
            return;
        }
        m_network.waits->End(this);
        m_ledger.GetCourse().HandleLoadEnded();
    }

    SharedNetwork& m_network;
    TrafficPart& m_traffic;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    AnchorRecorder m_recorder;
    Ptr<UniformRandomVariable> m_draw;               //!< for the arguments of operations
    std::map<std::string, Subscriber> m_subscribers; //!< those that anchor, by name
    uint64_t m_pending{0};                           //!< transactions that have not ended
    bool m_isOver{false};
};

const PartMaker ANCHORING_PART("anchoring", [](Simulation& simulation) {
    simulation.Add<AnchoringPart>(*simulation.Find<TrafficPart>(), *simulation.Find<LedgerPart>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
