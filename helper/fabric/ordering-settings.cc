/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ordering-settings.h"

#include "ns3/fabric-release.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/sweep-defaults.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace ordering
{
namespace
{

const std::string TYPE = "fabric.OrdererType";
const std::string VERSION = "fabric.version";
const std::string ORDERERS = "fabric.orderers";
const std::string BATCH_TIMEOUT = "fabric.BatchTimeout";
const std::string MAX_COUNT = "fabric.BatchSize.MaxMessageCount";
const std::string ABSOLUTE_BYTES = "fabric.BatchSize.AbsoluteMaxBytes";
const std::string PREFERRED_BYTES = "fabric.BatchSize.PreferredMaxBytes";
const std::string RAFT = "fabric.EtcdRaft.";
const std::string BFT = "fabric.SmartBFT.";
const std::string BFT_INTERVAL = BFT + "RequestBatchMaxInterval";

constexpr uint64_t FEWEST_FOR_BFT = 4; // orderers that tolerate one fault

using Options = SmartBftOptions;

template <typename Value>
using Members = std::vector<std::pair<const char*, Value Options::*>>;

const Members<Time> BFT_TIMES{
    {"RequestBatchMaxInterval", &Options::requestBatchMaxInterval},
    {"RequestForwardTimeout", &Options::requestForwardTimeout},
    {"RequestComplainTimeout", &Options::requestComplainTimeout},
    {"RequestAutoRemoveTimeout", &Options::requestAutoRemoveTimeout},
    {"ViewChangeResendInterval", &Options::viewChangeResendInterval},
    {"ViewChangeTimeout", &Options::viewChangeTimeout},
    {"LeaderHeartbeatTimeout", &Options::leaderHeartbeatTimeout},
    {"CollectTimeout", &Options::collectTimeout},
};
const Members<uint64_t> BFT_COUNTS{
    {"RequestBatchMaxCount", &Options::requestBatchMaxCount},
    {"IncomingMessageBufferSize", &Options::incomingMessageBufferSize},
    {"RequestPoolSize", &Options::requestPoolSize},
    {"LeaderHeartbeatCount", &Options::leaderHeartbeatCount},
};
const Members<uint64_t> BFT_SIZES{
    {"RequestBatchMaxBytes", &Options::requestBatchMaxBytes},
    {"RequestMaxBytes", &Options::requestMaxBytes},
};
const Members<bool> BFT_FLAGS{
    {"SyncOnStart", &Options::syncOnStart},
    {"SpeedUpViewChange", &Options::speedUpViewChange},
};

/// @return the axis of the sweep over @p key; null if there is none. It has its values only while
/// the sweep has yet to set its keys.
const ScenarioValue*
FindAxis(const ScenarioPoint& point, const std::string& key)
{
    const auto* sweep = point.FindWritten("sweep");
    return sweep ? sweep->Find(key) : nullptr;
}

bool
IsGiven(const ScenarioPoint& point, const std::string& key)
{
    return point.FindWritten(key) || FindAxis(point, key);
}

/// @return the releases that have the orderer type BFT or solo, the oldest first. Fabric 3 added
/// the one and removed the other. Source: Hyperledger Fabric v3.1.4, orderer/common/server/main.go.
std::vector<std::string>
ListReleases(const std::string& type)
{
    std::vector<std::string> versions;
    for (const auto& release : FabricRelease::GetAll())
    {
        if ((std::stoi(release.version) >= 3) == (type == "BFT"))
        {
            versions.push_back(release.version);
        }
    }
    return versions;
}

/// Gives all points of a sweep over the orderer type the defaults of BFT, if one of them uses it.
void
ShareDefaults(ScenarioPoint& point,
              const ScenarioValue& types,
              const std::map<std::string, std::string>& defaults)
{
    const auto isBft = [](const ScenarioValue& type) { return type.text == "BFT"; };
    if (std::none_of(types.items.begin(), types.items.end(), isBft))
    {
        return;
    }
    auto& shared = point.GetSettings<SweepDefaults>();
    const bool isMixed = !std::all_of(types.items.begin(), types.items.end(), isBft);
    const auto warn = [&](const std::string& reason, const std::string& hint = "") {
        if (isMixed)
        {
            shared.warnings.push_back(Diagnostic::Because(DiagnosticCode::SWEEP_DEFAULTS,
                                                          types.location,
                                                          "sweep." + TYPE,
                                                          reason,
                                                          hint));
        }
    };
    std::string chosen;
    for (const auto& [key, text] : defaults)
    {
        if (!IsGiven(point, key))
        {
            point.Set(key, text);
            shared.texts[key] = text;
            chosen.append(chosen.empty() ? "" : " and ").append(key).append(": ").append(text);
        }
    }
    if (!chosen.empty())
    {
        warn("all points use " + chosen + ", as BFT does by default, so that they are comparable");
    }
    if (point.FindWritten(BATCH_TIMEOUT) && !FindAxis(point, BATCH_TIMEOUT) &&
        !IsGiven(point, BFT_INTERVAL) &&
        point.GetTime(BATCH_TIMEOUT) != point.GetTime(BFT_INTERVAL))
    {
        warn(Format("BFT does not read {}, and cuts a block after {}",
                    BATCH_TIMEOUT,
                    point.GetText(BFT_INTERVAL)),
             "for equal timers, also set " + BFT_INTERVAL);
    }
}

void
CheckRelease(const ScenarioPoint& point)
{
    const auto& version = point.GetText(VERSION);
    const auto releases = ListReleases(point.GetText(TYPE));
    if (!std::ranges::contains(releases, version))
    {
        std::string versions;
        for (const auto& other : releases)
        {
            versions.append(versions.empty() ? "" : " or ").append(other);
        }
        point.Refuse(VERSION,
                     Format("{}, because Fabric {} has no OrdererType {}",
                            versions,
                            version,
                            point.GetText(TYPE)));
    }
}

/// Refuses the option @p shorter of SmartBFT if it exceeds @p longer, or else the one that is
/// given.
void
CheckOrder(const ScenarioPoint& point, const std::string& shorter, const std::string& longer)
{
    if (point.GetTime(BFT + shorter) <= point.GetTime(BFT + longer))
    {
        return;
    }
    if (point.FindWritten(BFT + shorter))
    {
        point.Refuse(BFT + shorter, Format("at most {}, {}", longer, point.GetText(BFT + longer)));
    }
    point.Refuse(BFT + longer, Format("at least {}, {}", shorter, point.GetText(BFT + shorter)));
}

void
CheckBftOptions(const ScenarioPoint& point)
{
    CheckOrder(point, "RequestForwardTimeout", "RequestComplainTimeout");
    CheckOrder(point, "RequestComplainTimeout", "RequestAutoRemoveTimeout");
    CheckOrder(point, "ViewChangeResendInterval", "ViewChangeTimeout");
    // Fabric validates the options while they still have the library's default RequestMaxBytes.
    constexpr uint64_t LIBRARY_REQUEST_BYTES = 10'240;
    const uint64_t least = std::max(LIBRARY_REQUEST_BYTES, point.GetCount(MAX_COUNT));
    if (point.GetSize(ABSOLUTE_BYTES) < least)
    {
        point.Refuse(ABSOLUTE_BYTES,
                     "at least " + quantity::FormatSize(least) +
                         ", because SmartBFT needs 10KB, and a byte for each of MaxMessageCount");
    }
}

void
WarnOfIgnoredByBft(ScenarioPoint& point)
{
    const auto warn = [&point](const std::string& key, const std::string& reason) {
        if (point.FindWritten(key))
        {
            point.Warn(key, reason);
        }
    };
    warn(BATCH_TIMEOUT, "no effect with BFT, which cuts a block after " + BFT_INTERVAL);
    warn(PREFERRED_BYTES, "no effect with BFT, which fills a block up to AbsoluteMaxBytes");
    // These are reported even if other points of a sweep use Raft, as they have an effect in none.
    const auto warnIfOverridden = [&point](const std::string& key, const std::string& by) {
        if (point.Find(key) && point.GetText(key) != point.GetText(by))
        {
            point.Warn(DiagnosticCode::OVERRIDDEN,
                       key,
                       "no effect, because " + by + " overrides it");
        }
    };
    warnIfOverridden(BFT + "RequestBatchMaxCount", MAX_COUNT);
    warnIfOverridden(BFT + "RequestBatchMaxBytes", ABSOLUTE_BYTES);
    const auto buffer = BFT + "IncomingMessageBufferSize";
    if (point.GetCount(buffer) != Options().incomingMessageBufferSize)
    {
        point.Warn(DiagnosticCode::NOT_SIMULATED, buffer, "not simulated: the buffer has no limit");
    }
    if (point.GetCount(ORDERERS) < FEWEST_FOR_BFT)
    {
        point.Warn(DiagnosticCode::NO_FAULT_TOLERANCE,
                   ORDERERS,
                   "BFT tolerates no faulty orderer with fewer than 4 (3f + 1 tolerate f)");
    }
}

void
RefuseMembershipChanges(const ScenarioPoint& point)
{
    for (const auto& fault : point.GetEntries("faults"))
    {
        const auto& type = fault.GetText("type");
        if (type == "add-consenter" || type == "remove-consenter")
        {
            fault.Refuse("type",
                         "another fault, because changes of membership are simulated only with "
                         "etcdraft, not with " +
                             point.GetText(TYPE));
        }
    }
}

} // namespace
} // namespace ordering

