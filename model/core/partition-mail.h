/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PARTITION_MAIL_H
#define PARTITION_MAIL_H

#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <cstring>
#include <functional>
#include <string>
#include <type_traits>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Letters between the partitions of a run, each of which a process of its own simulates.
 *
 * A letter arrives one window after it was posted. So a partition can simulate up to a window
 * without hearing from the others. In between it collects its bags and delivers theirs.
 * Letters arrive in the order of time, sender and number, however fast the processes are.
 *
 *     const auto tell = mail.AddKind<uint32_t>([](uint32_t from, uint32_t count, const auto&) {});
 *     tell(2, 17, {}); // partition 2 reads 17
 */
class PartitionMail
{
  public:
    using Enclosures = std::vector<SharedBytes>;

    /// Posts a letter to a partition, or reads one from it.
    template <typename Letter>
    using Handler = std::function<void(uint32_t partition, const Letter&, const Enclosures&)>;

    /// @param count of partitions @param window greater than zero
    PartitionMail(uint32_t count, Time window);

    uint32_t GetCount() const; //!< of partitions
    Time GetWindow() const;

    /// Adds a kind of letters. All partitions add the same kinds in the same order, and run the
    /// same program: a letter travels as it lies in memory. @return what posts one
    template <typename Letter>
    Handler<Letter> AddKind(Handler<Letter> read)
    {
        static_assert(std::is_trivially_copyable_v<Letter>);
        const auto kind = static_cast<uint32_t>(m_kinds.size());
        m_kinds.push_back({sizeof(Letter),
                           [read](uint32_t from, const uint8_t* bytes, const Enclosures& enclosed) {
                               Letter letter{};
                               std::memcpy(&letter, bytes, sizeof(Letter));
                               read(from, letter, enclosed);
                           }});
        return [this, kind](uint32_t to, const Letter& letter, const Enclosures& enclosed) {
            Post(to, kind, &letter, enclosed);
        };
    }

    /// @return when the first letter that is not collected arrives; Time::Max() if there is none.
    Time GetFirstArrival() const;

    std::vector<std::string> Collect(); //!< @return the bags, by receiver; new ones are begun

    /// Has the letters of a bag read when they arrive. Deliver the bags in the order of their
    /// senders, at the latest when the first letter arrives.
    void Deliver(uint32_t from, const SharedBytes& bag);

  private:
    struct Kind
    {
        std::size_t size; //!< [B] of a letter
        std::function<void(uint32_t from, const uint8_t* letter, const Enclosures&)> read;
    };

    void Post(uint32_t to, uint32_t kind, const void* letter, const Enclosures& enclosed);

    Time m_window;
    Time m_firstArrival{Time::Max()};
    std::vector<Kind> m_kinds;
    std::vector<std::string> m_bags;
};

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_MAIL_H
