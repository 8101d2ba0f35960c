/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "device-node.h"

#include "ns3/board-sleep.h"
#include "ns3/cause-observer.h"
#include "ns3/event-log.h"
#include "ns3/mqtt-string.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(DeviceNode);

namespace
{

constexpr uint8_t HIGHEST_DEVICE_QOS = 2;

// A packet holds at most 268,435,455 B (MQTT 3.1.1, 2.2.3), of which the topic may take 65,535.
constexpr uint64_t LARGEST_DEVICE_PAYLOAD = 268'000'000;

constexpr int64_t RENEWAL_SECONDS = 30; //!< to end a connection whose will has changed

void
Demand(bool holds, const char* expected, const std::string& got = "")
{
    if (!holds)
    {
        throw std::invalid_argument(
            Format("expected {}{}", expected, got.empty() ? "" : ", got '" + got + "'"));
    }
}

} // namespace

/// Travels with the callbacks of a message. MqttClient drops these when it loses the message, and
/// says nothing.
class DeviceNode::Receipt
{
  public:
    Receipt(DeviceNode& node, std::list<Pending>::iterator pending)
        : m_node(&node),
          m_pending(pending),
          m_isAlive(node.m_receipts->Watch())
    {
    }

    Receipt(const Receipt&) = delete;
    Receipt& operator=(const Receipt&) = delete;

    ~Receipt()
    {
        EndSoon(Publication::Outcome::LOST);
    }

    void End(Publication::Outcome outcome)
    {
        if (auto* node = std::exchange(m_node, nullptr); node && m_isAlive())
        {
            node->End(m_pending, outcome);
        }
    }

    /// Ends it by an event of its own, as the client is in the middle of something.
    void EndSoon(Publication::Outcome outcome)
    {
        if (auto* node = std::exchange(m_node, nullptr); node && m_isAlive())
        {
            Simulator::ScheduleNow(node->m_receipts->Bind(
                [node, pending = m_pending, outcome] { node->End(pending, outcome); }));
        }
    }

    bool isHandedOver{false}; //!< MqttClient::Publish has returned

  private:
    DeviceNode* m_node; //!< null: it has ended
    std::list<Pending>::iterator m_pending;
    decltype(std::declval<Lifeline>().Watch()) m_isAlive;
};

const char*
Publication::GetName(Outcome outcome)
{
    constexpr const char* NAMES[]{"ok", "refused", "lost", "unfinished"};
    return NAMES[static_cast<int>(outcome)];
}

const char*
DeviceOperation::GetName(Outcome outcome)
{
    constexpr const char* NAMES[]{"ok", "failed", "timeout", "cancelled", "crashed", "in-flight"};
    return NAMES[static_cast<int>(outcome)];
}

TypeId
DeviceNode::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::DeviceNode")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddTraceSource("Published",
                                            "The outcome of a message is known",
                                            MakeTraceSourceAccessor(&DeviceNode::m_published),
                                            "ns3::iotledger::DeviceNode::PublishedCallback")
                            .AddTraceSource("Recorded",
                                            "The program has recorded a row",
                                            MakeTraceSourceAccessor(&DeviceNode::m_recorded),
                                            "ns3::iotledger::DeviceNode::RecordedCallback")
                            .AddTraceSource("OperationBegan",
                                            "The program has begun an operation",
                                            MakeTraceSourceAccessor(&DeviceNode::m_operationBegan),
                                            "ns3::iotledger::DeviceNode::OperationCallback")
                            .AddTraceSource("OperationEnded",
                                            "The outcome of an operation is known",
                                            MakeTraceSourceAccessor(&DeviceNode::m_operationEnded),
                                            "ns3::iotledger::DeviceNode::OperationCallback")
                            .AddTraceSource("SleepBegan",
                                            "The program has called After or DeepSleep",
                                            MakeTraceSourceAccessor(&DeviceNode::m_sleepBegan),
                                            "ns3::iotledger::DeviceNode::SleepCallback");
    return tid;
}

