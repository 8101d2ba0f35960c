/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-indexes.h"

#include "ns3/chaincode-source.h"
#include "ns3/chaincode-spec.h"
#include "ns3/go-json.h"
#include "ns3/input-file.h"
#include "ns3/name-list.h"
#include "ns3/private-write-set.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-pattern.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string NO_INDEXES = "none";

/// @param isSelector whether a scalar that looks like a number, a Boolean or null is one. YAML's
/// quotes are lost by now.
std::string
WriteIndexJson(const ScenarioValue& value, bool isSelector = false)
{
    static const TextPattern literal("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
    if (value.IsScalar())
    {
        constexpr std::size_t LONGEST_NUMBER = 40;
        const bool isLiteral =
            isSelector && value.text.size() <= LONGEST_NUMBER && literal.Matches(value.text);
        return isLiteral ? value.text : ToGoJson(value.text);
    }
    if (value.kind == ScenarioValue::Kind::NOTHING)
    {
        return "null";
    }
    std::string text;
    for (const auto& item : value.items)
    {
        text += (text.empty() ? "" : ",") + WriteIndexJson(item, isSelector);
    }
    for (const auto& [key, location, inner] : value.entries)
    {
        const bool isFilter = key == "partial_filter_selector";
        text += (text.empty() ? "" : ",") + ToGoJson(key) + ":" +
                (isFilter && inner.IsScalar() ? inner.text
                                              : WriteIndexJson(inner, isSelector || isFilter));
    }
    return value.IsMap() ? "{" + text + "}" : "[" + text + "]";
}

/// Collects the indexes of one chaincode.
struct IndexReader
{
    /// @param got what an error quotes
    void Add(const std::string& collection,
             const std::string& json,
             const ScenarioLocation& location,
             const std::string& got) const
    {
        CouchIndex index;
        try
        {
            index = CouchIndex::Parse(json);
        }
        catch (const std::invalid_argument& error)
        {
            throw ScenarioError(location, spec.GetKey("indexes"), error.what(), got);
        }
        auto& own =
            indexes[collection.empty() ? spec.name : GetPrivateNamespace(spec.name, collection)];
        const auto same = std::find_if(own.begin(), own.end(), [&index](const CouchIndex& other) {
            return other.design == index.design && other.name == index.name;
        });
        (same == own.end() ? own.emplace_back() : *same) = std::move(index);
    }

    /// @param entry a field, a list of fields, or a definition
    void ReadEntry(const ScenarioValue& entry) const
    {
        ScenarioValue definition = entry;
        if (entry.kind != ScenarioValue::Kind::MAP)
        {
            definition = {};
            definition.Put("fields", entry);
        }
        if (!definition.Find("index")) // its keys may stand beside name and ddoc
        {
            for (const std::string key : {"fields", "partial_filter_selector"})
            {
                if (const auto* value = definition.Find(key))
                {
                    const bool isOne = key == "fields" && value->IsScalar();
                    definition.PutPath("index." + key,
                                       isOne ? ScenarioValue::MakeList({*value}) : *value);
                    definition.Erase(key);
                }
            }
        }
        const auto collection = GetField(definition, "collection");
        if (definition.Find("collection") && collection.text.empty())
        {
            RefuseValue(collection, spec.GetKey("indexes"), "the name of a collection");
        }
        definition.Erase("collection");
        Add(collection.text, WriteIndexJson(definition), entry.location, WriteYamlLine(entry));
    }

    /// @return the paths in a folder, in the order of their names; none if there is no such folder
    static std::set<std::filesystem::path> List(const std::filesystem::path& folder)
    {
        std::error_code ignored;
        return {std::filesystem::directory_iterator(folder, ignored),
                std::filesystem::directory_iterator()};
    }

    void ReadFolder(const std::filesystem::path& folder, const std::string& collection) const
    {
        for (const auto& path : List(folder / "indexes"))
        {
            if (path.extension() != ".json" || path.filename().string().front() == '.')
            {
                continue;
            }
            const ScenarioLocation location{path.string(), 0};
            std::string text;
            try
            {
                text = ReadInputFile(location.file, LARGEST_TEXT_FILE);
            }
            catch (const std::invalid_argument& error)
            {
                throw ScenarioError(location,
                                    spec.GetKey("indexes"),
                                    "a readable file",
                                    error.what());
            }
            text = ToUtf8(text);
            Add(collection, text, location, text);
        }
    }

    const ChaincodeSpec& spec;
    CouchState::Indexes& indexes;
};

} // namespace

CouchState::Indexes
ReadCouchIndexes(const ScenarioFields& scenario)
{
    CouchState::Indexes indexes;
    for (const auto& spec : ReadChaincodes(scenario))
    {
        const IndexReader reader{spec, indexes};
        const auto* written = scenario.Find(spec.GetKey("indexes"));
        if (written && written->kind == ScenarioValue::Kind::LIST)
        {
            for (const auto& entry : written->items)
            {
                reader.ReadEntry(entry);
            }
        }
        else if (written)
        {
            if (written->text != NO_INDEXES)
            {
                reader.ReadEntry(*written);
            }
        }
        else if (const std::filesystem::path root =
                     ChaincodeSource(spec.source).Find("META-INF/statedb/couchdb");
                 !root.empty())
        {
            reader.ReadFolder(root, "");
            for (const auto& collection : IndexReader::List(root / "collections"))
            {
                reader.ReadFolder(collection, collection.filename().string());
            }
        }
    }
    return indexes;
}

void
ReadStateDatabase(ScenarioPoint& point)
{
    const std::string database = "fabric.stateDatabase";
    if (point.GetText(database) == "goleveldb")
    {
        point.Set(database, "LevelDB");
    }
    for (const auto& spec : ReadChaincodes(point))
    {
        const auto key = spec.GetKey("indexes");
        const auto* written = point.FindWritten(key);
        if (written && written->kind == ScenarioValue::Kind::LIST && written->items.empty())
        {
            point.Set(key, NO_INDEXES); // an empty list would be dropped, and mean the default
        }
    }
    if (point.GetText(database) == "CouchDB")
    {
        ReadCouchIndexes(point);
    }
}

} // namespace iotledger
} // namespace ns3
