# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# cpack runs this on the staged files: a Debian package has a copyright file, a changelog and a preinst script, and no
# byte code.
set(sources "${CMAKE_CURRENT_LIST_DIR}/../..")
set(staged "${CPACK_TEMPORARY_DIRECTORY}${CPACK_PACKAGING_INSTALL_PREFIX}")
set(documents "${staged}/share/doc/iot-ledger")

file(GLOB_RECURSE compiled "${staged}/*.pyc")
list(TRANSFORM compiled REPLACE "/[^/]*$" "")
file(REMOVE_RECURSE ${compiled} "${documents}/LICENSE" "${documents}/LICENSE-OpenSSL-exception")

file(READ "${sources}/LICENSE-OpenSSL-exception" exception)
file(READ "${sources}/analysis/iotledger/_figures/plotly/LICENSE" plotly)
string(REPLACE "file LICENSE" "/usr/share/common-licenses/GPL-2" exception "${exception}")
file(WRITE "${documents}/copyright" "Copyright (c) 2026 The iot-ledger authors\n\n${exception}\n"
                                    "The folder iotledger/_figures/plotly has plotly.js, under this license:\n\n${plotly}"
)

string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE "${documents}/changelog"
     "iot-ledger (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium\n\n"
     "  * Built from the sources of version ${CPACK_PACKAGE_VERSION}, whose Git history lists the changes.\n\n"
     " -- ${CPACK_DEBIAN_PACKAGE_MAINTAINER}  ${date}\n"
)
execute_process(COMMAND gzip -9n "${documents}/changelog" COMMAND_ERROR_IS_FATAL ANY)
file(CHMOD "${documents}/copyright" "${documents}/changelog.gz"
     PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ
)

# The symbol versions of libstdc++ that the libraries need.
set(symbol_versions "")
file(GLOB_RECURSE libraries "${staged}/*.so")
foreach(library IN LISTS libraries)
  file(STRINGS "${library}" needed REGEX "^(GLIBCXX|CXXABI)_[0-9.]+$")
  list(APPEND symbol_versions ${needed})
endforeach()
list(REMOVE_DUPLICATES symbol_versions)
list(JOIN symbol_versions " " symbol_versions)
configure_file("${CMAKE_CURRENT_LIST_DIR}/preinst.in" "${CPACK_IOT_LEDGER_PREINST}" @ONLY)
