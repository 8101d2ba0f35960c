/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mango-database.h"

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <iterator>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string COUCH_ID = "_id";
const std::string NO_BOOKMARK = "nil";

std::string
Project(const CouchJson& document, const std::vector<CouchPath>& paths)
{
    auto result = CouchJson::object();
    for (const auto& path : paths)
    {
        const auto* value = path.empty() ? nullptr : FindCouchField(document, path);
        auto* target = &result;
        for (std::size_t i = 0; value && i < path.size(); i++)
        {
            if (!target->is_object())
            {
                *target = CouchJson::object();
            }
            target = &(*target)[path[i]];
        }
        if (value)
        {
            *target = *value;
        }
    }
    result.erase(COUCH_ID);
    return WriteCouchJson(result);
}

/// @return the key of the row that a bookmark follows
CouchJson
DecodeBookmark(const std::string& bookmark)
{
    try
    {
        const auto text = boost::algorithm::unhex(bookmark);
        if (auto key = IsTooDeep(text) ? CouchJson() : CouchJson::parse(text, nullptr, false);
            key.is_array())
        {
            return key;
        }
    }
    catch (const boost::algorithm::hex_decode_error&) // NOLINT(bugprone-empty-catch): refused below
    {
    }
    RefuseCouchRequest("invalid_bookmark",
                       "Invalid bookmark value: " + WriteCouchJson(CouchJson(bookmark)));
}

} // namespace

bool
MangoDatabase::Order::operator()(const Row& a, const Row& b) const
{
    for (std::size_t i = 0; i < a.key.size() && i < b.key.size(); i++)
    {
        if (const int order = CollateCouchJson(*a.key[i], *b.key[i], i == idColumn); order != 0)
        {
            return order < 0;
        }
    }
    return a.key.size() == b.key.size()  ? a.side < b.side
           : a.key.size() < b.key.size() ? a.side < 0
                                         : b.side > 0;
}

std::optional<MangoDatabase::Row>
MangoDatabase::Index::MakeRow(const Document& document) const
{
    Row row{{}, &document, 0};
    for (const auto& path : paths)
    {
        row.key.push_back(FindCouchField(document.fields, path));
        if (!row.key.back())
        {
            return std::nullopt;
        }
    }
    return filter.Matches(document.fields) ? std::make_optional(std::move(row)) : std::nullopt;
}

bool
MangoDatabase::Index::IsUsable(const MangoQuery& query) const
{
    const auto& columns = definition.fields;
    const auto& sort = query.sort.fields;
    const auto isThere = [&](const std::string& field) {
        return field == COUCH_ID || std::ranges::contains(sort, field) ||
               query.selector.Requires(field);
    };
    auto column = columns.begin();
    while (!sort.empty() && column != columns.end() && *column != sort.front() &&
           query.selector.IsConstant(*column))
    {
        ++column;
    }
    return std::all_of(columns.begin(), columns.end(), isThere) &&
           std::mismatch(sort.begin(), sort.end(), column, columns.end()).first == sort.end();
}

MangoDatabase::MangoDatabase(const std::vector<CouchIndex>& indexes)
    : m_indexes(indexes.size() + 1)
{
    for (std::size_t i = 0; i < m_indexes.size(); i++)
    {
        auto& index = m_indexes[i];
        index.definition = i < indexes.size() ? indexes[i] : CouchIndex();
        for (const auto& field : index.definition.fields)
        {
            index.paths.push_back(SplitCouchField(field));
        }
        index.rows = std::set<Row, Order>(Order{index.paths.size()});
        index.paths.push_back({COUCH_ID});
        if (!index.definition.filter.empty())
        {
            index.filter = MangoSelector(CouchJson::parse(index.definition.filter));
        }
    }
    m_indexes.back().definition.fields = {COUCH_ID};
}

void
MangoDatabase::Put(const std::string& key, CouchJson document, uint64_t bytes)
{
    Remove(key);
    auto& stored = m_documents[key];
    stored.fields = std::move(document);
    stored.fields[COUCH_ID] = key;
    stored.bytes = bytes;
    for (auto& index : m_indexes)
    {
        if (auto row = index.MakeRow(stored))
        {
            index.rows.insert(std::move(*row));
        }
    }
}

void
MangoDatabase::Remove(const std::string& key)
{
    const auto found = m_documents.find(key);
    if (found == m_documents.end())
    {
        return;
    }
    for (auto& index : m_indexes)
    {
        if (const auto row = index.MakeRow(found->second))
        {
            index.rows.erase(*row);
        }
    }
    m_documents.erase(found);
}