void
ChooseOrderingDefaults(ScenarioPoint& point)
{
    using namespace ordering;
    const std::map<std::string, std::string> ofBft{{VERSION, ListReleases("BFT").front()},
                                                   {ORDERERS, std::to_string(FEWEST_FOR_BFT)}};
    if (const auto* types = FindAxis(point, TYPE); types && point.MayBeIncomplete())
    {
        ShareDefaults(point, *types, ofBft);
    }
    else if (point.GetText(TYPE) == "BFT")
    {
        for (const auto& [key, text] : ofBft)
        {
            point.SetDefault(key, text);
        }
    }
    else if (point.GetText(TYPE) == "solo")
    {
        if (point.FindWritten(ORDERERS) && point.GetCount(ORDERERS) > 1)
        {
            point.Warn(ORDERERS, "no effect with OrdererType solo, which has one orderer");
        }
        point.Set(ORDERERS, "1");
    }
}

void
CheckOrdering(ScenarioPoint& point)
{
    using namespace ordering;
    const auto& type = point.GetText(TYPE);
    point.Attempt({TYPE}, [&] {
        if (type != "BFT" && point.GetSize(PREFERRED_BYTES) > point.GetSize(ABSOLUTE_BYTES))
        {
            point.Refuse(PREFERRED_BYTES,
                         "at most AbsoluteMaxBytes, " + point.GetText(ABSOLUTE_BYTES));
        }
    });
    if (type == "etcdraft")
    {
        if (point.GetCount(RAFT + "ElectionTick") <= point.GetCount(RAFT + "HeartbeatTick"))
        {
            point.Refuse(RAFT + "ElectionTick",
                         "more than HeartbeatTick, " + point.GetText(RAFT + "HeartbeatTick"));
        }
        return;
    }
    if (type.find(':') != std::string::npos) // MODULE:NAME, as other kinds of plug-in have it
    {
        point.Refuse(TYPE, "etcdraft, BFT, solo, or a consensus that a C++ program has registered");
    }
    RefuseMembershipChanges(point);
    if (type == "solo")
    {
        CheckRelease(point);
    }
    else if (type == "BFT")
    {
        CheckRelease(point);
        CheckBftOptions(point);
        WarnOfIgnoredByBft(point);
    }
}

