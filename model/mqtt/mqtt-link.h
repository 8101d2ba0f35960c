/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_LINK_H
#define MQTT_LINK_H

#include "ns3/message-channel.h"
#include "ns3/message-traces.h"
#include "ns3/shared-bytes.h"
#include "ns3/strand.h"

#include <functional>
#include <list>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A client's end of its connection, where reading and writing a packet cost CPU time.
 *
 * Each packet is read or written by a task of the strand, in order of arrival or of the calls. The
 * end of the connection is reported after the packets that came before it. Without a strand,
 * packets are read and written at once and at no cost. Without one of the cost functions, this
 * holds for that direction.
 */
class MqttLink
{
  public:
    using CostFunction = std::function<Time(uint64_t bytes)>;
    using SentCallback = std::function<void()>;
    /// A packet has been read. @p arrived: when its last byte came, before the CPU took it up.
    using ReceivedCallback = std::function<void(const SharedBytes& packet, Time arrived)>;
    using ClosedCallback = MessageChannel::ClosedCallback;

    void SetTraces(const MessageTraces* traces); //!< which get the packets that are sent
    void SetStrand(Ptr<Strand> strand);
    void SetCosts(CostFunction read, CostFunction write);
    void WaiveReadCost(); //!< for a link whose packets a broker reads

    /// Takes over @p channel; an earlier one must have ended. No callback comes after @p closed, or
    /// after a call of Close, Abort or Release.
    void Open(Ptr<MessageChannel> channel, ReceivedCallback received, ClosedCallback closed);

    /// Sends @p packet when its write cost is paid, then calls @p sent (may be null).
    void Send(const SharedBytes& packet, SentCallback sent = nullptr);

    /// Sends @p packet now and at no cost. This is for acknowledgements: their write cost was paid
    /// when the PUBLISH, PUBREC or PUBREL that they answer was read.
    void SendPaid(const SharedBytes& packet);

    /// Holds the acknowledgment of a message back while the program handles that message.
    /// @return the argument for ReleaseAck
    std::size_t HoldAck(const SharedBytes& ack);

    /// Sends a held acknowledgment, at no cost. If the handler has given the strand work, it goes
    /// after that work and after the packets that the work sends. Call it when the handler returns.
    void ReleaseAck(std::size_t tasksBefore);

    void SendHeldAcks(); //!< at once, as before a DISCONNECT

    void PrefetchForSend() const; //!< into the processor's cache

    bool IsSending() const; //!< whether a packet waits for its write cost
    void Close();           //!< closes at once, without the packets that wait for their write cost
    void Shutdown();        //!< closes this direction; the end is reported when the peer follows
    void Abort();           //!< breaks the connection
    void Release();         //!< drops strand and channel without telling the peer

    const MessageChannel& GetChannel() const; //!< of the last Open

    Time GetLastSent() const;     //!< when a packet was last handed to the channel
    Time GetLastReceived() const; //!< when bytes last came, even of a part of a packet

  private:
    /// A packet from the channel, or the channel's end.
    struct Inbound
    {
        SharedBytes packet;
        Time arrived;
        std::optional<MessageChannel::CloseReason> closed;
    };

    /// A packet on its way to the channel.
    struct Outbound
    {
        SharedBytes packet;
        SentCallback sent;
    };

    void Receive(Inbound inbound);
    void FinishRead();
    void FinishWrite();
    void QueueAck(bool awaitsWrites); //!< on the strand
    void SendFirstAck();
    void End();

    Ptr<Strand> m_strand;
    CostFunction m_readCost;
    CostFunction m_writeCost;
    Ptr<MessageChannel> m_channel;
    ReceivedCallback m_received;
    ClosedCallback m_closed;
    bool m_isOpen{false};
    bool m_isReadingFree{false};
    uint32_t m_connection{0}; //!< its number; tasks for an earlier one do nothing
    std::list<Inbound> m_inbox;
    std::list<Outbound> m_outbox;
    std::list<SharedBytes> m_heldAcks; //!< in the order of their messages [MQTT-4.6.0-2]
    Time m_lastSent;
    const MessageTraces* m_traces{nullptr};
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_LINK_H */
