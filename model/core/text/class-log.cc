/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "class-log.h"

#include <iostream>

namespace ns3
{
namespace iotledger
{

std::ostream&
BeginLogLine(const LogComponent& component, LogLevel level, const char* function)
{
    if (component.IsEnabled(LOG_PREFIX_TIME) && LogGetTimePrinter())
    {
        LogGetTimePrinter()(std::clog);
        std::clog << " ";
    }
    if (component.IsEnabled(LOG_PREFIX_NODE) && LogGetNodePrinter())
    {
        LogGetNodePrinter()(std::clog);
        std::clog << " ";
    }
    if (component.IsEnabled(LOG_PREFIX_FUNC))
    {
        std::clog << component.Name() << ":" << function << "(): ";
    }
    if (component.IsEnabled(LOG_PREFIX_LEVEL))
    {
        std::clog << "[" << LogComponent::GetLevelLabel(level) << "] ";
    }
    return std::clog;
}

} // namespace iotledger
} // namespace ns3
