/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "profile-file.h"

#include "openssl-operations.h"

#include "ns3/diagnostic-code.h"
#include "ns3/input-file.h"
#include "ns3/near-names.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <cstdlib>
#include <dlfcn.h>
#include <filesystem>
#include <map>
#include <stdexcept>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

// Longer times, multiplied by what they stand for, would not fit ns-3's clock.
constexpr double LONGEST = 1e12;         //!< [ns]
constexpr double LONGEST_PER_BYTE = 1e6; //!< [ns]

/// The error for a name that no profile has.
struct UnknownProfile : std::invalid_argument
{
    UnknownProfile(const std::string& message, const std::string& suggestion)
        : std::invalid_argument(message),
          hint(suggestion)
    {
    }

    std::invalid_argument hint; //!< copying must not throw
};

/// @return the names of the profiles in @p folder, in alphabetical order.
std::vector<std::string>
ListProfiles(const std::filesystem::path& folder)
{
    std::vector<std::string> names;
    std::error_code unreadable;
    for (const auto& entry : std::filesystem::directory_iterator(folder, unreadable))
    {
        if (entry.path().extension() == ".yaml")
        {
            names.push_back(entry.path().stem().string());
        }
    }
    std::sort(names.begin(), names.end());
    return names;
}

/// @return the folder of shipped profiles: that installed with this library, below lib/ or a folder
/// in it, or that of the sources.
std::filesystem::path
FindShippedProfiles()
{
    Dl_info library;
    if (dladdr(reinterpret_cast<void*>(&FindShippedProfiles), &library) != 0)
    {
        const auto folder = std::filesystem::path(library.dli_fname).parent_path();
        for (const char* prefix : {"..", "../.."})
        {
            std::error_code unreadable;
            const auto profiles = folder / prefix / "share/iot-ledger/profiles";
            if (std::filesystem::exists(profiles, unreadable))
            {
                return profiles;
            }
        }
    }
    return IOT_LEDGER_PROFILE_DIR;
}

/// @return the path of the file that @p nameOrPath names, and whether it is a shipped one.
std::pair<std::string, bool>
FindFile(const ProfileKind& kind, const std::string& nameOrPath)
{
    if (nameOrPath.ends_with(".yaml") || nameOrPath.find('/') != std::string::npos)
    {
        return {nameOrPath, false};
    }
    const auto shipped = FindShippedProfiles() / kind.folder;
    const auto* variable = std::getenv("IOT_LEDGER_PROFILES");
    const auto preferred =
        variable && *variable ? std::filesystem::path(variable) / kind.folder : shipped;
    for (const auto& folder : {preferred, shipped})
    {
        const auto path = folder / (nameOrPath + ".yaml");
        std::error_code unreadable;
        if (!nameOrPath.empty() && std::filesystem::exists(path, unreadable))
        {
            return {path.string(), folder == shipped};
        }
    }
    const auto names = ListProfiles(shipped);
    const auto choices = "one of " + ListNames(names) + ", or a .yaml file";
    const auto spelt = FindOtherSpelling(nameOrPath, names);
    const auto meant = spelt.empty() ? FindMisspeltName(nameOrPath, names) : spelt;
    throw UnknownProfile(Format("{}: expected {}, got '{}'", kind.title, choices, nameOrPath),
                         meant.empty() ? choices
                                       : Format("did you mean '{}'? It can be {}", meant, choices));
}

/// @return the text of a profile in UTF-8. @throws std::invalid_argument
std::string
ReadProfileText(const ProfileKind& kind, const std::string& path)
{
    try
    {
        return ToUtf8(ReadInputFile(path, LARGEST_TEXT_FILE));
    }
    catch (const std::invalid_argument& error)
    {
        const auto reason = Format("cannot read the {} ({})", kind.title, error.what());
        throw ScenarioError(
            Diagnostic::Because(DiagnosticCode::UNREADABLE_FILE, {path, 0}, "", reason));
    }
}

std::string
DigestProfileText(const std::string& text)
{
    return SharedBytes(Sha256Digest(SharedBytes(text))).ToHex();
}

