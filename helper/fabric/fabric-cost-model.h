/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_COST_MODEL_H
#define FABRIC_COST_MODEL_H

#include "ns3/fabric-cost-factors.h"
#include "ns3/fabric-cost-profile.h"
#include "ns3/fabric-network.h"
#include "ns3/pointer.h"

#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Gives the programs and machines of a FabricNetwork the costs of a profile. LedgerPart and
 * FabricHelper both use it. Internal.
 */
class FabricCostModel
{
  public:
    /// @param profile a name, a file, or none for the attributes' defaults
    /// @param factors multiply the profile's
    /// @param nodeSdk the profile's section for the SDK of Node.js that the clients use; empty:
    /// they are written in Go. If the profile has it, a client has these costs and one thread.
    /// @throws std::invalid_argument if the profile cannot be read
    FabricCostModel(const std::string& profile,
                    const FabricCostFactors& factors,
                    const std::string& nodeSdk = "");

    const FabricCostProfile* GetProfile() const; //!< @return null: there is none
    const FabricCostFactors& GetFactors() const; //!< @return the profile's times the given ones

    void Configure(FabricNetwork& fabric) const; //!< sets the costs in its factories
    void Configure(const std::string& role, Process& process) const;
    void Configure(Host& host, Disk& disk) const; //!< before their placement has the last word

    /// Scales a sync's latency, and the kernel's CPU time for it, which belongs to a peer's commit
    /// or else to ordering. Call it once the nodes are placed.
    void ScaleDisks(const FabricNetwork& fabric) const;

  private:
    PointerValue MakeCosts(const std::string& section, Ptr<Object> costs) const;

    std::optional<FabricCostProfile> m_profile;
    std::optional<std::string> m_nodeSdk; //!< the section, if the profile has it
    Ptr<FabricCostFactors> m_factors;
    double m_diskFactor{1}; //!< the profile's, which a host's own disk overrides
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_COST_MODEL_H */
