/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CLASS_LOG_H
#define CLASS_LOG_H

#include "ns3/log.h"

#include <ostream>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * ns-3's logging with a component for each class. Internal.
 *
 * ns-3's own macros allow one component in a compilation unit, and ours hold many classes. Unlike
 * those, these log in every build: the user of an installed ns-3 cannot choose a build profile.
 */

/// Writes the prefixes that are enabled for @p component, as NS_LOG does. @return std::clog
[[gnu::cold]] std::ostream& BeginLogLine(const LogComponent& component,
                                         LogLevel level,
                                         const char* function);

/// Defines the log component of a class. Write it once, in the source that has the statements.
#define IOT_LOG_COMPONENT_DEFINE(Class) static LogComponent g_log##Class(#Class, __FILE__)

/// Does the same for a class whose parts log under its name from other sources.
#define IOT_LOG_SHARED_COMPONENT_DEFINE(Class) LogComponent g_log##Class(#Class, __FILE__)

/// Declares such a component, in the source of a part.
#define IOT_LOG_COMPONENT_DECLARE(Class) extern LogComponent g_log##Class

/// Logs @p message, which is what would follow `std::clog <<`. Lambdas may use it (NOLINT).
#define IOT_LOG_AT(level, Class, message)                                                          \
    do                                                                                             \
    {                                                                                              \
        if (g_log##Class.IsEnabled(level))                                                         \
        {                                                                                          \
            BeginLogLine(g_log##Class, level, __func__) << message << std::endl; /* NOLINT */      \
        }                                                                                          \
    } while (false)

/// Logs a step of a protocol, in the protocol's words.
#define IOT_LOG_INFO(Class, message) IOT_LOG_AT(LOG_INFO, Class, message)

/// Logs a detail.
#define IOT_LOG_DEBUG(Class, message) IOT_LOG_AT(LOG_DEBUG, Class, message)

} // namespace iotledger
} // namespace ns3

#endif /* CLASS_LOG_H */
