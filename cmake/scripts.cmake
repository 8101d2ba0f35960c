# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Turns the script of Caliper's workers into a string literal among the generated headers, so that the library
# needs no file at run time. Both builds read it, after protos.cmake.

set(script_path "${CMAKE_CURRENT_SOURCE_DIR}/helper/workload/caliper-worker.js")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${script_path}")
file(READ "${script_path}" script_text)
file(CONFIGURE OUTPUT "${iot_ledger_proto_folder}/caliper-worker.js.inc" CONTENT "R\"js(@script_text@)js\"\n" @ONLY)
