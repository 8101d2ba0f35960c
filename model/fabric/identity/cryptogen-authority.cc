/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cryptogen-authority.h"

#include "ns3/abort.h"
#include "ns3/caller-identity.h"
#include "ns3/certificate-request.h"
#include "ns3/ecdsa-signature.h"
#include "ns3/openssl-keys.h"
#include "ns3/openssl-operations.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <openssl/x509v3.h>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t LIFETIME = 3650LL * 86'400; //!< [s] ca.go, x509Template
constexpr std::size_t SIGNATURE_SIZE = 70;    //!< [B] least size of a signature
constexpr std::size_t POINT_SIZE = 65;        //!< [B] uncompressed: SEC 1, section 2.3.3

/// Whether X.680 allows all of @p text in a PrintableString, which is what Go then chooses.
bool
IsPrintable(const std::string& text)
{
    return std::all_of(text.begin(), text.end(), [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               std::string(" '()+,-./:=?").find(c) != std::string::npos;
    });
}

CertificateForm::Attribute
MakeAttribute(const char* type, const std::string& value)
{
    return {type, value, IsPrintable(value) ? V_ASN1_PRINTABLESTRING : V_ASN1_UTF8STRING};
}

/// @return C, ST and L as cryptogen's subjectTemplate has them, then the given attributes.
std::vector<CertificateForm::Attribute>
MakeSubject(const char* type, const std::vector<std::string>& values, const std::string& commonName)
{
    std::vector<CertificateForm::Attribute> subject{MakeAttribute("C", "US"),
                                                    MakeAttribute("ST", "California"),
                                                    MakeAttribute("L", "San Francisco")};
    for (const auto& value : values)
    {
        subject.push_back(MakeAttribute(type, value));
    }
    subject.push_back(MakeAttribute("CN", commonName));
    return subject;
}

/// @return the hexadecimal SHA-256 of the key's point: RFC 7093, section 2, method 4.
std::string
MakeKeyIdentifier(EVP_PKEY* key)
{
    const auto info = EncodeKeyPair(key).publicKey;
    return SharedBytes(Sha256Digest(info.Slice(info.GetSize() - POINT_SIZE))).ToHex();
}

/// @return the extension with what a chaincode may learn of its caller (Fabric CA,
/// lib/attrmgr/attrmgr.go).
std::pair<const char*, std::string>
MakeAttributeExtension(const std::map<std::string, std::string>& attributes)
{
    nlohmann::json json;
    json["attrs"] = attributes;
    const auto text = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    return {CallerIdentity::ATTRIBUTES_OID, "DER:" + SharedBytes(text).ToHex()};
}

bool
IsWanted(const SharedBytes& signature)
{
    const auto numbers = EcdsaSignature::Decode(signature);
    return signature.GetSize() >= SIGNATURE_SIZE && numbers && numbers->HasLowS();
}

} // namespace

CryptogenAuthority::CryptogenAuthority(const std::string& organization,
                                       const std::string& name,
                                       int64_t notBefore,
                                       Ptr<UniformRandomVariable> stream)
    : m_notBefore(notBefore),
      m_maker(RandomBytes(stream), IsWanted, CertificateMaker::SerialSize::VARYING)
{
    m_self.key = MakeKey();
    const CertificateForm form{
        MakeSubject("O", {organization}, name),
        m_notBefore,
        m_notBefore + LIFETIME,
        {{"keyUsage", "critical,digitalSignature,keyEncipherment,keyCertSign,cRLSign"},
         {"extendedKeyUsage", "clientAuth,serverAuth"},
         {"basicConstraints", "critical,CA:TRUE"},
         {"subjectKeyIdentifier", MakeKeyIdentifier(m_self.key.get())}}};
    m_self.certificate = m_maker.Make(form, m_self.key.get(), nullptr);
}

PkeyHandle
CryptogenAuthority::MakeKey()
{
    const RandomScope random(m_maker.GetRandom());
    return GenerateKey(EC_KEY);
}

CertifiedKey
CryptogenAuthority::Issue(const Leaf& leaf)
{
    CertificateForm form{MakeSubject("OU", leaf.units, leaf.commonName),
                         m_notBefore,
                         leaf.notAfter != 0 ? leaf.notAfter : m_notBefore + LIFETIME,
                         {}};
    form.extensions.emplace_back("keyUsage",
                                 leaf.isForTls ? "critical,digitalSignature,keyEncipherment"
                                               : "critical,digitalSignature");
    if (leaf.isForTls)
    {
        form.extensions.emplace_back("extendedKeyUsage", "serverAuth,clientAuth");
    }
    form.extensions.emplace_back("basicConstraints", "critical,CA:FALSE");
    form.extensions.emplace_back("authorityKeyIdentifier", "keyid:always");
    if (!leaf.hosts.empty())
    {
        form.extensions.emplace_back("subjectAltName", ListAlternativeNames(leaf.hosts));
    }
    if (!leaf.attributes.empty())
    {
        form.extensions.emplace_back(MakeAttributeExtension(leaf.attributes));
    }
    const auto key = MakeKey();
    const auto certificate = m_maker.Make(form, key.get(), &m_self);
    return {{EncodeCertificate(certificate.get())}, EncodeKeyPair(key.get()).privateKey};
}

SharedBytes
CryptogenAuthority::Certify(const CertificateRequest& request,
                            const std::vector<std::string>& units,
                            const std::map<std::string, std::string>& attributes,
                            int64_t notAfter)
{
    CertificateForm form{{},
                         m_notBefore,
                         std::min(notAfter, m_notBefore + LIFETIME),
                         {{"keyUsage", "critical,digitalSignature"},
                          {"basicConstraints", "critical,CA:FALSE"},
                          {"subjectKeyIdentifier", "hash"},
                          {"authorityKeyIdentifier", "keyid:always"}}};
    for (const auto& unit : units)
    {
        form.subject.push_back(MakeAttribute("OU", unit));
    }
    form.subject.push_back(MakeAttribute("CN", request.commonName));
    if (!attributes.empty())
    {
        form.extensions.emplace_back(MakeAttributeExtension(attributes));
    }
    const auto key = DecodePublicKey(request.publicKey, EC_KEY);
    NS_ABORT_MSG_IF(!key, "a certificate needs a key on P-256");
    return EncodeCertificate(m_maker.Make(form, key.get(), &m_self).get());
}

SharedBytes
CryptogenAuthority::GetRoot() const
{
    return EncodeCertificate(m_self.certificate.get());
}

SharedBytes
CryptogenAuthority::Revoke(const std::vector<SharedBytes>& revoked, int64_t time)
{
    return m_maker.Revoke(m_self, revoked, time, m_notBefore + LIFETIME);
}

} // namespace iotledger
} // namespace ns3
