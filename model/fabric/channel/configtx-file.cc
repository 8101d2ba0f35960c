/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "configtx-file.h"

#include "configtx-section.h"

#include "ns3/error-recovery.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-error.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string RAFT = "etcdraft";

HostPort
ReadAddress(const ConfigtxSection& section)
{
    HostPort address;
    section.Attempt([&] {
        const auto port = section.GetCount("Port", 0);
        if (port == 0 || port > UINT16_MAX)
        {
            section.Refuse("Port", "a port from 1 to 65535");
        }
        address.port = static_cast<uint16_t>(port);
    });
    section.Attempt([&] { address.host = section.GetText("Host"); });
    return address;
}

std::vector<std::string>
ReadTexts(const ConfigtxSection& section, const std::string& key)
{
    std::vector<std::string> texts;
    for (const auto& item : section.GetList(key))
    {
        if (item.kind == ScenarioValue::Kind::LIST || item.kind == ScenarioValue::Kind::MAP)
        {
            section.Refuse(key, "a list of addresses");
        }
        texts.push_back(item.text);
    }
    return texts;
}

ChannelOrganization
ReadOrganization(const ConfigtxSection& section)
{
    ChannelOrganization organization;
    section.Attempt([&] { organization.name = section.GetText("Name"); });
    section.Attempt([&] { organization.msp.id = section.GetText("ID"); });
    section.Attempt(
        [&] { organization.policies = section.GetPolicies({"Readers", "Writers", "Admins"}); });
    section.Attempt(
        [&] { organization.ordererEndpoints = ReadTexts(section, "OrdererEndpoints"); });
    section.ReadEach("AnchorPeers", {"Host", "Port"}, [&](const ConfigtxSection& peer) {
        organization.anchorPeers.push_back(ReadAddress(peer));
    });
    return organization;
}

/// Refuses an empty list, in a step of its own. @param what it lists, in the singular
void
CheckHasItems(const ConfigtxSection& section, const std::string& key, const std::string& what)
{
    if (section.GetList(key).empty())
    {
        section.Attempt([&] { section.Refuse(key, "at least one " + what); });
    }
}

/// @return the organisations that a side of the channel lists, by name.
std::vector<ChannelOrganization>
ReadOrganizations(const ConfigtxSection& section)
{
    std::vector<ChannelOrganization> organizations;
    section.ReadEach(
        "Organizations",
        {"Name",
         "ID",
         "SkipAsForeign",
         "MSPDir",
         "MSPType",
         "Policies",
         "AnchorPeers",
         "OrdererEndpoints",
         "AdminPrincipal"},
        [&](const ConfigtxSection& item) { organizations.push_back(ReadOrganization(item)); });
    std::sort(organizations.begin(), organizations.end(), [](const auto& a, const auto& b) {
        return a.name < b.name;
    });
    section.Attempt([&] {
        for (std::size_t i = 1; i < organizations.size(); i++)
        {
            const auto& name = organizations[i].name; // empty after an error
            if (!name.empty() && name == organizations[i - 1].name)
            {
                section.Refuse("Organizations", "each organization once");
            }
        }
    });
    CheckHasItems(section, "Organizations", "organization");
    return organizations;
}

RaftConsenters
ReadRaft(const ConfigtxSection& orderer)
{
    const auto section = orderer.Enter("EtcdRaft", {"Consenters", "Options"});
    RaftConsenters raft;
    section.ReadEach(
        "Consenters",
        {"Host", "Port", "ClientTLSCert", "ServerTLSCert"},
        [&](const ConfigtxSection& consenter) {
            raft.consenters.push_back({ReadAddress(consenter), SharedBytes(), SharedBytes()});
        });
    CheckHasItems(section, "Consenters", "consenter");
    if (section.Find("Options") == nullptr)
    {
        return raft;
    }
    section.Attempt([&] {
        const auto options = section.Enter("Options",
                                           {"TickInterval",
                                            "ElectionTick",
                                            "HeartbeatTick",
                                            "MaxInflightBlocks",
                                            "SnapshotIntervalSize"});
        const auto count = &ConfigtxSection::GetCount;
        options.Take("TickInterval", &ConfigtxSection::GetTime, raft.tickInterval);
        const bool hasElection = options.Take("ElectionTick", count, raft.electionTick);
        const bool hasHeartbeat = options.Take("HeartbeatTick", count, raft.heartbeatTick);
        options.Take("MaxInflightBlocks", count, raft.maxInflightBlocks);
        options.Take("SnapshotIntervalSize", &ConfigtxSection::GetBytes, raft.snapshotIntervalSize);
        if (hasElection && hasHeartbeat && raft.electionTick <= raft.heartbeatTick)
        {
            options.Attempt([&] {
                options.Refuse("ElectionTick",
                               Format("more than HeartbeatTick, {}", raft.heartbeatTick));
            });
        }
    });
    return raft;
}