/// Names @p library in each row of an @p operation that names none.
void
NameLibrary(ScenarioValue& operation, const ScenarioValue& library)
{
    if (!operation.Find("factors")) // it has a row for each key size
    {
        for (auto& size : operation.entries)
        {
            NameLibrary(size.value, library);
        }
    }
    else if (!operation.Find("library"))
    {
        operation.Put("library", library);
    }
}

/// Adds the keys and the operations that a host profile lacks, from the one that it extends.
void
ExtendProfile(ScenarioValue& root)
{
    const auto named = ProfileValue{root, "", nullptr}.Get("extends");
    const auto path = FindShippedProfiles() / (named.GetText() + ".yaml");
    std::error_code unreadable;
    if (named.GetText().find('/') != std::string::npos || !std::filesystem::exists(path, unreadable))
    {
        named.Refuse("one of " + ListNames(ListProfiles(FindShippedProfiles())));
    }
    const ProfileFile file(HOST_PROFILES, path.string());
    ScenarioValue base = file.GetCheckedRoot().value;
    ScenarioValue operations = *base.Find("operations");
    if (!operations.IsMap())
    {
        named.Refuse("a profile with operations of its own, such as " + operations.text);
    }
    for (auto& operation : operations.entries)
    {
        NameLibrary(operation.value, *base.Find("library"));
    }
    if (const auto own = ProfileValue{root, "", nullptr}.Find("operations"))
    {
        for (const auto& operation : own->GetEntries("a map"))
        {
            operations.Put(operation.GetName(), operation.value);
        }
    }
    root.Put("operations", std::move(operations));
    root.Erase("extends");
    base.Erase("name");
    for (const auto& entry : base.entries)
    {
        if (!root.Find(entry.key))
        {
            root.entries.push_back(entry);
        }
    }
}

} // namespace

std::string
ExplainProfileError(const std::invalid_argument& cause)
{
    const auto* unknown = dynamic_cast<const UnknownProfile*>(&cause);
    return unknown ? unknown->hint.what() : cause.what();
}

std::string
ProfilePlace::NameOf(const std::string& nameOrPath)
{
    const std::filesystem::path path(nameOrPath);
    const bool hasSuffix = path.extension() == ".yaml" || path.extension() == ".yml";
    return (hasSuffix ? path.stem() : path.filename()).string();
}

std::optional<ProfilePlace>
ProfilePlace::Find(const ProfileKind& kind, const std::string& nameOrPath)
{
    try
    {
        const auto [found, isShipped] = FindFile(kind, nameOrPath);
        const auto digest = DigestProfileText(ReadProfileText(kind, found));
        return ProfilePlace{std::string(kind.name),
                            NameOf(nameOrPath),
                            std::filesystem::absolute(found).lexically_normal().string(),
                            digest,
                            isShipped};
    }
    catch (const std::invalid_argument&)
    {
        return std::nullopt;
    }
}

ProfileFile::ProfileFile(const ProfileKind& kind, const std::string& nameOrPath)
    : m_kind(kind.title)
{
    const auto path = FindFile(kind, nameOrPath).first;
    const auto text = ReadProfileText(kind, path);
    m_digest = DigestProfileText(text);
    // Parsing takes far longer than reading, and each point of a sweep names the same files.
    thread_local std::map<std::string, std::pair<std::string, ScenarioValue>> parsed; // by path
    auto& [digest, root] = parsed[path];
    if (digest != m_digest)
    {
        root = ReadYaml(text, {path, 1});
        digest = m_digest;
    }
    m_root = root;
    if (kind.name == HOST_PROFILES.name && m_root.Find("extends"))
    {
        ExtendProfile(m_root);
    }
}

const std::string&
ProfileFile::GetDigest() const
{
    return m_digest;
}

ProfileValue
ProfileFile::GetRoot(std::initializer_list<std::string_view> known) const
{
    if (m_root.kind != ScenarioValue::Kind::MAP)
    {
        ProfileValue{m_root, m_kind, nullptr}.Refuse("a map");
    }
    ProfileValue root{m_root, "", nullptr};
    const std::string readable = "1"; // it rises if a key is removed or changes its meaning
    if (const auto format = root.Find("format"); format && format->value.text != readable)
    {
        format->Refuse(readable + " (a higher format needs a newer iot-ledger)");
    }
    auto keys = m_root; // those that the simulator reads
    keys.Erase("format");
    keys.Erase("measured");
    ProfileValue{keys, "", nullptr}.CheckKeys(known);
    return root;
}

