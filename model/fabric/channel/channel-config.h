/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHANNEL_CONFIG_H
#define CHANNEL_CONFIG_H

#include "ns3/bft-consenters.h"
#include "ns3/msp-definition.h"
#include "ns3/nstime.h"
#include "ns3/policy-definition.h"
#include "ns3/raft-consenters.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// An organisation of a channel, which runs peers and clients, or orderers. @ingroup iot-ledger
struct ChannelOrganization
{
    std::string name; //!< key in the configuration tree: "Org1"
    MspDefinition msp;
    PolicyDefinitions policies;
    std::vector<HostPort> anchorPeers;         //!< of an application organisation
    std::vector<std::string> ordererEndpoints; //!< "host:port", of an orderer organisation
};

/// When the orderers cut a block (orderer/configuration.proto). @ingroup iot-ledger
struct OrdererBatchSize
{
    uint32_t maxMessageCount{500};         //!< envelopes
    uint32_t absoluteMaxBytes{10'485'760}; //!< [B]
    uint32_t preferredMaxBytes{2'097'152}; //!< [B]
};

/**
 * @ingroup iot-ledger
 * @brief The configuration of a channel, as its configuration block states it.
 *
 * Defaults: Hyperledger Fabric v2.4.3, sampleconfig/configtx.yaml. The tree into which it is
 * encoded: internal/configtxgen/encoder/encoder.go and docs/source/configtx.rst.
 * Left out: the system channel and its consortiums.
 */
struct ChannelConfig
{
    /// Begins without organisations, and with the default policies of every level.
    ChannelConfig();

    std::string channel;
    PolicyDefinitions policies;            //!< of /Channel
    PolicyDefinitions ordererPolicies;     //!< of /Channel/Orderer
    PolicyDefinitions applicationPolicies; //!< of /Channel/Application
    std::set<std::string> capabilities{"V2_0"};
    std::set<std::string> ordererCapabilities{"V2_0"};
    std::set<std::string> applicationCapabilities{"V2_0"};
    std::map<std::string, std::string> acls;        //!< policy by resource, if not the default
    std::vector<ChannelOrganization> organizations; //!< with peers and clients, by name
    std::vector<ChannelOrganization> ordererOrganizations; //!< by name
    std::vector<std::string> ordererAddresses;             //!< "host:port"
    Time batchTimeout{Seconds(2)};
    OrdererBatchSize batchSize;
    uint64_t maxChannels{0}; //!< 0: no limit
    RaftConsenters raft;                 //!< with the orderer type etcdraft
    std::string ordererType{"etcdraft"}; //!< or "BFT", or the name of a registered consensus
    BftConsenters bft;                   //!< with any other orderer type than etcdraft

    bool IsBft() const
    {
        return ordererType == "BFT";
    }

    /// @return all MSPs, those of peers first, each once.
    std::vector<MspDefinition> GetMsps() const;

    /// @return the endpoints of one of ordererOrganizations; ordererAddresses if none of them has
    /// any.
    const std::vector<std::string>& GetOrdererEndpoints(const ChannelOrganization& of) const;

    /// @param time [ns] since 1970-01-01 UTC, of the channel header @param nonce 24 B
    /// @return a Block (common/common.proto) with number 0 (common/genesis/genesis.go)
    SharedBytes MakeGenesisBlock(int64_t time, const SharedBytes& nonce) const;

    /// @return the configuration in @p block, a Block with one configuration envelope; empty if
    /// there is none.
    static std::optional<ChannelConfig> FromBlock(const SharedBytes& block);
};

/// @return the policies that an organisation has by default (fabric-samples/test-network): Readers
/// admin, peer, client; Writers admin, client; Admins admin; Endorsement peer.
PolicyDefinitions MakeOrganizationPolicies(const std::string& mspId);

/// @return the policies that an organisation with orderers has by default: Readers and Writers
/// member, Admins admin.
PolicyDefinitions MakeOrdererOrganizationPolicies(const std::string& mspId);

} // namespace iotledger
} // namespace ns3

#endif /* CHANNEL_CONFIG_H */
