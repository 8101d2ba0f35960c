/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-gateway.h"

#include "ns3/cause-observer.h"
#include "ns3/pem-encoding.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"
#include "ns3/utf8.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(PlatformGateway);

namespace
{

/// @return @p payload itself if it is text that people write, else in base64.
std::string
ToText(const std::string& payload)
{
    return GetTextPrefix(payload) == payload.size() ? payload : EncodeBase64(payload);
}

} // namespace

std::string
PlatformGateway::Message::GetText() const
{
    return ToText(payload.ToString());
}

TypeId
PlatformGateway::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::PlatformGateway")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<PlatformGateway>()
            .AddAttribute("BatchSize",
                          "Maximum number of service requests or messages that an MQTT gateway "
                          "combines into one batch. The gateway submits the batch to the ledger as "
                          "a single request or transaction. A batch contains either applications' "
                          "requests for one service, or the messages of one rule of "
                          "platform.gateways.topics (see its key operation). 1: no batching.",
                          UintegerValue(1),
                          MakeUintegerAccessor(&PlatformGateway::m_batchSize),
                          MakeUintegerChecker<uint32_t>(1, 100'000))
            .AddAttribute("BatchTimeout",
                          "Maximum time that an MQTT gateway waits for a batch to fill, measured "
                          "from the batch's first request (see platform.gateways.batchSize).",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&PlatformGateway::m_batchTimeout),
                          MakeTimeChecker(Time()))
            .AddAttribute("MaxCalls",
                          "Maximum number of concurrent ledger calls; 0: no limit",
                          UintegerValue(0),
                          MakeUintegerAccessor(&PlatformGateway::m_maxCalls),
                          MakeUintegerChecker<uint32_t>())
            .AddTraceSource("Called",
                            "A device's call has come in",
                            MakeTraceSourceAccessor(&PlatformGateway::m_called),
                            "ns3::iotledger::PlatformGateway::CalledCallback")
            .AddTraceSource("Answered",
                            "A device's call has been answered",
                            MakeTraceSourceAccessor(&PlatformGateway::m_answered),
                            "ns3::iotledger::PlatformGateway::AnsweredCallback")
            .AddTraceSource("Accepted",
                            "A message of a topic has come in",
                            MakeTraceSourceAccessor(&PlatformGateway::m_accepted),
                            "ns3::iotledger::PlatformGateway::AcceptedCallback");
    return tid;
}

void
PlatformGateway::Install(Ptr<GatewayLink> link)
{
    m_link = link;
    link->SetHandler(
        m_life.Bind([this](const std::string& device, const GatewayCall& call, const auto& answer) {
            HandleCall(device, call, answer);
        }));
}

void
PlatformGateway::AddApplication(const std::string& device, Ptr<ServiceApplication> application)
{
    const auto known =
        std::find_if(m_batches.begin(), m_batches.end(), [application](const auto& batch) {
            return batch->application == application;
        });
    if (known != m_batches.end())
    {
        m_devices[device] = *known;
        return;
    }
    m_batches.push_back(std::make_shared<Batch>(Batch{application}));
    m_devices[device] = m_batches.back();
}

void
PlatformGateway::AddService(const std::string& device,
                            const std::string& service,
                            Ptr<ServiceProvider> provider)
{
    provider->Offer(service,
                    m_life.Bind([this, device](const PlatformRequest& request,
                                               const ServiceProvider::Respond& respond) {
                        m_link->Call(device,
                                     {request.service.name, request.method, *request.arguments},
                                     [respond](const GatewayAnswer& answer) {
                                         respond(answer.statusCode, answer.returnValue);
                                     });
                    }));
}

void
PlatformGateway::AddTopic(const std::string& filter,
                          const std::string& device,
                          Ptr<ServiceApplication> application)
{
    AddApplication(device + " " + filter, application);
    const auto batch = m_devices.at(device + " " + filter);
    m_link->Listen(filter, m_life.Bind([this, device, batch](const SharedBytes& payload) {
        const uint64_t number = ++m_messages;
        m_called(device, number);
        m_accepted(number);
        Add(batch, "PUT", {ToText(payload.ToString())}, {device, number, nullptr});
    }));
}

