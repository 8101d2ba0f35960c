/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "round-reader.h"

#include "ns3/error-recovery.h"
#include "ns3/input-file.h"
#include "ns3/module-arguments.h"
#include "ns3/own-parts.h"
#include "ns3/rate-control-reader.h"
#include "ns3/rate-recording.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether a controller, or one within it, is closed-loop.
bool
HasClosedLoop(const RateControlSpec& spec)
{
    return spec.type == "closed-loop" ||
           std::any_of(spec.controllers.begin(), spec.controllers.end(), HasClosedLoop);
}

/// @return a field of a round that must be a text. @throws ScenarioError
const ScenarioValue&
FindText(const ScenarioValue& map,
         const std::string& name,
         const std::string& field,
         const std::string& expected)
{
    if (GetField(map, field).text.empty())
    {
        RefuseValue(GetField(map, field), name + "." + field, expected);
    }
    return *map.Find(field);
}

uint64_t
ReadCount(const ScenarioValue& value, const std::string& name)
{
    const auto number = quantity::ParseCount(value.text);
    if (!number || *number == 0)
    {
        RefuseValue(value, name, "a number of transactions, at least 1");
    }
    return *number;
}

/// Reads a time with its unit, or a plain number of seconds, as Caliper's files have.
Time
ReadDuration(const ScenarioValue& value, const std::string& name)
{
    constexpr double LONGEST = 1e9; // [s]
    const auto seconds = quantity::ParseNumber(value.text);
    const auto duration =
        seconds && *seconds < LONGEST ? Seconds(*seconds) : quantity::ParseTime(value.text);
    if (!duration || !duration->IsStrictlyPositive())
    {
        RefuseValue(value,
                    name,
                    "a duration above 0, in seconds or with a unit",
                    duration ? "" : ExplainNotation(value.text, quantity::ParseTime));
    }
    return *duration;
}

double
ReadWeight(const ScenarioValue& value, const std::string& name)
{
    const auto weight = quantity::ParseNumber(value.text);
    if (!weight || !(*weight > 0))
    {
        RefuseValue(value, name, "a weight above 0");
    }
    return *weight;
}

/// @return a field of a round as the schema describes it, in canonical form; else its default.
std::string
ReadRoundField(const ScenarioValue& round, const std::string& name, const std::string& field)
{
    const auto& key = ScenarioSchema::Get("workload.rounds[]." + field);
    const auto* value = round.Find(field);
    return value ? ReadScalar(key, *value, name + "." + field) : key.GetDefault();
}

/**
 * Gives each round a label of its own, by which the results name it: later rounds with the same
 * label are numbered, get-2.
 * @param rounds as they were written
 * @param name their dotted key
 * @param areRefused whether to refuse equal labels instead
 * @param specs what was read of them
 * @throws ScenarioError
 */
void
SeparateLabels(const ScenarioValue& rounds,
               const std::string& name,
               bool areRefused,
               std::vector<RoundSpec>& specs)
{
    std::set<std::string> written;
    for (const auto& spec : specs)
    {
        written.insert(spec.label);
    }
    std::set<std::string> taken;
    for (std::size_t i = 0; i < specs.size(); ++i)
    {
        auto& label = specs[i].label;
        const std::string stem = label;
        if (label.empty())
        {
            continue; // it is refused already
        }
        if (taken.count(label) > 0 && areRefused)
        {
            throw ScenarioError(rounds.items[i].Find("label")->location,
                                name + "[].label",
                                "a label that no other round has",
                                label);
        }
        for (uint32_t number = 2; taken.count(label) > 0; ++number)
        {
            const auto next = stem + "-" + std::to_string(number);
            label = written.count(next) > 0 ? label : next; // another round has this label
        }
        taken.insert(label);
    }
}

/// @throws ScenarioError unless the recording of one worker can be read
void
CheckFile(const std::string& path,
          const RateControlSpec& spec,
          const ScenarioLocation& location,
          const std::string& name)
{
    try
    {
        raterecording::Read(path, spec.GetText("inputFormat"));
    }
    catch (const std::invalid_argument& error)
    {
        throw ScenarioError(location,
                            name + ".pathTemplate",
                            "a recording that can be read",
                            path,
                            error.what());
    }
}

