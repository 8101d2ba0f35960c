/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/generator-seed.h"
#include "ns3/own-parts.h"
#include "ns3/run-interruption.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/shared-bytes.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cmath>
#include <mutex>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

PythonRun* g_currentRun{nullptr}; //!< changed with the GIL

std::mutex g_ns3;
std::mutex g_turnstile;        //!< held by who is next, so that a run cannot take g_ns3 right back
std::atomic<int> g_waiting{0}; //!< threads that wait for g_ns3
thread_local int g_nesting{0}; //!< of this thread's locks

/// Call it without the GIL, which the holder of the lock may need.
void
LockNs3()
{
    if (g_nesting++ == 0)
    {
        ++g_waiting;
        const std::lock_guard next(g_turnstile);
        g_ns3.lock();
        --g_waiting;
    }
}

void
UnlockNs3()
{
    if (--g_nesting == 0)
    {
        g_ns3.unlock();
    }
}

/// @return whether Python would write a number so: 007 and 1_0 are text.
bool
LooksLikeNumber(const std::string& text)
{
    const std::size_t first = text.find_first_not_of("+-");
    const bool hasZeros =
        first < 2 && text[first] == '0' && first + 1 < text.size() && text[first + 1] != '.';
    return first < 2 && !hasZeros && text.find_first_not_of("0123456789+-.eE") == std::string::npos;
}

} // namespace

Ns3Lock::Ns3Lock()
{
    if (g_nesting > 0 || (g_waiting == 0 && g_ns3.try_lock()))
    {
        ++g_nesting;
        return;
    }
    auto* state = PyEval_SaveThread();
    LockNs3();
    // While Python exits, this call ends a daemon thread, which must not take the lock along.
    std::unique_ptr<std::mutex, void (*)(std::mutex*)> held(&g_ns3,
                                                            [](std::mutex*) { UnlockNs3(); });
    PyEval_RestoreThread(state);
    std::ignore = held.release();
}

Ns3Lock::~Ns3Lock()
{
    UnlockNs3();
}

