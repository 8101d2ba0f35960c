/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROGRAM_COSTS_H
#define PROGRAM_COSTS_H

#include "ns3/csv-table.h"
#include "ns3/device-node.h"
#include "ns3/host-placement.h"
#include "ns3/random-variable-stream.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief Prices and totals what the programs of one group compute on one kind of host.
 */
class ProgramCosts
{
  public:
    /// @param host must outlive this @param random gives the spread of the profile's costs
    ProgramCosts(std::string group,
                 const HostPlacement& host,
                 std::shared_ptr<const CryptoProfile> profile,
                 Ptr<UniformRandomVariable> random);

    /// Adds a computation to the totals.
    /// @return the time of @p operations plus @p time, on a core of speed 1
    /// @throws UnknownOperation, or std::invalid_argument for a data length without a unit
    Time Charge(const DeviceNode::Counts& operations, Time time);

    void AddRows(CsvTable& computations, uint64_t run) const;
    std::vector<std::string> ListOperations() const; //!< @return the names that were charged

  private:
    struct Total
    {
        uint64_t count{0};
        double seconds{0};
    };

    Time Draw(const OperationCost& cost, uint64_t count);

    std::string m_group;
    const HostPlacement& m_host;
    std::shared_ptr<const CryptoProfile> m_profile;
    Ptr<UniformRandomVariable> m_random;
    std::map<std::string, OperationCost> m_costs; //!< by name
    std::map<std::string, Total> m_totals;        //!< by name; empty for the programs' own times
};

/// @return a warning for each given cost that only device programs could have been charged, and
/// that none was. Internal. @param computed the names of their operations, by group
std::vector<Diagnostic> FindUnchargedCosts(
    const ScenarioPoint& point,
    const NetworkDescription& network,
    const std::map<std::string, std::set<std::string>>& computed);

} // namespace iotledger
} // namespace ns3

#endif // PROGRAM_COSTS_H
