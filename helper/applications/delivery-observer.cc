/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "delivery-observer.h"

#include "ns3/abort.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-observer.h"
#include "ns3/mqtt-sessions.h"
#include "ns3/mqtt-string.h"
#include "ns3/mqtt-subscriber.h"
#include "ns3/node-list.h"
#include "ns3/program-results.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(DeliveryObserver);

/// A message for one receiver. Its times are negative until they have come.
struct DeliveryObserver::Delivery
{
    uint8_t qos{0};
    uint32_t copies{0};               //!< on their way from the receiver's broker
    CauseCode cause{CauseCode::NONE}; //!< if it is lost; NONE until that broker has routed it
    Time left{-1};                    //!< that broker
    Time received{-1};                //!< first
    uint64_t receipts{0};
    bool isReordered{false};
};

struct DeliveryObserver::Message
{
    /// A copy that has not reached a broker.
    struct Loss
    {
        const MqttBroker* broker;
        CauseCode cause;
        const Client* client; //!< on whose connection
    };

    Client* publisher{nullptr}; //!< null: it is of no helper's client, and is not recorded
    std::size_t number{0};      //!< among the publisher's
    std::string topic;
    uint64_t bytes{0};
    uint8_t qos{0};
    Time sent;
    Time arrived{-1};     //!< at the publisher's broker; negative: not yet
    bool isRouted{false}; //!< by any broker
    uint32_t copies{0};   //!< on their way to a broker

    /// Whether a broker has routed it while one of its bridges was not connected.
    bool hasMissedBridge{false};

    std::vector<Loss> losses;
    std::map<uint32_t, Delivery> deliveries; //!< by the receiver's number
    std::set<uint32_t> unrouted; //!< receivers to which no bridge takes it; see Client::isReached

    Delivery GetDelivery(uint32_t receiver) const
    {
        const auto found = deliveries.find(receiver);
        return found == deliveries.end() ? Delivery{qos, 0, CauseCode::NO_ROUTE} : found->second;
    }
};

/// A client of a broker, or what stands for a shared subscription.
class DeliveryObserver::Client final : public MqttClientObserver
{
  public:
    /// The copies that one end of the connection has written and the other has not read.
    struct Line
    {
        std::deque<Ptr<MqttCopy>> copies;
        bool isOpen{false}; //!< the other end still reads

        Ptr<MqttCopy> Pop()
        {
            if (copies.empty())
            {
                return nullptr;
            }
            auto first = copies.front();
            copies.pop_front();
            return first;
        }

        void Reset(bool opens)
        {
            copies.clear();
            isOpen = opens;
        }
    };

    explicit Client(DeliveryObserver& owner)
        : m_owner(owner)
    {
    }

    Ptr<MqttCopy> HandlePublished(const MqttPublish& publish, bool isConnected) override;

    Ptr<MqttCopy> HandleRead(const MqttPublish& /* publish */) override
    {
        return down.Pop();
    }

    void HandleClosed() override
    {
        down.Reset(false);
    }

    void HandleRequested(const std::string& wanted, bool isWanted) override
    {
        isWanted ? m_owner.m_wanted.Add(number, wanted, WantedSubscriptions::State::REQUESTED)
                 : m_owner.m_wanted.Remove(number, wanted);
    }

    /// An MqttSubscriber wants its Filter for the whole run, even if it never connects.
    void ReadFilter()
    {
        if (dynamic_cast<MqttSubscriber*>(application))
        {
            const auto present = ReadAttribute<StringValue>(*application, "Filter");
            qos = static_cast<uint8_t>(ReadAttribute<UintegerValue>(*application, "Qos"));
            if (present != filter && IsMqttSubscription(present))
            {
                HandleRequested(std::exchange(filter, present), false);
                HandleRequested(filter, true);
            }
        }
    }

    /// @return a message that it sends now.
    std::shared_ptr<Message> AddMessage(const MqttPublish& publish)
    {
        const auto& message = messages.emplace_back(std::make_shared<Message>());
        message->publisher = this;
        message->number = messages.size();
        message->topic = publish.topic;
        message->bytes = publish.payload.GetSize();
        message->qos = publish.qos;
        message->sent = Simulator::Now();
        return message;
    }

    void Receive(Message& message)
    {
        Delivery& delivery = message.deliveries.at(number);
        if (++delivery.receipts == 1 && message.publisher)
        {
            auto& latest = m_latest[{message.publisher->number, message.topic}];
            delivery.received = Simulator::Now();
            delivery.isReordered = message.number < latest;
            latest = std::max(latest, message.number);
        }
    }

