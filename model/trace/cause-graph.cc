/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cause-graph.h"

#include "ns3/direct-simulator.h"
#include "ns3/simulator.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

CauseGraph::CauseGraph(int64_t begin, int64_t end, Id limit)
    : m_begin(begin),
      m_end(end),
      m_limit(limit),
      m_steps{{begin - 1, "", 0, 0, NO_NODE, 0, Kind::TIMER}}
{
}

bool
CauseGraph::IsRecording() const
{
    const int64_t now = DirectSimulator::GetSteps();
    return now >= m_begin && now <= m_end && !IsFull();
}

bool
CauseGraph::IsFull() const
{
    return m_steps.size() >= m_limit;
}

const CauseGraph::Step&
CauseGraph::operator[](Id id) const
{
    return m_steps[id];
}

CauseGraph::Id
CauseGraph::GetSize() const
{
    return static_cast<Id>(m_steps.size());
}

CauseGraph::Id
CauseGraph::Add(const Step& step)
{
    if (!IsRecording())
    {
        return 0;
    }
    m_steps.push_back(step);
    if (IsFull())
    {
        Simulator::Stop();
    }
    return GetSize() - 1;
}

CauseGraph::Id
CauseGraph::Add(Id cause, Kind kind, const char* label, int64_t time, Id other)
{
    return Add({time, label, cause, other, m_steps[cause].node, 0, kind});
}

CauseGraph::Id
CauseGraph::Graft(Id last, Id anchor, Id cause)
{
    std::vector<Id> chain;
    for (Id id = last; id > anchor; id = m_steps[id].cause)
    {
        chain.push_back(id);
    }
    for (auto id = chain.rbegin(); id != chain.rend(); ++id)
    {
        Step copy = m_steps[*id];
        copy.cause = cause;
        cause = Add(copy);
    }
    return cause;
}

bool
CauseGraph::Follows(Id effect, Id origin) const
{
    while (effect > origin)
    {
        effect = m_steps[effect].cause;
    }
    return effect == origin;
}

const char*
CauseGraph::Keep(const std::string& label)
{
    return IsRecording() ? m_labels.insert(label).first->c_str() : "";
}

} // namespace iotledger
} // namespace ns3
