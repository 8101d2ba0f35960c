/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "rate-control-reader.h"

#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/own-parts.h"
#include "ns3/rate-controller.h"
#include "ns3/rate-recording.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ns3
{
namespace iotledger
{

namespace
{

using Kind = RateOption::Kind;

const RateControllerType&
ReadType(const ScenarioValue& value, const std::string& name)
{
    const auto type = GetField(value, "type");
    if (!RateControllerType::Find(type.text))
    {
        std::vector<std::string> names;
        for (const auto& known : RateControllerType::GetAll())
        {
            names.push_back(known.name);
        }
        RefuseValue(type, name + ".type", "one of " + ListNames(names));
    }
    return *RateControllerType::Find(type.text);
}

double
ReadNumber(const ScenarioValue& value, const std::string& name)
{
    constexpr double LARGEST = 1e9;
    const auto number = value.IsScalar() ? quantity::ParseNumber(value.text) : std::nullopt;
    if (!number || *number < 0 || *number > LARGEST)
    {
        throw ScenarioError(value.location,
                            name,
                            "a number from 0 to 1e9",
                            QuoteValue(value),
                            SuggestSweep(name, value));
    }
    return *number;
}

/// Refuses a controller that lacks a required option.
void
CheckRequired(const ScenarioValue& value, const std::string& name, const RateControlSpec& spec)
{
    for (const auto& option : RateControllerType::Find(spec.type)->options)
    {
        const bool isNumber = option.kind == Kind::NUMBER || option.kind == Kind::INTEGER;
        const bool isMissing =
            (isNumber && spec.GetNumber(option.name) == 0) ||
            (option.name == "pathTemplate" && spec.GetText(option.name).empty()) ||
            (option.kind == Kind::WEIGHTS && spec.weights.empty()) ||
            ((option.kind == Kind::CONTROLLER || option.kind == Kind::CONTROLLERS) &&
             spec.controllers.empty());
        if (isMissing)
        {
            throw ScenarioError(GetField(value, "opts." + option.name).location,
                                name + ".opts." + option.name,
                                option.kind == Kind::INTEGER  ? "a whole number from 1"
                                : option.kind == Kind::NUMBER ? "a number above 0"
                                                              : "what " + spec.type + " needs",
                                "");
        }
    }
}

/// @return whether a zero-rate in a round of @p seconds gets less than one second, and so makes no
/// pause: composite-rate gives each controller whole seconds.
bool
LosesPause(const RateControlSpec& spec, double seconds)
{
    const bool isComposite = spec.type == "composite-rate";
    const double sum = std::accumulate(spec.weights.begin(), spec.weights.end(), 0.0);
    for (std::size_t i = 0; i < spec.controllers.size(); ++i)
    {
        const auto& inner = spec.controllers[i];
        const double share = isComposite ? std::floor(seconds * spec.weights[i] / sum) : seconds;
        const bool isUsed = !isComposite || spec.weights[i] > 0;
        if (isUsed && (inner.type == "zero-rate" ? share < 1 : LosesPause(inner, share)))
        {
            return true;
        }
    }
    return false;
}

} // namespace

RateControlReader::RateControlReader(uint32_t workers, Time duration, IneffectiveKeys& ineffective)
    : m_workers(workers),
      m_duration(duration),
      m_ineffective(ineffective)
{
}

RateControlSpec
RateControlReader::Read(const ScenarioValue& value, const std::string& name)
{
    if (value.kind != ScenarioValue::Kind::MAP)
    {
        RefuseValue(value, name, "a map of type and opts");
    }
    const auto type = GetField(value, "type");
    const bool isOwn = !RateControllerType::Find(type.text) &&
                       OwnParts::IsName(OWN_RATE_CONTROLLERS.kind, type.text);
    RateControlSpec spec;
    spec.type = isOwn ? OwnParts::Resolve(type.text, type.location) : ReadType(value, name).name;
    for (const auto& entry : value.entries)
    {
        if (entry.key == "opts")
        {
            ReadOptions(entry.value, name + ".opts", spec);
        }
        else if (entry.key != "type")
        {
            m_ineffective.ReportUnknown(entry, name, "not read, no effect", {"type", "opts"});
        }
    }
    if (!isOwn)
    {
        Check(value, name, spec);
        return spec;
    }
    spec.parameters.location = type.location;
    spec.makeOwn = [own = spec.type](const ScenarioValue& parameters, const RateContext& context) {
        return OWN_RATE_CONTROLLERS.Make(own, parameters, context);
    };
    return spec;
}

void
RateControlReader::ReadOptions(const ScenarioValue& options,
                               const std::string& name,
                               RateControlSpec& spec)
{
    if (!options.IsMap())
    {
        RefuseValue(options, name, "a map of options");
    }
    if (!RateControllerType::Find(spec.type))
    {
        spec.parameters = options;
        return;
    }
    const RateControllerType& type = *RateControllerType::Find(spec.type);
    std::vector<std::string> known;
    for (const auto& option : type.options)
    {
        known.push_back(option.name);
    }
    for (const auto& entry : options.entries)
    {
        if (const RateOption* option = type.FindOption(entry.key))
        {
            ReadOption(*option, entry.value, name + "." + entry.key, spec);
            continue;
        }
        m_ineffective.ReportUnknown(entry,
                                    name,
                                    Format("{} does not read it, no effect (it reads {})",
                                           type.name,
                                           known.empty() ? "none" : ListNames(known)),
                                    known);
    }
}

void
RateControlReader::ReadOption(const RateOption& option,
                              const ScenarioValue& value,
                              const std::string& name,
                              RateControlSpec& spec)
{
    switch (option.kind)
    {
    case Kind::NUMBER:
    case Kind::INTEGER:
        spec.numbers[option.name] = ReadNumber(value, name);
        if (spec.numbers[option.name] == 0 && option.standard > 0)
        {
            const std::string standard = quantity::FormatNumber(option.standard);
            m_ineffective.Report(value,
                                 name,
                                 "Caliper replaces 0 with its default, " + standard,
                                 "a number above 0");
        }
        break;
    case Kind::FLAG:
        if (option.name == "includeFailed" && value.IsScalar() &&
            quantity::ParseFlag(value.text) == false)
        {
            m_ineffective.Report(value,
                                 name,
                                 "Caliper treats false as true, no effect",
                                 "true, because Caliper treats false as true");
        }
        break;
    case Kind::TEXT:
        ReadText(option, value, name, spec);
        break;
    case Kind::WEIGHTS:
        ReadWeights(value, name, spec);
        break;
    case Kind::CONTROLLERS:
        for (const auto& item : ReadList(value, name, "a list of rate controllers"))
        {
            spec.controllers.push_back(Read(item, name + "[]"));
        }
        break;
    case Kind::CONTROLLER:
        spec.controllers = {Read(value, name)};
        break;
    }
}

void
RateControlReader::ReadWeights(const ScenarioValue& value,
                               const std::string& name,
                               RateControlSpec& spec)
{
    double sum = 0;
    for (const auto& item : ReadList(value, name, "a list of numbers"))
    {
        spec.weights.push_back(ReadNumber(item, name + "[]"));
        sum += spec.weights.back();
    }
    if (sum == 0)
    {
        RefuseValue(value, name, "a weight above 0");
    }
}

void
RateControlReader::ReadText(const RateOption& option,
                            const ScenarioValue& value,
                            const std::string& name,
                            RateControlSpec& spec)
{
    if (!value.IsScalar() || value.text.empty())
    {
        RefuseValue(value, name, "a string");
    }
    if (option.name == "pathTemplate" || raterecording::IsFormat(value.text))
    {
        spec.texts[option.name] = value.text;
        return;
    }
    m_ineffective.Report(
        value,
        name,
        "not one of Caliper's formats (TEXT, BIN_BE, BIN_LE), so Caliper reads it as TEXT",
        "one of TEXT, BIN_BE, BIN_LE");
}

void
RateControlReader::Check(const ScenarioValue& value,
                         const std::string& name,
                         const RateControlSpec& spec) const
{
    CheckRequired(value, name, spec);
    if (spec.type == "zero-rate" && m_duration.IsZero())
    {
        throw ScenarioError(value.location,
                            name + ".type",
                            "another controller in a round with txNumber, or txDuration",
                            spec.type);
    }
    if (spec.type == "closed-loop" && spec.GetNumber("slots") < m_workers)
    {
        throw ScenarioError(GetField(value, "opts.slots").location,
                            name + ".opts.slots",
                            Format("at least one for each of {} workers", m_workers),
                            quantity::FormatNumber(spec.GetNumber("slots")));
    }
    if (spec.type == "composite-rate" && spec.weights.size() != spec.controllers.size())
    {
        throw ScenarioError(GetField(value, "opts.weights").location,
                            name + ".opts.weights",
                            Format("one for each of {} controllers", spec.controllers.size()),
                            std::to_string(spec.weights.size()));
    }
    if (spec.type == "composite-rate" && LosesPause(spec, m_duration.GetSeconds()))
    {
        m_ineffective.Warn(Diagnostic::Because(DiagnosticCode::SURPRISING_VALUE, GetField(value, "opts.weights").location,
                           name + ".opts.weights",
                           "leaves less than 1 s to zero-rate, which then does not pause, because "
                           "shares are whole seconds"));
    }
}

} // namespace iotledger
} // namespace ns3
