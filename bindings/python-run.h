/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PYTHON_RUN_H
#define PYTHON_RUN_H

#include "ns3/library-component.h"
#include "ns3/lifeline.h"
#include "ns3/own-parts.h"
#include "ns3/scenario.h"
#include "ns3/simulation.h"

#include <array>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <pybind11/pybind11.h>
#include <pybind11/stl.h>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace py = pybind11;

class Chaincode;

/**
 * @brief Gives a thread that has the GIL the use of ns-3, while another thread's run goes without.
 *
 * ns-3 is not thread-safe: even reading a scenario copies pointers to attributes, whose reference
 * counts are not atomic. The run hands the lock over between two events. Locks may be nested.
 */
class PYBIND11_EXPORT Ns3Lock
{
  public:
    Ns3Lock(); //!< releases the GIL while it waits
    Ns3Lock(const Ns3Lock&) = delete;
    Ns3Lock& operator=(const Ns3Lock&) = delete;
    ~Ns3Lock();
};

using Locked = py::call_guard<Ns3Lock>; //!< for functions that any thread may call

/**
 * @brief A run that Python drives, and that calls Python. It is iotledger._core.Run.
 *
 * No exception of Python's passes through ns-3. The first one stops the simulator and is kept for
 * the caller, and no more Python runs after it. A run that calls Python holds the GIL, so that ns-3
 * may copy and free callbacks that hold objects of Python; other threads get the GIL whenever
 * Python runs, at least every 20 ms. Any other run holds the Ns3Lock instead.
 */
class PYBIND11_EXPORT PythonRun
{
  public:
    /// Waits for the run of another thread to be closed: ns-3 has one simulator for each process.
    /// @param heed is called every 20 ms, so that Python handles signals; None: nothing is
    /// @param partition the only one to simulate, of a run that is cut
    /// @throws std::logic_error if this thread has another run
    PythonRun(Scenario scenario,
              uint64_t run,
              std::string folder,
              const RunTraces& traces,
              py::object heed,
              std::optional<uint32_t> partition = {});
    PythonRun(const PythonRun&) = delete;
    PythonRun& operator=(const PythonRun&) = delete;
    ~PythonRun();

    static PythonRun& GetCurrent(); //!< whose simulation is being set up or goes on

    void Start();
    bool Advance(std::optional<double> until); //!< @param until [s] @return whether it can go on
    py::dict Finish();                         //!< @return its RunStatistics
    void Close(); //!< frees the simulator, and forgets what was registered

    /// Ends the run with @p exception, unless another has ended it.
    void Fail(const py::object& exception);

    /// Calls Python, unless the run has failed. @return the result; null if there is none
    template <typename... Arguments>
    py::object Call(const py::handle& function, const Arguments&... arguments)
    {
        if (!m_error.is_none())
        {
            return {};
        }
        const std::array<py::object, sizeof...(Arguments)> values{ToPython(arguments)...};
        std::array<PyObject*, sizeof...(Arguments) + 1> pointers{};
        for (std::size_t i = 0; i < values.size(); ++i)
        {
            pointers[i] = values[i].ptr();
        }
        return Take(PyObject_Vectorcall(function.ptr(), pointers.data(), values.size(), nullptr));
    }

    /// @return a callback that calls @p function without arguments.
    std::function<void()> Bind(py::object function);

    /// @return the simulation, which calls Python from now on; null once the run is closed.
    Simulation* Use();

    /// Has Close unregister a part.
    void Remember(const std::string& kind, const std::string& name);

    double GetNow() const;              //!< [s] of a closed run: when it ended
    const py::object& GetError() const; //!< None if there is none

    /// @return a function that tells whether the run is still open.
    auto Watch() const
    {
        return m_life.Watch();
    }

    static Time ToTime(
        double seconds); //!< @throws std::invalid_argument unless it is from 0 to 1e9

    // Plain values for Python. Bytes of a text that are no UTF-8 become surrogates, as in file
    // names.
    static py::object ToPython(const std::string& text);
    static py::object ToPython(const SharedBytes& bytes);
    static py::object ToPython(Time time); //!< [s]
    static py::object ToPython(
        const ScenarioValue& value); //!< numbers and flags are such, not text