void
PrintOrdering(const ScenarioPoint& point, ScenarioValue& printed)
{
    using namespace ordering;
    std::vector<std::string> omitted;
    const auto* types = FindAxis(point, TYPE);
    const auto isBft = [](const ScenarioValue& type) { return type.text == "BFT"; };
    if (types ? std::all_of(types->items.begin(), types->items.end(), isBft)
              : isBft(*point.Find(TYPE)))
    {
        omitted = {BATCH_TIMEOUT, PREFERRED_BYTES};
    }
    for (const auto& key : omitted)
    {
        if (!IsGiven(point, key))
        {
            const auto dot = key.rfind('.');
            auto map = *printed.FindPath(key.substr(0, dot));
            map.Erase(key.substr(dot + 1));
            printed.PutPath(key.substr(0, dot), std::move(map));
        }
    }
}

std::string
GetOrdererTickKey(const ScenarioPoint& point)
{
    using namespace ordering;
    return point.GetText(TYPE) == "BFT" ? BFT_INTERVAL : RAFT + "TickInterval";
}

void
ConfigureOrdering(const ScenarioPoint& point, ChannelConfig& config)
{
    using namespace ordering;
    const auto count = [&point](const std::string& key) {
        return static_cast<uint32_t>(point.GetCount(key));
    };
    const auto size = [&point](const std::string& key) {
        return static_cast<uint32_t>(point.GetSize(key));
    };
    config.ordererType = point.GetText(TYPE);
    config.batchTimeout = point.GetTime(BATCH_TIMEOUT);
    config.batchSize = {count(MAX_COUNT), size(ABSOLUTE_BYTES), size(PREFERRED_BYTES)};
    config.raft.tickInterval = point.GetTime(RAFT + "TickInterval");
    config.raft.electionTick = count(RAFT + "ElectionTick");
    config.raft.heartbeatTick = count(RAFT + "HeartbeatTick");
    config.raft.maxInflightBlocks = count(RAFT + "MaxInflightBlocks");
    config.raft.snapshotIntervalSize = size(RAFT + "SnapshotIntervalSize");
    const auto take = [&](const auto& members, auto get) {
        for (const auto& [name, member] : members)
        {
            point.Take(BFT + name, get, config.bft.options.*member);
        }
    };
    take(BFT_TIMES, &ScenarioFields::GetTime);
    take(BFT_COUNTS, &ScenarioFields::GetCount);
    take(BFT_SIZES, &ScenarioFields::GetSize);
    take(BFT_FLAGS, &ScenarioFields::GetFlag);
    if (config.IsBft()) // a valid configuration has it so, although BFT does not read it
    {
        auto& batch = config.batchSize;
        batch.preferredMaxBytes = std::min(batch.preferredMaxBytes, batch.absoluteMaxBytes);
    }
}

