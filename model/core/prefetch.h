/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PREFETCH_H
#define PREFETCH_H

#include <cstddef>

namespace ns3
{
namespace iotledger
{

/**
 * Has the processor fetch an object into its cache, without waiting for it. Internal.
 *
 * Among thousands of devices, no cache holds what a message needs of one. Objects that are fetched
 * side by side cost the wait for one. @param object may be null
 */
template <typename T>
inline void
Prefetch(const T* object, std::size_t size = sizeof(T))
{
    constexpr std::size_t LINE = 64; // [B] of the caches of x86-64 and of most ARM cores
    if (!object)
    {
        return;
    }
#pragma GCC unroll 16
    for (std::size_t offset = 0; offset < size; offset += LINE)
    {
        __builtin_prefetch(reinterpret_cast<const char*>(object) + offset);
    }
    __asm__ volatile(""); // else GCC drops the calls of a function that does no more than this
}

} // namespace iotledger
} // namespace ns3

#endif /* PREFETCH_H */
