/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-verification-helper.h"

#include "ns3/abort.h"
#include "ns3/broadcast-verification.h"
#include "ns3/host-profile.h"
#include "ns3/installation.h"
#include "ns3/key-experiment.h"
#include "ns3/key-results.h"
#include "ns3/key-wiring.h"
#include "ns3/mqtt-wiring.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/tcp-transport.h"

#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Holds the attribute Protocol.
struct KeyVerificationOptions : Object
{
    static TypeId GetTypeId();

    std::string protocol;
};

TypeId
KeyVerificationOptions::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::KeyVerificationOptions")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<KeyVerificationOptions>()
            .AddAttribute("Protocol",
                          "mtp: devices send to each other. sscp: they send to topics.",
                          StringValue("mtp"),
                          MakeStringAccessor(&KeyVerificationOptions::protocol),
                          MakeStringChecker());
    return tid;
}

/// Ends the program if a device starts before its registry: it would register in vain, and only
/// once.
void
CheckStartTimes(Ptr<KeyRegistry> registry, const ApplicationContainer& devices)
{
    const Time start = ReadAttribute<TimeValue>(*registry, "StartTime");
    for (auto device = devices.Begin(); device != devices.End(); ++device)
    {
        NS_ABORT_MSG_IF(ReadAttribute<TimeValue>(**device, "StartTime") < start,
                        "KeyVerificationHelper: start the registry no later than its devices");
    }
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(KeyVerificationOptions);

/// What a registry and its devices share.
struct KeyVerificationHelper::Group
{
    bool usesSscp{false};
    std::shared_ptr<KeyPool> pool{std::make_shared<KeyPool>()};
    std::shared_ptr<uint32_t> devices{std::make_shared<uint32_t>(0)};
    SharedBytes brokerKey;        //!< public; it signs the broker's proofs
    std::set<std::string> topics; //!< that a device registers
    Ptr<KeyRegistry> registry;
};

KeyVerificationHelper::KeyVerificationHelper(const Address& broker)
    : IotApplicationHelper(
          {"device", "registry"},
          {{KeyDevice::GetTypeId()},
           {KeyVerificationOptions::GetTypeId()},
           {KeyExperiment::GetTypeId(),
            {"KeyType", "RsaBits", "Aes", "Qos", "VerificationTimeout", "Freshness"}},
           {MtpRegistry::GetTypeId()},
           {SscpRegistry::GetTypeId()},
           {TcpTransport::GetTypeId(), {"Local"}}}),
      m_strategy(BroadcastVerification::GetTypeId().GetName())
{
    SetAttribute("Remote", AddressValue(broker));
}

ApplicationContainer
KeyVerificationHelper::InstallRegistry(const ApplicationContainer& brokers)
{
    NS_ABORT_MSG_IF(m_group, "KeyVerificationHelper: a helper has only one registry");
    if (brokers.GetN() == 0) // it is on another MPI rank
    {
        return {};
    }
    const auto host = brokers.GetN() == 1 ? brokers.Get(0)->GetObject<Installation>() : nullptr;
    NS_ABORT_MSG_IF(
        !host || host->role != "broker",
        "KeyVerificationHelper: InstallRegistry expects one broker of MqttBrokerHelper");
    m_group = std::make_shared<Group>();
    m_group->usesSscp = UsesSscp();

    const auto broker = host->GetObject<MqttBroker>();
    const auto& environment = host->environment;
    const auto crypto = CreateObject<Crypto>();
    crypto->SetProfile(environment.machine.profile);
    KeyRegistry::PlugIns plugIns;
    std::tie(plugIns.mtp, plugIns.prover) =
        WireMtpRegistry(broker, environment, crypto, m_group->pool);
    Configure(*plugIns.mtp);
    m_group->brokerKey = plugIns.prover->ProvisionKey();
    if (m_group->usesSscp)
    {
        const auto settings = Make<KeyExperiment>()->GetNetworkSettings();
        plugIns.sscp = WireSscpRegistry(broker, environment, plugIns.mtp, settings);
        Configure(*plugIns.sscp);
    }
    const auto registry = CreateObject<KeyRegistry>();
    registry->SetPlugIns(plugIns);
    m_group->registry = registry;

    const auto installation = Installation::On(environment.node, "registry");
    installation->assignStreams = [crypto](int64_t stream) {
        return crypto->AssignStreams(stream);
    };
    installation->record = [registry, host, devices = m_group->devices](ProgramResults& results) {
        results.Get<KeyResults>().AddRegistry(registry, host, *devices);
    };
    registry->AggregateObject(installation);
    environment.node->AddApplication(registry);
    return ApplicationContainer(registry);
}

ApplicationContainer
KeyVerificationHelper::DoInstall(const NodeContainer& nodes)
{
    NS_ABORT_MSG_IF(!m_group || m_group->usesSscp != UsesSscp(),
                    "KeyVerificationHelper: set Protocol, then call InstallRegistry with a broker "
                    "of the devices' MPI rank, and then Install");
    const auto settings = Make<KeyExperiment>()->GetNetworkSettings();
    const MqttEquipment equipment(MakeTransport(), UsesTls());
    ApplicationContainer devices;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        (*node)->GetObject<HostProfile>()->AssumeBoard();
        const uint32_t number = ++*m_group->devices;
        const auto device = MakeApplication<KeyDevice>();
        const auto installation = Installation::On(*node, "device", mtptopic::ClientId(number));
        const auto& environment = installation->environment;
        equipment.Equip(*installation);
        const auto remote = equipment.AddPort(ReadAttribute<AddressValue>(*device, "Remote"));
        WireClient(*device, environment, remote, environment.name);

        const auto strategy = m_strategy.Create<VerificationStrategy>();
        KeyDevice::Protocols protocols;
        protocols.devices = m_group->devices;
        protocols.mtp =
            WireMtpDevice(device, environment, number, settings, m_group->pool, strategy);
        strategy->SetBrokerKey(m_group->brokerKey);
        if (m_group->usesSscp)
        {
            protocols.sscp = WireSscpDevice(protocols.mtp, environment, settings);
            const auto topic = ReadAttribute<StringValue>(*device, "Topic");
            protocols.registersTopic = m_group->topics.insert(topic).second;
        }
        device->SetProtocols(protocols);

        installation->assignStreams = [device, crypto = environment.crypto](int64_t stream) {
            const int64_t taken = crypto->AssignStreams(stream);
            return taken + device->AssignStreams(stream + taken);
        };
        installation->record = [installation](ProgramResults& results) {
            results.Get<KeyResults>().AddDevice(installation);
        };
        device->AggregateObject(installation);
        (*node)->AddApplication(device);
        devices.Add(device);
    }
    equipment.Certify();
    // Start times may be set until the simulation runs.
    Simulator::ScheduleNow(&CheckStartTimes, m_group->registry, devices);
    return devices;
}

bool
KeyVerificationHelper::UsesSscp() const
{
    const auto protocol = Make<KeyVerificationOptions>()->protocol;
    NS_ABORT_MSG_IF(protocol != "mtp" && protocol != "sscp",
                    "KeyVerificationHelper: expected mtp or sscp as Protocol, got '" << protocol
                                                                                     << "'");
    return protocol == "sscp";
}

} // namespace iotledger
} // namespace ns3