void
PlatformGateway::AddTopic(const std::string& filter,
                          std::function<void(const std::string& message)> take)
{
    AddTopic(filter, [take](const std::string& message, const std::function<void()>& done) {
        take(message);
        done();
    });
}

void
PlatformGateway::AddTopic(
    const std::string& filter,
    std::function<void(const std::string& message, std::function<void()> done)> take)
{
    ForwardTopic(filter, false, [take](const auto& messages, std::function<void()> done) {
        take(messages.front().GetText(), std::move(done));
    });
}

void
PlatformGateway::ForwardTopic(const std::string& filter, bool isBatched, Submit submit)
{
    const auto batch = std::make_shared<Batch>(Batch{nullptr, std::move(submit)});
    m_batches.push_back(batch);
    m_link->Subscribe(filter, m_life.Bind([this, batch, isBatched](const MqttPublish& publish) {
        ++m_kept;
        batch->messages.push_back({++m_messages, publish.topic, publish.payload});
        m_accepted(m_messages);
        SendIfFull(batch, isBatched ? m_batchSize : 1);
    }));
}

void
PlatformGateway::Open()
{
    m_isOpen = true;
    m_opened = Simulator::Now();
    Proceed();
}

void
PlatformGateway::Close()
{
    m_isOpen = false;
}

void
PlatformGateway::Crash()
{
    std::vector<Waiting> lost;
    for (const auto& task : std::exchange(m_tasks, {}))
    {
        lost.insert(lost.end(), task.waiting.begin(), task.waiting.end());
    }
    for (const auto& batch : m_batches)
    {
        batch->timeout.Cancel();
        lost.insert(lost.end(), batch->waiting.begin(), batch->waiting.end());
        *batch = {batch->application, batch->submit};
    }
    m_kept = 0;
    m_link->Crash();
    ServiceCall call;
    call.outcome = "failed";
    call.code = ServiceCall::CRASHED;
    call.ended = Simulator::Now();
    for (const auto& waiting : lost)
    {
        m_answered(waiting.device, waiting.number, call);
    }
}

void
PlatformGateway::Restart()
{
    m_link->Restart();
}

uint64_t
PlatformGateway::CountKept() const
{
    return m_kept;
}

const QueueTotals&
PlatformGateway::GetBatchTotals() const
{
    return m_batchTotals;
}

const QueueTotals&
PlatformGateway::GetQueueTotals() const
{
    return m_queueTotals;
}

void
PlatformGateway::DoDispose()
{
    m_life.Cut();
    for (const auto& batch : m_batches)
    {
        batch->timeout.Cancel();
    }
    m_batches.clear();
    m_devices.clear();
    m_tasks.clear();
    m_link = nullptr;
    Object::DoDispose();
}

void
PlatformGateway::HandleCall(const std::string& device,
                            const GatewayCall& call,
                            GatewayLink::AnswerCallback answer)
{
    m_called(device, call.number);
    const auto found = m_devices.find(device);
    if (found == m_devices.end())
    {
        answer({GatewayAnswer::NOT_DONE, "unknown device"});
        return;
    }
    Add(found->second, call.method, call.arguments, {device, call.number, std::move(answer)});
}

void
PlatformGateway::Do(Task task)
{
    m_tasks.push_back(std::move(task));
    if (auto* causes = CauseObserver::Get())
    {
        causes->Hold({&m_tasks.back()});
    }
    Proceed();
}

