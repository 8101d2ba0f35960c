/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "message-tracker.h"

#include "ns3/bridged-topic.h"
#include "ns3/direct-simulator.h"
#include "ns3/inet-socket-address.h"
#include "ns3/mqtt-rows.h"
#include "ns3/mqtt-string.h"
#include "ns3/pointer.h"
#include "ns3/prefetch.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// A published message, as long as a node holds a copy of it.
struct MessageTracker::Message
{
    MessageTracker* tracker;
    const Client* publisher{nullptr};
    Copy* newest{nullptr};   //!< of its copies
    Copy* oldest{nullptr};   //!< from the publisher; of a retained message, to the subscriber
    uint32_t held{0};        //!< copies that have handles
    bool isRepeated{false};  //!< a subscriber may have several copies
    bool isSimulated{false}; //!< a simulated client published it, not a guest with its id
    bool isFollowed{false};  //!< see Follower
    uint64_t label{0};       //!< see Listener
    Time sent{};
    std::string topic{};
    uint32_t origin{0}; //!< the broker at which it has that topic
    uint64_t number{0}; //!< rises in the order of publishing
};

class MessageTracker::Copy final : public MqttCopy
{
  public:
    static Copy& Of(const MqttPublish& publish)
    {
        return static_cast<Copy&>(*PeekPointer(publish.copy));
    }

    /// @return a handle; the message is held until all handles of all its copies are gone.
    Ptr<MqttCopy> Hold()
    {
        ++message->held;
        return this;
    }

    uint32_t client{0};     //!< at one end of its hop
    uint32_t subscriber{0}; //!< whom it is for: that client, or one behind its hop
    uint32_t share{0};      //!< the stand-in of the shared subscription that it is for; 0: none
    Message* message{nullptr};
    Copy* older{nullptr};  //!< of the same message, or the next free one
    Copy* newer{nullptr};  //!< of the same message
    Copy* behind{nullptr}; //!< on the connection
    Time time;             //!< when it entered its hop or was last sent; if delivered, when it was
    MessageFate fate;      //!< DELIVERED also means that a broker has routed it
    uint8_t qos{0};
    bool isToBroker{false};
    bool isInTransit{false}; //!< its hop ends at a broker or a bridge, not at a subscriber
    bool wasAbsent{false};   //!< the client was, at `time`
    bool isOnConnection{false};
    bool isStranded{false};  //!< it is in transit, and the subscribers behind it have their copies
    bool isTimed{false};     //!< its subscriber is
    bool isForgotten{false}; //!< it cannot arrive unless it is sent again
    bool isReordered{false};
    uint32_t receipts{0}; //!< by its subscriber's application

  private:
    void Take(Step step) override
    {
        message->tracker->Take(*this, step);
    }
};

/// A client of a broker, or what stands in for a broker or a shared subscription in the tables.
class MessageTracker::Client final : public MqttClientObserver
{
  public:
    /// The copies that one end of the connection has written and the other has not read.
    struct Line
    {
        Copy* first{nullptr};
        Copy* last{nullptr};
        bool isOpen{false}; //!< the other end still reads
        int64_t read{0};    //!< [steps of Time] when it last did
        int64_t written{0}; //!< [steps of Time] when this end last wrote

        void Push(Copy& copy)
        {
            written = DirectSimulator::GetSteps();
            if (isOpen && !std::exchange(copy.isOnConnection, true))
            {
                copy.Ref();
                (first ? last->behind : first) = &copy;
                last = &copy;
            }
        }

        Ptr<MqttCopy> Pop()
        {
            Copy* copy = std::exchange(first, first->behind);
            copy->behind = nullptr;
            copy->isOnConnection = false;
            return {copy, false};
        }

        Ptr<MqttCopy> Read()
        {
            read = DirectSimulator::GetSteps();
            return Pop();
        }

        void Reset(bool opens)
        {
            while (first)
            {
                Pop();
            }
            isOpen = opens;
        }
    };

    Client(MessageTracker& owner, std::string clientId)
        : tracker(owner),
          id(std::move(clientId))
    {
    }

    /// @return @p cause, or why the client was refused if @p cause is only its absence.
    CauseCode Explain(CauseCode cause) const
    {
        const bool isAbsence = cause == CauseCode::PUBLISHER_NOT_CONNECTED ||
                               cause == CauseCode::BRIDGE_NOT_CONNECTED ||
                               cause == CauseCode::SUBSCRIBER_NOT_SUBSCRIBED;
        return isAbsence && refusal != CauseCode::NONE ? refusal : cause;
    }

    Ptr<MqttCopy> HandlePublished(const MqttPublish& publish, bool isConnected) override
    {
        Message& message = isBridge && publish.copy ? *Copy::Of(publish).message
                                                    : tracker.AddPublished(*this, publish);
        message.isSimulated |= !isBridge;
        message.isRepeated |= isBridge; // it may come back, or be sent again as a retained one
        Copy& copy = tracker.AddCopy(message, *this, true, publish.qos);
        copy.wasAbsent = !isConnected;
        auto held = copy.Hold();
        if (!isBridge)
        {
            tracker.AddUnrouted(message);
        }
        return held;
    }

    Ptr<MqttCopy> HandleRead(const MqttPublish& /* publish */) override
    {
        if (!down.first)
        {
            return nullptr;
        }
        tracker.PrefetchNewer(*down.first);
        return down.Read();
    }

    void HandleClosed() override
    {
        down.Reset(false);
    }

    void HandleRequested(const std::string& filter, bool isWanted) override
    {
        isWanted ? tracker.m_wanted.Add(number, filter, WantedSubscriptions::State::REQUESTED)
                 : tracker.m_wanted.Remove(number, filter);
    }

