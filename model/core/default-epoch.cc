/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "default-epoch.h"

#include <cstdio>
#include <ctime>

namespace ns3
{
namespace iotledger
{

std::string
FormatTimestamp(Time time)
{
    const int64_t nanoseconds = DEFAULT_EPOCH * 1'000'000'000 + time.GetNanoSeconds();
    const std::time_t seconds = nanoseconds / 1'000'000'000;
    std::tm utc{};
    gmtime_r(&seconds, &utc);
    char text[80];
    std::snprintf(text,
                  sizeof text,
                  "%04d-%02d-%02dT%02d:%02d:%02d.%09ld",
                  utc.tm_year + 1900,
                  utc.tm_mon + 1,
                  utc.tm_mday,
                  utc.tm_hour,
                  utc.tm_min,
                  utc.tm_sec,
                  static_cast<long>(nanoseconds % 1'000'000'000));
    std::string trimmed = text; // time.RFC3339Nano: no zeros at the end of the fraction
    trimmed.erase(trimmed.find_last_not_of('0') + 1);
    if (trimmed.back() == '.')
    {
        trimmed.pop_back();
    }
    return trimmed + "Z";
}

} // namespace iotledger
} // namespace ns3