PythonRun::PythonRun(Scenario scenario,
                     uint64_t run,
                     std::string folder,
                     const RunTraces& traces,
                     py::object heed,
                     std::optional<uint32_t> partition)
    : m_scenario(std::move(scenario)),
      m_folder(std::move(folder)),
      m_heed(std::move(heed))
{
    while (g_currentRun)
    {
        if (g_currentRun->m_thread == m_thread)
        {
            throw std::logic_error("a run cannot begin within another");
        }
        if (PyErr_CheckSignals() != 0)
        {
            throw py::error_already_set();
        }
        const py::gil_scoped_release release;
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    SeedGenerators(m_scenario->GetPoint(), run);
    m_simulation = std::make_unique<Simulation>(m_scenario->GetPoint(), run, traces, partition);
    g_currentRun = this;
    SimulatedClock::SetWatcher(m_heed.is_none() ? nullptr : &Heed);
    if (!m_heed.is_none())
    {
        RunInterruption::SetCheck([] {
            Heed();
            return !GetCurrent().m_error.is_none();
        });
    }
}

PythonRun::~PythonRun()
{
    Close();
}

PythonRun&
PythonRun::GetCurrent()
{
    return *g_currentRun;
}

void
PythonRun::Start()
{
    Work([this] { GetOpen().Start(m_folder); });
}

bool
PythonRun::Advance(std::optional<double> until)
{
    const Time time = until ? ToTime(*until) : Time::Max();
    bool goesOn = false;
    if (m_error.is_none())
    {
        Work([&] { goesOn = GetOpen().Advance(time); });
    }
    return goesOn;
}

py::dict
PythonRun::Finish()
{
    RunStatistics statistics;
    Work([&] { statistics = GetOpen().Finish(); });
    py::dict digests;
    for (const auto& [profile, digest] : statistics.profileDigests)
    {
        digests[py::str(profile)] = digest;
    }
    py::dict result;
    result["events"] = statistics.events;
    result["simulated_seconds"] = statistics.simulatedSeconds;
    result["profile_digests"] = digests;
    result["warnings"] = statistics.warnings;
    py::list diagnostics; // as plain data, which partitions can send to each other
    for (auto& diagnostic : statistics.diagnostics)
    {
        diagnostics.append(py::cast(std::move(diagnostic)).attr("to_dict")());
    }
    result["diagnostics"] = diagnostics;
    return result;
}

void
PythonRun::Close()
{
    if (!m_simulation)
    {
        return;
    }
    m_end = Simulator::Now();
    m_life.Cut();
    SimulatedClock::SetWatcher(nullptr);
    RunInterruption::SetCheck(nullptr);
    auto simulation = std::move(m_simulation);
    Work([&simulation] { simulation.reset(); });
    for (const auto& [kind, name] : m_registered)
    {
        OwnParts::Set(kind, name, {});
    }
    m_scenario.reset(); // it may hold attributes, and the next run may be another thread's
    m_heed = py::none();
    g_currentRun = nullptr;
}

void
PythonRun::Fail(const py::object& exception)
{
    if (m_error.is_none() && m_simulation)
    {
        m_error = exception;
        Simulator::Stop();
    }
}

std::function<void()>
PythonRun::Bind(py::object function)
{
    return [this, function = std::move(function)] { Call(function); };
}

Simulation*
PythonRun::Use()
{
    m_callsPython = true;
    return m_simulation.get();
}

void
PythonRun::Remember(const std::string& kind, const std::string& name)
{
    m_registered.emplace_back(kind, name);
}

double
PythonRun::GetNow() const
{
    return static_cast<double>((m_simulation ? Simulator::Now() : m_end).GetNanoSeconds()) / 1e9;
}

const py::object&
PythonRun::GetError() const
{
    return m_error;
}

Time
PythonRun::ToTime(double seconds)
{
    constexpr double LONGEST = 1e9; // [s] a ninth of what a Time holds
    if (!(seconds >= 0 && seconds <= LONGEST))
    {
        throw std::invalid_argument("expected a time from 0 to 1e9 s, got " +
                                    std::string(py::repr(py::float_(seconds))));
    }
    return NanoSeconds(std::llround(seconds * 1e9));
}

py::object
PythonRun::ToPython(const std::string& text)
{
    return py::reinterpret_steal<py::object>(
        PyUnicode_DecodeUTF8(text.data(), static_cast<Py_ssize_t>(text.size()), "surrogateescape"));
}

py::object
PythonRun::ToPython(const SharedBytes& bytes)
{
    py::bytes copy(nullptr, bytes.GetSize());
    bytes.CopyTo(reinterpret_cast<uint8_t*>(PyBytes_AS_STRING(copy.ptr())));
    return std::move(copy);
}

py::object
PythonRun::ToPython(Time time)
{
    return py::float_(static_cast<double>(time.GetNanoSeconds()) / 1e9);
}

py::object
PythonRun::ToPython(const ScenarioValue& value)
{
    using Kind = ScenarioValue::Kind;
    if (value.kind == Kind::LIST)
    {
        py::list items;
        for (const auto& item : value.items)
        {
            items.append(ToPython(item));
        }
        return std::move(items);
    }
    if (value.kind == Kind::MAP)
    {
        py::dict entries;
        for (const auto& entry : value.entries)
        {
            entries[ToPython(entry.key)] = ToPython(entry.value);
        }
        return std::move(entries);
    }
    const auto& text = value.text;
    if (value.kind == Kind::NOTHING)
    {
        return py::none();
    }
    if (std::ranges::contains(std::array{"true", "True", "TRUE", "false", "False", "FALSE"}, text))
    {
        return py::bool_(text.size() == 4);
    }
    char* end = nullptr;
    const double number =
        LooksLikeNumber(text) ? PyOS_string_to_double(text.c_str(), &end, nullptr) : 0;
    PyErr_Clear();
    if (end != text.c_str() + text.size())
    {
        return ToPython(text);
    }
    return text.find_first_of(".eE") == std::string::npos ? py::object(py::int_(py::str(text)))
                                                          : py::float_(number);
}

void
PythonRun::Heed()
{
    auto& run = GetCurrent();
    const auto begin = std::chrono::steady_clock::now();
    if (begin >= run.m_nextHeed || (g_waiting > 0 && begin >= run.m_nextHandOver))
    {
        run.ReturnToPython();
        run.Call(run.m_heed);
        run.LeavePython();
        const auto end = std::chrono::steady_clock::now();
        run.m_nextHeed = end + std::chrono::milliseconds(20);
        run.m_nextHandOver = end + (end - begin); // the run keeps half of the time
    }
}

py::object
PythonRun::Take(PyObject* result)
{
    if (!result)
    {
        Fail(TakeException());
    }
    return py::reinterpret_steal<py::object>(result);
}

py::object
PythonRun::TakeException()
{
    const py::error_already_set raised;
    if (raised.trace())
    {
        PyException_SetTraceback(raised.value().ptr(), raised.trace().ptr());
    }
    return raised.value();
}

Simulation&
PythonRun::GetOpen() const
{
    if (!m_simulation)
    {
        throw std::logic_error("this run is over");
    }
    return *m_simulation;
}

void
PythonRun::Work(const std::function<void()>& work)
{
    LeavePython();
    try
    {
        work();
    }
    catch (...)
    {
        ReturnToPython();
        throw;
    }
    ReturnToPython();
}

void
PythonRun::LeavePython()
{
    if (m_callsPython)
    {
        return;
    }
    m_leftState = PyEval_SaveThread();
    LockNs3();
    if (m_callsPython) // another thread has just added a listener
    {
        ReturnToPython();
    }
}

void
PythonRun::ReturnToPython()
{
    if (auto* state = std::exchange(m_leftState, nullptr))
    {
        UnlockNs3();
        PyEval_RestoreThread(state);
    }
}

} // namespace iotledger
} // namespace ns3
