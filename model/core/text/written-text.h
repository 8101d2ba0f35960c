/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WRITTEN_TEXT_H
#define WRITTEN_TEXT_H

#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Reads text as editors, spreadsheets and people write it, and finds what is wrong with a text that
 * looks like YAML: parsers say where they got stuck, but not that a space on the screen is a tab.
 */

/// @return a text without its byte order mark, in UTF-8: by the mark it may have been UTF-16, as
/// Windows' programs save "Unicode". Lines that ended with CR alone end with LF. What is ill-formed
/// stays so.
std::string ToUtf8(const std::string& text);

/// What is wrong, and where. @ingroup iot-ledger
struct YamlMistake
{
    int line{1}; //!< from 1
    std::string what;
    std::string text; //!< of the line, or of its start
};

/// @return the first no-break space, or another of Unicode's, where YAML wants a plain one: before
/// and after a key or value. Within a text it is a character like others.
std::optional<YamlMistake> FindOddSpace(const std::string& yaml);

/// @return why a parser refused a text: the tab that indents the line, or else its message.
/// @param line where it stopped, from 1
YamlMistake ExplainYamlError(const std::string& yaml, int line, const std::string& message);

} // namespace iotledger
} // namespace ns3

#endif /* WRITTEN_TEXT_H */
