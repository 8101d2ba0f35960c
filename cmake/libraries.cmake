# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Finds what the module is built with. Sets iot_ledger_libraries, the targets to link, and
# iot_ledger_missing, what there is to say if some are not there; both builds read it.
find_package(OpenSSL 3 QUIET COMPONENTS Crypto SSL)
find_package(Protobuf QUIET CONFIG) # from release 22 on: only its own package names Abseil, which it needs
if(NOT Protobuf_FOUND)
  find_package(Protobuf QUIET)
endif()
find_package(yaml-cpp QUIET)
find_package(PkgConfig QUIET)
if(PkgConfig_FOUND)
  pkg_check_modules(nghttp2 QUIET IMPORTED_TARGET libnghttp2)
  pkg_check_modules(pcre2 QUIET IMPORTED_TARGET libpcre2-8)
endif()
find_package(Boost QUIET)
find_package(nlohmann_json 3 QUIET)

set(iot_ledger_libraries OpenSSL::SSL OpenSSL::Crypto protobuf::libprotobuf PkgConfig::nghttp2
                         PkgConfig::pcre2 Boost::headers nlohmann_json::nlohmann_json
)
if(TARGET yaml-cpp::yaml-cpp) # since yaml-cpp 0.8
  list(APPEND iot_ledger_libraries yaml-cpp::yaml-cpp)
else()
  list(APPEND iot_ledger_libraries yaml-cpp)
endif()

set(iot_ledger_missing "")
foreach(target IN LISTS iot_ledger_libraries ITEMS protobuf::protoc)
  if(NOT TARGET ${target})
    string(APPEND iot_ledger_missing " ${target}")
  endif()
endforeach()
if(iot_ledger_missing)
  set(iot_ledger_missing
      "not found:${iot_ledger_missing} (needed are OpenSSL 3, protobuf with protoc, nghttp2, PCRE2, pkg-config, Boost, nlohmann-json 3 and yaml-cpp)"
  )
endif()
