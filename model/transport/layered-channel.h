/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LAYERED_CHANNEL_H
#define LAYERED_CHANNEL_H

#include "ns3/message-channel.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A channel on top of another one. It passes on each call that it does not override.
 *
 * The derived class sets the callbacks of the channel below.
 */
class LayeredChannel : public MessageChannel
{
  public:
    void Send(const SharedBytes& message) override;
    uint64_t GetBacklog() const override;
    void Close() override;
    void Abort() override;
    Address GetPeer() const override;
    Time GetLastReceived() const override;
    void SetNoDelay(bool isSet) override;
    void SetBuffers(uint32_t send, uint32_t receive) override;
    void SetReading(bool isReading) override;

  protected:
    explicit LayeredChannel(Ptr<MessageChannel> below = nullptr);

    void DoDispose() override;

    /// Removes the callbacks from the channel below, which may outlive this one.
    void DetachFromBelow();

    Ptr<MessageChannel> m_below; //!< while it is null, only the const methods may be called
};

} // namespace iotledger
} // namespace ns3

#endif // LAYERED_CHANNEL_H