/// @return the names of the recordings that the workers have in a round.
std::set<std::string>
NameRecordings(const std::string& pathTemplate, uint32_t round, uint32_t workers)
{
    std::set<std::string> names;
    for (uint32_t worker = 0; worker < workers; ++worker)
    {
        names.insert(raterecording::FillTemplate(pathTemplate, round, worker));
    }
    return names;
}

/// @return the value of a field; null: there is none
ScenarioValue*
FindField(ScenarioValue& map, const std::string& field)
{
    return const_cast<ScenarioValue*>(map.Find(field));
}

/// Makes the path that a controller replays absolute, or that of its module, and those within it.
/// @param recorded names of the recordings that earlier ones make; this one's are added
void
ResolveControl(ScenarioValue& control,
               uint32_t round,
               uint32_t workers,
               std::set<std::string>& recorded)
{
    ScenarioValue* options = FindField(control, "opts");
    ScenarioValue* type = FindField(control, "type");
    if (type)
    {
        type->text = OwnParts::Resolve(type->text, type->location);
    }
    if (!options || !type)
    {
        return;
    }
    if (ScenarioValue* inner = FindField(*options, "rateController"))
    {
        ResolveControl(*inner, round, workers, recorded);
    }
    if (ScenarioValue* inner = FindField(*options, "rateControllers"))
    {
        for (auto& item : inner->items)
        {
            ResolveControl(item, round, workers, recorded);
        }
    }
    ScenarioValue* path = FindField(*options, "pathTemplate");
    if (!path || !path->IsScalar())
    {
        return;
    }
    const auto names = NameRecordings(path->text, round, workers);
    if (type->text == "record-rate")
    {
        recorded.insert(names.begin(), names.end());
    }
    else if (!std::includes(recorded.begin(), recorded.end(), names.begin(), names.end()))
    {
        path->text = ResolvePath(path->text, path->location);
    }
}

} // namespace

void
ResolveRecordings(ScenarioValue& rounds, uint32_t workers)
{
    std::set<std::string> recorded;
    uint32_t number = 0;
    for (auto& round : rounds.items)
    {
        if (ScenarioValue* control = FindField(round, "rateControl"))
        {
            const auto own = quantity::ParseCount(GetField(round, "workers").text).value_or(workers);
            ResolveControl(*control, number, std::min<uint64_t>(own, workers), recorded);
        }
        ++number;
    }
}

RoundReader::RoundReader(uint32_t workers,
                         const WorkloadModules* modules,
                         const RoundLimits& limits,
                         std::vector<std::string>& warnings)
    : m_workers(workers),
      m_modules(modules),
      m_limits(limits),
      m_ineffective(warnings, !modules)
{
}

const std::vector<Diagnostic>&
RoundReader::GetDiagnostics() const
{
    return m_ineffective.GetDiagnostics();
}

void
RoundReader::SetWorkspace(const std::string& workspace)
{
    m_workspace = workspace;
}

void
RoundReader::SetRecovery(ErrorRecovery& recovery)
{
    m_recovery = &recovery;
}

bool
RoundReader::Attempt(const std::function<void()>& step)
{
    if (m_recovery)
    {
        return m_recovery->Attempt(step);
    }
    step();
    return true;
}

std::vector<RoundSpec>
RoundReader::Read(const ScenarioValue& rounds, const std::string& name)
{
    const std::string expected = "a list of rounds";
    std::vector<RoundSpec> specs;
    ReplayedRecordings recordings(m_workers);
    uint32_t number = 0;
    for (const auto& round : ReadList(rounds, name, expected))
    {
        const ScenarioValue* control = nullptr;
        auto& spec = specs.emplace_back(ReadRound(round, name + "[]", control));
        if (control)
        {
            Attempt([&] {
                recordings.Resolve(spec.rateControl, *control, name + "[].rateControl", number, spec.workers);
            });
        }
        ++number;
        if (const ScenarioValue* preparation = m_work.Find("prepare"))
        {
            const auto key = m_locations.back().operationKey + ".prepare";
            Attempt([&] { InsertPreparation(*preparation, key, specs); });
        }
    }
    if (specs.empty())
    {
        throw ScenarioError(rounds.location, name, expected, "");
    }
    Attempt([&] { SeparateLabels(rounds, name, m_ineffective.AreRefused(), specs); });
    return specs;
}