DeviceNode::DeviceNode(std::string name,
                       uint32_t number,
                       Ptr<MqttClient> client,
                       Ptr<Executor> processor,
                       EventLog& events)
    : m_name(std::move(name)),
      m_number(number),
      m_client(client),
      m_processor(processor),
      m_events(events)
{
    m_client->SetCallbacks([this] { HandleConnected(); },
                           [this](const MqttPublish& message, Time /* arrived */) {
                               if (m_isRunning)
                               {
                                   m_program->HandleMessage(message);
                               }
                           },
                           nullptr);
    m_client->TraceConnectWithoutContext("Lost", MakeSink(&DeviceNode::HandleLost, this));
}

template <typename Callback>
Callback
DeviceNode::Guard(Callback done) const
{
    return done && m_isRunning ? Callback(m_callbacks->Bind(std::move(done)))
                               : Callback([](auto&&...) {});
}

const std::string&
DeviceNode::GetName() const
{
    return m_name;
}

uint32_t
DeviceNode::GetNumber() const
{
    return m_number;
}

bool
DeviceNode::IsConnected() const
{
    return m_isConnected && m_client->IsConnected();
}

void
DeviceNode::Connect()
{
    m_requests.connectsAfterSleep = m_requests.isSleeping;
    if (!m_isRunning || m_requests.isSleeping || m_requests.renewsWill)
    {
        return;
    }
    const bool isLeaving = !m_requests.disconnected.empty() && !m_client->IsSuspended();
    for (const auto& done : std::exchange(m_requests.disconnected, {}))
    {
        Simulator::ScheduleNow([done] { done(); });
    }
    if (isLeaving)
    {
        m_client->Resume(); // the radio is still on
    }
    else if (!m_client->IsConnected())
    {
        JoinAndConnect();
    }
    m_isConnected = IsConnected();
}

void
DeviceNode::Disconnect(Time timeout, std::function<void()> done)
{
    Demand(!timeout.IsStrictlyNegative(), "a time from 0");
    if (!m_isRunning)
    {
        return;
    }
    m_hasDisconnected = true;
    m_client->SetConnectsAtStart(false);
    m_requests.connectsAfterSleep = false;
    m_requests.renewsWill = false;
    m_requests.timeout = timeout;
    m_requests.disconnected.push_back(Guard(std::move(done)));
    if (!m_requests.isJoining)
    {
        SuspendClient();
    }
}

void
DeviceNode::DeepSleep(Time duration,
                      Time timeout,
                      std::function<void()> asleep,
                      std::function<void()> awake)
{
    Demand(!duration.IsStrictlyNegative() && !timeout.IsStrictlyNegative(), "a time from 0");
    Demand(!m_access.verify && !m_access.invoke && !m_access.transact && !m_access.call,
           "a group of devices with ledger: false and keys: false, because ledger clients and key "
           "verification stay connected and cannot sleep");
    Demand(!m_requests.isSleeping, "one deep sleep at a time");
    m_requests.isSleeping = m_isRunning;
    Disconnect(
        timeout,
        [this, duration, asleep = Guard(std::move(asleep)), awake = Guard(std::move(awake))] {
            GetBoard().Sleep();
            After(duration, [this, awake] { WakeUp(awake); });
            asleep();
        });
}

void
DeviceNode::After(Time delay, std::function<void()> done)
{
    Demand(!delay.IsStrictlyNegative(), "a time from 0");
    m_sleepBegan(delay);
    Simulator::Schedule(delay, [done = Guard(std::move(done))] { done(); });
}

void
DeviceNode::Compute(Time work, std::function<void()> done)
{
    Demand(!work.IsStrictlyNegative(), "a time from 0");
    m_processor->Submit(m_access.charge ? m_access.charge({}, work) : work, Guard(std::move(done)));
}

void
DeviceNode::ComputeOperations(const Counts& operations, std::function<void()> done)
{
    Demand(m_access.charge != nullptr, "a device of a scenario, whose host has a profile");
    m_processor->Submit(m_access.charge(operations, Time()), Guard(std::move(done)));
}

