/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "simulation-lock.h"

#include "ns3/assert.h"
#include "ns3/cause-observer.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

void
SimulationLock::LockForReading(Granted granted)
{
    if (m_isOwned || !m_waitingWriters.empty())
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->Defer("wait for the state lock, held by a commit", granted);
        }
        m_waitingReaders.push_back(std::move(granted));
        return;
    }
    m_readers++;
    granted();
}

void
SimulationLock::UnlockForReading()
{
    NS_ASSERT_MSG(m_readers > 0, "nobody shares the lock");
    m_readers--;
    Grant();
}

void
SimulationLock::LockForWriting(Granted granted)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Defer("wait for the state lock, held by simulations", granted);
    }
    m_waitingWriters.push_back(std::move(granted));
    Grant();
}

void
SimulationLock::UnlockForWriting()
{
    NS_ASSERT_MSG(m_isOwned, "nobody owns the lock");
    m_isOwned = false;
    auto readers = std::exchange(m_waitingReaders, {});
    m_readers += readers.size();
    for (const auto& reader : readers)
    {
        reader();
    }
    Grant();
}

uint32_t
SimulationLock::GetReaders() const
{
    return m_readers;
}

void
SimulationLock::Grant()
{
    if (m_readers == 0 && !m_isOwned && !m_waitingWriters.empty())
    {
        m_isOwned = true;
        const auto writer = std::move(m_waitingWriters.front());
        m_waitingWriters.pop_front();
        writer();
    }
}

} // namespace iotledger
} // namespace ns3
