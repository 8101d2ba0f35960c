#!/bin/bash
# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Makes conda-forge's GCC and CMake the defaults of a Debian 12, whose own are too old. This needs root and micromamba.
# Every program of the system then uses that GCC's C++ library, so it suits containers, such as the Dockerfile's.
set -euo pipefail

prefix=/opt/toolchain
machine=$(uname -m)
multiarch=$machine-linux-gnu

create() { # create FOLDER PACKAGE
    micromamba create --yes --quiet --prefix "$prefix/$1" --override-channels --channel conda-forge "$2"
}

create gcc "gxx_impl_linux-${machine/x86_64/64}=16"
create cmake cmake=4.4
micromamba clean --yes --quiet --force-pkgs-dirs

# conda's compiler has a C library of its own. Debian's libraries need Debian's.
for names in cc:gcc gcc:gcc c++:g++ g++:g++; do
    cat >"/usr/local/bin/${names%:*}" <<SCRIPT
#!/bin/sh
exec $prefix/gcc/bin/$machine-conda-linux-gnu-${names#*:} --sysroot=/ -B/usr/lib/$multiarch \\
    -idirafter /usr/include/$multiarch "\$@"
SCRIPT
    chmod +x "/usr/local/bin/${names%:*}"
done
ln -s "$prefix"/cmake/bin/{cmake,cpack,ctest} /usr/local/bin
echo "$prefix/gcc/lib" >/etc/ld.so.conf.d/00-toolchain.conf
ldconfig
