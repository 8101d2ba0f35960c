/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "tls-message-channel.h"

#include "tls-engine.h"

#include "ns3/byte-io.h"
#include "ns3/class-log.h"
#include "ns3/prefetch.h"
#include "ns3/simulator.h"
#include "ns3/tls-record.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(TlsMessageChannel);

NS_OBJECT_ENSURE_REGISTERED(TlsMessageChannel);

TypeId
TlsMessageChannel::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::TlsMessageChannel")
                            .SetParent<MessageChannel>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<TlsMessageChannel>();
    return tid;
}

TlsMessageChannel::TlsMessageChannel() = default;

TlsMessageChannel::~TlsMessageChannel()
{
    DetachFromBelow();
}

template <typename Done>
void
TlsMessageChannel::Pay(Time cost, Done done)
{
    auto unlessEnded = [self = Ptr<TlsMessageChannel>(this), done = std::move(done)] {
        if (!self->m_hasEnded)
        {
            done();
        }
    };
    if (m_strand)
    {
        m_strand->Submit(cost, std::move(unlessEnded));
    }
    else
    {
        unlessEnded();
    }
}

void
TlsMessageChannel::Open(Ptr<MessageChannel> below,
                        std::shared_ptr<TlsEndpoint> endpoint,
                        std::unique_ptr<TlsEngine> engine,
                        bool isServer,
                        Ptr<Strand> strand,
                        std::shared_ptr<const MessageFraming> framing)
{
    m_below = std::move(below);
    m_endpoint = std::move(endpoint);
    m_engine = std::move(engine);
    m_strand = std::move(strand);
    m_assembler = std::make_unique<MessageAssembler>(std::move(framing));
    m_summary.isServer = isServer;
    m_below->SetConnectedCallback([this] { Begin(); });
    m_below->SetReceivedCallback([this](const SharedBytes& bytes) { HandleReceived(bytes); });
    m_below->SetClosedCallback([this](CloseReason reason) { HandleBelowClosed(reason); });
    m_below->SetDrainedCallback([this] { HandleDrained(); });
    if (isServer)
    {
        Begin(); // an accepted channel is connected
    }
}

void
TlsMessageChannel::SetObserver(Observer observer)
{
    m_observer = std::move(observer);
}

void
TlsMessageChannel::SetVersion(TlsVersion version)
{
    m_summary.version = version;
}

void
TlsMessageChannel::SetWriteCost(std::function<Time(uint64_t)> cost)
{
    m_writeCost = std::move(cost);
}

Time
TlsMessageChannel::GetBegun() const
{
    return m_begun;
}

SharedBytes
TlsMessageChannel::GetPeerCertificate() const
{
    return m_engine ? m_engine->GetPeerCertificate() : SharedBytes();
}

void
TlsMessageChannel::Send(const SharedBytes& message)
{
    if (m_hasEnded || m_isClosing || m_peerHasClosed || message.IsEmpty())
    {
        return;
    }
    NoteSent(message);
    m_backlog += message.GetSize();
    if (m_isOpen)
    {
        Encrypt(message);
    }
    else
    {
        m_waiting.push_back(message);
    }
}

uint64_t
TlsMessageChannel::GetBacklog() const
{
    return m_backlog + LayeredChannel::GetBacklog();
}

void
TlsMessageChannel::Close()
{
    if (m_hasEnded || std::exchange(m_isClosing, true))
    {
        return;
    }
    if (m_isOpen)
    {
        SendCloseNotify();
    }
    else if (m_waiting.empty())
    {
        m_below->Close();
    }
}

void
TlsMessageChannel::Abort()
{
    if (m_hasEnded)
    {
        return;
    }
    m_hasEnded = true;
    auto below = m_below;
    DetachFromBelow();
    below->Abort();
    if (!m_isOpen)
    {
        m_observer.ended();
    }
}

void
TlsMessageChannel::DoDispose()
{
    DetachFromBelow();
    m_hasEnded = true;
    m_below = nullptr;
    m_engine.reset();
    m_endpoint.reset();
    m_strand = nullptr;
    m_observer = Observer();
    m_waiting.clear();
    LayeredChannel::DoDispose();
}

void
TlsMessageChannel::Begin()
{
    IOT_LOG_DEBUG(TlsMessageChannel, "begins the handshake");
    m_begun = Simulator::Now();
    m_engine->Start();
    Run();
}

void
TlsMessageChannel::HandleReceived(const SharedBytes& bytes)
{
    Prefetch(this);
    Prefetch(m_engine.get());
    Prefetch(m_assembler.get());
    Ptr<TlsMessageChannel> alive(this);
    auto rest = bytes;
    while (!m_hasEnded && !rest.IsEmpty())
    {
        // A transport without framing of its own may hand over several records at once.
        const auto record = DecodeTlsRecord(rest);
        const auto size = record ? TLS_RECORD_HEADER + record->fragment.GetSize() : rest.GetSize();
        m_summary.received += m_hasAllFlights ? 0 : size;
        m_engine->Receive(rest.Slice(0, size));
        rest = rest.Slice(size);
        Run();
    }
}

void
TlsMessageChannel::HandleDrained()
{
    if (m_isOpen && m_backlog == 0 && m_drained)
    {
        m_drained();
    }
}

