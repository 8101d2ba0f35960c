/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-data.h"

#include "ns3/data-stores.h"
#include "ns3/scenario-quantity.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

// nexus-lab/iot-service-blockchain-samples, parrot/common/constants.go.
constexpr int32_t INVALID_REQUEST = 1;
constexpr int32_t INVALID_DATA = 2;

/// @return what a provider says of data that it cannot use.
std::string
Describe(DataVerdict verdict)
{
    switch (verdict)
    {
    case DataVerdict::GENUINE:
        return "";
    case DataVerdict::MALFORMED:
        return "the arguments are no reference to data";
    case DataVerdict::MISSING:
        return "the data is missing";
    case DataVerdict::ALTERED:
        return "the data has been altered";
    case DataVerdict::FORGED:
        return "the data's proof is forged";
    default:
        return "the data is not sealed for this device";
    }
}

} // namespace

PlatformData::PlatformData(SharedNetwork& network, LedgerPart& ledger, Stores stores)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger),
      m_stores(std::move(stores))
{
}

void
PlatformData::AddApplication(const std::string& node, const ApplicationGroup& group)
{
    if (group.UsesStore())
    {
        auto& member = m_members[node];
        member.stores = {std::make_shared<AlterableStore>(
            m_stores.at("storage." + group.fields.at("data"))->Join(node, {}),
            member.isAltered)};
    }
}

void
PlatformData::AddProvider(const std::string& node,
                          const std::vector<std::string>& services,
                          ServiceProvider& program)
{
    std::map<std::string, std::set<std::string>> stored; // services whose data comes by each store
    for (const auto& group : m_network.scenario.Get<PlatformSettings>().applications)
    {
        if (group.UsesStore() && std::ranges::contains(services, group.service))
        {
            stored[group.fields.at("data")].insert(group.service);
        }
    }
    if (stored.empty())
    {
        return;
    }
    auto& member = m_members[node];
    member.provider = &program;
    for (const auto& [name, own] : stored)
    {
        member.stores.push_back(
            m_stores.at("storage." + name)->Join(node, {own.begin(), own.end()}));
    }
    program.SetRetrieve(
        [this, node](const PlatformRequest& request, const ServiceProvider::Respond& retrieved) {
            Retrieve(node, request, retrieved);
        });
}

void
PlatformData::Begin()
{
    auto& fabric = m_ledger.GetNetwork();
    std::vector<MspDefinition> organizations;
    for (const auto& organization : m_ledger.GetOrganizations())
    {
        organizations.push_back(fabric.GetOrganization(organization.name)->GetDefinition());
    }
    for (auto& [node, member] : m_members)
    {
        const auto& environment = m_nodes.GetEnvironment(node);
        member.data = std::make_unique<RequestData>(environment, member.stores, organizations);
        if (member.provider) // by its identity others can encrypt for it
        {
            member.provider->SetDescription(WriteIdentity(environment.signer->GetIdentity()));
        }
    }
}

void
PlatformData::Alter(const std::string& node, bool isAltered)
{
    const auto member = m_members.find(node);
    const bool isStoring = member != m_members.end();
    if (isStoring)
    {
        *member->second.isAltered = isAltered;
    }
    if (isAltered)
    {
        m_network.events.Add(node,
                             isStoring ? "alter-data" : "alter-data-missed",
                             isStoring ? "somebody alters what it stores" : "it stores nothing");
    }
}

ServiceApplication::Prepare
PlatformData::MakePrepare(const std::string& node, const ApplicationGroup& group)
{
    const auto size = *quantity::ParseSize(group.fields.at("payload"));
    // Its beginning makes each request's data another content.
    const auto label = std::to_string(Simulator::Now().GetNanoSeconds()) + " " + node;
    const auto data = SharedBytes(label).WithZeros(size).Slice(0, size);
    auto& sender = *m_members.at(node).data;
    const bool isSealed = group.fields.at("sealed") == "true";
    return [&sender, isSealed, data](const PlatformService& service,
                                     const ServiceApplication::Prepared& prepared) {
        sender.Send(service.name,
                    data,
                    isSealed ? std::optional(service.description) : std::nullopt,
                    prepared);
    };
}

/// Gets the data of a request, unless the request has it itself.
void
PlatformData::Retrieve(const std::string& node,
                       const PlatformRequest& request,
                       const ServiceProvider::Respond& retrieved)
{
    auto& receiver = *m_members.at(node).data;
    const auto& arguments = request.arguments.value_or(std::vector<std::string>());
    if (!receiver.IsReference(arguments))
    {
        retrieved(0, "");
        return;
    }
    receiver.Receive(arguments,
                     [this, node, retrieved](DataVerdict verdict, const SharedBytes& /* data */) {
                         const auto reason = Describe(verdict);
                         if (verdict != DataVerdict::GENUINE)
                         {
                             m_network.events.Add(node,
                                                  "data-refused",
                                                  reason,
                                                  EventFields().Cause(reason));
                         }
                         retrieved(verdict == DataVerdict::GENUINE     ? 0
                                   : verdict == DataVerdict::MALFORMED ? INVALID_REQUEST
                                                                       : INVALID_DATA,
                                   reason);
                     });
}

} // namespace iotledger
} // namespace ns3
