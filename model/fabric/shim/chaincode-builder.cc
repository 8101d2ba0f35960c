/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-builder.h"

#include "peer-machine.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <fcntl.h>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sys/file.h>
#include <thread>

namespace ns3
{
namespace iotledger
{

namespace fs = std::filesystem;

namespace
{

constexpr double BUILD_LIMIT = 900; //!< [s] three times a peer's chaincode.installTimeout
constexpr const char* BUILD_FAILED = ".iot-ledger-build-failed"; //!< a mark in an entry
constexpr const char* PRELOAD = ".iot-ledger-machine.cjs";       //!< in an entry for Node.js

// fabric-contract-api 2.5.8 accepts this release of class-transformer, but calls two functions that
// it lacks. Then every function of a contract that returns an object fails.
constexpr const char* TRANSFORMER = "class-transformer";
constexpr const char* BROKEN_TRANSFORMER = "0.4.1";
constexpr const char* WORKING_TRANSFORMER = "0.4.0";

std::string
GetVariable(const char* name)
{
    const char* value = std::getenv(name);
    return value != nullptr ? value : "";
}

fs::path
FindChaincodeCache()
{
    const auto own = GetVariable("IOT_LEDGER_CACHE");
    const auto all = GetVariable("XDG_CACHE_HOME");
    const auto home = GetVariable("HOME");
    if (own.empty() && all.empty() && home.empty())
    {
        throw ProgramError("needs a folder to be built in: set IOT_LEDGER_CACHE or HOME");
    }
    const auto above = all.empty() ? fs::path(home) / ".cache" : fs::path(all);
    return fs::absolute(own.empty() ? above / "iot-ledger" : fs::path(own)) / "chaincode";
}

/// @return the text at a JSON pointer; empty if there is none
std::string
FindJsonText(const nlohmann::ordered_json& json, const std::string& pointer)
{
    const nlohmann::ordered_json::json_pointer place(pointer);
    return json.contains(place) && json[place].is_string() ? json[place].get<std::string>() : "";
}

nlohmann::ordered_json
ReadJsonFile(const fs::path& path) // without fields, if it is missing or malformed
{
    return nlohmann::ordered_json::parse(std::ifstream(path), nullptr, false);
}

/// @return the numbers of a version such as 2.5.8, 2.5 or 2.x; none if it has another form
std::vector<unsigned>
SplitVersion(std::string_view text)
{
    std::vector<unsigned> numbers;
    while (text.find_first_not_of(".x*") != std::string_view::npos)
    {
        const auto part = text.substr(0, text.find('.'));
        const auto [end, error] =
            std::from_chars(part.data(), part.data() + part.size(), numbers.emplace_back());
        if (error != std::errc() || end != part.data() + part.size())
        {
            return {};
        }
        text.remove_prefix(std::min(part.size() + 1, text.size()));
    }
    return numbers;
}

/// @return false if @p version is not in npm's @p range. It knows only the usual forms: 2.5.8, 2.5,
/// 2.x, ~2.5.8 and ^2.5.8. Any other accepts all versions.
bool
FitsRange(const std::string& version, const std::string& range)
{
    const bool isCaret = range.starts_with('^');
    const bool isTilde = range.starts_with('~');
    const auto least = SplitVersion(range.substr(isCaret || isTilde ? 1 : 0));
    const auto own = SplitVersion(version);
    if (least.empty() || own.size() < least.size())
    {
        return true;
    }
    auto fixed = least.end(); // the numbers before it must be the same
    if (isCaret)
    {
        fixed = std::find_if(least.begin(), fixed - 1, [](unsigned part) { return part > 0; }) + 1;
    }
    else if (isTilde && least.size() > 2)
    {
        fixed = least.begin() + 2;
    }
    return std::equal(least.begin(), fixed, own.begin()) && own >= least;
}

bool
HasBrokenTransformer(const fs::path& modules)
{
    for (const auto& folder : {modules / "fabric-contract-api/node_modules", modules})
    {
        if (const auto json = ReadJsonFile(folder / TRANSFORMER / "package.json"); json.is_object())
        {
            return FindJsonText(json, "/version") == BROKEN_TRANSFORMER &&
                   fs::exists(modules / "fabric-contract-api");
        }
    }
    return false;
}

/// Fills @p target with a link to each package in @p modules. A build script that runs `npm ci`
/// then removes the links, whereas a link to the whole folder would let it remove the packages.
void
LinkModules(const fs::path& modules, const fs::path& target)
{
    fs::create_directory(target);
    std::error_code ignored; // npm makes no folder if it has nothing to install
    for (const auto& entry : fs::directory_iterator(modules, ignored))
    {
        const auto name = entry.path().filename().string();
        if (name.front() == '@' || name == ".bin")
        {
            LinkModules(entry.path(), target / name);
        }
        else if (name.front() != '.') // tools write to .cache and .package-lock.json
        {
            fs::create_symlink(entry.path(), target / name);
        }
    }
}

} // namespace

/// What a package.json says.
class ChaincodeBuilder::Package
{
  public:
    explicit Package(const ChaincodeFolder& folder)
        : json(nlohmann::ordered_json::parse(folder.Read("package.json"))),
          isLocked(folder.Has("package-lock.json") || folder.Has("npm-shrinkwrap.json")),
          lock(ReadJsonFile(folder.GetPath() / (folder.Has("npm-shrinkwrap.json")
                                                    ? "npm-shrinkwrap.json"
                                                    : "package-lock.json")))
    {
        const auto main = FindJsonText(json, "/main");
        const bool lacksMain = !folder.Has(main) && !folder.Has(main + ".js");
        needsBuild = !GetScript("build").empty() && (folder.Has("tsconfig.json") || lacksMain);
    }

