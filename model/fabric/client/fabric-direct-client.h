/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_DIRECT_CLIENT_H
#define FABRIC_DIRECT_CLIENT_H

#include "ns3/fabric-client.h"
#include "ns3/random-variable-stream.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct DiscoveredChannel;

/// What a client hears of the commit of its transaction at one peer. @ingroup iot-ledger
struct CommitNotice
{
    uint64_t block;
    std::string code; //!< name of the TxValidationCode
};

/**
 * @ingroup iot-ledger
 * @brief A client that does without a peer's gateway, like the fabric-network SDK 2.2: one identity
 * with a connection to every peer and orderer.
 *
 *     client->SetEnvironment(environment);
 *     client->SetServers(servers); // where to find peers and orderers
 *     client->Invoke(request, done);
 *
 * It asks a peer of its organisation who can endorse (discovery), proposes to all endorsers itself,
 * compares what they answer, and sends the transaction to an orderer. It hears of commits by a
 * stream of filtered blocks from each peer that EventStrategy names. These streams bring every
 * transaction of the channel to every client.
 *
 * If the attribute Discover is false, it proposes to all peers of its connection profile instead,
 * and submits their endorsements without comparing them.
 *
 * What discovery has told of a chaincode holds for good: fabric-network passes no refreshAge, and
 * so switches refreshing off. Where the SDK has errors without a code, results have the code by
 * which a gateway reports the same failure, and the SDK's message.
 *
 * Source: hyperledger/fabric-sdk-node v2.2, fabric-network/src and fabric-common/lib.
 * Left out: listeners of blocks and contracts, limits for opening a connection or a
 * stream.
 */
class FabricDirectClient : public FabricClient
{
  public:
    /// Peers and orderers with their addresses, as name service and connection profile have them.
    using Servers = std::shared_ptr<const std::vector<FabricEndpoint>>;

    /// The servers that a client uses without discovery, in the order in which it prefers them.
    struct ConnectionProfile
    {
        std::map<std::string, std::vector<FabricEndpoint>> peers; //!< by channel
        std::vector<FabricEndpoint> orderers;
    };

    static TypeId GetTypeId();

    FabricDirectClient();
    ~FabricDirectClient() override;

    void SetServers(Servers servers);

    /// Required if the attribute Discover is false. SetServers must get the same servers.
    void SetConnectionProfile(std::shared_ptr<const ConnectionProfile> profile);

    /// Names the private data collections that the transactions of @p chaincode use. Discovery then
    /// plans with their endorsement policies and their members. Call it before the first of these.
    void AddDiscoveryInterest(const std::string& chaincode, std::vector<std::string> collections);

    /// Asks for the members of each channel, and connects to them.
    bool Prepare(const std::vector<std::string>& channels, std::function<void()> prepared) override;
    int64_t AssignStreams(int64_t first) override;
    void Resubmit(const std::string& channel, const SharedBytes& envelope) override;

    uint32_t GetCommitStreams() const; //!< that are open, or being opened

  protected:
    void DoDispose() override;

  private:
    friend class DirectTransaction;

    /// Takes what a peer has told, or null and why there is nothing.
    using Found = std::function<void(const DiscoveredChannel* channel, const GrpcStatus& status)>;
    /// Takes the commit of a transaction at one peer; null: the peer's stream has ended.
    using Heard = std::function<void(const CommitNotice* commit)>;

    struct Discovery
    {
        std::unique_ptr<DiscoveredChannel> channel; //!< null: not known yet
        std::vector<Found> waiting;
    };

    /// The filtered blocks of a channel from one peer.
    struct CommitStream
    {
        bool isInUse{false};
        std::function<void(bool isOpen)> started;
        std::map<std::string, Heard> waiting; //!< by transaction
    };

    using DiscoveryKey = std::pair<std::string, std::string>; //!< channel, chaincode

    Ptr<GrpcClient> GetPeer() override;
    void Disconnect() override;
    std::shared_ptr<FabricTransaction> MakeTransaction(uint64_t number,
                                                       const TransactionRequest& request,
                                                       Done done) override;

    Ptr<GrpcClient> GetServer(const std::string& name);
    std::vector<std::string> GetOwnPeers() const; //!< @return the names of the organisation's
    uint32_t Draw(uint32_t bound) const;          //!< @return a number below @p bound

    /// Finds out about a channel, once. @param chaincode empty: only the members are wanted
    void Discover(const std::string& channel, const std::string& chaincode, Found found);
    void Ask(const DiscoveryKey& key, const SharedBytes& request, std::vector<std::string> peers);
    void Learn(const DiscoveryKey& key,
               std::unique_ptr<DiscoveredChannel> channel,
               const GrpcStatus& status);
    void PrepareNext(std::vector<std::string> channels, std::function<void()> prepared);

    /// Has @p heard called when @p peer has committed a transaction. @param listening called when
    /// the stream of blocks is open, or cannot be opened
    void Listen(const std::string& channel,
                const std::string& peer,
                const std::string& transaction,
                Heard heard,
                std::function<void()> listening);
    void Open(CommitStream& stream, const std::string& channel, const std::string& peer);
    void StopListening(const std::string& transaction);

    /// @return the peers whose commits count, by EventStrategy.
    std::vector<std::string> GetEventPeers(const DiscoveredChannel& channel) const;

    bool m_usesDiscovery{true};
    std::shared_ptr<const ConnectionProfile> m_profile;
    std::string m_eventStrategy;
    std::string m_queryStrategy;
    std::map<std::string, std::vector<std::string>> m_collections; //!< by chaincode
    Ptr<UniformRandomVariable> m_random; //!< chooses endorsers and orderers
    Servers m_servers;
    std::map<std::string, Ptr<GrpcClient>> m_connections; //!< by the server's name
    std::map<DiscoveryKey, Discovery> m_discoveries;
    std::map<std::pair<std::string, std::string>, CommitStream> m_streams; //!< by channel, peer
    std::size_t m_queryPeer{0}; //!< index among the organisation's of the next one to evaluate at
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_DIRECT_CLIENT_H */
