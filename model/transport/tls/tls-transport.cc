/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "tls-transport.h"

#include "modelled-tls-endpoint.h"
#include "openssl-tls-endpoint.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/default-epoch.h"
#include "ns3/nstime.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/tls-message-channel.h"
#include "ns3/tls-record.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(TlsTransport);

TypeId
TlsTransport::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::TlsTransport")
            .SetParent<Transport>()
            .SetGroupName("IotLedger")
            .AddConstructor<TlsTransport>()
            .AddAttribute("Version",
                          "TLS version: 1.3 (RFC 8446) or 1.2 (RFC 5246).",
                          StringValue("1.3"),
                          MakeStringAccessor(&TlsTransport::m_version),
                          MakeStringChecker())
            .AddAttribute("CipherSuite",
                          "TLS cipher suite: aes-128-gcm (with SHA-256) or aes-256-gcm (with "
                          "SHA-384, OpenSSL's first choice). TLS 1.2 combines the chosen cipher "
                          "with ECDHE key exchange.",
                          StringValue("aes-256-gcm"),
                          MakeStringAccessor(&TlsTransport::m_suite),
                          MakeStringChecker())
            .AddAttribute("Group",
                          "Key exchange group that clients prefer; servers accept all groups. The "
                          "elliptic-curve groups are x25519 (OpenSSL's default up to 3.4) and "
                          "p-256. The hybrid groups, which combine a curve with the post-quantum "
                          "ML-KEM, are x25519-ml-kem-768 (X25519MLKEM768, OpenSSL's default since "
                          "3.5) and p-256-ml-kem-768. The groups ml-kem-512, ml-kem-768 and "
                          "ml-kem-1024 use ML-KEM alone.",
                          StringValue("x25519"),
                          MakeStringAccessor(&TlsTransport::m_group),
                          MakeStringChecker())
            .AddAttribute("ClientAuthentication",
                          "Mutual TLS: whether MQTT brokers and Fabric peers refuse clients that "
                          "have no certificate. With TLS, Fabric orderers always require client "
                          "certificates.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&TlsTransport::m_clientAuthentication),
                          MakeBooleanChecker())
            .AddAttribute("Resumption",
                          "Whether clients resume TLS sessions with the session tickets that "
                          "servers issue. Fabric nodes never resume sessions. In real deployments, "
                          "libmosquitto and Go's TLS library resume sessions only if the "
                          "application enables resumption.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&TlsTransport::m_resumption),
                          MakeBooleanChecker())
            .AddAttribute("TicketLifetime",
                          "Lifetime of a session ticket. Default: two hours, as in OpenSSL.",
                          TimeValue(Hours(2)),
                          MakeTimeAccessor(&TlsTransport::m_ticketLifetime),
                          MakeTimeChecker(Seconds(1), Hours(7 * 24))) // RFC 8446, section 4.6.1
            .AddAttribute("LastingTicketKey",
                          "Whether a server's session ticket key survives a crash, as with nginx's "
                          "ssl_session_ticket_key. mosquitto generates a new key at each start.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&TlsTransport::m_hasLastingTicketKey),
                          MakeBooleanChecker())
            .AddAttribute("HandshakeTimeout",
                          "Time after which a server gives a handshake up; zero: never",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&TlsTransport::m_handshakeTimeout),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("ServerName",
                          "Name that a client asks for (RFC 6066, section 3) and expects in the "
                          "server's certificate; empty: any",
                          StringValue(""),
                          MakeStringAccessor(&TlsTransport::m_serverName),
                          MakeStringChecker())
            .AddAttribute("ApplicationProtocol",
                          "Protocol that a server in real execution agrees to if a client offers "
                          "it, such as h2 (ALPN, RFC 7301); empty: none",
                          StringValue(""),
                          MakeStringAccessor(&TlsTransport::m_applicationProtocol),
                          MakeStringChecker())
            .AddAttribute("Epoch",
                          "Simulated time zero [s] since 1970-01-01 UTC, which certificates are "
                          "judged by (default: 2026-01-01)",
                          UintegerValue(DEFAULT_EPOCH),
                          MakeUintegerAccessor(&TlsTransport::m_epoch),
                          MakeUintegerChecker<uint64_t>(0, 4'102'444'800)) // 2100-01-01
            .AddTraceSource("ConnectStarted",
                            "This end begins to connect, with the transport below",
                            MakeTraceSourceAccessor(&TlsTransport::m_connectStarted),
                            "ns3::iotledger::TlsTransport::ConnectStartedCallback")
            .AddTraceSource("HandshakeCompleted",
                            "This end has completed a handshake",
                            MakeTraceSourceAccessor(&TlsTransport::m_handshakeCompleted),
                            "ns3::iotledger::TlsTransport::HandshakeCompletedCallback")
            .AddTraceSource("AlertSent",
                            "This end has sent an alert",
                            MakeTraceSourceAccessor(&TlsTransport::m_alertSent),
                            "ns3::iotledger::TlsTransport::AlertCallback")
            .AddTraceSource("AlertReceived",
                            "The peer has sent an alert",
                            MakeTraceSourceAccessor(&TlsTransport::m_alertReceived),
                            "ns3::iotledger::TlsTransport::AlertCallback");
    return tid;
}

TlsTransport::TlsTransport() = default;

TlsTransport::~TlsTransport()
{
    StopAccepting();
}

void
TlsTransport::SetTransport(Ptr<Transport> below)
{
    m_below = std::move(below);
}

void
TlsTransport::SetCrypto(Ptr<Crypto> crypto)
{
    m_crypto = std::move(crypto);
}

void
TlsTransport::SetStrand(Ptr<Strand> strand)
{
    m_strand = std::move(strand);
}

void
TlsTransport::SetCredentials(TlsCredentials credentials)
{
    m_credentials = std::move(credentials);
}

void
TlsTransport::SetWriteCost(std::function<Time(uint64_t)> cost)
{
    m_writeCost = std::move(cost);
}

Ptr<MessageChannel>
TlsTransport::Connect(Ptr<Node> node,
                      const Address& remote,
                      std::shared_ptr<const MessageFraming> framing)
{
    m_connectStarted(remote);
    const auto endpoint = GetEndpoint();
    auto channel = CreateObject<TlsMessageChannel>();
    Observe(
        channel,
        [] {},
        [] {});
    channel->SetWriteCost(m_writeCost);
    channel->Open(m_below->Connect(node, remote, std::make_shared<TlsRecordFraming>()),
                  endpoint,
                  endpoint->MakeClient(remote),
                  false,
                  m_strand,
                  std::move(framing));
    return channel;
}

void
TlsTransport::Listen(Ptr<Node> node,
                     uint16_t port,
                     std::shared_ptr<const MessageFraming> framing,
                     AcceptedCallback accepted)
{
    GetEndpoint();
    NS_ABORT_MSG_IF(m_credentials.chain.empty(), "TlsTransport: a server needs a certificate");
    const ListenerKey key{node ? node->GetId() : 0, port};
    m_listeners[key] = {node, std::move(accepted)};
    m_below->Listen(node,
                    port,
                    std::make_shared<TlsRecordFraming>(),
                    [this, key, framing = std::move(framing)](Ptr<MessageChannel> below) {
                        Accept(key, below, framing);
                    });
}

void
TlsTransport::StopListening(Ptr<Node> node, uint16_t port)
{
    m_listeners.erase({node ? node->GetId() : 0, port});
    m_below->StopListening(node, port);
}

void
TlsTransport::ForgetSessions()
{
    for (const auto& [number, channel] : std::exchange(m_handshaking, {}))
    {
        channel->Abort();
    }
    if (!m_hasLastingTicketKey || m_accepted == 0)
    {
        m_endpoint.reset();
    }
}

void
TlsTransport::SetThreads(const std::vector<Ptr<Strand>>& threads)
{
    m_threads = threads;
}

/// The transport below may outlive this one, which its callbacks name.
void
TlsTransport::StopAccepting()
{
    for (const auto& [key, listener] : std::exchange(m_listeners, {}))
    {
        m_below->StopListening(listener.node, key.second);
    }
}

void
TlsTransport::DoDispose()
{
    StopAccepting();
    for (const auto& [number, channel] : m_handshaking)
    {
        channel->Dispose();
    }
    m_handshaking.clear();
    m_endpoint.reset();
    m_below = nullptr;
    m_crypto = nullptr;
    m_strand = nullptr;
    m_threads.clear();
    Transport::DoDispose();
}

TlsSettings
TlsTransport::MakeSettings() const
{
    const auto version = ParseTlsVersion(m_version);
    const auto suite = ParseTlsCipherSuite(m_suite);
    const auto group = ParseTlsGroup(m_group);
    NS_ABORT_MSG_IF(!version,
                    "TlsTransport::Version is '" << m_version << "', expected 1.2 or 1.3");
    NS_ABORT_MSG_IF(!suite,
                    "TlsTransport::CipherSuite is '" << m_suite
                                                     << "', expected aes-128-gcm or aes-256-gcm");
    NS_ABORT_MSG_IF(!group,
                    "TlsTransport::Group is '"
                        << m_group << "', expected x25519 or p-256, or one such as ml-kem-768");
    NS_ABORT_MSG_IF(version != TlsVersion::TLS_1_3 &&
                        (GetTlsGroupParts(*group).kem || m_credentials.mlDsa),
                    "TlsTransport::Version is 1.2, expected 1.3 with ML-KEM or ML-DSA");
    return {*version,
            *suite,
            *group,
            m_clientAuthentication,
            m_resumption,
            m_serverName,
            static_cast<int64_t>(m_epoch),
            m_ticketLifetime.GetNanoSeconds() / 1'000'000'000,
            m_credentials.mlDsa,
            m_applicationProtocol};
}

std::shared_ptr<TlsEndpoint>
TlsTransport::GetEndpoint()
{
    if (m_endpoint)
    {
        return m_endpoint;
    }
    NS_ABORT_MSG_IF(!m_below || !m_crypto, "TlsTransport: a transport and a Crypto must be set");
    const auto settings = MakeSettings();
    if (m_crypto->IsModelled() || GetTlsGroupParts(settings.group).kem || settings.mlDsa)
    {
        m_endpoint = std::make_shared<ModelledTlsEndpoint>(m_crypto, settings, m_credentials);
    }
    else
    {
        m_endpoint = std::make_shared<OpensslTlsEndpoint>(m_crypto, settings, m_credentials);
    }
    return m_endpoint;
}

void
TlsTransport::Accept(ListenerKey key,
                     Ptr<MessageChannel> below,
                     std::shared_ptr<const MessageFraming> framing)
{
    const uint64_t number = m_accepted++;
    auto channel = CreateObject<TlsMessageChannel>();
    m_handshaking[number] = channel;
    Observe(
        channel,
        [this, key, number] { FinishAccept(key, number); },
        [this, number] { m_handshaking.erase(number); });
    const auto endpoint = GetEndpoint();
    const auto strand = m_threads.empty() ? m_strand : m_threads[number % m_threads.size()];
    channel->SetWriteCost(m_writeCost);
    channel->Open(below, endpoint, endpoint->MakeServer(), true, strand, std::move(framing));
    if (m_handshakeTimeout.IsStrictlyPositive())
    {
        Simulator::Schedule(m_handshakeTimeout, [self = Ptr<TlsTransport>(this), number] {
            const auto late = self->m_handshaking.find(number);
            if (late != self->m_handshaking.end())
            {
                Ptr<TlsMessageChannel>(late->second)->Abort();
            }
        });
    }
}

void
TlsTransport::FinishAccept(ListenerKey key, uint64_t number)
{
    const auto channel = m_handshaking.at(number);
    m_handshaking.erase(number);
    const auto listener = m_listeners.find(key);
    if (listener == m_listeners.end())
    {
        channel->Close();
        return;
    }
    listener->second.accepted(channel);
}

void
TlsTransport::Observe(Ptr<TlsMessageChannel> channel,
                      std::function<void()> completed,
                      std::function<void()> ended)
{
    // The channel may outlive the node's program that owned this transport.
    Ptr<TlsTransport> self(this);
    auto* end = PeekPointer(channel);
    TlsMessageChannel::Observer observer;
    observer.completed =
        [self, end, completed = std::move(completed)](const TlsHandshakeSummary& summary) {
            self->m_handshakeCompleted(end->GetPeer(), summary);
            completed();
        };
    observer.alertSent = [self, end](TlsAlert alert) { self->m_alertSent(end->GetPeer(), alert); };
    observer.alertReceived = [self, end](TlsAlert alert) {
        self->m_alertReceived(end->GetPeer(), alert);
    };
    observer.ended = std::move(ended);
    channel->SetObserver(std::move(observer));
    channel->SetVersion(MakeSettings().version);
}

} // namespace iotledger
} // namespace ns3
