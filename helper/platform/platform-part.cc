/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-part.h"

#include "ns3/counted.h"
#include "ns3/draw-recorder.h"
#include "ns3/freezer.h"
#include "ns3/key-verification-part.h"
#include "ns3/mqtt-part.h"
#include "ns3/network-description.h"
#include "ns3/scale-time.h"
#include "ns3/scenario-quantity.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/timeout-waits.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string METHOD = "PUT"; // of all requests

// What a device answers if a service that it asked in turn has not answered it.
// nexus-lab/iot-service-blockchain-samples, parrot/common/constants.go.
constexpr int32_t NO_ANSWER = -1;

/// Runs a provider's own computations in its client's process. Their times are those of its
/// machine, so Machine::ledgerSpeed, which slows that process, must not slow them.
class ProviderProcessor : public Executor
{
  public:
    ProviderProcessor(Ptr<Executor> process, double ledgerSpeed)
        : m_process(std::move(process)),
          m_ledgerSpeed(ledgerSpeed)
    {
    }

    void Submit(Time duration, Task done) override
    {
        m_process->Submit(ScaleTime(duration, m_ledgerSpeed), std::move(done));
    }

    Time GetBusyTime() const override
    {
        return m_process->GetBusyTime();
    }

  private:
    Ptr<Executor> m_process;
    double m_ledgerSpeed;
};

const PartMaker PLATFORM_PART("platform", [](Simulation& simulation) {
    const auto* mqtt = simulation.Find<MqttPart>();
    auto* keys = simulation.Find<KeyVerificationPart>();
    auto* endpoints = keys ? &keys->GetEndpoints() : nullptr;
    const TopicForwarding::Path path{mqtt, endpoints, simulation.Find<AnchorRecorder>()};
    simulation.Add<PlatformPart>(*simulation.Find<LedgerPart>(),
                                 PlatformPart::Neighbours{mqtt ? mqtt->GetMqtt() : nullptr,
                                                          endpoints,
                                                          simulation.FindAll<StoragePart>(),
                                                          simulation.FindAll<StorageService>(),
                                                          path});
});

} // namespace

PlatformPart::PlatformPart(SharedNetwork& network, LedgerPart& ledger, Neighbours neighbours)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger),
      m_storages(std::move(neighbours.services)),
      m_startDraw(CreateObject<UniformRandomVariable>()),
      m_recorder(network.run),
      m_clients(network, ledger),
      m_forwarding(network,
                   ledger,
                   m_clients,
                   neighbours.path,
                   m_startDraw,
                   [this] { EndIfAnswered(); }),
      m_gateways(network,
                 ledger,
                 std::move(neighbours.mqtt),
                 neighbours.members,
                 m_clients,
                 m_recorder,
                 m_forwarding,
                 [this] { EndIfAnswered(); }),
      m_data(network, ledger, std::move(neighbours.stores))
{
}

void
PlatformPart::AddNodes()
{
    const auto& scenario = m_network.scenario;
    const auto& platform = scenario.Get<PlatformSettings>();
    if (scenario.GetFlag("platform.enroll"))
    {
        m_enrollment = std::make_unique<PlatformEnrollment>(m_network, m_ledger);
        m_enrollment->AddNodes();
    }
    for (const auto& group : platform.providers)
    {
        for (uint32_t i = 0; i < group.count; ++i)
        {
            const auto number = m_devices.size();
            m_devices.push_back({AddMember("provider" + std::to_string(number + 1)),
                                 &group,
                                 CreateObject<ServiceProvider>()});
        }
    }
    for (const auto& group : platform.applications)
    {
        for (uint32_t i = 0; i < group.count; ++i)
        {
            const auto number = m_applications.size();
            m_applications.push_back({AddMember("application" + std::to_string(number + 1)),
                                      &group,
                                      CreateObject<ArrivalSchedule>()});
        }
    }
    m_gateways.AddNodes();
    m_unregistered = m_devices.size();
}

