/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "timer-types.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <iterator>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the classes and functions that a mangled @p type mentions, in their order, except those
/// that only carry an event. Each is its length and its name (Itanium C++ ABI, section 5.1.5),
/// here after a namespace. The demangler of libstdc++ 12 fails on many types of lambdas.
std::vector<std::string_view>
ListTimerOwners(std::string_view type)
{
    constexpr std::string_view CARRIERS[]{"EventImpl", "Lifeline", "MakeEvent", "Ptr", "Time"};
    std::vector<std::string_view> owners;
    for (std::size_t at = 0; at < type.size(); ++at)
    {
        const auto follows = [before = type.substr(0, at)](std::string_view scope) {
            return before.ends_with(scope);
        };
        std::size_t length = 0;
        const char* const end = std::from_chars(&type[at], type.data() + type.size(), length).ptr;
        const auto name = type.substr(end - type.data(), length);
        if (!name.empty() && std::isupper(static_cast<unsigned char>(name.front())) != 0 &&
            (follows("_") || follows("3ns3") || follows("iotledger") || follows("_GLOBAL__N_1")) &&
            std::find(std::begin(CARRIERS), std::end(CARRIERS), name) == std::end(CARRIERS))
        {
            owners.push_back(name);
        }
    }
    return owners;
}

} // namespace

const std::vector<TimerType>&
GetTimerTypes()
{
    static const std::vector<TimerType> types{
        {"batch-timeout", "BatchTimeout", {"TimedBlockCutter"}},
        {"bft-batch-interval", "RequestBatchMaxInterval"},
        {"bft-timer", "SmartBFT timer", {"BftChain"}},
        {"bft-synchronization", "wait for missing blocks", {"BftSynchronizer"}},
        {"consensus-timer", "consensus timer", {"ChainSupport"}},
        {"raft-tick", "Raft tick", {"RaftLoop"}},
        {"raft-forwarding", "timeout of forwarding to the leader", {"RaftChain"}},
        {"retry-delay", "retry delay", {"BlockPuller", "LedgerSubmitter"}},
        {"commit-timeout", "commit timeout", {"DirectTransaction"}},
        {"client-timer", "client timer", {"FabricClient"}},
        {"private-data-pull", "pullRetryThreshold of private data"},
        {"private-data-push", "pushAckTimeout of private data"},
        {"grpc-deadline", "deadline of"},
        {"grpc-reconnect", "gRPC reconnect delay", {"GrpcClient"}},
        {"grpc-timer", "gRPC timer", {"GrpcConnection"}},
        {"tcp-timer", "TCP timer", {"LinuxTcpSocket", "TcpSocketBase"}},
        {"link", "link", {"PointToPointNetDevice"}},
        {"keep-alive", "keep-alive or connect timeout"},
        {"mqtt-reconnect", "reconnect delay"},
        {"publish-interval", "publish interval", {"TelemetryPublisher"}},
        {"announce-interval", "announce interval", {"MtpRegistry"}},
        {"gateway-batch", "gateway batch timeout", {"PlatformGateway"}},
        {"action", "duration of the action", {"TimedAction"}},
        {"sleep", "sleep", {"DeviceNode"}},
        {"board-wake-up", "board wake-up"},
        {"network-join", "joining the network"},
        {"radio-wake-up", "radio wake-up"},
        {"fault", "duration of a fault", {"FaultSchedule"}},
        {"step-wait", "wait of a step"},
    };
    return types;
}

NamedTimer
NameTimer(const std::string& label)
{
    const auto space = std::min(label.find(' '), label.size());
    for (const auto& type : GetTimerTypes())
    {
        if (label.compare(0, space, type.code) == 0)
        {
            return {type.code, std::string(type.name) + label.substr(space)};
        }
    }
    if (label.find("3ns3") == std::string::npos)
    {
        return {"", label.empty() ? "timer" : label};
    }
    const auto owners = ListTimerOwners(label);
    for (const auto& owner : owners)
    {
        for (const auto& type : GetTimerTypes())
        {
            if (std::count(type.owners.begin(), type.owners.end(), owner) > 0)
            {
                return {type.code, std::string(type.name)};
            }
        }
    }
    return {"", owners.empty() ? "timer" : "timer of " + std::string(owners.front())};
}

} // namespace iotledger
} // namespace ns3
