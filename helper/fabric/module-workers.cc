/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "module-workers.h"

#include "ns3/diagnostic-code.h"
#include "ns3/freezer.h"
#include "ns3/module-process.h"
#include "ns3/pem-encoding.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/workload-clients.h"
#include "ns3/write-error.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <limits>
#include <nlohmann/json.hpp>
#include <sstream>
#include <stdexcept>
#include <sys/stat.h>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

SharedBytes
DecodeModuleBytes(const nlohmann::json& text)
{
    return DecodeBase64(text.get<std::string>()).value_or(SharedBytes());
}

TransactionRequest
DecodeModuleRequest(const nlohmann::json& asked)
{
    TransactionRequest request;
    asked.at("channel").get_to(request.channel);
    asked.at("chaincode").get_to(request.chaincode);
    asked.at("isReadOnly").get_to(request.isReadOnly);
    asked.at("endorsers").get_to(request.endorsingOrganizations);
    request.arguments.emplace_back(asked.at("function").get<std::string>());
    for (const auto& argument : asked.at("arguments"))
    {
        request.arguments.push_back(DecodeModuleBytes(argument));
    }
    for (const auto& entry : asked.at("transient"))
    {
        request.transient[DecodeModuleBytes(entry.at(0)).ToString()] =
            DecodeModuleBytes(entry.at(1)).ToString();
    }
    return request;
}

/// @return a new temporary folder, by a path without links. @throws ProgramError
std::string
MakeScratchFolder()
{
    const char* named = std::getenv("TMPDIR");
    const std::string parent = named && *named ? named : "/tmp";
    std::error_code error;
    auto path = (std::filesystem::canonical(parent, error) / "iot-ledger-caliper-XXXXXX").string();
    if (error || !mkdtemp(path.data()))
    {
        throw ProgramError(Format("cannot create a folder in {}: {}",
                                  parent,
                                  error ? error.message() : std::strerror(errno)));
    }
    return path;
}

/// Copies the files that modules have written. Those that were given to them have the time 0.
void
KeepWrittenFiles(const std::filesystem::path& workspace, const std::filesystem::path& target)
{
    for (const auto& entry : std::filesystem::recursive_directory_iterator(workspace))
    {
        struct stat status = {};
        if (lstat(entry.path().c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
            status.st_mtime != 0)
        {
            const auto copy = target / entry.path().lexically_relative(workspace);
            std::filesystem::create_directories(copy.parent_path());
            std::filesystem::copy_file(entry,
                                       copy,
                                       std::filesystem::copy_options::overwrite_existing);
        }
    }
}

/// @return the last lines of a log, each after a line break.
std::string
GetLastLogLines(const std::string& log)
{
    constexpr std::size_t MOST_BYTES = 8'192;
    constexpr std::ptrdiff_t MOST_LINES = 20;
    std::string tail = "\n" + log;
    tail.pop_back();
    tail.erase(0, tail.find('\n', tail.size() - std::min(tail.size(), MOST_BYTES)));
    while (std::count(tail.begin(), tail.end(), '\n') > MOST_LINES)
    {
        tail.erase(0, tail.find('\n', 1));
    }
    return tail;
}

} // namespace

/// The requests of one call of sendRequests.
struct ModuleWorkers::Batch
{
    uint32_t worker;
    uint32_t processes;   //!< started when it was sent
    nlohmann::json event; //!< that hands the results to the module
    std::size_t unfinished;
    std::function<void(bool isSuccess)> counted; //!< null: they do not count for the round
};

ModuleWorkers::ModuleWorkers(const ScenarioPoint& scenario,
                             const FabricNetwork& network,
                             const FabricNetwork::Settings& settings,
                             WorkloadRun& workload,
                             LedgerSubmitter& submitter)
    : m_scenario(scenario),
      m_network(network),
      m_settings(settings),
      m_workload(workload),
      m_submitter(submitter),
      m_names(CaliperNetwork::Read(scenario.Find("workload.network"))),
      m_seeds(CreateObject<UniformRandomVariable>())
{
}

ModuleWorkers::~ModuleWorkers()
{
    m_workers.clear();
    if (!m_scratch.empty())
    {
        std::error_code ignored;
        std::filesystem::remove_all(m_scratch, ignored); // it follows no link
    }
}

void
ModuleWorkers::SetStepEndedCallback(std::function<void(const std::string&)> ended)
{
    m_stepEnded = std::move(ended);
}

int64_t
ModuleWorkers::AssignStreams(int64_t stream)
{
    m_seeds->SetStream(stream);
    return 1;
}

