/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "sweep-points.h"

#include "ns3/key-editor.h"
#include "ns3/scenario-file.h"
#include "ns3/sweep-defaults.h"

#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @param path of both values; it is the same afterwards
void
AddDifferences(const ScenarioValue* one,
               const ScenarioValue* other,
               KeyPath& path,
               std::vector<KeyPath>& found)
{
    if (!one || !other || one->IsScalar() != other->IsScalar() ||
        (one->IsScalar() && one->text != other->text) || one->items.size() != other->items.size())
    {
        found.push_back(path);
        return;
    }
    const auto compare = [&](KeyPath::value_type step, const auto* first, const auto* second) {
        path.push_back(std::move(step));
        AddDifferences(first, second, path, found);
        path.pop_back();
    };
    for (std::size_t i = 0; i < one->items.size(); ++i)
    {
        compare(i, &one->items[i], &other->items[i]);
    }
    // The keys are mostly in the same order, and a map may have thousands.
    const auto find = [](const ScenarioValue& map, const std::string& key, std::size_t place) {
        const bool isThere = place < map.entries.size() && map.entries[place].key == key;
        return isThere ? &map.entries[place].value : map.Find(key);
    };
    for (std::size_t i = 0; i < one->entries.size(); ++i)
    {
        const auto& entry = one->entries[i];
        compare(entry.key, &entry.value, find(*other, entry.key, i));
    }
    for (std::size_t i = 0; i < other->entries.size(); ++i)
    {
        const auto& entry = other->entries[i];
        if (const auto* counterpart = find(*one, entry.key, i); !counterpart)
        {
            compare(entry.key, counterpart, &entry.value);
        }
    }
}

} // namespace

SweepPoints::SweepPoints(ScenarioValue written)
    : m_written(std::move(written))
{
    const ScenarioPoint base(m_written, ScenarioRelations::IGNORED, m_cache);
    m_base = base.Print();
    auto sweep = GetField(m_written, "sweep");
    sweep.Erase("repetitions");
    m_axes = std::move(sweep.entries);
    m_written.Erase("sweep");
    base.Get<SweepDefaults>().ApplyTo(m_written);
}

std::size_t
SweepPoints::GetCount() const
{
    std::size_t count = 1;
    for (const auto& axis : m_axes)
    {
        count *= axis.value.items.size();
    }
    return count;
}

std::vector<std::size_t>
SweepPoints::ListSamples() const
{
    std::vector<std::size_t> points{0};
    std::size_t stride = 1;
    for (auto axis = m_axes.rbegin(); axis != m_axes.rend(); ++axis)
    {
        for (std::size_t value = 1; value < axis->value.items.size(); ++value)
        {
            points.push_back(value * stride);
        }
        stride *= axis->value.items.size();
    }
    if (points.back() != stride - 1)
    {
        points.push_back(stride - 1);
    }
    return points;
}

const ScenarioValue&
SweepPoints::GetBase() const
{
    return m_base;
}

ScenarioValue
SweepPoints::Write(std::size_t point)
{
    std::vector<ScenarioEntry> settings;
    std::size_t stride = GetCount();
    for (const auto& [key, location, values] : m_axes)
    {
        stride /= values.items.size();
        const auto& value = values.items[point / stride % values.items.size()];
        settings.push_back({key, value.location, value});
    }
    auto written = m_written;
    KeyEditor(written, m_cache).SetPoint(settings);
    ExpandShortForms(written);
    return written;
}

ScenarioValue
SweepPoints::Resolve(std::size_t point)
{
    return ScenarioPoint(Write(point), ScenarioRelations::CHECKED, m_cache).Print();
}

std::optional<ScenarioValue>
SweepPoints::TryToResolve(std::size_t point)
{
    try
    {
        return Resolve(point);
    }
    catch (const ScenarioError&)
    {
        return std::nullopt;
    }
}

std::vector<KeyPath>
FindDifferences(const ScenarioValue& one, const ScenarioValue& other)
{
    KeyPath path;
    std::vector<KeyPath> found;
    AddDifferences(&one, &other, path, found);
    return found;
}

std::string
NameKeyPath(const KeyPath& path)
{
    std::string name;
    for (const auto& step : path)
    {
        if (const auto* field = std::get_if<std::string>(&step))
        {
            name = JoinKey(name, *field);
        }
    }
    return name;
}

} // namespace iotledger
} // namespace ns3
