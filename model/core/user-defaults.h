/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef USER_DEFAULTS_H
#define USER_DEFAULTS_H

#include "ns3/type-id.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Returns whether the user has chosen the default of an attribute, so that the module must
 * not override it. Internal.
 *
 * A default is chosen with Config::SetDefault, on the command line or in NS_ATTRIBUTE_DEFAULT, even
 * if it equals the original one. ConfigStore, however, loads every default. So it also saves the
 * attribute UserDefaults::Chosen, which names the chosen ones. Once that is loaded, a default is
 * chosen if it is named there or differs from the original.
 *
 * @param type has @p attribute, or inherits it
 */
bool IsDefaultChosen(TypeId type, const TypeId::AttributeInformation& attribute);

} // namespace iotledger
} // namespace ns3

#endif /* USER_DEFAULTS_H */
