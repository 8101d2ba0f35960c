/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INPUT_FILE_H
#define INPUT_FILE_H

#include <cstddef>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Reads the files that users name in scenarios and on the command line. A user may name anything,
 * so the functions check what it is.
 */

/// [B] the most that a scenario, profile or configuration may have: a hundred times any in use.
inline constexpr std::size_t LARGEST_TEXT_FILE = 4 << 20;

/// [B] the most that a recording may have, of a workload or of a sensor: 16 million times in binary
/// numbers, 8 million in lines of text.
inline constexpr std::size_t LARGEST_RECORDING = 64 << 20;

/// What may stand where a user names a file.
enum class InputKind
{
    FILE,   //!< a regular file
    STREAM, //!< also standard input or a pipe, which is read until it ends
};

/**
 * @param largest [B]
 * @return the whole content of the file
 * @throws std::invalid_argument if the file cannot be read, is of another kind or is larger; what()
 * gives the reason, without the path
 */
std::string ReadInputFile(const std::string& path,
                          std::size_t largest,
                          InputKind kind = InputKind::FILE);

/// @return whether @p text can name a file or folder that is not hidden: it is UTF-8 of 1 to 255
/// bytes, has no slashes or control characters, and does not begin with a dot.
bool IsFileName(const std::string& text);

} // namespace iotledger
} // namespace ns3

#endif /* INPUT_FILE_H */
