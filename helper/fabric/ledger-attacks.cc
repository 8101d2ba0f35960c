/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-attacks.h"

#include "ns3/endorsement-forger.h"
#include "ns3/event-log.h"
#include "ns3/fabric-ledger.h"
#include "ns3/ordered-block.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const Time RETRY = Seconds(1); // until an administrator tries an update again

// The attacks and what the event log says of them, by the names that scenarios give them.
const std::map<std::string, std::pair<EndorsementForgery, const char*>> FORGERIES{
    {"results", {EndorsementForgery::RESULTS, "adds a write that nobody endorsed"}},
    {"signature", {EndorsementForgery::SIGNATURE, "signs in an endorser's name by its own key"}},
    {"authority", {EndorsementForgery::AUTHORITY, "has a false authority certify an endorser"}},
    {"omission", {EndorsementForgery::OMISSION, "leaves an endorsement out"}}};
const std::map<std::string, std::pair<OrdererLie, const char*>> LIES{
    {"alter", {OrdererLie::ALTER, "delivers blocks with a changed transaction"}},
    {"rehash", {OrdererLie::REHASH, "delivers blocks with a changed transaction and its hash"}},
    {"sign", {OrdererLie::SIGN, "delivers blocks with a changed transaction, signed anew"}},
    {"withhold", {OrdererLie::WITHHOLD, "delivers no blocks"}},
    {"omit", {OrdererLie::OMIT, "acknowledges transactions and does not order them"}},
    {"equivocate", {OrdererLie::EQUIVOCATE, "proposes or votes for conflicting blocks"}}};

} // namespace

LedgerAttacks::LedgerAttacks(FabricNetwork& network, EventLog& events)
    : m_network(network),
      m_events(events),
      m_random(CreateObject<UniformRandomVariable>())
{
}

int64_t
LedgerAttacks::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    m_connectionStream = stream + 1;
    return 1 + static_cast<int64_t>(m_network.GetClients().size() * m_network.GetOrderers().size());
}

void
LedgerAttacks::Begin(const LedgerFault& fault, const std::string& node)
{
    if (fault.type == "revoke")
    {
        Revoke(node);
        return;
    }
    const std::string variant = fault.forgery + fault.lie;
    const auto [lasting, isNew] = m_lasting.try_emplace({fault.type, node}, variant);
    if (!isNew && std::exchange(lasting->second, variant) == variant)
    {
        return;
    }
    if (fault.type == "forge-endorsement")
    {
        Forge(node, fault.forgery);
    }
    else if (fault.type == "compromise")
    {
        Compromise(node, fault.lie);
    }
    else
    {
        m_events.Add(node, fault.type, "submits every valid transaction once more");
        const auto client = m_network.FindClients(node).front();
        m_replayers[node] =
            std::make_unique<TransactionReplayer>(client,
                                                  m_network.GetChannels(client->GetIdentity()));
    }
}

void
LedgerAttacks::End(const LedgerFault& fault, const std::string& node)
{
    const auto lasting = m_lasting.find({fault.type, node});
    if (lasting == m_lasting.end() || lasting->second != fault.forgery + fault.lie)
    {
        return; // a later fault of this type has replaced this one
    }
    m_lasting.erase(lasting);
    m_events.Add(node, fault.type + "-ended", "");
    if (fault.type == "forge-endorsement")
    {
        m_network.FindClients(node).front()->SetForge(nullptr);
    }
    else if (fault.type == "compromise")
    {
        m_network.FindOrderer(node)->Deceive(OrdererLie::NONE);
        m_liars.erase(node);
        ShareKey(node, false);
    }
    else
    {
        m_replayers.erase(node);
    }
}

void
LedgerAttacks::Forge(const std::string& client, const std::string& name)
{
    const auto& [forgery, detail] = FORGERIES.at(name);
    const auto forger =
        std::make_shared<EndorsementForger>(forgery,
                                            m_network.GetParticipant(client).environment.signer,
                                            m_random);
    m_network.FindClients(client).front()->SetForge(
        [forger](const SharedBytes& payload) { return forger->Forge(payload); });
    m_events.Add(client, "forge-endorsement", detail);
}

void
LedgerAttacks::Compromise(const std::string& orderer, const std::string& name)
{
    const auto& [lie, detail] = LIES.at(name);
    if (lie == OrdererLie::SIGN || lie == OrdererLie::EQUIVOCATE)
    {
        WatchForks();
    }
    if (lie == OrdererLie::EQUIVOCATE)
    {
        WatchOrderers();
    }
    m_liars.insert(orderer);
    ShareKey(orderer, true);
    m_network.FindOrderer(orderer)->Deceive(lie);
    m_events.Add(orderer, "compromise", detail);
}