void
ModuleWorkers::Initialize(uint32_t round, std::function<void()> done)
{
    const auto& workload = m_scenario.Get<LedgerSettings>().workload;
    const auto& rounds = workload.rounds;
    auto first = round; // of its benchmark
    while (first > 0 && rounds[first - 1].benchmark == rounds[round].benchmark)
    {
        --first;
    }
    const uint32_t workers = workload.CountWorkers(rounds[round]);
    const bool needsProcesses = m_workers.size() != workers || m_round < first;
    m_round = round;
    m_counted = AddPhase("");
    m_uncounted = AddPhase("-prepare");
    m_isInitializing = true;
    if (needsProcesses)
    {
        StartProcesses(workers);
    }
    // Caliper does not know the rounds that workload.modules inserts to prepare others.
    const auto isCalipers = [](const auto& own) { return own.isReported || !own.module.empty(); };
    RunStep({{"type", "initialize"},
             {"module", rounds[round].module},
             {"round", std::count_if(rounds.begin() + first, rounds.begin() + round, isCalipers)},
             {"organization", rounds[round].organization},
             {"arguments", rounds[round].arguments}},
            std::move(done));
}

void
ModuleWorkers::SubmitTransaction(uint32_t worker)
{
    // Far more than a module that samples or waits needs, and some seconds of real time.
    constexpr uint64_t MOST_IDLE_TURNS = 20'000;
    if (!m_isStopped && m_counted->round.txNumber > 0 &&
        ++m_workers[worker].idleTurns > MOST_IDLE_TURNS)
    {
        Fail(worker,
             Format("submitTransaction was called {} times in a row without a request, so the "
                    "round cannot reach its txNumber",
                    MOST_IDLE_TURNS));
    }
    Tell(worker, {{"type", "submit"}});
}

void
ModuleWorkers::CleanUp(std::function<void()> done)
{
    RunStep({{"type", "cleanup"}}, std::move(done));
}

void
ModuleWorkers::Stop()
{
    m_isStopped = true;
    for (auto& worker : m_workers)
    {
        worker.timer.Cancel();
        worker.process.reset();
    }
}

void
ModuleWorkers::EndStep()
{
    const auto done = std::exchange(m_stepDone, nullptr);
    if (!done)
    {
        return;
    }
    m_stepEnded(m_uncounted->round.label);
    if (std::exchange(m_isInitializing, false))
    {
        m_uncounted = AddPhase("-cleanup");
        if (!m_isStopped)
        {
            done();
        }
        return;
    }
    const auto& rounds = m_scenario.Get<LedgerSettings>().workload.rounds;
    if (m_round + 1 == rounds.size())
    {
        Stop(); // or a timer that a module has left would go on sending
    }
    done();
}

const std::string&
ModuleWorkers::GetFailure() const
{
    return m_failure;
}

const std::vector<Diagnostic>&
ModuleWorkers::GetWarnings() const
{
    return m_warnings;
}

void
ModuleWorkers::Write(const std::string& folder) const
{
    if (!m_workspace.empty())
    {
        KeepWrittenFiles(m_workspace, folder + "/workspace");
    }
    const auto path = folder + "/caliper.log";
    if (!m_log.empty() && !(std::ofstream(path, std::ios::binary) << m_log << std::flush))
    {
        throw WriteError(path + ": cannot write: the modules' log");
    }
}

/// @return the fields of the event `start` that are the same for all workers.
nlohmann::json
ModuleWorkers::DescribeNetwork() const
{
    nlohmann::json start{{"type", "start"},
                         {"workspace", m_scenario.GetText("workload.workspace")},
                         {"scratch", m_scratch},
                         {"isNamed", m_scenario.GetText("fabric.chaincodeName") != "none"},
                         {"epoch", m_settings.epoch},
                         {"workers", m_workers.size()},
                         {"hasDirectClients", m_settings.hasDirectClients},
                         {"hasMutualTls", m_settings.hasMutualTls},
                         {"channels", m_settings.channels},
                         {"namedChannels", m_names.channels},
                         {"contracts", nlohmann::json::array()},
                         {"invokers", nlohmann::json::array()}};
    for (const auto& [alias, id, channel] : m_names.contracts)
    {
        start["contracts"].push_back({{"alias", alias}, {"id", id}, {"channel", channel}});
    }
    for (const auto& [msp, name] : m_names.invokers)
    {
        start["invokers"].push_back({{"msp", msp}, {"name", name}});
    }
    for (const auto& deployment : m_settings.deployments)
    {
        start["chaincodes"].push_back(deployment.name);
    }
    for (const auto& own : m_settings.organizations)
    {
        start["organizations"].push_back({{"name", own.name}, {"msp", own.GetMspId()}});
    }
    const auto invokers = AssignInvokers(m_scenario);
    for (std::size_t number = 0; number < invokers.size(); ++number)
    {
        const auto& identity = m_network.GetClients()[number]->GetIdentity();
        start["clients"].push_back({{"number", number},
                                    {"worker", number % m_settings.workers},
                                    {"msp", identity.GetMspId()},
                                    {"name", identity.GetCommonName()},
                                    {"channel", m_network.GetChannels(identity).at(0)}});
        if (invokers[number])
        {
            auto& client = start["clients"].back();
            client["invoker"] = *invokers[number];
            client["certificate"] = EncodePem(PEM_CERTIFICATE, identity.GetCertificate());
        }
    }
    return start;
}

