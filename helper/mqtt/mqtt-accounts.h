/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_ACCOUNTS_H
#define MQTT_ACCOUNTS_H

#include "ns3/hidden-passwords.h"
#include "ns3/mqtt-access-control.h"
#include "ns3/node-selection.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;
class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief What `mqtt.users`, `mqtt.credentials` and `mqtt.acl` say: whom the brokers know and what
 * each may do, and what each simulated client sends in its CONNECT.
 *
 * A simulated broker sees no password, but a stand-in of the same length, which tells whether the
 * password was right.
 */
class MqttAccounts
{
  public:
    struct Credentials
    {
        std::string user; //!< empty: the client is anonymous
        NodePassword password;
    };

    /// @param point has the names of all its nodes @throws ScenarioError
    explicit MqttAccounts(const ScenarioPoint& point);

    Ptr<MqttAccessControl> GetAccessControl() const; //!< null: there are no users and no rules
    bool AllowsAnonymous() const;
    /// @param fallback the user of a node that has none, with the right password
    Credentials GetCredentials(const std::string& node, const std::string& fallback = "") const;
    bool Admits(const std::string& node) const; //!< whether a broker accepts its credentials

    const NodePassword* FindPassword(const std::string& user) const; //!< null: there is no account

    /// @return what a simulated broker gets in place of the password.
    std::string GetStandIn(const Credentials& credentials) const;

    /// @return the same for any password. @param size [B]
    static std::string MakeStandIn(std::size_t size, bool isRight);

  private:
    /// A user name and a password as they are written; either may be empty.
    struct Login
    {
        std::string user;
        std::string password;
    };

    /// @return the names of the accounts that it has made
    std::vector<std::string> ReadUsers(const ScenarioPoint& point);
    void ReadRule(const ScenarioFields& rule, const std::vector<std::string>& users);
    void AddLogin(const ScenarioFields& entry, const std::string& userField);

    Ptr<MqttAccessControl> m_access;
    bool m_allowsAnonymous;
    NodeIndex m_nodes;                       //!< of m_logins
    std::vector<Login> m_logins;             //!< later texts override earlier ones
    std::set<std::string> m_withoutPassword; //!< users whose password the scenario does not give
    std::map<std::string, NodePassword> m_passwords; //!< by user
    bool m_usesIdentity{false};                      //!< a node's name is its default user name
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_ACCOUNTS_H
