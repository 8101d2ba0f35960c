/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/block-cut-rule.h"
#include "ns3/device-node.h"
#include "ns3/fabric-client.h"
#include "ns3/mtp-topic.h"
#include "ns3/own-parts.h"
#include "ns3/platform-records.h"
#include "ns3/rate-controller.h"
#include "ns3/service-application.h"
#include "ns3/service-handler.h"
#include "ns3/simulator.h"
#include "ns3/witness-inquiry.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

// The parts that users write in Python, as the library sees them. Each passes its calls on to an
// object of Python, which iotledger/_parts/parts.py has made.
namespace
{

using Texts = std::vector<std::string>;

/// What Python has of an object of a run. Python may keep it longer than the run lasts; its methods
/// then do nothing.
template <typename T>
struct Handle
{
    T* target;
    decltype(std::declval<PythonRun>().Watch()) isAlive{PythonRun::GetCurrent().Watch()};

    T* Get() const
    {
        return isAlive() ? target : nullptr;
    }
};

template <typename... Arguments>
py::object
Call(const py::handle& function, const Arguments&... arguments)
{
    return PythonRun::GetCurrent().Call(function, arguments...);
}

/// @param object null if the run has failed before it was made
template <typename... Arguments>
py::object
CallMethod(const py::object& object, const char* method, const Arguments&... arguments)
{
    return object && PythonRun::GetCurrent().GetError().is_none()
               ? Call(object.attr(method), arguments...)
               : py::object();
}

/// @param size [B] of the whole, if it is to be longer than @p bytes
SharedBytes
ToPayload(const py::bytes& bytes, uint64_t size)
{
    const SharedBytes head{std::string_view(bytes)};
    return size > head.GetSize() ? head.WithZeros(size - head.GetSize()) : head;
}

DeviceNode::Done<VerificationResult>
BindVerified(py::object done)
{
    return [done = std::move(done)](const VerificationResult& result) {
        Call(done,
             static_cast<int>(result.outcome),
             result.replies,
             result.errors,
             result.missing,
             result.finding);
    };
}

/**
 * Makes Python's bytes of received payloads. All receivers of a payload that ends in many zeros
 * share one object, and its zeros are left to the allocator, which need not touch their pages.
 */
class ReceivedPayloads
{
  public:
    py::object Convert(const SharedBytes& payload)
    {
        const uint64_t size = payload.GetSize();
        if (payload.GetZeroTail() < FEW_ZEROS)
        {
            return PythonRun::ToPython(payload);
        }
        std::string_view head(reinterpret_cast<const char*>(payload.GetHead()),
                              payload.GetHeadSize());
        head = head.substr(0, head.find_last_not_of('\0') + 1);
        if (const auto found = m_padded.find({size, head}); found != m_padded.end())
        {
            return found->second;
        }
        if (m_bytes > m_mostBytes)
        {
            ForgetUnused();
        }
        auto bytes = py::handle(reinterpret_cast<PyObject*>(&PyBytes_Type))(size); // by calloc
        char* const data = PyBytes_AS_STRING(bytes.ptr());
        head.copy(data, head.size());
        m_padded.emplace(std::pair(size, std::string_view(data, head.size())), bytes);
        m_bytes += size;
        return bytes;
    }

  private:
    static constexpr uint64_t FEW_ZEROS = 1024;
    static constexpr uint64_t SPARE_BYTES = 1 << 20; //!< [B] that may be kept for nobody

    void ForgetUnused()
    {
        for (auto entry = m_padded.begin(); entry != m_padded.end();)
        {
            const bool isUsed = entry->second.ref_count() > 1;
            m_bytes -= isUsed ? 0 : entry->first.first;
            entry = isUsed ? std::next(entry) : m_padded.erase(entry);
        }
        m_mostBytes = 2 * m_bytes + SPARE_BYTES;
    }

