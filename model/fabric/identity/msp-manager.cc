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
#include "ns3/result-cache.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// A signature that has been verified, apart from its own bytes.
struct SignatureVerdict
{
    SharedBytes publicKey;
    SharedBytes data;
    bool isModelled; //!< the execution that verified it
    bool isRight;
};

bool
IsRightSignature(const SharedBytes& publicKey,
                 const SharedBytes& data,
                 const SharedBytes& signature,
                 bool isVerified,
                 Crypto& crypto)
{
    if (!isVerified && crypto.IsModelled()) // it is no placeholder: a real program may have made it
    {
        isVerified = OpensslCrypto(crypto.GetRandomBytes()).EcdsaVerify(publicKey, data, signature);
    }
    const auto numbers = EcdsaSignature::Decode(signature);
    return isVerified && numbers && numbers->HasLowS();
}

} // namespace

/// The organisations of a channel, and the valid identities that any node has met. All nodes with
/// the same definitions come to the same verdicts, so the simulator judges an identity once.
class MspManager::Organizations
{
  public:
    struct Judged
    {
        Identity identity; //!< null unless valid
        MspVerdict verdict;
        std::string cacheKey{}; //!< short, and unique among the valid identities
    };

    static std::shared_ptr<Organizations> Share(std::vector<MspDefinition> definitions)
    {
        static std::vector<std::weak_ptr<Organizations>> inUse;
        const auto isGone = [](const auto& organizations) { return organizations.expired(); };
        std::erase_if(inUse, isGone);
        for (const auto& organizations : inUse)
        {
            if (auto known = organizations.lock(); known->m_definitions == definitions)
            {
                return known;
            }
        }
        auto made = std::make_shared<Organizations>(std::move(definitions));
        inUse.push_back(made);
        return made;
    }

    explicit Organizations(std::vector<MspDefinition> definitions)
        : m_definitions(std::move(definitions))
    {
        for (const auto& definition : m_definitions)
        {
            m_msps.emplace(definition.id, Msp{definition, CertificateTrust(definition.roots)});
        }
    }

    bool Has(const std::string& mspId) const
    {
        return m_msps.count(mspId) > 0;
    }

    Judged Find(const SharedBytes& serialized)
    {
        if (const auto* known = m_valid.Find(serialized))
        {
            return *known;
        }
        const auto bytes = serialized.Detach();
        auto judged = Judge(bytes);
        if (!judged.identity)
        {
            return judged; // it is not kept, since anyone could fill the memory with such ones
        }
        judged.cacheKey = std::to_string(m_count++);
        return m_valid.Keep(bytes, std::move(judged));
    }

  private:
    /// An organisation's definition, and what its certificates are judged by.
    struct Msp
    {
        const MspDefinition& definition;
        CertificateTrust trust;
    };

    Judged Judge(const SharedBytes& serialized) const;

    const std::vector<MspDefinition> m_definitions;
    std::map<std::string, Msp> m_msps;     //!< by id
    ResultCache<Judged> m_valid{SIZE_MAX}; //!< by SerializedIdentity
    uint64_t m_count{0};                   //!< of the valid identities
};

MspManager::MspManager(std::vector<MspDefinition> definitions)
{
    SetDefinitions(std::move(definitions));
}

void
MspManager::SetDefinitions(std::vector<MspDefinition> definitions)
{
    m_organizations = Organizations::Share(std::move(definitions));
    m_caches.clear();
}

MspManager::Organizations::Judged
MspManager::Organizations::Judge(const SharedBytes& serialized) const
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
    const auto purpose = CertificatePurpose::CLIENT_AUTHENTICATION;
    if (JudgeCertificates({*certificate}, trust, purpose, "", fields->notBefore + 1) !=
        CertificateVerdict::VALID)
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
    Findings findings;
    return Deserialize(serialized, epoch, judgement, findings);
}

MspManager::Identity
MspManager::Deserialize(const SharedBytes& serialized,
                        int64_t epoch,
                        MspJudgement* judgement,
                        Findings& findings)
{
    if (findings.m_judge != m_organizations)
    {
        auto judged = m_organizations->Find(serialized);
        findings.m_judge = m_organizations;
        findings.m_identity = std::move(judged.identity);
        findings.m_verdict = judged.verdict;
        findings.m_cacheKey = std::move(judged.cacheKey);
    }
    auto identity = findings.m_identity;
    auto verdict = findings.m_verdict;
    bool isCached = false;
    if (identity)
    {
        auto& cache = m_caches.try_emplace(identity->GetMspId(), CACHE_SIZE).first->second;
        isCached = cache.Touch(findings.m_cacheKey);
    }
    if (identity && epoch != NO_TIME && epoch >= identity->GetNotAfter())
    {
        identity = nullptr;
        verdict = MspVerdict::EXPIRED;
    }
    if (judgement != nullptr)
    {
        *judgement = {verdict, isCached};
    }
    return identity;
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
    // Every peer verifies the signatures of a transaction, and all come to the same verdict.
    constexpr std::size_t LIMIT = 16 << 20; // [B] with the signed data
    static ResultCache<SignatureVerdict> verdicts(LIMIT);
    const auto& publicKey = identity.GetPublicKey();
    const auto* known = verdicts.Find(signature);
    if (known && known->isModelled == crypto.IsModelled() && known->publicKey == publicKey &&
        known->data == data)
    {
        return {known->isRight,
                crypto.DrawSignatureCost(CryptoOperation::ECDSA_P256_VERIFY, data.GetSize())};
    }
    const auto verified = crypto.EcdsaVerify(publicKey, data, signature);
    const bool isRight = IsRightSignature(publicKey, data, signature, verified.value, crypto);
    verdicts.Keep(signature, {publicKey, data, crypto.IsModelled(), isRight}, data.GetSize());
    return {isRight, verified.cost};
}

Costed<bool>
MspManager::Verify(const FabricIdentity& identity,
                   const SharedBytes& data,
                   const SharedBytes& signature,
                   Crypto& crypto,
                   Findings& findings)
{
    if (findings.m_isRight && findings.m_isModelled == crypto.IsModelled())
    {
        return {*findings.m_isRight,
                crypto.DrawSignatureCost(CryptoOperation::ECDSA_P256_VERIFY, data.GetSize())};
    }
    auto verified = Verify(identity, data, signature, crypto);
    findings.m_isRight = verified.value;
    findings.m_isModelled = crypto.IsModelled();
    return verified;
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
