/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-index.h"

#include "mango-query.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether Fabric's packager accepts @p fields (processIndexMap).
bool
IsPackaged(const CouchJson& fields)
{
    const auto isDirection = [](const CouchJson& value) {
        const auto text = value.is_string() ? value.get<std::string>() : "";
        return boost::iequals(text, "asc") || boost::iequals(text, "desc");
    };
    return fields.is_array() && std::all_of(fields.begin(), fields.end(), [&](const auto& field) {
               return !field.is_object() || std::all_of(field.begin(), field.end(), isDirection);
           });
}

void
ReadIndexMap(const CouchJson& map, CouchIndex& index)
{
    for (auto entry = map.begin(); map.is_object() && entry != map.end(); ++entry)
    {
        if (entry.key() != "fields" && entry.key() != "partial_filter_selector")
        {
            throw std::invalid_argument("fields or partial_filter_selector in index, not " +
                                        entry.key());
        }
        try
        {
            if (entry.key() == "fields")
            {
                index.fields = MangoSort(*entry).fields;
                continue;
            }
            static_cast<void>(MangoSelector(*entry));
            index.filter = entry->empty() ? "" : WriteCouchJson(*entry);
        }
        catch (const std::invalid_argument& error)
        {
            const std::string message = error.what();
            const std::string mark = "Reason:";
            const auto expected = Format("a value of {} that CouchDB accepts ({})",
                                         entry.key(),
                                         message.substr(message.find(mark) + mark.size()));
            if (entry.key() == "fields" && !IsPackaged(*entry))
            {
                throw std::invalid_argument(expected);
            }
            throw CouchIndex::Refusal(expected);
        }
    }
}

} // namespace

CouchIndex
CouchIndex::Parse(const std::string& json)
{
    const auto definition = ParseCouchDocument(json);
    if (!definition)
    {
        throw std::invalid_argument("a JSON object");
    }
    CouchIndex index;
    for (auto entry = definition->begin(); entry != definition->end(); ++entry)
    {
        const auto& key = entry.key();
        if (key == "index")
        {
            ReadIndexMap(*entry, index);
        }
        else if (key != "ddoc" && key != "name" && key != "type")
        {
            throw std::invalid_argument("index, ddoc, name or type, not " + key);
        }
        else if (!entry->is_string() || (key == "type" && entry->get<std::string>() != "json"))
        {
            throw std::invalid_argument(key == "type" ? "the type json" : "a string as " + key);
        }
        else if (key != "type")
        {
            (key == "name" ? index.name : index.design) = entry->get<std::string>();
        }
    }
    if (index.fields.empty())
    {
        throw std::invalid_argument("an index with at least one entry in fields");
    }
    index.design = NameCouchDesign(index.design);
    if (index.name.empty())
    {
        for (const auto& field : index.fields)
        {
            index.name += (index.name.empty() ? "" : "+") + field;
        }
    }
    return index;
}

const ComponentDefinition COUCH_INDEX_PARSER(PARSE_COUCH_INDEX, CouchIndex::Parse);

} // namespace iotledger
} // namespace ns3
