/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-machine.h"

#include <array>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

/// UTC-12, UTC+14, UTC-11 and UTC+13: the IANA database inverts the signs in these names.
constexpr std::array TIME_ZONES{"Etc/GMT+12", "Etc/GMT-14", "Etc/GMT+11", "Etc/GMT-13"};

/// A function of Go's standard library. It is renamed to systemNAME, and a new file replaces it.
struct GoReplacement
{
    std::string package;
    std::string file;
    std::string function;
    std::string source; //!< of the new file
};

constexpr const char* GO_CLOCK = R"go(package time

import "syscall"

var clockAhead = func() Duration {
	text, _ := syscall.Getenv("IOT_LEDGER_CLOCK_AHEAD_MS")
	ahead, _ := ParseDuration(text + "ms")
	return ahead
}()

func Now() Time {
	system := systemNow()
	own := system.Add(clockAhead)
	if own.wall&hasMonotonic != 0 {
		own.ext = system.ext // timers and Since compare it with the runtime's monotonic clock
	}
	return own
}
)go";

constexpr const char* GO_HOST_NAME = R"go(package os

func Hostname() (string, error) {
	if name := Getenv("IOT_LEDGER_HOST_NAME"); name != "" {
		return name, nil
	}
	return systemHostname()
}
)go";

} // namespace

const char* const PeerMachine::NODE_PRELOAD = R"js('use strict';
const ahead = Number(process.env.IOT_LEDGER_CLOCK_AHEAD_MS || 0);
const hostName = process.env.IOT_LEDGER_HOST_NAME;
if (ahead > 0) {
    const SystemDate = Date;
    const systemNow = Date.now;
    const now = () => systemNow() + ahead;
    SystemDate.now = now;
    globalThis.Date = SystemDate.prototype.constructor = new Proxy(SystemDate, {
        apply: () => new SystemDate(now()).toString(),
        construct: (_, values, target) =>
            Reflect.construct(SystemDate, values.length > 0 ? values : [now()], target),
    });
}
if (hostName) {
    require('os').hostname = () => hostName;
    require('module').syncBuiltinESMExports();
}
)js";

std::map<std::string, std::string>
PeerMachine::GetEnvironment() const
{
    return {{"HOSTNAME", hostName},
            {"IOT_LEDGER_CLOCK_AHEAD_MS", std::to_string(clockAhead)},
            {"IOT_LEDGER_HOST_NAME", hostName},
            {"TZ", TIME_ZONES[zone % TIME_ZONES.size()]}};
}

std::string
PeerMachine::WriteGoOverlay(const std::filesystem::path& goRoot,
                            const std::filesystem::path& folder)
{
    nlohmann::json overlay;
    for (const auto& [package, file, function, source] :
         {GoReplacement{"time", "time.go", "Now", GO_CLOCK},
          GoReplacement{"os", "sys.go", "Hostname", GO_HOST_NAME}})
    {
        const auto library = goRoot / "src" / package;
        std::ostringstream original;
        original << std::ifstream(library / file).rdbuf();
        auto text = original.str();
        const std::string keyword = "\nfunc ";
        const auto at = text.find(keyword + function + "(");
        if (at == std::string::npos)
        {
            return "";
        }
        text.insert(at + keyword.size(), "system");
        for (const auto& [name, contents] : {std::pair{file, text}, {"peer_" + file, source}})
        {
            std::ofstream(folder / name) << contents;
            overlay["Replace"][(library / name).string()] = (folder / name).string();
        }
    }
    const auto path = folder / "overlay.json";
    std::ofstream(path) << overlay.dump(2, ' ', false, nlohmann::json::error_handler_t::replace);
    return path.string();
}

} // namespace iotledger
} // namespace ns3
