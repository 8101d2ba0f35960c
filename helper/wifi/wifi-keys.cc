/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/factor-rules.h"
#include "ns3/key-needs.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/section-description.h"
#include "ns3/wifi-rows.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether the layout of a cell places one of these stations, or a background station.
bool
HasUnplacedStation(const ValueContext& value, const NodeDescription& stations)
{
    std::vector<std::string> globs;
    for (const auto& position : value.point.GetEntries("wifi." + value.label + ".positions"))
    {
        const auto own = position.GetTexts("nodes");
        globs.insert(globs.end(), own.begin(), own.end());
    }
    const NodeSelection placed(globs);
    const auto& names = stations.set->names;
    for (const auto& [first, last, step] : stations.numbers)
    {
        for (uint64_t number = first; number <= last; number += step)
        {
            if (!placed.Matches(names.Get(number - names.first)))
            {
                return true;
            }
        }
    }
    return !std::ranges::contains(std::array{"", "0"},
                                  GetField(value.entry, "background.stations").text);
}

} // namespace

SectionDescription
DescribeWifi()
{
    using namespace keytable;
    SectionDescription section{"wifi", {}};
    const auto globs = "names or globs of nodes such as publisher*, device1 or subscriber1";
    static const KeyNeed otherCell{
        [](const ValueContext& value) { return value.point.Find("wifi")->entries.size() > 1; },
        {"no effect, because there is no other cell to share a channel with",
         "for other traffic on the channel, set wifi.NAME.background.stations"}};
    static const KeyNeed unplaced{HasUnplacedStation,
                                  {"no effect, because positions places every station"}};
    // clang-format off
    section.keys = {
        Structure("wifi", Shape::NAMED, "a map of cells by name",
            "Wi-Fi cells. The stations of a cell share one radio channel with their access point. "
            "ns-3's Wi-Fi model simulates a cell frame by frame, regardless of network.fidelity."),
        Structure("wifi.*.nodes", Shape::NODES, globs,
            "Nodes that are stations of the cell, given as names, wildcard patterns or roles. The "
            "cell replaces these nodes' links, so network.link and network.links do not apply to "
            "them, except for the NAT settings. A node that matches several cells belongs to the "
            "first of them.").Required(),
        Own("wifi.*.enabled", Form::FLAG, "true",
            "Whether the Wi-Fi cell is simulated. If false, each of its nodes keeps its own link "
            "(network.link). Sweep this key to compare a shared channel with separate links."),
        Own("wifi.*.standard", Form::CHOICE, "802.11g",
            "Wi-Fi standard. 802.11a uses 5 GHz, the others use 2.4 GHz. 802.11n is simulated with "
            "one spatial stream and a channel width of 20 MHz, without frame aggregation.")
            .WithChoices({"802.11a", "802.11b", "802.11g", "802.11n"}),
        Own("wifi.*.rate", Form::RATE, "",
            "PHY rate of all data frames, which must be one of the standard's rates, such as "
            "54Mbps. Default: each sender uses the highest rate that its signal-to-noise ratio "
            "allows.").RelievedBy(Relief::DOUBLING),
        Own("wifi.*.rtsCts", Form::FLAG, "false",
            "Whether an RTS/CTS exchange precedes every data frame. The exchange reduces "
            "collisions between stations that cannot hear each other (hidden nodes)."),
        Own("wifi.*.channel", Form::COUNT, "",
            "Wi-Fi channel number. Cells with the same number share the channel if they are in "
            "range of each other. Cells with different numbers never interfere. Default: the cell "
            "has a channel to itself.").UpTo(255).Needs(otherCell),
        Own("wifi.*.x", Form::NUMBER, "0", "The x coordinate of the access point [m]."),
        Own("wifi.*.y", Form::NUMBER, "0", "The y coordinate of the access point [m]."),
        Own("wifi.*.radius", Form::NUMBER, "10",
            "Maximum distance from the access point of the stations that have no entry in "
            "wifi.*.positions [m].").AsSetting("radius of the cell").AsLoad().Needs(unplaced),
        Own("wifi.*.layout", Form::CHOICE, "disc",
            "How the stations that have no entry in wifi.*.positions are placed around the access "
            "point: evenly over a disc, or on a ring. wifi.*.radius sets the radius of the disc or "
            "ring.").WithChoices({"disc", "ring"}).Needs(unplaced),
        Structure("wifi.*.positions", Shape::LIST,
            "a list of positions such as [{ nodes: publisher1, x: 30, y: -5 }]",
            "Positions of selected stations. Later entries override earlier ones.").Optional(),
        Structure("wifi.*.positions[].nodes", Shape::NODES, globs,
            "Stations at this position, given as names, wildcard patterns or roles.").Required(),
        Own("wifi.*.positions[].x", Form::NUMBER, "0",
            "The x coordinate of the selected stations, in the same coordinate system as the "
            "access point [m]."),
        Own("wifi.*.positions[].y", Form::NUMBER, "0",
            "The y coordinate of the selected stations, in the same coordinate system as the "
            "access point [m]."),
        Own("wifi.*.txPower", Form::NUMBER, "16",
            "Transmit power of the access point and the stations, from -30 to 40 [dBm]. Default: "
            "that of ns-3.").RelievedBy(Relief::ADDING_3_DB).AsLimit(),
        Own("wifi.*.sensitivity", Form::NUMBER, "-82",
            "Weakest signal that the stations and the access point receive [dBm], from -100 to "
            "-40. The default is ns-3's, and limits the range to 85 m with the default power and "
            "path loss. An ESP32 receives 802.11b at 1 Mbit/s down to -97 dBm (Espressif, 'ESP32 "
            "Specifications (WiFi Receive)', esp32.com, topic 3096). Higher rates need a stronger "
            "signal, whatever this key says.").AsLimit(),
        Own("wifi.*.pathLossExponent", Form::NUMBER, "3",
            "Exponent of the log-distance path loss model, from 1 to 10. In free space, the "
            "exponent is 2. Default: that of ns-3.").AsCost("path loss exponent", OnRequest),
        Own("wifi.*.delay", Form::TIME, "0s",
            "One-way delay of the wired link between the access point and the network's switch.")
            .AsCost("delay behind the access point").RelievedBy(Relief::HALVING),
        Own("wifi.*.queue", Form::COUNT, "500",
            "Queue length of the access point and of each station that generates background "
            "traffic (wifi.*.background.stations) [packets]. Packets that do not fit are dropped. "
            "Default: that of ns-3.").RelievedBy(Relief::DOUBLING).AsLimit(),
        Own("wifi.*.background.stations", Form::COUNT, "0",
            "Number of additional stations that only generate background traffic, by sending "
            "datagrams to the access point. This traffic starts once all stations on the channel "
            "have had time to associate.").FromZero().UpTo(1000)
            .AsCost("number of other stations in the cell").AsLoad(),
        Own("wifi.*.background.rate", Form::RATE, "",
            "Mean data rate that each background station offers, with Poisson arrivals. Default: "
            "the stations are saturated, which means that they always have a packet to send.")
            .OnlyWith({{"background.stations", "0", true}}).AsCost("other traffic in the cell")
            .AsLoad(),
        Own("wifi.*.background.packet", Form::SIZE, "1500B",
            "Size of a background station's IP packets.").UpTo(2296)
            .OnlyWith({{"background.stations", "0", true}}),
        Own("wifi.*.powerSave", Form::FLAG, "false",
            "Whether the stations use power save. An idle station then dozes between beacons, and "
            "the access point buffers the station's packets until the station next wakes for a "
            "beacon.").AsSetting("power save", ForEnergy),
        Own("wifi.*.dtim", Form::COUNT, "1",
            "DTIM period: with the value n, a station in power save wakes for every nth beacon. "
            "Beacons are 102.4 ms apart.")
            .UpTo(100).OnlyWith({{"powerSave", "true"}}).AsSetting("DTIM period")
            .RelievedBy(Relief::HALVING, {"energy"}),
        Own("wifi.*.sleepAfter", Form::TIME, "50ms",
            "Idle time after which a station in power save (wifi.*.powerSave) starts to doze. "
            "Default: that of the link profile "
            "wifi-power-save.").AtLeast(MilliSeconds(1)).OnlyWith({{"powerSave", "true"}})
            .AsCost("time until the radio sleeps").RelievedBy(Relief::DOUBLING, {"energy"})
            .AsTimer(),
        Own("wifi.*.beaconTime", Form::TIME, "5ms",
            "How long a station in power save stays awake to receive a beacon. During this time, "
            "its radio draws the power wifi.*.power.listen. By default, a beacon costs about as "
            "much energy as in the link profile wifi-power-save.")
            .OnlyWith({{"powerSave", "true"}}).AsCost("time to receive a beacon", ForEnergy),
        Own("wifi.*.joinTime", Form::TIME, "1556ms",
            "Time that a station needs to join the network after its board wakes from deep sleep. "
            "The frames that a station exchanges to join are not simulated. Default: that of the "
            "link profile wifi.").AsCost("time to join the network")
            .RelievedBy(Relief::HALVING).Needs(SleepingBoard()),
        Own("wifi.*.power.join", Form::TEXT, "327mW",
            "Mean power that a station's radio draws during wifi.*.joinTime, in addition to the "
            "idle power of its host. If the value is lower than wifi.*.power.listen, the radio "
            "draws wifi.*.power.listen instead. Default: that of the link profile wifi.")
            .AsCost("radio power while joining the network", ForEnergy).Needs(SleepingBoard()),
        Own("wifi.*.power.transmit", Form::TEXT, "495mW",
            "Power that a station's radio draws while it transmits, in addition to the idle power "
            "of its host. Default: the power of an ESP32 at 3.3 V, which draws 180 mA while it "
            "transmits, minus its idle current of 30 mA (ESP32 Series Datasheet v5.3, tables 4-2 "
            "and 5-4).").AsCost("radio power during a transfer", ForEnergy),
        Own("wifi.*.power.listen", Form::TEXT, "231mW",
            "Power that a station's radio draws while it listens or receives, in addition to the "
            "idle power of its host. Default: the power of an ESP32 at 3.3 V, which draws 100 mA "
            "while it listens, minus its idle current of 30 mA.")
            .AsCost("radio power while awake", ForEnergy),
        Own("wifi.*.power.voltage", Form::TEXT, "",
            "Supply voltage of the stations' radios, such as 3.3V. With it, the other keys of "
            "wifi.*.power also take currents, in nA, uA, mA or A."),
    };
    // clang-format on
    section.tables = {WifiRow::Describe()};
    section.isAskedFor = [](const ScenarioValue& scenario) { return scenario.Find("wifi"); };
    section.canBeCut = true; // if no cell is enabled, which the partitioning checks
    section.related = {"wifi", "network.mtu"};
    return section;
}