uint64_t
DeviceNode::BeginOperation(const std::string& name)
{
    if (!m_isRunning)
    {
        return 0;
    }
    const DeviceOperation operation{name, Simulator::Now()};
    m_operationBegan(operation);
    if (auto* causes = CauseObserver::Get())
    {
        causes->Begin(m_client->GetNode()->GetId(), "operation");
    }
    auto& operations = m_operations.Edit();
    operations.open.emplace(++operations.begun, operation);
    return operations.begun;
}

void
DeviceNode::EndOperation(uint64_t number,
                         DeviceOperation::Outcome outcome,
                         const std::string& cause)
{
    const auto ended = m_operations.Edit().open.extract(number);
    if (!ended)
    {
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->End(m_client->GetNode()->GetId(), "operation");
    }
    ended.mapped().outcome = outcome;
    ended.mapped().cause = cause;
    m_operationEnded(ended.mapped());
}

void
DeviceNode::Publish(MqttPublish message, Done<Publication> done)
{
    using Outcome = Publication::Outcome;
    Demand(IsMqttTopicName(message.topic), "the name of a topic, without wildcards", message.topic);
    Demand(message.qos <= HIGHEST_DEVICE_QOS, "qos 0, 1 or 2");
    Demand(message.payload.GetSize() <= LARGEST_DEVICE_PAYLOAD,
           "a payload of at most 268,000,000 B");
    if (!m_isRunning)
    {
        return;
    }
    m_pending.push_back({{message.topic, message.qos, message.payload.GetSize(), Simulator::Now()},
                         std::move(done)});
    ReportIdleness();
    const auto receipt = std::make_shared<Receipt>(*this, std::prev(m_pending.end()));
    const auto answered = [receipt](MqttReasonCode code, const MqttProperties& /* properties */) {
        const auto outcome = code == MqttReasonCode::SERVER_UNAVAILABLE ? Outcome::LOST
                             : IsFailure(code)                          ? Outcome::REFUSED
                                                                        : Outcome::OK;
        receipt->isHandedOver&& outcome == Outcome::OK ? receipt->End(outcome)
                                                       : receipt->EndSoon(outcome);
    };
    std::function<void()> sent;
    if (message.qos == 0)
    {
        sent = [answered] { answered(MqttReasonCode::SUCCESS, {}); };
    }
    m_client->Publish(std::move(message), std::move(sent), answered);
    receipt->isHandedOver = true;
}

void
DeviceNode::Subscribe(const std::string& filter, uint8_t qos, Done<bool> done, bool resubscribes)
{
    Demand(IsMqttSubscription(filter), "a topic filter such as plant/#", filter);
    Demand(qos <= HIGHEST_DEVICE_QOS, "qos 0, 1 or 2");
    if (!m_isRunning)
    {
        return;
    }
    auto& subscription = m_subscriptions[filter];
    if (auto* observer = m_client->GetObserver())
    {
        observer->HandleRequested(filter, true);
    }
    subscription.qos = qos;
    subscription.resubscribes = resubscribes;
    subscription.waiting.push_back(Guard(std::move(done)));
    if (m_client->IsConnected())
    {
        AskFor(filter);
    }
}

void
DeviceNode::Unsubscribe(const std::string& filter)
{
    if (const auto subscription = m_subscriptions.extract(filter))
    {
        if (auto* observer = m_client->GetObserver())
        {
            observer->HandleRequested(filter, false);
        }
        m_client->Unsubscribe({0, {filter}}, nullptr);
        for (const auto& done : subscription.mapped().waiting)
        {
            Simulator::ScheduleNow([done] { done(false); });
        }
    }
}

bool
DeviceNode::IsSessionPresent() const
{
    return m_client->GetConnack().sessionPresent && !m_requests.continuesNewSession;
}

bool
DeviceNode::HasStarted() const
{
    return m_hasStarted;
}

