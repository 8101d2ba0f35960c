/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CLASS_LOG_H
#define CLASS_LOG_H

#include "ns3/log.h"

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * ns-3's logging with a component for each class. Internal.
 *
 * ns-3's own macros allow one component in a compilation unit, and ours hold many classes. Like
 * those, the statements are compiled only with NS3_LOG_ENABLE.
 */

/// Defines the log component of a class. Write it once, in the source that has the statements.
#define IOT_LOG_COMPONENT_DEFINE(Class) static LogComponent g_log##Class(#Class, __FILE__)

/// Does the same for a class whose parts log under its name from other sources.
#define IOT_LOG_SHARED_COMPONENT_DEFINE(Class) LogComponent g_log##Class(#Class, __FILE__)

/// Declares such a component, in the source of a part.
#define IOT_LOG_COMPONENT_DECLARE(Class) extern LogComponent g_log##Class

/// Logs @p message, which is what would follow `std::clog <<`, with one of ns-3's macros.
#define IOT_LOG_WITH(macro, Class, message)                                                        \
    do                                                                                             \
    {                                                                                              \
        [[maybe_unused]] const LogComponent& g_log = g_log##Class;                                 \
        macro(message);                                                                            \
    } while (false)

/// Logs a step of a protocol, in the protocol's words.
#define IOT_LOG_INFO(Class, message) IOT_LOG_WITH(NS_LOG_INFO, Class, message)

/// Logs a detail.
#define IOT_LOG_DEBUG(Class, message) IOT_LOG_WITH(NS_LOG_DEBUG, Class, message)

} // namespace iotledger
} // namespace ns3

#endif /* CLASS_LOG_H */