void
PlatformPart::Install(int64_t stream)
{
    m_startDraw->SetStream(stream++);
    if (m_enrollment)
    {
        m_enrollment->Install();
    }
    m_forwarding.Install();
    stream += m_gateways.Install(stream);
    for (auto& device : m_devices) // all of them before any is asked for
    {
        const auto& member = device.member;
        device.sdks = m_clients.AddProvider(
            {member.host, member.firstClient, member.organizations, device.group->services});
    }
    for (auto& device : m_devices)
    {
        stream += InstallDevice(device, stream);
    }
    stream += m_gateways.InstallTopics(stream);
    for (std::size_t number = 0; number < m_applications.size(); ++number)
    {
        stream += InstallApplication(number, stream);
    }
    for (const auto& name : m_gateways.GetNames())
    {
        WatchNode(name, "gateway");
    }
    m_network.faults.Handle("alter-data",
                            {[this](const NodeFault& fault) { m_data.Alter(fault.node, true); },
                             [this](const NodeFault& fault) { m_data.Alter(fault.node, false); },
                             nullptr,
                             FaultSchedule::Course::MERGED});
    m_ledger.GetCourse().AddLoad({[this] { Enroll(); }, [this] { return GetAwaitedWork(); }});
}

void
PlatformPart::Start(std::function<void()> ended)
{
    m_ended = std::move(ended);
}

/// The ledger tells what it waits for of this part, until the applications have their answers.
std::string
PlatformPart::GetAwaited() const
{
    const auto pending = CountPending();
    return m_phase == Phase::OVER && pending > 0
               ? Counted(pending, "messages") + " of topics to be on the ledger"
               : "";
}

void
PlatformPart::Halt()
{
    m_isCutShort = !GetAwaitedWork().empty() || !GetAwaited().empty();
    m_ended = nullptr;
    m_phase = Phase::OVER;
    m_gateways.Close();
}

void
PlatformPart::Finish()
{
    m_forwarding.Finish(!m_isCutShort);
    m_clients.GiveUp();
    m_gateways.Finish();
    m_forwarding.LeaveInFlight();
    m_clients.Finish();
}

void
PlatformPart::Write(const std::string& folder) const
{
    m_recorder.MakeTable(m_ledger.GetRecorder()).Write(folder + "/requests.csv");
}

void
PlatformPart::Dispose()
{
    m_watchdog.Stop();
    if (m_enrollment)
    {
        m_enrollment->Dispose();
    }
    m_gateways.Dispose();
    for (const auto& device : m_devices)
    {
        device.program->Dispose();
    }
    m_clients.Dispose();
    m_handlers.clear();
}

void
PlatformPart::SetAskingCallback(std::function<void()> asking)
{
    m_asking = std::move(asking);
}

Ptr<ServiceApplication>
PlatformPart::StartApplication(const PlatformClients::ServiceDemand& demand)
{
    const auto program = m_phase == Phase::ABANDONED ? nullptr : m_clients.StartApplication(demand);
    if (program)
    {
        RecordCalls(demand.node, *program);
    }
    return program;
}

StorageService*
PlatformPart::FindStorage(const std::string& name) const
{
    const auto found = m_storages.find("storage." + name);
    return found == m_storages.end() ? nullptr : found->second;
}

/// Makes a node that speaks to the ledger itself, or for which a gateway does.
PlatformMember
PlatformPart::AddMember(const std::string& name)
{
    const auto& access = m_network.description->Get(name).ledger;
    if (!access.gateway.empty())
    {
        return m_gateways.AddMember(name);
    }
    m_nodes.Add({name});
    return {name, access.organizations, name};
}