ProfileValue
ProfileFile::GetCheckedRoot() const
{
    return {m_root, "", nullptr};
}

bool
ProfileValue::IsShipped() const
{
    static const auto shipped = FindShippedProfiles().lexically_normal();
    return std::filesystem::path(value.location.file).lexically_normal().parent_path() == shipped;
}

const std::string&
ProfileValue::GetName() const
{
    return entry->key;
}

void
ProfileValue::Refuse(const std::string& expected) const
{
    const bool isNothing = value.kind == ScenarioValue::Kind::NOTHING;
    const auto got = value.IsScalar() || isNothing ? value.text : WriteYamlLine(value);
    throw ScenarioError(value.location, key, expected, got);
}

void
ProfileValue::RefuseName(const std::string& expected) const
{
    throw ScenarioError(entry->location, key, expected, entry->key);
}

void
ProfileValue::CheckKeys(std::initializer_list<std::string_view> known) const
{
    for (const auto& child : GetEntries("a map"))
    {
        if (std::find(known.begin(), known.end(), child.GetName()) == known.end())
        {
            std::string names;
            for (const auto& one : known)
            {
                names += (names.empty() ? "" : ", ") + std::string(one);
            }
            child.RefuseName("one of " + names);
        }
    }
}

std::optional<ProfileValue>
ProfileValue::Find(const std::string& name) const
{
    for (const auto& child : value.entries)
    {
        if (child.key == name)
        {
            return ProfileValue{child.value, Join(name), &child};
        }
    }
    return std::nullopt;
}

ProfileValue
ProfileValue::Get(const std::string& name) const
{
    const auto found = Find(name);
    if (!found || found->value.kind == ScenarioValue::Kind::NOTHING)
    {
        throw ScenarioError((found ? found->value : value).location, Join(name), "a value", "");
    }
    return *found;
}

std::vector<ProfileValue>
ProfileValue::GetEntries(const std::string& expected, std::size_t least) const
{
    if (value.kind != ScenarioValue::Kind::MAP || value.entries.size() < least)
    {
        Refuse(expected);
    }
    std::vector<ProfileValue> entries;
    for (const auto& child : value.entries)
    {
        entries.push_back({child.value, Join(child.key), &child});
    }
    return entries;
}

std::vector<ProfileValue>
ProfileValue::GetItems(const std::string& expected, std::size_t count) const
{
    if (value.items.size() != count)
    {
        Refuse(expected);
    }
    std::vector<ProfileValue> items;
    for (const auto& item : value.items)
    {
        items.push_back({item, key, nullptr});
    }
    return items;
}

std::string
ProfileValue::GetText() const
{
    if (value.text.empty())
    {
        Refuse("a string");
    }
    return value.text;
}

double
ProfileValue::GetNumber(double most) const
{
    const auto number = quantity::ParseNumber(value.text);
    if (!number || *number < 0 || *number > most)
    {
        Refuse("a number from 0 to " + quantity::FormatNumber(most));
    }
    return *number;
}

std::vector<double>
ProfileValue::GetAscending() const
{
    std::vector<double> numbers;
    for (const auto& item : value.items)
    {
        numbers.push_back(ProfileValue{item, key, nullptr}.GetNumber(1000));
    }
    if (numbers.empty() || !std::is_sorted(numbers.begin(), numbers.end()))
    {
        Refuse("a list of ascending numbers");
    }
    return numbers;
}

double
ProfileValue::GetTime() const
{
    const auto time = quantity::ParseNanoseconds(value.text);
    if (!time || *time > LONGEST)
    {
        Refuse("a time up to 1000s such as 1.5ms (ns, us, ms, s)");
    }
    return *time;
}

double
ProfileValue::GetTimePerByte() const
{
    const double time = GetTime();
    if (time > LONGEST_PER_BYTE)
    {
        Refuse("at most 1ms for a byte");
    }
    return time;
}

std::string
ProfileValue::Join(const std::string& name) const
{
    return key.empty() ? name : key + "." + name;
}

} // namespace iotledger
} // namespace ns3
