/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-checks.h"

#include "ns3/chaincode-folder.h"
#include "ns3/chaincode-source.h"
#include "ns3/chaincode-spec.h"
#include "ns3/loopback-socket.h"
#include "ns3/scenario-point.h"

#include <set>
#include <unistd.h>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Of a run. Each takes some 80 MB if it runs on Node.js.
constexpr std::size_t MOST_CHAINCODE_PROCESSES = 100;

/// @throws std::invalid_argument that says what is wrong with it
void
CheckProgram(const ChaincodeSource& source)
{
    std::error_code ignored;
    if (source.kind == ChaincodeSource::Kind::FOLDER)
    {
        static_cast<void>(ChaincodeFolder(source.text));
    }
    else if (source.kind == ChaincodeSource::Kind::ADDRESS)
    {
        if (!LoopbackSocket::IsAddress(source.text))
        {
            throw std::invalid_argument("the host must be localhost, 127.N.N.N or [::1], and the "
                                        "port from 1 to 65535");
        }
    }
    else if (!std::filesystem::is_regular_file(source.text, ignored))
    {
        throw std::invalid_argument("there is no such file or folder");
    }
    else if (access(source.text.c_str(), source.IsJar() ? R_OK : R_OK | X_OK) != 0)
    {
        throw std::invalid_argument("the file is not executable; name the folder of a source file");
    }
}

} // namespace

void
CheckChaincodePrograms(const ScenarioPoint& scenario,
                       const std::vector<OrganizationSpec>& organizations)
{
    // With more, the last process would be past the dates that the runtimes can handle.
    if (const auto* key = "fabric.chaincodeClockSkew";
        scenario.Find(key) && scenario.GetTime(key) > Days(366))
    {
        scenario.Refuse(key, "at most 366 days");
    }
    std::set<std::pair<std::string, std::string>> processes; // chaincode and owner
    for (const auto& spec : ReadChaincodes(scenario))
    {
        const ChaincodeSource source(spec.source);
        if (!source.IsProgram())
        {
            continue;
        }
        const auto key = spec.GetKey("chaincode");
        try
        {
            CheckProgram(source);
        }
        catch (const ScenarioError& refusal) // about a line in one of the program's files
        {
            auto error = refusal.GetDiagnostics().front();
            error.key = key;
            throw ScenarioError(error);
        }
        catch (const std::invalid_argument& error)
        {
            const auto* written = scenario.FindWritten(key);
            throw ScenarioError(scenario.GetLocation(key),
                                key,
                                "a chaincode's folder, an executable, or an address on loopback",
                                written ? written->text : source.text,
                                error.what());
        }
        for (const auto& [name, location, value] : spec.parameters.entries)
        {
            if (!value.IsScalar() || name.find('=') != std::string::npos ||
                source.kind == ChaincodeSource::Kind::ADDRESS)
            {
                throw ScenarioError(location,
                                    spec.GetKey("chaincodeParameters"),
                                    "environment variables with a single value each, for a "
                                    "chaincode that the run starts",
                                    name);
            }
        }
        for (const auto& organization : organizations)
        {
            for (uint32_t peer = 1; peer <= organization.CountEndorsingPeers(); ++peer)
            {
                processes.emplace(spec.name,
                                  NameProcessOwner(scenario, source, organization, peer));
            }
        }
        if (processes.size() > MOST_CHAINCODE_PROCESSES)
        {
            throw ScenarioError(scenario.GetLocation(key),
                                key,
                                "at most 100 chaincode processes",
                                std::to_string(processes.size()),
                                "peers can share them: set fabric.chaincodeProcess");
        }
    }
}

std::string
NameProcessOwner(const ScenarioPoint& scenario,
                 const ChaincodeSource& source,
                 const OrganizationSpec& organization,
                 uint32_t peer)
{
    const auto sharing = scenario.FindText("fabric.chaincodeProcess");
    if (sharing == "shared" || source.kind == ChaincodeSource::Kind::ADDRESS)
    {
        return "all";
    }
    return sharing == "per-organization" ? organization.name : organization.GetNodeName(peer);
}

const ComponentDefinition CHAINCODE_CHECKS(CHECK_CHAINCODE_PROGRAMS, CheckChaincodePrograms);

} // namespace iotledger
} // namespace ns3
