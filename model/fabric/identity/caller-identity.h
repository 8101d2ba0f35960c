/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALLER_IDENTITY_H
#define CALLER_IDENTITY_H

#include "ns3/shared-bytes.h"

#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// Libraries differ in how they write `x509::SUBJECT::ISSUER`, the ID of a client.
/// @ingroup iot-ledger
enum class CallerIdForm
{
    PLATFORM, //!< as MakeDeviceId describes it
    GO,       //!< in base64, with names such as `CN=User1,OU=client,C=US`
    NODE,     //!< in plain text, with names such as `/C=US/OU=client/CN=User1`
};

/**
 * @ingroup iot-ledger
 * @brief The client that signed a proposal, as its certificate describes it to a chaincode.
 *
 *     if (stub.GetCaller().attributes["role"] != "auditor")
 *     {
 *         return ChaincodeResponse::Error("only for auditors");
 *     }
 *
 * Source: fabric-chaincode-go, pkg/cid/cid.go; fabric-chaincode-node,
 * libraries/fabric-shim/lib/chaincode.js (ClientIdentity).
 * Left out: Idemix credentials.
 */
struct CallerIdentity
{
    /// The extension in which Fabric CA puts attributes, as `{"attrs": {"NAME": "VALUE"}}`.
    static constexpr const char* ATTRIBUTES_OID = "1.2.3.4.5.6.7.8.1";

    std::string mspId;
    std::string id;         //!< in CallerIdForm::PLATFORM; it is unique within the MSP
    std::string commonName; //!< of the certificate's subject
    std::map<std::string, std::string> attributes;
    std::string certificate; //!< in PEM

    /// @param creator an encoded SerializedIdentity @return none if it is malformed
    static std::optional<CallerIdentity> Read(const SharedBytes& creator);
};

/// @param certificate X.509, in DER or PEM
/// @return the ID of its holder; none if it is no certificate
std::optional<std::string> FormatCallerId(const SharedBytes& certificate, CallerIdForm form);

} // namespace iotledger
} // namespace ns3

#endif /* CALLER_IDENTITY_H */
