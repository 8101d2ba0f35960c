# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Comes before each header, so that an older compiler or standard gets one message.
set(iot_ledger_requirements cmake/iot-ledger-requirements.h)
set(iot_ledger_first_line "#include \"ns3/iot-ledger-requirements.h\"\n")

# Sources include the project's headers as ns-3's, all in one folder: "ns3/x.h". Makes that true for
# HEADER..., with a forwarding header for each in FOLDER/ns3. Those of headers that are gone go, too.
function(iot_ledger_forward_headers folder) # HEADER...
  set(forwarding "")
  foreach(header IN LISTS ARGN)
    get_filename_component(name "${header}" NAME)
    if("${folder}/ns3/${name}" IN_LIST forwarding)
      message(FATAL_ERROR "${header}: another header of the project has this name")
    endif()
    # Relative, so that a compiler cache serves every clone of the project.
    file(RELATIVE_PATH path "${folder}/ns3" "${CMAKE_CURRENT_SOURCE_DIR}/${header}")
    file(CONFIGURE OUTPUT "${folder}/ns3/${name}" CONTENT "${iot_ledger_first_line}#include \"${path}\"\n" @ONLY)
    list(APPEND forwarding "${folder}/ns3/${name}")
  endforeach()
  file(GLOB stale "${folder}/ns3/*.h")
  list(REMOVE_ITEM stale ${forwarding} "${folder}/ns3/iot-ledger-module.h" "${folder}/ns3/iot-ledger-requirements.h")
  if(stale)
    file(REMOVE ${stale})
  endif()
endfunction()
