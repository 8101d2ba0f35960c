/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_INDEX_H
#define COUCH_INDEX_H

#include "ns3/library-component.h"

#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An index of a chaincode, as a file in its META-INF/statedb/couchdb defines it. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, internal/ccmetadata/validators.go.
 */
struct CouchIndex
{
    /// Of a definition that Fabric packages, but CouchDB refuses. A peer only logs the refusal.
    struct Refusal : std::invalid_argument
    {
        using std::invalid_argument::invalid_argument;
    };

    /// @param json such as `{"index": {"fields": ["owner"]}, "ddoc": "d", "name": "n"}`
    /// @throws std::invalid_argument or Refusal, with what was expected
    static CouchIndex Parse(const std::string& json);

    std::vector<std::string> fields;
    std::string filter; //!< partial_filter_selector in JSON; empty: none
    std::string design; //!< ddoc, without `_design/`; may be empty
    std::string name;   //!< if the definition has none, the fields
};

/// Calls CouchIndex::Parse.
inline constexpr ComponentFunction<CouchIndex(const std::string&)> PARSE_COUCH_INDEX{
    "ledger-extras",
    "PARSE_COUCH_INDEX"};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_INDEX_H */
