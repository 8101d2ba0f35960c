/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_PEER_H
#define FABRIC_PEER_H

#include "ns3/application.h"
#include "ns3/chaincode-costs.h"
#include "ns3/crashable.h"
#include "ns3/fabric-environment.h"
#include "ns3/fabric-peer-costs.h"
#include "ns3/fabric-peer-settings.h"
#include "ns3/message-traces.h"
#include "ns3/random-variable-stream.h"
#include "ns3/resource-load.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Chaincode;
class FabricLedger;
class GossipRoster;
class PeerList;
class PeerNode;
struct PeerLedger;

/// A chaincode that is installed on a peer. It can be called once a transaction of `_lifecycle` has
/// committed its definition (LifecycleChaincode). @ingroup iot-ledger
struct InstalledChaincode
{
    std::string name;
    std::string version;
    std::shared_ptr<Chaincode> chaincode;
};

/**
 * @ingroup iot-ledger
 * @brief A peer of Hyperledger Fabric: it endorses proposals, validates and commits blocks, serves
 * clients by its gateway and by block events, and gossips with other peers, on any number of
 * channels.
 *
 *     peer->SetEnvironment(environment);
 *     peer->SetOrderers({{"orderer1:7050", "OrdererMSP", ordererAddress}});
 *     peer->Join(genesisBlock, {{"basic", "1.0", std::make_shared<AssetTransferBasic>()}});
 *     environment.node->AddApplication(peer);
 *     Simulator::Run();
 *     const uint64_t blocks = peer->GetLedger("mychannel").GetHeight();
 *
 * The peer works in the process and on the disk of its FabricEnvironment. A crash loses all but the
 * ledgers.
 *
 * Source: Hyperledger Fabric v2.4.3 (and FabricRelease), core/endorser, core/committer,
 * core/ledger/kvledger, internal/pkg/gateway, internal/pkg/peer/blocksprovider and gossip;
 * sampleconfig/core.yaml (the defaults). Left out: leader election, snapshots,
 * operations and metrics.
 */
class FabricPeer : public Application,
                   public Crashable,
                   public FabricPeerSettings,
                   public FabricPeerTraces,
                   public MessageTraces
{
  public:
    static TypeId GetTypeId();

    FabricPeer();
    ~FabricPeer() override;

    /// Gives the peer its node, process, disk and identity. Call it before the start.
    void SetEnvironment(const FabricEnvironment& environment);

    /// @param process that runs the chaincodes; by default they run in the peer's own
    void SetChaincodeProcess(Ptr<Process> process);

    /// Joins the channel of @p genesis, a Block. @return false if that is no configuration block,
    /// or the channel was joined before
    bool Join(const SharedBytes& genesis, const std::vector<InstalledChaincode>& chaincodes);

    /// Sets the addresses of the orderers. A channel uses those that its configuration has as
    /// endpoints, or all if it has none of them.
    void SetOrderers(std::vector<FabricEndpoint> orderers);
    /// Sets the addresses of the other peers, of all organisations.
    void SetPeers(std::vector<FabricEndpoint> peers);
    /// The same with a list that all peers share, and that may have this peer too. Internal.
    /// @param roster null unless membership gossip is a load
    void SharePeers(std::shared_ptr<const PeerList> peers, std::shared_ptr<GossipRoster> roster);

    int64_t AssignStreams(int64_t first); //!< @return how many it took

    /// Kills the peer and its chaincodes. It keeps its ledgers, and loses its connections, the
    /// calls under way, the blocks that it has not committed and what gossip has told it.
    void Crash() override;
    void Restart() override;

    /// Fires BlockCommitted for a block that is in the ledger although its commit has not ended.
    /// Crash does this; call it for a peer that is suspended for good.
    void ReportCommits();

    bool IsRunning() const;

    const FabricEnvironment& GetEnvironment() const;
    std::vector<std::string> GetChannels() const;
    const FabricLedger& GetLedger(const std::string& channel) const; //!< of a joined channel

    /// @return the key of a private data collection that has the SHA-256 @p hash; null if no write
    /// of it has reached this peer
    const std::string* FindPrivateKey(const std::string& channel, const std::string& hash) const;

    /// @return [B] of ledgers, states, blocks that wait and connections. A ledger counts whole,
    /// whatever BlocksInMemory says.
    uint64_t GetMemoryBytes() const;

    /// @return how long its commits have waited for private data since it started, and how long the
    /// present one has; of the channel that has waited longest.
    ResourceLoad GetPrivateDataLoad() const;

    GossipUsage GetGossipUsage() const; //!< since its first start

    /// @return whether it is running, and only its own backlog keeps it from committing @p block:
    /// it has received that block, or has yet to read on in the orderer's stream.
    bool IsCommitting(const std::string& channel, uint64_t block) const;

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;

    void SetVersion(std::string version);
    std::string GetVersion() const;

    FabricEnvironment m_environment;
    Ptr<Process> m_chaincodeProcess;
    Ptr<FabricPeerCosts> m_costs;
    Ptr<ChaincodeCosts> m_chaincodeCosts;
    Ptr<UniformRandomVariable> m_random; //!< chooses orderers and peers, and breaks ties
    Ptr<UniformRandomVariable> m_jitter; //!< of reconnections
    std::vector<FabricEndpoint> m_orderers;
    std::shared_ptr<const PeerList> m_peers;
    std::shared_ptr<GossipRoster> m_roster;
    std::map<std::string, std::shared_ptr<PeerLedger>> m_ledgers; //!< by channel; outlive a crash
    std::shared_ptr<PeerNode> m_running;                          //!< null: not running
    uint64_t m_incarnation{0}; //!< time of its last start [ns] since 1970-01-01 UTC
    bool m_isStopped{false};   //!< its stop time has come
    GossipUsage m_gossipUsage; //!< until its last crash
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_PEER_H */
