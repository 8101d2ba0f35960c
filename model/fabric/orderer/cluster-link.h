/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CLUSTER_LINK_H
#define CLUSTER_LINK_H

#include "ns3/address.h"
#include "ns3/grpc-client.h"
#include "ns3/orderer-context.h"
#include "ns3/raft-consenters.h"
#include "ns3/shared-bytes.h"
#include "ns3/stream-sender.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @brief An orderer's connection to another one: for each channel a stream of consensus messages
 * and one of envelopes for the leader. Internal.
 *
 * When as many Raft messages wait on a stream as the release allows, the next one is lost and the
 * stream is ended. Envelopes always wait.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/common/cluster/rpc.go and comm.go (Stream). The
 * methods: orderer/cluster.proto and, in v3.1.4, clusterserver.proto.
 * Left out: the signature with which a stream of ClusterNodeService proves its sender.
 */
class ClusterLink
{
  public:
    using Lost = std::function<void(const std::string& channel)>;

    /// @param sendBuffer how many Raft messages may wait on a stream
    /// @param lost is told when a stream of Raft messages breaks
    /// @param keepsConnecting whether to try again after each back-off, as grpc-go does. Otherwise
    /// only the next message does, so that the back-off grows too slowly if messages are rare.
    ClusterLink(Ptr<GrpcClient> client, uint32_t sendBuffer, Lost lost, bool keepsConnecting);
    ~ClusterLink();

    /// @param metadata see ActiveNodeTracker @return false if the message is lost.
    bool SendConsensus(const std::string& channel,
                       const SharedBytes& raftMessage,
                       const SharedBytes& metadata);

    /// Forgets the stream of envelopes if it broke after it had taken all of them. Nothing reads
    /// that stream, so only the next envelope discovers this, and fails with EOF.
    /// Source: Hyperledger Fabric v3.1.4, orderer/common/cluster/rpc.go (SendSubmit).
    /// @return whether there was such a stream.
    bool DropStaleSubmitStream(const std::string& channel);

    /// @param sequence of the configuration that `envelope` was validated against
    /// @param sent is called when the stream has taken the envelope; never if it ends before
    void SendSubmit(const std::string& channel,
                    const SharedBytes& envelope,
                    uint64_t sequence,
                    std::function<void()> sent);

    /// @name orderer.ClusterNodeService
    /// Every consensus but Raft uses it. @p from is the sender's id in the consenter mapping.
    /// @{
    void OpenNodeStream(const std::string& channel, uint64_t from); //!< before it is needed
    void SendNodeConsensus(const std::string& channel, uint64_t from, const SharedBytes& message);
    void SendNodeSubmit(const std::string& channel,
                        uint64_t from,
                        const SharedBytes& envelope,
                        uint64_t sequence);
    /// @}

    Ptr<GrpcClient> GetClient() const;
    uint64_t GetBacklog() const; //!< [B] that the transport has not taken

  private:
    enum class Kind
    {
        CONSENSUS,
        SUBMIT,
    };

    /// @param from 0: a stream of orderer.Cluster
    StreamSender& GetStream(const std::string& channel, Kind kind, uint64_t from = 0);
    bool HasRoom(StreamSender& sender) const; //!< ends the stream if it has none
    void KeepConnecting();

    Ptr<GrpcClient> m_client;
    std::size_t m_sendBuffer; //!< Raft messages
    Lost m_lost;
    bool m_keepsConnecting;
    std::map<std::pair<std::string, Kind>, std::unique_ptr<StreamSender>> m_streams;
    EventId m_reconnection;
};

/// @brief One orderer's connections to the others. Internal.
class OrdererCluster
{
  public:
    using Addresses = std::map<std::string, Address>; //!< by "host:port"

    /// @param addresses outlives the cluster @param lost see ClusterLink
    OrdererCluster(const OrdererContext& context,
                   const Addresses& addresses,
                   ClusterLink::Lost lost);

    /// @return the connection to `address`, made at first use; null if nobody is known there.
    ClusterLink* Find(const HostPort& address);

    /// @return a new connection to `address`, which the caller closes; null if nobody is known
    /// there.
    Ptr<GrpcClient> Dial(const HostPort& address) const;

    /// @return the connections to those of `addresses` where somebody is known.
    std::vector<Ptr<GrpcClient>> GetClients(const std::vector<HostPort>& addresses);

    uint64_t GetBacklog() const; //!< [B] that the transport has not taken

  private:
    const OrdererContext& m_context;
    const Addresses& m_addresses;
    ClusterLink::Lost m_lost;
    std::map<std::string, std::unique_ptr<ClusterLink>> m_links; //!< by "host:port"
};

} // namespace iotledger
} // namespace ns3

#endif /* CLUSTER_LINK_H */
