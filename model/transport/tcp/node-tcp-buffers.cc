/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-tcp-buffers.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(NodeTcpBuffers);

TypeId
NodeTcpBuffers::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::NodeTcpBuffers").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

void
NodeTcpBuffers::Install(Node& node, TcpBuffers buffers)
{
    if (buffers.send > 0 || buffers.receive > 0)
    {
        const auto installed = CreateObject<NodeTcpBuffers>();
        installed->m_buffers = buffers;
        node.AggregateObject(installed);
    }
}

TcpBuffers
NodeTcpBuffers::Get(const Node& node, TcpBuffers transport)
{
    const auto installed = node.GetObject<NodeTcpBuffers>();
    const auto buffers = installed ? installed->m_buffers : TcpBuffers();
    return {buffers.send > 0 ? buffers.send : transport.send,
            buffers.receive > 0 ? buffers.receive : transport.receive};
}

} // namespace iotledger
} // namespace ns3
