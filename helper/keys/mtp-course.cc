/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mtp-course.h"

#include "ns3/freezer.h"
#include "ns3/mqtt-client.h"

namespace ns3
{
namespace iotledger
{

MtpCourse::MtpCourse(std::vector<Ptr<MtpDevice>> devices,
                     std::vector<Pair> pairs,
                     std::vector<uint32_t> recipients)
    : m_devices(std::move(devices)),
      m_pairs(std::move(pairs)),
      m_recipients(std::move(recipients)),
      m_draw(CreateObject<UniformRandomVariable>())
{
}

int64_t
MtpCourse::AssignStreams(int64_t stream)
{
    m_draw->SetStream(stream);
    return 1;
}

void
MtpCourse::Prepare(DoneCallback done)
{
    done();
}

void
MtpCourse::StartRound(uint32_t round, const SharedBytes& payload, DoneCallback done)
{
    const auto [sender, recipient] = m_pairs.empty() ? DrawPair() : m_pairs[round % m_pairs.size()];
    m_hasTried.assign(m_devices.size() + 1, false);
    m_tried = 0;
    m_done = std::move(done);
    m_sender = sender;
    const Freezer::Scope ofNode(m_devices[sender - 1]->GetClient()->GetNode());
    m_operation = m_devices[sender - 1]->GetSender()->Send(KeyOwner::Device(recipient), payload);
}

void
MtpCourse::Offer(uint32_t sender, const SharedBytes& payload)
{
    const auto recipient = KeyOwner::Device(DrawRecipient(sender));
    m_devices[sender - 1]->GetSender()->Offer(recipient, payload, mtptopic::DATA);
}

void
MtpCourse::HandleEnded(const KeyOperation& operation)
{
    // When its recipient has the data, even encrypted with a wrong key, other devices still try it.
    const bool hasCome = operation.operation == "datasend" && operation.hops.size() == 2;
    if (operation.outcome != "ok" && !hasCome)
    {
        End();
    }
}

bool
MtpCourse::HandleTried(uint32_t device, uint32_t sender, uint32_t operation)
{
    if (sender != m_sender || operation != m_operation || device >= m_hasTried.size() ||
        m_hasTried[device])
    {
        return false; // of another round, from a device that has no part in it, or the same again
    }
    m_hasTried[device] = true;
    if (++m_tried == m_devices.size() - 1) // all but the sender
    {
        End();
    }
    return true;
}

void
MtpCourse::HandleStalled()
{
    End(); // the data arrived, but some device never tried it
}

void
MtpCourse::End()
{
    if (const auto done = std::exchange(m_done, nullptr))
    {
        done();
    }
}

MtpCourse::Pair
MtpCourse::DrawPair()
{
    const uint32_t sender = m_draw->GetInteger(1, static_cast<uint32_t>(m_devices.size()));
    return {sender, DrawRecipient(sender)};
}

uint32_t
MtpCourse::DrawRecipient(uint32_t sender)
{
    std::vector<uint32_t> paired;
    for (const auto& [first, recipient] : m_pairs)
    {
        if (first == sender)
        {
            paired.push_back(recipient);
        }
    }
    if (const auto& recipients = paired.empty() ? m_recipients : paired; !recipients.empty())
    {
        return recipients[m_draw->GetInteger(0, static_cast<uint32_t>(recipients.size()) - 1)];
    }
    const uint32_t other = m_draw->GetInteger(1, static_cast<uint32_t>(m_devices.size()) - 1);
    return other < sender ? other : other + 1;
}

} // namespace iotledger
} // namespace ns3
