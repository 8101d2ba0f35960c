/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-options.h"

#include "ns3/string.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(AuthenticationOptions);

TypeId
AuthenticationOptions::GetTypeId()
{
    using Self = AuthenticationOptions;
    static TypeId tid =
        TypeId("ns3::iotledger::AuthenticationOptions")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<Self>()
            .AddAttribute("Transport",
                          "What carries the messages of a scheme: udp, tcp or, in a scenario, its "
                          "MQTT broker (mqtt). The scheme tls always uses TCP.",
                          StringValue("udp"),
                          MakeStringAccessor(&Self::transport),
                          MakeStringChecker())
            .AddAttribute("Connection",
                          "new: a device opens a TCP connection for each authentication, and the "
                          "latency includes that. open: the latency starts with the connection "
                          "open. Connections between other parties always stay open.",
                          StringValue("new"),
                          MakeStringAccessor(&Self::connection),
                          MakeStringChecker())
            .AddAttribute("Timeout",
                          "Time after which an authentication has failed. The default is our "
                          "choice; it outlasts the default retransmissions.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&Self::timeout),
                          MakeTimeChecker(MilliSeconds(1), Days(1)))
            .AddAttribute("RetransmissionTimeout",
                          "Time without an answer after which a datagram is sent again. It "
                          "doubles with each retransmission. Source: DTLS, RFC 6347, 4.2.4.1.",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&Self::retransmissionTimeout),
                          MakeTimeChecker(MilliSeconds(1), Hours(1)))
            .AddAttribute("Retransmissions",
                          "How often a datagram is sent again at most. Source: MAX_RETRANSMIT of "
                          "CoAP, RFC 7252, 4.8.",
                          UintegerValue(4),
                          MakeUintegerAccessor(&Self::retransmissions),
                          MakeUintegerChecker<uint32_t>(0, 20))
            .AddAttribute("RetransmissionJitter",
                          "Maximum random time that is added to the first retransmission timeout "
                          "of a message, so that devices do not all repeat at once. The time is "
                          "drawn uniformly, and doubles with the timeout. DTLS has no jitter; CoAP "
                          "has half of the timeout (ACK_RANDOM_FACTOR, RFC 7252, 4.2).",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&Self::retransmissionJitter),
                          MakeTimeChecker(Time(0), Hours(1)))
            .AddAttribute("ReceiveBuffer",
                          "Memory for the datagrams that wait for a core of a node [B]. Further "
                          "ones are dropped. A small datagram takes 832 B, and a full packet "
                          "2304 B. This is the kernel's limit, which is twice the value that a "
                          "program passes to SO_RCVBUF. The default is Linux's 212992 B "
                          "(net.core.rmem_default).",
                          UintegerValue(212'992),
                          MakeUintegerAccessor(&Self::receiveBuffer),
                          MakeUintegerChecker<uint32_t>(1, INT32_MAX))
            .AddAttribute("FragmentMemory",
                          "Memory of a node for the IP fragments of incomplete datagrams, each of "
                          "which it keeps for 30 s [B]. While it is full, the node drops all "
                          "fragmented datagrams. 0 means no limit. The default is Linux's 4 MiB "
                          "(net.ipv4.ipfrag_high_thresh).",
                          UintegerValue(4 << 20),
                          MakeUintegerAccessor(&Self::fragmentMemory),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxDatagramSize",
                          "Largest payload of a datagram [B]. A longer message is split into "
                          "datagrams, and the receiver keeps those that have arrived, as in DTLS "
                          "(RFC 6347, 4.2.3). Up to the MTU less 28 B, no datagram is fragmented. "
                          "By default, a message is one datagram, which is lost with any of its IP "
                          "fragments.",
                          UintegerValue(65'507),
                          MakeUintegerAccessor(&Self::maxDatagramSize),
                          MakeUintegerChecker<uint32_t>(64, 65'507));
    return tid;
}

} // namespace iotledger
} // namespace ns3
