/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "object-store-node.h"

#include "ns3/abort.h"
#include "ns3/bitswap-exchange.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/content-store.h"
#include "ns3/file-dag.h"
#include "ns3/kademlia-service.h"
#include "ns3/lifeline.h"
#include "ns3/peer-links.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(ObjectStoreNode);

NS_OBJECT_ENSURE_REGISTERED(ObjectStoreNode);

struct ObjectStoreNode::Services
{
    Services(ObjectStoreNode& node, PeerLinks::Owner owner, BitswapExchange::Observer observer);

    void Stop();

    BitswapExchange::Settings settings;
    PeerLinks links;
    KademliaService kademlia;
    BitswapExchange exchange;
    Lifeline life;
};

ObjectStoreNode::Services::Services(ObjectStoreNode& node,
                                    PeerLinks::Owner owner,
                                    BitswapExchange::Observer observer)
    : settings{node.m_concurrentBlocks,
               node.m_searchDelay,
               node.m_silence,
               node.m_retrievalTimeout,
               node.m_isDishonest},
      links(node.m_environment,
            node.m_publicKey,
            node.m_address,
            {node.m_answerTimeout, node.m_lowWater, node.m_highWater, node.m_gracePeriod},
            std::move(owner)),
      kademlia(links, {node.m_bucketSize, node.m_concurrency, node.m_providerValidity}),
      exchange(node.m_environment, links, kademlia, *node.m_store, settings, std::move(observer))
{
}

void
ObjectStoreNode::Services::Stop()
{
    life.Cut();
    exchange.Stop();
    links.Close();
}

TypeId
ObjectStoreNode::GetTypeId()
{
    static TypeId tid = AddTraces(AddStorage(AddExchange(
        AddTable(AddTxAndRx(TypeId("ns3::iotledger::ObjectStoreNode").SetParent<Application>())
                     .SetGroupName("IotLedger")
                     .AddConstructor<ObjectStoreNode>()))));
    return tid;
}

