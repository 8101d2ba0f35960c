/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WIFI_WORK_H
#define WIFI_WORK_H

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct CellSpec;
struct ScenarioWork;

/// [us] 100 time units, ns-3's default. @ingroup iot-ledger
inline constexpr uint64_t BEACON_INTERVAL = 102'400;

/**
 * @ingroup iot-ledger
 * @return the frames and beacons of a cell, and how often they reach a station.
 * @param point whose other sections have added their work
 * @param stations the names of the cell's nodes
 * @throws ScenarioError if its beacons alone are too many events
 */
ScenarioWork CountCellWork(const ScenarioPoint& point,
                           const CellSpec& cell,
                           const std::vector<std::string>& stations);

} // namespace iotledger
} // namespace ns3

#endif // WIFI_WORK_H
