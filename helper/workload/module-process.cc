/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "module-process.h"

#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <poll.h>
#include <sstream>
#include <sys/socket.h>
#include <thread>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr const char* CALIPER_WORKER_SCRIPT =
#include "caliper-worker.js.inc"
    ;

/// @return what Node.js has printed, on one line and without the stack frames of its own.
std::string
JoinNodeLines(const std::string& printed)
{
    std::string joined;
    std::istringstream lines(printed);
    for (std::string line; std::getline(lines >> std::ws, line);)
    {
        if (line.find("[eval]") == std::string::npos && line.find("node:") == std::string::npos &&
            !line.starts_with("KEYBOARD_INTERRUPT"))
        {
            joined.append(" | ").append(line);
        }
    }
    return joined;
}

} // namespace

ModuleProcess::ModuleProcess(Time timeout)
    : m_timeout(timeout)
{
    std::array<int, 2> ends{-1, -1};
    const bool isOpen = socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0;
    const FileDescriptor other(isOpen ? ends[1] : -1, "a socket");
    m_socket = FileDescriptor(ends[0], "a socket");
    // With --trace-sigint, an interrupt shows where a module hangs.
    ProgramCommand command{{"node", "--trace-sigint", "--eval", CALIPER_WORKER_SCRIPT}, "/"};
    command.input = other.Get();
    m_child.emplace(command, m_log);
}

std::string
ModuleProcess::Exchange(const std::string& line)
{
    using Clock = std::chrono::steady_clock;
    // The first answer includes the start of Node.js, which is not the module's time.
    const Time timeout = m_hasAnswered ? m_timeout : std::max(m_timeout, Seconds(60));
    const auto deadline = Clock::now() + std::chrono::milliseconds(timeout.GetMilliSeconds());
    const std::string event = line + "\n";
    std::size_t sent = 0;
    std::string answer;
    while (answer.empty() || answer.back() != '\n')
    {
        if (Clock::now() > deadline)
        {
            m_child->Interrupt();
            AwaitEnd();
            throw ProgramError(Format("it has computed, or waited for something outside the "
                                      "simulation, for longer than workload.moduleTimeout, {}{}",
                                      quantity::FormatTime(timeout),
                                      JoinNodeLines(m_log.GetTail())));
        }
        constexpr int POLL_INTERVAL = 100; // [ms]
        const bool isSending = sent < event.size();
        pollfd watched{m_socket.Get(), static_cast<short>(isSending ? POLLOUT : POLLIN), 0};
        if (poll(&watched, 1, POLL_INTERVAL) <= 0)
        {
            continue;
        }
        std::array<char, 65'536> buffer; // NOLINT(*-member-init): recv fills it
        const ssize_t moved =
            isSending
                ? send(watched.fd, &event[sent], event.size() - sent, MSG_NOSIGNAL | MSG_DONTWAIT)
                : recv(watched.fd, buffer.data(), buffer.size(), MSG_DONTWAIT);
        if (moved > 0 && isSending)
        {
            sent += moved;
        }
        else if (moved > 0)
        {
            answer.append(buffer.data(), moved);
        }
        else if (moved == 0 || (errno != EINTR && errno != EAGAIN))
        {
            const auto end = AwaitEnd();
            throw ProgramError(Format("Node.js has ended{}{}",
                                      end.empty() ? "" : " with " + end,
                                      JoinNodeLines(m_log.GetTail())));
        }
    }
    m_hasAnswered = true;
    return answer;
}

std::string
ModuleProcess::AwaitEnd()
{
    constexpr int STEPS = 500;
    for (int step = 0; step < STEPS && m_child->GetEnd().empty(); ++step)
    {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return m_child->GetEnd();
}

} // namespace iotledger
} // namespace ns3
