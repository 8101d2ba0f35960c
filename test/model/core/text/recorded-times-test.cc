/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/recorded-times.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const RecordedTimesForm SECONDS{Seconds(1), Seconds(1e9), true};

std::vector<Time>
Read(const std::string& text, const RecordedTimesForm& form = SECONDS)
{
    return ReadRecordedTimes(text, form);
}

/// @return why a text is refused; empty if it is accepted.
std::string
TimesError(const std::string& text)
{
    try
    {
        Read(text);
    }
    catch (const RecordedTimesError& error)
    {
        return error.what();
    }
    return "";
}

/// @return a text in ASCII as UTF-16 with its byte order mark.
std::string
ToUtf16(const std::string& text, bool isBigEndian)
{
    std::string wide = isBigEndian ? "\xfe\xff" : "\xff\xfe";
    for (const char c : text)
    {
        wide += isBigEndian ? std::string{'\0', c} : std::string{c, '\0'};
    }
    return wide;
}

} // namespace

TEST(RecordedTimes, AreTheSameHoweverTheyWereSaved)
{
    const std::vector<Time> same{MilliSeconds(500),
                                 MilliSeconds(1250),
                                 Seconds(3),
                                 MilliSeconds(10125),
                                 Seconds(1260)};
    for (const std::string text : {
             "0.5\n1.25\n3\n10.125\n1260\n",
             "0.5\r\n1.25\r\n3\r\n10.125\r\n1260\r\n", // Windows
             "0.5\r1.25\r3\r10.125\r1260",             // Macs of old
             "\xef\xbb\xbf"
             "0.5\n1.25\n3\n10.125\n1260\n",                      // a byte order mark
             "\n0.5\n1.25\n   \n3\n10.125\n1260 \n\n\n",          // empty lines
             "\"0.5\"\n\"1.25\"\n\"3\"\n\"10.125\"\n\"1,260\"\n", // spreadsheets
             "0.5\n1.25\n3\n10.125\n\"1,260.0\"\n",
             "0.5,\n1.25,\n3,\n10.125,\n1260,\n", // an empty column
             "0.5\t\n1.25\t\n3\t\n10.125\t\n1260\t\n",
             "5E-01\n1.25E+00\n3E+00\n1.0125E+01\n1.260E+03\n",
             "0,5\n1,25\n3\n10,125\n1260\n", // decimal commas
             "0,5;\n1,25;\n3;\n10,125;\n1.260;\n",
             "time\n0,5\n1,25\n3,0\n10,125\n1260,0\n",
             "\"0,5\"\n\"1,25\"\n\"3\"\n\"10,125\"\n\"1260\"\n",
             "Report of hall 7b\n\"\"\n0.5\n1.25\n3\n10.125\n1260\n", // titles
             "# Exported: 2022-01-18\n0.5\n1.25 # first\n3\n10.125\n1260\n",
             "sep=,\ntime\n-\n0.5\n1.25\n3\n10.125\n1260\n",
             "time_ms\n500\n1250\n3000\n10125\n1260000\n", // another unit
             "t\nms\n500\n1250\n3000\n10125\n1260000\n",
             "Time;Value\n0,5;21,3\n1,25;21\n3;21\n10,125;20\n1260;19\n",
             "n,Timestamp [s],remark\n1,0.5,a\n2,1.25,\n3,3,\n4,10.125,\n5,1260,\n",
             "0.5,checked\n1.25,checked\n3,checked\n10.125,checked\n1260,checked\n",
             "```csv\n0.5\n1.25\n3\n10.125\n1260\n```\n",
             "\xef\xbc\x90\xef\xbc\x8e\xef\xbc\x95\n1.25\n3\n10.125\n1260\xc2\xa0\n", // full width
         })
    {
        EXPECT_EQ(Read(text), same) << text;
    }
    for (const bool isBigEndian : {false, true}) // "Unicode text" of Windows' programs
    {
        EXPECT_EQ(Read(ToUtf16("0.5\r\n1.25\r\n3\r\n10.125\r\n1260\r\n", isBigEndian)), same);
    }
}

