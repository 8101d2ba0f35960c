/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "handshake-recorder.h"

#include "ns3/inet-socket-address.h"
#include "ns3/network-rows.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

HandshakeRecorder::HandshakeRecorder(uint64_t run)
    : m_run(run),
      m_table(MakeCsvTable(HandshakeRow::Describe()))
{
}

void
HandshakeRecorder::Watch(TlsTransport& transport, const std::string& name, const Address& address)
{
    const auto started = [this, name, address](const Address&) {
        Attempt& attempt = m_attempts[address];
        attempt = {name, Simulator::Now(), attempt.count + 1};
    };
    const auto completed = [this, name](const Address& peer, const TlsHandshakeSummary& summary) {
        Record(name, peer, summary);
    };
    transport.TraceConnectWithoutContext("ConnectStarted", MakeSink<const Address&>(started));
    transport.TraceConnectWithoutContext(
        "HandshakeCompleted",
        MakeSink<const Address&, const TlsHandshakeSummary&>(completed));
}

void
HandshakeRecorder::Finish()
{
    for (auto& [address, attempt] : m_attempts)
    {
        if (attempt.count > 0)
        {
            HandshakeRow row;
            row.run = m_run;
            row.client = attempt.node;
            row.kind = "failed";
            row.start = attempt.start;
            row.attempts = std::exchange(attempt.count, 0);
            AddRow(m_table, row);
        }
    }
}

const CsvTable&
HandshakeRecorder::GetTable() const
{
    return m_table;
}

void
HandshakeRecorder::Record(const std::string& server,
                          const Address& peer,
                          const TlsHandshakeSummary& summary)
{
    if (!summary.isServer || !InetSocketAddress::IsMatchingType(peer)) // none once it has left
    {
        return;
    }
    auto& [client, start, count] = m_attempts[InetSocketAddress::ConvertFrom(peer).GetIpv4()];
    HandshakeRow row;
    row.run = m_run;
    row.node = server;
    row.client = client;
    row.kind = summary.isResumed ? "resumed" : "full";
    row.start = start;
    row.latency = Simulator::Now() - start;
    row.received = summary.received;
    row.sent = summary.sent;
    row.attempts = std::exchange(count, 0);
    AddRow(m_table, row);
}

} // namespace iotledger
} // namespace ns3
