/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IOT_LEDGER_REQUIREMENTS_H
#define IOT_LEDGER_REQUIREMENTS_H

// Refuses an older compiler or standard. The build puts this header before each of the others.

#if defined(__clang__) ? __clang_major__ < 22 : defined(__GNUC__) && __GNUC__ < 16
#error "iot-ledger needs GCC 16 or Clang 22, or a later release"
#elif __cplusplus < 202302L
#error "iot-ledger needs C++23: compile with -std=c++23"
#elif !__has_include(<expected>) || !__has_include(<format>)
#error "iot-ledger needs a standard library with <format> and <expected>, such as that of GCC 16"
#else
#define IOT_LEDGER_IS_SUPPORTED
#endif

// A compiler continues after #error, with hundreds of further errors. Only a missing file stops it.
#ifndef IOT_LEDGER_IS_SUPPORTED
#include "stopped because of the error above"
#endif

#endif // IOT_LEDGER_REQUIREMENTS_H