TEST(RecordedTimes, OfAClockCountFromTheFirst)
{
    const std::vector<Time> same{Seconds(0), MilliSeconds(30100), Seconds(61)};
    for (const std::string text : {
             "1712000000\n1712000030.1\n1712000061\n", // seconds since 1970
             "1712000000000\n1712000030100\n1712000061000\n",
             "1712000000000000\n1712000030100000\n1712000061000000\n",
             "1712000000000000000\n1712000030100000000\n1712000061000000000\n",
             "timestamp_ms\n1712000000000\n1712000030100\n1712000061000\n",
             "1712000000,0\n1712000030,1\n1712000061\n",
             "2024-02-28T23:59:30Z\n2024-02-29T00:00:00.1Z\n2024-02-29T00:00:31Z\n",
             "2024-02-28 23:59:30\n2024-02-29 00:00:00,1\n2024-02-29 00:00:31\n",
             "2024/02/28 23:59:30\n2024/02/29 00:00:00.1\n2024/02/29 00:00:31\n",
             "2024-02-28T23:59:30Z\n2024-02-29T05:30:00.1+05:30\n2024-02-28T19:00:31-0500\n",
             "Date;Value\n2024-02-28 23:59:30;5\n2024-02-29 00:00:00.1;5\n2024-02-29 00:00:31;5\n",
             "09:59:30\n10:00:00.1\n10:00:31\n",
         })
    {
        EXPECT_EQ(Read(text), same) << text;
    }
}

TEST(RecordedTimes, ThatCouldMeanTwoThingsAreRefusedWithTheCause)
{
    const std::vector<std::pair<std::string, std::string>> texts{
        {"0,5\n1,5\n",
         "line 1: expected a time in seconds, no earlier than that of the line "
         "before, got '0,5' (is it a decimal comma?"},
        {"999\n\"1,250\"\n\"2,500\"\n", "line 2: "}, // 1.25, or 1250
        {"0.5;3\n1.5;4\n", "line 1: "},              // which column?
        {"0.5\n1,250\n", "line 2: "},
        {"about 0.5\n1\n", "line 1: "}, // a title, or a time?
        {"NaN\n1\n", "line 1: "},
        {"#DIV/0!\n1\n", "line 1: "},
        {"1.712E+12\n1.712E+12\n", "line 1: "}, // as spreadsheets show long numbers
        {"01/04/2024 10:00:00\n", "line 1: expected a date and time such as 2024-04-01T10:00:30.5"},
        {"2024-02-30\n", "line 1: "},
        {"10:30\n", "line 1: "}};
    for (const auto& [text, start] : texts)
    {
        EXPECT_EQ(TimesError(text).substr(0, start.size()), start) << text << TimesError(text);
    }
}

TEST(RecordedTimes, AreRefusedWhereOneIsWrong)
{
    const std::string before = ": expected a time in seconds, no earlier than that of the line "
                               "before, got '";
    EXPECT_EQ(TimesError("2\n\n1\n"), "line 3" + before + "1'");
    EXPECT_EQ(TimesError("1\r\nsoon\r\n"), "line 2" + before + "soon'");
    EXPECT_EQ(TimesError("time,value\n1,5\n,6\n"), "line 3" + before + "'");
    for (const auto* text : {"-1\n", "1\n-1\n", "1\ninf\n", "1\n1e300\n", "1\n2000000000\n"})
    {
        EXPECT_NE(TimesError(text), "") << text;
    }
    for (const auto* text : {"", "\n\r\n", "time\n", "# none yet\n", "\xef\xbb\xbf"})
    {
        EXPECT_EQ(TimesError(text), "line 1: expected a time in seconds in each line, got ''")
            << text;
    }
}
