/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WAIT_RECORDER_H
#define WAIT_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/resource-load.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Sums the QueueTotals of a run over each period, for waits.csv.
 *
 * Each queue is declared with the scenario key that relieves it. Queues of one kind, role and key
 * are a group, which has a row for each period in which it held or dropped work. LoadRecorder says
 * when a period ends, and declares the cores, disks and links.
 */
class WaitRecorder
{
  public:
    // Keys that depend on the node. In the first two, * stands for the name of its host.
    static constexpr const char* SPEED = "hosts.*.speed";
    static constexpr const char* DISK = "hosts.*.disk";
    static constexpr const char* UP_RATE = "network.links[].rate";
    static constexpr const char* DOWN_RATE = "network.links[].downRate";

    /// @return what @p key is for a node or a shared machine.
    using KeyResolver = std::function<std::string(const std::string& key, const std::string& node)>;
    using Reader = std::function<QueueTotals(std::size_t number)>;

    /// A queue of a group.
    struct Member
    {
        const std::string* name; //!< of its node; it must outlive the recording
        std::size_t number;      //!< what the group's Reader gets
        double spent{0};         //!< [steps of Time] waited and served before this period
        uint64_t drops{0};       //!< before this period
    };

    explicit WaitRecorder(uint64_t run);

    void SetKeyResolver(KeyResolver resolve); //!< without one, keys are written as declared

    /// @param collect is called before each period ends; it may watch further queues
    void SetCollector(std::function<void()> collect);

    /// Watches a queue. @param kind as waits.csv names it @param key empty: none relieves it
    void Watch(const std::string& kind,
               const std::string& node,
               const std::string& role,
               const std::string& key,
               std::function<QueueTotals()> getTotals);

    /// Watches a whole group, with little memory for each member.
    void WatchGroup(const std::string& kind,
                    const std::string& role,
                    const std::string& key,
                    std::vector<Member> members,
                    Reader read);

    void EndPeriod(); //!< adds its rows, unless it has only just begun
    const CsvTable& GetTable() const;

  private:
    struct Group
    {
        Reader read;
        std::vector<Member> members;
        QueueTotals before{}; //!< this period
    };

    uint64_t m_run;
    CsvTable m_table;
    Time m_since; //!< when the period began
    KeyResolver m_resolve;
    std::function<void()> m_collect; //!< may be null
    /// By kind, role and key.
    std::map<std::tuple<std::string, std::string, std::string>, Group> m_groups;
    std::deque<std::pair<std::string, std::function<QueueTotals()>>> m_watched; //!< by Watch
};

} // namespace iotledger
} // namespace ns3

#endif // WAIT_RECORDER_H
