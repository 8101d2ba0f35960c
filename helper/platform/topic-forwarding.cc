/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "topic-forwarding.h"

#include "ns3/block-hash.h"
#include "ns3/counted.h"
#include "ns3/ledger-operation.h"
#include "ns3/mqtt-part.h"
#include "ns3/scenario-point.h"
#include "ns3/sending-period.h"
#include "ns3/simulator.h"
#include "ns3/timeout-waits.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the values of `${argument:…}` for a batch of at least one message.
std::map<std::string, std::string>
MakeBatchArguments(const std::vector<PlatformGateway::Message>& messages)
{
    std::string bytes;
    std::string lines;
    for (const auto& message : messages)
    {
        bytes += message.payload.ToString();
        lines += message.GetText() + "\n";
    }
    return {{"batch", lines},
            {"digest", SharedBytes(Sha256({bytes})).ToHex()},
            {"payload", messages.front().GetText()},
            {"topic", messages.front().topic}};
}

} // namespace

TopicForwarding::TopicForwarding(SharedNetwork& network,
                                 LedgerPart& ledger,
                                 PlatformClients& clients,
                                 Path path,
                                 Ptr<UniformRandomVariable> draw,
                                 std::function<void()> changed)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger),
      m_clients(clients),
      m_path(path),
      m_draw(std::move(draw)),
      m_changed(std::move(changed))
{
}

void
TopicForwarding::Install()
{
    const auto& rules = m_network.scenario.Get<PlatformSettings>().topics;
    if (rules.empty() || m_network.scenario.GetCount("platform.gateways.count") == 0)
    {
        return;
    }
    const auto isSecured = std::mem_fn(&TopicRule::IsSecured);
    const bool hasSecured = std::any_of(rules.begin(), rules.end(), isSecured);
    const bool hasPlain = !std::all_of(rules.begin(), rules.end(), isSecured);
    for (const auto& [section, isSource] :
         {std::pair{"keyVerification", hasSecured}, {"traffic", hasPlain}, {"devices", hasPlain}})
    {
        if (auto* period = isSource ? m_path.mqtt->FindPeriod(section) : nullptr)
        {
            m_sensors.push_back(period);
            m_releases.push_back(period->Hold("the gateways to be ready"));
            period->WhenEnded([this] { HandleSensorsEnded(); });
        }
    }
    m_network.faults.Watch([this](const NodeFault& fault, bool begins) {
        if (begins && fault.EndsPrograms()) // a gateway loses what it has kept
        {
            Simulator::ScheduleNow([this] { m_changed(); });
        }
    });
    if (!m_path.mqtt->GetTracker())
    {
        return;
    }
    auto& readings = m_readings.emplace(m_network, *m_path.mqtt, *m_path.recorder, [this] {
        m_watchdog.ReportProgress();
        m_changed();
    });
    m_clients.SetListener(
        [&readings](const auto& node, const auto& function, auto index, const auto& result) {
            readings.HandleEnded(function, {node, PlatformClients::ROUND, index, result});
        });
    if (hasSecured)
    {
        readings.WatchDevices(*m_path.endpoints);
    }
}

std::function<void()>
TopicForwarding::AddGateway(const std::string& name,
                            PlatformGateway& program,
                            Ptr<MqttClient> client)
{
    m_pending[name] = 0;
    if (m_readings)
    {
        m_readings->WatchGateway(name, program, client);
    }
    if (client && !m_sensors.empty())
    {
        m_unsubscribed.insert(name);
    }
    return [this, name] {
        m_unsubscribed.erase(name);
        StartSensorsIfReady();
    };
}

void
TopicForwarding::AddOperation(const std::string& gateway,
                              PlatformGateway& program,
                              const TopicRule& rule)
{
    program.ForwardTopic(rule.topic,
                         rule.IsBatched(),
                         [this, gateway, &rule](const auto& messages, auto done) {
                             Call(gateway, rule, messages, std::move(done));
                         });
}

void
TopicForwarding::Open()
{
    m_isOpen = true;
    StartSensorsIfReady();
    const Time patience = m_network.scenario.GetTime("platform.patience");
    Simulator::Schedule(patience, [this, patience] {
        for (const auto& gateway : std::exchange(m_unsubscribed, {}))
        {
            m_network.missed.RecordTimeout(gateway + " to subscribe",
                                           "platform.patience",
                                           patience);
        }
        StartSensorsIfReady();
    });
}

uint64_t
TopicForwarding::CountPending(const std::string& gateway) const
{
    return m_pending.at(gateway);
}

bool
TopicForwarding::IsGivenUp(const std::string& gateway) const
{
    return m_hasGivenUp && m_network.faults.IsFrozen(gateway);
}

std::string
TopicForwarding::GetAwaited() const
{
    if (!HaveSensorsEnded())
    {
        return "readings to forward";
    }
    const uint64_t awaited = m_readings && !m_hasGivenUp ? m_readings->CountAwaited() : 0;
    return awaited > 0 ? Counted(awaited, "readings") + " to reach a gateway" : "";
}

void
TopicForwarding::Finish(bool isOver)
{
    m_watchdog.Stop();
    if (m_readings)
    {
        m_readings->Finish(isOver && !m_sensors.empty()); // real clients send until the end
    }
}

void
TopicForwarding::LeaveInFlight()
{
    for (const auto& [gateway, count] : m_pending)
    {
        m_nodes.GetClient(gateway)->LeaveInFlight();
    }
}

void
TopicForwarding::Call(const std::string& gateway,
                      const TopicRule& rule,
                      const std::vector<PlatformGateway::Message>& messages,
                      std::function<void()> done)
{
    const auto arguments = MakeBatchArguments(messages);
    auto context = m_nodes.MakeContext(gateway, PlatformClients::ROUND, m_calls++, m_draw);
    context.arguments = &arguments;
    const auto request =
        LedgerOperation(rule.call).MakeRequest(m_nodes.GetChannels(gateway).front(),
                                               m_ledger.GetNetwork().GetChaincode(),
                                               context);
    const uint64_t number = m_readings ? m_readings->HandleSubmitted(gateway, messages) : 0;
    const auto name = rule.operation.empty() ? rule.call.function : rule.operation;
    const auto ended = [this, gateway, name, number, done = std::move(done)](
                           const TransactionResult& result) {
        const uint64_t index = m_clients.HandleEnded(gateway, name, result);
        if (m_readings)
        {
            m_path.recorder->HandleEnded(number, {gateway, PlatformClients::ROUND, index, result});
        }
        --m_pending[gateway];
        done();
        m_changed();
    };
    ++m_pending[gateway];
    m_nodes.GetClient(gateway)->Invoke(request, ended);
}

void
TopicForwarding::StartSensorsIfReady()
{
    if (m_isOpen && m_unsubscribed.empty())
    {
        for (const auto& release : m_releases)
        {
            release();
        }
    }
}

bool
TopicForwarding::HaveSensorsEnded() const
{
    return std::all_of(m_sensors.begin(), m_sensors.end(), std::mem_fn(&SendingPeriod::HasEnded));
}

void
TopicForwarding::HandleSensorsEnded()
{
    if (!HaveSensorsEnded())
    {
        return;
    }
    const auto* key = m_network.scenario.Has("traffic") ? "traffic.patience" : "platform.patience";
    m_watchdog.Start(m_network.scenario.GetTime(key), [this] {
        if (!GetAwaited().empty())
        {
            m_network.waits->ReportTimeout();
        }
        m_hasGivenUp = true;
        m_changed();
    });
    m_changed();
}

} // namespace iotledger
} // namespace ns3