const std::vector<RoundLocations>&
RoundReader::GetLocations() const
{
    return m_locations;
}

RoundSpec
RoundReader::ReadRound(const ScenarioValue& round,
                       const std::string& name,
                       const ScenarioValue*& control)
{
    m_locations.emplace_back();
    m_work = {};
    RoundSpec spec;
    spec.rateControl.type = "fixed-load"; // in place of one with an error
    if (!Attempt([&] { CheckKeys(round, name); }))
    {
        m_recovery->NoteUnchecked(); // an unknown key may stand for any that is missing
        return spec;
    }
    Attempt([&] { spec.label = FindText(round, name, "label", "the name of the round").text; });
    Attempt([&] { ReadBenchmark(round, name, spec); });
    const bool hasLength = Attempt([&] { ReadLength(round, name, spec); });
    if (!Attempt([&] { ReadWork(round, name, spec); }))
    {
        m_work = {};
        spec.operations.clear();
        spec.arguments.clear();
    }
    Attempt([&] { spec.isReported = m_modules || ReadRoundField(round, name, "report") == "true"; });
    Attempt([&] {
        const Time duration = hasLength ? spec.txDuration : Days(1); // fits any controller
        RateControlReader reader(spec.workers.value_or(m_workers), duration, m_ineffective);
        spec.rateControl = reader.Read(GetField(round, "rateControl"), name + ".rateControl");
        control = round.Find("rateControl");
        // A slot stays free until it has a request, so a module that waits would be called
        // endlessly.
        if (!spec.module.empty() && HasClosedLoop(spec.rateControl))
        {
            throw ScenarioError(control->location,
                                name + ".rateControl",
                                "another controller in a round with a module, such as fixed-load",
                                "closed-loop");
        }
    });
    return spec;
}

void
RoundReader::CheckKeys(const ScenarioValue& round, const std::string& name)
{
    if (round.kind != ScenarioValue::Kind::MAP)
    {
        RefuseValue(round, name, "a round");
    }
    std::vector<std::string> calipers =
        {"label", "description", "workload", "txNumber", "txDuration", "rateControl"};
    if (!round.Find("workload")) // the form of old files
    {
        calipers.insert(calipers.end(), {"callback", "arguments"});
    }
    const auto& known = m_modules ? calipers : ScenarioSchema::GetFields("workload.rounds[]");
    for (const auto& entry : round.entries)
    {
        if (!std::ranges::contains(known, entry.key))
        {
            m_ineffective.ReportUnknown(entry, name, "not read, no effect", known);
        }
    }
}

/// Reads what a scenario's round has in place of the benchmark file around it.
void
RoundReader::ReadBenchmark(const ScenarioValue& round, const std::string& name, RoundSpec& spec) const
{
    if (m_modules)
    {
        return;
    }
    if (round.Find("benchmark"))
    {
        spec.benchmark = FindText(round, name, "benchmark", "the name of a benchmark").text;
    }
    if (const auto* written = round.Find("workers"))
    {
        const auto workers = std::stoul(ReadRoundField(round, name, "workers"));
        if (workers > m_workers)
        {
            RefuseValue(*written,
                        name + ".workers",
                        Format("at most workload.workers, {}", m_workers));
        }
        spec.workers = workers;
    }
}

void
RoundReader::ReadOrganization(const ScenarioValue& work, const std::string& name, RoundSpec& spec)
{
    if (work.Find("organization"))
    {
        const auto& value = FindText(work, name, "organization", "the name of an organization");
        spec.organization = value.text;
        m_locations.back().organization = value.location;
        m_locations.back().organizationKey = name + ".organization";
    }
}

void
RoundReader::ReadLength(const ScenarioValue& round, const std::string& name, RoundSpec& spec) const
{
    const ScenarioValue* number = round.Find("txNumber");
    const ScenarioValue* duration = round.Find("txDuration");
    if (!number == !duration)
    {
        throw ScenarioError(duration ? duration->location : round.location,
                            name + ".txNumber",
                            "either txNumber or txDuration",
                            number ? "both" : "");
    }
    if (number)
    {
        const uint64_t written = ReadCount(*number, name + ".txNumber");
        spec.txNumber = m_limits.txNumber > 0 ? std::min(written, m_limits.txNumber) : written;
        return;
    }
    const Time written = ReadDuration(*duration, name + ".txDuration");
    spec.txDuration =
        m_limits.txDuration.IsZero() ? written : std::min(written, m_limits.txDuration);
}

