/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STORED_FILES_H
#define STORED_FILES_H

#include "ns3/scenario-value.h"

#include <cstddef>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Reads the files that a result has around its scenario.yaml. Damaged files count as missing.
 */

/// The file that says that a run or a sweep has finished.
struct ResultRecord
{
    std::string json;
    bool isManifest; //!< whether it is a manifest.json; if not, it is an iot-ledger-run.json
};

/// @return a record of the result whose scenario @p file is, for the sweep or for a point; nothing
/// for any other file.
std::optional<ResultRecord> FindResultRecord(const std::string& file);

/// @return the file of a point of the sweep in @p sweepFile, as it is written.
/// @param point counted from 0
std::optional<ScenarioValue> ReadPointFile(const std::string& sweepFile, std::size_t point);

/// @return a warning if the sweep of a result cannot have the points that ran: their own files
/// differ from each other in a key in which its points do not.
/// @param written as it was read, before any override; it need not be valid
std::optional<Diagnostic> CheckStoredSweep(const ScenarioValue& written);

} // namespace iotledger
} // namespace ns3

#endif // STORED_FILES_H
