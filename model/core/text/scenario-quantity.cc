/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-quantity.h"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <clocale>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <locale>
#include <sstream>

namespace ns3
{
namespace iotledger
{
namespace quantity
{

namespace
{

/// [ns] 10,000 hours, more than a year: sums of many such times still fit ns-3's clock.
constexpr uint64_t LONGEST_TIME = 36'000'000'000'000'000;

constexpr double DAY = 86'400;        //!< [s]
constexpr double YEAR = 365.25 * DAY; //!< [s] a Julian year

// clang-format off
/// Times, rates and sizes begin with the units in which they are printed, the largest first.
constexpr Unit ALL_UNITS[] = {
    {"", "", 1}, {"%", "", 0.01},
    {"d", "s", DAY}, {"h", "s", 3600}, {"min", "s", 60}, {"s", "s", 1},
    {"ms", "s", 1e-3}, {"us", "s", 1e-6}, {"ns", "s", 1e-9},
    {"milliseconds", "s", 1e-3, true}, {"sec", "s", 1, true}, {"seconds", "s", 1, true},
    {"minutes", "s", 60, true}, {"hour", "s", 3600, true}, {"hours", "s", 3600, true},
    {"day", "s", DAY, true}, {"days", "s", DAY, true}, {"w", "s", 7 * DAY, true},
    {"week", "s", 7 * DAY, true}, {"weeks", "s", 7 * DAY, true},
    {"month", "s", YEAR / 12, true}, {"months", "s", YEAR / 12, true},
    {"y", "s", YEAR, true}, {"yr", "s", YEAR, true},
    {"year", "s", YEAR, true}, {"years", "s", YEAR, true},
    {"Gbps", "bit/s", 1e9}, {"Mbps", "bit/s", 1e6}, {"kbps", "bit/s", 1e3}, {"bps", "bit/s", 1},
    {"GB", "B", 1 << 30}, {"MB", "B", 1 << 20}, {"KB", "B", 1 << 10}, {"B", "B", 1},
    {"kB", "B", 1 << 10}, {"MiB", "B", 1 << 20, true}, {"KiB", "B", 1 << 10, true},
    {"bytes", "B", 1, true},
    {"/s", "1/s", 1, true, true}, {"1/s", "1/s", 1, true}, {"tps", "1/s", 1, true, true},
    {"tx/s", "1/s", 1, true},
    {"kW", "W", 1e3}, {"W", "W", 1}, {"mW", "W", 1e-3}, {"uW", "W", 1e-6}, {"nW", "W", 1e-9},
    {"A", "A", 1}, {"mA", "A", 1e-3}, {"uA", "A", 1e-6}, {"nA", "A", 1e-9},
    {"V", "V", 1, false, true}, {"mV", "V", 1e-3, false, true},
    {"kJ", "J", 1e3, false, true}, {"J", "J", 1, false, true},
    {"mJ", "J", 1e-3}, {"uJ", "J", 1e-6}, {"nJ", "J", 1e-9},
    {"kWh", "J", 3.6e6, false, true}, {"Wh", "J", 3600, false, true},
    {"mWh", "J", 3.6, false, true},
    {"Ah", "C", 3600, false, true}, {"mAh", "C", 3.6, false, true},
};
// clang-format on

/// Removes the first of @p prefixes that @p text begins with. @return whether there was one
bool
TakePrefix(std::string_view& text, std::initializer_list<std::string_view> prefixes)
{
    for (const auto prefix : prefixes)
    {
        if (text.substr(0, prefix.size()) == prefix)
        {
            text.remove_prefix(prefix.size());
            return true;
        }
    }
    return false;
}

bool
TakeSpace(std::string_view& text)
{
    return TakePrefix(text, {" ", "\t", "\u00a0", "\u2009", "\u202f"});
}

bool
TakeMicro(std::string_view& text)
{
    return TakePrefix(text, {"\u00b5", "\u03bc"}); // micro sign, Greek letter
}

char
ToLowerCase(char letter)
{
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

/// @return how many nanoseconds, bits per second or bytes a unit is; ns-3 counts these.
uint64_t
CountSteps(const Unit& unit)
{
    return static_cast<uint64_t>(std::llround(unit.base == "s" ? unit.factor * 1e9 : unit.factor));
}

/// @return whether a quantity has a unit of @p base, spelled as scenario keys take it.
bool
HasKeyUnit(const Quantity& quantity, std::string_view base)
{
    auto gap = quantity.gap;
    TakeSpace(gap);
    const auto* unit = quantity.unit;
    return unit && unit->base == base && !unit->isAlias && gap.empty();
}

/// @return whether a number has neither a sign nor an exponent, and digits around its point.
bool
IsPlainDecimal(std::string_view digits)
{
    return digits.find_first_not_of("0123456789.") == std::string_view::npos &&
           digits.front() != '.' && digits.back() != '.';
}

/// Reads digits of a decimal number, whatever the locale.
std::optional<long double>
ReadDecimal(const std::string& digits)
{
    std::istringstream stream(digits);
    stream.imbue(std::locale::classic());
    long double value = 0;
    stream >> value;
    return stream.fail() || !stream.eof() ? std::nullopt : std::make_optional(value);
}

/// @param mayBeBare whether a number needs no unit; otherwise only 0 may stand alone
/// @return a quantity in the steps of CountSteps
std::optional<uint64_t>
ParseSteps(const std::string& text, std::string_view base, bool mayBeBare = false)
{
    const auto quantity = Parse(text);
    if (!quantity || !IsPlainDecimal(quantity->digits) ||
        !(quantity->symbol.empty() ? mayBeBare || quantity->number == 0
                                   : HasKeyUnit(*quantity, base)))
    {
        return std::nullopt;
    }
    const auto number = ReadDecimal(std::string(quantity->digits)); // a double would round it
    const auto limit = static_cast<long double>(std::numeric_limits<int64_t>::max());
    const long double value = std::round(number.value_or(limit) * CountSteps(*quantity->unit));
    return value < limit ? std::make_optional(static_cast<uint64_t>(value)) : std::nullopt;
}

/// @param value in the steps of CountSteps
/// @param largest largest unit that may be used; zero is written in it
std::string
FormatSteps(uint64_t value, std::string_view largest)
{
    const auto* unit = FindUnit(largest);
    while (value % CountSteps(*unit) != 0)
    {
        ++unit;
    }
    return std::to_string(value / CountSteps(*unit)).append(unit->name);
}

} // namespace

const Unit*
FindUnit(std::string_view name)
{
    std::string spelling = TakeMicro(name) ? "u" : "";
    spelling += name;
    const auto isSameLetter = [](char a, char b) { return ToLowerCase(a) == ToLowerCase(b); };
    for (const auto& unit : ALL_UNITS)
    {
        if (unit.hasAnyCase ? std::equal(spelling.begin(),
                                         spelling.end(),
                                         unit.name.begin(),
                                         unit.name.end(),
                                         isSameLetter)
                            : unit.name == spelling)
        {
            return &unit;
        }
    }
    return nullptr;
}

std::optional<Quantity>
Parse(std::string_view text)
{
    auto rest = text;
    TakePrefix(rest, {"-", "+"});
    if (rest.find_first_of("0123456789.") != 0)
    {
        return std::nullopt;
    }
    // Before release 20, libc++ has no from_chars for a double. strtod would also read hexadecimal
    // numbers, and expects the decimal point of the program's locale.
    std::string decimal(rest.substr(0, rest.find_first_not_of("0123456789.eE+-")));
    std::replace(decimal.begin(), decimal.end(), '.', *std::localeconv()->decimal_point);
    char* end = nullptr;
    errno = 0;
    const double size = std::strtod(decimal.c_str(), &end);
    const bool isOutOfRange = errno == ERANGE && (size == 0 || std::isinf(size));
    if (end == decimal.c_str() || isOutOfRange)
    {
        return std::nullopt;
    }
    rest.remove_prefix(end - decimal.c_str());
    Quantity quantity{};
    quantity.number = text.front() == '-' ? -size : size;
    quantity.digits = text.substr(0, text.size() - rest.size());
    quantity.symbol = rest;
    while (TakeSpace(quantity.symbol))
    {
        quantity.gap = rest.substr(0, rest.size() - quantity.symbol.size());
    }
    quantity.unit = FindUnit(quantity.symbol);
    const bool isWord = std::all_of(quantity.symbol.begin(), quantity.symbol.end(), [](char c) {
        return ToLowerCase(c) >= 'a' && ToLowerCase(c) <= 'z';
    });
    return quantity.unit || isWord ? std::make_optional(quantity) : std::nullopt;
}

std::optional<double>
ParseIn(std::string_view text, std::string_view base)
{
    constexpr double LARGEST = 1e12; // products of several stay finite
    const auto quantity = Parse(text);
    if (!quantity || !quantity->unit || (quantity->unit->base != base && text != "0") ||
        quantity->number < 0 || quantity->number >= LARGEST)
    {
        return std::nullopt;
    }
    return quantity->number * quantity->unit->factor;
}

std::optional<uint64_t>
ParseCount(const std::string& text)
{
    uint64_t value = 0;
    const auto* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value);
    const std::string_view rest(stop, end - stop); // NumPy and others write 10 as 10.0
    return error == std::errc() && (rest.empty() || rest == ".0") ? std::make_optional(value)
                                                                  : std::nullopt;
}

std::optional<double>
ParseNumber(const std::string& text)
{
    const auto quantity = Parse(text);
    return quantity && quantity->digits == text && text.front() != '+'
               ? std::make_optional(quantity->number)
               : std::nullopt;
}

std::optional<double>
ParseShare(const std::string& text)
{
    const auto quantity = Parse(text);
    const bool isPercentage = quantity && quantity->symbol == "%" && text.front() != '-';
    return ParseNumber(isPercentage ? std::string(quantity->digits) + "e-2" : text);
}

std::optional<Time>
ParseTime(const std::string& text)
{
    const auto value = ParseSteps(text, "s");
    return value && *value <= LONGEST_TIME ? std::make_optional(NanoSeconds(*value)) : std::nullopt;
}

std::optional<double>
ParseNanoseconds(const std::string& text)
{
    const auto quantity = Parse(text);
    if (!quantity || !(text == "0" || HasKeyUnit(*quantity, "s")))
    {
        return std::nullopt;
    }
    const double time = quantity->number * static_cast<double>(CountSteps(*quantity->unit));
    return time >= 0 && std::isfinite(time) ? std::make_optional(time) : std::nullopt;
}

std::optional<DataRate>
ParseRate(const std::string& text)
{
    const auto value = ParseSteps(text, "bit/s");
    return value ? std::make_optional(DataRate(*value)) : std::nullopt;
}

std::optional<uint64_t>
ParseSize(const std::string& text)
{
    return ParseSteps(text, "B", true);
}

std::optional<QueueSize>
ParseQueue(const std::string& text)
{
    const bool packets = text.size() > 1 && text.back() == 'p';
    const std::size_t spaces = text.size() > 2 && text[text.size() - 2] == ' ' ? 1 : 0;
    const auto value = packets ? ParseCount(text.substr(0, text.size() - 1 - spaces))
                               : ParseSteps(text, "B");
    if (!value || *value > std::numeric_limits<uint32_t>::max())
    {
        return std::nullopt;
    }
    return QueueSize(packets ? QueueSizeUnit::PACKETS : QueueSizeUnit::BYTES,
                     static_cast<uint32_t>(*value));
}

std::optional<bool>
ParseFlag(const std::string& text)
{
    const auto is = [&text](const char* lower, const char* capitalized, const char* upper) {
        return text == lower || text == capitalized || text == upper;
    };
    return is("true", "True", "TRUE")      ? std::make_optional(true)
           : is("false", "False", "FALSE") ? std::make_optional(false)
                                           : std::nullopt;
}

std::string
FormatNumber(double value)
{
    char text[64];
    const double size = std::fabs(value);
    const bool everyday = size == 0 || (size >= 1e-9 && size < 1e15); // no exponent needed
    const auto format = everyday ? std::chars_format::fixed : std::chars_format::scientific;
    const auto result = std::to_chars(text, text + sizeof text, value, format);
    return std::string(text, result.ptr);
}

std::string
FormatTime(Time value)
{
    return FormatSteps(value.GetNanoSeconds(), "s");
}

std::string
FormatRate(DataRate value)
{
    return FormatSteps(value.GetBitRate(), "Gbps");
}

std::string
FormatSize(uint64_t bytes)
{
    return bytes == 0 ? "0B" : FormatSteps(bytes, "GB");
}

std::string
FormatQueue(QueueSize value)
{
    return value.GetUnit() == QueueSizeUnit::PACKETS ? std::to_string(value.GetValue()) + "p"
                                                     : FormatSize(value.GetValue());
}

} // namespace quantity
} // namespace iotledger
} // namespace ns3
