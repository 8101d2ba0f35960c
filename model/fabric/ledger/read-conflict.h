/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef READ_CONFLICT_H
#define READ_CONFLICT_H

#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The read that makes a transaction invalid: a key, or a range of keys, that another
 * transaction has changed since.
 *
 * It is the first such read. MvccValidator checks keys in the order of their bytes, then ranges.
 */
struct ReadConflict
{
    std::string key;                     //!< or the start of the range
    std::optional<std::string> rangeEnd; //!< none: a single key; empty: a range without an end
    bool isWithinBlock{false};           //!< the read was still good when its block began
    std::string transactionId{};
    std::string collection{}; //!< of a private key, of which `key` is then the SHA-256
};

} // namespace iotledger
} // namespace ns3

#endif /* READ_CONFLICT_H */