/// @return the section SmartBFT. Fabric has defaults for a missing section, but not for an option
/// that is missing in it: an orderer then refuses the channel.
SmartBftOptions
ReadSmartBft(const ConfigtxSection& orderer)
{
    SmartBftOptions options;
    options.requestBatchMaxCount = options.requestBatchMaxBytes = 0; // BatchSize overrides them
    if (orderer.Find("SmartBFT") == nullptr)
    {
        return options;
    }
    const auto section = orderer.Enter("SmartBFT",
                                       {"RequestBatchMaxCount",
                                        "RequestBatchMaxBytes",
                                        "RequestBatchMaxInterval",
                                        "IncomingMessageBufferSize",
                                        "RequestPoolSize",
                                        "RequestForwardTimeout",
                                        "RequestComplainTimeout",
                                        "RequestAutoRemoveTimeout",
                                        "RequestMaxBytes",
                                        "ViewChangeResendInterval",
                                        "ViewChangeTimeout",
                                        "LeaderHeartbeatTimeout",
                                        "LeaderHeartbeatCount",
                                        "CollectTimeout",
                                        "SyncOnStart",
                                        "SpeedUpViewChange",
                                        "LeaderRotation",
                                        "DecisionsPerLeader"});
    const std::string needed = " above 0 (Fabric has defaults only if all of SmartBFT is missing)";
    // These two return 0 after an error.
    const auto time = [&](const std::string& key) {
        Time value;
        if (section.Take(key, &ConfigtxSection::GetTime, value) && !value.IsStrictlyPositive())
        {
            section.Attempt([&] { section.Refuse(key, "a time" + needed); });
        }
        return value;
    };
    const auto count = [&](const std::string& key) {
        uint32_t value = 0;
        if (section.Take(key, &ConfigtxSection::GetCount, value) && value == 0)
        {
            section.Attempt([&] { section.Refuse(key, "a number" + needed); });
        }
        return value;
    };
    const auto flag = [&section](const std::string& key) {
        std::optional<bool> value;
        section.Attempt([&] {
            value = quantity::ParseFlag(section.Find(key) ? section.GetText(key) : "false");
            if (!value)
            {
                section.Refuse(key, "true or false");
            }
        });
        return value.value_or(false);
    };
    section.Attempt([&] {
        // The numbers are those of Options.Rotation: 0 unspecified, 1 off, 2 on.
        if (section.Find("LeaderRotation") &&
            !std::ranges::contains(std::array{"0", "1"}, section.GetText("LeaderRotation")))
        {
            section.Refuse("LeaderRotation",
                           "1 (off), because leader rotation is not simulated, and Fabric 3.1 does "
                           "not allow it either");
        }
    });
    section.Take("RequestBatchMaxCount", &ConfigtxSection::GetCount, options.requestBatchMaxCount);
    section.Take("RequestBatchMaxBytes", &ConfigtxSection::GetBytes, options.requestBatchMaxBytes);
    section.Attempt([&] { options.requestMaxBytes = section.GetBytes("RequestMaxBytes", 0); });
    options.requestBatchMaxInterval = time("RequestBatchMaxInterval");
    options.incomingMessageBufferSize = count("IncomingMessageBufferSize");
    options.requestPoolSize = count("RequestPoolSize");
    options.requestForwardTimeout = time("RequestForwardTimeout");
    options.requestComplainTimeout = time("RequestComplainTimeout");
    options.requestAutoRemoveTimeout = time("RequestAutoRemoveTimeout");
    options.viewChangeResendInterval = time("ViewChangeResendInterval");
    options.viewChangeTimeout = time("ViewChangeTimeout");
    options.leaderHeartbeatTimeout = time("LeaderHeartbeatTimeout");
    options.leaderHeartbeatCount = count("LeaderHeartbeatCount");
    options.collectTimeout = time("CollectTimeout");
    options.syncOnStart = flag("SyncOnStart");
    options.speedUpViewChange = flag("SpeedUpViewChange");
    const auto checkOrder = [&](const std::string& shorter, const std::string& longer) {
        if (time(longer).IsStrictlyPositive() && time(shorter) > time(longer))
        {
            section.Attempt([&] {
                section.Refuse(shorter, Format("at most {}, {}", longer, section.GetText(longer)));
            });
        }
    };
    checkOrder("RequestForwardTimeout", "RequestComplainTimeout");
    checkOrder("RequestComplainTimeout", "RequestAutoRemoveTimeout");
    checkOrder("ViewChangeResendInterval", "ViewChangeTimeout");
    return options;
}

