/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STEP_BOARD_H
#define STEP_BOARD_H

#include <array>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Shared memory through which the processes of a run's partitions exchange their batches and
 * take turns on the cores. Make it before they are forked.
 *
 * A partition may begin a step once all have ended the step before the last. It keeps its core for
 * as long as that holds, and then hands it to the waiting partition that is furthest behind. No
 * other process takes part.
 *
 * If a process dies, the others wait for ever: whoever has forked them must end them.
 */
class StepBoard
{
  public:
    /// How a partition stands at the end of a step, or how all do.
    struct State
    {
        bool goesOn;     //!< `timeLimit` is not over
        bool isWaiting;  //!< for something, so that the run cannot end
        int64_t due;     //!< when its next event happens [ns]
        int64_t arrival; //!< of the first remote event that it has posted in the step [ns]

        bool EndsRun() const; //!< if it is the state of all
    };

    /// @param count of partitions @param cores how many of them work at a time on this machine
    /// @throws std::system_error, also on any other system than Linux
    StepBoard(uint32_t count, uint32_t cores);
    StepBoard(const StepBoard&) = delete;
    StepBoard& operator=(const StepBoard&) = delete;
    ~StepBoard();

    void AwaitTurn(uint32_t partition); //!< returns when it has a core and may begin its next step
    void ReleaseCore();                 //!< of this process, for good

    /// Ends the next step of a partition, which may be one of another machine.
    /// @param batches by receiver
    void Post(uint32_t partition, const State& state, const std::vector<std::string>& batches);

    State GetState(uint64_t step) const; //!< @return that of all, which have ended @p step

    /// @return a batch, which is valid until the next call of this object
    std::string_view GetBatch(uint64_t step, uint32_t sender, uint32_t receiver);

    void SetTime(int64_t time); //!< notes how far the run is [ns]
    int64_t GetTime() const;

  private:
    struct Shared;

    void Close();
    bool IsReady(uint32_t partition) const; //!< for its next step; call it with the lock

    /// Gives idle cores to waiting partitions that are ready, and releases @p lock.
    void HandOutCores(std::unique_lock<Shared>& lock);

    char* Map(
        uint64_t size); //!< @return the file of the batches, of which @p size bytes are needed

    uint32_t m_count;
    Shared* m_shared{nullptr};
    int m_file{-1}; //!< in memory; it grows with the batches
    char* m_mapping{nullptr};
    uint64_t m_mapped{0}; //!< [B]
    bool m_hasCore{false};

    /// By partition, a pipe to wake it. Unlike a semaphore, a pipe tells Linux that the writer is
    /// about to sleep, so that the reader gets the writer's core.
    std::vector<std::array<int, 2>> m_pipes;
};

} // namespace iotledger
} // namespace ns3

#endif // STEP_BOARD_H
