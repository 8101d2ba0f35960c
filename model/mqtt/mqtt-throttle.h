/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_THROTTLE_H
#define MQTT_THROTTLE_H

#include "ns3/alarm.h"
#include "ns3/layered-channel.h"
#include "ns3/mqtt-rate-limits.h"
#include "ns3/mqtt-server-limits.h"
#include "ns3/resource-load.h"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A broker's end of a connection, which applies MqttRateLimits to both directions.
 *
 * A delayed packet holds up all later ones of its direction, PINGREQ and acknowledgements too. The
 * peer's end of the connection is reported after its delayed packets. Close sends the delayed
 * packets for the peer at once, and discards those from it.
 * Dropping is the broker's, which asks AdmitPublish and AdmitDelivery.
 */
class MqttThrottle : public LayeredChannel
{
  public:
    using Reporter = std::function<void(MqttRestriction)>;

    /// @param below a connected channel with MqttFraming @param report hears of each packet that is
    /// dropped or delayed @param totals get the waits, by the limit that causes them
    MqttThrottle(Ptr<MessageChannel> below,
                 const MqttRateLimits& limits,
                 Reporter report,
                 std::map<MqttRestriction, QueueTotals>& totals);

    /// @return false if a PUBLISH from the client is to be dropped
    bool AdmitPublish(Time arrived);

    bool AdmitDelivery(); //!< @return false if a PUBLISH to the client is to be dropped
    bool AdmitStored();   //!< @return false if a stored message has to wait for the next turn
    Time GetWait() const; //!< @return of the oldest delayed packet

    Time GetBusyTime() const; //!< @return of its busiest TokenBucket

    /// @return the messages that were admitted and dropped in the direction with more drops.
    const QueueTotals& GetAdmissions() const;

    void Send(const SharedBytes& message) override;
    uint64_t GetBacklog() const override;
    void Close() override;
    void Abort() override;
    Time GetLastReceived() const override;

  protected:
    void DoDispose() override;

  private:
    struct Delayed
    {
        SharedBytes packet;
        Time since;
        Time due;
    };

    struct Direction
    {
        TokenBucket messages;
        TokenBucket bytes;
        std::list<Delayed> queue{};
        uint64_t queuedBytes{0}; //!< [B]
        Alarm alarm{};           //!< for the first of the queue
        bool lacksBytes{false};  //!< the last delay was for `bytes`, not for `messages`
        QueueTotals admissions{};
    };

    void Offer(Direction& way, const SharedBytes& packet); //!< passes it on, now or later
    void Release(Direction& way);                          //!< passes on what is due
    void Pass(const Direction& way, const SharedBytes& packet);
    void UpdateReading();
    void ReportEnd(); //!< if the channel below has ended, and no packet from it waits
    static void Discard(Direction& way);

    Reporter m_report;
    std::map<MqttRestriction, QueueTotals>& m_totals;
    bool m_drops;
    bool m_isReading{true};
    bool m_isClosed{false}; //!< by the broker
    Direction m_in;
    Direction m_out;
    std::optional<CloseReason> m_end; //!< of m_below
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_THROTTLE_H
