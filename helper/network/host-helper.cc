/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "host-helper.h"

#include "ns3/double.h"
#include "ns3/scale-time.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

namespace
{

void
ConfigureHost(Host& host, const HostPlacement& placement)
{
    host.SetAttribute("Scheduling", StringValue(placement.isFair ? "fair" : "fifo"));
    host.SetAttribute("Cores", UintegerValue(placement.cores));
    host.SetAttribute("Speed", DoubleValue(placement.speed));
}

} // namespace

Ptr<Process>
Machine::MakeLedgerProcess() const
{
    auto process = CreateObject<Process>(host);
    process->ScaleCosts(1 / ledgerSpeed);
    return process;
}

Machine
Machine::ForLedgerProcess() const
{
    Machine machine = *this;
    if (ledgerSpeed != 1)
    {
        machine.profile = std::make_shared<CryptoProfile>(profile->Scaled(ledgerSpeed));
    }
    return machine;
}

void
Machine::ScaleDiskSyncs() const
{
    TimeValue cost;
    disk->GetAttribute("SyncCost", cost);
    disk->SetAttribute("SyncCost", TimeValue(ScaleTime(cost.Get(), 1 / ledgerSpeed)));
}

double
FindBoardSpeed(const CryptoProfile& profile)
{
    // [s] in profiles/x86-server.yaml
    constexpr double VERIFICATION = 139.37e-6;
    constexpr double READ_AND_WRITE = 7.9765e-6 + 7.7373e-6;
    const auto findMedian = [unrecorded = profile.Recording(nullptr)](CryptoOperation operation) {
        return unrecorded.GetCost(operation, 0, 0.5).GetSeconds();
    };
    const double verification = findMedian(CryptoOperation::ECDSA_P256_VERIFY);
    const double sockets =
        findMedian(CryptoOperation::SOCKET_READ) + findMedian(CryptoOperation::SOCKET_WRITE);
    if (verification <= 1.5 * VERIFICATION)
    {
        return 1;
    }
    return sockets > 1.5 * READ_AND_WRITE ? READ_AND_WRITE / sockets : VERIFICATION / verification;
}

HostHelper::HostHelper(std::vector<HostPlacement> placements)
    : m_placements(std::move(placements)),
      m_index(m_placements),
      m_models(m_placements.size())
{
}

void
HostHelper::SetConfigure(std::function<void(Host& host, Disk& disk)> configure)
{
    m_configure = std::move(configure);
}

Machine
HostHelper::Place(const std::string& node)
{
    const auto found = m_index.Find(node);
    const std::size_t number = found.empty() ? m_placements.size() - 1 : found.front();
    auto& placement = m_placements[number];
    const auto made = m_shared.find(placement.name);
    if (placement.shared && made != m_shared.end())
    {
        m_hosts[node] = made->second.host;
        Machine machine = made->second;
        machine.profile = GetProfile(number, node);
        return machine;
    }
    auto& model = m_models[number];
    if (!model)
    {
        model = CreateObject<Host>();
        ConfigureHost(*model, placement);
        placement.ledgerSpeed = placement.ledgerSpeed.value_or(FindBoardSpeed(LoadProfile(number)));
    }
    Machine machine{placement.shared ? placement.name : node,
                    CopyObject(model),
                    placement.hasDisk ? CreateObject<Disk>() : nullptr,
                    GetProfile(number, node),
                    placement.background,
 *placement.ledgerSpeed};
    if (machine.disk)
    {
        machine.disk->SetHost(machine.host);
        if (m_configure)
        {
            m_configure(*machine.host, *machine.disk);
            ConfigureHost(*machine.host, placement); // the placement has the last word
            machine.ScaleDiskSyncs();
        }
        placement.disk.Configure(*machine.disk);
    }
    m_hosts[node] = machine.host;
    if (placement.shared)
    {
        m_shared[placement.name] = machine;
    }
    if (!machine.background.IsNothing())
    {
        m_busyMachines.push_back(machine);
    }
    return machine;
}

std::shared_ptr<const CryptoProfile>
HostHelper::GetProfile(std::size_t placement, const std::string& node)
{
    auto& recording = m_recording[{placement, node.substr(0, node.find_first_of("0123456789"))}];
    if (!recording)
    {
        const auto charged = std::make_shared<ChargedOperations>();
        recording = std::make_shared<CryptoProfile>(LoadProfile(placement).WithGivenCosts(m_placements[placement].operations).Recording(charged));
        m_charges.push_back({node, charged});
    }
    return recording;
}

const CryptoProfile&
HostHelper::LoadProfile(std::size_t placement)
{
    const auto& name = m_placements[placement].profile;
    auto& profile = m_profiles[name];
    if (!profile)
    {
        profile = std::make_shared<CryptoProfile>(CryptoProfile::Load(name));
    }
    return *profile;
}

const std::vector<HostCharges>&
HostHelper::GetCharges() const
{
    return m_charges;
}

Ptr<Host>
HostHelper::GetHost(const std::string& node) const
{
    return m_hosts.at(node);
}

const std::vector<Machine>&
HostHelper::GetBusyMachines() const
{
    return m_busyMachines;
}

std::vector<std::pair<std::string, std::string>>
HostHelper::GetProfileDigests() const
{
    std::map<std::string, std::string> digests;
    for (const auto& [text, profile] : m_profiles)
    {
        digests[profile->GetName()] = profile->GetDigest();
    }
    return {digests.begin(), digests.end()};
}

} // namespace iotledger
} // namespace ns3
