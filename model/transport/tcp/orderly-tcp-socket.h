/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERLY_TCP_SOCKET_H
#define ORDERLY_TCP_SOCKET_H

#include "ns3/linux-tcp-socket.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A TCP socket that closes in order whichever segments are lost (RFC 9293, sections 3.6 and
 * 3.10.7.4).
 *
 * Once ns-3's socket has sent its FIN, it may take any acknowledgement for that of the FIN, may
 * give the FIN the number of a retransmission, and sends it for ever or never again. A loss then
 * leaves the peer waiting, or cuts the data off. This socket sends its FIN again as it does data,
 * and goes through the states from FIN-WAIT-1 on by itself. It tells its program of the end as soon
 * as the peer's FIN and all before it are there.
 */
class OrderlyTcpSocket : public LinuxTcpSocket
{
  public:
    static TypeId GetTypeId();

    /// ns-3's socket takes segments that wait behind a lost one for unread data, and resets.
    int Close() override;

  protected:
    void SendEmptyPacket(uint8_t flags) override;
    void DoForwardUp(Ptr<Packet> packet,
                     const Address& fromAddress,
                     const Address& toAddress) override;
    void ReTxTimeout() override;
    void LastAckTimeout() override; //!< does nothing: the retransmission timer serves every FIN

  private:
    bool HasSentFin() const;
    bool AwaitsFinAck() const;

    /// @return whether @p segment is a FIN of which a part has come before. ns-3's socket neither
    /// takes the rest nor answers.
    bool IsRepeatedFin(const Packet& segment) const;

    /// Takes the acknowledgement and the data of a segment, and then its FIN.
    void TakeClosing(Ptr<Packet> packet, const TcpHeader& header);

    void TakeFinAck(); //!< the peer has this end's FIN
    void TakeEnd();    //!< the peer's FIN and all before it are there
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERLY_TCP_SOCKET_H */
