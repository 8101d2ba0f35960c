/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/chaincode.h"

#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

// A chaincode that is written in Python, and its stub. iotledger/_parts/chaincode.py wraps them.
namespace
{

/// The stub during one call of a chaincode. Python may keep the handle longer.
struct StubHandle
{
    ChaincodeStub* stub;
    /// Of the call's queries. Python knows them by index, so that they end with the call.
    std::vector<std::shared_ptr<ChaincodeIterator<ChaincodeStub::KeyValue>>> results{};

    ChaincodeStub& Get() const
    {
        return stub ? *stub
                    : throw std::logic_error("the state is there only during the chaincode's call");
    }
};

class PythonChaincode : public Chaincode
{
  public:
    explicit PythonChaincode(py::object invoke)
        : m_invoke(std::move(invoke))
    {
    }

    ChaincodeResponse Invoke(ChaincodeStub& stub) override
    {
        const auto handle = py::cast(StubHandle{&stub});
        py::list arguments;
        for (const auto& argument : stub.GetArgs())
        {
            arguments.append(PythonRun::ToPython(argument));
        }
        const auto answer = PythonRun::GetCurrent().Call(m_invoke, handle, arguments);
        handle.cast<StubHandle&>() = StubHandle{nullptr};
        if (!answer || answer.is_none())
        {
            return ChaincodeResponse::Error(""); // the run has failed
        }
        auto [status, message, payload] =
            answer.cast<std::tuple<int32_t, std::string, std::string>>();
        return {status, std::move(message), std::move(payload)};
    }