void
ModuleWorkers::StartProcesses(uint32_t count)
{
    const std::string key = "workload.moduleTimeout";
    const Time timeout = m_scenario.Find(key)
                             ? m_scenario.GetTime(key)
                             : *quantity::ParseTime(ScenarioSchema::Get(key).GetDefault());
    for (auto& worker : m_workers)
    {
        worker.timer.Cancel();
    }
    m_workers = std::vector<Worker>(count);
    for (uint32_t worker = 0; worker < m_workers.size() && !m_isStopped; ++worker)
    {
        try
        {
            // Only a workspace that a result keeps is copied again; see caliper-worker.js.
            if (std::error_code ignored;
                m_scratch.empty() &&
                std::filesystem::exists(m_scenario.GetText("workload.workspace") + "/.origin.json",
                                        ignored))
            {
                m_scratch = MakeScratchFolder();
            }
            m_workers[worker].process = std::make_unique<ModuleProcess>(timeout);
        }
        catch (const ProgramError& error)
        {
            Fail(worker, error.what());
        }
    }
    auto start = DescribeNetwork();
    for (uint32_t worker = 0; worker < m_workers.size(); ++worker)
    {
        constexpr uint32_t MOST = std::numeric_limits<int32_t>::max();
        start["worker"] = worker;
        start["process"] = m_processes++;
        start["seed"] = {m_seeds->GetInteger(0, MOST), m_seeds->GetInteger(0, MOST)};
        Tell(worker, start);
    }
}

/// @param suffix of the round's label
ModuleWorkers::Phase*
ModuleWorkers::AddPhase(const std::string& suffix)
{
    const auto& rounds = m_scenario.Get<LedgerSettings>().workload.rounds;
    auto& phase = m_phases.emplace_back(Phase{rounds[m_round]});
    auto& label = phase.round.label;
    const auto hasLabel = [&label](const RoundSpec& other) { return other.label == label; };
    while (!suffix.empty() && std::any_of(rounds.begin(), rounds.end(), hasLabel))
    {
        label += suffix;
    }
    return &phase;
}

void
ModuleWorkers::RunStep(const nlohmann::json& event, std::function<void()> done)
{
    m_stepDone = std::move(done);
    m_workersInStep = m_workers.size();
    for (uint32_t worker = 0; worker < m_workers.size(); ++worker)
    {
        m_workers[worker].idleTurns = 0;
        Tell(worker, event);
    }
}

void
ModuleWorkers::Tell(uint32_t worker, nlohmann::json event)
{
    if (m_isStopped)
    {
        return;
    }
    event["now"] = Simulator::Now().GetNanoSeconds();
    event["shared"] = m_shared;
    try
    {
        auto& process = *m_workers[worker].process;
        const auto line = event.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
        const auto answer = nlohmann::json::parse(process.Exchange(line));
        HandleAnswer(worker, answer);
    }
    catch (const ProgramError& error)
    {
        Fail(worker, error.what());
    }
    catch (const nlohmann::json::exception& error)
    {
        Fail(worker, std::string("its process gave an invalid answer: ") + error.what());
    }
}

void
ModuleWorkers::HandleAnswer(uint32_t worker, const nlohmann::json& answer)
{
    m_shared = answer.value("shared", m_shared);
    m_workspace = answer.value("workspace", m_workspace);
    AddToLog(worker, WithoutScratch(answer.value("printed", "")));
    if (answer.contains("error"))
    {
        Fail(worker, answer.at("error").get<std::string>());
        return;
    }
    if (answer.contains("warning") && m_warnings.empty())
    {
        m_warnings.push_back(
            Diagnostic::Because(DiagnosticCode::WORKLOAD_MODULE,
                                {},
                                "",
                                Format("{}: cleanupWorkloadModule failed: {}",
                                       DescribePlace(worker),
                                       WithoutScratch(answer.at("warning").get<std::string>()))));
    }
    SetTimer(worker, answer);
    if (answer.contains("batches"))
    {
        for (const auto& batch : answer.at("batches"))
        {
            SendBatch(worker, batch);
        }
    }
    if (answer.contains("isDone") && --m_workersInStep == 0)
    {
        // A client may be in the middle of reporting a result, and the step's end disconnects it.
        Simulator::ScheduleNow([this] { EndStep(); });
    }
}

