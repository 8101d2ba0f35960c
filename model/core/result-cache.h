/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESULT_CACHE_H
#define RESULT_CACHE_H

#include "ns3/shared-bytes.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Results of a function of bytes, kept for whoever asks for the same again. Internal.
 *
 * The function must depend on nothing else, so that no outcome depends on what is kept. When the
 * cache is full, it forgets everything.
 */
template <typename Result>
class ResultCache
{
  public:
    /// @param limit [B] of the function's arguments
    explicit ResultCache(std::size_t limit)
        : m_limit(limit)
    {
    }

    /// @return null if there is no result for @p bytes; valid until the next Keep().
    const Result* Find(std::string_view bytes) const
    {
        const auto found = m_results.find(bytes);
        return found == m_results.end() ? nullptr : &found->second.result;
    }

    const Result* Find(const SharedBytes& bytes) const
    {
        return bytes.GetZeroTail() > 0 ? Find(bytes.ToString()) : Find(View(bytes));
    }

    /// @return the kept @p result, valid until the next call.
    const Result& Keep(std::string_view bytes, Result result)
    {
        return Keep(SharedBytes(bytes), std::move(result));
    }

    /// The same, but it keeps the storage of @p bytes instead of a copy.
    /// @param held [B] that @p result holds, if they are to count towards the limit
    const Result& Keep(const SharedBytes& bytes, Result result, std::size_t held = 0)
    {
        if (m_size + bytes.GetSize() + held > m_limit)
        {
            m_results.clear();
            m_size = 0;
        }
        m_size += bytes.GetSize() + held;
        const auto stored = bytes.GetZeroTail() > 0 ? bytes.Detach() : bytes;
        m_results.erase(View(stored));
        const auto kept = m_results.emplace(View(stored), Entry{stored, std::move(result)}).first;
        return kept->second.result;
    }

  private:
    /// Of long bytes it reads only the ends, which have a name and a signature or key.
    struct Hash
    {
        std::size_t operator()(std::string_view bytes) const
        {
            const std::size_t size = std::min<std::size_t>(bytes.size(), 256);
            const std::hash<std::string_view> hash;
            return 31 * hash(bytes.substr(0, size)) + hash(bytes.substr(bytes.size() - size));
        }
    };

    /// Copies of a SharedBytes lie at one address, and need not be read.
    struct Equal
    {
        bool operator()(std::string_view a, std::string_view b) const
        {
            return a.size() == b.size() && (a.data() == b.data() || a == b);
        }
    };

    struct Entry
    {
        SharedBytes bytes; //!< which its key points into
        Result result;
    };

    static std::string_view View(const SharedBytes& stored)
    {
        return {reinterpret_cast<const char*>(stored.GetHead()), stored.GetHeadSize()};
    }

    std::size_t m_limit;
    std::size_t m_size{0}; //!< [B] of the arguments
    std::unordered_map<std::string_view, Entry, Hash, Equal> m_results;
};

} // namespace iotledger
} // namespace ns3

#endif /* RESULT_CACHE_H */
