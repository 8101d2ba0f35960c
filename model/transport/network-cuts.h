/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NETWORK_CUTS_H
#define NETWORK_CUTS_H

#include "ns3/nstime.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cstdint>
#include <list>
#include <unordered_set>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The partitions of the running simulation's network, for packets and for messages.
 *
 * Nodes are given by their ns-3 numbers. Simulator::Destroy forgets all cuts.
 */
class NetworkCuts
{
  public:
    /// Separates a group of nodes from others.
    struct Cut
    {
        std::unordered_set<uint32_t> group;
        std::unordered_set<uint32_t> others; //!< those that are also in the group do not count
        bool isOneWay{false};                //!< only what the group sends is lost
        Time begin;
        Time end{Time::Max()}; //!< Time::Max(): it lasts

        bool Drops(uint32_t from, uint32_t to) const
        {
            return Leaves(from, to) || (!isOneWay && Leaves(to, from));
        }

        bool Leaves(uint32_t from, uint32_t to) const
        {
            return group.count(from) > 0 && group.count(to) == 0 && others.count(to) > 0;
        }
    };

    /// @return a cut that begins now, for the caller to fill in
    static Cut& Begin()
    {
        Bind();
        Cut& cut = m_all.emplace_back();
        cut.begin = Simulator::Now();
        m_lasting.push_back(&cut);
        return cut;
    }

    static void End(Cut& cut)
    {
        cut.end = Simulator::Now();
        m_lasting.erase(std::remove(m_lasting.begin(), m_lasting.end(), &cut), m_lasting.end());
    }

    static bool IsWhole() //!< @return whether no cut lasts
    {
        return m_lasting.empty();
    }

    static bool Drops(uint32_t from, uint32_t to) //!< @return whether what is sent now is lost
    {
        return !IsWhole() && std::any_of(m_lasting.begin(), m_lasting.end(), [=](const Cut* cut) {
            return cut->Drops(from, to);
        });
    }

    /// @return whether either direction is cut. TCP needs both.
    static bool Separates(uint32_t a, uint32_t b)
    {
        return Drops(a, b) || Drops(b, a);
    }

    static const std::list<Cut>& GetAll() //!< @return also those that have ended
    {
        return m_all;
    }

    static void NoteDelayStep() //!< a link has become slower
    {
        Bind();
        m_hasDelayStep = true;
    }

    static bool HasDelayStep() //!< @return whether a link has ever become slower
    {
        return m_hasDelayStep;
    }

  private:
    static void Bind()
    {
        if (m_all.empty() && !m_hasDelayStep)
        {
            Simulator::ScheduleDestroy(&NetworkCuts::Clear);
        }
    }

    static void Clear()
    {
        m_hasDelayStep = false;
        m_lasting.clear();
        m_all.clear();
    }

    static inline std::list<Cut> m_all;
    static inline std::vector<const Cut*> m_lasting;
    static inline bool m_hasDelayStep{false};
};

} // namespace iotledger
} // namespace ns3

#endif // NETWORK_CUTS_H