    uint32_t number{0};
    std::string name;
    MqttClient* application{nullptr};   //!< null: it is a shared subscription
    const MqttBroker* broker{nullptr};  //!< null: it is not known
    const MqttBroker* bridged{nullptr}; //!< of a bridge: the broker that it is part of
    std::string filter;                 //!< of an MqttSubscriber
    uint8_t qos{2};                     //!< the highest at which it subscribes
    std::set<uint32_t> shares;          //!< numbers of its shared subscriptions
    bool hasLeft{false};                //!< by DISCONNECT
    bool isReached{false}; //!< some message has a route to it, so the others are not meant for it
    Line up;               //!< to the broker
    Line down;
    std::vector<std::shared_ptr<Message>> messages; //!< that it has published

  private:
    DeliveryObserver& m_owner;
    /// By publisher and topic, the highest Message::number that it has received.
    std::map<std::pair<uint32_t, std::string>, std::size_t> m_latest;
};

/// A message on one hop. It lasts as long as its handles, which may outlive the observer.
class DeliveryObserver::Copy final : public MqttCopy
{
  public:
    struct Hop
    {
        Client* client;           //!< whose connection it takes
        Client::Line* line;       //!< of that connection
        Client* receiver;         //!< null: the hop ends at a broker
        const MqttBroker* broker; //!< that one
    };

    /// @param isConnected whether the hop's client is
    static Ptr<MqttCopy> Make(std::shared_ptr<Message> message, const Hop& hop, bool isConnected)
    {
        auto own = std::make_unique<Copy>();
        Copy& copy = *own;
        copy.m_self = std::move(own);
        copy.message = std::move(message);
        copy.m_hop = hop;
        copy.m_delivery = hop.receiver ? &copy.message->deliveries[hop.receiver->number] : nullptr;
        ++copy.GetCount();
        const auto absence = hop.client->bridged ? CauseCode::BRIDGE_NOT_CONNECTED
                             : hop.receiver      ? CauseCode::SUBSCRIBER_NOT_SUBSCRIBED
                                                 : CauseCode::PUBLISHER_NOT_CONNECTED;
        copy.SetCause(isConnected ? CauseCode::CONNECTION_LOST : absence);
        return &copy;
    }

    static Copy* Of(const MqttPublish& publish) //!< @return null if it is not followed
    {
        return dynamic_cast<Copy*>(PeekPointer(publish.copy));
    }

    /// @return its message. One that is not followed needs a place on the line all the same.
    static std::shared_ptr<Message> GetMessage(const MqttPublish& publish)
    {
        const Copy* copy = Of(publish);
        return copy ? copy->message : std::make_shared<Message>();
    }

    /// Ends its way. @return whether it was still under way
    bool End()
    {
        GetCount() -= m_isUnderWay ? 1 : 0;
        return std::exchange(m_isUnderWay, false);
    }

    std::shared_ptr<Message> message;

  private:
    void Take(Step step) override
    {
        switch (step)
        {
        case Step::SENT:
            return Send();
        case Step::RECEIVED:
            return m_hop.receiver ? m_hop.receiver->Receive(*message) : void();
        case Step::REFUSED:
            return Lose(CauseCode::MESSAGE_REFUSED);
        case Step::DENIED:
            return Lose(CauseCode::MESSAGE_DENIED);
        case Step::DROPPED:
            return Lose(CauseCode::MESSAGE_DROPPED);
        case Step::EXPIRED:
            return Lose(CauseCode::MESSAGE_EXPIRED);
        case Step::LIMITED:
            return Lose(CauseCode::RATE_LIMITED);
        case Step::OVER_SIZE_LIMIT:
            return Lose(CauseCode::PAYLOAD_TOO_LARGE);
        case Step::OVER_WINDOW:
            return Lose(CauseCode::INBOUND_WINDOW_FULL);
        case Step::NOT_EXPORTED:
            return Lose(CauseCode::BRIDGE_LIMIT);
        case Step::OVER_BYTES:
            return Lose(CauseCode::QUEUE_BYTES);
        case Step::FORGOTTEN:
            return; // it may still be sent again
        case Step::RELEASED:
            Lose(m_cause);
            return m_self.reset();
        }
    }

