/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-verification-part.h"

#include "ns3/device-scheduling.h"
#include "ns3/draw-recorder.h"
#include "ns3/key-verification-section.h"
#include "ns3/load-course.h"
#include "ns3/message-tracker.h"
#include "ns3/mqtt-part.h"
#include "ns3/mtp-course.h"
#include "ns3/pointer.h"
#include "ns3/scenario-point.h"
#include "ns3/sending-period.h"
#include "ns3/simulation.h"
#include "ns3/sscp-course.h"
#include "ns3/timeout-waits.h"
#include "ns3/uinteger.h"
#include "ns3/wait-recorder.h"

#include <numeric>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string SECTION = "keyVerification.verification";

const PartMaker KEY_VERIFICATION_PART("keyVerification", [](Simulation& simulation) {
    const auto& mqtt = *simulation.Find<MqttPart>();
    simulation.Add<KeyVerificationPart>(mqtt.GetMqtt(), simulation.Find<KeyLedger>());
    simulation.Find<KeyVerificationPart>()->SetBalance(mqtt);
});

} // namespace

KeyVerificationPart::KeyVerificationPart(SharedNetwork& network,
                                         std::shared_ptr<MqttNetwork> mqtt,
                                         KeyLedger* ledger)
    : m_network(network),
      m_experiment(CreateObject<KeyExperiment>()),
      m_ledger(ledger),
      m_devices(std::move(mqtt)),
      m_members(m_devices, m_topics)
{
    const auto& scenario = network.scenario;
    scenario.Configure(*m_experiment, "");
    m_devices.SetVerificationMaker([this] { return MakeVerification(); });
    m_devices.SetAttackers(CountAttackers(scenario.Get<KeySettings>().faults));
}

void
KeyVerificationPart::SetBalance(const MqttPart& mqtt)
{
    m_mqttPart = &mqtt;
    m_period = mqtt.FindPeriod("keyVerification");
    m_experiment->SetStartCondition([this](auto start) { m_period->WhenReady(std::move(start)); });
}

SecuredEndpoints&
KeyVerificationPart::GetEndpoints()
{
    return m_members;
}

void
KeyVerificationPart::AddNodes()
{
    m_devices.Place(m_network.hosts, m_network.transport, m_experiment->GetNetworkSettings());
    for (const auto* environments :
         {&m_devices.GetDeviceEnvironments(), &m_devices.GetAttackerEnvironments()})
    {
        for (const auto& environment : *environments)
        {
            m_network.AddNode(environment.node, environment.name);
        }
    }
    if (m_ledger)
    {
        m_ledger->AddClients(m_devices.GetDeviceEnvironments());
    }
    JudgeAttackers();
}

void
KeyVerificationPart::Install(int64_t stream)
{
    const auto& scenario = m_network.scenario;
    m_devices.Install();
    if (m_ledger)
    {
        m_ledger->Connect([this] { return m_experiment->GetAwaited(); });
        m_experiment->SetPreparation([this](std::function<void()> done) {
            m_ledger->Register(FindTopics(), std::move(done));
        });
    }
    m_faults = std::make_unique<KeyFaults>(m_devices, m_network.events);
    scenario.Configure(*m_devices.GetRegistry(), "keyVerification");
    auto course = scenario.GetText("keyVerification.protocol") == "sscp" ? MakeTopicCourse()
                                                                         : MakeDeviceCourse();
    m_experiment->SetCourse(scenario.Get<KeySettings>().load ? MakeLoadCourse(std::move(course))
                                                             : std::move(course));
    m_members.Install();
    AssignStreams(stream);
    MakeRecorders();
    WatchOperations();
    if (m_network.traces.hasMessages)
    {
        WatchMessages();
    }
}

void
KeyVerificationPart::Start(std::function<void()> ended)
{
    const auto& faults = m_network.scenario.Get<KeySettings>().faults;
    m_faults->Begin(faults);
    m_experiment->Install(m_devices.GetDevices(), m_devices.GetRegistry(), *m_tracker);
    m_faults->Schedule(faults);
    m_attacks->Schedule(faults);
    // The experiment only ever waits for operations; short gaps between them are normal work.
    m_network.waits->Begin(this, Seconds(1));
    m_experiment->SetProgressCallback([this] { m_network.waits->ReportProgress(); });
    m_experiment->SetStalledCallback(
        [this, patience = m_network.scenario.GetTime("keyVerification.operationTimeout")] {
            m_network.waits->ReportTimeout();
            m_network.missed.RecordTimeout(m_experiment->GetAwaited(),
                                           "keyVerification.operationTimeout",
                                           patience);
        });
    m_experiment->SetPhaseCallbacks([this] { BeginRounds(); },
                                    [this, ended = std::move(ended)] {
                                        m_network.waits->End(this);
                                        if (m_period)
                                        {
                                            m_period->End();
                                        }
                                        m_ledger ? m_ledger->HandleEnded() : ended();
                                    });
}

