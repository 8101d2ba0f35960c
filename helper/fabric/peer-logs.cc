/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-logs.h"

#include "ns3/fabric-network.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/write-error.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <memory>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

PeerLogs::PeerLogs(const FabricNetwork& network)
    : m_epoch(network.GetEpoch())
{
    for (const auto& peer : network.GetPeers())
    {
        Watch(*peer, m_logs[peer->GetEnvironment().name]);
    }
}

void
PeerLogs::Watch(FabricPeer& peer, std::string& log) const
{
    using Text = const std::string&;
    const auto whole = [](Time time) {
        return std::to_string(time.GetNanoSeconds() / 1'000'000) + "ms";
    };
    const auto validated = std::make_shared<std::map<std::string, Time>>(); // last, by channel
    peer.TraceConnectWithoutContext("BlockValidated",
                                    MakeSink<Text, uint64_t>([validated](Text channel, uint64_t) {
                                        (*validated)[channel] = Simulator::Now();
                                    }));
    const auto timed = [this, &log, whole, validated](Text channel,
                                                      uint64_t number,
                                                      uint32_t transactions,
                                                      Time validation,
                                                      Time commit) {
        const auto block = Format(" block [{}] ", number);
        Add(log,
            validated->at(channel),
            "committer.txvalidator",
            "Validate",
            Format("[{}] Validated{}in {}", channel, block, whole(validation)));
        Add(log,
            Simulator::Now(),
            "kvledger",
            "commit",
            Format("[{}] Committed{}with {} transaction(s) in {}",
                   channel,
                   block,
                   transactions,
                   whole(commit)));
    };
    peer.TraceConnectWithoutContext("BlockTimed",
                                    MakeSink<Text, uint64_t, uint32_t, Time, Time>(timed));
    peer.TraceConnectWithoutContext(
        "ChaincodeFinished",
        MakeSink<Text, Text, Text, Time>(
            [this, &log, whole](Text channel, Text transaction, Text chaincode, Time duration) {
                Add(log,
                    Simulator::Now(),
                    "endorser",
                    "callChaincode",
                    Format("finished chaincode: {} duration: {} channel={} txID={}",
                           chaincode,
                           whole(duration),
                           channel,
                           transaction.substr(0, 8)));
            }));
    peer.TraceConnectWithoutContext(
        "CallAnswered",
        MakeSink<Text, Text, Time>([this, &log](Text method, Text code, Time duration) {
            const auto slash = method.rfind('/');
            Add(log,
                Simulator::Now(),
                "comm.grpc.server",
                "func1",
                Format("unary call completed grpc.service={} grpc.method={} grpc.code={} "
                       "grpc.call_duration={:f}ms",
                       method.substr(1, slash - 1),
                       method.substr(slash + 1),
                       code,
                       duration.GetSeconds() * 1e3));
        }));
}

void
PeerLogs::Add(std::string& log,
              Time time,
              const char* logger,
              const char* function,
              const std::string& message) const
{
    const int64_t milliseconds = time.GetNanoSeconds() / 1'000'000;
    const std::time_t seconds = m_epoch + milliseconds / 1000;
    std::tm utc{};
    gmtime_r(&seconds, &utc);
    std::array<char, 32> date{};
    std::strftime(date.data(), date.size(), "%F %T.", &utc);
    log += Format("{}{:03} UTC INFO [{}] {} -> {}\n",
                  date.data(),
                  milliseconds % 1000,
                  logger,
                  function,
                  message);
}

void
PeerLogs::Write(const std::string& folder) const
{
    std::error_code error; // if this fails, so does writing the first log
    std::filesystem::create_directories(folder, error);
    for (const auto& [peer, log] : m_logs)
    {
        const auto path = std::filesystem::path(folder) / (peer + ".log");
        std::ofstream file(path, std::ios::binary);
        file << log;
        file.close();
        if (!file)
        {
            throw WriteError(Format("{}: cannot write: {}", path.string(), std::strerror(errno)));
        }
    }
}

} // namespace iotledger
} // namespace ns3