BftConsenters
ReadBft(const ConfigtxSection& orderer)
{
    BftConsenters bft;
    const auto read = [&bft](const ConfigtxSection& consenter) {
        uint32_t id = 0;
        if (consenter.Take("ID", &ConfigtxSection::GetCount, id) && (id == 0 || bft.Find(id)))
        {
            consenter.Attempt(
                [&] { consenter.Refuse("ID", "a number above 0 that no other consenter has"); });
        }
        const auto address = ReadAddress(consenter);
        std::string msp;
        consenter.Attempt([&] { msp = consenter.GetText("MSPID"); });
        bft.consenters.push_back({id, address, msp, {}, {}, {}});
    };
    orderer.ReadEach("ConsenterMapping",
                     {"ID", "Host", "Port", "MSPID", "Identity", "ClientTLSCert", "ServerTLSCert"},
                     read);
    CheckHasItems(orderer, "ConsenterMapping", "consenter");
    orderer.Attempt([&] { bft.options = ReadSmartBft(orderer); });
    return bft;
}

OrdererBatchSize
ReadBatchSize(const ConfigtxSection& orderer)
{
    OrdererBatchSize size;
    if (orderer.Find("BatchSize") == nullptr)
    {
        return size;
    }
    const auto section =
        orderer.Enter("BatchSize", {"MaxMessageCount", "AbsoluteMaxBytes", "PreferredMaxBytes"});
    const auto bytes = &ConfigtxSection::GetBytes;
    section.Take("MaxMessageCount", &ConfigtxSection::GetCount, size.maxMessageCount);
    const bool hasAbsolute = section.Take("AbsoluteMaxBytes", bytes, size.absoluteMaxBytes);
    const bool hasPreferred = section.Take("PreferredMaxBytes", bytes, size.preferredMaxBytes);
    if (hasAbsolute && hasPreferred && size.preferredMaxBytes > size.absoluteMaxBytes)
    {
        const auto most = Format("at most AbsoluteMaxBytes, {}", size.absoluteMaxBytes);
        section.Attempt([&] { section.Refuse("PreferredMaxBytes", most + " B"); });
    }
    return size;
}

void
ReadOrderer(const ConfigtxSection& profile, ChannelConfig& config)
{
    const auto section = profile.Enter("Orderer",
                                       {"OrdererType",
                                        "Addresses",
                                        "BatchTimeout",
                                        "BatchSize",
                                        "MaxChannels",
                                        "Kafka",
                                        "EtcdRaft",
                                        "ConsenterMapping",
                                        "SmartBFT",
                                        "Organizations",
                                        "Policies",
                                        "Capabilities"});
    section.Attempt([&] {
        config.ordererType = section.GetText("OrdererType");
        if (!std::ranges::contains(std::array<std::string_view, 3>{RAFT, "BFT", "solo"},
                                   config.ordererType))
        {
            section.Refuse("OrdererType",
                           config.ordererType == "kafka"
                               ? RAFT + ", which replaces kafka from Fabric 2 on"
                               : RAFT + ", BFT or solo");
        }
    });
    section.Attempt([&] {
        config.ordererPolicies =
            section.GetPolicies({"Readers", "Writers", "Admins", "BlockValidation"});
    });
    section.Attempt(
        [&] { config.ordererCapabilities = section.GetCapabilities(config.ordererCapabilities); });
    section.Attempt([&] { config.ordererAddresses = ReadTexts(section, "Addresses"); });
    config.ordererOrganizations = ReadOrganizations(section);
    section.Take("BatchTimeout", &ConfigtxSection::GetTime, config.batchTimeout);
    section.Attempt([&] { config.batchSize = ReadBatchSize(section); });
    section.Attempt([&] { config.maxChannels = section.GetCount("MaxChannels", 0); });
    if (config.ordererType == RAFT)
    {
        section.Attempt([&] { config.raft = ReadRaft(section); });
    }
    if (!config.IsBft())
    {
        return;
    }
    // Hyperledger Fabric v3.1.4, internal/configtxgen/encoder/encoder.go (NewOrdererGroup)
    section.Attempt([&] {
        if (profile.GetCapabilities({}).count("V3_0") == 0)
        {
            profile.Refuse("Capabilities", "V3_0: true, which OrdererType BFT needs");
        }
    });
    section.Attempt([&] {
        if (!config.ordererAddresses.empty())
        {
            section.Refuse("Addresses", "none with V3_0, which allows only OrdererEndpoints");
        }
    });
    config.bft = ReadBft(section);
}

