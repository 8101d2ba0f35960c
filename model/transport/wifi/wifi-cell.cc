/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wifi-cell.h"

#include "ns3/boolean.h"
#include "ns3/constant-position-mobility-model.h"
#include "ns3/double.h"
#include "ns3/node.h"
#include "ns3/propagation-delay-model.h"
#include "ns3/propagation-loss-model.h"
#include "ns3/simulator.h"
#include "ns3/ssid.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"
#include "ns3/wifi-helper.h"
#include "ns3/wifi-mac.h"
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-remote-station-manager.h"
#include "ns3/yans-wifi-channel.h"
#include "ns3/yans-wifi-helper.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t MISSED_BEACONS = 1'000'000'000; //!< that end an association: three years

/// @return for how long a station listens for a beacon, if it has so many @p earlier ones. The
/// first takes ns-3's default. Each further one takes a step longer, so that the requests and
/// responses, at the lowest rate, do not collide. Those of 802.11n take 3.6 ms in ns-3.37.
Time
GetScanTime(const std::string& standard, std::size_t earlier)
{
    const int64_t step = standard == "802.11n" ? 5 : 3; // [ms]
    return MilliSeconds(120 + static_cast<int64_t>(earlier) * step);
}

/// An amendment of IEEE 802.11, as ns-3 names its parts.
struct Amendment
{
    WifiStandard standard;
    double referenceLoss;                  //!< [dB] in free space at 1 m, at 2.4 or 5.15 GHz
    std::string controlMode;               //!< of RTS frames
    std::map<uint64_t, std::string> modes; //!< by data rate [bit/s]
};

std::map<uint64_t, std::string>
ListOfdmModes(const std::string& prefix)
{
    std::map<uint64_t, std::string> modes;
    for (const uint64_t megabits : {6, 9, 12, 18, 24, 36, 48, 54})
    {
        modes[megabits * 1'000'000] = prefix + std::to_string(megabits) + "Mbps";
    }
    return modes;
}

const Amendment&
GetAmendment(const std::string& name)
{
    static const std::map<std::string, Amendment> all{
        {"802.11a", {WIFI_STANDARD_80211a, 46.68, "OfdmRate6Mbps", ListOfdmModes("OfdmRate")}},
        {"802.11b",
         {WIFI_STANDARD_80211b,
          40.05,
          "DsssRate1Mbps",
          {{1'000'000, "DsssRate1Mbps"},
           {2'000'000, "DsssRate2Mbps"},
           {5'500'000, "DsssRate5_5Mbps"},
           {11'000'000, "DsssRate11Mbps"}}}},
        {"802.11g",
         {WIFI_STANDARD_80211g, 40.05, "ErpOfdmRate6Mbps", ListOfdmModes("ErpOfdmRate")}},
        {"802.11n", // one spatial stream, with the long guard interval
         {WIFI_STANDARD_80211n,
          40.05,
          "ErpOfdmRate6Mbps",
          {{6'500'000, "HtMcs0"},
           {13'000'000, "HtMcs1"},
           {19'500'000, "HtMcs2"},
           {26'000'000, "HtMcs3"},
           {39'000'000, "HtMcs4"},
           {52'000'000, "HtMcs5"},
           {58'500'000, "HtMcs6"},
           {65'000'000, "HtMcs7"}}}},
    };
    return all.at(name);
}

Ptr<YansWifiChannel>
MakeWifiChannel(const WifiCell::Settings& settings)
{
    auto loss = CreateObject<LogDistancePropagationLossModel>();
    loss->SetPathLossExponent(settings.pathLossExponent);
    loss->SetReference(1, GetAmendment(settings.standard).referenceLoss);
    auto channel = CreateObject<YansWifiChannel>();
    channel->SetPropagationLossModel(loss);
    channel->SetPropagationDelayModel(CreateObject<ConstantSpeedPropagationDelayModel>());
    return channel;
}

/// @return a device on a new node, which owns it.
WifiNetDevice&
MakeWifiDevice(const WifiCell::Settings& settings,
               const Ptr<YansWifiChannel>& channel,
               const WifiMacHelper& mac,
               const Vector& position)
{
    const auto& amendment = GetAmendment(settings.standard);
    WifiHelper wifi;
    wifi.SetStandard(amendment.standard);
    wifi.DisableFlowControl();
    if (settings.rate)
    {
        wifi.SetRemoteStationManager("ns3::ConstantRateWifiManager",
                                     "DataMode",
                                     StringValue(amendment.modes.at(settings.rate->GetBitRate())),
                                     "ControlMode",
                                     StringValue(amendment.controlMode));
    }
    else
    {
        wifi.SetRemoteStationManager("ns3::IdealWifiManager");
    }
    YansWifiPhyHelper phy;
    phy.SetChannel(channel);
    phy.Set("TxPowerStart", DoubleValue(settings.txPower));
    phy.Set("TxPowerEnd", DoubleValue(settings.txPower));
    // By default, ns-3 also demands 4 dB above its noise, which is at most -93.5 dBm in these
    // cells.
    phy.SetPreambleDetectionModel("ns3::ThresholdPreambleDetectionModel",
                                  "MinimumRssi",
                                  DoubleValue(settings.sensitivity),
                                  "Threshold",
                                  DoubleValue(std::min(4.0, settings.sensitivity + 93.5)));
    const auto node = CreateObject<Node>();
    const auto place = CreateObject<ConstantPositionMobilityModel>();
    place->SetPosition(position);
    node->AggregateObject(place);
    const auto device = DynamicCast<WifiNetDevice>(wifi.Install(phy, mac, node).Get(0));
    if (settings.hasRtsCts)
    {
        device->GetRemoteStationManager()->SetRtsCtsThreshold(0);
    }
    return *device;
}

} // namespace

