/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STRAND_H
#define STRAND_H

#include "ns3/executor.h"
#include "ns3/nstime.h"
#include "ns3/object.h"

#include <cstddef>
#include <list>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A single-threaded program: it runs one task at a time on an Executor, in order of
 * submission.
 *
 *     auto host = CreateObject<Host>();
 *     host->SetAttribute("Cores", UintegerValue(2));
 *     auto strand = CreateObject<Strand>(host);
 *     strand->Submit(MilliSeconds(5), [] { std::cout << "ends at 5 ms\n"; });
 *     strand->Submit(MilliSeconds(5), [] { std::cout << "ends at 10 ms\n"; });
 *
 * A task starts when the one before it has finished and the executor has a core for it.
 */
class Strand : public Object
{
  public:
    static TypeId GetTypeId();

    Strand();
    explicit Strand(Ptr<Executor> executor);
    ~Strand() override;

    /**
     * Queues work. @p done is called when it has run, from the event loop, before the next task
     * starts.
     * @param duration on a core of speed 1; zero is allowed, negative is not
     * @param done may be null
     */
    void Submit(Time duration, Executor::Task done);

    std::size_t GetQueueLength() const; //!< tasks waiting, without the one running
    Time GetWork() const; //!< @return of the tasks that have started, on a core of speed 1
    Ptr<Executor> GetExecutor() const;
    void PrefetchExecutor() const; //!< into the processor's cache, ahead of Submit

  protected:
    void DoDispose() override; //!< drops waiting tasks, and the callback of the running one

  private:
    struct Work
    {
        Time duration;
        Executor::Task done;
        int64_t queued; //!< [steps of Time]
    };

    enum class State : uint8_t
    {
        IDLE,
        RUNNING,
        CALLING,  //!< the callback of the task that has run
        FOLLOWED, //!< which has submitted the next one: that needs no place in the queue
    };

    void SetExecutor(Ptr<Executor> executor);
    void Start(const Time& duration); //!< the task whose callback is in m_done
    void Finish();
    ResourceLoad& GetLoad(); //!< @return its entry at the executor
    void DropCallbacks();    //!< drops the callbacks, which may own objects that own this one

    Ptr<Executor> m_executor;
    std::list<Work> m_queue;
    Executor::Task m_done;         //!< of the running task
    int64_t m_started{0};          //!< [steps of Time] the running task
    int64_t m_work{0};             //!< [steps of Time] see GetWork
    Time m_next;                   //!< duration of the task that follows, if one does
    uint32_t m_number{UINT32_MAX}; //!< of its ResourceLoad; this value: it has none yet
    State m_state{State::IDLE};
    bool m_isBound{false}; //!< Simulator::Destroy calls DropCallbacks; until then this lives
};

} // namespace iotledger
} // namespace ns3

#endif /* STRAND_H */
