/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "handshake-workload.h"

#include "calibration-samples.h"
#include "calibration-workload.h"

#include "ns3/abort.h"
#include "ns3/openssl-tls-endpoint.h"
#include "ns3/random-variable-stream.h"
#include "ns3/tls-costs.h"
#include "ns3/tls-record.h"

#include <algorithm>
#include <ctime>
#include <memory>
#include <openssl/err.h>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* SERVER_NAME = "server1";

/// A resumed handshake accepts one ticket and issues one.
constexpr double TICKETS_OF_RESUMPTION = 2;

/// Our choice: noise can make a difference of times negative, and a profile needs positive ones.
constexpr double LEAST_REMAINDER = 1000; // [ns]

void
RequireOfLibssl(bool done)
{
    NS_ABORT_MSG_IF(!done,
                    "OpenSSL fails in a handshake to be measured: "
                        << ERR_error_string(ERR_get_error(), nullptr));
}

/// Decodes in OpenSSL's default library context, which real programs use.
X509Handle
ReadCertificate(const SharedBytes& certificate)
{
    const auto der = certificate.ToVector();
    const auto* next = der.data();
    X509Handle decoded(d2i_X509(nullptr, &next, static_cast<long>(der.size())));
    RequireOfLibssl(decoded != nullptr);
    return decoded;
}

void
UseKey(SSL_CTX* context, const CertifiedKey& certified)
{
    const auto der = certified.privateKey.ToVector();
    const auto* next = der.data();
    const PkeyHandle key(d2i_AutoPrivateKey(nullptr, &next, static_cast<long>(der.size())));
    const auto leaf = ReadCertificate(certified.chain.front());
    const auto intermediate = ReadCertificate(certified.chain.back());
    RequireOfLibssl(key && SSL_CTX_use_certificate(context, leaf.get()) > 0 &&
                    SSL_CTX_add1_chain_cert(context, intermediate.get()) > 0 &&
                    SSL_CTX_use_PrivateKey(context, key.get()) > 0);
}

SslContext
MakeHandshakeContext(const HandshakeWorkload::Keys& keys, bool isServer, bool isMutual)
{
    SslContext made(SSL_CTX_new(isServer ? TLS_server_method() : TLS_client_method()));
    RequireOfLibssl(made != nullptr);
    auto* context = made.get();
    const auto* name = reinterpret_cast<const unsigned char*>(TLS_SESSION_CONTEXT.data());
    const auto nameSize = static_cast<unsigned int>(TLS_SESSION_CONTEXT.size());
    RequireOfLibssl(
        SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) &&
        SSL_CTX_set_max_proto_version(context, TLS1_3_VERSION) &&
        SSL_CTX_set_ciphersuites(context, "TLS_AES_256_GCM_SHA384") &&
        SSL_CTX_set1_groups_list(context, "X25519:P-256") &&
        SSL_CTX_set_session_id_context(context, name, nameSize) &&
        SSL_CTX_set_num_tickets(context, TLS_TICKETS) &&
        X509_STORE_add_cert(SSL_CTX_get_cert_store(context), ReadCertificate(keys.root).get()));
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    if (isServer || isMutual)
    {
        UseKey(context, isServer ? keys.ofServer : keys.ofClient);
    }
    if (!isServer || isMutual)
    {
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    }
    return made;
}

/// SSL_set_msg_callback(3). @param costs the TlsCosts of this end
void
PassToCosts(int isSent,
            int /* version */,
            int contentType,
            const void* bytes,
            size_t size,
            SSL* /* ssl */,
            void* costs)
{
    const auto* data = static_cast<const uint8_t*>(bytes);
    std::vector<uint8_t> content(data, data + size);
    if (contentType == SSL3_RT_HANDSHAKE)
    {
        static_cast<TlsCosts*>(costs)->AddMessage(SharedBytes(std::move(content)), isSent != 0);
    }
    else if (contentType == SSL3_RT_HEADER && size == TLS_RECORD_HEADER)
    {
        const std::size_t length = std::size_t{256} * data[3] + data[4];
        content.resize(size + length); // only a record's length has a cost
        static_cast<TlsCosts*>(costs)->AddRecord(SharedBytes(std::move(content)), isSent != 0);
    }
}

/// One kind of handshake, of which one end is measured.
class TimedHandshake
{
  public:
    enum class End
    {
        CLIENT,
        SERVER,
    };

    enum class Kind
    {
        FULL,
        RESUMED,
        MUTUAL_RESUMED,
    };

    TimedHandshake(const HandshakeWorkload::Keys& keys, End end, Kind kind)
        : m_end(end)
    {
        const bool isMutual = kind == Kind::MUTUAL_RESUMED;
        m_client = MakeHandshakeContext(keys, false, isMutual);
        m_server = MakeHandshakeContext(keys, true, isMutual);
        m_resumes = kind != Kind::FULL;
        Perform(nullptr); // it gets the ticket
        ListOperations(isMutual);
    }

    /// @return [ns] what a handshake takes beyond its listed operations.
    double Sample()
    {
        const double whole = Perform(nullptr);
        PerformOperations(); // a profile's operations are timed with warm caches
        const double start = GetCpuTime();
        PerformOperations();
        return whole - (GetCpuTime() - start);
    }

