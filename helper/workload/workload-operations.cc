/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "workload-operations.h"

#include "ns3/argument-template.h"
#include "ns3/scenario-fields.h"

#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

// hyperledger/fabric-samples, asset-transfer-basic: CreateAsset(id, color, size, owner, value) …
// An asset is created once and deleted once, so each round of these goes on after the last one.
const OperationTable ASSET_TRANSFER{
    {"InitLedger", {"InitLedger", {}, false}},
    {"CreateAsset", {"CreateAsset", {"asset${number}", "blue", "5", "${client}", "300"}, false}},
    {"ReadAsset", {"ReadAsset", {"asset${index}"}, true}},
    {"UpdateAsset", {"UpdateAsset", {"asset${index}", "red", "7", "${client}", "400"}, false}},
    {"DeleteAsset", {"DeleteAsset", {"asset${number}"}, false}},
    {"AssetExists", {"AssetExists", {"asset${index}"}, true}},
    {"TransferAsset", {"TransferAsset", {"asset${index}", "${client}"}, false}},
    {"GetAllAssets", {"GetAllAssets", {}, true}},
};

// The names, texts and their sizes are those of the requests measured on a real network: 525 B of
// arguments for a request (a device's identity has 208 B).
const std::string SERVICE_NAME = "svc-load";
const std::string SERVICE =
    R"({"name":"svc-load","deviceId":"${identity}","organizationId":"${msp}","version":1,)"
    R"("description":"Benchmark IoT service of the device","lastUpdateTime":"${time}"})";
const std::string DEVICE = R"({"id":"${identity}","organizationId":"${msp}","name":"load-device",)"
                           R"("description":"Benchmark device","lastUpdateTime":"${time}"})";
const std::string REQUEST = R"({"id":"${uuid}","time":"${time}","service":)" + SERVICE +
                            R"(,"method":"GET","arguments":["1.0","2.0","3.0"]})";
const std::string RESPONSE = R"({"requestId":"${uuid:request}","time":"${time}","statusCode":0,)"
                             R"("returnValue":"21.5 degrees Celsius, dry!!"})";

const OperationTable SERVICE_PLATFORM{
    {"registerDevice", {"device_registry:Register", {DEVICE}, false}},
    {"getDevice", {"device_registry:Get", {"${msp}", "${identity}"}, true}},
    {"getAllDevices", {"device_registry:GetAll", {"${msp}"}, true}},
    {"deregisterDevice", {"device_registry:Deregister", {DEVICE}, false}},
    {"registerService", {"service_registry:Register", {SERVICE}, false}},
    {"getService", {"service_registry:Get", {"${msp}", "${identity}", SERVICE_NAME}, true}},
    {"getAllServices", {"service_registry:GetAll", {"${msp}", "${identity}"}, true}},
    {"deregisterService", {"service_registry:Deregister", {SERVICE}, false}},
    {"request", {"service_broker:Request", {REQUEST}, false}},
    {"respond", {"service_broker:Respond", {RESPONSE}, false}},
    {"getRequest", {"service_broker:Get", {"${uuid:request}"}, true}},
    {"getAllRequests", {"service_broker:GetAll", {"${msp}", "${identity}", SERVICE_NAME}, true}},
    {"removeRequest", {"service_broker:Remove", {"${uuid:request}"}, false}},
};

const std::map<std::string, std::string> SECRET{{"value", "${bytes:100}"}};
const std::string COLLECTION = "${argument:collection}";

// As above, an operation that creates or deletes keys goes on after its last round.
const OperationTable KEY_VALUE{
    {"Noop", {"Noop", {}, true}},
    {"Put", {"Put", {"key${number}", "${bytes:100}"}, false}},
    {"PutT", {"PutT", {"key${number}"}, false, SECRET}},
    {"Put2", {"Put2", {"key${number}", "other${number}", "${bytes:100}"}, false}},
    {"Get", {"Get", {"key${index}"}, true}},
    {"GetPut", {"GetPut", {"key${index}", "key${index}", "${bytes:100}"}, false}},
    {"Del", {"Del", {"key${number}"}, false}},
    {"CreateAsset", ASSET_TRANSFER.at("CreateAsset")},
    {"Fill", {"Fill", {"${number}000", "1000"}, false}},
    {"Range", {"Range", {"k000000", "k000010"}, true}},
    {"Query", {"Query", {R"({"selector":{"Owner":"o${random:100}"}})"}, true}},
    {"SetEP", {"SetEP", {"key${index}", "${msp}"}, false}},
    {"GetEP", {"GetEP", {"key${index}"}, true}},
    {"PutPrivate", {"PutPrivate", {COLLECTION, "key${number}"}, false, SECRET}},
    {"GetPrivate", {"GetPrivate", {COLLECTION, "key${index}"}, true}},
    {"GetPrivateHash", {"GetPrivateHash", {COLLECTION, "key${index}"}, true}},
    {"DelPrivate", {"DelPrivate", {COLLECTION, "key${number}"}, false}},
    {"PurgePrivate", {"PurgePrivate", {COLLECTION, "key${number}"}, false}},
};

