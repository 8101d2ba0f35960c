# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Tells the sources that read the project's data files where they are; both builds read it. Only
# those: a path in every command would keep a compiler cache from serving other clones.
set_property(
  SOURCE model/crypto/profile-file.cc
  PROPERTY COMPILE_DEFINITIONS "IOT_LEDGER_PROFILE_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}/profiles\""
)
set_source_files_properties(
  test/model/mqtt/mosquitto-conversation-test.cc test/support/recorded-block.cc
  test/helper/run/simulation-integration-test.cc test/contrib/tree-integration-test.cc
  PROPERTIES COMPILE_DEFINITIONS "IOT_LEDGER_TEST_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}/test\""
)
