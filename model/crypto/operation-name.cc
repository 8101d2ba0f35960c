/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "operation-name.h"

#include "ns3/diagnostic-code.h"
#include "ns3/near-names.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cctype>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether a protocol can name an operation. Those of sockets are the transport's, and
/// the remainder of a handshake is no operation.
bool
CanBeNamed(CryptoOperation operation)
{
    return operation != CryptoOperation::SOCKET_READ &&
           operation != CryptoOperation::SOCKET_WRITE && !IsTlsRemainder(operation);
}

/// @return the words of a term, without its multiplication signs. Digits at its start are a word.
std::vector<std::string>
SplitOperationTerm(std::string term)
{
    for (const std::string sign : {"*", "\u00d7", "\u00b7"})
    {
        if (const auto at = term.find(sign); at != std::string::npos)
        {
            term.replace(at, sign.size(), " ");
        }
    }
    term.insert(
        std::min(term.find_first_not_of("0123456789", term.find_first_not_of(' ')), term.size()),
        " ");
    std::istringstream stream(term);
    std::vector<std::string> words;
    for (std::string word; stream >> word;)
    {
        if (!words.empty() && words.back().rfind('(') + 1 > words.back().rfind(')') + 1)
        {
            words.back() += word; // the unit in `sha-256(160 bits)`
        }
        else if (word != "x")
        {
            words.push_back(word);
        }
    }
    return words;
}

/// @return a formula without its result, as in `4Th = 9.2us`, and without the dollars of LaTeX.
std::string
TrimFormula(std::string text)
{
    for (const char* sign : {"=", "~", "\u2248", "\u2243", "\u2245", "\\approx"})
    {
        text = text.substr(0, text.find(sign));
    }
    std::erase(text, '$');
    return text;
}

/// @return whether a word can name an operation. It may have a subscript in braces: `T_{E/D}`.
bool
CanBeOperationName(std::string word)
{
    if (const auto open = word.find("_{"); open != std::string::npos && word.back() == '}')
    {
        word.pop_back();
        word.erase(open + 1, 1);
    }
    return std::isalpha(static_cast<unsigned char>(word.front())) != 0 &&
           word.find_first_of(",:{}") == std::string::npos;
}

/// @return a term such as `4Th`, `Th x 4` or `Th`; nothing if the text is none.
std::optional<CountedOperation>
ReadOperationTerm(const std::string& text, const std::vector<std::string>& known)
{
    auto words = SplitOperationTerm(text);
    if (words.size() == 2 && quantity::ParseCount(words[0]))
    {
        std::swap(words[0], words[1]);
    }
    const auto count = words.size() == 2 ? quantity::ParseCount(words[1]) : 1;
    if (words.empty() || words.size() > 2 || !count || !CanBeOperationName(words[0]))
    {
        return std::nullopt;
    }
    if (words[0].front() == 'x' && !FindOtherSpelling(words[0].substr(1), known).empty())
    {
        words[0].erase(0, 1); // the multiplication sign of 4xTh
    }
    const auto base = OperationName(words[0]).base;
    const auto meant = std::ranges::contains(known, base) ? base : FindOtherSpelling(base, known);
    if (meant.empty() && base.size() > 1 && quantity::FindUnit(base))
    {
        return std::nullopt; // it is a quantity, such as 5ms
    }
    return CountedOperation{meant.empty() ? words[0] : meant + words[0].substr(base.size()),
                            *count};
}

} // namespace

OperationName::OperationName(const std::string& name)
    : base(name)
{
    if (const auto open = name.find('('); open != std::string::npos && name.back() == ')')
    {
        base = name.substr(0, open);
        size = name.substr(open + 1, name.size() - open - 2);
    }
    for (const auto& known : CRYPTO_OPERATIONS)
    {
        if (known.name == base && CanBeNamed(known.operation))
        {
            entry = &known;
        }
    }
}

std::optional<uint64_t>
OperationName::GetBits() const
{
    const auto kind = entry ? entry->kind : CostKind::FIXED;
    if (size && !quantity::ParseNumber(*size))
    {
        return quantity::ParseBits(*size);
    }
    if (kind == CostKind::BY_KEY_SIZE)
    {
        return size ? quantity::ParseCount(*size) : OperationCost::DEFAULT_BITS;
    }
    if (kind == CostKind::BY_BYTES)
    {
        return size ? quantity::ParseBits(*size + "B") : 8 * OperationCost::DEFAULT_BYTES;
    }
    return std::nullopt;
}

std::vector<std::string>
ListOperationNames()
{
    std::vector<std::string> names;
    for (const auto& entry : CRYPTO_OPERATIONS)
    {
        if (CanBeNamed(entry.operation))
        {
            names.emplace_back(entry.name);
        }
    }
    return names;
}

std::optional<Diagnostic>
FindAssumedUnit(const std::string& name, const ScenarioLocation& location, const std::string& key)
{
    const OperationName parts(name);
    if (!parts.entry || parts.entry->kind != CostKind::BY_BYTES || !parts.size ||
        quantity::ParseNumber(*parts.size).value_or(0) <= 0)
    {
        return std::nullopt;
    }
    const auto start = parts.base + "(" + *parts.size;
    return Diagnostic::Because(DiagnosticCode::ASSUMED_UNIT,
                               location,
                               key,
                               "the length in " + name + " has no unit, and may be bytes or bits",
                               Format("write {}B) or {}bit)", start, start));
}

std::vector<CountedOperation>
ReadOperationSum(const std::string& text, const std::vector<std::string>& known)
{
    std::vector<CountedOperation> terms;
    std::istringstream stream(TrimFormula(text));
    for (std::string written; std::getline(stream, written, '+');)
    {
        const auto term = ReadOperationTerm(written, known);
        if (!term || (written == text && SplitOperationTerm(text).size() == 1))
        {
            return {};
        }
        const auto isSame = [&term](const auto& other) { return other.name == term->name; };
        if (const auto same = std::find_if(terms.begin(), terms.end(), isSame); same != terms.end())
        {
            same->count += term->count;
        }
        else
        {
            terms.push_back(*term);
        }
    }
    return terms;
}

std::string
WriteOperationCounts(const std::vector<CountedOperation>& terms, const std::string& quote)
{
    std::string text;
    for (const auto& [name, count] : terms)
    {
        const std::string mark = name.find('{') == std::string::npos ? quote : "\""; // for YAML
        text.append(text.empty() ? "{ " : ", ").append(mark).append(name).append(mark);
        text.append(": ").append(std::to_string(count));
    }
    return text + " }";
}

} // namespace iotledger
} // namespace ns3
