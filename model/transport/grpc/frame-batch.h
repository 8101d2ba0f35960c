/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FRAME_BATCH_H
#define FRAME_BATCH_H

#include "ns3/shared-bytes.h"

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The bytes of the HTTP/2 frames that are written to a connection at one time. Internal.
class FrameBatch
{
  public:
    void Copy(const uint8_t* data, std::size_t size)
    {
        m_copied.insert(m_copied.end(), data, data + size);
    }

    void Copy(const SharedBytes& bytes)
    {
        m_copied.resize(m_copied.size() + bytes.GetSize());
        bytes.CopyTo(m_copied.data() + m_copied.size() - bytes.GetSize());
    }

    /// Appends @p bytes without copying them, which pays if they are many.
    void Share(const SharedBytes& bytes)
    {
        m_joined = Take().Join(bytes);
    }

    uint64_t GetSize() const //!< [B]
    {
        return m_joined.GetSize() + m_copied.size();
    }

    SharedBytes Take() //!< empties the batch
    {
        return std::exchange(m_joined, {}).Join(SharedBytes(std::exchange(m_copied, {})));
    }

  private:
    SharedBytes m_joined;
    std::vector<uint8_t> m_copied; //!< which follow those
};

} // namespace iotledger
} // namespace ns3

#endif /* FRAME_BATCH_H */
