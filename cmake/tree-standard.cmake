# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Up to ns-3.45, a tree has an older standard than C++23. ns-3's own modules keep it, and the targets that link this
# module get C++23. Most of them, such as the programs in scratch/, do not exist yet when the module is configured.

function(iot_ledger_list_targets variable folder)
  get_directory_property(targets DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  get_directory_property(subfolders DIRECTORY "${folder}" SUBDIRECTORIES)
  foreach(subfolder IN LISTS subfolders)
    iot_ledger_list_targets(below "${subfolder}")
    list(APPEND targets ${below})
  endforeach()
  set(${variable} "${targets}" PARENT_SCOPE)
endfunction()

# Gives C++23 to a library, and to all that link it, directly or through others.
function(iot_ledger_raise_standard library) # TARGET...
  foreach(target IN ITEMS ${library} ${library}-obj) # up to ns-3.42, the objects are a target that links nothing
    if(TARGET ${target})
      set_target_properties(${target} PROPERTIES CXX_STANDARD 23)
      get_target_property(precompiled ${target} PRECOMPILE_HEADERS_REUSE_FROM)
      if(precompiled MATCHES "^stdlib_pch") # ns-3's precompiled headers serve only the tree's standard
        set_property(TARGET ${target} PROPERTY PRECOMPILE_HEADERS_REUSE_FROM)
      endif()
    endif()
  endforeach()
  foreach(target IN LISTS ARGN)
    get_target_property(linked ${target} LINK_LIBRARIES)
    if(library IN_LIST linked OR ns3::${library} IN_LIST linked)
      set(others ${ARGN})
      list(REMOVE_ITEM others ${target})
      iot_ledger_raise_standard(${target} ${others})
    endif()
  endforeach()
endfunction()

function(iot_ledger_raise_standard_of_users)
  iot_ledger_list_targets(targets "${CMAKE_CURRENT_SOURCE_DIR}")
  iot_ledger_raise_standard(${libiot-ledger} ${targets})
endfunction()

if(CMAKE_CXX_STANDARD LESS 23)
  cmake_language(DEFER DIRECTORY "${PROJECT_SOURCE_DIR}" CALL iot_ledger_raise_standard_of_users)
endif()
