/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WIFI_CELL_H
#define WIFI_CELL_H

#include "ns3/data-rate.h"
#include "ns3/resource-load.h"
#include "ns3/vector.h"
#include "ns3/wifi-transceiver.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class YansWifiChannel;

namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An access point and its stations on ns-3's Wi-Fi: DCF on a YansWifiChannel with
 * log-distance path loss.
 *
 * Each transceiver is on an ns-3 node of its own, which has nothing else. WifiStation connects one
 * to a node of the network. Stations associate one after the other when the run starts, and stay
 * associated however many beacons they miss.
 *
 * Left out: WPA, roaming, fading, and frame aggregation, with which ns-3.37 can hold
 * packets back for ever.
 */
class WifiCell
{
  public:
    struct Settings
    {
        std::string standard;         //!< 802.11a, 802.11b, 802.11g or 802.11n
        std::optional<DataRate> rate; //!< one of GetRates; none: the best that the signal allows
        Vector position;              //!< [m] of the access point
        double txPower{0};            //!< [dBm]
        double pathLossExponent{0};
        bool hasRtsCts{false};   //!< before every data frame
        uint32_t queue{0};       //!< [packets] of the access point
        double sensitivity{-82}; //!< [dBm] weaker frames are ignored; the default is ns-3's
    };

    /// What a station is told. None may be null.
    struct Listener
    {
        std::function<void()> associated;
        std::function<void(Time duration)> transmitting; //!< any frame, from now on
        std::function<void()> drained;                   //!< its queue has become empty
    };

    /// @return the data rates of a standard on a channel of 20 MHz, in ascending order.
    static std::vector<DataRate> GetRates(const std::string& standard);

    /// @param neighbor a cell on the same channel, whose path loss applies; null: there is none
    WifiCell(Settings settings, const WifiCell* neighbor);
    ~WifiCell();
    WifiCell(const WifiCell&) = delete;
    WifiCell& operator=(const WifiCell&) = delete;

    /// @param position [m] @return the station's transceiver, which lasts as long as the cell
    WifiTransceiver& AddStation(const Vector& position, const Listener& listener);

    /// Sends a packet from an associated station. @param size of the IP packet [B]
    /// @param limit of the station's queue [packets]
    void SendUp(WifiTransceiver& station,
                uint32_t size,
                WifiTransceiver::Task arrived,
                uint32_t limit);

    /// Sends a packet to an associated station. @param size of the IP packet [B]
    void SendDown(const WifiTransceiver& station, uint32_t size, WifiTransceiver::Task arrived);

    int64_t AssignStreams(int64_t stream); //!< @return how many were taken

    /// @return when all stations on the channel, also of other cells, have had their turn to
    /// associate. One that is out of range does not put this off.
    Time GetScanEnd() const;

    const Settings& GetSettings() const;
    const WifiTransceiver& GetAccessPoint() const;
    Time GetAirtime() const; //!< @return for how long at least one of its transceivers has sent

    /// @return as `busy`, for how long at least one of its transceivers has had a packet to send.
    /// Unlike the air time, this includes backoff, so that it is all the time in saturation.
    ResourceLoad GetLoad() const;

    QueueTotals GetTotals() const; //!< @return the sums over its transceivers

  private:
    WifiTransceiver& Add(const Vector& position, const Listener& listener);
    void CountQueue(bool hasPackets);
    void ConfirmAssociation(const Address& station);

    Settings m_settings;
    Ptr<YansWifiChannel> m_channel;
    std::string m_ssid;
    std::deque<WifiTransceiver> m_transceivers; //!< the access point first
    std::map<Address, WifiTransceiver*> m_byAddress;
    Time m_airtime;
    Time m_sendingUntil;
    uint32_t m_backlogged{0}; //!< transceivers that have packets to send
    Time m_busy;              //!< until m_busySince
    Time m_busySince;
};

} // namespace iotledger
} // namespace ns3

#endif /* WIFI_CELL_H */
