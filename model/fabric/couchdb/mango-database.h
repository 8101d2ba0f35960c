/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MANGO_DATABASE_H
#define MANGO_DATABASE_H

#include "couch-index.h"
#include "mango-query.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The documents of one namespace and their indexes. It plans and answers queries. Internal.
 *
 * An index is usable if the query requires all its fields, and its order is that of `sort`. Among
 * the usable ones, `use_index` decides; then the most leading fields with a range; then the fewest
 * fields; then the names. A partial index is used only if `use_index` names it. Without a usable
 * index, all documents are examined in the order of their keys.
 *
 * Source: Apache CouchDB 3.4.2, src/mango/src/mango_idx_view.erl, mango_idx_special.erl,
 * mango_cursor.erl and mango_cursor_view.erl. Left out: covering indexes. A bookmark has other
 * characters than CouchDB's.
 */
class MangoDatabase
{
  public:
    struct Match
    {
        std::string key;
        std::optional<std::string> projection; //!< the query's `fields`; none: the whole value
    };

    struct Answer
    {
        std::vector<Match> matches;
        std::string bookmark;             //!< "nil" before the first match
        std::optional<std::size_t> index; //!< number of the definition; none: no index was used
        uint64_t examined{0};             //!< documents
        uint64_t examinedBytes{0};        //!< [B]
    };

    explicit MangoDatabase(const std::vector<CouchIndex>& indexes);

    /// @param document an object, which is empty for a value that is no JSON @param bytes [B]
    void Put(const std::string& key, CouchJson document, uint64_t bytes);
    void Remove(const std::string& key);

    /// @param bookmark of the previous answer, or empty @throws std::invalid_argument
    Answer Find(const MangoQuery& query, const std::string& bookmark, uint64_t limit) const;

  private:
    struct Document
    {
        CouchJson fields; //!< with `_id`
        uint64_t bytes{0};
    };

    /// An entry of an index, or a place between entries.
    struct Row
    {
        std::vector<const CouchJson*> key; //!< the fields, then `_id`; of a place, the first ones
        const Document* document{nullptr};
        int side{0}; //!< -1: before the entries that begin with key; 1: after them
    };

    struct Order
    {
        bool operator()(const Row& a, const Row& b) const;

        std::size_t idColumn{0}; //!< is compared by its bytes
    };

    struct Index
    {
        std::optional<Row> MakeRow(const Document& document) const; //!< none: it is not indexed
        bool IsUsable(const MangoQuery& query) const;

        CouchIndex definition;
        std::vector<CouchPath> paths; //!< of the fields, then `_id`
        MangoSelector filter;
        std::set<Row, Order> rows;
    };

    const Index& Choose(const MangoQuery& query) const;

    template <typename Iterator>
    static void Scan(Iterator row,
                     Iterator end,
                     const MangoQuery& query,
                     uint64_t limit,
                     Answer& answer);

    std::unordered_map<std::string, Document> m_documents; //!< rows point into them
    std::vector<Index> m_indexes;                          //!< the last is that of the keys
};

} // namespace iotledger
} // namespace ns3

#endif /* MANGO_DATABASE_H */
