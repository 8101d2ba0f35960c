/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Four kinds of plug-ins, registered by name, in a scenario; own-parts.cc shows three others.
// An application asks for a service at the times of a source of arrivals, and a handler answers.
// A rate controller paces a workload, and a fault schedule crashes the broker of a sensor for 2 s.
// The program prints events.csv.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/simulator.h"

#include <filesystem>
#include <fstream>
#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

constexpr const char* SCENARIO = R"(
network: { fidelity: message }
traffic: { duration: 20s, publishers: { count: 1 } }
faultSchedule: outage
fabric: { orderers: 1, BatchTimeout: 200ms }
platform:
  duration: 20s
  providers: { count: 1, services: door, handler: once }
  applications: { count: 1, service: door, arrivals: doubling }
workload:
  clients: 1
  workers: 1
  rounds:
    - { label: paced, operation: getAllServices, txNumber: 3, rateControl: { type: paced } }
)";

/// Accepts the first request after 30 ms of computing, and refuses all later ones.
class Once : public ServiceHandler
{
  public:
    explicit Once(Executor& processor)
        : m_processor(processor)
    {
    }

    void Handle(const PlatformRequest& /* request */, Respond respond) override
    {
        constexpr int32_t CONFLICT = 409;
        const int32_t status = m_isOpen ? CONFLICT : 0;
        m_isOpen = true;
        m_processor.Submit(MilliSeconds(30), [respond, status] { respond(status, "open"); });
    }

  private:
    Executor& m_processor;
    bool m_isOpen{false};
};

/// Sends a transaction every 3 s.
class Paced : public RateController
{
  public:
    RateDecision Decide(Time now) override
    {
        return RateDecision::Until(now + Seconds(3));
    }
};

void
Register()
{
    OWN_HANDLERS.Register("once",
                          [](const ScenarioValue& /* parameters */,
                             const std::string& /* node */,
                             Executor& processor) { return std::make_shared<Once>(processor); });
    OWN_ARRIVALS.Register("doubling",
                          [](const ScenarioValue& /* parameters */, const std::string& /* node */) {
                              return [due = Seconds(1)]() mutable { return due += due; };
                          });
    OWN_RATE_CONTROLLERS.Register(
        "paced",
        [](const ScenarioValue& /* parameters */, const RateContext& /* context */) {
            return std::make_unique<Paced>();
        });
    OWN_FAULT_SCHEDULES.Register("outage",
                                 [](const ScenarioValue& /* parameters */, SharedNetwork& network) {
                                     Simulator::Schedule(Seconds(5), [&network] {
                                         network.AddFault("crash", "broker", Seconds(2));
                                     });
                                 });
}

} // namespace

int
main(int argc, char* argv[])
{
    std::string folder = "results/own-load";
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("out", "Folder for the results", folder);
    commandLine.Parse(argc, argv);

    Register();
    std::filesystem::create_directories(folder);
    RunScenario(Scenario::Parse(SCENARIO), 1, folder);
    std::cout << std::ifstream(folder + "/events.csv").rdbuf();
    return 0;
}