    std::string GetScript(const std::string& name) const
    {
        return FindJsonText(json, "/scripts/" + name);
    }

    /// @return the packages that it needs to be built and to run, with their versions
    std::map<std::string, std::string> GetNeeds() const
    {
        std::map<std::string, std::string> needs;
        for (const std::string kind : {"dependencies", "devDependencies"})
        {
            if (json.contains(kind) && (needsBuild || kind == "dependencies"))
            {
                for (const auto& entry : json[kind].items())
                {
                    needs[entry.key()] = FindJsonText(entry.value(), "");
                }
            }
        }
        return needs;
    }

    /// @return whether @p modules has the packages that it needs, in versions that npm might choose
    bool IsServedBy(const fs::path& modules) const
    {
        const auto needs = GetNeeds();
        return std::all_of(needs.begin(), needs.end(), [&](const auto& need) {
            const auto& [name, range] = need;
            const auto version =
                FindJsonText(ReadJsonFile(modules / name / "package.json"), "/version");
            const nlohmann::ordered_json::json_pointer top;
            const auto locked =
                FindJsonText(lock,
                             (top / "packages" / ("node_modules/" + name) / "version").to_string());
            const auto lockedByNpm6 =
                FindJsonText(lock, (top / "dependencies" / name / "version").to_string());
            std::error_code ignored;
            return fs::exists(modules / name, ignored) && FitsRange(version, range) &&
                   FitsRange(version, locked) && FitsRange(version, lockedByNpm6);
        });
    }

    /// @return whether what npm installs depends on more files than package.json and its lock
    bool InstallsFromSources() const
    {
        const auto needs = GetNeeds();
        const auto isLocal = [](const auto& need) {
            return need.second.starts_with("file:") || need.second.starts_with('.');
        };
        const auto scripts = GetScript("preinstall") + GetScript("install") +
                             GetScript("postinstall") + GetScript("prepare");
        return !scripts.empty() || json.contains("workspaces") ||
               std::any_of(needs.begin(), needs.end(), isLocal);
    }

    /// @return whether npm would choose a release of class-transformer by itself
    bool LeavesTransformerOpen() const
    {
        return !isLocked && json.dump().find(TRANSFORMER) == std::string::npos &&
               GetNeeds().count("fabric-contract-api") > 0;
    }

