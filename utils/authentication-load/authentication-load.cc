/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/*
 * Measures authentications between many clients and one server, with Linux's sockets and OpenSSL,
 * for `reproduce authentication --measure`. It needs root, for its network namespaces.
 *
 * It reads one JSON object and prints one, as analysis/iotledger/reproduce/authentication_runs.py
 * writes and reads them. An error is one line on standard error, with the exit code 1.
 */

#include "replayed-tls.h"
#include "scheme-clients.h"
#include "scheme-servers.h"
#include "server-operations.h"
#include "system-calls.h"

#include <csignal>
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace authenticationload
{

namespace
{

using Json = nlohmann::json;

std::vector<RoundTrip>
ReadScheme(const Json& roundTrips)
{
    std::vector<RoundTrip> scheme;
    for (const auto& entry : roundTrips)
    {
        RoundTrip& roundTrip =
            scheme.emplace_back(RoundTrip{std::string(entry.at("request").get<std::size_t>(), '\0'),
                                          entry.at("reply")});
        for (const auto& [name, count] : entry.at("compute").items())
        {
            auto& operations = roundTrip.operations;
            operations.resize(operations.size() + count.get<std::size_t>(),
                              PrepareServerOperation(name));
        }
    }
    return scheme;
}

TlsOptions
ReadTlsOptions(const Json& tls)
{
    const int version = tls.at("version") == "1.2" ? TLS1_2_VERSION : TLS1_3_VERSION;
    return {tls.at("folder"), tls.at("group"), version, tls.at("mutual"), tls.at("resumed")};
}

/// @param receiveBuffer [B] the kernel's limit for UDP; 0: its default
int
OpenServerSocket(bool usesUdp, int receiveBuffer)
{
    const int server = usesUdp ? Check(socket(AF_INET, SOCK_DGRAM, 0), "socket") : OpenTcpSocket();
    if (receiveBuffer > 0) // Linux doubles the option's value: see socket(7)
    {
        SetOption(server, SOL_SOCKET, SO_RCVBUFFORCE, receiveBuffer / 2);
    }
    Endpoint own(SERVER_ADDRESS, PORT);
    Check(bind(server, own.Get(), own.size), "bind");
    if (!usesUdp)
    {
        Check(listen(server, 4096), "listen"); // the default of net.core.somaxconn
    }
    return server;
}

/// Binds the process to a processor, on which it runs before other programs if it is allowed to.
void
TakeProcessor(int processor)
{
    cpu_set_t processors;
    CPU_ZERO(&processors);
    CPU_SET(processor, &processors);
    Check(sched_setaffinity(0, sizeof(processors), &processors), "sched_setaffinity");
    const sched_param priority{1};
    sched_setscheduler(0, SCHED_FIFO, &priority);
}

/// @return the process that runs @p serve, and ends with this one
pid_t
StartServer(int processor, const std::function<void()>& serve)
{
    const pid_t server = Check(fork(), "fork");
    if (server == 0)
    {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        TakeProcessor(processor);
        serve();
    }
    usleep(50'000); // it gets ready
    return server;
}

/// @return a time for each client, at first 0, in memory that is shared with the server's process
std::atomic<double>*
ShareTimes()
{
    void* memory = mmap(nullptr,
                        MOST_CLIENTS * sizeof(std::atomic<double>),
                        PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS,
                        -1,
                        0);
    Check(memory == MAP_FAILED ? -1 : 0, "mmap");
    return static_cast<std::atomic<double>*>(memory);
}

Json
Measure(const Json& request)
{
    std::optional<ReplayedTls> tls;
    if (request.contains("tls"))
    {
        tls.emplace(ReadTlsOptions(request["tls"]));
    }
    const auto scheme = tls ? tls->roundTrips : ReadScheme(request.at("round_trips"));
    const bool usesUdp = request.at("transport") == "udp";
    const SchemeClients::Load load{request.at("starts"), request.at("window")};

    IsolatedLink link(request.at("delay"), request.at("loss"), request.at("seed"));
    link.Enter(IsolatedLink::SERVER);
    const int socket = OpenServerSocket(usesUdp, request.at("receive_buffer"));
    auto* const handshakeEnds = ShareTimes();
    const pid_t server = StartServer(request.at("server_processor"), [&] {
        if (tls)
        {
            ServeTls(socket, tls->server.get(), handshakeEnds);
        }
        usesUdp ? ServeUdp(socket, scheme) : ServeTcp(socket, scheme);
    });
    clockid_t serverClock{};
    Check(-clock_getcpuclockid(server, &serverClock), "clock_getcpuclockid");

    TakeProcessor(request.at("client_processor"));
    SchemeClients generator(link, scheme, usesUdp);
    const double cpuBefore = ReadClock(serverClock);
    const auto& clients = generator.Run(load);
    const double elapsed = ReadClock() - clients.front().start;
    if (waitpid(server, nullptr, WNOHANG) != 0)
    {
        throw std::runtime_error("the server has failed");
    }
    const double cpu = ReadClock(serverClock) - cpuBefore;

    std::vector<double> latencies;
    for (std::size_t place = 0; place < clients.size(); ++place)
    {
        const double end = tls ? handshakeEnds[place].load() : clients[place].end;
        if (end > 0 && end - clients[place].start <= TIMEOUT)
        {
            latencies.push_back(end - clients[place].start);
        }
    }
    return {{"latencies", latencies},
            {"cpu", cpu},
            {"elapsed", elapsed},
            {"spread", clients.back().start - clients.front().start},
            {"library", OpenSSL_version(OPENSSL_VERSION)}};
}

} // namespace

} // namespace authenticationload

int
main()
{
    try
    {
        std::signal(SIGPIPE, SIG_IGN);
        std::cout << authenticationload::Measure(nlohmann::json::parse(std::cin)) << "\n";
        return 0;
    }
    catch (const std::exception& error)
    {
        std::cerr << error.what() << "\n";
        return 1;
    }
}