    void Send()
    {
        SetCause(CauseCode::CONNECTION_LOST);
        if (m_delivery && m_delivery->receipts == 0)
        {
            m_delivery->left = Simulator::Now();
        }
        if (m_hop.line->isOpen)
        {
            m_hop.line->copies.emplace_back(this);
        }
    }

    void Lose(CauseCode cause)
    {
        if (!End())
        {
            return;
        }
        SetCause(cause);
        if (!m_delivery)
        {
            message->losses.push_back({m_hop.broker, cause, m_hop.client});
        }
    }

    void SetCause(CauseCode cause)
    {
        m_cause = cause;
        if (m_delivery)
        {
            m_delivery->cause = cause;
        }
    }

    uint32_t& GetCount() //!< of the copies under way, which include this one
    {
        return m_delivery ? m_delivery->copies : message->copies;
    }

    std::unique_ptr<Copy> m_self;
    Hop m_hop{};
    Delivery* m_delivery{nullptr};      //!< of the hop's receiver
    CauseCode m_cause{CauseCode::NONE}; //!< if it were discarded now
    bool m_isUnderWay{true};
};

Ptr<MqttCopy>
DeliveryObserver::Client::HandlePublished(const MqttPublish& publish, bool isConnected)
{
    const Copy::Hop hop{this, &up, nullptr, broker};
    if (!m_owner.m_isStarted && application->IsInitialized()) // the program records no results
    {
        return nullptr;
    }
    if (bridged)
    {
        return Copy::Make(Copy::GetMessage(publish), hop, isConnected);
    }
    const auto message = AddMessage(publish);
    m_owner.m_isStarted ? m_owner.Expect(*message) : m_owner.m_early.push_back(message);
    return Copy::Make(message, hop, isConnected);
}

class DeliveryObserver::Broker final : public MqttBrokerObserver
{
  public:
    Broker(DeliveryObserver& owner, Ptr<MqttBroker> broker)
        : application(PeekPointer(broker)),
          m_owner(owner)
    {
        broker->SetObserver(this);
        const TraceHandlers handlers({{"Connected", MakeSink(&Broker::HandleConnected, this)},
                                      {"Disconnected", MakeSink(&Broker::HandleDisconnected, this)},
                                      {"Received", MakeSink(&Broker::HandleReceived, this)}});
        handlers.Connect(broker);
    }

    Ptr<MqttCopy> HandleRead(const MqttSession& from, const MqttPublish& /* publish */) override
    {
        Client* client = Find(from.clientId);
        return client ? client->up.Pop() : nullptr;
    }

    Ptr<MqttCopy> HandleCreated(const MqttSession* from, const MqttPublish& publish) override
    {
        Client* testator = from ? Find(from->clientId) : nullptr;
        if (!testator)
        {
            return nullptr;
        }
        auto copy = testator->HandlePublished(publish, true);
        static_cast<Copy&>(*copy).message->arrived = Simulator::Now();
        return copy;
    }

    void HandleRouting(const MqttPublish& publish) override
    {
        if (Copy* copy = Copy::Of(publish))
        {
            copy->End();
            copy->message->isRouted = true;
        }
    }

    Ptr<MqttCopy> HandleMatched(const MqttPublish& publish,
                                const MqttSession& to,
                                uint8_t qos,
                                std::string_view share) override
    {
        return Find(to.clientId) ? Forward(Copy::GetMessage(publish), to, qos, share) : nullptr;
    }

    /// A receiver here that has got no copy has lost the message if it lacks a subscription that it
    /// wants. Otherwise the message was not for it: it has unsubscribed, or asked for No Local.
    void HandleRouted(const MqttPublish& publish, const std::string& /* except */) override
    {
        const Copy* copy = Copy::Of(publish);
        if (!copy)
        {
            return;
        }
        for (const Client* bridge : m_owner.m_bridges)
        {
            const bool isOwn = bridge->bridged == application || bridge->broker == application;
            copy->message->hasMissedBridge |= isOwn && !bridge->application->IsConnected();
        }
        auto& deliveries = copy->message->deliveries;
        for (const auto* wanted : m_owner.m_wanted.Find(publish.topic))
        {
            Client& client = *m_owner.m_clients[wanted->client];
            if (client.broker == application &&
                wanted->state != WantedSubscriptions::State::GRANTED)
            {
                auto& cause = deliveries[m_owner.GetReceiver(client, wanted->filter).number].cause;
                cause = cause == CauseCode::NONE ? CauseCode::SUBSCRIBER_NOT_SUBSCRIBED : cause;
            }
        }
        for (auto owed = deliveries.begin(); owed != deliveries.end();)
        {
            const bool isHere = m_owner.m_clients[owed->first]->broker == application;
            const bool isUnwanted = isHere && owed->second.cause == CauseCode::NONE;
            owed = isUnwanted ? deliveries.erase(owed) : std::next(owed);
        }
    }

