/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SSCP_COURSE_H
#define SSCP_COURSE_H

#include "ns3/event-log.h"
#include "ns3/key-experiment.h"
#include "ns3/key-verification-section.h"
#include "ns3/random-variable-stream.h"
#include "ns3/sscp-device.h"

#include <deque>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The rounds of SSCP, in each of which a device sends to a topic, and what comes before.
 *
 * First the devices register the topics, in turn, and then subscribe to them, one after another so
 * that each operation is timed by itself. A round ends when every subscriber has tried to decrypt
 * the data, or when nothing is sent.
 */
class SscpCourse : public ExperimentCourse
{
  public:
    /**
     * @param devices device1 first
     * @param topics with their subscribers, or how many to draw
     * @param pairs of the rounds, in turn; if none, they are drawn
     * @param events gets subscriptions that were not possible, and tampered keys
     */
    SscpCourse(std::vector<Ptr<SscpDevice>> devices,
               TopicSettings topics,
               std::vector<TopicPair> pairs,
               EventLog& events);

    /// Has a device that sends nothing in the rounds register a topic and subscribe to it.
    void AddTopic(const std::string& topic, Ptr<SscpDevice> subscriber);

    /// Has it subscribe to one that the others register.
    void AddSubscriber(const std::string& topic, Ptr<SscpDevice> subscriber);

    /// Replaces, at @p at, the copy that @p device has of the public key of topic @p topic.
    void ScheduleTamper(Time at, uint32_t device, const std::string& topic);

    int64_t AssignStreams(int64_t stream) override;
    void Prepare(DoneCallback done) override;
    void StartRound(uint32_t round, const SharedBytes& payload, DoneCallback done) override;
    void Offer(uint32_t sender, const SharedBytes& payload) override;
    void HandleEnded(const KeyOperation& operation) override;
    bool HandleTried(uint32_t device, uint32_t sender, uint32_t operation) override;
    void HandleStalled() override;

  private:
    /// A device registers a topic, or subscribes to one.
    struct Step
    {
        bool subscribes;
        Ptr<SscpDevice> device;
        std::string topic;
    };

    std::vector<TopicSpec> DrawTopics();
    void Advance(); //!< takes the next steps, up to one that takes time
    void End();
    TopicPair DrawPair();
    std::string DrawTopic(uint32_t sender); //!< among those of its pairs, if there are pairs

    std::vector<Ptr<SscpDevice>> m_devices;
    TopicSettings m_topics;
    std::vector<Step> m_others; //!< of devices that send nothing in the rounds
    std::vector<TopicPair> m_pairs;
    EventLog& m_events;
    Ptr<UniformRandomVariable> m_pairDraw;
    Ptr<UniformRandomVariable> m_subscriberDraw;
    std::deque<Step> m_steps; //!< before the rounds, to be taken
    DoneCallback m_done;      //!< of the preparation, or the round under way
    uint32_t m_sender{0};     //!< of the round under way: device number
    uint32_t m_operation{0};  //!< the sender's number for its send
};

} // namespace iotledger
} // namespace ns3

#endif /* SSCP_COURSE_H */