    std::string GetName() const //!< @return its identifier, as a table has it
    {
        return isSimulated ? id : GuardCell("client", id);
    }

    // What a delivery needs comes first, in one line of the processor's cache.
    Line down; //!< from the broker
    uint32_t number{0};
    uint32_t group{0};
    uint32_t broker{0};
    uint32_t bridged{0}; //!< of a bridge: the broker that it is part of
    bool isSimulated{false};
    bool isBridge{false};
    uint8_t index{0};        //!< of a bridge, in the BridgeLayout
    bool isDisplaced{false}; //!< another client has taken over its session
    bool isTimed{false};
    bool isTelemetry{false};
    bool hasLeft{false};   //!< by DISCONNECT
    bool isStalled{false}; //!< at the end, its window has messages that a rate limit has dropped
    CauseCode refusal{CauseCode::NONE}; //!< of its last CONNECT
    Line up;
    int64_t opened{0}; //!< [steps of Time] when the broker last accepted its CONNECT
    MessageTracker& tracker;
    uint64_t round{0}; //!< the last in which it was taken
    std::string id;    //!< of a bridge: its node
};

class MessageTracker::Broker final : public MqttBrokerObserver
{
  public:
    Broker(MessageTracker& tracker, uint32_t number, const std::string& name)
        : own(tracker.AddClient(name, "broker", number)),
          m_tracker(tracker)
    {
    }

    void Watch(const MqttNetwork::Broker& broker)
    {
        using Id = const std::string&;
        broker.program->SetObserver(this);
        PointerValue options;
        broker.program->GetAttribute("Options", options);
        m_mountPoint = options.GetObject() ? options.Get<MqttBrokerOptions>()->mountPoint : "";
        const TraceHandlers handlers(
            {{"Restricted",
              MakeSink<Id, MqttRestriction, Id>([this](Id id, MqttRestriction how, Id /* topic */) {
                  if (IsOfConnect(how))
                  {
                      FindSender(id).refusal = how == MqttRestriction::CONNECT_RATE
                                                   ? CauseCode::RATE_LIMITED
                                                   : CauseCode::CLIENT_REFUSED;
                  }
              })},
             {"Disconnected", MakeSink<Id, MqttSessionEnd>([this](Id id, MqttSessionEnd end) {
                  Client& client = FindSender(id);
                  client.hasLeft = end == MqttSessionEnd::DISCONNECTED;
                  if (end == MqttSessionEnd::PROTOCOL_ERROR) // as by a packet that is too large
                  {
                      MqttCopy::Report(client.up.first, MqttCopy::Step::REFUSED);
                  }
                  client.up.Reset(false);
              })}});
        handlers.Connect(broker.program);
    }

    /// Adds the bridge of another broker. Several may have one client id. @param node its address
    void AddBridge(Client& bridge, const MqttClient& client, const Address& node)
    {
        m_bridges[client.GetClientId()].push_back({&bridge, &client, node});
    }

    /// @return who has the session that @p client had last.
    Client& GetHolder(const Client& client)
    {
        return *m_holders.at(m_sessionIds.at(client.number));
    }

    void HandleOpened(const MqttSession& session) override
    {
        const MqttConnection& connection = *session.connection;
        if (const auto found = m_bridges.find(connection.clientId); found != m_bridges.end())
        {
            auto& bridges = found->second;
            const auto isIt = [&connection](const Bridge& bridge) {
                return !bridge.application->IsConnected() &&
                       InetSocketAddress::ConvertFrom(bridge.node).GetIpv4() ==
                           InetSocketAddress::ConvertFrom(connection.channel->GetPeer()).GetIpv4();
            };
            // The one that has connected last comes last.
            const auto it = std::find_if(bridges.begin(), bridges.end() - 1, isIt);
            std::rotate(it, it + 1, bridges.end());
        }
        Client& client = FindSender(connection.clientId);
        if (client.isBridge || client.id != session.clientId)
        {
            Client*& holder = m_holders[session.clientId];
            if (holder && holder != &client)
            {
                holder->isDisplaced = true;
                m_tracker.m_wanted.End(holder->number, !holder->hasLeft);
            }
            holder = &client;
            m_sessionIds[client.number] = session.clientId;
            GetSlot(session).client = &client;
        }
        m_cutOff.erase(client.number);
        client.isDisplaced = false;
        client.hasLeft = false;
        client.refusal = CauseCode::NONE;
        client.up.Reset(true);
        client.down.Reset(true);
        client.opened = DirectSimulator::GetSteps();
    }

    /// @return the client of this id. @param group of a new one
    Client& Get(const std::string& id, std::string_view group)
    {
        const auto hash = static_cast<uint32_t>(std::hash<std::string>()(id));
        Bucket& bucket = FindBucket(hash, [&](const Client& client) { return client.id == id; });
        if (bucket.client != 0)
        {
            return *m_tracker.m_clients[bucket.client];
        }
        Client& client = m_tracker.AddClient(id, group, own.broker);
        bucket = {hash, client.number};
        if (2 * ++m_known > m_byId.size())
        {
            for (const Bucket old : std::exchange(m_byId, std::vector<Bucket>(2 * m_byId.size())))
            {
                if (old.client != 0)
                {
                    FindBucket(old.hash, [](const Client&) { return false; }) = old;
                }
            }
        }
        return client;
    }

