/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_CODEC_H
#define QUEUE_CODEC_H

#include "ns3/byte-io.h"
#include "ns3/message-framing.h"
#include "ns3/shared-bytes.h"

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A partition of a topic of a message queue. @ingroup iot-ledger
struct QueuePartitionId
{
    std::string topic;
    int32_t index{0};

    auto operator<=>(const QueuePartitionId&) const = default;
};

/// Something for each of some partitions.
template <typename Entry>
using QueuePartitionMap = std::map<QueuePartitionId, Entry>;

/**
 * @ingroup iot-ledger
 * @brief Finds where a message of Kafka ends: its size stands before it.
 *
 * Source: Kafka protocol guide, "Protocol Primitive Types" and "The Messages": Size => INT32, then
 * as many bytes. A broker takes no request over 100 MiB (socket.request.max.bytes).
 */
class QueueFraming : public MessageFraming
{
  public:
    static constexpr std::size_t HEADER = 4;                   //!< [B]
    static constexpr uint32_t MAX_REQUEST = 100 * 1024 * 1024; //!< [B]

    Extent Measure(const uint8_t* data, std::size_t size) const override;
    std::size_t GetHeaderLimit() const override;
};

/// Writes an UNSIGNED_VARINT: seven bits a byte, least significant first.
void WriteQueueVarint(ByteWriter& writer, uint64_t value);

/// Reads an UNSIGNED_VARINT of up to ten bytes.
uint64_t ReadQueueVarint(ByteReader& reader);

/// @return [B] that WriteQueueVarint writes for @p value
uint32_t GetQueueVarintSize(uint64_t value);

/// @return @p value in the zigzag code of VARINT and VARLONG, where small numbers of both signs
/// are short
uint64_t ToQueueZigZag(int64_t value);
int64_t FromQueueZigZag(uint64_t value);

/**
 * @ingroup iot-ledger
 * @brief Writes the fields of a message as Kafka's flexible versions have them (KIP-482).
 *
 * A message names its fields once, in its template Walk, which a QueueEncoder and a QueueDecoder
 * take alike:
 *
 *     template <typename Codec>
 *     void Walk(Codec& codec)
 *     {
 *         codec.Int32(0); // a constant: written here, skipped by the decoder
 *         codec.String(name);
 *         codec.Tags();
 *     }
 *
 * Source: Kafka protocol guide, "Protocol Primitive Types".
 */
class QueueEncoder
{
  public:
    void Int8(int8_t value);
    void Int16(int16_t value);
    void Int32(int32_t value);
    void Int64(int64_t value);
    void Bool(bool value);
    void String(const std::string& value); //!< COMPACT_STRING
    void Bytes(const SharedBytes& value);  //!< COMPACT_BYTES, COMPACT_RECORDS
    void Null();                           //!< of a COMPACT_NULLABLE_STRING or array
    void Empty();                          //!< a COMPACT_ARRAY without elements
    void Tags();                           //!< no tagged fields

    template <typename Error>
    void Code(Error value) //!< an enum class of 16 bits
    {
        Int16(static_cast<int16_t>(value));
    }

    /// COMPACT_ARRAY
    template <typename Element>
    void Array(std::vector<Element>& elements)
    {
        WriteQueueVarint(m_writer, elements.size() + 1);
        for (auto& element : elements)
        {
            Write(element);
        }
    }

    /// An array of topics, each with an array of partitions, as most messages have it.
    template <typename Entry>
    void Partitions(QueuePartitionMap<Entry>& partitions)
    {
        uint64_t topics = 0;
        for (auto at = partitions.begin(); at != partitions.end();
             at = FindNextTopic(partitions, at))
        {
            topics++;
        }
        WriteQueueVarint(m_writer, topics + 1);
        for (auto at = partitions.begin(); at != partitions.end();)
        {
            const auto end = FindNextTopic(partitions, at);
            String(at->first.topic);
            WriteQueueVarint(m_writer, std::distance(at, end) + 1);
            for (; at != end; ++at)
            {
                Int32(at->first.index);
                at->second.Walk(*this);
            }
            Tags();
        }
    }

