/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "protobuf-coding.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t NUMBER_TYPE = 0;
constexpr uint64_t FIXED64_TYPE = 1;
constexpr uint64_t BYTES_TYPE = 2;
constexpr uint64_t FIXED32_TYPE = 5;

/// Takes one field after the other off a message. @tparam Bytes SharedBytes or std::string_view
template <typename Bytes>
class FieldCursor
{
  public:
    FieldCursor(const Bytes& message, uint64_t size)
        : m_message(message),
          m_size(size)
    {
    }

    bool IsAtEnd() const
    {
        return position == m_size;
    }

    /// Moves behind the next field. @return whether that is whole and of a known type
    bool Next()
    {
        // libprotobuf drops the bits of a tag beyond 32, so such a tag would hide a field from us.
        if (!TakeVarint(tag) || tag >> 3 == 0 || tag > UINT32_MAX)
        {
            return false;
        }
        switch (tag & 7)
        {
        case NUMBER_TYPE:
            return TakeVarint(value);
        case FIXED64_TYPE:
            return Skip(8);
        case BYTES_TYPE:
            return TakeVarint(value) && Skip(value);
        case FIXED32_TYPE:
            return Skip(4);
        default:
            return false;
        }
    }

    uint64_t position{0}; //!< [B] where the last field taken ends
    uint64_t tag{0};      //!< of that field
    uint64_t value{0};    //!< its number, or the length of its bytes [B]

  private:
    bool TakeVarint(uint64_t& number)
    {
        number = 0;
        for (uint32_t shift = 0; shift < 64 && position < m_size; shift += 7)
        {
            const auto byte = static_cast<uint8_t>(m_message[position++]);
            number |= static_cast<uint64_t>(byte & 0x7f) << shift;
            if (byte < 0x80)
            {
                return true;
            }
        }
        return false;
    }

    bool Skip(uint64_t size)
    {
        const bool isThere = size <= m_size - position;
        position += isThere ? size : 0;
        return isThere;
    }

    const Bytes& m_message;
    uint64_t m_size; //!< [B]
};

/// The value of a field, as FieldCursor has it, and where the field ends.
struct Found
{
    uint64_t value{0};
    uint64_t end{0}; //!< [B]; 0: there is no such field
};

/// @return the one field with the tag @p wanted; none: there are two, or the message is malformed
std::optional<Found>
FindField(std::string_view message, uint64_t wanted)
{
    Found found;
    for (FieldCursor cursor(message, message.size()); !cursor.IsAtEnd();)
    {
        if (!cursor.Next() || (cursor.tag == wanted && found.end > 0))
        {
            return std::nullopt;
        }
        if (cursor.tag == wanted)
        {
            found = {cursor.value, cursor.position};
        }
    }
    return found;
}

/// @return the size of a field of @p size bytes with a tag of one byte and its length [B]
uint64_t
GetFramedSize(uint64_t size)
{
    return 1 + GetVarintSize(size) + size;
}

/// Writes tag and length of a field. @return where its value goes
uint8_t*
Frame(uint8_t* out, uint32_t number, uint64_t size)
{
    *out++ = static_cast<uint8_t>(number << 3 | BYTES_TYPE);
    for (; size >= 0x80; size >>= 7)
    {
        *out++ = static_cast<uint8_t>(size | 0x80);
    }
    *out++ = static_cast<uint8_t>(size);
    return out;
}

/// Writes a field of bytes. @return where the next one goes
uint8_t*
Put(uint8_t* out, uint32_t number, const SharedBytes& value)
{
    out = Frame(out, number, value.GetSize());
    value.CopyTo(out);
    return out + value.GetSize();
}

} // namespace

uint64_t
GetVarintSize(uint64_t value)
{
    uint64_t size = 1;
    for (; value >= 0x80; value >>= 7)
    {
        ++size;
    }
    return size;
}

void
WriteVarint(ByteWriter& writer, uint64_t value)
{
    while (value >= 0x80)
    {
        writer.U8(static_cast<uint8_t>(value | 0x80));
        value >>= 7;
    }
    writer.U8(static_cast<uint8_t>(value));
}

