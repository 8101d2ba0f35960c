/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-runtime.h"

#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <map>

namespace ns3
{
namespace iotledger
{

PeerRuntime::PeerRuntime(const FabricEnvironment& environmentOf,
                         Ptr<Executor> chaincodeProcess,
                         const FabricPeerCosts& costsOf,
                         const ChaincodeCosts& chaincodeCostsOf,
                         const FabricPeerSettings& settingsOf,
                         FabricPeerTraces& tracesOf,
                         Ptr<UniformRandomVariable> random,
                         Ptr<UniformRandomVariable> jitter,
                         std::function<void()> crash)
    : environment(environmentOf),
      endpoint(environment.name + ":" + std::to_string(FabricPeerSettings::PORT)),
      costs(costsOf),
      chaincodeCosts(chaincodeCostsOf),
      settings(settingsOf),
      traces(tracesOf),
      m_chaincodeProcess(chaincodeProcess),
      m_random(random),
      m_jitter(jitter),
      m_crash(std::move(crash))
{
}

void
PeerRuntime::Run(Time cost, std::function<void()> done) const
{
    environment.process->Submit(cost, Guard(std::move(done)));
}

void
PeerRuntime::RunAfterSync(Time cost, std::function<void()> done) const
{
    environment.process->SubmitAfterBlocking(cost, Guard(std::move(done)));
}

void
PeerRuntime::RunChaincode(Time cost, std::function<void()> done) const
{
    m_chaincodeProcess->Submit(cost, Guard(std::move(done)));
}

void
PeerRuntime::Sync(uint64_t bytes, std::function<void()> done) const
{
    environment.disk->WriteAndSync(bytes, Guard(std::move(done)));
}

void
PeerRuntime::After(Time delay, std::function<void()> done) const
{
    Simulator::Schedule(delay, std::function<void()>(Guard(std::move(done))));
}

void
PeerRuntime::Every(Time interval, std::function<void()> tick) const
{
    // Each event holds a copy of the function, so that the chain ends when Guard drops an event.
    const auto repeat = [this, interval, tick](const auto& self) -> void {
        tick();
        After(interval, [self] { self(self); });
    };
    After(NanoSeconds(static_cast<int64_t>(
              m_random->GetValue(0, static_cast<double>(interval.GetNanoSeconds())))),
          [repeat] { repeat(repeat); });
}

Ptr<GrpcClient>
PeerRuntime::Connect(const FabricEndpoint& remote) const
{
    const auto client = CreateObject<GrpcClient>(environment.transport,
                                                 environment.node,
                                                 remote.address,
                                                 remote.name);
    client->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
    client->SetAttribute("BackoffJitter", PointerValue(m_jitter));
    return client;
}

void
PeerRuntime::Panic() const
{
    After(Time(), m_crash);
}

void
PeerRuntime::Stop()
{
    m_life.Cut();
}

int64_t
PeerRuntime::GetSeconds() const
{
    return settings.epoch + Simulator::Now().GetNanoSeconds() / 1'000'000'000;
}

Time
PeerRuntime::GetClock() const
{
    return Seconds(settings.epoch) + Simulator::Now();
}

uint32_t
PeerRuntime::Draw(uint32_t bound) const
{
    return bound < 2 ? 0 : m_random->GetInteger(0, bound - 1);
}

std::vector<uint32_t>
PeerRuntime::Sample(uint32_t count, uint32_t bound, const std::function<bool(uint32_t)>& fits) const
{
    // The first steps of a Fisher-Yates shuffle (Knuth, TAOCP 2, section 3.4.2, algorithm P).
    std::map<uint32_t, uint32_t> moved; // the numbers that are not at their own place, by place
    const auto getAt = [&moved](uint32_t place) {
        const auto found = moved.find(place);
        return found == moved.end() ? place : found->second;
    };
    std::vector<uint32_t> sample;
    sample.reserve(std::min(count, bound));
    for (uint32_t left = bound; left > 0 && sample.size() < count; left--)
    {
        const uint32_t place = Draw(left);
        const uint32_t number = getAt(place);
        moved[place] = getAt(left - 1);
        if (!fits || fits(number))
        {
            sample.push_back(number);
        }
    }
    std::reverse(sample.begin(), sample.end());
    return sample;
}

} // namespace iotledger
} // namespace ns3
