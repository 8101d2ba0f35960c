/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SELDOM_H
#define SELDOM_H

#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A value that most of its many owners leave as it was made. Until then it takes a pointer.
 *
 *     Seldom<std::set<int>> ids;
 *     ids->empty();         // true, and nothing is allocated
 *     ids.Edit().insert(7);
 */
template <typename T>
class Seldom
{
  public:
    Seldom() = default;
    Seldom(Seldom&&) noexcept = default;

    Seldom(const Seldom& other)
        : m_value(other.m_value ? std::make_unique<T>(*other.m_value) : nullptr)
    {
    }

    Seldom& operator=(Seldom other) noexcept
    {
        m_value.swap(other.m_value);
        return *this;
    }

    const T& operator*() const
    {
        return m_value ? *m_value : GetUnedited();
    }

    const T* operator->() const
    {
        return &**this;
    }

    T& Edit()
    {
        if (!m_value)
        {
            m_value = std::make_unique<T>();
        }
        return *m_value;
    }

    bool IsEdited() const
    {
        return m_value != nullptr;
    }

  private:
    static const T& GetUnedited()
    {
        static const T unedited{};
        return unedited;
    }

    std::unique_ptr<T> m_value;
};

} // namespace iotledger
} // namespace ns3

#endif /* SELDOM_H */
