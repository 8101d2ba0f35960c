/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-faults.h"

#include "ns3/missed-events.h"
#include "ns3/mtp-topic.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

bool
HoldsFromTheStart(const Fault& fault)
{
    return fault.broker && fault.at.IsZero();
}

} // namespace

KeyFaults::KeyFaults(KeyNetwork& network, EventLog& events)
    : m_network(network),
      m_events(events),
      m_crypto(network.GetMqtt().MakeCrypto(network.GetMqtt().GetBrokerEnvironment().machine)),
      m_draw(CreateObject<UniformRandomVariable>())
{
}

KeyFaults::~KeyFaults()
{
    if (m_attacker)
    {
        m_attacker->Dispose();
    }
    if (m_forger)
    {
        m_forger->Dispose();
    }
}

int64_t
KeyFaults::AssignStreams(int64_t stream)
{
    m_draw->SetStream(stream);
    return 1 + m_crypto->AssignStreams(stream + 1);
}

void
KeyFaults::Begin(const std::vector<Fault>& faults)
{
    for (const auto& fault : faults)
    {
        if (HoldsFromTheStart(fault))
        {
            CompromiseBroker(fault);
        }
    }
}

void
KeyFaults::Schedule(const std::vector<Fault>& faults)
{
    m_scheduled = faults;
    const auto count = static_cast<uint32_t>(m_network.GetDevices().size());
    uint32_t attackers = 0;
    for (const auto& fault : faults)
    {
        if (fault.HasAttacker())
        {
            const Time end = fault.type == "revoked-certificate" ? Simulator::Now() + fault.at
                             : fault.until.IsZero()              ? Time::Max()
                                                                 : Simulator::Now() + fault.until;
            Simulator::Schedule(fault.at, [this, type = fault.type, number = ++attackers, end] {
                m_events.BeginFault(GetAttackerName(number), type, end);
            });
        }
        if (!fault.topic.empty() || fault.HasAttacker())
        {
            continue; // SscpCourse or KeyAttacks schedules it
        }
        if (fault.type == "tamper-key")
        {
            const bool attacker = fault.replacement == "attacker";
            ScheduleTamper(fault.at,
                           fault.device,
                           {KeyOwner::Device(fault.target),
                            attacker ? GetAttackerKey() : KeyStore::GetNoKey()});
        }
        else if (!fault.broker)
        {
            ScheduleCompromise(fault.at,
                               Draw(fault.devices.Of(count), GetUnnamedDevices(faults, count)));
        }
        else if (!HoldsFromTheStart(fault))
        {
            Simulator::Schedule(fault.at, &KeyFaults::CompromiseBroker, this, fault);
        }
    }
}

void
KeyFaults::RecordMissed(MissedEvents& missed) const
{
    uint32_t attackers = 0;
    for (const auto& fault : m_scheduled)
    {
        attackers += fault.HasAttacker() ? 1 : 0;
        if (fault.at > Simulator::Now())
        {
            const bool isDrawn = fault.device == 0 && !fault.broker;
            missed.RecordMissed(fault.HasAttacker() ? GetAttackerName(attackers)
                                : isDrawn           ? "devices"
                                                    : GetNodeName(fault.device),
                                fault.type,
                                fault.at);
        }
    }
}

void
KeyFaults::ScheduleTamper(Time at, uint32_t device, uint32_t target)
{
    ScheduleTamper(at, device, {KeyOwner::Device(target), KeyStore::GetNoKey()});
}

void
KeyFaults::ScheduleTamper(Time at, uint32_t device, const PublicKey& replacement)
{
    Simulator::Schedule(at, [this, device, replacement] {
        m_network.GetDevices()[device - 1]->TamperKey(replacement);
        m_events.BeginFault(KeyOwner::Device(device).GetName(), "tamper-key", Simulator::Now());
        m_events.Add(KeyOwner::Device(device).GetName(),
                     "tamper-key",
                     "copy of the key of " + replacement.owner.GetName() + " replaced");
    });
}

void
KeyFaults::ScheduleCompromise(Time at, const std::vector<uint32_t>& devices)
{
    Simulator::Schedule(at, [this, devices] {
        for (const uint32_t device : devices)
        {
            m_network.GetDevices()[device - 1]->Compromise();
            m_events.BeginFault(KeyOwner::Device(device).GetName(), "compromise");
            m_events.Add(KeyOwner::Device(device).GetName(),
                         "compromise",
                         "answers Check whatever it holds");
        }
    });
}

void
KeyFaults::CompromiseBroker(const Fault& fault)
{
    KeyDeception deception;
    deception.key = GetAttackerKey();
    deception.target = KeyOwner::Device(fault.target);
    deception.victims.insert(fault.victims.begin(), fault.victims.end());
    m_network.GetRegistry()->Deceive(deception);
    if (fault.forgesAnswers && !m_forger)
    {
        m_forger = CreateObject<AnswerForger>();
        m_forger->Install(m_network.GetMqtt().GetBroker(), m_network.GetRegistry());
    }
    std::string detail = Format("tells {} a wrong key of {}",
                                fault.victims.empty() ? "all devices" : "some devices",
                                deception.target.GetName());
    m_events.BeginFault(mtptopic::BROKER, "compromise");
    m_events.Add(mtptopic::BROKER,
                 "compromise",
                 detail + (fault.forgesAnswers ? " and answers Check in their names" : ""));
}

std::vector<uint32_t>
KeyFaults::Draw(uint32_t count, std::vector<uint32_t> devices)
{
    // The first steps of a shuffle: Knuth, The Art of Computer Programming 2, algorithm 3.4.2P.
    for (uint32_t i = 0; i < count; ++i)
    {
        const auto last = static_cast<uint32_t>(devices.size() - 1);
        std::swap(devices[i], devices[m_draw->GetInteger(i, last)]);
    }
    devices.resize(count);
    std::sort(devices.begin(), devices.end());
    return devices;
}

const SharedBytes&
KeyFaults::GetAttackerKey()
{
    if (!m_attacker)
    {
        m_attacker = CreateObject<Eavesdropper>();
        m_attacker->Install(m_network.GetMqtt().GetBroker(),
                            m_crypto,
                            m_network.GetSettings().GetKeyType(),
                            m_events,
                            m_network.GetSettings().sender.aes);
    }
    return m_attacker->GetPublicKey();
}

} // namespace iotledger
} // namespace ns3
