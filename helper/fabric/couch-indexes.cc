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
#include "ns3/json-syntax.h"
#include "ns3/name-list.h"
#include "ns3/needed-components.h"
#include "ns3/private-write-set.h"
#include "ns3/scenario-file.h"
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

/// @param entry of the key `indexes`: a field, a list of fields, or a definition
/// @return its collection (empty: the public state) and its index
std::pair<std::string, CouchIndex>
ReadIndexEntry(const ScenarioValue& entry, const std::string& name)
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
        RefuseValue(collection, name, "the name of a collection");
    }
    definition.Erase("collection");
    try
    {
        return {collection.text, PARSE_COUCH_INDEX(WriteIndexJson(definition))};
    }
    catch (const std::invalid_argument& error)
    {
        throw ScenarioError(entry.location, name, error.what(), WriteYamlLine(entry));
    }
}

/// @return what ReadIndexEntry reads.
ScenarioValue
MakeIndexEntry(const std::string& collection, const CouchIndex& index)
{
    std::vector<ScenarioValue> fields;
    std::transform(index.fields.begin(),
                   index.fields.end(),
                   std::back_inserter(fields),
                   ScenarioValue::MakeScalar);
    ScenarioValue entry;
    entry.Put("fields", ScenarioValue::MakeList(fields));
    for (const auto& [key, text] : {std::pair{"partial_filter_selector", index.filter},
                                    {"ddoc", index.design},
                                    {"name", index.name},
                                    {"collection", collection}})
    {
        if (!text.empty())
        {
            entry.Put(key, ScenarioValue::MakeScalar(text));
        }
    }
    return entry;
}

/// Reads the index files of one chaincode.
struct IndexFiles
{
    /// @param folder a META-INF/statedb/couchdb, or one in it @param root that
    /// META-INF/statedb/couchdb
    void Read(const std::filesystem::path& folder, const std::filesystem::path& root)
    {
        static const TextPattern place("(collections/[A-Za-z0-9_-]+/)?indexes/.*[.]json");
        std::error_code ignored;
        const std::set<std::filesystem::path> paths{
            std::filesystem::directory_iterator(folder, ignored),
            std::filesystem::directory_iterator()};
        for (const auto& path : paths)
        {
            const auto relative = path.lexically_relative(root);
            if (path.filename().string().front() == '.')
            {
                continue;
            }
            if (std::filesystem::is_directory(path, ignored))
            {
                Read(path, root);
            }
            else if (!place.Matches(relative.string()))
            {
                warnings.push_back(Diagnostic::Because(
                    DiagnosticCode::IGNORED,
                    {path.string(), 0},
                    key,
                    "ignored, and Fabric does not package a chaincode with this file",
                    "indexes belong in META-INF/statedb/couchdb/indexes"));
            }
            else
            {
                const bool isPrivate = *relative.begin() == "collections";
                ReadFile(path.string(), isPrivate ? std::next(relative.begin())->string() : "");
            }
        }
    }

    void ReadFile(const std::string& path, const std::string& collection)
    {
        const auto text = ToUtf8(ReadNamedFile(path, {path, 0}, key));
        if (const auto mistake = FindJsonMistake(text, path, key))
        {
            throw ScenarioError(*mistake);
        }
        try
        {
            entries.push_back(MakeIndexEntry(collection, PARSE_COUCH_INDEX(text)));
        }
        catch (const CouchIndex::Refusal& error)
        {
            warnings.push_back(Diagnostic::Because(
                DiagnosticCode::IGNORED,
                {path, 0},
                key,
                std::string("ignored, as on a real peer: expected ") + error.what()));
        }
        catch (const std::invalid_argument& error)
        {
            throw ScenarioError({path, 0}, key, error.what(), text);
        }
    }

    std::string key;
    std::vector<ScenarioValue> entries{}; //!< as in the key `indexes`
    std::vector<Diagnostic> warnings{};
};

IndexFiles
ReadOwnIndexFiles(const ChaincodeSpec& spec)
{
    IndexFiles files{spec.GetKey("indexes")};
    if (const std::filesystem::path top = ChaincodeSource(spec.source).Find("META-INF");
        !top.empty())
    {
        files.Read(top, top / "statedb/couchdb");
    }
    return files;
}

/// @param written the path of a folder with index files, or of one above it up to the chaincode's
IndexFiles
ReadNamedIndexFiles(const ScenarioValue& written, const std::string& key)
{
    const std::filesystem::path folder = ResolvePath(written.text, written.location);
    for (const auto* below : {"META-INF/statedb/couchdb", "statedb/couchdb", "couchdb", ".", ".."})
    {
        std::error_code ignored;
        const auto root = (folder / below).lexically_normal();
        IndexFiles files{key};
        for (const auto* name : {"collections", "indexes"})
        {
            const auto part = root / name;
            if (below != std::string("..") || std::filesystem::equivalent(part, folder, ignored))
            {
                files.Read(part, root);
            }
        }
        if (!files.entries.empty() || !files.warnings.empty())
        {
            return files;
        }
    }
    RefuseValue(written, key, "a folder with index files, such as ./META-INF");
}

} // namespace

CouchState::Indexes
ReadCouchIndexes(const ScenarioFields& scenario)
{
    CouchState::Indexes indexes;
    for (const auto& spec : ReadChaincodes(scenario))
    {
        const auto key = spec.GetKey("indexes");
        const auto* written = scenario.Find(key);
        if (written && written->text == NO_INDEXES)
        {
            continue;
        }
        const auto entries = !written ? ReadOwnIndexFiles(spec).entries
                             : written->kind == ScenarioValue::Kind::LIST ? written->items
                                                                          : std::vector{*written};
        for (const auto& entry : entries)
        {
            auto [collection, index] = ReadIndexEntry(entry, key);
            auto& own = indexes[collection.empty() ? spec.name
                                                   : GetPrivateNamespace(spec.name, collection)];
            const auto same = std::find_if(own.begin(), own.end(), [&index = index](auto& other) {
                return other.design == index.design && other.name == index.name;
            });
            (same == own.end() ? own.emplace_back() : *same) = std::move(index);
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
    const bool areUsed = point.GetText(database) == "CouchDB";
    for (const auto& spec : ReadChaincodes(point))
    {
        const auto key = spec.GetKey("indexes");
        const auto* written = point.FindWritten(key);
        if (written && written->kind == ScenarioValue::Kind::LIST && written->items.empty())
        {
            point.Set(key, NO_INDEXES); // an empty list would be dropped, and mean the default
        }
        else if (written &&
                 (written->text.find('/') != std::string::npos || written->text == "META-INF"))
        {
            const auto files = ReadNamedIndexFiles(*written, key);
            point.AddDiagnostics(files.warnings);
            point.Edit(key) = files.entries.empty() ? ScenarioValue::MakeScalar(NO_INDEXES)
                                                    : ScenarioValue::MakeList(files.entries);
        }
        else if (!written && areUsed)
        {
            point.AddDiagnostics(ReadOwnIndexFiles(spec).warnings);
        }
    }
    if (areUsed)
    {
        NeededComponents::Add(point, MAKE_COUCH_STATE);
        ReadCouchIndexes(point);
    }
}

} // namespace iotledger
} // namespace ns3
