/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_REQUEST_POOL_H
#define BFT_REQUEST_POOL_H

#include "ns3/bft-application.h"
#include "ns3/bft-consenters.h"

#include <array>
#include <deque>
#include <functional>
#include <list>
#include <unordered_map>
#include <unordered_set>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The requests that a SmartBFT node has and that are not decided yet. Internal.
 *
 * Each request passes three timeouts: it is forwarded to the leader, the node complains, and it is
 * dropped. When the pool is full, a new request waits for room for SUBMIT_TIMEOUT. The pool
 * refuses requests that it holds, and at least the last REMEMBERED that it has removed.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/requestpool.go.
 */
class BftRequestPool
{
  public:
    static constexpr int64_t SUBMIT_TIMEOUT = 5;    //!< [s] pkg/types/config.go
    static constexpr std::size_t REMEMBERED = 1000; //!< requests: defaultSizeOfDelElements

    using Done = std::function<void(const std::string& error)>; //!< empty error: accepted

    /// What has timed out.
    struct Expired
    {
        std::vector<SharedBytes> forward;
        bool complains{false};
    };

    /// @param options outlive the pool
    explicit BftRequestPool(const SmartBftOptions& options);

    void Submit(const BftRequestId& id, const SharedBytes& request, Time now, Done done);
    void Remove(const std::vector<BftRequestId>& ids, Time now);
    void Prune(const std::function<bool(const SharedBytes& request)>& isInvalid, Time now);
    void Forget(); //!< all removed requests but the last REMEMBERED

    void StopTimers();
    void RestartTimers(Time now); //!< all begin with the first timeout again
    Time GetDeadline() const;     //!< of the next timeout; Time::Max() if there is none
    Expired Expire(Time now);

    bool HasFullBatch() const;
    BftBatch GetBatch() const;     //!< its requests stay in the pool
    Time GetOldestArrival() const; //!< of a pool that is not empty
    std::size_t GetSize() const;   //!< requests
    uint64_t GetBytes() const;     //!< [B]

  private:
    struct Item
    {
        BftRequestId id;
        SharedBytes request;
        Time arrival;
        Time deadline;
        std::size_t stage{0}; //!< how many timeouts it has passed
    };

    struct Waiting
    {
        Item item;
        Done done;
    };

    std::string FindDuplicate(const BftRequestId& id) const; //!< @return the error, if any
    void Admit(Time now);
    void Advance(std::size_t stage, Time deadline); //!< its first item, to the next stage

    const SmartBftOptions& m_options;
    std::array<std::list<Item>, 3> m_stages; //!< each by age; a later stage has older items
    std::unordered_map<BftRequestId, std::list<Item>::iterator> m_items;
    uint64_t m_bytes{0};
    bool m_areTimersStopped{false};
    std::deque<Waiting> m_waiting; //!< for room
    std::unordered_set<BftRequestId> m_removed;
    std::deque<BftRequestId> m_removalOrder;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_REQUEST_POOL_H */
