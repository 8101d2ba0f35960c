/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-operation-tracker.h"

#include "ns3/direct-simulator.h"
#include "ns3/mtp-topic.h"
#include "ns3/prefetch.h"

namespace ns3
{
namespace iotledger
{

namespace
{

bool
IsSend(const KeyOperation& operation)
{
    return operation.operation == "datasend" || operation.operation == "topic-send";
}

} // namespace

KeyOperationTracker::KeyOperationTracker(uint32_t devices, EventLog& events, uint32_t madeUp)
    : m_devices(devices),
      m_events(events),
      m_deviceHandlers(MakeDeviceHandlers()),
      m_senderHandlers(MakeSenderHandlers()),
      m_clock(devices + madeUp),
      m_inboxes(devices + madeUp),
      m_handled(devices + madeUp),
      m_registrations(m_feed),
      m_verifications(m_feed, events),
      m_sendings(m_feed, events),
      m_topics(devices, m_feed, events)
{
}

TraceHandlers
KeyOperationTracker::MakeDeviceHandlers()
{
    const auto start = [this](auto device) {
        m_registrations.Start(device, m_feed.Start("register", device, {}, m_devices));
    };
    const auto generate = [this](auto device) { m_registrations.Generate(device); };
    const auto tried = [this](auto device, auto sender, auto operation, bool ok, const auto&) {
        m_sendings.Try({sender, operation}, device, ok);
    };
    return {{{"MessageReceived", MakeSink(&Self::HandleDeviceReceived, this)},
             {"MessageTaken", MakeSink(&Self::HandleTaken, this)},
             {"RegistrationStarted", MakeSink<uint32_t>(start)},
             {"KeyGenerated", MakeSink<uint32_t>(generate)},
             {"KeysStored", MakeSink(&Self::HandleKeysStored, this)},
             {"DataTried", MakeSink<uint32_t, uint32_t, uint32_t, bool, const SharedBytes&>(tried)},
             {"Sent", MakeSink(&Self::HandleSent, this)}}};
}

TraceHandlers
KeyOperationTracker::MakeSenderHandlers()
{
    const auto start = [this](auto sender, auto operation, const auto& recipient) {
        m_verifications.Start({sender, operation}, recipient, m_devices);
    };
    const auto offer = [this](auto sender, auto operation, const auto& recipient) {
        m_verifications.Offer({sender, operation}, recipient, m_devices);
    };
    const auto drop = [this](auto sender, auto operation, const auto& /* topic */, auto why) {
        m_verifications.Drop({sender, operation},
                             why == MtpSender::Drop::QUEUE_FULL ? "dropped" : "sender-down");
    };
    const auto compile = [this](auto sender, auto operation, auto responder) {
        m_verifications.Compile({sender, operation}, responder, m_handled[sender - 1].hop);
    };
    const auto encrypt = [this](auto sender, auto operation, bool ok) {
        m_sendings.Encrypt({sender, operation}, ok);
    };
    return {{{"Sent", MakeSink(&Self::HandleSent, this)},
             {"Offered", MakeSink<uint32_t, uint32_t, const KeyOwner&>(offer)},
             {"Dropped", MakeSink<uint32_t, uint32_t, const std::string&, MtpSender::Drop>(drop)},
             {"Started", MakeSink<uint32_t, uint32_t, const KeyOwner&>(start)},
             {"Compiled", MakeSink<uint32_t, uint32_t, uint32_t>(compile)},
             {"Verified", MakeSink(&Self::HandleVerified, this)},
             {"Encrypted", MakeSink<uint32_t, uint32_t, bool>(encrypt)}}};
}

void
KeyOperationTracker::Watch(Ptr<MqttBroker> broker)
{
    broker->TraceConnectWithoutContext("Received", MakeSink(&Self::HandleBrokerReceived, this));
    broker->TraceConnectWithoutContext("Delivered", MakeSink(&Self::HandleBrokerDelivered, this));
    m_topics.Watch(broker);
}

void
KeyOperationTracker::Watch(Ptr<MtpRegistry> registry)
{
    registry->TraceConnectWithoutContext("Registered", MakeSink(&Self::HandleRegistered, this));
}

void
KeyOperationTracker::Watch(Ptr<MtpDevice> device)
{
    m_deviceHandlers.Connect(device);
    m_senderHandlers.Connect(device->GetSender());
}

void
KeyOperationTracker::Watch(Ptr<MadeUpDevice> device)
{
    device->TraceConnectWithoutContext("Sent", MakeSink(&Self::HandleSent, this));
    device->GetClient()->TraceConnectWithoutContext(
        "Received",
        MakeSink<const MqttPublish&, uint32_t, Time>(
            [this, number = device->GetNumber()](const MqttPublish& publish,
                                                 uint32_t /* packetBytes */,
                                                 Time arrived) {
                HandleDeviceReceived(number, publish, arrived);
                HandleTaken(number, publish); // it handles every message at once
            }));
}

void
KeyOperationTracker::SetWireSize(WireSize size)
{
    m_topics.SetWireSize(size);
    m_wireSize = std::move(size);
}

void
KeyOperationTracker::Listen(EndedCallback listener)
{
    m_feed.Listen(std::move(listener));
}

void
KeyOperationTracker::SetSendsEndWithAll(bool all)
{
    m_sendsEndWithAll = all;
}

uint64_t
KeyOperationTracker::EndUnfinished(uint32_t last, Time begunBefore)
{
    uint64_t forgotten = 0;
    // A listener may start the next operation, so the open ones are collected first.
    for (const auto& row : CloseAll(last))
    {
        if (row.start >= begunBefore)
        {
            ++forgotten;
            continue;
        }
        EndAsLost(row);
    }
    return forgotten;
}

std::vector<KeyOperation>
KeyOperationTracker::ListUnfinished()
{
    auto rows = m_topics.ListUnfinished();
    m_registrations.GetOpen().AppendTo(rows);
    m_verifications.GetOpen().AppendTo(rows);
    m_sendings.GetOpen().AppendTo(rows);
    for (auto& row : rows)
    {
        row.outcome = IsSend(row) ? "undeliverable" : "timeout";
    }
    return rows;
}

void
KeyOperationTracker::LeaveInFlight(uint32_t last, Time lostBefore)
{
    // A verification has a timeout of its own, so one that is still open has not reached it.
    for (const auto& row : m_verifications.GetOpen().CloseAll(last))
    {
        m_feed.CutShort(row, "in-flight");
    }
    for (const auto& row : CloseAll(last))
    {
        row.start < lostBefore ? EndAsLost(row) : m_feed.CutShort(row, "in-flight");
    }
}

/// @return the operations that were open, the sends last. @param last as for EndUnfinished
std::vector<KeyOperation>
KeyOperationTracker::CloseAll(uint32_t last)
{
    auto rows = m_registrations.GetOpen().CloseAll();
    rows.append_range(m_topics.TakeUnfinished());
    rows.append_range(m_verifications.GetOpen().CloseAll(last));
    rows.append_range(m_sendings.GetOpen().CloseAll(last));
    return rows;
}

void
KeyOperationTracker::EndAsLost(const KeyOperation& row)
{
    if (IsSend(row))
    {
        m_events.Add(mtptopic::ClientId(row.source),
                     "undeliverable",
                     "data to " + m_feed.Describe(row.target) + " did not arrive");
    }
    m_feed.CutShort(row, IsSend(row) ? "undeliverable" : "timeout");
}

void
KeyOperationTracker::AddAttack(const std::string& type,
                               const std::string& attacker,
                               const std::string& target,
                               bool isAccepted,
                               const std::string& detail)
{
    m_feed.AddAttack(type, attacker, target, isAccepted);
    m_events.Add(target, type + (isAccepted ? "-accepted" : "-refused"), detail);
}

// Messages under way

void
KeyOperationTracker::HandleSent(uint32_t device, const SharedBytes& message)
{
    m_clock.LeaveDevice(device, message, GetNow());
}

void
KeyOperationTracker::HandleBrokerReceived(const std::string& clientId,
                                          const MqttPublish& publish,
                                          uint32_t packetBytes,
                                          Time arrived)
{
    const uint32_t device = mtptopic::GetClient(clientId);
    const auto heading = PeekMtp(publish.payload);
    if (device == 0 || device > m_handled.size() || !heading)
    {
        return;
    }
    const auto hop = m_clock.ComeToBroker(device, publish.payload, arrived);
    if (auto* bytes = FindBytes(publish, *heading))
    {
        *bytes += m_wireSize(packetBytes);
    }
    const VerificationRecords::Key key(heading->first, heading->second);
    switch (heading->kind)
    {
    case MtpHeading::Kind::REGISTER:
        m_registrations.Reach(device, hop);
        break;
    case MtpHeading::Kind::DATA:
        m_sendings.ReachBroker(key, hop);
        break;
    case MtpHeading::Kind::VERIFY:
    case MtpHeading::Kind::PROVE:
        m_verifications.ReachBroker(key, mtptopic::GetDevice(publish.topic), hop);
        break;
    case MtpHeading::Kind::ANSWER:
        m_verifications.AnswerBroker(key, device, hop);
        break;
    default:
        break;
    }
}

void
KeyOperationTracker::HandleBrokerDelivered(const std::string& clientId,
                                           const MqttPublish& publish,
                                           uint32_t packetBytes)
{
    const uint32_t device = mtptopic::GetClient(clientId);
    const auto heading = PeekMtp(publish.payload);
    if (device == 0 || device > m_handled.size() || !heading)
    {
        return;
    }
    m_clock.LeaveBroker(device, publish.payload, GetNow());
    if (auto* bytes = FindBytes(publish, *heading))
    {
        *bytes += m_wireSize(packetBytes);
    }
}

void
KeyOperationTracker::HandleDeviceReceived(uint32_t device, const MqttPublish& publish, Time arrived)
{
    Prefetch(&m_inboxes[device - 1]);
    Prefetch(&m_handled[device - 1]);
    m_inboxes[device - 1].Add(publish.payload,
                              m_clock.ComeToDevice(device, publish.payload, arrived));
}

void
KeyOperationTracker::HandleTaken(uint32_t device, const MqttPublish& publish)
{
    const auto hop = m_inboxes[device - 1].Take(publish.payload);
    const auto heading = PeekMtp(publish.payload);
    if (!heading)
    {
        return;
    }
    auto& handled = m_handled[device - 1];
    handled.hop = hop;
    handled.announces = heading->kind == MtpHeading::Kind::KEYS && publish.topic == mtptopic::KEYS;
    const VerificationRecords::Key key(heading->first, heading->second);
    if (heading->kind == MtpHeading::Kind::VERIFY)
    {
        m_verifications.ReachWitness(key, device, handled.hop);
    }
    else if (heading->kind == MtpHeading::Kind::DATA)
    {
        m_sendings.ReachDevice(key, device, handled.hop);
    }
}

// Operations

void
KeyOperationTracker::HandleRegistered(uint32_t device, uint32_t receivers)
{
    m_announcements.erase(device); // an earlier one of the same device
    m_registrations.Announce(device, receivers, receivers + 1);
}

void
KeyOperationTracker::HandleKeysStored(uint32_t holder, const std::vector<PublicKey>& keys)
{
    const auto& handled = m_handled[holder - 1];
    if (!handled.announces || keys.empty())
    {
        return;
    }
    auto& announcement = m_announcements[keys.front().owner.number];
    if (announcement.holders++ == 0)
    {
        announcement.Begin(keys, m_registrations);
    }
    const auto self = announcement.owners.find(holder);
    if (self != announcement.owners.end())
    {
        self->second = true;
    }
    if (announcement.holders < announcement.receivers)
    {
        return; // no key can be everywhere yet
    }
    const Announcement reached = announcement; // who hears of an end may begin the next
    if (reached.holders > reached.receivers)
    {
        m_announcements.erase(keys.front().owner.number); // the owners have them all, too
    }
    for (const auto& key : keys)
    {
        const auto owner = reached.owners.find(key.owner.number);
        if (owner != reached.owners.end())
        {
            m_registrations.Hold(owner->first,
                                 reached.holders - (owner->second ? 1 : 0),
                                 handled.hop);
        }
    }
}

void
KeyOperationTracker::Announcement::Begin(const std::vector<PublicKey>& keys,
                                         RegistrationRecords<uint32_t>& registrations)
{
    for (const auto& [owner, key] : keys)
    {
        const auto sent = registrations.GetReceivers(owner.number);
        if (owner.IsDevice() && sent)
        {
            receivers = *sent;
            owners[owner.number] = false;
        }
    }
}

void
KeyOperationTracker::HandleVerified(uint32_t sender,
                                    uint32_t operation,
                                    const VerificationResult& result)
{
    const auto recipient = m_verifications.End({sender, operation}, result);
    if (recipient && result.outcome == VerificationOutcome::VERIFIED && !result.isAlone)
    {
        StartSending(sender, operation, *recipient);
    }
}

void
KeyOperationTracker::StartSending(uint32_t sender, uint32_t operation, const KeyOwner& recipient)
{
    if (recipient.IsDevice())
    {
        std::set<uint32_t> others;
        for (uint32_t device = 1; m_sendsEndWithAll && device <= m_devices; ++device)
        {
            if (device != sender && device != recipient.number)
            {
                others.insert(device);
            }
        }
        m_sendings.Start({sender, operation}, recipient, {recipient.number}, others, m_devices);
        return;
    }
    auto recipients = m_topics.GetSubscribers(recipient.number);
    recipients.erase(sender); // a device ignores its own data
    const auto devices = static_cast<uint32_t>(recipients.size()) + 1;
    m_sendings.Start({sender, operation}, recipient, recipients, {}, devices);
}

uint64_t*
KeyOperationTracker::FindBytes(const MqttPublish& publish, const MtpHeading& heading)
{
    using Kind = MtpHeading::Kind;
    const VerificationRecords::Key key(heading.first, heading.second);
    switch (heading.kind)
    {
    case Kind::REGISTER:
        return m_registrations.GetOpen().FindBytes(heading.first);
    case Kind::KEYS: // a newcomer's first load of keys belongs to no registration
        return publish.topic == mtptopic::KEYS ? m_registrations.GetOpen().FindBytes(heading.second)
                                               : nullptr;
    case Kind::DATA:
        return m_sendings.GetOpen().FindBytes(key);
    default:
        return m_verifications.GetOpen().FindBytes(key);
    }
}

} // namespace iotledger
} // namespace ns3