void
ReadApplication(const ConfigtxSection& profile, ChannelConfig& config)
{
    const auto section =
        profile.Enter("Application",
                      {"ACLs", "Organizations", "Policies", "Capabilities", "Resources"});
    section.Attempt([&] {
        config.applicationPolicies = section.GetPolicies({"Readers", "Writers", "Admins"});
    });
    section.Attempt([&] {
        config.applicationCapabilities = section.GetCapabilities(config.applicationCapabilities);
    });
    config.organizations = ReadOrganizations(section);
    if (section.Find("ACLs") == nullptr)
    {
        return;
    }
    section.Attempt([&] {
        const auto acls = section.Enter("ACLs", {});
        for (const auto& entry : section.Get("ACLs").entries)
        {
            acls.Attempt([&] { config.acls[entry.key] = acls.GetText(entry.key); });
        }
    });
}

/// The profiles of a file.
class Profiles
{
  public:
    explicit Profiles(const ConfigtxSection& file)
        : m_section(file.Enter("Profiles", {})),
          m_profiles(file.Get("Profiles"))
    {
    }

    ConfigtxSection Enter(const std::string& profile) const
    {
        if (m_section.Find(profile) == nullptr)
        {
            const auto names = List([](const ScenarioValue&) { return true; });
            throw ScenarioError(
                m_profiles.location,
                "Profiles",
                names.empty() ? "a profile, but this section has none"
                              : "a profile of " + ListNames(names),
                profile,
                FindMisspeltName(profile, names).empty() ? "" : SuggestName(profile, names));
        }
        return m_section.Enter(
            profile,
            {"Consortium", "Application", "Orderer", "Consortiums", "Capabilities", "Policies"});
    }

    /// @return the profile that says how the channel of @p profile is ordered: itself or, in files
    /// for Fabric before 2.3, that of the orderers' system channel, which has its consortium.
    std::string FindOrderer(const std::string& profile) const
    {
        const auto section = Enter(profile);
        if (section.Find("Orderer") != nullptr)
        {
            return profile;
        }
        const auto consortium = section.Find("Consortium") ? section.GetText("Consortium") : "";
        const auto hasConsortium = [&consortium](const ScenarioValue& other) {
            const auto* consortiums = FindField(other, "Consortiums");
            return consortium.empty() || (consortiums && consortiums->Find(consortium));
        };
        const auto isRaft = [](const ScenarioValue& other) {
            const auto* orderer = FindField(other, "Orderer");
            const auto* type = orderer ? FindField(*orderer, "OrdererType") : nullptr;
            return type && type->text == RAFT;
        };
        auto names = List([&hasConsortium](const ScenarioValue& other) {
            return FindField(other, "Orderer") && hasConsortium(other);
        });
        if (names.size() > 1) // samples have one for each type of ordering
        {
            names = List([&](const auto& other) { return isRaft(other) && hasConsortium(other); });
        }
        if (names.size() != 1)
        {
            // A consortium may have been added to the running orderers.
            const auto others = names.empty() ? List(isRaft) : names;
            section.Refuse("Orderer",
                           others.empty() ? "this section, which no other profile has either"
                           : others.size() == 1
                               ? "this section, or fabric.ordererProfile: " + others.front()
                               : "this section, or fabric.ordererProfile as one "
                                 "of " +
                                     ListNames(others));
        }
        return names.front();
    }

