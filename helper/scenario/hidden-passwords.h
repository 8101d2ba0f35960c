/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HIDDEN_PASSWORDS_H
#define HIDDEN_PASSWORDS_H

#include "ns3/scenario-value.h"

#include <cstddef>
#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Replaces the values of secret keys (ScenarioKey::Secret) as soon as a scenario is read, so that
 * nothing that is derived from it can have them.
 *
 *     hidden = "hidden-" size "B-" salt "-" hash *( "-" alias ) *"{node}"
 *
 * The size is in bytes, and leaves out the placeholders {node}. All passwords of a scenario have
 * the same salt, so equal ones have equal hashes. The salt derives from the scenario's name, since
 * a random one would keep a sweep from being resumed. A password such as key-of-sensor1 has an
 * alias for each password such as key-of-{node} that it is an instance of.
 *
 * Source: PBKDF2 (RFC 8018, section 5.2) with HMAC-SHA-256; the hash is its first 8 bytes.
 */

/// The passwords that the user has given to this process. They are never written anywhere.
struct KnownPasswords
{
    std::map<std::string, std::string> byHidden;
};

/// Hides the passwords in a scenario and its sweep, except for invalid ones, which its check
/// refuses. @param known gets them
void HidePasswords(ScenarioValue& scenario, KnownPasswords& known);

/// Undoes HidePasswords for the passwords that are known.
void RevealPasswords(ScenarioValue& scenario, const KnownPasswords& known);

/// Checks that the passwords are known that a scenario's nodes send. @throws ScenarioError
void RequirePasswords(const ScenarioValue& scenario, const KnownPasswords& known);

/// The password of one node or account, which may be hidden.
class NodePassword
{
  public:
    NodePassword() = default; //!< none

    /// @param written the value of a secret key @param node takes the place of {node} in it
    explicit NodePassword(std::string written, std::string node = "");

    std::size_t GetSize() const; //!< @return [B]; 0: there is no password

    bool Is(const std::string& password) const; //!< @param password as a real client sends it
    bool Equals(const NodePassword& other) const;

    /// @return the password; empty if it is hidden and not known
    std::string Reveal(const KnownPasswords& known) const;

  private:
    std::string m_written;
    std::string m_node;
};

} // namespace iotledger
} // namespace ns3

#endif // HIDDEN_PASSWORDS_H
