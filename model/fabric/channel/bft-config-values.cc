/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-config-values.h"

#include "fabric-configtx.pb.h"
#include "fabric-msp.pb.h"
#include "go-duration.h"

#include "ns3/fabric-message.h"

#include <set>

namespace ns3
{
namespace iotledger
{

SharedBytes
EncodeSmartBftOptions(const SmartBftOptions& options)
{
    fabric::BftConfigMetadata message;
    message.set_request_batch_max_count(options.requestBatchMaxCount);
    message.set_request_batch_max_bytes(options.requestBatchMaxBytes);
    message.set_request_batch_max_interval(FormatGoDuration(options.requestBatchMaxInterval));
    message.set_incoming_message_buffer_size(options.incomingMessageBufferSize);
    message.set_request_pool_size(options.requestPoolSize);
    message.set_request_forward_timeout(FormatGoDuration(options.requestForwardTimeout));
    message.set_request_complain_timeout(FormatGoDuration(options.requestComplainTimeout));
    message.set_request_auto_remove_timeout(FormatGoDuration(options.requestAutoRemoveTimeout));
    message.set_request_max_bytes(options.requestMaxBytes);
    message.set_view_change_resend_interval(FormatGoDuration(options.viewChangeResendInterval));
    message.set_view_change_timeout(FormatGoDuration(options.viewChangeTimeout));
    message.set_leader_heartbeat_timeout(FormatGoDuration(options.leaderHeartbeatTimeout));
    message.set_leader_heartbeat_count(options.leaderHeartbeatCount);
    message.set_collect_timeout(FormatGoDuration(options.collectTimeout));
    message.set_sync_on_start(options.syncOnStart);
    message.set_speed_up_view_change(options.speedUpViewChange);
    return EncodeMessage(message);
}

std::optional<SmartBftOptions>
DecodeSmartBftOptions(const SharedBytes& metadata)
{
    fabric::BftConfigMetadata message;
    if (!DecodeMessage(message, metadata) ||
        message.leader_rotation() == fabric::BftConfigMetadata::ROTATION_ON)
    {
        return std::nullopt;
    }
    SmartBftOptions options;
    options.requestBatchMaxCount = message.request_batch_max_count();
    options.requestBatchMaxBytes = message.request_batch_max_bytes();
    options.incomingMessageBufferSize = message.incoming_message_buffer_size();
    options.requestPoolSize = message.request_pool_size();
    options.requestMaxBytes = message.request_max_bytes();
    options.leaderHeartbeatCount = message.leader_heartbeat_count();
    options.syncOnStart = message.sync_on_start();
    options.speedUpViewChange = message.speed_up_view_change();
    const auto readTime = [](const std::string& text, Time& time) {
        time = ParseGoDuration(text).value_or(Time());
        return time.IsStrictlyPositive();
    };
    const auto hasTimes =
        readTime(message.request_batch_max_interval(), options.requestBatchMaxInterval) &&
        readTime(message.request_forward_timeout(), options.requestForwardTimeout) &&
        readTime(message.request_complain_timeout(), options.requestComplainTimeout) &&
        readTime(message.request_auto_remove_timeout(), options.requestAutoRemoveTimeout) &&
        readTime(message.view_change_resend_interval(), options.viewChangeResendInterval) &&
        readTime(message.view_change_timeout(), options.viewChangeTimeout) &&
        readTime(message.leader_heartbeat_timeout(), options.leaderHeartbeatTimeout) &&
        readTime(message.collect_timeout(), options.collectTimeout);
    if (!hasTimes || options.incomingMessageBufferSize == 0 || options.requestPoolSize == 0 ||
        options.leaderHeartbeatCount == 0 ||
        options.requestForwardTimeout > options.requestComplainTimeout ||
        options.requestComplainTimeout > options.requestAutoRemoveTimeout ||
        options.viewChangeResendInterval > options.viewChangeTimeout)
    {
        return std::nullopt;
    }
    return options;
}

SharedBytes
EncodeConsenterMapping(const std::vector<BftConsenter>& consenters)
{
    fabric::Orderers message;
    for (const auto& consenter : consenters)
    {
        auto* encoded = message.add_consenter_mapping();
        encoded->set_id(consenter.id);
        encoded->set_host(consenter.address.host);
        encoded->set_port(consenter.address.port);
        encoded->set_msp_id(consenter.mspId);
        encoded->set_identity(consenter.identity.ToString());
        encoded->set_client_tls_cert(consenter.clientTlsCertificate.ToString());
        encoded->set_server_tls_cert(consenter.serverTlsCertificate.ToString());
    }
    return EncodeMessage(message);
}

std::optional<std::vector<BftConsenter>>
DecodeConsenterMapping(const SharedBytes& value)
{
    fabric::Orderers message;
    if (!DecodeMessage(message, value) || message.consenter_mapping().empty())
    {
        return std::nullopt;
    }
    std::vector<BftConsenter> consenters;
    std::set<uint32_t> ids;
    for (const auto& encoded : message.consenter_mapping())
    {
        if (encoded.id() == 0 || !ids.insert(encoded.id()).second || encoded.port() > UINT16_MAX)
        {
            return std::nullopt;
        }
        consenters.push_back({encoded.id(),
                              {encoded.host(), static_cast<uint16_t>(encoded.port())},
                              encoded.msp_id(),
                              SharedBytes(encoded.identity()),
                              SharedBytes(encoded.client_tls_cert()),
                              SharedBytes(encoded.server_tls_cert())});
    }
    return consenters;
}

SignaturePolicy
MakeBftBlockValidation(const std::vector<BftConsenter>& consenters)
{
    SignaturePolicy::Rule rule;
    rule.required = static_cast<int32_t>(CountBftQuorum(consenters.size()));
    std::vector<MspPrincipal> principals;
    for (const auto& consenter : consenters)
    {
        fabric::SerializedIdentity identity;
        identity.set_mspid(consenter.mspId);
        identity.set_id_bytes(consenter.identity.ToString());
        rule.parts.push_back({static_cast<int32_t>(principals.size()), 0, {}});
        auto& principal = principals.emplace_back();
        principal.kind = MspPrincipal::Kind::IDENTITY;
        principal.identity = EncodeMessage(identity);
    }
    return SignaturePolicy(std::move(rule), std::move(principals));
}

} // namespace iotledger
} // namespace ns3
