/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mango-query.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the first value in @p text. The errors begin as those of Go's decoder do.
CouchJson
DecodeQuery(const std::string& text)
{
    if (IsTooDeep(text))
    {
        throw std::invalid_argument("exceeded max depth");
    }
    CouchJson query;
    try
    {
        std::istringstream(text) >> query;
    }
    catch (const CouchJson::parse_error& error)
    {
        if (error.byte > text.size())
        {
            const bool isBlank = text.find_first_not_of(" \t\r\n") == std::string::npos;
            throw std::invalid_argument(isBlank ? "EOF" : "unexpected EOF");
        }
        const char letter = text[std::max<std::size_t>(error.byte, 1) - 1];
        throw std::invalid_argument(
            Format("invalid character {}at byte {}",
                   letter >= ' ' && letter <= '~' ? std::string{'\'', letter, '\'', ' '} : "",
                   error.byte));
    }
    catch (const CouchJson::out_of_range&) // a number beyond a double
    {
        RefuseCouchRequest("bad_request", "invalid UTF-8 JSON");
    }
    if (!query.is_object())
    {
        throw std::invalid_argument(std::string("json: cannot unmarshal ") +
                                    (query.is_boolean() ? "bool" : query.type_name()) +
                                    " into Go value of type map[string]interface {}");
    }
    return query;
}

std::string
WriteShape(const CouchJson& selector)
{
    if (!selector.is_object())
    {
        return "?";
    }
    std::string text;
    for (auto entry = selector.begin(); entry != selector.end(); ++entry)
    {
        std::string inner = WriteShape(*entry);
        if (entry->is_array() &&
            std::ranges::contains(std::array{"$and", "$or", "$nor"}, entry.key()))
        {
            inner = "[";
            for (const auto& operand : *entry)
            {
                inner += (inner.size() > 1 ? ", " : "") + WriteShape(operand);
            }
            inner += "]";
        }
        text += Format("{}{}: {}",
                       text.empty() ? "" : ", ",
                       WriteCouchJson(CouchJson(entry.key())),
                       inner);
    }
    return "{" + text + "}";
}

std::vector<CouchPath>
ReadProjection(const CouchJson& list)
{
    if (!list.is_array())
    {
        throw std::invalid_argument("fields definition must be an array");
    }
    std::vector<CouchPath> paths;
    for (const auto& field : list)
    {
        if (!field.is_string())
        {
            RefuseCouchRequest("invalid_field",
                               "Invalid JSON for field spec: " + WriteCouchJson(field));
        }
        paths.push_back(SplitCouchField(field.get<std::string>()));
    }
    return paths;
}

std::vector<std::string>
ReadUseIndex(const CouchJson& value)
{
    std::vector<std::string> names;
    if (value.is_string())
    {
        const auto name = NameCouchDesign(value.get<std::string>());
        const auto slash = name.find('/');
        names.push_back(name.substr(0, slash));
        if (slash != std::string::npos)
        {
            names.push_back(name.substr(slash + 1));
        }
        return names;
    }
    const auto isText = [](const CouchJson& name) { return name.is_string(); };
    if (!value.is_null() &&
        (!value.is_array() || value.size() > 2 || !std::all_of(value.begin(), value.end(), isText)))
    {
        RefuseCouchRequest("invalid_index_name", "Invalid index name: " + WriteCouchJson(value));
    }
    for (const auto& name : value)
    {
        names.push_back(NameCouchDesign(name.get<std::string>()));
    }
    return names;
}

} // namespace

MangoSort::MangoSort(const CouchJson& list)
{
    if (!list.is_array())
    {
        RefuseCouchRequest("invalid_sort_json",
                           "Sort must be an array of sort specs, not: " + WriteCouchJson(list));
    }
    for (const auto& entry : list)
    {
        const bool isPair = entry.is_object() && entry.size() == 1;
        const auto field = isPair              ? entry.begin().key()
                           : entry.is_string() ? entry.get<std::string>()
                                               : "";
        if (field.empty())
        {
            RefuseCouchRequest("invalid_sort_field",
                               "Invalid sort field: " + WriteCouchJson(entry));
        }
        const auto direction = isPair ? WriteCouchJson(*entry.begin()) : "\"asc\"";
        const bool descends = direction == "\"desc\"";
        if (!descends && direction != "\"asc\"")
        {
            RefuseCouchRequest("invalid_sort_dir", "Invalid sort direction: " + direction);
        }
        if (!fields.empty() && descends != isDescending)
        {
            RefuseCouchRequest("unsupported_mixed_sort",
                               "Sorts currently only support a single direction for all fields.");
        }
        isDescending = descends;
        fields.push_back(field);
    }
}

std::string
NameCouchDesign(const std::string& design)
{
    const std::string prefix = "_design/";
    return design.starts_with(prefix) ? design.substr(prefix.size()) : design;
}

MangoQuery::MangoQuery(const std::string& text)
{
    const auto query = DecodeQuery(text);
    if (query.contains("fields"))
    {
        fields = ReadProjection(query["fields"]);
    }
    if (!query.contains("selector"))
    {
        RefuseCouchRequest("missing_required_key", "Missing required key: selector");
    }
    selector = MangoSelector(query["selector"]);
    shape = WriteShape(query["selector"]);
    for (auto entry = query.begin(); entry != query.end(); ++entry)
    {
        const auto& key = entry.key();
        if (key == "sort")
        {
            sort = MangoSort(*entry);
            shape += " sort " + WriteCouchJson(*entry);
        }
        else if (key == "use_index")
        {
            useIndex = ReadUseIndex(*entry);
        }
        else if (key == "skip")
        {
            if (!entry->is_number_unsigned())
            {
                RefuseCouchRequest("invalid_non_neg_integer",
                                   WriteCouchJson(*entry) +
                                       " is not an integer greater than or equal to zero");
            }
            skip = entry->get<uint64_t>();
        }
        else if (key == "bookmark")
        {
            bookmark = entry->is_string() ? entry->get<std::string>()
                       : entry->is_null() ? ""
                                          : WriteCouchJson(*entry);
        }
        else if (!std::ranges::contains(std::array{"selector",
                                                   "fields",
                                                   "limit",
                                                   "r",
                                                   "conflicts",
                                                   "update",
                                                   "stable",
                                                   "stale",
                                                   "execution_stats",
                                                   "partition"},
                                        key))
        {
            RefuseCouchRequest("invalid_key", "Invalid key " + key + " for this request.");
        }
    }
}

} // namespace iotledger
} // namespace ns3
