/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_REQUEST_H
#define COUCH_REQUEST_H

#include <cstdint>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// What a peer asks of CouchDB at one time, with the counts that its cost depends on. Internal.
struct CouchRequest
{
    enum class Kind
    {
        READ,      //!< one key
        RANGE,     //!< a batch of a range
        QUERY,     //!< a batch of a rich query
        LOOKUP,    //!< the versions and revisions of keys
        UPDATE,    //!< a bulk update
        SAVEPOINT, //!< the number of the block
    };

    Kind kind{Kind::READ};
    uint64_t documents{0};     //!< returned, looked up or written
    uint64_t bytes{0};         //!< [B] of their values
    uint64_t examined{0};      //!< documents
    uint64_t examinedBytes{0}; //!< [B]

    // Of a query or an update.
    std::string name{};                 //!< the namespace
    std::optional<std::size_t> index{}; //!< number among those of the namespace; none: no index
    std::string shape{};                //!< MangoQuery::shape; empty: CouchDB refused the query

    /// Consecutive requests of one kind that have this are sent at the same time.
    bool isConcurrent{false};

    // Of a rich query, which takes a request for each batch.
    std::size_t firstBatch{0}; //!< number of that request among those of the simulation
    bool isLastBatch{true};
};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_REQUEST_H */
