/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DEVICE_PROGRAM_H
#define DEVICE_PROGRAM_H

#include <string>

namespace ns3
{
namespace iotledger
{

struct MqttPublish;
class SharedBytes;

/**
 * @ingroup iot-ledger
 * @brief What a device does, as a user writes it. It acts through its DeviceNode.
 *
 *     struct Meter : DeviceProgram
 *     {
 *         DeviceNode& node;
 *         explicit Meter(DeviceNode& own) : node(own) {}
 *         void Start() override { node.After(Seconds(10), [this] { Report(); }); }
 *         void Report() { node.Publish({"meter", SharedBytes("42"), 1}, [this](auto) { Start(); });
 * }
 *     };
 *
 * The object lasts through crashes of its node: what Start does not reset counts as stored on disk.
 * The methods that handle something are called only between Start and Stop.
 */
class DeviceProgram
{
  public:
    virtual ~DeviceProgram() = default;

    /// Begins the program: when the device has connected or failed to, and so again after each
    /// restart.
    virtual void Start() = 0;

    /// Ends it. No callback that it has given its node is called any more.
    /// @param hasCrashed false: its time is over
    virtual void Stop([[maybe_unused]] bool hasCrashed)
    {
    }

    /// Takes a message on a topic that the program has subscribed to.
    virtual void HandleMessage(const MqttPublish& /* message */)
    {
    }

    /// Takes data that another node has encrypted for this one. The first argument is that node's
    /// name.
    virtual void HandleData(const std::string& /* sender */, const SharedBytes& /* data */)
    {
    }

    /// The device has connected to its broker, and has asked for its subscriptions again.
    virtual void HandleConnected()
    {
    }

    /// The connection to the broker is lost. The argument says why, in words.
    virtual void HandleLost(const std::string& /* why */)
    {
    }

    /// @return whether its first Start comes before the device connects, so that it can set the
    /// will of the first CONNECT.
    virtual bool StartsBeforeConnecting() const
    {
        return false;
    }
};

} // namespace iotledger
} // namespace ns3

#endif // DEVICE_PROGRAM_H
