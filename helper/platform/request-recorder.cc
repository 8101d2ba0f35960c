/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "request-recorder.h"

#include "ns3/platform-rows.h"

namespace ns3
{
namespace iotledger
{

RequestRecorder::RequestRecorder(uint64_t run)
    : m_run(run)
{
}

void
RequestRecorder::AddProvider(const std::string& name, const ClientIdentity& identity)
{
    m_providers[{identity.organizationId, identity.deviceId}] = name;
}

void
RequestRecorder::HandleCall(const std::string& application,
                            const ServiceCall& call,
                            const GatewayTrip* trip)
{
    const GatewayTrip direct{call.started, call.started, call.started, call.ended};
    m_calls.push_back({application, call, trip ? *trip : direct});
}

void
RequestRecorder::HandleRequest(const HandledRequest& request)
{
    m_handled[request.id] = request;
}

CsvTable
RequestRecorder::MakeTable(const LedgerRecorder& ledger) const
{
    auto table = MakeCsvTable(RequestRow::Describe());
    const HandledRequest unheard;
    for (const auto& [application, call, trip] : m_calls)
    {
        const auto found = m_handled.find(call.id);
        const auto& handled = found == m_handled.end() ? unheard : found->second;
        const auto getBlock = [&, &call = call](Time notified, uint64_t block) {
            return notified.IsStrictlyNegative() ? BlockRecorder::Times()
                                                 : ledger.GetBlocks().GetTimes(call.channel, block);
        };
        const auto request = getBlock(handled.notified, handled.block);
        const auto response = getBlock(call.notified, call.block);
        RequestRow row;
        row.run = m_run;
        row.id = call.id;
        row.application = application;
        if (!call.service.empty())
        {
            row.provider = m_providers.at({call.service[0], call.service[1]});
            row.service = call.service[2];
        }
        row.attempt = call.attempt;
        row.start = TimeCell::IfReached(trip.sent);
        row.atBroker = TimeCell::IfReached(trip.atBroker);
        row.atGateway = TimeCell::IfReached(trip.atGateway);
        row.forwarded = TimeCell::IfReached(call.started);
        row.queried = TimeCell::IfReached(call.queried);
        row.stored = TimeCell::IfReached(call.prepared);
        row.requested = TimeCell::IfReached(call.requested);
        row.requestOrdered = TimeCell::IfReached(request.agreed);
        row.requestCommitted = TimeCell::IfReached(request.committed);
        row.requestNotified = TimeCell::IfReached(handled.notified);
        row.requestFetched = TimeCell::IfReached(handled.fetched);
        row.retrieved = TimeCell::IfReached(handled.retrieved);
        row.acted = TimeCell::IfReached(handled.acted);
        row.responded = TimeCell::IfReached(handled.responded);
        row.responseOrdered = TimeCell::IfReached(response.agreed);
        row.responseCommitted = TimeCell::IfReached(response.committed);
        row.responseNotified = TimeCell::IfReached(call.notified);
        row.responseFetched = TimeCell::IfReached(call.fetched);
        if (!call.fetched.IsStrictlyNegative() && call.outcome != "in-flight")
        {
            row.delivered = TimeCell::IfReached(trip.delivered);
        }
        row.latency = trip.delivered - trip.sent;
        row.outcome = call.outcome;
        row.code = call.code;
        AddRow(table, row);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
