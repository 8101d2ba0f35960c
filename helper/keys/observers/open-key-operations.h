/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OPEN_KEY_OPERATIONS_H
#define OPEN_KEY_OPERATIONS_H

#include "ns3/key-operation.h"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The open operations of one kind, each with the row that it will have in operations.csv.
 * @tparam Key identifies an operation, as messages do
 * @tparam Operation what is known of one, with a member `KeyOperation row`
 */
template <typename Key, typename Operation>
class OpenKeyOperations
{
  public:
    /// @return the new operation @p key; one that was open under this key is forgotten.
    Operation& Open(const Key& key, KeyOperation row)
    {
        Operation& operation = m_operations[key];
        operation = {};
        operation.row = std::move(row);
        return operation;
    }

    /// @return null if no such operation is open.
    Operation* Find(const Key& key)
    {
        const auto found = m_operations.find(key);
        return found == m_operations.end() ? nullptr : &found->second;
    }

    /// @return [B] of the messages of operation @p key; null if it is not open.
    uint64_t* FindBytes(const Key& key)
    {
        Operation* operation = Find(key);
        return operation ? &operation->row.bytes : nullptr;
    }

    /// Closes operation @p key, which must be open. Who is told of its end may open the next one.
    Operation Close(const Key& key)
    {
        return std::move(m_operations.extract(key).mapped());
    }

    /// Closes all that devices up to number @p last have begun.
    /// @return their rows, which are not written yet.
    std::vector<KeyOperation> CloseAll(uint32_t last = UINT32_MAX)
    {
        std::vector<KeyOperation> rows;
        for (auto open = m_operations.begin(); open != m_operations.end();)
        {
            if (open->second.row.source > last)
            {
                ++open;
                continue;
            }
            rows.push_back(std::move(open->second.row));
            open = m_operations.erase(open);
        }
        return rows;
    }

    /// Appends the rows of all to @p rows, and leaves them open.
    void AppendTo(std::vector<KeyOperation>& rows) const
    {
        for (const auto& [key, operation] : m_operations)
        {
            rows.push_back(operation.row);
        }
    }

  private:
    std::map<Key, Operation> m_operations;
};

} // namespace iotledger
} // namespace ns3

#endif /* OPEN_KEY_OPERATIONS_H */