    /// By size, and by the object's own bytes before the zeros.
    std::map<std::pair<uint64_t, std::string_view>, py::object> m_padded;
    uint64_t m_bytes{0};               //!< [B] of all these
    uint64_t m_mostBytes{SPARE_BYTES}; //!< [B] before those are dropped that no program keeps
};

class PythonDevice : public DeviceProgram
{
  public:
    PythonDevice(const py::object& make,
                 const ScenarioValue& parameters,
                 DeviceNode& node,
                 std::shared_ptr<ReceivedPayloads> payloads)
        : m_part(
              Call(make, parameters, node.GetName(), node.GetNumber(), Handle<DeviceNode>{&node})),
          m_payloads(std::move(payloads))
    {
    }

    void Start() override
    {
        CallMethod(m_part, "start");
    }

    void Stop(bool hasCrashed) override
    {
        CallMethod(m_part, "stop", hasCrashed);
    }

    void HandleMessage(const MqttPublish& message) override
    {
        CallMethod(m_part,
                   "take_message",
                   message.topic,
                   m_payloads->Convert(message.payload),
                   message.qos,
                   message.retain,
                   message.packetId,
                   message.dup);
    }

    void HandleData(const std::string& sender, const SharedBytes& data) override
    {
        CallMethod(m_part, "take_data", sender, m_payloads->Convert(data));
    }

    void HandleConnected() override
    {
        CallMethod(m_part, "take_connection");
    }

    void HandleLost(const std::string& why) override
    {
        CallMethod(m_part, "take_loss", why);
    }

    bool StartsBeforeConnecting() const override
    {
        return m_part.attr("sets_will_first").cast<bool>();
    }

  private:
    py::object m_part;
    std::shared_ptr<ReceivedPayloads> m_payloads; //!< of all devices with this program
};

class PythonVerification : public VerificationStrategy
{
  public:
    PythonVerification(py::object make, const ScenarioValue& parameters)
        : m_make(std::move(make)),
          m_parameters(PythonRun::ToPython(parameters))
    {
    }

    void Install(const VerificationParts& parts) override
    {
        VerificationStrategy::Install(parts);
        m_part = Call(m_make,
                      m_parameters,
                      KeyOwner::Device(parts.number).GetName(),
                      parts.number,
                      Handle<PythonVerification>{this});
    }

    using VerificationStrategy::Verify;

    void Verify(uint32_t operation, const PublicKey& target, EndedCallback ended) override
    {
        m_operation = operation;
        m_target = target;
        m_ended = std::move(ended);
        m_heard = {};
        CallMethod(m_part, "verify", target.owner.GetName(), target.key);
    }

    void Cancel() override
    {
        m_inquiry.Cancel();
        if (std::exchange(m_ended, nullptr))
        {
            CallMethod(m_part, "cancel");
        }
    }

    void Forget() override
    {
        Cancel();
        CallMethod(m_part, "forget");
    }

    void HandleMessage(const MtpMessage& message) override
    {
        if (const auto* answer = std::get_if<MtpAnswer>(&message))
        {
            m_inquiry.HandleAnswer(m_parts, *answer);
        }
    }

    /// @return the numbers of the other devices whose keys this one holds.
    std::vector<uint32_t> ListOthers() const
    {
        auto devices = m_parts.keys->GetStore(KeyOwner::Kind::DEVICE).GetOwners();
        std::erase(devices, m_parts.number);
        return devices;
    }

    /// @param chosen witnesses, each asked by itself; none: all, by one message
    void Ask(const std::optional<std::vector<uint32_t>>& chosen, const py::object& done)
    {
        if (!m_ended)
        {
            throw std::logic_error("witnesses can be asked only while a key is verified");
        }
        const auto witnesses = chosen ? *chosen : GetWitnesses(m_target.owner);
        Texts topics(chosen ? witnesses.size() : 1, mtptopic::VERIFY);
        for (std::size_t i = 0; chosen && i < witnesses.size(); ++i)
        {
            topics[i] = mtptopic::Device(witnesses[i]);
        }
        m_inquiry.Start(m_parts,
                        m_operation,
                        m_target,
                        topics,
                        witnesses,
                        [this, tell = BindVerified(done)](const VerificationResult& result) {
                            m_heard.replies += result.replies;
                            m_heard.errors.insert(m_heard.errors.end(),
                                                  result.errors.begin(),
                                                  result.errors.end());
                            m_heard.missing = result.missing;
                            tell(result);
                        });
    }

