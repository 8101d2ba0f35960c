/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-results.h"

#include "ns3/abort.h"

namespace ns3
{
namespace iotledger
{

KeyResults::KeyResults(ProgramResults& results)
    : m_results(results)
{
}

void
KeyResults::AddRegistry(Ptr<KeyRegistry> registry, Ptr<Installation> broker, uint32_t devices)
{
    NS_ABORT_MSG_IF(m_tracker,
                    "IotLedgerResultsHelper: it records one key registry; give each its own "
                    "helper, with Install(nodes)");
    m_expected = devices;
    m_tracker.emplace(devices, m_results.events);
    m_recorder.emplace(m_results.run, *m_tracker);
    if (const auto tls = broker->tls)
    {
        m_tracker->SetWireSize([tls](uint64_t bytes) { return tls->GetWireSize(bytes); });
    }
    m_tracker->Watch(broker->GetObject<MqttBroker>());
    m_tracker->Watch(registry->GetMtp());
    if (registry->GetSscp())
    {
        m_tracker->Watch(registry->GetSscp());
    }
    m_flows.try_emplace("register");
    m_tracker->Listen([this](const KeyOperation& operation) {
        auto& flow = m_flows[operation.operation];
        if (operation.outcome == "ok" || operation.outcome == "mismatch")
        {
            flow.latencies.push_back(operation.end - operation.start);
            flow.mismatches += operation.outcome == "mismatch" ? 1 : 0;
        }
        else
        {
            ++flow.others[operation.outcome];
        }
    });
}

void
KeyResults::AddDevice(const Ptr<Installation>& installation)
{
    const auto device = installation->GetObject<KeyDevice>();
    m_devices.push_back(device);
    m_results.WatchConnection(installation, device);
    m_results.WatchWait(installation, [device] { return device->DescribeWait(); });
    auto source = ProgramResults::MakeSource(*installation);
    source.memory = [mtp = device->GetMtp()] { return mtp->GetKeys().GetBytes(); };
    m_results.Watch(installation, "keyVerification", source);
}

void
KeyResults::Start()
{
    NS_ABORT_MSG_IF(
        !m_tracker || m_devices.size() != m_expected,
        "IotLedgerResultsHelper: expected the nodes of a key registry and of all its devices");
    for (const auto& device : m_devices)
    {
        if (device->GetSscp())
        {
            m_tracker->Watch(device->GetSscp());
        }
        m_tracker->Watch(device->GetMtp());
    }
}

void
KeyResults::AddTo(ProgramResults::Flows& flows, Time lostBefore)
{
    flows.insert(m_flows.begin(), m_flows.end());
    for (const auto& open : m_tracker->ListUnfinished())
    {
        ++flows[open.operation].others[open.start < lostBefore ? open.outcome : "pending"];
    }
}

uint64_t
KeyResults::Finish(Time lostBefore)
{
    return m_tracker->EndUnfinished(UINT32_MAX, lostBefore);
}

void
KeyResults::Write(const std::string& folder) const
{
    m_recorder->GetTable().Write(folder + "/operations.csv");
}

} // namespace iotledger
} // namespace ns3
