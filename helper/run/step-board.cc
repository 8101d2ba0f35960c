/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "step-board.h"

#include "ns3/partitioning.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <new>
#include <pthread.h>
#include <sys/mman.h>
#include <system_error>
#include <unistd.h>
#include <utility>

#ifdef __linux__
#include <sys/syscall.h>
#endif

namespace ns3
{
namespace iotledger
{
namespace
{

/// While one partition begins step n and reads the batches of n - 2, another may post n + 1.
constexpr uint64_t KEPT_STEPS = 4;

void
RequireSuccess(bool hasSucceeded)
{
    if (!hasSucceeded)
    {
        throw std::system_error(errno, std::generic_category(), "the exchange between partitions");
    }
}

} // namespace

struct StepBoard::Shared
{
    /// What a partition has posted for a step.
    struct Slot
    {
        State state;
        uint64_t capacity; //!< [B] of its part of the file
        /// Where in the file the batch for each receiver begins, and where the last one ends.
        std::array<uint64_t, Partitioning::MOST_PARTITIONS + 1> offsets;
    };

    struct Progress
    {
        uint64_t steps; //!< that the partition has ended
        bool sleeps;    //!< until it gets a core
    };

    void lock()
    {
        if (pthread_mutex_lock(&mutex) == EOWNERDEAD) // the parent will notice, and end the run
        {
#ifdef __linux__
            pthread_mutex_consistent(&mutex);
#endif
        }
    }

    void unlock()
    {
        pthread_mutex_unlock(&mutex);
    }

    pthread_mutex_t mutex; //!< guards the next four
    uint32_t idleCores;
    uint64_t fileSize;    //!< [B]
    uint64_t commonSteps; //!< that all partitions have ended
    std::array<Progress, Partitioning::MOST_PARTITIONS> progress;

