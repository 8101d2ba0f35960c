/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mango-selector.h"

#include "mango-pattern.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

[[noreturn]] void
RefuseArgument(const std::string& name, const CouchJson& argument)
{
    RefuseCouchRequest("bad_arg",
                       Format("Bad argument for operator {}: {}", name, WriteCouchJson(argument)));
}

bool
HasEqual(const CouchJson& values, const CouchJson& wanted, bool isRaw = false)
{
    return std::any_of(values.begin(), values.end(), [&](const CouchJson& value) {
        return CollateCouchJson(value, wanted, isRaw) == 0;
    });
}

} // namespace

void
RefuseCouchRequest(const std::string& error, const std::string& reason)
{
    throw std::invalid_argument(
        Format("error handling CouchDB request. Error:{},  Status Code:400,  Reason:{}",
               error,
               reason));
}

MangoSelector::MangoSelector(const CouchJson& selector)
{
    if (!selector.is_object())
    {
        RefuseCouchRequest("invalid_selector_json",
                           "Selector must be a JSON object, not: " + WriteCouchJson(selector));
    }
    if (!selector.empty())
    {
        *this = Parse(selector, {"", false, false});
        if (m_operator <= Operator::OR && m_operands.empty())
        {
            m_operator = Operator::AND;
            m_isNegated = true;
        }
    }
    if (!HasField())
    {
        RefuseCouchRequest("invalid_selector", "One or more conditions is missing a field name.");
    }
}

MangoSelector
MangoSelector::Parse(const CouchJson& selector, const Place& place)
{
    if (!selector.is_object() || selector.empty())
    {
        return ParseEntry("$eq", selector, place);
    }
    MangoSelector all;
    all.m_operator = place.isNegated ? Operator::OR : Operator::AND;
    for (auto entry = selector.begin(); entry != selector.end(); ++entry)
    {
        all.m_operands.push_back(ParseEntry(entry.key(), *entry, place));
    }
    return all.m_operands.size() == 1 ? all.m_operands.front() : all;
}

MangoSelector
MangoSelector::ParseEntry(const std::string& name, const CouchJson& argument, Place place)
{
    auto& [field, isNegated, isInElement] = place;
    if (name.empty() || name.front() != '$')
    {
        field = field.empty() ? name : field + "." + name;
        return Parse(argument, place);
    }
    MangoSelector selector;
    if (name == "$not")
    {
        if (!argument.is_object())
        {
            RefuseArgument(name, argument);
        }
        if (!isInElement)
        {
            return Parse(argument, {field, !isNegated, false});
        }
        selector.m_isNegated = !isNegated;
        selector.m_operands.push_back(Parse(argument, {field, false, true}));
        return selector;
    }
    if (name == "$and" || name == "$or" || name == "$nor")
    {
        if (!argument.is_array())
        {
            RefuseArgument(name, argument);
        }
        const bool negates = isNegated != (name == "$nor");
        selector.m_operator = (name == "$and") != negates ? Operator::AND : Operator::OR;
        for (const auto& operand : argument)
        {
            selector.m_operands.push_back(Parse(operand, {field, negates, isInElement}));
        }
        return selector;
    }
    static const std::map<std::string, std::string> opposites{{"$lt", "$gte"},
                                                              {"$lte", "$gt"},
                                                              {"$gte", "$lt"},
                                                              {"$gt", "$lte"}};
    if (const auto opposite = opposites.find(name); isNegated && opposite != opposites.end())
    {
        return ParseEntry(opposite->second, argument, {field, false, isInElement});
    }
    selector = ParseCondition(name, argument);
    selector.m_field = field;
    selector.m_path = SplitCouchField(field);
    if (selector.m_operator == Operator::EXISTS)
    {
        selector.m_argument = argument.get<bool>() != isNegated;
    }
    else
    {
        selector.m_isNegated = isNegated != (name == "$ne" || name == "$nin");
    }
    return selector;
}