void
RoundReader::ReadWork(const ScenarioValue& round, const std::string& name, RoundSpec& spec)
{
    if (!m_modules && !m_workspace.empty() && round.Find("module"))
    {
        ReadOwnModule(round, name, spec);
        return;
    }
    if (!m_modules)
    {
        ReadOperations(round, name, spec);
        ReadArguments(round, name, spec);
        return;
    }
    const std::string expected = "the path of a workload module";
    if (!round.Find("workload") && round.Find("callback"))
    {
        ReadArguments(round, name, spec);
        ReadModule(FindText(round, name, "callback", expected), name + ".callback", spec);
        return;
    }
    const ScenarioValue work = GetField(round, "workload");
    const std::string key = name + ".workload";
    if (!work.IsMap())
    {
        RefuseValue(work, key, "a map of module and arguments");
    }
    const ScenarioValue& module = FindText(work, key, "module", expected);
    const std::vector<std::string> known{"module", "arguments"};
    for (const auto& entry : work.entries)
    {
        if (!std::ranges::contains(known, entry.key))
        {
            m_ineffective.ReportUnknown(entry, key, "not read, no effect", known);
        }
    }
    ReadArguments(work, key, spec);
    if (!m_workspace.empty() && !m_modules->Has(module.text))
    {
        spec.module = FindModuleFile(module, key + ".module");
        return;
    }
    ReadModule(module, key + ".module", spec);
}

void
RoundReader::ReadOperations(const ScenarioValue& work, const std::string& name, RoundSpec& spec)
{
    auto& locations = m_locations.back();
    const ScenarioValue* mix = work.Find("operations");
    if (mix && (!mix->IsMap() || mix->entries.empty() || work.Find("operation")))
    {
        RefuseValue(*mix,
                    name + ".operations",
                    "operations with their weights, instead of one operation");
    }
    if (mix)
    {
        for (const auto& [operation, location, weight] : mix->entries)
        {
            spec.operations[operation] = ReadWeight(weight, name + ".operations." + operation);
        }
    }
    else
    {
        mix = &FindText(work, name, "operation", "an operation of the chaincode");
        spec.operations[mix->text] = 1;
    }
    locations.operation = mix->location;
    locations.operationKey = name + (mix->IsScalar() ? ".operation" : ".operations");
    spec.isReadOnly = quantity::ParseFlag(ReadRoundField(work, name, "readOnly"));
    spec.txPerTurn = static_cast<uint32_t>(std::stoul(ReadRoundField(work, name, "txPerTurn")));
    ReadOrganization(work, name, spec);
}

void
RoundReader::ReadModule(const ScenarioValue& module, const std::string& name, RoundSpec& spec)
{
    auto& locations = m_locations.back();
    m_work = m_modules->Find(module, name, spec.arguments);
    locations.choosing = m_modules->GetArguments(module.text);
    const std::string key = WorkloadModules::GetKey(module.text);
    ReadOperations(m_work, key, spec);
    locations.operationKey = key;
}

std::string
RoundReader::FindModuleFile(const ScenarioValue& module, const std::string& name) const
{
    namespace fs = std::filesystem;
    const auto path = (fs::path(m_workspace) / module.text).lexically_normal();
    std::error_code unreadable;
    if (fs::exists(path, unreadable) || fs::exists(path.string() + ".js", unreadable))
    {
        return path.lexically_relative(m_workspace).string();
    }
    if (!fs::exists(fs::path(m_workspace) / "node_modules" / module.text, unreadable))
    {
        throw ScenarioError(module.location,
                            name,
                            "a module in the workspace " + m_workspace,
                            module.text,
                            m_modules ? "set workload.workspace, or describe it in workload.modules"
                                      : "workload.workspace selects another folder");
    }
    return module.text; // a package
}

void
RoundReader::ReadOwnModule(const ScenarioValue& round, const std::string& name, RoundSpec& spec)
{
    for (const char* field : {"operation", "operations", "readOnly", "txPerTurn"})
    {
        if (const auto* value = round.Find(field))
        {
            RefuseValue(*value, name + "." + field, "no such key, because the module decides this");
        }
    }
    const auto& module = FindText(round, name, "module", "the path of a workload module");
    spec.module = FindModuleFile(module, name + ".module");
    ReadOrganization(round, name, spec);
    ReadArguments(round, name, spec);
    spec.arguments = ReadModuleArguments(GetField(round, "arguments"), name + ".arguments");
}

