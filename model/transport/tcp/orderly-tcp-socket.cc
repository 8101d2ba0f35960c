/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderly-tcp-socket.h"

#include "ns3/tcp-rx-buffer.h"
#include "ns3/tcp-tx-buffer.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(OrderlyTcpSocket);

TypeId
OrderlyTcpSocket::GetTypeId()
{
    static const TypeId tid = TypeId("ns3::iotledger::OrderlyTcpSocket")
                                  .SetParent<LinuxTcpSocket>()
                                  .SetGroupName("IotLedger");
    return tid;
}

int
OrderlyTcpSocket::Close()
{
    const bool isOpen = m_state == ESTABLISHED || m_state == CLOSE_WAIT;
    if (m_tcb->m_rxBuffer->Available() > 0 || (!isOpen && !HasSentFin()))
    {
        return LinuxTcpSocket::Close(); // for unread data it resets, as Linux does (tcp_close)
    }
    if (!isOpen)
    {
        return 0;
    }
    m_closeOnEmpty = true; // the last data bears the FIN, also when it is sent again
    if (m_txBuffer->TailSequence() > m_tcb->m_highTxMark)
    {
        if (!GetTcpNoDelay())
        {
            SetTcpNoDelay(true); // Nagle's rule spares the segment with the FIN (tcp_nagle_test)
            SendPendingData(m_connected);
        }
        return 0;
    }
    m_tcb->m_nextTxSequence = m_tcb->m_highTxMark.Get(); // a retransmission has set it back
    return DoClose();
}

void
OrderlyTcpSocket::SendEmptyPacket(uint8_t flags)
{
    const bool isFin = (flags & TcpHeader::FIN) != 0;
    const bool startsTimer = isFin && m_retxEvent.IsExpired();
    if (HasSentFin())
    {
        // The FIN has the number after the data. ns-3 counts it only until it is acknowledged.
        m_tcb->m_nextTxSequence = m_tcb->m_highTxMark.Get() + (AwaitsFinAck() ? 0 : 1);
    }
    LinuxTcpSocket::SendEmptyPacket(flags);
    if (startsTimer)
    {
        RestartTimer();
    }
}

void
OrderlyTcpSocket::DoForwardUp(Ptr<Packet> packet,
                              const Address& fromAddress,
                              const Address& toAddress)
{
    if (!HasSentFin() && !IsRepeatedFin(*packet))
    {
        LinuxTcpSocket::DoForwardUp(packet, fromAddress, toAddress);
        return;
    }
    const Ptr<OrderlyTcpSocket> alive(this); // the segment may end the connection
    TcpHeader header;
    packet->RemoveHeader(header);
    m_rxTrace(packet, header, this);
    const uint8_t flags = header.GetFlags();
    if (m_state == TIME_WAIT)
    {
        if ((flags & TcpHeader::FIN) != 0)
        {
            SendEmptyPacket(TcpHeader::ACK); // the one before was lost
        }
    }
    else if ((flags & TcpHeader::RST) != 0)
    {
        CloseAndNotify();
    }
    else if ((flags & (TcpHeader::SYN | TcpHeader::ACK)) == TcpHeader::ACK)
    {
        TakeClosing(packet, header);
    }
}

void
OrderlyTcpSocket::ReTxTimeout()
{
    if (!AwaitsFinAck() || m_txBuffer->Size() > 0)
    {
        LinuxTcpSocket::ReTxTimeout();
        return;
    }
    if (m_dataRetrCount == 0)
    {
        const Ptr<OrderlyTcpSocket> alive(this);
        NotifyErrorClose();
        DeallocateEndPoint();
        return;
    }
    --m_dataRetrCount;
    const Time doubled = Double(m_rto);
    SendEmptyPacket(TcpHeader::FIN);
    m_rto = doubled;
    RestartTimer();
}

void
OrderlyTcpSocket::LastAckTimeout()
{
}

bool
OrderlyTcpSocket::HasSentFin() const
{
    return AwaitsFinAck() || m_state == FIN_WAIT_2 || m_state == TIME_WAIT;
}

bool
OrderlyTcpSocket::AwaitsFinAck() const
{
    return m_state == FIN_WAIT_1 || m_state == CLOSING || m_state == LAST_ACK;
}

bool
OrderlyTcpSocket::IsRepeatedFin(const Packet& segment) const
{
    if (m_state != ESTABLISHED && m_state != CLOSE_WAIT)
    {
        return false;
    }
    TcpHeader header;
    segment.PeekHeader(header);
    return (header.GetFlags() & TcpHeader::FIN) != 0 &&
           header.GetSequenceNumber() < m_tcb->m_rxBuffer->NextRxSequence();
}

void
OrderlyTcpSocket::TakeClosing(Ptr<Packet> packet, const TcpHeader& header)
{
    auto& received = *m_tcb->m_rxBuffer;
    const auto sent = m_tcb->m_highTxMark.Get();
    const bool hadEnd = received.Finished();
    const bool isFin = (header.GetFlags() & TcpHeader::FIN) != 0;
    const uint32_t size = packet->GetSize();
    if (m_timestampEnabled && header.HasOption(TcpOption::TS))
    {
        ProcessOptionTimestamp(header.GetOption(TcpOption::TS), header.GetSequenceNumber());
    }
    EstimateRtt(header);
    UpdateWindowSize(header);

    TcpHeader ofData = header;
    ofData.SetAckNumber(std::min(header.GetAckNumber(), sent));
    ofData.SetFlags(TcpHeader::ACK | TcpHeader::FIN); // with a FIN, ns-3 leaves the state to us
    ReceivedAck(packet, ofData);
    if (!m_endPoint && !m_endPoint6)
    {
        return; // the program has broken the connection off while it read the data
    }
    if (isFin && !hadEnd)
    {
        received.SetFinSequence(header.GetSequenceNumber() + SequenceNumber32(size));
    }

    if (AwaitsFinAck() && header.GetAckNumber() > sent)
    {
        TakeFinAck();
    }
    else if (AwaitsFinAck() && m_retxEvent.IsExpired())
    {
        RestartTimer(); // ns-3 has stopped it, as all data is acknowledged
    }
    if (!hadEnd && received.Finished())
    {
        TakeEnd();
    }
    else if (isFin && size == 0)
    {
        SendEmptyPacket(TcpHeader::ACK);
    }
}

void
OrderlyTcpSocket::TakeFinAck()
{
    m_retxEvent.Cancel();
    if (m_state == FIN_WAIT_1)
    {
        m_state = FIN_WAIT_2;
    }
    else if (m_state == CLOSING)
    {
        TimeWait();
    }
    else
    {
        CloseAndNotify();
    }
}

void
OrderlyTcpSocket::TakeEnd()
{
    if (m_state == ESTABLISHED)
    {
        DoPeerClose();
        return;
    }
    if (m_state == FIN_WAIT_2)
    {
        TimeWait();
    }
    else
    {
        m_state = CLOSING;
        m_closeNotified = true;
        NotifyNormalClose();
    }
    SendEmptyPacket(TcpHeader::ACK);
}

} // namespace iotledger
} // namespace ns3
