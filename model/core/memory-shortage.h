/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MEMORY_SHORTAGE_H
#define MEMORY_SHORTAGE_H

#include <cstddef>
#include <sys/mman.h>
#include <sys/resource.h>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Tells why an allocation has failed, since std::bad_alloc does not carry its size.
 * Internal.
 *
 * A container that grows needs three times its size while it moves, and the largest single value is
 * an MQTT packet of 256 MiB. If the process can still map that much, the failed request had a size
 * that no scenario leads to, such as one that was read from invalid memory. The trial touches no
 * page.
 *
 * @return true if the machine or a limit of the process is the cause; false if the program is
 */
inline bool
IsMemoryShort()
{
    constexpr std::size_t SINGLE_VALUES = std::size_t{1} << 30; // [B] a few copies of that packet
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    const std::size_t peak = static_cast<std::size_t>(usage.ru_maxrss) * 1024; // [B]
    const std::size_t size = 3 * peak + SINGLE_VALUES;
    void* trial = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (trial == MAP_FAILED)
    {
        return true;
    }
    munmap(trial, size);
    return false;
}

} // namespace iotledger
} // namespace ns3

#endif // MEMORY_SHORTAGE_H
