# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# CMake looks for packages next to each folder on PATH, and would mix conda's protobuf or yaml-cpp with the system's
# ns-3. This hides a conda environment, unless CMAKE_PREFIX_PATH names it or the compiler is its own.
file(TO_CMAKE_PATH "$ENV{PATH}" program_folders)
set(wanted_prefixes "")
if(DEFINED ENV{CMAKE_PREFIX_PATH})
  file(TO_CMAKE_PATH "$ENV{CMAKE_PREFIX_PATH}" wanted_prefixes)
endif()
if(DEFINED CMAKE_PREFIX_PATH)
  list(APPEND wanted_prefixes ${CMAKE_PREFIX_PATH})
endif()
foreach(folder IN LISTS program_folders)
  get_filename_component(prefix "${folder}" DIRECTORY)
  cmake_path(IS_PREFIX prefix "${CMAKE_CXX_COMPILER}" has_compiler)
  if(EXISTS "${prefix}/conda-meta" AND NOT has_compiler AND NOT prefix IN_LIST wanted_prefixes)
    list(APPEND CMAKE_IGNORE_PATH "${prefix}" "${prefix}/bin" "${prefix}/include" "${prefix}/lib")
  endif()
endforeach()
