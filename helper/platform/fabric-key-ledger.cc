/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-key-ledger.h"

#include "ns3/simulation.h"
#include "ns3/trace-handlers.h"

#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

const PartMaker FABRIC_KEY_LEDGER("keyLedger", [](Simulation& simulation) {
    simulation.Add<FabricKeyLedger>(*simulation.Find<LedgerPart>());
});

} // namespace

FabricKeyLedger::FabricKeyLedger(SharedNetwork& network, LedgerPart& ledger)
    : m_ledger(ledger),
      m_nodes(network, ledger)
{
}

void
FabricKeyLedger::AddClients(const std::vector<MqttNetwork::Environment>& devices)
{
    for (const auto& device : devices)
    {
        m_nodes.Join(device.name, device.node, device.machine);
        m_names.push_back(device.name);
    }
}

void
FabricKeyLedger::AddVerification(Ptr<VerificationStrategy> strategy)
{
    m_strategies.push_back(DynamicCast<LedgerVerification>(strategy));
}

void
FabricKeyLedger::Connect(std::function<std::string()> getAwaited)
{
    for (std::size_t i = 0; i < m_names.size(); ++i)
    {
        auto sdk = CreateObject<PlatformSdk>();
        m_nodes.Connect(*sdk, m_names[i]);
        sdk->TraceConnectWithoutContext(
            "Ended",
            MakeSink<const std::string&, const TransactionResult&>(
                [this, name = m_names[i]](const std::string& function,
                                          const TransactionResult& result) {
                    m_ledger.RecordEnded("keyVerification",
                                         m_transactions++,
                                         name,
                                         function,
                                         result);
                }));
        m_sdks.push_back(sdk);
        m_strategies[i]->Connect(sdk, [this, i](const KeyOwner& owner) -> const ClientIdentity& {
            // If a topic's registration timed out, nobody has put its key on the ledger: a device
            // then looks among its own services, and finds none.
            const auto topic = m_topics.find(owner);
            const std::size_t registrar = owner.IsDevice()          ? owner.number - 1
                                          : topic != m_topics.end() ? topic->second - 1
                                                                    : i;
            return m_sdks[registrar]->GetIdentity();
        });
    }
    m_ledger.GetCourse().AddLoad({[this] { Begin(); }, std::move(getAwaited)});
}

void
FabricKeyLedger::Register(std::map<KeyOwner, uint32_t> topics, std::function<void()> done)
{
    m_topics = std::move(topics);
    m_registered = std::move(done);
    if (m_isReady)
    {
        Begin();
    }
}

void
FabricKeyLedger::HandleEnded()
{
    m_ledger.GetCourse().HandleLoadEnded();
}

void
FabricKeyLedger::Dispose()
{
    for (const auto& sdk : m_sdks)
    {
        sdk->Dispose();
    }
}

/// Registers the keys, if the devices have them by now and the ledger can be called.
void
FabricKeyLedger::Begin()
{
    m_isReady = true;
    if (!m_registered)
    {
        return;
    }
    m_unregistered = m_strategies.size();
    std::vector<std::vector<KeyOwner>> topics(m_strategies.size()); // of each device
    for (const auto& [topic, device] : m_topics)
    {
        topics[device - 1].push_back(topic);
    }
    for (std::size_t i = 0; i < m_strategies.size(); ++i)
    {
        m_strategies[i]->Register(topics[i], [this] {
            if (--m_unregistered == 0)
            {
                std::exchange(m_registered, nullptr)();
            }
        });
    }
}

} // namespace iotledger
} // namespace ns3
