/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-course.h"

#include "ns3/fabric-ledger.h"
#include "ns3/freezer.h"
#include "ns3/scenario-quantity.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(LedgerCourse);

TypeId
LedgerCourse::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::LedgerCourse")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<LedgerCourse>()
            .AddAttribute("SettleTime",
                          "Length of each of the two pauses during the ledger's startup. The first "
                          "pause lets the channels start before the chaincode is defined. The "
                          "second pause lets the peers become idle before the workload begins.",
                          TimeValue(Seconds(5)),
                          MakeTimeAccessor(&LedgerCourse::m_settleTime),
                          MakeTimeChecker(Time()))
            .AddAttribute("RetryInterval",
                          "Interval at which failed steps of the ledger's startup are retried. The "
                          "simulator also polls the peers at this interval: during startup until "
                          "they have committed the chaincode definition, and after the workload "
                          "until they have committed all blocks.",
                          TimeValue(MilliSeconds(500)),
                          MakeTimeAccessor(&LedgerCourse::m_retryInterval),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddAttribute("Patience",
                          "Timeout for defining the chaincode on a channel; if it expires, the run "
                          "fails. After the workload, the run also waits at most this long for all "
                          "peers to commit the remaining blocks.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&LedgerCourse::m_patience),
                          MakeTimeChecker(Time()));
    return tid;
}

void
LedgerCourse::Install(FabricNetwork* network, const std::vector<std::string>& channels)
{
    m_network = network;
    m_channels = channels;
}

void
LedgerCourse::AddSetup(TransactionRequest request)
{
    m_setups.push_back(std::move(request));
}

void
LedgerCourse::AddLoad(LedgerLoad load)
{
    m_loads.push_back(std::move(load));
}

void
LedgerCourse::HandleLoadEnded()
{
    if (m_loadsChanged)
    {
        m_loadsChanged();
    }
    if (GetAwaitedLoad().empty())
    {
        m_giveUpAt = Simulator::Now() + m_patience;
        AwaitCommits();
    }
}

void
LedgerCourse::SetBeginCallback(std::function<void()> begins)
{
    m_begins = std::move(begins);
}

void
LedgerCourse::SetGivenUpCallback(std::function<void()> givenUp)
{
    m_givenUp = std::move(givenUp);
}

void
LedgerCourse::SetEndedCallback(std::function<void()> ended)
{
    m_ended = std::move(ended);
}

void
LedgerCourse::SetLoadsChangedCallback(std::function<void()> changed)
{
    m_loadsChanged = std::move(changed);
}

uint32_t
LedgerCourse::CountUnfinishedLoads() const
{
    uint32_t count = 0;
    for (const auto& load : m_loads)
    {
        count += m_hasBegun && !load.getAwaited().empty() ? 1 : 0;
    }
    return count;
}

void
LedgerCourse::Start()
{
    const auto inits = m_network->GetInitRequests();
    m_setups.insert(m_setups.begin(), inits.begin(), inits.end());
    m_next = Simulator::Schedule(m_settleTime, &LedgerCourse::BeginDefining, this, 0);
}

const std::string&
LedgerCourse::GetFailure() const
{
    return m_failure;
}

bool
LedgerCourse::HasBegun() const
{
    return m_hasBegun;
}

std::string
LedgerCourse::GetAwaited() const
{
    if (m_preparing > 0)
    {
        return "clients to connect";
    }
    if (!m_hasBegun)
    {
        return "the chaincode " + m_network->GetChaincode() + " to be defined";
    }
    const auto awaited = GetAwaitedLoad();
    return awaited.empty() ? DescribeSlowestPeer() : awaited;
}

void
LedgerCourse::DoDispose()
{
    m_next.Cancel();
    m_loads.clear();
    m_begins = nullptr;
    m_givenUp = nullptr;
    m_ended = nullptr;
    m_loadsChanged = nullptr;
    Object::DoDispose();
}

void
LedgerCourse::BeginDefining(std::size_t channel)
{
    m_giveUpAt = Simulator::Now() + m_patience;
    channel < m_channels.size() ? Define(channel) : AwaitDefinitions();
}

void
LedgerCourse::Define(std::size_t channel)
{
    m_network->Define(m_channels[channel], [this, channel](const TransactionResult& result) {
        const Freezer::Scope ofRun;
        if (result.IsSuccess())
        {
            m_next = Simulator::ScheduleNow(&LedgerCourse::BeginDefining, this, channel + 1);
        }
        else if (Simulator::Now() < m_giveUpAt)
        {
            m_next = Simulator::Schedule(m_retryInterval, &LedgerCourse::Define, this, channel);
        }
        else
        {
            const auto reason = result.code + (result.error.empty() ? "" : ", " + result.error);
            Fail(Format("could not be defined on {} ({})", m_channels[channel], reason));
        }
    });
}

