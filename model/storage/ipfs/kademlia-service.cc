/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "kademlia-service.h"

#include "ns3/peer-links.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

std::vector<PeerContact>
Without(const PeerId& id, std::vector<PeerContact> nodes)
{
    const auto isIt = [&id](const PeerContact& node) { return node.id == id; };
    std::erase_if(nodes, isIt);
    return nodes;
}

} // namespace

KademliaService::KademliaService(PeerLinks& links, const Settings& settings)
    : m_links(links),
      m_settings(settings),
      m_table(links.GetSelf().id, settings.bucketSize),
      m_records(settings.validity)
{
}

void
KademliaService::Add(const PeerContact& node)
{
    m_table.Add(node);
}

std::size_t
KademliaService::GetSize() const
{
    return m_table.GetSize();
}

std::optional<SharedBytes>
KademliaService::Answer(const PeerId& from, const SharedBytes& message)
{
    const auto question = KademliaMessage::Decode(message);
    if (!question)
    {
        return std::nullopt;
    }
    if (question->type == KademliaMessage::Type::ADD_PROVIDER)
    {
        for (const auto& provider : question->providers)
        {
            if (provider.id == from) // nobody speaks for others
            {
                m_records.Add(question->key, provider, Simulator::Now());
            }
        }
        return SharedBytes();
    }
    KademliaMessage answer{question->type, question->key, {}, {}};
    answer.closer = Without(from, m_table.GetClosest(question->key, m_settings.bucketSize));
    if (question->type == KademliaMessage::Type::GET_PROVIDERS)
    {
        answer.providers = m_records.Find(question->key, Simulator::Now());
    }
    return answer.Encode();
}

void
KademliaService::Refresh(Closest done)
{
    m_records.RemoveExpired(Simulator::Now());
    Start(KademliaMessage::Type::FIND_NODE, m_links.GetSelf().id, nullptr, std::move(done));
}

void
KademliaService::Provide(const Sha256Hash& content, Closest done)
{
    const auto publish = [this, content, done](const std::vector<PeerContact>& nodes) {
        const KademliaMessage record{KademliaMessage::Type::ADD_PROVIDER,
                                     content,
                                     {},
                                     {m_links.GetSelf()}};
        for (const auto& node : nodes)
        {
            m_links.SendUnanswered(node, record.Encode());
        }
        done(nodes);
    };
    m_records.Add(content, m_links.GetSelf(), Simulator::Now());
    Start(KademliaMessage::Type::FIND_NODE, content, nullptr, publish);
}

void
KademliaService::FindProviders(const Sha256Hash& content, Found found, std::function<void()> done)
{
    const auto own = Without(m_links.GetSelf().id, m_records.Find(content, Simulator::Now()));
    if (!own.empty())
    {
        found(own);
    }
    Start(KademliaMessage::Type::GET_PROVIDERS,
          content,
          std::move(found),
          [done](const std::vector<PeerContact>&) { done(); });
}

void
KademliaService::Start(KademliaMessage::Type type, const Sha256Hash& key, Found found, Closest done)
{
    const auto search = std::make_shared<Search>(
        Search{{type, key, {}, {}},
               KademliaLookup(key, m_settings.bucketSize, m_settings.concurrency),
               std::move(found),
               std::move(done)});
    search->lookup.Hear(m_table.GetClosest(key, m_settings.bucketSize));
    Continue(search);
}

void
KademliaService::Continue(const std::shared_ptr<Search>& search)
{
    while (!search->lookup.HasEnded())
    {
        const auto node = search->lookup.Next();
        if (!node)
        {
            return;
        }
        m_links.Ask(*node,
                    search->question.Encode(),
                    [this, search, contact = *node](const std::optional<SharedBytes>& answer) {
                        HandleAnswer(search, contact, answer);
                    });
    }
    if (const auto done = std::exchange(search->done, nullptr))
    {
        done(search->lookup.GetClosest());
    }
}

void
KademliaService::HandleAnswer(const std::shared_ptr<Search>& search,
                              const PeerContact& node,
                              const std::optional<SharedBytes>& bytes)
{
    const auto answer = bytes ? KademliaMessage::Decode(*bytes) : std::nullopt;
    if (!answer)
    {
        m_table.Remove(node.id);
        search->lookup.HandleFailure(node.id);
        Continue(search);
        return;
    }
    search->lookup.HandleAnswer(node.id);
    search->lookup.Hear(Without(m_links.GetSelf().id, answer->closer));
    const auto providers = Without(m_links.GetSelf().id, answer->providers);
    if (search->found && search->done && !providers.empty())
    {
        search->found(providers);
    }
    Continue(search);
}

} // namespace iotledger
} // namespace ns3