/// @return how many random streams it took.
int64_t
PlatformPart::InstallDevice(Device& device, int64_t stream)
{
    auto& member = device.member;
    const auto& action = device.action;
    m_network.faults.AddProgram(member.host, *device.program); // also before its start
    m_network.faults.AddProgram(member.name, *action);
    device.group->Configure(*action);
    device.program->SetName(member.name);
    int64_t taken = action->AssignStreams(stream);
    Ptr<Executor> processor = member.environment.machine.host;
    if (!member.link)
    {
        processor = CreateObject<ProviderProcessor>(m_nodes.GetEnvironment(member.name).process,
                                                    m_nodes.GetMachine(member.name).ledgerSpeed);
    }
    auto handler = action->MakeHandler(processor);
    if (const auto name = device.group->fields.find("handler"); name != device.group->fields.end())
    {
        const auto own =
            OWN_HANDLERS.Make(name->second, device.group->parameters, member.name, *processor);
        m_network.faults.AddProgram(member.name, *own);
        m_handlers.push_back(own);
        handler = [own = own.get(), processor](const auto& request, const auto& respond) {
            own->Handle(request, respond);
        };
    }
    if (!device.group->asks.empty())
    {
        handler = AskOnward(device, std::move(handler), stream + taken++);
    }
    if (!member.link)
    {
        auto* storage = FindStorage(device.group->fields.at("storage"));
        for (const auto& service : device.group->services)
        {
            device.program->Offer(service, storage ? storage->MakeHandler(member.name) : handler);
        }
        m_data.AddProvider(member.name, device.group->services, *device.program);
    }
    else
    {
        for (const auto& service : device.group->services)
        {
            m_gateways.AddService(member, service, device.program);
        }
        taken += m_gateways.InstallLink(member, stream + taken);
        member.link->SetHandler([handler](const std::string&,
                                          const GatewayCall& call,
                                          const GatewayLink::AnswerCallback& answer) {
            PlatformRequest request;
            request.service.name = call.service;
            request.method = call.method;
            request.arguments = call.arguments;
            handler(request, [answer](int32_t statusCode, const std::string& returnValue) {
                answer({statusCode, returnValue});
            });
        });
    }
    for (const auto& sdk : device.sdks)
    {
        device.program->Join(sdk);
    }
    device.program->TraceConnectWithoutContext("Registered", MakeSink([this, &device] {
                                                   HandleRegistered(device);
                                               }));
    device.program->TraceConnectWithoutContext(
        "Handled",
        MakeSink(&RequestRecorder::HandleRequest, &m_recorder));
    WatchMember(member, "provider");
    return taken;
}

/// @return a handler that asks a further service when @p handler has acted, and answers as that
/// does. @param stream the random stream that it takes
ServiceProvider::Handler
PlatformPart::AskOnward(const Device& device, ServiceProvider::Handler handler, int64_t stream)
{
    const auto& member = device.member;
    const auto number = static_cast<std::size_t>(&device - m_devices.data());
    const auto program = m_clients.MakeApplication(
        {member.host, device.group->asks, member.organizations.front(), number},
        member.firstClient);
    program->AssignStreams(stream);
    RecordCalls(member.name, *program);
    return [handler = std::move(handler), program](const PlatformRequest& request,
                                                   const ServiceProvider::Respond& respond) {
        handler(request, [program, respond](int32_t, const std::string& result) {
            program->Call(METHOD, {result}, [respond](const ServiceCall& call) {
                const bool isAnswered = call.outcome == "ok" || call.outcome == "refused";
                respond(isAnswered ? std::stoi(call.code) : NO_ANSWER, call.returnValue);
            });
        });
    };
}

/// Has requests.csv get what becomes of a program's requests.
void
PlatformPart::RecordCalls(const std::string& node, ServiceApplication& program)
{
    program.TraceConnectWithoutContext(
        "Ended",
        MakeSink<const ServiceCall&>(
            [this, node](const ServiceCall& call) { m_recorder.HandleCall(node, call); }));
}

/// @return how many random streams it took.
int64_t
PlatformPart::InstallApplication(std::size_t number, int64_t stream)
{
    auto& [member, group, schedule, program] = m_applications[number];
    group->ConfigureArrivals(*schedule, member.name);
    m_network.draws->WatchArrivals(*schedule, member.name);
    if (member.link)
    {
        program = m_gateways.AddApplication(member, *group, number);
    }
    else
    {
        program = m_clients.MakeApplication(
            {member.host, group->service, member.organizations.front(), number},
            member.firstClient);
        group->Configure(*program);
        RecordCalls(member.name, *program);
        m_data.AddApplication(member.name, *group);
    }
    int64_t taken = schedule->AssignStreams(stream);
    taken += program->AssignStreams(stream + taken);
    if (member.link)
    {
        taken += m_gateways.InstallLink(member, stream + taken);
    }
    WatchMember(member, "application");
    return taken;
}

