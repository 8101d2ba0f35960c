/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-message-reader.h"

#include "ns3/mtp-message.h"
#include "ns3/mtp-topic.h"
#include "ns3/sscp-message.h"
#include "ns3/text-format.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
KeyOf(const std::string& name)
{
    return "key of " + name;
}

/// Puts each kind of message into words.
class Describer
{
  public:
    /// @param topics names by number; the names that messages carry are added
    explicit Describer(std::map<uint32_t, std::string>& topics)
        : m_topics(topics)
    {
    }

    KeyMessageText operator()(const MtpRegister& message) const
    {
        return {"register", "", KeyOf(GetName(message.key.owner)), "register"};
    }

    KeyMessageText operator()(const MtpKeys& message) const
    {
        std::vector<KeyOwner> owners;
        for (const auto& key : message.keys)
        {
            owners.push_back(key.owner);
        }
        return {"keys", "", DescribeKeys(owners), "register"};
    }

    KeyMessageText operator()(const MtpVerify& message) const
    {
        return {"verify", Exchange(message), KeyOf(GetName(message.target.owner)), "pubcheck"};
    }

    KeyMessageText operator()(const MtpAnswer& message) const
    {
        return {"answer",
                Exchange(message),
                mtptopic::ClientId(message.responder) + ": " + (message.check ? "Check" : "Error"),
                "pubcheck"};
    }

    KeyMessageText operator()(const MtpData& message) const
    {
        return {"data",
                Exchange(message),
                "for " + GetName(message.recipient),
                message.recipient.IsDevice() ? "datasend" : "topic-send"};
    }

    KeyMessageText operator()(const MtpProve& message) const
    {
        return {"prove", Exchange(message), KeyOf(GetName(message.owner)), "pubcheck"};
    }

    KeyMessageText operator()(const MtpProof& message) const
    {
        return {"proof", Exchange(message), KeyOf(GetName(message.owner)), "pubcheck"};
    }

    KeyMessageText operator()(const SscpRegister& message) const
    {
        return {"topic-register", "", "topic " + message.name, "topic-register"};
    }

    KeyMessageText operator()(const SscpList& /* message */) const
    {
        return {"topic-list", "", "", "topic-register"};
    }

    KeyMessageText operator()(const SscpKeys& message) const
    {
        std::vector<KeyOwner> owners;
        for (const auto& key : message.keys)
        {
            m_topics[key.topic] = key.name;
            owners.push_back(KeyOwner::Topic(key.topic));
        }
        return {"topic-keys", "", DescribeKeys(owners), "topic-register"};
    }

    KeyMessageText operator()(const SscpSubscribe& message) const
    {
        return {"topic-subscribe", "", GetName(KeyOwner::Topic(message.topic)), "topic-subscribe"};
    }

    KeyMessageText operator()(const SscpPrivateKey& message) const
    {
        const bool isProtected = std::holds_alternative<HybridSealed>(message.key);
        return {"topic-private",
                "",
                Format("{}private key of {}",
                       isProtected ? "encrypted " : "",
                       GetName(KeyOwner::Topic(message.topic))),
                "topic-subscribe"};
    }

  private:
    template <typename Message>
    static std::string Exchange(const Message& message)
    {
        return mtptopic::ClientId(message.sender) + "#" + std::to_string(message.operation);
    }

    std::string GetName(const KeyOwner& owner) const
    {
        const auto found = owner.IsDevice() ? m_topics.end() : m_topics.find(owner.number);
        return found == m_topics.end() ? owner.GetName() : "topic " + found->second;
    }

    /// @return the owner of a single key, or how many keys there are.
    std::string DescribeKeys(const std::vector<KeyOwner>& owners) const
    {
        return owners.size() == 1 ? KeyOf(GetName(owners.front()))
                                  : Format("{} keys", owners.size());
    }

    std::map<uint32_t, std::string>& m_topics;
};

} // namespace

std::optional<KeyMessageText>
KeyMessageReader::Read(const SharedBytes& payload)
{
    Describer describe(m_topics);
    if (const auto message = DecodeMtp(payload))
    {
        return std::visit(describe, *message);
    }
    if (const auto message = DecodeSscp(payload))
    {
        return std::visit(describe, *message);
    }
    return std::nullopt;
}

} // namespace iotledger
} // namespace ns3
