/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-json.h"

#include "ns3/go-string.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double LARGEST_EXACT_INTEGER = 9007199254740992.0; // 2^53

/// Makes the numbers what CouchDB reads after Go has written them: 1.0 becomes an integer.
void
PassThroughDouble(CouchJson& value)
{
    if (value.is_number())
    {
        const auto number = value.get<double>();
        const bool isWhole =
            std::abs(number) <= LARGEST_EXACT_INTEGER && number == std::trunc(number);
        value = isWhole ? CouchJson(static_cast<int64_t>(number)) : CouchJson(number);
    }
    else if (value.is_structured())
    {
        for (auto& inner : value)
        {
            PassThroughDouble(inner);
        }
    }
}

/// Source: Go, encoding/json/encode.go, floatEncoder.
std::string
WriteGoFloat(double number)
{
    std::array<char, 64> buffer{};
    const auto write = [&](std::chars_format format) {
        auto* end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), number, format).ptr;
        return std::string(buffer.data(), end);
    };
    const double size = std::abs(number);
    if (size == 0 || (size >= 1e-6 && size <= LARGEST_EXACT_INTEGER))
    {
        return write(std::chars_format::fixed);
    }
    auto text = write(std::chars_format::scientific);
    const auto exponent = text.find('e');
    if (size > 1 && size < 1e21) // the shortest digits, then zeros
    {
        const auto length = std::stoul(text.substr(exponent + 1)) + (number < 0 ? 2 : 1);
        text.erase(exponent);
        std::erase(text, '.');
        text.resize(length, '0');
    }
    else if (text.compare(exponent, 3, "e-0") == 0)
    {
        text.erase(exponent + 2, 1);
    }
    return text;
}

void
AppendCouchJson(const CouchJson& value, std::string& text)
{
    if (value.is_structured())
    {
        text += value.is_object() ? '{' : '[';
        for (auto inner = value.begin(); inner != value.end(); ++inner)
        {
            text += inner == value.begin() ? "" : ",";
            text += value.is_object() ? QuoteGoString(inner.key()) + ":" : "";
            AppendCouchJson(*inner, text);
        }
        text += value.is_object() ? '}' : ']';
        return;
    }
    text += value.is_string()         ? QuoteGoString(value.get_ref<const std::string&>())
            : value.is_number_float() ? WriteGoFloat(value.get<double>())
                                      : value.dump();
}

/// What a character counts for in the Unicode collation. Differences of an earlier member anywhere
/// in two texts take precedence.
struct CollationWeights
{
    int letter{0}; //!< 0: the text has ended
    int accent{0};
    int capital{0};
};

/// Removes the first character that counts from @p text. Control characters do not count.
/// Source: the root collation of CLDR, as ICU 7x has it.
CollationWeights
TakeWeights(std::string_view& text)
{
    static const auto ranks = [] {
        constexpr std::string_view ORDER = "\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789"
                                           "abcdefghijklmnopqrstuvwxyz";
        std::array<int, 256> all{};
        for (std::size_t i = 0; i < all.size(); i++)
        {
            const auto found = ORDER.find(static_cast<char>(i));
            all[i] = static_cast<int>(i >= 0x80                         ? i
                                      : found == std::string_view::npos ? 0
                                                                        : found + 1);
        }
        return all;
    }();
    // The letters of U+00C0 to U+00FF without their accents; a space: it is no such letter.
    constexpr std::string_view PLAIN =
        "AAAAAA CEEEEIIII NOOOOO OUUUUY  aaaaaa ceeeeiiii nooooo ouuuuy y";
    while (!text.empty())
    {
        if (text.starts_with(LAST_COUCH_CHARACTER))
        {
            text.remove_prefix(LAST_COUCH_CHARACTER.size());
            return {static_cast<int>(ranks.size())};
        }
        auto byte = static_cast<uint8_t>(text.front());
        text.remove_prefix(1);
        int accent = 0;
        if (byte == 0xc3 && !text.empty() && PLAIN[text.front() & 0x3f] != ' ')
        {
            accent = 1 + (text.front() & 0x1f);
            byte = static_cast<uint8_t>(PLAIN[text.front() & 0x3f]);
            text.remove_prefix(1);
        }
        const bool isCapital = byte >= 'A' && byte <= 'Z';
        if (const int rank = ranks[isCapital ? byte - 'A' + 'a' : byte]; rank != 0)
        {
            return {rank, accent, isCapital ? 1 : 0};
        }
    }
    return {};
}

