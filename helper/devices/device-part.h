/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DEVICE_PART_H
#define DEVICE_PART_H

#include "ns3/device-recorder.h"
#include "ns3/devices-section.h"
#include "ns3/mqtt-network.h"
#include "ns3/program-costs.h"
#include "ns3/program-loop.h"
#include "ns3/simulation-part.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MqttPart;
class SecuredEndpoints;
struct SharedNetwork;

/**
 * @ingroup iot-ledger
 * @brief Devices that run programs of the user's, as `devices:` describes them.
 *
 * The part ends when all programs have finished, or when `devices.duration` has passed. It writes
 * the tables of DeviceRecorder, and computations.csv.
 */
class DevicePart : public SimulationPart
{
  public:
    struct Device
    {
        MqttNetwork::Environment environment;
        const DeviceGroup* group;
        uint32_t number;        //!< within the group, from 1
        Ptr<DeviceNode> node{}; //!< null before Install
        Time delay{};           //!< of its start
        Ptr<ProgramLoop> loop{};
    };

    /// @param network must outlive this @param mqtt has the broker
    /// @param keys by which devices verify keys; null: the scenario has no key verification
    DevicePart(SharedNetwork& network, const MqttPart& mqtt, SecuredEndpoints* keys);

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Start(std::function<void()> ended) override;
    std::string GetAwaited() const override;
    void Visit(const Visitor& visitor) const override;
    void Halt() override;
    void Describe(RunStatistics& statistics) const override;
    void Write(const std::string& folder) const override;
    void Dispose() override;

    // For a part that gives the devices access to something more.

    const std::vector<Device>& GetDevices() const;

    /// Has the programs wait for Begin. @param ended is called when they have ended
    void Hold(std::function<void()> ended);
    void Begin();

  private:
    void StartPrograms();
    int64_t InstallDevice(Device& device, int64_t stream);
    void InstallCosts(const Device& device, const Ptr<UniformRandomVariable>& random);
    void End();

    SharedNetwork& m_network;
    const MqttPart& m_mqttPart;
    std::shared_ptr<MqttNetwork> m_mqtt;
    SecuredEndpoints* m_keys;
    std::vector<Device> m_devices;
    DeviceRecorder m_recorder;
    std::map<std::pair<std::string, std::string>, ProgramCosts> m_costs; //!< by group and host
    std::size_t m_idle{0}; //!< devices that have nothing left to do
    bool m_isOver{false};
    std::function<void()> m_ended;
    std::function<void()> m_holderEnded; //!< null: nobody holds the programs
};

} // namespace iotledger
} // namespace ns3

#endif // DEVICE_PART_H