std::map<std::string, std::string>
DescribeOrdering(const ChannelConfig& config)
{
    using namespace ordering;
    using quantity::FormatSize;
    using quantity::FormatTime;
    const auto& raft = config.raft;
    const auto orderers = raft.consenters.size() + config.bft.consenters.size();
    std::map<std::string, std::string> texts{
        {TYPE, config.ordererType},
        {ORDERERS, std::to_string(std::max<std::size_t>(orderers, 1))}, // solo lists none
        {BATCH_TIMEOUT, FormatTime(config.batchTimeout)},
        {MAX_COUNT, std::to_string(config.batchSize.maxMessageCount)},
        {ABSOLUTE_BYTES, FormatSize(config.batchSize.absoluteMaxBytes)},
        {PREFERRED_BYTES, FormatSize(config.batchSize.preferredMaxBytes)},
    };
    if (config.ordererType == "etcdraft")
    {
        texts[RAFT + "TickInterval"] = FormatTime(raft.tickInterval);
        texts[RAFT + "ElectionTick"] = std::to_string(raft.electionTick);
        texts[RAFT + "HeartbeatTick"] = std::to_string(raft.heartbeatTick);
        texts[RAFT + "MaxInflightBlocks"] = std::to_string(raft.maxInflightBlocks);
        texts[RAFT + "SnapshotIntervalSize"] = FormatSize(raft.snapshotIntervalSize);
    }
    if (!config.IsBft())
    {
        return texts;
    }
    const auto put = [&](const auto& members, auto format) {
        for (const auto& [name, member] : members)
        {
            const auto& value = config.bft.options.*member;
            if (value != std::decay_t<decltype(value)>()) // the file has left it out
            {
                texts[BFT + name] = format(value);
            }
        }
    };
    put(BFT_TIMES, [](Time time) { return FormatTime(time); });
    put(BFT_COUNTS, [](uint64_t count) { return std::to_string(count); });
    put(BFT_SIZES, [](uint64_t size) { return FormatSize(size); });
    put(BFT_FLAGS, [](bool /* isOn */) { return "true"; });
    return texts;
}

} // namespace iotledger
} // namespace ns3
