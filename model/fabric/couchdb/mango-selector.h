/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MANGO_SELECTOR_H
#define MANGO_SELECTOR_H

#include "couch-json.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Throws a std::invalid_argument with what a peer says when CouchDB refuses a request. Internal.
[[noreturn]] void RefuseCouchRequest(const std::string& error, const std::string& reason);

/**
 * @ingroup iot-ledger
 * @brief The selector of a CouchDB query, such as `{"size": {"$gt": 5}}`. Internal.
 *
 * As in CouchDB, negations are moved down to the conditions on fields. So a document that lacks a
 * field matches no condition on it but `"$exists": false`, not even under `$not`. That does not
 * apply within `$elemMatch`, `$allMatch` and `$keyMapMatch`. An empty `$and` or `$or` is ignored,
 * unless it is the whole selector, which then matches nothing.
 *
 * Source: Apache CouchDB 3.4.2, src/mango/src/mango_selector.erl, mango_idx_view.erl and
 * mango_cursor.erl (maybe_noop_range).
 * Left out: `$text`, which needs a search server. An error quotes a wrong argument in JSON, and
 * CouchDB in Erlang. mango-pattern.h has the limits of `$regex`.
 */
class MangoSelector
{
  public:
    /// The values of a field that can match, bounds included. They point into the selector.
    struct Range
    {
        const CouchJson* low{nullptr}; //!< null: none
        const CouchJson* high{nullptr};
    };

    MangoSelector() = default; //!< matches everything

    /// @throws std::invalid_argument as RefuseCouchRequest does
    explicit MangoSelector(const CouchJson& selector);

    bool Matches(const CouchJson& document) const;

    /// @return whether every document that matches has @p field
    bool Requires(const std::string& field) const;

    /// @return whether @p field must equal one value
    bool IsConstant(const std::string& field) const;

    /// @return the fields with a comparison, a `$beginsWith` or an `$exists`, other than those
    /// under an `$or`. An `$exists` sets no bounds, but counts in the choice of an index.
    std::map<std::string, Range> GetRanges() const;

  private:
    enum class Operator
    {
        AND,
        OR,
        LT,
        LTE,
        EQ,
        GTE,
        GT,
        IN,
        EXISTS,
        TYPE,
        MOD,
        ALL,
        SIZE,
        REGEX,
        PREFIX,
        ELEMENT,
        EVERY_ELEMENT,
        KEY,
    };

    /// What surrounds a part of a selector.
    struct Place
    {
        std::string field;
        bool isNegated;
        bool isInElement;
    };

    static MangoSelector Parse(const CouchJson& selector, const Place& place);
    static MangoSelector ParseEntry(const std::string& name,
                                    const CouchJson& argument,
                                    Place place);
    static MangoSelector ParseCondition(const std::string& name, const CouchJson& argument);

    bool Holds(const CouchJson& value) const; //!< of the field, without the negation
    bool HasField() const;                    //!< whether each condition names one
    void AddRanges(std::map<std::string, Range>& ranges) const;
    std::optional<Range> GetOwnRange() const; //!< none: no index can serve this condition

    Operator m_operator{Operator::AND};
    bool m_isNegated{false}; //!< never with OR, EXISTS, or a comparison other than EQ
    std::string m_field;     //!< empty: the value itself
    CouchPath m_path;
    CouchJson m_argument;
    CouchJson m_prefixEnd; //!< of PREFIX: the last text of its range
    std::vector<MangoSelector> m_operands;
    std::function<bool(const std::string&)> m_pattern;
};

} // namespace iotledger
} // namespace ns3

#endif /* MANGO_SELECTOR_H */
