/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIPER_RATE_CONTROLLERS_H
#define CALIPER_RATE_CONTROLLERS_H

#include "ns3/rate-controller.h"
#include "ns3/rate-recording.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief `record-rate`: another controller, whose send times are recorded.
 *
 * It records when each sleep of the controller is over, in whole milliseconds since the round's
 * start. In a round of a number of transactions, those that are never sent are recorded as 0.
 *
 * Source: Hyperledger Caliper 0.5, recordRate.js.
 */
class RecordRateController : public RateController
{
  public:
    /// @param now when the round starts for this controller
    RecordRateController(const RateControlSpec& spec, const RateContext& context, Time now);

    RateDecision Decide(Time now) override;
    void BeforeSend(Time now) override;
    void AfterEnd(uint64_t number) override;
    void End() override;

  private:
    RateContext m_context;
    std::unique_ptr<RateController> m_recorded;
    std::string m_path;
    std::string m_format;
    RateRecording m_recording;
};

/**
 * @ingroup iot-ledger
 * @brief `replay-rate`: sends when a recording says, since the start of the round; waits of 5 ms or
 * less are left out. After the recording's end, it sleeps for defaultSleepTime each time.
 *
 * Source: Hyperledger Caliper 0.5, replayRate.js.
 */
class ReplayRateController : public RateController
{
  public:
    ReplayRateController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    RateRecording m_recording;
    double m_defaultSleepTime; //!< [ms]
};

/**
 * @ingroup iot-ledger
 * @brief `fixed-load`: aims at a number of unfinished transactions.
 *
 * Until the first transaction has finished, it sleeps for 1 / (startTps / workers) before each one.
 * Then it sends without a sleep while fewer transactions are unfinished than the target,
 * transactionLoad / workers. Otherwise it sleeps for (unfinished - target) mean latencies and sends
 * all the same, so it overshoots.
 *
 * Source: Hyperledger Caliper 0.5, fixedLoad.js.
 */
class FixedLoadController : public RateController
{
  public:
    FixedLoadController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    double m_startGap; //!< [ms]
    double m_target;   //!< unfinished transactions
};

/**
 * @ingroup iot-ledger
 * @brief `fixed-feedback-rate`: a rate that backs off when too much is unfinished.
 *
 * With L = transactionLoad / workers, it sends at once until L transactions are submitted and one
 * has finished, and whenever fewer than L / 2 are unfinished. Otherwise it sleeps if it is more
 * than 5 ms ahead of fixed-rate, on a clock that stands still during back-offs. If it is not, it
 * backs off for i sleepTime. While nothing has succeeded, i counts the back-offs, up to 30; then it
 * is the largest i <= 10 for which unfinished >= i L.
 *
 * Source: Hyperledger Caliper 0.5 and 0.6, fixedFeedbackRate.js.
 */
class FixedFeedbackRateController : public RateController
{
  public:
    FixedFeedbackRateController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

  protected:
    /// @return [ms] by how much the next transaction would be ahead of fixed-rate.
    double GetLead(Time now) const;

    /// @return [ms] the back-off for the unfinished transactions; 0: none.
    double GetBackOff() const;

    bool IsLoaded() const; //!< @return whether at least L / 2 transactions are unfinished

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    double m_gap;             //!< [ms]
    double m_backOffTime;     //!< [ms]
    double m_load;            //!< unfinished transactions
    double m_backedOff{0};    //!< [ms] so far
    uint32_t m_fruitless{0}; //!< back-offs while nothing has succeeded
};

/**
 * @ingroup iot-ledger
 * @brief `documented-feedback-rate`: `fixed-feedback-rate` as Caliper's manual describes it, which
 * differs from Caliper's code.
 *
 * While fewer than L / 2 transactions are unfinished, it sends as fixed-rate does. Otherwise it
 * sleeps for i sleepTime with the largest i <= 10 for which unfinished >= i L.
 *
 * Source: Hyperledger Caliper 0.5, documentation (rate controllers, fixed feedback rate).
 */
class DocumentedFeedbackRateController : public FixedFeedbackRateController
{
  public:
    using FixedFeedbackRateController::FixedFeedbackRateController;

    RateDecision Decide(Time now) override;
};

/**
 * @ingroup iot-ledger
 * @brief `maximum-rate`: raises its rate while that helps.
 *
 * It sleeps for 1 / rate before each transaction. After each sample interval it divides the number
 * of completed transactions by the sum of their latencies. If this is more than in the interval
 * before, it adds `step` to the rate; otherwise it subtracts `step`, and halves it if it is above
 * 0.2 per worker. The first interval begins at the first decision after a transaction has finished.
 * Failed transactions always count.
 *
 * Source: Hyperledger Caliper 0.5, maxRate.js; includeFailed: false has no effect there.
 */
class MaximumRateController : public RateController
{
  public:
    MaximumRateController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

    double GetRate() const; //!< @return of this worker, now [1/s]

