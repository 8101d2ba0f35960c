/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wifi-work.h"

#include "ns3/diagnostic-code.h"
#include "ns3/node-plan.h"
#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/wifi-section.h"
#include "ns3/work-size.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{
namespace
{

// IEEE 802.11 acknowledges each unicast frame, so a packet is two frames.
constexpr double FRAMES_OF_PACKET = 2;
constexpr double PACKETS_OF_SEGMENT = 2;    //!< with TCP's acknowledgment
constexpr double PACKETS_OF_CONNECTION = 8; //!< 2 to associate, 1 for ARP, 3 for TCP, 2 for MQTT
constexpr double PACKETS_OF_HANDSHAKE = 6;  //!< 3 flights of TLS 1.3, with their acknowledgments

/// @return the packets that a station sends and receives. @param seconds of the run [s]
double
CountStationPackets(const ScenarioPoint& point, const WorkRhythm& rhythm, double seconds)
{
    const auto& work = point.GetWork();
    const double messages = rhythm.interval.IsZero()
                                ? work.messages / static_cast<double>(point.GetNodeNames().size())
                                : seconds / rhythm.interval.GetSeconds();
    const double payload = work.bytes / std::max(work.messages, 1.0); // [B] in the mean
    const double mtu = static_cast<double>(point.GetSize("network.mtu"));
    const double segments =
        messages * std::max(1.0, payload / mtu) + 2 * CountPings(rhythm, seconds);
    const double toConnect =
        PACKETS_OF_CONNECTION +
        (point.GetText("network.transport") == "tls" ? PACKETS_OF_HANDSHAKE : 0);
    return segments * PACKETS_OF_SEGMENT + CountConnections(rhythm, seconds) * toConnect;
}

/// @return about how much a cell carries when it is saturated [bit/s].
double
EstimateCapacity(const CellSpec& cell)
{
    constexpr double EFFICIENCY = 0.5; // our estimate of a saturated cell's share of its rate
    const auto fastest =
        cell.settings.rate.value_or(WifiCell::GetRates(cell.settings.standard).back());
    return EFFICIENCY * static_cast<double>(fastest.GetBitRate());
}

/// @return the packets of the background stations. @param seconds of the run [s]
double
CountBackgroundPackets(const CellSpec& cell, double seconds)
{
    const double capacity = EstimateCapacity(cell);
    const double each =
        cell.background.rate ? static_cast<double>(cell.background.rate->GetBitRate()) : capacity;
    return std::min(each * cell.backgroundStations, capacity) / 8 / cell.background.size * seconds;
}

} // namespace

ScenarioWork
CountCellWork(const ScenarioPoint& point,
              const CellSpec& cell,
              const std::vector<std::string>& stations)
{
    // A load without a duration, such as a number of rounds, lasts until its payload is sent.
    const double share =
        static_cast<double>(stations.size()) / static_cast<double>(point.GetNodeNames().size());
    const double airtime = point.GetWork().bytes * 8 * share / EstimateCapacity(cell); // [s]
    const double duration = RunLength::GetLongestDuration(point);
    const double seconds =
        std::max(duration, std::min(airtime, point.GetTime("timeLimit").GetSeconds()));
    double packets = CountBackgroundPackets(cell, seconds);
    double awake = 1.0 + cell.backgroundStations; // with the access point
    double sleeping = 0;
    for (const auto& station : stations)
    {
        const auto& rhythm = point.Get<NodePlan>().Find(station)->rhythm;
        packets += CountStationPackets(point, rhythm, duration);
        ++(rhythm.sleeps ? sleeping : awake);
    }

    ScenarioWork work;
    work.frames = packets * FRAMES_OF_PACKET;
    work.beacons = seconds / MicroSeconds(BEACON_INTERVAL).GetSeconds();
    work.receptions = (work.frames + work.beacons) * awake;
    work.sleepingReceptions = (work.frames + work.beacons) * sleeping;
    if (const double events = work.beacons * (awake + sleeping); events > MOST_MESSAGES)
    {
        const auto key = "wifi." + cell.name;
        throw ScenarioError(DiagnosticCode::TOO_LARGE,
                            point.GetLocation(key),
                            key,
                            "at most " + quantity::FormatNumber(MOST_MESSAGES) +
                                " periodic events, of which each beacon is one for each station",
                            quantity::FormatNumber(std::round(events)),
                            "shorten the run, or use the link profile wifi instead of a cell");
    }
    return work;
}

} // namespace iotledger
} // namespace ns3
