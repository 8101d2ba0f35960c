/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FLOW_NETWORK_H
#define FLOW_NETWORK_H

#include "ns3/data-rate.h"
#include "ns3/executor.h"
#include "ns3/ipv4-address.h"
#include "ns3/link-degradation.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/radio.h"
#include "ns3/random-variable-stream.h"
#include "ns3/resource-load.h"
#include "ns3/seldom.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Links and switches that work out when trains of packets arrive, without simulating
 * packets.
 *
 * Each direction of a link is a queue that serves one train after the other, in the order in which
 * they arrive. A train is passed on while it still comes in, as packets are: through an idle
 * network it takes the times of its packets on the slowest link, of one packet on each other link,
 * and the delays. What a switch port's queue has no room for is lost.
 *
 * A train is followed through the whole network when it is sent. One that is sent later but arrives
 * earlier finds the gaps that are left; it does not push back what is known to come.
 */
class FlowNetwork : public Object
{
  public:
    /// A link's properties; they hold for both directions, unless it has a downRate.
    struct LinkSpec
    {
        DataRate rate;
        Time delay;              //!< one way
        double loss;             //!< share of packets lost, in each direction
        Ptr<Executor> program{}; //!< which makes the delay; null: nobody works for it
        Time programCost{};      //!< for each packet, on a core of speed 1

        std::optional<DataRate> downRate{}; //!< of an end node's link, towards the node
        Ptr<Radio> radio{};                 //!< of an end node's link; null: it is a wire
    };

    /// Packets that leave a node one after the other. Sizes are those on the link [B].
    struct Train
    {
        uint32_t packets;
        uint32_t largest; //!< of the first packet
        uint32_t last;    //!< of the last packet
        uint64_t total;
        bool isDatagram{false}; //!< its packets are IP fragments, which no window spaces out
    };

    /// The links from one node to another, at most: up, two between switches, down.
    struct Route
    {
        uint32_t from;
        uint32_t to;
        std::array<uint32_t, 4> links; //!< 0: no more
    };

    /// What becomes of a train.
    struct Passage
    {
        Time first;       //!< arrival of the first packet, if it is not lost
        Time last;        //!< likewise, of the last
        Time left;        //!< when the last packet has left the sender
        uint32_t lost{0}; //!< packets
        uint32_t tail{0}; //!< how many of them are the train's last ones
    };

    /// Bytes that a node's link has carried, link headers included.
    struct Traffic
    {
        int64_t sent{0};
        int64_t received{0};
    };

    /// Is told of packets that leave a node, whether or not they arrive.
    /// @param bytes on the link. Both counts are negative for packets that were not sent after all
    using SentCallback =
        std::function<void(uint32_t from, uint32_t to, int64_t packets, int64_t bytes)>;

    static TypeId GetTypeId();

    /// @return the address of a node: 10.0.0.1 and its number.
    static Ipv4Address GetAddress(uint32_t node);
    static uint32_t FindNode(const Ipv4Address& address); //!< @return the number of a node

    FlowNetwork();

    uint32_t AddSwitch(); //!< @return its number

