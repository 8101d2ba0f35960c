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
#include <memory>
#include <unordered_map>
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
 * Nodes are given by their ns-3 numbers. Each cut is listed at the nodes of one of its sides, so a
 * question about two nodes does not take longer because others are cut off. Simulator::Destroy
 * forgets all cuts.
 */
class NetworkCuts
{
  public:
    using Nodes = std::unordered_set<uint32_t>;

    /// Separates a group of nodes from others.
    struct Cut
    {
        Nodes group;
        std::shared_ptr<const Nodes> others; //!< those that are also in the group do not count
        bool isOneWay{false};                //!< only what the group sends is lost
        Time begin;
        Time end{Time::Max()};        //!< Time::Max(): it lasts
        bool isListedAtOthers{false}; //!< and not at the group

        bool Drops(uint32_t from, uint32_t to) const
        {
            return Leaves(from, to) || (!isOneWay && Leaves(to, from));
        }

        bool Leaves(uint32_t from, uint32_t to) const
        {
            return group.count(from) > 0 && group.count(to) == 0 && others->count(to) > 0;
        }
    };

    /// @return a cut that begins now, whose group is empty
    static Cut& Begin(std::shared_ptr<const Nodes> others, bool isOneWay)
    {
        Bind();
        ++m_lasting;
        return m_all.emplace_back(Cut{{}, std::move(others), isOneWay, Simulator::Now()});
    }

    static void Join(Cut& cut, uint32_t node) //!< adds a node to the group of a cut that lasts
    {
        // A server that is cut off from its clients one by one must not collect all their cuts.
        constexpr std::size_t FEW = 64;
        if (cut.group.empty() && cut.others->size() < std::min(m_lists[node].all.size(), FEW))
        {
            cut.isListedAtOthers = true;
            for (const uint32_t other : *cut.others)
            {
                m_lists[other].Add(cut);
            }
        }
        if (cut.group.insert(node).second && !cut.isListedAtOthers)
        {
            m_lists[node].Add(cut);
        }
    }

    static void End(Cut& cut) //!< does nothing if it has ended
    {
        if (cut.end != Time::Max())
        {
            return;
        }
        cut.end = Simulator::Now();
        --m_lasting;
        for (const uint32_t node : cut.isListedAtOthers ? *cut.others : cut.group)
        {
            auto& lasting = m_lists[node].lasting;
            lasting.erase(std::find(lasting.begin(), lasting.end(), &cut));
        }
    }

    static bool IsWhole() //!< @return whether no cut lasts
    {
        return m_lasting == 0;
    }

    static bool Drops(uint32_t from, uint32_t to) //!< @return whether what is sent now is lost
    {
        const auto isListedAt = [=](uint32_t node) {
            const auto& lasting = GetList(node).lasting;
            return std::any_of(lasting.begin(), lasting.end(), [=](const Cut* cut) {
                return cut->Drops(from, to);
            });
        };
        return !IsWhole() && (isListedAt(from) || isListedAt(to));
    }

    /// @return whether either direction is cut. TCP needs both.
    static bool Separates(uint32_t a, uint32_t b)
    {
        return Drops(a, b) || Drops(b, a);
    }

    static bool HasBeenCut() //!< @return whether any cut has ever begun
    {
        return !m_all.empty();
    }

    /// @return the cuts of either direction between two nodes, also those that have ended. One
    /// may occur twice.
    static std::vector<const Cut*> FindBetween(uint32_t a, uint32_t b)
    {
        std::vector<const Cut*> found;
        for (const uint32_t node : {a, b})
        {
            for (const Cut* cut : GetList(node).all)
            {
                if (cut->Drops(a, b) || cut->Drops(b, a))
                {
                    found.push_back(cut);
                }
            }
        }
        return found;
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
    /// The cuts that are listed at a node.
    struct List
    {
        std::vector<const Cut*> all;
        std::vector<const Cut*> lasting;

        void Add(const Cut& cut)
        {
            all.push_back(&cut);
            lasting.push_back(&cut);
        }
    };

    static const List& GetList(uint32_t node)
    {
        static const List none;
        const auto list = m_lists.find(node);
        return list == m_lists.end() ? none : list->second;
    }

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
        m_lasting = 0;
        m_lists.clear();
        m_all.clear();
    }

    static inline std::list<Cut> m_all;
    static inline std::unordered_map<uint32_t, List> m_lists; //!< by node; never iterated
    static inline std::size_t m_lasting{0};                   //!< cuts
    static inline bool m_hasDelayStep{false};
};

} // namespace iotledger
} // namespace ns3

#endif // NETWORK_CUTS_H