    template <typename T>
    static py::object ToPython(const T& value)
    {
        if constexpr (std::is_base_of_v<py::handle, T>)
        {
            return py::reinterpret_borrow<py::object>(value);
        }
        else
        {
            return py::cast(value);
        }
    }

    /// @param result of a call; null: Python has raised an exception, which ends the run
    py::object Take(PyObject* result);

    static py::object TakeException(); //!< @return the one that Python has raised, with its
                                       //!< traceback

  private:
    static void Heed();
    Simulation& GetOpen() const; //!< @throws std::logic_error if it is closed

    /// Does @p work, without the GIL if it cannot call Python.
    void Work(const std::function<void()>& work);
    void LeavePython();    //!< exchanges the GIL for the Ns3Lock, unless the run calls Python
    void ReturnToPython(); //!< undoes that

    std::optional<Scenario> m_scenario; //!< a copy, as other Python threads go on meanwhile
    std::string m_folder;
    py::object m_heed;
    py::object m_error{py::none()};
    std::thread::id m_thread{std::this_thread::get_id()};
    std::chrono::steady_clock::time_point m_nextHeed;
    std::chrono::steady_clock::time_point m_nextHandOver; //!< to a thread that waits for ns-3
    PyThreadState* m_leftState{nullptr};                  //!< null: the run has the GIL
    bool m_callsPython{false};
    Time m_end;
    std::vector<std::pair<std::string, std::string>> m_registered; //!< kinds and names
    Lifeline m_life;
    std::unique_ptr<Simulation> m_simulation; //!< null: it is closed
};

/**
 * @param toSeconds reads a duration
 * @return `sleep(duration, participant, future)`, which returns whether it may be a step of an
 * endless loop. If the future is dropped at once, the participant's `_drop_sleep` is called.
 */
py::object MakeSleep(PythonRun& run, const py::object& toSeconds);

/**
 * @param toBytes reads a payload
 * @param ack and @param outcomes a named tuple of outcome and latency, and the outcomes' names;
 * they last for ever
 * @return `publish(topic, payload, size, qos, retain, future)`, which returns whether it may be a
 * step of an endless loop
 */
PYBIND11_EXPORT py::object MakePublish(DeviceNode& node,
                                       const py::object& toBytes,
                                       const py::type& ack,
                                       const py::tuple& outcomes);

/// @param invoke gets a Stub and the arguments, and returns status, message and payload
std::shared_ptr<Chaincode> MakePythonChaincode(py::object invoke);

/// Kind, name, key, place and parameters of a part of the user's that a scenario names.
using PackedOwnPart =
    std::tuple<std::string, std::string, std::string, std::pair<std::string, int>, py::object>;

std::vector<PackedOwnPart> PackOwnParts(const std::vector<OwnPartUse>& uses);

void BindState(py::module_& module);       //!< see python-state.cc, also for the one above
void BindDescription(py::module_& module); //!< see python-description.cc
void BindDiagnostics(py::module_& module); //!< see python-diagnostics.cc
void BindInputs(py::module_& module);      //!< see python-inputs.cc
void BindOutline(py::module_& module);     //!< see python-outline.cc
void BindKeyPlaces(py::module_& module);   //!< see python-overrides.cc
void BindOverride(py::module_& module);    //!< likewise
void BindProfiles(py::module_& module);    //!< see python-profiles.cc
void BindFuture(py::module_& module);      //!< see python-future.cc, also for the two above
void BindOwnParts(py::module_& module, py::class_<PythonRun>& run);   //!< see python-parts.cc
void BindTraces(py::module_& module, py::class_<PythonRun>& run);     //!< see python-traces.cc
void BindServe(py::module_& module, py::class_<PythonRun>& run);      //!< see python-serve.cc
void BindPartitions(py::module_& module, py::class_<PythonRun>& run); //!< see python-partition.cc
void BindCauses(py::class_<PythonRun>& run);                          //!< see python-causes.cc

/// Binds what a run without plug-ins does not need: parts, traces, serve and causes.
inline constexpr ComponentFunction<void(py::module_& module, py::class_<PythonRun>& run)>
    BIND_PLUG_INS{"python", "BIND_PLUG_INS"};

} // namespace iotledger
} // namespace ns3

#endif // PYTHON_RUN_H
