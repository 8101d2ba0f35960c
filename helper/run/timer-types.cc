/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "timer-types.h"

#include <algorithm>
#include <cstdlib>
#include <cxxabi.h>
#include <iterator>
#include <memory>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the classes and functions of ns-3 and of this module that a mangled @p type mentions,
/// in their order, except those that only carry an event
std::vector<std::string>
ListTimerOwners(const std::string& type)
{
    constexpr std::string_view CARRIERS[]{"", "EventImpl", "Lifeline", "MakeEvent", "Ptr", "Time"};
    constexpr std::string_view OUTER = "ns3::";
    const std::unique_ptr<char, void (*)(void*)> demangled(
        abi::__cxa_demangle(type.c_str(), nullptr, nullptr, nullptr),
        std::free);
    const std::string text = demangled ? demangled.get() : "";
    std::vector<std::string> owners;
    for (auto at = text.find(OUTER); at != std::string::npos; at = text.find(OUTER, at))
    {
        at += OUTER.size();
        for (const std::string_view inner : {"iotledger::", "(anonymous namespace)::"})
        {
            at += text.compare(at, inner.size(), inner) == 0 ? inner.size() : 0;
        }
        auto name = text.substr(at, text.find_first_of(":<>(),*&[ ", at) - at);
        if (std::find(std::begin(CARRIERS), std::end(CARRIERS), name) == std::end(CARRIERS))
        {
            owners.push_back(std::move(name));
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
    return {"", owners.empty() ? "timer" : "timer of " + owners.front()};
}

} // namespace iotledger
} // namespace ns3
