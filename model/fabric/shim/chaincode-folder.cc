/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-folder.h"

#include "ns3/block-hash.h"
#include "ns3/json-syntax.h"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace fs = std::filesystem;

namespace
{

/// @return whether it is a folder such as 0001-10tps, with the runs of one point of a sweep
bool
IsPointFolder(const fs::path& path)
{
    const auto name = path.filename().string();
    std::error_code ignored;
    return name.size() >= 4 && name.find_first_not_of("0123456789") >= 4 &&
           fs::exists(path / "scenario.yaml", ignored);
}

bool
IsResultFolder(const fs::path& path)
{
    const auto has = [&path](const char* name) {
        std::error_code ignored;
        return fs::exists(path / name, ignored);
    };
    return IsPointFolder(path) || has("inputs/.copies.json") ||
           (has("manifest.json") && (has("inputs") || has("scenario.yaml"))) ||
           (has("scenario.yaml") && std::any_of(fs::directory_iterator(path), {}, IsPointFolder));
}

/// @return the folder with the package.json or the go.mod of the chaincode in @p path
fs::path
FindProjectRoot(const fs::path& path)
{
    std::error_code ignored;
    const auto has = [&](const char* name) { return fs::exists(path / name, ignored); };
    if (has("package.json") || has("go.mod"))
    {
        return path;
    }
    const auto isGo = [](const auto& entry) { return entry.path().extension() == ".go"; };
    if (std::none_of(fs::directory_iterator(path, ignored), {}, isGo))
    {
        throw std::invalid_argument(has("build.gradle") || has("build.gradle.kts") || has("pom.xml")
                                        ? "build a Java chaincode yourself, and name its .jar file"
                                        : "the folder has neither package.json nor go.mod");
    }
    for (auto folder = path; folder.has_relative_path(); folder = folder.parent_path())
    {
        if (fs::exists(folder / "go.mod", ignored))
        {
            return folder;
        }
    }
    throw std::invalid_argument("there is no go.mod in the folder or above it; run `go build` in "
                                "it, and name the executable");
}

} // namespace

ChaincodeFolder::ChaincodeFolder(const fs::path& path)
    : m_path(FindProjectRoot(path)),
      m_mainPackage(m_path == path ? "." : "./" + path.lexically_relative(m_path).string())
{
    if (!IsGo())
    {
        const auto package = Read("package.json");
        if (const auto mistake = FindJsonMistake(package, (m_path / "package.json").string(), ""))
        {
            throw ScenarioError(*mistake);
        }
        if (!nlohmann::json::parse(package).is_object())
        {
            throw std::invalid_argument("its package.json is not a JSON object");
        }
    }
    try
    {
        uintmax_t bytes = 0;
        AddFiles({}, bytes);
    }
    catch (const fs::filesystem_error& error)
    {
        throw std::invalid_argument(error.path1().string() + ": " + error.code().message());
    }
    std::sort(m_files.begin(), m_files.end());
}

void
ChaincodeFolder::AddFiles(const fs::path& below, uintmax_t& bytes)
{
    for (const auto& entry : fs::directory_iterator(m_path / below))
    {
        const auto name = entry.path().filename().string();
        const auto relative = (below / name).string();
        std::error_code ignored; // a link may lead nowhere
        if (entry.is_regular_file(ignored))
        {
            m_files.push_back(relative);
            bytes += entry.file_size();
        }
        else if (entry.is_directory(ignored) && name.front() != '.' && name != "node_modules" &&
                 relative != "results" && !(relative == "vendor" && IsGo()) &&
                 !IsResultFolder(entry.path()))
        {
            AddFiles(relative, bytes);
        }
        if (m_files.size() > MOST_FILES || bytes > MOST_BYTES)
        {
            throw std::invalid_argument(
                (m_mainPackage == "." ? "the folder" : "its module " + m_path.string()) +
                " may have at most 5,000 files and 100 MB, not counting node_modules and vendor");
        }
    }
}

const fs::path&
ChaincodeFolder::GetPath() const
{
    return m_path;
}

const std::string&
ChaincodeFolder::GetMainPackage() const
{
    return m_mainPackage;
}

bool
ChaincodeFolder::IsGo() const
{
    return Has("go.mod");
}

bool
ChaincodeFolder::Has(const std::string& name) const
{
    std::error_code ignored;
    return fs::exists(m_path / name, ignored);
}

const std::vector<std::string>&
ChaincodeFolder::GetFiles() const
{
    return m_files;
}

std::string
ChaincodeFolder::Read(const std::string& name) const
{
    std::ostringstream text;
    text << std::ifstream(m_path / name, std::ios::binary).rdbuf();
    return text.str();
}

std::string
ChaincodeFolder::GetFingerprint(const std::vector<std::string>& files,
                                const std::string& salt) const
{
    auto digest = Sha256({salt});
    for (const auto& name : files)
    {
        digest = Sha256({digest, Sha256({name}), Read(name)});
    }
    return SharedBytes(digest).ToHex().substr(0, 16);
}

void
ChaincodeFolder::CopyTo(const fs::path& target) const
{
    for (const auto& name : m_files)
    {
        fs::create_directories((target / name).parent_path());
        fs::copy_file(m_path / name, target / name);
        fs::permissions(target / name, fs::perms::owner_write, fs::perm_options::add);
    }
}

} // namespace iotledger
} // namespace ns3
