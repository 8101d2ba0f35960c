/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "start-date.h"

#include "ns3/default-epoch.h"
#include "ns3/fabric-keys.h"
#include "ns3/scenario-point.h"
#include "ns3/text-pattern.h"

#include <cstdlib>
#include <ctime>
#include <optional>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return [s] since 1970-01-01 UTC of a date by ISO 8601, perhaps with a time and a zone. A
/// fraction of a second is dropped. None: it is no such date, or the calendar lacks it.
std::optional<int64_t>
ParseStartDate(const std::string& text)
{
    const TextPattern form(R"((\d{4})-(\d\d?)-(\d\d?))"
                           R"((?:[T ](\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,]\d+)?)?)"
                           R"((?: ?(?:Z|UTC|([+-])([01]\d)(?::?([0-5]\d))?))?)?)",
                           true);
    const auto parts = form.Split(text);
    if (parts.empty())
    {
        return std::nullopt;
    }
    const auto number = [&parts](std::size_t group) { return std::atoi(parts[group].c_str()); };
    std::tm utc{};
    utc.tm_year = number(1) - 1900;
    utc.tm_mon = number(2) - 1;
    utc.tm_mday = number(3);
    utc.tm_hour = number(4);
    utc.tm_min = number(5);
    utc.tm_sec = number(6);
    const int64_t seconds = timegm(&utc); // which turns February 30 into a day of March
    if (utc.tm_mon != number(2) - 1 || utc.tm_mday != number(3))
    {
        return std::nullopt;
    }
    const int zone = (parts[7] == "-" ? -60 : 60) * (60 * number(8) + number(9)); // [s]
    return seconds - zone;
}

} // namespace

int64_t
ReadStartDate(const ScenarioPoint& scenario)
{
    constexpr int64_t EARLIEST = 31'536'000;  // [s] 1971-01-01: certificates begin a day before
    constexpr int64_t LATEST = 4'102'444'800; // [s] 2100-01-01, as TlsTransport::Epoch
    const std::string key = "fabric.startDate";
    if (!scenario.Find(key))
    {
        return DEFAULT_EPOCH;
    }
    const auto date = ParseStartDate(scenario.GetText(key));
    if (!date || *date < EARLIEST || *date > LATEST)
    {
        scenario.Refuse(key,
                        "a date from 1971 to 2099, such as 2027-03-01 or 2027-03-01T08:30:00Z");
    }
    if (*date != DEFAULT_EPOCH && NeedsPlatformChaincode(scenario.GetParts()))
    {
        scenario.Refuse(key, "2026-01-01, the fixed start date of the platform's programs");
    }
    return *date;
}

} // namespace iotledger
} // namespace ns3
