/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_RELEASE_H
#define FABRIC_RELEASE_H

#include "ns3/abort.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What one release of Hyperledger Fabric does unlike others.
 *
 * Programs ask for the property that they need, and not which release it is. What no property names
 * is alike in all of them.
 *
 * Source: Hyperledger Fabric v2.4.3, v2.5.15, v3.1.5 and v3.1.4, in the files named below.
 */
struct FabricRelease
{
    std::string version; //!< such as 2.4, or 3.1.4 for a release that differs from its series

    /// A gateway knows the ledger height of its own peer as it knows that of others, by gossip.
    /// internal/pkg/gateway/registry.go (endorsersByOrg)
    bool gossipsOwnHeight;

    /// After any failure of an orderer, a gateway submits to the next one; otherwise, only if the
    /// orderer cannot be reached. internal/pkg/gateway/submit.go, before 2.4.8 api.go
    bool triesAllOrderers;

    /// Raft messages that may wait for another orderer. orderer/common/localconfig/config.go,
    /// General.Cluster.SendBufferSize
    uint32_t clusterSendBuffer;

    /// Whether peers pass blocks on to others of their organisation unless they are told otherwise.
    /// sampleconfig/core.yaml, peer.deliveryclient.blockGossipEnabled
    bool gossipsBlocks;

    /// Most writes that a chaincode sends at once, if it asks for that. sampleconfig/core.yaml,
    /// chaincode.runtimeParams.maxSizeWriteBatch
    uint32_t writeBatch;

    /// Whether chaincodes can purge private data. common/capabilities/application.go, PurgePvtData
    bool purgesPrivateData{false};

    /// Whether a peer checks the previous hash of a block on its arrival; otherwise it panics at the
    /// commit of a wrong one. common/deliverclient/block_verification.go
    bool checksPreviousHash{false};

    /// Whether a BFT orderer loses count of its view's decisions when a synchronization fetches
    /// none, and so refuses the next proposal. go.mod: SmartBFT before commit 62e7161
    bool losesDecisionCount{false};

    /// @return the major and the minor version, such as 3.1 for 3.1.4.
    std::string GetSeries() const
    {
        return version.substr(0, version.find('.', version.find('.') + 1));
    }

    /// @return all that are modelled: the series, the oldest first, and then single releases.
    static const std::vector<FabricRelease>& GetAll()
    {
        static const std::vector<FabricRelease> releases{
            // in the order of the properties above
            {"2.4", true, false, 10, true, 1, false, false, false},
            {"2.5", false, true, 100, true, 1, true, false, false},
            {"3.1", false, true, 100, false, 1000, true, true, false},
            {"3.1.4", false, true, 100, false, 1000, true, true, true},
        };
        return releases;
    }

    /// @param version of GetAll(); the program ends with an error for another one
    static const FabricRelease& Get(const std::string& version)
    {
        const auto& all = GetAll();
        const auto found = std::find_if(all.begin(), all.end(), [&version](const auto& release) {
            return release.version == version;
        });
        NS_ABORT_MSG_IF(found == all.end(), "there is no model of Fabric " << version);
        return *found;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_RELEASE_H */
