/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caller-identity.h"

#include "ns3/openssl-library.h"
#include "ns3/pem-encoding.h"
#include "ns3/protobuf-coding.h"
#include "ns3/result-cache.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <nlohmann/json.hpp>
#include <openssl/bio.h>
#include <openssl/pem.h>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

using BioHandle = std::unique_ptr<BIO, OpensslFree<BIO_free>>;

struct FreeText
{
    void operator()(unsigned char* text) const
    {
        OPENSSL_free(text);
    }
};

using NameOrder = std::array<int, 9>;

constexpr NameOrder PLATFORM_ORDER{NID_commonName,
                                   NID_serialNumber,
                                   NID_countryName,
                                   NID_localityName,
                                   NID_stateOrProvinceName,
                                   NID_streetAddress,
                                   NID_organizationName,
                                   NID_organizationalUnitName,
                                   NID_postalCode};

/// The reverse of Go's pkix.Name.ToRDNSequence.
constexpr NameOrder GO_ORDER{NID_serialNumber,
                             NID_commonName,
                             NID_organizationalUnitName,
                             NID_organizationName,
                             NID_postalCode,
                             NID_streetAddress,
                             NID_localityName,
                             NID_stateOrProvinceName,
                             NID_countryName};

std::string
GetTypeName(int attribute)
{
    std::string name = OBJ_nid2sn(attribute);
    std::transform(name.begin(), name.end(), name.begin(), [](unsigned char letter) {
        return static_cast<char>(std::toupper(letter));
    });
    return name;
}

std::string
GetValue(const X509_NAME_ENTRY* entry)
{
    unsigned char* text = nullptr;
    const auto size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(entry));
    const std::unique_ptr<unsigned char, FreeText> owner(text);
    return size > 0 ? std::string(text, text + size) : std::string();
}

/// RFC 2253, section 2.4.
std::string
EscapeName(const std::string& value)
{
    std::string escaped;
    for (std::size_t i = 0; i < value.size(); i++)
    {
        const auto isEnd = i == 0 || i == value.size() - 1;
        if (std::string_view(",+\"\\<>;").find(value[i]) != std::string_view::npos ||
            (value[i] == ' ' && isEnd) || (value[i] == '#' && i == 0))
        {
            escaped += '\\';
        }
        escaped += value[i];
    }
    return escaped;
}

std::vector<std::string>
GetValues(const X509_NAME* name, int attribute)
{
    std::vector<std::string> values;
    for (int i = -1; (i = X509_NAME_get_index_by_NID(name, attribute, i)) >= 0;)
    {
        values.push_back(GetValue(X509_NAME_get_entry(name, i)));
    }
    // Go's pkix.Name keeps only the last of these.
    if (values.size() > 1 && (attribute == NID_commonName || attribute == NID_serialNumber))
    {
        values.erase(values.begin(), values.end() - 1);
    }
    std::sort(values.begin(), values.end());
    return values;
}

std::string
FormatName(const X509_NAME* name, const NameOrder& order)
{
    std::string formatted;
    for (const int attribute : order)
    {
        const char* separator = formatted.empty() ? "" : ",";
        for (const auto& value : GetValues(name, attribute))
        {
            formatted += separator + GetTypeName(attribute) + "=" + EscapeName(value);
            separator = "+";
        }
    }
    return formatted;
}

X509Handle
ReadCertificate(const std::string& bytes)
{
    const ErrorScope errors;
    const BioHandle bio(BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
    if (bytes.starts_with("-----"))
    {
        return X509Handle(PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
    }
    return X509Handle(d2i_X509_bio(bio.get(), nullptr));
}

std::string
FormatNodeName(const X509_NAME* name)
{
    std::string formatted;
    for (int i = 0; i < X509_NAME_entry_count(name); ++i)
    {
        const auto* entry = X509_NAME_get_entry(name, i);
        const char* type = OBJ_nid2sn(OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry)));
        formatted += "/" + std::string(type) + "=" + GetValue(entry);
    }
    return formatted;
}

std::string
FormatId(const X509* certificate, CallerIdForm form)
{
    const auto* subject = X509_get_subject_name(certificate);
    const auto* issuer = X509_get_issuer_name(certificate);
    if (form == CallerIdForm::NODE)
    {
        return "x509::" + FormatNodeName(subject) + "::" + FormatNodeName(issuer);
    }
    const auto& order = form == CallerIdForm::GO ? GO_ORDER : PLATFORM_ORDER;
    return EncodeBase64("x509::" + FormatName(subject, order) + "::" + FormatName(issuer, order));
}

std::map<std::string, std::string>
ReadAttributes(const X509* certificate)
{
    const std::unique_ptr<ASN1_OBJECT, OpensslFree<ASN1_OBJECT_free>> type(
        OBJ_txt2obj(CallerIdentity::ATTRIBUTES_OID, 1));
    const int place = X509_get_ext_by_OBJ(certificate, type.get(), -1);
    std::map<std::string, std::string> attributes;
    if (place < 0)
    {
        return attributes;
    }
    const auto* data = X509_EXTENSION_get_data(X509_get_ext(certificate, place));
    const auto* text = reinterpret_cast<const char*>(ASN1_STRING_get0_data(data));
    const auto json = nlohmann::json::parse(text, text + ASN1_STRING_length(data), nullptr, false);
    if (const auto all = json.find("attrs"); all != json.end())
    {
        for (const auto& item : all->items())
        {
            if (item.value().is_string())
            {
                attributes[item.key()] = item.value().get<std::string>();
            }
        }
    }
    return attributes;
}

} // namespace

std::optional<CallerIdentity>
CallerIdentity::Read(const SharedBytes& creator)
{
    const auto encoded = creator.ToString();
    const auto mspId = FindProtoBytes(encoded, {1});
    const std::string pem(FindProtoBytes(encoded, {2}).value_or(""));
    const auto certificate = ReadCertificate(pem);
    if (!mspId || !certificate)
    {
        return std::nullopt;
    }
    const auto names = GetValues(X509_get_subject_name(certificate.get()), NID_commonName);
    return CallerIdentity{std::string(*mspId),
                          FormatId(certificate.get(), CallerIdForm::PLATFORM),
                          names.empty() ? "" : names.front(),
                          ReadAttributes(certificate.get()),
                          pem};
}

std::optional<std::string>
FormatCallerId(const SharedBytes& certificate, CallerIdForm form)
{
    // A client's id is asked for with each of its transactions, and OpenSSL parses slowly.
    constexpr std::size_t LIMIT = 16 << 20; // [B] about 20,000 certificates
    static ResultCache<std::optional<std::string>> ids(LIMIT);
    const auto bytes = certificate.ToString();
    const auto key = static_cast<char>(form) + bytes;
    if (const auto* known = ids.Find(key))
    {
        return *known;
    }
    const auto read = ReadCertificate(bytes);
    return ids.Keep(key, read ? std::optional(FormatId(read.get(), form)) : std::nullopt);
}

} // namespace iotledger
} // namespace ns3
