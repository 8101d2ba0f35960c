/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MSP_MANAGER_H
#define MSP_MANAGER_H

#include "ns3/certificate-chain.h"
#include "ns3/crypto.h"
#include "ns3/fabric-identity.h"
#include "ns3/msp-definition.h"

#include <cstddef>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The keys that a cache of fixed size holds under the second-chance rule of replacement.
 *
 * Keys stand in a ring, and a key that is looked up is marked. A new key replaces the first
 * unmarked one from the hand on; the hand takes the marks off the keys that it passes.
 *
 * Source: Hyperledger Fabric v2.4.3, msp/cache/second_chance.go.
 */
class SecondChanceCache
{
  public:
    explicit SecondChanceCache(std::size_t size);

    /// Looks @p key up and takes it in if it is not there. @return whether it was there.
    bool Touch(const std::string& key);

    void Clear();

  private:
    struct Entry
    {
        std::string key;
        bool isMarked;
    };

    void Add(const std::string& key);

    std::size_t m_size;
    std::vector<Entry> m_ring;
    std::size_t m_hand{0};
    std::unordered_map<std::string, std::size_t> m_positions; //!< in m_ring
};

/// Whether a serialized identity is valid, or why not. @ingroup iot-ledger
enum class MspVerdict
{
    VALID,
    MALFORMED,         //!< no SerializedIdentity with a PEM certificate
    UNKNOWN_MSP,       //!< of no organisation of the channel
    UNKNOWN_AUTHORITY, //!< its organisation did not issue the certificate
    NO_ROLE,           //!< its units do not name exactly one role, or its key is not on P-256
    REVOKED,
    EXPIRED, //!< its certificate has expired at the given time
};

/// The verdict on an identity, and whether it cost anything. @ingroup iot-ledger
struct MspJudgement
{
    MspVerdict verdict{MspVerdict::MALFORMED};
    bool isCached{false}; //!< the identity was in the cache, so judging it costs nothing
};

/**
 * @ingroup iot-ledger
 * @brief Judges identities and signatures for one node, by the MSPs of a channel's organisations.
 *
 * Validity does not depend on time, since all peers must judge a block alike, whenever they do.
 * Only endorsers that are called by others, and orderers, also ask whether an identity has expired:
 * they pass a time.
 *
 * Each organisation has a cache of 100 valid identities (common/channelconfig/msp.go, ProposeMSP).
 * Judging one of them costs nothing, any other identity one verification of a certificate chain.
 *
 * Source: Hyperledger Fabric v2.4.3, msp/mspmgrimpl.go, msp/mspimplvalidate.go, msp/cache/cache.go,
 * core/handlers/auth/filter/expiration.go and orderer/common/msgprocessor/expiration.go.
 */
class MspManager
{
    class Organizations;

  public:
    using Identity = std::shared_ptr<const FabricIdentity>;

    /// What the last node found out about one signature and its identity. It must always be passed
    /// with the same bytes. No verdict or cost depends on it. Internal.
    class Findings
    {
        friend class MspManager;

        std::shared_ptr<const Organizations> m_judge; //!< of the identity; null: none has judged it
        Identity m_identity; //!< null unless valid
        MspVerdict m_verdict{MspVerdict::MALFORMED};
        std::string m_cacheKey;
        std::optional<bool> m_isRight; //!< the signature; none: it has not been verified
        bool m_isModelled{false};      //!< the execution that verified it
    };

    /// Passed in place of a time when expiry does not matter.
    static constexpr int64_t NO_TIME = std::numeric_limits<int64_t>::min();

    static constexpr std::size_t CACHE_SIZE = 100; //!< identities: msp/cache/cache.go, line 19

    explicit MspManager(std::vector<MspDefinition> definitions);

    /// Replaces the organisations, as a configuration block may, and empties their caches.
    void SetDefinitions(std::vector<MspDefinition> definitions);

    /**
     * @param serialized SerializedIdentity
     * @param epoch [s] since 1970-01-01 UTC, or NO_TIME
     * @param judgement receives the verdict, unless it is null
     * @return the identity; null unless it is valid, and not expired at @p epoch
     */
    Identity Deserialize(const SharedBytes& serialized,
                         int64_t epoch,
                         MspJudgement* judgement = nullptr);

    /// The same for an identity that many nodes judge. @p findings spare them the search for it.
    Identity Deserialize(const SharedBytes& serialized,
                         int64_t epoch,
                         MspJudgement* judgement,
                         Findings& findings);

    /// @return the CPU time that @p judgement took: one draw of CryptoOperation::X509_VERIFY, or
    /// zero if the identity was cached or no certificate was verified.
    static Time DrawCost(const MspJudgement& judgement, Crypto& crypto);

    /// @return whether @p signature is that of @p identity over @p data. One with high S is refused
    /// (bccsp/sw/ecdsa.go, verifyECDSA). A real signature holds in modelled execution, too.
    static Costed<bool> Verify(const FabricIdentity& identity,
                               const SharedBytes& data,
                               const SharedBytes& signature,
                               Crypto& crypto);

    /// The same for a signature that many nodes verify. @p findings spare them the search for it.
    static Costed<bool> Verify(const FabricIdentity& identity,
                               const SharedBytes& data,
                               const SharedBytes& signature,
                               Crypto& crypto,
                               Findings& findings);

  private:
    std::shared_ptr<Organizations> m_organizations;    //!< shared by the nodes that have the same
    std::map<std::string, SecondChanceCache> m_caches; //!< by MSP; what they hold costs no time
};

} // namespace iotledger
} // namespace ns3

#endif /* MSP_MANAGER_H */
