/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_EVENT_STREAM_H
#define BLOCK_EVENT_STREAM_H

#include "gateway-call.h"

#include "ns3/deliver-session.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief One Deliver, DeliverFiltered or DeliverWithPrivateData call at a peer. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, core/peer/deliverevents.go and
 * internal/peer/node/grpc_limiters.go.
 */
class BlockEventStream : public DeliverSession
{
  public:
    using Channels = std::map<std::string, std::unique_ptr<PeerChannel>>;

    enum class Content
    {
        BLOCKS,
        FILTERED,
        WITH_PRIVATE_DATA, //!< that the peer has, of the collections that the reader is a member of
    };

    /// Serves a call, which counts towards @p limit until it ends.
    static void Serve(const PeerRuntime& runtime,
                      const Channels& channels,
                      std::shared_ptr<ConcurrencyLimit> limit,
                      Ptr<GrpcStream> stream,
                      Content content);

    BlockEventStream(const PeerRuntime& runtime,
                     const Channels& channels,
                     std::shared_ptr<ConcurrencyLimit> limit,
                     Ptr<GrpcStream> stream,
                     Content content);
    ~BlockEventStream() override;

  private:
    DeliverChain* Find(const std::string& name) override;
    MspManager::Identity FindReader(const OrderedEnvelope& request, Time& cost) override;
    int64_t GetEpoch() const override;
    Costed<SharedBytes> Read(uint64_t number) override;
    void Run(Time cost, std::function<void()> task) override;
    Costed<SharedBytes> AddPrivateData(uint64_t number, const SharedBytes& block, Time cost);

    const PeerRuntime& m_runtime;
    const Channels& m_channels;
    std::shared_ptr<ConcurrencyLimit> m_limit;
    Content m_content;
    MspManager::Identity m_signer;   //!< of the request being served
    PeerChannel* m_channel{nullptr}; //!< of the request being served
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_EVENT_STREAM_H */
