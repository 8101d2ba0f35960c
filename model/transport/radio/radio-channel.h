/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RADIO_CHANNEL_H
#define RADIO_CHANNEL_H

#include "ns3/point-to-point-channel.h"
#include "ns3/radio.h"

#include <array>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A link of packets whose Radio says when each packet leaves and arrives.
 *
 * The device that is attached first is the node's. The attribute Delay stays zero.
 */
class RadioChannel : public PointToPointChannel
{
  public:
    static TypeId GetTypeId();

    void SetRadio(Ptr<Radio> radio, Time delay); //!< @param delay one way, in the mean

    bool TransmitStart(Ptr<const Packet> packet,
                       Ptr<PointToPointNetDevice> source,
                       Time duration) override;

  private:
    Ptr<Radio> m_radio;
    Time m_meanDelay;
    std::array<Time, 2> m_busyUntil; //!< by Radio::Direction
};

} // namespace iotledger
} // namespace ns3

#endif /* RADIO_CHANNEL_H */