void
TlsMessageChannel::HandleBelowClosed(CloseReason reason)
{
    // The strand first finishes the work on what came before.
    Pay(Time(), [this, reason] {
        if (reason == CloseReason::CLOSED && (m_isClosing || m_peerHasClosed))
        {
            End(CloseReason::CLOSED);
        }
        else if (reason == CloseReason::CLOSED || reason == CloseReason::RESET)
        {
            End(m_isOpen ? CloseReason::RESET : CloseReason::REFUSED);
        }
        else
        {
            End(reason);
        }
    });
}

void
TlsMessageChannel::Run(uint64_t paidBytes)
{
    auto progress = m_engine->TakeProgress();
    m_hasAllFlights = m_hasAllFlights || progress.isCompleted;
    Time cost = progress.cost;
    if (m_writeCost && !progress.records.empty())
    {
        uint64_t bytes = 0;
        for (const auto& record : progress.records)
        {
            bytes += record.GetSize();
        }
        cost += m_writeCost(bytes);
    }
    Pay(cost, [this, progress = std::move(progress), paidBytes] {
        m_backlog -= paidBytes;
        Apply(progress);
        if (paidBytes > 0 && !m_hasEnded && GetBacklog() == 0)
        {
            HandleDrained(); // the transport took all at once, and so reports nothing itself
        }
    });
}

void
TlsMessageChannel::Apply(const TlsProgress& progress)
{
    // OpenSSL writes each session ticket of TLS 1.3 by itself (ossl_statem_server_post_work). The
    // second waits for Complete, where the owner sets TCP_NODELAY; its data waits for the strand.
    const bool hasSecondTicket = progress.isCompleted && progress.records.size() == 2 &&
                                 m_summary.isServer && m_strand &&
                                 m_summary.version == TlsVersion::TLS_1_3;
    if (hasSecondTicket)
    {
        SendRecords({progress.records.front()});
        m_summary.sent += progress.records.back().GetSize();
    }
    else
    {
        SendRecords(progress.records);
    }
    if (progress.alertSent)
    {
        m_observer.alertSent(*progress.alertSent);
    }
    if (progress.alertReceived)
    {
        m_observer.alertReceived(*progress.alertReceived);
    }
    if (progress.isCompleted)
    {
        Complete(progress.isResumed);
    }
    if (hasSecondTicket && !m_hasEnded)
    {
        SendRecords({progress.records.back()});
    }
    for (const auto& data : progress.data)
    {
        if (m_hasEnded || !Deliver(data))
        {
            return;
        }
    }
    if (!m_hasEnded && progress.hasFailed)
    {
        m_below->Close(); // after the alert, if this end sends one
        const auto broken = progress.alertReceived ? CloseReason::RESET : CloseReason::MALFORMED;
        End(m_isOpen ? broken : CloseReason::REFUSED);
    }
    else if (!m_hasEnded && progress.alertReceived && !std::exchange(m_peerHasClosed, true) &&
             !m_isClosing)
    {
        SendCloseNotify(); // RFC 8446, section 6.1: before an end closes, it says so
    }
}

void
TlsMessageChannel::SendRecords(const std::vector<SharedBytes>& records)
{
    if (m_isOpen)
    {
        for (const auto& record : records)
        {
            m_below->Send(record);
        }
        return;
    }
    ByteWriter flight(4096); // the records of a handshake's flight leave in one write
    for (const auto& record : records)
    {
        flight.Bytes(record);
    }
    const auto bytes = flight.Take();
    m_summary.sent += bytes.GetSize();
    m_below->Send(bytes);
}

void
TlsMessageChannel::Complete(bool isResumed)
{
    IOT_LOG_INFO(TlsMessageChannel,
                 "completed a " << (isResumed ? "resumed" : "full") << " handshake");
    m_isOpen = true;
    m_summary.isResumed = isResumed;
    m_summary.duration = Simulator::Now() - m_begun;
    m_observer.completed(m_summary);
    if (m_connected && !m_hasEnded && !m_isClosing)
    {
        m_connected();
    }
    for (const auto& message : std::exchange(m_waiting, {}))
    {
        if (!m_hasEnded)
        {
            Encrypt(message);
        }
    }
    if (m_isClosing && !m_hasEnded)
    {
        SendCloseNotify();
    }
}

bool
TlsMessageChannel::Deliver(const SharedBytes& data)
{
    m_assembler->Add(data);
    return HandOver(*m_assembler, [this] { return m_hasEnded; });
}

void
TlsMessageChannel::Encrypt(const SharedBytes& message)
{
    for (uint64_t offset = 0; offset < message.GetSize() && !m_hasEnded; offset += TLS_MAX_FRAGMENT)
    {
        const auto data = message.Slice(offset, TLS_MAX_FRAGMENT);
        m_engine->Send(data);
        Run(data.GetSize());
    }
}

void
TlsMessageChannel::SendCloseNotify()
{
    m_engine->Close();
    Run();
    Pay(Time(), [this] { m_below->Close(); });
}

void
TlsMessageChannel::End(CloseReason reason)
{
    IOT_LOG_INFO(TlsMessageChannel, "ended: " << Describe(reason));
    m_hasEnded = true;
    DetachFromBelow();
    auto closed = std::move(m_closed);
    if (!m_isOpen)
    {
        m_observer.ended();
    }
    if (closed)
    {
        closed(reason);
    }
}

} // namespace iotledger
} // namespace ns3