    /// As in a scenario, a retained message is a new one for each new subscription.
    Ptr<MqttCopy> HandleRetained(const MqttPublish& publish,
                                 const MqttSession& to,
                                 uint8_t qos) override
    {
        if (!Find(to.clientId))
        {
            return nullptr;
        }
        Client* publisher = Copy::GetMessage(publish)->publisher;
        const auto message =
            publisher ? publisher->AddMessage(publish) : std::make_shared<Message>();
        message->arrived = Simulator::Now();
        message->isRouted = true;
        return Forward(message, to, qos, "");
    }

    void HandleSubscription(const MqttSession& session,
                            const std::string& filter,
                            bool exists) override
    {
        if (const Client* client = Find(session.clientId); client && !client->bridged)
        {
            auto& wanted = m_owner.m_wanted;
            exists ? wanted.Add(client->number, filter, WantedSubscriptions::State::GRANTED)
                   : wanted.Remove(client->number, filter);
        }
    }

    void HandleEnded(const MqttSession& session) override
    {
        if (const Client* client = Find(session.clientId))
        {
            m_owner.m_wanted.End(client->number, !client->filter.empty() || !client->hasLeft);
        }
    }

    const MqttBroker* const application;

  private:
    Client* Find(const std::string& id) const //!< @return null if no helper has installed it
    {
        const auto found = m_clients.find(id);
        const bool isHere = found != m_clients.end() && found->second->broker == application;
        return isHere ? found->second : nullptr;
    }

    Ptr<MqttCopy> Forward(const std::shared_ptr<Message>& message,
                          const MqttSession& to,
                          uint8_t qos,
                          std::string_view share)
    {
        Client& client = *Find(to.clientId);
        Copy::Hop hop{&client, &client.down, nullptr, client.bridged};
        if (!client.bridged)
        {
            hop.receiver = &m_owner.GetReceiver(client, share);
            message->deliveries[hop.receiver->number].qos = qos;
        }
        return Copy::Make(message, hop, to.connection != nullptr);
    }

    /// Finds the client anew, as a program may change its ClientId or Remote.
    void HandleConnected(const std::string& id)
    {
        m_clients.erase(id);
        const auto& all = m_owner.m_clients;
        const std::size_t likely = m_owner.m_numbers[id];
        for (std::size_t step = 0; step < all.size(); ++step)
        {
            const auto& client = all[(likely + step) % all.size()];
            const MqttClient* candidate = client->application;
            if (!candidate || candidate->GetClientId() != id || candidate->IsConnected())
            {
                continue;
            }
            const MqttBroker* dialed = m_owner.m_routes.FindBroker(*candidate);
            if (!dialed || dialed == application) // an address may be translated
            {
                m_clients[id] = client.get();
                client->broker = application;
                client->hasLeft = false;
                client->up.Reset(true);
                client->down.Reset(true);
                client->ReadFilter();
                return;
            }
        }
    }

    void HandleDisconnected(const std::string& id, MqttSessionEnd end)
    {
        if (Client* client = Find(id))
        {
            client->hasLeft = end == MqttSessionEnd::DISCONNECTED;
            if (end == MqttSessionEnd::PROTOCOL_ERROR) // as by a packet that is too large
            {
                MqttCopy::Report(client->up.Pop(), MqttCopy::Step::REFUSED);
            }
            client->up.Reset(false);
        }
    }

    void HandleReceived(const std::string& /* id */,
                        const MqttPublish& publish,
                        uint32_t /* packetBytes */,
                        Time arrived)
    {
        const Copy* copy = Copy::Of(publish);
        if (copy && copy->message->arrived.IsStrictlyNegative())
        {
            copy->message->arrived = arrived;
        }
    }

    DeliveryObserver& m_owner;
    std::map<std::string, Client*> m_clients; //!< that have connected, by id
};

TypeId
DeliveryObserver::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::DeliveryObserver").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

DeliveryObserver::DeliveryObserver() = default;

DeliveryObserver::~DeliveryObserver() = default;

