/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STORED_SWEEP_CHECK_H
#define STORED_SWEEP_CHECK_H

#include "ns3/scenario-value.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Warns of a stored sweep whose points may not be those that ran.
 *
 * Releases up to 1.1.0 stored a sweep with all defaults, also those that depend on a swept key.
 * Such a value is suspect if it is the default without the sweep, but not at some point. The user
 * may have written it all the same, which the points' own files show if they are next to the
 * sweep's.
 *
 * @param written a scenario as it was read, before any override; it need not be valid
 * @return nothing for a scenario that no result has stored
 */
std::optional<Diagnostic> CheckStoredSweep(const ScenarioValue& written);

} // namespace iotledger
} // namespace ns3

#endif // STORED_SWEEP_CHECK_H