void
DeviceNode::SetWill(const std::optional<MqttWill>& will)
{
    if (will)
    {
        Demand(IsMqttTopicName(will->topic), "the name of a topic, without wildcards", will->topic);
        Demand(will->qos <= HIGHEST_DEVICE_QOS, "qos 0, 1 or 2");
        Demand(will->message.GetSize() <= UINT16_MAX, "a will of at most 65,535 B"); // 3.1.3.4
    }
    if (m_isRunning)
    {
        will ? m_client->SetWill(*will) : m_client->ClearWill();
        RenewWill();
    }
}

void
DeviceNode::RenewWill()
{
    const bool isLeaving = m_requests.renewsWill || !m_requests.disconnected.empty();
    if (!m_client->HasNewWill() || !m_client->IsConnected() || isLeaving)
    {
        return;
    }
    m_requests.renewsWill = true;
    m_requests.awaitsRenewal = true;
    m_requests.continuesNewSession = !IsSessionPresent();
    m_client->Suspend(Seconds(RENEWAL_SECONDS), [this] { // a later Disconnect replaces this
        m_requests.renewsWill = false;
        m_client->Resume();
    });
}

void
DeviceNode::SetManualAck(bool isManual)
{
    m_client->SetManualAck(isManual && m_isRunning);
}

void
DeviceNode::Acknowledge(uint16_t packetId, uint8_t qos)
{
    Demand(qos <= HIGHEST_DEVICE_QOS, "qos 0, 1 or 2");
    Demand(qos == 0 || packetId > 0, "the mid of a received message, from 1");
    m_client->Acknowledge(packetId, qos);
}

DeviceNode::Close
DeviceNode::Listen(EventRequest request)
{
    Demand(m_access.listen != nullptr,
           "a scenario with fabric, and a group of devices with ledger: true");
    if (!m_isRunning)
    {
        return [] {};
    }
    request.received = Guard(std::move(request.received));
    request.ended = Guard(std::move(request.ended));
    return m_access.listen(request);
}

void
DeviceNode::Verify(const std::string& owner,
                   const std::optional<SharedBytes>& data,
                   Done<VerificationResult> done)
{
    Demand(m_access.verify != nullptr,
           "a scenario with keyVerification that is not by the ledger, and a group of devices with "
           "keys: true");
    Demand(!data || data->GetSize() <= LARGEST_DEVICE_PAYLOAD, "data of at most 268,000,000 B");
    if (m_isRunning)
    {
        m_access.verify(owner, data, Guard(std::move(done)));
    }
}

void
DeviceNode::Invoke(const Texts& arguments, bool isReadOnly, Done<TransactionResult> done)
{
    Invoke(Invocation{arguments, isReadOnly}, std::move(done));
}

void
DeviceNode::Invoke(const Invocation& invocation, Done<TransactionResult> done)
{
    Demand(m_access.transact || m_access.invoke,
           "a scenario with fabric, and a group of devices with ledger: true");
    if (m_isRunning && m_access.transact)
    {
        m_access.transact(invocation, Guard(std::move(done)));
    }
    else if (m_isRunning)
    {
        m_access.invoke(invocation.arguments, invocation.isReadOnly, Guard(std::move(done)));
    }
}

void
DeviceNode::Call(const std::string& service,
                 const std::string& method,
                 const Texts& arguments,
                 Done<ServiceCall> done)
{
    Demand(m_access.call != nullptr,
           "a scenario with platform, and a group of devices with ledger: true");
    if (m_isRunning)
    {
        m_access.call(service, method, arguments, Guard(std::move(done)));
    }
}

void
DeviceNode::Log(const std::string& text)
{
    m_events.Add(m_name, "log", text);
}

void
DeviceNode::Record(const Row& row)
{
    m_recorded(row);
}

void
DeviceNode::SetUnread(const Unread& unread)
{
    m_unread.Edit() = unread;
}

const DeviceNode::Unread&
DeviceNode::GetUnread() const
{
    return *m_unread;
}

void
DeviceNode::Finish()
{
    m_isFinished = true;
    ReportIdleness();
}