void
DeliveryObserver::DoDispose()
{
    m_routes = {};
    Object::DoDispose();
}

Ptr<DeliveryObserver>
DeliveryObserver::Get()
{
    const auto holder = NodeList::GetNode(0);
    if (!holder->GetObject<DeliveryObserver>())
    {
        const auto observer = CreateObject<DeliveryObserver>();
        holder->AggregateObject(observer);
        Simulator::ScheduleDestroy([observer] {}); // the other nodes call it until they are gone
    }
    return holder->GetObject<DeliveryObserver>();
}

void
DeliveryObserver::Start()
{
    m_isStarted = true;
    std::vector<Ptr<MqttBroker>> brokers;
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        for (uint32_t number = 0; number < (*node)->GetNApplications(); ++number)
        {
            if (const auto broker = DynamicCast<MqttBroker>((*node)->GetApplication(number)))
            {
                WatchBroker(brokers.emplace_back(broker));
            }
        }
    }
    m_routes.SetBrokers(std::move(brokers));
    for (const auto& client : m_clients)
    {
        if (client->application && !client->up.isOpen)
        {
            NS_ABORT_MSG_IF(client->application->IsConnected(),
                            "IotLedgerResultsHelper: install it before Simulator::Run");
            client->name = client->application->GetClientId();
            m_numbers.emplace(client->name, client->number);
            client->broker = m_routes.FindBroker(*client->application);
            client->ReadFilter();
        }
    }
    for (const auto& early : std::exchange(m_early, {}))
    {
        Expect(*early);
    }
}

void
DeliveryObserver::Expect(Message& message)
{
    for (const auto& [broker, topic] : m_routes.Follow(message.publisher->broker, message.topic))
    {
        for (const auto* wanted : m_wanted.Find(topic))
        {
            Client& subscriber = *m_clients[wanted->client];
            if (subscriber.broker == broker)
            {
                Client& receiver = GetReceiver(subscriber, wanted->filter);
                receiver.isReached = true;
                message.deliveries[receiver.number].qos = std::min(message.qos, subscriber.qos);
            }
        }
    }
    for (const auto& topic : m_routes.ListAliases(message.topic))
    {
        for (const auto* wanted : m_wanted.Find(topic))
        {
            const Client& receiver = GetReceiver(*m_clients[wanted->client], wanted->filter);
            if (!receiver.isReached && receiver.broker != message.publisher->broker)
            {
                message.unrouted.insert(receiver.number);
            }
        }
    }
}

void
DeliveryObserver::WatchBroker(Ptr<MqttBroker> broker)
{
    const auto isIt = [&broker](const auto& own) {
        return own->application == PeekPointer(broker);
    };
    if (std::none_of(m_brokers.begin(), m_brokers.end(), isIt))
    {
        m_brokers.push_back(std::make_unique<Broker>(*this, broker));
    }
}

void
DeliveryObserver::WatchBridge(const MqttRoutes::Bridge& bridge)
{
    m_routes.AddBridge(bridge);
    WatchClient(*bridge.client);
    m_clients.back()->bridged = PeekPointer(bridge.local);
    m_bridges.push_back(m_clients.back().get());
}

void
DeliveryObserver::WatchClient(MqttClient& application)
{
    Client& client = AddClient(application.GetClientId(), m_routes.FindBroker(application));
    client.application = &application;
    application.SetObserver(&client);
}

DeliveryObserver::Client&
DeliveryObserver::AddClient(const std::string& name, const MqttBroker* broker)
{
    Client& client = *m_clients.emplace_back(std::make_unique<Client>(*this));
    client.number = static_cast<uint32_t>(m_clients.size() - 1);
    client.name = name;
    client.broker = broker;
    return client;
}

DeliveryObserver::Client&
DeliveryObserver::GetReceiver(Client& client, std::string_view filter)
{
    if (!SplitSharedFilter(filter))
    {
        return client;
    }
    const std::string name(filter);
    const auto [first, last] = m_shares.equal_range(name);
    auto share = std::find_if(first, last, [&client](const auto& known) {
        return known.second->broker == client.broker;
    });
    if (share == last)
    {
        share = m_shares.emplace(name, &AddClient(name, client.broker));
    }
    client.shares.insert(share->second->number);
    return *share->second;
}

