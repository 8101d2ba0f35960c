/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MANGO_QUERY_H
#define MANGO_QUERY_H

#include "mango-selector.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The `sort` of a query, or the `fields` of an index. Internal.
struct MangoSort
{
    MangoSort() = default;
    explicit MangoSort(const CouchJson& list); //!< @throws std::invalid_argument

    std::vector<std::string> fields;
    bool isDescending{false};
};

/// @return the name of a design document without `_design/`. Internal.
std::string NameCouchDesign(const std::string& design);

/**
 * @ingroup iot-ledger
 * @brief A chaincode's rich query, as the peer and then CouchDB read it. Internal.
 *
 * The peer replaces `limit` with its own. It sends `skip` with every page.
 *
 * Source: Hyperledger Fabric v3.1.4, statecouchdb.go (applyAdditionalQueryOptions); Apache CouchDB,
 * src/mango/src/mango_opts.erl and mango_error.erl.
 * Left out: `update`, `stale` and the options for clusters are accepted and have no effect.
 */
struct MangoQuery
{
    /// @throws std::invalid_argument with the error of the peer or of CouchDB
    explicit MangoQuery(const std::string& text);

    MangoSelector selector;
    MangoSort sort;
    std::optional<std::vector<CouchPath>> fields; //!< none: all
    std::vector<std::string> useIndex;            //!< design document, then perhaps the name
    uint64_t skip{0};
    std::string bookmark;
    std::string shape; //!< selector and sort, with ? for each value: the same for similar queries
};

} // namespace iotledger
} // namespace ns3

#endif /* MANGO_QUERY_H */
