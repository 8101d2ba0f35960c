# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# For `./iot-ledger test contrib`, which has ns-3.37's project() include this file: compiles ns-3's own modules in a
# few large units, which takes less than half the time. It changes nothing in how iot-ledger is built.

function(unite_ns3)
  # Each source names its log component g_log. Logging is compiled out, so nothing else uses that name.
  set(own_log [[
#include "ns3/log.h"
#undef NS_LOG_COMPONENT_DEFINE
#undef NS_LOG_COMPONENT_DEFINE_MASK
#define UNITED_JOIN(a, b) a##b
#define UNITED_LOG(number) UNITED_JOIN(g_log, number)
#define NS_LOG_COMPONENT_DEFINE(name) static ns3::LogComponent UNITED_LOG(__COUNTER__)(name, __FILE__)
#define NS_LOG_COMPONENT_DEFINE_MASK(name, mask) NS_LOG_COMPONENT_DEFINE(name)]]
  )
  foreach(module bridge core internet network point-to-point stats traffic-control)
    set_target_properties(
      lib${module}-obj PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 70 UNITY_BUILD_CODE_BEFORE_INCLUDE "${own_log}"
    )
    target_compile_options(lib${module}-obj PRIVATE -w -Og) # the tests spend most of their time here
  endforeach()
  # These do not compile in one unit with the other sources of their module.
  foreach(source network/model/buffer network/utils/mac48-address network/utils/mac64-address stats/model/sqlite-output
                 traffic-control/model/codel-queue-disc
  )
    string(REGEX MATCH "^[^/]+" module ${source})
    set_source_files_properties(src/${source}.cc DIRECTORY src/${module} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endforeach()
  set_target_properties(libtest PROPERTIES SOURCES "${PROJECT_SOURCE_DIR}/build-support/empty.cc") # ns-3's own tests
endfunction()

cmake_language(DEFER CALL unite_ns3)
