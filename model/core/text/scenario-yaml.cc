/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-yaml.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"
#include "ns3/utf8.h"
#include "ns3/written-text.h"
#include "ns3/yaml-limits.h"

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <unordered_set>
#include <utility>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr char TOO_DEEP[] = "64 levels of lists and maps";
constexpr char ONE_DOCUMENT[] = "one YAML document";

/// @throws ScenarioError unless a text keeps to a @p limit
void
Require(bool holds, const ScenarioLocation& location, const char* limit)
{
    if (!holds)
    {
        const auto reason = std::string("the text may have only ") + limit;
        throw ScenarioError(Diagnostic::Because(DiagnosticCode::TOO_LARGE, location, "", reason));
    }
}

/// @param location of the text; if it has no line, the error has none either
[[noreturn]] void
RefuseSyntax(const ScenarioLocation& location, const YamlMistake& mistake)
{
    auto error = Diagnostic::Because(DiagnosticCode::INVALID_SYNTAX,
                                     {location.file, location.line > 0 ? mistake.line : 0},
                                     "",
                                     "invalid YAML, " + mistake.what);
    if (!mistake.text.empty())
    {
        error.value = mistake.text;
    }
    throw ScenarioError(error);
}

/// @return @p text with an empty comment as its last line, if that is blank. Otherwise yaml-cpp 0.7
/// takes a quote that is never closed for a string that has the rest of the file.
std::string
EndWithComment(const std::string& text)
{
    const auto last = text.find_last_not_of(" \t");
    return last != std::string::npos && text[last] == '\n' ? text.substr(0, last + 1) + "#" : text;
}

/// @return the line of a quote that begins a value, and that no other of its kind follows;
/// @p otherwise if there is none.
int
FindOpenQuote(const std::string& text, int otherwise)
{
    auto open = std::string::npos;
    for (const char quote : {'"', '\''})
    {
        const auto last = text.rfind(quote);
        if (last != std::string::npos &&
            (last == 0 || std::string_view(" \n[{,").find(text[last - 1]) != std::string::npos))
        {
            open = std::min(open, last);
        }
    }
    const std::string_view before = std::string_view(text).substr(0, open);
    return open == std::string::npos
               ? otherwise
               : 1 + static_cast<int>(std::count(before.begin(), before.end(), '\n'));
}

const std::string MERGE_KEY = "<<";

/// Builds our tree from what yaml-cpp's parser meets, refusing at once what ours cannot hold.
class TreeBuilder : public YAML::EventHandler
{
  public:
    /// @param text that is parsed; it must outlive this
    TreeBuilder(std::string_view text, const ScenarioLocation& location, RepeatedKeys repeated)
        : m_text(text),
          m_location(location),
          m_repeated(repeated)
    {
        m_root.location = location;
    }

    ScenarioValue TakeRoot()
    {
        return std::move(m_root);
    }

    void OnDocumentStart(const YAML::Mark&) override
    {
        m_anchored.clear();
    }

    void OnDocumentEnd() override
    {
    }

    void OnNull(const YAML::Mark&, YAML::anchor_t anchor) override
    {
        ScenarioValue value; // yaml-cpp gives it the location of the next line
        value.location = m_open.empty() ? m_location : m_open.back().GetLocation();
        if (!m_open.empty() && m_open.back().key && !m_open.back().commaNumber.empty())
        {
            RefuseComma(value.location, m_open.back().commaNumber + ReadFurtherGroups());
        }
        Add(std::move(value), anchor);
    }

    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override
    {
        const auto original = m_anchored.find(anchor);
        Require(original != m_anchored.end(), GetLocation(mark), TOO_DEEP); // inside of itself
        Add(Copy(original->second, GetLocation(mark), m_open.size()), 0);
    }

    void OnScalar(const YAML::Mark& mark,
                  const std::string&,
                  YAML::anchor_t anchor,
                  const std::string& text) override
    {
        auto value = ScenarioValue::MakeScalar(text);
        value.location = GetLocation(mark);
        Require(text.size() <= YamlLimits::TEXT, value.location, "strings of up to 4096 bytes");
        WatchCommas(value, static_cast<std::size_t>(mark.pos));
        Add(std::move(value), anchor);
    }

