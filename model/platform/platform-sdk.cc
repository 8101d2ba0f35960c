/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-sdk.h"

#include "ns3/boolean.h"
#include "ns3/chaincode-stub.h"
#include "ns3/simulator.h"

#include <nlohmann/json.hpp>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(PlatformSdk);

namespace
{

/// @return a callback that reads the record which the contract has answered, and passes it on.
template <typename Record>
PlatformSdk::Done
ReadRecord(PlatformSdk::Found<Record> found)
{
    return [found = std::move(found)](const TransactionResult& result) {
        std::optional<Record> record;
        try
        {
            if (result.IsSuccess())
            {
                record = Record::Parse(result.payload.ToString());
            }
        }
        catch (const ChaincodeError&)
        {
            // A peer that lies may answer anything.
        }
        found(result, record);
    };
}

/// The same for a list of records.
template <typename Record>
PlatformSdk::Done
ReadRecords(PlatformSdk::AllFound<Record> found)
{
    return [found = std::move(found)](const TransactionResult& result) {
        std::vector<Record> records;
        const auto list = result.IsSuccess()
                              ? nlohmann::json::parse(result.payload.ToString(), nullptr, false)
                              : nlohmann::json();
        try
        {
            for (const auto& record : list)
            {
                records.push_back(Record::Parse(record.dump()));
            }
        }
        catch (const ChaincodeError&)
        {
            records.clear();
        }
        found(result, records);
    };
}

} // namespace

TypeId
PlatformSdk::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::PlatformSdk")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<PlatformSdk>()
            .AddAttribute("OrderReads",
                          "Whether ledger reads go through the ordering service. true: reads are "
                          "ordered and committed like writes, as in the SDK of the real IoT "
                          "service platform (nexus-lab/iot-service-blockchain, "
                          "sdk/go/contract.go). false: one peer evaluates each read.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&PlatformSdk::m_ordersReads),
                          MakeBooleanChecker())
            .AddAttribute("RetryInterval",
                          "From the loss of the stream of events until another one is asked for",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&PlatformSdk::m_retryInterval),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddTraceSource("Ended",
                            "A call of the chaincode has ended",
                            MakeTraceSourceAccessor(&PlatformSdk::m_ended),
                            "ns3::iotledger::PlatformSdk::EndedCallback");
    return tid;
}

void
PlatformSdk::Connect(Ptr<FabricGatewayClient> client,
                     const std::string& channel,
                     const std::string& chaincode)
{
    m_client = client;
    m_identity = *ReadClientIdentity(client->GetIdentity().Serialize());
    m_channel = channel;
    m_chaincode = chaincode;
}

bool
PlatformSdk::IsMissing(const TransactionResult& result)
{
    // The contract's words: nexus-lab/iot-service-blockchain, contract/state_registry.go.
    return result.error.find(" not found") != std::string::npos &&
           result.error.find("chaincode response") != std::string::npos;
}

const ClientIdentity&
PlatformSdk::GetIdentity() const
{
    return m_identity;
}

const std::string&
PlatformSdk::GetChannel() const
{
    return m_channel;
}

void
PlatformSdk::Register(const PlatformDevice& device, Done done)
{
    Submit("device_registry:Register", device.ToJson(), std::move(done));
}

void
PlatformSdk::Deregister(const PlatformDevice& device, Done done)
{
    Submit("device_registry:Deregister", device.ToJson(), std::move(done));
}

void
PlatformSdk::GetDevice(const std::string& organizationId,
                       const std::string& deviceId,
                       Found<PlatformDevice> found)
{
    Read("device_registry:Get", {organizationId, deviceId}, ReadRecord(std::move(found)));
}

void
PlatformSdk::GetDevices(const std::string& organizationId, AllFound<PlatformDevice> found)
{
    Read("device_registry:GetAll", {organizationId}, ReadRecords(std::move(found)));
}

void
PlatformSdk::Register(const PlatformService& service, Done done)
{
    Submit("service_registry:Register", service.ToJson(), std::move(done));
}

void
PlatformSdk::Deregister(const PlatformService& service, Done done)
{
    Submit("service_registry:Deregister", service.ToJson(), std::move(done));
}