void
KeyVerificationPart::BeginRounds()
{
    m_members.Open();
    m_network.load.GetWaits().EndPeriod();
    if (m_network.scenario.Get<KeySettings>().load)
    {
        m_network.BeginLoad("keyVerification");
        m_network.waits->End(this); // the pauses of a load are no waits for a timeout
        Simulator::Schedule(m_network.scenario.GetTime("keyVerification.duration"),
                            [this] { m_network.waits->Begin(this, Seconds(1)); });
    }
}

/// A ledger that keys are verified by tells what it waits for of this part.
std::string
KeyVerificationPart::GetAwaited() const
{
    if (m_ledger)
    {
        return "";
    }
    const auto ofPath = m_period ? m_period->GetAwaited() : "";
    return ofPath.empty() ? m_experiment->GetAwaited() : ofPath;
}

void
KeyVerificationPart::Visit(const Visitor& visitor) const
{
    for (std::size_t i = 0; i < m_devices.GetDevices().size(); ++i)
    {
        const auto& name = m_devices.GetDeviceEnvironments()[i].name;
        visitor(name, *m_devices.GetDevices()[i]);
        visitor(name, *m_devices.GetDevices()[i]->GetSender());
    }
}

void
KeyVerificationPart::Finish()
{
    m_experiment->Finish();
    m_attacks->Finish();
    m_faults->RecordMissed(m_network.missed);
}

void
KeyVerificationPart::Write(const std::string& folder) const
{
    m_operations->GetTable().Write(folder + "/operations.csv");
    if (m_messages)
    {
        m_messages->GetTable().Write(folder + "/messages.csv");
    }
}

void
KeyVerificationPart::Dispose()
{
    m_topics.Dispose();
    m_attacks.reset();
    m_faults.reset();
    m_devices.Dispose();
}

/// @return the topics that there are, each with the device that had its key made.
std::map<KeyOwner, uint32_t>
KeyVerificationPart::FindTopics() const
{
    std::map<KeyOwner, uint32_t> topics;
    const auto& devices = m_topics.GetDevices();
    const auto names = m_network.scenario.Get<KeySettings>().topics.GetNames();
    for (std::size_t i = 0; i < names.size() && !devices.empty(); ++i)
    {
        const std::size_t registrar = i % devices.size(); // as SscpCourse has them registered
        if (const auto number = devices[registrar]->GetTopics().Find(names[i]))
        {
            topics[KeyOwner::Topic(number)] = static_cast<uint32_t>(registrar) + 1;
        }
    }
    return topics;
}

/// @return a strategy for the next device, as `keyVerification.verification` describes it.
Ptr<VerificationStrategy>
KeyVerificationPart::MakeVerification()
{
    const auto& scenario = m_network.scenario;
    const auto& type = scenario.GetText(SECTION + ".type");
    auto strategy = MakeVerification(type);
    if (type == "cached")
    {
        strategy->SetAttribute(
            "Underlying",
            PointerValue(MakeVerification(scenario.GetText(SECTION + ".underlying"))));
    }
    return strategy;
}

Ptr<VerificationStrategy>
KeyVerificationPart::MakeVerification(const std::string& type)
{
    static const std::map<std::string, std::string> names{
        {"broadcast", "ns3::iotledger::BroadcastVerification"},
        {"quorum", "ns3::iotledger::QuorumVerification"},
        {"cached", "ns3::iotledger::CachedVerification"},
        {"digest", "ns3::iotledger::DigestVerification"},
        {"ledger", "ns3::iotledger::LedgerVerification"},
        {"none", "ns3::iotledger::NoVerification"},
    };
    if (names.count(type) == 0)
    {
        return OWN_VERIFICATIONS.Make(
            type,
            GetField(m_network.scenario.GetValue(), SECTION + ".parameters"));
    }
    const auto [factory, isNew] = m_strategies.try_emplace(type, names.at(type));
    if (isNew)
    {
        m_network.scenario.Configure(factory->second, SECTION);
    }
    auto strategy = factory->second.Create<VerificationStrategy>();
    if (type == "ledger")
    {
        m_ledger->AddVerification(strategy);
    }
    return strategy;
}

