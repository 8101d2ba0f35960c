/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "channel-config-tree.h"

#include "bft-config-values.h"
#include "go-duration.h"

#include "ns3/fabric-message.h"

#include <algorithm>
#include <limits>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Reads the value @p key of @p group into @p message. @return whether it is there and fits.
bool
ReadValue(const fabric::ConfigGroup& group,
          const std::string& key,
          google::protobuf::MessageLite& message)
{
    const auto value = group.values().find(key);
    return value != group.values().end() && message.ParseFromString(value->second.value());
}

/// Reads the value @p key, which may be missing. @return whether it fits if it is there.
bool
ReadOptional(const fabric::ConfigGroup& group,
             const std::string& key,
             google::protobuf::MessageLite& message)
{
    return group.values().count(key) == 0 || ReadValue(group, key, message);
}

bool
ReadPolicies(const fabric::ConfigGroup& group, PolicyDefinitions& policies)
{
    policies.clear();
    for (const auto& [name, entry] : group.policies())
    {
        auto definition = PolicyDefinition::Decode(EncodeMessage(entry.policy()));
        if (!definition)
        {
            return false;
        }
        policies.emplace(name, std::move(*definition));
    }
    return true;
}

bool
ReadCapabilities(const fabric::ConfigGroup& group, std::set<std::string>& capabilities)
{
    fabric::Capabilities message;
    const auto isRead = ReadOptional(group, "Capabilities", message);
    capabilities.clear();
    for (const auto& entry : message.capabilities())
    {
        capabilities.insert(entry.first);
    }
    return isRead;
}

bool
ReadOrganization(const fabric::ConfigGroup& group, ChannelOrganization& organization)
{
    const auto value = group.values().find("MSP");
    auto msp = value == group.values().end()
                   ? std::nullopt
                   : MspDefinition::Decode(SharedBytes(value->second.value()));
    fabric::OrdererAddresses endpoints;
    fabric::AnchorPeers anchors;
    if (!msp || !ReadPolicies(group, organization.policies) ||
        !ReadOptional(group, "Endpoints", endpoints) ||
        !ReadOptional(group, "AnchorPeers", anchors))
    {
        return false;
    }
    organization.msp = std::move(*msp);
    organization.ordererEndpoints.assign(endpoints.addresses().begin(),
                                         endpoints.addresses().end());
    for (const auto& peer : anchors.anchor_peers())
    {
        organization.anchorPeers.push_back({peer.host(), static_cast<uint16_t>(peer.port())});
    }
    return true;
}

bool
ReadOrganizations(const fabric::ConfigGroup& group, std::vector<ChannelOrganization>& organizations)
{
    for (const auto& [name, below] : group.groups())
    {
        ChannelOrganization organization;
        organization.name = name;
        if (!ReadOrganization(below, organization))
        {
            return false;
        }
        organizations.push_back(std::move(organization));
    }
    std::sort(organizations.begin(), organizations.end(), [](const auto& a, const auto& b) {
        return a.name < b.name;
    });
    return true;
}

bool
ReadConsensus(const fabric::ConfigGroup& group, ChannelConfig& config)
{
    fabric::ConsensusType consensus;
    if (!ReadValue(group, "ConsensusType", consensus) || consensus.type().empty())
    {
        return false;
    }
    config.ordererType = consensus.type();
    const SharedBytes metadata(consensus.metadata());
    if (config.ordererType == "etcdraft")
    {
        auto raft = RaftConsenters::Decode(metadata);
        if (raft)
        {
            config.raft = std::move(*raft);
        }
        return raft.has_value();
    }
    const auto value = group.values().find("Orderers");
    auto consenters = value == group.values().end()
                          ? std::nullopt
                          : DecodeConsenterMapping(SharedBytes(value->second.value()));
    const auto options = config.IsBft() ? DecodeSmartBftOptions(metadata) : SmartBftOptions();
    if (!consenters || !options)
    {
        return false;
    }
    config.bft = {std::move(*consenters), *options};
    return true;
}

