/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stream-part.h"

#include "ns3/counted.h"
#include "ns3/freezer.h"
#include "ns3/node-group.h"
#include "ns3/result-row.h"
#include "ns3/simulation.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string STREAM_KEYS = "storage.streaming";

const PartMaker STREAM_PART("storage.streaming", [](Simulation& simulation) {
    simulation.Add<StreamPart>(*simulation.Find<LedgerPart>());
});

} // namespace

StreamPart::StreamPart(SharedNetwork& network, LedgerPart& ledger)
    : m_network(network),
      m_nodes(network, ledger),
      m_provider(network.scenario.Get<PlatformSettings>().GetProviders("streaming").front()),
      m_cameras(NameNodes("camera", CountNodes(network.scenario.Get<StreamingSettings>().cameras))),
      m_audience(m_streaming, network.scenario.GetTime(STREAM_KEYS + ".watchTime"), [this] {
          m_ended();
      })
{
    network.scenario.Configure(m_streaming.GetServerFactory(), STREAM_KEYS);
    network.scenario.Configure(m_streaming.GetViewerFactory(), STREAM_KEYS);
}

/// Cameras have identities of the ledger's organisations, in turn, by which they can be revoked.
void
StreamPart::AddNodes()
{
    m_nodes.Add(m_cameras);
}

void
StreamPart::Install(int64_t stream)
{
    const auto& environment = m_nodes.GetEnvironment(m_provider);
    const auto server = m_streaming.AddServer(environment);
    UintegerValue port;
    server->GetAttribute("Port", port);
    m_address = m_nodes.GetAddress(m_provider, static_cast<uint16_t>(port.Get()));
    server->TraceConnectWithoutContext("Refused",
                                       MakeSink<const std::string&, const std::string&>(
                                           [this](const std::string& name, const std::string& why) {
                                               m_network.events.Add(m_provider,
                                                                    "refused",
                                                                    name + ": " + why,
                                                                    EventFields().Cause(why));
                                           }));
    m_access = std::make_unique<StreamAccess>(server, environment, m_address);
    auto camera = m_cameras.begin();
    for (const auto& group : m_network.scenario.Get<StreamingSettings>().cameras)
    {
        for (uint32_t i = 0; i < group.count; ++i)
        {
            stream += InstallCamera(*camera++, group, stream);
        }
    }
    m_network.faults.Handle("replay-token", {[this](const NodeFault& fault) {
                                BeginReplay(MakeLedgerFault(fault));
                            }});
}

void
StreamPart::Start(std::function<void()> ended)
{
    m_ended = std::move(ended);
}

std::string
StreamPart::GetAwaited() const
{
    const auto open = m_audience.CountViewings();
    return open > 0 ? Counted(open, "viewers") + " to leave" : "";
}

void
StreamPart::Finish()
{
    m_audience.Finish();
}

void
StreamPart::Write(const std::string& folder) const
{
    m_audience.MakeTable(m_network.run).Write(folder + "/streams.csv");
}

void
StreamPart::Dispose()
{
    m_replayers.clear();
    m_access.reset();
}

ServiceProvider::Handler
StreamPart::MakeHandler(const std::string& /* provider */)
{
    return m_access->MakeHandler();
}

void
StreamPart::Open()
{
    const Freezer::Scope ofNode(m_nodes.GetEnvironment(m_provider).node);
    m_access->Follow(m_nodes.GetClient(m_provider), m_nodes.GetChannels(m_provider).front());
}

void
StreamPart::Use(const std::string& application,
                ServiceApplication& program,
                std::function<void()> answered)
{
    m_audience.Watch(m_nodes.GetEnvironment(application),
                     m_cameras[m_watched++ % m_cameras.size()],
                     program,
                     std::move(answered));
}

/// @return how many random streams it took.
int64_t
StreamPart::InstallCamera(const std::string& name, const NodeGroup& group, int64_t stream)
{
    const auto& environment = m_nodes.GetEnvironment(name);
    const auto camera = m_streaming.AddCamera(environment, m_address, name);
    group.Configure(*camera);
    camera->TraceConnectWithoutContext(
        "Ended",
        MakeSink<const std::string&>([this, name](const std::string& why) {
            m_network.events.Add(name, "stream-ended", why, EventFields().Cause(why));
        }));
    m_access->AddCamera(name, environment.signer->GetIdentity());
    m_network.resources->Watch(m_nodes.Describe(name, "camera", false));
    auto start = CreateObject<UniformRandomVariable>();
    start->SetStream(stream++);
    const double spread = m_network.scenario.GetTime("platform.startSpread").GetSeconds();
    camera->SetStartTime(Seconds(start->GetValue(0, spread)));
    return 1 + camera->AssignStreams(stream);
}

void
StreamPart::BeginReplay(const LedgerFault& fault)
{
    const Freezer::Scope ofNode(m_nodes.GetEnvironment(fault.node).node);
    auto sdk = CreateObject<PlatformSdk>();
    m_nodes.Connect(*sdk, fault.node);
    m_network.events.Add(fault.node, fault.type, "plays streams with the tokens of others");
    m_replayers.push_back(
        std::make_unique<TokenReplayer>(m_nodes.GetEnvironment(fault.node),
                                        sdk,
                                        fault.after,
                                        [this, node = fault.node](const std::string& stream) {
                                            m_network.events.Add(node, "token-stolen", GuardCell("stream", stream));
                                        }));
    m_network.faults.AddProgram(fault.node, *m_replayers.back());
    if (m_network.faults.IsDown(fault.node))
    {
        m_replayers.back()->Crash();
    }
}

} // namespace iotledger
} // namespace ns3
