/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-client.h"

#include "fabric-events.pb.h"
#include "fabric-peer.pb.h"
#include "fabric-transaction.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/default-epoch.h"
#include "ns3/fabric-message.h"
#include "ns3/integer.h"
#include "ns3/pointer.h"
#include "ns3/seek-request.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricClient);

NS_OBJECT_ENSURE_REGISTERED(FabricClient);

namespace
{

constexpr int64_t REFUSAL_TIME = 1; //!< [ms] after which a call of a crashed client ends

std::vector<FilteredTransactionNotice>
ReadTransactions(const fabric::FilteredBlock& block)
{
    std::vector<FilteredTransactionNotice> notices;
    for (const auto& transaction : block.filtered_transactions())
    {
        FilteredTransactionNotice notice;
        notice.transactionId = transaction.txid();
        notice.code = fabric::TxValidationCode_Name(transaction.tx_validation_code());
        for (const auto& action : transaction.transaction_actions().chaincode_actions())
        {
            const auto& event = action.chaincode_event();
            notice.events.push_back({block.number(), event.tx_id(), event.event_name(), {}});
        }
        notices.push_back(std::move(notice));
    }
    return notices;
}

} // namespace

TypeId
FabricClient::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::FabricClient").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddAttribute("Costs",
                          "CPU costs of the client.",
                          PointerValue(),
                          MakePointerAccessor(&FabricClient::m_costs),
                          MakePointerChecker<FabricClientCosts>())
            .AddAttribute("EvaluateTimeout",
                          "Timeout for evaluating a transaction at a peer. The defaults of all "
                          "four keys in workload.timeouts are those of Hyperledger Caliper 0.5 "
                          "(PeerGateway.js and v2/FabricGateway.js).",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricClient::m_evaluateTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("EndorseTimeout",
                          "Timeout for collecting the endorsements of a transaction.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricClient::m_endorseTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("SubmitTimeout",
                          "Timeout for submitting an endorsed transaction.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricClient::m_submitTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("CommitStatusTimeout",
                          "Timeout for receiving the commit status of a transaction.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&FabricClient::m_commitStatusTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("Epoch",
                          "What the clock shows when the simulation starts, since 1970-01-01 UTC "
                          "[s].",
                          IntegerValue(DEFAULT_EPOCH),
                          MakeIntegerAccessor(&FabricClient::m_epoch),
                          MakeIntegerChecker<int64_t>())
            .AddTraceSource("TransactionEnded",
                            "A transaction has been committed or has failed.",
                            MakeTraceSourceAccessor(&FabricClient::m_ended),
                            "ns3::iotledger::FabricClient::EndedCallback");
    return tid;
}

FabricClient::FabricClient()
    : m_costs(CreateObject<FabricClientCosts>())
{
}

FabricClient::~FabricClient() = default;

