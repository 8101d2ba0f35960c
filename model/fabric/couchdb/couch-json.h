/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_JSON_H
#define COUCH_JSON_H

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * JSON as a peer stores it in CouchDB, and as CouchDB orders it. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/ledger/kvledger/txmgmt/statedb/statecouchdb/
 * couchdoc_conv.go; Apache CouchDB, src/mango.
 */

using CouchJson = nlohmann::json;
using CouchPath = std::vector<std::string>; //!< of a field within a document

/// Deeper JSON is not read, so that recursion over a value is bounded. Go allows 10,000 levels.
inline constexpr std::size_t DEEPEST_COUCH_JSON = 200;

/// U+FFFF, which the Unicode collation puts after all other characters.
inline constexpr std::string_view LAST_COUCH_CHARACTER = "\xef\xbf\xbf";

bool IsTooDeep(std::string_view json);

/**
 * @return the document that a peer makes of @p value, in which every number has passed through a
 * double; none if the value is no JSON object, and is stored as an attachment
 *
 * Left out: Go also takes an object with ill-formed UTF-8, which it repairs.
 */
std::optional<CouchJson> ParseCouchDocument(std::string_view value);

/// @return @p value as Go writes it: without spaces, with sorted keys and the shortest numbers
std::string WriteCouchJson(const CouchJson& value);

/**
 * @return [B] the size of @p value as CouchDB counts it for `max_document_size`: as JSON without
 * spaces and escapes (couch_ejson_size.erl)
 *
 * Left out: CouchDB counts only 3 to 7 B for a number with a fraction.
 */
std::size_t MeasureCouchJson(const CouchJson& value);

/**
 * Compares as CouchDB's views do: null, false, true, numbers, strings, arrays, objects. Strings
 * follow the Unicode collation, in which "a" < "A" < "aa" < "b" and punctuation precedes digits.
 *
 * Left out: the collation beyond ASCII and the accented letters of Latin-1. Other characters follow
 * "z" in the order of their code points.
 *
 * @param isRaw compares two strings by their bytes, as CouchDB does with `_id`
 * @return a number below, equal to or above zero
 */
int CollateCouchJson(const CouchJson& a, const CouchJson& b, bool isRaw = false);

/// @return the parts of a field's name between its dots. A backslash escapes a dot.
CouchPath SplitCouchField(const std::string& field);

/// @return the field at @p path, in which a number selects an element of an array; null if there is
/// none
/// @param isMissing is set if an object on the path lacks the next name
const CouchJson* FindCouchField(const CouchJson& document,
                                const CouchPath& path,
                                bool* isMissing = nullptr);

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_JSON_H */
