/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-thread.h"

#include "ns3/cause-observer.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

BftThread::BftThread(Ptr<Process> process, Task idle)
    : m_process(std::move(process)),
      m_idle(std::move(idle))
{
}

void
BftThread::Post(Task input)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Defer("wait for the consensus thread", input);
    }
    m_inputs.push_back(std::move(input));
    Run();
}

void
BftThread::Run()
{
    if (std::exchange(m_isRunning, true))
    {
        return;
    }
    const auto hasSteps = [this] {
        QueueComputation();
        return !m_steps.empty();
    };
    while (!m_isWaiting)
    {
        if (!hasSteps())
        {
            m_idle();
        }
        if (hasSteps())
        {
            const auto step = std::move(m_steps.front());
            m_steps.pop_front();
            m_isWaiting = true;
            step(m_life.Bind([this] {
                m_isWaiting = false;
                Run();
            }));
        }
        else if (!m_inputs.empty())
        {
            const auto input = std::move(m_inputs.front());
            m_inputs.pop_front();
            input();
        }
        else
        {
            break;
        }
    }
    m_isRunning = false;
}

void
BftThread::Compute(Time cost)
{
    m_cost += cost;
}

void
BftThread::ComputeInParallel(const std::vector<Time>& costs)
{
    // More tasks than cores would take as long.
    std::vector<Time> shares(std::min<std::size_t>(costs.size(), m_process->GetHost()->GetCores()));
    for (std::size_t i = 0; i < costs.size(); ++i)
    {
        shares[i % shares.size()] += costs[i];
    }
    if (shares.size() < 2)
    {
        Compute(shares.empty() ? Time() : shares.front());
        return;
    }
    Await([this, shares = std::move(shares)](const Task& done) {
        const auto left = std::make_shared<std::size_t>(shares.size());
        for (const auto& share : shares)
        {
            m_process->Submit(share, [left, done] {
                if (--*left == 0)
                {
                    done();
                }
            });
        }
    });
}

void
BftThread::Do(Task task)
{
    Await([task = std::move(task)](const Task& done) {
        task();
        done();
    });
}

void
BftThread::Await(Step step)
{
    QueueComputation();
    m_steps.push_back(std::move(step));
}

void
BftThread::QueueComputation()
{
    if (!m_cost.IsZero())
    {
        m_steps.emplace_back([this, cost = std::exchange(m_cost, Time())](Task done) {
            m_process->Submit(cost, std::move(done));
        });
    }
}

} // namespace iotledger
} // namespace ns3