void
PlatformSdk::GetService(const std::vector<std::string>& key, Found<PlatformService> found)
{
    Read("service_registry:Get", key, ReadRecord(std::move(found)));
}

void
PlatformSdk::GetServices(const std::string& organizationId,
                         const std::string& deviceId,
                         AllFound<PlatformService> found)
{
    Read("service_registry:GetAll", {organizationId, deviceId}, ReadRecords(std::move(found)));
}

void
PlatformSdk::Request(const PlatformRequest& request, Done done)
{
    Submit("service_broker:Request", request.ToJson(), std::move(done));
}

void
PlatformSdk::Respond(const PlatformResponse& response, Done done)
{
    Submit("service_broker:Respond", response.ToJson(), std::move(done));
}

void
PlatformSdk::GetRequest(const std::string& id, Found<PlatformExchange> found)
{
    Read("service_broker:Get", {id}, ReadRecord(std::move(found)));
}

void
PlatformSdk::GetRequests(const std::vector<std::string>& service, AllFound<PlatformExchange> found)
{
    Read("service_broker:GetAll", service, ReadRecords(std::move(found)));
}

void
PlatformSdk::RemoveRequest(const std::string& id, Done done)
{
    Submit("service_broker:Remove", id, std::move(done));
}

void
PlatformSdk::Subscribe(EventCallback callback)
{
    m_subscriptions.push_back({std::move(callback), std::nullopt, ""});
    Listen(m_subscriptions.size() - 1);
}

void
PlatformSdk::Unsubscribe()
{
    m_listening.emplace();
    for (const auto& subscription : std::exchange(m_subscriptions, {}))
    {
        m_client->Unsubscribe(subscription.stream);
    }
}

void
PlatformSdk::LeaveInFlight()
{
    if (m_client) // else nothing could be asked yet
    {
        m_client->LeaveInFlight();
    }
}

void
PlatformSdk::DoDispose()
{
    m_listening->Cut();
    m_life.Cut();
    m_subscriptions.clear();
    m_client = nullptr;
    Object::DoDispose();
}

void
PlatformSdk::Submit(const std::string& function, const std::string& argument, Done done)
{
    Invoke(function, {argument}, false, std::move(done));
}

void
PlatformSdk::Read(const std::string& function, const std::vector<std::string>& arguments, Done done)
{
    Invoke(function, arguments, !m_ordersReads, std::move(done));
}

void
PlatformSdk::Invoke(const std::string& function,
                    const std::vector<std::string>& arguments,
                    bool isReadOnly,
                    Done done)
{
    TransactionRequest request{m_channel, m_chaincode, {SharedBytes(function)}, isReadOnly};
    for (const auto& argument : arguments)
    {
        request.arguments.push_back(SharedBytes(argument));
    }
    m_client->Invoke(request, m_life.Bind([this, function, done](const TransactionResult& result) {
        m_ended(function, result);
        if (done)
        {
            done(result);
        }
    }));
}

void
PlatformSdk::Listen(std::size_t subscription)
{
    auto& own = m_subscriptions[subscription];
    own.stream = m_client->SubscribeEvents(
        m_channel,
        m_chaincode,
        own.block,
        own.transaction,
        m_listening->Bind([this, subscription](const std::vector<ChaincodeEventNotice>& events) {
            HandleEvents(subscription, events);
        }),
        m_listening->Bind([this, subscription](const std::string& /* error */) {
            Simulator::Schedule(m_retryInterval,
                                m_listening->Bind([this, subscription] { Listen(subscription); }));
        }));
}

void
PlatformSdk::HandleEvents(std::size_t subscription, const std::vector<ChaincodeEventNotice>& events)
{
    const auto isAlive = m_listening->Watch();
    const auto callback = m_subscriptions[subscription].callback; // it may subscribe to more
    for (const auto& notice : events)
    {
        m_subscriptions[subscription].block = notice.block;
        m_subscriptions[subscription].transaction = notice.transactionId;
        if (auto event = PlatformEvent::Parse(notice.name))
        {
            event->block = notice.block;
            callback(*event); // it may dispose of this
        }
        if (!isAlive())
        {
            return;
        }
    }
}

} // namespace iotledger
} // namespace ns3