bool
ReadOrderer(const fabric::ConfigGroup& group, ChannelConfig& config)
{
    fabric::BatchSize batchSize;
    fabric::BatchTimeout batchTimeout;
    fabric::ChannelRestrictions restrictions;
    if (!ReadPolicies(group, config.ordererPolicies) ||
        !ReadCapabilities(group, config.ordererCapabilities) ||
        !ReadOrganizations(group, config.ordererOrganizations) ||
        !ReadValue(group, "BatchSize", batchSize) ||
        !ReadValue(group, "BatchTimeout", batchTimeout) ||
        !ReadOptional(group, "ChannelRestrictions", restrictions) || !ReadConsensus(group, config))
    {
        return false;
    }
    config.batchSize = {batchSize.max_message_count(),
                        batchSize.absolute_max_bytes(),
                        batchSize.preferred_max_bytes()};
    config.maxChannels = restrictions.max_count();
    const auto timeout = ParseGoDuration(batchTimeout.timeout());
    // common/channelconfig/orderer.go, Validate
    if (!timeout || timeout->IsZero() || batchSize.max_message_count() == 0 ||
        batchSize.absolute_max_bytes() == 0 || batchSize.preferred_max_bytes() == 0 ||
        batchSize.preferred_max_bytes() > batchSize.absolute_max_bytes())
    {
        return false;
    }
    config.batchTimeout = *timeout;
    return true;
}

bool
ReadApplication(const fabric::ConfigGroup& group, ChannelConfig& config)
{
    fabric::ACLs acls;
    if (!ReadOptional(group, "ACLs", acls))
    {
        return false;
    }
    for (const auto& [resource, entry] : acls.acls())
    {
        config.acls[resource] = entry.policy_ref();
    }
    return ReadPolicies(group, config.applicationPolicies) &&
           ReadCapabilities(group, config.applicationCapabilities) &&
           ReadOrganizations(group, config.organizations);
}

constexpr const char* ADMINS = "Admins";
constexpr const char* ORDERER_ADMINS = "/Channel/Orderer/Admins";

void
AddValue(fabric::ConfigGroup& group,
         const std::string& key,
         const SharedBytes& value,
         const char* modPolicy = ADMINS)
{
    auto& entry = (*group.mutable_values())[key];
    entry.set_value(value.ToString());
    entry.set_mod_policy(modPolicy);
}

void
AddPolicies(fabric::ConfigGroup& group, const PolicyDefinitions& policies)
{
    group.set_mod_policy(ADMINS);
    for (const auto& [name, definition] : policies)
    {
        auto& entry = (*group.mutable_policies())[name];
        DecodeMessage(*entry.mutable_policy(), definition.Encode());
        entry.set_mod_policy(ADMINS);
    }
}

void
AddCapabilities(fabric::ConfigGroup& group, const std::set<std::string>& capabilities)
{
    fabric::Capabilities message;
    for (const auto& capability : capabilities)
    {
        (*message.mutable_capabilities())[capability];
    }
    if (!capabilities.empty())
    {
        AddValue(group, "Capabilities", EncodeMessage(message));
    }
}

fabric::OrdererAddresses
MakeAddresses(const std::vector<std::string>& addresses)
{
    fabric::OrdererAddresses message;
    for (const auto& address : addresses)
    {
        message.add_addresses(address);
    }
    return message;
}

fabric::ConfigGroup
EncodeOrganization(const ChannelOrganization& organization)
{
    fabric::ConfigGroup group;
    AddPolicies(group, organization.policies);
    AddValue(group, "MSP", organization.msp.Encode());
    if (!organization.ordererEndpoints.empty())
    {
        AddValue(group, "Endpoints", EncodeMessage(MakeAddresses(organization.ordererEndpoints)));
    }
    fabric::AnchorPeers anchors;
    for (const auto& anchor : organization.anchorPeers)
    {
        auto* peer = anchors.add_anchor_peers();
        peer->set_host(anchor.host);
        peer->set_port(anchor.port);
    }
    if (!organization.anchorPeers.empty())
    {
        AddValue(group, "AnchorPeers", EncodeMessage(anchors));
    }
    return group;
}

