/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "run-interruption.h"

namespace ns3
{
namespace iotledger
{

namespace
{

bool (*g_checkInterruption)(){nullptr};

} // namespace

void
RunInterruption::SetCheck(bool (*check)())
{
    g_checkInterruption = check;
}

bool
RunInterruption::HasHappened()
{
    return g_checkInterruption != nullptr && g_checkInterruption();
}

} // namespace iotledger
} // namespace ns3
