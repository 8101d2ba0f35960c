/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-policy-interest.h"

#include "fabric-msp.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/layout-sampler.h"
#include "ns3/state-database.h"
#include "ns3/written-keys.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

void
AddChaincodeKeyPolicies(const fabric::NsReadWriteSet& sets,
                        const StateDatabase& state,
                        fabric::ChaincodeInterest& interest)
{
    fabric::ChaincodeCall own;
    std::set<std::string> needed; // collections with a key that has no policy; empty name: public
    std::set<std::pair<std::string, std::string>> seen;
    for (const auto& write : ListWrittenKeys(sets))
    {
        const auto* policy = state.FindPolicy(write.space, write.key);
        if (!policy)
        {
            needed.insert(write.collection);
        }
        else if (seen.emplace(write.space, write.key).second)
        {
            own.add_key_policies(*policy);
        }
    }
    if (own.key_policies().empty())
    {
        return;
    }
    own.set_name(sets.namespace_());
    own.set_disregard_namespace_policy(needed.count("") == 0);
    auto& calls = *interest.mutable_chaincodes();
    const auto isReplaced = [&](const fabric::ChaincodeCall& call) {
        return call.name() == own.name() &&
               (call.collection_names().empty() ||
                (call.no_private_reads() && needed.count(call.collection_names(0)) == 0));
    };
    calls.erase(std::remove_if(calls.begin(), calls.end(), isReplaced), calls.end());
    *calls.Add() = std::move(own);
}

} // namespace

void
AddKeyPolicies(const SharedBytes& readWriteSet,
               const StateDatabase& state,
               fabric::ChaincodeInterest& interest)
{
    if (!state.HasPolicies())
    {
        return;
    }
    fabric::TxReadWriteSet sets;
    DecodeMessage(sets, readWriteSet);
    for (const auto& set : sets.ns_rwset())
    {
        AddChaincodeKeyPolicies(set, state, interest);
    }
}

bool
IsMalformedKeyPolicy(const std::string& policy)
{
    fabric::SignaturePolicyEnvelope envelope;
    return !DecodeMessage(envelope, policy);
}

bool
HasMalformedKeyPolicy(const fabric::ChaincodeInterest& interest)
{
    const auto& calls = interest.chaincodes();
    return std::any_of(calls.begin(), calls.end(), [](const fabric::ChaincodeCall& call) {
        const auto& policies = call.key_policies();
        return std::any_of(policies.begin(), policies.end(), IsMalformedKeyPolicy);
    });
}

std::optional<std::vector<SignaturePolicy>>
ReadKeyPolicies(const fabric::ChaincodeInterest& interest)
{
    std::set<std::string> distinct;
    for (const auto& call : interest.chaincodes())
    {
        distinct.insert(call.key_policies().begin(), call.key_policies().end());
    }
    std::vector<SignaturePolicy> policies;
    for (const auto& encoded : distinct)
    {
        auto policy = SignaturePolicy::Decode(SharedBytes(encoded));
        if (!policy)
        {
            return std::nullopt;
        }
        policies.push_back(std::move(*policy));
    }
    return policies;
}

std::vector<SignaturePolicy::Layout>
ListSmallestLayouts(const std::vector<SignaturePolicy>& policies, const SignaturePolicy::Draw& draw)
{
    std::vector<SignaturePolicy::Layout> smallest;
    for (auto& layout : ListLayouts(policies, draw))
    {
        const auto isSmaller = [&layout](const auto& other) { return IsWithin(other, layout); };
        const auto isLarger = [&layout](const auto& other) { return IsWithin(layout, other); };
        if (std::none_of(smallest.begin(), smallest.end(), isSmaller))
        {
            std::erase_if(smallest, isLarger);
            smallest.push_back(std::move(layout));
        }
    }
    return smallest;
}

} // namespace iotledger
} // namespace ns3
