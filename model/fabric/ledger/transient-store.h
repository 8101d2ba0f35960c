/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRANSIENT_STORE_H
#define TRANSIENT_STORE_H

#include "ns3/private-write-set.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The private write sets of endorsed transactions that a peer has not committed yet. They
 * are on its disk, so they outlast a crash. Internal.
 *
 * Endorsers that disagree leave several write sets for one transaction and collection.
 *
 * Source: Hyperledger Fabric v3.1.4, core/transientstore/store.go.
 */
class TransientStore
{
  public:
    /// @param height [block] of the endorser's ledger
    void Add(const std::string& txId, const PrivateWriteSet& set, uint64_t height);

    /// @return the encoded write sets, oldest first
    std::vector<std::string> Find(const std::string& txId,
                                  const std::string& chaincode,
                                  const std::string& collection) const;

    void Remove(const std::string& txId);

    /// Removes what was endorsed below @p height [block]: its transactions were never ordered.
    void RemoveBelow(uint64_t height);

    uint64_t GetBytes() const; //!< [B] of the write sets

  private:
    struct Entry
    {
        PrivateWriteSet set;
        uint64_t height;
    };

    std::multimap<std::string, Entry> m_entries; //!< by transaction id
    uint64_t m_bytes{0};
};

} // namespace iotledger
} // namespace ns3

#endif /* TRANSIENT_STORE_H */