    nlohmann::ordered_json json;
    bool isLocked;
    nlohmann::ordered_json lock;
    bool needsBuild;
};

ChaincodeBuilder::ChaincodeBuilder(ChaincodeFolder folder,
                                   std::function<void()> watch,
                                   std::function<void(const std::string& text)> warned)
    : m_folder(std::move(folder)),
      m_watch(std::move(watch)),
      m_warned(std::move(warned))
{
}

ProgramCommand
ChaincodeBuilder::Build() const
{
    try
    {
        return m_folder.IsGo() ? BuildGo() : BuildNode();
    }
    catch (const fs::filesystem_error& error)
    {
        throw ProgramError(
            Format("cannot be built: {}: {} (IOT_LEDGER_CACHE says where it is built)",
                   error.path1().string(),
                   error.code().message()));
    }
    catch (const nlohmann::json::exception& error)
    {
        throw ProgramError(std::string("has a package.json of another form: ") + error.what());
    }
}

/// Go is asked every time, as it knows better whether vendor/ or a replaced module has changed.
ProgramCommand
ChaincodeBuilder::BuildGo() const
{
    const auto& package = m_folder.GetMainPackage();
    const auto entry =
        FindChaincodeCache() / ("go-" + m_folder.GetFingerprint(m_folder.GetFiles(), package));
    const auto lock = Lock(entry);
    fs::create_directories(entry);
    const auto program = (entry / "chaincode").string();
    const auto* mode = m_folder.Has("vendor") ? "-mod=vendor" : "-mod=readonly";
    const auto build = [&](const std::string& overlay) {
        Run({{"go",
              "build",
              mode,
              "-buildvcs=false",
              "-o",
              program,
              "-overlay=" + overlay,
              package},
             m_folder.GetPath()});
    };
    const auto printed = Run({{"go", "env", "GOROOT"}, m_folder.GetPath()});
    const auto overlay =
        PeerMachine::WriteGoOverlay(printed.substr(printed.rfind('\n') + 1), entry);
    if (!overlay.empty())
    {
        try
        {
            build(overlay);
            return {{program}, entry};
        }
        catch (const ProgramError&) // if the contract is at fault, the next build says so
        {
            m_watch();
        }
    }
    build("");
    m_warned("its peers share one clock and one host name, because this installation of Go cannot "
             "build it with `-overlay` for the packages time and os");
    return {{program}, entry};
}

ProgramCommand
ChaincodeBuilder::BuildNode() const
{
    const Package package(m_folder);
    auto modules = FindModules(package);
    const bool installs = modules.empty() && !package.GetNeeds().empty();
    if (installs && !package.InstallsFromSources())
    {
        const auto name = m_folder.GetFingerprint(
            {"package.json", "package-lock.json", "npm-shrinkwrap.json", ".npmrc"},
            package.needsBuild ? "with devDependencies" : "");
        modules = Provide("npm-" + name, [&](const Path& entry) {
            m_folder.CopyTo(entry);
            Install(package, entry);
        });
        modules /= "node_modules";
    }
    const auto name =
        m_folder.GetFingerprint(m_folder.GetFiles(), modules.string() + PeerMachine::NODE_PRELOAD);
    const auto folder = Provide("node-" + name, [&](const Path& entry) {
        m_folder.CopyTo(entry);
        std::ofstream(entry / PRELOAD) << PeerMachine::NODE_PRELOAD;
        if (!modules.empty())
        {
            LinkModules(modules, entry / "node_modules");
        }
        else if (installs)
        {
            Install(package, entry);
        }
        if (package.needsBuild)
        {
            // tsc writes its output in spite of type errors, and Fabric's test network goes on.
            const auto main = entry / FindJsonText(package.json, "/main");
            std::error_code ignored;
            const auto before = fs::last_write_time(main, ignored);
            try
            {
                Run({{"npm", "run", "build"}, entry});
            }
            catch (const ProgramError&)
            {
                m_watch();
                if (!fs::is_regular_file(main) || fs::last_write_time(main) == before)
                {
                    throw;
                }
                std::ofstream{entry / BUILD_FAILED};
            }
        }
        if (!package.GetScript("prestart").empty()) // once, since all processes share the folder
        {
            Run({{"npm", "run", "prestart"}, entry});
        }
    });
    if (fs::exists(folder / BUILD_FAILED))
    {
        m_warned("`npm run build` has failed, but it wrote the main file, which runs as on "
                 "Fabric's test network; run the build in the contract's folder to see its errors");
    }
    const bool isBroken = HasBrokenTransformer(folder / "node_modules");
    if (isBroken || (installs && package.LeavesTransformerOpen()))
    {
        m_warned(std::string(isBroken ? "it has" : "a real peer may install") +
                 " class-transformer 0.4.1, with which functions cannot return objects; add "
                 "\"class-transformer\": \"0.4.0\" to its dependencies");
    }

    // As `npm start` does, but without the time and the memory of npm itself.
    auto script = package.GetScript("start");
    if (script.empty() || script.find("fabric-chaincode-node server") != std::string::npos)
    {
        // The same contract can dial its peer, whatever port and keys the script gives a service.
        const bool hasServer = script.empty() && m_folder.Has("server.js");
        if (script.empty() && !hasServer)
        {
            m_warned("a real peer cannot start it, because its package.json has no start script; "
                     "add \"start\": \"fabric-chaincode-node start\" to its scripts");
        }
        script = hasServer ? "node server.js" : "fabric-chaincode-node start";
    }
    const auto preload = R"(export NODE_OPTIONS="--require \"$PWD/)" + std::string(PRELOAD) +
                         R"(\" $NODE_OPTIONS"; )";
    return {{"/bin/sh", "-c", preload + script + " \"$@\"", "sh"},
            folder,
            {{"PATH", (folder / "node_modules/.bin").string() + ":" + GetVariable("PATH")},
             {"npm_package_name", FindJsonText(package.json, "/name")},
             {"npm_package_version", FindJsonText(package.json, "/version")}}};
}

/// @return a node_modules that Node.js would find and that has all that is needed; empty if none
fs::path
ChaincodeBuilder::FindModules(const Package& package) const
{
    for (auto folder = m_folder.GetPath(); folder.has_relative_path();
         folder = folder.parent_path())
    {
        auto modules = folder / "node_modules";
        std::error_code ignored;
        if (fs::is_directory(modules, ignored) && package.IsServedBy(modules))
        {
            return modules;
        }
    }
    return {};
}

void
ChaincodeBuilder::Install(const Package& package, const Path& folder) const
{
    if (package.LeavesTransformerOpen())
    {
        auto json = package.json;
        json["overrides"][std::string(TRANSFORMER) + "@^0.4.0"] = WORKING_TRANSFORMER;
        std::ofstream(folder / "package.json") << json.dump(2);
    }
    Run({{"npm",
          package.isLocked ? "ci" : "install",
          package.needsBuild ? "--include=dev" : "--omit=dev",
          "--no-audit",
          "--no-fund"},
         folder});
}

fs::path
ChaincodeBuilder::Provide(const std::string& name,
                          const std::function<void(const Path&)>& make) const
{
    auto entry = FindChaincodeCache() / name;
    const auto mark = entry / ".iot-ledger-complete";
    const auto lock = Lock(entry);
    if (!fs::exists(mark))
    {
        fs::remove_all(entry); // of a build that has failed or was interrupted
        fs::create_directories(entry);
        make(entry);
        std::ofstream{mark};
    }
    return entry;
}

FileDescriptor
ChaincodeBuilder::Lock(const Path& entry) const
{
    fs::create_directories(entry.parent_path());
    const auto path = entry.string() + ".lock";
    FileDescriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666), "the lock " + path);
    while (flock(file.Get(), LOCK_EX | LOCK_NB) != 0 && (errno == EWOULDBLOCK || errno == EINTR))
    {
        std::this_thread::sleep_for(RealWait::STEP);
        m_watch();
    }
    return file;
}

std::string
ChaincodeBuilder::Run(const ProgramCommand& command) const
{
    const auto failure = Format("cannot be built: `{} {}{}` has ",
                                command.arguments[0],
                                command.arguments[1],
                                command.arguments[1] == "run" ? " " + command.arguments[2] : "");
    const ProgramLog log;
    ChildProcess tool(command, log);
    const RealWait wait(BUILD_LIMIT, failure + "not ended within 15 minutes", m_watch);
    while (tool.GetEnd().empty())
    {
        std::this_thread::sleep_for(RealWait::STEP);
        wait.Check();
    }
    if (!tool.HasSucceeded())
    {
        throw ProgramError(Format("{}ended with {}\n{}", failure, tool.GetEnd(), log.GetTail()));
    }
    return log.GetTail();
}

} // namespace iotledger
} // namespace ns3
