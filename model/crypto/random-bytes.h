/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RANDOM_BYTES_H
#define RANDOM_BYTES_H

#include "ns3/random-variable-stream.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Bytes drawn from one node's random stream, so that they repeat with the seed. Internal.
class RandomBytes
{
  public:
    explicit RandomBytes(Ptr<UniformRandomVariable> stream);
    explicit RandomBytes(std::function<uint32_t()> draw); //!< @param draw gives the next word

    void Fill(uint8_t* out, std::size_t size);
    std::vector<uint8_t> Take(std::size_t size);
    uint32_t TakeWord();

  private:
    std::function<uint32_t()> m_draw;
};

} // namespace iotledger
} // namespace ns3

#endif /* RANDOM_BYTES_H */