void
LedgerCourse::AwaitDefinitions()
{
    constexpr uint64_t DEFINED = 2; // blocks: the configuration, the definition
    const bool isReady = HaveEqualHeights(DEFINED);
    if (!isReady && Simulator::Now() >= m_giveUpAt)
    {
        Fail("is not defined at every peer");
        return;
    }
    if (!isReady)
    {
        m_next = Simulator::Schedule(m_retryInterval, &LedgerCourse::AwaitDefinitions, this);
    }
    else if (!m_setups.empty())
    {
        m_giveUpAt = Simulator::Now() + m_patience;
        Initialize();
    }
    else
    {
        m_next = Simulator::Schedule(m_settleTime, &LedgerCourse::PrepareClients, this);
    }
}

void
LedgerCourse::Initialize()
{
    m_network->InvokeAsAdministrator(m_setups.front(), [this](const TransactionResult& result) {
        const Freezer::Scope ofRun;
        // Once it is endorsed it may be committed, and another attempt would call Init twice.
        const bool mayRetry = result.code == GetGrpcCodeName(GrpcCode::UNAVAILABLE) &&
                              result.endorsed.IsStrictlyNegative();
        if (result.IsSuccess())
        {
            m_setups.erase(m_setups.begin());
            m_giveUpAt = Simulator::Now() + m_patience;
            m_next = Simulator::ScheduleNow(&LedgerCourse::AwaitDefinitions, this);
        }
        else if (mayRetry && Simulator::Now() < m_giveUpAt)
        {
            m_next = Simulator::Schedule(m_retryInterval, &LedgerCourse::Initialize, this);
        }
        else
        {
            const TransactionRequest& request = m_setups.front();
            m_failure = Format("{} of the chaincode {} has failed on {} ({}{})",
                               request.isInit ? "Init" : request.arguments.front().ToString(),
                               request.chaincode,
                               request.channel,
                               result.code,
                               result.error.empty() ? "" : ", " + result.error);
            Simulator::Stop();
        }
    });
}

void
LedgerCourse::Fail(const std::string& what)
{
    m_failure = Format("the chaincode {} {} after workload.patience, {}",
                       m_network->GetChaincode(),
                       what,
                       quantity::FormatTime(m_patience));
    Simulator::Stop();
}

void
LedgerCourse::PrepareClients()
{
    m_preparing = m_network->CountWorkers();
    for (std::size_t worker = 0; worker < m_network->CountWorkers(); ++worker)
    {
        PrepareClient(worker); // the first client of each worker has its number
    }
}

void
LedgerCourse::PrepareClient(std::size_t client)
{
    const auto& clients = m_network->GetClients();
    for (; client < clients.size(); client += m_network->CountWorkers())
    {
        const auto next = client + m_network->CountWorkers();
        const Freezer::Scope ofNode(clients[client]->GetNode());
        if (clients[client]->Prepare(m_channels, [this, next] { PrepareClient(next); }))
        {
            return;
        }
    }
    if (--m_preparing == 0)
    {
        Begin();
    }
}

void
LedgerCourse::Begin()
{
    const Freezer::Scope ofRun;
    m_hasBegun = true;
    if (m_begins)
    {
        m_begins();
    }
    for (const auto& load : m_loads)
    {
        load.start();
    }
    if (m_loadsChanged)
    {
        m_loadsChanged();
    }
}

std::string
LedgerCourse::GetAwaitedLoad() const
{
    for (const auto& load : m_loads)
    {
        if (auto awaited = load.getAwaited(); !awaited.empty())
        {
            return awaited;
        }
    }
    return "";
}

void
LedgerCourse::AwaitCommits()
{
    const Freezer::Scope ofRun;
    const bool isComplete = HaveEqualHeights(0);
    if (!isComplete && Simulator::Now() < m_giveUpAt)
    {
        m_next = Simulator::Schedule(m_retryInterval, &LedgerCourse::AwaitCommits, this);
        return;
    }
    if (!isComplete && m_givenUp)
    {
        m_givenUp();
    }
    m_ended ? m_ended() : Simulator::Stop();
}

std::string
LedgerCourse::DescribeSlowestPeer() const
{
    for (const auto& channel : m_channels)
    {
        const auto peers = m_network->GetPeers(channel);
        const auto isLower = [&channel](const auto& a, const auto& b) {
            return a->GetLedger(channel).GetHeight() < b->GetLedger(channel).GetHeight();
        };
        const auto [last, first] = std::minmax_element(peers.begin(), peers.end(), isLower);
        if (isLower(*last, *first))
        {
            return Format("{} to commit block {} of {} as {} has",
                          (*last)->GetEnvironment().name,
                          (*last)->GetLedger(channel).GetHeight(),
                          channel,
                          (*first)->GetEnvironment().name);
        }
    }
    return "peers to commit";
}

bool
LedgerCourse::HaveEqualHeights(uint64_t least) const
{
    for (const auto& channel : m_channels)
    {
        uint64_t height = 0;
        for (const auto& peer : m_network->GetPeers(channel))
        {
            const uint64_t own = peer->GetLedger(channel).GetHeight();
            if (own < least || (height != 0 && own != height))
            {
                return false;
            }
            height = own;
        }
    }
    return true;
}

} // namespace iotledger
} // namespace ns3
