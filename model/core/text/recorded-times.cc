/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "recorded-times.h"

#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"
#include "ns3/utf8.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <ctime>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t SECOND = 1'000'000'000; // [ns]
constexpr std::string_view SPACES = " \t\v\f";
constexpr std::string_view EMPTY = " \t\v\f,;\""; //!< all that a line without contents has

bool
IsDigit(char c)
{
    return c >= '0' && c <= '9';
}

std::string_view
Trim(std::string_view text, std::string_view characters = SPACES)
{
    const auto first = text.find_first_not_of(characters);
    return first == std::string_view::npos
               ? std::string_view()
               : text.substr(first, text.find_last_not_of(characters) - first + 1);
}

/// @return whether a text begins as numbers and clock times do.
bool
IsLikeTime(std::string_view text)
{
    const std::size_t first = !text.empty() && text[0] == '.' ? 1 : 0;
    return text.size() > first && IsDigit(text[first]);
}

/// Replaces what looks like ASCII and is not: no-break spaces, and the full-width forms of East
/// Asian keyboards (U+FF01 to U+FF5E).
std::string
ReplaceLookalikes(const std::string& text)
{
    std::string plain;
    plain.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i)
    {
        const auto byte = [&text, i](std::size_t next) {
            return i + next < text.size() ? static_cast<unsigned char>(text[i + next]) : 0;
        };
        const bool isWide = byte(0) == 0xef && (byte(1) == 0xbc || byte(1) == 0xbd);
        if (byte(0) == 0xc2 && byte(1) == 0xa0)
        {
            plain += ' ';
            i += 1;
        }
        else if (isWide && byte(2) >= 0x80 && byte(2) <= (byte(1) == 0xbc ? 0xbf : 0x9e))
        {
            plain += static_cast<char>(byte(2) - (byte(1) == 0xbc ? 0x60 : 0x20));
            i += 2;
        }
        else
        {
            plain += text[i];
        }
    }
    return plain;
}

/// The lines of a text that have contents, without comments.
class Lines
{
  public:
    explicit Lines(std::string_view text)
        : m_rest(text)
    {
    }

    /// Goes to the next line. @return whether there is one
    bool Next()
    {
        while (!m_rest.empty())
        {
            const auto end = std::min(m_rest.find_first_of("\r\n"), m_rest.size());
            m_line = Trim(m_rest.substr(0, end));
            const bool isPair = m_rest.substr(end, 2) == "\r\n";
            m_rest.remove_prefix(std::min(end + (isPair ? 2 : 1), m_rest.size()));
            ++m_number;
            if (!IsComment() && m_line.find_first_not_of(EMPTY) != std::string_view::npos)
            {
                m_line = Trim(m_line.substr(0, m_line.find(" #")));
                return true;
            }
        }
        return false;
    }

    std::string_view Get() const
    {
        return m_line;
    }

    int GetNumber() const
    {
        return m_number;
    }

    std::size_t CountLeft() const //!< @return how many lines there are at most, with this one
    {
        return 1 + std::count_if(m_rest.begin(), m_rest.end(), [](char c) {
                   return c == '\n' || c == '\r';
               }) + (m_rest.empty() ? 0 : 1);
    }

  private:
    /// @return whether the line is a comment, or the fence around code that was copied.
    bool IsComment() const
    {
        static const TextPattern spreadsheetError("#(N/A|[A-Z0-9/]+[!?]).*");
        return m_line.starts_with("```") || (!m_line.empty() && m_line[0] == '#' &&
                                             !spreadsheetError.Matches(std::string(m_line)));
    }

    std::string_view m_rest;
    std::string_view m_line;
    int m_number{0};
};

/// @return the contents of a column, without quotes; nothing if the line has fewer.
/// @param separator of columns; 0: there is one column @param column from 0
std::string_view
GetCell(std::string_view line, char separator, std::size_t column)
{
    for (;; --column)
    {
        const bool isQuoted = !line.empty() && line[0] == '"';
        const auto quoteEnd = isQuoted ? line.find('"', 1) : 0;
        const auto end =
            separator == 0 ? line.size() : std::min(line.find(separator, quoteEnd), line.size());
        if (column == 0)
        {
            return Trim(line.substr(0, end), EMPTY);
        }
        if (end == line.size())
        {
            return {};
        }
        line = Trim(line.substr(end + 1), " ");
    }
}

std::size_t
CountCells(std::string_view line, char separator)
{
    std::size_t count = 1;
    bool isQuoted = false;
    for (const char c : Trim(line, " \t,;"))
    {
        isQuoted = isQuoted != (c == '"');
        count += c == separator && !isQuoted ? 1 : 0;
    }
    return count;
}