TypeId
ObjectStoreNode::AddTable(TypeId tid)
{
    return tid
        .AddAttribute("BucketSize",
                      "Nodes in a bucket of the table, and nodes that keep a provider record: k "
                      "(go-libp2p-kad-dht, amino/defaults.go)",
                      UintegerValue(20),
                      MakeUintegerAccessor(&ObjectStoreNode::m_bucketSize),
                      MakeUintegerChecker<uint32_t>(1))
        .AddAttribute("Concurrency",
                      "Questions of a search that are open at a time: alpha (go-libp2p-kad-dht, "
                      "amino/defaults.go)",
                      UintegerValue(10),
                      MakeUintegerAccessor(&ObjectStoreNode::m_concurrency),
                      MakeUintegerChecker<uint32_t>(1))
        .AddAttribute("AnswerTimeout",
                      "Longest wait for an answer about the table; if nothing at all comes, the "
                      "connection is closed (go-libp2p-kad-dht, dhtReadMessageTimeout)",
                      TimeValue(Seconds(10)),
                      MakeTimeAccessor(&ObjectStoreNode::m_answerTimeout),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("ProviderValidity",
                      "How long a record of who has a content lasts (go-libp2p-kad-dht, "
                      "amino/defaults.go)",
                      TimeValue(Hours(48)),
                      MakeTimeAccessor(&ObjectStoreNode::m_providerValidity),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RepublishInterval",
                      "How often the node publishes what it has (Kubo, DefaultReproviderInterval)",
                      TimeValue(Hours(22)),
                      MakeTimeAccessor(&ObjectStoreNode::m_republishInterval),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("BootstrapPeriod",
                      "How often a node that knows no other tries to join (Kubo, "
                      "core/bootstrap, Period)",
                      TimeValue(Seconds(30)),
                      MakeTimeAccessor(&ObjectStoreNode::m_bootstrapPeriod),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RefreshInterval",
                      "How often a node looks for new neighbours (go-libp2p-kad-dht, "
                      "RoutingTable.RefreshInterval)",
                      TimeValue(Minutes(10)),
                      MakeTimeAccessor(&ObjectStoreNode::m_refreshInterval),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("LowWater",
                      "Connections that remain after unused ones are closed (Kubo, Swarm.ConnMgr)",
                      UintegerValue(32),
                      MakeUintegerAccessor(&ObjectStoreNode::m_lowWater),
                      MakeUintegerChecker<uint32_t>())
        .AddAttribute("HighWater",
                      "Connections above which unused ones are closed (Kubo, Swarm.ConnMgr)",
                      UintegerValue(96),
                      MakeUintegerAccessor(&ObjectStoreNode::m_highWater),
                      MakeUintegerChecker<uint32_t>())
        .AddAttribute("GracePeriod",
                      "How long a new connection is not closed for being one too many (Kubo, "
                      "Swarm.ConnMgr)",
                      TimeValue(Seconds(20)),
                      MakeTimeAccessor(&ObjectStoreNode::m_gracePeriod),
                      MakeTimeChecker(Seconds(0)));
}

TypeId
ObjectStoreNode::AddExchange(TypeId tid)
{
    return tid
        .AddAttribute("ConcurrentBlocks",
                      "Blocks of a content that are asked for at a time (boxo, ipld/merkledag, "
                      "defaultConcurrentFetch)",
                      UintegerValue(32),
                      MakeUintegerAccessor(&ObjectStoreNode::m_concurrentBlocks),
                      MakeUintegerChecker<uint32_t>(1))
        .AddAttribute("SearchDelay",
                      "How long connected nodes may offer a content before others are searched "
                      "for, and the pause between two searches (boxo, bitswap, ProvSearchDelay)",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&ObjectStoreNode::m_searchDelay),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("Silence",
                      "After which a node that owes a block is replaced (boxo, bitswap, "
                      "dontHaveTimeout)",
                      TimeValue(Seconds(5)),
                      MakeTimeAccessor(&ObjectStoreNode::m_silence),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RetrievalTimeout",
                      "Timeout for each block while a node retrieves content. If no block arrives "
                      "for this long, the content counts as not found (as in the IPFS "
                      "implementation Kubo: Gateway.RetrievalTimeout).",
                      TimeValue(Seconds(30)),
                      MakeTimeAccessor(&ObjectStoreNode::m_retrievalTimeout),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("ProvidesRetrieved",
                      "Whether the node publishes that it has a content which it got from others "
                      "(Kubo, Reprovider.Strategy all)",
                      BooleanValue(true),
                      MakeBooleanAccessor(&ObjectStoreNode::m_providesRetrieved),
                      MakeBooleanChecker())
        .AddAttribute(
            "Dishonest",
            "Whether the node alters each block that it sends",
            BooleanValue(false),
            MakeBooleanAccessor(&ObjectStoreNode::SetDishonest, &ObjectStoreNode::IsDishonest),
            MakeBooleanChecker());
}

TypeId
ObjectStoreNode::AddStorage(TypeId tid)
{
    return tid
        .AddAttribute("BlockSize",
                      "Size of the blocks into which content is split [B] (as in the IPFS "
                      "implementation Kubo: Import.UnixFSChunker).",
                      UintegerValue(262144),
                      MakeUintegerAccessor(&ObjectStoreNode::m_blockSize),
                      // Bitswap: blocks of up to 2 MiB must be supported. Kubo 0.37 itself cuts
                      // parts of up to 1 MiB, later releases larger ones.
                      MakeUintegerChecker<uint32_t>(1, 2097152))
        .AddAttribute("StorageMax",
                      "Soft limit on the total size of a node's blocks [B] (as in the IPFS "
                      "implementation Kubo: Datastore.StorageMax).",
                      UintegerValue(10'000'000'000),
                      MakeUintegerAccessor(&ObjectStoreNode::m_storageMax),
                      MakeUintegerChecker<uint64_t>())
        .AddAttribute(
            "EnableGc",
            "Whether a node garbage-collects unpinned blocks when its blocks exceed 90 % of "
            "storageMax (as in the IPFS implementation Kubo: ipfs daemon --enable-gc).",
            BooleanValue(false),
            MakeBooleanAccessor(&ObjectStoreNode::m_enableGc),
            MakeBooleanChecker())
        .AddAttribute("StorageWatermark",
                      "Part of StorageMax above which garbage is collected [%] (Kubo, "
                      "Datastore.StorageGCWatermark)",
                      UintegerValue(90),
                      MakeUintegerAccessor(&ObjectStoreNode::m_watermark),
                      MakeUintegerChecker<uint32_t>(0, 100))
        .AddAttribute("CollectionPeriod",
                      "Minimum interval between automatic garbage collections; the first interval "
                      "begins at the start of the run (as in the IPFS implementation Kubo: "
                      "Datastore.GCPeriod).",
                      TimeValue(Hours(1)),
                      MakeTimeAccessor(&ObjectStoreNode::m_collectionPeriod),
                      MakeTimeChecker(Seconds(0)));
}

TypeId
ObjectStoreNode::AddTraces(TypeId tid)
{
    return tid
        .AddTraceSource("Added",
                        "A content has been stored",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_added),
                        "ns3::iotledger::ObjectStoreNode::AddedCallback")
        .AddTraceSource("Provided",
                        "It has been published that this node has a content",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_providedTrace),
                        "ns3::iotledger::ObjectStoreNode::ProvidedCallback")
        .AddTraceSource("Retrieved",
                        "A retrieval has ended, well or not",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_retrieved),
                        "ns3::iotledger::ObjectStoreNode::RetrievedCallback")
        .AddTraceSource("BlockReceived",
                        "A block that was wanted has come, and its hash is right",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_blockReceived),
                        "ns3::iotledger::ObjectStoreNode::BlockCallback")
        .AddTraceSource("BlockSent",
                        "A block has been sent to another node",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_blockSent),
                        "ns3::iotledger::ObjectStoreNode::BlockCallback")
        .AddTraceSource("Tampered",
                        "Another node has sent a block that its hash shows to be altered",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_tampered),
                        "ns3::iotledger::ObjectStoreNode::TamperedCallback")
        .AddTraceSource("Malformed",
                        "Another node has sent a message that makes no sense",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_malformed),
                        "ns3::iotledger::ObjectStoreNode::MalformedCallback")
        .AddTraceSource("Collected",
                        "Garbage has been collected",
                        MakeTraceSourceAccessor(&ObjectStoreNode::m_collected),
                        "ns3::iotledger::ObjectStoreNode::CollectedCallback");
}

