/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROGRAM_NAME_H
#define PROGRAM_NAME_H

#include <string>

namespace ns3
{
namespace iotledger
{

/// @file
/// How a scenario names a real program, where it could also name a plug-in: by a path or by an
/// address. Internal. In Python, mentions.py has the same rule for paths.

/// @return whether @p text has the form HOST:PORT.
inline bool
IsProgramAddress(const std::string& text)
{
    const auto last = text.find_last_not_of("0123456789");
    return last != std::string::npos && text[last] == ':' && last + 1 < text.size() &&
           text.find('/') == std::string::npos;
}

/// @return whether @p text is a path, and not the FILE.py:NAME of a plug-in.
inline bool
IsProgramPath(const std::string& text)
{
    const auto slash = text.rfind('/');
    return slash == std::string::npos ? text == "." || text == ".."
                                      : text.find(".py:", slash) == std::string::npos;
}

} // namespace iotledger
} // namespace ns3

#endif /* PROGRAM_NAME_H */
