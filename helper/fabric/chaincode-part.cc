/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-part.h"

#include "ns3/boolean.h"
#include "ns3/chaincode-builder.h"
#include "ns3/chaincode-checks.h"
#include "ns3/chaincode-process.h"
#include "ns3/chaincode-source.h"
#include "ns3/chaincode-spec.h"
#include "ns3/crashable.h"
#include "ns3/fabric-release.h"
#include "ns3/global-value.h"
#include "ns3/peer-machine.h"
#include "ns3/run-activity.h"
#include "ns3/run-interruption.h"
#include "ns3/scenario-point.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/write-error.h"

#include <algorithm>
#include <deque>
#include <fstream>
#include <nlohmann/json.hpp>
#include <numeric>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* TIMEOUT_KEY = "fabric.chaincodeTimeout";
constexpr const char* SKEW_KEY = "fabric.chaincodeClockSkew";

/// [ms] More than a process takes to start, and with 100 processes less than five minutes, which
/// contracts commonly allow between a transaction's timestamp and their clock.
constexpr int64_t DEFAULT_CLOCK_SKEW = 3000;

GlobalValue g_keepsProcesses("IotLedgerKeepChaincodeProcesses",
                             "Whether the processes of real chaincodes outlive a peer's crash and "
                             "the run, and serve the next run. "
                             "Only for runs that differ in nothing but their faults, and contracts "
                             "without global variables.",
                             BooleanValue(false),
                             MakeBooleanChecker());

using ChaincodeProcesses = std::map<std::string, std::shared_ptr<ChaincodeProcess>>;

/// @return the processes that serve all runs, by CHAINCODE.OWNER; null if each run has its own
ChaincodeProcesses*
FindKeptProcesses()
{
    static ChaincodeProcesses kept;
    BooleanValue isKeeping;
    g_keepsProcesses.GetValue(isKeeping);
    return isKeeping.Get() ? &kept : nullptr;
}

/// @return how messages name a chaincode. A service, and many a folder, is itself called chaincode.
std::string
NameChaincodeInMessages(const std::string& name)
{
    return name == "chaincode" ? name : "chaincode " + name;
}

/// A peer's crash kills its chaincode, whose global variables start afresh at the next call.
struct CrashingChaincode : Crashable
{
    explicit CrashingChaincode(ChaincodeProcess& own)
        : process(own)
    {
    }

    void Crash() override
    {
        process.Stop();
    }

    void Restart() override
    {
    }

    ChaincodeProcess& process;
};

class ChaincodePart : public SimulationPart
{
  public:
    ChaincodePart(SharedNetwork& network, FabricNetwork::Settings& settings)
        : m_network(network)
    {
        const auto specs = ReadChaincodes(network.scenario);
        for (std::size_t i = 0; i < specs.size(); ++i)
        {
            if (const ChaincodeSource source(specs[i].source); source.IsProgram())
            {
                settings.deployments.at(i).make =
                    [byPeer = MakeProcesses(specs[i], source, settings.organizations)](
                        const std::string& peer) { return byPeer.at(peer); };
            }
        }
    }

    void Start(std::function<void()> /* ended */) override
    {
        const auto sink = MakeSink(&ChaincodePart::HandleExecuted, this);
        for (const auto& own : m_network.nodes)
        {
            for (uint32_t i = 0; i < own.node->GetNApplications(); ++i)
            {
                own.node->GetApplication(i)->TraceConnectWithoutContext("ChaincodeExecuted", sink);
            }
        }
        for (const auto& [name, process] : m_processes)
        {
            if (m_network.scenario.Has("serve") && m_failure.empty()) // the start would be a lag
            {
                process->Start();
            }
        }
        ThrowFailure();
    }

    void Halt() override
    {
        Dispose();
        ThrowFailure(); // before another part complains of what it has caused
    }

    void Write(const std::string& folder) const override
    {
        const auto logs = std::filesystem::path(folder) / "logs";
        std::filesystem::create_directories(logs);
        for (const auto& [name, process] : m_processes)
        {
            if (const auto* log = process->GetLog(); log && !log->IsEmpty())
            {
                log->Write(logs / (name + ".log"));
            }
        }
        const auto path = logs / "functions.json";
        const auto lossy = nlohmann::json::error_handler_t::replace;
        if (!(std::ofstream(path) << DescribeFunctions().dump(2, ' ', false, lossy) << '\n'
                                  << std::flush))
        {
            throw WriteError("cannot write " + path.string());
        }
    }