    Ptr<MqttCopy> HandleRead(const MqttSession& from, const MqttPublish& publish) override
    {
        // The topic differs if a guest uses the id of a simulated client.
        Client& client = *GetSlot(from).client;
        const Copy* next = client.up.first;
        const bool isKnown =
            next && (client.isBridge || next->message->topic == Unmount(publish.topic));
        return isKnown ? client.up.Read() : HandleCreated(&from, publish);
    }

    Ptr<MqttCopy> HandleCreated(const MqttSession* from, const MqttPublish& publish) override
    {
        const Client& client = from ? *GetSlot(*from).client : own;
        Message& message = m_tracker.AddPublished(client, publish);
        message.topic = from ? Unmount(publish.topic) : publish.topic;
        auto held = m_tracker.AddCopy(message, client, true, publish.qos).Hold();
        m_tracker.AddUnrouted(message);
        return held;
    }

    void HandleRouting(const MqttPublish& publish) override
    {
        Copy& copy = Copy::Of(publish);
        copy.message->isRepeated |= copy.fate.outcome == MessageFate::DELIVERED;
        copy.fate = {MessageFate::DELIVERED};
        m_older = copy.message->newest;
        ++m_routings;
    }

    Ptr<MqttCopy> HandleMatched(const MqttPublish& publish,
                                const MqttSession& to,
                                uint8_t qos,
                                std::string_view share) override
    {
        Message& message = *Copy::Of(publish).message;
        Slot& slot = GetSlot(to);
        Copy& copy = m_tracker.AddCopy(message, *slot.client, false, qos);
        copy.wasAbsent = to.connection == nullptr;
        copy.share = share.empty() ? 0 : m_tracker.GetShare(share, own.broker);
        const bool overlaps = std::exchange(slot.routing, m_routings) == m_routings;
        message.isRepeated |= overlaps || copy.share != 0; // another member may take it over
        message.isRepeated |= slot.client->isBridge;
        return copy.Hold();
    }

    void HandleRouted(const MqttPublish& publish, const std::string& except) override
    {
        if (!m_tracker.m_wanted.AreAllGranted() && IsMounted(publish.topic))
        {
            m_tracker.AddMissed(Copy::Of(publish),
                                std::string(Unmount(publish.topic)),
                                own.broker,
                                m_older,
                                except);
        }
    }

    Ptr<MqttCopy> HandleRetained(const MqttPublish& publish,
                                 const MqttSession& to,
                                 uint8_t qos) override
    {
        const Message& retained = *Copy::Of(publish).message;
        Message& message = m_tracker.AddMessage(*retained.publisher, publish);
        message.isSimulated = retained.isSimulated;
        message.origin = own.broker;
        message.topic = Unmount(publish.topic);
        return m_tracker.AddCopy(message, *GetSlot(to).client, false, qos).Hold();
    }

    void HandleSubscription(const MqttSession& session,
                            const std::string& mounted,
                            bool exists) override
    {
        const std::string filter(Unmount(mounted));
        const Client& client = *GetSlot(session).client;
        auto& wanted = m_tracker.m_wanted;
        if (exists && !client.isSimulated && !wanted.Has(client.number, filter))
        {
            // A guest without a fixed client id comes back under a new one.
            const auto hadIt = [&](uint32_t other) { return wanted.Has(other, filter); };
            const auto earlier = std::find_if(m_cutOff.begin(), m_cutOff.end(), hadIt);
            if (earlier != m_cutOff.end())
            {
                wanted.Remove(*earlier, filter);
            }
        }
        exists ? wanted.Add(client.number, filter, WantedSubscriptions::State::GRANTED)
               : wanted.Remove(client.number, filter);
    }

    void HandleEnded(const MqttSession& session) override
    {
        const Client& client = *std::exchange(GetSlot(session).client, nullptr);
        m_tracker.m_wanted.End(client.number, !client.hasLeft);
        if (!client.isSimulated && !client.hasLeft)
        {
            m_cutOff.insert(client.number);
        }
    }

    const Client& own; //!< publishes the messages of the broker and its plug-ins

  private:
    struct Bridge
    {
        Client* client;
        const MqttClient* application;
        Address node;
    };

    /// What saves looking up a session's client for each message.
    struct Slot
    {
        Client* client{nullptr};
        uint64_t routing{0}; //!< the last that it has matched in
    };

    /// An entry of a hash table with linear probing. Among 100,000 clients, the cache misses of
    /// std::unordered_map took 3 % of a run.
    struct Bucket
    {
        uint32_t hash{0};
        uint32_t client{0}; //!< 0: the bucket is free
    };

    /// @return the bucket of the client for which @p isWanted is true, or else the free one for it.
    template <typename Predicate>
    Bucket& FindBucket(uint32_t hash, Predicate isWanted)
    {
        for (std::size_t place = hash;; ++place)
        {
            Bucket& bucket = m_byId[place & (m_byId.size() - 1)];
            if (bucket.client == 0 ||
                (bucket.hash == hash && isWanted(*m_tracker.m_clients[bucket.client])))
            {
                return bucket;
            }
        }
    }

    /// @return the client that has last sent this id in a CONNECT.
    Client& FindSender(const std::string& id)
    {
        const auto bridges = m_bridges.find(id);
        return bridges == m_bridges.end() ? Get(id, "guest") : *bridges->second.back().client;
    }

    bool IsMounted(const std::string& topic) const
    {
        return topic.size() > m_mountPoint.size() && topic.starts_with(m_mountPoint);
    }

    std::string_view Unmount(const std::string& topic) const //!< @return it as clients have it
    {
        return std::string_view(topic).substr(IsMounted(topic) ? m_mountPoint.size() : 0);
    }