void
ModuleWorkers::SetTimer(uint32_t worker, const nlohmann::json& answer)
{
    const Freezer::Scope ofRun;
    auto& own = m_workers[worker];
    if (!answer.contains("wake"))
    {
        own.timer.Cancel();
        return;
    }
    const Time wake = std::max(NanoSeconds(answer.at("wake").get<int64_t>()), Simulator::Now());
    if (own.timer.IsExpired() || wake != own.wake)
    {
        own.timer.Cancel();
        own.wake = wake;
        own.timer = Simulator::Schedule(wake - Simulator::Now(), [this, worker] {
            m_workers[worker].timer = EventId();
            Tell(worker, {{"type", "timer"}});
        });
    }
}

void
ModuleWorkers::SendBatch(uint32_t worker, const nlohmann::json& asked)
{
    const auto& requests = asked.at("requests");
    const auto count = static_cast<uint32_t>(requests.size());
    const auto batch = std::make_shared<Batch>(
        Batch{worker,
              m_processes,
              nlohmann::json{{"type", "results"}, {"number", asked.at("number")}},
              count,
              m_workload.CountTransactions(worker, count)});
    Phase& phase = batch->counted ? *m_counted : *m_uncounted;
    m_workers[worker].idleTurns = 0;
    for (std::size_t index = 0; index < count; ++index)
    {
        const auto client = requests[index].at("client").get<std::size_t>();
        WorkloadTransaction transaction;
        transaction.round = m_round;
        transaction.worker = worker;
        transaction.indexInRound = phase.sent++;
        m_submitter.Send(phase.round,
                         transaction,
                         static_cast<uint32_t>(client % m_network.GetClients().size()),
                         DecodeModuleRequest(requests[index]),
                         [this, batch, index](const TransactionResult& result) {
                             HandleResult(*batch, index, result);
                         });
    }
}

void
ModuleWorkers::HandleResult(Batch& batch, std::size_t index, const TransactionResult& result)
{
    batch.event["results"][index] = {{"id", result.transactionId},
                                     {"isSuccess", result.IsSuccess()},
                                     {"ended", Simulator::Now().GetNanoSeconds()},
                                     {"payload", EncodeBase64(result.payload.ToString())},
                                     {"code", result.code},
                                     {"error", result.error}};
    // The module hears first: what it sends in response keeps its round from ending.
    if (--batch.unfinished == 0 && batch.processes == m_processes)
    {
        Tell(batch.worker, std::move(batch.event));
    }
    if (batch.counted && !result.IsInFlight())
    {
        batch.counted(result.IsSuccess());
    }
}

void
ModuleWorkers::AddToLog(uint32_t worker, const std::string& text)
{
    constexpr std::size_t LONGEST = 16 << 20; // [B]
    if (text.empty() || m_log.size() > LONGEST)
    {
        return;
    }
    std::ostringstream prefix;
    prefix << std::fixed << std::setprecision(6) << Simulator::Now().GetSeconds() << " s worker "
           << worker << ": ";
    std::istringstream lines(text);
    for (std::string line; m_log.size() <= LONGEST && std::getline(lines, line);)
    {
        m_log.append(prefix.str()).append(line, 0, LONGEST).append("\n");
    }
    m_log +=
        m_log.size() > LONGEST ? "The rest is omitted, because the log has reached 16 MB.\n" : "";
}

/// @return a text in which the paths of copied files are those of their originals.
std::string
ModuleWorkers::WithoutScratch(std::string text) const
{
    for (std::size_t at = 0;
         !m_scratch.empty() && (at = text.find(m_scratch, at)) != std::string::npos;)
    {
        text.erase(at, m_scratch.size());
    }
    return text;
}

std::string
ModuleWorkers::DescribePlace(uint32_t worker) const
{
    return Format("workload module {}, round {}, worker {}",
                  m_counted->round.module,
                  m_counted->round.label,
                  worker);
}

void
ModuleWorkers::Fail(uint32_t worker, const std::string& reason)
{
    m_failure =
        Format("{}: {}{}", DescribePlace(worker), WithoutScratch(reason), GetLastLogLines(m_log));
    Stop();
    Simulator::Stop();
}

const ComponentDefinition MODULE_WORKERS_MAKER(MAKE_MODULE_WORKERS, [](auto&... arguments) {
    return std::make_unique<ModuleWorkers>(arguments...);
});

} // namespace iotledger
} // namespace ns3
