# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The command line in the test's own process, which has loaded the libraries already."""

import contextlib
import io

from iotledger import cli


def call(*arguments, cwd):
    """Runs a command in a folder.

    @return what it has written to standard output and error, and its exit code
    """
    printed, said = io.StringIO(), io.StringIO()
    with contextlib.chdir(cwd), contextlib.redirect_stdout(printed), contextlib.redirect_stderr(
        said
    ):
        try:
            code = cli.main([str(argument) for argument in arguments])
        except SystemExit as stop:
            code = stop.code
    return printed.getvalue(), said.getvalue(), code