  private:
    void Adapt();

    std::shared_ptr<TransactionStatistics> m_statistics;
    Time m_sampleInterval;
    double m_rate;                //!< [1/s]
    double m_step;                //!< [1/s]
    double m_observed{0};         //!< [1/s] in the interval before
    uint64_t m_completed{0};      //!< up to the end of that interval
    Time m_latency;               //!< in sum, up to then
    std::optional<Time> m_update; //!< when the current interval began
};

/**
 * @ingroup iot-ledger
 * @brief `closed-loop`: each slot sends a transaction when its last one has ended. Not in Caliper.
 *
 * Each slot is a thread of its own, which does not wait for a turn of the worker's event loop.
 *
 * The slots are shared out among the workers; the first workers get one more if there is a rest.
 * Within composite-rate, only this controller's own transactions occupy them.
 */
class ClosedLoopController : public RateController
{
  public:
    ClosedLoopController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;
    void AfterEnd(uint64_t number) override;

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    uint64_t m_slots;    //!< of this worker
    uint64_t m_ended{0}; //!< of those it has sent
};

/**
 * @ingroup iot-ledger
 * @brief `composite-rate`: several controllers in turn, each for its share of the round.
 *
 * Each controller sees a round that begins with its turn and lasts its share, in whole transactions
 * or whole seconds. One with a share of 0 is left out. In a round of a number of transactions, the
 * turn changes only when one more has been sent than the shares so far.
 *
 * Source: Hyperledger Caliper 0.5, compositeRate.js.
 */
class CompositeRateController : public RateController
{
  public:
    /// @param now when the round starts for this controller
    CompositeRateController(const RateControlSpec& spec, const RateContext& context, Time now);

    RateDecision Decide(Time now) override;
    void BeforeSend(Time now) override;
    void AfterEnd(uint64_t number) override;
    void End() override;

  private:
    /// One controller's turn.
    struct Part
    {
        RateControlSpec spec;
        RateContext context;   //!< of its share
        uint64_t lastIndex{0}; //!< where its turn ends, counted in transactions
        Time end;              //!< or when, since the start of the round
        uint64_t first{0};     //!< number of the first that it sends
        std::unique_ptr<RateController> controller; //!< null before its turn
    };

    void AddPart(const RateControlSpec& spec, double share, double shareUpToIt);
    bool IsTurnOver(Time now) const;
    void StartPart(Time now);
    void EndPart();

    RateContext m_context;
    std::vector<Part> m_parts;
    std::size_t m_active{0};
};

/**
 * @ingroup iot-ledger
 * @brief `fixed-rate`: sends the i-th transaction i gaps after the start of the round.
 *
 * Source: Hyperledger Caliper 0.5, fixedRate.js.
 */
class FixedRateController : public RateController
{
  public:
    FixedRateController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    double m_gap; //!< [ms]
};

/**
 * @ingroup iot-ledger
 * @brief `linear-rate`: the sleep before a transaction goes linearly from one gap to another, over
 * the transactions or over the time; a sleep of 5 ms or less is left out.
 *
 * Sleeps are not shortened by what sending takes, and those left out are not made up for.
 *
 * Source: Hyperledger Caliper 0.5, linearRate.js.
 */
class LinearRateController : public RateController
{
  public:
    LinearRateController(const RateControlSpec& spec, const RateContext& context);

    RateDecision Decide(Time now) override;

  private:
    std::shared_ptr<TransactionStatistics> m_statistics;
    bool m_isTimed;
    double m_firstGap; //!< [ms]
    double m_gradient; //!< [ms] per transaction, or per millisecond
};

/**
 * @ingroup iot-ledger
 * @brief `zero-rate`: sleeps for all of its time, then sends one transaction.
 *
 * Meant for a pause within composite-rate; only for rounds that last a time. The one transaction
 * comes from Caliper's loop, which sends after every sleep.
 *
 * Source: Hyperledger Caliper 0.5, noRate.js.
 */
class ZeroRateController : public RateController
{
  public:
    explicit ZeroRateController(const RateContext& context);

    RateDecision Decide(Time now) override;

  private:
    Time m_duration;
};

/**
 * @ingroup iot-ledger
 * @brief `poisson`: an open loop with exponential intervals, whatever the answers. Not in Caliper.
 *
 * Each worker draws its own intervals; all together are a Poisson process of rate `tps`. Arrivals
 * keep their times even when a worker is held up, and none is sent after the end of the round.
 */
class PoissonRateController : public RateController
{
  public:
    /// @param now when the round starts for this controller
    PoissonRateController(const RateControlSpec& spec, const RateContext& context, Time now);

    RateDecision Decide(Time now) override;

  private:
    std::function<double()> m_draw;
    double m_mean; //!< [s]
    Time m_next;
};

} // namespace iotledger
} // namespace ns3

#endif /* CALIPER_RATE_CONTROLLERS_H */
