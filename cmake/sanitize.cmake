# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# CMAKE_BUILD_TYPE=Sanitize, with clang: AddressSanitizer, UndefinedBehaviorSanitizer, LeakSanitizer,
# our assertions (ns-3's installed libraries have none) and logs, and what libFuzzer needs to see its way.
# As compiling is what takes the time, one build serves the fuzzers and the tests, there are no line tables
# (CXXFLAGS=-g1 adds them), and checks are left out whose faults AddressSanitizer finds, too.
set(CMAKE_CXX_FLAGS_SANITIZE
    "-O1 -fno-omit-frame-pointer -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize=null,object-size,vptr -fno-sanitize-recover=all -DNS3_ASSERT_ENABLE -DNS3_LOG_ENABLE"
)

# Functions of the standard library and of protobuf are most of the code. The fuzzers need not explore them, and two
# checks of their pointers are left out. All other checks apply to them.
set(ignored "")
foreach(check coverage alignment pointer-overflow)
  string(APPEND ignored "[${check}]\n")
  foreach(mangled _ZSt _ZNSt _ZNKSt _ZN9__gnu_cxx _ZNK9__gnu_cxx _ZN6google _ZNK6google)
    string(APPEND ignored "fun:${mangled}*\n")
  endforeach()
endforeach()
file(CONFIGURE OUTPUT ignored.txt CONTENT "${ignored}")
add_compile_options(
  "-fsanitize-blacklist=${CMAKE_BINARY_DIR}/ignored.txt" # ccache 4.7 reads the file only by this older name
  "-fsanitize-coverage-ignorelist=${CMAKE_BINARY_DIR}/ignored.txt"
)

# Gives the options for the units of a component and level (unity.cmake). Optimising doubles the time to compile, and
# pays only for the event loop, the hosts and the transports, in which the tests spend their time.
function(iot_ledger_sanitize target)
  if(NOT target MATCHES "^base-(hot|busy)$") # it still takes their precompiled header
    target_compile_options(${target} PRIVATE -O0 "SHELL:-Xclang -fno-validate-pch")
  endif()
endfunction()

# What `./iot-ledger test fuzz` needs.
function(iot_ledger_add_fuzzers)
  add_custom_target(fuzzers)
  foreach(source IN LISTS iot_ledger_fuzzers)
    get_filename_component(name "${source}" NAME_WE)
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE iot-ledger-fabric protobuf::libprotobuf)
    target_include_directories(${name} PRIVATE "${iot_ledger_proto_folder}" test/support)
    iot_ledger_sanitize(${name})
    target_precompile_headers(${name} REUSE_FROM ledger-busy)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzzers ${name})
  endforeach()
  add_dependencies(scenario-fuzzer iot-ledger-wifi) # it loads this for a cell
  target_sources(bft-fuzzer PRIVATE test/support/bft-member.cc test/support/bft-schedule.cc)
endfunction()
