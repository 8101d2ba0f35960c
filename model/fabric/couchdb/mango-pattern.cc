/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mango-pattern.h"

#include <memory>

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

namespace ns3
{
namespace iotledger
{

std::function<bool(const std::string&)>
CompileMangoPattern(const std::string& pattern)
{
    constexpr uint32_t MOST_STEPS = 10'000'000; // the default match_limit of Erlang's re:run
    constexpr uint32_t MOST_HEAP = 100 << 10;   // [KiB]
    const auto bytes = [](const std::string& text) {
        return reinterpret_cast<PCRE2_SPTR>(text.data());
    };
    int error = 0;
    PCRE2_SIZE offset = 0;
    const std::shared_ptr<pcre2_code> code(
        pcre2_compile(bytes(pattern), pattern.size(), 0, &error, &offset, nullptr),
        pcre2_code_free);
    if (!code)
    {
        return nullptr;
    }
    const std::shared_ptr<pcre2_match_context> limits(pcre2_match_context_create(nullptr),
                                                      pcre2_match_context_free);
    pcre2_set_match_limit(limits.get(), MOST_STEPS);
    pcre2_set_heap_limit(limits.get(), MOST_HEAP);
    const std::shared_ptr<pcre2_match_data> match(pcre2_match_data_create(1, nullptr),
                                                  pcre2_match_data_free);
    return [=](const std::string& text) {
        return pcre2_match(code.get(), bytes(text), text.size(), 0, 0, match.get(), limits.get()) >=
               0;
    };
}

} // namespace iotledger
} // namespace ns3
