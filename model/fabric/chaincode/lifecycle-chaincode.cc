/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "lifecycle-chaincode.h"

#include "ns3/protobuf-coding.h"

#include <charconv>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Appends one field of bytes to an encoded message; an empty one is left out, as proto3 does.
void
AppendField(std::string& message, uint32_t number, const std::string& value)
{
    if (!value.empty())
    {
        message += ProtobufWriter().Bytes(number, SharedBytes(value)).Take().ToString();
    }
}

// db.proto: StateData { oneof { int64 Int64 = 1; bytes Bytes = 2; string String = 3; } }
std::string
EncodeSequence(uint64_t sequence)
{
    return ProtobufWriter().Number(1, sequence).Take().ToString();
}

std::string
EncodeBytes(const std::string& bytes)
{
    // A oneof's member is written even when it is empty.
    return ProtobufWriter().Bytes(2, SharedBytes(bytes)).Take().ToString();
}

std::string
FieldKey(const std::string& chaincode, const std::string& field)
{
    return "namespaces/fields/" + chaincode + "/" + field;
}

} // namespace

std::string
LifecycleChaincode::GetSequenceKey(const std::string& chaincode)
{
    return FieldKey(chaincode, "Sequence");
}

std::string
LifecycleChaincode::GetValidationInfoKey(const std::string& chaincode)
{
    return FieldKey(chaincode, "ValidationInfo");
}

std::string
LifecycleChaincode::GetCollectionsKey(const std::string& chaincode)
{
    return FieldKey(chaincode, "Collections");
}

std::vector<std::string>
LifecycleChaincode::GetDefinitionKeys(const std::string& chaincode)
{
    return {"namespaces/metadata/" + chaincode,
            GetSequenceKey(chaincode),
            FieldKey(chaincode, "EndorsementInfo"),
            GetValidationInfoKey(chaincode),
            GetCollectionsKey(chaincode)};
}

ChaincodeResponse
LifecycleChaincode::Invoke(ChaincodeStub& stub)
{
    const auto parameters = stub.GetParameters();
    if (stub.GetFunction() != "CommitChaincodeDefinition" || parameters.size() < 4 ||
        parameters.size() > 5)
    {
        return ChaincodeResponse::Error("expected CommitChaincodeDefinition with name, version, "
                                        "sequence and endorsement policy");
    }
    const auto& name = parameters[0];
    uint64_t sequence = 0;
    const auto* end = parameters[2].data() + parameters[2].size();
    if (std::from_chars(parameters[2].data(), end, sequence).ptr != end || sequence == 0)
    {
        return ChaincodeResponse::Error("sequence must be a number from 1, not '" + parameters[2] +
                                        "'");
    }
    stub.GetState("namespaces/metadata/" + name);

    std::string metadata; // StateMetadata { string datatype = 1; repeated string fields = 2; }
    AppendField(metadata, 1, "ChaincodeDefinition");
    std::string endorsement; // ChaincodeEndorsementInfo { version = 1; …; plugin = 3 }
    AppendField(endorsement, 1, parameters[1]);
    AppendField(endorsement, 3, "escc");
    std::string validation; // ChaincodeValidationInfo { plugin = 1; bytes parameter = 2 }
    AppendField(validation, 1, "vscc");
    AppendField(validation, 2, parameters[3]);
    for (const auto* field : {"Sequence", "EndorsementInfo", "ValidationInfo", "Collections"})
    {
        AppendField(metadata, 2, field);
    }
    stub.PutState("namespaces/metadata/" + name, metadata);
    stub.PutState(FieldKey(name, "Sequence"), EncodeSequence(sequence));
    stub.PutState(FieldKey(name, "EndorsementInfo"), EncodeBytes(endorsement));
    stub.PutState(FieldKey(name, "ValidationInfo"), EncodeBytes(validation));
    stub.PutState(GetCollectionsKey(name), EncodeBytes(parameters.size() > 4 ? parameters[4] : ""));
    return ChaincodeResponse::Success();
}

} // namespace iotledger
} // namespace ns3