char
FindSeparator(std::string_view line)
{
    for (const char separator : {'\t', ';'})
    {
        if (line.find(separator) != std::string_view::npos)
        {
            return separator;
        }
    }
    return ',';
}

/// @return the mark that must stand before the decimals of this number; 0 if it has none, or if it
/// could as well stand between thousands.
char
FindDecimalMark(std::string_view number)
{
    const auto last = number.find_last_of(".,");
    if (last == std::string_view::npos)
    {
        return 0;
    }
    const char other = number[last] == '.' ? ',' : '.';
    if (number.find(number[last]) != last) // 1,234,567
    {
        return other;
    }
    const bool looksGrouped = number.size() - last == 4 && last >= 1 && last <= 3 &&
                              number[0] != '0' && number.find(other) == std::string_view::npos;
    return looksGrouped ? 0 : number[last];
}

// clang-format off
/// What a header may call a unit. Others, such as y, are too often the names of other columns.
constexpr std::string_view HEADER_UNITS[] = {"d", "days", "h", "hours", "min", "minutes", "s",
    "sec", "seconds", "ms", "milliseconds", "us", "µs", "μs", "ns"};
// clang-format on

/// @return [ns] the unit that a header such as `time_ms`, `t [s]` or `ms` names; 0 if it names none
int64_t
FindUnit(std::string_view header)
{
    std::string name(header);
    std::transform(name.begin(), name.end(), name.begin(), [](unsigned char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : static_cast<char>(c);
    });
    for (const auto written : HEADER_UNITS)
    {
        const std::string text(written);
        for (const auto& end : {"_" + text, " in " + text, "(" + text + ")", "[" + text + "]"})
        {
            if (name.ends_with(end) || name == text)
            {
                return std::llround(quantity::FindUnit(written)->factor * SECOND);
            }
        }
    }
    return 0;
}

/// A number as its whole part and billionths.
struct Decimal
{
    uint64_t whole{0};
    uint64_t billionths{0};

    /// @return as many of @p unit [ns], or nothing if that is too much
    std::optional<int64_t> Times(int64_t unit) const
    {
        if (whole >= static_cast<uint64_t>(std::numeric_limits<int64_t>::max() / unit))
        {
            return std::nullopt;
        }
        return whole * unit + billionths * (unit / SECOND) +
               (billionths * (unit % SECOND) + SECOND / 2) / SECOND;
    }
};

/// @return a number with a decimal point, exactly to the billionth: a double does not hold the
/// nanoseconds of clock times.
std::optional<Decimal>
ParseDecimal(std::string_view text)
{
    const char* const end = text.data() + text.size();
    Decimal number;
    const char* rest = text.data();
    if (rest != end && *rest != '.')
    {
        const auto whole = std::from_chars(rest, end, number.whole);
        if (whole.ec != std::errc())
        {
            return std::nullopt;
        }
        rest = whole.ptr;
    }
    if (rest != end && *rest == '.')
    {
        uint64_t place = SECOND / 10;
        for (++rest; rest != end && IsDigit(*rest); ++rest, place /= 10)
        {
            number.billionths += static_cast<uint64_t>(*rest - '0') * place;
        }
    }
    if (rest != end && (*rest == 'e' || *rest == 'E'))
    {
        const auto value = quantity::ParseNumber(std::string(text));
        if (!value || *value >= 1e19)
        {
            return std::nullopt;
        }
        rest = end;
        number.whole = static_cast<uint64_t>(*value);
        number.billionths = std::llround((*value - std::floor(*value)) * SECOND);
    }
    return rest == end && !text.empty() && text != "." ? std::make_optional(number) : std::nullopt;
}

/// Reads a clock time character by character.
class ClockText
{
  public:
    explicit ClockText(std::string_view text)
        : m_rest(text)
    {
    }

    /// @return a number of at most so many digits, from @p least to @p most
    int TakeNumber(std::size_t digits, int least, int most)
    {
        int number = 0;
        std::size_t taken = 0;
        for (; taken < digits && taken < m_rest.size() && IsDigit(m_rest[taken]); ++taken)
        {
            number = 10 * number + (m_rest[taken] - '0');
        }
        m_rest.remove_prefix(taken);
        m_isSound = m_isSound && taken > 0 && number >= least && number <= most;
        return number;
    }

    /// @return the next character if it is one of these, which is taken; otherwise 0
    char Take(std::string_view characters)
    {
        if (m_rest.empty() || characters.find(m_rest[0]) == std::string_view::npos)
        {
            return 0;
        }
        const char taken = m_rest[0];
        m_rest.remove_prefix(1);
        return taken;
    }

