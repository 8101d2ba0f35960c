/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INDEXED_TCP_L4_PROTOCOL_H
#define INDEXED_TCP_L4_PROTOCOL_H

#include "ns3/tcp-l4-protocol.h"

#include <cstdint>
#include <optional>
#include <unordered_map>

namespace ns3
{
namespace iotledger
{

class IndexedTcpSocket;

/**
 * @ingroup iot-ledger
 * @brief TCP that finds an IPv4 connection, or who listens for one, in constant time.
 *
 * ns-3's own TCP searches the list of all end points for every segment received, so simulating a
 * message takes longer the more connections a broker has. Here every IndexedTcpSocket enters an
 * index by addresses and ports. Segments for which the index has no socket (other kinds of socket,
 * IPv6) are left to ns-3's TCP.
 *
 * Install it by InstallWithTcp.
 */
class IndexedTcpL4Protocol : public TcpL4Protocol
{
  public:
    static TypeId GetTypeId();

    RxStatus Receive(Ptr<Packet> packet,
                     const Ipv4Header& header,
                     Ptr<Ipv4Interface> incomingInterface) override;
    using TcpL4Protocol::Receive;

  protected:
    void DoDispose() override;

  private:
    friend class IndexedTcpSocket;

    /// A socket that listens has no peer: any address, port 0. The key has no room for the socket's
    /// own address, which is compared after the look-up.
    static uint64_t MakeKey(Ipv4Address peer, uint16_t peerPort, uint16_t localPort);

    std::unordered_map<uint64_t, IndexedTcpSocket*> m_sockets; //!< by MakeKey

    /// Node::ChecksumEnabled as of the first segment, because ns-3 takes long to look it up.
    std::optional<bool> m_hasChecksums;
};

} // namespace iotledger
} // namespace ns3

#endif /* INDEXED_TCP_L4_PROTOCOL_H */
