/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CELL_SPELLING_H
#define CELL_SPELLING_H

#include <string>
#include <string_view>
#include <vector>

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

/// @return all of @p bytes, spelled as an excerpt is. Replacing each \xNN by its byte restores
/// them. Internal.
std::string SpellCell(std::string_view bytes);

/// @return a JSON array of the @p items, each spelled as a key is. Internal.
std::string SpellList(const std::vector<std::string>& items);

} // namespace iotledger
} // namespace ns3

#endif /* CELL_SPELLING_H */
