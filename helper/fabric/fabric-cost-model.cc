/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-cost-model.h"

#include "ns3/scale-time.h"
#include "ns3/uinteger.h"

#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

void
Scale(Disk& disk, const std::string& attribute, double factor)
{
    TimeValue time;
    disk.GetAttribute(attribute, time);
    disk.SetAttribute(attribute, TimeValue(ScaleTime(time.Get(), factor)));
}

} // namespace

FabricCostModel::FabricCostModel(const std::string& profile,
                                 const FabricCostFactors& factors,
                                 const std::string& nodeSdk)
    : m_factors(CreateObject<FabricCostFactors>())
{
    if (profile != "none")
    {
        m_profile.emplace(FabricCostProfile::Load(profile));
        m_profile->Configure("factors", *m_factors);
        if (m_profile->Has(nodeSdk))
        {
            m_nodeSdk = nodeSdk;
        }
    }
    m_diskFactor = std::exchange(m_factors->disk, 1);
    m_factors->MultiplyBy(factors);
}

const FabricCostProfile*
FabricCostModel::GetProfile() const
{
    return m_profile ? &*m_profile : nullptr;
}

const FabricCostFactors&
FabricCostModel::GetFactors() const
{
    return *m_factors;
}

void
FabricCostModel::Configure(FabricNetwork& fabric) const
{
    const auto peerCosts = CreateObject<FabricPeerCosts>();
    // The factor of the peer's process applies to all its work.
    peerCosts->validationFactor = m_factors->validation / m_factors->GetOfProcess("peer");
    peerCosts->commitFactor = m_factors->commit / m_factors->GetOfProcess("peer");
    auto& peers = fabric.GetPeerFactory();
    peers.Set("Costs", MakeCosts("peer", peerCosts));
    peers.Set("ChaincodeCosts", MakeCosts("chaincode", CreateObject<ChaincodeCosts>()));
    fabric.GetOrdererFactory().Set("Costs",
                                   MakeCosts("orderer", CreateObject<FabricOrdererCosts>()));
    const auto clientCosts =
        MakeCosts(m_nodeSdk.value_or("client"), CreateObject<FabricClientCosts>());
    fabric.GetClientFactory().Set("Costs", clientCosts);
    fabric.GetDirectClientFactory().Set("Costs", clientCosts);
}

void
FabricCostModel::Configure(const std::string& role, Process& process) const
{
    if (m_profile)
    {
        m_profile->Configure("process." + role, process);
    }
    if (m_nodeSdk && role == "client")
    {
        process.SetAttribute("Threads", UintegerValue(1)); // its event loop
    }
    process.ScaleCosts(m_factors->GetOfProcess(role));
}

void
FabricCostModel::Configure(Host& host, Disk& disk) const
{
    if (m_profile)
    {
        m_profile->Configure("host", host);
        m_profile->Configure("disk", disk);
        Scale(disk, "SyncLatency", m_diskFactor);
    }
}

void
FabricCostModel::ScaleDisks(const FabricNetwork& fabric) const
{
    std::set<const Disk*> scaled; // nodes may share a machine
    for (const auto& [role, factor] :
         {std::pair{"peer", m_factors->commit}, std::pair{"orderer", m_factors->ordering}})
    {
        for (const auto& participant : fabric.GetParticipants())
        {
            const auto& disk = participant.machine.disk;
            if (participant.role == role && disk && scaled.insert(PeekPointer(disk)).second)
            {
                Scale(*disk, "SyncLatency", m_factors->disk);
                Scale(*disk, "SyncCost", factor);
            }
        }
    }
}

PointerValue
FabricCostModel::MakeCosts(const std::string& section, Ptr<Object> costs) const
{
    if (m_profile)
    {
        m_profile->Configure(section, *costs);
    }
    return {costs};
}

} // namespace iotledger
} // namespace ns3
