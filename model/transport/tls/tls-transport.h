/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_TRANSPORT_H
#define TLS_TRANSPORT_H

#include "ns3/crypto.h"
#include "ns3/message-channel.h"
#include "ns3/strand.h"
#include "ns3/tls-protocol.h"
#include "ns3/trace-source.h"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class TlsEndpoint;
class TlsMessageChannel;

/**
 * @ingroup iot-ledger
 * @brief TLS 1.3 or 1.2 over another Transport, for the programs of one node.
 *
 *     auto tls = CreateObject<TlsTransport>();
 *     tls->SetTransport(CreateObject<TcpTransport>());
 *     tls->SetCrypto(crypto);
 *     tls->SetStrand(CreateObject<Strand>(host));
 *     tls->SetCredentials({{}, {}, {{authority.GetRoot()}, {}}}); // a client without a certificate
 *     auto channel = tls->Connect(node, broker, std::make_shared<MqttFraming>());
 *
 * Every node has a TlsTransport of its own, with its machine, credentials and tickets. If the
 * node's Crypto executes really, OpenSSL exchanges and verifies real messages; if it is modelled,
 * messages have the same sizes and costs. Each end speaks one version and one cipher suite. If the
 * ends do not agree, the handshake fails with the alert that the standard asks for. A server takes
 * the group that the client prefers. An end whose group has ML-KEM, or whose certificates have
 * ML-DSA, is always modelled, so its peers have to be modelled, too.
 *
 * Source: RFC 8446 (TLS 1.3); RFC 5246, 5077, 5289 and 8422 (TLS 1.2); OpenSSL 3.0 where they leave
 * a choice. doc/trust.rst tells what is left out.
 */
class TlsTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    TlsTransport();
    ~TlsTransport() override;

    void SetTransport(Ptr<Transport> below); //!< carries the records
    void SetCrypto(Ptr<Crypto> crypto);      //!< says how the node executes, and at what cost
    void SetStrand(Ptr<Strand> strand);      //!< does the work; null: nothing costs time
    void SetCredentials(TlsCredentials credentials);

    /// Has each write to the transport below cost CPU time. By default it costs none, since an
    /// application pays for its own writes. @param cost takes the size [B]
    void SetWriteCost(std::function<Time(uint64_t)> cost);

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override; //!< called when a handshake is complete
    void StopListening(Ptr<Node> node, uint16_t port) override;

    /// Breaks off the handshakes of a server. Forgets a client's tickets and, without
    /// LastingTicketKey, a server's key for them, so that the next handshakes are full ones.
    void ForgetSessions() override;

    void SetThreads(const std::vector<Ptr<Strand>>& threads) override;

    /// This end begins to connect, with the transport below.
    typedef void (*ConnectStartedCallback)(const Address& remote);
    /// A handshake has been completed by this end.
    typedef void (*HandshakeCompletedCallback)(const Address& peer,
                                               const TlsHandshakeSummary& summary);
    /// An alert, close_notify included, has been sent or received.
    typedef void (*AlertCallback)(const Address& peer, TlsAlert alert);

    bool IsSecure() const override
    {
        return true;
    }

  protected:
    void DoDispose() override;

  private:
    using ListenerKey = std::pair<uint32_t, uint16_t>; //!< node id, port

    struct Listener
    {
        Ptr<Node> node;
        AcceptedCallback accepted;
    };

    void StopAccepting(); //!< on all ports

    std::shared_ptr<TlsEndpoint> GetEndpoint();
    TlsSettings MakeSettings() const;
    void Accept(ListenerKey key,
                Ptr<MessageChannel> below,
                std::shared_ptr<const MessageFraming> framing);
    void FinishAccept(ListenerKey key, uint64_t number);
    void Observe(Ptr<TlsMessageChannel> channel,
                 std::function<void()> completed,
                 std::function<void()> ended);

    std::string m_version;
    std::string m_suite;
    std::string m_group;
    bool m_clientAuthentication;
    bool m_resumption;
    bool m_hasLastingTicketKey;
    std::string m_serverName;
    std::string m_applicationProtocol;
    uint64_t m_epoch; //!< [s] since 1970-01-01 UTC
    Time m_ticketLifetime;
    Time m_handshakeTimeout;

    Ptr<Transport> m_below;
    Ptr<Crypto> m_crypto;
    Ptr<Strand> m_strand;
    std::function<Time(uint64_t)> m_writeCost; //!< may be null
    std::vector<Ptr<Strand>> m_threads;        //!< of a server; none: m_strand does all
    TlsCredentials m_credentials;
    std::shared_ptr<TlsEndpoint> m_endpoint; //!< null until needed: the settings are fixed then
    std::map<ListenerKey, Listener> m_listeners;
    std::map<uint64_t, Ptr<TlsMessageChannel>> m_handshaking; //!< not yet accepted, by number
    uint64_t m_accepted{0};                                   //!< numbers the channels of m_below
    TraceSource<const Address&> m_connectStarted;
    TraceSource<const Address&, const TlsHandshakeSummary&> m_handshakeCompleted;
    TraceSource<const Address&, TlsAlert> m_alertSent;
    TraceSource<const Address&, TlsAlert> m_alertReceived;
};

} // namespace iotledger
} // namespace ns3

#endif /* TLS_TRANSPORT_H */
