/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/event-log.h"
#include "ns3/result-row.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Has a member of each type, in another order than its columns.
struct EveryTypeRow
{
    static const ResultTable& Describe()
    {
        using Row = EveryTypeRow;
        static const auto table =
            DescribeTable("samples",
                          ResultTable::Join::APPEND,
                          "A sample.",
                          {Column("name", &Row::name, "", "A text."),
                           OrNumber(Column("status", &Row::status, "", "A computed text.")),
                           Column("bytes", &Row::bytes, "B", "An integer."),
                           Column("block", &Row::block, "", "An integer or none."),
                           Column("share", &Row::share, "", "A real or none."),
                           Column("wait_s", &Row::wait, "s", "A time or none.")});
        return table;
    }

    TimeCell wait;
    std::optional<double> share;
    std::optional<uint64_t> block;
    uint64_t bytes{0};
    std::string status;
    std::string_view name;
};

std::string
GetLastRow(const CsvTable& table)
{
    const auto text = table.ToString();
    return text.substr(text.rfind('\n', text.size() - 2) + 1);
}

} // namespace

TEST(ResultRow, HeaderAndCellsAreInTheOrderOfTheDescription)
{
    auto table = MakeCsvTable(EveryTypeRow::Describe());
    AddRow(table, EveryTypeRow{MilliSeconds(-1500), 0.25, 0, 7, "2", "a,b"});
    AddRow(table, EveryTypeRow());

    EXPECT_EQ(table.ToString(),
              "name,status,bytes,block,share,wait_s\n\"a,b\",2,7,0,0.25,-1.5\n,,0,,,\n");
}

TEST(ResultRow, TypesAndTextsFollowFromTheMembers)
{
    using Type = ResultColumn::Type;
    std::vector<Type> types;
    for (const auto& column : EveryTypeRow::Describe().columns)
    {
        types.push_back(column.type);
    }

    EXPECT_EQ(types,
              (std::vector{Type::TEXT,
                           Type::TEXT,
                           Type::INTEGER,
                           Type::INTEGER,
                           Type::REAL,
                           Type::REAL}));
    EXPECT_EQ(EveryTypeRow::Describe().texts, std::vector<std::string>{"name"});
}

TEST(ResultRow, ATimeThatWasNotReachedIsNone)
{
    EXPECT_EQ(TimeCell::IfReached(Seconds(-1)).steps, TimeCell::EMPTY);
    EXPECT_EQ(TimeCell::IfReached(Seconds(0)).steps, 0);
    EXPECT_EQ(TimeCell::Between(Seconds(-1), Seconds(3)).steps, TimeCell::EMPTY);
    EXPECT_EQ(TimeCell::Between(Seconds(1), Seconds(-1)).steps, TimeCell::EMPTY);
    EXPECT_EQ(TimeCell::Between(Seconds(1), Seconds(3)).steps, Seconds(2).GetTimeStep());
}

TEST(EventFields, FollowTheDetail)
{
    EventLog events(1);
    events.Add("n",
               "e",
               "d",
               EventFields()
                   .Peer("p")
                   .Channel("c")
                   .Round("r")
                   .Count(0)
                   .Duration(MilliSeconds(20))
                   .Code("OK")
                   .Cause("a\nb"));

    EXPECT_EQ(GetLastRow(events.GetTable()), "1,0,n,e,d,p,c,r,0,0.02,OK,a b\n");
}

TEST(EventFields, BeginWithNoFormulaThatARealProgramChose)
{
    EventLog events(1);
    for (const char* text : {"=1", "+1", "-1", "@1", " =1"})
    {
        events.Add("n", "e", "d", EventFields().Peer(text).Channel(text).Cause(text));

        EXPECT_EQ(GetLastRow(events.GetTable()),
                  std::string("1,0,n,e,d,client ") + text + ",channel " + text + ",,,,,reason " +
                      text + "\n");
    }
    events.Add("n", "e", "d", EventFields().Peer("\t=1").Round("-1")); // a label is the user's own

    EXPECT_EQ(GetLastRow(events.GetTable()), "1,0,n,e,d,client  =1,,-1,,,,\n");
}

} // namespace iotledger
} // namespace ns3
