/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MESSAGE_TRACES_H
#define MESSAGE_TRACES_H

#include "ns3/message-channel.h"
#include "ns3/packet.h"
#include "ns3/shared-bytes.h"
#include "ns3/trace-source.h"

namespace ns3
{
namespace iotledger
{

/// @return a packet with these bytes; their zero tail is not stored. @ingroup iot-ledger
Ptr<Packet> MakePacket(const SharedBytes& bytes);

/**
 * @ingroup iot-ledger
 * @brief The trace sources Tx and Rx of an application, which derives from this class.
 *
 * They report the bytes that the application writes to its connections and reads from them, without
 * the headers of TLS, TCP and IP. A packet is made only if a sink is connected.
 *
 *     Config::ConnectWithoutContext("/NodeList/0/ApplicationList/0/Tx", MakeCallback(&CountBytes));
 */
class MessageTraces
{
  public:
    /// Adds the trace sources to the TypeId of a derived class, after SetParent. @return @p tid
    static TypeId AddTxAndRx(TypeId tid);

    MessageTraces() = default;
    MessageTraces(const MessageTraces&) = delete;
    MessageTraces& operator=(const MessageTraces&) = delete;
    virtual ~MessageTraces();

    void NoteSent(const SharedBytes& message) const //!< fires Tx
    {
        if (!m_tx.IsEmpty())
        {
            m_tx(MakePacket(message));
        }
    }

    void NoteReceived(const SharedBytes& message) const //!< fires Rx
    {
        if (!m_rx.IsEmpty())
        {
            m_rx(MakePacket(message));
        }
    }

  protected:
    /// @return a transport that does what @p below does, and whose channels report to this object;
    /// null if @p below is null.
    Ptr<Transport> Tap(Ptr<Transport> below);

    void Repeat(MessageTraces& part); //!< fires Tx and Rx whenever @p part does

  private:
    /// Leads from channels to the application, as long as that exists.
    struct OwnTap : MessageTap
    {
        void NoteSent(const SharedBytes& message) const override;
        void NoteReceived(const SharedBytes& message) const override;

        const MessageTraces* traces{nullptr}; //!< null: the application is gone
    };

    TraceSource<Ptr<const Packet>> m_tx;
    TraceSource<Ptr<const Packet>> m_rx;
    Ptr<OwnTap> m_tap; //!< null until Tap is called
};

} // namespace iotledger
} // namespace ns3

#endif /* MESSAGE_TRACES_H */
