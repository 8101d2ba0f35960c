/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_MESSAGE_READER_H
#define KEY_MESSAGE_READER_H

#include "ns3/shared-bytes.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// What a message of MTP or SSCP says, for people. @ingroup iot-ledger
struct KeyMessageText
{
    std::string message;  //!< register, keys, verify …; SSCP's own begin with topic-
    std::string exchange; //!< device1#2: the second send of device1, with its verification
    std::string detail;   //!< whose key, which topic, what answer
    std::string operation{}; //!< that it is part of, as operations.csv calls it
};

/**
 * @ingroup iot-ledger
 * @brief Puts messages of MTP and SSCP into words for people.
 *
 * Most messages give only the number of a topic. The reader learns the names from the messages that
 * carry them; until then it calls a topic by its number.
 */
class KeyMessageReader
{
  public:
    /// @return what @p payload says, or nothing if it is no message of MTP or SSCP.
    std::optional<KeyMessageText> Read(const SharedBytes& payload);

  private:
    std::map<uint32_t, std::string> m_topics; //!< names by number
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_MESSAGE_READER_H */
