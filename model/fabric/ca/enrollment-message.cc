/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "enrollment-message.h"

#include "ns3/pem-encoding.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <initializer_list>
#include <nlohmann/json.hpp>

namespace ns3
{
namespace iotledger
{

namespace
{

using Json = nlohmann::ordered_json; // fields stand in the order in which Go writes them

constexpr const char* ENROLL = "POST /enroll HTTP/1.1";
constexpr const char* NO_TIME = "0001-01-01T00:00:00Z"; //!< Go's zero time
constexpr std::string_view BASIC = "Basic ";
constexpr uint64_t IDEMIX_KEY = 843;            //!< [B] testdata/IdemixPublicKey
constexpr uint64_t IDEMIX_REVOCATION_KEY = 215; //!< [B] a public key on P-384 in PEM

const char*
GetReasonPhrase(uint32_t status)
{
    switch (status) // RFC 9110, section 15
    {
    case 200:
        return "OK";
    case 201:
        return "Created";
    case 400:
        return "Bad Request";
    case 401:
        return "Unauthorized";
    case 403:
        return "Forbidden";
    case 404:
        return "Not Found";
    case 409:
        return "Conflict";
    default:
        return "Internal Server Error";
    }
}

/// @return a response with the body that lib/serverendpoint.go writes.
SharedBytes
EncodeResponse(uint32_t status, const Json& result, const std::string& errors)
{
    HttpMessage response;
    response.start = "HTTP/1.1 " + std::to_string(status) + " " + GetReasonPhrase(status);
    response.fields = {{"Connection", "Keep-Alive"}, {"Content-Type", "application/json"}};
    response.body = R"({"result":)" + result.dump() + R"(,"errors":[)" + errors +
                    R"(],"messages":[],"success":)" + (errors.empty() ? "true}" : "false}");
    return response.Encode();
}

/// @return the text in @p document at the end of @p path, empty if there is none.
std::string
FindText(const Json& document, std::initializer_list<const char*> path)
{
    const auto* value = &document;
    for (const auto* name : path)
    {
        if (!value->is_object() || !value->contains(name))
        {
            return "";
        }
        value = &value->at(name);
    }
    return value->is_string() ? value->get<std::string>() : "";
}

/// @return the certificate (DER) that base64 of PEM stands for, empty if it is none.
SharedBytes
ReadCertificateText(const std::string& text)
{
    const auto pem = DecodeBase64(text);
    return pem ? DecodePem(PEM_CERTIFICATE, pem->ToString()).value_or(SharedBytes())
               : SharedBytes();
}

std::string
WriteCertificateText(const SharedBytes& certificate)
{
    return EncodeBase64(EncodePem(PEM_CERTIFICATE, certificate));
}

Json
DescribeAuthority(const std::string& name, const SharedBytes& certificate)
{
    return {{"CAName", name},
            {"CAChain", WriteCertificateText(certificate)},
            {"IssuerPublicKey", EncodeBase64(std::string(IDEMIX_KEY, '\0'))},
            {"IssuerRevocationPublicKey", EncodeBase64(std::string(IDEMIX_REVOCATION_KEY, '\0'))},
            {"Version", ""}};
}

/// @return the body of @p request without what is nested deeper than any field of the API.
Json
ParseCaBody(const HttpMessage& request)
{
    const auto isKept = [](int depth, Json::parse_event_t, Json&) { return depth <= 4; };
    return Json::parse(request.body, isKept, false);
}

/// @return whether @p object has the field @p name, and it is true.
bool
IsFlagSet(const Json& object, const char* name)
{
    return object.is_object() && object.contains(name) && object.at(name) == true;
}

/// @return the list @p name of @p object; null if there is none.
const Json*
FindList(const Json& object, const char* name)
{
    const bool isThere = object.is_object() && object.contains(name) && object.at(name).is_array();
    return isThere ? &object.at(name) : nullptr;
}

/// @return the method and the target of @p request.
std::pair<std::string, std::string>
SplitRequestLine(const HttpMessage& request)
{
    const auto method = request.start.substr(0, request.start.find(' '));
    const auto rest = request.start.substr(std::min(method.size() + 1, request.start.size()));
    return {method, rest.substr(0, rest.find(' '))};
}

} // namespace

SharedBytes
EncodeEnrollmentRequest(const std::string& server,
                        const EnrollmentCredentials& credentials,
                        const SharedBytes& certificateRequest)
{
    const Json body{{"hosts", nullptr},
                    {"certificate_request", EncodePem(PEM_CERTIFICATE_REQUEST, certificateRequest)},
                    {"profile", ""},
                    {"crl_override", ""},
                    {"label", ""},
                    {"NotBefore", NO_TIME},
                    {"NotAfter", NO_TIME},
                    {"ReturnPrecert", false},
                    {"CAName", ""}};
    const auto basic = EncodeBase64(credentials.id + ":" + credentials.secret);
    const HttpMessage request{ENROLL,
                              {{"Host", server},
                               {"User-Agent", "Go-http-client/1.1"},
                               {"Authorization", std::string(BASIC) + basic},
                               {"Accept-Encoding", "gzip"}},
                              body.dump()};
    return request.Encode();
}

std::string
ReadCaOperation(const HttpMessage& request)
{
    constexpr std::string_view PREFIX = "/api/v1/";
    const auto [method, target] = SplitRequestLine(request);
    const auto path = target.substr(0, target.find('?'));
    const std::size_t skipped = path.starts_with(PREFIX) ? PREFIX.size() : 1;
    return method + " " + path.substr(std::min(skipped, path.size()));
}

bool
IsEnrollmentRequest(const HttpMessage& request)
{
    return ReadCaOperation(request) == "POST enroll";
}

FabricCaOptions
ReadCaOptions(const HttpMessage& request)
{
    const auto body = ParseCaBody(request);
    FabricCaOptions options{FindText(body, {body.contains("CAName") ? "CAName" : "caname"}),
                            FindText(body, {"profile"}),
                            {}};
    if (const auto* attributes = FindList(body, "attr_reqs"))
    {
        options.attributes.emplace();
        for (const auto& attribute : *attributes)
        {
            (*options.attributes)[FindText(attribute, {"name"})] = IsFlagSet(attribute, "optional");
        }
    }
    return options;
}

std::optional<FabricCaToken>
ReadCaToken(const HttpMessage& request)
{
    const auto token = request.GetField("Authorization");
    const auto dot = token.find('.');
    const auto signer = token.substr(0, dot);
    const auto certificate = ReadCertificateText(signer);
    const auto signature =
        dot == std::string::npos ? std::nullopt : DecodeBase64(token.substr(dot + 1));
    if (certificate.IsEmpty() || !signature)
    {
        return std::nullopt;
    }
    const auto [method, target] = SplitRequestLine(request);
    const auto data =
        method + "." + EncodeBase64(target) + "." + EncodeBase64(request.body) + "." + signer;
    return FabricCaToken{certificate, SharedBytes(data), *signature};
}

std::string
ReadRegistration(const HttpMessage& request, std::string& id, FabricCaRegistration& registration)
{
    constexpr std::size_t LONGEST_NAME = 64; // [B] RFC 5280, appendix A.1: of a name and of a unit
    const auto body = ParseCaBody(request);
    id = FindText(body, {"id"});
    if (id.empty() || id.size() > LONGEST_NAME)
    {
        return "Invalid request body: expected an id of 1 to 64 bytes";
    }
    registration.secret = FindText(body, {"secret"});
    if (const auto type = FindText(body, {"type"}); !type.empty())
    {
        const auto role = FindFabricRole(type);
        if (!role)
        {
            return "Invalid type '" + type + "': peers accept client, admin, peer and orderer";
        }
        registration.type = *role;
    }
    if (const auto affiliation = FindText(body, {"affiliation"}); !affiliation.empty())
    {
        registration.affiliation = affiliation == "." ? "" : affiliation;
    }
    for (const auto& unit : registration.GetUnits())
    {
        if (unit.empty() || unit.size() > LONGEST_NAME)
        {
            return "Invalid affiliation: expected parts of 1 to 64 bytes, separated by dots";
        }
    }
    if (const auto most = body.find("max_enrollments");
        most != body.end() && most->is_number_unsigned() && *most != 0)
    {
        registration.maxEnrollments =
            static_cast<int32_t>(std::min<uint64_t>(most->get<uint64_t>(), INT32_MAX));
    }
    if (const auto* attributes = FindList(body, "attrs"))
    {
        for (const auto& attribute : *attributes)
        {
            const auto name = FindText(attribute, {"name"});
            if (name.empty() || (attribute.contains("value") && !attribute.at("value").is_string()))
            {
                return "Invalid request body: expected a string as name and value of an attribute";
            }
            registration.attributes[name] = {FindText(attribute, {"value"}),
                                             IsFlagSet(attribute, "ecert")};
        }
    }
    return "";
}

SharedBytes
EncodeRegistrationAnswer(const std::string& secret)
{
    return EncodeResponse(201, Json{{"secret", secret}}, "");
}

SharedBytes
EncodeCaInformation(const std::string& authorityName, const SharedBytes& authority)
{
    return EncodeResponse(200, DescribeAuthority(authorityName, authority), "");
}

std::optional<EnrollmentCredentials>
ReadCredentials(const HttpMessage& request)
{
    const auto field = request.GetField("Authorization");
    const auto decoded = field.starts_with(BASIC)
                             ? DecodeBase64(std::string_view(field).substr(BASIC.size()))
                             : std::nullopt;
    const auto text = decoded ? decoded->ToString() : "";
    const auto colon = text.find(':');
    if (colon == std::string::npos)
    {
        return std::nullopt;
    }
    return EnrollmentCredentials{text.substr(0, colon), text.substr(colon + 1)};
}

std::optional<SharedBytes>
ReadCertificateRequest(const HttpMessage& request)
{
    const auto body = ParseCaBody(request);
    return DecodePem(PEM_CERTIFICATE_REQUEST, FindText(body, {"certificate_request"}));
}

SharedBytes
EncodeEnrollmentAnswer(const SharedBytes& certificate,
                       const std::string& authorityName,
                       const SharedBytes& authority)
{
    const Json result{{"Cert", WriteCertificateText(certificate)},
                      {"ServerInfo", DescribeAuthority(authorityName, authority)}};
    return EncodeResponse(201, result, "");
}

SharedBytes
EncodeEnrollmentRefusal(const FabricCaError& error)
{
    const Json told{{"code", error.code}, {"message", error.message}};
    return EncodeResponse(error.status, "", told.dump());
}

EnrollmentAnswer
ReadEnrollmentAnswer(const SharedBytes& response)
{
    const auto message = HttpMessage::Decode(response);
    const auto body = Json::parse(message ? message->body : "", nullptr, false);
    if (!body.is_object())
    {
        return {{}, {}, "Failed to parse response"};
    }
    const auto errors = body.find("errors");
    if (errors != body.end() && errors->is_array() && !errors->empty())
    {
        const auto& error = errors->front();
        const auto code = error.is_object() && error.contains("code") ? error.at("code") : Json(0);
        return {{},
                {},
                Format("Response from server: Error Code: {} - {}",
                       code.dump(),
                       FindText(error, {"message"}))};
    }
    return {ReadCertificateText(FindText(body, {"result", "Cert"})),
            ReadCertificateText(FindText(body, {"result", "ServerInfo", "CAChain"})),
            ""};
}

} // namespace iotledger
} // namespace ns3