    Slot& GetSlot(const MqttSession& session)
    {
        if (session.id.slot >= m_slots.size())
        {
            m_slots.resize(session.id.slot + std::size_t{1});
        }
        Slot& slot = m_slots[session.id.slot];
        if (!slot.client)
        {
            const auto holder = m_holders.find(session.clientId);
            slot.client =
                holder == m_holders.end() ? &Get(session.clientId, "guest") : holder->second;
        }
        return slot;
    }

    MessageTracker& m_tracker;
    std::vector<Bucket> m_byId = std::vector<Bucket>(8); //!< a power of two, at most half full
    std::size_t m_known{0};                              //!< clients in it
    std::vector<Slot> m_slots;
    std::map<std::string, std::vector<Bridge>> m_bridges; //!< by client id
    std::map<std::string, Client*> m_holders;     //!< of sessions that are not named like them
    std::map<uint32_t, std::string> m_sessionIds; //!< by the numbers of such clients
    std::string m_mountPoint;
    std::set<uint32_t> m_cutOff; //!< guests that have lost their sessions, and are not back
    uint64_t m_routings{0};
    const Copy* m_older{nullptr}; //!< the newest copy of the message from before its routing
};

MessageTracker::MessageTracker(uint64_t run, const MqttNetwork& mqtt, const NodeOutages& outages)
    : m_run(run),
      m_outages(outages),
      m_layout(mqtt.GetBridgeLayout()),
      m_deliveries(MakeCsvTable(DeliveryRow::Describe()))
{
    AddClient("", "", 0);
    for (const auto& broker : mqtt.GetBrokers())
    {
        const auto number = static_cast<uint32_t>(m_brokers.size());
        m_brokers.push_back(std::make_unique<Broker>(*this, number, broker.environment.name));
        m_brokers.back()->Watch(broker);
    }
    for (uint32_t number = 1; number <= m_layout.bridged; ++number)
    {
        WatchBridges(mqtt.GetBrokers()[number], number);
    }
}

void
MessageTracker::WatchBridges(const MqttNetwork::Broker& broker, uint32_t number)
{
    for (std::size_t index = 0; index < broker.bridges.size(); ++index)
    {
        const auto& plan = m_layout.bridges[index];
        Client& bridge = AddClient(broker.environment.name, "broker", plan.remote);
        bridge.isSimulated = true;
        bridge.isBridge = true;
        bridge.bridged = number;
        bridge.index = static_cast<uint8_t>(index);
        MqttClient& client = *broker.bridges[index]->GetClient();
        client.SetObserver(&bridge);
        m_brokers[plan.remote]->AddBridge(bridge, client, broker.remote);
        for (const auto& topic : plan.topics)
        {
            if (topic.IsIn())
            {
                m_wanted.Add(bridge.number,
                             topic.GetRemoteFilter(),
                             WantedSubscriptions::State::LAPSED);
            }
        }
    }
}

MessageTracker::~MessageTracker() = default;

void
MessageTracker::Watch(MqttClient& client, const MqttNetwork::Environment& environment)
{
    const std::string& id = client.GetClientId();
    const auto group = std::string_view(id).substr(0, id.find_first_of("0123456789"));
    Client& own = m_brokers[environment.broker]->Get(id, group);
    own.isSimulated = true;
    m_nodes.erase(own.number);
    if (environment.name != id && !environment.name.empty())
    {
        m_nodes[own.number] = environment.name;
    }
    client.SetObserver(&own);
}

void
MessageTracker::SetTimed(const MqttClient& client)
{
    GetClient(client).isTimed = true;
}

void
MessageTracker::SetTelemetry(const MqttClient& client, const std::vector<std::string>& filters)
{
    Client& own = GetClient(client);
    own.isTelemetry = true;
    for (const auto& filter : filters)
    {
        m_wanted.Add(own.number, filter, WantedSubscriptions::State::LAPSED);
        if (IsMarkedAsShared(filter))
        {
            m_clients[GetShare(filter, own.broker)]->isTelemetry = true;
        }
    }
}

void
MessageTracker::SetListener(Listener listener)
{
    m_listener = std::move(listener);
}

void
MessageTracker::GiveUpTelemetry()
{
    m_hasGivenUp = true;
}

void
MessageTracker::SetFollower(Follower follower)
{
    m_follower = std::move(follower);
}

uint64_t
MessageTracker::GetFollowed(const MqttPublish& publish)
{
    const Message* message = publish.copy ? Copy::Of(publish).message : nullptr;
    return message && message->isFollowed ? message->number : 0;
}

void
MessageTracker::AddUnsent(const MqttClient& client, MqttPublish publish, CauseCode cause)
{
    publish.copy = GetClient(client).HandlePublished(publish, true);
    Copy::Of(publish).fate = {MessageFate::LOST, cause}; // it is counted when its handle is gone
}

