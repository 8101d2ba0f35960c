/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SECRET_KEYS_H
#define SECRET_KEYS_H

#include "ns3/scenario-value.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Keeps the values of secret keys (ScenarioKey::Secret) out of errors. A mistake can put a secret
 * anywhere near its key, so that an error also withholds whatever follows the key's name in a text,
 * and whatever stands in the key's list without being the value of a known key.
 */

/// @return @p error without a value, or a part of its key, that may be a secret.
Diagnostic HideSecrets(Diagnostic error);

/// @return the key of an unknown @p entry as an error may have it. Next to a secret, one without a
/// value is hidden: it is what remains of a secret with a comma. @param section pattern of its map
std::string NameUnknownKey(const std::string& section, const ScenarioEntry& entry);

/// Does what ReadYaml does, for a text that may have secret keys.
/// @param key whose value the text is; empty: it is a whole scenario @throws ScenarioError
ScenarioValue ReadScenarioYaml(const std::string& text,
                               const ScenarioLocation& location,
                               const std::string& key = "");

} // namespace iotledger
} // namespace ns3

#endif // SECRET_KEYS_H
