/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "child-process.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>

extern char** environ; // NOLINT(readability-redundant-declaration): no header of macOS has it

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* GUARD = "trap '' HUP INT TERM; read -r line; kill -KILL 0";

std::vector<char*>
ListPointers(std::vector<std::string>& texts)
{
    std::vector<char*> pointers;
    pointers.reserve(texts.size() + 1);
    for (auto& text : texts)
    {
        pointers.push_back(text.data());
    }
    pointers.push_back(nullptr);
    return pointers;
}

std::vector<std::string>
MakeEnvironment(std::map<std::string, std::string> variables)
{
    for (char** entry = environ; *entry != nullptr; ++entry)
    {
        const std::string text = *entry;
        const auto name = text.substr(0, text.find('='));
        const auto value = text.substr(std::min(name.size() + 1, text.size()));
        // The allocator that simulations are given is not for other programs.
        if (name != "LD_PRELOAD" || value.find("libjemalloc") == std::string::npos)
        {
            variables.emplace(name, value);
        }
    }
    std::vector<std::string> entries;
    entries.reserve(variables.size());
    for (const auto& [name, value] : variables)
    {
        entries.emplace_back(name).append("=").append(value);
    }
    return entries;
}

/// @param input negative: none @param group to join; 0: a new one
pid_t
Spawn(const ProgramCommand& command, int input, int output, pid_t group)
{
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    input < 0 ? posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
              : posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&actions, output, STDERR_FILENO);
    posix_spawn_file_actions_addchdir_np(&actions, command.folder.c_str());

    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t signals;
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    sigfillset(&signals); // Python ignores SIGPIPE, which children would inherit
    posix_spawnattr_setsigdefault(&attributes, &signals);
    posix_spawnattr_setpgroup(&attributes, group);
    posix_spawnattr_setflags(&attributes,
                             POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK |
                                 POSIX_SPAWN_SETSIGDEF);

    auto arguments = command.arguments;
    auto environment = MakeEnvironment(command.environment);
    pid_t process = 0;
    const int error = posix_spawnp(&process,
                                   arguments.front().c_str(),
                                   &actions,
                                   &attributes,
                                   ListPointers(arguments).data(),
                                   ListPointers(environment).data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    if (error == ENOENT && arguments.front().find('/') == std::string::npos)
    {
        throw ProgramError("needs the program " + arguments.front() + ", which is not on PATH");
    }
    if (error != 0)
    {
        throw ProgramError(Format("cannot start {}: {}",
                                  arguments.front(),
                                  std::generic_category().message(error)));
    }
    return process;
}

void
Reap(pid_t process)
{
    while (waitpid(process, nullptr, 0) < 0 && errno == EINTR)
    {
    }
}

/// @return the CPU clocks of a group's processes; none on other systems than Linux
std::map<clockid_t, double>
FindCpuClocks([[maybe_unused]] pid_t group)
{
    std::map<clockid_t, double> clocks;
#ifdef __linux__
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error))
    {
        const auto process = static_cast<pid_t>(std::atoi(entry->path().filename().c_str()));
        clockid_t clock{};
        if (process > 0 && process != group && getpgid(process) == group &&
            clock_getcpuclockid(process, &clock) == 0)
        {
            clocks[clock] = 0;
        }
    }
#endif
    return clocks;
}

off_t
GetFileSize(int file)
{
    struct stat facts = {};

    return fstat(file, &facts) == 0 ? facts.st_size : 0;
}

std::string
ReadAt(int file, off_t offset, std::size_t size)
{
    std::string text(size, '\0');
    text.resize(std::max<ssize_t>(pread(file, text.data(), size, offset), 0));
    return text;
}

} // namespace

ProgramLog::ProgramLog()
{
    std::error_code error;
    const auto folder = std::filesystem::temp_directory_path(error);
    auto path = ((error ? "/tmp" : folder) / "iot-ledger-log-XXXXXX").string();
    m_file = FileDescriptor(mkostemp(path.data(), O_APPEND | O_CLOEXEC), "a file for its log");
    unlink(path.c_str());
}

int
ProgramLog::GetDescriptor() const
{
    return m_file.Get();
}

bool
ProgramLog::IsEmpty() const
{
    return GetFileSize(m_file.Get()) == 0;
}

off_t
ProgramLog::GetSize() const
{
    return GetFileSize(m_file.Get());
}

