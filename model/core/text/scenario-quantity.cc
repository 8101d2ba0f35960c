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
#include <utility>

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
    {"week", "s", 7 * DAY}, {"w", "s", 7 * DAY, true}, {"month", "s", YEAR / 12, true},
    {"y", "s", YEAR, true},
    {"Gbps", "bit/s", 1e9}, {"Mbps", "bit/s", 1e6}, {"kbps", "bit/s", 1e3}, {"bps", "bit/s", 1},
    {"GB/s", "bit/s", 8.0 * (1 << 30)}, {"MB/s", "bit/s", 8 << 20}, {"KB/s", "bit/s", 8 << 10},
    {"B/s", "bit/s", 8},
    {"GB", "B", 1 << 30}, {"MB", "B", 1 << 20}, {"KB", "B", 1 << 10}, {"B", "B", 1},
    {"Gbit", "B", 1e9 / 8}, {"Mbit", "B", 1e6 / 8}, {"kbit", "B", 1e3 / 8}, {"bit", "B", 1.0 / 8},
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

using UnitSpelling = std::pair<std::string_view, std::string_view>; //!< with the unit's name

/// Other symbols, whose case matters. `b` is none, since papers use it for bits and for bytes.
constexpr UnitSpelling UNIT_SYMBOLS[] = {
    {"kB", "KB"}, {"KiB", "KB"}, {"MiB", "MB"}, {"GiB", "GB"}, {"Kbps", "kbps"},
    {"b/s", "bps"}, {"kb/s", "kbps"}, {"Kb/s", "kbps"}, {"Mb/s", "Mbps"}, {"Gb/s", "Gbps"},
    {"bit/s", "bps"}, {"kbit/s", "kbps"}, {"Mbit/s", "Mbps"}, {"Gbit/s", "Gbps"},
};

/// Words and their abbreviations, which may be in any case and in the plural.
constexpr UnitSpelling UNIT_WORDS[] = {
    {"nsec", "ns"}, {"nanosec", "ns"}, {"nanosecond", "ns"},
    {"usec", "us"}, {"microsec", "us"}, {"microsecond", "us"},
    {"msec", "ms"}, {"millisec", "ms"}, {"millisecond", "ms"},
    {"sec", "s"}, {"second", "s"}, {"min", "min"}, {"minute", "min"}, {"hr", "h"}, {"hour", "h"},
    {"day", "d"}, {"week", "week"}, {"month", "month"}, {"yr", "y"}, {"year", "y"},
    {"byte", "B"}, {"octet", "B"}, {"kbyte", "KB"}, {"kilobyte", "KB"},
    {"mbyte", "MB"}, {"megabyte", "MB"}, {"gbyte", "GB"}, {"gigabyte", "GB"},
    {"bit", "bit"}, {"kbit", "kbit"}, {"kilobit", "kbit"},
    {"mbit", "Mbit"}, {"megabit", "Mbit"}, {"gbit", "Gbit"}, {"gigabit", "Gbit"},
};
// clang-format on

