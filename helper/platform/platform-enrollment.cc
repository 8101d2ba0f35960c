/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-enrollment.h"

#include "ns3/default-epoch.h"
#include "ns3/freezer.h"
#include "ns3/node-group.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

const Time ENROLL_AGAIN = Seconds(1); // after this, a node tries again

/// @return what a registered user proves itself by.
std::string
GetSecret(const std::string& user)
{
    return user + "pw"; // as fabric-samples' test network has it
}

} // namespace

PlatformEnrollment::PlatformEnrollment(SharedNetwork& network, LedgerPart& ledger)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger),
      m_names(NameNodes("ca", ledger.GetOrganizations().size()))
{
}

void
PlatformEnrollment::AddNodes()
{
    m_nodes.Add(m_names);
}

void
PlatformEnrollment::Install()
{
    for (std::size_t i = 0; i < m_names.size(); ++i)
    {
        const auto& environment = m_nodes.GetEnvironment(m_names[i]);
        auto server = CreateObject<FabricCaServer>();
        server->SetEnvironment(environment);
        server->SetOrganization(m_ledger.GetNetwork().GetOrganization(m_nodes.GetOrganization(m_names[i])));
        environment.node->AddApplication(server);
        m_servers.push_back(server);
    }
    m_network.faults.Watch([this](const NodeFault& fault, bool begins) {
        if (fault.EndsPrograms())
        {
            HandleCrash(fault.node, begins);
        }
    });
}

void
PlatformEnrollment::Enroll(const std::vector<std::string>& nodes,
                           std::function<void()> progress,
                           std::function<void()> done)
{
    m_progress = std::move(progress);
    m_done = std::move(done);
    for (const auto& node : nodes)
    {
        const auto& users = m_ledger.GetNetwork().GetUsers(node);
        for (std::size_t user = 0; user < users.size(); ++user)
        {
            const auto& [name, organization, attributes, peer] = users[user];
            m_servers[FindServer(organization)]->Register(name, {GetSecret(name)});
            m_pending.emplace(node, user);
            Enroll(node, user);
        }
    }
}

bool
PlatformEnrollment::ExemptCrashed()
{
    const auto isDown = [this](const auto& user) { return m_network.faults.IsDown(user.first); };
    if (std::all_of(m_pending.begin(), m_pending.end(), isDown))
    {
        m_pending.clear();
    }
    return m_pending.empty();
}

void
PlatformEnrollment::Abandon()
{
    m_life.Cut();
    m_pending.clear();
}

void
PlatformEnrollment::Dispose()
{
    m_life.Cut();
    m_clients.clear();
    for (const auto& server : m_servers)
    {
        server->Dispose();
    }
}

void
PlatformEnrollment::Enroll(const std::string& node, std::size_t user)
{
    if (m_network.faults.IsDown(node) || m_pending.count({node, user}) == 0)
    {
        return;
    }
    const Freezer::Scope ofNode(m_nodes.GetEnvironment(node).node);
    auto& fabric = m_ledger.GetNetwork();
    const auto& [name, organization, attributes, peer] = fabric.GetUsers(node)[user];
    const auto& server = m_names[FindServer(organization)];
    const auto port = FabricCaServer::PORT;
    auto client = std::make_unique<FabricCaClient>(
        m_nodes.GetEnvironment(node),
        FabricEndpoint{server + ":" + std::to_string(port),
                       fabric.GetOrganization(organization)->GetDefinition().id,
                       m_nodes.GetAddress(server, port)},
        DEFAULT_EPOCH);
    client->Enroll(
        name,
        GetSecret(name),
        m_life.Bind([this, node, user](std::shared_ptr<const FabricSigner> signer,
                                       const std::string& /* error */) {
            if (!signer)
            {
                Simulator::Schedule(ENROLL_AGAIN,
                                    m_life.Bind([this, node, user] { Enroll(node, user); }));
                return;
            }
            m_ledger.GetNetwork().SetIdentity(node, user, signer);
            m_progress();
            if (m_pending.erase({node, user}) > 0 && m_pending.empty())
            {
                m_done();
            }
        }));
    m_clients.emplace(node, std::move(client));
}

void
PlatformEnrollment::HandleCrash(const std::string& node, bool begins)
{
    if (begins)
    {
        m_clients.erase(node);
        return;
    }
    for (auto next = m_pending.lower_bound({node, 0});
         next != m_pending.end() && next->first == node;
         ++next)
    {
        Enroll(node, next->second);
    }
}

std::size_t
PlatformEnrollment::FindServer(const std::string& organization) const
{
    std::size_t number = 0;
    while (m_nodes.GetOrganization(m_names[number]) != organization)
    {
        ++number;
    }
    return number;
}

} // namespace iotledger
} // namespace ns3