    void Expect(std::string_view characters)
    {
        m_isSound = Take(characters) != 0 && m_isSound;
    }

    /// @return the digits after a decimal mark [ns]
    int64_t TakeFraction()
    {
        int64_t fraction = 0;
        for (int64_t place = SECOND / 10; !m_rest.empty() && IsDigit(m_rest[0]); place /= 10)
        {
            fraction += (m_rest[0] - '0') * place;
            m_rest.remove_prefix(1);
        }
        return fraction;
    }

    bool IsAtEnd() const
    {
        return m_rest.empty();
    }

    bool IsSound() const //!< @return whether all was there that had to be
    {
        return m_isSound;
    }

  private:
    std::string_view m_rest;
    bool m_isSound{true};
};

/// @return [s] how far a time zone is ahead of UTC; 0 if none is written
int64_t
TakeZone(ClockText& clock)
{
    clock.Take(" ");
    const char sign = clock.Take("+-Zz");
    if (sign != '+' && sign != '-')
    {
        return 0;
    }
    int64_t offset = 3600 * clock.TakeNumber(2, 0, 14);
    clock.Take(":");
    offset += clock.IsAtEnd() ? 0 : 60 * clock.TakeNumber(2, 0, 59);
    return sign == '-' ? -offset : offset;
}

/// Reads `2024-04-01`, `2024-04-01T10:00:30.5+02:00` or `10:00:30.5`.
/// Source: ISO 8601-1:2019, 5.4; RFC 3339, 5.6, which has the space instead of the T.
/// @return [ns] since 1970, or since midnight if there is no date
std::optional<int64_t>
ParseClock(std::string_view text)
{
    ClockText clock(text);
    std::tm date{};
    date.tm_year = 70;
    date.tm_mday = 1;
    const bool hasDate = text.size() > 4 && (text[4] == '-' || text[4] == '/');
    if (hasDate)
    {
        date.tm_year = clock.TakeNumber(4, 1970, 2200) - 1900;
        clock.Expect("-/");
        date.tm_mon = clock.TakeNumber(2, 1, 12) - 1;
        clock.Expect("-/");
        date.tm_mday = clock.TakeNumber(2, 1, 31);
    }
    int64_t fraction = 0;
    int64_t offset = 0;
    if (!hasDate || !clock.IsAtEnd())
    {
        if (hasDate)
        {
            clock.Expect("Tt ");
        }
        date.tm_hour = clock.TakeNumber(2, 0, 23);
        clock.Expect(":");
        date.tm_min = clock.TakeNumber(2, 0, 59);
        if (clock.Take(":") != 0)
        {
            date.tm_sec = clock.TakeNumber(2, 0, 59);
            fraction = clock.Take(".,") != 0 ? clock.TakeFraction() : 0;
        }
        else if (!hasDate)
        {
            return std::nullopt; // 10:30 may be minutes and seconds
        }
        offset = hasDate ? TakeZone(clock) : 0;
    }
    const int day = date.tm_mday;
    const int64_t seconds = timegm(&date) - offset; // February 30 becomes March 1
    return clock.IsSound() && clock.IsAtEnd() && date.tm_mday == day
               ? std::make_optional(seconds * SECOND + fraction)
               : std::nullopt;
}

/// Reads one recording. The lines above the first time, and the form of that time, say how.
class TimesReader
{
  public:
    TimesReader(std::string_view text, const RecordedTimesForm& form)
        : m_form(form),
          m_unit(form.unit.GetNanoSeconds()),
          m_first(text),
          m_hasCommas(text.find(',') != std::string_view::npos)
    {
    }

    std::vector<Time> Read()
    {
        FindFirst();
        FindMark();
        FindStart();
        std::vector<Time> times;
        times.reserve(m_first.CountLeft()); // ns-3 keeps a list of all Times, and of moved ones
        Lines lines = m_first;
        do
        {
            CheckColumns(lines);
            const auto cell = GetTimeCell(lines);
            const auto time = Parse(cell);
            const bool isAscending = m_form.isOrdered || m_isClock;
            const int64_t least = isAscending && !times.empty() ? times.back().GetNanoSeconds() : 0;
            if (!time || *time - m_start < least || *time - m_start > m_form.most.GetNanoSeconds())
            {
                Refuse(lines, cell);
            }
            times.push_back(NanoSeconds(*time - m_start));
        } while (lines.Next());
        return times;
    }