ObjectStoreNode::ObjectStoreNode()
    : m_store(std::make_unique<ContentStore>())
{
}

ObjectStoreNode::~ObjectStoreNode() = default;

void
ObjectStoreNode::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
ObjectStoreNode::SetAddresses(const Address& address, const std::vector<Address>& bootstrap)
{
    m_address = address;
    m_bootstrap = bootstrap;
}

void
ObjectStoreNode::Crash()
{
    m_state.Crash();
    Drop();
}

void
ObjectStoreNode::Drop()
{
    m_joining.Cancel();
    m_republishing.Cancel();
    m_collection.Cancel();
    if (const auto services = std::exchange(m_services, nullptr))
    {
        services->Stop();
        m_environment.process->Kill();
        // The caller may be a part of the services, so they are destroyed later.
        Simulator::ScheduleNow([services] { static_cast<void>(services); });
    }
}

void
ObjectStoreNode::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

bool
ObjectStoreNode::IsRunning() const
{
    return m_services != nullptr;
}

void
ObjectStoreNode::Add(const SharedBytes& content, Added done)
{
    NS_ABORT_MSG_IF(!m_services, "ObjectStoreNode " << m_environment.name << " does not run");
    Time cost;
    const auto blocks = CutFile(content, m_blockSize, [this, &cost](const SharedBytes& bytes) {
        const auto hash = m_environment.crypto->Sha256(bytes);
        cost += hash.cost;
        Sha256Hash digest;
        hash.value.CopyTo(digest.data());
        return digest;
    });
    const auto& life = m_services->life;
    const auto store = life.Bind([this, blocks, size = content.GetSize(), done] {
        const auto root = blocks.back().id;
        for (const auto& block : blocks)
        {
            m_store->Put(block);
        }
        m_store->Pin(root, Time::Max());
        for (const auto& block : blocks)
        {
            m_services->exchange.HandleStored(block.id);
        }
        WatchStorage();
        IOT_LOG_INFO(ObjectStoreNode, m_environment.name << " added an object of " << size << " B");
        m_added(root, size);
        Provide(root);
        if (done)
        {
            done(root);
        }
    });
    const auto write = life.Bind([this, blocks, store] {
        for (const auto& block : blocks) // the disk takes them in order, so the root is safe last
        {
            m_environment.disk->WriteAndSync(block.bytes.GetSize(),
                                             block.id == blocks.back().id ? Disk::Task(store)
                                                                          : Disk::Task());
        }
    });
    m_environment.process->Submit(cost, write);
}

