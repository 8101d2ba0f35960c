/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-message-recorder.h"

#include "ns3/key-verification-rows.h"
#include "ns3/mtp-topic.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

KeyMessageRecorder::KeyMessageRecorder(uint64_t run, uint32_t devices)
    : m_run(run),
      m_devices(devices),
      m_clock(devices),
      m_table(MakeCsvTable(MessageRow::Describe()))
{
}

void
KeyMessageRecorder::Watch(Ptr<MqttBroker> broker)
{
    using Self = KeyMessageRecorder;
    broker->TraceConnectWithoutContext("Received", MakeSink(&Self::HandleBrokerReceived, this));
    broker->TraceConnectWithoutContext("Delivered", MakeSink(&Self::HandleBrokerDelivered, this));
}

void
KeyMessageRecorder::Watch(Ptr<MtpDevice> device)
{
    using Self = KeyMessageRecorder;
    device->TraceConnectWithoutContext("Sent", MakeSink(&Self::HandleSent, this));
    device->GetSender()->TraceConnectWithoutContext("Sent", MakeSink(&Self::HandleSent, this));
    const auto receive =
        [this, number = device->GetNumber()](const auto& publish, auto bytes, Time arrived) {
            if (const auto text = m_reader.Read(publish.payload))
            {
                const auto hop = m_clock.ComeToDevice(number, publish.payload, arrived);
                Add(hop, mtptopic::BROKER, mtptopic::ClientId(number), publish.topic, *text, bytes);
            }
        };
    device->GetClient()->TraceConnectWithoutContext(
        "Received",
        MakeSink<const MqttPublish&, uint32_t, Time>(receive));
}

void
KeyMessageRecorder::Watch(Ptr<SscpDevice> device)
{
    device->TraceConnectWithoutContext("Sent", MakeSink(&KeyMessageRecorder::HandleSent, this));
}

const CsvTable&
KeyMessageRecorder::GetTable() const
{
    return m_table;
}

void
KeyMessageRecorder::HandleSent(uint32_t device, const SharedBytes& message)
{
    m_clock.LeaveDevice(device, message, Simulator::Now());
}

void
KeyMessageRecorder::HandleBrokerReceived(const std::string& clientId,
                                         const MqttPublish& publish,
                                         uint32_t packetBytes,
                                         Time arrived)
{
    const uint32_t device = mtptopic::GetClient(clientId);
    const auto text = m_reader.Read(publish.payload);
    if (IsDevice(device) && text)
    {
        const auto hop = m_clock.ComeToBroker(device, publish.payload, arrived);
        Add(hop, clientId, mtptopic::BROKER, publish.topic, *text, packetBytes);
    }
}

void
KeyMessageRecorder::HandleBrokerDelivered(const std::string& clientId,
                                          const MqttPublish& publish,
                                          uint32_t /* packetBytes */)
{
    const uint32_t device = mtptopic::GetClient(clientId);
    if (IsDevice(device) && m_reader.Read(publish.payload))
    {
        m_clock.LeaveBroker(device, publish.payload, Simulator::Now());
    }
}

bool
KeyMessageRecorder::IsDevice(uint32_t number) const
{
    return number > 0 && number <= m_devices;
}

void
KeyMessageRecorder::Add(const MessageHop& hop,
                        const std::string& from,
                        const std::string& to,
                        const std::string& topic,
                        const KeyMessageText& text,
                        uint32_t packetBytes)
{
    MessageRow row;
    row.run = m_run;
    row.sent = hop.left;
    row.received = hop.came;
    row.from = from;
    row.to = to;
    const auto guarded = GuardCell("topic", topic); // a real program may send it
    row.topic = guarded;
    row.message = text.message;
    row.exchange = text.exchange;
    row.detail = text.detail;
    row.bytes = packetBytes;
    row.operation = text.operation;
    AddRow(m_table, row);
}

} // namespace iotledger
} // namespace ns3