void
PlatformPart::WatchMember(const PlatformMember& member, const std::string& role)
{
    if (!member.link)
    {
        WatchNode(member.name, role);
        return;
    }
    const auto& machine = member.environment.machine;
    auto source = ResourceRecorder::Source::Of(member.environment.node, member.name, role, machine);
    source.processes = {machine.host}; // which runs nothing else
    m_network.resources->Watch(source);
}

/// Watches a client of the ledger.
void
PlatformPart::WatchNode(const std::string& name, const std::string& role)
{
    m_network.connections.Watch(m_nodes.GetEnvironment(name).node, name);
    m_network.resources->Watch(m_nodes.Describe(name, role, false));
}

/// The chaincode can be called: has all who call it enrol first, if they do.
void
PlatformPart::Enroll()
{
    const Time patience = m_network.scenario.GetTime("platform.patience");
    m_network.waits->Begin(this, Seconds(1));
    m_watchdog.SetProgressCallback([this] { m_network.waits->ReportProgress(); });
    m_watchdog.Start(patience, [this] { HandleStalled(); });
    if (!m_enrollment)
    {
        Begin();
        return;
    }
    auto nodes = m_gateways.GetNames();
    const auto add = [&nodes](const PlatformMember& member) {
        if (!member.link) // else its gateway enrols for it
        {
            nodes.push_back(member.name);
        }
    };
    for (const auto& device : m_devices)
    {
        add(device.member);
    }
    for (const auto& application : m_applications)
    {
        add(application.member);
    }
    m_enrollment->Enroll(
        nodes,
        [this] { m_watchdog.ReportProgress(); },
        [this] { Begin(); });
}

/// Starts the programs, which have their identities.
void
PlatformPart::Begin()
{
    const Freezer::Scope ofRun;
    m_clients.Connect();
    m_data.Begin();
    for (const auto& [name, storage] : m_storages)
    {
        storage->Open();
    }
    m_phase = Phase::REGISTERING;
    const double spread = m_network.scenario.GetTime("platform.startSpread").GetSeconds();
    for (const auto& device : m_devices)
    {
        for (const auto& sdk : device.sdks)
        {
            m_recorder.AddProvider(device.member.name, sdk->GetIdentity());
        }
        device.program->SetStartTime(Seconds(m_startDraw->GetValue(0, spread)));
        m_nodes.GetEnvironment(device.member.host).node->AddApplication(device.program);
    }
    m_clients.StartApplications();
    if (m_devices.empty())
    {
        StartAsking();
    }
}

void
PlatformPart::HandleRegistered(Device& device)
{
    if (std::exchange(device.isRegistered, true))
    {
        return; // it has restarted
    }
    m_watchdog.ReportProgress();
    if (--m_unregistered == 0 && m_phase == Phase::REGISTERING)
    {
        StartAsking();
    }
}

void
PlatformPart::HandleStalled()
{
    m_network.waits->ReportTimeout();
    m_network.missed.RecordTimeout(GetAwaitedWork(),
                                   "platform.patience",
                                   m_network.scenario.GetTime("platform.patience"));
    if (m_phase == Phase::REGISTERING)
    {
        StartAsking();
        return;
    }
    if (m_enrollment->ExemptCrashed())
    {
        m_watchdog.ReportProgress();
        Begin();
        return;
    }
    m_watchdog.Stop(); // without identities nobody can call the ledger
    m_network.waits->End(this);
    m_enrollment->Abandon();
    m_phase = Phase::ABANDONED;
    m_asking();
    m_forwarding.Open();
    m_ledger.GetCourse().HandleLoadEnded();
}

