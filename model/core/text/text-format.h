/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TEXT_FORMAT_H
#define TEXT_FORMAT_H

#include <format>
#include <string>
#include <string_view>

// The library of GCC 16 instantiates all formatters in every unit that includes <ostream>, which
// takes the compiler almost a second each time. It avoids that with these declarations, but only in
// C++20. text-format.cc has the one instance that is used.
#if defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE == 16
// NOLINTBEGIN
namespace std::__format
{
extern template _Sink_iter<char> __do_vformat_to<char, 1>(_Sink_iter<char>,
                                                          string_view,
                                                          format_context&);
extern template _Sink_iter<wchar_t> __do_vformat_to<wchar_t, 1>(_Sink_iter<wchar_t>,
                                                                wstring_view,
                                                                wformat_context&);
} // namespace std::__format

// NOLINTEND
#endif

namespace ns3
{
namespace iotledger
{

/// std::vformat, out of line. Format calls it.
std::string FormatArguments(std::string_view format, std::format_args arguments);

/**
 * @ingroup iot-ledger
 * Builds a message as std::format does, but without compiling the formatters in the caller's unit:
 * `Format("block {} of {}", number, channel)`.
 */
template <typename... Arguments>
std::string
Format(std::format_string<const Arguments&...> format, const Arguments&... arguments)
{
    return FormatArguments(format.get(), std::make_format_args(arguments...));
}

} // namespace iotledger
} // namespace ns3

#endif /* TEXT_FORMAT_H */