    std::array<std::array<Slot, KEPT_STEPS>, Partitioning::MOST_PARTITIONS> slots;
    std::atomic<int64_t> time; //!< [ns]
};

bool
StepBoard::State::EndsRun() const
{
    return !goesOn || !isWaiting;
}

StepBoard::StepBoard(uint32_t count, uint32_t cores)
    : m_count(count)
{
    try
    {
        void* memory = mmap(nullptr,
                            sizeof(Shared),
                            PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS,
                            -1,
                            0);
        RequireSuccess(memory != MAP_FAILED);
        m_shared = new (memory) Shared();
#ifdef __linux__ // macOS has neither robust mutexes nor files in memory that can grow
        pthread_mutexattr_t attributes;
        pthread_mutexattr_init(&attributes);
        pthread_mutexattr_setpshared(&attributes, PTHREAD_PROCESS_SHARED);
        pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
        pthread_mutex_init(&m_shared->mutex, &attributes);
        pthread_mutexattr_destroy(&attributes);
        m_file = static_cast<int>(syscall(SYS_memfd_create, "batches", 0)); // older glibc lacks it
#else
        throw std::system_error(ENOTSUP, std::generic_category(), "--cores needs Linux");
#endif
        RequireSuccess(m_file >= 0);
        for (std::array<int, 2> ends{}; m_pipes.size() < count; m_pipes.push_back(ends))
        {
            RequireSuccess(pipe(ends.data()) == 0);
        }
    }
    catch (const std::system_error&)
    {
        Close();
        throw;
    }
    m_shared->idleCores = cores;
}

StepBoard::~StepBoard()
{
    Close();
}

void
StepBoard::Close()
{
    for (const auto& ends : m_pipes)
    {
        close(ends[0]);
        close(ends[1]);
    }
    if (m_mapping)
    {
        munmap(m_mapping, m_mapped);
    }
    if (m_file >= 0)
    {
        close(m_file);
    }
    if (m_shared)
    {
        munmap(m_shared, sizeof(Shared));
    }
}

void
StepBoard::AwaitTurn(uint32_t partition)
{
    std::unique_lock lock(*m_shared);
    if (m_hasCore && IsReady(partition))
    {
        return;
    }
    m_shared->idleCores += std::exchange(m_hasCore, true) ? 1 : 0;
    m_shared->progress[partition].sleeps = true;
    HandOutCores(lock);
    for (char byte = 0; read(m_pipes[partition][0], &byte, 1) != 1;)
    {
        RequireSuccess(errno == EINTR);
    }
}

void
StepBoard::ReleaseCore()
{
    std::unique_lock lock(*m_shared);
    m_shared->idleCores += std::exchange(m_hasCore, false) ? 1 : 0;
    HandOutCores(lock);
}

void
StepBoard::Post(uint32_t partition, const State& state, const std::vector<std::string>& batches)
{
    auto& progress = m_shared->progress;
    auto& slot = m_shared->slots.at(partition)[progress[partition].steps % KEPT_STEPS];
    uint64_t size = 0;
    for (const auto& batch : batches)
    {
        size += batch.size();
    }
    if (size > slot.capacity)
    {
        const std::lock_guard lock(*m_shared);
        slot.capacity = 2 * size;
        slot.offsets[0] = m_shared->fileSize;
        m_shared->fileSize += slot.capacity;
        RequireSuccess(ftruncate(m_file, static_cast<off_t>(m_shared->fileSize)) == 0);
    }
    slot.state = state;
    char* file = Map(slot.offsets[0] + size);
    for (uint32_t receiver = 0; receiver < m_count; ++receiver)
    {
        const auto& batch = batches.at(receiver);
        std::copy(batch.begin(), batch.end(), file + slot.offsets[receiver]);
        slot.offsets[receiver + 1] = slot.offsets[receiver] + batch.size();
    }

    std::unique_lock lock(*m_shared);
    m_shared->commonSteps = ++progress[partition].steps;
    for (uint32_t other = 0; other < m_count; ++other)
    {
        m_shared->commonSteps = std::min(m_shared->commonSteps, progress[other].steps);
    }
    HandOutCores(lock);
}

StepBoard::State
StepBoard::GetState(uint64_t step) const
{
    State all{true, false, INT64_MAX, INT64_MAX};
    for (uint32_t partition = 0; partition < m_count; ++partition)
    {
        const State& own = m_shared->slots[partition][step % KEPT_STEPS].state;
        all = {all.goesOn && own.goesOn,
               all.isWaiting || own.isWaiting,
               std::min(all.due, own.due),
               std::min(all.arrival, own.arrival)};
    }
    return all;
}

std::string_view
StepBoard::GetBatch(uint64_t step, uint32_t sender, uint32_t receiver)
{
    const auto& offsets = m_shared->slots[sender][step % KEPT_STEPS].offsets;
    const uint64_t end = offsets[receiver + 1];
    return {Map(end) + offsets[receiver], end - offsets[receiver]};
}

void
StepBoard::SetTime(int64_t time)
{
    m_shared->time.store(time, std::memory_order_relaxed);
}

int64_t
StepBoard::GetTime() const
{
    return m_shared->time.load(std::memory_order_relaxed);
}

bool
StepBoard::IsReady(uint32_t partition) const
{
    return m_shared->progress[partition].steps <= m_shared->commonSteps + 1;
}

void
StepBoard::HandOutCores(std::unique_lock<Shared>& lock)
{
    std::vector<uint32_t> chosen;
    for (const uint64_t steps : {m_shared->commonSteps, m_shared->commonSteps + 1})
    {
        for (uint32_t partition = 0; partition < m_count && m_shared->idleCores > 0; ++partition)
        {
            if (auto& progress = m_shared->progress[partition];
                progress.sleeps && progress.steps == steps)
            {
                progress.sleeps = false;
                --m_shared->idleCores;
                chosen.push_back(partition);
            }
        }
    }
    lock.unlock(); // a process that wakes may displace this one
    for (const uint32_t partition : chosen)
    {
        RequireSuccess(write(m_pipes[partition][1], "", 1) == 1);
    }
}

char*
StepBoard::Map(uint64_t size)
{
    if (size > m_mapped)
    {
        void* mapping = mmap(nullptr, 2 * size, PROT_READ | PROT_WRITE, MAP_SHARED, m_file, 0);
        RequireSuccess(mapping != MAP_FAILED);
        if (m_mapping)
        {
            munmap(m_mapping, m_mapped);
        }
        m_mapping = static_cast<char*>(mapping);
        m_mapped = 2 * size;
    }
    return m_mapping;
}

} // namespace iotledger
} // namespace ns3