void
PlatformPart::StartAsking()
{
    const Freezer::Scope ofRun;
    m_watchdog.Stop();
    m_network.waits->End(this);
    m_phase = Phase::ASKING;
    m_start = Simulator::Now();
    m_asking();
    m_gateways.Open();
    m_forwarding.Open();
    if (m_devices.empty()) // the gateways only forward
    {
        m_phase = Phase::ANSWERING;
        EndIfAnswered();
        return;
    }
    for (std::size_t application = 0; application < m_applications.size(); ++application)
    {
        Plan(application);
    }
    for (const auto& device : m_devices)
    {
        if (!device.group->leavesAfter.IsZero())
        {
            const Freezer::Scope ofNode(m_nodes.GetEnvironment(device.member.host).node);
            Simulator::Schedule(device.group->leavesAfter,
                                &ServiceProvider::Deregister,
                                device.program);
        }
    }
    m_network.BeginLoad("platform");
    Simulator::Schedule(m_network.scenario.GetTime("platform.duration"), [this] {
        m_phase = Phase::ANSWERING;
        EndIfAnswered();
    });
}

/// Schedules the next request of an application. @param application its number, from 0
void
PlatformPart::Plan(std::size_t application)
{
    const Time due = m_applications[application].schedule->Next();
    if (due < m_network.scenario.GetTime("platform.duration"))
    {
        const Time wait = std::max(Time(), m_start + due - Simulator::Now());
        const auto& member = m_applications[application].member;
        const Freezer::Scope ofNode(member.link ? member.environment.node
                                                : m_nodes.GetEnvironment(member.name).node);
        Simulator::Schedule(wait, &PlatformPart::Ask, this, application);
    }
}

void
PlatformPart::Ask(std::size_t number)
{
    const auto& application = m_applications[number];
    const auto& group = *application.group;
    const auto& member = application.member;
    const auto done = [this](const ServiceCall&) { HandleAnswered(); };
    if (auto* storage =
            FindStorage(m_network.scenario.Get<PlatformSettings>().GetStorage(group.service)))
    {
        ++m_unanswered;
        storage->Use(member.name, *application.program, [this] { HandleAnswered(); });
    }
    else if (group.UsesStore())
    {
        ++m_unanswered;
        application.program->CallPrepared(METHOD, m_data.MakePrepare(member.name, group), done);
    }
    else
    {
        const std::vector<std::string> arguments{
            std::string(*quantity::ParseSize(group.fields.at("payload")), 'x')};
        if (member.link)
        {
            m_gateways.Call(member, *application.program, {group.service, METHOD, arguments});
        }
        else
        {
            ++m_unanswered;
            application.program->Call(METHOD, arguments, done);
        }
    }
    Plan(number);
}

/// A request that went without a gateway has ended.
void
PlatformPart::HandleAnswered()
{
    --m_unanswered;
    EndIfAnswered();
}

/// @return what was asked for and has not ended.
uint64_t
PlatformPart::CountPending() const
{
    return m_unanswered + m_gateways.CountPending();
}

void
PlatformPart::EndIfAnswered()
{
    const bool isIdle = CountPending() == 0;
    if (m_phase == Phase::ANSWERING)
    {
        const bool awaitsReadings = !m_forwarding.GetAwaited().empty();
        isIdle&& awaitsReadings ? m_network.waits->Begin(this) : m_network.waits->End(this);
        if (isIdle && !awaitsReadings)
        {
            m_phase = Phase::OVER;
            m_ledger.GetCourse().HandleLoadEnded();
        }
    }
    else if (isIdle && m_phase == Phase::OVER && m_ended)
    {
        m_ended(); // messages of others came after that
    }
}

std::string
PlatformPart::GetAwaitedWork() const
{
    switch (m_phase)
    {
    case Phase::ENROLLING:
        return "devices and applications to enrol";
    case Phase::REGISTERING:
        return Counted(m_unregistered, "providers") + " to register";
    case Phase::ASKING:
        return "applications to ask for services";
    case Phase::ANSWERING:
        return m_forwarding.GetAwaited().empty()
                   ? Format("{} requests to be answered", CountPending())
                   : m_forwarding.GetAwaited();
    default:
        return "";
    }
}

} // namespace iotledger
} // namespace ns3
