/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * How Python reads and edits what users write: overrides, the places that a key means, its relief,
 * and quantities.
 */

#include "python-run.h"

#include "ns3/energy-figures.h"
#include "ns3/key-places.h"
#include "ns3/key-relief.h"
#include "ns3/scenario-migration.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"
#include "ns3/sweep-points.h"
#include "ns3/sweep-warnings.h"

#include <pybind11/stl.h>

namespace ns3
{
namespace iotledger
{
namespace
{

/// A quantity::Quantity that outlives its text.
struct ParsedQuantity
{
    double number;
    std::string symbol;
    const quantity::Unit* unit;
};

void
BindQuantities(py::module_& module)
{
    using quantity::Unit;
    py::class_<Unit>(module, "Unit", "A unit that a number may have.")
        .def_readonly("base", &Unit::base, "s, bit/s, B, 1/s, W, A, V, J or C; empty for a number.")
        .def_readonly("factor", &Unit::factor, "How many of the base unit it is.")
        .def_readonly("is_alias", &Unit::isAlias, "Whether scenario keys do not take it.");
    py::class_<ParsedQuantity>(module, "Quantity", "A number with its unit, as it was written.")
        .def_readonly("number", &ParsedQuantity::number)
        .def_readonly("symbol", &ParsedQuantity::symbol)
        .def_property_readonly(
            "unit",
            [](const ParsedQuantity& parsed) {
                return parsed.unit ? std::optional(*parsed.unit) : std::nullopt;
            },
            "None if the symbol is unknown.");
    module.def(
        "find_unit",
        [](const std::string& symbol) {
            const auto* unit = quantity::FindUnit(symbol);
            return unit ? std::optional(*unit) : std::nullopt;
        },
        py::arg("symbol"),
        "The unit with this symbol, such as ms; None if there is none.");
    module.def(
        "quantity",
        [](const std::string& text) -> std::optional<ParsedQuantity> {
            const auto read = quantity::Parse(text);
            if (!read)
            {
                return std::nullopt;
            }
            return ParsedQuantity{read->number, std::string(read->symbol), read->unit};
        },
        py::arg("text"),
        "Any quantity, such as 5ms, 3 mA or 10 years; None if the text is none.");
    module.def(
        "explain_notation",
        [](const std::string& text) {
            return ExplainNotation(text, [](const std::string& meant) {
                const auto read = quantity::Parse(meant);
                return read && read->unit;
            });
        },
        py::arg("text"),
        "How to write a quantity such as 100 KBps; empty if its meaning is unknown.");
    module.def(
        "find_missing_unit",
        [](const std::string& key,
           const std::vector<std::string>& values,
           const std::string& source) {
            const Ns3Lock lock;
            return FindMissingUnit(key, values, {source, 0});
        },
        py::arg("key"),
        py::arg("values"),
        py::arg("source"),
        "The error of a list such as 10,50,100KB; None if it has one reading.");
}

void
BindKeyRelief(py::module_& module)
{
    py::class_<KeyChange>(module, "KeyChange", "A value that an override replaces.")
        .def_readonly("key", &KeyChange::key, "In full, such as network.links[2].rate.")
        .def_readonly("before", &KeyChange::before, "The present value, as YAML.")
        .def_readonly("after", &KeyChange::after, "The new value, as YAML.");
    py::class_<RelievedKey>(module, "KeyRelief", "The overrides that relieve one key.")
        .def_readonly("key", &RelievedKey::key, "As it was asked for.")
        .def_property_readonly(
            "how",
            [](const RelievedKey& relieved) {
                constexpr const char* WORDS[]{"double", "halve", "change"};
                return std::string(WORDS[static_cast<int>(relieved.how)]);
            },
            "double, halve, or change if the new value is not exactly twice or half the old one.")
        .def_readonly("changes",
                      &RelievedKey::changes,
                      "The relieved values, and then those that must be written to stay the same.");
    module.def("relieve",
               &RelieveKey,
               py::arg("scenario"),
               py::arg("key"),
               py::arg("reason") = "",
               py::arg("factor") = 2.0,
               Locked(),
               "Relieves a key; None if it cannot be relieved. The reason is what made the key a "
               "candidate. A factor below 1 changes a number in the opposite direction.");
}

std::optional<double>
FindSupplyVoltage(const Scenario& scenario, const std::string& section, const std::string& name)
{
    for (const auto& entry : scenario.GetPoint().GetEntries(section))
    {
        if (entry.GetLabel() == name)
        {
            return section == "hosts" ? MachineEnergy::Read(entry).voltage
                                      : FindVoltage(entry, "power.voltage");
        }
    }
    return std::nullopt;
}

using Edit = std::pair<KeyPath, std::optional<std::string>>; //!< a place, and its new YAML if any

/// @return the edits with which MigrateScenario changes a text, and what ListChosenKeys finds then.
std::pair<std::vector<Edit>, std::set<std::string>>
Migrate(const std::string& yaml, const std::string& file, const std::optional<std::string>& version)
{
    const auto stored = ReadYaml(yaml, {file, 1});
    auto migrated = stored;
    MigrateScenario(migrated, version);
    auto chosen = ListChosenKeys(migrated);
    migrated.Put("format", ScenarioValue::MakeScalar(std::to_string(GetScenarioFormat())));
    std::vector<Edit> edits;
    for (const auto& place : FindDifferences(stored, migrated))
    {
        const ScenarioValue* value = &migrated;
        for (const auto& step : place) // only the last one may be missing
        {
            const auto* field = std::get_if<std::string>(&step);
            value = field ? value->Find(*field) : &value->items[std::get<std::size_t>(step)];
        }
        edits.emplace_back(place, value ? std::optional(WriteYamlLine(*value)) : std::nullopt);
    }
    return {std::move(edits), std::move(chosen)};
}

} // namespace

void
BindOverride(py::module_& module)
{
    py::class_<ScenarioOverride>(module, "Override", "A key, and the YAML that replaces its value.")
        .def(py::init([](std::string key, std::string yaml, std::string source, bool isDefault) {
                 return ScenarioOverride{key, yaml, source, isDefault};
             }),
             py::arg("key"),
             py::arg("yaml"),
             py::arg("source") = "--set",
             py::arg("is_default") = false)
        .def_static("parse",
                    &ScenarioOverride::Parse,
                    py::arg("setting"),
                    py::arg("source") = "--set",
                    "Reads KEY=VALUE. Any other text is refused when the override is applied.");
}

void
BindKeyPlaces(py::module_& module)
{
    py::class_<KeyPlace>(module, "Place", "A value, a map or a list of a resolved scenario.")
        .def_readonly("steps", &KeyPlace::steps, "Keys of maps, and positions in lists.")
        .def_readonly("key", &KeyPlace::key, "The dotted key, without positions.")
        .def_readonly("name", &KeyPlace::name, "Such as workload.rounds[create].txNumber.")
        .def_readonly("text", &KeyPlace::text, "None if it is no single value.");
    py::class_<KeyPlaces>(module, "Places", "Finds what abbreviated keys mean in a scenario.")
        .def(py::init([](const Scenario& scenario) {
                 const Ns3Lock lock;
                 return std::make_unique<KeyPlaces>(scenario.GetPoint());
             }),
             py::arg("scenario"))
        .def("match",
             &KeyPlaces::Match,
             py::arg("key"),
             py::arg("preferred"),
             py::arg("is_single") = true,
             "All places that a key may mean; only those of the preferred keys, if there are any.")
        .def("find",
             &KeyPlaces::Find,
             py::arg("key"),
             py::arg("preferred"),
             py::arg("is_single") = true,
             "Does the same, but raises ScenarioError if the key is ambiguous.")
        .def(
            "to_yaml",
            [](const KeyPlaces& places) { return WriteYamlBlock(places.GetScenario()); },
            "The resolved scenario that the steps of a place lead through, without a sweep.");
    module.def("supply_voltage",
               &FindSupplyVoltage,
               py::arg("scenario"),
               py::arg("section"),
               py::arg("name"),
               Locked(),
               "The voltage [V] that converts the currents of an entry of hosts or wifi, or None.");
    module.def("migrate_scenario",
               &Migrate,
               py::arg("yaml"),
               py::arg("file"),
               py::arg("version"),
               Locked(),
               "The edits that give a stored scenario today's format, and its keys that did not "
               "have their defaults. Without a version, the result around the file tells it.");
    BindKeyRelief(module);
    BindQuantities(module);
}

} // namespace iotledger
} // namespace ns3
