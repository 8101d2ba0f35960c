/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "added-energy-meter.h"

#include "ns3/energy-meter.h"
#include "ns3/radio-times.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

std::unique_ptr<AddedEnergyMeter>
AddedEnergyMeter::Make(const MachineEnergy& machine, const AccessLinks::Use& link)
{
    if (!machine.idle && !link.energy)
    {
        return nullptr;
    }
    return std::make_unique<AddedEnergyMeter>(machine, link);
}

AddedEnergyMeter::AddedEnergyMeter(const MachineEnergy& machine, const AccessLinks::Use& link)
    : m_machine(machine),
      m_radio(EnergyMeter::FindRadio(machine, link))
{
    if (m_radio && m_radio->DependsOnTime())
    {
        m_with = RadioTimes::Follow(link.radio, *m_radio);
        m_without = RadioTimes::Follow(link.radio, *m_radio, [isWorking = m_isWorking] {
            return *isWorking;
        });
    }
}

void
AddedEnergyMeter::Begin(const Counters& now)
{
    *m_isWorking = true;
    m_begun = now;
}

void
AddedEnergyMeter::Pause(const Counters& now)
{
    *m_isWorking = false;
    m_used.coreTime += now.coreTime - m_begun.coreTime;
    m_used.sent += now.sent - m_begun.sent;
    m_used.received += now.received - m_begun.received;
}

AddedEnergyMeter::Joules
AddedEnergyMeter::Finish()
{
    Joules joules;
    if (m_machine.idle)
    {
        joules.busy = m_machine.perCore * m_used.coreTime.GetSeconds();
    }
    if (m_radio)
    {
        joules.radio = m_radio->sent * static_cast<double>(m_used.sent) +
                       m_radio->received * static_cast<double>(m_used.received);
    }
    if (m_with)
    {
        const Time end = std::max(m_with->GetSettled(), Simulator::Now());
        *joules.radio += m_with->GetJoules(m_with->Take(end) - m_without->Take(end));
    }
    return joules;
}

} // namespace iotledger
} // namespace ns3
