/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/serve-part.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulator.h"

#include <functional>
#include <stdexcept>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

// The ports of a run that is served. iotledger/_serve/serving.py has the real sockets and the
// real clock.

namespace
{

/// The ServePart of a run, as long as that is open.
struct PythonPorts
{
    ServePart& Get() const
    {
        if (!isOpen())
        {
            throw std::logic_error("this run is over");
        }
        return *part;
    }

    ServePart* part;
    std::function<bool()> isOpen;
};

PythonPorts
ServeRun(PythonRun& run)
{
    auto* simulation = run.Use();
    auto* part = simulation ? simulation->Find<ServePart>() : nullptr;
    if (!part)
    {
        throw std::logic_error("this run has no ports");
    }
    part->Serve([simulation] { simulation->Pause(); });
    return {part, run.Watch()};
}

std::vector<ServePart::Facts>
DescribePorts(const PythonPorts& ports)
{
    std::vector<ServePart::Facts> all;
    for (const auto& way : ports.Get().GetWays())
    {
        const auto& port = way.port;
        all.push_back(way.facts);
        all.back().insert(
            {{"protocol", port.protocol}, {"node", port.node}, {"server", port.server}});
    }
    return all;
}

py::list
TakeAnswers(const PythonPorts& ports)
{
    py::list answers;
    for (const auto& answer : ports.Get().GetRelay().TakeAnswers())
    {
        answers.append(py::make_tuple(static_cast<int>(answer.kind),
                                      answer.connection,
                                      PythonRun::ToPython(answer.data)));
    }
    return answers;
}

} // namespace

void
BindServe(py::module_& module, py::class_<PythonRun>& run)
{
    py::class_<PythonPorts>(module,
                            "Ports",
                            "Where real programs enter a run. Kinds are those of RelayEntry.")
        .def("describe", &DescribePorts)
        .def("credentials", [](const PythonPorts& own) { return own.Get().GetCredentials(); })

        .def("next_time",
             [](const PythonPorts& own) {
                 own.Get();
                 return static_cast<double>(SimulatedClock::GetNextTime().GetNanoSeconds()) / 1e9;
             })
        .def("feed",
             [](const PythonPorts& own,
                uint8_t kind,
                uint64_t connection,
                const py::bytes& data,
                double seconds) {
                 own.Get().Feed({static_cast<RelayEntry::Kind>(kind),
                                 connection,
                                 SharedBytes(std::string_view(data)),
                                 PythonRun::ToTime(seconds)});
             })
        .def("take", &TakeAnswers)
        .def("flush", [](const PythonPorts& own) { return own.Get().Flush(); });
    run.def("serve", &ServeRun, "Makes the run pause after its warm-up, and write a recording.");
}

} // namespace iotledger
} // namespace ns3
