/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-load-client.h"

#include "ns3/class-log.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricLoadClient);

NS_OBJECT_ENSURE_REGISTERED(FabricLoadClient);

TypeId
FabricLoadClient::GetTypeId()
{
    static TypeId tid =
        AddPacing(TypeId("ns3::iotledger::FabricLoadClient").SetParent<FabricGatewayClient>())
            .SetGroupName("IotLedger")
            .AddConstructor<FabricLoadClient>();
    return tid;
}

void
FabricLoadClient::SetRequestSource(RequestSource source)
{
    m_source = std::move(source);
    StartIfReady();
}

int64_t
FabricLoadClient::AssignStreams(int64_t stream)
{
    return AssignPacingStreams(stream);
}

void
FabricLoadClient::DoDispose()
{
    StopSending();
    m_source = nullptr;
    FabricGatewayClient::DoDispose();
}

void
FabricLoadClient::StartApplication()
{
    m_hasStarted = true;
    if (!m_source)
    {
        IOT_LOG_INFO(FabricLoadClient, GetEnvironment().name << " waits for the chaincode");
    }
    StartIfReady();
}

void
FabricLoadClient::StopApplication()
{
    StopSending();
    FabricGatewayClient::StopApplication();
}

void
FabricLoadClient::StartIfReady()
{
    if (!m_hasStarted || !m_source)
    {
        return;
    }
    StartSending([this](uint32_t /* number */) {
        const auto request = m_source();
        IOT_LOG_INFO(FabricLoadClient,
                     GetEnvironment().name << " calls " << request.arguments.front().ToString());
        Invoke(request, [](const TransactionResult& /* result */) {});
    });
}

} // namespace iotledger
} // namespace ns3
