/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stateful-rounds.h"

#include "ns3/argument-template.h"
#include "ns3/workload-section.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What a call does with the state.
enum class StateAccess
{
    NONE,
    SAME_QUERY, //!< reads the same keys, however long its round is
    QUERY,      //!< reads other keys as its round goes on
    PUT,        //!< writes the key in its first argument, and reads nothing
    CREATE,     //!< likewise, but fails if that key exists
    CHANGE,     //!< reads and writes only keys that exist
    UNKNOWN,
};

/// An operation as a round calls it.
struct RoundCall
{
    std::string operation{};
    StateAccess access{StateAccess::UNKNOWN};
    std::string key{};       //!< the template of its first argument
    std::string keyPrefix{}; //!< with which all values of that template begin
    bool progresses{false};
};

using DistinctCalls = std::map<std::pair<std::string, StateAccess>, RoundCall>;

/// @return the context of a round's first transaction.
ArgumentContext
MakeFirstContext(const RoundSpec& round)
{
    ArgumentContext context;
    context.round = round.label;
    context.client = "client1";
    context.arguments = &round.arguments;
    context.draw = [](uint64_t) { return 0; };
    return context;
}

/// @return the context of a later transaction of the same client.
ArgumentContext
MakeLaterContext(const RoundSpec& round)
{
    auto context = MakeFirstContext(round);
    context.index = context.number = 1;
    context.now = Seconds(1);
    return context;
}

/// @return whether a template changes as a round goes on. @throws std::invalid_argument
bool
Progresses(const std::string& text, const RoundSpec& round)
{
    const ArgumentTemplate argument(text);
    return argument.Fill(MakeFirstContext(round)) != argument.Fill(MakeLaterContext(round));
}

/// @return the start of a template up to its first placeholder. All clients are named client….
std::string
FindKeyPrefix(const std::string& key)
{
    const auto placeholder = key.find("${");
    const bool isClient = placeholder != std::string::npos && placeholder == key.find("${client}");
    return key.substr(0, placeholder) + (isClient ? "client" : "");
}

/// @return whether any argument of an operation does. @throws std::invalid_argument
bool
Progresses(const OperationSpec& operation, const RoundSpec& round)
{
    const auto templates = operation.GetTemplates();
    return std::any_of(templates.begin(), templates.end(), [&round](const std::string& text) {
        return Progresses(text, round);
    });
}

/// @throws std::invalid_argument if the round lacks an argument of the operation.
StateAccess
FindAccess(const OperationSpec& operation, const RoundSpec& round, const std::string& chaincode)
{
    // The functions of asset-transfer-basic.cc and key-value-chaincode.cc.
    static const std::map<std::string, StateAccess> builtIn{
        {"CreateAsset", StateAccess::CREATE},
        {"Del", StateAccess::CHANGE},
        {"DeleteAsset", StateAccess::CHANGE},
        {"Noop", StateAccess::NONE},
        {"Put", StateAccess::PUT},
        {"PutT", StateAccess::PUT},
        {"TransferAsset", StateAccess::CHANGE},
        {"UpdateAsset", StateAccess::CHANGE},
    };
    const auto found = builtIn.find(operation.function);
    const bool isBuiltIn = found != builtIn.end() && operation.chaincode.empty() &&
                           (chaincode == "asset-transfer-basic" || chaincode == "key-value");
    const auto access = isBuiltIn ? found->second : StateAccess::UNKNOWN;
    if (access == StateAccess::NONE || !round.isReadOnly.value_or(operation.isReadOnly))
    {
        return access;
    }
    return Progresses(operation, round) ? StateAccess::QUERY : StateAccess::SAME_QUERY;
}

std::vector<RoundCall>
ListRoundCalls(const RoundSpec& round,
               const OperationTable& operations,
               const std::string& chaincode)
{
    std::vector<RoundCall> calls;
    for (const auto& [name, weight] : round.operations)
    {
        const auto found = operations.find(name);
        if (found == operations.end())
        {
            return {RoundCall()}; // CheckRounds refuses it
        }
        const auto& operation = found->second;
        const auto key = operation.arguments.empty() ? "" : operation.arguments.front();
        try
        {
            calls.push_back({name,
                             FindAccess(operation, round, chaincode),
                             key,
                             FindKeyPrefix(key),
                             Progresses(operation, round)});
        }
        catch (const std::invalid_argument&)
        {
            return {RoundCall()}; // likewise
        }
    }
    return round.module.empty() ? calls : std::vector{RoundCall()};
}

