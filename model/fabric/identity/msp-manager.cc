/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "msp-manager.h"

#include "fabric-msp.pb.h"

#include "ns3/assert.h"
#include "ns3/certificate-fields.h"
#include "ns3/ecdsa-signature.h"
#include "ns3/fabric-message.h"
#include "ns3/openssl-crypto.h"
#include "ns3/pem-encoding.h"
#include "ns3/protobuf-coding.h"
#include "ns3/result-cache.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether one of @p roots, which @p trust holds, has issued @p certificate.
/// @param time [s] since 1970-01-01 UTC; it follows from the certificate
bool
IsIssuedBy(const SharedBytes& certificate,
           const std::vector<SharedBytes>& roots,
           const CertificateTrust& trust,
           int64_t time)
{
    // Every node asks this about every identity that it meets, and all get the same answer.
    constexpr std::size_t LIMIT = 1 << 22; // [B] about 3,000 identities
    static ResultCache<bool> answers(LIMIT);
    ProtobufWriter writer;
    for (const auto& root : roots)
    {
        writer.Bytes(1, root);
    }
    const auto question = writer.Bytes(2, certificate).Take().ToString();
    if (const bool* known = answers.Find(question))
    {
        return *known;
    }
    const auto verdict = JudgeCertificates({certificate},
                                           trust,
                                           CertificatePurpose::CLIENT_AUTHENTICATION,
                                           "",
                                           time);
    return answers.Keep(question, verdict == CertificateVerdict::VALID);
}

} // namespace

MspManager::MspManager(std::vector<MspDefinition> definitions)
{
    SetDefinitions(std::move(definitions));
}

void
MspManager::SetDefinitions(std::vector<MspDefinition> definitions)
{
    m_msps.clear();
    m_judged.clear();
    m_cache.Clear();
    for (auto& definition : definitions)
    {
        const CertificateTrust trust(definition.roots);
        auto id = definition.id;
        m_msps.emplace(std::move(id), Msp{std::move(definition), trust});
    }
}

bool
MspManager::HasMsp(const std::string& mspId) const
{
    return m_msps.count(mspId) > 0;
}

MspManager::Judged
MspManager::Judge(const SharedBytes& serialized) const
{
    fabric::SerializedIdentity message;
    if (!DecodeMessage(message, serialized))
    {
        return {nullptr, MspVerdict::MALFORMED};
    }
    const auto msp = m_msps.find(message.mspid());
    if (msp == m_msps.end())
    {
        return {nullptr, MspVerdict::UNKNOWN_MSP};
    }
    const auto certificate = DecodePem(PEM_CERTIFICATE, message.id_bytes());
    const auto fields = certificate ? ReadCertificate(*certificate) : std::nullopt;
    if (!fields)
    {
        return {nullptr, MspVerdict::MALFORMED};
    }
    // The chain is judged as of the second after the certificate's notBefore, so that it never
    // counts as expired: msp/mspimpl.go, getValidityOptsForCert.
    const auto& [definition, trust] = msp->second;
    if (!IsIssuedBy(*certificate, definition.roots, trust, fields->notBefore + 1))
    {
        return {nullptr, MspVerdict::UNKNOWN_AUTHORITY};
    }
    if (IsRevoked(*certificate, definition.roots, definition.revocationLists))
    {
        return {nullptr, MspVerdict::REVOKED};
    }
    auto identity = FabricIdentity::Parse(serialized);
    if (!identity)
    {
        return {nullptr, MspVerdict::NO_ROLE};
    }
    return {std::make_shared<const FabricIdentity>(std::move(*identity)), MspVerdict::VALID};
}

MspManager::Identity
MspManager::Deserialize(const SharedBytes& serialized, int64_t epoch, MspJudgement* judgement)
{
    const auto key = serialized.ToString();
    auto judged = m_judged.find(key);
    if (judged == m_judged.end())
    {
        auto found = Judge(serialized);
        if (!found.identity)
        {
            // Invalid identities are not kept, since anyone could fill the memory with them.
            if (judgement != nullptr)
            {
                *judgement = {found.verdict, false};
            }
            return nullptr;
        }
        judged = m_judged.emplace(key, std::move(found)).first;
    }
    const auto isCached = m_cache.Touch(key);
    const auto& identity = judged->second.identity;
    const auto isExpired = epoch != NO_TIME && epoch >= identity->GetNotAfter();
    if (judgement != nullptr)
    {
        *judgement = {isExpired ? MspVerdict::EXPIRED : MspVerdict::VALID, isCached};
    }
    return isExpired ? nullptr : identity;
}

Time
MspManager::DrawCost(const MspJudgement& judgement, Crypto& crypto)
{
    const auto verdict = judgement.verdict;
    if (judgement.isCached || verdict == MspVerdict::MALFORMED ||
        verdict == MspVerdict::UNKNOWN_MSP)
    {
        return Time(0); // no certificate chain was verified
    }
    return crypto.GetProfile().GetCost(CryptoOperation::X509_VERIFY, 0, crypto.DrawQuantile());
}

Costed<bool>
MspManager::Verify(const FabricIdentity& identity,
                   const SharedBytes& data,
                   const SharedBytes& signature,
                   Crypto& crypto)
{
    auto verified = crypto.EcdsaVerify(identity.GetPublicKey(), data, signature);
    if (!verified.value &&
        crypto.IsModelled()) // it is no placeholder: a real program may have made it
    {
        verified.value = OpensslCrypto(crypto.GetRandomBytes())
                             .EcdsaVerify(identity.GetPublicKey(), data, signature);
    }
    const auto numbers = EcdsaSignature::Decode(signature);
    return {verified.value && numbers && numbers->HasLowS(), verified.cost};
}

SecondChanceCache::SecondChanceCache(std::size_t size)
    : m_size(size)
{
    NS_ASSERT_MSG(size > 0, "a cache of no size holds nothing");
}

bool
SecondChanceCache::Touch(const std::string& key)
{
    const auto position = m_positions.find(key);
    if (position != m_positions.end())
    {
        m_ring[position->second].isMarked = true;
        return true;
    }
    Add(key);
    return false;
}

void
SecondChanceCache::Add(const std::string& key)
{
    if (m_ring.size() < m_size)
    {
        m_positions[key] = m_ring.size();
        m_ring.push_back({key, true});
        return;
    }
    while (m_ring[m_hand].isMarked)
    {
        m_ring[m_hand].isMarked = false;
        m_hand = (m_hand + 1) % m_size;
    }
    m_positions.erase(m_ring[m_hand].key);
    m_ring[m_hand] = {key, true};
    m_positions[key] = m_hand;
    m_hand = (m_hand + 1) % m_size;
}

void
SecondChanceCache::Clear()
{
    m_ring.clear();
    m_positions.clear();
    m_hand = 0;
}

} // namespace iotledger
} // namespace ns3