  private:
    py::object m_invoke;
};

double
ToUnixTime(const ChaincodeTimestamp& time)
{
    return static_cast<double>(time.seconds) + time.nanoseconds / 1e9;
}

/// Binds the access to single keys. An empty collection stands for the public state.
void
BindKeys(py::class_<StubHandle>& stub)
{
    using Own = const StubHandle&;
    using Text = const std::string&;
    using Value = std::optional<py::bytes>;
    stub.def("get",
             [](Own own, Text collection, Text key) -> Value {
                 return collection.empty() ? own.Get().GetState(key)
                                           : own.Get().GetPrivateData(collection, key);
             })
        .def("put",
             [](Own own, Text collection, Text key, const py::bytes& value) {
                 collection.empty() ? own.Get().PutState(key, value)
                                    : own.Get().PutPrivateData(collection, key, value);
             })
        .def("delete",
             [](Own own, Text collection, Text key) {
                 collection.empty() ? own.Get().DelState(key)
                                    : own.Get().DelPrivateData(collection, key);
             })
        .def("hash",
             [](Own own, Text collection, Text key) -> Value {
                 return own.Get().GetPrivateDataHash(collection, key);
             })
        .def(
            "purge",
            [](Own own, Text collection, Text key) { own.Get().PurgePrivateData(collection, key); })
        .def("policy",
             [](Own own, Text collection, Text key) {
                 const auto policy = own.Get().GetValidationParameter(collection, key);
                 return policy.empty() ? "" : own.Get().DescribePolicy(policy);
             })
        .def("set_policy",
             [](Own own, Text collection, Text key, Text policy) {
                 own.Get().SetValidationParameter(collection,
                                                  key,
                                                  policy.empty() ? ""
                                                                 : own.Get().EncodePolicy(policy));
             })
        .def("start_write_batch", [](Own own) { own.Get().StartWriteBatch(); })
        .def("finish_write_batch", [](Own own) { own.Get().FinishWriteBatch(); });
}

/// Binds the queries. Each returns the index of its results, and a bookmark.
void
BindQueries(py::class_<StubHandle>& stub)
{
    using Own = StubHandle&;
    using Text = const std::string&;
    using Parts = const std::vector<std::string>&;
    using Page = ChaincodeStub::Page;
    static const auto keep = [](Own own, Page page) {
        own.results.emplace_back(std::move(page.results));
        return std::pair(own.results.size() - 1, std::move(page.bookmark));
    };
    stub.def("range",
             [](Own own, Text collection, Text start, Text end, int32_t size, Text bookmark) {
                 return keep(
                     own,
                     collection.empty()
                         ? own.Get().GetStateByRangeWithPagination(start, end, size, bookmark)
                         : Page{own.Get().GetPrivateDataByRange(collection, start, end), 0, {}});
             })
        .def("composite_range",
             [](Own own, Text collection, Text type, Parts parts, int32_t size, Text bookmark) {
                 return keep(own,
                             collection.empty()
                                 ? own.Get().GetStateByPartialCompositeKeyWithPagination(type,
                                                                                         parts,
                                                                                         size,
                                                                                         bookmark)
                                 : Page{own.Get().GetPrivateDataByPartialCompositeKey(collection,
                                                                                      type,
                                                                                      parts),
                                        0,
                                        {}});
             })
        .def("query",
             [](Own own, Text collection, Text query, int32_t size, Text bookmark) {
                 return keep(
                     own,
                     collection.empty()
                         ? own.Get().GetQueryResultWithPagination(query, size, bookmark)
                         : Page{own.Get().GetPrivateDataQueryResult(collection, query), 0, {}});
             })
        .def("next",
             [](Own own, std::size_t index) -> std::optional<std::pair<py::bytes, py::bytes>> {
                 own.Get(); // throws after the call
                 auto& results = *own.results.at(index);
                 if (!results.HasNext())
                 {
                     return std::nullopt;
                 }
                 const auto [key, value] = results.Next();
                 return std::pair(py::bytes(key), py::bytes(value));
             })
        .def("close",
             [](Own own, std::size_t index) {
                 if (own.stub)
                 {
                     own.results.at(index)->Close();
                 }
             })
        .def("composite_key",
             [](Own /* own */, Text type, Parts parts) {
                 return ChaincodeStub::CreateCompositeKey(type, parts);
             })
        .def("history", [](Own own, Text key) {
            std::vector<std::tuple<std::string, double, std::optional<py::bytes>>> writes;
            const auto found = own.Get().GetHistoryForKey(key);
            while (found->HasNext())
            {
                const auto write = found->Next();
                writes.emplace_back(write.txId,
                                    ToUnixTime(write.timestamp),
                                    write.isDelete ? std::nullopt
                                                   : std::optional<py::bytes>(write.value));
            }
            found->Close();
            return writes;
        });
}

void
BindProposal(py::class_<StubHandle>& stub)
{
    using Own = const StubHandle&;
    using Text = const std::string&;
    stub.def(
            "set_event",
            [](Own own, Text name, const py::bytes& payload) { own.Get().SetEvent(name, payload); })
        .def("invoke",
             [](Own own, Text name, const std::vector<py::bytes>& arguments) {
                 const auto response = own.Get().InvokeChaincode(
                     name,
                     std::vector<std::string>(arguments.begin(), arguments.end()));
                 return std::tuple(response.status,
                                   py::bytes(response.message),
                                   py::bytes(response.payload));
             })
        .def("transient",
             [](Own own) {
                 const auto& transient = own.Get().GetTransient();
                 return std::map<std::string, py::bytes>(transient.begin(), transient.end());
             })
        .def("signed_proposal",
             [](Own own) { return py::bytes(own.Get().GetSignedProposal().ToString()); })
        .def("caller",
             [](Own own) {
                 const auto caller = own.Get().GetCaller();
                 return std::tuple(caller.mspId,
                                   caller.id,
                                   caller.commonName,
                                   caller.attributes,
                                   caller.certificate);
             })
        .def("proposal", [](Own own) {
            const auto& call = own.Get();
            return std::tuple(call.GetTxId(),
                              call.GetChannelId(),
                              ToUnixTime(call.GetTxTimestamp()),
                              py::bytes(call.GetCreator().ToString()));
        });
}

} // namespace

std::shared_ptr<Chaincode>
MakePythonChaincode(py::object invoke)
{
    return std::make_shared<PythonChaincode>(std::move(invoke));
}

void
BindState(py::module_& module)
{
    static const py::handle refusal = py::exception<ChaincodeError>(module, "ChaincodeError");
    py::register_exception_translator([](std::exception_ptr thrown) {
        try
        {
            std::rethrow_exception(std::move(thrown));
        }
        catch (const ChaincodeError& error) // what() would end at a composite key's zero byte
        {
            PyErr_SetObject(refusal.ptr(), PythonRun::ToPython(error.GetMessage()).ptr());
        }
    });
    py::class_<StubHandle> stub(module,
                                "Stub",
                                "The state during a chaincode's call; iotledger.State wraps it.");
    BindKeys(stub);
    BindQueries(stub);
    BindProposal(stub);
}

} // namespace iotledger
} // namespace ns3
