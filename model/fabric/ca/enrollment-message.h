/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ENROLLMENT_MESSAGE_H
#define ENROLLMENT_MESSAGE_H

#include "ns3/fabric-ca-registry.h"
#include "ns3/http-message.h"
#include "ns3/shared-bytes.h"

#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

// What a client of Fabric CA and its server say to each other when an identity enrols. The request
// is that of Fabric CA's own client, with a common name as the whole subject. Internal.
//
// Source: Fabric CA v1.5.9, api/net.go, api/serverresponses.go, lib/serverendpoint.go and
// lib/client.go. Left out: chunks, in which a real server sends the same body, and Idemix, whose
// two public keys in the answer are zeros of their sizes.

/// Who a client says that it is (RFC 7617, section 2).
struct EnrollmentCredentials
{
    std::string id;
    std::string secret;
};

/// What a client learns.
struct EnrollmentAnswer
{
    SharedBytes certificate; //!< DER
    SharedBytes authority;   //!< DER certificate of its issuer
    std::string error;       //!< in the words of Fabric CA's client; empty: there is a certificate
};

/// @param server "ca.org1:7054" @param certificateRequest in DER (RFC 2986)
SharedBytes EncodeEnrollmentRequest(const std::string& server,
                                    const EnrollmentCredentials& credentials,
                                    const SharedBytes& certificateRequest);

/// @return what @p request asks for, such as "POST enroll": its method, and its path without the
/// optional prefix /api/v1/ and without a query.
std::string ReadCaOperation(const HttpMessage& request);

bool IsEnrollmentRequest(const HttpMessage& request); //!< whether it is addressed to /enroll

/// The parts of a request's body that several operations have.
struct FabricCaOptions
{
    std::string caName;  //!< empty: the server's default
    std::string profile; //!< of the certificate; empty: the default

    /// The attributes wanted in the certificate, and whether each is optional; none: the default.
    std::optional<std::map<std::string, bool>> attributes;
};

FabricCaOptions ReadCaOptions(const HttpMessage& request);

/// The proof of an enrolled caller in the field Authorization (util/util.go, GenECDSAToken).
struct FabricCaToken
{
    SharedBytes certificate; //!< DER
    SharedBytes data;        //!< what is signed: method, path, body and certificate
    SharedBytes signature;
};

std::optional<FabricCaToken> ReadCaToken(const HttpMessage& request); //!< empty: there is none

/// Reads the body of a request to /register.
/// @param registration has the defaults for type and affiliation, and gets what is asked for
/// @return why the request is invalid; empty: it is valid
std::string ReadRegistration(const HttpMessage& request,
                             std::string& id,
                             FabricCaRegistration& registration);

SharedBytes EncodeRegistrationAnswer(const std::string& secret);

/// @return the answer to /cainfo. The parameters are those of EncodeEnrollmentAnswer.
SharedBytes EncodeCaInformation(const std::string& authorityName, const SharedBytes& authority);

/// @return empty if @p request has no basic authentication.
std::optional<EnrollmentCredentials> ReadCredentials(const HttpMessage& request);

/// @return the certificate request (DER) in @p request, empty if there is none.
std::optional<SharedBytes> ReadCertificateRequest(const HttpMessage& request);

/// @param certificate in DER @param authority name and DER certificate of the issuer
SharedBytes EncodeEnrollmentAnswer(const SharedBytes& certificate,
                                   const std::string& authorityName,
                                   const SharedBytes& authority);
SharedBytes EncodeEnrollmentRefusal(const FabricCaError& error);

EnrollmentAnswer ReadEnrollmentAnswer(const SharedBytes& response);

} // namespace iotledger
} // namespace ns3

#endif /* ENROLLMENT_MESSAGE_H */
