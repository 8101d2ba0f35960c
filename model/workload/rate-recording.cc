/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "rate-recording.h"

#include "ns3/input-file.h"
#include "ns3/recorded-times.h"
#include "ns3/text-format.h"
#include "ns3/write-error.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <limits>
#include <regex>
#include <stdexcept>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace fs = std::filesystem;

namespace
{

/// @return where the recording of this name is written: in @p folder or below it.
fs::path
FindPath(const std::string& folder, const std::string& name)
{
    fs::path path = folder;
    for (const auto& part : fs::path(name).lexically_normal().relative_path())
    {
        if (part != "..")
        {
            path /= part;
        }
    }
    return path;
}

} // namespace

namespace raterecording
{

namespace
{

std::string
ToUpper(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](unsigned char c) {
        return static_cast<char>(std::toupper(c));
    });
    return text;
}

/// @return 4 bytes as they stand in a file of this format.
std::array<unsigned char, 4>
Split(uint32_t value, bool isBigEndian)
{
    std::array<unsigned char, 4> bytes{};
    for (std::size_t i = 0; i < bytes.size(); ++i)
    {
        const std::size_t place = isBigEndian ? bytes.size() - 1 - i : i;
        bytes[place] = static_cast<unsigned char>(value >> (8 * i));
    }
    return bytes;
}

uint32_t
Join(const std::string& data, std::size_t offset, bool isBigEndian)
{
    uint32_t value = 0;
    for (std::size_t i = 0; i < 4; ++i)
    {
        const std::size_t place = isBigEndian ? i : 3 - i;
        value = value << 8 | static_cast<unsigned char>(data[offset + place]);
    }
    return value;
}

std::string
EncodeBinary(const RateRecording& recording, bool isBigEndian)
{
    std::string data;
    const auto append = [&](double value) {
        for (const unsigned char byte : Split(static_cast<uint32_t>(value), isBigEndian))
        {
            data += static_cast<char>(byte);
        }
    };
    append(recording.size());
    std::for_each(recording.begin(), recording.end(), append);
    return data;
}

RateRecording
DecodeBinary(const std::string& data, bool isBigEndian)
{
    if (data.size() < 4 || (data.size() - 4) / 4 < Join(data, 0, isBigEndian))
    {
        throw std::invalid_argument(
            Format("its {} bytes are not as many 32-bit numbers as the first one says",
                   data.size()));
    }
    if (Join(data, 0, isBigEndian) == 0)
    {
        throw std::invalid_argument("it has no times");
    }
    RateRecording recording(Join(data, 0, isBigEndian));
    for (std::size_t i = 0; i < recording.size(); ++i)
    {
        recording[i] = Join(data, 4 * (i + 1), isBigEndian);
    }
    return recording;
}

RateRecording
DecodeText(const std::string& data)
{
    // As in the binary formats; it is 49 days.
    const Time longest = MilliSeconds(std::numeric_limits<uint32_t>::max());
    RateRecording recording;
    for (const Time& time : ReadRecordedTimes(data, {MilliSeconds(1), longest, false}))
    {
        recording.push_back(static_cast<double>(time.GetMilliSeconds()));
    }
    const auto last = data.find_last_not_of(std::string(" \t,;\"\r\n\0", 8));
    if (data.find_first_of("\r\n", last) != std::string::npos)
    {
        recording.push_back(std::numeric_limits<double>::quiet_NaN());
    }
    return recording;
}

} // namespace

bool
IsFormat(const std::string& format)
{
    const std::string name = ToUpper(format);
    return name == "TEXT" || name == "BIN_BE" || name == "BIN_LE";
}

std::string
Encode(const RateRecording& recording, const std::string& format)
{
    const std::string name = ToUpper(format);
    if (name == "BIN_BE" || name == "BIN_LE")
    {
        return EncodeBinary(recording, name == "BIN_BE");
    }
    std::string text;
    for (const double time : recording)
    {
        text += std::to_string(static_cast<int64_t>(time)) + "\n";
    }
    return text;
}

RateRecording
Decode(const std::string& data, const std::string& format)
{
    const std::string name = ToUpper(format);
    return name == "BIN_BE" || name == "BIN_LE" ? DecodeBinary(data, name == "BIN_BE")
                                                : DecodeText(data);
}

RateRecording
Read(const std::string& path, const std::string& format)
{
    return Decode(ReadInputFile(path, LARGEST_RECORDING), format);
}

std::string
FillRound(const std::string& pathTemplate, uint32_t round)
{
    static const std::regex mark("<R>", std::regex::icase);
    return std::regex_replace(pathTemplate, mark, std::to_string(round));
}

std::string
FillTemplate(const std::string& pathTemplate, uint32_t round, uint32_t worker)
{
    static const std::regex mark("<C>", std::regex::icase);
    return std::regex_replace(FillRound(pathTemplate, round), mark, std::to_string(worker));
}

} // namespace raterecording

void
RateRecordings::Load(const WorkloadSpec& spec, const std::string& folder)
{
    for (uint32_t round = 0; round < spec.rounds.size(); ++round)
    {
        for (uint32_t worker = 0; worker < spec.CountWorkers(spec.rounds[round]); ++worker)
        {
            LoadFor(spec.rounds[round].rateControl, folder, round, worker);
        }
    }
}

void
RateRecordings::LoadFor(const RateControlSpec& spec,
                        const std::string& folder,
                        uint32_t round,
                        uint32_t worker)
{
    for (const auto& inner : spec.controllers)
    {
        LoadFor(inner, folder, round, worker);
    }
    const auto name = raterecording::FillTemplate(spec.GetText("pathTemplate"), round, worker);
    if (spec.type == "record-rate")
    {
        m_expected.insert(name);
    }
    if (spec.type != "replay-rate" || m_expected.count(name) > 0 || Find(name))
    {
        return;
    }
    const std::string path = (fs::path(folder) / name).string();
    try
    {
        m_recordings[name] = raterecording::Read(path, spec.GetText("inputFormat"));
    }
    catch (const std::invalid_argument& error)
    {
        throw std::invalid_argument(
            Format("{}: pathTemplate: expected a recording that can be read, but {}",
                   path,
                   error.what()));
    }
}

void
RateRecordings::Put(const std::string& path, const std::string& format, RateRecording recording)
{
    m_recordings[path] = std::move(recording);
    m_made[path] = format;
}

const RateRecording*
RateRecordings::Find(const std::string& path) const
{
    const auto found = m_recordings.find(path);
    return found == m_recordings.end() ? nullptr : &found->second;
}

void
RateRecordings::Write(const std::string& folder) const
{
    for (const auto& [name, format] : m_made)
    {
        const fs::path path = FindPath(folder, name);
        std::error_code ignored;
        fs::create_directories(path.parent_path(), ignored);
        std::ofstream stream(path, std::ios::binary);
        stream << raterecording::Encode(m_recordings.at(name), format);
        stream.close();
        if (!stream)
        {
            throw WriteError("cannot write the recording " + path.string());
        }
    }
}

} // namespace iotledger
} // namespace ns3
