/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "handshake-recorder.h"

#include "ns3/inet-socket-address.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

HandshakeRecorder::HandshakeRecorder(uint64_t run)
    : m_run(run),
      m_table({"run",
               "node",
               "client",
               "kind",
               "start_s",
               "latency_s",
               "rx_bytes",
               "tx_bytes",
               "attempts"})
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
            m_table.Cell(m_run).Cell("").Cell(attempt.node).Cell("failed").Cell(attempt.start);
            m_table.Cell("").Cell("").Cell("").Cell(std::exchange(attempt.count, 0)).EndRow();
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
    m_table.Cell(m_run).Cell(server).Cell(client).Cell(summary.isResumed ? "resumed" : "full");
    m_table.Cell(start).Cell(Simulator::Now() - start);
    m_table.Cell(summary.received).Cell(summary.sent).Cell(std::exchange(count, 0)).EndRow();
}

} // namespace iotledger
} // namespace ns3