  private:
    [[noreturn]] void Refuse(const Lines& lines,
                             std::string_view got,
                             const std::string& hint = "") const
    {
        const std::string what =
            m_isDate ? "a date and time such as 2024-04-01T10:00:30.5" : "a time in " + NameUnit();
        const bool isAscending = m_form.isOrdered || m_isClock;
        throw RecordedTimesError(
            lines.GetNumber(),
            what + (isAscending ? ", no earlier than that of the line before" : ""),
            std::string(got),
            hint);
    }

    std::string NameUnit() const
    {
        return m_form.unit == MilliSeconds(1) ? "milliseconds" : "seconds";
    }

    std::string_view GetTimeCell(const Lines& lines) const
    {
        return GetCell(lines.Get(), m_separator, m_column);
    }

    /// Finds the first time, and what the lines above it say of the columns.
    void FindFirst()
    {
        std::vector<std::string_view> titles;
        while (m_first.Next())
        {
            const bool isInNamed = m_isNamed && IsLikeTime(GetTimeCell(m_first));
            if (isInNamed || IsLikeTime(Trim(m_first.Get(), EMPTY)))
            {
                if (!isInNamed)
                {
                    m_isNamed = false;
                    m_column = 0;
                    m_separator = FindSeparator(m_first.Get());
                    if (m_separator == ',' && HasDecimalCommas())
                    {
                        m_separator = 0;
                    }
                }
                for (const auto title : titles)
                {
                    const auto unit = FindUnit(GetCell(title, m_separator, m_column));
                    m_hasUnit = m_hasUnit || unit != 0;
                    m_unit = unit != 0 ? unit : m_unit;
                }
                return;
            }
            CheckTitle();
            ReadHeader();
            titles.push_back(m_first.Get());
        }
        throw RecordedTimesError(1, "a time in " + NameUnit() + " in each line", "");
    }

    /// Refuses a line above the first time that may be one itself, such as `about 0.5` or NaN.
    void CheckTitle() const
    {
        static const TextPattern missing("#.*|n/?a|nan|null|none|[-+]?inf(inity)?|[-+]\\.?[0-9].*",
                                         true);
        const auto line = Trim(m_first.Get(), EMPTY);
        if (missing.Matches(std::string(line)) ||
            ParseDecimal(line.substr(line.find_last_of(" \t,;") + 1)))
        {
            Refuse(m_first, line, "a title above the times does not end in a number");
        }
    }

    /// Takes the column that a line calls the one of times, if there is one.
    void ReadHeader()
    {
        static const TextPattern name(".*(time|date|stamp|epoch|second).*", true);
        const auto line = m_first.Get();
        const char separator = FindSeparator(line);
        const std::size_t cells = CountCells(line, separator);
        std::vector<std::size_t> columns;
        for (std::size_t column = 0; column < cells; ++column)
        {
            if (name.Matches(std::string(GetCell(line, separator, column))))
            {
                columns.push_back(column);
            }
        }
        m_isAlone = cells == 1 && (m_isAlone || columns.size() == 1); // a unit may follow
        if (columns.size() == 1 && cells > 1)
        {
            m_isNamed = true;
            m_separator = separator;
            m_column = columns[0];
        }
    }

    /// @return whether commas cannot divide columns: the header has one, some lines have no comma,
    /// or zeros follow it.
    bool HasDecimalCommas() const
    {
        bool isSure = m_isAlone;
        Lines lines = m_first;
        while (m_hasCommas)
        {
            const auto line = lines.Get();
            const auto second = GetCell(line, ',', 1);
            if (CountCells(line, ',') > 2 || !std::all_of(second.begin(), second.end(), IsDigit) ||
                line.find('.') != std::string_view::npos)
            {
                return false;
            }
            isSure = isSure || second.empty() || (second.size() > 1 && second[0] == '0');
            if (!lines.Next())
            {
                return isSure;
            }
        }
        return false;
    }

    /// Refuses a line with several numbers of which no header calls one the time.
    void CheckColumns(const Lines& lines) const
    {
        const auto line = lines.Get();
        if (m_isNamed || m_separator == 0 || line.find(m_separator) == std::string_view::npos)
        {
            return;
        }
        for (std::size_t column = CountCells(line, m_separator) - 1; column > 0; --column)
        {
            if (IsLikeTime(GetCell(line, m_separator, column)))
            {
                Refuse(lines,
                       line,
                       m_separator == ','
                           ? "is it a decimal comma? Write a point. Columns need a header that "
                             "calls one of them time"
                           : "columns need a header that calls one of them time");
            }
        }
    }

