# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# What `cmake --install` puts where: the program, the libraries, the headers with a CMake package and a
# pkg-config file, the Python package, profiles, scenarios and their schema. All of it may be moved together.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON) # tests and examples are not installed

set(IOT_LEDGER_PYTHON_FOLDER "lib/python${Python_VERSION_MAJOR}.${Python_VERSION_MINOR}/site-packages"
    CACHE STRING "Where Python packages go, below the prefix"
)
set(iot_ledger_headers_folder "${CMAKE_INSTALL_INCLUDEDIR}/iot-ledger") # /usr/include/ns3 is ns-3's own
set(iot_ledger_data_folder "${CMAKE_INSTALL_DATADIR}/iot-ledger")
set(iot_ledger_cmake_folder "${CMAKE_INSTALL_LIBDIR}/cmake/iot-ledger")
set(iot_ledger_package "${IOT_LEDGER_PYTHON_FOLDER}/iotledger")

# The way from one installed folder to another.
function(iot_ledger_find_way variable from to)
  file(RELATIVE_PATH way "/${from}" "/${to}")
  set(${variable} "${way}" PARENT_SCOPE)
endfunction()

target_include_directories(iot-ledger INTERFACE "$<INSTALL_INTERFACE:${iot_ledger_headers_folder}>")
set_target_properties(iot-ledger iot-ledger-fabric PROPERTIES INSTALL_RPATH "$ORIGIN")
install(
  TARGETS iot-ledger iot-ledger-fabric
  EXPORT iot-ledger
  LIBRARY DESTINATION "${CMAKE_INSTALL_LIBDIR}"
)
if(TARGET ns3::wifi)
  set_target_properties(iot-ledger-wifi PROPERTIES INSTALL_RPATH "$ORIGIN")
  install(TARGETS iot-ledger-wifi LIBRARY DESTINATION "${CMAKE_INSTALL_LIBDIR}")