    /// Links two switches. @param queue packets that wait at a port at most
    void Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue);

    /// Has @p from send to @p to what is not at a switch next to it.
    void SetUplink(uint32_t from, uint32_t to);

    /// Links a node to a switch. @param queue packets that wait at the switch's port at most
    void Attach(uint32_t node, uint32_t at, const LinkSpec& link, uint32_t queue);

    /// Gives a node a second link, which it uses for the other nodes that have one to the same
    /// switch: the loopback interface of their machine. The nodes' traffic does not count it.
    void AttachLoopback(uint32_t node, uint32_t at, const LinkSpec& link);

    bool HasNode(uint32_t node) const;

    /// @return whether two nodes are the same, or talk over a loopback interface.
    bool IsLocal(uint32_t from, uint32_t to) const
    {
        return from == to || (std::max(from, to) < m_loopbacks.size() && m_loopbacks[from].up != 0 &&
                              m_loopbacks[to].up != 0 && m_loopbacks[from].at == m_loopbacks[to].at);
    }

    /// Takes the link of @p node down or up again. A link that is down loses every train that is
    /// sent from then on, in both directions; what is already under way arrives.
    void SetLinkUp(uint32_t node, bool isUp);

    /// Replaces a link's degradations, for what is sent from now on. No train overtakes one that
    /// was sent before. @param link the n-th that Join or Attach has made, from 0
    void Degrade(std::size_t link, const DegradationTimeline& timeline);

    /// @return whether a link is degraded, or has been: latencies are then no constants.
    bool HasChanged() const
    {
        return !m_changes.empty();
    }

    /// @return whether the links of both nodes are up, and the radio of @p to, if it has one, can
    /// be reached. A node always reaches itself.
    bool Carries(uint32_t from, uint32_t to) const
    {
        return from == to || (m_nodes[from].isUp && m_nodes[to].isUp &&
                              (m_radios.size() == 1 || IsReachable(to) || IsLocal(from, to)));
    }

    /// Marks a node that another partition simulates. What is sent to it arrives earlier by
    /// @p lead, what it sends arrives later by as much, and so a round trip stays what it was.
    /// @param lead the same for all nodes; at most the delay of the ways that are used
    void SetElsewhere(uint32_t node, Time lead);

    Time GetLead(uint32_t node) const; //!< @return zero for a node that is simulated here

    /// Has the link to a node carry what has come from another partition, whose own trains have
    /// waited for each other already. @param alone when the link would be free with those alone; it
    /// moves on
    /// @return how long the other trains on the link hold this one up
    Time Occupy(uint32_t node, uint64_t bytes, Time& alone);

    /// Sends a train now. The nodes' traffic counts it.
    Passage Send(uint32_t from, uint32_t to, const Train& train);
    Passage Send(const Route& route, const Train& train);

    Route FindRoute(uint32_t from, uint32_t to) const; //!< for who sends many trains
    void PrefetchLinks(const Route& route) const;      //!< into the processor's cache

    /// @return the time that a single packet takes through the idle network. @param size [B]
    Time GetLatency(uint32_t from, uint32_t to, uint32_t size);
    Time GetLatency(uint32_t from, uint32_t to, uint32_t size, Time at); //!< if it is sent then

    /// @return the share of packets that the links between two nodes lose, one way.
    double GetLoss(uint32_t from, uint32_t to);
    double GetLoss(const Route& route, Time at) const; //!< as far as it is known now

    /// Counts packets that take no time worth following: acknowledgements. @param bytes may be
    /// negative, if some that were counted were not sent after all @param wait before they are
    /// sent, for which a radio stays on
    void Count(uint32_t from, uint32_t to, int64_t bytes, Time wait = Time());

    /// Does what Count does, and also reports to the SentCallback. @param size of each packet [B]
    void CountPackets(uint32_t from,
                      uint32_t to,
                      int64_t packets,
                      uint32_t size,
                      Time wait = Time());

    void SetSentCallback(SentCallback callback); //!< replaces the previous one; may be null

    const Traffic& GetTraffic(uint32_t node) const;
    void AddTraffic(uint32_t node, const Traffic& traffic); //!< that another partition has counted

    /// @param direction 2n for the n-th link that Join or Attach has made, from 0; 2n + 1 for its
    /// way back
    ResourceLoad GetLoad(std::size_t direction) const;

    QueueTotals GetTotals(std::size_t direction) const; //!< @return of its trains; see GetLoad

    bool Draw(double probability); //!< @return true with this probability

    int64_t AssignStreams(int64_t stream); //!< @return how many were taken

  private:
    /// When a direction of a link is busy. Times are in steps of Time here, and in Link.
    struct Busy
    {
        int64_t begin;
        int64_t end;
    };

    /// One direction of a link.
    struct alignas(64) Link
    {
        double stepsPerByte;
        int64_t delay;
        double loss;
        uint32_t queue;      //!< [packets]
        uint32_t radio{0};   //!< its place in m_radios; 0: it is a wire
        int64_t reserved{0}; //!< for all trains so far
        Busy last{0, 0};
        Seldom<std::vector<Busy>> before{}; //!< in order; the first ones may be over

        int64_t GetTime(uint64_t bytes) const;

        /// @return when a train that arrives at @p earliest is served
        int64_t FindStart(int64_t earliest, int64_t duration) const;
        int64_t FindGap(int64_t earliest, int64_t duration) const; //!< if the last one is later
        void Reserve(const Busy& time, int64_t now);
        void ReserveBeside(const Busy& time, int64_t now); //!< the last one, which is not over
    };

    struct Node
    {
        uint32_t home{0}; //!< its switch
        uint32_t up{0};   //!< its link to the switch; 0: it has none
        uint32_t down{0}; //!< and from there
        bool isUp{true};
        bool isElsewhere{false};
        Traffic traffic;
    };

    struct Loopback
    {
        uint32_t at{0}; //!< the switch that stands for the machine
        uint32_t up{0}; //!< the link to it, which the one back follows; 0: the node has none
    };

    /// What Degrade has done to a direction of a link.
    struct Change
    {
        DataRate rate; //!< without a degradation, which leaves the Link as it is
        DegradationTimeline timeline{};
        int64_t delay{0};   //!< added
        int64_t cleared{0}; //!< when all that was sent before the change has left the link

        int64_t GetEnd(int64_t begin, double bytes) const;
        double CountBytes(int64_t begin, int64_t end) const;
    };

    /// What a port has sent since it was last idle, except for a single packet that began that.
    struct Crowd
    {
        int64_t end{0};
        uint64_t packets{0};
        uint64_t bytes{0};
    };

    static constexpr uint32_t UNLIMITED = UINT32_MAX;

    /// Follows a train through its links.
    /// @tparam IS_PLAIN it is one packet, and there is no radio, degradation or CauseObserver
    template <bool IS_PLAIN>
    Passage Follow(const Route& route, const Train& train);

    /// Adds a train to the queue of a port, unless that is full. @return whether it had room
    /// @param ready when it arrives @param served when the link is to send it
    bool Enqueue(uint32_t link, const Train& train, int64_t ready, const Busy& served);

    /// @return how many fragments of a datagram find no room in the queue of a port
    /// @param arrived when its last fragment does @param served when the link is to send it
    uint32_t CountOverflow(uint32_t link,
                           const Train& train,
                           int64_t arrived,
                           const Busy& served) const;

    Passage SendInVain(const Route& route, const Train& train); //!< as its way is down or cut
    void AcknowledgeAtRadios(uint32_t from, uint32_t to, const Time& wait); //!< see Count

    /// @return the change of @p link if it limits the rate at the time @p at; else null.
    const Change* FindLimit(uint32_t link, int64_t at) const;

    /// @return how long @p link takes to send @p bytes, if it starts at @p at.
    int64_t GetSendingTime(uint32_t link, int64_t at, uint64_t bytes) const;

    double GetLinkLoss(uint32_t link, int64_t at) const; //!< @return the share of packets

    /// @return by how much a degradation delays a packet that would leave @p link at @p arrival.
    int64_t GetAddedDelay(uint32_t link, int64_t arrival) const;

    uint32_t AddLink(const LinkSpec& link, uint32_t queue);
    bool IsReachable(uint32_t node) const;                //!< as far as its radio is concerned
    Radio* FindRadio(uint32_t node) const;                //!< @return null: its link is a wire
    uint32_t FindTrunk(uint32_t from, uint32_t to) const; //!< @return 0: there is none

    std::vector<Link> m_links;
    std::vector<Node> m_nodes;       //!< by the number of the ns-3 node
    std::vector<Loopback> m_loopbacks; //!< likewise, up to the last node that has one
    std::vector<uint32_t> m_uplinks; //!< switch to which a switch sends the rest; itself: none
    std::unordered_map<uint64_t, uint32_t> m_trunks; //!< links by the switches that they join
    Time m_lead;
    Ptr<UniformRandomVariable> m_random;
    std::vector<Ptr<Radio>> m_radios{nullptr};
    std::unordered_map<uint32_t, Change> m_changes; //!< by place in m_links

    std::vector<QueueTotals> m_totals{QueueTotals()}; //!< likewise; a Link fills its cache line
    std::vector<Crowd> m_crowds{Crowd()};             //!< likewise
    SentCallback m_sent;
};

} // namespace iotledger
} // namespace ns3

#endif /* FLOW_NETWORK_H */