  private:
    /// Performs a handshake. @param costs is given the measured end's messages; may be null
    /// @return [ns] the CPU time of that end
    double Perform(TlsCosts* costs)
    {
        double spent = 0;
        const auto at = [&](End end, const auto& step) {
            const double start = GetCpuTime();
            step();
            spent += end == m_end ? GetCpuTime() - start : 0;
        };
        BIO* clientPipe = nullptr;
        BIO* serverPipe = nullptr;
        RequireOfLibssl(BIO_new_bio_pair(&clientPipe, 0, &serverPipe, 0) == 1);
        SslHandle client;
        SslHandle server;
        at(End::CLIENT, [&] {
            client = Open(m_client.get(), clientPipe, m_end == End::CLIENT ? costs : nullptr);
            SSL_set_tlsext_host_name(client.get(), SERVER_NAME);
            SSL_set1_host(client.get(), SERVER_NAME);
            if (m_ticket) // libssl lets a client use a session only once
            {
                SSL_set_session(client.get(), SslSession(SSL_SESSION_dup(m_ticket.get())).get());
            }
            SSL_connect(client.get());
        });
        at(End::SERVER, [&] {
            server = Open(m_server.get(), serverPipe, m_end == End::SERVER ? costs : nullptr);
            SSL_accept(server.get());
        });
        at(End::CLIENT, [&] { RequireOfLibssl(SSL_connect(client.get()) == 1); });
        at(End::SERVER, [&] {
            RequireOfLibssl(SSL_accept(server.get()) == 1);
            SSL_shutdown(server.get());
        });
        at(End::CLIENT, [&] {
            uint8_t byte = 0;
            SSL_read(client.get(), &byte, 1); // the tickets and close_notify
        });
        RequireOfLibssl((SSL_session_reused(server.get()) == 1) == (m_ticket != nullptr));
        if (m_resumes && !m_ticket)
        {
            m_ticket.reset(SSL_SESSION_dup(SSL_get_session(client.get())));
        }
        at(End::CLIENT, [&] { client.reset(); });
        at(End::SERVER, [&] { server.reset(); });
        return spent;
    }

    /// @return a connection that owns @p pipe.
    static SslHandle Open(SSL_CTX* context, BIO* pipe, TlsCosts* costs)
    {
        SslHandle ssl(SSL_new(context));
        RequireOfLibssl(ssl != nullptr);
        SSL_set_bio(ssl.get(), pipe, pipe);
        if (costs)
        {
            SSL_set_msg_callback(ssl.get(), &PassToCosts);
            SSL_set_msg_callback_arg(ssl.get(), costs);
        }
        return ssl;
    }

    /// Asks TlsCosts which operations a run would charge for this handshake.
    void ListOperations(bool isMutual)
    {
        const auto observer = CreateObject<TlsCostObserver>();
        observer->charged = [this](CryptoOperation operation, uint64_t size, int count) {
            m_operations.insert(m_operations.end(), count, PrepareOperation(operation, size));
        };
        const auto crypto = CreateObject<Crypto>();
        crypto->SetProfile(std::make_shared<CryptoProfile>(CryptoProfile::Load("x86-server")));
        crypto->AggregateObject(observer);
        TlsSettings settings;
        settings.clientAuthentication = isMutual;
        TlsCosts costs(crypto, settings, m_end == End::SERVER, false);
        Perform(&costs);
    }

    void PerformOperations() const
    {
        for (const auto& operation : m_operations)
        {
            operation();
        }
    }

    End m_end;
    bool m_resumes{false};
    SslContext m_client;
    SslContext m_server;
    SslSession m_ticket; //!< null: the next handshake is a full one
    std::vector<std::function<void()>> m_operations;
};

} // namespace

HandshakeWorkload::HandshakeWorkload()
{
    constexpr int64_t YEAR = 365LL * 86'400; // [s]
    const int64_t now = std::time(nullptr);
    CertificateAuthority authority({CertificateKind::ECDSA_P256, 2, now - YEAR, now + YEAR},
                                   CreateObject<UniformRandomVariable>());
    m_keys = {authority.GetRoot(), authority.Issue(SERVER_NAME), authority.Issue("client1")};
}

std::function<double()>
HandshakeWorkload::Prepare(CryptoOperation part) const
{
    using End = TimedHandshake::End;
    using Kind = TimedHandshake::Kind;
    if (part == CryptoOperation::TLS_TICKET_CERTIFICATE)
    {
        const auto mutual =
            std::make_shared<TimedHandshake>(m_keys, End::SERVER, Kind::MUTUAL_RESUMED);
        const auto oneWay = std::make_shared<TimedHandshake>(m_keys, End::SERVER, Kind::RESUMED);
        return [mutual, oneWay] {
            const double difference = mutual->Sample() - oneWay->Sample();
            return std::max(difference / TICKETS_OF_RESUMPTION, LEAST_REMAINDER);
        };
    }
    const bool isServer =
        part == CryptoOperation::TLS_SERVER_FULL || part == CryptoOperation::TLS_SERVER_RESUMED;
    const bool isFull =
        part == CryptoOperation::TLS_SERVER_FULL || part == CryptoOperation::TLS_CLIENT_FULL;
    const auto handshake = std::make_shared<TimedHandshake>(m_keys,
                                                            isServer ? End::SERVER : End::CLIENT,
                                                            isFull ? Kind::FULL : Kind::RESUMED);
    return [handshake] { return std::max(handshake->Sample(), LEAST_REMAINDER); };
}

} // namespace iotledger
} // namespace ns3