void
DeviceNode::Install(std::unique_ptr<DeviceProgram> program,
                    std::function<void(bool isIdle)> changed)
{
    m_program = std::move(program);
    m_changed = std::move(changed);
    m_defersConnecting = m_program->StartsBeforeConnecting();
    if (m_defersConnecting)
    {
        m_client->SetConnectsAtStart(false);
    }
}

void
DeviceNode::SetBoard(std::shared_ptr<BoardSleep> board)
{
    m_board = std::move(board);
}

DeviceNode::Access&
DeviceNode::GetAccess()
{
    return m_access;
}

void
DeviceNode::HandleData(const std::string& sender, const SharedBytes& data)
{
    if (m_isRunning)
    {
        m_program->HandleData(sender, data);
    }
}

void
DeviceNode::Begin()
{
    m_isDue = true;
    StartIfReady();
}

void
DeviceNode::Stop()
{
    m_isDue = false;
    StopProgram(false);
}

void
DeviceNode::Halt()
{
    Stop();
    EndAll(Publication::Outcome::UNFINISHED);
}

void
DeviceNode::Crash()
{
    m_isDown = true;
    m_isConnected = false;
    m_hasTried = false;
    StopProgram(true);
    m_requests = {};
    for (const auto& [filter, subscription] : std::exchange(m_subscriptions, {}))
    {
        if (subscription.resubscribes)
        {
            m_earlierFilters.push_back(filter);
        }
        else // the program relies on the broker's session, so it still wants the messages
        {
            m_subscriptions[filter] = {subscription.qos, {}, false};
        }
    }
    EndAll(Publication::Outcome::LOST);
}

void
DeviceNode::Restart()
{
    m_isFinished = m_isFinished && !m_isDown;
    if (std::exchange(m_isDown, false) && m_hasDisconnected)
    {
        GetBoard().Wake([this] { JoinAndConnect(); });
    }
    if (m_defersConnecting) // once the client has restarted, too
    {
        Simulator::ScheduleNow(m_callbacks->Bind([this] { StartIfReady(); }));
    }
    ReportIdleness();
}

void
DeviceNode::DoDispose()
{
    m_isRunning = false;
    m_isDue = false;
    m_callbacks->Cut();
    m_receipts->Cut();
    m_pending.clear();
    m_subscriptions.clear();
    m_program.reset();
    m_access = {};
    m_requests = {};
    m_board = nullptr;
    m_isConnected = false;
    m_client = nullptr;
    m_processor = nullptr;
    Object::DoDispose();
}

BoardSleep&
DeviceNode::GetBoard()
{
    if (!m_board)
    {
        m_board = std::make_shared<BoardSleep>(Time(), nullptr);
    }
    return *m_board;
}

void
DeviceNode::JoinAndConnect()
{
    if (m_isDown)
    {
        return;
    }
    m_requests.isJoining = true;
    GetBoard().Join([this] {
        if (std::exchange(m_requests.isJoining, false))
        {
            m_client->Resume();
        }
        if (!m_requests.disconnected.empty())
        {
            SuspendClient();
        }
    });
}

void
DeviceNode::SuspendClient()
{
    m_client->Suspend(m_requests.timeout, [this] {
        if (m_requests.isJoining)
        {
            return; // Connect has come since
        }
        m_isConnected = false;
        for (const auto& done : std::exchange(m_requests.disconnected, {}))
        {
            done();
        }
    });
}

void
DeviceNode::WakeUp(const std::function<void()>& awake)
{
    GetBoard().Wake(Guard(std::function<void()>([this, awake] {
        m_requests.isSleeping = false;
        if (m_requests.connectsAfterSleep)
        {
            Connect();
        }
        awake();
    })));
}

void
DeviceNode::StartIfReady()
{
    if (m_isDue && (m_hasTried || m_defersConnecting) && !m_isDown && !m_isRunning)
    {
        m_isRunning = true;
        m_hasStarted = true;
        m_program->Start();
        if (std::exchange(m_defersConnecting, false) && !m_hasDisconnected)
        {
            m_client->SetConnectsAtStart(true); // also after a restart
            m_client->Resume();
        }
        ForgetEarlierFilters();
    }
}

