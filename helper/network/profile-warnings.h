/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROFILE_WARNINGS_H
#define PROFILE_WARNINGS_H

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * Refuses a microcontroller as the host of a program that needs Linux.
 * @param roles of the servers that run the @p program
 * @param remedy how to describe a program that does run there
 * @throws ScenarioError
 * @ingroup iot-ledger
 */
void RefuseMicrocontrollers(ScenarioPoint& point,
                            const std::vector<std::string>& roles,
                            const std::string& program,
                            const std::string& remedy);

/**
 * Warns of each board (FindBoardSpeed) that runs a program with costs of the user's own, if they
 * were measured on another machine. A host whose speed is written gets no warning.
 *
 * @param roles of the nodes that run the program
 * @param costs in words, such as "the costs of mqtt.profile"
 * @param machine on which they were measured; the processor stands before the first comma
 * @ingroup iot-ledger
 */
void WarnOfCostsOnSlowHosts(ScenarioPoint& point,
                            const std::vector<std::string>& roles,
                            const std::string& costs,
                            const std::string& machine);

/// Warns of each board whose nodes of @p roles write to the default disk, which is a server's.
/// @ingroup iot-ledger
void WarnOfDisksOnSlowHosts(ScenarioPoint& point, const std::vector<std::string>& roles);

/// Warns if the host of @p node, which goes to deep sleep, has power figures but none for that.
/// @ingroup iot-ledger
void WarnOfUnknownSleepPower(ScenarioPoint& point, const std::string& node);

} // namespace iotledger
} // namespace ns3

#endif /* PROFILE_WARNINGS_H */