endif()
# The installed headers begin with the same line as the forwarding ones. They get it when installing, as a change of a
# header does not configure again.
list(TRANSFORM iot_ledger_headers REPLACE ".*/" "${CMAKE_BINARY_DIR}/installed-headers/" OUTPUT_VARIABLE copies)
install(
  CODE "set(headers [[${iot_ledger_headers}]])
        set(copies [[${copies}]])
        foreach(header copy IN ZIP_LISTS headers copies)
          file(READ \"${CMAKE_SOURCE_DIR}/\${header}\" text)
          file(CONFIGURE OUTPUT \"\${copy}\" CONTENT [[${iot_ledger_first_line}@text@]] @ONLY)
        endforeach()"
)
install(FILES ${copies} ${iot_ledger_requirements} "${CMAKE_BINARY_DIR}/include/ns3/iot-ledger-module.h"
        DESTINATION "${iot_ledger_headers_folder}/ns3"
)

install(EXPORT iot-ledger NAMESPACE iot-ledger:: FILE iot-ledger-targets.cmake
        DESTINATION "${iot_ledger_cmake_folder}"
)
write_basic_package_version_file(
  "${CMAKE_BINARY_DIR}/iot-ledger-config-version.cmake" COMPATIBILITY SameMajorVersion
)
string(REGEX MATCH "^[0-9.]+$" iot_ledger_ns3_version "${ns3_VERSION}") # a development head has no number
configure_file(cmake/iot-ledger-config.cmake.in iot-ledger-config.cmake @ONLY)
install(FILES "${CMAKE_BINARY_DIR}/iot-ledger-config.cmake"
              "${CMAKE_BINARY_DIR}/iot-ledger-config-version.cmake" cmake/requirements.cmake
        DESTINATION "${iot_ledger_cmake_folder}"
)
iot_ledger_find_way(iot_ledger_prefix "${CMAKE_INSTALL_LIBDIR}/pkgconfig" "")
configure_file(cmake/iot-ledger.pc.in iot-ledger.pc @ONLY)
install(FILES "${CMAKE_BINARY_DIR}/iot-ledger.pc" DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig")

# From there to lib/, to Debian's folder in it, or to one in the package: to install elsewhere links nothing anew.
set_target_properties(
  iot-ledger-python
  PROPERTIES INSTALL_RPATH
             "$ORIGIN/../../..;$ORIGIN/../../../${CMAKE_LIBRARY_ARCHITECTURE};$ORIGIN/lib"
)
install(TARGETS iot-ledger-python LIBRARY DESTINATION "${iot_ledger_package}")
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  set_target_properties(mqtt-load PROPERTIES INSTALL_RPATH "$ORIGIN/../../..") # a conda environment's OpenSSL
  install(TARGETS mqtt-load RUNTIME DESTINATION "${iot_ledger_package}")
endif()
install(DIRECTORY analysis/iotledger/ DESTINATION "${iot_ledger_package}" PATTERN __pycache__ EXCLUDE)
iot_ledger_find_way(iot_ledger_way_to_data "${iot_ledger_package}" "${iot_ledger_data_folder}")
set(iot_ledger_commit "@iot_ledger_commit@") # filled in when installing: a commit does not configure again
configure_file(cmake/installed.py.in installed.py.in @ONLY)
install(
  CODE "if(EXISTS [[${CMAKE_SOURCE_DIR}/.git]])
          execute_process(COMMAND git -C [[${CMAKE_SOURCE_DIR}]] describe --always --dirty --abbrev=40 --exclude=*
                          OUTPUT_VARIABLE iot_ledger_commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
        endif()
        configure_file([[${CMAKE_BINARY_DIR}/installed.py.in]] [[${CMAKE_BINARY_DIR}/installed.py]] @ONLY)"
)
install(FILES "${CMAKE_BINARY_DIR}/installed.py" DESTINATION "${iot_ledger_package}")

# A user who may not write there would compile the Python files anew for every run.
install(CODE "execute_process(COMMAND \"${Python_EXECUTABLE}\" -P -m compileall -q --invalidation-mode checked-hash
              -d iotledger \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${iot_ledger_package}\")"
)

iot_ledger_find_way(iot_ledger_way_to_python "${CMAKE_INSTALL_BINDIR}" "${IOT_LEDGER_PYTHON_FOLDER}")
configure_file(cmake/iot-ledger.in iot-ledger @ONLY)
install(PROGRAMS "${CMAKE_BINARY_DIR}/iot-ledger" DESTINATION "${CMAKE_INSTALL_BINDIR}")

install(DIRECTORY profiles scenarios schema DESTINATION "${iot_ledger_data_folder}")
install(FILES LICENSE LICENSE-OpenSSL-exception CHANGELOG.md CITATION.cff DESTINATION "${CMAKE_INSTALL_DOCDIR}")

# What `cpack` packs: all of the above, built by the target `installed`.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "The iot-ledger authors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Simulates secured IoT messaging with ns-3")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/debian/finish.cmake")
set(CPACK_IOT_LEDGER_PREINST "${CMAKE_BINARY_DIR}/debian/preinst") # finish.cmake writes it
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA "${CPACK_IOT_LEDGER_PREINST}" "${CMAKE_CURRENT_LIST_DIR}/debian/postinst"
                                       "${CMAKE_CURRENT_LIST_DIR}/debian/prerm"
)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
math(EXPR next_python "${Python_VERSION_MINOR} + 1")
string(JOIN ", " CPACK_DEBIAN_PACKAGE_DEPENDS
       "python3 (>= ${Python_VERSION_MAJOR}.${Python_VERSION_MINOR})"
       "python3 (<< ${Python_VERSION_MAJOR}.${next_python})" libjemalloc2
       python3-numpy python3-pandas python3-matplotlib python3-jinja2 python3-yaml python3-rich python3-cloudpickle
       python3-pil python3-scipy
)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "libns3-dev, g++, cmake") # for programs of one's own
include(CPack)