void
LedgerAttacks::ShareKey(const std::string& orderer, bool isStolen)
{
    const auto& signer = m_network.GetParticipant(orderer).environment.signer;
    for (const auto& other : m_network.GetOrderers())
    {
        other->SetAccomplice(orderer, isStolen ? signer : nullptr);
    }
}

void
LedgerAttacks::WatchForks()
{
    if (std::exchange(m_isWatching, true))
    {
        return;
    }
    for (const auto& peer : m_network.GetPeers())
    {
        peer->TraceConnectWithoutContext(
            "BlockCommitted",
            MakeSink<const std::string&, uint64_t, uint32_t, uint32_t>(m_life.Bind(
                [this, peer = PeekPointer(peer)](const std::string& channel,
                                                 uint64_t number,
                                                 uint32_t,
                                                 uint32_t) { Compare(*peer, channel, number); })));
    }
}

void
LedgerAttacks::Compare(const FabricPeer& peer, const std::string& channel, uint64_t number)
{
    for (const auto& orderer : m_network.GetOrderers()) // a lying orderer has the true blocks, too
    {
        if (number >= orderer->GetHeight(channel))
        {
            continue;
        }
        const auto agreed = OrderedBlock::Parse(orderer->GetBlock(channel, number));
        if (agreed->GetHash() != peer.GetLedger(channel).GetLastHash())
        {
            m_events.Add(peer.GetEnvironment().name,
                         "forked",
                         Format("{} block {} is not the one that was agreed on", channel, number),
                         EventFields().Channel(channel));
        }
        return;
    }
}

void
LedgerAttacks::WatchOrderers()
{
    if (std::exchange(m_isWatchingOrderers, true))
    {
        return;
    }
    for (std::size_t i = 0; i < m_network.GetOrderers().size(); ++i)
    {
        m_network.GetOrderers()[i]->TraceConnectWithoutContext(
            "BlockWritten",
            MakeSink<const std::string&, uint64_t, uint64_t>(
                m_life.Bind([this, name = m_network.GetParticipants()[i].environment.name](
                                const std::string& channel,
                                uint64_t number,
                                uint64_t) { CompareWritten(name, channel, number); })));
    }
}

void
LedgerAttacks::CompareWritten(const std::string& orderer,
                              const std::string& channel,
                              uint64_t number)
{
    const auto block =
        OrderedBlock::Parse(m_network.FindOrderer(orderer)->GetBlock(channel, number));
    if (!block || m_liars.count(orderer) > 0)
    {
        return;
    }
    const auto hash = block->GetHash();
    auto& first =
        m_written.try_emplace({channel, number}, WrittenBlock{orderer, hash}).first->second;
    if (first.hash != hash && !std::exchange(first.isForked, true))
    {
        m_events.Add(orderer,
                     "fork",
                     Format("{} block {} differs from that of {}", channel, number, first.orderer),
                     EventFields().Channel(channel).Peer(first.orderer));
    }
}

void
LedgerAttacks::Revoke(const std::string& node)
{
    for (const auto& client : m_network.FindClients(node))
    {
        const auto& identity = client->GetIdentity();
        m_network.Revoke(identity);
        m_events.Add(node,
                     "revoke",
                     "its certificate is on the revocation list of " + identity.GetMspId());
        const auto before = m_administrators.size() * m_network.GetOrderers().size();
        m_administrators.push_back(
            m_network.MakeAdministrator(identity,
                                        m_connectionStream + static_cast<int64_t>(before)));
        for (const auto& channel : m_network.GetChannels(identity))
        {
            SendRevocation(node, identity, *m_administrators.back(), channel);
        }
    }
}

void
LedgerAttacks::SendRevocation(const std::string& node,
                              const FabricIdentity& identity,
                              ChannelAdministrator& administrator,
                              const std::string& channel)
{
    const auto change = [this, identity](ChannelConfig& config) {
        const auto msp = m_network.GetMsp(identity);
        for (auto& organization : config.organizations)
        {
            if (organization.msp.id == msp.id)
            {
                organization.msp = msp;
            }
        }
    };
    const auto done = [this, node, identity, &administrator, channel](bool isInForce,
                                                                      const std::string& error) {
        if (!error.empty())
        {
            m_events.Add(node,
                         "revoke-refused",
                         channel + ": " + error,
                         EventFields().Channel(channel).Cause(error));
        }
        if (!isInForce)
        {
            Simulator::Schedule(RETRY, m_life.Bind([this, node, identity, &administrator, channel] {
                SendRevocation(node, identity, administrator, channel);
            }));
        }
    };
    administrator.Update(channel, change, done);
}

} // namespace iotledger
} // namespace ns3
