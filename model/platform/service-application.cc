/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "service-application.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/default-epoch.h"
#include "ns3/simulator.h"

#include <boost/uuid/uuid.hpp>
#include <boost/uuid/uuid_io.hpp>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(ServiceApplication);

NS_OBJECT_ENSURE_REGISTERED(ServiceApplication);

TypeId
ServiceApplication::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::ServiceApplication")
            .SetParent<Application>()
            .SetGroupName("IotLedger")
            .AddConstructor<ServiceApplication>()
            .AddAttribute("ResponseTimeout",
                          "Timeout for each attempt of a request, from the start of the service "
                          "lookup until the response arrives. The default is from the sample "
                          "application parrot in nexus-lab/iot-service-blockchain-samples.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&ServiceApplication::m_responseTimeout),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddAttribute("RefreshInterval",
                          "How long an application caches the result of looking up a service in "
                          "the ledger's service registry. 0: the application looks the service up "
                          "before each request.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&ServiceApplication::m_refreshInterval),
                          MakeTimeChecker(Time()))
            .AddTraceSource("Ended",
                            "A device has done what was requested, or not",
                            MakeTraceSourceAccessor(&ServiceApplication::m_ended),
                            "ns3::iotledger::ServiceApplication::EndedCallback");
    return tid;
}

ServiceApplication::ServiceApplication()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

void
ServiceApplication::Join(Ptr<PlatformSdk> sdk)
{
    m_sdk = sdk;
}

void
ServiceApplication::Use(std::vector<std::vector<std::string>> services)
{
    m_services = std::move(services);
    m_current = 0;
}

const std::vector<std::vector<std::string>>&
ServiceApplication::GetServices() const
{
    return m_services;
}

void
ServiceApplication::Call(const std::string& method,
                         const std::vector<std::string>& arguments,
                         Done done)
{
    CallPrepared(
        method,
        [arguments](const PlatformService&, const Prepared& prepared) { prepared(arguments); },
        std::move(done));
}

void
ServiceApplication::CallPrepared(const std::string& method, Prepare prepare, Done done)
{
    NS_ABORT_MSG_IF(!m_sdk || m_services.empty(), "a ServiceApplication needs an SDK and services");
    auto pending = std::make_shared<Pending>();
    pending->method = method;
    pending->prepare = std::move(prepare);
    pending->done = std::move(done);
    Start(pending);
}

uint32_t
ServiceApplication::CountPending() const
{
    return static_cast<uint32_t>(m_pending.size());
}

void
ServiceApplication::GiveUp()
{
    m_hasGivenUp = true;
    const auto pending = m_pending; // End removes them
    for (const auto& [id, own] : pending)
    {
        End(own, "in-flight", "");
    }
}

void
ServiceApplication::Crash()
{
    if (!m_state.Crash())
    {
        return;
    }
    m_life.emplace();
    if (m_sdk)
    {
        m_sdk->Unsubscribe();
    }
    const auto pending = m_pending; // End removes them
    for (const auto& [id, own] : pending)
    {
        End(own, "failed", ServiceCall::CRASHED);
    }
    m_seen.clear();
    m_current = 0;
}

void
ServiceApplication::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

int64_t
ServiceApplication::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

void
ServiceApplication::DoDispose()
{
    m_life->Cut();
    for (const auto& [id, pending] : m_pending)
    {
        pending->timeout.Cancel();
        pending->timeout = {}; // as in End
    }
    m_pending.clear();
    m_sdk = nullptr;
    Application::DoDispose();
}

void
ServiceApplication::StopApplication()
{
    m_state.Stop();
    ServiceApplication::Crash();
}

void
ServiceApplication::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    m_sdk->Subscribe(m_life->Bind([this](const PlatformEvent& event) { HandleEvent(event); }));
}

void
ServiceApplication::Start(Shared pending)
{
    auto& call = pending->call;
    call.id = MakeUuid();
    call.service = m_services[m_current];
    call.channel = m_sdk->GetChannel();
    call.started = Simulator::Now();
    m_pending[call.id] = pending;
    if (m_state.HasCrashed())
    {
        pending->timeout = Simulator::ScheduleNow(
            [this, pending] { End(pending, "failed", ServiceCall::CRASHED); });
        return;
    }
    pending->timeout = Simulator::Schedule(m_responseTimeout,
                                           &ServiceApplication::End,
                                           this,
                                           pending,
                                           "timeout",
                                           "");
    const auto seen = m_seen.find(call.service);
    if (seen != m_seen.end() && Simulator::Now() - seen->second.time < m_refreshInterval)
    {
        call.queried = Simulator::Now();
        PrepareRequest(pending, seen->second.service);
        return;
    }
    Query(pending);
}

void
ServiceApplication::Query(Shared pending)
{
    m_sdk->GetService(
        pending->call.service,
        m_life->Bind([this, pending](const TransactionResult& result, const auto& service) {
            if (!service)
            {
                Fail(pending, result);
                return;
            }
            pending->call.queried = Simulator::Now();
            m_seen[pending->call.service] = {Simulator::Now(), *service};
            PrepareRequest(pending, *service);
        }));
}

