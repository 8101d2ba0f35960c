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
#include "ns3/mqtt-part.h"
#include "ns3/progress-watchdog.h"
#include "ns3/random-variable-stream.h"
#include "ns3/scenario-point.h"
#include "ns3/sending-period.h"
#include "ns3/simulation.h"
#include "ns3/timeout-waits.h"
#include "ns3/traffic-part.h"

#include <map>
#include <optional>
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
 * Makes subscribers of a TrafficPart clients of the ledger, which submit a transaction for some of
 * the readings that they receive. A subscriber that anchors one in N readings takes those whose
 * TelemetryId has numbers that add up to a multiple of N. So the publishers take turns, and it is
 * known of a lost reading whether it was due.
 *
 * Publishing begins when the chaincode can be called. The ledger waits for the traffic, and for the
 * transactions that it has caused.
 *
 * Left out: a failed transaction is not repeated, and hashing a payload takes no time.
 */
class AnchoringPart : public SimulationPart
{
  public:
    AnchoringPart(SharedNetwork& network,
                  TrafficPart& traffic,
                  SendingPeriod& period,
                  LedgerPart& ledger,
                  AnchorRecorder& recorder)
        : m_network(network),
          m_traffic(traffic),
          m_period(period),
          m_ledger(ledger),
          m_nodes(network, ledger),
          m_recorder(recorder),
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
        m_every.resize(receivers.size());
        for (std::size_t number = 0; number < receivers.size(); ++number)
        {
            const auto& name = receivers[number].name;
            if (const auto found = m_subscribers.find(name); found != m_subscribers.end())
            {
                m_every[number] = found->second.group.every;
                for (const std::size_t share : receivers[number].shares)
                {
                    m_every[share] = m_every[number];
                }
                m_network.connections.Watch(m_nodes.GetEnvironment(name).node, name);
            }
        }
        m_traffic.SetConsumer(
            [this](std::size_t receiver, const auto& publish) { Submit(receiver, publish); });
        m_period.WhenEnded([this] {
            m_watchdog.Start(m_network.scenario.GetTime("traffic.patience"),
                             [this] { GiveUpFrozen(); });
            EndIfAnswered();
        });
        m_ledger.GetCourse().AddLoad({[this, release = m_period.Hold("publishing to start")] {
                                          EndIfAnswered();
                                          release();
                                      },
                                      [this] { return GetAwaitedAnchors(); }});
    }

    void Finish() override
    {
        m_isOver = true;
        m_watchdog.Stop();
        for (const auto& [name, subscriber] : m_subscribers)
        {
            m_nodes.GetClient(name)->LeaveInFlight();
        }
        m_ledger.GetRecorder().HandleRoundEnded(ANCHORING_ROUND);
        const auto& senders = m_traffic.GetRecorder().GetSenders();
        bool isAnyDue = false;
        for (TelemetryId id; id.publisher < senders.size(); ++id.publisher)
        {
            for (id.message = 0; id.message < senders[id.publisher].sent.size(); ++id.message)
            {
                for (const std::size_t receiver : senders[id.publisher].receivers)
                {
                    if (IsDue(receiver, id))
                    {
                        Record(id, receiver);
                        isAnyDue = true;
                    }
                }
            }
        }
        if (!isAnyDue)
        {
            m_network.events.Add("run",
                                 "no-readings",
                                 "no reading is due at the subscribers with anchorEvery");
        }
    }

  private:
    struct Subscriber
    {
        const AnchoringGroup& group;
        LedgerOperation operation;
        uint64_t pending{0}; //!< its share of m_pending
    };

    bool IsDue(std::size_t receiver, TelemetryId id) const
    {
        const uint32_t every = m_every[receiver];
        return every > 0 && (uint64_t{id.publisher} + id.message) % every == 0;
    }

    /// @return the row in the TelemetryRecorder of a reading that a subscriber receives now;
    /// nothing if the reading is not due, or a duplicate
    std::optional<std::size_t> FindDueRow(std::size_t receiver, TelemetryId id) const
    {
        const auto& telemetry = m_traffic.GetRecorder();
        if (id.publisher >= telemetry.GetSenders().size() || !IsDue(receiver, id))
        {
            return std::nullopt;
        }
        const auto& sender = telemetry.GetSenders()[id.publisher];
        auto subscriptions = telemetry.GetReceivers()[receiver].shares;
        subscriptions.insert(subscriptions.begin(), receiver); // as in TelemetryRecorder::Add
        for (const std::size_t subscription : subscriptions)
        {
            const auto row = sender.FindRow(id.message, subscription);
            if (row && sender.received[*row].IsNegative())
            {
                return row;
            }
        }
        return std::nullopt;
    }

    /// Gives the AnchorRecorder a row of the TelemetryRecorder, which has finished.
    void Record(TelemetryId id, std::size_t receiver)
    {
        const auto& telemetry = m_traffic.GetRecorder();
        const auto& sender = telemetry.GetSenders()[id.publisher];
        const std::size_t row = sender.FindRow(id.message, receiver).value();
        Anchor anchor{sender.name,
                      "publisher",
                      id.message,
                      sender.topic,
                      telemetry.GetReceivers()[receiver].name};
        anchor.sent = anchor.verified = anchor.published = sender.sent[id.message];
        anchor.arrived = sender.passages[row].arrived;
        anchor.forwarded = sender.passages[row].left;
        anchor.received = anchor.decrypted = sender.received[row];
        anchor.outcome = "unsubmitted";
        if (anchor.received.IsNegative())
        {
            anchor.SetFate(telemetry.GetFate(id.publisher, row));
        }
        if (const auto found = m_transactions.find({id.publisher, row});
            found != m_transactions.end())
        {
            anchor.transactions = {found->second};
        }
        m_recorder.Add(std::move(anchor));
    }

    /// Submits the transaction of a reading, if it is due. @param receiver that has received it
    void Submit(std::size_t receiver, const MqttPublish& publish)
    {
        const auto id = TelemetryId::FromPayload(publish.payload);
        const auto row = id && !m_isOver ? FindDueRow(receiver, *id) : std::nullopt;
        if (!row)
        {
            return;
        }
        const uint64_t index = m_transactions.size();
        const uint64_t number = m_recorder.AddTransaction();
        m_transactions[{id->publisher, *row}] = number;
        const auto& telemetry = m_traffic.GetRecorder();
        const auto& name = telemetry.GetReceivers()[receiver].name;
        auto& subscriber = m_subscribers.at(name);
        const auto payload = publish.payload.ToString();
        const std::map<std::string, std::string> arguments{
            {"publisher", telemetry.GetSenders()[id->publisher].name},
            {"reading", std::to_string(id->message)},
            {"topic", publish.topic},
            {"payload", payload},
            {"digest", SharedBytes(Sha256({payload})).ToHex()}};
        auto context = m_nodes.MakeContext(name, ANCHORING_ROUND, index, m_draw);
        context.now +=
            Seconds(static_cast<double>(m_ledger.GetNetwork().GetEpoch() - DEFAULT_EPOCH));
        context.arguments = &arguments;
        ++m_pending;
        ++subscriber.pending;
        m_network.waits->End(this);
        m_nodes.GetClient(name)->Invoke(
            subscriber.operation.MakeRequest(m_nodes.GetChannels(name).front(),
                                             m_ledger.GetNetwork().GetChaincode(),
                                             context),
            [this, &name, &operation = subscriber.group.operationName, index, number](
                const TransactionResult& result) {
                m_ledger.RecordEnded(ANCHORING_ROUND, index, name, operation, result);
                m_recorder.HandleEnded(number, {name, ANCHORING_ROUND, index, result});
                --m_pending;
                --m_subscribers.at(name).pending;
                EndIfAnswered();
            });
    }

    std::string GetAwaitedAnchors() const
    {
        return m_isOver        ? ""
               : m_pending > 0 ? Counted(m_pending, "transactions") + " of subscribers to end"
                               : "readings to anchor";
    }

    /// Ends the load if only frozen subscribers have transactions, whose timeouts never expire.
    void GiveUpFrozen()
    {
        for (const auto& [name, subscriber] : m_subscribers)
        {
            if (subscriber.pending > 0 && !m_network.faults.IsFrozen(name))
            {
                return;
            }
        }
        if (m_pending > 0 && !std::exchange(m_isOver, true))
        {
            m_ledger.GetCourse().HandleLoadEnded();
        }
    }

    void EndIfAnswered()
    {
        if (m_isOver || m_pending > 0 || !m_ledger.GetCourse().HasBegun())
        {
            return;
        }
        m_isOver = m_period.HasEnded();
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
    SendingPeriod& m_period;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    AnchorRecorder& m_recorder;
    std::vector<uint32_t> m_every; //!< by receiver; 0: it anchors nothing
    /// Their numbers in the AnchorRecorder, by publisher and its row in the TelemetryRecorder.
    std::map<std::pair<uint32_t, std::size_t>, uint64_t> m_transactions;
    Ptr<UniformRandomVariable> m_draw;               //!< for the arguments of operations
    std::map<std::string, Subscriber> m_subscribers; //!< those that anchor, by name
    uint64_t m_pending{0};                           //!< transactions that have not ended
    ProgressWatchdog m_watchdog;                     //!< from the end of the traffic
    bool m_isOver{false};
};

const PartMaker ANCHORING_PART("anchoring", [](Simulation& simulation) {
    simulation.Add<AnchoringPart>(*simulation.Find<TrafficPart>(),
                                  *simulation.Find<MqttPart>()->FindPeriod("traffic"),
                                  *simulation.Find<LedgerPart>(),
                                  *simulation.Find<AnchorRecorder>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