void
MessageTracker::Finish(MessageBalance& balance)
{
    std::vector<Message*> open;
    for (const auto& message : m_messages)
    {
        if (message->held > 0)
        {
            open.push_back(message.get());
        }
    }
    std::stable_sort(open.begin(), open.end(), [](const Message* a, const Message* b) {
        return a->sent < b->sent;
    });
    for (const Message* message : open)
    {
        for (const Copy* copy = message->newest; copy; copy = copy->older)
        {
            m_clients[copy->client]->isStalled |=
                copy->isToBroker && copy->qos > 0 && copy->fate.cause == CauseCode::RATE_LIMITED;
        }
    }
    for (Message* message : open)
    {
        for (Copy* copy = message->newest; copy; copy = copy->older)
        {
            if (copy->fate.outcome == MessageFate::IN_FLIGHT && copy->isForgotten)
            {
                copy->fate = {MessageFate::LOST, FindCause(*copy, CauseCode::CONNECTION_LOST)};
            }
            else if (copy->fate.outcome == MessageFate::IN_FLIGHT)
            {
                const Client& client = *m_clients[copy->client];
                const bool isAbsent = !client.up.isOpen || !client.down.isOpen;
                const CauseCode obstacle = client.Explain(
                    m_outages.FindObstacle(GetHop(client, copy->isToBroker), GetNow(), isAbsent));
                const bool isStalled = client.isStalled && copy->isToBroker;
                copy->fate.cause =
                    isStalled && obstacle == CauseCode::NONE ? CauseCode::RATE_LIMITED : obstacle;
            }
            AddStranded(*copy);
        }
        Settle(*message);
    }
    Stop();
    for (std::size_t group = 0; group < m_groups.size(); ++group)
    {
        for (std::size_t client = 0; client < m_delivered[group].size(); ++client)
        {
            const auto disorder = m_disorders.find({group, client});
            balance.Add(m_groups[group],
                        m_clients[client]->GetName(),
                        {client == 0 ? MessageFate::NO_SUBSCRIBER : MessageFate::DELIVERED},
                        "",
                        m_delivered[group][client],
                        disorder == m_disorders.end() ? std::nullopt
                                                      : std::optional(disorder->second));
        }
    }
    for (const auto& [account, count] : m_undelivered)
    {
        const auto [group, subscriber, node, outcome, cause] = account;
        balance.Add(m_groups[group],
                    m_clients[subscriber]->GetName(),
                    {outcome, cause},
                    m_clients[node]->GetName(),
                    count);
    }
}

void
MessageTracker::Stop()
{
    if (std::exchange(m_isStopped, true))
    {
        return;
    }
    for (const auto& message : m_messages)
    {
        if (message->held > 0)
        {
            Ref(); // until Release, as AddMessage does from now on
        }
    }
    for (const auto& client : m_clients)
    {
        client->up.Reset(false);
        client->down.Reset(false);
    }
    m_destinations.clear();
}

const CsvTable&
MessageTracker::GetDeliveries() const
{
    return m_deliveries;
}

MessageTracker::Client&
MessageTracker::AddClient(const std::string& id, std::string_view group, uint32_t broker)
{
    Client& client = *m_clients.emplace_back(std::make_unique<Client>(*this, id));
    client.number = static_cast<uint32_t>(m_clients.size() - 1);
    client.broker = broker;
    client.group = std::find(m_groups.begin(), m_groups.end(), group) - m_groups.begin();
    if (client.group == m_groups.size())
    {
        m_groups.emplace_back(group);
        m_delivered.emplace_back();
    }
    return client;
}

MessageTracker::Client&
MessageTracker::GetClient(const MqttClient& client)
{
    return static_cast<Client&>(*client.GetObserver());
}

uint32_t
MessageTracker::GetShare(std::string_view filter, uint32_t broker)
{
    return m_brokers[broker]->Get(std::string(filter), "").number;
}

MessageTracker::Message&
MessageTracker::AddMessage(const Client& publisher, const MqttPublish& publish)
{
    if (m_freeMessages.empty())
    {
        m_freeMessages.push_back(
            m_messages.emplace_back(std::make_unique<Message>(Message{this})).get());
    }
    Message& message = *m_freeMessages.back();
    m_freeMessages.pop_back();
    message.publisher = &publisher;
    message.isRepeated = false;
    message.isSimulated = false;
    message.isFollowed = false;
    message.label = publisher.isTelemetry ? publish.payload.GetInteger<uint64_t>(0) : 0;
    message.sent = GetNow();
    message.topic = publish.topic;
    message.origin = publisher.broker;
    message.number = ++m_published;
    if (m_isStopped)
    {
        Ref();
    }
    return message;
}

MessageTracker::Message&
MessageTracker::AddPublished(const Client& publisher, const MqttPublish& publish)
{
    Message& message = AddMessage(publisher, publish);
    if (m_follower.isFollowed && !m_isStopped && m_follower.isFollowed(publish, publisher.broker))
    {
        message.isFollowed = true;
        const auto node = m_nodes.find(publisher.number);
        m_follower.published(message.number,
                             publish,
                             {node == m_nodes.end() ? publisher.GetName() : node->second,
                              publish.topic,
                              publisher.broker,
                              publisher.isSimulated});
    }
    return message;
}

MessageTracker::Copy&
MessageTracker::AddCopy(Message& message, const Client& client, bool isToBroker, uint8_t qos)
{
    if (!m_freeCopies)
    {
        constexpr std::size_t AT_ONCE = 256;
        const auto& block = m_copies.emplace_back(std::make_unique<Copy[]>(AT_ONCE));
        for (std::size_t i = AT_ONCE; i > 0; --i)
        {
            block[i - 1].older = std::exchange(m_freeCopies, &block[i - 1]);
        }
    }
    Copy& copy = *std::exchange(m_freeCopies, m_freeCopies->older);
    Prefetch(m_freeCopies);
    copy.client = client.number;
    copy.isInTransit = isToBroker || client.isBridge;
    copy.subscriber = copy.isInTransit ? 0 : client.number;
    copy.share = 0;
    copy.message = &message;
    copy.older = std::exchange(message.newest, &copy);
    copy.newer = nullptr;
    (copy.older ? copy.older->newer : message.oldest) = &copy;
    copy.isTimed = client.isTimed;
    copy.time = GetNow();
    copy.fate = {};
    copy.qos = qos;
    copy.isToBroker = isToBroker;
    copy.wasAbsent = false;
    copy.isStranded = false;
    copy.isForgotten = false;
    copy.isReordered = false;
    copy.receipts = 0;
    return copy;
}

