/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OPERATION_NAME_H
#define OPERATION_NAME_H

#include "ns3/operation-cost.h"
#include "ns3/scenario-error.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The parts of the name that a user gives an operation, as in `sha-256(1KB)`. @ingroup iot-ledger
struct OperationName
{
    explicit OperationName(const std::string& name);

    /// @return [bit] the size in the brackets, or else the operation's default. There is none if it
    /// cannot be read, nor for a bare number after a name of the user's own: its unit is unknown.
    std::optional<uint64_t> GetBits() const;

    std::string base;                           //!< without the brackets
    std::optional<std::string> size;            //!< the text in the brackets
    const CryptoOperationEntry* entry{nullptr}; //!< of the profiles; null: it is the user's own
};

/// @return the names of the profiles' operations that a user can name. @ingroup iot-ledger
std::vector<std::string> ListOperationNames();

/// @return the warning that a name needs if its data length has no unit. @ingroup iot-ledger
/// @param location, key where the name is written, if it is in a scenario
std::optional<Diagnostic> FindAssumedUnit(const std::string& name,
                                          const ScenarioLocation& location = {},
                                          const std::string& key = "");

/// A term of a sum such as `4Th + 2Tpm`. @ingroup iot-ledger
struct CountedOperation
{
    std::string name;
    uint64_t count;
};

/// Reads a sum of operations as papers write it: `4Th + 2Tpm`, `2 x sha256` or `Th * 4`.
/// @param known names, whose spelling a term takes if it differs only in case and punctuation
/// @return the terms; none if the text is no such sum, or only a name. @ingroup iot-ledger
std::vector<CountedOperation> ReadOperationSum(const std::string& text,
                                               const std::vector<std::string>& known);

/// @return the terms as a map, such as `{ Th: 4, Tpm: 2 }`. @ingroup iot-ledger
/// @param quote stands before and after each name
std::string WriteOperationCounts(const std::vector<CountedOperation>& terms,
                                 const std::string& quote = "");

} // namespace iotledger
} // namespace ns3

#endif // OPERATION_NAME_H