    /// The tagged fields, of which a message has at most number 0.
    template <typename Field>
    void Tagged(std::optional<Field>& field)
    {
        if (!field)
        {
            Tags();
            return;
        }
        QueueEncoder encoder;
        field->Walk(encoder);
        const auto bytes = encoder.Take();
        WriteQueueVarint(m_writer, 1); // fields
        WriteQueueVarint(m_writer, 0); // its number
        WriteQueueVarint(m_writer, bytes.GetSize());
        m_writer.Bytes(bytes);
    }

    ByteWriter& GetWriter();
    SharedBytes Take();

  private:
    template <typename Entry>
    static auto FindNextTopic(QueuePartitionMap<Entry>& partitions,
                              typename QueuePartitionMap<Entry>::iterator at)
    {
        return partitions.upper_bound({at->first.topic, INT32_MAX});
    }

    void Write(int32_t value)
    {
        Int32(value);
    }

    template <typename Element>
    std::enable_if_t<std::is_class_v<Element>> Write(Element& element)
    {
        element.Walk(*this);
    }

    ByteWriter m_writer;
};

/**
 * @ingroup iot-ledger
 * @brief Reads what a QueueEncoder has written.
 *
 * Bytes that are too short or say impossible sizes make Failed() true; what was read is then to be
 * thrown away. Tagged fields that the model does not know are skipped, as the protocol demands.
 */
class QueueDecoder
{
  public:
    explicit QueueDecoder(SharedBytes bytes);

    void Int8(int8_t& value);
    void Int16(int16_t& value);
    void Int32(int32_t& value);
    void Int64(int64_t& value);
    void Bool(bool& value);
    void String(std::string& value);
    void Bytes(SharedBytes& value);
    void Null();
    void Empty();
    void Tags();

    // A constant of the model's own messages: skipped.
    void Int8(int8_t&& skipped);
    void Int16(int16_t&& skipped);
    void Int32(int32_t&& skipped);
    void Int64(int64_t&& skipped);
    void Bool(bool&& skipped);
    void String(std::string&& skipped);

    template <typename Error>
    void Code(Error& value)
    {
        value = static_cast<Error>(m_reader.U16());
    }

    template <typename Element>
    void Array(std::vector<Element>& elements)
    {
        elements.clear();
        for (auto left = ReadCount(); left > 0 && !Failed(); left--)
        {
            Read(elements.emplace_back());
        }
    }

    template <typename Entry>
    void Partitions(QueuePartitionMap<Entry>& partitions)
    {
        partitions.clear();
        for (auto topics = ReadCount(); topics > 0 && !Failed(); topics--)
        {
            QueuePartitionId id;
            String(id.topic);
            for (auto left = ReadCount(); left > 0 && !Failed(); left--)
            {
                Int32(id.index);
                partitions[id].Walk(*this);
            }
            Tags();
        }
    }

    template <typename Field>
    void Tagged(std::optional<Field>& field)
    {
        field.reset();
        for (auto left = ReadQueueVarint(m_reader); left > 0 && !Failed(); left--)
        {
            const auto number = ReadQueueVarint(m_reader);
            QueueDecoder decoder(m_reader.Bytes(ReadQueueVarint(m_reader)));
            if (number == 0)
            {
                field.emplace().Walk(decoder);
                m_isBroken = m_isBroken || decoder.Failed();
            }
        }
    }

    bool Failed() const;
    ByteReader& GetReader();

  private:
    uint64_t ReadCount(); //!< of an array's elements; null counts as none

    void Read(int32_t& value)
    {
        Int32(value);
    }

    template <typename Element>
    std::enable_if_t<std::is_class_v<Element>> Read(Element& element)
    {
        element.Walk(*this);
    }

    ByteReader m_reader;
    bool m_isBroken{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_CODEC_H */
