/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SOCKET_WAITS_H
#define SOCKET_WAITS_H

#include "ns3/ipv4-address.h"
#include "ns3/resource-load.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

class SocketBacklog;

/// Why the data of a connection waits. Internal.
enum class SocketObstacle : uint8_t
{
    CONGESTION_WINDOW,
    SEND_BUFFER,    //!< it is full of data that is not acknowledged
    RECEIVE_BUFFER, //!< of the peer
    NAGLE,
    TIMEOUT, //!< TCP sends nothing new until a retransmission gets through
    LOSS,    //!< the data was sent, and has to be sent again
};

/**
 * @brief Totals how long messages wait in the sockets of a run, at both fidelities. Internal.
 *
 * A message waits from when its program writes it until TCP has sent its last byte. A connection
 * has a SocketBacklog only while messages wait, so the others cost nothing. The class only
 * observes.
 */
class SocketWaits
{
  public:
    /// The connections from a node to a peer, while one obstacle holds their data back.
    struct Holdup
    {
        uint32_t node;
        Ipv4Address peer;
        SocketObstacle obstacle;

        bool operator<(const Holdup& other) const
        {
            if (node != other.node)
            {
                return node < other.node;
            }
            return std::tie(peer, obstacle) < std::tie(other.peer, other.obstacle);
        }
    };

    /// @param listener gets a node when it first has a SocketBacklog; null: the run is over
    void SetListener(std::function<void(uint32_t node)> listener);

    /// Counts data that is sent again. @param wait [steps of Time] since it was last sent
    void AddRetransmission(uint32_t node, Ipv4Address peer, int64_t wait);

    Time GetWait(uint32_t node) const; //!< @return the age of its oldest message that waits

    /// @return the waits since the last call, including those of messages that still wait.
    std::map<Holdup, QueueTotals> TakeTotals();

  private:
    friend class SocketBacklog;

    std::map<Holdup, QueueTotals> m_totals;
    std::multimap<uint32_t, SocketBacklog*> m_backlogs; //!< by node
    std::vector<bool> m_hasWaited;                      //!< by node
    std::function<void(uint32_t node)> m_listener;
};

/// The messages that wait in one connection. There is at least one. Internal.
class SocketBacklog
{
  public:
    SocketBacklog(std::shared_ptr<SocketWaits> owner, const SocketWaits::Holdup& holdup);
    ~SocketBacklog();
    SocketBacklog(const SocketBacklog&) = delete;
    SocketBacklog& operator=(const SocketBacklog&) = delete;

    void Add(uint64_t size); //!< a message that is written now @param size [B]

    /// Ends the waits of the messages that TCP has sent.
    /// @param unsent [B] at the end of the stream @return whether some still wait
    bool Shorten(uint64_t unsent);

    void SetObstacle(SocketObstacle obstacle); //!< from now on

  private:
    friend class SocketWaits;

    struct Message
    {
        int64_t written; //!< [steps of Time]
        uint64_t size;   //!< [B]
    };

    void Count();  //!< adds the waits until now to m_totals
    void Report(); //!< does so, and hands m_totals to the owner

    std::shared_ptr<SocketWaits> m_owner;
    std::multimap<uint32_t, SocketBacklog*>::iterator m_place; //!< in the owner's m_backlogs
    SocketWaits::Holdup m_holdup;
    std::deque<Message> m_messages;
    uint64_t m_bytes{0};  //!< [B] of all these
    int64_t m_counted{0}; //!< [steps of Time] until when m_totals has their waits
    QueueTotals m_totals; //!< that the owner does not have yet
};

} // namespace iotledger
} // namespace ns3

#endif // SOCKET_WAITS_H
