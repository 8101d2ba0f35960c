/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CELL_SPELLING_H
#define CELL_SPELLING_H

#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// @return a key as text. Each byte of what cannot be printed becomes \xNN, as do a backslash and
/// U+10FFFF, which ends ranges. Internal.
std::string SpellKey(std::string_view key);

/**
 * @return at most @p most bytes of @p bytes from @p start on, spelled as a key is. "…" stands for
 * what is left out, and no character is cut in two. A first character by which a spreadsheet would
 * take the text for a formula is escaped. Internal.
 */
std::string SpellExcerpt(std::string_view bytes, std::size_t start, std::size_t most);

} // namespace iotledger
} // namespace ns3

#endif /* CELL_SPELLING_H */
