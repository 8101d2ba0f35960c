/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_ACCESS_CONTROL_H
#define MQTT_ACCESS_CONTROL_H

#include "ns3/object.h"
#include "ns3/shared-bytes.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Who may connect to a broker, and which topics each may write and read.
 *
 * It works as the password_file and acl_file of mosquitto 2.0 (mosquitto.conf(5)). Without rules,
 * every client may read and write every topic. With rules, those for the client's user name are
 * tried first, then the patterns, in which %c stands for the client id and %u for the user name. In
 * both, those that deny come before the others. The first one that applies decides; if none does,
 * access is denied. A client may subscribe to every filter, but it receives only what it may read.
 */
class MqttAccessControl : public Object
{
  public:
    enum class Access
    {
        READ,
        WRITE,
        READWRITE,
        DENY,
    };

    static TypeId GetTypeId();

    void AddUser(const std::string& name, const std::string& password);

    bool HasUser(const std::string& name) const;

    /// Adds a rule for one user name; empty: for clients without one. @param filter a topic filter
    void AddRule(const std::string& user, Access access, const std::string& filter);

    /// Adds a rule for all clients. @param pattern a topic filter with %c or %u
    void AddPattern(Access access, const std::string& pattern);

    /// Sets whether a name that was not added may connect. By default, it may if none was added.
    void SetAllowUnknownUsers(bool allow);

    /// @return whether this name and password may connect.
    bool Authenticate(const std::string& userName, const SharedBytes& password) const;

    bool MayWrite(const std::string& clientId,
                  const std::string& userName,
                  const std::string& topic) const;
    bool MayRead(const std::string& clientId,
                 const std::string& userName,
                 const std::string& topic) const;

    /// @return whether the patterns alone let a client without a user name read @p topic.
    bool MayReadByPattern(const std::string& clientId, const std::string& topic) const;

  private:
    struct Rule
    {
        Access access;
        std::string filter;
    };

    bool May(Access wanted,
             const std::string& clientId,
             const std::string& userName,
             const std::string& topic) const;
    bool MayByPattern(Access wanted,
                      const std::string& clientId,
                      const std::string& userName,
                      const std::string& topic) const;
    static std::optional<bool> Judge(const Rule& rule,
                                     const std::string& filter,
                                     Access wanted,
                                     const std::string& topic);

    std::map<std::string, SharedBytes> m_passwords;
    std::map<std::string, std::vector<Rule>> m_rules; //!< by user name
    std::vector<Rule> m_patterns;
    std::optional<bool> m_allowUnknownUsers;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_ACCESS_CONTROL_H */
