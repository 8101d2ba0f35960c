/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-value-chaincode.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

using Texts = std::vector<std::string>;

struct KeyValueFunction
{
    std::size_t parameters;
    std::string (*run)(ChaincodeStub& stub, const Texts& parameters);
    bool takesMore{false};
};

int32_t
ReadCount(const std::string& text, int32_t most)
{
    int32_t count = 0;
    const auto* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, count);
    if (error != std::errc() || stop != end || count < 0 || count > most)
    {
        throw ChaincodeError(Format("expected a whole number from 0 to {}, got '{}'", most, text));
    }
    return count;
}

const std::string&
GetTransientValue(const ChaincodeStub& stub)
{
    if (stub.GetTransient().empty())
    {
        throw ChaincodeError(stub.GetFunction() + " expects its value as transient data");
    }
    return stub.GetTransient().begin()->second;
}

std::string
CountResults(const ChaincodeStub::StateIterator& results)
{
    uint64_t count = 0;
    uint64_t bytes = 0;
    for (; results->HasNext(); ++count)
    {
        bytes += results->Next().value.size();
    }
    results->Close();
    return std::to_string(count) + " " + std::to_string(bytes);
}

std::string
CountPage(const ChaincodeStub::Page& page)
{
    return CountResults(page.results) + " " + page.bookmark;
}

std::string
Write(ChaincodeStub& stub, const std::string& key, const std::string& value)
{
    stub.PutState(key, value);
    return {};
}

/// Writes the transient value under all keys. @param parameters the collection, then the keys
std::string
WritePrivate(ChaincodeStub& stub, const Texts& parameters)
{
    for (std::size_t i = 1; i < parameters.size(); ++i)
    {
        stub.PutPrivateData(parameters[0], parameters[i], GetTransientValue(stub));
    }
    return {};
}

std::string
SetKeyPolicy(ChaincodeStub& stub,
             const std::string& collection,
             const std::string& key,
             std::string policy)
{
    if (!policy.empty() && policy.find('(') == std::string::npos)
    {
        std::set<std::string> mspIds; // sorted, as fabric-chaincode-go's pkg/statebased has them
        std::istringstream list(policy);
        for (std::string mspId; std::getline(list >> std::ws, mspId, ',');)
        {
            mspIds.insert(mspId);
        }
        policy.clear();
        for (const auto& mspId : mspIds)
        {
            policy += (policy.empty() ? "AND('" : ", '") + mspId + ".peer'";
        }
        policy += ")";
    }
    stub.SetValidationParameter(collection, key, policy.empty() ? "" : stub.EncodePolicy(policy));
    return {};
}

std::string
GetKeyPolicy(ChaincodeStub& stub, const std::string& collection, const std::string& key)
{
    const auto policy = stub.GetValidationParameter(collection, key);
    return policy.empty() ? "" : stub.DescribePolicy(policy);
}

constexpr int32_t MOST_RESULTS = 100'000; // of a page, and documents of one call of Fill

std::string
Fill(ChaincodeStub& stub, const Texts& parameters)
{
    const auto first = ReadCount(parameters[0], 1'000'000'000);
    const auto end = first + ReadCount(parameters[1], MOST_RESULTS);
    for (auto i = first; i < end; ++i)
    {
        const auto digits = std::to_string(i);
        const auto key =
            "k" + std::string(6 - std::min<std::size_t>(digits.size(), 6), '0') + digits;
        std::ostringstream json;
        json << R"({"AppraisedValue":)" << i % 10 << R"(,"Color":"blue","ID":")" << key
             << R"(","Owner":"o)" << i / 10 << R"(","Size":)" << i % 10 << "}";
        stub.PutState(key, json.str());
    }
    return {};
}

std::string
CallOther(ChaincodeStub& stub, const Texts& parameters)
{
    const auto response =
        stub.InvokeChaincode(parameters[0], {parameters.begin() + 1, parameters.end()});
    if (response.status >= ChaincodeResponse::ERROR_THRESHOLD)
    {
        throw ChaincodeError(response.message + response.payload);
    }
    return response.payload;
}

