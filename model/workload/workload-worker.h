/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_WORKER_H
#define WORKLOAD_WORKER_H

#include "ns3/event-id.h"
#include "ns3/nstime.h"
#include "ns3/rate-controller.h"
#include "ns3/simple-ref-count.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief One worker in one round: asks its rate controller, waits, sends, and so on.
 *
 * It follows Caliper's loop. While transactions are left, or time, the worker asks its controller,
 * sleeps as told, and submits a transaction in one turn of its event loop. It looks at the time
 * before it asks, so the last transaction may be sent after the end. When no more are to be sent,
 * it waits for those that have not ended.
 *
 * Source: Hyperledger Caliper 0.5, packages/caliper-core/lib/worker/caliper-worker.js,
 * runFixedNumber and runDuration. Left out: what Node.js makes of timers (sleeps are not rounded to
 * whole milliseconds), and that Caliper checks only every 100 ms whether a round has ended.
 */
class WorkloadWorker : public SimpleRefCount<WorkloadWorker>
{
  public:
    /// Does work of the event loop; calls done when it is finished, never at once.
    using EventLoop = std::function<void(Time work, std::function<void()> done)>;

    struct Settings
    {
        Time loopTime;         //!< of a turn of the event loop
        Time shortestSleep;    //!< of a SLEEP
        uint32_t txPerTurn{1}; //!< transactions that it sends at once
        EventLoop loop;
        std::function<void(uint64_t index, std::function<void(bool)> ended)> submit;
        std::function<void()> ended; //!< all is sent and has ended
        /// If it is not null, a turn calls this instead of submit. See CountTransactions.
        std::function<void()> callModule{};
    };

    /// @param context of the round; its statistics have been started
    WorkloadWorker(const RateControlSpec& spec, RateContext context, Settings settings);

    void Start();
    /// Sends no more, and waits for what it has sent.
    void StopSending();

    /// Ends its part of the round now, without waiting for unfinished transactions.
    void End();
    void Stop();        //!< sends nothing more and calls nothing more

    /// Counts transactions that a module sends at once, now.
    /// @return what to call when each of them ends; null if the worker's round has ended
    std::function<void(bool isSuccess)> CountTransactions(uint32_t count);

    const TransactionStatistics& GetStatistics() const;

  private:
    /// Transactions sent at once; the worker hears of them when the last one has ended, as
    /// Caliper's sendRequests does for a list.
    struct Turn
    {
        struct Outcome
        {
            Time finished;
            bool isSuccess{false};
        };

        uint64_t first{0}; //!< index of the first transaction
        Time created;
        uint32_t unfinished{0};
        std::vector<Outcome> outcomes; //!< in the order in which they ended
    };

    bool HasMore() const;
    Time GetEnd() const;                //!< of a round that lasts a time
    void Loop();                        //!< asks when to send next, or ends
    void Follow(RateDecision decision); //!< waits as long as it says
    void TakeTurn();
    void Send();
    std::function<void(bool isSuccess)> BeginTurn(uint32_t count);
    void FinishTurn(const Turn& turn);
    void EndIfDone();

    RateContext m_context;
    Settings m_settings;
    std::unique_ptr<RateController> m_controller;
    EventId m_sleep;
    bool m_sending{false};
    bool m_awaiting{false}; //!< a completion
    bool m_stopped{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* WORKLOAD_WORKER_H */
