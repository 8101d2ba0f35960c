/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHARGE_TABLE_H
#define CHARGE_TABLE_H

#include "ns3/cost-rows.h"
#include "ns3/crypto-profile.h"
#include "ns3/operation-cost.h"
#include "ns3/scenario-error.h"

#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * A processor can have instructions for one family of operations and not for another, so the costs
 * of one say nothing about those of another. Internal.
 *
 * @param text begins with the name of an operation
 * @return public-key, cipher, hash or socket
 */
std::string_view GetOperationFamily(std::string_view text);

/**
 * @brief What a run charged from its host profiles, and which of these costs are unknown. Internal.
 *
 * A cost is unknown if its row has the key `base`, which names the profile that the figures were
 * taken from. So is one whose `source` says that it was scaled from another family of
 * operations: public-key, cipher or hash.
 */
class ChargeTable
{
  public:
    /// Nodes that share rows of charges.csv.
    struct Nodes
    {
        std::string role;
        std::string host;
        std::string profile; //!< as the table names it
    };

    /// Reads a profile that CryptoProfile has accepted. Call it before the run, during which the
    /// file may change.
    void ReadProfile(const std::string& nameOrPath);

    /// @param nameOrPath as given to ReadProfile
    void Add(const Nodes& nodes, const std::string& nameOrPath, const ChargedOperations& charged);

    CsvTable MakeTable(uint64_t run) const; //!< @return the rows of charges.csv

    /// @return a warning for each host that was charged unknown costs.
    std::vector<Diagnostic> GetWarnings() const;

  private:
    /// By key size [bit], or else 0: where an unknown cost comes from; empty for any other cost.
    using Substitutes = std::map<uint32_t, std::string>;

    /// By name or path, then by operation.
    std::map<std::string, std::map<CryptoOperation, Substitutes>> m_profiles;

    std::map<std::string, CryptoProfile> m_costs; //!< by name or path

    /// What charges.csv says of a charged operation.
    struct Charge
    {
        std::string substitute; //!< its entry of Substitutes
        std::string origin;
    };

    /// By role, host and profile.
    std::map<std::tuple<std::string, std::string, std::string>,
             std::map<ChargedOperations::Entry, Charge>>
        m_charged;
};

} // namespace iotledger
} // namespace ns3

#endif // CHARGE_TABLE_H