    /// @param outcome a VerificationOutcome
    void End(int outcome, const std::string& finding)
    {
        m_inquiry.Cancel();
        m_heard.outcome = static_cast<VerificationOutcome>(outcome);
        m_heard.finding = finding;
        if (const auto ended = std::exchange(m_ended, nullptr))
        {
            ended(VerificationResult(m_heard)); // it may begin the next
        }
    }

    Strand& GetStrand() const
    {
        return *m_parts.strand;
    }

  protected:
    void DoDispose() override
    {
        m_ended = nullptr;
        m_inquiry.Cancel();
        m_make = m_parameters = m_part = py::object();
        VerificationStrategy::DoDispose();
    }

  private:
    py::object m_make;
    py::object m_parameters;
    py::object m_part;
    uint32_t m_operation{0};
    PublicKey m_target;
    EndedCallback m_ended;      //!< null: no verification is under way
    VerificationResult m_heard; //!< of the witnesses so far
    WitnessInquiry m_inquiry;
};

/// By which Python answers one request.
struct ResponseHandle
{
    ServiceHandler::Respond respond;
    decltype(std::declval<PythonRun>().Watch()) isAlive{PythonRun::GetCurrent().Watch()};
};

class PythonHandler : public ServiceHandler
{
  public:
    explicit PythonHandler(py::object part)
        : m_part(std::move(part))
    {
    }

    void Handle(const PlatformRequest& request, Respond respond) override
    {
        py::list arguments;
        for (const auto& argument : request.arguments.value_or(Texts()))
        {
            arguments.append(PythonRun::ToPython(argument));
        }
        CallMethod(m_part,
                   "handle",
                   request.service.name,
                   request.method,
                   arguments,
                   ResponseHandle{std::move(respond)});
    }

    void Crash() override
    {
        CallMethod(m_part, "forget");
    }

  private:
    py::object m_part;
};

class PythonRateController : public RateController
{
  public:
    PythonRateController(py::object decide, std::shared_ptr<TransactionStatistics> statistics)
        : m_decide(std::move(decide)),
          m_statistics(std::move(statistics))
    {
    }

    RateDecision Decide(Time now) override
    {
        const auto& counts = *m_statistics;
        const auto wait = Call(m_decide,
                               now - counts.GetStart(),
                               counts.GetSubmitted(),
                               counts.GetUnfinished(),
                               counts.GetSuccessful().count,
                               counts.GetFailed().count,
                               counts.GetMeanLatency().value_or(Time()));
        if (!wait || wait.is_none())
        {
            return {RateDecision::Kind::COMPLETION, Time()};
        }
        const Time time = PythonRun::ToTime(wait.cast<double>());
        return {time.IsZero() ? RateDecision::Kind::NOW : RateDecision::Kind::SLEEP, time};
    }

  private:
    py::object m_decide;
    std::shared_ptr<TransactionStatistics> m_statistics;
};

/// Passes on only what has changed, so that a call takes no longer for a large batch.
class PythonCutRule : public BlockCutRule
{
  public:
    explicit PythonCutRule(py::object decide)
        : m_decide(std::move(decide))
    {
    }

    CutDecision Decide(const PendingBatch& batch) override
    {
        py::list newBlocks;
        const auto unseen = std::min<uint64_t>(batch.blocksCut - m_seen, batch.blocks.size());
        for (auto block = batch.blocks.end() - static_cast<std::ptrdiff_t>(unseen);
             block != batch.blocks.end();
             ++block)
        {
            newBlocks.append(py::make_tuple(block->transactions,
                                            block->bytes,
                                            PythonRun::ToPython(block->cut),
                                            block->reason));
        }
        m_seen = batch.blocksCut;
        const bool hasArrived = batch.event == PendingBatch::Event::ARRIVAL;
        const auto answer = Call(m_decide,
                                 batch.now,
                                 hasArrived ? py::cast(batch.envelopes.back().size) : py::none(),
                                 batch.event == PendingBatch::Event::TIMER,
                                 batch.envelopes.size(),
                                 batch.bytes,
                                 py::object(newBlocks),
                                 batch.maxMessageCount,
                                 batch.preferredMaxBytes,
                                 batch.batchTimeout);
        if (!answer || answer.is_none())
        {
            return {};
        }
        if (py::isinstance<py::tuple>(answer))
        {
            const auto [reason, count] = answer.cast<std::pair<std::string, std::size_t>>();
            return CutDecision::Cut(reason, count);
        }
        return CutDecision::SetTimer(PythonRun::ToTime(answer.cast<double>()));
    }