    /// @return the profile that says who uses the channel of @p profile: itself or, for one of the
    /// orderers' system channel, the only one that has a consortium of it.
    std::string FindChannel(const std::string& profile) const
    {
        const auto section = Enter(profile);
        const auto* consortiums = section.Find("Consortiums");
        const auto users = List([consortiums](const ScenarioValue& other) {
            const auto* name = FindField(other, "Consortium");
            return consortiums && name && consortiums->Find(name->text) &&
                   FindField(other, "Application");
        });
        if (users.size() == 1)
        {
            return users.front();
        }
        if (section.Find("Application") == nullptr)
        {
            const auto others = List([](const ScenarioValue& other) {
                const auto* application = FindField(other, "Application");
                return application && application->kind != ScenarioValue::Kind::NOTHING;
            });
            section.Refuse("Application",
                           others.empty()
                               ? "the organizations of a channel here (no profile of this file has "
                                 "an Application, so it describes no channel)"
                               : "a profile with this section: " + ListNames(others));
        }
        return profile;
    }

  private:
    template <typename Condition>
    std::vector<std::string> List(Condition isMeant) const
    {
        std::vector<std::string> names;
        for (const auto& entry : m_profiles.entries)
        {
            if (isMeant(entry.value))
            {
                names.push_back(entry.key);
            }
        }
        return names;
    }

    ConfigtxSection m_section;
    const ScenarioValue& m_profiles;
};

/// Reads what ParseConfigtx returns.
void
ReadChannel(const ConfigtxSection& file,
            const std::string& profile,
            const std::string& ordererProfile,
            ChannelConfig& config)
{
    const Profiles profiles(file);
    std::optional<std::string> channel;
    file.Attempt([&] { channel = profiles.FindChannel(profile); });
    // What a channel has of its own is its Application: the rest is copied from the system channel.
    file.Attempt([&] {
        const auto orderer =
            profiles.Enter(ordererProfile.empty() ? profiles.FindOrderer(profile) : ordererProfile);
        orderer.Attempt([&] { ReadOrderer(orderer, config); });
        orderer.Attempt(
            [&] { config.policies = orderer.GetPolicies({"Readers", "Writers", "Admins"}); });
        orderer.Attempt(
            [&] { config.capabilities = orderer.GetCapabilities(config.capabilities); });
    });
    if (channel)
    {
        file.Attempt([&] { ReadApplication(profiles.Enter(*channel), config); });
    }
}

/// @return one of the errors about each place in the file, to which anchors give several keys.
std::vector<Diagnostic>
DropRepeatedErrors(const std::vector<Diagnostic>& errors)
{
    std::set<std::tuple<int, std::string, std::string, std::optional<std::string>>> seen;
    std::vector<Diagnostic> distinct;
    for (const auto& error : errors)
    {
        const auto field = error.key.substr(error.key.rfind('.') + 1);
        if (seen.emplace(error.location.line, field, error.expected, error.value).second)
        {
            distinct.push_back(error);
        }
    }
    return distinct;
}

} // namespace

ChannelConfig
ParseConfigtx(const std::string& text,
              const std::string& source,
              const std::string& profile,
              const std::string& ordererProfile)
{
    auto root = ReadYaml(text, {source, 1}, RepeatedKeys::LAST_HOLDS);
    ApplyMergeKeys(root, MergeOrder::OF_THE_FILE);
    ErrorRecovery recovery;
    recovery.SetActive(true);
    const ConfigtxSection file(root,
                               "",
                               {"Organizations",
                                "Capabilities",
                                "Application",
                                "Orderer",
                                "Channel",
                                "Resources",
                                "Profiles"},
                               recovery);
    ChannelConfig config;
    recovery.Attempt([&] { ReadChannel(file, profile, ordererProfile, config); });
    if (recovery.HasErrors())
    {
        throw ScenarioError(DropRepeatedErrors(recovery.GetErrors()));
    }
    return config;
}

} // namespace iotledger
} // namespace ns3