/// Removes the first of @p prefixes that @p text begins with. @return whether there was one
bool
TakePrefix(std::string_view& text, std::initializer_list<std::string_view> prefixes)
{
    for (const auto prefix : prefixes)
    {
        if (text.starts_with(prefix))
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

bool
IsSameInAnyCase(std::string_view one, std::string_view other)
{
    const auto isSameLetter = [](char a, char b) { return ToLowerCase(a) == ToLowerCase(b); };
    return std::equal(one.begin(), one.end(), other.begin(), other.end(), isSameLetter);
}

/// @return the unit of a name, of another symbol or of a word; null if there is none.
const Unit*
FindSpelledUnit(std::string_view name)
{
    for (const auto& [symbol, meant] : UNIT_SYMBOLS)
    {
        name = name == symbol ? meant : name;
    }
    const bool isPlural = !name.empty() && ToLowerCase(name.back()) == 's';
    const auto singular = name.substr(0, name.size() - (isPlural ? 1 : 0));
    for (const auto& [word, meant] : UNIT_WORDS)
    {
        name = IsSameInAnyCase(singular, word) ? meant : name;
    }
    for (const auto& unit : ALL_UNITS)
    {
        if (unit.hasAnyCase ? IsSameInAnyCase(name, unit.name) : unit.name == name)
        {
            return &unit;
        }
    }
    return nullptr;
}

/// @return how many nanoseconds, bits per second or bytes a unit is; ns-3 counts these.
long double
CountSteps(const Unit& unit)
{
    return unit.base == "s" ? std::round(unit.factor * 1e9) : unit.factor;
}

/// @return whether a quantity has a unit of @p base that scenario keys take.
bool
HasKeyUnit(const Quantity& quantity, std::string_view base)
{
    return quantity.unit && quantity.unit->base == base && !quantity.unit->isAlias;
}

bool
IsInBits(const std::string& text)
{
    const auto quantity = Parse(text);
    return quantity && quantity->unit && quantity->unit->name.find("bit") != std::string_view::npos;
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
/// @return a quantity without a sign, in the steps of CountSteps, but not rounded
std::optional<long double>
ParseAmount(const std::string& text, std::string_view base, bool mayBeBare = false)
{
    const auto quantity = Parse(text);
    if (!quantity || text.front() == '-' || text.front() == '+' ||
        !(quantity->symbol.empty() ? mayBeBare || quantity->number == 0
                                   : HasKeyUnit(*quantity, base)))
    {
        return std::nullopt;
    }
    const auto number = ReadDecimal(std::string(quantity->digits)); // a double would round it
    return number ? std::make_optional(*number * CountSteps(*quantity->unit)) : std::nullopt;
}

/// @return the nearest whole number; nothing if ns-3 cannot count that far.
std::optional<uint64_t>
RoundAmount(std::optional<long double> amount)
{
    const auto limit = static_cast<long double>(std::numeric_limits<int64_t>::max());
    const long double value = std::round(amount.value_or(limit));
    return value < limit ? std::make_optional(static_cast<uint64_t>(value)) : std::nullopt;
}

/// @param value in the steps of CountSteps
/// @param largest largest unit that may be used; zero is written in it
std::string
FormatSteps(uint64_t value, std::string_view largest)
{
    const auto* unit = FindUnit(largest);
    while (value % static_cast<uint64_t>(CountSteps(*unit)) != 0)
    {
        ++unit;
    }
    return std::to_string(value / static_cast<uint64_t>(CountSteps(*unit))).append(unit->name);
}

} // namespace

const Unit*
FindUnit(std::string_view name)
{
    std::string spelling = TakeMicro(name) ? "u" : "";
    spelling += name;
    for (const auto& unit : ALL_UNITS) // most texts have the unit's own name
    {
        if (unit.name == spelling)
        {
            return &unit;
        }
    }
    const auto slash = spelling.find('/');
    if (slash == std::string::npos)
    {
        return FindSpelledUnit(spelling);
    }
    const auto amount = spelling.substr(0, slash);
    const auto period = spelling.substr(slash + 1);
    const auto* known = FindSpelledUnit(amount);
    const bool isPerSecond = period == "S" || FindSpelledUnit(period) == FindSpelledUnit("s");
    return isPerSecond ? FindSpelledUnit(std::string(known ? known->name : amount) + "/s") : nullptr;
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
    const auto value = RoundAmount(ParseAmount(text, "s"));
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
    const auto value = RoundAmount(ParseAmount(text, "bit/s"));
    return value ? std::make_optional(DataRate(*value)) : std::nullopt;
}

std::optional<uint64_t>
ParseSize(const std::string& text)
{
    if (IsInBits(text))
    {
        const auto bits = ParseBits(text);
        return bits ? std::make_optional((*bits + 7) / 8) : std::nullopt;
    }
    return RoundAmount(ParseAmount(text, "B", true));
}

std::optional<uint64_t>
ParseBits(const std::string& text)
{
    constexpr long double TOLERANCE = 1e-6; // [bit] for the binary rounding of 1.056kbit
    const auto bytes = ParseAmount(text, "B");
    if (!bytes)
    {
        return std::nullopt;
    }
    const long double bits = 8 * (IsInBits(text) ? *bytes : std::round(*bytes));
    return std::fabs(bits - std::round(bits)) < TOLERANCE ? RoundAmount(bits) : std::nullopt;
}

std::optional<QueueSize>
ParseQueue(const std::string& text)
{
    const bool packets = text.size() > 1 && text.back() == 'p';
    const std::size_t spaces = text.size() > 2 && text[text.size() - 2] == ' ' ? 1 : 0;
    const auto value = packets ? ParseCount(text.substr(0, text.size() - 1 - spaces))
                               : RoundAmount(ParseAmount(text, "B"));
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
