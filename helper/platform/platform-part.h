/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_PART_H
#define PLATFORM_PART_H

#include "ns3/arrival-schedule.h"
#include "ns3/ledger-nodes.h"
#include "ns3/mqtt-network.h"
#include "ns3/platform-clients.h"
#include "ns3/platform-data.h"
#include "ns3/platform-enrollment.h"
#include "ns3/platform-gateways.h"
#include "ns3/progress-watchdog.h"
#include "ns3/request-recorder.h"
#include "ns3/service-application.h"
#include "ns3/service-handler.h"
#include "ns3/service-provider.h"
#include "ns3/shared-network.h"
#include "ns3/simulation-part.h"
#include "ns3/storage-part.h"
#include "ns3/timed-action.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The IoT service platform as `platform:` describes it: devices that offer services on the
 * ledger, and applications that ask for them, themselves or by way of gateways.
 *
 * The devices register when the chaincode can be called. Then the applications ask, for
 * `platform.duration`; the part ends when all that they asked for is done or given up. The ledger
 * waits for that as for its workload. The part writes requests.csv; its transactions are in
 * transactions.csv, as those of the round `platform`. Without providers, it only forwards readings
 * (TopicForwarding), and has no duration of its own.
 */
class PlatformPart : public SimulationPart
{
  public:
    /// What the platform's nodes use, of parts that are installed before this. All of it may be
    /// missing.
    struct Neighbours
    {
        std::shared_ptr<MqttNetwork> mqtt{}; //!< has the broker that gateways speak by
        SecuredEndpoints* members{nullptr};  //!< by which they may speak MTP or SSCP
        PlatformData::Stores stores{};       //!< for the data of requests
        std::map<std::string, StorageService*> services{}; //!< by the name of their section
        TopicForwarding::Path path{};                      //!< of readings through the gateways
    };

    /// @param network must outlive this @param ledger installed before this
    PlatformPart(SharedNetwork& network, LedgerPart& ledger, Neighbours neighbours);

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Start(std::function<void()> ended) override;
    std::string GetAwaited() const override;
    void Halt() override;
    void Finish() override;
    void Write(const std::string& folder) const override;
    void Dispose() override;

    // For parts whose nodes ask for services, too.

    void SetAskingCallback(
        std::function<void()> asking); //!< called when the applications begin to ask

    /// Starts an application on a client of the ledger, from then on; it can be called a moment
    /// later. Its requests are in requests.csv. @return null if it reaches no device with the
    /// service
    Ptr<ServiceApplication> StartApplication(const PlatformClients::ServiceDemand& demand);

  private:
    enum class Phase
    {
        ENROLLING,
        REGISTERING,
        ASKING,
        ANSWERING, //!< what was asked for
        OVER,
        ABANDONED, //!< as nodes could not enrol
    };

    /// A device that offers services.
    struct Device
    {
        PlatformMember member;
        const ProviderGroup* group;
        Ptr<ServiceProvider> program;
        std::vector<Ptr<PlatformSdk>> sdks{}; //!< one for each identity and channel
        Ptr<TimedAction> action{CreateObject<TimedAction>()};
        bool isRegistered{false}; //!< it has been, once
    };

    /// An application, and when it asks.
    struct ApplicationClient
    {
        PlatformMember member;
        const ApplicationGroup* group;
        Ptr<ArrivalSchedule> schedule;
        Ptr<ServiceApplication> program{};
    };

    StorageService* FindStorage(const std::string& name) const; //!< @return null if it is none
    PlatformMember AddMember(const std::string& name);
    int64_t InstallDevice(Device& device, int64_t stream);
    int64_t InstallApplication(std::size_t number, int64_t stream); //!< @param number from 0
    ServiceProvider::Handler AskOnward(const Device& device,
                                       ServiceProvider::Handler handler,
                                       int64_t stream);
    void RecordCalls(const std::string& node, ServiceApplication& program);
    void WatchMember(const PlatformMember& member, const std::string& role);
    void WatchNode(const std::string& name, const std::string& role);

    void Enroll();
    void Begin();
    void HandleRegistered(Device& device);
    void HandleStalled();
    void StartAsking();
    void Plan(std::size_t application);
    void Ask(std::size_t application);
    void HandleAnswered();
    uint64_t CountPending() const;
    void EndIfAnswered();
    std::string GetAwaitedWork() const; //!< @return in words; empty: it is over

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    std::map<std::string, StorageService*> m_storages; //!< by name
    std::vector<Device> m_devices;
    std::vector<ApplicationClient> m_applications;
    std::unique_ptr<PlatformEnrollment> m_enrollment; //!< null: identities are there from the start
    ProgressWatchdog m_watchdog;
    Ptr<UniformRandomVariable> m_startDraw;
    RequestRecorder m_recorder;
    PlatformClients m_clients;
    TopicForwarding m_forwarding;
    PlatformGateways m_gateways;
    PlatformData m_data;
    Phase m_phase{Phase::ENROLLING};
    bool m_isCutShort{false};      //!< the run has ended before the part
    std::size_t m_unregistered{0}; //!< devices
    uint64_t m_unanswered{0};      //!< asked for without a gateway, and not ended
    Time m_start;                  //!< when applications begin to ask
    std::function<void()> m_ended;
    std::function<void()> m_asking{[] {}};
    std::vector<std::shared_ptr<ServiceHandler>> m_handlers; //!< of the user's
};

} // namespace iotledger
} // namespace ns3

#endif /* PLATFORM_PART_H */
