/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "input-file.h"

#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <system_error>

namespace ns3
{
namespace iotledger
{

std::string
ReadInputFile(const std::string& path, std::size_t largest, InputKind kind)
{
    namespace fs = std::filesystem;
    std::error_code error;
    const auto type = fs::status(path, error).type(); // before it is opened: a pipe may block
    if (type == fs::file_type::directory)
    {
        throw std::invalid_argument("it is a folder");
    }
    const bool exists = type != fs::file_type::not_found && type != fs::file_type::none;
    if (exists && type != fs::file_type::regular && kind == InputKind::FILE)
    {
        throw std::invalid_argument("it is not a regular file");
    }
    std::ifstream stream(path, std::ios::binary);
    if (!stream)
    {
        throw std::invalid_argument(std::generic_category().message(errno));
    }
    std::string bytes;
    std::array<char, 1 << 16> part;
    while (stream)
    {
        stream.read(part.data(), part.size());
        bytes.append(part.data(), static_cast<std::size_t>(stream.gcount()));
        if (bytes.size() > largest)
        {
            throw std::invalid_argument(Format("it has more than {} MB", largest >> 20));
        }
    }
    if (stream.bad())
    {
        throw std::invalid_argument("reading it fails");
    }
    return bytes;
}

bool
IsFileName(const std::string& text)
{
    constexpr std::size_t MOST_BYTES = 255; // Linux, include/uapi/linux/limits.h, NAME_MAX
    const auto isWrong = [](unsigned char c) { return c < ' ' || c == 0x7f || c == '/'; };
    return !text.empty() && text.size() <= MOST_BYTES && text.front() != '.' &&
           GetUtf8Prefix(text) == text.size() && std::none_of(text.begin(), text.end(), isWrong);
}

} // namespace iotledger
} // namespace ns3