    /// Finds out what a comma in a number means.
    void FindMark()
    {
        const auto first = GetTimeCell(m_first);
        const auto dash = first.find('-');
        m_isDate = first.find_first_of(":/") != std::string_view::npos ||
                   (dash != std::string_view::npos && first.find_first_of("eE") != dash - 1);
        if (m_isDate || !m_hasCommas)
        {
            return;
        }
        char found = 0;
        bool isAny = false; // comma in a time
        std::optional<Lines> unsure;
        Lines lines = m_first;
        do
        {
            const auto cell = GetTimeCell(lines);
            const char mark = FindDecimalMark(cell);
            if (found != 0 && mark != 0 && mark != found)
            {
                Refuse(lines, cell, "lines before have another decimal mark");
            }
            found = mark != 0 ? mark : found;
            isAny = isAny || cell.find(',') != std::string_view::npos;
            if (!unsure && mark == 0 && cell.find(',') != std::string_view::npos)
            {
                unsure = lines;
            }
        } while (lines.Next());
        if (found == 0 && unsure)
        {
            Refuse(*unsure,
                   GetTimeCell(*unsure),
                   "the comma may stand before decimals or between thousands; write a point, or "
                   "nothing");
        }
        m_mark = isAny ? found : 0;
    }

    /// Finds out whether the times are those of a clock, and what it showed at first.
    void FindStart()
    {
        // From 2001 to 2128. As an offset, that is longer than any recording.
        constexpr uint64_t EARLIEST = 1'000'000'000; // [s]
        constexpr uint64_t LATEST = 5'000'000'000;   // [s]
        const auto cell = GetTimeCell(m_first);
        const auto number = m_isDate ? std::nullopt : ParseNumber(cell);
        for (const int64_t unit : {SECOND, SECOND / 1'000, SECOND / 1'000'000, int64_t{1}})
        {
            const uint64_t seconds = number ? number->whole / (SECOND / unit) : 0;
            if (seconds >= EARLIEST && seconds < LATEST && (!m_hasUnit || unit == m_unit))
            {
                m_isClock = true;
                m_unit = unit;
                break;
            }
        }
        const auto exponent = cell.find_first_of("eE");
        if (m_isClock && exponent != std::string_view::npos && exponent < 10)
        {
            Refuse(m_first,
                   cell,
                   "a spreadsheet has rounded it: display all digits, and save again");
        }
        m_isClock = m_isClock || m_isDate;
        m_start = m_isClock ? Parse(cell).value_or(0) : 0;
    }

    std::optional<Decimal> ParseNumber(std::string_view cell) const
    {
        if (m_mark == 0)
        {
            return ParseDecimal(cell);
        }
        std::string plain;
        for (const char c : cell)
        {
            if (c == m_mark)
            {
                plain += '.';
            }
            else if (c != ',' && c != '.')
            {
                plain += c;
            }
        }
        return ParseDecimal(plain);
    }

    /// @return [ns] when a cell says, by its clock if it has one
    std::optional<int64_t> Parse(std::string_view cell) const
    {
        if (m_isDate)
        {
            return ParseClock(cell);
        }
        const auto number = ParseNumber(cell);
        return number ? number->Times(m_unit) : std::nullopt;
    }

    RecordedTimesForm m_form;
    int64_t m_unit;          //!< [ns] of numbers
    Lines m_first;           //!< at the first time
    bool m_hasCommas;        //!< anywhere
    bool m_hasUnit{false};   //!< by a header
    char m_separator{0};     //!< of columns; 0: there is one
    std::size_t m_column{0}; //!< that has the times
    bool m_isNamed{false};   //!< whether a header calls one of several columns that of times
    bool m_isAlone{false};   //!< whether it has no other column
    bool m_isDate{false};    //!< whether the times are dates or times of day
    bool m_isClock{false};
    char m_mark{0};     //!< before decimals, where others are to be removed; 0: plain numbers
    int64_t m_start{0}; //!< [ns] what the clock showed at first
};

} // namespace

RecordedTimesError::RecordedTimesError(int line,
                                       const std::string& expected,
                                       const std::string& got,
                                       const std::string& hint)
    : std::invalid_argument(Format("line {}: expected {}, got '{}'{}",
                                   line,
                                   expected,
                                   QuoteText(got),
                                   hint.empty() ? "" : " (" + hint + ")")),
      line(line),
      expected(expected),
      got(got),
      hint(hint)
{
}

std::vector<Time>
ReadRecordedTimes(const std::string& text, const RecordedTimesForm& form)
{
    const bool isPlain =
        std::all_of(text.begin(), text.end(), [](unsigned char c) { return c < 0x80; });
    return isPlain ? TimesReader(text, form).Read()
                   : TimesReader(ReplaceLookalikes(ToUtf8(text)), form).Read();
}

} // namespace iotledger
} // namespace ns3
