/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * The load generator of `iot-ledger calibrate --broker` and `iot-ledger reproduce broker`. It runs
 * one workload on a broker on loopback. Linux only.
 *
 * The request on standard input and the result on standard output are JSON objects, which
 * analysis/iotledger/_calibrate/load_generator.py writes and reads. An error is one line on
 * standard error, with the exit code 1.
 */

#include "telemetry-workload.h"
#include "verification-workload.h"

#include <chrono>
#include <csignal>
#include <ctime>
#include <iostream>
#include <nlohmann/json.hpp>
#include <thread>

using namespace mqttload;
using Json = nlohmann::json;

namespace
{

/// @return [s] the CPU time of a process, in user and kernel mode, once it has become idle.
double
ReadCpuTime(pid_t process)
{
    // Linux updates the time of another process only at a clock tick, or when that one sleeps.
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
    clockid_t clock{};
    timespec time{};
    if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &time) != 0)
    {
        throw std::runtime_error("the broker's process has ended");
    }
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) * 1e-9;
}

std::unique_ptr<Workload>
MakeWorkload(LoadClients& clients, const Json& request)
{
    if (request.contains("devices"))
    {
        const VerificationWorkload::Settings settings{request.at("devices"),
                                                      request.at("payload"),
                                                      request.at("arrivals")};
        return std::make_unique<VerificationWorkload>(clients, settings);
    }
    const TelemetryWorkload::Settings settings{request.at("publishers"),
                                               request.at("subscribers"),
                                               request.at("payload"),
                                               request.at("window"),
                                               request.at("duration")};
    return std::make_unique<TelemetryWorkload>(clients, settings);
}

Json
Measure(const Json& request)
{
    LoadClients clients(request.at("port"),
                        request.at("qos"),
                        request.at("tls"),
                        request.value("no_delay", true));
    const auto workload = MakeWorkload(clients, request);
    const pid_t broker = request.at("pid");

    const double atStart = ReadCpuTime(broker);
    clients.Connect(workload->GetClientCount());
    const double whenConnected = ReadCpuTime(broker);
    workload->Subscribe();
    clients.AwaitResponses();
    const double whenSubscribed = ReadCpuTime(broker);

    workload->WarmUp();
    clients.TakeTraffic();
    const double whenWarm = ReadCpuTime(broker);
    const double start = Now();
    const Completions completions = workload->Run();
    const double duration = Now() - start;
    const double whenDone = ReadCpuTime(broker);
    const Traffic traffic = clients.TakeTraffic();

    clients.Disconnect();
    const double atEnd = ReadCpuTime(broker);
    return {{"completions", completions.count},
            {"latency", completions.latencySum / static_cast<double>(completions.count)},
            {"duration", duration},
            {"cpu", whenDone - whenWarm},
            {"connect_cpu", (whenConnected - atStart) + (atEnd - whenDone)},
            {"subscribe_cpu", whenSubscribed - whenConnected},
            {"read", traffic.read},
            {"written", traffic.written}};
}

} // namespace

int
main()
{
    std::signal(SIGPIPE, SIG_IGN);
    try
    {
        std::cout << Measure(Json::parse(std::cin)) << '\n';
        return 0;
    }
    catch (const std::exception& error)
    {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
