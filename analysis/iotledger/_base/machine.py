# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the program needs of the machine and of the Python that run it."""

from __future__ import annotations

import errno
import importlib.util
import os
import shlex
import sys
import warnings

from . import places

SYSTEM_PYTHON = "/usr/bin/python3"  # for which the script ./iot-ledger compiles and installs

NO_MEMORY = "this machine does not have enough memory"
SHORTAGES = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.ENOMEM, errno.EMFILE, errno.ENFILE)
# What a run's process, or the C library for it, reports if the machine fails or ends it.
FAILURES = (
    *map(os.strerror, (*SHORTAGES, errno.EAGAIN, errno.EIO, errno.EROFS, errno.ESTALE)),
    *(f"ended by SIG{name}" for name in ("KILL", "TERM", "HUP", "INT", "XCPU", "XFSZ", "BUS")),
    NO_MEMORY,
    "MemoryError",
    "bad_alloc",
    "cannot write",  # as the simulator's WriteError says it
    "cannot be written",
)


class WrongPython(ImportError):
    """The package was imported by another Python than the one that it was built for."""


def has_caused(error: str) -> bool:
    """Return whether a run's error says that the machine has failed, and not the scenario.

    Only the text can tell, because a failed process and a stored result leave nothing else.
    """
    return any(failure in error for failure in FAILURES)


def count_cores() -> int:
    """Return the number of processor cores that this process may use."""
    if sys.platform == "linux":
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def check_python() -> None:
    """Raises an ImportError if this Python is too old, and warns if it cannot read results."""
    if sys.version_info < (3, 11):
        raise explain_import_error(ImportError("iotledger needs Python 3.11 or later"))
    if "pandas" not in sys.modules and not importlib.util.find_spec("pandas"):
        hint = explain_import_error(ImportError("it has no pandas"))
        if isinstance(hint, WrongPython):  # a run needs no pandas, so the error would come late
            warnings.warn(str(hint), stacklevel=3)


def explain_import_error(error: ImportError) -> ImportError:
    """Return an error that names the right Python if another one is running, or else `error`."""
    if isinstance(error, WrongPython) or not os.path.exists(SYSTEM_PYTHON):
        return error
    is_virtual = sys.prefix != sys.base_prefix
    is_system = os.path.realpath(sys.executable) == os.path.realpath(SYSTEM_PYTHON)
    is_installed_here = places.PACKAGE.is_relative_to(sys.prefix)  # by pip or conda
    if is_installed_here or (is_system and not is_virtual):
        return error
    version = f"{sys.version_info.major}.{sys.version_info.minor}"
    return WrongPython(
        f"iot-ledger is built for the system's Python, but this is {sys.executable}, "
        f"version {version} ({error}). Start your script with: "
        f"PYTHONPATH={shlex.quote(str(places.PACKAGE.parent))} {SYSTEM_PYTHON}"
    )
