/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_RELEASE_H
#define MOSQUITTO_RELEASE_H

#include <cstdint>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The release of mosquitto that a broker follows, and whether it has its faults, too.
 *
 * Source: mosquitto's ChangeLog.txt, and the files named below.
 */
struct MosquittoRelease
{
    /// N of the release 2.0.N that made a change.
    enum Change : uint8_t
    {
        OLDEST = 11,
        REFUSES_KEEP_ALIVE = 12,    //!< src/handle_connect.c, connect__on_authorised
        COUNTS_CONNECTIONS = 12,    //!< lib/net_mosq.c: a closed one is subtracted only once
        FORGETS_LISTENER = 12,      //!< lib/net_mosq.c: a session without a connection has none
        STRIPS_MOUNT_POINT = 12,    //!< lib/send_publish.c
        CHECKS_REASON_CODES = 12,   //!< lib/handle_pubackcomp.c and lib/handle_pubrec.c
        KEEPS_WINDOW = 13,          //!< src/database.c, db__message_delete_outgoing
        SHARES_NO_RETAINED = 13,    //!< src/retain.c, retain__queue
        KEEPS_BRIDGE_WINDOW = 14,   //!< src/handle_connack.c
        REPORTS_TAKEOVER = 15,      //!< src/handle_connect.c: DISCONNECT 0x8E
        NOTIFIES_OF_TIMEOUT = 15,   //!< lib/util_mosq.c: a bridge's local state becomes 0
        SAVES_LOCAL_SESSION = 15,   //!< src/persist_write.c: by local_cleansession
        EXPIRES_RESTORED = 15,      //!< src/persist_read.c: sessions from disk expire
        ALLOWS_ANY_KEEP_ALIVE = 16, //!< src/conf.c: max_keepalive is 0, not 65535
        DROPS_ABOVE_QUOTA = 16,     //!< src/handle_publish.c and lib/packet_mosq.c, CVE-2023-28366
        PRUNES_RETAINED = 16,       //!< src/retain.c, retain__clean_empty_hierarchy
        ENDS_SILENCE_IN_TIME = 21,  //!< src/keepalive.c, keepalive__check
        ENDS_IDLE_BRIDGES = 22,     //!< lib/util_mosq.c
        ALLOWS_ENDLESS_QUEUE = 22,  //!< src/handle_publish.c: max_queued_messages 0
        NEWEST = 22,
    };

    uint8_t number{NEWEST};
    bool deviates{false}; //!< from the standard and from its own manual, where mosquitto does

    /// @param version such as 2.0.11 @return nothing if it is not from OLDEST to NEWEST
    static std::optional<MosquittoRelease> Parse(const std::string& version, bool deviates)
    {
        for (uint8_t release = OLDEST; release <= NEWEST; ++release)
        {
            if (version == "2.0." + std::to_string(release))
            {
                return MosquittoRelease{release, deviates};
            }
        }
        return std::nullopt;
    }

    bool Has(Change change) const
    {
        return number >= change;
    }

    /// @return whether the broker has the fault that @p fix has ended.
    bool HasFaultBefore(Change fix) const
    {
        return deviates && number < fix;
    }

    /// @return whether it deviates as Debian 12's package does. That looks up a bridge's address
    /// asynchronously (WITH_ADNS), and has a patch for DROPS_ABOVE_QUOTA.
    bool IsDebians() const
    {
        return deviates && number == OLDEST;
    }

    bool DropsAboveQuota() const
    {
        return IsDebians() || (deviates && Has(DROPS_ABOVE_QUOTA));
    }
};

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_RELEASE_H