/// Tells the authority which attackers' certificates are revoked; the others never had one.
void
KeyVerificationPart::JudgeAttackers()
{
    const auto tls = m_devices.GetMqtt().GetTls();
    auto environment = m_devices.GetAttackerEnvironments().begin();
    for (const auto& fault : m_network.scenario.Get<KeySettings>().faults)
    {
        if (tls && fault.HasAttacker())
        {
            tls->SetStanding((environment++)->name,
                             fault.type == "revoked-certificate"
                                 ? TlsProvisioning::Standing::REVOKED
                                 : TlsProvisioning::Standing::UNKNOWN);
        }
    }
}

void
KeyVerificationPart::AssignStreams(int64_t stream)
{
    stream += m_experiment->AssignStreams(stream);
    stream += m_devices.AssignStreams(stream);
    stream += m_devices.AssignVerificationStreams(stream);
    stream += m_faults->AssignStreams(stream);
    m_devices.ProvisionBrokerKey();
    if (m_network.scenario.GetText("keyVerification.scheduling.delayProbability") != "0")
    {
        auto& waits = m_network.load.GetWaits();
        auto environment = m_devices.GetDeviceEnvironments().begin();
        for (const auto& device : m_devices.GetDevices())
        {
            auto scheduling = CreateObject<DeviceScheduling>(); // delays the device's program
            m_network.scenario.Configure(*scheduling, "keyVerification");
            stream += scheduling->AssignStreams(stream);
            device->SetScheduling(scheduling);
            const std::string& name = environment++->name;
            const std::string prefix = "keyVerification.scheduling.";
            waits.Watch("scheduling", name, "device", prefix + "handlingDelay", [scheduling] {
                return scheduling->GetHandlingTotals();
            });
            waits.Watch("scheduling", name, "device", prefix + "answerDelay", [scheduling] {
                return scheduling->GetAnswerTotals();
            });
        }
    }
    m_devices.AssignAttackerStreams(stream);
}

/// @return the first of @p devices, which take part in the rounds, without other parts' members.
template <typename Device>
std::vector<Device>
KeyVerificationPart::TakeOwn(const std::vector<Device>& devices) const
{
    return {devices.begin(), devices.begin() + m_devices.GetSettings().devices};
}

std::unique_ptr<ExperimentCourse>
KeyVerificationPart::MakeDeviceCourse()
{
    std::vector<MtpCourse::Pair> pairs;
    for (const auto& pair : m_network.scenario.Get<KeySettings>().pairs)
    {
        pairs.emplace_back(pair.sender, pair.recipient);
    }
    return std::make_unique<MtpCourse>(TakeOwn(m_devices.GetDevices()),
                                       std::move(pairs),
                                       m_members.GetRecipients());
}

std::unique_ptr<ExperimentCourse>
KeyVerificationPart::MakeTopicCourse()
{
    const auto& scenario = m_network.scenario;
    m_topics.Build(m_devices);
    scenario.Configure(*m_topics.GetRegistry(), "");
    auto course = std::make_unique<SscpCourse>(TakeOwn(m_topics.GetDevices()),
                                               scenario.Get<KeySettings>().topics,
                                               scenario.Get<KeySettings>().topicPairs,
                                               m_network.events);
    for (const auto& fault : scenario.Get<KeySettings>().faults)
    {
        if (!fault.topic.empty())
        {
            course->ScheduleTamper(fault.at, fault.device, fault.topic);
        }
    }
    m_members.AddTopics(*course);
    return course;
}

std::unique_ptr<ExperimentCourse>
KeyVerificationPart::MakeLoadCourse(std::unique_ptr<ExperimentCourse> protocol)
{
    const auto& scenario = m_network.scenario;
    const auto& settings = scenario.Get<KeySettings>();
    auto course = std::make_unique<LoadCourse>(std::move(protocol),
                                               scenario.GetTime("keyVerification.duration"));
    auto numbers = settings.ListPairedSenders();
    if (numbers.empty())
    {
        numbers.resize(m_devices.GetSettings().devices);
        std::iota(numbers.begin(), numbers.end(), 1u);
    }
    const UintegerValue queueLimit(scenario.GetCount("keyVerification.queueLimit"));
    for (const uint32_t number : numbers)
    {
        const auto device = m_devices.GetDevices()[number - 1];
        const auto& name = m_devices.GetDeviceEnvironments()[number - 1].name;
        auto schedule = CreateObject<ArrivalSchedule>();
        settings.load.value().ConfigureArrivals(*schedule, name);
        m_network.draws->WatchArrivals(*schedule, name);
        course->AddSender(device, schedule);

        const auto sender = device->GetSender();
        sender->SetAttribute("QueueLimit", queueLimit);
        m_network.load.Watch("verification", name, "device", [sender] {
            return sender->GetQueueWait();
        });
        for (const bool ofTimeouts : {false, true})
        {
            const char* key =
                ofTimeouts ? "keyVerification.verificationTimeout" : "keyVerification.verification";
            m_network.load.GetWaits().Watch("verification", name, "device", key, [=] {
                return sender->GetQueueTotals(ofTimeouts);
            });
        }
        const auto enterDropped = [this, client = PeekPointer(device->GetClient())](
                                      uint32_t /* sender */,
                                      uint32_t /* operation */,
                                      const std::string& topic,
                                      MtpSender::Drop why) {
            if (auto* tracker = m_mqttPart ? m_mqttPart->GetTracker() : nullptr)
            {
                tracker->AddUnsent(*client, {topic, SharedBytes()}, GetDropCause(why));
            }
        };
        sender->TraceConnectWithoutContext(
            "Dropped",
            MakeSink<uint32_t, uint32_t, const std::string&, MtpSender::Drop>(enterDropped));
    }
    return course;
}