void
FabricClient::SetEnvironment(const FabricEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

const FabricIdentity&
FabricClient::GetIdentity() const
{
    return m_environment.signer->GetIdentity();
}

void
FabricClient::SetSigner(const FabricSigner& signer)
{
    m_environment.signer =
        std::make_shared<const FabricSigner>(signer.WithCrypto(m_environment.crypto));
}

bool
FabricClient::Prepare(const std::vector<std::string>& /* channels */,
                      std::function<void()> /* prepared */)
{
    return false;
}

int64_t
FabricClient::AssignStreams(int64_t /* first */)
{
    return 0;
}

void
FabricClient::Run(Time cost, std::function<void()> task)
{
    if (m_hasCrashed)
    {
        return;
    }
    const Ptr<FabricClient> client(this);
    m_environment.process->Submit(cost, [client, crashes = m_crashes, task = std::move(task)] {
        if (client->m_environment.process && client->m_crashes == crashes) // null: disposed of
        {
            task();
        }
    });
}

const FabricEnvironment&
FabricClient::GetEnvironment() const
{
    return m_environment;
}

const FabricClientCosts&
FabricClient::GetCosts() const
{
    return *PeekPointer(m_costs);
}

Time
FabricClient::GetClock() const
{
    return Seconds(m_epoch) + Simulator::Now();
}

uint64_t
FabricClient::Invoke(const TransactionRequest& request, Done done)
{
    NS_ABORT_MSG_IF(!GetPeer() || !m_environment.process || !m_environment.signer,
                    "a FabricClient needs an environment and a connection");
    const auto number = m_next++;
    const auto transaction = MakeTransaction(number, request, std::move(done));
    IOT_LOG_INFO(FabricClient,
                 m_environment.name << (request.isReadOnly ? " evaluates" : " submits")
                                    << " transaction " << number << " on " << request.chaincode);
    m_transactions[number] = transaction;
    if (m_hasCrashed)
    {
        Simulator::Schedule(MilliSeconds(REFUSAL_TIME), &FabricClient::Refuse, Ptr(this), number);
        return number;
    }
    transaction->Start();
    return number;
}

void
FabricClient::LeaveInFlight()
{
    const auto pending = m_transactions; // a callback may start a new transaction, or end others
    for (const auto& [number, transaction] : pending)
    {
        if (m_transactions.count(number) > 0)
        {
            transaction->LeaveInFlight();
        }
    }
}

void
FabricClient::Crash()
{
    if (std::exchange(m_hasCrashed, true))
    {
        return;
    }
    ++m_crashes;
    std::vector<uint64_t> numbers; // a callback may begin further calls, or end others
    for (const auto& [number, transaction] : m_transactions)
    {
        numbers.push_back(number);
    }
    for (const auto& [number, subscriber] : m_subscriptions)
    {
        numbers.push_back(number);
    }
    Disconnect();
    for (const auto number : numbers)
    {
        Refuse(number);
    }
}

void
FabricClient::Restart()
{
    m_hasCrashed = m_isStopped;
}

std::vector<TransactionResult>
FabricClient::ListPending() const
{
    std::vector<TransactionResult> pending;
    for (const auto& [number, transaction] : m_transactions)
    {
        pending.push_back(transaction->GetResult());
    }
    return pending;
}

bool
FabricClient::IsStopped() const
{
    return m_isStopped;
}

bool
FabricClient::HasCrashed() const
{
    return m_hasCrashed;
}

void
FabricClient::Disconnect()
{
    if (const auto peer = GetPeer())
    {
        peer->Close();
    }
}

GrpcStatus
FabricClient::GetCrashStatus()
{
    return {GrpcCode::UNAVAILABLE, "the client has crashed"};
}

void
FabricClient::Refuse(uint64_t number)
{
    const auto status =
        m_isStopped ? GrpcStatus{GrpcCode::CANCELLED, "the client has stopped"} : GetCrashStatus();
    if (const auto found = m_transactions.find(number); found != m_transactions.end())
    {
        const auto transaction = found->second; // it leaves the map when it ends
        transaction->Fail(status.code, status.message);
    }
    else if (m_subscriptions.count(number) > 0)
    {
        const auto ended = m_subscriptions[number].ended;
        Unsubscribe(number);
        if (ended)
        {
            ended(status.message);
        }
    }
}

void
FabricClient::End(uint64_t number)
{
    const auto found = m_transactions.find(number);
    const auto transaction = found->second;
    m_transactions.erase(found);
    IOT_LOG_INFO(FabricClient,
                 m_environment.name << ": transaction " << number << " ended as "
                                    << transaction->GetResult().code << " "
                                    << transaction->GetResult().error);
    m_ended(number, transaction->GetResult());
}

void
FabricClient::SetForge(Forge forge)
{
    m_forge = std::move(forge);
}

uint32_t
FabricClient::GetPending() const
{
    return static_cast<uint32_t>(m_transactions.size());
}

uint64_t
FabricClient::SubscribeBlocks(const std::string& channel,
                              std::optional<uint64_t> start,
                              BlockCallback block,
                              EventsEnded ended)
{
    const auto& signer = *m_environment.signer;
    return Subscribe({GetPeer(),
                      "/protos.Deliver/Deliver",
                      SeekRequest::MakeEnvelope(channel, start, signer, GetClock()),
                      false},
                     Reading([block](const fabric::PeerDeliverResponse& response) {
                         block(EncodeMessage(response.block()));
                     }),
                     std::move(ended));
}

uint64_t
FabricClient::SubscribeFilteredBlocks(const std::string& channel,
                                      std::optional<uint64_t> start,
                                      FilteredBlockCallback block,
                                      EventsEnded ended)
{
    const auto& signer = *m_environment.signer;
    return Subscribe({GetPeer(),
                      "/protos.Deliver/DeliverFiltered",
                      SeekRequest::MakeEnvelope(channel, start, signer, GetClock()),
                      false},
                     Reading([block](const fabric::PeerDeliverResponse& response) {
                         const auto& filtered = response.filtered_block();
                         block(filtered.number(), ReadTransactions(filtered));
                     }),
                     std::move(ended));
}

FabricClient::ReadResponse
FabricClient::Reading(std::function<void(const fabric::PeerDeliverResponse&)> take)
{
    return [take](const SharedBytes& message) -> std::string {
        fabric::PeerDeliverResponse response;
        if (!DecodeMessage(response, message))
        {
            return "malformed response";
        }
        if (response.has_status())
        {
            return fabric::Status_Name(response.status());
        }
        take(response);
        return "";
    };
}

uint64_t
FabricClient::Subscribe(const Subscription& subscription, ReadResponse read, EventsEnded ended)
{
    const auto number = m_next++;
    m_subscriptions[number].ended = ended;
    if (m_hasCrashed)
    {
        Simulator::Schedule(MilliSeconds(REFUSAL_TIME), &FabricClient::Refuse, Ptr(this), number);
        return number;
    }
    Run(subscription.request.cost, [this, number, subscription, read, ended] {
        if (m_subscriptions.count(number) == 0)
        {
            return; // it has been given up
        }
        const auto stream = subscription.peer->Open(subscription.method);
        const auto refusal = std::make_shared<std::string>();
        m_subscriptions[number].stream = stream;
        stream->SetMessageCallback([this, stream, read, refusal](const SharedBytes& message) {
            stream->SetReading(false);
            const auto ofBytes = m_costs->eventByte * static_cast<int64_t>(message.GetSize());
            Run(m_costs->event + ofBytes, [stream, message, read, refusal] {
                if (stream->HasEnded())
                {
                    return;
                }
                if (const auto status = read(message); !status.empty())
                {
                    *refusal = status;
                }
                stream->SetReading(true);
            });
        });
        stream->SetEndedCallback([this, number, ended, refusal](const GrpcStatus& status) {
            m_subscriptions.erase(number);
            if (ended)
            {
                ended(refusal->empty() ? status.message : *refusal);
            }
        });
        stream->Send(subscription.request.value);
        if (subscription.isLastRequest)
        {
            stream->CloseSend();
        }
    });
    return number;
}

void
FabricClient::Unsubscribe(uint64_t subscription)
{
    const auto found = m_subscriptions.find(subscription);
    if (found != m_subscriptions.end())
    {
        const auto stream = found->second.stream;
        m_subscriptions.erase(found);
        if (stream)
        {
            stream->End({GrpcCode::CANCELLED, ""});
        }
    }
}

void
FabricClient::StopApplication()
{
    IOT_LOG_INFO(FabricClient, m_environment.name << " stopped");
    m_isStopped = true;
    UnsubscribeAll();
    FabricClient::Crash();
}

void
FabricClient::UnsubscribeAll()
{
    while (!m_subscriptions.empty())
    {
        Unsubscribe(m_subscriptions.begin()->first);
    }
}

void
FabricClient::DoDispose()
{
    UnsubscribeAll();
    for (const auto& [number, transaction] : m_transactions)
    {
        transaction->Abandon();
    }
    m_transactions.clear();
    m_environment = {};
    Application::DoDispose();
}

} // namespace iotledger
} // namespace ns3
