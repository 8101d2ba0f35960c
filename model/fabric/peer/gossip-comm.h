/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_COMM_H
#define GOSSIP_COMM_H

#include "gossip-self.h"
#include "peer-list.h"

#include "ns3/grpc-client.h"
#include "ns3/grpc-server.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/// The other end of a connection of gossip. Internal.
struct GossipOrigin
{
    std::function<void(const SharedBytes& envelope)> reply;
    std::string endpoint{}; //!< empty: it opened the connection
    std::string pkiId{};    //!< empty until it is known
    std::string mspId{};    //!< empty until it is known, and unless it opened the connection
};

/**
 * @brief Carries the envelopes of a peer's gossip to and from other peers. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/comm/comm_impl.go.
 */
class GossipComm
{
  public:
    using Received = std::function<void(const SharedBytes& envelope,
                                        const std::shared_ptr<GossipOrigin>& origin)>;

    virtual ~GossipComm() = default;

    virtual void Start(GrpcServer& server, Received received) = 0;

    virtual void Stop() //!< the peer has crashed, and its server has stopped
    {
    }

    /// Charges the CPU time of sending, and then sends. It does nothing if the address of
    /// @p endpoint was not given.
    virtual void Send(const std::string& endpoint, const SharedBytes& envelope) = 0;

    /// Has the next Send connect at once, also if the last attempt has failed.
    virtual void SkipBackOff(const std::string& endpoint) = 0;

    /// @return whether connecting to a peer has failed at or after @p time. The first error only
    /// closes a connection; the second is that of connecting again.
    bool HasFailedSince(const std::string& endpoint, Time time) const;

  protected:
    void NoteError(const std::string& endpoint); //!< a connection to it has ended with one

  private:
    /// When the last two errors happened; negative: never.
    struct Errors
    {
        Time last{Seconds(-1)};
        Time before{Seconds(-1)};
    };

    std::map<std::string, Errors> m_errors; //!< by endpoint
};

/**
 * @brief Gossip over gRPC: a peer opens a stream to another when it has something to send.
 * Internal.
 *
 * Left out: the handshake of streams. Each opens with an alive message, which states the identity.
 */
class GrpcGossipComm : public GossipComm
{
  public:
    GrpcGossipComm(const GossipSelf& self, const PeerList& peers);
    ~GrpcGossipComm() override;

    void Start(GrpcServer& server, Received received) override;
    void Send(const std::string& endpoint, const SharedBytes& envelope) override;
    void SkipBackOff(const std::string& endpoint) override;

  private:
    struct Link
    {
        Ptr<GrpcClient> client; //!< null: none
        Ptr<GrpcStream> stream; //!< null: none
    };

    void Open(Link& link, const FabricEndpoint& remote);
    void Listen(GrpcStream& stream, GossipOrigin origin);

    const GossipSelf& m_self;
    const PeerRuntime& m_runtime;
    const PeerList& m_peers;
    Received m_received;
    std::map<std::string, Link> m_links; //!< by endpoint
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_COMM_H */
