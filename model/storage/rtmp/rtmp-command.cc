/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "rtmp-command.h"

#include "ns3/byte-io.h"

#include <bit>

namespace ns3
{
namespace iotledger
{

namespace
{

// AMF 0, section 2.1: the markers of the types.
constexpr uint8_t AMF_NUMBER = 0;
constexpr uint8_t AMF_STRING = 2;
constexpr uint8_t AMF_OBJECT = 3;
constexpr uint8_t AMF_NULL = 5;
constexpr uint8_t AMF_OBJECT_END = 9;

/// Writes AMF values.
struct AmfWriter
{
    ByteWriter bytes;

    void WriteText(const std::string& text)
    {
        bytes.U16(static_cast<uint16_t>(text.size())).Bytes(text);
    }

    void operator()(std::monostate /* null */)
    {
        bytes.U8(AMF_NULL);
    }

    void operator()(double number)
    {
        bytes.U8(AMF_NUMBER).U64(std::bit_cast<uint64_t>(number));
    }

    void operator()(const std::string& text)
    {
        bytes.U8(AMF_STRING);
        WriteText(text);
    }

    void operator()(const RtmpCommand::Properties& properties)
    {
        bytes.U8(AMF_OBJECT);
        for (const auto& [name, value] : properties)
        {
            WriteText(name);
            (*this)(value);
        }
        bytes.U16(0).U8(AMF_OBJECT_END);
    }
};

std::string
ReadAmfText(ByteReader& reader)
{
    const auto size = reader.U16();
    return reader.Text(size);
}

std::optional<RtmpCommand::Properties>
ReadAmfProperties(ByteReader& reader)
{
    RtmpCommand::Properties properties;
    for (auto name = ReadAmfText(reader); !name.empty(); name = ReadAmfText(reader))
    {
        if (reader.U8() != AMF_STRING)
        {
            return std::nullopt;
        }
        properties[name] = ReadAmfText(reader);
    }
    return reader.U8() == AMF_OBJECT_END ? std::optional(properties) : std::nullopt;
}

std::optional<RtmpCommand::Value>
ReadAmfValue(ByteReader& reader)
{
    switch (reader.U8())
    {
    case AMF_NUMBER:
        return std::bit_cast<double>(reader.U64());
    case AMF_STRING:
        return ReadAmfText(reader);
    case AMF_OBJECT:
        return ReadAmfProperties(reader);
    case AMF_NULL:
        return RtmpCommand::Value();
    default:
        return std::nullopt;
    }
}

} // namespace

SharedBytes
RtmpCommand::Encode() const
{
    AmfWriter writer;
    writer(name);
    writer(transaction);
    for (const auto& argument : arguments)
    {
        std::visit(writer, argument);
    }
    return writer.bytes.Take();
}

std::optional<RtmpCommand>
RtmpCommand::Decode(const SharedBytes& payload)
{
    ByteReader reader(payload);
    std::vector<Value> values;
    while (reader.GetRemaining() > 0)
    {
        auto value = ReadAmfValue(reader);
        if (!value || reader.Failed())
        {
            return std::nullopt;
        }
        values.push_back(std::move(*value));
    }
    if (values.size() < 2 || !std::holds_alternative<std::string>(values[0]) ||
        !std::holds_alternative<double>(values[1]))
    {
        return std::nullopt;
    }
    return RtmpCommand{std::get<std::string>(values[0]),
                       std::get<double>(values[1]),
                       {values.begin() + 2, values.end()}};
}

std::string
RtmpCommand::GetText(std::size_t number) const
{
    const auto* text =
        number < arguments.size() ? std::get_if<std::string>(&arguments[number]) : nullptr;
    return text ? *text : std::string();
}

std::string
RtmpCommand::GetProperty(std::size_t number, const std::string& property) const
{
    const auto* properties =
        number < arguments.size() ? std::get_if<Properties>(&arguments[number]) : nullptr;
    const auto found = properties ? properties->find(property) : Properties::const_iterator();
    return properties && found != properties->end() ? found->second : std::string();
}

} // namespace iotledger
} // namespace ns3
