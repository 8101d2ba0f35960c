/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "config-validator.h"

#include "bft-config-values.h"
#include "channel-config-tree.h"
#include "config-update.h"
#include "signed-bytes.h"

#include "ns3/fabric-message.h"
#include "ns3/random-bytes.h"
#include "ns3/text-format.h"

#include <optional>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

SharedBytes
Join(const std::string& first, const std::string& second)
{
    return SharedBytes(first + second);
}

/// @return the update that a client's envelope carries; empty if it carries none.
std::optional<fabric::ConfigUpdateEnvelope>
ReadUpdate(const fabric::Envelope& envelope)
{
    fabric::Payload payload;
    fabric::ChannelHeader header;
    fabric::ConfigUpdateEnvelope update;
    if (!payload.ParseFromString(envelope.payload()) ||
        !header.ParseFromString(payload.header().channel_header()) ||
        header.type() != fabric::CONFIG_UPDATE || !update.ParseFromString(payload.data()))
    {
        return std::nullopt;
    }
    return update;
}

/// @return the signatures of @p update that can be read.
std::vector<SignedBytes>
ListSignatures(const fabric::ConfigUpdateEnvelope& update)
{
    std::vector<SignedBytes> signatures;
    for (const auto& signature : update.signatures())
    {
        fabric::SignatureHeader header;
        if (header.ParseFromString(signature.signature_header()))
        {
            signatures.push_back(
                {SharedBytes(header.creator()),
                 SharedBytes(signature.signature_header() + update.config_update()),
                 SharedBytes(signature.signature())});
        }
    }
    return signatures;
}

/// @return why the read set is out of date; empty if it is not.
std::string
CheckReads(const ConfigElements& current, const ConfigElements& reads)
{
    for (const auto& [key, element] : reads)
    {
        const auto existing = current.find(key);
        const auto required =
            Format("the update requires {} at version {}, but it ", key, element.GetVersion());
        if (existing == current.end())
        {
            return required + "does not exist";
        }
        if (existing->second.GetVersion() != element.GetVersion())
        {
            return Format("{}is at version {}", required, existing->second.GetVersion());
        }
    }
    return "";
}

/// @return why the elements must not be written; empty if they may.
/// @param cost is increased by the CPU time of verifying the signatures again
std::string
CheckWrites(const ConfigElements& current,
            const ConfigElements& writes,
            const ChannelPolicies& policies,
            const VerifiedSignatures& signatures,
            Time& cost)
{
    if (writes.empty())
    {
        return "the update would have no effect";
    }
    for (const auto& [key, element] : writes)
    {
        const auto version = std::to_string(element.GetVersion());
        if (element.GetModPolicy().empty())
        {
            return "mod_policy not set for " + key;
        }
        const auto existing = current.find(key);
        if (existing == current.end())
        {
            if (element.GetVersion() != 0)
            {
                return Format("attempted to set {} to version {}, but it does not exist",
                              key,
                              version);
            }
            continue; // its group changes with it, and that change is checked
        }
        if (element.GetVersion() != existing->second.GetVersion() + 1)
        {
            return Format("attempted to set {} to version {}, but it is at version {}",
                          key,
                          version,
                          existing->second.GetVersion());
        }
        if (!signatures.Meet(policies.Find(existing->second.GetModPolicyPath()).get(), cost))
        {
            return Format("policy {} for {} not satisfied",
                          existing->second.GetModPolicyPath(),
                          key);
        }
    }
    return "";
}

} // namespace

/// A channel's current configuration. Internal.
class ConfigValidator::Impl
{
  public:
    Impl(fabric::Config fields, const ChannelConfig& values)
        : config(std::move(fields)),
          decoded(values),
          policies(decoded)
    {
    }

    /**
     * Judges an update by its read set, its write set and its signatures.
     * @param outcome receives the cost of its signatures and, if it is refused, the reason
     * @return the configuration tree after the update; empty if it is refused
     * Source: Hyperledger Fabric v2.4.3, common/configtx/update.go (authorizeUpdate).
     */
    std::optional<fabric::ConfigGroup> Authorize(const fabric::ConfigUpdateEnvelope& envelope,
                                                 MspManager& msps,
                                                 Crypto& crypto,
                                                 ConfigOutcome& outcome) const;

    const fabric::Config config;
    const ChannelConfig decoded;
    const ChannelPolicies policies;
};

