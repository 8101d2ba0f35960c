/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_GUEST_CHANNEL_H
#define MQTT_GUEST_CHANNEL_H

#include "ns3/layered-channel.h"
#include "ns3/message-assembler.h"
#include "ns3/simulator.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A broker's end of the connection of a real program, which may send anything, at any rate.
 *
 * It cuts the stream into packets, and does what mosquitto does before it has read a whole one:
 * - It judges a packet by its header if that is not a CONNECT and comes first, or if the packet is
 * too large.
 * - It ends a connection that has brought no packet after CONNECT_TIME.
 * - It reads no faster than the broker works, so that TCP holds a flood back and other clients get
 * their turn.
 *
 * Source: mosquitto 2.0.11, lib/packet_mosq.c (packet__read) and src/context.c.
 */
class MqttGuestChannel : public LayeredChannel
{
  public:
    static constexpr int64_t CONNECT_TIME =
        90;                               //!< [s] 1.5 times the keep-alive of a new connection
    static constexpr uint32_t TURN = 128; //!< packets that a busy broker gets at a time; our choice

    /**
     * @param below a connected channel with StreamFraming
     * @param maxPacketSize [B] of the broker; 0: as MQTT allows
     * @param getWait returns how long the oldest packet has waited that the broker has not read
     */
    MqttGuestChannel(Ptr<MessageChannel> below,
                     uint32_t maxPacketSize,
                     std::function<Time()> getWait);

    /// Returns the password that the broker gets in place of a program's, which has the same size.
    using PasswordFilter =
        std::function<std::string(const std::string& user, const std::string& password)>;

    void SetPasswordFilter(PasswordFilter filter);

    void Close() override;
    void Abort() override;
    Time GetLastReceived() const override;
    void SetReading(bool isReading) override;

  protected:
    void DoDispose() override;

  private:
    struct Framing;

    void Read(); //!< hands over packets until none is left or the turn is over
    std::optional<SharedBytes> TakePacket();
    SharedBytes FilterPassword(const SharedBytes& packet) const;
    void Discard(); //!< drops what has come, and what comes from now on
    void End(CloseReason reason);

    std::function<Time()> m_getWait;
    PasswordFilter m_filter; //!< null: none
    std::shared_ptr<Framing> m_framing;
    MessageAssembler m_assembler;
    std::deque<SharedBytes> m_unread;
    std::optional<CloseReason> m_end; //!< of m_below, which is reported after what is unread
    uint32_t m_taken{0};              //!< packets in this turn
    bool m_isDiscarding{false};
    bool m_isPaused{false}; //!< by SetReading
    EventId m_nextTurn;
    EventId m_connectTime;
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_GUEST_CHANNEL_H
