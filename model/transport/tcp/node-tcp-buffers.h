/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_TCP_BUFFERS_H
#define NODE_TCP_BUFFERS_H

#include "ns3/node.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/// The sizes of the buffers of a TCP connection. Internal.
struct TcpBuffers
{
    static constexpr uint32_t SMALLEST = 4096;    //!< [B] Linux: the minimum of tcp_wmem
    static constexpr uint32_t LARGEST = 1U << 30; //!< [B] RFC 7323, section 2.3

    uint32_t send{0};    //!< [B] 0: not set
    uint32_t receive{0}; //!< [B] 0: not set
};

/// The buffers of one node's TCP stack, which override those of the transport. Internal.
class NodeTcpBuffers : public Object
{
  public:
    static TypeId GetTypeId();

    /// Gives @p buffers to all later connections of @p node. Call it at most once for a node.
    static void Install(Node& node, TcpBuffers buffers);

    /// @return the buffers of @p node, and those of @p transport where it has none.
    static TcpBuffers Get(const Node& node, TcpBuffers transport);

  private:
    TcpBuffers m_buffers;
};

} // namespace iotledger
} // namespace ns3

#endif /* NODE_TCP_BUFFERS_H */