MangoSelector
MangoSelector::ParseCondition(const std::string& name, const CouchJson& argument)
{
    const bool isPair = argument.is_array() && argument.size() == 2 &&
                        argument[0].is_number_integer() && argument[1].is_number_integer();
    // Each operator, and whether it takes this argument.
    const std::map<std::string, std::pair<Operator, bool>> operators{
        {"$lt", {Operator::LT, true}},
        {"$lte", {Operator::LTE, true}},
        {"$eq", {Operator::EQ, true}},
        {"$ne", {Operator::EQ, true}},
        {"$gte", {Operator::GTE, true}},
        {"$gt", {Operator::GT, true}},
        {"$in", {Operator::IN, argument.is_array()}},
        {"$nin", {Operator::IN, argument.is_array()}},
        {"$exists", {Operator::EXISTS, argument.is_boolean()}},
        {"$type", {Operator::TYPE, argument.is_string()}},
        {"$mod", {Operator::MOD, isPair && argument[0].get<int64_t>() != 0}},
        {"$all", {Operator::ALL, argument.is_array()}},
        {"$size", {Operator::SIZE, argument.is_number_unsigned()}},
        {"$regex", {Operator::REGEX, argument.is_string()}},
        {"$beginsWith", {Operator::PREFIX, argument.is_string()}},
        {"$elemMatch", {Operator::ELEMENT, argument.is_object()}},
        {"$allMatch", {Operator::EVERY_ELEMENT, argument.is_object()}},
        {"$keyMapMatch", {Operator::KEY, argument.is_object()}},
    };
    const auto found = operators.find(name);
    // CouchDB knows $beginsWith only with a text.
    if (found == operators.end() || found->second == std::pair(Operator::PREFIX, false))
    {
        for (const char* known : {"$where", "$geoWithin", "$geoIntersects", "$near", "$nearSphere"})
        {
            if (name == known)
            {
                RefuseCouchRequest("not_supported", "Unsupported operator: " + name);
            }
        }
        RefuseCouchRequest("invalid_operator", "Invalid operator: " + name);
    }
    if (!found->second.second)
    {
        RefuseArgument(name, argument);
    }
    MangoSelector selector;
    selector.m_operator = found->second.first;
    selector.m_argument = argument;
    if (name == "$regex")
    {
        selector.m_pattern = CompileMangoPattern(argument.get<std::string>());
        if (!selector.m_pattern)
        {
            RefuseArgument(name, argument);
        }
    }
    else if (name == "$beginsWith")
    {
        selector.m_prefixEnd = argument.get<std::string>().append(LAST_COUCH_CHARACTER);
    }
    else if (selector.m_operator >= Operator::ELEMENT)
    {
        selector.m_operands.push_back(Parse(argument, {"", false, true}));
    }
    return selector;
}

bool
MangoSelector::HasField() const
{
    return m_operator <= Operator::OR || !m_field.empty();
}

bool
MangoSelector::Matches(const CouchJson& document) const
{
    const auto matches = [&](const MangoSelector& operand) { return operand.Matches(document); };
    if (m_operator == Operator::AND)
    {
        return std::all_of(m_operands.begin(), m_operands.end(), matches) != m_isNegated;
    }
    if (m_operator == Operator::OR) // CouchDB ignores an empty one
    {
        return m_operands.empty() || std::any_of(m_operands.begin(), m_operands.end(), matches);
    }
    bool isMissing = false;
    if (const auto* value = FindCouchField(document, m_path, &isMissing))
    {
        return Holds(*value) != m_isNegated;
    }
    return isMissing && m_operator == Operator::EXISTS && !m_argument.get<bool>();
}

