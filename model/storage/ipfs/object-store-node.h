/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OBJECT_STORE_NODE_H
#define OBJECT_STORE_NODE_H

#include "ns3/application.h"
#include "ns3/content-id.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/node-environment.h"
#include "ns3/nstime.h"
#include "ns3/program-state.h"
#include "ns3/retrieval.h"
#include "ns3/shared-bytes.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ContentStore;
struct PeerContact;

/**
 * @ingroup iot-ledger
 * @brief A node of a distributed object store like IPFS: keeps contents, and gets them by their
 * hash from whoever has them.
 *
 *     speaker->Add(voiceClip, [=](const ContentId& id) {
 *         assistant->Get(id, [](const Retrieval& retrieval) { Listen(retrieval.content); });
 *     });
 *
 * A content is cut into blocks, each named by its SHA-256 hash (see ContentId). A distributed table
 * tells which nodes have a content; its blocks are then fetched from several of them at a time, and
 * checked. What a node has added stays, what it has only fetched goes when storage runs short. All
 * that passes between nodes are messages of the protocols of IPFS: Kademlia and Bitswap.
 *
 * Hashing is charged to the environment's process, blocks to its disk. When the node stops or
 * crashes, it forgets what was under way: no callback comes for it.
 *
 * Source: Kubo v0.37, the IPFS node in Go: docs/config.md; doc/ipfs.rst has the
 * specifications, and says what is left out.
 */
class ObjectStoreNode : public Application, public Crashable, public MessageTraces
{
  public:
    using Added = std::function<void(const ContentId& id)>;
    using Retrieved = std::function<void(const Retrieval& retrieval)>;

    static TypeId GetTypeId();

    ObjectStoreNode();
    ~ObjectStoreNode() override;

    void SetEnvironment(const NodeEnvironment& environment);

    /// @param address where the node accepts connections @param bootstrap addresses of nodes that
    /// it joins the others by; empty: it waits for others
    void SetAddresses(const Address& address, const std::vector<Address>& bootstrap);

    /// Keeps its key, its blocks and its pins. Loses its connections, its table, and the records
    /// that it has kept for others.
    void Crash() override;
    void Restart() override; //!< joins again, and publishes what it has

    bool IsRunning() const; //!< Add, Get and CollectGarbage need it

    /// Stores @p content, pins it and tells the others of it. @param done may be null
    void Add(const SharedBytes& content, Added done);

    /// Gets @p id from this node or others. It is not pinned.
    void Get(const ContentId& id, Retrieved done);

    /// Keeps a content, of which at least the root is here. @param lifetime after which the pin
    /// expires @return whether the root is here
    bool Pin(const ContentId& id, Time lifetime = Time::Max());
    bool Unpin(const ContentId& id); //!< @return whether it was pinned
    bool IsPinned(const ContentId& id) const;

    /// Removes all blocks of contents that are neither pinned nor being fetched. @return [B]
    /// removed
    uint64_t CollectGarbage();

    bool Has(const ContentId& id) const; //!< whether the block @p id is here
    uint64_t GetStoredBytes() const;     //!< [B] of all blocks here
    const Sha256Hash& GetPeerId() const; //!< the node's name, known from its first start

    typedef void (*AddedCallback)(const ContentId& id, uint64_t bytes);
    /// The records of @p nodes nodes now say that this one has the content.
    typedef void (*ProvidedCallback)(const ContentId& id, uint32_t nodes);
    typedef void (*RetrievedCallback)(const Retrieval& retrieval);
    /// @param peer the other node's id
    typedef void (*BlockCallback)(const ContentId& id, uint64_t bytes, const Sha256Hash& peer);
    typedef void (*TamperedCallback)(const Sha256Hash& peer);
    typedef void (*MalformedCallback)(const Address& peer);
    typedef void (*CollectedCallback)(uint64_t bytes);

  protected:
    void DoDispose() override;

  private:
    struct Services; //!< what runs between start and stop

    static TypeId AddTable(TypeId tid);
    static TypeId AddExchange(TypeId tid);
    static TypeId AddStorage(TypeId tid);
    static TypeId AddTraces(TypeId tid);

    void StartApplication() override;
    void StopApplication() override;
    void Drop(); //!< ends all connections and events
    void SetDishonest(bool isDishonest);
    bool IsDishonest() const;

    void Join(); //!< connects to the nodes it joins by, or looks for new neighbours
    void HandleJoined(const PeerContact& peer);
    void ProvideAll(); //!< publishes again what is still here
    void Provide(const ContentId& id);
    void Finish(Retrieval retrieval, const Retrieved& done);
    SharedBytes Read(const ContentId& id) const; //!< joins the blocks, which are all here
    void WatchStorage();                         //!< plans to collect garbage if there is too much

    uint32_t m_blockSize;   //!< [B]
    uint32_t m_bucketSize;  //!< [nodes]
    uint32_t m_concurrency; //!< [questions]
    Time m_answerTimeout;
    Time m_providerValidity;
    Time m_republishInterval;
    Time m_bootstrapPeriod;
    Time m_refreshInterval;
    uint32_t m_lowWater;  //!< [connections]
    uint32_t m_highWater; //!< [connections]
    Time m_gracePeriod;
    uint32_t m_concurrentBlocks;
    Time m_searchDelay;
    Time m_silence;
    Time m_retrievalTimeout;
    bool m_providesRetrieved;
    bool m_isDishonest;
    bool m_enableGc;
    uint64_t m_storageMax; //!< [B]
    uint32_t m_watermark;  //!< [%] of m_storageMax
    Time m_collectionPeriod;

    NodeEnvironment m_environment;
    ProgramState m_state;
    Address m_address;
    std::vector<Address> m_bootstrap;
    SharedBytes m_publicKey; //!< empty before the first start
    Sha256Hash m_peerId{};
    std::unique_ptr<ContentStore> m_store;
    std::set<ContentId> m_provided;
    std::shared_ptr<Services> m_services; //!< null while it does not run
    EventId m_joining;
    EventId m_republishing;
    EventId m_collection;
    Time m_lastCollection;

    TraceSource<const ContentId&, uint64_t> m_added;
    TraceSource<const ContentId&, uint32_t> m_providedTrace;
    TraceSource<const Retrieval&> m_retrieved;
    TraceSource<const ContentId&, uint64_t, const Sha256Hash&> m_blockReceived;
    TraceSource<const ContentId&, uint64_t, const Sha256Hash&> m_blockSent;
    TraceSource<const Sha256Hash&> m_tampered;
    TraceSource<const Address&> m_malformed;
    TraceSource<uint64_t> m_collected;
};

} // namespace iotledger
} // namespace ns3

#endif /* OBJECT_STORE_NODE_H */