const ResultTable&
WifiRow::Describe()
{
    using Row = WifiRow;
    // clang-format off
    static const auto table = DescribeTable("wifi", ResultTable::Join::APPEND,
        "One row for each sender in a Wi-Fi cell (the access point or a station), with totals of "
        "its transmissions during the whole run.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("cell", &Row::cell, "", "Name of the cell."),
        Column("kind", &Row::kind, "",
            "Kind of sender: access-point, station (a node of the scenario) or background (a "
            "station that only generates background traffic)."),
        Column("node", &Row::node, "",
            "Name of the station's node. Empty for the access point and for background stations."),
        Column("x_m", &Row::x, "m", "The x coordinate of the access point or station."),
        Column("y_m", &Row::y, "m", "The y coordinate of the access point or station."),
        Column("associated_s", &Row::associated, "s",
            "When the station associated. Empty for the access point, and for a station that "
            "never associated."),
        Column("time_s", &Row::time, "s", "End of the run."),
        Column("airtime_s", &Row::airtime, "s",
            "Time spent transmitting, including retries, acknowledgments and management frames."),
        Column("packets", &Row::packets, "",
            "Number of this sender's IP packets that arrived over the air."),
        Column("packet_bytes", &Row::bytes, "B",
            "Total size of this sender's IP packets that arrived over the air."),
        Column("retries", &Row::retries, "",
            "Number of retransmissions: how often this sender repeated an attempt to send a "
            "packet, because no ACK or CTS arrived."),
        Column("retry_drops", &Row::retryDrops, "",
            "Number of packets that were dropped at the retry limit."),
        Column("queue_drops", &Row::queueDrops, "",
            "Number of packets that were dropped because the queue was full, or because the MAC "
            "could not send them within 500 ms."),
        Column("cell_airtime_s", &Row::cellAirtime, "s",
            "Total time in which the access point or at least one station of the cell was "
            "transmitting. Only the access point's row has a value."),
        Column("cell_busy_s", &Row::cellBusy, "s",
            "Total time in which the access point or at least one station of the cell had a packet "
            "to send, including backoff and waiting for a free channel. Only the access point's "
            "row has a value."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