void
RoundReader::InsertPreparation(const ScenarioValue& preparation,
                               const std::string& name,
                               std::vector<RoundSpec>& specs)
{
    ScenarioValue round = preparation;
    round.Put("label", ScenarioValue::MakeScalar(specs.back().label + "-prepare"));
    round.Put("report", ScenarioValue::MakeScalar("false"));
    if (!round.Find("rateControl"))
    {
        // Caliper's own benchmarks make 50 assets at a time: caliper-benchmarks,
        // workloads/helper.js.
        const auto slots = std::max<uint32_t>(50, m_workers);
        round.PutPath("rateControl.type", ScenarioValue::MakeScalar("closed-loop"));
        round.PutPath("rateControl.opts.slots", ScenarioValue::MakeScalar(std::to_string(slots)));
    }
    std::vector<std::string> lines;
    RoundReader reader(m_workers, nullptr, m_limits, lines);
    const auto prepared = reader.Read(ScenarioValue::MakeList({round}), name);
    m_ineffective.Add(reader.GetDiagnostics());
    specs.insert(specs.end() - 1, prepared.front());
    m_locations.insert(m_locations.end() - 1, reader.GetLocations().front());
}

void
RoundReader::ReadArguments(const ScenarioValue& map, const std::string& name, RoundSpec& spec)
{
    const ScenarioValue* arguments = map.Find("arguments");
    auto& locations = m_locations.back();
    locations.arguments = arguments ? arguments->location : map.location;
    locations.argumentsKey = name + ".arguments";
    if (!arguments)
    {
        return;
    }
    if (!arguments->IsMap())
    {
        RefuseValue(*arguments, locations.argumentsKey, "a map of arguments");
    }
    for (const auto& entry : arguments->entries)
    {
        spec.arguments[entry.key] =
            entry.value.IsScalar() ? entry.value.text : WriteYamlLine(entry.value);
    }
}

ReplayedRecordings::ReplayedRecordings(uint32_t workers)
    : m_workers(workers)
{
}

void
ReplayedRecordings::Resolve(RateControlSpec& spec,
                            const ScenarioValue& control,
                            const std::string& name,
                            uint32_t round,
                            std::optional<uint32_t> workers)
{
    const uint32_t senders = workers.value_or(m_workers);
    const bool hasOne = spec.type == "record-rate";
    for (std::size_t i = 0; i < spec.controllers.size(); ++i)
    {
        const auto& inner = hasOne ? *control.FindPath("opts.rateController")
                                   : control.FindPath("opts.rateControllers")->items[i];
        const std::string option = hasOne ? "rateController" : "rateControllers[]";
        Resolve(spec.controllers[i], inner, name + ".opts." + option, round, workers);
    }
    const auto written = raterecording::FillRound(spec.GetText("pathTemplate"), round);
    if (!written.empty())
    {
        spec.texts["pathTemplate"] = written; // rounds that prepare others may come between
    }
    if (spec.type == "record-rate")
    {
        if (!IsFileName(std::filesystem::path(written).filename().string()))
        {
            throw ScenarioError(control.FindPath("opts.pathTemplate")->location,
                                name + ".opts.pathTemplate",
                                "a path that ends in the name of a file",
                                written);
        }
        m_recorded.merge(NameRecordings(written, round, senders));
    }
    if (spec.type != "replay-rate")
    {
        return;
    }
    const auto names = NameRecordings(written, round, senders);
    if (std::includes(m_recorded.begin(), m_recorded.end(), names.begin(), names.end()))
    {
        return;
    }
    const auto& location = control.FindPath("opts.pathTemplate")->location;
    const auto path = ResolvePath(written, location);
    std::set<std::string> checked; // workers may share one
    for (uint32_t worker = 0; worker < senders; ++worker)
    {
        const auto file = raterecording::FillTemplate(path, round, worker);
        if (checked.insert(file).second)
        {
            CheckFile(file, spec, location, name + ".opts");
        }
    }
    spec.texts["pathTemplate"] = path;
}

} // namespace iotledger
} // namespace ns3