void
ObjectStoreNode::Get(const ContentId& id, Retrieved done)
{
    NS_ABORT_MSG_IF(!m_services, "ObjectStoreNode " << m_environment.name << " does not run");
    m_services->exchange.Fetch(id, [this, done](Retrieval retrieval) {
        if (retrieval.outcome == RetrievalOutcome::COMPLETE)
        {
            retrieval.content = Read(retrieval.id);
            if (retrieval.receivedBytes > 0 && m_providesRetrieved)
            {
                Provide(retrieval.id);
            }
        }
        m_environment.disk->Read(
            retrieval.localBytes,
            m_services->life.Bind([this, retrieval, done] { Finish(retrieval, done); }));
    });
}

bool
ObjectStoreNode::Pin(const ContentId& id, Time lifetime)
{
    const auto now = Simulator::Now();
    if (m_store->Has(id))
    {
        m_store->Pin(id, lifetime < Time::Max() - now ? now + lifetime : Time::Max());
    }
    return m_store->Has(id);
}

bool
ObjectStoreNode::Unpin(const ContentId& id)
{
    return m_store->Unpin(id);
}

bool
ObjectStoreNode::IsPinned(const ContentId& id) const
{
    return m_store->IsPinned(id, Simulator::Now());
}

uint64_t
ObjectStoreNode::CollectGarbage()
{
    NS_ABORT_MSG_IF(!m_services, "ObjectStoreNode " << m_environment.name << " does not run");
    m_lastCollection = Simulator::Now();
    const auto removed = m_store->Collect(m_lastCollection, m_services->exchange.GetFetched());
    m_collected(removed);
    return removed;
}

bool
ObjectStoreNode::Has(const ContentId& id) const
{
    return m_store->Has(id);
}

uint64_t
ObjectStoreNode::GetStoredBytes() const
{
    return m_store->GetSize();
}

const Sha256Hash&
ObjectStoreNode::GetPeerId() const
{
    return m_peerId;
}

void
ObjectStoreNode::DoDispose()
{
    m_joining.Cancel();
    m_republishing.Cancel();
    m_collection.Cancel();
    m_services = nullptr;
    m_environment = {};
    Application::DoDispose();
}

void
ObjectStoreNode::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    NS_ABORT_MSG_IF(!m_environment.node || m_address.IsInvalid(),
                    "ObjectStoreNode "
                        << m_environment.name
                        << ": SetEnvironment and SetAddresses come before the start");
    NS_ABORT_MSG_IF(m_lowWater > m_highWater,
                    "ObjectStoreNode " << m_environment.name << ": LowWater is above HighWater");
    if (m_publicKey.IsEmpty())
    {
        m_publicKey = m_environment.crypto->GenerateEcdsaKey().value.publicKey; // made beforehand
    }
    PeerLinks::Owner owner;
    owner.joined = [this](const PeerContact& peer) { HandleJoined(peer); };
    owner.left = [this](const PeerId& peer) { m_services->exchange.HandleLeft(peer); };
    owner.asked = [this](const PeerId& peer, const SharedBytes& message) {
        return m_services->kademlia.Answer(peer, message);
    };
    owner.received = [this](const PeerId& peer, const SharedBytes& message) {
        return m_services->exchange.Receive(peer, message);
    };
    owner.malformed = [this](const Address& peer) { m_malformed(peer); };
    BitswapExchange::Observer observer;
    observer.received = [this](const ContentId& id, uint64_t bytes, const PeerId& peer) {
        IOT_LOG_DEBUG(ObjectStoreNode,
                      m_environment.name << " received a block of " << bytes << " B");
        m_blockReceived(id, bytes, peer);
    };
    observer.sent = [this](const ContentId& id, uint64_t bytes, const PeerId& peer) {
        m_blockSent(id, bytes, peer);
    };
    observer.tampered = [this](const PeerId& peer) { m_tampered(peer); };
    observer.stored = [this] { WatchStorage(); };
    m_services = std::make_shared<Services>(*this, std::move(owner), std::move(observer));
    m_peerId = m_services->links.GetSelf().id;
    Join();
    m_republishing = Simulator::Schedule(m_republishInterval, &ObjectStoreNode::ProvideAll, this);
}

