/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DELIVER_SESSION_H
#define DELIVER_SESSION_H

#include "ns3/crypto.h"
#include "ns3/grpc-stream.h"
#include "ns3/msp-manager.h"
#include "ns3/ordered-envelope.h"
#include "ns3/seek-request.h"
#include "ns3/stream-sender.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief A channel of an orderer or a peer, as seen by those who wait for its blocks. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, common/deliver/deliver.go (Chain).
 */
class DeliverChain
{
  public:
    virtual ~DeliverChain() = default;

    virtual uint64_t GetHeight() const = 0; //!< number of the next block to be written
    virtual bool IsErrored() const;         //!< requests are refused for now; by default never
    virtual uint64_t GetConfigSequence() const = 0; //!< number of the configuration in force

    /// Has @p changed called after each block that is written, and when the channel gets into
    /// error.
    /// @return a number for Unwatch
    uint64_t Watch(std::function<void()> changed);
    void Unwatch(uint64_t watch);
    /// Calls the watchers, in the order of their Watch calls.
    void NotifyWatchers() const;

  private:
    std::map<uint64_t, std::function<void()>> m_watchers;
    uint64_t m_watches{0};
};

/**
 * @brief One Deliver call: sends the blocks asked for as they come into being. Internal.
 *
 * Requests are answered one by one, each with its blocks and a status. While the channel is in
 * error, a request is answered SERVICE_UNAVAILABLE unless it asks for best effort. A status other
 * than SUCCESS ends the call, also NOT_FOUND for blocks beyond the next one. A block is read once
 * the stream has taken the one before. Whether the reader may read is judged anew when the
 * configuration has changed, and before each block whether its certificate has expired.
 *
 * A request is a BAD_REQUEST unless its time stamp is within 15 minutes of the server's clock. That
 * of an ExternalClient is compared with the real clock, and has to be bound to its TLS certificate.
 *
 * Orderers and peers serve this call alike. A derived class knows how its server finds channels,
 * judges readers and reads blocks.
 *
 * Source: Hyperledger Fabric v2.4.3, common/deliver/deliver.go (Handle, deliverBlocks), acl.go.
 */
class DeliverSession : public std::enable_shared_from_this<DeliverSession>
{
  public:
    explicit DeliverSession(Ptr<GrpcStream> stream);
    virtual ~DeliverSession();

    /// Serves the call. The stream keeps the session alive until the call ends.
    void Start();

  protected:
    /// @return the channel @p name, which the next calls are about; null: there is none
    virtual DeliverChain* Find(const std::string& name) = 0;
    /// @return the signer of @p request, if it may read the channel; the time that it took to find
    /// out is added to @p cost
    virtual MspManager::Identity FindReader(const OrderedEnvelope& request, Time& cost) = 0;
    virtual int64_t GetEpoch() const = 0; //!< now [s], since 1970-01-01 UTC
    /// @return the response with the channel's block @p number, and what it takes to make it
    virtual Costed<SharedBytes> Read(uint64_t number) = 0;
    /// Does @p task when the server has worked for @p cost.
    virtual void Run(Time cost, std::function<void()> task) = 0;

    /// Sends the next block if it is there.
    virtual void Continue();

    static SharedBytes MakeResponse(const SharedBytes& block); //!< @return a DeliverResponse

    /// @return @p block, without its data if the request asks for headers and it is no
    /// configuration block (Hyperledger Fabric v3.1.4, common/deliver/deliver.go).
    SharedBytes SelectContent(const SharedBytes& block) const;

  private:
    void Begin(const SharedBytes& request);
    /// Reads and judges a request. @return a common.Status, SUCCESS if the request is to be served.
    uint32_t Open(const SharedBytes& request, Time& cost);
    bool HasValidHeader(const OrderedEnvelope& request) const; //!< time stamp and TLS binding
    /// @param sequence number of the configuration in force
    /// @param cost what it took to find out is added
    bool IsAllowed(uint64_t sequence, Time& cost);
    void SendBlock();
    void Finish(uint32_t status);
    void Close();
    /// @return a function that takes @p step unless the call has ended.
    std::function<void()> WhileOpen(std::function<void()> step);

    StreamSender m_sender;
    DeliverChain* m_chain{nullptr}; //!< of the request being served; null: none is
    uint64_t m_watch{0};
    OrderedEnvelope m_request;          //!< the one being served
    MspManager::Identity m_reader;      //!< who sent it; null: it may not read
    std::optional<uint64_t> m_sequence; //!< of the configuration by which it was judged
    SeekRequest m_seek;                 //!< the part of the request still to be served
    bool m_isBusy{false};               //!< whether it is judging the request, or sending a block
};

} // namespace iotledger
} // namespace ns3

#endif /* DELIVER_SESSION_H */