    void OnSequenceStart(const YAML::Mark& mark,
                         const std::string&,
                         YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override
    {
        Open(ScenarioValue::Kind::LIST, mark, anchor);
    }

    void OnSequenceEnd() override
    {
        Close();
    }

    void OnMapStart(const YAML::Mark& mark,
                    const std::string&,
                    YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override
    {
        Open(ScenarioValue::Kind::MAP, mark, anchor);
    }

    void OnMapEnd() override
    {
        Close();
    }

  private:
    /// A list or a map whose end has not come yet.
    struct Unfinished
    {
        ScenarioValue value;
        YAML::anchor_t anchor;
        std::unordered_set<std::string> keys{}; //!< of a map, so far
        std::optional<ScenarioValue> key{};     //!< of a map, whose value comes next
        std::string commaNumber{}; //!< a number before a comma and the key behind it, if they touch
        std::size_t paired{0};     //!< numbers of a list that touch two by two, as in `0,5, 1,5`

        const ScenarioLocation& GetLocation() const
        {
            return key ? key->location : value.location;
        }
    };

    ScenarioLocation GetLocation(const YAML::Mark& mark) const
    {
        return m_location.line == 0 ? m_location : ScenarioLocation{m_location.file, mark.line + 1};
    }

    void Open(ScenarioValue::Kind kind, const YAML::Mark& mark, YAML::anchor_t anchor)
    {
        Unfinished unfinished{{}, anchor};
        unfinished.value.kind = kind;
        unfinished.value.location = GetLocation(mark);
        Require(m_open.size() < YamlLimits::DEPTH, unfinished.value.location, TOO_DEEP);
        m_open.push_back(std::move(unfinished));
    }

    void Close()
    {
        Unfinished closed = std::move(m_open.back());
        m_open.pop_back();
        const auto& items = closed.value.items;
        if (closed.paired == items.size() && items.size() >= 4 && items.size() % 2 == 0)
        {
            RefuseComma(closed.value.location, items[0].text + "," + items[1].text);
        }
        Add(std::move(closed.value), closed.anchor);
    }

    /// Notes numbers that only a comma divides. In braces and brackets it ends a value, where the
    /// writer may have meant a decimal comma. @param start of the value in the text
    void WatchCommas(const ScenarioValue& value, std::size_t start)
    {
        const bool isNumber = !value.text.empty() && value.text[0] >= '0' && value.text[0] <= '9';
        const bool touches = isNumber && !m_number.empty() && start == m_numberEnd + 1;
        const std::string both = m_number + "," + value.text;
        const bool isWhole = value.text.find_first_not_of("0123456789") == std::string::npos;
        m_number = isNumber && isWhole ? value.text : "";
        m_numberEnd = start + value.text.size();
        if (m_open.empty())
        {
            return;
        }
        Unfinished& around = m_open.back();
        if (around.value.kind == ScenarioValue::Kind::MAP)
        {
            around.commaNumber = touches && !around.key ? both : "";
            return;
        }
        if (touches && isWhole && value.text.size() > 1 && value.text[0] == '0')
        {
            RefuseComma(value.location, both);
        }
        const bool isSecond = around.value.items.size() % 2 == 1;
        around.paired += isNumber && touches == isSecond ? 1 : 0;
    }

    /// @return the rest of a number such as `1,000,000 bps`, whose second group was read last.
    std::string ReadFurtherGroups() const
    {
        const auto rest = m_text.substr(std::min(m_numberEnd, m_text.size()));
        std::size_t end = 0;
        while (end + 1 < rest.size() && rest[end] == ',' && rest[end + 1] >= '0' && rest[end + 1] <= '9')
        {
            end = std::min(rest.find_first_of(",}\r\n#", end + 1), rest.size());
        }
        const auto groups = rest.substr(0, end);
        return std::string(groups.substr(0, groups.find_last_not_of(' ') + 1));
    }

    [[noreturn]] void RefuseComma(const ScenarioLocation& location, const std::string& number) const
    {
        std::string name;
        for (const auto& open : m_open)
        {
            const auto& entries = open.value.entries;
            const bool isBefore = !open.commaNumber.empty() && !entries.empty();
            const std::string key = isBefore ? entries.back().key : open.key ? open.key->text : "";
            name += (name.empty() || key.empty() ? "" : ".") + key;
        }
        const auto hint = ExplainNotation(number, [](const std::string& plain) {
            return quantity::Parse(plain).has_value();
        });
        throw ScenarioError(location, name, "a number without a comma", number, hint);
    }

    /// Puts a value that is complete where it belongs. @param anchor 0: none
    void Add(ScenarioValue value, YAML::anchor_t anchor)
    {
        Require(++m_values <= YamlLimits::VALUES, value.location, "1000000 keys and values");
        if (anchor != 0)
        {
            m_anchored[anchor] = Copy(value, value.location, 0);
        }
        if (m_open.empty())
        {
            SetRoot(std::move(value));
        }
        else if (m_open.back().value.kind == ScenarioValue::Kind::LIST)
        {
            m_open.back().value.items.push_back(std::move(value));
        }
        else if (!m_open.back().key)
        {
            SetKey(m_open.back(), std::move(value));
        }
        else
        {
            const ScenarioValue key = *std::exchange(m_open.back().key, std::nullopt);
            m_open.back().value.entries.push_back({key.text, key.location, std::move(value)});
        }
    }

    void SetRoot(ScenarioValue value)
    {
        if (value.kind != ScenarioValue::Kind::NOTHING)
        {
            Require(m_root.kind == ScenarioValue::Kind::NOTHING, m_location, ONE_DOCUMENT);
            m_root = std::move(value);
        }
    }

    void SetKey(Unfinished& map, ScenarioValue key) const
    {
        if (!key.IsScalar())
        {
            RefuseSyntax(m_location, {key.location.line, "a key that is not text", ""});
        }
        const bool isNew = map.keys.insert(key.text).second;
        if (!isNew && m_repeated == RepeatedKeys::LAST_HOLDS && key.text != MERGE_KEY)
        {
            map.value.Erase(key.text);
        }
        else if (!isNew)
        {
            const auto& entries = map.value.entries;
            const auto first = std::find_if(entries.begin(), entries.end(), [&](const auto& entry) {
                return entry.key == key.text;
            });
            throw ScenarioError(
                Diagnostic::Because(DiagnosticCode::INVALID_SYNTAX,
                                    key.location,
                                    key.text,
                                    "the key is already given at " + first->location.ToString()));
        }
        map.key = std::move(key);
    }

    /// @param location of what asks for the copy @param depth at which the copy will be
    ScenarioValue Copy(const ScenarioValue& value,
                       const ScenarioLocation& location,
                       std::size_t depth)
    {
        Require(++m_copies <= YamlLimits::COPIES, location, "200000 keys and values in aliases");
        ScenarioValue copy;
        copy.kind = value.kind;
        copy.location = value.location;
        copy.text = value.text;
        const bool hasMore = !value.items.empty() || !value.entries.empty();
        Require(!hasMore || depth < YamlLimits::DEPTH, location, TOO_DEEP);
        for (const auto& item : value.items)
        {
            copy.items.push_back(Copy(item, location, depth + 1));
        }
        for (const auto& entry : value.entries)
        {
            copy.entries.push_back(
                {entry.key, entry.location, Copy(entry.value, location, depth + 1)});
        }
        return copy;
    }

    std::string_view m_text;
    ScenarioLocation m_location;
    RepeatedKeys m_repeated;
    ScenarioValue m_root;
    std::vector<Unfinished> m_open; //!< from the root on
    std::map<YAML::anchor_t, ScenarioValue> m_anchored;
    std::string m_number;       //!< the last value, if it was a whole number
    std::size_t m_numberEnd{0}; //!< where it ended in the text
    uint32_t m_values{0};       //!< read so far
    uint32_t m_copies{0};       //!< values copied so far
};

/// @throws ScenarioError if @p text is not UTF-8 or holds what YAML does not take.
void
CheckCharacters(const std::string& text, const ScenarioLocation& location)
{
    const std::size_t sound = GetTextPrefix(text);
    if (sound < text.size())
    {
        const auto lines = std::count(text.begin(), text.begin() + sound, '\n');
        char byte[16];
        std::snprintf(byte, sizeof byte, "byte 0x%02x", static_cast<unsigned char>(text[sound]));
        RefuseSyntax(location,
                     {location.line + static_cast<int>(lines),
                      std::string("the ") + byte + " is not UTF-8 text",
                      ""});
    }
}

/// Plain text that YAML 1.1 and 1.2 readers agree to be just that text (or that number).
bool
IsPlain(const std::string& text)
{
    static const TextPattern plain("[A-Za-z0-9_./][A-Za-z0-9_./*+=@-]*");
    static const TextPattern special("y|yes|n|no|on|off|true|false|null|\\.inf|\\.nan", true);
    return plain.Matches(text) && !special.Matches(text);
}

std::string
WriteScalar(const std::string& text)
{
    if (IsPlain(text) || text == "true" || text == "false")
    {
        return text;
    }
    std::string quoted = "\"";
    for (const unsigned char c : text)
    {
        if (c == '"' || c == '\\')
        {
            quoted += '\\';
        }
        if (c < ' ' || c == 0x7f)
        {
            char escaped[8];
            std::snprintf(escaped, sizeof escaped, "\\x%02x", static_cast<unsigned>(c));
            quoted += escaped;
        }
        else
        {
            quoted += static_cast<char>(c);
        }
    }
    return quoted + "\"";
}

void
WriteBlock(const ScenarioValue& map, const std::string& indent, std::string& out)
{
    for (const auto& entry : map.entries)
    {
        out += indent + WriteScalar(entry.key) + ":";
        if (entry.value.kind == ScenarioValue::Kind::MAP && !entry.value.entries.empty())
        {
            out += "\n";
            WriteBlock(entry.value, indent + "  ", out);
        }
        else
        {
            out += " " + WriteYamlLine(entry.value) + "\n";
        }
    }
}

void
MergeMap(ScenarioValue& map, const ScenarioValue& merged)
{
    if (merged.kind != ScenarioValue::Kind::MAP)
    {
        throw ScenarioError(merged.location,
                            MERGE_KEY,
                            "a map, or a list of maps",
                            WriteYamlLine(merged));
    }
    for (const auto& entry : merged.entries)
    {
        if (!map.Find(entry.key))
        {
            map.entries.push_back(entry);
        }
    }
}

} // namespace

ScenarioValue
ReadYaml(const std::string& written, const ScenarioLocation& location, RepeatedKeys repeated)
{
    constexpr uint32_t TOO_MANY = 3; // documents: an empty one may accompany the one
    const std::string text = ToUtf8(written);
    CheckCharacters(text, location);
    if (const auto mistake = FindOddSpace(text))
    {
        RefuseSyntax(location, *mistake);
    }
    try
    {
        std::istringstream stream(EndWithComment(text));
        YAML::Parser parser(stream);
        TreeBuilder tree(text, location, repeated);
        for (uint32_t documents = 1; parser.HandleNextDocument(tree); ++documents)
        {
            // At a comma outside of all lists, yaml-cpp 0.7 finds documents without end.
            Require(documents < TOO_MANY, location, ONE_DOCUMENT);
        }
        return tree.TakeRoot();
    }
    catch (const YAML::Exception& error)
    {
        const int line = error.mark.is_null() ? location.line : error.mark.line + 1;
        if (error.msg == YAML::ErrorMsg::EOF_IN_SCALAR)
        {
            RefuseSyntax(location,
                         ExplainYamlError(text, FindOpenQuote(text, line), "a quote is not closed"));
        }
        RefuseSyntax(location, ExplainYamlError(text, line, error.msg));
    }
}

std::string
WriteYamlLine(const ScenarioValue& value)
{
    std::string out;
    switch (value.kind)
    {
    case ScenarioValue::Kind::NOTHING:
        return "null";
    case ScenarioValue::Kind::SCALAR:
        return WriteScalar(value.text);
    case ScenarioValue::Kind::LIST:
        for (const auto& item : value.items)
        {
            out += (out.empty() ? "" : ", ") + WriteYamlLine(item);
        }
        return "[" + out + "]";
    case ScenarioValue::Kind::MAP:
        for (const auto& entry : value.entries)
        {
            out += Format("{}{}: {}",
                          out.empty() ? "" : ", ",
                          WriteScalar(entry.key),
                          WriteYamlLine(entry.value));
        }
        return "{" + out + "}";
    }
    return out;
}

std::string
WriteYamlBlock(const ScenarioValue& value)
{
    std::string out;
    WriteBlock(value, "", out);
    return out;
}

void
ApplyMergeKeys(ScenarioValue& value, MergeOrder order)
{
    for (auto& item : value.items)
    {
        ApplyMergeKeys(item, order);
    }
    for (auto& entry : value.entries)
    {
        ApplyMergeKeys(entry.value, order);
    }
    const ScenarioValue* found = value.Find(MERGE_KEY);
    if (!found)
    {
        return;
    }
    const ScenarioValue merged = *found;
    if (order == MergeOrder::OF_THE_FILE)
    {
        const auto place = std::find_if(value.entries.begin(),
                                        value.entries.end(),
                                        [](const auto& entry) { return entry.key == MERGE_KEY; });
        const auto gone =
            std::remove_if(value.entries.begin(), place, [&merged](const auto& entry) {
                return merged.Find(entry.key) ||
                       std::any_of(merged.items.begin(),
                                   merged.items.end(),
                                   [&entry](const auto& item) { return item.Find(entry.key); });
            });
        value.entries.erase(gone, place);
    }
    value.Erase(MERGE_KEY);
    if (merged.kind == ScenarioValue::Kind::LIST)
    {
        for (const auto& item : merged.items)
        {
            MergeMap(value, item);
        }
    }
    else
    {
        MergeMap(value, merged);
    }
}

} // namespace iotledger
} // namespace ns3
