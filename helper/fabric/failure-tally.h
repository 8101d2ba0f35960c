/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FAILURE_TALLY_H
#define FAILURE_TALLY_H

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

class EventLog;

/**
 * @ingroup iot-ledger
 * @brief Counts the failed transactions of a round by their codes and error texts.
 *
 * Texts that differ only in names and numbers (asset17, asset18) count as one reason; the first
 * text stands for all.
 */
class FailureTally
{
  public:
    /// @param client that sent the transaction @param code how it ended @param error text
    void Add(const std::string& client, const std::string& code, const std::string& error);

    /// Adds an event for each reason, at the first client that met it, and clears the tally.
    void Record(const std::string& round, EventLog& events);

  private:
    struct Failure
    {
        std::string client;
        std::string error;
        uint64_t count{0};
    };

    std::map<std::pair<std::string, std::string>, Failure> m_failures; //!< by code and kind of text
};

} // namespace iotledger
} // namespace ns3

#endif /* FAILURE_TALLY_H */