void
ServiceApplication::PrepareRequest(Shared pending, const PlatformService& service)
{
    pending->prepare(
        service,
        m_life->Bind([this, pending](const std::optional<std::vector<std::string>>& arguments) {
            if (!arguments)
            {
                End(pending, "failed", "DATA_NOT_STORED");
                return;
            }
            pending->call.prepared = Simulator::Now();
            Request(pending, *arguments);
        }));
}

void
ServiceApplication::Request(Shared pending, const std::vector<std::string>& arguments)
{
    const auto& service = pending->call.service;
    PlatformRequest request;
    request.id = pending->call.id;
    request.time = FormatTimestamp(Simulator::Now());
    request.service.organizationId = service[0];
    request.service.deviceId = service[1];
    request.service.name = service[2];
    request.service.lastUpdateTime = request.time;
    request.method = pending->method;
    request.arguments = arguments;
    IOT_LOG_INFO(ServiceApplication, "requests " << request.service.name << " of a device");
    m_sdk->Request(request, m_life->Bind([this, pending](const TransactionResult& result) {
        pending->call.requested = result.endorsed;
        result.IsSuccess() ? EndIfDone(pending) : Fail(pending, result);
    }));
}

void
ServiceApplication::HandleEvent(const PlatformEvent& event)
{
    const auto found = event.subject == "request" && event.action == "respond"
                           ? m_pending.find(event.key[3])
                           : m_pending.end();
    if (found == m_pending.end())
    {
        return; // it concerns others
    }
    const auto pending = found->second;
    pending->call.block = event.block;
    pending->call.notified = Simulator::Now();
    m_sdk->GetRequest(
        pending->call.id,
        m_life->Bind([this, pending](const TransactionResult& result, const auto& exchange) {
            if (!exchange)
            {
                Fail(pending, result);
            }
            else if (exchange->response)
            {
                HandleFetched(pending, *exchange->response);
            }
            else // another peer has answered than that which told of the response
            {
                m_seen.erase(pending->call.service);
                End(pending, "failed", "RESPONSE_NOT_FOUND");
            }
        }));
}

void
ServiceApplication::HandleFetched(Shared pending, const PlatformResponse& response)
{
    pending->call.fetched = Simulator::Now();
    pending->call.code = std::to_string(response.statusCode);
    pending->call.returnValue = response.returnValue;
    EndIfDone(pending);
}

/// Ends an attempt that has its response. Over a slow network this can come before the news that
/// the request has been committed.
void
ServiceApplication::EndIfDone(Shared pending)
{
    const auto& call = pending->call;
    if (!call.requested.IsStrictlyNegative() && !call.fetched.IsStrictlyNegative())
    {
        End(pending, call.code == "0" ? "ok" : "refused", call.code);
    }
}

void
ServiceApplication::Fail(Shared pending, const TransactionResult& result)
{
    m_seen.erase(pending->call.service);
    End(pending, PlatformSdk::IsMissing(result) ? "unavailable" : "failed", result.code);
}

/// Ends an attempt, and begins the next one if there is another service.
void
ServiceApplication::End(Shared pending, const std::string& outcome, const std::string& code)
{
    auto& call = pending->call;
    if (m_pending.erase(call.id) == 0)
    {
        return; // it had ended before
    }
    pending->timeout.Cancel();
    pending->timeout = {}; // its event holds the request, which would never be freed
    call.outcome = outcome;
    call.code = code;
    call.ended = Simulator::Now();
    const auto isAlive = m_life->Watch();
    IOT_LOG_INFO(ServiceApplication, "request " << call.id << " ended as " << call.outcome);
    m_ended(call);
    if (!isAlive())
    {
        return;
    }
    const bool isAnswered = outcome == "ok" || outcome == "refused";
    const bool hasCrashed = code == ServiceCall::CRASHED;
    if (!isAnswered && !hasCrashed && call.service == m_services[m_current])
    {
        m_current = (m_current + 1) % m_services.size();
    }
    if (isAnswered || hasCrashed || m_hasGivenUp || call.attempt >= m_services.size())
    {
        if (pending->done)
        {
            pending->done(call);
        }
        return;
    }
    auto next = std::make_shared<Pending>(*pending);
    next->call = ServiceCall();
    next->call.attempt = call.attempt + 1;
    next->call.earlierIds = call.earlierIds;
    next->call.earlierIds.push_back(call.id);
    Start(next);
}

/// @return a random UUID (RFC 4122, section 4.4).
std::string
ServiceApplication::MakeUuid() const
{
    boost::uuids::uuid uuid;
    for (auto& byte : uuid)
    {
        byte = static_cast<uint8_t>(m_random->GetInteger(0, 255));
    }
    uuid.data[6] = static_cast<uint8_t>((uuid.data[6] & 0x0f) | 0x40); // version 4
    uuid.data[8] = static_cast<uint8_t>((uuid.data[8] & 0x3f) | 0x80); // variant of RFC 4122
    return boost::uuids::to_string(uuid);
}

} // namespace iotledger
} // namespace ns3
