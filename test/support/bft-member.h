/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_MEMBER_H
#define BFT_MEMBER_H

#include "bft-schedule.h"

#include <deque>
#include <optional>

namespace ns3
{
namespace iotledger
{

/// A node of a BftSchedule with its application, whose disk, signatures and work take no time.
class BftSchedule::Member : public BftApplication
{
  public:
    enum class Lie
    {
        NONE,
        EQUIVOCATE,
        OMIT,
        HIDE,     //!< its proposal in flight, in a view change
        SCRAMBLE, //!< sends messages with other views and sequences besides
    };
    static constexpr uint64_t LIES = 5;

    Member(BftSchedule& schedule, uint64_t self, bool mayLie);

    void Start();
    void Crash();
    void Submit(const std::string& request);
    void Handle(std::function<void()> input); //!< now, or when it is thawed; never if it is down
    void Thaw();
    Time GetDeadline() const;

    const uint64_t id;
    const bool isLiar;
    Lie lie{Lie::NONE};
    bool isFrozen{false};
    uint64_t starts{0};
    std::optional<BftNode> node; //!< none: down
    std::vector<BftDecision> ledger;
    BftRecord log;
    uint64_t asked{0};                 //!< the last view that it has asked for
    std::optional<BftViewData> report; //!< the last that it sent to a next leader
    uint64_t newest{0};                //!< number of the newest request in its ledger

  private:
    void Send(const std::vector<uint64_t>& to, const fabric::BftMessage& message) override;
    void Forward(uint64_t leader, const SharedBytes& request) override;
    void Save(const BftRecord& record) override;
    BftProposalPtr Assemble(const fabric::BftViewMetadata& metadata,
                            BftBatch batch,
                            Time waited) override;
    bool VerifyProposal(const BftProposal& proposal) override;
    std::vector<BftRequestId> GetRequests(const BftProposal& proposal) override;
    fabric::BftSignature SignProposal(const BftProposal& proposal) override;
    bool VerifyVote(const fabric::BftSignature& signature, const BftProposal& proposal) override;
    std::string Sign(const std::string& data) override;
    bool Verify(uint64_t signer, const std::string& data, const std::string& signature) override;
    void Deliver(const BftDecision& decision) override;
    void Synchronize() override;
    void NotifyLeading(uint64_t view) override;
    void NotifyComplaint(uint64_t nextView, const char* cause) override;

    void Fetch();
    fabric::BftMessage Falsify(fabric::BftMessage message, uint64_t to);
    fabric::BftMessage Scramble(fabric::BftMessage message);

    BftSchedule& m_schedule;
    std::deque<std::function<void()>> m_unread;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_MEMBER_H */