  private:
    py::object m_decide;
    uint64_t m_seen{0}; //!< blocks that Python has been told of
};

/// Has the run make the parts of this kind and name by @p make.
void
Register(PythonRun& run, const std::string& kind, const std::string& name, const py::object& make)
{
    using Parameters = const ScenarioValue&;
    run.Use();
    run.Remember(kind, name);
    if (kind == OWN_DEVICES.kind)
    {
        const auto payloads = std::make_shared<ReceivedPayloads>();
        OWN_DEVICES.Register(name, [make, payloads](Parameters parameters, DeviceNode& node) {
            return std::make_unique<PythonDevice>(make, parameters, node, payloads);
        });
    }
    else if (kind == OWN_CHAINCODES.kind)
    {
        OWN_CHAINCODES.Register(name, [make](Parameters parameters, const std::string& peer) {
            return MakePythonChaincode(Call(make, parameters, peer));
        });
    }
    else if (kind == OWN_VERIFICATIONS.kind)
    {
        OWN_VERIFICATIONS.Register(name, [make](Parameters parameters) {
            return CreateObject<PythonVerification>(make, parameters);
        });
    }
    else if (kind == OWN_HANDLERS.kind)
    {
        OWN_HANDLERS.Register(
            name,
            [make](Parameters parameters, const std::string& node, Executor& processor) {
                return std::make_shared<PythonHandler>(
                    Call(make, parameters, node, Handle<Executor>{&processor}));
            });
    }
    else if (kind == OWN_ARRIVALS.kind)
    {
        OWN_ARRIVALS.Register(name, [make](Parameters parameters, const std::string& node) {
            return [next = Call(make, parameters, node), sum = Time()]() mutable {
                const auto gap = Call(next);
                // The first time after the end is the last that is asked for, so that the sum stays
                // small.
                return gap && !gap.is_none() ? sum += PythonRun::ToTime(gap.cast<double>())
                                             : Time::Max();
            };
        });
    }
    else if (kind == OWN_RATE_CONTROLLERS.kind)
    {
        OWN_RATE_CONTROLLERS.Register(
            name,
            [make](Parameters parameters, const RateContext& context) {
                return std::make_unique<PythonRateController>(
                    Call(make, parameters, context.worker, context.workers, context.round),
                    context.statistics);
            });
    }
    else if (kind == OWN_CUT_RULES.kind)
    {
        OWN_CUT_RULES.Register(name, [make](Parameters parameters, const std::string& orderer) {
            return std::make_shared<PythonCutRule>(Call(make, parameters, orderer));
        });
    }
    else if (kind == "check") // Python calls it, once the tables are written
    {
        OwnParts::Set(kind, name, true);
    }
    else
    {
        OWN_FAULT_SCHEDULES.Register(name,
                                     [make](Parameters parameters, SharedNetwork& /* network */) {
                                         Call(make, parameters);
                                     });
    }
}

/// @return a method of a Handle that calls @p act with its target, as long as the run is open.
template <typename T, typename... Arguments>
auto
WhileOpen(void (*act)(T&, Arguments...))
{
    return [act](const Handle<T>& handle, Arguments... arguments) {
        if (auto* target = handle.Get())
        {
            act(*target, arguments...);
        }
    };
}

/// @return a function that closes the stream of events.
py::object
ListenToChaincode(const Handle<DeviceNode>& node,
                  const std::string& chaincode,
                  std::optional<uint64_t> startBlock,
                  const std::string& afterTransaction,
                  const py::object& received,
                  const py::object& ended)
{
    DeviceNode::Close close;
    if (node.Get())
    {
        close = node.Get()->Listen(
            {chaincode,
             startBlock,
             afterTransaction,
             [received](const ChaincodeEventNotice& event) {
                 Call(received, event.name, event.payload, event.block, event.transactionId);
             },
             [ended](const std::string& error) { Call(ended, error); }});
    }
    return py::cpp_function([node, close] {
        if (node.Get())
        {
            close();
        }
    });
}

void
BindDevice(py::module_& module)
{
    using Done = const py::object&;
    using Text = const std::string&;
    py::class_<Handle<DeviceNode>>(module, "Device", "A device of a run; iotledger.Node wraps it.")
        .def("compute", WhileOpen(+[](DeviceNode& node, double seconds, Done done) {
                 node.Compute(PythonRun::ToTime(seconds), PythonRun::GetCurrent().Bind(done));
             }))
        .def("compute_operations",
             WhileOpen(+[](DeviceNode& node, const DeviceNode::Counts& operations, Done done) {
                 node.ComputeOperations(operations, PythonRun::GetCurrent().Bind(done));
             }))
        .def("begin_operation",
             [](const Handle<DeviceNode>& node, Text name) {
                 return node.Get() ? node.Get()->BeginOperation(name) : 0;
             })
        .def("end_operation",
             WhileOpen(+[](DeviceNode& node, uint64_t number, int outcome, Text cause) {
                 node.EndOperation(number, static_cast<DeviceOperation::Outcome>(outcome), cause);
             }))
        .def("connect", WhileOpen(+[](DeviceNode& node) { node.Connect(); }))
        .def("disconnect", WhileOpen(+[](DeviceNode& node, double timeout, Done done) {
                 node.Disconnect(PythonRun::ToTime(timeout), PythonRun::GetCurrent().Bind(done));
             }))
        .def("deep_sleep",
             WhileOpen(
                 +[](DeviceNode& node, double seconds, double timeout, Done asleep, Done awake) {
                     node.DeepSleep(PythonRun::ToTime(seconds),
                                    PythonRun::ToTime(timeout),
                                    PythonRun::GetCurrent().Bind(asleep),
                                    PythonRun::GetCurrent().Bind(awake));
                 }))
        .def("make_publish",
             [](const Handle<DeviceNode>& node,
                Done toBytes,
                const py::type& ack,
                const py::tuple& outcomes) {
                 return MakePublish(*node.target, toBytes, ack, outcomes);
             })
        .def("subscribe",
             WhileOpen(
                 +[](DeviceNode& node, Text filter, uint8_t qos, bool resubscribes, Done done) {
                     node.Subscribe(
                         filter,
                         qos,
                         [done](bool isGranted) { Call(done, isGranted); },
                         resubscribes);
                 }))
        .def("set_will",
             WhileOpen(
                 +[](DeviceNode& node, Text topic, py::bytes payload, uint8_t qos, bool retain) {
                     node.SetWill(MqttWill{topic, ToPayload(payload, 0), qos, retain});
                 }))
        .def("clear_will", WhileOpen(+[](DeviceNode& node) { node.SetWill(std::nullopt); }))
        .def("set_manual_ack", WhileOpen(+[](DeviceNode& node, bool on) { node.SetManualAck(on); }))
        .def("acknowledge", WhileOpen(+[](DeviceNode& node, uint16_t packetId, uint8_t qos) {
                 node.Acknowledge(packetId, qos);
             }))
        .def("is_session_present",
             [](const Handle<DeviceNode>& node) {
                 return node.Get() && node.Get()->IsSessionPresent();
             })
        .def("listen", &ListenToChaincode)
        .def("unsubscribe",
             WhileOpen(+[](DeviceNode& node, Text filter) { node.Unsubscribe(filter); }))
        .def("verify",
             WhileOpen(+[](DeviceNode& node,
                           Text owner,
                           const std::optional<py::bytes>& data,
                           uint64_t size,
                           Done done) {
                 node.Verify(owner,
                             data ? std::optional(ToPayload(*data, size)) : std::nullopt,
                             BindVerified(done));
             }))
        .def("invoke",
             WhileOpen(+[](DeviceNode& node,
                           const std::vector<py::bytes>& arguments,
                           bool isReadOnly,
                           bool isEndorseOnly,
                           const std::map<std::string, py::bytes>& transient,
                           const Texts& endorsers,
                           Text chaincode,
                           Text preparedId,
                           const py::bytes& preparedPayload,
                           Done done) {
                 node.Invoke({Texts(arguments.begin(), arguments.end()),
                              isReadOnly,
                              {transient.begin(), transient.end()},
                              endorsers,
                              chaincode,
                              isEndorseOnly,
                              preparedId,
                              ToPayload(preparedPayload, 0)},
                             [done, isEndorseOnly](const TransactionResult& result) {
                                 Call(done,
                                      result.IsSuccess() || (isEndorseOnly && result.prepared),
                                      result.code,
                                      result.payload,
                                      result.prepared ? result.prepared->payload : SharedBytes(),
                                      result.error,
                                      result.transactionId,
                                      result.block,
                                      result.ended - result.submitted);
                             });
             }))
        .def("call",
             WhileOpen(+[](DeviceNode& node,
                           Text service,
                           Text method,
                           const Texts& arguments,
                           Done done) {
                 node.Call(service,
                           method,
                           arguments,
                           [done, start = Simulator::Now()](const ServiceCall& call) {
                               Call(done,
                                    call.outcome,
                                    call.code,
                                    call.returnValue,
                                    Simulator::Now() - start);
                           });
             }))
        .def("record",
             WhileOpen(+[](DeviceNode& node, const DeviceNode::Row& row) { node.Record(row); }))
        .def("set_unread",
             WhileOpen(
                 +[](DeviceNode& node, uint64_t taken, double waited, uint64_t drops, double wait) {
                     const double second = Seconds(1).GetDouble();
                     node.SetUnread({{taken, waited * second, 0, drops}, Seconds(wait)});
                 }))
        .def("finish", WhileOpen(+[](DeviceNode& node) { node.Finish(); }))
        .def("is_connected", [](const Handle<DeviceNode>& node) {
            return node.Get() && node.Get()->IsConnected();
        });
}

} // namespace

