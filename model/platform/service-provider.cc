/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "service-provider.h"

#include "ns3/class-log.h"
#include "ns3/default-epoch.h"
#include "ns3/service-application.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(ServiceProvider);

NS_OBJECT_ENSURE_REGISTERED(ServiceProvider);

TypeId
ServiceProvider::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::ServiceProvider")
            .SetParent<Application>()
            .SetGroupName("IotLedger")
            .AddConstructor<ServiceProvider>()
            .AddAttribute("RetryInterval",
                          "Time after which a device tries again to register what it could not",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&ServiceProvider::m_retryInterval),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddTraceSource("Registered",
                            "The device and its services are registered, by all its identities",
                            MakeTraceSourceAccessor(&ServiceProvider::m_allRegistered),
                            "ns3::iotledger::ServiceProvider::RegisteredCallback")
            .AddTraceSource("Handled",
                            "A request has been responded to, or this has failed",
                            MakeTraceSourceAccessor(&ServiceProvider::m_handled),
                            "ns3::iotledger::ServiceProvider::HandledCallback");
    return tid;
}

void
ServiceProvider::SetName(const std::string& name)
{
    m_name = name;
}

void
ServiceProvider::Join(Ptr<PlatformSdk> sdk)
{
    m_memberships.push_back(sdk);
}

void
ServiceProvider::Offer(const std::string& service, Handler handler)
{
    m_handlers[service] = std::move(handler);
}

void
ServiceProvider::SetRetrieve(Retrieve retrieve)
{
    m_retrieve = std::move(retrieve);
}

void
ServiceProvider::SetDescription(const std::string& description)
{
    m_description = description;
}

void
ServiceProvider::Deregister()
{
    m_hasLeft = true;
    if (m_state.HasCrashed())
    {
        return;
    }
    for (const auto& sdk : m_memberships)
    {
        sdk->Deregister(MakeDevice(*sdk), nullptr);
    }
}

void
ServiceProvider::Crash()
{
    if (!m_state.Crash())
    {
        return;
    }
    m_life.emplace();
    m_registered = 0;
    for (const auto& sdk : m_memberships)
    {
        sdk->Unsubscribe();
    }
    for (const auto& [id, handled] : std::exchange(m_handling, {}))
    {
        Report(*handled, ServiceCall::CRASHED);
    }
}

void
ServiceProvider::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
ServiceProvider::DoDispose()
{
    m_reporting.Cut();
    m_life->Cut();
    m_memberships.clear();
    m_handlers.clear();
    m_retrieve = nullptr;
    Application::DoDispose();
}

void
ServiceProvider::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    if (m_hasLeft)
    {
        Deregister();
        return;
    }
    for (const auto& sdk : m_memberships)
    {
        sdk->Subscribe(
            m_life->Bind([this, sdk](const PlatformEvent& event) { HandleEvent(sdk, event); }));
        FindServices(sdk);
    }
}

void
ServiceProvider::StopApplication()
{
    m_state.Stop();
    m_life->Cut();
    m_reporting.Cut();
}

PlatformDevice
ServiceProvider::MakeDevice(const PlatformSdk& sdk) const
{
    const auto& identity = sdk.GetIdentity();
    return {identity.deviceId,
            identity.organizationId,
            m_name,
            "",
            FormatTimestamp(Simulator::Now())};
}

PlatformService
ServiceProvider::MakeService(const PlatformSdk& sdk, const std::string& name) const
{
    const auto& identity = sdk.GetIdentity();
    return {name,
            identity.deviceId,
            identity.organizationId,
            1,
            m_description,
            FormatTimestamp(Simulator::Now())};
}

void
ServiceProvider::FindServices(Ptr<PlatformSdk> sdk)
{
    const auto& identity = sdk->GetIdentity();
    sdk->GetServices(
        identity.organizationId,
        identity.deviceId,
        m_life->Bind([this, sdk](const TransactionResult& result, const auto& services) {
            GoOn(sdk, [this, sdk, &services] {
                Names missing;
                for (const auto& [name, handler] : m_handlers)
                {
                    const auto isThis = [&name = name](const PlatformService& service) {
                        return service.name == name;
                    };
                    if (std::none_of(services.begin(), services.end(), isThis))
                    {
                        missing.push_back(name);
                    }
                }
                services.empty() ? RegisterDevice(sdk, missing) : RegisterServices(sdk, missing);
            })(result);
        }));
}