inline void
MessageTracker::PrefetchNewer(const Copy& copy) const
{
    // Each step reads what the one before it has fetched for the same copy.
    if (const Copy* next = copy.newer; next && next->newer)
    {
        Prefetch(next->newer->newer);
        Prefetch(&m_clients[next->newer->client]);
        Prefetch(m_clients[next->client].get(), 1);
    }
}

void
MessageTracker::Take(Copy& copy, MqttCopy::Step step)
{
    using Step = MqttCopy::Step;
    const bool isOpen = copy.fate.outcome != MessageFate::DELIVERED;
    const auto end = [&copy, isOpen](MessageFate fate) {
        if (isOpen)
        {
            copy.fate = fate;
            copy.time = GetNow();
        }
    };
    switch (step)
    {
    case Step::SENT: {
        PrefetchNewer(copy);
        if (const Client& meant = *m_clients[copy.client]; meant.isDisplaced && !copy.isToBroker)
        {
            const Client& holder = m_brokers[meant.broker]->GetHolder(meant);
            copy.client = holder.number;
            copy.isInTransit = holder.isBridge;
            copy.subscriber = holder.isBridge ? 0 : holder.number;
            copy.message->isRepeated = true;
        }
        Client& client = *m_clients[copy.client];
        if (isOpen)
        {
            copy.time = GetNow();
            copy.wasAbsent = false;
            copy.isForgotten = false;
        }
        client.isSimulated ? (copy.isToBroker ? client.up : client.down).Push(copy)
                           : end({MessageFate::DELIVERED});
        return;
    }
    case Step::RECEIVED:
        if (!copy.isInTransit) // else a broker routes it next
        {
            Receive(copy);
            end({MessageFate::DELIVERED});
        }
        return;
    case Step::REFUSED:
        return end({MessageFate::LOST, CauseCode::MESSAGE_REFUSED});
    case Step::DENIED:
        return end({MessageFate::LOST, CauseCode::MESSAGE_DENIED});
    case Step::DROPPED:
        return end({MessageFate::LOST, CauseCode::MESSAGE_DROPPED});
    case Step::EXPIRED:
        return end({MessageFate::LOST, CauseCode::MESSAGE_EXPIRED});
    case Step::LIMITED:
        return end({MessageFate::LOST, CauseCode::RATE_LIMITED});
    case Step::OVER_SIZE_LIMIT:
        return end({MessageFate::LOST, CauseCode::PAYLOAD_TOO_LARGE});
    case Step::OVER_WINDOW:
        return end({MessageFate::LOST, CauseCode::INBOUND_WINDOW_FULL});
    case Step::NOT_EXPORTED:
        return end({MessageFate::LOST, CauseCode::BRIDGE_LIMIT});
    case Step::OVER_BYTES:
        return end({MessageFate::LOST, CauseCode::QUEUE_BYTES});
    case Step::FORGOTTEN:
        copy.isForgotten = true;
        return;
    case Step::RELEASED:
        return Release(copy);
    }
}

void
MessageTracker::Receive(Copy& copy)
{
    const Message& message = *copy.message;
    if (++copy.receipts > 1 || (!message.publisher->isTimed && !copy.isTimed))
    {
        return;
    }
    const uint32_t subscriber = copy.share != 0 ? copy.share : copy.subscriber;
    uint64_t& latest = m_latest[{message.publisher->number, subscriber, message.topic}];
    copy.isReordered = message.number < latest;
    latest = std::max(latest, message.number);
}

void
MessageTracker::Release(Copy& copy)
{
    Message& message = *copy.message;
    if (m_isStopped)
    {
        if (--message.held == 0)
        {
            Unref(); // may delete this
        }
        return;
    }
    if (copy.fate.outcome == MessageFate::IN_FLIGHT)
    {
        copy.fate = {MessageFate::LOST, FindCause(copy, CauseCode::CONNECTION_LOST)};
    }
    AddStranded(copy); // now: a retained message is settled long after, with other subscribers
    if (--message.held > 0)
    {
        return;
    }
    Settle(message);
    message.oldest->older = std::exchange(m_freeCopies, std::exchange(message.newest, nullptr));
    m_freeMessages.push_back(&message);
}

NodeOutages::Hop
MessageTracker::GetHop(const Client& client, bool isToBroker) const
{
    const auto node = m_nodes.find(client.number);
    return {node == m_nodes.end() ? client.id : node->second,
            m_brokers[client.broker]->own.id,
            isToBroker,
            client.isBridge};
}

CauseCode
MessageTracker::FindCause(const Copy& copy, CauseCode otherwise) const
{
    const Client& client = *m_clients[copy.client];
    const Time read = TimeStep((copy.isToBroker ? client.up : client.down).read);
    const auto hop = GetHop(client, copy.isToBroker);
    const CauseCode cause = m_outages.FindCause(hop, copy.time, copy.wasAbsent, copy.qos > 0, read);
    return cause == CauseCode::NONE ? otherwise : client.Explain(cause);
}