    void Describe(RunStatistics& statistics) const override
    {
        const auto warn = [&statistics](const std::string& chaincode, const std::string& text) {
            statistics.diagnostics.push_back({DiagnosticCode::CHAINCODE,
                                              {},
                                              "",
                                              "",
                                              chaincode,
                                              NameChaincodeInMessages(chaincode) + ": " + text});
        };
        for (const auto& [chaincode, text] : m_warnings)
        {
            warn(chaincode, text);
        }
        std::set<std::string> rejecting; // chaincodes
        for (const auto& [name, process] : m_processes)
        {
            const auto chaincode = name.substr(0, name.find('.'));
            const auto reason = process->FindUnhandledRejection();
            if (reason && rejecting.insert(chaincode).second)
            {
                warn(chaincode,
                     Format("unhandled promise rejection ({}); see logs/{}.log in the run's folder",
                            *reason,
                            name));
            }
        }
    }

    void Dispose() override
    {
        for (const auto& [name, process] : m_processes)
        {
            if (m_kept && process && !process->HasFailed())
            {
                (*m_kept)[name] = process;
            }
            else if (process)
            {
                process->Stop();
            }
        }
    }

  private:
    /// Sums over the calls of a function.
    struct Function
    {
        uint64_t calls{0};
        double wallSeconds{0};          //!< [s]
        std::vector<double> cpuSeconds; //!< [s] of each call, as far as it is known
        uint64_t proposals{0};          //!< calls that did not come from another chaincode
        Time simulated;                 //!< of these
    };

    static void Watch()
    {
        if (RunInterruption::HasHappened())
        {
            throw ProgramError("was interrupted");
        }
    }

    /// @return the process of each peer, by the peer's name
    ChaincodeProcesses MakeProcesses(const ChaincodeSpec& spec,
                                     const ChaincodeSource& source,
                                     const std::vector<OrganizationSpec>& organizations)
    {
        const auto& scenario = m_network.scenario;
        ChaincodeProcess::Settings settings;
        settings.name = spec.name;
        const auto command = MakeCommand(spec, source);
        settings.address = source.text;
        settings.writeBatch = FabricRelease::Get(scenario.GetText("fabric.version")).writeBatch;
        if (scenario.Find(TIMEOUT_KEY))
        {
            settings.timeout = scenario.GetTime(TIMEOUT_KEY).GetSeconds();
        }
        const auto skew = scenario.Find(SKEW_KEY) ? scenario.GetTime(SKEW_KEY).GetMilliSeconds()
                                                  : DEFAULT_CLOCK_SKEW;
        ChaincodeProcesses byPeer;
        int64_t clockAhead = 0; // [ms]
        for (uint32_t index = 0; index < organizations.size(); ++index)
        {
            const auto& organization = organizations[index];
            for (uint32_t number = 1; number <= organization.CountEndorsingPeers(); ++number)
            {
                const auto peer = organization.GetNodeName(number);
                const auto owner = NameProcessOwner(scenario, source, organization, number);
                auto& process = m_processes[spec.name + "." + owner];
                if (!process)
                {
                    settings.command = command;
                    if (owner != "all")
                    {
                        // Endorsers are of different organizations, unless there is only one.
                        const auto zone =
                            organizations.size() > 1 ? index + 2 * (number - 1) : number - 1;
                        settings.command.environment.merge( // the user's variables stay
                            PeerMachine{owner, zone, clockAhead}.GetEnvironment());
                        clockAhead += skew;
                    }
                    settings.logFile = "logs/" + spec.name + "." + owner + ".log";
                    settings.mspId = organization.GetMspId();
                    settings.title = NameChaincodeInMessages(spec.name) +
                                     (settings.command.arguments.empty() ? " at " + source.text
                                      : owner == "all"                   ? ""
                                                                         : " of " + owner);
                    process = TakeProcess(spec.name + "." + owner, settings);
                }
                if (owner == peer && !m_kept)
                {
                    m_network.faults.AddProgram(peer, m_crashing.emplace_back(*process));
                }
                byPeer[peer] = process;
            }
        }
        return byPeer;
    }

    /// @return the process that an earlier run has left under @p key, or else a new one
    std::shared_ptr<ChaincodeProcess> TakeProcess(const std::string& key,
                                                  const ChaincodeProcess::Settings& settings)
    {
        if (!m_kept || m_kept->count(key) == 0)
        {
            return std::make_shared<ChaincodeProcess>(settings, Listen(settings.name));
        }
        auto process = m_kept->extract(key).mapped();
        process->SetCallbacks(Listen(settings.name));
        return process;
    }

