/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "round-writer.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

ScenarioValue
WriteRateControl(const RateControlSpec& spec)
{
    using Kind = RateOption::Kind;
    std::vector<std::string> weights(spec.weights.size());
    std::transform(spec.weights.begin(),
                   spec.weights.end(),
                   weights.begin(),
                   quantity::FormatNumber);
    std::vector<ScenarioValue> inner(spec.controllers.size());
    std::transform(spec.controllers.begin(),
                   spec.controllers.end(),
                   inner.begin(),
                   WriteRateControl);
    auto control = WriteTexts({{"type", spec.type}});
    if (spec.makeOwn)
    {
        if (!spec.parameters.entries.empty())
        {
            control.Put("opts", spec.parameters);
        }
        return control;
    }
    for (const auto& option : RateControllerType::Find(spec.type)->options)
    {
        const bool isNumber = option.kind == Kind::NUMBER || option.kind == Kind::INTEGER;
        const auto text = isNumber ? quantity::FormatNumber(spec.GetNumber(option.name))
                          : option.kind == Kind::TEXT ? spec.GetText(option.name)
                                                      : "";
        const auto value = option.kind == Kind::WEIGHTS       ? WriteNames(weights)
                           : option.kind == Kind::CONTROLLERS ? ScenarioValue::MakeList(inner)
                           : option.kind == Kind::CONTROLLER  ? inner.front()
                                                              : ScenarioValue::MakeScalar(text);
        if (!value.IsScalar() || !text.empty()) // flags have no effect
        {
            control.PutPath("opts." + option.name, value);
        }
    }
    return control;
}

ScenarioValue
WriteRound(const RoundSpec& round)
{
    std::map<std::string, std::string> weights;
    for (const auto& [name, weight] : round.operations)
    {
        weights[name] = quantity::FormatNumber(weight);
    }
    auto value = WriteTexts({{"label", round.label}});
    const auto put = [&value](bool isWanted, const std::string& field, const ScenarioValue& own) {
        if (isWanted)
        {
            value.Put(field, own);
        }
    };
    const auto text = ScenarioValue::MakeScalar;
    put(!round.module.empty(), "module", text(round.module));
    put(weights.size() == 1, "operation", text(weights.empty() ? "" : weights.begin()->first));
    put(weights.size() > 1, "operations", WriteTexts(weights));
    put(round.isReadOnly.has_value(),
        "readOnly",
        text(round.isReadOnly == true ? "true" : "false"));
    put(!round.arguments.empty(), "arguments", WriteTexts(round.arguments));
    put(round.txNumber > 0, "txNumber", text(std::to_string(round.txNumber)));
    put(round.txNumber == 0, "txDuration", text(quantity::FormatTime(round.txDuration)));
    put(round.txPerTurn > 1, "txPerTurn", text(std::to_string(round.txPerTurn)));
    put(true, "rateControl", WriteRateControl(round.rateControl));
    put(!round.isReported, "report", text("false"));
    put(!round.organization.empty(), "organization", text(round.organization));
    put(!round.benchmark.empty(), "benchmark", text(round.benchmark));
    put(round.workers.has_value(), "workers", text(std::to_string(round.workers.value_or(0))));
    return value;
}

} // namespace

ScenarioValue
WriteRounds(const std::vector<RoundSpec>& rounds)
{
    std::vector<ScenarioValue> items(rounds.size());
    std::transform(rounds.begin(), rounds.end(), items.begin(), WriteRound);
    return ScenarioValue::MakeList(std::move(items));
}

} // namespace iotledger
} // namespace ns3
