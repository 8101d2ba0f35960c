/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "run-activity.h"

#include <chrono>
#include <mutex>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::chrono::seconds NOTICEABLE_WAIT{3};

std::mutex g_activityMutex;
std::string g_activity;
std::chrono::steady_clock::time_point g_activityBegin;

} // namespace

RunActivity::RunActivity(std::string text)
{
    const std::lock_guard lock(g_activityMutex);
    g_activity = std::move(text);
    g_activityBegin = std::chrono::steady_clock::now();
}

RunActivity::~RunActivity()
{
    const std::lock_guard lock(g_activityMutex);
    g_activity.clear();
}

std::string
RunActivity::Get()
{
    const std::lock_guard lock(g_activityMutex);
    return std::chrono::steady_clock::now() - g_activityBegin < NOTICEABLE_WAIT ? "" : g_activity;
}

} // namespace iotledger
} // namespace ns3