bool
HasPlaceholder(const RoundCall& call, const char* placeholder)
{
    return call.key.find(placeholder) != std::string::npos;
}

/// @return whether another call may write a key that a call is going to create.
bool
MayTakeKey(const RoundCall& other, const RoundCall& call)
{
    if (other.access != StateAccess::PUT && other.access != StateAccess::CREATE)
    {
        return other.access == StateAccess::UNKNOWN;
    }
    const bool continuesNumbers =
        other.operation == call.operation && HasPlaceholder(call, "${number}");
    if (continuesNumbers || (HasPlaceholder(call, "${uuid}") && other.key == call.key))
    {
        return false;
    }
    return other.keyPrefix.starts_with(call.keyPrefix) ||
           call.keyPrefix.starts_with(other.keyPrefix);
}

/// @return whether a call finds nothing that any call has written.
/// @param ofRound the calls of its round, among which it is
bool
FindsNothing(const RoundCall& call,
             const std::vector<RoundCall>& ofRound,
             const DistinctCalls& earlier)
{
    if (call.access != StateAccess::CREATE)
    {
        return call.access == StateAccess::NONE || call.access == StateAccess::PUT;
    }
    bool isNewKey = HasPlaceholder(call, "${number}") || HasPlaceholder(call, "${index}") ||
                    HasPlaceholder(call, "${uuid}");
    for (const auto& other : ofRound)
    {
        isNewKey = isNewKey && (&other == &call || !MayTakeKey(other, call));
    }
    for (const auto& [identity, other] : earlier)
    {
        isNewKey = isNewKey && !MayTakeKey(other, call);
    }
    return isNewKey;
}

} // namespace

std::vector<bool>
FindStatefulRounds(const WorkloadSettings& settings,
                   const std::string& chaincode,
                   bool hasOtherWriters)
{
    DistinctCalls earlier;
    std::vector<bool> onlyRepeatsQueries;
    std::size_t readingRounds = 0; // up to the last one that finds anything
    for (const auto& round : settings.workload.rounds)
    {
        const auto calls = ListRoundCalls(round, settings.operations, chaincode);
        onlyRepeatsQueries.push_back(!hasOtherWriters);
        for (const auto& call : calls)
        {
            if (call.access != StateAccess::SAME_QUERY && call.access != StateAccess::NONE)
            {
                onlyRepeatsQueries.back() = false;
            }
            if (!FindsNothing(call, calls, earlier))
            {
                readingRounds = onlyRepeatsQueries.size();
            }
        }
        for (const auto& call : calls)
        {
            earlier.emplace(std::pair(call.operation, call.access), call);
        }
    }
    std::vector<bool> areStateful;
    areStateful.reserve(onlyRepeatsQueries.size());
    for (std::size_t place = 0; place < onlyRepeatsQueries.size(); ++place)
    {
        areStateful.push_back(place < readingRounds && !onlyRepeatsQueries[place]);
    }
    return areStateful;
}

std::vector<RoundAccess>
FindRoundAccess(const WorkloadSettings& settings, const std::string& chaincode)
{
    DistinctCalls earlier;
    std::vector<RoundAccess> accesses;
    for (const auto& round : settings.workload.rounds)
    {
        const auto calls = ListRoundCalls(round, settings.operations, chaincode);
        auto& access = accesses.emplace_back();
        for (const auto& call : calls)
        {
            access.progresses |= call.progresses;
            access.findsState |= !FindsNothing(call, calls, earlier);
            access.isOrdered |=
                call.access != StateAccess::QUERY && call.access != StateAccess::SAME_QUERY;
        }
        for (const auto& call : calls)
        {
            earlier.emplace(std::pair(call.operation, call.access), call);
        }
    }
    return accesses;
}

} // namespace iotledger
} // namespace ns3