/// @param name dotted key of @p value @throws ScenarioError
void
CheckTemplate(const ScenarioValue& value, const std::string& name)
{
    try
    {
        [[maybe_unused]] const ArgumentTemplate checked(value.text);
    }
    catch (const std::invalid_argument& error)
    {
        RefuseValue(value, name, error.what());
    }
}

std::map<std::string, std::string>
ReadTransient(const ScenarioValue& map, const std::string& name)
{
    if (!map.IsMap())
    {
        RefuseValue(map, name, "a map of strings by name");
    }
    std::map<std::string, std::string> transient;
    for (const auto& entry : map.entries)
    {
        if (!entry.value.IsScalar())
        {
            RefuseValue(entry.value,
                        JoinKey(name, entry.key),
                        "a string (put JSON in single quotes)");
        }
        CheckTemplate(entry.value, JoinKey(name, entry.key));
        transient[entry.key] = entry.value.text;
    }
    return transient;
}

} // namespace

std::vector<std::string>
OperationSpec::GetTemplates() const
{
    auto texts = arguments;
    for (const auto& [name, text] : transient)
    {
        texts.push_back(text);
    }
    return texts;
}

const OperationTable&
GetShippedOperations(const std::string& chaincode)
{
    static const std::map<std::string, OperationTable> shipped{
        {"asset-transfer-basic", ASSET_TRANSFER},
        {"iot-service-platform", SERVICE_PLATFORM},
        {"key-value", KEY_VALUE},
    };
    static const OperationTable none;
    const auto table = shipped.find(chaincode);
    return table == shipped.end() ? none : table->second;
}

OperationTable
ReadOperations(const ScenarioFields& scenario, const std::string& chaincode)
{
    OperationTable table = GetShippedOperations(chaincode);
    for (const auto& further : scenario.GetEntries("fabric.chaincodes"))
    {
        for (const auto& [name, operation] : GetShippedOperations(further.GetText("chaincode")))
        {
            auto& added = table[further.GetLabel() + "/" + name] = operation;
            added.chaincode = further.GetLabel();
        }
    }
    for (const auto& entry : scenario.GetEntries("workload.operations"))
    {
        for (const auto& argument : entry.Find("arguments")->items)
        {
            CheckTemplate(argument, entry.GetName("arguments"));
        }
        table[entry.GetLabel()] = {
            entry.GetText("function"),
            entry.GetTexts("arguments"),
            entry.GetFlag("readOnly"),
            ReadTransient(GetField(entry.GetValue(), "transient"), entry.GetName("transient")),
            entry.GetTexts("endorsers"),
            entry.FindText("chaincode"),
            entry.FindText("organization")};
    }
    return table;
}

ScenarioValue
WriteOperations(const OperationTable& operations)
{
    auto map = WriteTexts({});
    for (const auto& [name, operation] : operations)
    {
        const auto* isReadOnly = operation.isReadOnly ? "true" : "false";
        auto& entry =
            map.Put(name, WriteTexts({{"function", operation.function}, {"readOnly", isReadOnly}}));
        entry.Put("arguments", WriteNames(operation.arguments));
        if (!operation.transient.empty())
        {
            entry.Put("transient", WriteTexts(operation.transient));
        }
        if (!operation.endorsers.empty())
        {
            entry.Put("endorsers", WriteNames(operation.endorsers));
        }
        if (!operation.chaincode.empty())
        {
            entry.Put("chaincode", ScenarioValue::MakeScalar(operation.chaincode));
        }
        if (!operation.organization.empty())
        {
            entry.Put("organization", ScenarioValue::MakeScalar(operation.organization));
        }
    }
    return map;
}

} // namespace iotledger
} // namespace ns3
