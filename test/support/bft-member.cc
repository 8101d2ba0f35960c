/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-member.h"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// A header is the digest of the previous proposal, and the payload.
BftProposalPtr
MakeTestProposal(const std::string& previous, const std::string& payload, const std::string& view)
{
    fabric::BftProposalFields fields;
    fields.set_header(previous + payload);
    fields.set_payload(payload);
    fields.set_metadata(view);
    return BftProposal::Make(fields);
}

} // namespace

BftSchedule::Member::Member(BftSchedule& schedule, uint64_t self, bool mayLie)
    : id(self),
      isLiar(mayLie),
      ledger{{MakeTestProposal("", "", ""), {}}},
      m_schedule(schedule)
{
}

void
BftSchedule::Member::Start()
{
    if (!node)
    {
        ++starts;
        m_schedule.m_coverage.resumed += log.proposal && log.sequence == ledger.size() ? 1 : 0;
        const bool losesDecisionCount = true; // as in Fabric 3.1.4, which reaches more states
        node.emplace(id,
                     m_schedule.m_ids,
                     m_schedule.m_options,
                     *this,
                     ledger.back(),
                     losesDecisionCount);
        const auto phase = static_cast<double>(m_schedule.m_draw(100)) / 100;
        node->Start(BftRecord(log), m_schedule.m_now, phase);
    }
}

void
BftSchedule::Member::Crash()
{
    node.reset();
    asked = 0;
    isFrozen = false;
    m_unread.clear();
}

void
BftSchedule::Member::Submit(const std::string& request)
{
    Handle([this, request] {
        if (lie != Lie::OMIT)
        {
            node->Submit(request, SharedBytes(request), m_schedule.m_now, [](const auto&) {});
        }
    });
}

void
BftSchedule::Member::Handle(std::function<void()> input)
{
    if (isFrozen)
    {
        m_unread.push_back(std::move(input));
    }
    else if (node)
    {
        input();
    }
}

void
BftSchedule::Member::Thaw()
{
    isFrozen = false;
    for (const auto& input : std::exchange(m_unread, {}))
    {
        input();
    }
}

Time
BftSchedule::Member::GetDeadline() const
{
    return node && !isFrozen ? node->GetDeadline() : Time::Max();
}

void
BftSchedule::Member::Send(const std::vector<uint64_t>& to, const fabric::BftMessage& message)
{
    if (message.has_view_data())
    {
        report = BftViewData::Read(message.view_data());
    }
    for (const auto receiver : to)
    {
        const auto post = [this, receiver](const fabric::BftMessage& sent) {
            m_schedule.Post(*this, receiver, [this, sent](Member& other) {
                other.node->Receive(id, sent, m_schedule.m_now);
            });
        };
        if (lie == Lie::SCRAMBLE && !message.has_heart_beat_response())
        {
            post(Scramble(message));
        }
        post(Falsify(message, receiver));
    }
}

fabric::BftMessage
BftSchedule::Member::Falsify(fabric::BftMessage message, uint64_t to)
{
    auto& twins = m_schedule.m_twins;
    if (lie == Lie::HIDE && message.has_view_data())
    {
        auto& signedData = *message.mutable_view_data();
        fabric::BftViewData data;
        data.ParseFromString(signedData.raw_view_data());
        data.clear_in_flight_proposal();
        data.clear_in_flight_prepared();
        signedData.set_raw_view_data(data.SerializeAsString());
        signedData.set_signature(Sign(signedData.raw_view_data()));
    }
    if (lie != Lie::EQUIVOCATE || m_schedule.m_deceived.count(to) == 0)
    {
        return message;
    }
    if (message.has_pre_prepare())
    {
        auto& fields = *message.mutable_pre_prepare()->mutable_proposal();
        auto& twin = twins[BftProposal::Make(fields)->digest];
        twin = MakeTestProposal(ledger.back().proposal->digest,
                                fields.payload() + "0 ",
                                fields.metadata());
        fields = twin->fields;
        ++m_schedule.m_coverage.deceived;
    }
    else if (const auto prepared = twins.find(message.prepare().digest()); prepared != twins.end())
    {
        message.mutable_prepare()->set_digest(prepared->second->digest);
    }
    else if (const auto found = twins.find(message.commit().digest()); found != twins.end())
    {
        message.mutable_commit()->set_digest(found->second->digest);
        *message.mutable_commit()->mutable_signature() = SignProposal(*found->second);
    }
    return message;
}

