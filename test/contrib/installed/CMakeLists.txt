# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# A project of a user's, who has ns-3 with this module installed: one of our examples.
cmake_minimum_required(VERSION 4.4)
project(user LANGUAGES C CXX)
find_package(ns3 REQUIRED)
if(NOT TARGET ns3::iot-ledger) # until ns-3.42
  add_library(ns3::iot-ledger ALIAS ns3::libiot-ledger)
endif()
add_executable(user "${SOURCE}")
target_link_libraries(user PRIVATE ns3::iot-ledger)