void
BindOwnParts(py::module_& module, py::class_<PythonRun>& run)
{
    using Done = const py::object&;
    using Verifier = PythonVerification;
    BindDevice(module);
    BindState(module);
    py::class_<Handle<Verifier>>(module, "Verifier", "A device that verifies keys.")
        .def("others",
             [](const Handle<Verifier>& own) {
                 return own.Get() ? own.Get()->ListOthers() : std::vector<uint32_t>();
             })
        .def("ask",
             WhileOpen(+[](Verifier& own,
                           const std::optional<std::vector<uint32_t>>& chosen,
                           Done done) { own.Ask(chosen, done); }))
        .def("end", WhileOpen(+[](Verifier& own, int outcome, const std::string& finding) {
                 own.End(outcome, finding);
             }))
        .def("compute", WhileOpen(+[](Verifier& own, double seconds, Done done) {
                 own.GetStrand().Submit(PythonRun::ToTime(seconds),
                                        PythonRun::GetCurrent().Bind(done));
             }));
    py::class_<Handle<Executor>>(module, "Processor", "The CPU of a service provider.")
        .def("compute", WhileOpen(+[](Executor& own, double seconds, Done done) {
                 own.Submit(PythonRun::ToTime(seconds), PythonRun::GetCurrent().Bind(done));
             }));
    py::class_<ResponseHandle>(module, "Response", "The pending response to a request.")
        .def("send", [](ResponseHandle& own, int32_t status, const std::string& value) {
            if (const auto respond = std::exchange(own.respond, nullptr); respond && own.isAlive())
            {
                respond(status, value);
            }
        });
    run.def("register", &Register, py::arg("kind"), py::arg("name"), py::arg("make"));
}

const ComponentDefinition PLUG_IN_BINDINGS(BIND_PLUG_INS, [](py::module_& module, auto& run) {
    BindOwnParts(module, run);
    BindTraces(module, run);
    BindServe(module, run);
    BindCauses(run);
});

} // namespace iotledger
} // namespace ns3
