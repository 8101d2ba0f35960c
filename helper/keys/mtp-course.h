/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MTP_COURSE_H
#define MTP_COURSE_H

#include "ns3/key-experiment.h"
#include "ns3/mtp-device.h"
#include "ns3/random-variable-stream.h"

#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The rounds of MTP: in each, one device sends to another.
 *
 * A round ends when every other device has tried to decrypt the data, or when nothing is sent.
 */
class MtpCourse : public ExperimentCourse
{
  public:
    using Pair = std::pair<uint32_t, uint32_t>; //!< sender and recipient, device numbers

    /// @param devices device1 first @param pairs of the rounds, in turn; if none, they are drawn
    /// @param recipients to draw from; if none, the devices themselves
    explicit MtpCourse(std::vector<Ptr<MtpDevice>> devices,
                       std::vector<Pair> pairs = {},
                       std::vector<uint32_t> recipients = {});

    int64_t AssignStreams(int64_t stream) override;
    void Prepare(DoneCallback done) override;
    void StartRound(uint32_t round, const SharedBytes& payload, DoneCallback done) override;
    void Offer(uint32_t sender, const SharedBytes& payload) override;
    void HandleEnded(const KeyOperation& operation) override;
    bool HandleTried(uint32_t device, uint32_t sender, uint32_t operation) override;
    void HandleStalled() override;

  private:
    void End();
    Pair DrawPair();
    uint32_t DrawRecipient(uint32_t sender); //!< among those of its pairs, if there are pairs

    std::vector<Ptr<MtpDevice>> m_devices;
    std::vector<Pair> m_pairs;
    std::vector<uint32_t> m_recipients;
    Ptr<UniformRandomVariable> m_draw;
    // Of the round under way:
    DoneCallback m_done;
    uint32_t m_sender{0};         //!< device number
    uint32_t m_operation{0};      //!< the sender's number for its send
    std::vector<bool> m_hasTried; //!< to decrypt the data, by device number
    std::size_t m_tried{0};       //!< how many have
};

} // namespace iotledger
} // namespace ns3

#endif /* MTP_COURSE_H */
