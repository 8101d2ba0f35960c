/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_STREAM_H
#define ORDERER_STREAM_H

#include "ns3/fabric-environment.h"
#include "ns3/grpc-client.h"

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

class PeerRuntime;

/// The end of a chain of blocks, to which the next block must link. Internal.
struct ChainTip
{
    uint64_t next{0}; //!< number of the next block
    SharedBytes hash; //!< of the last block's header

    /// Moves on to @p block, an encoded Block with or without data, if that is the next one.
    /// Source: Hyperledger Fabric v3.1.4, common/deliverclient/block_verification.go.
    /// @return why it is not; empty if it is
    std::string Advance(const SharedBytes& block);
};

/**
 * @brief A peer's Deliver call to one orderer, on a connection of its own. Internal.
 *
 * Reading pauses after each block until Resume(), so that the orderer waits for a peer that lags.
 *
 * Source: Hyperledger Fabric v3.1.4, common/deliverclient/blocksprovider/delivery_requester.go.
 */
class OrdererStream
{
  public:
    enum class Content
    {
        BLOCKS,
        HEADERS, //!< with their signatures; configuration blocks come whole
    };

    /// @param received is called with each encoded Block
    /// @param failed is called when the call has ended or the orderer has answered with a status;
    /// the stream is closed by then
    OrdererStream(const PeerRuntime& runtime,
                  std::function<void(const SharedBytes& block)> received,
                  std::function<void()> failed);
    ~OrdererStream();

    OrdererStream(const OrdererStream&) = delete;
    OrdererStream& operator=(const OrdererStream&) = delete;

    /// Asks @p orderer for all blocks of @p channel from number @p start on.
    void Open(const FabricEndpoint& orderer,
              const std::string& channel,
              uint64_t start,
              Content content);
    void Resume(); //!< reads the next block
    void Close();  //!< without a callback

    bool IsOpen() const;
    bool IsConnected() const;

    /// @return a number that tells the current call from earlier ones; 0 if the stream is closed.
    uint64_t GetCall() const;

  private:
    void HandleMessage(const SharedBytes& message);
    void Fail();

    const PeerRuntime& m_runtime;
    std::function<void(const SharedBytes&)> m_received;
    std::function<void()> m_failed;
    Ptr<GrpcClient> m_client;
    Ptr<GrpcStream> m_stream; //!< null: closed
    uint64_t m_calls{0};
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_STREAM_H */
