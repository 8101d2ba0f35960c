/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/cause-recorder.h"
#include "ns3/critical-path.h"
#include "ns3/timer-types.h"

#include <iterator>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

// The critical path of one operation. iotledger/_trace/spans.py reads it. Times are nanoseconds.
namespace
{

using NamesByNodeId = std::map<uint32_t, std::string>;

const char*
GetKindName(CauseObserver::Kind kind)
{
    static constexpr const char* NAMES[]{"computation",
                                         "disk",
                                         "transmission",
                                         "propagation",
                                         "queue",
                                         "retransmission",
                                         "timer",
                                         "departure",
                                         "arrival",
                                         "begin",
                                         "end",
                                         "subject",
                                         "join"};
    static_assert(std::size(NAMES) == static_cast<std::size_t>(CauseObserver::Kind::JOIN) + 1);
    return NAMES[static_cast<std::size_t>(kind)];
}

/// @return a tuple for each span: begin, end, kind, label, node, bytes, what it waited behind, and
/// the code of a timer
py::list
ListSpans(const std::vector<PathSpan>& spans, const NamesByNodeId& names)
{
    py::list rows;
    for (const auto& span : spans)
    {
        const auto name = names.find(span.step.node);
        const bool isTimer = span.step.kind == CauseObserver::Kind::TIMER;
        const auto label = isTimer ? NameTimer(span.step.label) : NamedTimer{"", span.step.label};
        rows.append(py::make_tuple(span.begin,
                                   span.end,
                                   GetKindName(span.step.kind),
                                   PythonRun::ToPython(label.name),
                                   name == names.end() ? "" : name->second,
                                   span.step.bytes,
                                   ListSpans(span.behind, names),
                                   std::string(label.code)));
    }
    return rows;
}

/// Starts @p run, and simulates it to just after the operation. @return its critical path;
/// None if more than @p limit steps happen while the operation lasts
py::object
FollowOperation(PythonRun& run,
                int64_t begin,
                int64_t end,
                const std::string& source,
                const std::string& target,
                const std::string& beginName,
                const std::string& endName,
                uint32_t limit)
{
    auto& network = run.Use()->GetNetwork();
    const auto recorder = CauseRecorder::Start(begin, end, limit);
    run.Start();
    recorder->WatchLinks();
    for (const auto* watched : network.resources->GetSources())
    {
        if (watched->node)
        {
            recorder->AddHost(PeekPointer(watched->host), watched->node->GetId());
        }
    }
    TracedOperation operation{begin,
                              end,
                              CauseGraph::NO_NODE,
                              CauseGraph::NO_NODE,
                              beginName,
                              endName};
    NamesByNodeId names;
    for (const auto& own : network.nodes)
    {
        const uint32_t id = own.node->GetId();
        names[id] = own.name;
        operation.source = own.name == source ? id : operation.source;
        operation.target = own.name == target ? id : operation.target;
    }
    constexpr double MARGIN = 1e-6; // [s] more than a double rounds away
    run.Advance(NanoSeconds(end).GetSeconds() + MARGIN);
    if (recorder->GetGraph().IsFull())
    {
        return py::none();
    }
    return ListSpans(FindCriticalPath(recorder->GetGraph(), operation), names);
}

} // namespace

void
BindCauses(py::class_<PythonRun>& run)
{
    run.def("follow",
            &FollowOperation,
            py::arg("begin"),
            py::arg("end"),
            py::arg("source"),
            py::arg("target"),
            py::arg("begin_name"),
            py::arg("end_name"),
            py::arg("limit"));
}

} // namespace iotledger
} // namespace ns3
