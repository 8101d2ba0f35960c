/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "result-record.h"

#include "ns3/diagnostic-code.h"
#include "ns3/generator-seed.h"
#include "ns3/omission-list.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/scenario-migration.h"
#include "ns3/scenario-point.h"
#include "ns3/simulation.h"
#include "ns3/text-format.h"
#include "ns3/write-error.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iomanip>
#include <locale>
#include <sstream>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

using JsonMembers = std::vector<std::pair<std::string, std::string>>; //!< names and JSON texts

/// Source: RFC 8259, section 7.
std::string
ToJsonString(const std::string& text)
{
    std::string json = "\"";
    for (const char letter : text)
    {
        if (letter == '\n')
        {
            json += "\\n";
        }
        else if (letter == '"' || letter == '\\')
        {
            json += {'\\', letter};
        }
        else if (static_cast<unsigned char>(letter) < ' ')
        {
            json += std::string("\\u00") + "01"[letter / 16] + "0123456789abcdef"[letter % 16];
        }
        else
        {
            json += letter;
        }
    }
    return json + '"';
}

std::string
ToJsonNumber(double number)
{
    std::ostringstream json;
    json.imbue(std::locale::classic());
    json << std::setprecision(17) << number;
    return json.str();
}

template <typename Items, typename Convert>
std::string
ToJsonArray(const Items& items, Convert convert)
{
    std::string json;
    for (const auto& item : items)
    {
        json += (json.empty() ? "" : ", ") + convert(item);
    }
    return "[" + json + "]";
}

std::string
ToJsonObject(const JsonMembers& members, const std::string& separator = ", ")
{
    std::string json;
    for (const auto& [name, value] : members)
    {
        json += Format("{}{}: {}", json.empty() ? "" : separator, ToJsonString(name), value);
    }
    return "{" + json + "}";
}

/// @param texts pairs of a name and a text
template <typename Texts>
std::string
ToJsonTexts(const Texts& texts)
{
    JsonMembers members;
    for (const auto& [name, text] : texts)
    {
        members.emplace_back(name, ToJsonString(text));
    }
    return ToJsonObject(members);
}

std::string
ToJsonDiagnostic(const Diagnostic& diagnostic)
{
    return ToJsonObject({
        {"code", ToJsonString(GetCodeName(diagnostic.code))},
        {"file", ToJsonString(diagnostic.location.file)},
        {"line", std::to_string(diagnostic.location.line)},
        {"key", ToJsonString(diagnostic.key)},
        {"expected", ToJsonString(diagnostic.expected)},
        {"value", diagnostic.value ? ToJsonString(*diagnostic.value) : "null"},
        {"reason", ToJsonString(diagnostic.reason)},
        {"hint", ToJsonString(diagnostic.hint)},
        {"more", std::to_string(diagnostic.more)},
        {"is_secret", diagnostic.isSecret ? "true" : "false"},
    });
}

/// @throws WriteError
void
WriteRecordFile(const std::string& path, JsonMembers members)
{
    members.emplace(members.begin(), "format", std::to_string(GetScenarioFormat()));
    // Processes with different values of --RngRun may share a folder.
    const auto temporary = path + "." + std::to_string(getpid()) + ".part";
    std::ofstream file(temporary, std::ios::binary);
    file << ToJsonObject(members, ",\n ") << '\n';
    file.close();
    if (!file || std::rename(temporary.c_str(), path.c_str()) != 0)
    {
        const std::string reason = std::strerror(errno);
        std::remove(temporary.c_str());
        throw WriteError(Format("cannot write {}: {}", path, reason));
    }
}

/// The inode, the size [B] and the time of the last change [ns] of a file.
using TableVersion = std::tuple<uint64_t, uint64_t, int64_t>;

/// @return the files in a folder that have the names of result tables.
std::map<std::string, TableVersion>
FindTableFiles(const std::string& folder)
{
    std::map<std::string, TableVersion> files;
    for (const auto& section : GetSections())
    {
        for (const auto& table : section.tables)
        {
            const auto name = std::string(table.name) + ".csv";
            const auto path = std::string(folder).append("/").append(name);
            if (struct stat status = {}; stat(path.c_str(), &status) == 0)
            {
                const auto changed = std::filesystem::last_write_time(path).time_since_epoch();
                files[name] = {status.st_ino, status.st_size, changed.count()};
            }
        }
    }
    return files;
}