int
CollateTexts(std::string_view a, std::string_view b)
{
    int accent = 0;
    int capital = 0;
    while (!a.empty() || !b.empty())
    {
        const auto first = TakeWeights(a);
        const auto second = TakeWeights(b);
        if (first.letter != second.letter)
        {
            return first.letter - second.letter;
        }
        accent = accent != 0 ? accent : first.accent - second.accent;
        capital = capital != 0 ? capital : first.capital - second.capital;
    }
    return accent != 0 ? accent : capital;
}

int
RankType(const CouchJson& value)
{
    return value.is_null()      ? 0
           : value.is_boolean() ? (value.get<bool>() ? 2 : 1)
           : value.is_number()  ? 3
           : value.is_string()  ? 4
           : value.is_array()   ? 5
                                : 6;
}

} // namespace

bool
IsTooDeep(std::string_view json)
{
    std::size_t depth = 0;
    bool isInText = false;
    for (std::size_t i = 0; i < json.size() && depth <= DEEPEST_COUCH_JSON; i++)
    {
        const char letter = json[i];
        if (isInText)
        {
            i += letter == '\\' ? 1 : 0;
            isInText = letter != '"';
            continue;
        }
        isInText = letter == '"';
        depth += letter == '{' || letter == '[' ? 1 : 0;
        depth -= (letter == '}' || letter == ']') && depth > 0 ? 1 : 0;
    }
    return depth > DEEPEST_COUCH_JSON;
}

std::optional<CouchJson>
ParseCouchDocument(std::string_view value)
{
    const auto first = value.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos || value[first] != '{' ||
        value.find('\0') != std::string_view::npos || IsTooDeep(value))
    {
        return std::nullopt;
    }
    auto document = CouchJson::parse(value.begin(), value.end(), nullptr, false);
    if (!document.is_object())
    {
        return std::nullopt;
    }
    PassThroughDouble(document);
    return std::make_optional(std::move(document));
}

std::size_t
MeasureCouchJson(const CouchJson& value)
{
    if (value.is_string())
    {
        return value.get_ref<const std::string&>().size() + 2;
    }
    if (!value.is_structured() || value.empty())
    {
        return WriteCouchJson(value).size();
    }
    std::size_t size = 1 + value.size(); // the brackets and the commas
    for (auto entry = value.begin(); entry != value.end(); ++entry)
    {
        size += MeasureCouchJson(*entry) + (value.is_object() ? entry.key().size() + 3 : 0);
    }
    return size;
}

std::string
WriteCouchJson(const CouchJson& value)
{
    std::string text;
    AppendCouchJson(value, text);
    return text;
}

int
CollateCouchJson(const CouchJson& a, const CouchJson& b, bool isRaw)
{
    if (const int order = RankType(a) - RankType(b); order != 0)
    {
        return order;
    }
    if (a.is_number())
    {
        const auto first = a.get<double>();
        const auto second = b.get<double>();
        return first < second ? -1 : first > second ? 1 : 0;
    }
    if (a.is_string())
    {
        const auto& first = a.get_ref<const std::string&>();
        const auto& second = b.get_ref<const std::string&>();
        return isRaw ? first.compare(second) : CollateTexts(first, second);
    }
    if (!a.is_structured())
    {
        return 0;
    }
    auto first = a.begin();
    auto second = b.begin();
    for (; first != a.end() && second != b.end(); ++first, ++second)
    {
        int order = a.is_object() ? CollateTexts(first.key(), second.key()) : 0;
        order = order != 0 ? order : CollateCouchJson(*first, *second);
        if (order != 0)
        {
            return order;
        }
    }
    return first != a.end() ? 1 : second != b.end() ? -1 : 0;
}

CouchPath
SplitCouchField(const std::string& field)
{
    CouchPath path(field.empty() ? 0 : 1);
    for (std::size_t i = 0; i < field.size(); i++)
    {
        if (field[i] == '.')
        {
            path.emplace_back();
            continue;
        }
        i += field[i] == '\\' && i + 1 < field.size() ? 1 : 0;
        path.back() += field[i];
    }
    return path;
}

const CouchJson*
FindCouchField(const CouchJson& document, const CouchPath& path, bool* isMissing)
{
    const auto* value = &document;
    for (const auto& name : path)
    {
        if (value->is_object())
        {
            const auto found = value->find(name);
            if (found == value->end())
            {
                if (isMissing)
                {
                    *isMissing = true;
                }
                return nullptr;
            }
            value = &*found;
            continue;
        }
        std::size_t number = 0;
        const auto* end = name.data() + name.size();
        const auto read = std::from_chars(name.data(), end, number);
        if (!value->is_array() || read.ec != std::errc() || read.ptr != end ||
            number >= value->size())
        {
            return nullptr;
        }
        value = &(*value)[number];
    }
    return value;
}

} // namespace iotledger
} // namespace ns3
