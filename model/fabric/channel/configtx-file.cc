/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "configtx-file.h"

#include "configtx-section.h"

#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-error.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"

#include <algorithm>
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
    const auto port = section.GetCount("Port", 0);
    if (port == 0 || port > UINT16_MAX)
    {
        section.Refuse("Port", "a port from 1 to 65535");
    }
    return {section.GetText("Host"), static_cast<uint16_t>(port)};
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
ReadOrganization(const ScenarioValue& value, const std::string& key)
{
    const ConfigtxSection section(value,
                                  key,
                                  {"Name",
                                   "ID",
                                   "SkipAsForeign",
                                   "MSPDir",
                                   "MSPType",
                                   "Policies",
                                   "AnchorPeers",
                                   "OrdererEndpoints",
                                   "AdminPrincipal"});
    ChannelOrganization organization;
    organization.name = section.GetText("Name");
    organization.msp.id = section.GetText("ID");
    organization.policies = section.GetPolicies({"Readers", "Writers", "Admins"});
    organization.ordererEndpoints = ReadTexts(section, "OrdererEndpoints");
    for (const auto& item : section.GetList("AnchorPeers"))
    {
        organization.anchorPeers.push_back(
            ReadAddress(ConfigtxSection(item, section.GetKey("AnchorPeers"), {"Host", "Port"})));
    }
    return organization;
}

/// @return the organisations that a side of the channel lists, by name.
std::vector<ChannelOrganization>
ReadOrganizations(const ConfigtxSection& section)
{
    std::vector<ChannelOrganization> organizations;
    for (const auto& item : section.GetList("Organizations"))
    {
        organizations.push_back(ReadOrganization(item, section.GetKey("Organizations")));
    }
    std::sort(organizations.begin(), organizations.end(), [](const auto& a, const auto& b) {
        return a.name < b.name;
    });
    for (std::size_t i = 1; i < organizations.size(); i++)
    {
        if (organizations[i].name == organizations[i - 1].name)
        {
            section.Refuse("Organizations", "each organization once");
        }
    }
    if (organizations.empty())
    {
        section.Refuse("Organizations", "at least one organization");
    }
    return organizations;
}

RaftConsenters
ReadRaft(const ConfigtxSection& orderer)
{
    const auto section = orderer.Enter("EtcdRaft", {"Consenters", "Options"});
    RaftConsenters raft;
    for (const auto& item : section.GetList("Consenters"))
    {
        const ConfigtxSection consenter(item,
                                        section.GetKey("Consenters"),
                                        {"Host", "Port", "ClientTLSCert", "ServerTLSCert"});
        raft.consenters.push_back({ReadAddress(consenter), SharedBytes(), SharedBytes()});
    }
    if (raft.consenters.empty())
    {
        section.Refuse("Consenters", "at least one consenter");
    }
    if (section.Find("Options") == nullptr)
    {
        return raft;
    }
    const auto options = section.Enter("Options",
                                       {"TickInterval",
                                        "ElectionTick",
                                        "HeartbeatTick",
                                        "MaxInflightBlocks",
                                        "SnapshotIntervalSize"});
    raft.tickInterval = options.GetTime("TickInterval", raft.tickInterval);
    raft.electionTick = options.GetCount("ElectionTick", raft.electionTick);
    raft.heartbeatTick = options.GetCount("HeartbeatTick", raft.heartbeatTick);
    raft.maxInflightBlocks = options.GetCount("MaxInflightBlocks", raft.maxInflightBlocks);
    raft.snapshotIntervalSize = options.GetBytes("SnapshotIntervalSize", raft.snapshotIntervalSize);
    if (raft.electionTick <= raft.heartbeatTick)
    {
        options.Refuse("ElectionTick",
                       "more than HeartbeatTick, " + std::to_string(raft.heartbeatTick));
    }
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
    const auto time = [&](const std::string& key) {
        const auto value = section.GetTime(key, Time());
        if (!value.IsStrictlyPositive())
        {
            section.Refuse(key, "a time" + needed);
        }
        return value;
    };
    const auto count = [&](const std::string& key) {
        const auto value = section.GetCount(key, 0);
        if (value == 0)
        {
            section.Refuse(key, "a number" + needed);
        }
        return value;
    };
    const auto flag = [&section](const std::string& key) {
        const auto value = quantity::ParseFlag(section.Find(key) ? section.GetText(key) : "false");
        if (!value)
        {
            section.Refuse(key, "true or false");
        }
        return *value;
    };
    // The numbers are those of Options.Rotation: 0 unspecified, 1 off, 2 on.
    if (section.Find("LeaderRotation") && !IsAmong(section.GetText("LeaderRotation"), {"0", "1"}))
    {
        section.Refuse("LeaderRotation",
                       "1 (off), because leader rotation is not simulated, and Fabric 3.1 does not "
                       "allow it either");
    }
    options.requestBatchMaxCount = section.GetCount("RequestBatchMaxCount", 0);
    options.requestBatchMaxBytes = section.GetBytes("RequestBatchMaxBytes", 0);
    options.requestMaxBytes = section.GetBytes("RequestMaxBytes", 0);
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
    for (const auto& [shorter, longer] :
         {std::pair("RequestForwardTimeout", "RequestComplainTimeout"),
          std::pair("RequestComplainTimeout", "RequestAutoRemoveTimeout"),
          std::pair("ViewChangeResendInterval", "ViewChangeTimeout")})
    {
        if (time(shorter) > time(longer))
        {
            section.Refuse(shorter,
                           std::string("at most ") + longer + ", " + section.GetText(longer));
        }
    }
    return options;
}

