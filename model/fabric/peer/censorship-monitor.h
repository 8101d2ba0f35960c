/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CENSORSHIP_MONITOR_H
#define CENSORSHIP_MONITOR_H

#include "orderer-stream.h"

#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/// @return how long a peer of a BFT channel waits before it calls an orderer again: 100 ms,
/// doubled @p doublings times, and at most an hour. Source: Hyperledger Fabric v3.1.4,
/// sampleconfig/core.yaml (minimalReconnectInterval, reConnectBackoffThreshold). Internal.
Time GetBftDeliveryBackoff(uint32_t doublings);

/**
 * @brief Notices when the orderer that delivers a BFT channel's blocks withholds them. Internal.
 *
 * It receives each block's header and signatures from all the other orderers, and verifies them. A
 * hundred times per censorship timeout, it compares the latest headers with the latest block. A
 * header that is ahead starts a suspicion, which only its block can end. If the timeout passes
 * first, counted from the header's arrival, the monitor reports censorship. A peer that is too slow
 * to take its blocks therefore suspects an honest orderer, too.
 *
 * A header stream that has failed is opened again at one of these checks, after a back-off that
 * doubles with each failure.
 *
 * Source: Hyperledger Fabric v3.1.4, common/deliverclient/blocksprovider
 * (bft_censorship_monitor.go, bft_header_receiver.go).
 * Left out: Fabric connects to one orderer after the other and makes no check meanwhile, which
 * takes 3 s if an orderer is silent; it forgets a stream's failures after 17 hours. Signatures are
 * judged by the committed configuration, because the consenters of a BFT channel cannot change.
 */
class CensorshipMonitor
{
  public:
    /// @param block the number of the block that is overdue @param waited since its header came
    using Suspected = std::function<void(uint64_t block, Time waited)>;

    /// @param received the blocks that the peer has received, which the owner keeps up to date
    CensorshipMonitor(const PeerRuntime& runtime,
                      PeerChannel& channel,
                      const ChainTip& received,
                      Suspected suspected);

    /// Begins to watch, with headers from @p witnesses, which must outlive the watch.
    void Start(const std::vector<const FabricEndpoint*>& witnesses);
    void Stop();

  private:
    /// A verified header.
    struct Header
    {
        uint64_t number;
        Time arrival;
    };

    /// The stream of headers from one orderer.
    struct Receiver
    {
        const FabricEndpoint* orderer{nullptr};
        std::unique_ptr<OrdererStream> stream;
        ChainTip tip;
        std::optional<Header> last;
        bool hasConnected{false};    //!< in the current or last call
        bool hasFailed{false};       //!< and no check has seen it yet
        uint32_t connectFailures{0}; //!< in a row
        uint32_t streamFailures{0};
        Time retryAt;
    };

    void Check();
    bool IsCensored(); //!< also starts and ends the suspicion
    void OpenStreams();
    void Verify(Receiver& receiver, const SharedBytes& block);

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    const ChainTip& m_received;
    Suspected m_suspected;
    std::vector<std::unique_ptr<Receiver>> m_receivers;
    std::optional<Header> m_suspicion; //!< the header whose block is awaited
    uint64_t m_watch{0};               //!< changes with each Stop(), to end pending work
};

} // namespace iotledger
} // namespace ns3

#endif /* CENSORSHIP_MONITOR_H */