void
PlatformGateway::Proceed()
{
    if (!m_isOpen || std::exchange(m_isProceeding, true))
    {
        return; // a task that ended at once has come back here
    }
    const auto isAlive = m_life.Watch();
    const auto isNext = [this] {
        return m_maxCalls == 0 || m_calls == 0 || m_calls + m_tasks.front().calls <= m_maxCalls;
    };
    while (m_isOpen && !m_tasks.empty() && isNext())
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->Resume({&m_tasks.front()},
                           CauseObserver::Kind::QUEUE,
                           m_tasks.front().queued < m_opened
                               ? "wait for the gateway to be ready"
                               : "wait for the gateway's earlier calls");
        }
        const auto task = std::move(m_tasks.front());
        m_tasks.pop_front();
        m_calls += task.calls;
        const double wait = (Simulator::Now() - std::max(task.queued, m_opened)).GetDouble();
        m_queueTotals += {task.size, static_cast<double>(task.size) * wait};
        task.start(m_life.Bind([this, calls = task.calls] {
            m_calls -= calls;
            Proceed();
        }));
        if (!isAlive())
        {
            return;
        }
    }
    m_isProceeding = false;
}

/// Adds a call to a batch, and sends this if it is complete.
void
PlatformGateway::Add(std::shared_ptr<Batch> batch,
                     const std::string& method,
                     const std::vector<std::string>& arguments,
                     Waiting waiting)
{
    if (!batch->waiting.empty() && batch->method != method)
    {
        Send(batch);
    }
    batch->method = method;
    batch->arguments.insert(batch->arguments.end(), arguments.begin(), arguments.end());
    batch->waiting.push_back(std::move(waiting));
    SendIfFull(batch, m_batchSize);
}

void
PlatformGateway::SendIfFull(std::shared_ptr<Batch> batch, uint32_t size)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Hold({batch.get(), batch->arrivals.size()});
    }
    batch->arrivals.push_back(Simulator::Now());
    if (batch->arrivals.size() >= size)
    {
        Send(batch);
    }
    else if (batch->arrivals.size() == 1)
    {
        // The batch keeps the event, which must not keep the batch.
        batch->timeout = Simulator::Schedule(
            m_batchTimeout,
            m_life.Bind([this, own = std::weak_ptr(batch)] { Send(own.lock()); }));
    }
}

/// Makes one request of what has come together, and answers all when it has ended.
void
PlatformGateway::Send(std::shared_ptr<Batch> batch)
{
    batch->timeout.Cancel();
    if (auto* causes = CauseObserver::Get())
    {
        std::vector<CauseObserver::Key> keys;
        for (std::size_t i = 0; i < batch->arrivals.size(); ++i)
        {
            keys.push_back({batch.get(), i});
        }
        causes->Gather(keys, CauseObserver::Kind::QUEUE, "wait for the gateway's batch");
    }
    const Time now = Simulator::Now();
    const Batch full = std::exchange(*batch, {batch->application, batch->submit});
    for (const Time& arrival : full.arrivals)
    {
        m_batchTotals.Add((now - arrival).GetTimeStep());
    }
    const auto start = [this, full](std::function<void()> done) {
        if (full.application)
        {
            Ask(*full.application, full.method, full.arguments, full.waiting, std::move(done));
            return;
        }
        m_kept -= full.messages.size();
        full.submit(full.messages, std::move(done));
    };
    Do({full.application ? 2U : 1U, full.arrivals.size(), now, start, full.waiting});
}

void
PlatformGateway::Ask(ServiceApplication& application,
                     const std::string& method,
                     const std::vector<std::string>& arguments,
                     const std::vector<Waiting>& waiting,
                     std::function<void()> done)
{
    application.Call(method,
                     arguments,
                     m_life.Bind([this, waiting, done = std::move(done)](const ServiceCall& call) {
                         const bool isAnswered = call.outcome == "ok" || call.outcome == "refused";
                         const GatewayAnswer answer{isAnswered ? std::stoi(call.code)
                                                               : GatewayAnswer::NOT_DONE,
                                                    isAnswered ? call.returnValue : call.outcome};
                         for (const auto& own : waiting)
                         {
                             m_answered(own.device, own.number, call);
                             if (own.answer)
                             {
                                 own.answer(answer);
                             }
                         }
                         done();
                     }));
}

} // namespace iotledger
} // namespace ns3