const std::map<std::string, KeyValueFunction>&
GetKeyValueFunctions()
{
    using Stub = ChaincodeStub;
    // clang-format off
    static const std::map<std::string, KeyValueFunction> functions{
        {"Noop", {0, [](Stub&, const Texts&) { return std::string(); }}},
        {"Put", {2, [](Stub& s, const Texts& p) { return Write(s, p[0], p[1]); }}},
        {"PutT", {1, [](Stub& s, const Texts& p) { return Write(s, p[0], GetTransientValue(s)); }}},
        {"Put2", {3, [](Stub& s, const Texts& p) {
            s.PutState(p[0], p[2]);
            return Write(s, p[1], p[2]); }}},
        {"Get", {1, [](Stub& s, const Texts& p) { return s.GetState(p[0]).value_or(""); }}},
        {"GetPut", {3, [](Stub& s, const Texts& p) {
            s.GetState(p[0]);
            return Write(s, p[1], p[2]); }}},
        {"Del", {1, [](Stub& s, const Texts& p) {
            s.DelState(p[0]);
            return std::string(); }}},
        {"Fill", {2, Fill}},
        {"Range", {2, [](Stub& s, const Texts& p) {
            return CountResults(s.GetStateByRange(p[0], p[1])); }}},
        {"RangePut", {3, [](Stub& s, const Texts& p) {
            return Write(s, p[2], CountResults(s.GetStateByRange(p[0], p[1]))); }}},
        {"RangePage", {4, [](Stub& s, const Texts& p) {
            const auto size = ReadCount(p[2], MOST_RESULTS);
            return CountPage(s.GetStateByRangeWithPagination(p[0], p[1], size, p[3])); }}},
        {"Query", {1, [](Stub& s, const Texts& p) { return CountResults(s.GetQueryResult(p[0])); }}},
        {"QueryPut", {2, [](Stub& s, const Texts& p) {
            return Write(s, p[1], CountResults(s.GetQueryResult(p[0]))); }}},
        {"QueryPage", {3, [](Stub& s, const Texts& p) {
            const auto size = ReadCount(p[1], MOST_RESULTS);
            return CountPage(s.GetQueryResultWithPagination(p[0], size, p[2])); }}},
        {"PutEP", {3, [](Stub& s, const Texts& p) {
            s.PutState(p[0], p[1]);
            return SetKeyPolicy(s, "", p[0], p[2]); }}},
        {"SetEP", {2, [](Stub& s, const Texts& p) { return SetKeyPolicy(s, "", p[0], p[1]); }}},
        {"GetEP", {1, [](Stub& s, const Texts& p) { return GetKeyPolicy(s, "", p[0]); }}},
        {"PutPrivate", {2, WritePrivate, true}},
        {"GetPrivate", {2, [](Stub& s, const Texts& p) {
            return s.GetPrivateData(p[0], p[1]).value_or(""); }}},
        {"GetPutPrivate", {2, [](Stub& s, const Texts& p) {
            s.GetPrivateData(p[0], p[1]);
            return WritePrivate(s, p); }}},
        {"GetPrivateHash", {2, [](Stub& s, const Texts& p) {
            return SharedBytes(s.GetPrivateDataHash(p[0], p[1]).value_or("")).ToHex(); }}},
        {"DelPrivate", {2, [](Stub& s, const Texts& p) {
            s.DelPrivateData(p[0], p[1]);
            return std::string(); }}},
        {"PurgePrivate", {2, [](Stub& s, const Texts& p) {
            s.PurgePrivateData(p[0], p[1]);
            return std::string(); }}},
        {"RangePrivate", {3, [](Stub& s, const Texts& p) {
            return CountResults(s.GetPrivateDataByRange(p[0], p[1], p[2])); }}},
        {"RangePrivatePut", {3, [](Stub& s, const Texts& p) {
            return Write(s, "count", CountResults(s.GetPrivateDataByRange(p[0], p[1], p[2]))); }}},
        {"QueryPrivate", {2, [](Stub& s, const Texts& p) {
            return CountResults(s.GetPrivateDataQueryResult(p[0], p[1])); }}},
        {"SetPrivateEP", {3, [](Stub& s, const Texts& p) {
            return SetKeyPolicy(s, p[0], p[1], p[2]); }}},
        {"GetPrivateEP", {2, [](Stub& s, const Texts& p) { return GetKeyPolicy(s, p[0], p[1]); }}},
        {"Call", {2, CallOther, true}},
    };
    // clang-format on
    return functions;
}

} // namespace

ChaincodeResponse
KeyValueChaincode::Invoke(ChaincodeStub& stub)
{
    const auto name = stub.GetFunction();
    if (name == "CreateAsset")
    {
        return m_assets.Invoke(stub);
    }
    const auto found = GetKeyValueFunctions().find(name);
    if (found == GetKeyValueFunctions().end())
    {
        return ChaincodeResponse::Error("Function " + name + " not found in contract");
    }
    const auto& function = found->second;
    const auto parameters = stub.GetParameters();
    if (parameters.size() < function.parameters ||
        (parameters.size() > function.parameters && !function.takesMore))
    {
        return ChaincodeResponse::Error(
            Format("Incorrect number of params. Expected {}, received {}",
                   function.parameters,
                   parameters.size()));
    }
    return ChaincodeResponse::Success(function.run(stub, parameters));
}

} // namespace iotledger
} // namespace ns3
