/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "relay-recording.h"

#include "ns3/byte-io.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr uint32_t RECORDING_VERSION = 5;
constexpr std::size_t ENTRY_HEAD = 1 + 8 + 8 + 4; //!< [B]

std::string
MakeRecordingHead(uint32_t version = RECORDING_VERSION)
{
    return Format("iot-ledger recording {}\n", version);
}

/// @return the next @p size bytes of a file, or fewer at its end.
std::string
ReadBytes(std::ifstream& file, std::size_t size)
{
    std::string bytes(size, '\0');
    file.read(bytes.data(), static_cast<std::streamsize>(size));
    bytes.resize(file.gcount());
    return bytes;
}

} // namespace

RelayRecording::RelayRecording(const std::string& path, uint64_t largest)
    : m_file(path, std::ios::binary),
      m_room(largest - std::min<uint64_t>(largest, MakeRecordingHead().size()))
{
    if (!(m_file << MakeRecordingHead() << std::flush))
    {
        throw std::runtime_error(path + ": " + std::strerror(errno));
    }
}

void
RelayRecording::Add(const RelayEntry& entry)
{
    const uint64_t size = entry.data.GetSize();
    if (m_failure.empty() && ENTRY_HEAD + size > m_room)
    {
        m_failure = "it has reached serve.maxRecording";
    }
    if (m_failure.empty())
    {
        m_room -= ENTRY_HEAD + size;
        ByteWriter head;
        head.U8(static_cast<uint8_t>(entry.kind))
            .U64(entry.time.GetNanoSeconds())
            .U64(entry.connection);
        m_file << head.U32(static_cast<uint32_t>(size)).Take().ToString() << entry.data.ToString();
    }
}

void
RelayRecording::Flush()
{
    if (!m_file.flush() && m_failure.empty())
    {
        m_failure = "its file cannot be written";
    }
}

const std::string&
RelayRecording::GetFailure() const
{
    return m_failure;
}

RelayReplay::RelayReplay(const std::string& path)
{
    if (std::error_code error; !std::filesystem::is_regular_file(path, error))
    {
        throw std::invalid_argument(error ? error.message() : "it is not a regular file");
    }
    m_file.open(path, std::ios::binary);
    if (!m_file)
    {
        throw std::invalid_argument(std::strerror(errno));
    }
    const auto head = ReadBytes(m_file, MakeRecordingHead().size());
    m_version = RECORDING_VERSION;
    while (!head.empty() && m_version > 0 && head != MakeRecordingHead(m_version))
    {
        --m_version;
    }
    if (m_version == 0)
    {
        throw std::invalid_argument("it does not start with the header of a supported format");
    }
}

std::optional<RelayEntry>
RelayReplay::Next()
{
    using Kind = RelayEntry::Kind;
    ByteReader head{SharedBytes(ReadBytes(m_file, ENTRY_HEAD))};
    // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): it is checked below
    const auto kind = static_cast<Kind>(head.U8());
    const auto time = static_cast<int64_t>(head.U64());
    const uint64_t connection = head.U64();
    const uint32_t size = head.U32();
    if (head.Failed())
    {
        return std::nullopt;
    }
    if (kind < Kind::OPEN || kind > Kind::REJECTED || time < m_last.GetNanoSeconds() ||
        size > LARGEST_ENTRY)
    {
        throw std::invalid_argument(
            Format("it is damaged before byte {}", std::streamoff{m_file.tellg()}));
    }
    m_last = NanoSeconds(time);
    const auto data = ReadBytes(m_file, size);
    return data.size() < size
               ? std::nullopt
               : std::optional(RelayEntry{kind, connection, SharedBytes(data), m_last});
}

uint32_t
RelayReplay::GetVersion() const
{
    return m_version;
}

void
RelayReplay::CheckAll()
{
    while (Next())
    {
    }
}

} // namespace iotledger
} // namespace ns3
