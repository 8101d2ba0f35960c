/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_COST_FACTORS_H
#define FABRIC_COST_FACTORS_H

#include "ns3/object.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Factors by which groups of a Fabric network's costs are multiplied. Internal.
 *
 * A cost profile has one set, which `iot-ledger calibrate --fabric` fits, and a scenario has
 * another. Each factor but the disk's also applies to the signatures of its group, though not to
 * TLS. Without TLS, a factor of 2 for all groups of a peer equals cores of half the speed.
 */
struct FabricCostFactors : public Object
{
    static TypeId GetTypeId();

    /// Multiplies a profile's factors by a scenario's, whose commit also applies to CouchDB.
    void MultiplyBy(const FabricCostFactors& other);

    /// @return the factor of all work of a process. @param role peer, chaincode, orderer, client or
    /// couchdb
    double GetOfProcess(const std::string& role) const;

    double validation{1};
    double commit{1};
    double disk{1};
    double endorsement{1};
    double chaincode{1};
    double ordering{1};
    double client{1};
    /// Only a profile has it: a commit factor that was fitted with LevelDB says nothing of CouchDB.
    double couchDb{1};
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_COST_FACTORS_H */