fabric::BftMessage
BftSchedule::Member::Scramble(fabric::BftMessage message)
{
    const auto near = [this](uint64_t number) { return number + m_schedule.m_draw(4) - 1; };
    const auto move = [&](auto* content) {
        content->set_view(near(node->GetView()));
        content->set_seq(near(ledger.size()));
    };
    message.has_pre_prepare()  ? move(message.mutable_pre_prepare())
    : message.has_prepare()    ? move(message.mutable_prepare())
    : message.has_commit()     ? move(message.mutable_commit())
    : message.has_heart_beat() ? move(message.mutable_heart_beat())
    : message.has_state_transfer_response()
        ? move(message.mutable_state_transfer_response())
        : message.mutable_view_change()->set_next_view(near(node->GetView() + 1));
    return message;
}

void
BftSchedule::Member::Forward(uint64_t leader, const SharedBytes& request)
{
    m_schedule.Post(*this, leader, [text = request.ToString()](Member& other) {
        if (other.node->IsLeader())
        {
            other.Submit(text);
        }
    });
}

void
BftSchedule::Member::Save(const BftRecord& record)
{
    log = record;
}

BftProposalPtr
BftSchedule::Member::Assemble(const fabric::BftViewMetadata& metadata, BftBatch batch, Time)
{
    std::string payload;
    for (const auto& request : batch.requests)
    {
        payload += request.ToString() + " ";
    }
    return MakeTestProposal(ledger.back().proposal->digest, payload, metadata.SerializeAsString());
}

bool
BftSchedule::Member::VerifyProposal(const BftProposal& proposal)
{
    return proposal.fields.header() == ledger.back().proposal->digest + proposal.fields.payload();
}

std::vector<BftRequestId>
BftSchedule::Member::GetRequests(const BftProposal& proposal)
{
    std::istringstream payload(proposal.fields.payload());
    return {std::istream_iterator<std::string>(payload), {}};
}

fabric::BftSignature
BftSchedule::Member::SignProposal(const BftProposal& proposal)
{
    fabric::BftSignature signature;
    signature.set_signer(id);
    signature.set_value(Sign(proposal.digest));
    return signature;
}

bool
BftSchedule::Member::VerifyVote(const fabric::BftSignature& signature, const BftProposal& proposal)
{
    return Verify(signature.signer(), proposal.digest, signature.value());
}

std::string
BftSchedule::Member::Sign(const std::string& data)
{
    return std::to_string(std::hash<std::string>()(data) + id);
}

bool
BftSchedule::Member::Verify(uint64_t signer, const std::string& data, const std::string& signature)
{
    return signature == std::to_string(std::hash<std::string>()(data) + signer);
}

void
BftSchedule::Member::Deliver(const BftDecision& decision)
{
    ledger.push_back(decision);
    for (const auto& request : GetRequests(*decision.proposal))
    {
        newest = std::max<uint64_t>(newest, std::stoull(request));
    }
    m_schedule.Check(*this);
}

void
BftSchedule::Member::Synchronize()
{
    const auto end = m_schedule.m_now + MilliSeconds(1 + m_schedule.m_draw(500));
    m_schedule.m_events.emplace(end, [this, start = starts] {
        if (start == starts)
        {
            Handle([this] { Fetch(); });
        }
    });
}

/// Takes the decisions that f + 1 of the reachable nodes have, or all of these.
void
BftSchedule::Member::Fetch()
{
    std::vector<const Member*> sources;
    for (const auto& other : m_schedule.m_members)
    {
        if (other->id != id && other->node && !other->isFrozen &&
            !m_schedule.m_links[{id, other->id}].isCut &&
            !m_schedule.m_links[{other->id, id}].isCut)
        {
            sources.push_back(other.get());
        }
    }
    std::stable_sort(sources.begin(), sources.end(), [](const auto* a, const auto* b) {
        return a->ledger.size() > b->ledger.size();
    });
    sources.resize(std::min(sources.size(), CountToleratedFaults(m_schedule.m_ids.size()) + 1));
    while (!sources.empty() && ledger.size() < sources.back()->ledger.size())
    {
        Deliver(sources.back()->ledger[ledger.size()]);
        node->GetPool().Remove(GetRequests(*ledger.back().proposal), m_schedule.m_now);
        ++m_schedule.m_coverage.fetched;
    }
    node->HandleSynchronized(ledger.back(), m_schedule.m_now);
}

void
BftSchedule::Member::NotifyLeading(uint64_t view)
{
    m_schedule.m_coverage.views += view > 0 ? 1 : 0;
}

void
BftSchedule::Member::NotifyComplaint(uint64_t nextView, const char* /* cause */)
{
    asked = nextView;
    m_schedule.m_lastComplaint = m_schedule.m_now;
}

} // namespace iotledger
} // namespace ns3
