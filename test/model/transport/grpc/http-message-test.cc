/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/http-message.h"

#include <gtest/gtest.h>

using namespace ns3::iotledger;

namespace
{

using Verdict = MessageFraming::Verdict;

MessageFraming::Extent
MeasureText(const std::string& text)
{
    return HttpFraming().Measure(reinterpret_cast<const uint8_t*>(text.data()), text.size());
}

const std::string REQUEST =
    "POST /enroll HTTP/1.1\r\nHost: ca.org1:7054\r\nContent-Length: 2\r\n\r\n{}";

} // namespace

// RFC 9112, section 2.1
TEST(HttpMessage, IsWrittenAsTheStandardSays)
{
    const HttpMessage message{"POST /enroll HTTP/1.1", {{"Host", "ca.org1:7054"}}, "{}"};

    EXPECT_EQ(message.Encode().ToString(), REQUEST);
}

// RFC 9110, section 5.1: names of fields are case-insensitive; RFC 9112, section 5: the space
// before a value is optional.
TEST(HttpMessage, FindsFieldsWhateverTheirCase)
{
    const auto message = HttpMessage::Decode(
        SharedBytes("HTTP/1.1 200 OK\r\ncontent-length:1\r\nSERVER:   x\r\n\r\n."));

    ASSERT_TRUE(message);
    EXPECT_EQ(message->start, "HTTP/1.1 200 OK");
    EXPECT_EQ(message->GetField("Server"), "x");
    EXPECT_EQ(message->GetField("Date"), "");
    EXPECT_EQ(message->body, ".");
}

TEST(HttpFraming, KnowsTheLengthOnceTheHeaderIsThere)
{
    const auto header = REQUEST.size() - 2;
    for (std::size_t size = 0; size < header; size++)
    {
        EXPECT_EQ(MeasureText(REQUEST.substr(0, size)).verdict, Verdict::INCOMPLETE) << size;
        EXPECT_FALSE(HttpMessage::Decode(SharedBytes(REQUEST.substr(0, size)))) << size;
    }
    const auto extent = MeasureText(REQUEST.substr(0, header));
    EXPECT_EQ(extent.verdict, Verdict::KNOWN);
    EXPECT_EQ(extent.size, REQUEST.size());
    EXPECT_FALSE(HttpMessage::Decode(SharedBytes(REQUEST + "}")));
}

// RFC 9112, section 6.3: a request without Content-Length has no body, and a wrong one cannot be
// recovered from.
TEST(HttpFraming, TakesAMissingLengthForZeroAndRefusesAWrongOne)
{
    EXPECT_EQ(MeasureText("GET /cainfo HTTP/1.1\r\n\r\n").size, 24U);
    for (const auto* field : {"Content-Length: -1",
                              "Content-Length: 1 2",
                              "Content-Length: 99999999999",
                              "Transfer-Encoding: chunked",
                              "no colon",
                              ": no name"})
    {
        EXPECT_EQ(MeasureText("GET / HTTP/1.1\r\n" + std::string(field) + "\r\n\r\n").verdict,
                  Verdict::MALFORMED)
            << field;
    }
}
