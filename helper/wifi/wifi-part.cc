/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/access-links.h"
#include "ns3/scenario-point.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/wait-recorder.h"
#include "ns3/wifi-rows.h"
#include "ns3/wifi-section.h"

#include <algorithm>
#include <cmath>
#include <deque>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr int64_t STREAMS_OF_A_CELL = 1 << 16; //!< a transceiver takes fewer than 20

/// @return [m] where the layout of a cell puts station @p number of @p count. On a disc, the
/// stations follow a sunflower's spiral, which gives each the same area.
Vector
Arrange(const CellSpec& cell, std::size_t number, std::size_t count)
{
    const double goldenAngle = M_PI * (3 - std::sqrt(5.0));
    const auto place = static_cast<double>(number);
    const auto all = static_cast<double>(count);
    const double angle = place * (cell.isRing ? 2 * M_PI / all : goldenAngle);
    const double distance = cell.radius * (cell.isRing ? 1 : std::sqrt((place + 0.5) / all));
    const auto round = [](double meters) { // so that every machine has the same digits
        return static_cast<double>(std::llround(meters * 1000)) / 1000;
    };
    return {round(cell.settings.position.x + distance * std::cos(angle)),
            round(cell.settings.position.y + distance * std::sin(angle)),
            0};
}

/// Makes stations of the nodes that the other parts have added, and writes wifi.csv.
class WifiPart : public SimulationPart
{
  public:
    explicit WifiPart(SharedNetwork& network)
        : m_network(network)
    {
    }

    void AddNodes() override
    {
        const auto& wifi = m_network.scenario.Get<WifiSettings>();
        std::vector<std::string> names;
        names.reserve(m_network.nodes.size());
        for (const auto& node : m_network.nodes)
        {
            names.push_back(node.name);
        }
        const auto members = wifi.Assign(names);
        for (std::size_t number = 0; number < wifi.cells.size(); ++number)
        {
            AddCell(wifi.cells[number], members[number]);
        }
    }

    void Install(int64_t stream) override
    {
        for (auto& cell : m_cells)
        {
            int64_t next = stream + cell.radios.AssignStreams(stream);
            for (const auto& member : cell.members)
            {
                if (member.node.empty())
                {
                    member.station->SetBackground(cell.spec.background, next++);
                }
            }
            stream += STREAMS_OF_A_CELL;
            m_network.load.WatchLoad("channel", cell.spec.name, cell.spec.name, [&cell] {
                return cell.radios.GetLoad();
            });
            const auto& name = cell.spec.name;
            const auto getTotals = [&cell] { return cell.radios.GetTotals(); };
            m_network.load.GetWaits().Watch("channel",
                                            name,
                                            name,
                                            "wifi." + name + ".rate",
                                            getTotals);
        }
    }

    void Write(const std::string& folder) const override
    {
        CsvTable table = MakeCsvTable(WifiRow::Describe());
        for (const auto& cell : m_cells)
        {
            WifiRow row = MakeRow(cell, cell.radios.GetAccessPoint(), cell.spec.settings.position);
            row.kind = "access-point";
            row.cellAirtime = cell.radios.GetAirtime();
            row.cellBusy = cell.radios.GetLoad().busy;
            AddRow(table, row);
            for (const auto& [node, position, station] : cell.members)
            {
                row = MakeRow(cell, station->GetTransceiver(), position);
                row.kind = node.empty() ? "background" : "station";
                row.node = node;
                row.associated =
                    TimeCell::IfReached(station->GetAssociation().value_or(Seconds(-1)));
                AddRow(table, row);
            }
        }
        table.Write(folder + "/wifi.csv");
    }

  private:
    struct Member
    {
        std::string node; //!< empty: a background station
        Vector position;  //!< [m]
        Ptr<WifiStation> station;
    };

    struct Cell
    {
        Cell(const CellSpec& said, const WifiCell* neighbor)
            : spec(said),
              radios(said.settings, neighbor)
        {
        }

        const CellSpec& spec;
        WifiCell radios;
        std::vector<Member> members;
    };

    /// @param nodes places in SharedNetwork::nodes
    void AddCell(const CellSpec& spec, const std::vector<std::size_t>& nodes)
    {
        const auto neighbor =
            std::find_if(m_cells.begin(), m_cells.end(), [&spec](const Cell& other) {
                return spec.channel && other.spec.channel == spec.channel;
            });
        auto& cell =
            m_cells.emplace_back(spec, neighbor == m_cells.end() ? nullptr : &neighbor->radios);
        const NodeIndex places(spec.places);
        const std::size_t count = nodes.size() + spec.backgroundStations;
        for (std::size_t number = 0; number < count; ++number)
        {
            const auto* own = number < nodes.size() ? &m_network.nodes[nodes[number]] : nullptr;
            const auto found = own ? places.Find(own->name) : std::vector<std::size_t>();
            const Vector position =
                found.empty() ? Arrange(spec, number, count) : spec.places[found.back()].position;
            const auto station = CreateObject<WifiStation>(cell.radios, position, spec.delay);
            cell.members.push_back({own ? own->name : "", position, station});
            if (own)
            {
                station->SetSleep(spec.sleep);
                own->node->AggregateObject(station);
                m_network.links->SetUse(own->node->GetId(),
                                        {station->GetRadio(), &spec.energy, true});
            }
        }
    }

    WifiRow MakeRow(const Cell& cell, const WifiTransceiver& sender, const Vector& position) const
    {
        const auto& counters = sender.GetCounters();
        WifiRow row;
        row.run = m_network.run;
        row.cell = cell.spec.name;
        row.x = position.x;
        row.y = position.y;
        row.time = Simulator::Now();
        row.airtime = counters.airtime;
        row.packets = counters.packets;
        row.bytes = counters.bytes;
        row.retries = counters.failures - std::min(counters.failures, counters.retryDrops);
        row.retryDrops = counters.retryDrops;
        row.queueDrops = counters.queueDrops;
        return row;
    }

    SharedNetwork& m_network;
    std::deque<Cell> m_cells; //!< callbacks point into it
};

const PartMaker WIFI_PART("wifi", [](Simulation& simulation) { simulation.Add<WifiPart>(); });

} // namespace
} // namespace iotledger
} // namespace ns3
