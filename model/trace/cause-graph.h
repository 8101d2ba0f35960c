/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CAUSE_GRAPH_H
#define CAUSE_GRAPH_H

#include "ns3/cause-observer.h"

#include <cstdint>
#include <deque>
#include <string>
#include <unordered_set>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What happened in a window of time, as steps that each follow from an earlier one.
 *
 * A step lasts from the time of its cause to its own. Steps are numbered as they are added, so a
 * cause has a lower number than its effects. Step 0 stands for all that is outside the window, of
 * which nothing is kept. Times are in steps of Time.
 */
class CauseGraph
{
  public:
    using Kind = CauseObserver::Kind;
    using Id = uint32_t;
    static constexpr uint32_t NO_NODE = UINT32_MAX;

    struct Step
    {
        int64_t time;
        const char* label; //!< a literal, a mangled name, or from Keep
        Id cause;
        /// Of a JOIN, its second cause. Of the END of a transaction, whose cause is its BEGIN, its
        /// last step. Of a wait, the step of other work that ended it; 0: none is known.
        Id other;
        uint32_t node;
        /// Of a DEPARTURE [B]. Of a SUBJECT, the size of the message that leaves next, if it names
        /// that [B]. Of a packet's wait for a link, the number of the recorder's log of that link.
        uint32_t bytes;
        Kind kind;
    };

    /// @param limit how many steps it takes; with the last one, it stops the simulator
    CauseGraph(int64_t begin, int64_t end, Id limit);

    bool IsRecording() const; //!< @return whether now is within the window, and it is not full
    bool IsFull() const;
    const Step& operator[](Id id) const;
    Id GetSize() const;

    Id Add(const Step& step); //!< @return 0 unless it is recording

    /// Adds a step at the node of its @p cause.
    Id Add(Id cause, Kind kind, const char* label, int64_t time, Id other = 0);

    /// Copies the steps that lead from @p anchor, which is left out, to @p last.
    /// @param cause of the first copy @return the copy of @p last
    Id Graft(Id last, Id anchor, Id cause);

    bool Follows(Id effect, Id origin) const; //!< by first causes

    const char* Keep(const std::string& label); //!< @return a copy that lasts as long as this

  private:
    int64_t m_begin;
    int64_t m_end;
    Id m_limit;
    std::deque<Step> m_steps;
    std::unordered_set<std::string> m_labels;
};

} // namespace iotledger
} // namespace ns3

#endif /* CAUSE_GRAPH_H */