fabric::ConfigGroup
EncodeOrderer(const ChannelConfig& config)
{
    fabric::ConfigGroup group;
    auto policies = config.ordererPolicies;
    if (config.IsBft()) // as configtxgen does, whatever the profile says
    {
        policies.insert_or_assign("BlockValidation", MakeBftBlockValidation(config.bft.consenters));
    }
    AddPolicies(group, policies);
    fabric::BatchSize batchSize;
    batchSize.set_max_message_count(config.batchSize.maxMessageCount);
    batchSize.set_absolute_max_bytes(config.batchSize.absoluteMaxBytes);
    batchSize.set_preferred_max_bytes(config.batchSize.preferredMaxBytes);
    AddValue(group, "BatchSize", EncodeMessage(batchSize));
    fabric::BatchTimeout batchTimeout;
    batchTimeout.set_timeout(FormatGoDuration(config.batchTimeout));
    AddValue(group, "BatchTimeout", EncodeMessage(batchTimeout));
    fabric::ChannelRestrictions restrictions;
    restrictions.set_max_count(config.maxChannels);
    AddValue(group, "ChannelRestrictions", EncodeMessage(restrictions));
    AddCapabilities(group, config.ordererCapabilities);
    fabric::ConsensusType consensus;
    consensus.set_type(config.ordererType);
    if (config.ordererType == "etcdraft")
    {
        consensus.set_metadata(config.raft.Encode().ToString());
    }
    else
    {
        AddValue(group, "Orderers", EncodeConsenterMapping(config.bft.consenters));
    }
    if (config.IsBft())
    {
        consensus.set_metadata(EncodeSmartBftOptions(config.bft.options).ToString());
    }
    AddValue(group, "ConsensusType", EncodeMessage(consensus));
    for (const auto& organization : config.ordererOrganizations)
    {
        (*group.mutable_groups())[organization.name] = EncodeOrganization(organization);
    }
    return group;
}

fabric::ConfigGroup
EncodeApplication(const ChannelConfig& config)
{
    fabric::ConfigGroup group;
    AddPolicies(group, config.applicationPolicies);
    fabric::ACLs acls;
    for (const auto& [resource, policy] : config.acls)
    {
        (*acls.mutable_acls())[resource].set_policy_ref(policy);
    }
    if (!config.acls.empty())
    {
        AddValue(group, "ACLs", EncodeMessage(acls));
    }
    AddCapabilities(group, config.applicationCapabilities);
    for (const auto& organization : config.organizations)
    {
        (*group.mutable_groups())[organization.name] = EncodeOrganization(organization);
    }
    return group;
}

} // namespace

std::optional<ChannelConfig>
DecodeChannelGroup(const std::string& channel, const fabric::ConfigGroup& group)
{
    ChannelConfig config;
    config.channel = channel;
    fabric::OrdererAddresses addresses;
    const auto orderer = group.groups().find("Orderer");
    const auto application = group.groups().find("Application");
    if (orderer == group.groups().end() || application == group.groups().end() ||
        !ReadPolicies(group, config.policies) || !ReadCapabilities(group, config.capabilities) ||
        !ReadOptional(group, "OrdererAddresses", addresses) ||
        !ReadOrderer(orderer->second, config) || !ReadApplication(application->second, config))
    {
        return std::nullopt;
    }
    config.ordererAddresses.assign(addresses.addresses().begin(), addresses.addresses().end());
    return config;
}

std::optional<ConfigBlock>
DecodeConfigBlock(const SharedBytes& block)
{
    fabric::Block message;
    fabric::Envelope envelope;
    fabric::Payload payload;
    fabric::ChannelHeader header;
    ConfigBlock config;
    if (!DecodeMessage(message, block) || message.data().data_size() != 1 ||
        !envelope.ParseFromString(message.data().data(0)) ||
        !payload.ParseFromString(envelope.payload()) ||
        !header.ParseFromString(payload.header().channel_header()) ||
        header.type() != fabric::CONFIG || !config.envelope.ParseFromString(payload.data()))
    {
        return std::nullopt;
    }
    config.channel = header.channel_id();
    return config;
}

fabric::ConfigGroup
EncodeChannelGroup(const ChannelConfig& config)
{
    fabric::ConfigGroup group;
    AddPolicies(group, config.policies);
    fabric::HashingAlgorithm hashing;
    hashing.set_name("SHA256");
    AddValue(group, "HashingAlgorithm", EncodeMessage(hashing));
    fabric::BlockDataHashingStructure structure;
    structure.set_width(std::numeric_limits<uint32_t>::max()); // flat: no Merkle tree
    AddValue(group, "BlockDataHashingStructure", EncodeMessage(structure));
    if (!config.ordererAddresses.empty())
    {
        AddValue(group,
                 "OrdererAddresses",
                 EncodeMessage(MakeAddresses(config.ordererAddresses)),
                 ORDERER_ADMINS);
    }
    AddCapabilities(group, config.capabilities);
    (*group.mutable_groups())["Orderer"] = EncodeOrderer(config);
    (*group.mutable_groups())["Application"] = EncodeApplication(config);
    return group;
}

} // namespace iotledger
} // namespace ns3
