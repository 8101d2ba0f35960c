/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROGRAM_OPERATIONS_H
#define PROGRAM_OPERATIONS_H

#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct NodeDescription;
struct RoleUse;

/// The operations whose costs some nodes may be charged. Internal.
struct ProgramOperations
{
    std::set<std::string> named;       //!< as OperationCost reads them, such as rsa-keygen(2048)
    std::set<std::string> ofAnyLength; //!< hashes and ciphers, of data that only a run knows
};

/**
 * Lists what the programs of some nodes compute: their steps, sockets, TLS, key verification and
 * the ledger. A run may need fewer of these, as when no client reconnects, but never others,
 * except in a device program. Internal.
 */
ProgramOperations ListProgramOperations(const ScenarioPoint& point,
                                        const NodeDescription& nodes,
                                        const RoleUse& use);

} // namespace iotledger
} // namespace ns3

#endif /* PROGRAM_OPERATIONS_H */