CauseCode
MessageTracker::FindCauseOfGivingUp(const Copy& copy) const
{
    if (copy.fate.cause == CauseCode::RATE_LIMITED)
    {
        return copy.fate.cause;
    }
    const Client& client = *m_clients[copy.client];
    const bool isAbandoned =
        copy.isToBroker && copy.qos == 0 && !copy.wasAbsent && !client.down.isOpen;
    const auto otherwise = isAbandoned ? CauseCode::CONNECTION_LOST : CauseCode::MESSAGE_TIMEOUT;
    const auto& line = copy.isToBroker ? client.up : client.down;
    // A connection that is closing may still be read, but takes no further message.
    const Time worked =
        TimeStep(std::max(copy.wasAbsent ? line.written : line.read, client.opened));
    if (worked <= copy.time)
    {
        return FindCause(copy, otherwise);
    }
    // What blocked the hop when the message entered it has ended since.
    const auto hop = GetHop(client, copy.isToBroker);
    const CauseCode cause = m_outages.FindCause(hop, worked, false, copy.qos > 0, worked);
    return cause == CauseCode::NONE ? otherwise : client.Explain(cause);
}

void
MessageTracker::AddMissed(const Copy& routed,
                          const std::string& topic,
                          uint32_t broker,
                          const Copy* older,
                          const std::string& except)
{
    using State = WantedSubscriptions::State;
    Message& message = *routed.message;
    ++m_round;
    for (const Copy* made = message.newest; made != older; made = made->older)
    {
        m_clients[made->share != 0 ? made->share : made->client]->round = m_round;
    }
    const Copy* routedLast = message.newest;
    for (const auto* subscription : m_wanted.Find(topic))
    {
        const Client& client = *m_clients[subscription->client];
        const bool isEcho = client.isBridge && client.number == routed.client;
        if (subscription->state == State::GRANTED || client.broker != broker || isEcho ||
            client.id == except)
        {
            continue;
        }
        // A first SUBSCRIBE that nothing holds up is just later than the message.
        const auto hop = GetHop(client, false);
        if (subscription->state == State::REQUESTED &&
            m_outages.FindObstacle(hop, GetNow(), !client.down.isOpen) == CauseCode::NONE)
        {
            continue;
        }
        if (Copy* missed = AddOwed(message, *subscription))
        {
            missed->fate = {MessageFate::LOST,
                            client.Explain(m_outages.FindObstacle(hop, GetNow(), true))};
        }
    }
    for (Copy* missed = message.newest; missed != routedLast; missed = missed->older)
    {
        AddStranded(*missed);
    }
}

void
MessageTracker::AddUnrouted(Message& message)
{
    const auto passesAll = [](const MqttBridgeTopic& rule) {
        return rule.IsIn() && rule.IsOut() && rule.GetLocalFilter() == "#" &&
               rule.GetRemoteFilter() == "#";
    };
    const auto& rules = m_layout.bridges.front().topics;
    const bool isOneDomain = m_layout.GetLastBroker() == m_layout.bridged &&
                             m_layout.mountPoint.empty() &&
                             std::all_of(rules.begin(), rules.end(), passesAll);
    const bool isOfBroker = message.publisher->group == m_brokers.front()->own.group;
    if (m_isStopped || isOneDomain || isOfBroker)
    {
        return;
    }
    const BridgedTopic bridged(m_layout, message.topic, message.origin);
    for (const auto& topic : bridged.ListAliases())
    {
        for (const auto* subscription : m_wanted.Find(topic))
        {
            const Client& client = *m_clients[subscription->client];
            const auto shared = SplitSharedFilter(subscription->filter);
            const auto filter = shared ? shared->filter : std::string_view(subscription->filter);
            if (client.isBridge || !bridged.IsMeantFor(filter, client.broker))
            {
                continue;
            }
            const bool isTelemetry = client.isTelemetry && message.publisher->isTelemetry;
            auto& [isReached, unrouted] =
                m_destinations[{shared ? 0 : client.number, subscription->filter, isTelemetry}];
            if (bridged.Reaches(filter, client.broker))
            {
                isReached = true;
                for (const auto& held : std::exchange(unrouted, {}))
                {
                    auto& copy = static_cast<Copy&>(*PeekPointer(held));
                    copy.isInTransit = true; // so it counts for no subscriber
                    copy.fate = {MessageFate::DELIVERED};
                }
            }
            else if (!isReached)
            {
                ++m_round;
                Copy& copy = *AddOwed(message, *subscription);
                copy.fate = {MessageFate::LOST, CauseCode::NO_ROUTE};
                unrouted.push_back(copy.Hold());
                message.isRepeated = true; // another filter of the client may get it
            }
        }
    }
}

void
MessageTracker::AddStranded(Copy& stuck)
{
    if (!stuck.isInTransit || stuck.fate.outcome == MessageFate::DELIVERED ||
        std::exchange(stuck.isStranded, true))
    {
        return;
    }
    Message& message = *stuck.message;
    const Client& sender = *m_clients[stuck.client];
    const BridgedTopic bridged(m_layout, message.topic, message.origin);
    const auto isBehind = [&](const Client& client, const std::string& topic) {
        if (client.isBridge)
        {
            return false;
        }
        if (!sender.isBridge || (&stuck == message.oldest && stuck.isToBroker))
        {
            return bridged.Reaches(topic, client.broker);
        }
        const bool isOtherBridged =
            m_layout.IsBridged(client.broker) && client.broker != sender.bridged;
        return (stuck.isToBroker || !isOtherBridged) &&
               bridged.ReachesBy(topic, client.broker, sender.index, stuck.isToBroker);
    };
    message.isRepeated |= sender.isBridge; // there may be another route
    ++m_round;
    for (const auto& topic : bridged.ListNames())
    {
        for (const auto* subscription : m_wanted.Find(topic))
        {
            const bool isOwed = isBehind(*m_clients[subscription->client], topic);
            if (Copy* copy = isOwed ? AddOwed(message, *subscription) : nullptr)
            {
                copy->client = stuck.client;
                copy->isToBroker = stuck.isToBroker;
                copy->time = stuck.time;
                copy->wasAbsent = stuck.wasAbsent;
                copy->qos = stuck.qos;
                copy->fate = stuck.fate;
            }
        }
    }
}

