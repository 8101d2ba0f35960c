# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Checks CMake and the compiler, for both builds and for the installed package. Sets iot_ledger_missing to the message
# if one is too old, and otherwise to nothing. An old CMake must be able to read this file.

set(iot_ledger_missing "")
if(CMAKE_VERSION VERSION_LESS 4.4)
  string(APPEND iot_ledger_missing ", and CMake is ${CMAKE_VERSION}")
endif()
if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
   OR (CMAKE_CXX_COMPILER_ID MATCHES "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22)
)
  string(APPEND iot_ledger_missing ", and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}")
elseif(CMAKE_CXX_COMPILER_ID MATCHES "Clang" AND NOT iot_ledger_missing) # it may take the library of an old GCC
  try_compile(
    iot_ledger_has_library SOURCE_FROM_CONTENT library.cc "#include <expected>\n#include <format>\nint main() {}\n"
    NO_CACHE CXX_STANDARD 23
  )
  if(NOT iot_ledger_has_library)
    set(iot_ledger_missing ", and the standard library of ${CMAKE_CXX_COMPILER} lacks <format> or <expected>")
  endif()
endif()
string(REGEX REPLACE "^, and (.*)"
                     "iot-ledger needs CMake 4.4, and GCC 16 or Clang 22, or later releases, but \\1; see doc/install.rst"
                     iot_ledger_missing "${iot_ledger_missing}"
)
