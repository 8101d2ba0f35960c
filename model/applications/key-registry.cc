/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-registry.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/digest-prover.h"
#include "ns3/pointer.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(KeyRegistry);

NS_OBJECT_ENSURE_REGISTERED(KeyRegistry);

TypeId
KeyRegistry::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::KeyRegistry")
                            .SetParent<Application>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<KeyRegistry>()
                            .AddAttribute("Mtp",
                                          "Its part in MTP.",
                                          TypeId::ATTR_GET,
                                          PointerValue(),
                                          MakePointerAccessor(&KeyRegistry::GetMtp),
                                          MakePointerChecker<MtpRegistry>())
                            .AddAttribute("Sscp",
                                          "Its part in SSCP; null with MTP.",
                                          TypeId::ATTR_GET,
                                          PointerValue(),
                                          MakePointerAccessor(&KeyRegistry::GetSscp),
                                          MakePointerChecker<SscpRegistry>());
    return tid;
}

KeyRegistry::KeyRegistry() = default;

KeyRegistry::~KeyRegistry() = default;

void
KeyRegistry::SetPlugIns(PlugIns plugIns)
{
    m_plugIns = std::move(plugIns);
    Halt();
}

Ptr<MtpRegistry>
KeyRegistry::GetMtp() const
{
    return m_plugIns.mtp;
}

Ptr<SscpRegistry>
KeyRegistry::GetSscp() const
{
    return m_plugIns.sscp;
}

void
KeyRegistry::Crash()
{
    m_state.Crash();
    Halt();
}

void
KeyRegistry::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
KeyRegistry::DoDispose()
{
    for (const auto& plugIn :
         std::vector<Ptr<Object>>{m_plugIns.sscp, m_plugIns.prover, m_plugIns.mtp})
    {
        if (plugIn)
        {
            plugIn->Dispose();
        }
    }
    Application::DoDispose();
}

void
KeyRegistry::StartApplication()
{
    NS_ABORT_MSG_IF(!m_plugIns.mtp, "KeyRegistry: install it with KeyVerificationHelper");
    if (!m_state.Start())
    {
        return;
    }
    IOT_LOG_INFO(KeyRegistry, "accepts registrations for " << (m_plugIns.sscp ? "SSCP" : "MTP"));
    m_plugIns.mtp->Restart();
    if (m_plugIns.sscp)
    {
        m_plugIns.sscp->Restart();
    }
}

void
KeyRegistry::StopApplication()
{
    IOT_LOG_INFO(KeyRegistry, "stopped");
    m_state.Stop();
    Halt();
}

void
KeyRegistry::Halt()
{
    m_plugIns.mtp->Crash();
    if (m_plugIns.sscp)
    {
        m_plugIns.sscp->Crash();
    }
}

} // namespace iotledger
} // namespace ns3