std::optional<uint64_t>
ReadVarint(ByteReader& reader)
{
    uint64_t value = 0;
    for (uint32_t shift = 0; shift < 64; shift += 7)
    {
        const auto byte = reader.U8();
        value |= static_cast<uint64_t>(byte & 0x7f) << shift;
        if (byte < 0x80)
        {
            return reader.Failed() ? std::nullopt : std::optional(value);
        }
    }
    return std::nullopt;
}

ProtobufWriter&
ProtobufWriter::Number(uint32_t field, uint64_t value)
{
    WriteVarint(m_writer, field << 3 | NUMBER_TYPE);
    WriteVarint(m_writer, value);
    return *this;
}

ProtobufWriter&
ProtobufWriter::NonZero(uint32_t field, uint64_t value)
{
    return value == 0 ? *this : Number(field, value);
}

ProtobufWriter&
ProtobufWriter::NonEmpty(uint32_t field, const SharedBytes& value)
{
    return value.GetSize() == 0 ? *this : Bytes(field, value);
}

ProtobufWriter&
ProtobufWriter::Bytes(uint32_t field, const SharedBytes& value)
{
    WriteVarint(m_writer, field << 3 | BYTES_TYPE);
    WriteVarint(m_writer, value.GetSize());
    m_writer.Bytes(value);
    return *this;
}

SharedBytes
ProtobufWriter::Take()
{
    return m_writer.Take();
}

SharedBytes
JoinProtoBytes(const SharedBytes& message, uint32_t number, const SharedBytes& value)
{
    ByteWriter start;
    WriteVarint(start.Bytes(message), number << 3 | BYTES_TYPE);
    WriteVarint(start, value.GetSize());
    return start.Take().Join(value);
}

void
AppendProtoRepeated(std::vector<uint8_t>& message,
                    uint32_t number,
                    const std::vector<SharedBytes>& parts)
{
    uint64_t size = 0;
    for (const auto& part : parts)
    {
        size += GetFramedSize(part.GetSize());
    }
    const auto offset = message.size();
    message.resize(offset + GetFramedSize(size));
    uint8_t* out = Frame(message.data() + offset, number, size);
    for (const auto& part : parts)
    {
        out = Put(out, 1, part);
    }
}

std::optional<std::vector<ProtobufField>>
ReadProtobuf(const SharedBytes& message)
{
    std::vector<ProtobufField> fields;
    for (FieldCursor cursor(message, message.GetSize()); !cursor.IsAtEnd();)
    {
        const auto begin = cursor.position;
        if (!cursor.Next())
        {
            return std::nullopt;
        }
        const auto number = static_cast<uint32_t>(cursor.tag >> 3);
        if ((cursor.tag & 7) == NUMBER_TYPE)
        {
            fields.push_back({number, cursor.value, {}, begin});
        }
        else if ((cursor.tag & 7) == BYTES_TYPE)
        {
            const auto size = cursor.value;
            fields.push_back({number, {}, message.Slice(cursor.position - size, size), begin});
        }
    }
    return fields;
}

std::vector<SharedBytes>
ReadProtoRepeated(const SharedBytes& message)
{
    std::vector<SharedBytes> values;
    for (auto& field : ReadProtobuf(message).value_or(std::vector<ProtobufField>()))
    {
        if (field.IsBytes(1))
        {
            values.push_back(std::move(field.bytes));
        }
    }
    return values;
}

std::optional<uint64_t>
FindProtoNumber(std::string_view message, uint32_t number)
{
    const auto found = FindField(message, number << 3 | NUMBER_TYPE);
    return found ? std::make_optional(found->value) : std::nullopt;
}

std::optional<std::string_view>
FindProtoBytes(std::string_view message, std::initializer_list<uint32_t> path)
{
    for (const auto number : path)
    {
        const auto found = FindField(message, number << 3 | BYTES_TYPE);
        if (!found)
        {
            return std::nullopt;
        }
        message = message.substr(found->end - found->value, found->value);
    }
    return message;
}

std::optional<SharedBytes>
ShareProtoBytes(const SharedBytes& message, std::initializer_list<uint32_t> path)
{
    const auto stored = message.GetZeroTail() > 0 ? SharedBytes(message.ToVector()) : message;
    const auto* first = reinterpret_cast<const char*>(stored.GetHead());
    const auto found = FindProtoBytes({first, stored.GetHeadSize()}, path);
    return found ? std::optional(stored.Slice(found->data() - first, found->size())) : std::nullopt;
}

} // namespace iotledger
} // namespace ns3
