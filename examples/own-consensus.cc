/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// A consensus of one's own, compared with Raft. A fixed leader sends each block to the other
// orderers, and writes it when a majority has acknowledged it. The protocol tolerates crashed
// followers, but it elects no other leader, and an orderer never fetches a block that it missed.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"

#include <filesystem>
#include <iostream>
#include <map>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const char* const SCENARIO = R"(
name: own-consensus
network: { link: { delay: 10ms } }
fabric: { orderers: 3, BatchTimeout: 200ms }
workload:
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 40,
        rateControl: { type: fixed-rate, opts: { tps: 10 } } }
)";

class FixedLeader : public ConsensusChain
{
  public:
    explicit FixedLeader(ConsenterSupport& support)
        : m_support(support)
    {
    }

    void Start() override
    {
        m_support.SetCutCallback([this](uint64_t number, const SharedBytes& block) {
            m_proposals[number] = {block, 1};
            Broadcast(PROPOSE, number, block);
            Commit();
        });
    }

    void Submit(Submission submission) override
    {
        IsLeader() ? m_support.Order(submission) : m_support.Forward(LEADER, submission);
    }

    void Receive(uint64_t sender, const SharedBytes& message, const SharedBytes&) override
    {
        const auto number = message.GetInteger<uint64_t>(1);
        const auto proposal = m_proposals.find(number);
        if (message[0] == PROPOSE)
        {
            m_proposals[number] = {message.Slice(1 + sizeof(number)), 0};
            m_support.Send(sender, Encode(ACKNOWLEDGE, number, {}));
        }
        else if (message[0] == ACKNOWLEDGE && proposal != m_proposals.end())
        {
            ++proposal->second.votes;
            Commit();
        }
        else if (message[0] == COMMIT && proposal != m_proposals.end())
        {
            m_support.Write(proposal->second.block);
            m_proposals.erase(proposal);
        }
    }

    bool IsLeader() const override
    {
        return m_support.GetId() == LEADER;
    }

  private:
    static constexpr uint64_t LEADER = 1;

    enum Kind : uint8_t
    {
        PROPOSE,
        ACKNOWLEDGE,
        COMMIT,
    };

    struct Proposal
    {
        SharedBytes block;
        uint64_t votes;
    };

    static SharedBytes Encode(Kind kind, uint64_t number, const SharedBytes& block)
    {
        std::vector<uint8_t> head{kind};
        for (int shift = 56; shift >= 0; shift -= 8)
        {
            head.push_back(static_cast<uint8_t>(number >> shift));
        }
        return SharedBytes(head).Join(block);
    }

    void Broadcast(Kind kind, uint64_t number, const SharedBytes& block)
    {
        for (uint64_t id = LEADER + 1; id <= m_support.CountConsenters(); ++id)
        {
            m_support.Send(id, Encode(kind, number, block));
        }
    }

    /// Writes the blocks that a majority has, in their order.
    void Commit()
    {
        auto first = m_proposals.begin();
        while (first != m_proposals.end() && 2 * first->second.votes > m_support.CountConsenters())
        {
            m_support.Write(first->second.block);
            Broadcast(COMMIT, first->first, {});
            first = m_proposals.erase(first);
        }
    }

    ConsenterSupport& m_support;
    std::map<uint64_t, Proposal> m_proposals; //!< not yet written, by block number
};

} // namespace

int
main(int argc, char* argv[])
{
    std::string folder = "results/own-consensus";
    std::string crashed;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("out", "Folder for the results", folder);
    commandLine.AddValue("crashed", "Orderers that are down, such as orderer2,orderer3", crashed);
    commandLine.Parse(argc, argv);

    OWN_CONSENSUS.Register("fixed-leader",
                           [](const ScenarioValue& /* parameters */, ConsenterSupport& support) {
                               return std::make_unique<FixedLeader>(support);
                           });
    for (const std::string type : {"fixed-leader", "etcdraft"})
    {
        auto scenario = Scenario::Parse(SCENARIO);
        scenario.Set("fabric.OrdererType", type);
        if (!crashed.empty())
        {
            scenario.Set("faults", "[{ type: crash, node: [" + crashed + "] }]");
        }
        const auto out = std::filesystem::path(folder) / type;
        std::filesystem::create_directories(out);
        RunScenario(scenario, 1, out.string());
        std::cout << "wrote " << folder << "/" << type << "/blocks.csv\n";
    }
    return 0;
}
