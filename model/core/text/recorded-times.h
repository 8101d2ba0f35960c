/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RECORDED_TIMES_H
#define RECORDED_TIMES_H

#include "ns3/nstime.h"

#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What the times of a recording are. @ingroup iot-ledger
struct RecordedTimesForm
{
    Time unit;      //!< of numbers, 1 s or 1 ms, unless a header says another
    Time most;      //!< the longest after the start
    bool isOrdered; //!< whether none may be earlier than the one before
};

/// A text that is no recording of times. what() has it all in one line. @ingroup iot-ledger
class RecordedTimesError : public std::invalid_argument
{
  public:
    RecordedTimesError(int line,
                       const std::string& expected,
                       const std::string& got,
                       const std::string& hint = "");

    int line; //!< from 1
    std::string expected;
    std::string got;
    std::string hint; //!< perhaps empty
};

/**
 * Reads the times of a recording, one in a line, from a text as people, programs and spreadsheets
 * save it. All files of numbers that users name are read here.
 *
 *     Recording of hall 7b     titles, before the first time
 *     time;temperature         a header: it names the column of times, and perhaps its unit
 *     0,5;21,3                 0.5 s
 *     "1,25";21,4              1.25 s
 *
 * - **Text**: UTF-8, or UTF-16 with a byte order mark; lines end with LF, CR LF or CR. Empty lines,
 *   and what follows a #, mean nothing.
 * - **Columns** are divided by tabs, semicolons or commas. Which has the times is known if there is
 *   only one of numbers, or if the header calls only one time, date or stamp.
 * - **Numbers** are offsets from the start. `1.250` has a decimal point; a comma is taken for a
 *   decimal comma, or one between thousands, only where the file shows which of them it is.
 * - **Clock times** count from the first: seconds, milliseconds, microseconds or nanoseconds since
 *   1970, dates with a time by ISO 8601 (`2024-04-01T10:00:30.5Z`), and times of day (`10:00:30`).
 *
 * What could mean two things is refused with both.
 *
 * @throws RecordedTimesError for a line that has no time, and for a text without any
 */
std::vector<Time> ReadRecordedTimes(const std::string& text, const RecordedTimesForm& form);

} // namespace iotledger
} // namespace ns3

#endif /* RECORDED_TIMES_H */