std::string
ProgramLog::GetTail(off_t from) const
{
    constexpr off_t MOST_BYTES = 16'384;
    constexpr int MOST_LINES = 100;
    const auto begin = std::max<off_t>(GetSize() - MOST_BYTES, from);
    const auto text = ReadAt(m_file.Get(), begin, MOST_BYTES);
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i)
    {
        const auto letter = static_cast<unsigned char>(text[i]);
        if (text.compare(i, 2, "\x1b[") == 0) // a color
        {
            i = std::min(text.find_first_not_of("0123456789;", i + 2), text.size());
        }
        else if (letter == '\n' || letter == '\t' || (letter >= ' ' && letter <= '~'))
        {
            plain += text[i];
        }
        else if (letter >= 0xc0) // the first byte of a character in UTF-8
        {
            plain += '?';
        }
    }
    plain.erase(plain.find_last_not_of(" \n") + 1);
    auto first = plain.size();
    for (int lines = 0; first > 0 && (plain[first - 1] != '\n' || ++lines < MOST_LINES);)
    {
        --first;
    }
    return plain.substr(first);
}

void
ProgramLog::Write(const std::string& path) const
{
    constexpr off_t PIECE = 1 << 16; // [B]
    std::ofstream out(path, std::ios::binary);
    for (off_t offset = 0, size = GetFileSize(m_file.Get()); offset < size; offset += PIECE)
    {
        out << ReadAt(m_file.Get(), offset, PIECE);
    }
    if (!out.flush())
    {
        throw std::runtime_error("cannot write " + path);
    }
}

std::optional<std::string>
ProgramLog::FindAfter(const std::string& words) const
{
    constexpr off_t PIECE = 1 << 16; // [B]
    constexpr off_t LONGEST = 1024;  // [B]
    const auto length = static_cast<off_t>(words.size());
    for (off_t offset = 0, size = GetFileSize(m_file.Get()); offset < size; offset += PIECE)
    {
        const auto at = ReadAt(m_file.Get(), offset, PIECE + length).find(words);
        if (at != std::string::npos)
        {
            const auto rest =
                ReadAt(m_file.Get(), offset + static_cast<off_t>(at) + length, LONGEST);
            return rest.substr(0, rest.find('\n'));
        }
    }
    return std::nullopt;
}

ChildProcess::ChildProcess(const ProgramCommand& command, const ProgramLog& log)
{
    std::array<int, 2> ends{-1, -1};
    const FileDescriptor input(pipe(ends.data()) == 0 ? ends[0] : -1, "a pipe");
    m_pipe = FileDescriptor(ends[1], "a pipe");
    m_leader = Spawn({{"/bin/sh", "-c", GUARD}, "/"}, input.Get(), log.GetDescriptor(), 0);
    try
    {
        m_child = Spawn(command, command.input, log.GetDescriptor(), m_leader);
    }
    catch (const ProgramError&)
    {
        Kill();
        throw;
    }
}

ChildProcess::~ChildProcess()
{
    Kill();
}

void
ChildProcess::Kill() const
{
    kill(-m_leader, SIGKILL); // the number is the group's until its leader is reaped
    if (m_child > 0 && !m_status)
    {
        kill(m_child, SIGKILL); // it may have left the group
        Reap(m_child);
    }
    Reap(m_leader);
}

void
ChildProcess::Interrupt() const
{
    if (!m_status)
    {
        kill(m_child, SIGINT);
    }
}

std::string
ChildProcess::GetEnd()
{
    int status = 0;
    if (!m_status && waitpid(m_child, &status, WNOHANG) != 0)
    {
        m_status = status;
    }
    if (!m_status)
    {
        return "";
    }
    return WIFSIGNALED(*m_status) ? Format("signal {}", WTERMSIG(*m_status))
                                  : Format("exit code {}", WEXITSTATUS(*m_status));
}

bool
ChildProcess::HasSucceeded() const
{
    return m_status == 0;
}

std::optional<double>
ChildProcess::GetCpuSeconds()
{
    if (!m_cpuTime)
    {
        m_cpuTime = FindCpuClocks(m_leader);
    }
    std::optional<double> sum;
    for (auto& [clock, seconds] : *m_cpuTime)
    {
        if (timespec time{}; clock_gettime(clock, &time) == 0)
        {
            seconds = static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
        }
        sum = sum.value_or(0) + seconds;
    }
    return sum;
}

} // namespace iotledger
} // namespace ns3