    /// Builds the chaincode, if it is a folder. @throws RunError
    ProgramCommand MakeCommand(const ChaincodeSpec& spec, const ChaincodeSource& source)
    {
        ProgramCommand command;
        try
        {
            if (source.kind == ChaincodeSource::Kind::FOLDER)
            {
                const RunActivity activity("building " + NameChaincodeInMessages(spec.name));
                const auto warn = [&](const std::string& text) {
                    m_warnings.emplace(spec.name, text);
                };
                command = ChaincodeBuilder(ChaincodeFolder(source.text), Watch, warn).Build();
            }
            else if (source.kind == ChaincodeSource::Kind::EXECUTABLE)
            {
                command.arguments = {source.text};
                command.folder = std::filesystem::path(source.text).parent_path();
                if (source.IsJar())
                {
                    command.arguments.insert(command.arguments.begin(), {"java", "-jar"});
                }
            }
        }
        catch (const ProgramError& error)
        {
            throw RunError(DiagnosticCode::CHAINCODE,
                           Format("{}: it {}", NameChaincodeInMessages(spec.name), error.what()));
        }
        for (const auto& parameter : spec.parameters.entries)
        {
            command.environment[parameter.key] = parameter.value.text;
        }
        return command;
    }

    ChaincodeProcess::Callbacks Listen(const std::string& chaincode)
    {
        return {Watch,
                [this, chaincode](const ChaincodeProcess::Usage& usage) {
                    auto& function = m_functions[{chaincode, usage.function}];
                    ++function.calls;
                    function.wallSeconds += usage.wallSeconds;
                    if (usage.cpuSeconds)
                    {
                        function.cpuSeconds.push_back(*usage.cpuSeconds);
                    }
                },
                [this, chaincode](const std::string& topic, const std::string& text) {
                    if (m_topics.emplace(chaincode, topic).second) // each call may have its key
                    {
                        m_warnings.emplace(chaincode, text);
                    }
                },
                [this](const std::string& text) {
                    m_failure = m_failure.empty() ? text : m_failure;
                    Simulator::Stop();
                }};
    }

    void HandleExecuted(const std::string& chaincode, const std::string& name, Time cost)
    {
        auto& function = m_functions[{chaincode, name}];
        ++function.proposals;
        function.simulated += cost;
    }

    void ThrowFailure() const
    {
        if (!m_failure.empty())
        {
            throw RunError(DiagnosticCode::CHAINCODE, m_failure);
        }
    }

    /// @return for each function, times of a call [s]
    nlohmann::ordered_json DescribeFunctions() const
    {
        auto rows = nlohmann::ordered_json::array();
        const auto mean = [](double sum, uint64_t count) {
            return count > 0 ? nlohmann::ordered_json(sum / static_cast<double>(count)) : nullptr;
        };
        for (const auto& [names, function] : m_functions)
        {
            if (function.calls == 0) // of a chaincode that is not real
            {
                continue;
            }
            auto cpu = function.cpuSeconds;
            std::sort(cpu.begin(), cpu.end());
            rows.push_back(
                {{"chaincode", names.first},
                 {"function", names.second},
                 {"calls", function.calls},
                 {"simulatedCpuSeconds", mean(function.simulated.GetSeconds(), function.proposals)},
                 {"cpuSeconds", mean(std::accumulate(cpu.begin(), cpu.end(), 0.0), cpu.size())},
                 {"medianCpuSeconds", cpu.empty() ? mean(0, 0) : mean(cpu[cpu.size() / 2], 1)},
                 {"wallSeconds", mean(function.wallSeconds, function.calls)}});
        }
        return rows;
    }

    SharedNetwork& m_network;
    ChaincodeProcesses* m_kept{FindKeptProcesses()};
    ChaincodeProcesses m_processes; //!< by CHAINCODE.OWNER
    std::deque<CrashingChaincode> m_crashing;
    std::map<std::pair<std::string, std::string>, Function> m_functions; //!< by chaincode and name
    std::set<std::pair<std::string, std::string>> m_warnings;            //!< chaincodes and texts
    std::set<std::pair<std::string, std::string>> m_topics; //!< chaincodes and topics warned of
    std::string m_failure;                                  //!< the first
};

const ComponentDefinition CHAINCODE_PART(ADD_CHAINCODE_PART,
                                         [](Simulation& simulation, auto& settings) {
                                             simulation.Add<ChaincodePart>(settings);
                                         });

} // namespace
} // namespace iotledger
} // namespace ns3