/// @return the sizes of the tables that were written since @p before, as manifest.json has them.
std::string
DescribeNewTables(const std::string& folder, const std::map<std::string, TableVersion>& before)
{
    JsonMembers files;
    for (const auto& [name, version] : FindTableFiles(folder))
    {
        if (const auto older = before.find(name); older == before.end() || older->second != version)
        {
            files.emplace_back(name,
                               ToJsonObject({{"bytes", std::to_string(std::get<1>(version))}}));
        }
    }
    return ToJsonObject(files);
}

} // namespace

void
RecordProgramRun(const std::string& name,
                 const std::string& folder,
                 const std::map<std::string, std::string>& profiles,
                 const std::function<RunStatistics()>& writeTables)
{
    const auto path = folder + "/iot-ledger-run.json";
    std::remove(path.c_str());
    const auto before = FindTableFiles(folder);
    const auto statistics = writeTables();
    const auto heading =
        Format("name: {}\nseed: {}\n", ToJsonString(name), RngSeedManager::GetSeed());
    WriteRecordFile(
        path,
        {
            {"sweep", ToJsonString("")},
            {"scenario", ToJsonString(heading)},
            {"hasScenario", "false"},
            {"profilesByKey",
             ToJsonTexts(std::vector<std::pair<std::string, std::string>>(profiles.begin(),
                                                                          profiles.end()))},
            {"run", std::to_string(RngSeedManager::GetRun())},
            {"written", "[]"},
            {"profileDigests", ToJsonTexts(statistics.profileDigests)},
            {"warnings", ToJsonArray(statistics.warnings, ToJsonString)},
            {"eventsExecuted", std::to_string(statistics.events)},
            {"simulatedSeconds", ToJsonNumber(statistics.simulatedSeconds)},
            {"files", DescribeNewTables(folder, before)},
        });
}

ResultRecorder::ResultRecorder(const Scenario& sweep)
    : m_yaml(sweep.ToYaml()),
      m_repetitions(sweep.GetRepetitions()),
      m_id(std::to_string(std::hash<std::string>()(m_yaml + std::to_string(m_repetitions)))),
      m_written(sweep.GetWrittenKeys()),
      m_warnings(sweep.GetDiagnostics())
{
    for (const auto& axis : sweep.GetAxes())
    {
        m_written.insert(axis.key);
    }
}

void
ResultRecorder::AnnounceSweep(const std::vector<RecordedPoint>& points,
                              uint64_t firstRun,
                              const std::string& folder) const
{
    const auto describe = [](const RecordedPoint& point) {
        return ToJsonObject(
            {{"folder", ToJsonString(point.folder)}, {"values", ToJsonTexts(point.values)}});
    };
    WriteRecordFile(folder + "/iot-ledger-sweep.json",
                    {
                        {"sweep", ToJsonString(m_id)},
                        {"scenario", ToJsonString(m_yaml)},
                        {"firstRun", std::to_string(firstRun)},
                        {"repetitions", std::to_string(m_repetitions)},
                        {"points", ToJsonArray(points, describe)},
                    });
}

RunStatistics
ResultRecorder::Run(const Scenario& point,
                    uint64_t run,
                    const std::string& folder,
                    const RunTraces& traces) const
{
    const auto path = folder + "/iot-ledger-run.json";
    std::remove(path.c_str());
    const auto before = FindTableFiles(folder);

    SeedGenerators(point.GetPoint(), run);
    auto statistics = Simulation(point.GetPoint(), run, traces).Run(folder);

    auto diagnostics = m_warnings;
    AppendRunWarnings(diagnostics, statistics.diagnostics);
    const auto toLine = [](const Diagnostic& warning) { return ToJsonString(warning.ToString()); };
    WriteRecordFile(path,
                    {
                        {"sweep", ToJsonString(m_id)},
                        {"scenario", ToJsonString(point.ToYaml())},
                        {"run", std::to_string(run)},
                        {"written", ToJsonArray(m_written, ToJsonString)},
                        {"profileDigests", ToJsonTexts(statistics.profileDigests)},
                        {"warnings", ToJsonArray(diagnostics, toLine)},
                        {"diagnostics", ToJsonArray(diagnostics, ToJsonDiagnostic)},
                        {"eventsExecuted", std::to_string(statistics.events)},
                        {"simulatedSeconds", ToJsonNumber(statistics.simulatedSeconds)},
                        {"files", DescribeNewTables(folder, before)},
                    });
    return statistics;
}

} // namespace iotledger
} // namespace ns3
