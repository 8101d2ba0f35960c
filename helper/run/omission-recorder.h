/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OMISSION_RECORDER_H
#define OMISSION_RECORDER_H

#include "ns3/nstime.h"
#include "ns3/omission-list.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <queue>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Radio;
struct NodeDescription;
struct SharedNetwork;

/**
 * @brief Warns of the omissions that a run's traffic shows to matter, whatever sent it. Internal.
 *
 * It gives LinkOmissions what no scenario tells, such as the load of device programs, and collects
 * the omissions that parts find. It only observes.
 */
class OmissionRecorder
{
  public:
    explicit OmissionRecorder(const SharedNetwork& network); //!< @param network must outlive this

    void WatchRadios(); //!< the nodes are connected
    void BeginLoad();   //!< the first call discards the traffic of the set-up

    void Add(const std::string& key, const std::string& text); //!< see OmissionList

    /// @return the warnings. They have no location, since a run reads a copy of the scenario.
    std::vector<Diagnostic> Finish();

  private:
    /// Works out how long radios would wait if they shared one channel, first come first served
    /// (Lindley's recursion). Times are in steps of Time.
    class SharedChannel
    {
      public:
        struct Transmission
        {
            int64_t begin; //!< may be in the future
            int64_t duration;
            int64_t delay; //!< of the node's link
            bool hasData;  //!< otherwise it occupies the channel, but its own wait does not count

            bool operator>(const Transmission& other) const;
        };

        void Add(uint32_t node, const Transmission& transmission);

        /// @return whether over a third of the air time would wait for longer than it takes on its
        /// own link. With random arrivals, that is so from a utilization of two thirds (M/D/1).
        bool IsCrowded();

      private:
        void ServeUntil(int64_t time);

        std::priority_queue<Transmission, std::vector<Transmission>, std::greater<>> m_future;
        int64_t m_freeAt{0};
        double m_airTime{0}; //!< of data
        double m_delayed{0}; //!< the air time that has waited for so long
        std::optional<uint32_t> m_firstNode;
        bool m_hasSeveralNodes{false};
    };

    /// @param pingBytes [B] up to which a packet has no data
    void WatchChannel(Radio& radio,
                      uint32_t node,
                      const NodeDescription& nodes,
                      uint32_t pingBytes);
    void WatchPaging(Radio& radio, const NodeDescription& nodes);

    const SharedNetwork& m_network;
    OmissionList m_omissions;
    std::optional<Time> m_loadBegan;

    /// By site and link profile, with the first group of nodes that uses the channel.
    std::map<std::pair<std::string, std::string>, std::pair<const NodeDescription*, SharedChannel>>
        m_channels;

    const NodeDescription* m_paged{nullptr}; //!< the first nodes that a message has woken
};

} // namespace iotledger
} // namespace ns3

#endif // OMISSION_RECORDER_H
