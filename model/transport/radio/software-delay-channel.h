/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SOFTWARE_DELAY_CHANNEL_H
#define SOFTWARE_DELAY_CHANNEL_H

#include "ns3/executor.h"
#include "ns3/nstime.h"
#include "ns3/point-to-point-channel.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A link whose delay a program makes, on a machine that may have other work.
 *
 * Testbeds on one machine hold frames back in user space where the kernel cannot. The program works
 * on each packet, and then the packet takes the channel's Delay. So packets cost the machine
 * core-time, and arrive later when its cores are busy. They keep their order if the program runs
 * one task at a time, as a Process with one thread does.
 */
class SoftwareDelayChannel : public PointToPointChannel
{
  public:
    static TypeId GetTypeId();

    /// @param program which delays the packets of both directions
    /// @param cost of each packet, on a core of speed 1
    void SetProgram(Ptr<Executor> program, Time cost);

    /// Sends a packet, as a device asks for. @return true: it is under way
    bool TransmitStart(Ptr<const Packet> packet,
                       Ptr<PointToPointNetDevice> source,
                       Time duration) override;

  protected:
    void DoDispose() override;

  private:
    Ptr<Executor> m_program;
    Time m_cost;
};

} // namespace iotledger
} // namespace ns3

#endif /* SOFTWARE_DELAY_CHANNEL_H */