void
DeviceNode::StopProgram(bool hasCrashed)
{
    if (!std::exchange(m_isRunning, false))
    {
        return;
    }
    m_callbacks.emplace();
    m_client->SetManualAck(false);
    for (auto& pending : m_pending)
    {
        pending.done = nullptr;
    }
    while (!m_operations->open.empty())
    {
        using Outcome = DeviceOperation::Outcome;
        EndOperation(m_operations->open.begin()->first,
                     hasCrashed ? Outcome::CRASHED : Outcome::IN_FLIGHT);
    }
    m_program->Stop(hasCrashed);
}

void
DeviceNode::HandleConnected()
{
    m_hasTried = true;
    if (!std::exchange(m_requests.awaitsRenewal, false))
    {
        m_requests.continuesNewSession = false;
    }
    m_isConnected = true;
    const bool isKept = m_client->GetConnack().sessionPresent;
    for (const auto& [filter, subscription] : m_subscriptions)
    {
        if ((subscription.resubscribes && !isKept) || !subscription.waiting.empty())
        {
            AskFor(filter);
        }
    }
    m_isRunning ? m_program->HandleConnected() : StartIfReady();
    ForgetEarlierFilters();
    RenewWill();
}

void
DeviceNode::HandleLost(const std::string& /* clientId */, const std::string& why)
{
    m_hasTried = true;
    // The client is in the middle of closing the connection.
    Simulator::ScheduleNow(
        m_callbacks->Bind([this, why, wasConnected = std::exchange(m_isConnected, false)] {
            m_isRunning&& wasConnected ? m_program->HandleLost(why) : StartIfReady();
        }));
}

void
DeviceNode::AskFor(const std::string& filter)
{
    m_client->Subscribe(
        MqttSubscribe{0, {{filter, m_subscriptions.at(filter).qos}}},
        [this, filter](const MqttSuback& suback) {
            const auto found = m_subscriptions.find(filter);
            if (found == m_subscriptions.end())
            {
                return;
            }
            for (const auto& done : std::exchange(found->second.waiting, {}))
            {
                Simulator::ScheduleNow(
                    [done,
                     isGranted = !suback.reasonCodes.empty() &&
                                 !IsFailure(suback.reasonCodes.front())] { done(isGranted); });
            }
            ForgetEarlierFilters();
        });
}

void
DeviceNode::ForgetEarlierFilters()
{
    if (m_earlierFilters.empty() || !m_client->GetObserver())
    {
        return;
    }
    // The program first takes its next step, which may be another subscription.
    Simulator::ScheduleNow(m_callbacks->Bind([this] {
        const auto isPending = [](const auto& entry) { return !entry.second.waiting.empty(); };
        if (!m_isRunning || !m_client->IsConnected() || m_client->GetConnack().sessionPresent ||
            std::any_of(m_subscriptions.begin(), m_subscriptions.end(), isPending))
        {
            return; // a session that the broker has kept still has the subscriptions
        }
        for (const auto& filter : std::exchange(m_earlierFilters, {}))
        {
            if (m_subscriptions.count(filter) == 0)
            {
                m_client->GetObserver()->HandleRequested(filter, false);
            }
        }
    }));
}

void
DeviceNode::End(std::list<Pending>::iterator pending, Publication::Outcome outcome)
{
    auto [publication, done] = std::move(*pending);
    m_pending.erase(pending);
    publication.latency = Simulator::Now() - publication.start;
    publication.outcome = outcome;
    m_published(publication);
    if (done)
    {
        done(publication);
    }
    ReportIdleness();
}

void
DeviceNode::EndAll(Publication::Outcome outcome)
{
    m_receipts.emplace();
    while (!m_pending.empty())
    {
        End(m_pending.begin(), outcome);
    }
}

void
DeviceNode::ReportIdleness()
{
    const bool isIdle = m_isFinished && m_pending.empty();
    if (std::exchange(m_isIdle, isIdle) != isIdle)
    {
        m_changed(isIdle);
    }
}

} // namespace iotledger
} // namespace ns3