void
ServiceProvider::RegisterDevice(Ptr<PlatformSdk> sdk, const Names& services)
{
    sdk->Register(MakeDevice(*sdk),
                  GoOn(sdk, [this, sdk, services] { RegisterServices(sdk, services); }));
}

void
ServiceProvider::RegisterServices(Ptr<PlatformSdk> sdk, const Names& services)
{
    if (services.empty())
    {
        if (++m_registered == m_memberships.size())
        {
            IOT_LOG_INFO(ServiceProvider, "registered its services");
            m_allRegistered();
        }
        return;
    }
    sdk->Register(MakeService(*sdk, services.front()), GoOn(sdk, [this, sdk, services] {
                      RegisterServices(sdk, Names(services.begin() + 1, services.end()));
                  }));
}

PlatformSdk::Done
ServiceProvider::GoOn(Ptr<PlatformSdk> sdk, std::function<void()> next)
{
    return m_life->Bind([this, sdk, next](const TransactionResult& result) {
        if (result.IsSuccess())
        {
            next();
            return;
        }
        Simulator::Schedule(m_retryInterval, m_life->Bind([this, sdk] { FindServices(sdk); }));
    });
}

void
ServiceProvider::HandleEvent(Ptr<PlatformSdk> sdk, const PlatformEvent& event)
{
    const auto& identity = sdk->GetIdentity();
    if (event.subject != "request" || event.action != "request" ||
        event.key[0] != identity.organizationId || event.key[1] != identity.deviceId ||
        m_handlers.count(event.key[2]) == 0)
    {
        return; // it concerns others
    }
    auto handled = std::make_shared<HandledRequest>();
    handled->id = event.key[3];
    handled->channel = sdk->GetChannel();
    handled->block = event.block;
    handled->notified = Simulator::Now();
    m_handling[handled->id] = handled;
    sdk->GetRequest(
        handled->id,
        m_life->Bind([this, sdk, handled](const TransactionResult& result, const auto& exchange) {
            if (!exchange)
            {
                Report(*handled, result.code);
                return;
            }
            handled->fetched = Simulator::Now();
            RetrieveData(sdk, handled, exchange->request);
        }));
}

void
ServiceProvider::Report(HandledRequest& handled, const std::string& code)
{
    m_handling.erase(handled.id);
    handled.code = code;
    IOT_LOG_INFO(ServiceProvider, "responded to request " << handled.id << " with " << code);
    m_handled(handled);
}

void
ServiceProvider::RetrieveData(Ptr<PlatformSdk> sdk,
                              std::shared_ptr<HandledRequest> handled,
                              const PlatformRequest& request)
{
    const auto goOn = [this, sdk, handled, request](int32_t refusal, const std::string& reason) {
        handled->retrieved = Simulator::Now();
        refusal == 0 ? Act(sdk, handled, request) : Answer(sdk, handled, refusal, reason);
    };
    m_retrieve ? m_retrieve(request, m_life->Bind(goOn)) : goOn(0, "");
}

void
ServiceProvider::Act(Ptr<PlatformSdk> sdk,
                     std::shared_ptr<HandledRequest> handled,
                     const PlatformRequest& request)
{
    m_handlers.at(request.service.name)(
        request,
        m_life->Bind([this, sdk, handled](int32_t statusCode, const std::string& returnValue) {
            Answer(sdk, handled, statusCode, returnValue);
        }));
}

void
ServiceProvider::Answer(Ptr<PlatformSdk> sdk,
                        std::shared_ptr<HandledRequest> handled,
                        int32_t statusCode,
                        const std::string& returnValue)
{
    handled->acted = Simulator::Now();
    const PlatformResponse response{handled->id,
                                    FormatTimestamp(Simulator::Now()),
                                    statusCode,
                                    returnValue};
    m_handling.erase(handled->id);
    sdk->Respond(response, m_reporting.Bind([this, handled](const TransactionResult& result) {
        handled->responded = result.endorsed;
        Report(*handled, result.code);
    }));
}

} // namespace iotledger
} // namespace ns3