const MangoDatabase::Index&
MangoDatabase::Choose(const MangoQuery& query) const
{
    const auto ranges = query.selector.GetRanges();
    const auto isNamed = [&names = query.useIndex](const CouchIndex& index) {
        return !names.empty() && names.front() == index.design &&
               (names.size() == 1 || names.back() == index.name);
    };
    const auto rank = [&](const CouchIndex& index) {
        const auto unbounded =
            std::find_if(index.fields.begin(), index.fields.end(), [&ranges](const auto& field) {
                return ranges.count(field) == 0;
            });
        return std::make_tuple(!isNamed(index),
                               index.fields.begin() - unbounded,
                               index.fields.size(),
                               index.design,
                               index.name);
    };
    const Index* best = nullptr;
    for (auto index = m_indexes.begin(); index + 1 != m_indexes.end(); ++index)
    {
        const auto& own = index->definition;
        if ((own.filter.empty() || isNamed(own)) && index->IsUsable(query) &&
            (!best || rank(own) < rank(best->definition)))
        {
            best = &*index;
        }
    }
    if (!best && !query.sort.fields.empty() &&
        (ranges.count(COUCH_ID) == 0 || query.sort.fields != std::vector{COUCH_ID}))
    {
        RefuseCouchRequest("no_usable_index",
                           "No index exists for this sort, try indexing by the sort fields.");
    }
    return best ? *best : m_indexes.back();
}

template <typename Iterator>
void
MangoDatabase::Scan(Iterator row,
                    Iterator end,
                    const MangoQuery& query,
                    uint64_t limit,
                    Answer& answer)
{
    const Row* last = nullptr;
    // CouchDB starts at the bookmark's row and skips one match, even if that row is gone.
    // Source: Apache CouchDB 3.3.1, src/mango/src/mango_json_bookmark.erl, update_args.
    bool skipsMark = answer.bookmark != NO_BOOKMARK;
    for (uint64_t skipped = 0; row != end; ++row)
    {
        const auto& document = *row->document;
        answer.examined++;
        answer.examinedBytes += document.bytes;
        if (!query.selector.Matches(document.fields) || std::exchange(skipsMark, false))
        {
            continue;
        }
        if (answer.matches.size() == limit) // CouchDB stops only at the match after the last
        {
            break;
        }
        last = &*row;
        if (skipped++ >= query.skip)
        {
            answer.matches.push_back({row->key.back()->template get<std::string>(), std::nullopt});
            if (query.fields)
            {
                answer.matches.back().projection = Project(document.fields, *query.fields);
            }
        }
    }
    if (last)
    {
        auto key = CouchJson::array();
        for (const auto* value : last->key)
        {
            key.push_back(*value);
        }
        answer.bookmark = boost::algorithm::hex_lower(WriteCouchJson(key));
    }
}

MangoDatabase::Answer
MangoDatabase::Find(const MangoQuery& query, const std::string& bookmark, uint64_t limit) const
{
    const auto& index = Choose(query);
    Answer answer;
    answer.bookmark = bookmark.empty() ? NO_BOOKMARK : bookmark;
    if (&index != &m_indexes.back())
    {
        answer.index = &index - m_indexes.data();
    }
    const auto ranges = query.selector.GetRanges();
    Row first{{}, nullptr, -1};
    Row last{{}, nullptr, 1};
    const auto& columns = index.definition.fields;
    for (std::size_t i = 0; i < columns.size() && ranges.count(columns[i]) > 0; i++)
    {
        const auto& range = ranges.at(columns[i]);
        if (range.low && first.key.size() == i)
        {
            first.key.push_back(range.low);
        }
        if (range.high && last.key.size() == i)
        {
            last.key.push_back(range.high);
        }
    }
    const auto isBefore = index.rows.key_comp();
    const bool descends = query.sort.isDescending;
    const auto marked = answer.bookmark == NO_BOOKMARK ? CouchJson() : DecodeBookmark(bookmark);
    if (!marked.empty())
    {
        Row place{{}, nullptr, descends ? 1 : -1};
        for (const auto& value : marked)
        {
            place.key.push_back(&value);
        }
        (descends ? last : first) = std::move(place);
    }
    if (!isBefore(first, last))
    {
        return answer;
    }
    const auto begin = index.rows.lower_bound(first);
    const auto end = index.rows.lower_bound(last);
    if (descends)
    {
        Scan(std::make_reverse_iterator(end),
             std::make_reverse_iterator(begin),
             query,
             limit,
             answer);
    }
    else
    {
        Scan(begin, end, query, limit, answer);
    }
    return answer;
}

} // namespace iotledger
} // namespace ns3
