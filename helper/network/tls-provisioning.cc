/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "tls-provisioning.h"

#include "ns3/boolean.h"
#include "ns3/certificate-authority.h"
#include "ns3/post-quantum.h"
#include "ns3/string.h"
#include "ns3/tls-record.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(TlsProvisioning);

namespace
{

constexpr int64_t DAY = 86400;                //!< [s]
constexpr int64_t TEN_YEARS = 10 * 365 * DAY; //!< [s]

template <typename Value>
Value
GetValue(Ptr<TlsTransport> transport, const std::string& attribute)
{
    Value value;
    transport->GetAttribute(attribute, value);
    return value;
}

} // namespace

TypeId
TlsProvisioning::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::TlsProvisioning")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<TlsProvisioning>()
            .AddAttribute("Certificate",
                          "Key and signature algorithm of the certificates of MQTT brokers and "
                          "clients. The ml-dsa algorithms are post-quantum. Fabric nodes always "
                          "use ECDSA.",
                          StringValue("ecdsa-p256"),
                          MakeStringAccessor(&TlsProvisioning::m_certificate),
                          MakeStringChecker())
            .AddAttribute("Chain",
                          "Length of the certificate chain that an MQTT broker or client presents: "
                          "its own certificate, plus those of intermediate certificate "
                          "authorities.",
                          UintegerValue(2),
                          MakeUintegerAccessor(&TlsProvisioning::m_chain),
                          MakeUintegerChecker<uint32_t>(1, 8));
    return tid;
}

TlsProvisioning::TlsProvisioning()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

void
TlsProvisioning::SetConfigure(std::function<void(TlsTransport& transport)> configure)
{
    m_configure = std::move(configure);
}

Ptr<TlsTransport>
TlsProvisioning::Wrap(const std::string& name,
                      const std::string& server,
                      Ptr<Transport> below,
                      Ptr<Crypto> crypto,
                      Ptr<Strand> strand)
{
    auto transport = CreateObject<TlsTransport>();
    if (m_configure)
    {
        m_configure(*transport);
    }
    transport->SetAttribute("ServerName", StringValue(server));
    transport->SetTransport(below);
    transport->SetCrypto(crypto);
    transport->SetStrand(strand);
    m_wrapped.push_back({name, name == server, transport, crypto});
    return transport;
}

void
TlsProvisioning::SetStanding(const std::string& name, Standing standing)
{
    m_standings[name] = standing;
}

int64_t
TlsProvisioning::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

void
TlsProvisioning::Certify()
{
    static const std::map<std::string, CertificateKind> kinds{
        {"ecdsa-p256", CertificateKind::ECDSA_P256},
        {"rsa-2048", CertificateKind::RSA_2048},
        {"ml-dsa-44", CertificateKind::ML_DSA_44},
        {"ml-dsa-65", CertificateKind::ML_DSA_65},
        {"ml-dsa-87", CertificateKind::ML_DSA_87},
    };
    NS_ABORT_MSG_IF(kinds.count(m_certificate) == 0,
                    "TlsProvisioning::Certificate is '"
                        << m_certificate
                        << "', expected ecdsa-p256 or rsa-2048, or one such as ml-dsa-44");
    if (m_wrapped.empty())
    {
        return;
    }
    const auto epoch =
        static_cast<int64_t>(GetValue<UintegerValue>(m_wrapped.front().transport, "Epoch").Get());
    CertificateAuthority authority(
        {kinds.at(m_certificate), m_chain, epoch - DAY, epoch + TEN_YEARS},
        m_random);
    std::vector<CertifiedKey> keys;
    std::vector<SharedBytes> revoked;
    for (const auto& [name, isServer, transport, crypto] : m_wrapped)
    {
        const auto found = m_standings.find(name);
        const auto standing = found == m_standings.end() ? Standing::WELCOME : found->second;
        CertifiedKey own;
        if (isServer || (standing != Standing::UNKNOWN &&
                         GetValue<BooleanValue>(transport, "ClientAuthentication").Get()))
        {
            own = crypto->IsModelled() ? authority.IssueModelled(name) : authority.Issue(name);
        }
        if (standing == Standing::REVOKED && !own.chain.empty())
        {
            revoked.push_back(own.chain.front());
        }
        keys.push_back(std::move(own));
    }
    std::vector<SharedBytes> lists;
    if (!revoked.empty())
    {
        lists.push_back(authority.Revoke(revoked, epoch));
    }
    const CertificateTrust trust({authority.GetRoot()});
    const CertificateTrust serversTrust({authority.GetRoot()}, std::move(lists));
    for (std::size_t i = 0; i < keys.size(); ++i)
    {
        m_wrapped[i].transport->SetCredentials({keys[i].chain,
                                                keys[i].privateKey,
                                                m_wrapped[i].isServer ? serversTrust : trust,
                                                FindParameterSet(ML_DSAS, m_certificate)});
    }
}

void
TlsProvisioning::Visit(
    const std::function<void(const std::string& name, TlsTransport&)>& visit) const
{
    for (const auto& wrapped : m_wrapped)
    {
        visit(wrapped.name, *wrapped.transport);
    }
}

uint64_t
TlsProvisioning::GetWireSize(uint64_t bytes) const
{
    const auto version =
        ParseTlsVersion(GetValue<StringValue>(m_wrapped.front().transport, "Version").Get());
    return GetTlsRecordsSize(version.value_or(TlsVersion::TLS_1_3), bytes);
}

void
TlsProvisioning::DoDispose()
{
    for (const auto& wrapped : m_wrapped)
    {
        wrapped.transport->Dispose();
    }
    m_wrapped.clear();
    m_configure = nullptr;
    Object::DoDispose();
}

} // namespace iotledger
} // namespace ns3
