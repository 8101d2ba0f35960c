/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-view-data.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

std::optional<BftViewData>
BftViewData::Read(const fabric::BftSignedViewData& signedData)
{
    fabric::BftViewData raw;
    if (!raw.ParseFromString(signedData.raw_view_data()) || !raw.has_last_decision())
    {
        return std::nullopt;
    }
    const auto& signatures = raw.last_decision_signatures();
    BftViewData data{
        signedData,
        raw.next_view(),
        {BftProposal::Make(raw.last_decision()), {signatures.begin(), signatures.end()}},
        raw.has_in_flight_proposal() ? BftProposal::Make(raw.in_flight_proposal()) : nullptr,
        raw.in_flight_prepared()};
    if (data.lastDecision.proposal->metadata.view_id() >= data.nextView)
    {
        return std::nullopt;
    }
    return data;
}

std::optional<BftProposalPtr>
FindInFlight(const std::vector<BftViewData>& reports, std::size_t faults, std::size_t quorum)
{
    uint64_t next = 0;
    for (const auto& report : reports)
    {
        next = std::max(next, report.lastDecision.proposal->GetSequence() + 1);
    }
    const auto hasNext = [next](const BftViewData& report) {
        return report.inFlight && report.inFlight->GetSequence() == next;
    };
    const auto count = [&reports](auto predicate) -> std::size_t {
        return std::count_if(reports.begin(), reports.end(), predicate);
    };
    const auto without = reports.size() - count(hasNext);
    std::size_t unprepared = 0;
    for (const auto& candidate : reports)
    {
        if (!hasNext(candidate) || !candidate.isPrepared)
        {
            ++unprepared;
            continue;
        }
        const auto accepted = count([&](const BftViewData& report) {
            return hasNext(report) && report.inFlight->digest == candidate.inFlight->digest;
        });
        if (accepted > faults && accepted + without >= quorum)
        {
            return candidate.inFlight;
        }
    }
    return unprepared >= quorum ? std::make_optional<BftProposalPtr>() : std::nullopt;
}

} // namespace iotledger
} // namespace ns3
