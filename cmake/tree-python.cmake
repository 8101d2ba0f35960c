# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# The Python module in an ns-3 tree. With it, `report`, `compare` and `trace` use the tree's own simulator. The script
# iot-ledger asks for it by naming its interpreter in IOT_LEDGER_PYTHON.

set(Python_EXECUTABLE "${IOT_LEDGER_PYTHON}")
set(PYBIND11_NOPYTHON ON)
find_package(Python 3.11 QUIET COMPONENTS Interpreter Development.Module)
find_package(pybind11 QUIET CONFIG)
if(NOT Python_FOUND OR NOT pybind11_FOUND) # ns-3 itself must still build
  message(STATUS "iot-ledger: pybind11 or Python's headers not found, the Python module is left out")
  return()
endif()

Python_add_library(iot-ledger-python MODULE WITH_SOABI ${iot_ledger_bindings})
set_target_properties(
  iot-ledger-python PROPERTIES OUTPUT_NAME _core CXX_VISIBILITY_PRESET hidden
                               LIBRARY_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/python"
)
iot_ledger_unite(iot-ledger-python)
target_compile_definitions(iot-ledger-python PRIVATE IOT_LEDGER_NS3_VERSION="${NS3_VER}")
target_compile_options(iot-ledger-python PRIVATE -O0 -g0 -w) # the user waits for the compiler
target_link_libraries(
  iot-ledger-python PRIVATE ${libiot-ledger} ${iot_ledger_ns3_libraries} ${iot_ledger_libraries} pybind11::headers
)