BftConsenters
ReadBft(const ConfigtxSection& orderer)
{
    BftConsenters bft;
    for (const auto& item : orderer.GetList("ConsenterMapping"))
    {
        const ConfigtxSection consenter(
            item,
            orderer.GetKey("ConsenterMapping"),
            {"ID", "Host", "Port", "MSPID", "Identity", "ClientTLSCert", "ServerTLSCert"});
        const auto id = consenter.GetCount("ID", 0);
        if (id == 0 || bft.Find(id))
        {
            consenter.Refuse("ID", "a number above 0 that no other consenter has");
        }
        bft.consenters.push_back(
            {id, ReadAddress(consenter), consenter.GetText("MSPID"), {}, {}, {}});
    }
    if (bft.consenters.empty())
    {
        orderer.Refuse("ConsenterMapping", "at least one consenter");
    }
    bft.options = ReadSmartBft(orderer);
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
    size.maxMessageCount = section.GetCount("MaxMessageCount", size.maxMessageCount);
    size.absoluteMaxBytes = section.GetBytes("AbsoluteMaxBytes", size.absoluteMaxBytes);
    size.preferredMaxBytes = section.GetBytes("PreferredMaxBytes", size.preferredMaxBytes);
    if (size.preferredMaxBytes > size.absoluteMaxBytes)
    {
        section.Refuse("PreferredMaxBytes",
                       "at most AbsoluteMaxBytes, " + std::to_string(size.absoluteMaxBytes) + " B");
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
    config.ordererType = section.GetText("OrdererType");
    if (!IsAmong(config.ordererType, {RAFT, "BFT", "solo"}))
    {
        section.Refuse("OrdererType",
                       config.ordererType == "kafka"
                           ? RAFT + ", which replaces kafka from Fabric 2 on"
                           : RAFT + ", BFT or solo");
    }
    config.ordererPolicies =
        section.GetPolicies({"Readers", "Writers", "Admins", "BlockValidation"});
    config.ordererCapabilities = section.GetCapabilities(config.ordererCapabilities);
    config.ordererAddresses = ReadTexts(section, "Addresses");
    config.ordererOrganizations = ReadOrganizations(section);
    config.batchTimeout = section.GetTime("BatchTimeout", config.batchTimeout);
    config.batchSize = ReadBatchSize(section);
    config.maxChannels = section.GetCount("MaxChannels", 0);
    if (config.ordererType == RAFT)
    {
        config.raft = ReadRaft(section);
    }
    if (!config.IsBft())
    {
        return;
    }
    // Hyperledger Fabric v3.1.4, internal/configtxgen/encoder/encoder.go (NewOrdererGroup)
    if (profile.GetCapabilities({}).count("V3_0") == 0)
    {
        profile.Refuse("Capabilities", "V3_0: true, which OrdererType BFT needs");
    }
    if (!config.ordererAddresses.empty())
    {
        section.Refuse("Addresses", "none with V3_0, which allows only OrdererEndpoints");
    }
    config.bft = ReadBft(section);
}

void
ReadApplication(const ConfigtxSection& profile, ChannelConfig& config)
{
    const auto section =
        profile.Enter("Application",
                      {"ACLs", "Organizations", "Policies", "Capabilities", "Resources"});
    config.applicationPolicies = section.GetPolicies({"Readers", "Writers", "Admins"});
    config.applicationCapabilities = section.GetCapabilities(config.applicationCapabilities);
    config.organizations = ReadOrganizations(section);
    if (section.Find("ACLs") != nullptr)
    {
        const auto acls = section.Enter("ACLs", {});
        for (const auto& entry : section.Get("ACLs").entries)
        {
            config.acls[entry.key] = acls.GetText(entry.key);
        }
    }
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

} // namespace

ChannelConfig
ParseConfigtx(const std::string& text,
              const std::string& source,
              const std::string& profile,
              const std::string& ordererProfile)
{
    auto root = ReadYaml(text, {source, 1}, RepeatedKeys::LAST_HOLDS);
    ApplyMergeKeys(root, MergeOrder::OF_THE_FILE);
    const ConfigtxSection file(root,
                               "",
                               {"Organizations",
                                "Capabilities",
                                "Application",
                                "Orderer",
                                "Channel",
                                "Resources",
                                "Profiles"});
    const Profiles profiles(file);
    const auto channel = profiles.Enter(profiles.FindChannel(profile));
    // What a channel has of its own is its Application: the rest is copied from the system channel.
    const auto orderer =
        profiles.Enter(ordererProfile.empty() ? profiles.FindOrderer(profile) : ordererProfile);
    ChannelConfig config;
    ReadOrderer(orderer, config);
    config.policies = orderer.GetPolicies({"Readers", "Writers", "Admins"});
    config.capabilities = orderer.GetCapabilities(config.capabilities);
    ReadApplication(channel, config);
    return config;
}

} // namespace iotledger
} // namespace ns3
