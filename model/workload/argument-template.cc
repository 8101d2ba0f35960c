/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "argument-template.h"

#include "ns3/default-epoch.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <boost/uuid/name_generator_sha1.hpp>
#include <boost/uuid/uuid_io.hpp>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

uint64_t
ParseNumber(const std::string& text, const std::string& placeholder)
{
    const bool isNumber = !text.empty() && text.size() <= 9 &&
                          std::all_of(text.begin(), text.end(), [](unsigned char letter) {
                              return letter >= '0' && letter <= '9';
                          });
    const uint64_t number = isNumber ? std::stoull(text) : 0;
    if (number == 0)
    {
        throw std::invalid_argument("a whole number from 1 in ${" + placeholder + "}");
    }
    return number;
}

/// @return the UUID of a transaction: the same wherever it is referred to.
std::string
MakeUuid(uint32_t seed, const std::string& round, uint64_t index)
{
    // Namespace of RFC 4122, appendix C, for names that are no domain, URL or OID: X.500's.
    boost::uuids::name_generator_sha1 generator(boost::uuids::ns::x500dn());
    const std::string name = std::to_string(seed) + "/" + round + "/" + std::to_string(index);
    return boost::uuids::to_string(generator(name));
}

std::string
FindIdentity(const ArgumentContext& context, const std::string& client)
{
    if (!context.identities)
    {
        return "";
    }
    const auto identity = context.identities->find(client);
    return identity == context.identities->end() ? "" : identity->second;
}

std::string
FindArgument(const ArgumentContext& context, const std::string& name)
{
    if (context.arguments)
    {
        const auto argument = context.arguments->find(name);
        if (argument != context.arguments->end())
        {
            return argument->second;
        }
    }
    throw std::invalid_argument(Format("an argument '{}' of the round {}", name, context.round));
}

} // namespace

ArgumentTemplate::ArgumentTemplate(const std::string& text)
{
    std::size_t at = 0;
    while (at < text.size())
    {
        const auto open = text.find("${", at);
        if (open != at)
        {
            m_parts.push_back({Kind::LITERAL, text.substr(at, open - at)});
        }
        if (open == std::string::npos)
        {
            return;
        }
        const auto close = text.find('}', open);
        if (close == std::string::npos)
        {
            throw std::invalid_argument("a } after " + text.substr(open));
        }
        m_parts.push_back(ParsePlaceholder(text.substr(open + 2, close - open - 2)));
        at = close + 1;
    }
}

std::string
ArgumentTemplate::Fill(const ArgumentContext& context) const
{
    std::string text;
    for (const auto& part : m_parts)
    {
        text += FillPart(part, context);
    }
    return text;
}

std::vector<std::string>
ArgumentTemplate::GetArgumentNames() const
{
    return FindParameters(Kind::ARGUMENT);
}

std::vector<std::string>
ArgumentTemplate::GetClientNames() const
{
    auto names = FindParameters(Kind::IDENTITY);
    for (const auto kind : {Kind::NODE_ID, Kind::GO_ID})
    {
        const auto more = FindParameters(kind);
        names.insert(names.end(), more.begin(), more.end());
    }
    return names;
}

std::vector<std::string>
ArgumentTemplate::FindParameters(Kind kind) const
{
    std::vector<std::string> parameters;
    for (const auto& part : m_parts)
    {
        if (part.kind == kind && !part.parameter.empty())
        {
            parameters.push_back(part.parameter);
        }
    }
    return parameters;
}

ArgumentTemplate::Part
ArgumentTemplate::ParsePlaceholder(const std::string& placeholder)
{
    static const std::map<std::string, Kind> plain{{"index", Kind::INDEX},
                                                   {"number", Kind::NUMBER},
                                                   {"round", Kind::ROUND},
                                                   {"client", Kind::CLIENT},
                                                   {"msp", Kind::MSP},
                                                   {"identity", Kind::IDENTITY},
                                                   {"time", Kind::TIME},
                                                   {"uuid", Kind::UUID}};
    const auto colon = placeholder.find(':');
    const std::string name = placeholder.substr(0, colon);
    const std::string parameter = colon == std::string::npos ? "" : placeholder.substr(colon + 1);
    const auto known = plain.find(name);
    const bool isOther =
        known != plain.end() && parameter.find(':') == std::string::npos &&
        (known->second == Kind::UUID || (known->second == Kind::IDENTITY && !parameter.empty()));
    if (known != plain.end() && (colon == std::string::npos || isOther))
    {
        return {known->second, parameter};
    }
    if (name == "nodeId" || name == "goId")
    {
        return {name == "nodeId" ? Kind::NODE_ID : Kind::GO_ID, parameter};
    }
    if (name == "uuid")
    {
        const auto last = parameter.rfind(':');
        return {Kind::UUID,
                parameter.substr(0, last),
                ParseNumber(parameter.substr(last + 1), placeholder)};
    }
    if (name == "random" || name == "bytes")
    {
        return {name == "random" ? Kind::RANDOM : Kind::BYTES,
                "",
                ParseNumber(parameter, placeholder)};
    }
    if (name == "argument" && !parameter.empty())
    {
        return {Kind::ARGUMENT, parameter};
    }
    throw std::invalid_argument(
        "index, number, round, client, msp, identity, identity:NAME, nodeId, goId, time, "
        "uuid, uuid:ROUND, uuid:ROUND:N, random:N, bytes:N or "
        "argument:NAME in ${" +
        placeholder + "}");
}

std::string
ArgumentTemplate::FillPart(const Part& part, const ArgumentContext& context)
{
    switch (part.kind)
    {
    case Kind::LITERAL:
        return part.parameter;
    case Kind::INDEX:
        return std::to_string(context.index);
    case Kind::NUMBER:
        return std::to_string(context.number);
    case Kind::ROUND:
        return context.round;
    case Kind::CLIENT:
        return context.client;
    case Kind::MSP:
        return context.mspId;
    case Kind::IDENTITY:
        return part.parameter.empty() ? context.identityId : FindIdentity(context, part.parameter);
    case Kind::NODE_ID:
    case Kind::GO_ID:
        return context.formatId
                   ? context.formatId(part.parameter.empty() ? context.client : part.parameter,
                                      part.kind == Kind::NODE_ID)
                   : "";
    case Kind::TIME:
        return FormatTimestamp(context.now);
    case Kind::UUID:
        return MakeUuid(context.seed,
                        part.parameter.empty() ? context.round : part.parameter,
                        part.number == 0 ? context.index : context.index % part.number);
    case Kind::RANDOM:
        return std::to_string(context.draw(part.number));
    case Kind::BYTES:
        return std::string(part.number, 'x');
    case Kind::ARGUMENT:
        return FindArgument(context, part.parameter);
    }
    return "";
}

} // namespace iotledger
} // namespace ns3