std::vector<DataRate>
WifiCell::GetRates(const std::string& standard)
{
    std::vector<DataRate> rates;
    for (const auto& [rate, mode] : GetAmendment(standard).modes)
    {
        rates.emplace_back(rate);
    }
    return rates;
}

WifiCell::WifiCell(Settings settings, const WifiCell* neighbor)
    : m_settings(std::move(settings)),
      m_channel(neighbor ? neighbor->m_channel : MakeWifiChannel(m_settings)),
      m_ssid("cell" + std::to_string(m_channel->GetNDevices()))
{
    Add(m_settings.position, {[] {}, [](const Time& /* duration */) {}, [] {}});
}

WifiCell::~WifiCell() = default;

WifiTransceiver&
WifiCell::AddStation(const Vector& position, const Listener& listener)
{
    auto& station = Add(position, listener);
    const auto mac = station.GetDevice().GetMac();
    mac->SetAttribute("WaitBeaconTimeout",
                      TimeValue(GetScanTime(m_settings.standard, m_channel->GetNDevices() - 2)));
    mac->SetAttribute("MaxMissedBeacons", UintegerValue(MISSED_BEACONS));
    const auto associate = [associated = listener.associated](const Mac48Address& /* bssid */) {
        Simulator::Schedule(MilliSeconds(1), associated); // when it has acknowledged the response
    };
    mac->TraceConnectWithoutContext("Assoc", MakeSink<Mac48Address>(associate));
    return station;
}

void
WifiCell::SendUp(WifiTransceiver& station,
                 uint32_t size,
                 WifiTransceiver::Task arrived,
                 uint32_t limit)
{
    station.Send(GetAccessPoint().GetDevice().GetAddress(), size, std::move(arrived), limit);
}

void
WifiCell::SendDown(const WifiTransceiver& station, uint32_t size, WifiTransceiver::Task arrived)
{
    m_transceivers.front().Send(station.GetDevice().GetAddress(),
                                size,
                                std::move(arrived),
                                m_settings.queue);
}

int64_t
WifiCell::AssignStreams(int64_t stream)
{
    NetDeviceContainer devices;
    for (const auto& transceiver : m_transceivers)
    {
        devices.Add(Ptr<NetDevice>(&transceiver.GetDevice()));
    }
    return WifiHelper().AssignStreams(devices, stream);
}

Time
WifiCell::GetScanEnd() const
{
    return GetScanTime(m_settings.standard, m_channel->GetNDevices() - 1);
}

const WifiCell::Settings&
WifiCell::GetSettings() const
{
    return m_settings;
}

const WifiTransceiver&
WifiCell::GetAccessPoint() const
{
    return m_transceivers.front();
}

Time
WifiCell::GetAirtime() const
{
    return m_airtime - std::max(m_sendingUntil - Simulator::Now(), Time());
}

ResourceLoad
WifiCell::GetLoad() const
{
    ResourceLoad load{m_busy + (m_backlogged > 0 ? Simulator::Now() - m_busySince : Time()),
                      Time()};
    for (const auto& transceiver : m_transceivers)
    {
        load.wait = std::max(load.wait, transceiver.GetWait());
    }
    return load;
}

QueueTotals
WifiCell::GetTotals() const
{
    QueueTotals sums;
    for (const auto& transceiver : m_transceivers)
    {
        sums += transceiver.GetTotals();
    }
    return sums;
}

WifiTransceiver&
WifiCell::Add(const Vector& position, const Listener& listener)
{
    WifiMacHelper mac;
    mac.SetType(m_transceivers.empty() ? "ns3::ApWifiMac" : "ns3::StaWifiMac",
                "Ssid",
                SsidValue(Ssid(m_ssid)),
                "QosSupported", // the helper sets it for 802.11n
                BooleanValue(false),
                "BE_MaxAmpduSize",
                UintegerValue(0));
    const auto transmitting = [this, tell = listener.transmitting](const Time& duration) {
        const Time begin = std::max(Simulator::Now(), m_sendingUntil);
        m_sendingUntil = std::max(Simulator::Now() + duration, m_sendingUntil);
        m_airtime += m_sendingUntil - begin;
        tell(duration);
    };
    const auto queueChanged = [this, drained = listener.drained](bool hasPackets) {
        CountQueue(hasPackets);
        if (!hasPackets)
        {
            drained();
        }
    };
    const auto received = [this](const Address& sender) { m_byAddress.at(sender)->Deliver(); };
    auto& device = MakeWifiDevice(m_settings, m_channel, mac, position);
    const auto sending = [this, own = device.GetAddress(), isStation = !m_transceivers.empty()](
                             const Address& to) { ConfirmAssociation(isStation ? own : to); };
    auto& added = m_transceivers.emplace_back(
        device,
        WifiTransceiver::Listener{transmitting, queueChanged, received, sending});
    m_byAddress[device.GetAddress()] = &added;
    return added;
}

void
WifiCell::CountQueue(bool hasPackets)
{
    const Time since = std::exchange(m_busySince, Simulator::Now());
    m_busy += m_backlogged > 0 ? m_busySince - since : Time();
    hasPackets ? ++m_backlogged : --m_backlogged;
}

/// If the access point misses the acknowledgement of its association response, only the station
/// takes itself for associated. A real one would be told so and try again; ns-3 drops its frames,
/// and those for it without the trace that WifiTransceiver waits for.
void
WifiCell::ConfirmAssociation(const Address& station)
{
    GetAccessPoint().GetDevice().GetRemoteStationManager()->RecordGotAssocTxOk(
        Mac48Address::ConvertFrom(station));
}

} // namespace iotledger
} // namespace ns3
