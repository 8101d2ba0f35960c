/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_CHANNEL_H
#define PEER_CHANNEL_H

#include "collection-store.h"
#include "transaction-check.h"

#include "ns3/chaincode-container.h"
#include "ns3/commit-notifier.h"
#include "ns3/config-validator.h"
#include "ns3/deliver-session.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-policy.h"
#include "ns3/msp-manager.h"
#include "ns3/payload-buffer.h"
#include "ns3/private-data-store.h"
#include "ns3/simulation-lock.h"
#include "ns3/state-version.h"
#include "ns3/transient-store.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class CouchDbClient;
class DecodedBlock;
class PeerRuntime;
struct FabricEndpoint;

/**
 * @brief What a peer keeps of a channel when it crashes: the ledger, its private data, the latest
 * configuration, and the installed chaincodes. Internal.
 */
struct PeerLedger
{
    /// @param first configuration
    PeerLedger(const FabricLedger::Settings& settings, std::unique_ptr<ConfigValidator> first);

    FabricLedger ledger;
    ChaincodeContainer chaincodes;
    std::unique_ptr<ConfigValidator> config;
    std::vector<std::string> names; //!< of the chaincodes, for gossip
    PrivateDataStore privateData;
    TransientStore transientStore;
};

/**
 * @brief One channel of a running peer. It judges signatures, access rights and configurations.
 * Internal.
 */
class PeerChannel : public DeliverChain
{
  public:
    PeerChannel(const PeerRuntime& runtime, PeerLedger& kept);

    /// The result of verifying a signature.
    struct Verdict
    {
        MspManager::Identity identity; //!< null if it is invalid, or the signature is wrong
        std::string error;             //!< why identity is null, in Fabric's words
        Time cost;
        Time signatureCost; //!< the part of `cost` that each further verification takes again

        /// As VerifiedSignatures::Meet. Without an identity, no policy is met.
        bool Meets(const Policy* policy, Time& total) const;
    };

    /// @param epoch [s] since 1970 at which the certificate must be valid, or MspManager::NO_TIME
    Verdict Verify(const SignedBytes& claimed, int64_t epoch);

    /// @return whether @p signatures meet @p policy; the time it took is added to @p cost
    /// @param policy null: one that is never met
    bool IsMet(const Policy* policy, const std::vector<SignedBytes>& signatures, Time& cost);

    /// Verifies a signature, and that its signer may use @p resource, such as "event/Block". An
    /// expired certificate will do (core/aclmgmt).
    Verdict Authorize(const SignedBytes& claimed, const std::string& resource);

    const Policy* FindGuard(const std::string& resource) const; //!< @return null: there is none

    /// @return what Fabric says to those who may not use @p resource (core/policy/policy.go)
    std::string DescribeRefusal(const std::string& resource) const;

    /// @return the endorsement policy of @p chaincode, as its committed definition says; null if it
    /// has none (core/chaincode/lifecycle/deployedcc_infoprovider.go).
    std::shared_ptr<const Policy> FindEndorsementPolicy(const std::string& chaincode);

    /// @return the policy for writes to @p collection, which is the chaincode's unless it has its
    /// own; null if there is no such collection @param collection empty: the public state
    std::shared_ptr<const Policy> FindEndorsementPolicy(const std::string& chaincode,
                                                        const std::string& collection);

    /// Checks the channel, the hash of the data and the signatures of a block that was received
    /// (internal/pkg/peer/blocksprovider, gossip/api VerifyBlock: policy BlockValidation).
    /// @return an error, or empty; the time it took is added to @p cost
    std::string VerifyBlock(const DecodedBlock& block, Time& cost);

    /// As VerifyBlock, but checks only the signatures, so that @p block needs no data.
    std::string VerifySignatures(const fabric::Block& block, Time& cost);

    /// Judges a configuration by proposing its last update again (core/peer/channel.go, Apply).
    /// @return an error if it does not lead to this configuration
    ConfigOutcome JudgeConfig(const SharedBytes& configEnvelope);

    /// Applies the configuration in @p block, which was committed as valid. Other blocks have no
    /// effect.
    void Configure(const SharedBytes& block);

    /// @return the indices of those of @p orderers whose names the configuration has as endpoints;
    /// of all, if it has none of them.
    std::vector<uint32_t> SelectOrderers(const std::vector<FabricEndpoint>& orderers) const;

    const std::string& GetName() const;
    const ChannelConfig& GetConfig() const;
    uint64_t GetHeight() const override;
    uint64_t GetConfigSequence() const override;

    PeerLedger& kept;
    SimulationLock lock;
    std::shared_ptr<CouchDbClient> couchDb; //!< null with LevelDB
    CommitNotifier notifier;
    PayloadBuffer buffer;
    CollectionStore collections;

    /// What DeliverFiltered sent last, and the number of that block: it is the same for all who
    /// listen.
    std::pair<uint64_t, SharedBytes> filtered;

    /// The same for ChaincodeEvents: the events of the last block that a stream has looked at.
    struct ChaincodeEvents
    {
        uint64_t block;
        std::string chaincode;
        SharedBytes response; //!< ChaincodeEventsResponse; empty: the block has none
    };

    std::optional<ChaincodeEvents> events;

  private:
    const PeerRuntime& m_runtime;
    MspManager m_msps;

    struct DefinedPolicy
    {
        StateVersion version; //!< of the definition it was read from
        std::shared_ptr<const Policy> policy;
    };

    std::map<std::string, DefinedPolicy> m_defined; //!< by chaincode
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_CHANNEL_H */
