/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "own-parts.h"

#include "ns3/text-pattern.h"

#include <algorithm>
#include <filesystem>
#include <map>

namespace ns3
{
namespace iotledger
{
namespace
{

std::map<std::pair<std::string, std::string>, std::any>&
GetOwnMakers()
{
    static std::map<std::pair<std::string, std::string>, std::any> makers;
    return makers;
}

} // namespace

void
OwnParts::Set(const std::string& kind, const std::string& name, std::any maker)
{
    GetOwnMakers().erase({kind, name});
    if (maker.has_value())
    {
        GetOwnMakers()[{kind, name}] = std::move(maker);
    }
}

const std::any&
OwnParts::Get(const OwnPartUse& use)
{
    const auto found = GetOwnMakers().find({use.kind, use.name});
    if (found == GetOwnMakers().end())
    {
        throw ScenarioError(use.location,
                            use.key,
                            "a " + use.kind + " that this program has registered",
                            use.name,
                            "Python plug-ins need `iot-ledger run` or iotledger.run");
    }
    return found->second;
}

bool
OwnParts::IsName(const std::string& kind, const std::string& text)
{
    static const TextPattern name("[A-Za-z_][A-Za-z0-9_.-]*");
    const auto colon = text.rfind(':');
    return GetOwnMakers().count({kind, text}) > 0 ||
           (colon != std::string::npos && colon > 0 && name.Matches(text.substr(colon + 1)));
}

std::string
OwnParts::Resolve(const std::string& name, const ScenarioLocation& location)
{
    namespace fs = std::filesystem;
    const auto colon = name.rfind(':');
    std::string module = name.substr(0, colon);
    const bool isRegistered =
        std::any_of(GetOwnMakers().begin(), GetOwnMakers().end(), [&name](const auto& own) {
            return own.first.second == name;
        });
    if (colon == std::string::npos || isRegistered || module == "python") // an object of a script
    {
        return name;
    }
    const fs::path folder = location.line > 0 ? fs::path(location.file).parent_path() : fs::path();
    const bool isPath = fs::path(module).extension() == ".py";
    if (!isPath)
    {
        std::replace(module.begin(), module.end(), '.', '/');
    }
    std::error_code ignored;
    for (const auto& file : {isPath ? module : module + ".py", module + "/__init__.py"})
    {
        if (isPath || fs::is_regular_file(folder / file, ignored))
        {
            return fs::absolute(folder / file).lexically_normal().string() + name.substr(colon);
        }
    }
    return name;
}

} // namespace iotledger
} // namespace ns3