std::vector<DeliveryObserver::Outcome>
DeliveryObserver::List(const std::vector<Ptr<MqttClient>>& clients, Time lostBefore) const
{
    std::set<uint32_t> chosen;
    for (const auto& application : clients)
    {
        const auto* client = dynamic_cast<const Client*>(application->GetObserver());
        NS_ABORT_MSG_IF(!client,
                        "IotLedgerResultsHelper: " << application->GetClientId()
                                                   << " has another observer");
        chosen.insert(client->number);
        chosen.insert(client->shares.begin(), client->shares.end());
    }
    std::vector<Outcome> outcomes;
    for (const uint32_t publisher : chosen)
    {
        for (const auto& message : m_clients[publisher]->messages)
        {
            const std::size_t before = outcomes.size();
            for (const auto& [receiver, delivery] : message->deliveries)
            {
                if (chosen.count(receiver) > 0)
                {
                    outcomes.push_back(Describe(*message, m_clients[receiver].get(), lostBefore));
                }
            }
            for (const uint32_t receiver : message->unrouted)
            {
                if (chosen.count(receiver) > 0 && !m_clients[receiver]->isReached &&
                    message->deliveries.count(receiver) == 0)
                {
                    outcomes.push_back(Describe(*message, m_clients[receiver].get(), lostBefore));
                }
            }
            if (outcomes.size() == before)
            {
                outcomes.push_back(Describe(*message, nullptr, lostBefore));
            }
        }
    }
    return outcomes;
}

std::pair<MessageFate, std::string_view>
DeliveryObserver::FindFate(const Message& message, const Client* receiver, bool isOverdue)
{
    const auto lost = [](CauseCode cause, const Client* client) {
        return std::pair(MessageFate{MessageFate::LOST, cause}, std::string_view(client->name));
    };
    const auto delivery = receiver ? message.GetDelivery(receiver->number) : Delivery();
    if (receiver ? delivery.receipts > 0 : message.isRouted)
    {
        return {{receiver ? MessageFate::DELIVERED : MessageFate::NO_SUBSCRIBER}, ""};
    }
    if (delivery.cause != CauseCode::NONE) // it has reached the receiver's broker
    {
        if (delivery.copies > 0 && !isOverdue)
        {
            return {};
        }
        const bool isSlow = delivery.copies > 0 && delivery.cause == CauseCode::CONNECTION_LOST;
        return lost(isSlow ? CauseCode::MESSAGE_TIMEOUT : delivery.cause, receiver);
    }
    for (const auto& loss : message.losses)
    {
        if (receiver && loss.broker == receiver->broker)
        {
            return lost(loss.cause, loss.client);
        }
    }
    if (message.copies > 0 && !isOverdue)
    {
        return {};
    }
    if (message.copies == 0 && !message.losses.empty())
    {
        return lost(message.losses.front().cause, message.losses.front().client);
    }
    if (!message.isRouted)
    {
        return lost(CauseCode::NOT_RECEIVED, message.publisher);
    }
    if (message.copies > 0)
    {
        return lost(CauseCode::MESSAGE_TIMEOUT, receiver);
    }
    return lost(message.hasMissedBridge ? CauseCode::BRIDGE_NOT_CONNECTED : CauseCode::UNOBSERVED,
                receiver);
}

DeliveryObserver::Outcome
DeliveryObserver::Describe(const Message& message, const Client* receiver, Time lostBefore)
{
    Outcome outcome;
    std::tie(outcome.fate, outcome.node) = FindFate(message, receiver, message.sent < lostBefore);
    if (!receiver)
    {
        return outcome;
    }
    const Delivery delivery = message.GetDelivery(receiver->number);
    TelemetryRow& row = outcome.row;
    row.publisher = message.publisher->name;
    row.receiver = receiver->name;
    row.topic = message.topic;
    row.qos = delivery.qos;
    row.bytes = message.bytes;
    row.sent = message.sent;
    row.outcome = outcome.fate.GetOutcomeName();
    row.cause = outcome.fate.GetCauseName();
    row.toBroker = TimeCell::Between(message.sent, message.arrived);
    row.inBroker = TimeCell::Between(message.arrived, delivery.left);
    if (delivery.receipts > 0)
    {
        outcome.latency = delivery.received - message.sent;
        row.received = delivery.received;
        row.latency = outcome.latency;
        row.toSubscriber = TimeCell::Between(delivery.left, delivery.received);
        row.duplicates = delivery.receipts - 1;
        row.reordered = delivery.isReordered ? 1 : 0;
    }
    return outcome;
}

} // namespace iotledger
} // namespace ns3