void
ObjectStoreNode::StopApplication()
{
    m_state.Stop();
    Drop();
}

void
ObjectStoreNode::SetDishonest(bool isDishonest)
{
    m_isDishonest = isDishonest;
    if (m_services)
    {
        m_services->settings.isDishonest = isDishonest;
    }
}

bool
ObjectStoreNode::IsDishonest() const
{
    return m_isDishonest;
}

void
ObjectStoreNode::Join()
{
    const bool isAlone = m_services->kademlia.GetSize() == 0;
    if (isAlone)
    {
        for (const auto& address : m_bootstrap)
        {
            m_services->links.Dial(address);
        }
    }
    else
    {
        m_services->kademlia.Refresh(nullptr);
    }
    m_joining = Simulator::Schedule(isAlone ? m_bootstrapPeriod : m_refreshInterval,
                                    &ObjectStoreNode::Join,
                                    this);
}

void
ObjectStoreNode::HandleJoined(const PeerContact& peer)
{
    auto& kademlia = m_services->kademlia;
    const bool wasAlone = kademlia.GetSize() == 0;
    kademlia.Add(peer);
    if (wasAlone)
    {
        kademlia.Refresh([this](const std::vector<PeerContact>&) { ProvideAll(); });
    }
}

void
ObjectStoreNode::ProvideAll()
{
    for (const auto& id : std::exchange(m_provided, {}))
    {
        if (m_store->Has(id))
        {
            Provide(id);
        }
    }
    m_republishing.Cancel();
    m_republishing = Simulator::Schedule(m_republishInterval, &ObjectStoreNode::ProvideAll, this);
}

void
ObjectStoreNode::Provide(const ContentId& id)
{
    m_provided.insert(id);
    m_services->kademlia.Provide(id.digest, [this, id](const std::vector<PeerContact>& nodes) {
        IOT_LOG_INFO(ObjectStoreNode,
                     m_environment.name << " announced an object to " << nodes.size() << " nodes");
        m_providedTrace(id, static_cast<uint32_t>(nodes.size()));
    });
}

void
ObjectStoreNode::Finish(Retrieval retrieval, const Retrieved& done)
{
    retrieval.ended = Simulator::Now();
    IOT_LOG_INFO(ObjectStoreNode, m_environment.name << " ended a retrieval");
    m_retrieved(retrieval);
    if (done)
    {
        done(retrieval);
    }
}

SharedBytes
ObjectStoreNode::Read(const ContentId& id) const
{
    std::vector<SharedBytes> parts;
    std::vector<ContentId> open{id};
    while (!open.empty())
    {
        const Block block{open.back(), *m_store->Find(open.back())};
        open.pop_back();
        if (block.id.codec == ContentId::Codec::RAW)
        {
            parts.push_back(block.bytes);
            continue;
        }
        const auto links = *ReadLinks(block);
        open.insert(open.end(), links.rbegin(), links.rend()); // the first link is the next
    }
    return JoinFile(parts);
}

void
ObjectStoreNode::WatchStorage()
{
    if (m_enableGc && m_store->GetSize() > m_storageMax / 100 * m_watermark &&
        m_collection.IsExpired())
    {
        const auto due = std::max(Simulator::Now(), m_lastCollection + m_collectionPeriod);
        m_collection = Simulator::Schedule(due - Simulator::Now(), [this] { CollectGarbage(); });
    }
}

} // namespace iotledger
} // namespace ns3
