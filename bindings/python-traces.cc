/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/device-node.h"
#include "ns3/fabric-client.h"
#include "ns3/mqtt-broker.h"
#include "ns3/queue-codec.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"
#include "ns3/verification-strategy.h"

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

// The trace sources that Python can listen to, with their arguments as plain values.
namespace
{

template <typename T>
void
Put(py::list& values, const T& value)
{
    values.append(PythonRun::ToPython(value));
}

template <typename First, typename Second, typename... Rest>
void
Put(py::list& values, const First& first, const Second& second, const Rest&... rest)
{
    Put(values, first);
    Put(values, second, rest...);
}

// A structure becomes several values.

void
Flatten(py::list& values, const MqttPublish& message)
{
    Put(values, message.topic, message.payload, message.qos);
}

void
Flatten(py::list& values, MqttReasonCode code)
{
    Put(values, Describe(code));
}

void
Flatten(py::list& values, MqttSessionEnd end)
{
    constexpr const char* NAMES[]{"disconnected",
                                  "lost",
                                  "timed-out",
                                  "taken-over",
                                  "refused",
                                  "protocol-error",
                                  "stopped"};
    Put(values, std::string(NAMES[static_cast<int>(end)]));
}

void
Flatten(py::list& values, const Publication& message)
{
    Put(values,
        message.topic,
        message.qos,
        message.bytes,
        message.latency,
        std::string(Publication::GetName(message.outcome)));
}

void
Flatten(py::list& values, const KeyOwner& owner)
{
    Put(values, owner.GetName());
}

void
Flatten(py::list& values, const VerificationResult& result)
{
    constexpr const char* NAMES[]{"ok", "mismatch", "timeout", "undeliverable"};
    Put(values, std::string(NAMES[static_cast<int>(result.outcome)]), result.replies);
}

void
Flatten(py::list& values, const TransactionResult& result)
{
    Put(values, result.transactionId, result.code, result.ended - result.submitted, result.block);
}

void
Flatten(py::list& values, const QueuePartitionId& partition)
{
    Put(values, partition.topic, partition.index);
}

template <typename T>
void
Flatten(py::list& values, const T& value)
{
    Put(values, value);
}

/// Limits how often a listener is called, so that the further events of a source cost almost
/// nothing.
struct CallQuota
{
    uint64_t calls{0}; //!< that are left
};

using Quota = std::shared_ptr<CallQuota>; //!< null: no limit

/// @return a sink that calls @p listener with the name of @p node and a list of the source's
/// arguments.
template <typename... Ts>
CallbackBase
MakePythonSink(const py::object& listener, const std::string& node, const Quota& quota)
{
    return MakeSink<Ts...>([listener, node, quota](Ts... arguments) {
        if (quota)
        {
            if (quota->calls == 0)
            {
                return;
            }
            --quota->calls;
        }
        py::list values;
        (Flatten(values, arguments), ...);
        PythonRun::GetCurrent().Call(listener, node, values);
    });
}

struct PythonSource
{
    const char* name;   //!< CLASS.SOURCE
    const char* fields; //!< names of the values, with spaces between them
    CallbackBase (*makeSink)(const py::object& listener,
                             const std::string& node,
                             const Quota& quota);
};

using Text = const std::string&;
using Publish = const MqttPublish&;
using Partition = const QueuePartitionId&;
constexpr const char* EVENTS = "EventLog.Added"; // the rows of events.csv

// clang-format off
constexpr PythonSource PYTHON_SOURCES[]{
    {EVENTS, "event detail", nullptr},
    {"DeviceNode.Published", "topic qos bytes latency outcome", MakePythonSink<const Publication&>},
    {"FabricClient.TransactionEnded", "number id code latency block", MakePythonSink<uint64_t, const TransactionResult&>},
    {"FabricOrderer.BlockAgreed", "channel block", MakePythonSink<Text, uint64_t>},
    {"FabricOrderer.BlockCut", "channel block reason transactions bytes", MakePythonSink<Text, uint64_t, Text, uint32_t, uint64_t>},
    {"FabricOrderer.LeaderElected", "channel leader term", MakePythonSink<Text, Text, uint64_t>},
    {"FabricOrderer.MessagesLost", "channel transactions", MakePythonSink<Text, uint64_t>},
    {"FabricPeer.BlockCommitted", "channel block transactions valid", MakePythonSink<Text, uint64_t, uint32_t, uint32_t>},
    {"FabricPeer.BlockValidated", "channel block", MakePythonSink<Text, uint64_t>},
    {"FabricPeer.Endorsed", "channel id duration", MakePythonSink<Text, Text, Time>},
    {"FabricPeer.ProposalRefused", "channel id reason", MakePythonSink<Text, Text, Text>},
    {"FabricPeer.TransactionRejected", "channel block id code", MakePythonSink<Text, uint64_t, Text, uint8_t>},
    {"MqttBroker.Connected", "client", MakePythonSink<Text>},
    {"MqttBroker.Delivered", "client topic payload qos bytes", MakePythonSink<Text, Publish, uint32_t>},
    {"MqttBroker.Disconnected", "client reason", MakePythonSink<Text, MqttSessionEnd>},
    {"MqttBroker.Dropped", "client topic payload qos", MakePythonSink<Text, Publish>},
    {"MqttBroker.Received", "client topic payload qos bytes arrived", MakePythonSink<Text, Publish, uint32_t, Time>},
    {"MqttBroker.Refused", "client reason", MakePythonSink<Text, MqttReasonCode>},
    {"MqttBroker.Subscribed", "client filter", MakePythonSink<Text, Text>},
    {"MqttClient.Connected", "client", MakePythonSink<Text>},
    {"MqttClient.Dropped", "client reason", MakePythonSink<Text, MqttReasonCode>},
    {"MqttClient.Lost", "client reason", MakePythonSink<Text, Text>},
    {"MqttClient.Received", "topic payload qos bytes arrived", MakePythonSink<Publish, uint32_t, Time>},
    {"MtpDevice.DataTried", "device sender operation decrypted payload", MakePythonSink<uint32_t, uint32_t, uint32_t, bool, const SharedBytes&>},
    {"MtpDevice.KeyGenerated", "device", MakePythonSink<uint32_t>},
    {"MtpSender.Started", "device operation owner", MakePythonSink<uint32_t, uint32_t, const KeyOwner&>},
    {"MtpSender.Verified", "device operation outcome replies", MakePythonSink<uint32_t, uint32_t, const VerificationResult&>},
    {"QueueBroker.Appended", "topic partition offset records bytes", MakePythonSink<Partition, int64_t, uint32_t, uint64_t>},
    {"QueueBroker.Committed", "topic partition offset", MakePythonSink<Partition, int64_t>},
    {"StreamServer.Published", "stream", MakePythonSink<Text>},
    {"StreamServer.Refused", "stream reason", MakePythonSink<Text, Text>},
};

// clang-format on

/// Connects @p listener to a source on the nodes that match. @return to how many programs
/// @param quota does not apply to the rows of events.csv
std::size_t
Listen(PythonRun& run,
       const std::string& name,
       const std::vector<std::string>& globs,
       const py::object& listener,
       const Quota& quota)
{
    auto* simulation = run.Use();
    const NodeSelection nodes(globs);
    const auto* source = std::find_if(std::begin(PYTHON_SOURCES),
                                      std::end(PYTHON_SOURCES),
                                      [&name](const auto& own) { return name == own.name; });
    if (!simulation || source == std::end(PYTHON_SOURCES))
    {
        return 0;
    }
    if (name == EVENTS)
    {
        simulation->GetNetwork().events.Listen(
            [&run, nodes, listener](Text node, Text event, Text detail) {
                if (nodes.Matches(node))
                {
                    py::list values;
                    Put(values, event, detail);
                    run.Call(listener, node, values);
                }
            });
        return 1;
    }
    const auto dot = name.find('.');
    TypeId type;
    std::size_t count = 0;
    if (TypeId::LookupByNameFailSafe("ns3::iotledger::" + name.substr(0, dot),
                                     &type)) // its library may not be loaded
    {
        simulation->Visit([&](Text node, Object& program) {
            const TypeId own = program.GetInstanceTypeId();
            if ((own == type || own.IsChildOf(type)) && nodes.Matches(node))
            {
                count += program.TraceConnectWithoutContext(name.substr(dot + 1),
                                                            source->makeSink(listener, node, quota))
                             ? 1
                             : 0;
            }
        });
    }
    return count;
}

} // namespace

void
BindTraces(py::module_& module, py::class_<PythonRun>& run)
{
    module.def(
        "trace_sources",
        [] {
            std::vector<std::pair<std::string, std::string>> sources;
            for (const auto& source : PYTHON_SOURCES)
            {
                sources.emplace_back(source.name, source.fields);
            }
            return sources;
        },
        "The names of the trace sources, each with the names of its values.");
    py::class_<CallQuota, Quota>(module, "CallQuota", "How often a listener may still be called.")
        .def(py::init<>())
        .def_readwrite("calls", &CallQuota::calls);
    run.def("listen",
            &Listen,
            py::arg("source"),
            py::arg("nodes"),
            py::arg("listener"),
            py::arg("quota") = Quota(),
            Locked());
}

} // namespace iotledger
} // namespace ns3
