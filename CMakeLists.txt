# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# One folder, two builds: inside an ns-3 source tree (as contrib/iot-ledger) ns-3's build_lib is
# there and builds the module; anywhere else the project builds itself against an installed ns-3.
if(COMMAND build_lib)
  # As with ns-3's own modules, a tree whose tools are too old is built without this module.
  include(cmake/requirements.cmake)
  if(iot_ledger_missing)
    message(${HIGHLIGHTED_STATUS} "Skipping contrib/iot-ledger: ${iot_ledger_missing}")
    return()
  endif()
endif()
cmake_minimum_required(VERSION 4.4)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and each source would be read twice

include(cmake/sources.cmake)

if(COMMAND build_lib)
  # ns-3 finds the modules a module needs by reading their names in this very file.
  set(iot_ledger_ns3_libraries
      ${libcore}
      ${libnetwork}
      ${libinternet}
      ${libpoint-to-point}
  )
  include(cmake/contrib.cmake)
else()
  file(STRINGS CITATION.cff version REGEX "^version: ")
  string(REPLACE "version: " "" version "${version}")
  project(iot-ledger VERSION "${version}" LANGUAGES C CXX)
  include(cmake/standalone.cmake)
endif()