std::optional<fabric::ConfigGroup>
ConfigValidator::Impl::Authorize(const fabric::ConfigUpdateEnvelope& envelope,
                                 MspManager& msps,
                                 Crypto& crypto,
                                 ConfigOutcome& outcome) const
{
    fabric::ConfigUpdate update;
    const auto isRead = update.ParseFromString(envelope.config_update());
    const auto reads = MapConfig(update.read_set());
    auto writes = MapConfig(update.write_set());
    auto current = MapConfig(config.channel_group());
    if (!isRead || !reads || !writes || update.channel_id() != decoded.channel)
    {
        outcome.error = "malformed, or for another channel than " + decoded.channel;
        return std::nullopt;
    }
    outcome.error = CheckReads(*current, *reads);
    if (!outcome.error.empty())
    {
        return std::nullopt;
    }
    for (const auto& [key, element] : *reads)
    {
        const auto written = writes->find(key);
        if (written != writes->end() && written->second.GetVersion() == element.GetVersion())
        {
            writes->erase(written); // the update names it without changing it
        }
    }
    const auto signatures = VerifySignatures(ListSignatures(envelope), msps, crypto, outcome.cost);
    outcome.error = CheckWrites(*current, *writes, policies, signatures, outcome.cost);
    for (const auto& [key, element] : *writes)
    {
        (*current)[key] = element;
    }
    auto result = outcome.error.empty() ? UnmapConfig(*current) : std::nullopt;
    const auto next = result ? DecodeChannelGroup(decoded.channel, *result) : std::nullopt;
    if (outcome.error.empty() && next && next->ordererType != decoded.ordererType)
    {
        outcome.error = Format("migration from the orderer type {} to {} is not simulated",
                               decoded.ordererType,
                               next->ordererType);
    }
    if (outcome.error.empty() && next &&
        EncodeConsenterMapping(next->bft.consenters) !=
            EncodeConsenterMapping(decoded.bft.consenters))
    {
        outcome.error = "changes of membership (ConsenterMapping) are not simulated with " +
                        decoded.ordererType;
    }
    if (outcome.error.empty() && !next)
    {
        outcome.error = "the update leads to no valid configuration";
    }
    return outcome.error.empty() ? std::move(result) : std::nullopt;
}

ConfigValidator::ConfigValidator(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{
}

ConfigValidator::~ConfigValidator() = default;

std::unique_ptr<ConfigValidator>
ConfigValidator::FromBlock(const SharedBytes& block)
{
    auto config = DecodeConfigBlock(block);
    auto decoded =
        config ? DecodeChannelGroup(config->channel, config->envelope.config().channel_group())
               : std::nullopt;
    if (!decoded || !MapConfig(config->envelope.config().channel_group()))
    {
        return nullptr;
    }
    return std::unique_ptr<ConfigValidator>(
        new ConfigValidator(std::make_unique<Impl>(config->envelope.config(), *decoded)));
}

uint64_t
ConfigValidator::GetSequence() const
{
    return m_impl->config.sequence();
}

const ChannelConfig&
ConfigValidator::GetConfig() const
{
    return m_impl->decoded;
}

const ChannelPolicies&
ConfigValidator::GetPolicies() const
{
    return m_impl->policies;
}

SharedBytes
ConfigValidator::ComputeUpdate(const ChannelConfig& wanted) const
{
    auto update = ComputeConfigUpdate(m_impl->config.channel_group(), EncodeChannelGroup(wanted));
    if (!update)
    {
        return SharedBytes();
    }
    update->set_channel_id(m_impl->decoded.channel);
    return EncodeMessage(*update);
}

SharedBytes
ConfigValidator::MakeUpdateEnvelope(const SharedBytes& update,
                                    const std::vector<const FabricSigner*>& signers,
                                    int64_t time) const
{
    fabric::ConfigUpdateEnvelope updateEnvelope;
    updateEnvelope.set_config_update(update.ToString());
    for (const auto* signer : signers)
    {
        auto* signature = updateEnvelope.add_signatures();
        signature->set_signature_header(signer->MakeSignatureHeader());
        signature->set_signature(
            signer->Sign(Join(signature->signature_header(), updateEnvelope.config_update()))
                .value.ToString());
    }
    return signers.front()
        ->Seal(fabric::CONFIG_UPDATE,
               m_impl->decoded.channel,
               EncodeMessage(updateEnvelope),
               NanoSeconds(time))
        .value;
}

ConfigOutcome
ConfigValidator::JudgeUpdate(const SharedBytes& envelope, MspManager& msps, Crypto& crypto) const
{
    ConfigOutcome outcome;
    fabric::ConfigEnvelope proposed;
    const auto update = DecodeMessage(*proposed.mutable_last_update(), envelope)
                            ? ReadUpdate(proposed.last_update())
                            : std::nullopt;
    if (!update)
    {
        outcome.error = "no envelope with a configuration update";
        return outcome;
    }
    auto group = m_impl->Authorize(*update, msps, crypto, outcome);
    if (group)
    {
        proposed.mutable_config()->set_sequence(GetSequence() + 1);
        *proposed.mutable_config()->mutable_channel_group() = std::move(*group);
        outcome.config = EncodeMessage(proposed);
    }
    return outcome;
}

ConfigOutcome
ConfigValidator::Validate(const SharedBytes& configEnvelope, MspManager& msps, Crypto& crypto) const
{
    ConfigOutcome outcome;
    fabric::ConfigEnvelope message;
    if (!DecodeMessage(message, configEnvelope) || message.config().sequence() != GetSequence() + 1)
    {
        outcome.error = Format("not the configuration after number {}", GetSequence());
        return outcome;
    }
    outcome = JudgeUpdate(EncodeMessage(message.last_update()), msps, crypto);
    if (outcome.error.empty() && outcome.config != EncodeMessage(message))
    {
        outcome.error = "the last update does not lead to this configuration";
        outcome.config = SharedBytes();
    }
    return outcome;
}

bool
ConfigValidator::Apply(const SharedBytes& configEnvelope)
{
    fabric::ConfigEnvelope message;
    auto decoded = DecodeMessage(message, configEnvelope)
                       ? DecodeChannelGroup(GetConfig().channel, message.config().channel_group())
                       : std::nullopt;
    if (!decoded)
    {
        return false;
    }
    m_impl = std::make_unique<Impl>(message.config(), *decoded);
    return true;
}

} // namespace iotledger
} // namespace ns3