MessageTracker::Copy*
MessageTracker::AddOwed(Message& message, const WantedSubscriptions::Subscription& subscription)
{
    const Client& client = *m_clients[subscription.client];
    const uint32_t share =
        IsMarkedAsShared(subscription.filter) ? GetShare(subscription.filter, client.broker) : 0;
    const uint32_t subscriber = share != 0 ? share : client.number;
    if (std::exchange(m_clients[subscriber]->round, m_round) == m_round)
    {
        return nullptr;
    }
    Copy& copy = AddCopy(message, client, false, 0);
    copy.share = share;
    if (client.isTelemetry && message.publisher->isTelemetry)
    {
        copy.subscriber = subscriber; // other tables name a member, as they do for a delivery
    }
    return &copy;
}

void
MessageTracker::Settle(Message& message)
{
    if (message.isFollowed)
    {
        Follower::Fates fates;
        for (const Copy* copy = message.newest; copy; copy = copy->older)
        {
            fates.emplace_back(m_clients[copy->subscriber]->id, copy->fate);
        }
        m_follower.settled(message.number, fates);
    }
    bool hasSubscriber = false;
    std::vector<const Copy*> rivals;
    for (const Copy* copy = message.newest; copy; copy = copy->older)
    {
        if (!copy->isInTransit)
        {
            hasSubscriber = true;
            message.isRepeated ? rivals.push_back(copy) : Count(message, *copy, copy->receipts);
        }
    }
    // A broker's own messages, such as the state of a bridge, count only if somebody wants them.
    const bool isState =
        message.publisher->group == m_brokers.front()->own.group && m_layout.bridged > 0;
    if (!hasSubscriber && message.oldest->isToBroker && !isState)
    {
        Count(message, *message.oldest, 0);
    }
    if (rivals.empty())
    {
        return;
    }
    const auto owner = [](const Copy* copy) {
        return copy->share ? copy->share : copy->subscriber;
    };
    const auto rank = [&owner](const Copy* copy) { // the first receipt, or else the last loss
        const bool isDelivered = copy->fate.outcome == MessageFate::DELIVERED;
        return std::tuple(owner(copy), copy->fate.outcome, isDelivered ? copy->time : Time());
    };
    std::stable_sort(rivals.begin(), rivals.end(), [&rank](const Copy* a, const Copy* b) {
        return rank(a) < rank(b);
    });
    for (auto rival = rivals.begin(); rival != rivals.end();)
    {
        const Copy* best = *rival;
        uint64_t receipts = 0;
        for (; rival != rivals.end() && owner(*rival) == owner(best); ++rival)
        {
            receipts += (*rival)->receipts;
        }
        Count(message, *best, receipts);
    }
}

void
MessageTracker::Count(const Message& message, const Copy& copy, uint64_t receipts)
{
    const Client& publisher = *message.publisher;
    const Client& subscriber = *m_clients[copy.subscriber];
    const bool isDelivered = copy.fate.outcome == MessageFate::DELIVERED;
    const uint32_t node = copy.fate.cause == CauseCode::NONE ? 0 : copy.client;
    if (publisher.isTelemetry && subscriber.isTelemetry)
    {
        if (copy.fate.outcome == MessageFate::IN_FLIGHT && m_hasGivenUp)
        {
            const MessageFate fate{MessageFate::LOST, FindCauseOfGivingUp(copy)};
            m_listener(message.label, subscriber.id, fate, m_clients[copy.client]->id);
        }
        else if (!isDelivered && copy.fate.cause != CauseCode::NO_ROUTE) // the listener knows
        {
            m_listener(message.label, subscriber.id, copy.fate, m_clients[node]->id);
        }
        return;
    }
    if (isDelivered)
    {
        auto& counts = m_delivered[publisher.group];
        if (copy.subscriber >= counts.size())
        {
            counts.resize(copy.subscriber + std::size_t{1});
        }
        ++counts[copy.subscriber];
    }
    else
    {
        ++m_undelivered
            [{publisher.group, copy.subscriber, node, copy.fate.outcome, copy.fate.cause}];
    }
    if (copy.subscriber != 0 && (publisher.isTimed || copy.isTimed))
    {
        std::array<std::string, 3> guarded; // only the texts of real programs are copied
        const auto name = [](const Client& client, std::string& kept) -> const std::string& {
            return client.isSimulated ? client.id : kept = client.GetName();
        };
        DeliveryRow row;
        row.run = m_run;
        row.publisher = name(publisher, guarded[0]);
        row.group = m_groups[publisher.group];
        row.subscriber = name(subscriber, guarded[1]);
        row.topic =
            message.isSimulated ? message.topic : guarded[2] = GuardCell("topic", message.topic);
        row.sent = message.sent;
        if (isDelivered)
        {
            row.latency = copy.time - message.sent;
            row.duplicates = std::max<uint64_t>(receipts, 1) - 1;
            row.reordered = copy.isReordered ? 1 : 0;
            auto& disorder = m_disorders[{publisher.group, copy.subscriber}];
            disorder.duplicates += row.duplicates;
            disorder.reordered += row.reordered;
        }
        row.outcome = copy.fate.GetOutcomeName();
        row.cause = copy.fate.GetCauseName();
        AddRow(m_deliveries, row);
    }
}

} // namespace iotledger
} // namespace ns3