bool
MangoSelector::Holds(const CouchJson& value) const
{
    const bool isRaw = m_field == "_id";
    const auto order = [&] { return CollateCouchJson(value, m_argument, isRaw); };
    const auto matches = [this](const CouchJson& inner) {
        return m_operands.front().Matches(inner);
    };
    const auto isInValue = [&value](const CouchJson& wanted) { return HasEqual(value, wanted); };
    switch (m_operator)
    {
    case Operator::LT:
        return order() < 0;
    case Operator::LTE:
        return order() <= 0;
    case Operator::EQ:
        return order() == 0;
    case Operator::GTE:
        return order() >= 0;
    case Operator::GT:
        return order() > 0;
    case Operator::IN:
        return value.is_array() ? std::any_of(m_argument.begin(), m_argument.end(), isInValue)
                                : HasEqual(m_argument, value, isRaw);
    case Operator::EXISTS:
        return m_argument.get<bool>();
    case Operator::TYPE:
        return m_argument.get_ref<const std::string&>() == value.type_name();
    case Operator::MOD:
        return value.is_number_integer() &&
               value.get<int64_t>() % m_argument[0].get<int64_t>() == m_argument[1].get<int64_t>();
    case Operator::ALL:
        return value.is_array() && !m_argument.empty() &&
               (std::all_of(m_argument.begin(), m_argument.end(), isInValue) ||
                (m_argument.size() == 1 && m_argument[0] == value));
    case Operator::SIZE:
        return value.is_array() && value.size() == m_argument.get<uint64_t>();
    case Operator::REGEX:
        return value.is_string() && m_pattern(value.get_ref<const std::string&>());
    case Operator::PREFIX:
        return value.is_string() && value.get_ref<const std::string&>().starts_with(
                                        m_argument.get_ref<const std::string&>());
    case Operator::ELEMENT:
        return value.is_array() && std::any_of(value.begin(), value.end(), matches);
    case Operator::EVERY_ELEMENT:
        return value.is_array() && !value.empty() &&
               std::all_of(value.begin(), value.end(), matches);
    default: // KEY
        for (auto entry = value.begin(); value.is_object() && entry != value.end(); ++entry)
        {
            if (matches(CouchJson(entry.key())))
            {
                return true;
            }
        }
        return false;
    }
}

bool
MangoSelector::Requires(const std::string& field) const
{
    const auto needs = [&field](const MangoSelector& operand) { return operand.Requires(field); };
    switch (m_operator)
    {
    case Operator::AND:
        return std::any_of(m_operands.begin(), m_operands.end(), needs);
    case Operator::OR:
        return !m_operands.empty() && std::all_of(m_operands.begin(), m_operands.end(), needs);
    default:
        return m_field == field && (m_operator != Operator::EXISTS || m_argument.get<bool>());
    }
}

bool
MangoSelector::IsConstant(const std::string& field) const
{
    if (m_operator == Operator::AND)
    {
        return std::any_of(m_operands.begin(), m_operands.end(), [&field](const auto& operand) {
            return operand.IsConstant(field);
        });
    }
    return m_operator == Operator::EQ && !m_isNegated && m_field == field;
}

std::map<std::string, MangoSelector::Range>
MangoSelector::GetRanges() const
{
    std::map<std::string, Range> ranges;
    AddRanges(ranges);
    return ranges;
}

void
MangoSelector::AddRanges(std::map<std::string, Range>& ranges) const
{
    if (m_operator == Operator::AND)
    {
        for (const auto& operand : m_operands)
        {
            operand.AddRanges(ranges);
        }
    }
    const auto own = GetOwnRange();
    if (!own)
    {
        return;
    }
    auto& [low, high] = ranges[m_field];
    const bool isRaw = m_field == "_id";
    if (own->low && (!low || CollateCouchJson(*own->low, *low, isRaw) > 0))
    {
        low = own->low;
    }
    if (own->high && (!high || CollateCouchJson(*own->high, *high, isRaw) < 0))
    {
        high = own->high;
    }
}

std::optional<MangoSelector::Range>
MangoSelector::GetOwnRange() const
{
    if (m_isNegated)
    {
        return std::nullopt;
    }
    switch (m_operator)
    {
    case Operator::LT:
    case Operator::LTE:
        return Range{nullptr, &m_argument};
    case Operator::EQ:
        return Range{&m_argument, &m_argument};
    case Operator::GTE:
    case Operator::GT:
        return Range{&m_argument, nullptr};
    case Operator::PREFIX:
        return Range{&m_argument, &m_prefixEnd};
    case Operator::EXISTS:
        return Range{};
    default:
        return std::nullopt;
    }
}

} // namespace iotledger
} // namespace ns3