void
KeyVerificationPart::MakeRecorders()
{
    const uint32_t devices = static_cast<uint32_t>(m_devices.GetDevices().size());
    m_tracker = std::make_unique<KeyOperationTracker>(
        devices,
        m_network.events,
        CountMadeUpDevices(m_network.scenario.Get<KeySettings>().faults, devices));
    m_operations = std::make_unique<KeyOperationRecorder>(m_network.run, *m_tracker);
    if (const auto tls = m_devices.GetMqtt().GetTls())
    {
        m_tracker->SetWireSize([tls](uint64_t bytes) { return tls->GetWireSize(bytes); });
    }
    m_attacks = std::make_unique<KeyAttacks>(m_devices, *m_tracker);
    // The right key of a device is its own, that of a topic the broker's.
    const auto findKey = [this](const KeyOwner& owner) -> const SharedBytes& {
        const auto& holder = owner.IsDevice() ? m_devices.GetDevices()[owner.number - 1]->GetKeys()
                                              : m_devices.GetRegistry()->GetKeys();
        return holder.Get(owner);
    };
    m_audit = std::make_unique<VerificationAudit>(findKey, m_network.events);
}

void
KeyVerificationPart::WatchOperations()
{
    auto& mqtt = m_devices.GetMqtt();
    const auto registry = m_devices.GetRegistry();
    mqtt.SetExtensionMemory([registry] { return registry->GetKeys().GetBytes(); });
    for (const auto& broker : mqtt.GetBrokers())
    {
        m_tracker->Watch(broker.program);
    }
    m_tracker->Watch(registry);
    m_network.faults.AddProgram(mqtt.GetBrokerEnvironment().name, *registry);
    if (m_topics.GetRegistry())
    {
        m_network.faults.AddProgram(mqtt.GetBrokerEnvironment().name, *m_topics.GetRegistry());
        m_tracker->Watch(m_topics.GetRegistry());
    }
    for (const auto& device : m_topics.GetDevices())
    {
        m_tracker->Watch(device);
    }
    for (std::size_t i = 0; i < m_devices.GetDevices().size(); ++i)
    {
        const auto device = m_devices.GetDevices()[i];
        const auto& environment = m_devices.GetDeviceEnvironments()[i];
        m_tracker->Watch(device);
        m_audit->Watch(device);
        m_network.faults.AddProgram(environment.name, *device);
        m_network.connections.Watch(device->GetClient(),
                                    environment.name,
                                    mqtt.GetBrokers()[environment.broker].environment.name);
        if (i < m_devices.GetSettings().devices) // else the node's own part watches it
        {
            auto source = ResourceRecorder::Source::Of(environment.node,
                                                       environment.name,
                                                       "device",
                                                       environment.machine);
            source.memory = [device] { return device->GetKeys().GetBytes(); };
            m_network.resources->Watch(source);
        }
    }
    for (const auto& environment : m_devices.GetAttackerEnvironments())
    {
        m_network.resources->Watch(ResourceRecorder::Source::Of(environment.node,
                                                                environment.name,
                                                                "attacker",
                                                                environment.machine));
    }
}

void
KeyVerificationPart::WatchMessages()
{
    m_messages = std::make_unique<KeyMessageRecorder>(m_network.run,
                                                      m_devices.GetDeviceEnvironments().size());
    for (const auto& broker : m_devices.GetMqtt().GetBrokers())
    {
        m_messages->Watch(broker.program);
    }
    for (const auto& device : m_devices.GetDevices())
    {
        m_messages->Watch(device);
    }
    for (const auto& device : m_topics.GetDevices())
    {
        m_messages->Watch(device);
    }
}

} // namespace iotledger
} // namespace ns3
